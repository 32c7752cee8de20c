"""The diff hash: what a person approves, and what a deploy must find again before it changes anything."""

import hashlib
import json
from dataclasses import replace
from typing import Any

from sluiceway.model.changes import Change, Diff
from sluiceway.model.order import by_code_unit, sorted_unique


def diff_hash(diff: Diff) -> str:
    """Return the first 16 lower-case hex characters of the SHA-256 of the diff's canonical JSON.

    The order of the input never changes the hash; edits, holders and notes are not part of it.
    """
    return hashlib.sha256(canonical_json(diff)).hexdigest()[:16]


def drop_shown_values(diff: Diff) -> Diff:
    """Return ``diff`` for a hash that has no key and must not confirm a guess of what is masked in a value."""
    changes, drift = (
        tuple(replace(change, values=()) for change in side) for side in (diff.changes, diff.drift)
    )
    return replace(diff, changes=changes, drift=drift)


def canonical_json(diff: Diff) -> bytes:
    """Return the bytes that are hashed: sorted keys, no white space, non-ASCII as it is, UTF-8."""
    document: dict[str, Any] = {"changes": _changes(diff.changes), "stackId": diff.stack_id}
    if diff.drift:
        document["drift"] = _changes(diff.drift)
    if diff.seal and (diff.changes or diff.drift):
        document["seal"] = diff.seal
    text = json.dumps(document, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return text.encode("utf-8", "surrogatepass")


def _changes(changes: tuple[Change, ...]) -> list[dict[str, Any]]:
    return [_change(change) for change in by_code_unit(changes, key=lambda change: change.address)]


def _change(change: Change) -> dict[str, Any]:
    document: dict[str, Any] = {
        "address": change.address,
        "changedKeys": list(sorted_unique(change.changed_keys)),
        "name": change.name,
        "op": change.op,
        "replaceKeys": list(sorted_unique(change.replace_keys)),
        "type": change.type,
    }
    if change.previous_address is not None:
        document["previousAddress"] = change.previous_address
    if change.tracking is not None:
        document["tracking"] = change.tracking
    if change.unchecked:
        document["unchecked"] = True
    if change.values:
        document["values"] = [
            {
                name: text
                for name, text in (("new", value.new), ("old", value.old), ("path", value.path))
                if text is not None
            }
            for value in by_code_unit(change.values, key=lambda value: value.path)
        ]
    return document
