"""Which differences from a snapshot of format 1 are accepted."""

import json
from copy import deepcopy

import pytest

from recorder.released_snapshots import accept_stored_wording
from recorder.stack_snapshot import StackSnapshot

STORED = {
    "stack": "infra",
    "tool": "opentofu",
    "hash": "0123456789abcdef",
    "notes": ["the old wording"],
    "reason": {"kind": "tool-error", "text": "Old.", "names": {"object": "a", "cause": "old"}},
    "changes": [{"address": "a", "changedKeys": ["rule[0]"], "edits": [{"op": "change", "path": "rule[0]"}]}],
}


@pytest.mark.parametrize(
    ("tool", "path", "value", "is_accepted"),
    [
        ("opentofu", ["notes", 0], "the new wording", True),
        ("opentofu", ["reason", "text"], "New.", True),
        ("opentofu", ["reason", "names", "cause"], "new", True),
        ("opentofu", ["changes", 0, "edits", 0, "op"], "add", True),
        ("kubectl", ["changes", 0, "edits", 0, "op"], "add", False),
        ("opentofu", ["notes"], [], False),
        ("opentofu", ["hash"], "fedcba9876543210", False),
        ("opentofu", ["reason", "kind"], "timed-out", False),
        ("opentofu", ["reason", "names", "object"], "b", False),
        ("opentofu", ["changes", 0, "changedKeys"], [], False),
    ],
)
def test_only_wording_and_the_pairing_of_list_items_may_differ(tmp_path, tool, path, value, is_accepted):
    stored = {**STORED, "tool": tool}
    file = tmp_path / "v1.json"
    file.write_text(json.dumps([{"step": "preview", "stacks": [stored]}]))

    actual = parent = deepcopy(stored)
    for key in path[:-1]:
        parent = parent[key]
    parent[path[-1]] = value

    (result,) = accept_stored_wording({"preview": [StackSnapshot(actual, [])]}, file)["preview"]
    assert result.data == (stored if is_accepted else actual)
