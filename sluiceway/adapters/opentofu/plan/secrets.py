"""The secret texts of a plan. A mark gets lost where a provider copies a value, so a text is secret wherever it is."""

import re
from collections.abc import Container, Iterator
from functools import cached_property
from typing import Any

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

_DISTINCT = 8
"""From this length on, a secret inside a longer key is no coincidence."""

_SHORT_WORD = re.compile(r"[a-z]{1,7}")


class Secrets:
    """All texts at or below a mark of a plan, keys and values, and those of its sensitive variables.

    Some providers mark every value, even ``prod``. Such a short word is a :class:`MaybeSecret`: inside a longer string
    of another object it is a coincidence, unless a sensitive variable has it or a provider copied it without its mark.
    """

    def __init__(self, plan: Tree) -> None:
        root = get_child(plan.get("configuration"), "root_module")
        variables = [
            node
            for name, variable in as_mapping(get_child(root, "variables")).items()
            if get_child(variable, "sensitive") is True
            for node in (
                get_child(variable, "default"),
                get_child(get_child(plan.get("variables"), name), "value"),
            )
        ]
        self._attributes = set[str | int](_attribute_names(root))
        marked = {string for node in _all_marked(plan) for string in self.texts_in(node)}
        given = {string for node in variables for string in _texts(node)}
        words = set(filter(_SHORT_WORD.fullmatch, marked - given))
        if words:
            words.difference_update(_unmarked_copies(plan))
        self.texts = {
            MaybeSecret(string) if string in words else string
            for string in marked | given
            if len(string) >= MIN_MASKED_LENGTH
        }

    def texts_in(self, marked: Any) -> Iterator[str]:
        """Return the texts of a marked node. One secret marks a whole set of blocks; its attributes stay public."""
        return _texts(marked, self._attributes if isinstance(marked, list) else None)

    def of(self, change: Tree) -> "ObjectSecrets":
        """Return what is secret in the object whose ``change`` this is."""
        return ObjectSecrets(
            self, {as_string for node in _marked_sides(change) for as_string in self.texts_in(node)}
        )

    @cached_property
    def anywhere(self) -> Masker:
        """Finds the texts inside others, in each spelling."""
        found = Masker()
        found.add(self.texts)
        return found

    @cached_property
    def distinct(self) -> Masker:
        """Finds those that are long enough to give themselves away inside a key."""
        found = Masker()
        found.add(as_string for as_string in self.texts if len(as_string) >= _DISTINCT)
        return found


class ObjectSecrets:
    """What is secret in one object: all that is in the plan, and a copy of its ``own`` marked texts, however short."""

    def __init__(self, plan: Secrets, own: set[str]) -> None:
        self._plan, self._own = plan, own
        self._own_words = [
            word for word in own if len(word) >= MIN_MASKED_LENGTH and _SHORT_WORD.fullmatch(word)
        ]

    def in_key(self, key: str | int) -> bool:
        """Tell whether a path has to end above ``key``."""
        if not isinstance(key, str):
            return False
        return (
            key in self._own or key in self._plan.texts or self._plan.distinct.contains_secret(key)
        )

    def in_value(self, value: Any) -> bool:
        """Tell whether a scalar must not be shown."""
        if not isinstance(value, str):
            return False
        if (
            value in self._own
            or value in self._plan.texts
            or self._plan.anywhere.contains_secret(value)
        ):
            return True
        return any(word in value for word in self._own_words)


def state_secrets(state: Tree) -> set[str]:
    """Return the texts that a state file marks, in its objects and in its outputs."""
    outputs = as_mapping(state.get("outputs")).values()
    nodes = [
        get_child(output, "value") for output in outputs if get_child(output, "sensitive") is True
    ]
    for resource in as_list(state.get("resources")):
        for instance in as_list(get_child(resource, "instances")):
            paths = as_list(get_child(instance, "sensitive_attributes"))
            nodes += [_at_state_path(get_child(instance, "attributes"), path) for path in paths]
    strings = {string for node in nodes for string in _state_texts(node)}
    return {MaybeSecret(string) if _SHORT_WORD.fullmatch(string) else string for string in strings}


def _at_state_path(node: Any, path: Any) -> Any:
    """Return the node at a path of ``sensitive_attributes``."""
    for step in as_list(path):
        node, key = _untyped(node), as_string(_untyped(get_child(step, "value")))
        if isinstance(node, list) and key.isdecimal() and not key[9:]:
            node = get_child(node, int(key))
        elif isinstance(node, dict):
            node = get_child(node, key)
    return node


def _untyped(node: Any) -> Any:
    """Return a value of a state without its type, which is stored beside it if the schema leaves the type open."""
    return node["value"] if isinstance(node, dict) and node.keys() == {"value", "type"} else node


def _state_texts(node: Any) -> Iterator[str]:
    """Yield the values of a marked node, and its keys unless it is a list of blocks, whose keys are the provider's."""
    node = _untyped(node)
    if isinstance(node, list):
        for element in node:
            for member in element.values() if isinstance(element, dict) else [element]:
                yield from _state_texts(member)
    else:
        yield from _texts(node)


def _unmarked_copies(plan: Tree) -> Iterator[str]:
    """Yield the marked texts that an object also has unmarked, at the same place of another attribute."""
    objects = [
        (resource.get("values"), resource.get("sensitive_values"))
        for resource in prior_resources(plan)
    ]
    for entry in as_list(plan.get("resource_changes")):
        change = as_mapping(get_child(entry, "change"))
        objects += [
            (change.get(side), change.get(f"{side}_sensitive")) for side in ("before", "after")
        ]
    for values, marks in objects:
        if contains_true(marks):
            leaves = {
                leaf
                for name in child_keys(values)
                for leaf in _leaves(get_child(values, name), _marks_at(marks, name))
            }
            yield from (
                string
                for path, string, is_marked in leaves
                if is_marked and (path, string, False) in leaves
            )


def _leaves(node: Any, marks: Any, path: Path = ()) -> Iterator[tuple[Path, str, bool]]:
    """Yield each key and value of a tree with its path, and whether it is marked."""
    if isinstance(node, str):
        yield path, node, marks is True
    for key in child_keys(node):
        if isinstance(key, str):
            yield (*path, key), key, marks is True
        yield from _leaves(node[key], _marks_at(marks, key), (*path, key))


def _marks_at(marks: Any, key: str | int) -> Any:
    return marks is True or get_child(marks, key)


def _attribute_names(root: Any) -> Iterator[str]:
    """Yield the names that the code gives arguments to in nested blocks. They are the provider's, and no secret."""
    modules, bodies = [root], list[Any]()
    while modules:
        module = modules.pop()
        modules += [
            get_child(call, "module")
            for call in as_mapping(get_child(module, "module_calls")).values()
        ]
        bodies += [
            get_child(resource, "expressions")
            for resource in as_list(get_child(module, "resources"))
        ]
    while bodies:
        for node in as_mapping(bodies.pop()).values():
            bodies += as_list(node)
            yield from (name for block in as_list(node) for name in as_mapping(block))


def _all_marked(plan: Tree) -> Iterator[Any]:
    for entry in (*as_list(plan.get("resource_changes")), *as_list(plan.get("resource_drift"))):
        yield from _marked_sides(as_mapping(get_child(entry, "change")))
    for change in as_mapping(plan.get("output_changes")).values():
        yield from _marked_sides(as_mapping(change))
    for action in as_list(plan.get("action_invocations")):
        yield from _marked(
            get_child(action, "config_values"), get_child(action, "config_sensitive")
        )
    for resource in prior_resources(plan):  # what data sources read stands only here
        yield from _marked(resource.get("values"), resource.get("sensitive_values"))


def prior_resources(plan: Tree) -> Iterator[Tree]:
    """Yield the objects and data sources of the state that the plan starts from."""
    modules = [get_child(get_child(plan.get("prior_state"), "values"), "root_module")]
    while modules:
        module = modules.pop()
        yield from map(as_mapping, as_list(get_child(module, "resources")))
        modules += as_list(get_child(module, "child_modules"))


def _marked_sides(change: Tree) -> Iterator[Any]:
    for side in ("before", "after"):
        yield from _marked(change.get(side), change.get(f"{side}_sensitive"))


def _marked(value: Any, marks: Any) -> Iterator[Any]:
    if marks is True:
        yield value
    elif marks and value is not None:
        for key in child_keys(marks):
            yield from _marked(get_child(value, key), marks[key])


def _texts(node: Any, attributes: Container[str | int] | None = None) -> Iterator[str]:
    """Yield the keys and values of a tree. Of a block: without the names of ``attributes``, and of unset ones."""
    if isinstance(node, str):
        yield str(node)
    for key in child_keys(node):
        is_attribute = attributes is not None and (key in attributes or node[key] is None)
        if isinstance(key, str) and not is_attribute:
            yield key
        yield from _texts(
            node[key], attributes if isinstance(node[key], list) or isinstance(key, int) else None
        )
