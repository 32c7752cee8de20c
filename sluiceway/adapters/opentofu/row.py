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
from sluiceway.adapters.opentofu.errors import require_success
from sluiceway.adapters.opentofu.facts import NO_CHANGES, find_facts
from sluiceway.adapters.opentofu.plan.arguments import Arguments
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.adapters.opentofu.plan.notes import (
    describe_failing_checks,
    describe_plan,
    has_empty_state,
)
from sluiceway.adapters.opentofu.plan.saved_plan import SavedPlan, parse_lineage, read_plan_lineage
from sluiceway.adapters.opentofu.plan.shown_sides import read_inputs, read_sides
from sluiceway.adapters.opentofu.planner import PlanRun
from sluiceway.adapters.opentofu.seal.analysis import PlanAnalysis
from sluiceway.adapters.opentofu.seal.approval import Coverage, compute_coverage, describe_target
from sluiceway.adapters.opentofu.tools import extract_json
from sluiceway.adapters.opentofu.wrapping import get_wrapping
from sluiceway.model.changes import Change, Diff
from sluiceway.model.sealing import Seals

_NO_SEAL_KEY = "the stack has no state yet. Set SLUICEWAY_SEAL_KEY to cover them"


def build_preview(run: PlanRun) -> Preview:
    """Return the preview of a plan. Its plan file is still deleted unless the caller keeps it."""
    workplace = run.stack.workplace
    plan = run.content.tree
    saved_plan = SavedPlan(run.file, run.digest, run.refreshed, workplace.settings)
    notes = list(run.stack.notes)
    if not run.content.changes:
        notes += describe_failing_checks(plan)
        facts = NO_CHANGES if workplace.wants_facts else None
        in_sync = Diff(workplace.stack.id)
        return Preview(in_sync, tuple(notes), plan=saved_plan, seals=Seals({}), facts=facts)

    analysis = PlanAnalysis(workplace, plan, run.configuration, run.content.changes)
    workspace = _get_public_workspace_name(workplace)
    notes += describe_plan(plan, analysis.row_changes, workspace, analysis.provisioners)
    notes += analysis.outputs.describe()

    target = describe_target(workplace.stack, workspace, plan, analysis.row_changes)
    if wrapping := get_wrapping(workplace):
        target += wrapping.target
    if seal_key := workplace.seal_key or _read_lineage(run):
        coverage = compute_coverage(analysis)
        seals = Seals.keyed(seal_key, coverage.by_address(), target)
        seals = replace(seals, varying=coverage.varying)
    else:
        coverage = Coverage(analysis.sealed_values, inputs={})
        seals = Seals(None, _NO_SEAL_KEY, target)
    if coverage.gaps:
        notes.append(f"an approval can't cover {'; '.join(coverage.gaps)}")

    changes = _complete_changes(run, analysis.row_changes)
    saved_plan = replace(
        saved_plan,
        changes=changes,
        sealed_values=coverage.values,
        sealed_inputs=coverage.inputs,
        files_changed=coverage.files_changed,
    )
    return Preview(
        Diff(workplace.stack.id, changes),
        tuple(notes),
        plan=saved_plan,
        shape=tuple(f"{change.op} {change.address}" for change in changes),
        seals=seals,
        facts=find_facts(run, analysis.provisioners) if workplace.wants_facts else None,
        inputs=_read_inputs(run) if workplace.wants_values else (),
        changed_outputs=tuple(
            sorted(planned.change.name for planned in run.content.changes if planned.is_output)
        ),
    )


def _complete_changes(run: PlanRun, changes: Sequence[PlannedChange]) -> tuple[Change, ...]:
    """Add what takes the code to tell: which unknown keys it sets, and what it states."""
    arguments = Arguments(run.content.tree, run.configuration)
    completed = []
    for planned in changes:
        change = arguments.classify_unknown_keys(planned)
        if run.stack.workplace.wants_values:
            sides = read_sides(replace(planned, change=change), run.content.secrets, arguments)
            change = replace(change, sides=sides)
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
        return "" if has_empty_state(run.content.tree) else "replayed"

    run.stack.workplace.conceal([lineage])
    return lineage


def _pull_lineage(run: PlanRun) -> str:
    command = run.stack.commands.state_pull()
    outcome = run.stack.workplace.runner.run(command)
    require_success(command, outcome)

    lineage = parse_lineage(extract_json(outcome))
    if lineage is None:
        program = run.stack.commands.tool.program
        raise UnreadableOutput(f"stdout of {program} state pull", "a state with a lineage")
    return lineage
