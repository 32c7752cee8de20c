"""The secret texts of a plan. A mark gets lost where a provider copies a value, so a text is secret wherever it is."""

from collections.abc import Iterator
from typing import Any

from sluiceway.adapters.opentofu.plan.trees import Tree, child, items, keys, mapping
from sluiceway.job_log.masking import SHORTEST, Concealed

_DISTINCT = 8
"""From this length on, a secret inside a longer key is no coincidence."""


class Secrets:
    """All texts at or below a mark of a plan, keys and values, and those of its sensitive variables."""

    def __init__(self, plan: Tree) -> None:
        declared = mapping(mapping(mapping(plan.get("configuration")).get("root_module")).get("variables"))
        nodes = [
            node
            for name, variable in declared.items()
            if child(variable, "sensitive") is True
            for node in (child(variable, "default"), child(child(plan.get("variables"), name), "value"))
        ]
        variables = {text for node in nodes for text in _texts(node)}
        nodes += _all_marked(plan)
        self.texts = {text for node in nodes for text in _texts(node) if len(text) >= SHORTEST}
        # The keys inside marked blocks are a provider's names, `port` or `value`: those count in their own object only.
        values = {text for node in nodes for text in (*_texts(node, with_keys=False), *mapping(node))} | variables
        self._everywhere = values & self.texts
        self._in_values, self._in_keys = Concealed(), Concealed()
        self._in_values.add(self.texts)
        self._in_keys.add(text for text in self._everywhere if len(text) >= _DISTINCT)

    def of(self, change: Tree) -> "ObjectSecrets":
        """Return what is secret in the object whose ``change`` this is."""
        return ObjectSecrets(self, list(_marked_sides(change)))

    def in_key(self, key: str) -> bool:
        """Tell whether a key of any object gives a secret away."""
        return key in self._everywhere or self._in_keys.holds_secret(key)

    def in_value(self, value: str) -> bool:
        """Tell whether a value of any object gives a secret away."""
        return self._in_values.holds_secret(value)


class ObjectSecrets:
    """What is secret in one object. A copy of its own marked map or value is, however short the text."""

    def __init__(self, plan: Secrets, marked: list[Any]) -> None:
        self._plan = plan
        self._keys = {text for node in marked for text in _texts(node) if len(text) >= SHORTEST}
        self._keys.update(key for node in marked for key in mapping(node))
        self._values = {text for node in marked for text in _texts(node, with_keys=False)}

    def in_key(self, key: str | int) -> bool:
        """Tell whether a path has to end above ``key``."""
        return isinstance(key, str) and (key in self._keys or self._plan.in_key(key))

    def in_value(self, value: Any) -> bool:
        """Tell whether a scalar must not be shown."""
        return isinstance(value, str) and (value in self._values or self._plan.in_value(value))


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


def _texts(node: Any, *, with_keys: bool = True) -> Iterator[str]:
    if isinstance(node, str):
        yield str(node)
    for key in keys(node):
        if with_keys and isinstance(key, str):
            yield key
        yield from _texts(node[key], with_keys=with_keys)
