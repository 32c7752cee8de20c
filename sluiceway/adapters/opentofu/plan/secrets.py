"""The secret texts of a plan. A mark gets lost where a provider copies a value, so a text is secret wherever it is."""

from collections.abc import Container, Iterator
from functools import cached_property
from typing import Any

from sluiceway.adapters.json_trees import Tree, child, items, keys, mapping
from sluiceway.job_log.masking import SHORTEST, Concealed

_DISTINCT = 8
"""From this length on, a secret inside a longer key is no coincidence."""


class Secrets:
    """All texts at or below a mark of a plan, keys and values, and those of its sensitive variables."""

    def __init__(self, plan: Tree) -> None:
        root = child(plan.get("configuration"), "root_module")
        variables = [
            node
            for name, variable in mapping(child(root, "variables")).items()
            if child(variable, "sensitive") is True
            for node in (child(variable, "default"), child(child(plan.get("variables"), name), "value"))
        ]
        self._attributes = set[str | int](_attribute_names(root))
        found = {text for node in _all_marked(plan) for text in self.texts_in(node)}
        self.texts = {text for text in found.union(*map(_texts, variables)) if len(text) >= SHORTEST}

    def texts_in(self, marked: Any) -> Iterator[str]:
        """Return the texts of a marked node. One secret marks a whole set of blocks; its attributes stay public."""
        return _texts(marked, self._attributes if isinstance(marked, list) else None)

    def of(self, change: Tree) -> "ObjectSecrets":
        """Return what is secret in the object whose ``change`` this is."""
        return ObjectSecrets(self, {text for node in _marked_sides(change) for text in self.texts_in(node)})

    @cached_property
    def anywhere(self) -> Concealed:
        """Finds the texts inside others, in each spelling."""
        found = Concealed()
        found.add(self.texts)
        return found

    @cached_property
    def distinct(self) -> Concealed:
        """Finds those that are long enough to give themselves away inside a key."""
        found = Concealed()
        found.add(text for text in self.texts if len(text) >= _DISTINCT)
        return found


class ObjectSecrets:
    """What is secret in one object: all that is in the plan, and a copy of its ``own`` marked texts, however short."""

    def __init__(self, plan: Secrets, own: set[str]) -> None:
        self._plan, self._own = plan, own

    def in_key(self, key: str | int) -> bool:
        """Tell whether a path has to end above ``key``."""
        if not isinstance(key, str):
            return False
        return key in self._own or key in self._plan.texts or self._plan.distinct.holds_secret(key)

    def in_value(self, value: Any) -> bool:
        """Tell whether a scalar must not be shown."""
        return isinstance(value, str) and (value in self._own or self._plan.anywhere.holds_secret(value))


def _attribute_names(root: Any) -> Iterator[str]:
    """Yield the names that the code gives arguments to in nested blocks. They are the provider's, and no secret."""
    modules, bodies = [root], list[Any]()
    while modules:
        module = modules.pop()
        modules += [child(call, "module") for call in mapping(child(module, "module_calls")).values()]
        bodies += [child(resource, "expressions") for resource in items(child(module, "resources"))]
    while bodies:
        for node in mapping(bodies.pop()).values():
            bodies += items(node)
            yield from (name for block in items(node) for name in mapping(block))


def _all_marked(plan: Tree) -> Iterator[Any]:
    for entry in (*items(plan.get("resource_changes")), *items(plan.get("resource_drift"))):
        yield from _marked_sides(mapping(child(entry, "change")))
    for change in mapping(plan.get("output_changes")).values():
        yield from _marked_sides(mapping(change))
    for action in items(plan.get("action_invocations")):
        yield from _marked(child(action, "config_values"), child(action, "config_sensitive"))
    for resource in prior_resources(plan):  # what data sources read stands only here
        yield from _marked(resource.get("values"), resource.get("sensitive_values"))


def prior_resources(plan: Tree) -> Iterator[Tree]:
    """Yield the objects and data sources of the state that the plan starts from."""
    modules = [child(child(plan.get("prior_state"), "values"), "root_module")]
    while modules:
        module = modules.pop()
        yield from map(mapping, items(child(module, "resources")))
        modules += items(child(module, "child_modules"))


def _marked_sides(change: Tree) -> Iterator[Any]:
    for side in ("before", "after"):
        yield from _marked(change.get(side), change.get(f"{side}_sensitive"))


def _marked(value: Any, marks: Any) -> Iterator[Any]:
    if marks is True:
        yield value
    elif marks and value is not None:
        for key in keys(marks):
            yield from _marked(child(value, key), marks[key])


def _texts(node: Any, attributes: Container[str | int] | None = None) -> Iterator[str]:
    """Yield the keys and values of a tree. Of a block: without the names of ``attributes``, and of unset ones."""
    if isinstance(node, str):
        yield str(node)
    for key in keys(node):
        is_attribute = attributes is not None and (key in attributes or node[key] is None)
        if isinstance(key, str) and not is_attribute:
            yield key
        yield from _texts(node[key], attributes if isinstance(node[key], list) or isinstance(key, int) else None)
