"""Tells the attributes that the code sets from those that the provider fills in.

A plan doesn't say which is which. ``autoDeploy`` exempts an attribute that the provider computes,
so one counts as computed only if both our reading of the code and the plan's own agree.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from sluiceway.adapters.json_trees import Tree, as_mapping
from sluiceway.adapters.opentofu.code.configuration import Configuration, Node
from sluiceway.adapters.opentofu.code.hcl import Block
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.adapters.opentofu.plan.unstated import (
    configured_resources,
    find_blocks_for,
    get_node,
    is_argument,
)
from sluiceway.model.changes import Change
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path, write_path

# With these in its code, a value can be unknown although it reads no object.
_UNKNOWN_AT_PLAN = frozenset({"timestamp", "uuid", "bcrypt", "provider"})


class Arguments:
    """What the code of a plan sets."""

    def __init__(self, plan: Tree, configuration: Configuration) -> None:
        self._configuration = configuration
        self._expressions_by_address = {
            address: as_mapping(resource.get("expressions"))
            for address, resource in configured_resources(plan)
        }
        self._may_be_unknown: dict[Node, bool] = {}

    def get_blocks(self, entry: Tree) -> list[Block]:
        """Return the code of an object. It is empty if we can't read its module."""
        return self._configuration.blocks(get_node(entry))

    def classify_unknown_keys(self, planned: PlannedChange) -> Change:
        """Return the change with its ``computed_keys`` and ``deferred_keys``."""
        unknown = [changed.path for changed in planned.paths if changed.sides.after_unknown is True]
        if not unknown or not (blocks := self.get_blocks(planned.entry)):
            return planned.change

        expressions = self._expressions_by_address.get(get_node(planned.entry).address, {})
        deferred = {
            write_path(path)
            for path in unknown
            if _may_set(blocks, path) or _has_expression(expressions, path)
        }
        computed = set(map(write_path, unknown)).difference(deferred, planned.change.replace_keys)
        return replace(
            planned.change,
            computed_keys=sorted_unique(computed),
            deferred_keys=sorted_unique(deferred),
        )

    def may_be_unknown(self, entry: Tree, name: str) -> bool:
        """Check whether an argument can be unknown. Modules often pass on a variable that is null.

        This follows references, which may miss one. So it only decides what a create shows.
        """
        argument = get_node(entry)._replace(attribute=name)
        if argument not in self._may_be_unknown:
            code = self._configuration.find_reachable([argument])
            self._may_be_unknown[argument] = (
                bool(code.reads)
                or any(node.kind == "module" and not node.attribute for node in code.nodes)
                or not _UNKNOWN_AT_PLAN.isdisjoint(self._configuration.collect_names(code.nodes))
            )
        return self._may_be_unknown[argument]


def _may_set(blocks: Sequence[Block], path: Path) -> bool:
    """Check whether ``blocks`` may set the value at ``path``, or one above or below it."""
    for name in path:
        if isinstance(name, int):
            continue
        if is_argument(blocks, name):
            return True
        blocks = find_blocks_for(blocks, name)
        if not blocks:
            return False
        if any(block.labels for block in blocks):
            return True
    return True


def _has_expression(expressions: Tree, path: Path) -> bool:
    """Check the plan's own reading of the code, which lacks ``dynamic`` blocks."""
    member: Any = expressions.get(str(path[0]))
    # A list holds nested blocks, and so does a map without the keys of an expression.
    return isinstance(member, dict) and member.keys() <= {"constant_value", "references"}
