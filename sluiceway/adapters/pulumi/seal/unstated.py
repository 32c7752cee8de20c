"""Finds what a deploy would write or run although its preview does not state it."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.json_trees import Tree, as_list, as_mapping, as_string, canonical_string
from sluiceway.adapters.pulumi.changes import Planned
from sluiceway.adapters.pulumi.output.events import Step, is_provider
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues, printed_values
from sluiceway.adapters.pulumi.output.properties import (
    SIGNATURE,
    has_unknown,
    is_hidden,
    is_marked,
    is_withheld,
)
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.seal.random_names import RandomNames

_RESOURCE_REFERENCE = "5cf8f73096256a8f31e491e813e4eb8e"


@dataclass(slots=True)
class Unstated:
    """What the events of a row leave out."""

    exists: bool = False
    """Whether there is anything of that kind. If so, the whole project counts."""
    is_unsealed: bool = False
    """Whether the saved plan does not have it either, so that the project has to stand in for it."""
    asset_paths: set[str] = field(default_factory=set)
    """The files and directories of assets that have no hash."""
    has_remote_asset: bool = False

    def add(self, *, is_unsealed: bool) -> None:
        """Record something that the events leave out."""
        self.exists = True
        self.is_unsealed |= is_unsealed


def find_unstated(
    changes: Sequence[Planned],
    steps: Sequence[Step],
    values: PlannedValues,
    options: ResourceOptions,
    names: RandomNames,
) -> Unstated:
    """Return what the preview of ``changes`` does not state. ``steps`` are all steps, with the stack's outputs."""
    unstated = Unstated()
    if any(change.runs_code or options.has_unstated_trigger(change.step) for change in changes):
        unstated.add(is_unsealed=True)
    if any(_changes_without_keys(change.step) for change in changes):
        unstated.add(is_unsealed=False)
    # A resource that is not on the row yet may change once its inputs are known.
    if any(has_unknown(step.new.get("inputs")) for step in steps if step.op != "refresh"):
        unstated.add(is_unsealed=True)
    root = [step for step in steps if step.is_root and step.op != "refresh"][-1:]
    for step in (*(change.step for change in changes), *root):
        _add_values(unstated, step, values, names)
    return unstated


def _add_values(unstated: Unstated, step: Step, values: PlannedValues, names: RandomNames) -> None:
    printed, planned = printed_values(step), values.of(step)
    for key, value in planned.items():
        is_kept = step.op in ("same", "update") and values.is_unchanged(step, key)
        if has_unknown(value) or (is_hidden(printed.get(key)) and not is_kept):
            unstated.add(is_unsealed=is_withheld(value))
        if names.are_in(canonical_string(value)):
            unstated.add(is_unsealed=False)
    for asset in assets_without_hash([printed, planned]):
        unstated.add(is_unsealed=False)
        unstated.asset_paths.update(filter(None, [as_string(asset.get("path"))]))
        unstated.has_remote_asset |= bool(asset.get("uri"))


def _changes_without_keys(step: Step) -> bool:
    """Tell whether a provider reports a change and does not say where. It may have looked at more than the inputs."""
    has_keys = any(step.metadata.get(name) for name in ("detailedDiff", "diffs", "keys"))
    return step.op in ("update", "replace") and not (
        has_keys or step.is_component or is_provider(step.urn)
    )


def assets_without_hash(tree: Any) -> Iterator[Tree]:
    """Yield assets and archives that have no hash, and any other special value that this reader does not know."""
    if isinstance(tree, dict) and SIGNATURE in tree:
        if is_marked(tree) or tree.get("hash") or tree[SIGNATURE] == _RESOURCE_REFERENCE:
            return
        yield tree
    for value in (*as_mapping(tree).values(), *as_list(tree)):
        yield from assets_without_hash(value)
