"""The revisions of a release, and which of them keep helm from deploying it."""

import json
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from sluiceway.adapters.helm.release import History, parse_history
from sluiceway.model.reasons import Reason
from tests.adapters.helm.answering import printed
from tests.adapters.helm.scenes import CANARY


@pytest.mark.parametrize("file", sorted((Path(__file__).parent / "histories").iterdir()), ids=lambda file: file.stem)
def test_what_helm_printed_is_read(file: Path) -> None:
    found = parse_history(file.read_bytes())
    assert isinstance(found, History)
    assert found.state == file.stem.rpartition("-")[0]


@pytest.mark.parametrize(
    ("states", "blocks"),
    [
        ({}, False),
        ({1: "failed"}, False),
        ({1: "superseded"}, False),
        ({1: "deployed", 2: "pending-upgrade"}, True),
        ({1: "pending-install", 2: "deployed"}, False),
        ({1: "superseded", 2: "uninstalling"}, True),
        ({1: "unknown"}, True),
        ({1: "deployed", 2: "unknown"}, False),
        ({8: "superseded", 9: "uninstalled"}, False),
        ({9: "superseded", 10: "uninstalled"}, True),
        ({10: "superseded", 19: "uninstalled"}, False),
        ({99: "superseded", 104: "uninstalled"}, True),
    ],
)
def test_what_helm_refuses(states: dict[int, str], blocks: bool) -> None:
    assert History(states).blocks == blocks


@given(st.none() | st.integers() | st.text(max_size=5) | st.lists(st.integers(), max_size=1))
def test_a_state_that_is_not_helms_is_unknown(state: Any) -> None:
    assert parse_history(json.dumps([{"revision": 1, "status": state}]).encode()) == History({1: "unknown"})


@pytest.mark.parametrize("revision", [None, "2", 2.0, True, [2], 0, -2, CANARY])
def test_a_revision_that_is_no_number_is_not_read(revision: Any) -> None:
    entries = [{"revision": 1, "status": "deployed"}, {"revision": revision, "status": "deployed"}]
    reason = parse_history(json.dumps(entries).encode())
    assert isinstance(reason, Reason)
    assert "helm history: expected a revision" in reason.what
    assert CANARY not in repr(reason)


@pytest.mark.parametrize(
    "text", ["", "{}", "null", "[", CANARY, "[" * 100_000, '"x"', "NaN", b"\xff[]", f"[{'9' * 5000}]"]
)
def test_a_history_that_is_no_list_is_not_read(text: str | bytes) -> None:
    reason = parse_history(printed(text).stdout)
    assert isinstance(reason, Reason)
    assert "helm history: expected a list of revisions" in reason.what
    assert CANARY not in repr(reason)
