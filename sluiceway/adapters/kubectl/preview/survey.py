"""The readings of a whole set, also where the cluster refuses to dry-run some of its objects."""

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from sluiceway.adapters.kubectl import agreement
from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.live_objects import LiveSet
from sluiceway.adapters.kubectl.cluster.readings import RETAKES, Readings, Taken, take
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.stages.needs import expecting
from sluiceway.adapters.kubernetes import crd
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure

if TYPE_CHECKING:
    from sluiceway.adapters.kubectl.stages.split import Split


@dataclass(frozen=True, slots=True)
class Survey:
    """``session`` has as its set the objects that kubectl could be asked about.

    With a ``split`` the others wait for an earlier apply. With a ``clash`` no deploy of some can succeed.
    """

    session: Session
    readings: Readings
    notes: tuple[str, ...]
    split: "Split | None" = None
    clash: Reason | None = None
    replacing: tuple[Manifest, ...] = ()


def survey(session: Session, manifests: tuple[Manifest, ...], inventory: str) -> Survey | Failure:
    """Read the cluster for the written set. For most sets that is one diff and one read of the live objects."""
    taken = _agreed(expecting(session, manifests), manifests, inventory)
    split = _split(session, manifests, taken)
    if split is None or isinstance(split, Failure):
        return split or _around_clashes(session, manifests, inventory, taken)
    rest = _around_clashes(split.session, split.checked, inventory, _agreed(split.session, split.checked, inventory))
    if isinstance(rest, Failure):
        return rest
    return replace(rest, readings=split.completed(rest.readings), notes=(split.note, *rest.notes), split=split)


def _split(session: Session, manifests: tuple[Manifest, ...], taken: Taken | Failure) -> "Split | Failure | None":
    if isinstance(taken, Taken) and not crd.by_kind(diff.live for diff in taken.readings.diffs):
        return None
    from sluiceway.adapters.kubectl.stages.split import is_outdated, split_set  # noqa: PLC0415 - rare, and needs a lot

    if isinstance(taken, Failure):
        return split_set(session, manifests, taken)
    return split_set(session, manifests, None) if is_outdated(session, manifests, taken.readings) else None


def _around_clashes(
    session: Session, manifests: tuple[Manifest, ...], inventory: str, taken: Taken | Failure
) -> Survey | Failure:
    if not isinstance(taken, Failure):
        return Survey(session, taken.readings, taken.notes)
    from sluiceway.adapters.kubectl.preview.clashes import find_clashes  # noqa: PLC0415 - likewise

    clashes = find_clashes(session, manifests, taken.reason)
    if clashes is None:
        return taken
    rest = _agreed(clashes.session, clashes.checked, inventory) if clashes.session else Taken(Readings())
    if isinstance(rest, Failure):
        return rest
    readings = rest.readings.with_unchecked(clashes.diffs)
    if clashes.replacing and not clashes.session:  # nothing was left to read, and the seals still need their key
        live = LiveSet.start(session, manifests).wait()
        if isinstance(live, Failure):
            return live
        readings = replace(readings, key=live.key)
    return Survey(clashes.session or session, readings, rest.notes, clash=clashes.reason, replacing=clashes.replacing)


def _agreed(session: Session, manifests: tuple[Manifest, ...], inventory: str) -> Taken | Failure:
    """Read the cluster, and fail where kubectl finds other objects in the set than we do.

    An object that is made or deleted between the diff and the read beside it is in neither, so that is tried again.
    """
    for _attempt in range(RETAKES):
        taken = take(session, manifests)
        if isinstance(taken, Failure):
            return taken
        differs = agreement.in_answers(manifests, taken.readings, inventory)
        if differs is None:
            return taken
        failure = Failure(differs)
    return failure
