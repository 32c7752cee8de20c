"""Finds what a deploy does that its plan does not state."""

from collections.abc import Iterator, Sequence
from typing import Any

from sluiceway.adapters.json_trees import (
    Tree,
    as_list,
    as_mapping,
    as_string,
    contains_true,
    get_child,
)
from sluiceway.adapters.opentofu.code.configuration import (
    INSTANCE_KEY,
    Configuration,
    Node,
    parse_scope,
)
from sluiceway.adapters.opentofu.code.hcl import Block, Quoted
from sluiceway.adapters.opentofu.plan.changes import Planned

_META_ARGUMENTS = frozenset(
    {"count", "for_each", "provider", "depends_on", "lifecycle", "connection", "//"}
)
_RUNS_PROVISIONERS = ("create", "replace", "delete")


def node_of(entry: Tree) -> Node:
    """Return the block of an object or a data source, from its entry in a plan."""
    kind = "data" if entry.get("mode") == "data" else "resource"
    return Node(
        parse_scope(as_string(entry.get("module_address"))),
        (kind, as_string(entry.get("type")), as_string(entry.get("name"))),
    )


def unknown_arguments(configuration: Configuration, entry: Tree) -> set[str]:
    """Return the attributes that the code sets and the plan does not know. The provider computes the other unknowns."""
    blocks, unknown = (
        configuration.blocks(node_of(entry)),
        as_mapping(get_child(entry.get("change"), "after_unknown")),
    )
    return {name for name, marks in unknown.items() if _sets_unknown(blocks, name, marks)}


def _sets_unknown(blocks: Sequence[Block], name: str, marks: Any) -> bool:
    if not contains_true(marks):
        return False
    # JSON does not tell blocks from attributes, so there `dynamic` may make any block.
    if not blocks or any(
        name in block.attributes or "dynamic" in block.attributes for block in blocks
    ):
        return True
    inner = [
        child_block
        for block in blocks
        for inner_name, child_block in _inner_blocks(block)
        if inner_name == name
    ]
    elements = marks if isinstance(marks, list) else [marks]
    if (
        not inner
        or any(block.labels for block in inner)
        or any(element is True for element in elements)
    ):
        return bool(inner)
    return any(
        _sets_unknown(inner, key, value)
        for element in elements
        for key, value in as_mapping(element).items()
    )


def argument_names(configuration: Configuration, node: Node) -> set[str]:
    """Return the attributes and nested blocks that the code sets for an object."""
    blocks = configuration.blocks(node)
    return {
        name
        for block in blocks
        for name in (*block.attributes, *(name for name, _ in _inner_blocks(block)))
    }


def _inner_blocks(block: Block) -> Iterator[tuple[str, Block]]:
    for inner in block.blocks:
        if inner.type == "dynamic" and inner.labels:
            yield from ((inner.labels[0], content) for content in inner.blocks_of_type("content"))
        else:
            yield inner.type, inner


def may_have_write_only(configuration: Configuration, entry: Tree) -> bool:
    """Tell whether the code sets an argument that is null in the plan, as a write-only one always is."""
    pending = [
        (block, [get_child(entry.get("change"), "after")], True)
        for block in configuration.blocks(node_of(entry))
    ]
    while pending:
        block, planned, is_top = pending.pop()
        for name, expression in block.attributes.items():
            if is_top and name in _META_ARGUMENTS:
                continue
            is_null = expression == ("null",) and not isinstance(expression[0], Quoted)
            if all(get_child(element, name) is None for element in planned) and not is_null:
                return True
            if any(token.endswith("_wo") for token in expression):  # inside an object
                return True
        for name, inner in _inner_blocks(block):
            values = [get_child(element, name) for element in planned]
            elements = [
                element for value in values for element in (as_list(value) or [value]) if element
            ]
            if elements:
                pending.append((inner, elements, False))
    return False


class Provisioners:
    """Tells which changes run commands of their own."""

    def __init__(self, plan: Tree, configuration: Configuration) -> None:
        self._configuration = configuration
        self._in_plan = {
            address
            for address, resource in configured_resources(plan)
            if resource.get("provisioners")
        }
        self._removed = [
            ".".join(
                [
                    *(f"module.{name}" for name in node.scope),
                    "".join(block.attributes.get("from", ())),
                ]
            )
            for node in configuration.nodes("removed")  # which the plan's JSON leaves out
            for block in configuration.blocks(node)
            if _has_provisioner(block)
        ]

    def run_for(self, planned: Planned) -> bool:
        """Tell whether a change may run a provisioner."""
        if not planned.is_object or planned.change.op not in _RUNS_PROVISIONERS:
            return False
        node = node_of(planned.entry)
        if node.address in self._in_plan or any(
            map(_has_provisioner, self._configuration.blocks(node))
        ):
            return True
        targets = (
            INSTANCE_KEY.sub("", target).replace("resource.", "") for target in self._removed
        )
        own = f"{node.address.replace('resource.', '')}."
        return planned.change.op == "delete" and any(
            own.startswith(f"{target}.") for target in targets
        )

    @property
    def are_in_removed_blocks(self) -> bool:
        """Whether any ``removed`` block has a provisioner."""
        return bool(self._removed)


def _has_provisioner(block: Block) -> bool:
    return "provisioner" in block.attributes or any(
        inner.blocks_of_type("provisioner") for inner in block.all_blocks()
    )


def configured_modules(plan: Tree) -> Iterator[tuple[tuple[str, ...], Any]]:
    """Yield each module of the plan's ``configuration`` with the calls that lead to it, callers first."""
    pending: list[tuple[tuple[str, ...], Any]] = [
        ((), get_child(plan.get("configuration"), "root_module"))
    ]
    while pending:
        scope, module = pending.pop()
        yield scope, module
        calls = as_mapping(get_child(module, "module_calls"))
        pending += [((*scope, name), get_child(call, "module")) for name, call in calls.items()]


def configured_resources(plan: Tree) -> Iterator[tuple[str, Tree]]:
    """Yield each resource and data source of the plan's ``configuration``, with its address without instance keys."""
    for scope, module in configured_modules(plan):
        for resource in map(as_mapping, as_list(get_child(module, "resources"))):
            yield node_of(resource)._replace(scope=scope).address, resource


def data_read_during_apply(plan: Tree) -> Iterator[Tree]:
    """Yield the entries of the data sources that the apply reads, except those that only a ``check`` block has."""
    for entry in map(as_mapping, as_list(plan.get("resource_changes"))):
        is_read = entry.get("mode") == "data" and get_child(entry.get("change"), "actions") == [
            "read"
        ]
        if is_read and entry.get("action_reason") != "read_because_check_nested_block":
            yield entry
