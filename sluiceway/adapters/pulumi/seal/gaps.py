"""Finds what a deploy would write or run although its preview doesn't show it.

Examples are an unknown value, a new secret and a hook. If there is any such gap, the values on the
row can't pin down the deploy, so the approval has to cover the whole project.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.json_trees import Tree, as_list, as_mapping, as_string, canonical_string
from sluiceway.adapters.pulumi.changes import PlannedChange
from sluiceway.adapters.pulumi.output.events import EventStream, Step, is_provider
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues, printed_values
from sluiceway.adapters.pulumi.output.properties import (
    SIGNATURE,
    has_secret,
    has_secret_or_unknown,
    has_unknown,
    is_secret,
)
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.seal.random_names import RandomNames

_RESOURCE_REFERENCE_SIGNATURE = "5cf8f73096256a8f31e491e813e4eb8e"


@dataclass(slots=True)
class PreviewGaps:
    """What a preview leaves open."""

    in_events: bool = False
    """Whether the events have a gap. The approval then covers the whole project."""
    in_plan: bool = False
    """Whether the saved plan has the gap too, so that only the project's files cover it."""
    asset_paths: set[str] = field(default_factory=set)
    """The files and directories of assets that have no hash."""
    has_remote_asset: bool = False

    def add(self, *, also_in_plan: bool) -> None:
        self.in_events = True
        self.in_plan |= also_in_plan


def find_gaps(
    changes: Sequence[PlannedChange],
    stream: EventStream,
    values: PlannedValues,
    options: ResourceOptions,
    random_names: RandomNames,
) -> PreviewGaps:
    gaps = PreviewGaps()
    for planned in changes:
        if planned.runs_code or options.has_hidden_trigger(planned.step):
            gaps.add(also_in_plan=True)
        if _is_unexplained_change(planned.step):
            gaps.add(also_in_plan=False)
        _add_value_gaps(gaps, planned.step, values, random_names)
    if root := stream.root:
        _add_value_gaps(gaps, root, values, random_names)

    # A resource that is not on the row may still change once its inputs are known.
    if any(has_unknown(step.new.get("inputs")) for step in stream.finished if step.op != "refresh"):
        gaps.add(also_in_plan=True)
    return gaps


def find_unhashed_assets(tree: Any) -> Iterator[Tree]:
    """Yield assets and archives without a hash, and any special value of an unknown kind."""
    if isinstance(tree, dict) and SIGNATURE in tree:
        if is_secret(tree) or tree.get("hash") or tree[SIGNATURE] == _RESOURCE_REFERENCE_SIGNATURE:
            return
        yield tree
    for child in (*as_mapping(tree).values(), *as_list(tree)):
        yield from find_unhashed_assets(child)


def _add_value_gaps(
    gaps: PreviewGaps, step: Step, values: PlannedValues, random_names: RandomNames
) -> None:
    printed = printed_values(step)
    planned = values.for_step(step)
    for key, value in planned.items():
        is_unchanged = step.op in ("same", "update") and values.is_unchanged(step, key)
        is_new_secret = has_secret(printed.get(key)) and not is_unchanged
        if has_unknown(value) or is_new_secret:
            gaps.add(also_in_plan=has_secret_or_unknown(value))
        if random_names.occur_in(canonical_string(value)):
            gaps.add(also_in_plan=False)

    for asset in find_unhashed_assets([printed, planned]):
        gaps.add(also_in_plan=False)
        if path := as_string(asset.get("path")):
            gaps.asset_paths.add(path)
        if asset.get("uri"):
            gaps.has_remote_asset = True


def _is_unexplained_change(step: Step) -> bool:
    """Check for a change that names no key. Its provider may have looked beyond the inputs."""
    if step.op not in ("update", "replace") or step.is_component or is_provider(step.urn):
        return False
    return not any(step.metadata.get(name) for name in ("detailedDiff", "diffs", "keys"))
