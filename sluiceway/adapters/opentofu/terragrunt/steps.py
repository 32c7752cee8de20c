"""Previews and deploys a unit, by handing its working copy to the OpenTofu adapter."""

from collections.abc import Callable
from dataclasses import replace
from typing import TypeVar

from sluiceway.adapters.base import Plan, Preview, Workplace
from sluiceway.adapters.builtin import expect_type
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.input_files import FILES_CHANGED
from sluiceway.adapters.opentofu import drift
from sluiceway.adapters.opentofu.adapter import OpenTofuAdapter
from sluiceway.adapters.opentofu.code.shared_states import require_unused_state
from sluiceway.adapters.opentofu.terragrunt.file_use import digest_originals
from sluiceway.adapters.opentofu.terragrunt.preparation import prepare, read_source
from sluiceway.adapters.opentofu.terragrunt.root_module import UnitRunner, as_root_module
from sluiceway.adapters.opentofu.terragrunt.states import (
    require_no_copied_state,
    require_own_state,
    rescue_unsaved_state,
)
from sluiceway.adapters.opentofu.terragrunt.unit import Unit
from sluiceway.adapters.opentofu.tools import TERRAGRUNT, TOOLS
from sluiceway.model.changes import Diff
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure, ToolDiff

_Result = TypeVar("_Result")


def preview(workplace: Workplace, *, keep: bool) -> Preview:
    unit = prepare(workplace)
    require_own_state(workplace)
    result = _run(workplace, unit, lambda adapter, copy: adapter.preview(copy, keep=keep))
    if keep:
        _keep_for_deploy(workplace, unit)
    return result


def preview_destroy(workplace: Workplace, *, keep: bool) -> Preview:
    try:
        unit = prepare(workplace)
    except StepFailed as error:
        # The dependency whose outputs are missing may have been destroyed after this unit.
        if error.failure.waits_for:
            source = read_source(workplace)
            if source.answer is not None and not source.outputs.is_deployed:
                return Preview(Diff(workplace.stack.id), is_free_of_drift=True)
        raise

    # Reading other stacks may use up this one's time limit, so its own commands come first.
    own = read_source(workplace)
    result = _run(workplace, unit, lambda adapter, copy: adapter.preview_destroy(copy, keep=keep))
    if result.diff.changes:
        require_unused_state(workplace, (*TOOLS, TERRAGRUNT))
        require_no_copied_state(workplace, own)
    if keep:
        _keep_for_deploy(workplace, unit)
    return result


def check_drift(workplace: Workplace, result: Preview) -> DriftFound | CannotCheck:
    if isinstance(result, drift.PreviewWithDrift):
        return drift.check_drift(workplace, result)
    unit = workplace.job_cache["unit", workplace.stack.id]
    return drift.check_drift(as_root_module(unit, workplace), result)


def show_tool_diff(workplace: Workplace) -> ToolDiff:
    return _run(workplace, prepare(workplace), lambda adapter, copy: adapter.tool_diff(copy))


def deploy(workplace: Workplace, plan: Plan) -> Deployed:
    unit, originals = workplace.job_cache.pop(("kept", workplace.private))
    if originals != digest_originals(unit):
        raise StepFailed(Failure(FILES_CHANGED, moved=True))

    try:
        return _run(workplace, unit, lambda adapter, copy: adapter.deploy(copy, plan))
    except StepFailed as error:
        notes = (*error.failure.notes, *rescue_unsaved_state(workplace, unit))
        raise StepFailed(replace(error.failure, notes=notes)) from None
    except BaseException:
        for note in rescue_unsaved_state(workplace, unit):
            workplace.relay(note)
        raise


def find_unstable_value(workplace: Workplace, plan: Plan) -> Failure | None:
    try:
        unit = prepare(workplace)
    except StepFailed:
        # The deploy is refused anyway. This check would only have given a better reason.
        return None
    return OpenTofuAdapter(unit.program.tool).chance(as_root_module(unit, workplace), plan)


def _run(
    workplace: Workplace,
    unit: Unit,
    step: Callable[[OpenTofuAdapter, Workplace], _Result | Failure],
) -> _Result:
    copy = as_root_module(unit, workplace)
    result = step(OpenTofuAdapter(unit.program.tool), copy)
    if not isinstance(result, Failure):
        return result

    # The tool's own error comes first, because a hook may have failed only as a consequence.
    terragrunt_error = expect_type(copy.runner, UnitRunner).terragrunt_error
    if terragrunt_error and not result.reason.id and not result.reason.names:
        result = replace(result, reason=terragrunt_error)
    elif result.reason.id == "variable-missing":
        next_step = "Add it to the unit's inputs."
        result = replace(result, reason=replace(result.reason, next_step=next_step))
    raise StepFailed(result)


def _keep_for_deploy(workplace: Workplace, unit: Unit) -> None:
    """Remember the copy under the private directory, which a deploy shares with its preview."""
    workplace.job_cache["kept", workplace.private] = unit, digest_originals(unit)
