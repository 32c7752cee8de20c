"""The values that a plan was made from: variables, and what the code reads of data sources and objects."""

import json
from collections.abc import Iterable, Iterator
from typing import Any

from sluiceway.adapters.json_trees import Tree, as_mapping, as_string, child_keys, get_child
from sluiceway.adapters.opentofu.code.configuration import (
    INSTANCE_KEY,
    Index,
    Node,
    Reference,
    attribute_path,
)
from sluiceway.adapters.opentofu.plan.changes import managed
from sluiceway.adapters.opentofu.plan.secrets import prior_resources
from sluiceway.adapters.opentofu.plan.unstated import node_of
from sluiceway.adapters.opentofu.seal.callers import tells_caller, without_caller


class PlanValues:
    """Looks up values in a plan."""

    def __init__(self, plan: Tree) -> None:
        self.variables = {
            name: get_child(entry, "value")
            for name, entry in as_mapping(plan.get("variables")).items()
        }
        self._instances: dict[str, list[Tree]] = {}
        for instance in prior_resources(plan):
            if not instance.get("deposed_key"):
                self._instances.setdefault(
                    INSTANCE_KEY.sub("", as_string(instance.get("address"))), []
                ).append(instance)
        self._drift: dict[Node, list[Tree]] = {}
        for entry in managed(plan, "resource_drift"):
            self._drift.setdefault(node_of(entry), []).append(as_mapping(entry.get("change")))

    def read_by(
        self, reads: Iterable[Reference], names: frozenset[str] = frozenset()
    ) -> dict[str, Any]:
        """Return what ``reads`` select, by instance and path, without who is calling.

        Of an object only named attributes count: as a whole it may have some that change by the minute. If it is
        read whole, as in ``for subnet in aws_subnet.all : subnet.id``, those are the attributes among ``names``.
        """
        values = {}
        for read in set(map(self._of_any_instance, reads)):
            kind, data_type, _ = read.target.head
            for instance, path in self._selections(read):
                attributes = as_mapping(instance.get("values"))
                if kind == "data" and not (path and tells_caller(data_type, path)):
                    path_read, value = _select(without_caller(data_type, attributes), path)
                    values[".".join((as_string(instance.get("address")), *path_read))] = value
                elif kind == "resource":
                    for name in path[:1] or attributes.keys() & names:
                        values[f"{as_string(instance.get('address'))}.{name}"] = attributes.get(
                            name
                        )
        return dict(sorted(values.items()))

    def callers(self, reads: Iterable[Reference]) -> list[str]:
        """Return the names of those ``reads`` that give who is calling."""
        names = {
            ".".join((read.target.address, *path[:1]))
            for read in reads
            if read.target.kind == "data" and tells_caller(read.target.head[1], ())
            for _, path in self._selections(read)
            if tells_caller(read.target.head[1], path)
        }
        return sorted(names)

    def changed_in_refresh(self, read: Reference) -> set[str]:
        """Return the attributes that ``read`` selects and for which the refresh found another value."""
        paths = (
            {path[:1] for _, path in self._selections(read)}
            if read.target in self._drift
            else set()
        )
        changed = set[str]()
        for change in self._drift.get(read.target, ()):
            before, after = as_mapping(change.get("before")), as_mapping(change.get("after"))
            names = before.keys() | after.keys() if () in paths else {path[0] for path in paths}
            changed.update(name for name in names if after and before.get(name) != after.get(name))
        return changed

    def _of_any_instance(self, read: Reference) -> Reference:
        """Return a read without its instance key. All instances count, so a read of each need not visit them all."""
        instances = self._instances.get(read.target.address, [])
        if instances and "index" in instances[0] and read.steps and isinstance(read.steps[0], str):
            return read._replace(steps=(Index.COMPUTED, *read.steps[1:]))
        return read

    def _selections(self, read: Reference) -> Iterator[tuple[Tree, tuple[str, ...]]]:
        for instance in self._instances.get(read.target.address, ()):
            is_splat_of_map = type(instance.get("index")) is str and read.steps[:1] == (
                Index.SPLAT,
            )
            yield (
                instance,
                ()
                if is_splat_of_map
                else attribute_path(read.steps, has_instances="index" in instance),
            )


def _select(value: Any, path: tuple[str, ...]) -> tuple[tuple[str, ...], Any]:
    """Follow ``path`` as far as the value has it, and return that part of the path with what is there."""
    for length, name in enumerate(path):
        if not isinstance(value, dict) or name not in value:
            return path[:length], value
        value = value[name]
    return path, value


def strings_in(value: Any, *, with_keys: bool = True) -> Iterator[str]:
    """Yield the keys, strings, numbers and booleans in a value, as a template would write them."""
    if isinstance(value, str | bool):
        yield str(value) if isinstance(value, str) else json.dumps(value)
    for key in child_keys(value):
        if with_keys and isinstance(key, str):
            yield key
        yield from strings_in(value[key], with_keys=with_keys)
