"""Computes the hash of a diff.

A reviewer approves a deploy by this hash. The deploy then previews the stack again, and goes ahead
only if it gets the same hash. Approvals outlive upgrades of Sluiceway, so the bytes that are hashed
must never change for a given diff.
"""

import hashlib
import json
from dataclasses import replace
from typing import Any

from sluiceway.model.changes import Change, Diff, ShownValue, sort_changes
from sluiceway.model.covered_files import CoveredFiles
from sluiceway.model.effects import sort_effects
from sluiceway.model.order import sort_by_code_unit, sorted_unique
from sluiceway.model.sealing import Seals

_HASH_LENGTH = 16


def diff_hash(diff: Diff) -> str:
    """Return the first 16 hex digits of the SHA-256 of the diff's canonical JSON.

    The order of the changes does not matter. Edits and field owners are not hashed.
    """
    return hashlib.sha256(canonical_json(diff)).hexdigest()[:_HASH_LENGTH]


def seal_diff(
    diff: Diff, seals: Seals | None, files: CoveredFiles | None, *, is_upkeep: bool
) -> Diff:
    """Complete an adapter's diff to all that the hash covers. Effects need a deploy."""
    if not diff.has_work and not (is_upkeep and diff.effects):
        return replace(diff, effects=(), seal="")

    files_effects = [files.effect] if files and files.effect else []
    effects = (*diff.effects, *files_effects)
    seal = seals.over((*diff.changes, *diff.drift), effects, files) if seals else ""
    return replace(diff, effects=sort_effects(effects), seal=seal)


def canonical_json(diff: Diff) -> bytes:
    """Return the bytes that are hashed: UTF-8 JSON with sorted keys and no white space."""
    expiring = {effect.address for effect in diff.effects if effect.replaces_change}
    changes = tuple(change for change in diff.changes if change.address not in expiring)
    document: dict[str, Any] = {"changes": _encode_changes(changes), "stackId": diff.stack_id}
    if diff.drift:
        document["drift"] = _encode_changes(diff.drift)
    if diff.effects:
        document["effects"] = sorted({effect.identity for effect in diff.effects})
    if diff.seal and (diff.has_work or diff.effects):
        document["seal"] = diff.seal

    text = json.dumps(document, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return text.encode("utf-8", "surrogatepass")


def drop_shown_values(diff: Diff) -> Diff:
    """Remove the shown values from a diff whose hash has no secret key.

    Otherwise, anyone could use the hash to confirm a guess at the masked part of a value.
    """
    return replace(
        diff,
        changes=tuple(replace(change, values=()) for change in diff.changes),
        drift=tuple(replace(change, values=()) for change in diff.drift),
    )


def _encode_changes(changes: tuple[Change, ...]) -> list[dict[str, Any]]:
    return [_encode_change(change) for change in sort_changes(changes)]


def _encode_change(change: Change) -> dict[str, Any]:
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
        values = sort_by_code_unit(change.values, key=lambda value: value.path)
        uncovered_paths = {old.path for old in change.old_values if not old.is_covered}
        document["values"] = [
            _encode_value(value, with_old=value.path not in uncovered_paths) for value in values
        ]
    return document


def _encode_value(value: ShownValue, *, with_old: bool) -> dict[str, str]:
    document = {"path": value.path}
    if with_old and value.old is not None:
        document["old"] = value.old
    if value.new is not None:
        document["new"] = value.new
    return document
