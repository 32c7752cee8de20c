"""Which objects wait for an earlier apply. What is wrong with one of them in any case fails the preview."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.kubectl.answers import applied_words
from sluiceway.adapters.kubectl.documents import Manifest
from sluiceway.adapters.kubectl.failures import OTHER_NAMESPACE, each_error, failed
from sluiceway.adapters.kubectl.live_set import read_named
from sluiceway.adapters.kubectl.order.lacking import Lacking
from sluiceway.adapters.kubectl.order.needs import expecting, is_namespace, namespace_address
from sluiceway.adapters.kubectl.pieces import Pieces
from sluiceway.adapters.kubectl.plan import word_of
from sluiceway.adapters.kubectl.session import Session, with_set
from sluiceway.adapters.kubernetes import definitions
from sluiceway.adapters.kubernetes.ends import answered
from sluiceway.adapters.kubernetes.managed_fields import entries_of
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.patterns import listed
from sluiceway.adapters.kubernetes.refusals import NAMESPACE_FIRST
from sluiceway.model.paths import write_path
from sluiceway.model.reasons import Detail, Reason
from sluiceway.model.results import Failure

_DOING = "kubectl apply --dry-run=server"


def waiting(session: Session, pieces: Pieces, lacking: Lacking) -> list[Manifest] | Failure:
    """Return the objects that the cluster refuses only for what the set itself brings."""
    in_need = [each for each in pieces.manifests if lacking.of(each)]
    unserved = [each for each in in_need if lacking.served_version(each) != each.api_version]
    wrong = next(filter(None, (_misfit(each, lacking) for each in in_need)), None)
    wrong = wrong or _misplaced(session, unserved, lacking)
    if wrong:
        return Failure(wrong)
    served = [each for each in in_need if lacking.served_version(each) == each.api_version]
    refused = _refused(pieces.only(expecting(session, pieces.manifests), served), served, lacking) if served else []
    return refused if isinstance(refused, Failure) else [*unserved, *refused]


def _refused(session: Session, manifests: list[Manifest], lacking: Lacking) -> list[Manifest] | Failure:
    """Try them: an apply goes on behind an error, and checks fields and types before it looks for the namespace."""
    command = session.forcing().commands.apply_dry()
    outcome = session.place.runner.run(command)
    for error in () if answered(outcome) else each_error(outcome):
        reason = failed(error, _DOING)
        if not _is_for_lack(reason, lacking):
            session.place.runner.run(replace(command, tried=False))  # once more, for its words in the job log
            return Failure(with_set(reason, tuple(manifests)))
    # kubectl prints no namespace: where it took only some of one kind and name, all of them wait.
    words = {each.identity: word_of(each.group, each.kind, each.name) for each in lacking.readable(manifests)}
    missed = Counter(words.values()) - Counter(applied_words(outcome.stdout))
    return [each for each in manifests if each.identity not in words or words[each.identity] in missed]


def _is_for_lack(reason: Reason, lacking: Lacking) -> bool:
    if reason.detail == "namespace-missing":
        return namespace_address(reason.names["namespace"]) in lacking.objects
    if reason.detail == "needs-earlier-object":
        return reason.names["object"] in lacking.names
    return reason.detail != "denied" and reason.names.get("kind") in lacking.kinds


def _misfit(manifest: Manifest, lacking: Lacking) -> Reason | None:
    definition = lacking.needs.definition(manifest)
    if definition is None or manifest.kind not in lacking.kinds:
        return None
    field = listed([write_path(path) for path in definitions.undeclared(LiveObject(manifest.tree), definition)])
    what = f"has the field {field}, which its CustomResourceDefinition in this stack does not declare"
    return _wrong(manifest, what, "Take the field out, or correct its name.", field=field) if field else None


def stranded(manifest: Manifest, live: LiveObject, lacking: Lacking) -> Reason | None:
    """Refuse to drop a version that an object's managed fields name: the server would fail each apply from then on."""
    definition = lacking.needs.definition(manifest)
    if definition is None:
        return None
    version = listed(
        sorted({entry.api_version for entry in entries_of(live)} - definitions.versions(definition).keys())
    )
    what = f"was last written as {version}, and can't be applied once its CustomResourceDefinition drops that version"
    step = "Keep the version listed, with served: false, until the object's managed fields no longer name it."
    return _wrong(manifest, what, step, version=version) if version else None


def _misplaced(session: Session, manifests: Sequence[Manifest], lacking: Lacking) -> Reason | None:
    """Look at the namespaces of objects that kubectl can't be asked about at all."""
    needs, option = lacking.needs, session.target.namespace
    elsewhere: dict[str, Manifest] = {}
    for manifest in manifests:
        namespace = needs.namespace(manifest)
        if namespace and option and namespace != option:
            what = f"names the namespace {namespace}, and the stack's option is {option}"
            return _wrong(manifest, what, OTHER_NAMESPACE, found=namespace, namespace=option)
        if namespace and not any(map(is_namespace, needs.of(manifest))):
            elsewhere.setdefault(namespace, manifest)
    named = [replace(it, api_version="v1", kind="Namespace", namespace=None, name=at) for at, it in elsewhere.items()]
    found = read_named(session, named, tried=True)
    if isinstance(found, Failure):
        return None  # the account need not be one that may read namespaces
    for namespace in sorted(elsewhere.keys() - {each.name for each in found}):
        what = f"goes to the namespace {namespace}, which is not there"
        return _wrong(elsewhere[namespace], what, NAMESPACE_FIRST, "namespace-missing", namespace=namespace)
    return None


def _wrong(manifest: Manifest, what: str, step: str, detail: Detail | None = None, /, **names: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"{manifest.place}: {manifest.kind} {manifest.name} {what}",
        step,
        detail=detail,
        names={"kind": manifest.kind, "object": manifest.name, "file": manifest.file, "line": str(manifest.line)}
        | names,
    )
