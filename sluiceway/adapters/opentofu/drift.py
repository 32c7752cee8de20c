"""Drift: what a refreshing plan would put back. That plan is the repair, so the row shows it."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.opentofu.initialising import initialise
from sluiceway.adapters.opentofu.plan.attributes import Changed, Sides, changed
from sluiceway.adapters.opentofu.plan.changes import Planned, edit, managed, named, steps_of
from sluiceway.adapters.opentofu.preview import Reading, preview_of, read_plan
from sluiceway.adapters.opentofu.saved_plan import SavedPlan
from sluiceway.adapters.private_files import new_file
from sluiceway.adapters.unreadable import UnknownStep, Unreadable
from sluiceway.model.changes import Change
from sluiceway.model.order import naturally, sorted_unique
from sluiceway.model.paths import Path, write_path
from sluiceway.model.results import DriftFound, Failure


def drift(place: Workplace, first: Preview) -> DriftFound | Failure:
    """Return what changed outside the code, with the preview that takes the place of ``first``."""
    ready = initialise(place)
    if isinstance(ready, Failure):
        return ready
    # The check's own directory goes when it ends, and a plan that is kept has to last until the deploy.
    directory = first.plan.file.parent if isinstance(first.plan, SavedPlan) else place.private
    reading = read_plan(ready, new_file(directory, "plan-drift"), refresh=True)
    if isinstance(reading, Failure):
        return reading
    try:
        found = tuple(drifted(reading, first.diff.changes))
    except Unreadable as error:
        with reading.saved:
            return Failure(error.reason)
    preview = preview_of(ready, reading, keep=first.plan is not None)
    if isinstance(preview, Failure):
        return preview
    if first.diff.changes and not reading.changes:
        note = "what the code changes was done outside it already: a deploy only brings the state up to date"
        preview = replace(preview, upkeep=True, notes=(*preview.notes, note))
    return DriftFound(found, preview=preview)


def drifted(reading: Reading, of_the_code: Iterable[Change]) -> Iterator[Change]:
    """Yield the objects that the refreshing plan finds changed and sets back. ``of_the_code`` is the plain plan."""
    repairs = {it.change.address: it for it in reading.changes if it.change.op in ("create", "update", "replace")}
    coded = {change.address: set(change.changed_keys) for change in of_the_code}
    for entry in managed(reading.tree, "resource_drift"):
        steps, change = steps_of(entry.get("change"), entry["address"]), named(entry, "update")
        if change.address not in repairs or steps == ("no-op",):
            continue
        if steps == ("delete",):
            yield named(entry, "delete")
            continue
        if steps != ("update",):
            raise UnknownStep(change.address, steps)
        moved = changed(Sides.of(entry["change"]), reading.secrets.of(entry["change"]))
        paths = _set_back(moved, repairs[change.address], coded.get(change.address, set()))
        if edits := sorted(map(edit, paths), key=lambda it: naturally(it.path)):
            yield replace(change, changed_keys=sorted_unique(it.path for it in edits), edits=tuple(edits))


def _set_back(moved: Iterable[Changed], repair: Planned, coded: set[str]) -> list[Changed]:
    """Return the paths that the repair gives a value that it knows: each update makes computed ones unknown."""
    known = {it.path: it for it in repair.paths if it.known and not it.only_mark}
    above = {path[:end] for path in known for end in range(1, len(path))}
    found: dict[Path, Changed] = {}
    for it in moved:
        # The repair's path ends sooner where only the code marks a secret; then the drift's has to end there too.
        top = next((known[it.path[:end]] for end in range(1, len(it.path)) if it.path[:end] in known), None)
        shown = top if top is not None and top.closed else it
        if not it.only_mark and (top or it.path in known or it.path in above) and write_path(shown.path) not in coded:
            found[shown.path] = shown
    return list(found.values())
