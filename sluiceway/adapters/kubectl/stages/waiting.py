"""Which objects wait for an earlier apply."""

from collections import Counter
from dataclasses import replace

from sluiceway.adapters.kubectl.cluster.client import Session, with_set
from sluiceway.adapters.kubectl.cluster.json_output import applied_words
from sluiceway.adapters.kubectl.cluster.live_objects import read_named
from sluiceway.adapters.kubectl.errors import each_error, failed
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.pairing import Pair
from sluiceway.adapters.kubectl.pieces import Pieces
from sluiceway.adapters.kubectl.plan import word_of
from sluiceway.adapters.kubectl.stages.forecast import depends_on_schema
from sluiceway.adapters.kubectl.stages.lacking import Lacking
from sluiceway.adapters.kubectl.stages.misfits import misfit, misplaced
from sluiceway.adapters.kubectl.stages.needs import expecting, namespace_address
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure

_DOING = "kubectl apply --dry-run=server"


def waiting(session: Session, pieces: Pieces, lacking: Lacking) -> list[Pair] | Failure:
    """Return the objects that the cluster refuses, or would judge otherwise, until it has what the set brings."""
    needs, in_need = lacking.needs, [each for each in pieces.manifests if lacking.of(each)]
    objects = read_named(session, lacking.readable(in_need))
    if isinstance(objects, Failure):
        return objects
    live = {each.address: each for each in objects}
    pairs = [Pair(each, live.get(needs.address(each))) for each in in_need]
    unserved = [each for each in in_need if lacking.served_version(each) != each.api_version]
    late = {each.identity for each in unserved}
    for each in pairs:
        if (new := needs.definition(each.manifest)) and each.manifest.kind in lacking.kinds:
            if wrong := misfit(each.manifest, each.live, new):
                return Failure(wrong)
            old = lacking.live.get(needs.definition_address(new))
            if old and depends_on_schema(each, old, new, session.target.manager):
                late.add(each.manifest.identity)
    if wrong := misplaced(session, unserved, lacking):
        return Failure(wrong)
    asked = [each for each in in_need if each.identity not in late]
    refused = _refused(pieces.only(expecting(session, pieces.manifests), asked), asked, lacking) if asked else []
    if isinstance(refused, Failure):
        return refused
    late.update(each.identity for each in refused)
    return [each for each in pairs if each.manifest.identity in late]


def _refused(session: Session, manifests: list[Manifest], lacking: Lacking) -> list[Manifest] | Failure:
    """Try them: an apply goes on behind an error, and checks fields and types before it looks for the namespace."""
    command = session.forcing().commands.apply_dry()
    outcome = session.place.runner.run(command)
    for error in () if succeeded(outcome) else each_error(outcome):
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
