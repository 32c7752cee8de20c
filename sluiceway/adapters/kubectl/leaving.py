"""The set of a stack with ``ignoreDifferences``, written so that an apply leaves those fields as they are now."""

from dataclasses import dataclass, field, replace

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.live_objects import read_named
from sluiceway.adapters.kubectl.cluster.readings import Readings
from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.manifests.rendering import SIZE_LIMIT, write_private
from sluiceway.adapters.kubectl.pairing import Pair, pair
from sluiceway.adapters.kubectl.stages.lacking import Lacking
from sluiceway.adapters.kubectl.stages.needs import expecting
from sluiceway.adapters.kubernetes import gojson
from sluiceway.adapters.kubernetes.ignore_differences import at_risk_in_apply, keep_ignored
from sluiceway.model.results import Failure
from sluiceway.model.trees import same


@dataclass(frozen=True, slots=True)
class Written:
    """The set on disk: its objects as they stand there, and its digest."""

    manifests: tuple[Manifest, ...]
    digest: str = field(repr=False)


def write_set(session: Session, content: bytes, manifests: tuple[Manifest, ...]) -> Written | Failure:
    """Write ``content``, the set as the code has it; where fields are left, after a read of those objects."""
    pairs = _read(session, manifests)
    if isinstance(pairs, Failure):
        return pairs
    anew = {found.identity: found for each in pairs if (found := _restated(session, each))}
    if anew:
        content = documents.as_set(
            gojson.written(anew[each.identity].tree, SIZE_LIMIT) if each.identity in anew else text
            for each, text in documents.of_set(content)
        )
        manifests = tuple(anew.get(manifest.identity, manifest) for manifest in manifests)
    return Written(manifests, write_private(session.commands.manifests, content))


def _read(session: Session, manifests: tuple[Manifest, ...]) -> tuple[Pair, ...] | Failure:
    wanted = tuple(manifest for manifest in manifests if session.target.left.may_name(manifest.kind, manifest.name))
    if not wanted:
        return ()
    live = read_named(expecting(session, manifests), wanted)
    if isinstance(live, Failure) and (lacking := Lacking.read(session, manifests)):
        live = read_named(session, lacking.readable(wanted))
    if isinstance(live, Failure):
        return live
    return pair(wanted, Readings(live=tuple(live)), session.target.namespace).pairs


def _restated(session: Session, both: Pair) -> Manifest | None:
    """Return a manifest as it has to be applied; None where that is as the code has it."""
    manifest, live, target = both.manifest, both.live, session.target
    if live is None:
        return None
    tree = keep_ignored(manifest.tree, live.tree, target.left.of(live), at_risk_in_apply(live, target.manager))
    return None if same(tree, manifest.tree) else replace(manifest, tree=tree)
