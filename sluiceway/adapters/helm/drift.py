"""The drift check: what the plugin's three-way diff finds, and what we find in the live objects where it is blind."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import outlook, refused_repair
from sluiceway.adapters.helm.joining import beyond, beyond_lines, joined, with_holders
from sluiceway.adapters.helm.live.forecast import Forecast, forecast
from sluiceway.adapters.helm.plugin import three_way
from sluiceway.adapters.helm.preview import HelmPreview
from sluiceway.adapters.helm.readings import Readings, with_live
from sluiceway.adapters.helm.sealing import seals
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.errors.conflicts import told
from sluiceway.adapters.kubernetes.helm_ownership import MANAGER
from sluiceway.adapters.kubernetes.object_changes import as_drift
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.reasons import Reason
from sluiceway.model.results import DriftFound, Failure


def drift(place: Workplace, preview: HelmPreview) -> DriftFound | Failure:
    """Return what was changed outside the code. A release that is not installed has none; no value leaves the check."""
    session, changes = Session.at(place), preview.diff.changes
    if preview.readings.start is None:
        return DriftFound()
    diffs = three_way.start(session, preview.readings)
    if isinstance(diffs, Reason):
        return Failure(diffs)
    readings = with_live(session, preview.readings)
    if isinstance(readings, Reason):
        return Failure(readings)
    found = three_way.finish(session, readings, diffs, changes)
    ours = forecast(session, readings.compared, readings.live, readings.method)
    if isinstance(ours, Reason):
        return Failure(ours)
    if isinstance(found, Failure):
        return refused_repair._despite_refusal(found, ours)
    found = _with_ours(session, readings, ours, found, changes)
    if isinstance(found, Failure) or not found.drift:
        return found
    return replace(found, seals=seals(session, readings, (*changes, *found.drift, *found.changes)))


def _with_ours(
    session: Session, readings: Readings, ours: Forecast, found: DriftFound, changes: Sequence[Change]
) -> DriftFound | Failure:
    found = replace(found, drift=tuple(beyond_lines(beyond(found.drift, ours.spared), changes)))
    unseen = list(beyond(ours.unseen, joined(changes, found.drift)))
    lasting = list(beyond(unseen, joined(ours.outside, ours.conflicts)))
    drifted = joined(found.drift, unseen, beyond(ours.conflicts, found.drift), _shifted(ours.outside, changes))
    notes = (*found.notes, *_not_repaired(session, readings, lasting))
    found = DriftFound(sort_changes([as_drift(it) for it in with_holders(drifted, ours.held)]), notes)
    if changes or not drifted:
        return found
    if not any(beyond(drifted, lasting)):
        return replace(found, repairable=False)
    # Nothing but drift calls for a deploy, and a repair is an upgrade like any other.
    hooked = readings.hooks.foresee(session, readings.live, ())
    if isinstance(hooked, Reason):
        objects = listed([change.address for change in found.drift])
        return Failure(hooked, notes=(f"changed outside the code, and a repair would run the hooks: {objects}",))
    notes = (*notes, *ours.on_fields, *hooked.notes, *outlook.deploy_notes(session, readings, ours))
    return replace(found, changes=hooked.changes, notes=notes)


def _shifted(outside: Sequence[Change], changes: Sequence[Change]) -> Iterator[Change]:
    """Yield the drift whose paths the code changes only because it puts another item at that index."""
    return beyond_lines(beyond(outside, list(beyond(outside, changes))), changes)


def _not_repaired(session: Session, readings: Readings, lasting: Sequence[Change]) -> Iterator[str]:
    namespace = session.target.namespace_flag()
    way_out = (
        f"This does, with all that the release has: `helm get manifest {session.target.release} {namespace} | "
        f"kubectl apply {namespace} --server-side --force-conflicts --field-manager={MANAGER} -f -`"
    )
    elsewhere = {item.object.namespace for item in readings.stored} - {None, session.target.namespace}
    if elsewhere or session.target.left:  # kubectl would refuse the one, and reset the other
        way_out = "Set it by hand, with `kubectl patch --type=json`"
    if lasting:
        yield f"no deploy puts back {told(lasting)}: helm patches this release client-side. {way_out}"
