"""Looks up the values that a plan was made from: variables, data sources and existing objects."""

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
from sluiceway.adapters.opentofu.plan.changes import managed_entries
from sluiceway.adapters.opentofu.plan.secrets import prior_resources
from sluiceway.adapters.opentofu.plan.unstated import get_node
from sluiceway.adapters.opentofu.seal.callers import depends_on_identity, remove_identity

_AttributePath = tuple[str, ...]


class PlanValues:
    """Resolves the code's references against the state that a plan starts from."""

    def __init__(self, plan: Tree) -> None:
        self.variables = {
            name: get_child(variable, "value")
            for name, variable in as_mapping(plan.get("variables")).items()
        }

        self._instances_by_address: dict[str, list[Tree]] = {}
        for instance in prior_resources(plan):
            if not instance.get("deposed_key"):
                address = INSTANCE_KEY.sub("", as_string(instance.get("address")))
                self._instances_by_address.setdefault(address, []).append(instance)

        self._drift_by_node: dict[Node, list[Tree]] = {}
        for entry in managed_entries(plan, "resource_drift"):
            change = as_mapping(entry.get("change"))
            self._drift_by_node.setdefault(get_node(entry), []).append(change)

    def resolve(
        self, reads: Iterable[Reference], names_in_code: frozenset[str] = frozenset()
    ) -> dict[str, Any]:
        """Return the values that ``reads`` select, by instance and path, except identities.

        An object never counts as a whole, because some of its attributes may change every minute.
        If the code reads all of it, as in ``for subnet in aws_subnet.all : subnet.id``, only the
        attributes in ``names_in_code`` count.
        """
        values = {}
        for read in {self._generalise_instance_key(read) for read in reads}:
            kind, resource_type, _ = read.target.head
            for instance, path in self._select_instances(read):
                address = as_string(instance.get("address"))
                attributes = as_mapping(instance.get("values"))
                if kind == "resource":
                    names = [path[0]] if path else attributes.keys() & names_in_code
                    for name in names:
                        values[f"{address}.{name}"] = attributes.get(name)
                elif kind == "data" and not (path and depends_on_identity(resource_type, path)):
                    attributes = remove_identity(resource_type, attributes)
                    existing_path, value = _follow_path(attributes, path)
                    values[".".join((address, *existing_path))] = value
        return dict(sorted(values.items()))

    def list_attributes(self, nodes: Iterable[Node]) -> list[Any]:
        """Return the attributes of each instance of these objects or data sources."""
        return [
            instance.get("values")
            for node in nodes
            for instance in self._instances_by_address.get(node.address, ())
        ]

    def find_identity_reads(self, reads: Iterable[Reference]) -> list[str]:
        """Return the names of the ``reads`` whose value depends on the caller's identity."""
        return sorted({name for read in reads for name, _ in self.list_identities(read)})

    def list_identities(self, read: Reference) -> Iterator[tuple[str, Any]]:
        """Yield the name and the value of what ``read`` selects of the caller's identity."""
        kind, data_type, _ = read.target.head
        if kind != "data" or not depends_on_identity(data_type, ()):
            return
        for instance, path in self._select_instances(read):
            if depends_on_identity(data_type, path):
                attributes = as_mapping(instance.get("values"))
                names = path[:1] or attributes.keys() - remove_identity(data_type, attributes)
                name = ".".join((read.target.address, *path[:1]))
                yield name, [attributes.get(attribute) for attribute in names]

    def find_refreshed_names(self, read: Reference) -> set[str]:
        """Return the attributes that ``read`` selects, and that the refresh changed."""
        if read.target not in self._drift_by_node:
            return set()
        paths = [path for _, path in self._select_instances(read)]
        reads_whole_object = () in paths
        read_names = {path[0] for path in paths if path}

        refreshed_names: set[str] = set()
        for change in self._drift_by_node[read.target]:
            before, after = as_mapping(change.get("before")), as_mapping(change.get("after"))
            if not after:
                continue
            names = before.keys() | after.keys() if reads_whole_object else read_names
            refreshed_names.update(name for name in names if before.get(name) != after.get(name))
        return refreshed_names

    def _generalise_instance_key(self, read: Reference) -> Reference:
        """Make reads of different instances equal, so that the instances are visited only once.

        This loses nothing, because a read of one instance counts for all of them.
        """
        instances = self._instances_by_address.get(read.target.address, [])
        has_instance_keys = bool(instances) and "index" in instances[0]
        if has_instance_keys and read.steps and isinstance(read.steps[0], str):
            return read._replace(steps=(Index.COMPUTED, *read.steps[1:]))
        return read

    def _select_instances(self, read: Reference) -> Iterator[tuple[Tree, _AttributePath]]:
        """Yield each instance of the read's target, with the path that is read in it."""
        starts_with_splat = bool(read.steps) and read.steps[0] is Index.SPLAT
        for instance in self._instances_by_address.get(read.target.address, ()):
            # A splat doesn't iterate over the instances of `for_each`, so they are read whole.
            if starts_with_splat and type(instance.get("index")) is str:
                yield instance, ()
            else:
                yield instance, attribute_path(read.steps, has_instances="index" in instance)


def extract_strings(value: Any, *, with_keys: bool = True) -> Iterator[str]:
    """Yield the keys and scalars in a value, as a template would print them."""
    if isinstance(value, bool):
        yield json.dumps(value)
    elif isinstance(value, str):
        # Numbers are strings too, in the JSON of a plan as we load it.
        yield str(value)

    for key in child_keys(value):
        if with_keys and isinstance(key, str):
            yield key
        yield from extract_strings(value[key], with_keys=with_keys)


def _follow_path(value: Any, path: _AttributePath) -> tuple[_AttributePath, Any]:
    """Return the longest start of ``path`` that exists in ``value``, and the value there."""
    for length, name in enumerate(path):
        if not isinstance(value, dict) or name not in value:
            return path[:length], value
        value = value[name]
    return path, value
