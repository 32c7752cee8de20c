"""Parses the plugin's ``--output=structured``: the changed objects and fields, without values."""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from json import JSONDecoder
from typing import Any, Literal, NoReturn, TypeVar, cast, get_args

from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.helm.diff_plugin.names import make_named_object, parse_object_name
from sluiceway.adapters.kubernetes.objects import SECRET_DATA_FIELDS, LiveObject
from sluiceway.model.reasons import Reason

ChangeType = Literal["ADD", "MODIFY", "REMOVE"]

_PLAIN_CHANGE_TYPE = re.compile(r"[A-Z][A-Z_]{0,39}")
_SURROGATE = re.compile("[\ud800-\udfff]")
_SECRET_FIELDS = {"apiVersion", "immutable", "kind", "metadata", "type", *SECRET_DATA_FIELDS}


@dataclass(frozen=True, slots=True)
class Field:
    """A changed field as the plugin prints it. ``names.resolve_path`` turns it into a path."""

    path: str
    field: str


@dataclass(frozen=True, slots=True)
class Entry:
    """What the plugin reports about one object."""

    object: LiveObject
    """This has only the object's name."""
    change: ChangeType
    fields: tuple[Field, ...] = ()
    """Empty if the plugin reports that the object changes, but not how."""

    @property
    def address(self) -> str:
        return self.object.address


AnyEntry = TypeVar("AnyEntry", bound=Entry)


def parse_structured_diff(stdout: bytes, default_namespace: str) -> list[Entry]:
    """Return one entry for each object, in the plugin's order."""
    entries = []
    for number, node in enumerate(_parse_json(stdout), 1):
        entries += _parse_entry(node, f"object {number} of the diff", default_namespace)
    return merge_by_address(entries, lambda _first, second: Entry(second.object, "MODIFY"))


def merge_by_address(
    entries: Iterable[AnyEntry], merge: Callable[[AnyEntry, AnyEntry], AnyEntry]
) -> list[AnyEntry]:
    """Merge the removal and the addition of what is one object to the cluster.

    The plugin sees two objects if a cluster-scoped one gets another namespace, or if one gains or
    loses the annotation ``helm-diff/base-name``.
    """
    merged: dict[str, AnyEntry] = {}
    for entry in entries:
        first = merged.get(entry.address)
        if first is None:
            merged[entry.address] = entry
        elif {first.change, entry.change} == {"ADD", "REMOVE"}:
            merged[entry.address] = merge(first, entry)
        else:
            raise UnreadableOutput("the diff", "each object once")
    return list(merged.values())


def unknown_change_type_reason(change_type: str, address: str) -> Reason:
    if not _PLAIN_CHANGE_TYPE.fullmatch(change_type):
        change_type = "one without a name"
    return Reason(
        "unknown-step",
        f"Helm's diff plugin shows a step for {address} that Sluiceway does not know: "
        f"{change_type}",
        "The output was not used. Report the problem, with the versions of helm and of its diff "
        "plugin.",
        names={"object": address, "found": change_type},
    )


def _skip_number(_digits: str) -> None:
    """Ignore a number. Values aren't needed, and Python refuses to convert very long numbers."""


def _reject_constant(_name: str) -> NoReturn:
    raise ValueError


def _parse_json(stdout: bytes) -> list[Any]:
    decoder = JSONDecoder(
        parse_int=_skip_number, parse_float=_skip_number, parse_constant=_reject_constant
    )
    try:
        nodes = decoder.decode(stdout.decode("utf-8"))
    except (ValueError, RecursionError):
        nodes = None
    if not isinstance(nodes, list):
        raise UnreadableOutput("the diff", "a list in JSON")
    return nodes


def _parse_entry(node: Any, location: str, default_namespace: str) -> list[Entry]:
    """Parse one item of the output. An object that is renamed gives a removal and an addition."""
    if not isinstance(node, dict):
        raise UnreadableOutput(location, "an object")
    obj = _parse_object(node, location, default_namespace)
    change_type = _parse_change_type(node, location, obj.address)

    # If the plugin can't compare an object, it prints only its name, in the text format.
    if "kind" not in node:
        return [Entry(obj, change_type)]

    fields = _parse_fields(node, location)
    if change_type != "MODIFY":
        return [Entry(obj, change_type)]
    if not fields:
        raise UnreadableOutput(location, "the fields that change")
    if renamed := _find_new_name(node["changes"], obj):
        return [Entry(obj, "REMOVE"), Entry(renamed, "ADD")]
    if obj.is_secret:
        fields = _hide_secret_keys(fields)
    return [Entry(obj, change_type, tuple(fields))]


def _parse_object(node: dict[str, Any], location: str, default_namespace: str) -> LiveObject:
    name = _get_string(node, "name", location)
    if "kind" in node:
        api_version = _get_string(node, "apiVersion", location)
        kind = _get_string(node, "kind", location)
        namespace = _get_string(node, "namespace", location) or default_namespace
        obj = make_named_object(api_version, kind, namespace, name)
    else:
        obj = parse_object_name(name, default_namespace)
    if obj is None:
        raise UnreadableOutput(location, "the name of an object")
    return obj


def _parse_change_type(node: dict[str, Any], location: str, address: str) -> ChangeType:
    change_type = _get_string(node, "changeType", location)
    if change_type not in get_args(ChangeType):
        raise StepFailed(unknown_change_type_reason(change_type, address))
    if node.get("changesSuppressed", False) is not False:
        raise UnreadableOutput(location, "changes that are not suppressed")
    return cast("ChangeType", change_type)


def _parse_fields(node: dict[str, Any], entry_location: str) -> list[Field]:
    changes = node.get("changes", [])
    if not isinstance(changes, list):
        raise UnreadableOutput(entry_location, "a list of changes")

    fields = []
    for number, change in enumerate(changes, 1):
        location = f"{entry_location}, change {number}"
        if not isinstance(change, dict):
            raise UnreadableOutput(location, "a change of a field")
        if _get_string(change, "change", location) not in ("add", "remove", "replace"):
            raise UnreadableOutput(location, "add, remove or replace")
        path = _get_string(change, "path", location)
        fields.append(Field(path, _get_string(change, "field", location)))
    return fields


def _get_string(node: dict[str, Any], key: str, location: str) -> str:
    # The plugin leaves out empty strings.
    value = node.get(key, "")
    if not isinstance(value, str) or _SURROGATE.search(value):
        raise UnreadableOutput(location, f"{key} to be text")
    return value


def _find_new_name(changes: list[dict[str, Any]], obj: LiveObject) -> LiveObject | None:
    """Detect a rename. The plugin pairs two names that have the same ``helm-diff/base-name``."""
    for change in changes:
        is_name = change.get("path") == "metadata" and change.get("field") == "name"
        if is_name and change["change"] == "replace":
            name = change.get("newValue")
            if not isinstance(name, str):
                return None
            return make_named_object(obj.api_version, obj.kind, obj.namespace or "-", name)
    return None


def _hide_secret_keys(fields: Iterable[Field]) -> list[Field]:
    """Cut a Secret's fields off at ``data``. Drop all if the plugin printed an error as a field."""
    safe_fields = []
    for field in fields:
        top_level_key = re.split(r"[.\[]", field.path, maxsplit=1)[0] or field.field
        if top_level_key not in _SECRET_FIELDS:
            return []
        safe_fields.append(Field("", "data") if top_level_key in SECRET_DATA_FIELDS else field)
    return list(dict.fromkeys(safe_fields))
