"""Builds what a row shows for one plan: its changes, notes and seals.

A seal needs a key that the row's readers don't know. Unless the user sets one, the key is the
state's lineage: a random id that only those who can read the state know.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.opentofu.code.backends import get_workspace
from sluiceway.adapters.opentofu.code.variables import find_sensitive_variables
from sluiceway.adapters.opentofu.destroy_flags import find_flag_effects
from sluiceway.adapters.opentofu.effects import find_effects
from sluiceway.adapters.opentofu.errors import require_success
from sluiceway.adapters.opentofu.facts import NO_CHANGES, find_facts
from sluiceway.adapters.opentofu.plan.arguments import Arguments
from sluiceway.adapters.opentofu.plan.changes import PlannedChange, managed_entries
from sluiceway.adapters.opentofu.plan.notes import (
    describe_failing_checks,
    describe_plan,
    has_empty_state,
)
from sluiceway.adapters.opentofu.plan.old_values import read_old_values
from sluiceway.adapters.opentofu.plan.saved_plan import SavedPlan, parse_lineage, read_plan_lineage
from sluiceway.adapters.opentofu.plan.shown_sides import read_inputs, read_sides
from sluiceway.adapters.opentofu.planner import PlanRun
from sluiceway.adapters.opentofu.seal.analysis import PlanAnalysis
from sluiceway.adapters.opentofu.seal.approval import add_inputs, collect_inputs, describe_target
from sluiceway.adapters.opentofu.seal.caveats import (
    describe_gaps,
    describe_varying_inputs,
    list_unsealed_sources,
)
from sluiceway.adapters.opentofu.seal.file_use import NamedFiles
from sluiceway.adapters.opentofu.seal.lifetime import GENERAL_WAY_OUT, find_unstable_inputs
from sluiceway.adapters.opentofu.tools import extract_json
from sluiceway.adapters.opentofu.wrapping import get_wrapping
from sluiceway.model.changes import Change, Diff
from sluiceway.model.effects import sort_effects
from sluiceway.model.sealing import Seals

_NO_SEAL_KEY = "the stack has no state yet. Set SLUICEWAY_SEAL_KEY to cover them"


def build_preview(run: PlanRun) -> Preview:
    """Return the preview of a plan. Its plan file is still deleted unless the caller keeps it."""
    workplace = run.stack.workplace
    wrapping = get_wrapping(workplace)
    flag_effects = find_flag_effects(run)
    effects = [*flag_effects, *(wrapping.effects if wrapping else ())]
    notes = list(run.stack.notes)
    saved_plan = SavedPlan(
        run.file,
        run.digest,
        workplace.settings,
        tool_version=run.messages.tool_version,
        has_work=run.refreshed or bool(flag_effects),
    )

    plan = run.content.tree
    if not run.content.changes:
        notes += describe_failing_checks(plan)
        # Whether an empty plan was read depends on its warnings, which must not affect the hash.
        plan = {}
    # Applying an empty plan that refreshed updates the state, and Terragrunt runs its hooks for it.
    if not (plan or flag_effects or (effects and run.refreshed)):
        facts = NO_CHANGES if workplace.wants_facts else None
        in_sync = Diff(workplace.stack.id)
        return Preview(in_sync, tuple(notes), plan=saved_plan, seals=Seals({}), facts=facts)

    analysis = PlanAnalysis(workplace, plan, run.configuration, run.content.changes)
    effects += find_effects(run, analysis)
    workspace = _get_public_workspace_name(workplace)
    notes += describe_plan(plan, analysis.row_changes, workspace, analysis.provisioners)
    notes += analysis.outputs.describe()

    changes = _complete_changes(run, analysis.row_changes)
    preview = Preview(
        Diff(workplace.stack.id, changes, effects=sort_effects(effects)),
        tuple(notes),
        shape=tuple(f"{change.op} {change.address}" for change in changes),
        facts=find_facts(run) if workplace.wants_facts else None,
        inputs=_read_inputs(run) if workplace.wants_values else (),
        changed_outputs=tuple(
            sorted(planned.change.name for planned in run.content.changes if planned.is_output)
        ),
    )
    return _seal(run, analysis, preview, replace(saved_plan, changes=changes))


def _seal(run: PlanRun, analysis: PlanAnalysis, preview: Preview, saved_plan: SavedPlan) -> Preview:
    """Add the seals and the covered files, and the notes on their limits."""
    workplace = run.stack.workplace
    named_files = NamedFiles(analysis)
    files = workplace.cover_files(named_files.describe_use())

    workspace = _get_public_workspace_name(workplace)
    target = describe_target(workplace.stack, workspace, analysis.plan, analysis.row_changes)
    if wrapping := get_wrapping(workplace):
        target += wrapping.target

    values = analysis.sealed_values or {effect.address: "" for effect in preview.diff.effects}
    inputs = collect_inputs(analysis)
    unstable = find_unstable_inputs(analysis, (*values.values(), *inputs.values()))
    notes = list(preview.notes)
    if seal_key := workplace.seal_key or _read_lineage(run):
        varying = (*(source.name for source in unstable), *describe_varying_inputs(analysis))
        seals = Seals.keyed(seal_key, add_inputs(values, inputs), target)
        seals = replace(seals, varying=tuple(dict.fromkeys(varying)))
        notes += [source.describe() for source in unstable]
    else:
        uncovered = (*list_unsealed_sources(analysis), *(wrapping.uncovered if wrapping else ()))
        seals = Seals(None, _NO_SEAL_KEY, target, uncovered=uncovered)
        inputs = {}
    if gaps := list(describe_gaps(analysis, named_files, files.passed_over if files else ())):
        notes.append(f"an approval can't cover {'; '.join(gaps)}")

    way_out = unstable[0].way_out if unstable else GENERAL_WAY_OUT
    saved_plan = replace(saved_plan, sealed_values=values, sealed_inputs=inputs, way_out=way_out)
    return replace(preview, notes=tuple(notes), plan=saved_plan, seals=seals, files=files)


def _complete_changes(run: PlanRun, changes: Sequence[PlannedChange]) -> tuple[Change, ...]:
    """Add what takes the code to tell: which unknown keys it sets, and what it states."""
    plan = run.content.tree
    arguments = Arguments(plan, run.configuration)
    drift = {entry["address"]: entry["change"] for entry in managed_entries(plan, "resource_drift")}

    completed = []
    for unclassified in changes:
        planned = replace(unclassified, change=arguments.classify_unknown_keys(unclassified))
        old_values = read_old_values(planned, drift.get(planned.change.address))
        change = replace(planned.change, old_values=old_values)
        if run.stack.workplace.wants_values:
            change = replace(change, sides=read_sides(planned, run.content.secrets, arguments))
        completed.append(change)
    return tuple(completed)


def _read_inputs(run: PlanRun) -> tuple[Any, ...]:
    root_module = run.stack.commands.root_module
    secret_variables = find_sensitive_variables([root_module])
    secret_variables |= root_module.private_files.secret_variables
    return read_inputs(run.content.tree, secret_variables)


def _get_public_workspace_name(workplace: Workplace) -> str:
    """Return the workspace as a note may show it. A value from an env file is never shown."""
    environment = workplace.environment
    if workplace.stack.env_files and environment.get("TF_WORKSPACE"):
        environment = {"TF_WORKSPACE": "$TF_WORKSPACE"}
    return get_workspace(workplace.stack, environment)


def _read_lineage(run: PlanRun) -> str:
    """Return the state's lineage, and mask it. It is empty if there is no state yet."""
    lineage = read_plan_lineage(run.file)
    # A replay's empty plan file can't reveal encryption, but the recorded commands must run.
    if lineage is None or run.stack.commands.root_module.settings("encryption"):
        lineage = _pull_lineage(run)
    elif run.is_replayed and not lineage:
        # A recording contains all values in plain text, so a public key gives nothing away.
        return "" if run.content.changes and has_empty_state(run.content.tree) else "replayed"

    run.stack.workplace.conceal([lineage])
    return lineage


def _pull_lineage(run: PlanRun) -> str:
    if not run.pulled_state:
        command = run.stack.commands.state_pull()
        outcome = run.stack.workplace.runner.run(command)
        require_success(command, outcome)
        run.pulled_state = extract_json(outcome)

    lineage = parse_lineage(run.pulled_state)
    if lineage is None:
        program = run.stack.commands.tool.program
        raise UnreadableOutput(f"stdout of {program} state pull", "a state with a lineage")
    return lineage
