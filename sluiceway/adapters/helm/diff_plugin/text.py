"""Parses the plugin's ``--output=diff`` back into the two versions of each object.

The plugin prints a header for each object, and then the whole object. Each of its lines is empty
or starts with ``+ ``, ``- `` or two spaces, so it can't be mistaken for a header. In a three-way
diff the plugin has serialised the objects itself, so they have no anchors or tags.
"""

import re
from dataclasses import dataclass, field, replace
from typing import Any

from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.helm.diff_plugin.names import make_named_object, parse_object_name
from sluiceway.adapters.helm.diff_plugin.structured import (
    ChangeType,
    Entry,
    merge_by_address,
    unknown_change_type_reason,
)
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import SECRET_DATA_FIELDS, LiveObject, as_mapping

_CHANGE_TYPES: dict[str, ChangeType] = {
    "has been added:": "ADD",
    "has changed:": "MODIFY",
    "has been removed:": "REMOVE",
}
_UNSUPPORTED_CHANGE_TYPES = {
    "changed ownership:": "OWNERSHIP",
    "has changed, but diff is empty after suppression.": "MODIFY_SUPPRESSED",
}
_PHRASES = "|".join(map(re.escape, [*_CHANGE_TYPES, *_UNSUPPORTED_CHANGE_TYPES]))
_HEADER = re.compile(rf"(?P<name>.+) (?P<phrase>{_PHRASES})")

_MASKED_VALUE = re.compile(r"(?P<mask>REDACTED|-{8}|\+{8}) # \((?P<length>[0-9]{1,12}) bytes\)")
_PLACEHOLDERS = {
    "REDACTED": "as on the other side",
    "--------": "the value before",
    "++++++++": "the value after",
}
"""These replace the plugin's masks. They show whether a value changes, but not its length."""


@dataclass(frozen=True, slots=True)
class ObjectSides(Entry):
    """An entry that has both versions of the object instead of ``fields``.

    A side is None if the object doesn't exist there. Both are None for a Secret that the plugin
    could not read.
    """

    before: dict[str, Any] | None = field(default=None, repr=False)
    after: dict[str, Any] | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True)
class _Block:
    """The header of one object, and the lines of its two sides."""

    header: str
    location: str
    before: list[str] = field(default_factory=list, repr=False)
    after: list[str] = field(default_factory=list, repr=False)


def parse_text_diff(stdout: bytes, default_namespace: str) -> list[ObjectSides]:
    """Return the objects in the plugin's order, with the same names as in its structured output."""
    try:
        text = stdout.decode()
    except UnicodeDecodeError:
        raise UnreadableOutput("the diff", "UTF-8") from None

    entries = []
    for block in _split_blocks(text):
        entries += _parse_block(block, default_namespace)
    return merge_by_address(entries, _merge_removal_and_addition)


def _split_blocks(text: str) -> list[_Block]:
    blocks: list[_Block] = []
    for number, line in enumerate(text.removesuffix("\n").split("\n"), 1):
        prefix, content = line[:2], line[2:]
        if prefix not in ("", "  ", "+ ", "- "):
            blocks.append(_Block(line, f"line {number} of the diff"))
        elif blocks:
            if prefix != "+ ":
                blocks[-1].before.append(content)
            if prefix != "- ":
                blocks[-1].after.append(content)
        elif line:
            raise UnreadableOutput(f"line {number} of the diff", "the name of an object")
    return blocks


def _parse_block(block: _Block, default_namespace: str) -> list[ObjectSides]:
    header = _HEADER.fullmatch(block.header)
    obj = parse_object_name(header["name"], default_namespace) if header else None
    if header is None or obj is None:
        raise UnreadableOutput(block.location, "the name of an object, and what happens to it")
    if unsupported := _UNSUPPORTED_CHANGE_TYPES.get(header["phrase"]):
        raise StepFailed(unknown_change_type_reason(unsupported, obj.address))
    change_type = _CHANGE_TYPES[header["phrase"]]

    if obj.kind == "Secret" and _is_error_message(block):
        return [ObjectSides(obj, change_type)]

    before = _parse_side(block.before, block.location)
    after = _parse_side(block.after, block.location)
    if (before is None) != (change_type == "ADD") or (after is None) != (change_type == "REMOVE"):
        raise UnreadableOutput(block.location, "the sides that such a change has")
    return _use_real_names(ObjectSides(obj, change_type, before=before, after=after))


def _is_error_message(block: _Block) -> bool:
    """Check whether the plugin printed an error in place of a Secret. That may quote a value."""
    first_lines = [*block.before[:2], *block.after[:2]]
    return any(line.startswith(("Error parsing ", "Error encoding ")) for line in first_lines)


def _parse_side(lines: list[str], location: str) -> dict[str, Any] | None:
    try:
        tree = goyaml.load("\n".join(lines) + "\n", refuse_tags=True, single_document=True)
    except goyaml.UnreadableYAML as error:
        raise UnreadableOutput(f"{location}, its line {error.line}", error.expected) from None
    if tree is None:
        return None
    if not isinstance(tree, dict) or not LiveObject(tree).has_identity:
        raise UnreadableOutput(location, "an object with apiVersion, kind and name")
    return _normalise_secret(tree, location) if tree["kind"] == "Secret" else tree


def _normalise_secret(secret: dict[str, Any], location: str) -> dict[str, Any]:
    """Move all values under ``data``, and replace the plugin's masks with placeholders."""
    values = {**as_mapping(secret.get("data")), **as_mapping(secret.get("stringData"))}
    result = {key: node for key, node in secret.items() if key not in SECRET_DATA_FIELDS}
    if values:
        result["data"] = {key: _to_placeholder(value, location) for key, value in values.items()}
    return result


def _to_placeholder(value: Any, location: str) -> str:
    masked = _MASKED_VALUE.fullmatch(value) if isinstance(value, str) else None
    if masked is None:
        raise UnreadableOutput(location, "placeholders for a Secret's values")
    return _PLACEHOLDERS[masked["mask"]] if int(masked["length"]) else ""


def _use_real_names(sides: ObjectSides) -> list[ObjectSides]:
    """Take the name from the object and not its header. A rename is a removal and an addition."""
    objects = [_read_real_name(sides.object, tree) for tree in (sides.before, sides.after) if tree]
    old, new = objects[0], objects[-1]
    if old.address == new.address:
        return [replace(sides, object=old)]
    return [
        ObjectSides(old, "REMOVE", before=sides.before),
        ObjectSides(new, "ADD", after=sides.after),
    ]


def _read_real_name(header_object: LiveObject, tree: dict[str, Any]) -> LiveObject:
    body = LiveObject(tree)
    obj = make_named_object(body.api_version, body.kind, header_object.namespace or "-", body.name)
    if obj is None or (obj.group, obj.kind) != (header_object.group, header_object.kind):
        raise UnreadableOutput(f"the diff: {header_object.address}", "the object that it names")
    return obj


def _merge_removal_and_addition(first: ObjectSides, second: ObjectSides) -> ObjectSides:
    removed, added = (first, second) if first.change == "REMOVE" else (second, first)
    return ObjectSides(added.object, "MODIFY", before=removed.before, after=added.after)
