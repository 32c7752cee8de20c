"""Builds the values before and after each change, for ``--values``.

They come from the events, in which Pulumi has blanked out whatever is marked as secret. A provider
may read the same value back without its mark, so a path is secret if any state marks it.
"""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache
from itertools import takewhile
from typing import Any

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.json_trees import Tree, as_list, as_mapping, as_string
from sluiceway.adapters.pulumi.changed_keys import ChangedKey
from sluiceway.adapters.pulumi.changes import DYNAMIC_PROVIDER_INPUT, PlannedChange
from sluiceway.adapters.pulumi.output import properties
from sluiceway.adapters.pulumi.output.events import (
    SECRET_SIGNATURE,
    Step,
    is_provider,
    resource_type,
)
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues, printed_values
from sluiceway.adapters.pulumi.output.resource_options import DEPENDS_ON, ResourceOptions
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.adapters.pulumi.output.state import Config
from sluiceway.adapters.pulumi.seal.random_names import RandomNames
from sluiceway.model.paths import Path
from sluiceway.model.sides import MISSING, UNKNOWN, FieldSides, Sensitive, Unordered
from sluiceway.model.trees import get_at_path

_SECRET_PROPERTIES_BY_TYPE = {
    "kubernetes:core/v1:Secret": ("data", "stringData"),
    "kubernetes:core/v1:SecretPatch": ("data", "stringData"),
    "pulumi:providers:kubernetes": ("kubeconfig",),
}
_SECRET_OUTPUTS = "additionalSecretOutputs"  # noqa: S105 - the name of an option
_DEFAULTS = "__defaults"
"""In each map of inputs, this lists the keys that the provider has filled in."""


class SideBuilder:
    """Builds the sides of the changes of one command."""

    def __init__(
        self, secrets: Secrets, options: ResourceOptions, random_names: RandomNames
    ) -> None:
        self._secrets = secrets
        self._options = options
        self._random_names = random_names

    def for_change(self, planned: PlannedChange) -> tuple[FieldSides, ...]:
        step = planned.step
        if planned.change.op == "create":
            return self._for_new_object(step)
        if step.is_root:
            return tuple(self._for_outputs(step, planned.keys))

        names = [key.text for key in planned.keys if not key.known_path]
        # The runtime would go by that option's name, and take the names in it for secrets.
        settings = [self._for_setting(step, name) for name in names if name != _SECRET_OUTPUTS]
        return (*settings, *self.for_properties(step, planned.keys, step.old, step.new))

    def _for_new_object(self, step: Step) -> tuple[FieldSides, ...]:
        """Return what the code declares for an object: its inputs, without the provider's own."""
        if step.is_root:
            outputs = self._convert(step, step.new.get("outputs"))
            return (FieldSides((), after={"outputs": outputs}),) if outputs else ()

        inputs = _drop_defaults(as_mapping(step.new.get("inputs")))
        stated = {key: value for key, value in inputs.items() if not key.startswith("__")}
        return (FieldSides((), after=self._convert(step, stated)),)

    def for_properties(
        self, step: Step, keys: Iterable[ChangedKey], before: Tree, after: Tree
    ) -> Iterator[FieldSides]:
        """Yield the sides of ``keys`` in two states of the step's resource."""

        @cache
        def convert(part: str, *, is_after: bool) -> Any:
            return self._convert(step, as_mapping((after if is_after else before).get(part)))

        for path in _list_paths(keys):
            old_input = get_at_path(step.old.get("inputs"), path)
            new_input = get_at_path(step.new.get("inputs"), path)
            old = _get_side(convert("inputs", is_after=False), path)
            new = _get_side(convert("inputs", is_after=True), path)

            # A provider compares with the object's outputs, so the inputs may show no difference.
            if old is MISSING or old_input == new_input:
                old_output = _get_side(convert("outputs", is_after=False), path)
                old = old if old_output is MISSING else old_output
            if old_input is MISSING and new_input is MISSING and new is MISSING:
                new = _get_side(convert("outputs", is_after=True), path)

            only_becomes_secret = step.op == "same" and not is_provider(step.urn)
            yield FieldSides(path, old, old if only_becomes_secret else new)

    def _for_outputs(self, root: Step, keys: Iterable[ChangedKey]) -> Iterator[FieldSides]:
        before = self._convert(root, root.old.get("outputs"))
        after = self._convert(root, root.new.get("outputs"))
        for key in keys:
            if path := key.known_path:
                old, new = _get_side(before, path), _get_side(after, path)
                yield FieldSides(("outputs", *path), old, new, key=str(path[0]))

    def _for_setting(self, step: Step, name: str) -> FieldSides:
        old = read_setting(name, step.old, self._options.stored(step))
        new = read_setting(name, step.new, self._options.declared(step))
        convert = _Converter(self._secrets, self._random_names, ()).convert
        return FieldSides((name,), convert(old), convert(new))

    def _convert(self, step: Step, tree: Any) -> Any:
        names = [
            DYNAMIC_PROVIDER_INPUT,
            *_SECRET_PROPERTIES_BY_TYPE.get(resource_type(step.urn), ()),
        ]
        for options in (self._options.stored(step), self._options.declared(step)):
            names += map(as_string, options.get(_SECRET_OUTPUTS, ()))
        secret_paths = {
            *((name,) for name in names),
            *self._secrets.find_paths(step.urn),
            *self._secrets.find_paths(step.old_urn),
        }
        return _Converter(self._secrets, self._random_names, secret_paths).convert(tree)


class _Converter:
    """Converts Pulumi's trees to sides."""

    def __init__(
        self, secrets: Secrets, random_names: RandomNames, secret_paths: Iterable[Path]
    ) -> None:
        self._secrets = secrets
        self._random_names = random_names
        self._secret_paths = set(secret_paths)
        self._paths_above_secrets = {
            path[:end] for path in self._secret_paths for end in range(len(path))
        }

    def convert(self, node: Any, path: Path = ()) -> Any:
        if node is None or node is MISSING:
            return node
        if node == properties.UNKNOWN:
            return UNKNOWN
        # In a list, an ordinary item may have moved to where a secret was.
        is_copy = path in self._secret_paths and all(isinstance(key, str) for key in path)
        if is_copy and not properties.has_secret_or_unknown(node):
            return Sensitive(node)
        if self._may_contain_secret(node, path):
            return Sensitive()

        if isinstance(node, dict):
            return self._convert_map(node, path)
        if isinstance(node, list):
            return type(node)(self.convert(item, (*path, index)) for index, item in enumerate(node))
        # Numbers are a subclass of str.
        if type(node) is str:
            is_unknown = properties.UNKNOWN in node
            return UNKNOWN if is_unknown else self._random_names.remove_from(node, "(random)")
        return node

    def _may_contain_secret(self, node: Any, path: Path) -> bool:
        if path in self._secret_paths or properties.is_secret(node):
            return True
        if isinstance(node, dict):
            return bool(path) and any(map(self._secrets.contains_secret, node))
        if isinstance(node, list):
            # In a list that lost its marks, the secret may have moved to any position.
            return path in self._paths_above_secrets and not properties.find_secret_paths(node)
        # A provider's nested settings are strings of JSON, which can contain marks.
        return isinstance(node, str) and (properties.has_secret(node) or SECRET_SIGNATURE in node)

    def _convert_map(self, node: Tree, path: Path) -> Any:
        if properties.SIGNATURE in node:
            node = _describe_special_value(node)
        return {
            key: self.convert(value, (*path, key))
            for key, value in node.items()
            if key not in (_DEFAULTS, properties.EXPORTED_RESOURCE_KEY)
        }


def collect_inputs(
    config: Config, changes: Sequence[PlannedChange], values: PlannedValues
) -> tuple[Any, ...]:
    """Return the config and the plan's new secrets, so that copies of them can be hidden."""
    inputs: list[Any] = []
    for key, text in config.values.items():
        value = _parse_config_value(text)
        inputs.append(
            {key.partition(":")[2]: Sensitive(value) if key in config.secret_keys else value}
        )

    for planned in changes:
        planned_values = values.for_step(planned.step)
        for path in sorted(properties.find_secret_paths(printed_values(planned.step)), key=str):
            value = get_at_path(planned_values, path)
            if value is not MISSING and not properties.has_secret_or_unknown(value):
                inputs.append(Sensitive(value))
    return tuple(inputs)


def _parse_config_value(text: str) -> Any:
    if text.startswith(("{", "[")):
        with suppress(UnreadableOutput):
            return properties.load_value(text)
    return text


def _list_paths(keys: Iterable[ChangedKey]) -> list[Path]:
    """Return the paths of the properties, without any that lies below another.

    A path ends at a list, so that its items can be paired, and are seen next to their names.
    """
    paths = dict.fromkeys(
        tuple(takewhile(lambda segment: isinstance(segment, str), key.known_path))
        for key in keys
        if key.known_path
    )
    return [path for path in paths if not any(path[:end] in paths for end in range(len(path)))]


def _get_side(tree: Any, path: Path) -> Any:
    """Return the node at ``path``, or the marker that replaces a subtree above it."""
    for segment in path:
        if isinstance(tree, Sensitive) or tree is UNKNOWN:
            break
        tree = get_at_path(tree, (segment,))
    return tree


def read_setting(name: str, state: Tree, options: Tree) -> Any:
    if name in ("protect", "retainOnDelete"):
        return bool(state.get(name))
    if name == "provider":
        return as_string(state.get(name)).rpartition("::")[0] or MISSING
    if name == "parent":
        return state.get(name) or MISSING
    if name == DEPENDS_ON:
        dependencies = options.get(name, ())
        return Unordered(f"{urn} ({key})" if key else urn for key, urn in dependencies)
    return options.get(name, MISSING)


def _drop_defaults(node: Any) -> Any:
    if isinstance(node, list):
        return [_drop_defaults(item) for item in node]
    if not isinstance(node, dict):
        return node
    default_keys = set(map(as_string, as_list(node.get(_DEFAULTS))))
    return {key: _drop_defaults(value) for key, value in node.items() if key not in default_keys}


def _describe_special_value(node: Tree) -> Tree:
    """Return the readable parts of an asset, an archive or a reference to a resource."""
    parts: Tree = {key: node[key] for key in ("urn", "id", "path", "uri", "assets") if key in node}
    if "text" in node:
        parts["text"] = "(not printed by Pulumi)"
    if "hash" in node:
        parts["checksum"] = node["hash"]
    return parts
