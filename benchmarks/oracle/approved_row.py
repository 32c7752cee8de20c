"""What a row of the approved report says about each object. It reads only the JSON, as a reviewer's script would."""

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

from benchmarks.oracle.world import FieldPath

Entry = Mapping[str, Any]

_SEGMENT = re.compile(r'\["((?:[^"\\]|\\.)*)"\]|\[(\d+)\]|\[([^\]]+)\]|\.?([^.\[]+)')
_OP_BY_EFFECT = {"overwrite": "update", "recreate": "create"}
_ITEM_NAMES = {"main": 0}
"""The index of each list item that rows call by its name."""


class ApprovedRow:
    """The changes, drift and effects of a row. Its notes are not hashed, so they approve nothing."""

    def __init__(self, row: Mapping[str, Any]) -> None:
        self.changes: list[Entry] = [change for change in row["changes"] if change["op"] != "none"]
        self.drift: list[Entry] = row.get("drift", [])
        self.effects: list[Entry] = row.get("effects", [])

    def ops(self, address: str) -> set[str]:
        """Return what the deploy may do to an object."""
        ops = {change["op"] for change in _at(self.changes, address)}
        ops |= {"create" if entry["op"] == "delete" else "update" for entry in _at(self.drift, address)}
        kinds = {effect["kind"] for effect in _at(self.effects, address)}
        ops |= {op for kind, op in _OP_BY_EFFECT.items() if kind in kinds}
        return ops

    def names_field(self, address: str, path: FieldPath) -> bool:
        keys = [key for entry in _at([*self.changes, *self.drift], address) for key in entry["changedKeys"]]
        return any(overlap(parse_path(key), path) for key in keys) or self.undoes(address, path)

    def undoes(self, address: str, path: FieldPath) -> bool:
        """Check whether an effect says that a change by hand to this field is undone."""
        keys = [key for effect in _at(self.effects, address) for key in effect.get("paths", ())]
        return any(overlap(parse_path(key), path) for key in keys)

    def deletes_claim(self, address: str) -> bool:
        return any(effect["kind"] == "delete-claims" and address in effect["objects"] for effect in self.effects)

    def runs(self, name: str) -> bool:
        """Check whether the hook of this name runs, or the Job or provisioner at this address."""
        runs = [effect for effect in self.effects if effect["kind"] == "run"]
        return any(name in (effect.get("address"), effect.get("name")) for effect in runs)

    def shown_values(self, address: str, path: FieldPath) -> tuple[str, str] | None:
        """Return the old and the new text that ``--values`` showed for a field, or None if it showed none."""
        old_texts, new_texts = [], []
        for entry in _at([*self.changes, *self.drift, *self.effects], address):
            for line in entry.get("valueLines", ()):
                if not overlap(parse_path(line["path"]), path):
                    continue
                block = line.get("block", ())
                old_texts += [line.get("old", ""), *(text for text in block if not text.startswith("+"))]
                new_texts += [line.get("new", ""), *(text for text in block if not text.startswith("-"))]
        return (" ".join(old_texts), " ".join(new_texts)) if new_texts else None

    def promised_writes(self) -> Iterator[tuple[str, list[FieldPath]]]:
        """Yield the address of each object that the deploy is sure to write, with the fields that surely change."""
        for entry in [*self.changes, *self.drift]:
            uncertain_keys = {*entry.get("computedKeys", ()), *entry.get("deferredKeys", ())}
            yield entry["address"], [parse_path(key) for key in entry["changedKeys"] if key not in uncertain_keys]
        for effect in self.effects:
            if effect["kind"] in _OP_BY_EFFECT:
                yield effect["address"], [parse_path(key) for key in effect.get("paths", ())]


def parse_path(written: str) -> FieldPath:
    segments: list[str | int] = []
    for quoted_key, index, item_name, key in _SEGMENT.findall(written):
        if index or item_name:
            segments.append(int(index) if index else _ITEM_NAMES.get(item_name, item_name))
        else:
            segments.append(key or json.loads(f'"{quoted_key}"'))
    return tuple(segments)


def _at(entries: list[Entry], address: str) -> list[Entry]:
    return [entry for entry in entries if entry.get("address") == address]


def overlap(first: FieldPath, second: FieldPath) -> bool:
    length = min(len(first), len(second))
    return first[:length] == second[:length]
