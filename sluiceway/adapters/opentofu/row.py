"""Makes the preview of one plan: its changes, its notes and its seals."""

from collections.abc import Mapping
from dataclasses import replace

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.opentofu.code.backends import get_workspace
from sluiceway.adapters.opentofu.errors import failure
from sluiceway.adapters.opentofu.plan import notes
from sluiceway.adapters.opentofu.plan.saved_plan import SavedPlan, lineage_in, lineage_of
from sluiceway.adapters.opentofu.planner import PlanRun
from sluiceway.adapters.opentofu.seal.approval import Coverage, Sealer, target_of
from sluiceway.adapters.opentofu.tools import json_of
from sluiceway.model.changes import Diff
from sluiceway.model.reasons import unreadable
from sluiceway.model.results import Failure
from sluiceway.model.sealing import Seals

_NO_STATE = "the key for that is the state's lineage, and there is no state yet. SLUICEWAY_SEAL_KEY can stand in"


def preview_of(run: PlanRun) -> Preview:
    """Return the preview of a plan. It holds the plan, whose file stays only if the caller keeps it."""
    place, reading = run.ready.place, run.reading
    saved = SavedPlan(run.file, run.digest, run.refreshed)
    if not reading.changes:
        row_notes = (*run.ready.notes, *notes.failing_checks(reading.tree))
        return Preview(Diff(place.stack.id), row_notes, plan=saved, seals=Seals({}))

    sealer = Sealer(place, reading.tree, run.configuration, reading.changes)
    changes = tuple(planned.change for planned in sealer.changes)
    workspace = get_workspace(place.stack, _without_secret(place))
    about_plan = notes.notes(reading.tree, sealer.changes, workspace, sealer.provisioners)
    row_notes = (*run.ready.notes, *about_plan, *sealer.outputs.notes())
    target = target_of(place.stack, workspace, reading.tree, sealer.changes)
    if key := place.seal_key or _lineage(run):
        coverage = sealer.coverage()
        seals = replace(Seals.keyed(key, coverage.by_address(), target), varying=coverage.varying)
        row_notes += (
            (f"an approval can't cover {'; '.join(coverage.gaps)}",) if coverage.gaps else ()
        )
    else:
        coverage = Coverage(
            {planned.change.address: planned.stated for planned in sealer.changes}, {}
        )
        seals = Seals(None, _NO_STATE, target)
    return Preview(
        Diff(place.stack.id, changes),
        row_notes,
        plan=replace(
            saved,
            changes=changes,
            stated=coverage.changes,
            inputs=coverage.inputs,
            files_changed=coverage.files_changed,
        ),
        shape=tuple(f"{change.op} {change.address}" for change in changes),
        seals=seals,
    )


def _without_secret(place: Workplace) -> Mapping[str, str]:
    """Return the environment as a note may name it: what an env file sets is never shown."""
    hidden = place.stack.env_file and place.environment.get("TF_WORKSPACE")
    return {"TF_WORKSPACE": "$TF_WORKSPACE"} if hidden else place.environment


def _lineage(run: PlanRun) -> str:
    """Return the key of the seals: random, known to whoever can read the state, and to no reader of a row."""
    place, commands = run.ready.place, run.ready.commands
    lineage = lineage_in(run.file)
    # Asked of the code as well, so that a replay, which has no plan file, runs the commands that were recorded.
    if lineage is None or commands.modules[0].settings("encryption"):
        command = commands.state()
        outcome = place.runner.run(command)
        if not succeeded(outcome):
            raise StepFailed(failure(command, outcome))
        lineage = lineage_of(json_of(outcome))
    elif run.replayed:
        # A recording holds every value in the clear, so there is nothing to guess.
        return "" if notes.is_first(run.reading.tree) else "replayed"
    if lineage is None:
        raise StepFailed(
            Failure(
                unreadable(
                    f"stdout of {commands.tool.program} state pull", "a state with a lineage"
                )
            )
        )
    place.conceal([lineage])
    return lineage
