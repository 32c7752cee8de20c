"""Finds what a deploy would write or run although its preview doesn't show it.

Examples are an unknown value and a hook. If there is any such gap, the values on the row can't pin
down the deploy, so the approval has to cover every file that the program may read.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.json_trees import Tree, as_list, as_mapping, as_string
from sluiceway.adapters.pulumi.changes import PlannedChange
from sluiceway.adapters.pulumi.output.events import EventStream, Step, is_provider
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues, printed_values
from sluiceway.adapters.pulumi.output.properties import (
    SIGNATURE,
    has_secret_or_unknown,
    has_unknown,
    is_secret,
)
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions

_RESOURCE_REFERENCE_SIGNATURE = "5cf8f73096256a8f31e491e813e4eb8e"


# These are part of the hash, as the cause of a row's effect on files.
_NOT_HELD = "the deploy is not held to a plan"
_RUNS_CODE = "the deploy runs code"
_HAS_UNKNOWN = "a value is known only when deployed"
_HAS_HIDDEN = "the preview hides a value"
_IS_UNEXPLAINED = "a change names no property"
_CAUSES = (_NOT_HELD, _RUNS_CODE, _HAS_UNKNOWN, _HAS_HIDDEN, _IS_UNEXPLAINED)


@dataclass(slots=True)
class PreviewGaps:
    """What a preview leaves open."""

    causes: set[str] = field(default_factory=set)
    unhashed_asset_paths: set[str] = field(default_factory=set)
    has_remote_asset: bool = False

    @property
    def unstated(self) -> str:
        """The main reason why the plan does not state all that the deploy does, if there is one."""
        return min(self.causes, key=_CAUSES.index, default="")


def find_gaps(
    changes: Sequence[PlannedChange],
    stream: EventStream,
    values: PlannedValues,
    options: ResourceOptions,
    *,
    is_held_to_plan: bool,
) -> PreviewGaps:
    gaps = PreviewGaps(set() if is_held_to_plan else {_NOT_HELD})
    for planned in changes:
        if planned.runs_locally:
            gaps.causes.add(_RUNS_CODE)
        if options.has_hidden_trigger(planned.step):
            gaps.causes.add(_HAS_HIDDEN)
        if _is_unexplained_change(planned.step):
            gaps.causes.add(_IS_UNEXPLAINED)
        _add_value_gaps(gaps, planned.step, values)
    if root := stream.root:
        _add_value_gaps(gaps, root, values)

    # A resource that is not on the row may still change once its inputs are known.
    steps = (step for step in stream.finished if step.op != "refresh")
    if any(has_unknown([step.new.get("inputs"), options.declared(step)]) for step in steps):
        gaps.causes.add(_HAS_UNKNOWN)
    return gaps


def find_unhashed_assets(tree: Any) -> Iterator[Tree]:
    """Yield assets and archives without a hash, and any special value of an unknown kind."""
    if isinstance(tree, dict) and SIGNATURE in tree:
        if is_secret(tree) or tree.get("hash") or tree[SIGNATURE] == _RESOURCE_REFERENCE_SIGNATURE:
            return
        yield tree
    for child in (*as_mapping(tree).values(), *as_list(tree)):
        yield from find_unhashed_assets(child)


def _add_value_gaps(gaps: PreviewGaps, step: Step, values: PlannedValues) -> None:
    planned = values.for_step(step)
    for key, value in planned.items():
        is_unchanged = step.op in ("same", "update") and values.is_unchanged(step, key)
        is_in_plan = key in values.new_values.get(step.urn, ())
        # The events leave out the text of an asset.
        lacks_text = not is_in_plan and any(find_unhashed_assets(value))
        if has_unknown(value):
            gaps.causes.add(_HAS_UNKNOWN)
        elif not is_unchanged and (lacks_text or has_secret_or_unknown(value)):
            gaps.causes.add(_HAS_HIDDEN)

    for asset in find_unhashed_assets([printed_values(step), planned]):
        if path := as_string(asset.get("path")):
            gaps.unhashed_asset_paths.add(path)
        if asset.get("uri"):
            gaps.has_remote_asset = True


def _is_unexplained_change(step: Step) -> bool:
    """Check for a change that names no key. Its provider may have looked beyond the inputs."""
    if step.op not in ("update", "replace") or step.is_component or is_provider(step.urn):
        return False
    return not any(step.metadata.get(name) for name in ("detailedDiff", "diffs", "keys"))
