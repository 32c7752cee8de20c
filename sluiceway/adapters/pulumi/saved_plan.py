"""Works around the cases in which Pulumi's saved plan would stop an approved deploy.

``pulumi up --plan`` fails if the program departs from the plan. Sometimes it also fails although
the program does exactly what was previewed. The plan is relaxed for two such cases, one is refused
in advance, and two more are recognised afterwards.
"""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.json_trees import Tree, as_mapping, get_child
from sluiceway.adapters.pulumi.changes import DELETED_FIRST, PlannedChange
from sluiceway.adapters.pulumi.output.events import EventStream, Step
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues
from sluiceway.adapters.pulumi.output.properties import UNKNOWN, has_exported_resource
from sluiceway.adapters.pulumi.project.project_file import Project
from sluiceway.adapters.pulumi.seal.gaps import find_unhashed_assets
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure

_MISSING_STEPS_ERROR = re.compile(
    r"expected resource operations for (.+) but none were seen\s*", re.DOTALL
)


def relax_plan(
    file: Path, content: bytes, root: Step | None, values: PlannedValues, project: Project
) -> None:
    """Mark the values that no deploy could match as unknown, which Pulumi doesn't compare.

    ``content`` is what Pulumi wrote to ``file``.
    """
    outputs_by_urn = {}
    if root:
        # An exported resource has one more key in a preview than in a deploy.
        outputs = values.for_step(root)
        outputs_by_urn[root.urn] = {key for key in outputs if has_exported_resource(outputs[key])}

    inputs_by_urn = {}
    if project.program_directory != project.file.parent:
        # Pulumi compares an unhashed asset by its content, but looks for the file beside the
        # project file instead of the program. The seal covers that content.
        for urn, inputs in values.new_values.items():
            inputs_by_urn[urn] = {key for key in inputs if _has_unhashed_file(inputs[key])}

    if any(outputs_by_urn.values()) or any(inputs_by_urn.values()):
        plan = _parse_plan(content)
        _mark_unknown(plan, "outputDiff", outputs_by_urn)
        _mark_unknown(plan, "inputDiff", inputs_by_urn)
        file.write_text(json.dumps(plan), "ascii")


def check_plan_is_usable(changes: Iterable[PlannedChange]) -> None:
    """Refuse to rename a resource that is deleted first: the plan has the wrong URN for that."""
    for planned in changes:
        if planned.change.previous_address and DELETED_FIRST in planned.remarks:
            address = planned.change.address
            reason = Reason(
                "preparation-failed",
                f"Nothing was deployed: {address} is renamed, and deleted before it is recreated. "
                "Pulumi's saved plan can't do both at once, and would stop half-way",
                "Deploy the new name first and the replacement after it, "
                "or set exactPlan: false in the stack's options.",
                names={"object": address},
            )
            raise StepFailed(Failure(reason, refused=True))


def find_needless_replacements(stream: EventStream, changes: Sequence[PlannedChange]) -> list[str]:
    """Return the URNs of replacements that weren't needed, if the deploy failed only for those.

    A preview assumes that an unknown value changes. If it doesn't, Pulumi keeps the resource, does
    everything else, and then fails because it misses the steps of the replacement.
    """
    if stream.root is None or stream.parse_error or stream.failed:
        return []
    replaced_urns = {planned.step.urn for planned in changes if planned.change.op == "replace"}
    kept_urns = {step.urn for step in stream.finished if step.op in ("same", "update")}

    urns = []
    for diagnostic in stream.diagnostics:
        if diagnostic.severity != "error":
            continue
        match = _MISSING_STEPS_ERROR.fullmatch(diagnostic.message)
        if match is None or match[1] not in replaced_urns or match[1] not in kept_urns:
            return []
        urns.append(match[1])
    return urns


def explain_changed_outputs(stream: EventStream, stderr: str) -> Reason | None:
    """Explain a deploy that failed silently, as it does if the outputs depart from the plan."""
    root_steps = [step for step in stream.begun if step.is_root and step.op != "refresh"]
    has_unfinished_root = bool(root_steps) and stream.root is None
    if not has_unfinished_root or not stream.has_summary or _reports_error(stream, stderr):
        return None
    return Reason(
        "tool-error",
        "The stack's outputs were not written: they now differ from the approved preview",
        "Preview again. If it happens again, remove random values and times from the outputs, "
        "or set exactPlan: false in the stack's options.",
        exit_code=1,
        detail="set-changed",
        names={"object": root_steps[0].urn},
    )


def _reports_error(stream: EventStream, stderr: str) -> bool:
    if stream.failed or "error" in stderr.lower():
        return True
    return any(
        diagnostic.severity == "error"
        or (diagnostic.severity == "info#err" and "error" in diagnostic.message.lower())
        for diagnostic in stream.diagnostics
    )


def _has_unhashed_file(value: Any) -> bool:
    return any(asset.get("path") for asset in find_unhashed_assets(value))


def _mark_unknown(plan: Tree, diff_name: str, keys_by_urn: Mapping[str, set[str]]) -> None:
    for urn, keys in keys_by_urn.items():
        goal = get_child(get_child(plan.get("resourcePlans"), urn), "goal")
        diff = as_mapping(get_child(goal, diff_name))
        for section in (as_mapping(diff.get("adds")), as_mapping(diff.get("updates"))):
            for key in keys & section.keys():
                section[key] = UNKNOWN


def _parse_plan(content: bytes) -> Tree:
    """Parse a plan so that it can be written again. ``load_object`` turns numbers into strings."""
    try:
        return as_mapping(json.loads(content))
    except (ValueError, RecursionError):
        raise UnreadableOutput("the saved plan", "JSON") from None
