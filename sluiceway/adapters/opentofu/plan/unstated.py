"""Finds what a deploy does that its plan doesn't state.

A plan has no value for an argument that is unknown or write-only, and lacks the results of data
sources that are read during the apply. This module finds those by comparing the plan with the code.
"""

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
    Configuration,
    Node,
    Scope,
    parse_scope,
)
from sluiceway.adapters.opentofu.code.hcl import Block, Quoted

# These are not attributes of the object. `//` is a comment in a `.tf.json` file.
_META_ARGUMENTS = frozenset(
    {"count", "for_each", "provider", "depends_on", "lifecycle", "provisioner", "connection", "//"}
)


# The code behind a plan


def get_node(entry: Tree) -> Node:
    """Return the node of the code that declares an entry's object or data source."""
    scope = parse_scope(as_string(entry.get("module_address")))
    kind = "data" if entry.get("mode") == "data" else "resource"
    return Node(scope, (kind, as_string(entry.get("type")), as_string(entry.get("name"))))


def configured_modules(plan: Tree) -> Iterator[tuple[Scope, Any]]:
    """Yield the scope and the JSON of each module in the plan, callers first."""
    pending: list[tuple[Scope, Any]] = [((), get_child(plan.get("configuration"), "root_module"))]
    while pending:
        scope, module = pending.pop()
        yield scope, module
        for name, call in as_mapping(get_child(module, "module_calls")).items():
            pending.append(((*scope, name), get_child(call, "module")))


def configured_resources(plan: Tree) -> Iterator[tuple[str, Tree]]:
    """Yield the address, without instance keys, and the JSON of each resource and data source."""
    for scope, module in configured_modules(plan):
        for resource in map(as_mapping, as_list(get_child(module, "resources"))):
            yield get_node(resource)._replace(scope=scope).address, resource


def find_deferred_reads(plan: Tree) -> Iterator[Node]:
    """Yield the data sources that are read during the apply, except those inside a ``check``."""
    for entry in map(as_mapping, as_list(plan.get("resource_changes"))):
        if entry.get("mode") != "data" or get_child(entry.get("change"), "actions") != ["read"]:
            continue
        if entry.get("action_reason") != "read_because_check_nested_block":
            yield get_node(entry)


# Arguments


def list_argument_names(configuration: Configuration, node: Node) -> set[str]:
    """Return the attributes and nested blocks that the code sets for an object."""
    names: set[str] = set()
    for block in configuration.blocks(node):
        names.update(block.attributes)
        names.update(name for name, _ in _nested_blocks(block))
    return names - _META_ARGUMENTS


def is_argument(blocks: Sequence[Block], name: str) -> bool:
    """Check whether ``blocks`` may set the attribute ``name`` to an expression."""
    # In a `.tf.json` file, `dynamic` looks like an attribute, and may generate any block.
    return any(name in block.attributes or "dynamic" in block.attributes for block in blocks)


def find_blocks_for(blocks: Sequence[Block], name: str) -> list[Block]:
    """Return the nested blocks that set the attribute ``name``."""
    return [nested for block in blocks for kind, nested in _nested_blocks(block) if kind == name]


def find_unknown_arguments(configuration: Configuration, entry: Tree) -> set[str]:
    """Return the unknown attributes that the code sets. The provider computes the other ones."""
    blocks = configuration.blocks(get_node(entry))
    unknown = as_mapping(get_child(entry.get("change"), "after_unknown"))
    return {name for name, marks in unknown.items() if _sets_unknown_value(blocks, name, marks)}


def _sets_unknown_value(blocks: Sequence[Block], name: str, marks: Any) -> bool:
    """Check whether ``blocks`` may set a part of the attribute ``name`` that ``marks`` flags."""
    if not contains_true(marks):
        return False
    if not blocks or is_argument(blocks, name):
        return True
    nested_blocks = find_blocks_for(blocks, name)
    return bool(nested_blocks) and _blocks_set_unknown_value(nested_blocks, marks)


def _blocks_set_unknown_value(blocks: Sequence[Block], marks: Any) -> bool:
    """Check nested blocks of one type, whose ``marks`` are one object or a list of them."""
    # The marks of labelled blocks are keyed by label, and we don't match those up.
    if any(block.labels for block in blocks):
        return True

    for element in marks if isinstance(marks, list) else [marks]:
        if element is True:
            return True
        for key, child_marks in as_mapping(element).items():
            if _sets_unknown_value(blocks, key, child_marks):
                return True
    return False


def find_missing_arguments(configuration: Configuration, entry: Tree) -> set[str]:
    """Return the arguments that set something that is null in the plan, as write-only ones are."""
    node = get_node(entry)
    after = get_child(entry.get("change"), "after")
    return {
        name
        for name in list_argument_names(configuration, node)
        for part in configuration.blocks(node._replace(attribute=name))
        if _sets_missing_value(part, [after])
    }


def _sets_missing_value(block: Block, instances: Sequence[Any]) -> bool:
    """Compare a block with ``instances``, the plan's values for the blocks of its type."""
    for name, expression in block.attributes.items():
        is_set_to_null = expression == ("null",) and not isinstance(expression[0], Quoted)
        if not is_set_to_null and all(get_child(values, name) is None for values in instances):
            return True
        # Inside an object expression, only the conventional suffix reveals a write-only attribute.
        if any(token.endswith("_wo") for token in expression):
            return True

    for name, nested_block in _nested_blocks(block):
        nested_instances: list[Any] = []
        for values in instances:
            child = get_child(values, name)
            nested_instances += filter(None, as_list(child) or [child])
        if nested_instances and _sets_missing_value(nested_block, nested_instances):
            return True
    return False


def _nested_blocks(block: Block) -> Iterator[tuple[str, Block]]:
    """Yield each nested block with its type. A ``dynamic`` block is replaced by its content."""
    for nested in block.blocks:
        if nested.type == "dynamic" and nested.labels:
            for content in nested.blocks_of_type("content"):
                yield nested.labels[0], content
        else:
            yield nested.type, nested
