"""Collects the secret strings of a plan or a state.

The tools mark sensitive values, but a mark is lost when a provider copies the value to another
attribute. So a string that is marked in one place is treated as secret everywhere.
"""

import re
from collections.abc import Container, Iterator
from functools import cached_property
from typing import Any, NamedTuple

from sluiceway.adapters.json_trees import (
    Tree,
    as_list,
    as_mapping,
    as_string,
    child_keys,
    contains_true,
    get_child,
)
from sluiceway.job_log.masking import Masker, MaybeSecret
from sluiceway.job_log.spellings import MIN_MASKED_LENGTH
from sluiceway.model.paths import Path

# A secret of at least this length does not appear inside a longer key by coincidence.
_MIN_DISTINCTIVE_LENGTH = 8
_SHORT_WORD = re.compile(r"[a-z]{1,7}")
_MAX_INDEX_DIGITS = 9


class PlanSecrets:
    """The keys and values that a plan marks as sensitive, and those of its sensitive variables.

    Some providers mark every value, even ``prod``. Such a short word is only a ``MaybeSecret``,
    because it appears in other objects by coincidence. It is a full secret if a sensitive variable
    contains it, or if a provider copied it without its mark.
    """

    def __init__(self, plan: Tree) -> None:
        root_module = get_child(plan.get("configuration"), "root_module")
        self._block_attributes = set[str | int](_find_block_attribute_names(root_module))

        marked_strings: set[str] = set()
        for node in _find_marked_in_plan(plan):
            marked_strings.update(self._extract_marked_strings(node))
        variable_strings = set(_extract_sensitive_variables(plan, root_module))

        short_words = set(filter(_SHORT_WORD.fullmatch, marked_strings - variable_strings))
        if short_words:
            short_words.difference_update(_find_unmarked_copies(plan))

        self.strings = {
            MaybeSecret(string) if string in short_words else string
            for string in marked_strings | variable_strings
            if len(string) >= MIN_MASKED_LENGTH
        }

    def for_object(self, change: Tree) -> "ObjectSecrets":
        own_strings: set[str] = set()
        for node in _find_marked_in_change(change):
            own_strings.update(self._extract_marked_strings(node))
        return ObjectSecrets(self, own_strings)

    @cached_property
    def masker(self) -> Masker:
        """Finds any of the secrets inside another string, in any encoding."""
        masker = Masker()
        masker.add(self.strings)
        return masker

    @cached_property
    def key_masker(self) -> Masker:
        """Finds only the secrets that are long enough to be recognised inside a key."""
        masker = Masker()
        masker.add(string for string in self.strings if len(string) >= _MIN_DISTINCTIVE_LENGTH)
        return masker

    def _extract_marked_strings(self, node: Any) -> Iterator[str]:
        # One secret marks a whole set of blocks, but the names of their attributes are public.
        return _extract_strings(node, self._block_attributes if isinstance(node, list) else None)


class ObjectSecrets:
    """What is secret in one object: the plan's secrets, and its marked strings of any length."""

    def __init__(self, plan_secrets: PlanSecrets, own_strings: set[str]) -> None:
        self._plan_secrets = plan_secrets
        self._own_strings = own_strings
        self._own_short_words = [
            word
            for word in own_strings
            if len(word) >= MIN_MASKED_LENGTH and _SHORT_WORD.fullmatch(word)
        ]

    def is_secret_key(self, key: str | int) -> bool:
        if not isinstance(key, str):
            return False
        return self._equals_secret(key) or self._plan_secrets.key_masker.contains_secret(key)

    def is_secret_value(self, value: Any) -> bool:
        """Check whether a scalar is or contains a secret."""
        if not isinstance(value, str):
            return False
        return (
            self._equals_secret(value)
            or self._plan_secrets.masker.contains_secret(value)
            or any(word in value for word in self._own_short_words)
        )

    def _equals_secret(self, string: str) -> bool:
        return string in self._own_strings or string in self._plan_secrets.strings


def prior_resources(plan: Tree) -> Iterator[Tree]:
    """Yield the objects and data sources of the state that the plan starts from."""
    modules = [get_child(get_child(plan.get("prior_state"), "values"), "root_module")]
    while modules:
        module = modules.pop()
        yield from map(as_mapping, as_list(get_child(module, "resources")))
        modules += as_list(get_child(module, "child_modules"))


def is_list_index(step: str) -> bool:
    """Check whether a step of a path is a number that is small enough to be an index."""
    return step.isdecimal() and len(step) <= _MAX_INDEX_DIGITS


# Marked values


def _find_marked_in_plan(plan: Tree) -> Iterator[Any]:
    for entry in (*as_list(plan.get("resource_changes")), *as_list(plan.get("resource_drift"))):
        yield from _find_marked_in_change(as_mapping(get_child(entry, "change")))
    for change in as_mapping(plan.get("output_changes")).values():
        yield from _find_marked_in_change(as_mapping(change))
    for action in map(as_mapping, as_list(plan.get("action_invocations"))):
        yield from _find_marked(action.get("config_values"), action.get("config_sensitive"))

    # The results of data sources appear only in the prior state.
    for resource in prior_resources(plan):
        yield from _find_marked(resource.get("values"), resource.get("sensitive_values"))


def _find_marked_in_change(change: Tree) -> Iterator[Any]:
    yield from _find_marked(change.get("before"), change.get("before_sensitive"))
    yield from _find_marked(change.get("after"), change.get("after_sensitive"))


def _find_marked(value: Any, marks: Any) -> Iterator[Any]:
    if marks is True:
        yield value
    elif marks and value is not None:
        for key in child_keys(marks):
            yield from _find_marked(get_child(value, key), marks[key])


def _extract_sensitive_variables(plan: Tree, root_module: Any) -> Iterator[str]:
    for name, variable in as_mapping(get_child(root_module, "variables")).items():
        if get_child(variable, "sensitive") is True:
            yield from _extract_strings(get_child(variable, "default"))
            yield from _extract_strings(get_child(get_child(plan.get("variables"), name), "value"))


def _extract_strings(node: Any, attributes: Container[str | int] | None = None) -> Iterator[str]:
    """Yield the keys and values of a tree.

    With ``attributes``, the tree consists of blocks. A block's key is then skipped if it is one of
    ``attributes`` or if its value is unset.
    """
    if isinstance(node, str):
        yield str(node)
    for key in child_keys(node):
        child = node[key]
        is_attribute = attributes is not None and (key in attributes or child is None)
        if isinstance(key, str) and not is_attribute:
            yield key

        may_be_blocks = isinstance(child, list) or isinstance(key, int)
        yield from _extract_strings(child, attributes if may_be_blocks else None)


def _find_block_attribute_names(root_module: Any) -> Iterator[str]:
    """Yield the names of the arguments that the code sets in nested blocks."""
    modules = [root_module]
    bodies: list[Any] = []
    while modules:
        module = modules.pop()
        calls = as_mapping(get_child(module, "module_calls")).values()
        modules += [get_child(call, "module") for call in calls]
        resources = as_list(get_child(module, "resources"))
        bodies += [get_child(resource, "expressions") for resource in resources]

    # In a body, a list holds nested blocks, and anything else is an expression.
    while bodies:
        for member in as_mapping(bodies.pop()).values():
            for block in as_list(member):
                bodies.append(block)
                yield from as_mapping(block)


# Copies that lost their mark


class _Leaf(NamedTuple):
    """A key or a string value, with its path below a top-level attribute."""

    path: Path
    string: str
    is_marked: bool


def _find_unmarked_copies(plan: Tree) -> Iterator[str]:
    """Yield the marked strings that also appear unmarked, at that path of another attribute."""
    for values, marks in _list_objects_with_marks(plan):
        if not contains_true(marks):
            continue
        leaves: set[_Leaf] = set()
        for name in child_keys(values):
            leaves.update(_find_leaves(values[name], _get_child_marks(marks, name)))
        for leaf in leaves:
            if leaf.is_marked and leaf._replace(is_marked=False) in leaves:
                yield leaf.string


def _list_objects_with_marks(plan: Tree) -> Iterator[tuple[Any, Any]]:
    for resource in prior_resources(plan):
        yield resource.get("values"), resource.get("sensitive_values")
    for entry in as_list(plan.get("resource_changes")):
        change = as_mapping(get_child(entry, "change"))
        yield change.get("before"), change.get("before_sensitive")
        yield change.get("after"), change.get("after_sensitive")


def _find_leaves(node: Any, marks: Any, path: Path = ()) -> Iterator[_Leaf]:
    if isinstance(node, str):
        yield _Leaf(path, node, marks is True)
    for key in child_keys(node):
        if isinstance(key, str):
            yield _Leaf((*path, key), key, marks is True)
        yield from _find_leaves(node[key], _get_child_marks(marks, key), (*path, key))


def _get_child_marks(marks: Any, key: str | int) -> Any:
    return True if marks is True else get_child(marks, key)


# State files


def find_state_secrets(state: Tree) -> set[str]:
    """Return the strings that a state file marks as sensitive in its outputs and objects."""
    marked_nodes = _find_marked_in_state(state)
    strings = {string for node in marked_nodes for string in _extract_state_strings(node)}
    return {MaybeSecret(string) if _SHORT_WORD.fullmatch(string) else string for string in strings}


def _find_marked_in_state(state: Tree) -> Iterator[Any]:
    for output in as_mapping(state.get("outputs")).values():
        if get_child(output, "sensitive") is True:
            yield get_child(output, "value")
    for resource in as_list(state.get("resources")):
        for instance in as_list(get_child(resource, "instances")):
            for path in as_list(get_child(instance, "sensitive_attributes")):
                yield _follow_state_path(get_child(instance, "attributes"), path)


def _follow_state_path(node: Any, path: Any) -> Any:
    """Return the node at a path of ``sensitive_attributes``."""
    for step in as_list(path):
        node = _strip_type(node)
        key = as_string(_strip_type(get_child(step, "value")))
        if isinstance(node, list) and is_list_index(key):
            node = get_child(node, int(key))
        elif isinstance(node, dict):
            node = get_child(node, key)
    return node


def _strip_type(node: Any) -> Any:
    """Unwrap a value. The state stores it with its type if the schema allows any type."""
    if isinstance(node, dict) and node.keys() == {"value", "type"}:
        return node["value"]
    return node


def _extract_state_strings(node: Any) -> Iterator[str]:
    """Yield the keys and values of a marked node. The keys in a list of blocks are public."""
    node = _strip_type(node)
    if not isinstance(node, list):
        yield from _extract_strings(node)
        return
    for element in node:
        members = element.values() if isinstance(element, dict) else [element]
        for member in members:
            yield from _extract_state_strings(member)
