"""Finds the provisioners that a plan's changes run. A plan lists neither them nor their words."""

from collections.abc import Iterator
from typing import NamedTuple

from sluiceway.adapters.json_trees import Tree, as_list, as_string, get_child
from sluiceway.adapters.opentofu.code.configuration import (
    INSTANCE_KEY,
    Configuration,
    Node,
    name_provisioners,
)
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.adapters.opentofu.plan.unstated import configured_resources, get_node

_EVENTS_BY_OP = {"create": ("create",), "replace": ("destroy", "create"), "delete": ("destroy",)}


class Provisioner(NamedTuple):
    """A provisioner that will run. ``node`` is its code."""

    type: str
    event: str
    node: Node


class Provisioners:
    """The provisioners in the code of one plan."""

    def __init__(self, plan: Tree, configuration: Configuration) -> None:
        self._configuration = configuration
        self._in_plan = {
            address: as_list(resource.get("provisioners"))
            for address, resource in configured_resources(plan)
        }
        # The plan's JSON omits `removed` blocks.
        self._in_removed_blocks = list(_find_in_removed_blocks(configuration))

    def list_for(self, planned: PlannedChange) -> list[Provisioner]:
        if not planned.is_object:
            return []

        node = get_node(planned.entry)
        provisioners = []
        for event in _EVENTS_BY_OP.get(planned.change.op, ()):
            code = node._replace(attribute=name_provisioners(event))
            provisioners += [Provisioner(type_, event, code) for type_ in self._list_types(code)]

        if planned.change.op == "delete":
            address = f"{node.address}.".replace("resource.", "")
            for removed_address, provisioner in self._in_removed_blocks:
                if address.startswith(f"{removed_address}."):
                    provisioners.append(provisioner)
        return provisioners

    def _list_types(self, code: Node) -> list[str]:
        in_plan = self._in_plan.get(code.address, ())
        blocks = self._configuration.blocks(code._replace(attribute=""))
        # The plan doesn't say when a provisioner runs, so one that we can't read always counts.
        if sum(len(block.blocks_of_type("provisioner")) for block in blocks) < len(in_plan):
            return [as_string(get_child(provisioner, "type")) for provisioner in in_plan]

        parts = self._configuration.blocks(code)
        return ["".join(nested.labels) for part in parts for nested in part.blocks]


def _find_in_removed_blocks(configuration: Configuration) -> Iterator[tuple[str, Provisioner]]:
    """Yield the provisioners of ``removed`` blocks, each with the full address in ``from``."""
    for node in configuration.nodes("removed"):
        code = node._replace(attribute=name_provisioners("destroy"))
        module_prefix = "".join(f"module.{name}." for name in node.scope)
        for block in configuration.blocks(node):
            address = module_prefix + "".join(block.attributes.get("from", ()))
            address = INSTANCE_KEY.sub("", address).replace("resource.", "")
            for nested in block.blocks_of_type("provisioner"):
                yield address, Provisioner("".join(nested.labels), "destroy", code)
