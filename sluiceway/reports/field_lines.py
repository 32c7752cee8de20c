"""The lines below an object in a report: its changed fields, the values that may be shown, and who holds them."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import groupby

from sluiceway.model.changes import Change, Edit, Holder, ShownValue
from sluiceway.model.list_alignment import common_prefix_length
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import ancestors, write_path
from sluiceway.model.rows import BRACKETED_SEGMENT, field_paths, keys_without_edit
from sluiceway.model.show_values import POD_SPEC_PREFIX
from sluiceway.model.text import visible

FORCES = "forces the replace"

_SIGNS = {"add": "+", "change": "~", "remove": "-", "reorder": "~"}
_DONE = {"add": "added", "change": "changed", "remove": "removed", "reorder": "reordered"}
"""Drift is told in words: a sign would be read as what the deploy does, which is the opposite."""

_LONG = 40
"""Characters. A start of this length that neighbours share is said once, above them."""
_MOST_PARTS = 6
_INDEX = re.compile(r"\[[0-9]+\]$")
_DESCRIPTION = re.compile(
    r"spec\.versions\[[\w-]+\]\.schema\.openAPIV3Schema"
    r"(?:\.properties\.\w+|\.items|\.additionalProperties)*+\.description"
)
_TAGGED = re.compile(r"((?:[^/]*/)*+[^:@]+)[:@](.+)")
_STEP = re.compile(rf"(?:{BRACKETED_SEGMENT}|[^.])++\.?|\.")

Remark = tuple[str, str]
"""Words of ours, and the text from outside that follows them; either may be empty."""


@dataclass(frozen=True, slots=True)
class FieldLine:
    """One line: a ``word`` or a ``sign`` of ours, then ``name`` and ``value``, which come from outside."""

    name: str
    sign: str = ""
    word: str = ""
    value: str | None = None
    remarks: tuple[Remark, ...] = ()
    below: tuple["FieldLine", ...] = ()


def object_remarks(change: Change) -> Iterator[Remark]:
    """Yield what stands behind the name of an object."""
    if change.previous_address:
        yield "was", change.previous_address
    if change.tracking == "import" and change.holders:
        yield "from", _managers(change.holders)
    elif of_no_field := [held for held in change.holders if not held.keys]:
        yield "held by", _managers(of_no_field)
    if change.unchecked:
        yield "not checked yet", ""
    if change.only_stored:
        yield "a hook that this deploy does not run", ""


def change_lines(change: Change) -> list[FieldLine]:
    """Return what a deploy does to the fields of an object. A key that no edit stands for has a line without a sign."""
    if change.op == "none" and change.tracking == "import":  # only a tool's own bookkeeping changes
        return []
    shown = {item.path: format_value(item) for item in change.values}
    keys = keys_without_edit(
        change.changed_keys if change.edits else (*change.changed_keys, *shown), change.edits
    )
    lines = [(_line(edit), edit.keys) for edit in change.edits]
    lines += [(FieldLine(key, value=shown.get(key)), (key,)) for key in keys]
    held = _holders(change)
    if change.tracking != "import":
        lines += [
            (FieldLine(path), ())
            for path in sorted_unique(held.keys() - {line.name for line, _ in lines})
        ]
    forcing = set(change.replace_keys)

    def remarked(line: FieldLine, own: Sequence[str]) -> FieldLine:
        forces = [] if forcing.isdisjoint(own) else [(FORCES, "")]
        holds = [("held by", _managers(held[line.name]))] if line.name in held else []
        return replace(line, remarks=(*line.remarks, *forces, *holds))

    return _shortened(_descriptions_in_one([remarked(line, own) for line, own in lines]))


def _descriptions_in_one(lines: list[FieldLine]) -> list[FieldLine]:
    """Count the help texts of a CustomResourceDefinition: a new release changes thousands, and they decide nothing."""
    rest = [it for it in lines if it.value or it.remarks or not _DESCRIPTION.fullmatch(it.name)]
    texts = len(lines) - len(rest)
    if texts <= _MOST_PARTS:
        return lines
    return [
        *rest,
        FieldLine("spec.versions", "~", remarks=((f"{texts} descriptions of fields", ""),)),
    ]


def drift_lines(change: Change) -> list[FieldLine]:
    """Return what was done to the fields of an object outside the code, below each holder what it holds."""
    lines = [
        FieldLine(_holder(it), word="by", below=tuple(_drifted_fields(it.edits, it.keys)))
        for it in change.holders
    ]
    rest = set(change.changed_keys).difference(*(held.keys for held in change.holders))
    held_edits = {(edit.op, edit.path) for held in change.holders for edit in held.edits}
    edits = [edit for edit in change.edits if (edit.op, edit.path) not in held_edits]
    return [*lines, *_drifted_fields(edits, keys_without_edit(rest, change.edits))]


def count_fields(lines: Iterable[FieldLine]) -> int:
    """Return how many fields ``lines`` name."""
    return sum(count_fields(line.below) or 1 for line in lines)


def format_remarks(remarks: Iterable[Remark], inert: Callable[[str], str]) -> str:
    """Return each remark in brackets behind a blank; ``inert`` writes what comes from outside."""
    return "".join(
        f" ({' '.join(filter(None, (ours, text and inert(text))))})" for ours, text in remarks
    )


def as_markdown(
    lines: Iterable[FieldLine], code: Callable[[str], str], depth: int = 1
) -> Iterator[str]:
    """Yield a list. The sign stands in the code span: outside it, ``+`` and ``-`` would begin another list."""
    for line in lines:
        name = code(f"{line.sign} {line.name}" if line.sign else line.name)
        shown = "" if line.value is None else f": {code(line.value)}"
        yield f"{'  ' * depth}- {line.word and f'{line.word} '}{name}{shown}{format_remarks(line.remarks, code)}"
        yield from as_markdown(line.below, code, depth + 1)


def _managers(holders: Iterable[Holder]) -> str:
    return ", ".join(sorted_unique(held.manager for held in holders))


def _holders(change: Change) -> dict[str, list[Holder]]:
    """Return who holds each path; nothing where the object's own line names the only one."""
    found: dict[str, list[Holder]] = defaultdict(list)
    if change.tracking != "import" or len({held.manager for held in change.holders}) > 1:
        for held in change.holders:
            for path in field_paths(held.keys, held.edits):
                found[path].append(held)
    return found


def _line(edit: Edit) -> FieldLine:
    """Return the line of an edit; of a subtree it names the values that may be shown, and the other parts."""
    shown = {
        item.path.removeprefix(edit.path).removeprefix("."): format_value(item)
        for item in edit.values
    }
    own = shown.pop("", None)
    covered = {place for path in shown for place in ancestors(path)}
    parts = [part for part in edit.parts if write_path((part,)) not in covered]
    if len(parts) > _MOST_PARTS:
        parts[_MOST_PARTS - 1 :] = [f"and {len(parts) - _MOST_PARTS + 1} more"]
    inside = _inside(shown, parts)
    remarks = (
        [("in another order", "")] if edit.op == "reorder" else [("", inside)] if inside else []
    )
    return FieldLine(edit.path, _SIGNS[edit.op], value=own, remarks=tuple(remarks))


def _inside(shown: dict[str, str], parts: list[str]) -> str:
    """Return what a subtree holds, the items of a list behind its name: ``resources: secrets; verbs: get, list``."""
    lists: dict[str, list[str]] = defaultdict(list)
    for path, text in shown.items():
        lists[_INDEX.sub("", path)].append(text)
    if lists.get("apiGroups") == ['""']:  # the core group goes without saying
        del lists["apiGroups"]
    named = [f"{path}: {', '.join(texts)}".removeprefix(": ") for path, texts in lists.items()]
    return (", " if lists.keys() == shown.keys() else "; ").join([*named, *parts])


def _drifted_fields(edits: Sequence[Edit], keys: Iterable[str]) -> list[FieldLine]:
    lines = [FieldLine(edit.path, word=_DONE[edit.op]) for edit in edits]
    return _shortened([*lines, *map(FieldLine, keys_without_edit(keys, edits))])


def _shortened(lines: Iterable[FieldLine]) -> list[FieldLine]:
    """Leave out the way to a pod's containers and volumes, and say any other long start once."""
    return _grouped(
        replace(it, name=re.sub(f"^{POD_SPEC_PREFIX}", "", it.name)) if it.sign or it.word else it
        for it in lines
    )


def _grouped(lines: Iterable[FieldLine], levels: int = 3) -> list[FieldLine]:
    found: list[FieldLine] = []
    for _, neighbours in groupby(lines, key=lambda line: line.name[:_LONG]):
        group = list(neighbours)
        ways = [_STEP.findall(line.name)[:-1] for line in group]
        start = "".join(ways[0][: common_prefix_length(*ways)])
        if levels and len(group) > 1 and len(start) >= _LONG:
            rest = (replace(line, name=line.name.removeprefix(start)) for line in group)
            group = [
                FieldLine(
                    start.removesuffix("."), word="in", below=tuple(_grouped(rest, levels - 1))
                )
            ]
        found += group
    return found


def format_value(shown: ShownValue) -> str:
    """Return what ``dashboard.showValues`` lets out at one path, as ``old → new``; an image's name is said once."""
    old, new = shown.old, shown.new
    if old and new and shown.path.endswith(".image"):
        was, now = _TAGGED.fullmatch(old), _TAGGED.fullmatch(new)
        new = now[2] if was and now and was[1] == now[1] else new
    return " → ".join(visible(side) or '""' for side in (old, new) if side is not None)


def _holder(held: Holder) -> str:
    """Return who holds a drifted field: manager, operation, subresource, time."""
    if (held.manager, held.subresource) == ("kubectl", "scale"):
        return visible(f"kubectl scale ({held.time})" if held.time else "kubectl scale")
    how = [held.operation, f"subresource {held.subresource}" if held.subresource else ""]
    facts = [*(["scaling"] if held.subresource == "scale" else how), held.time or ""]
    return visible(f"{held.manager} ({', '.join(fact for fact in facts if fact)})")
