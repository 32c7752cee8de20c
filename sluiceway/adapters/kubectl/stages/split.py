"""A set, split into what the cluster can check now and what waits for an earlier apply."""

from dataclasses import dataclass, replace

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.diff_output import ObjectDiff
from sluiceway.adapters.kubectl.cluster.json_output import read_stream
from sluiceway.adapters.kubectl.cluster.readings import Readings
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.pairing import Pair, pair
from sluiceway.adapters.kubectl.pieces import Pieces
from sluiceway.adapters.kubectl.stages.forecast import applied, depends_on_schema
from sluiceway.adapters.kubectl.stages.lacking import Lacking
from sluiceway.adapters.kubectl.stages.misfits import misfit
from sluiceway.adapters.kubectl.stages.needs import Needs, is_namespace
from sluiceway.adapters.kubectl.stages.waiting import waiting
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.digests import KEY_OBJECT
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields
from sluiceway.adapters.kubernetes.objects import LiveObject, mapping
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import unreadable
from sluiceway.model.results import Failure


@dataclass(frozen=True, slots=True)
class Split:
    """``session`` has the ``checked`` objects as its set. ``unchecked`` are our own diffs of the others, by address."""

    session: Session
    checked: tuple[Manifest, ...]
    unchecked: dict[str, ObjectDiff]
    lacking: Lacking
    pieces: Pieces

    @property
    def stages(self) -> list[list[Manifest]]:
        """The objects of each apply: what others need, as early as it can go, and then the rest."""
        address, first = self.lacking.needs.address, self._first()
        stages, left = [], first
        while ready := {at: it for at, it in left.items() if self.lacking.of(it).keys().isdisjoint(left.keys())}:
            stages.append(list(ready.values()))
            left = {at: it for at, it in left.items() if at not in ready}
        return [*stages, [each for each in self.pieces.manifests if address(each) not in first]]

    @property
    def note(self) -> str:
        """Why some objects are not checked yet."""
        kinds: dict[str, list[str]] = {}
        for each in (each for stage in self.stages[:-1] for each in stage):
            kinds.setdefault(each.kind, []).append(each.name)
        first = "; ".join(f"{kind} {listed(sorted_unique(names), most=2)}" for kind, names in kinds.items())
        return f"the deploy first applies what the cluster needs before it can check the rest: {first}"

    def completed(self, readings: Readings) -> Readings:
        """Return the readings of the whole set, given those of the checked objects."""
        return replace(readings.with_unchecked(self.unchecked.values()), key=self._key() or readings.key)

    def _first(self) -> dict[str, Manifest]:
        late = (each for each in self.pieces.manifests if self.lacking.needs.address(each) in self.unchecked)
        return {address: needed for each in late for address, needed in self.lacking.of(each).items()}

    def _key(self) -> str:
        """Read the key of the seals in `default`: a namespace that the set makes has none yet."""
        if self.session.place.seal_key or not any(map(is_namespace, self.lacking.objects)):
            return ""
        command = replace(self.session.commands.live_candidate("configmap", KEY_OBJECT, "default"), tried=True)
        return "".join(live.uid for live in read_stream(self.session.place.runner.run(command).stdout))


def is_outdated(session: Session, manifests: tuple[Manifest, ...], readings: Readings) -> bool:
    """Tell whether a diff that went well judged an object by a schema that the same deploy changes for it."""
    needs, live = Needs(manifests, session.target.namespace), crd.by_kind(readings.live)
    for each in pair(manifests, readings, session.target.namespace).pairs:
        old, new = live.get((each.manifest.group, each.manifest.kind)), needs.definition(each.manifest)
        if (
            old
            and new
            and (misfit(each.manifest, each.live, new) or depends_on_schema(each, old, new, session.target.manager))
        ):
            return True
    return False


def split_set(session: Session, manifests: tuple[Manifest, ...], failure: Failure | None) -> Split | Failure | None:
    """Split the written set, whose diff may have ended in a ``failure``; None where no order of applies would help."""
    lacking = Lacking.read(session, manifests) if failure is None or failure.reason.kind == "tool-error" else None
    if lacking is None:
        return None
    pieces = Pieces(session.commands.manifests.read_bytes(), manifests)
    late = waiting(session, pieces, lacking)
    if isinstance(late, Failure):
        return late
    if not late:
        return None
    unchecked = _diffs(late, lacking.needs, session.target.manager)
    if isinstance(unchecked, Failure):
        return unchecked
    now = [each for each in pieces.manifests if lacking.needs.address(each) not in unchecked]
    checked = tuple(each for each in manifests if lacking.needs.address(each) not in unchecked)
    return Split(pieces.only(session, now), checked, unchecked, lacking, pieces)


def _diffs(late: list[Pair], needs: Needs, manager: str) -> dict[str, ObjectDiff] | Failure:
    diffs = {}
    for manifest, live in ((each.manifest, each.live) for each in late):
        if live is None:
            metadata = {**mapping(manifest.tree.get("metadata")), "namespace": needs.namespace(manifest)}
            after = LiveObject({**manifest.tree, "metadata": metadata})
        else:
            try:
                after = applied(manifest, live, needs.definition(manifest), manager)
            except UnreadableFields:
                return Failure(unreadable(live.address, "managed fields of a known form"))
        diffs[after.address] = ObjectDiff(live, after, unchecked=True)
    return diffs
