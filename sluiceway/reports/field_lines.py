"""Builds the lines below an object in a report: its changed fields, their values and owners.

Kubernetes paths are long and repetitive, so the lines are condensed. The path to a pod spec is
omitted, a long prefix that neighbours share is shown once, and changed descriptions in a
CustomResourceDefinition are only counted.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import compress, groupby
from typing import NamedTuple

from sluiceway.model.changes import Change, Edit, Holder, ShownValue, ValueLine
from sluiceway.model.list_alignment import common_prefix_length
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import ancestors, write_path
from sluiceway.model.row_masking import BRACKETED_SEGMENT
from sluiceway.model.rows import field_paths, keys_without_edit
from sluiceway.model.show_values import POD_SPEC_PREFIX
from sluiceway.model.text import format_count, make_visible
from sluiceway.reports.value_display import (
    VALUE_REMARKS,
    BlockLine,
    PathSet,
    display_value,
    select_lines,
)

VERSION_LABELS = tuple(
    write_path(("metadata", "labels", label))
    for label in ("helm.sh/chart", "chart", "app.kubernetes.io/version")
)
"""A new chart version changes these in every object, so they are the least interesting lines."""

_EDIT_SIGNS = {"add": "+", "change": "~", "remove": "-", "reorder": "~"}

# Drift uses words. A sign would suggest what the deploy does, which is the opposite.
_DRIFT_WORDS = {"add": "added", "change": "changed", "remove": "removed", "reorder": "reordered"}
_OPPOSITE_OPS = {"add": "remove", "remove": "add"}

_MAX_PARTS = 6
_MAX_DESCRIPTION_LINES = 6
_MIN_SHARED_PREFIX_LENGTH = 40
_MAX_GROUP_DEPTH = 3
_MIN_EMPTY_FIELDS = 3
_EMPTY_VALUES = ('""', "[]", "{}")

_TRAILING_INDEX = re.compile(r"\[[0-9]+\]$")
_CRD_DESCRIPTION = re.compile(
    r"spec\.versions\[[\w-]+\]\.schema\.openAPIV3Schema"
    r"(?>\.properties\.\w+|\.items|\.additionalProperties)*+\.description"
)
_IMAGE = re.compile(r"(?P<name>(?>[^/]*/)*+[^:@]+)[:@](?P<version>.+)")

# A piece of a path up to and including the next dot that is not inside brackets.
_PATH_STEP = re.compile(rf"(?>{BRACKETED_SEGMENT}|[^.])++\.?|\.")


class Remark(NamedTuple):
    """A comment in parentheses after an object or a field. Either string may be empty."""

    label: str
    """Our own words."""
    text: str = ""
    """Untrusted text, which each format must escape."""
    destructive: bool = False


@dataclass(frozen=True, slots=True)
class FieldLine:
    """One line. It starts with our own ``sign`` or ``word``, and the rest is untrusted."""

    name: str
    """A field path or the name of a field manager. It is empty on a line about the object."""
    sign: str = ""
    word: str = ""
    value: str | None = None
    remarks: tuple[Remark, ...] = ()
    below: tuple["FieldLine", ...] = ()
    owner_details: str = ""
    """Set only if ``name`` is a field manager: how and when it wrote, in parentheses."""
    is_owner: bool = False
    block: tuple[BlockLine, ...] = ()
    """The lines of a text or a tree, which go below this one."""

    @property
    def full_name(self) -> str:
        return self.name + self.owner_details


_FORCES_REPLACE = Remark("forces the replace", destructive=True)
_REORDERED = Remark("in another order")


def change_lines(change: Change, *, legacy: bool = False) -> list[FieldLine]:
    """Describe what a deploy does to the fields of an object. See ``RowView`` for ``legacy``."""
    # A takeover without an update changes only the tool's own bookkeeping.
    if change.op == "none" and change.tracking == "import":
        return []

    if legacy:
        change = _as_in_earlier_versions(change)
    computed_keys = set(change.computed_keys) - set(change.replace_keys)
    lines = _describe_values(change) + _describe_paths(change, computed_keys)
    if change.value_lines:
        # The version labels go last, and the cause of a replace goes first.
        lines.sort(key=lambda line: line.name.endswith(VERSION_LABELS))
    if not legacy:
        lines.sort(key=lambda line: _FORCES_REPLACE not in line.remarks)
    lines = _shorten_paths(_collapse_descriptions(lines, has_values=bool(change.value_lines)))
    if change.value_lines:
        lines = _collapse_empty_fields(lines)
    if computed_keys:
        count = format_count(len(computed_keys), "computed attribute")
        lines.append(FieldLine("", word=f"{count}, known after the deploy"))
    return lines


def drift_lines(change: Change) -> list[FieldLine]:
    """Describe the drifted fields of an object, grouped by owner. Unowned fields come last."""
    lines = []
    unowned_keys = set(change.changed_keys)
    owned_edits: set[tuple[str, str]] = set()
    values = change.value_lines
    owned_values: set[ValueLine] = set()
    for holder in change.holders:
        holder_values = list(compress(values, select_lines(values, _list_owned_paths(holder))))
        owned_values.update(holder_values)
        lines.append(_owner_line(holder, holder_values))
        unowned_keys.difference_update(holder.keys)
        owned_edits.update((edit.op, edit.path) for edit in holder.edits)

    unowned_edits = [edit for edit in change.edits if (edit.op, edit.path) not in owned_edits]
    other_keys = keys_without_edit(unowned_keys, change.edits)
    unowned_values = [line for line in values if line not in owned_values]
    return lines + _drifted_field_lines(unowned_edits, other_keys, unowned_values)


def object_remarks(change: Change) -> Iterator[Remark]:
    """Yield the remarks that follow the name of an object."""
    if change.previous_address:
        yield Remark("was", change.previous_address)

    owners_without_fields = [holder for holder in change.holders if not holder.keys]
    if change.tracking == "import" and change.holders:
        yield Remark("from", _join_managers(change.holders))
    elif owners_without_fields:
        yield Remark("owned by", _join_managers(owners_without_fields))

    if change.unchecked:
        yield Remark("not checked yet")
    if change.only_stored:
        yield Remark("a hook that this deploy does not run")


def count_fields(lines: Iterable[FieldLine]) -> int:
    """Count the fields in ``lines``, without the lines that only group others."""
    return sum(count_fields(line.below) if line.below else 1 for line in lines)


def format_value(value: ShownValue) -> str:
    """Format a value as ``old → new``. If an image keeps its name, the new side omits it."""
    old, new = value.old, value.new
    if old and new and value.path.endswith(".image"):
        old_image, new_image = _IMAGE.fullmatch(old), _IMAGE.fullmatch(new)
        if old_image and new_image and old_image["name"] == new_image["name"]:
            new = new_image["version"]
    return " → ".join(make_visible(side) or '""' for side in (old, new) if side is not None)


def format_remarks(remarks: Iterable[Remark], escape: Callable[[str], str]) -> str:
    """Format each remark as `` (label text)``. ``escape`` is applied to the untrusted text."""
    formatted = ""
    for remark in remarks:
        text = escape(remark.text) if remark.text else ""
        formatted += " (" + " ".join(filter(None, (remark.label, text))) + ")"
    return formatted


def _as_in_earlier_versions(change: Change) -> Change:
    """Remove what earlier versions didn't know, and cut long values in the middle as they did."""
    # The values of a change are cut in the middle, which can make both sides look the same.
    ambiguous = {value.path: value for value in change.values if value.old == value.new}
    edits = []
    for edit in change.edits:
        cut_value = next((ambiguous[key] for key in edit.keys if key in ambiguous), None)
        if cut_value and len(edit.values) == 1 and not edit.path.endswith(".image"):
            edits.append(replace(edit, values=(replace(cut_value, path=edit.values[0].path),)))
        else:
            edits.append(edit)
    return replace(change, edits=tuple(edits), computed_keys=(), deferred_keys=())


def _describe_paths(change: Change, computed_keys: set[str]) -> list[FieldLine]:
    """Return the lines of the fields that are not computed, and have no lines of ``--values``."""
    lines_with_keys = _lines_of_changed_keys(change)
    owners = _owners_by_path(change)
    if change.tracking != "import":
        listed_paths = {line.name for line, _ in lines_with_keys}
        for path in sorted_unique(owners.keys() - listed_paths):
            lines_with_keys.append((FieldLine(path), ()))

    replace_keys = set(change.replace_keys)
    deferred_keys = set(change.deferred_keys)
    paths_with_values = _find_paths_with_values(change.value_lines)
    lines = []
    for line, keys in lines_with_keys:
        is_computed = keys and computed_keys.issuperset(keys)
        if is_computed or paths_with_values.touches(line.name):
            continue
        remarks = list(line.remarks)
        if keys and deferred_keys.issuperset(keys):
            remarks.append(Remark("known after the deploy"))
        if not replace_keys.isdisjoint(keys):
            remarks.append(_FORCES_REPLACE)
        if line.name in owners:
            remarks.append(Remark("owned by", _join_managers(owners[line.name])))
        lines.append(replace(line, remarks=tuple(remarks)))
    return lines


def _describe_values(change: Change) -> list[FieldLine]:
    """Return the lines of ``--values``, with the remarks that their edits would have."""
    values = change.value_lines
    if not values:
        return []

    replace_keys = set(change.replace_keys)
    forcing_paths = [edit.path for edit in change.edits if not replace_keys.isdisjoint(edit.keys)]
    is_forcing = select_lines(values, (*replace_keys, *forcing_paths))

    owners = _list_owners_by_line(change)

    lines = []
    for value, forces_replace, line_owners in zip(values, is_forcing, owners, strict=True):
        line = _value_line(value)
        remarks = [_FORCES_REPLACE] if forces_replace else []
        if line_owners:
            remarks.append(Remark("owned by", _join_managers(line_owners)))
        lines.append(replace(line, remarks=(*line.remarks, *remarks)))
    return lines


def _list_owners_by_line(change: Change) -> list[list[Holder]]:
    """Return the owners to name on each of the change's value lines."""
    owners: list[list[Holder]] = [[] for _ in change.value_lines]
    if _owners_by_path(change):
        for holder in change.holders:
            is_owned = select_lines(change.value_lines, _list_owned_paths(holder))
            for line_owners in compress(owners, is_owned):
                line_owners.append(holder)
    return owners


def _value_line(value: ValueLine, *, is_drift: bool = False) -> FieldLine:
    display = display_value(value, is_drift=is_drift)
    remarks = []
    if value.op == "reorder" and not is_drift:
        remarks.append(_REORDERED)
    if is_drift and value.remark == "same":
        remarks.append(Remark("a repair leaves it"))
    elif value.remark:
        remarks.append(Remark(VALUE_REMARKS[value.remark]))
    if display.excerpt:
        remarks.append(Remark("", display.excerpt))
    if value.context:
        remarks.append(Remark("in", value.context))

    line = FieldLine(value.path, value=display.value, remarks=tuple(remarks), block=display.block)
    if not value.path:
        return line
    if is_drift:
        # The op is that of the repair, and the word says what was done by hand.
        return replace(line, word=_DRIFT_WORDS[_OPPOSITE_OPS.get(value.op, value.op)])
    return replace(line, sign=_EDIT_SIGNS[value.op])


def _find_paths_with_values(values: Iterable[ValueLine]) -> PathSet:
    """Return the fields whose own lines are replaced by those of ``--values``."""
    return PathSet(line.field or line.path for line in values)


def _list_owned_paths(holder: Holder) -> list[str]:
    return field_paths(holder.keys, holder.edits)


def _lines_of_changed_keys(change: Change) -> list[tuple[FieldLine, Sequence[str]]]:
    """Return a line for each edit and for each remaining key, with the keys that it covers."""
    lines: list[tuple[FieldLine, Sequence[str]]] = [
        (_edit_line(edit), edit.keys) for edit in change.edits
    ]

    values = {value.path: format_value(value) for value in change.values}
    # Edits carry their own values. Without edits, each value needs a line.
    keys = change.changed_keys if change.edits else (*change.changed_keys, *values)
    for key in keys_without_edit(keys, change.edits):
        line = FieldLine(key, value=values.get(key))
        lines.append((line, (key,)))
    return lines


def _edit_line(edit: Edit) -> FieldLine:
    values_by_subpath = {
        value.path.removeprefix(edit.path).removeprefix("."): format_value(value)
        for value in edit.values
    }
    own_value = values_by_subpath.pop("", None)

    remarks = []
    if edit.op == "reorder":
        remarks.append(_REORDERED)
    elif contents := _describe_subtree(values_by_subpath, edit.parts):
        remarks.append(Remark("", contents))
    return FieldLine(edit.path, _EDIT_SIGNS[edit.op], value=own_value, remarks=tuple(remarks))


def _describe_subtree(values: dict[str, str], parts: Sequence[str]) -> str:
    """List a subtree's shown values and its other keys: ``verbs: get, list; resourceNames``."""
    paths_with_values = {ancestor for path in values for ancestor in ancestors(path)}
    other_parts = [part for part in parts if write_path((part,)) not in paths_with_values]
    if len(other_parts) > _MAX_PARTS:
        named = _MAX_PARTS - 1
        other_parts = [*other_parts[:named], f"and {len(other_parts) - named} more"]

    # The items of a list share one entry.
    grouped_values: dict[str, list[str]] = defaultdict(list)
    for path, value in values.items():
        grouped_values[_TRAILING_INDEX.sub("", path)].append(value)

    # In an RBAC rule, the core API group goes without saying.
    if grouped_values.get("apiGroups") == ['""']:
        del grouped_values["apiGroups"]

    entries = []
    for path, items in grouped_values.items():
        joined = ", ".join(items)
        entries.append(f"{path}: {joined}" if path else joined)
    has_lists = grouped_values.keys() != values.keys()
    separator = "; " if has_lists else ", "
    return separator.join(entries + other_parts)


def _owners_by_path(change: Change) -> dict[str, list[Holder]]:
    # If an object is taken over from a single owner, the object's own line names that owner.
    managers = {holder.manager for holder in change.holders}
    if change.tracking == "import" and len(managers) <= 1:
        return {}

    owners: dict[str, list[Holder]] = {}
    for holder in change.holders:
        for path in field_paths(holder.keys, holder.edits):
            owners.setdefault(path, []).append(holder)
    return owners


def _join_managers(holders: Iterable[Holder]) -> str:
    return ", ".join(sorted_unique(holder.manager for holder in holders))


def _owner_line(holder: Holder, values: Sequence[ValueLine]) -> FieldLine:
    """Return the line of a field manager, with its drifted fields below it."""
    is_kubectl_scale = (holder.manager, holder.subresource) == ("kubectl", "scale")
    if is_kubectl_scale:
        name = "kubectl scale"
        details = f" ({holder.time})" if holder.time else ""
    else:
        name = holder.manager
        details = f" ({_describe_write(holder)})"
    return FieldLine(
        make_visible(name),
        word="by",
        below=tuple(_drifted_field_lines(holder.edits, holder.keys, values)),
        owner_details=make_visible(details),
        is_owner=True,
    )


def _describe_write(holder: Holder) -> str:
    """Describe how and when a field manager wrote, such as ``Update, subresource status``."""
    if holder.subresource == "scale":
        facts = ["scaling"]
    elif holder.subresource:
        facts = [holder.operation, f"subresource {holder.subresource}"]
    else:
        facts = [holder.operation]
    return ", ".join(filter(None, (*facts, holder.time)))


def _drifted_field_lines(
    edits: Sequence[Edit], keys: Iterable[str], values: Sequence[ValueLine]
) -> list[FieldLine]:
    lines = [FieldLine(edit.path, word=_DRIFT_WORDS[edit.op]) for edit in edits]
    lines += [FieldLine(key) for key in keys_without_edit(keys, edits)]
    paths_with_values = _find_paths_with_values(values)
    value_lines = [_value_line(value, is_drift=True) for value in values]
    other_lines = [line for line in lines if not paths_with_values.touches(line.name)]
    return _shorten_paths(value_lines + other_lines)


def _collapse_descriptions(lines: list[FieldLine], *, has_values: bool) -> list[FieldLine]:
    """Replace the descriptions in a CRD with a count. A new release can change thousands."""
    other_lines = []
    for line in lines:
        # A value that `showValues` lists was asked for by name, unlike those of `--values`.
        stands_out = not has_values and (line.value or line.remarks)
        if stands_out or not _CRD_DESCRIPTION.fullmatch(line.name):
            other_lines.append(line)
    descriptions = len(lines) - len(other_lines)
    if descriptions <= _MAX_DESCRIPTION_LINES:
        return lines
    count = Remark(f"{descriptions} descriptions of fields")
    return [*other_lines, FieldLine("spec.versions", "~", remarks=(count,))]


def _collapse_empty_fields(lines: list[FieldLine]) -> list[FieldLine]:
    """Name the empty fields that are removed on one line. A provider's state is full of them."""
    empty_names, other_lines = [], []
    for line in lines:
        if line.sign == "-" and line.value in _EMPTY_VALUES and not line.remarks:
            empty_names.append(line.name)
        else:
            other_lines.append(line)
    if len(empty_names) < _MIN_EMPTY_FIELDS:
        return lines
    return [*other_lines, FieldLine(", ".join(empty_names), "-", remarks=(Remark("all empty"),))]


def _shorten_paths(lines: Iterable[FieldLine]) -> list[FieldLine]:
    return _group_by_prefix(map(_omit_pod_spec, lines), _MAX_GROUP_DEPTH)


def _omit_pod_spec(line: FieldLine) -> FieldLine:
    # A line without a sign or a word is a raw key, which is shown in full.
    if not (line.sign or line.word):
        return line
    return replace(line, name=re.sub(f"^{POD_SPEC_PREFIX}", "", line.name))


def _group_by_prefix(lines: Iterable[FieldLine], depth: int) -> list[FieldLine]:
    """Nest neighbours that share a long prefix below one line that shows the prefix."""
    if depth == 0:
        return list(lines)

    result = []
    for _, neighbours in groupby(lines, key=lambda line: line.name[:_MIN_SHARED_PREFIX_LENGTH]):
        group = list(neighbours)
        prefix = _common_parent(group) if len(group) > 1 else ""
        if len(prefix) < _MIN_SHARED_PREFIX_LENGTH:
            result += group
            continue
        children = (replace(line, name=line.name.removeprefix(prefix)) for line in group)
        below = tuple(_group_by_prefix(children, depth - 1))
        result.append(FieldLine(prefix.removesuffix("."), word="in", below=below))
    return result


def _common_parent(lines: Sequence[FieldLine]) -> str:
    """Return the longest path that is a parent of all lines, with its trailing dot."""
    parents = [_PATH_STEP.findall(line.name)[:-1] for line in lines]
    return "".join(parents[0][: common_prefix_length(*parents)])
