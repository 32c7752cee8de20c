"""What helm stored for a release, and whether there is one."""

import json
from pathlib import Path
from typing import Any

from sluiceway.adapters.helm.release import History, Release, is_release_missing, parse_history, parse_release
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome
from tests.adapters.helm.builders import RELEASE_NOT_FOUND, any_unicode, config, hook, kube_object, release_output
from tests.adapters.helm.scenes import CANARY
from tests.adapters.helm.scripted_runner import exited, printed, returns_reason
from tests.strategies import for_all, for_each, integers, one_of, tuples_of


@for_each(sorted((Path(__file__).parent / "histories").iterdir()))
def test_captured_history_is_parsed(file: Path) -> None:
    found = returns_reason(parse_history)(file.read_bytes())
    assert isinstance(found, History)
    assert found.state == file.stem.rpartition("-")[0]


@for_each(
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
    ]
)
def test_history_decides_whether_upgrade_is_blocked(states: dict[int, str], blocks: bool) -> None:
    assert History(states).blocks_upgrade == blocks


@for_all(one_of(None, integers(-9, 9), any_unicode, tuples_of(integers(0, 9), 1)))
def test_unrecognised_state_becomes_unknown(state: Any) -> None:
    assert returns_reason(parse_history)(json.dumps([{"revision": 1, "status": state}]).encode()) == History(
        {1: "unknown"}
    )


@for_each([None, "2", 2.0, True, [2], 0, -2, CANARY])
def test_invalid_revision_number_is_refused(revision: Any) -> None:
    entries = [{"revision": 1, "status": "deployed"}, {"revision": revision, "status": "deployed"}]
    reason = returns_reason(parse_history)(json.dumps(entries).encode())
    assert isinstance(reason, Reason)
    assert "helm history: expected a revision" in reason.what
    assert CANARY not in repr(reason)


@for_each(["", "{}", "null", "[", CANARY, "[" * 100_000, '"x"', "NaN", b"\xff[]", f"[{'9' * 5000}]"])
def test_history_that_is_not_a_list_is_refused(text: str | bytes) -> None:
    reason = returns_reason(parse_history)(printed(text).stdout)
    assert isinstance(reason, Reason)
    assert "helm history: expected a list of revisions" in reason.what
    assert CANARY not in repr(reason)


CANARY = "c4n4ry-v4lue"


def read(text: str | bytes) -> Release:
    found = returns_reason(parse_release)(printed(text).stdout, "shop")
    assert isinstance(found, Release)
    return found


def refusal(text: str | bytes) -> Reason:
    found = returns_reason(parse_release)(printed(text).stdout, "shop")
    assert isinstance(found, Reason)
    assert found.kind == "unreadable-output"
    assert CANARY not in f"{found!r}{found.text}"
    return found


# a release that is not there


@for_each(["", "level=WARN msg=x\n", "WARNING: Kubernetes configuration file is world-readable\n"])
def test_release_not_found_error_is_recognised(before: str) -> None:
    assert is_release_missing(exited(before + RELEASE_NOT_FOUND))


@for_each(
    [
        exited(RELEASE_NOT_FOUND, code=2),
        exited(RELEASE_NOT_FOUND, code=0),
        exited("Error: release: not found: a"),
        exited("x Error: release: not found"),
        exited("Error: Kubernetes cluster unreachable: release: not found\n"),
        exited(""),
        Outcome("timed-out", 1, b"", RELEASE_NOT_FOUND, limit=1),
        Outcome("not-started", None, b"", RELEASE_NOT_FOUND),
        Outcome("interrupted", 1, b"", RELEASE_NOT_FOUND),
        Outcome("exited", 1, RELEASE_NOT_FOUND.encode()),
    ]
)
def test_other_outcomes_do_not_mean_a_missing_release(outcome: Outcome) -> None:
    assert not is_release_missing(outcome)


# what helm stored


@for_each(["deployed", "failed", "uninstalling", "unknown", "pending-rollback"])
def test_state_revision_and_objects_are_parsed(state: str) -> None:
    found = read(release_output(config("a", k="v"), hook(config("b")), state=state, revision=12))
    assert (found.state, found.revision) == (state, 12)
    assert [(item.address, item.is_hook) for item in found.manifests] == [
        ("ConfigMap/shop/a", False),
        ("ConfigMap/shop/b", True),
    ]


def test_release_without_objects_is_parsed() -> None:
    assert read("deployed 1\n---\n\n").manifests == []


def test_windows_line_endings_are_accepted() -> None:
    text = release_output(config("a", k="v"), config("b"))
    assert read(text.replace("---\n", "---\r\n").replace("}\n", "}\r\n")) == read(text)


@for_each(
    [
        "",
        "\n",
        "deployed\n---\n",
        "deployed one\n",
        "deployed 1",
        "deployed -1\n",
        "deployed 1 2\n",
        "deployed 1234567890\n",
        " deployed 1\n",
        "Deployed 1\n",
        "{{.Info.Status}} 1\n",
        f"{CANARY} 1\n",
        f"pending-{'x' * 40} 1\n",
        f"{CANARY}\ndeployed 1\n---\n",
        b"\xff\xfe\x00",
        release_output(kube_object())[release_output(kube_object()).index("---") :],
    ]
)
def test_output_without_status_and_revision_is_refused(text: str | bytes) -> None:
    assert "helm get all: expected a status and a revision" in refusal(text).what


@for_each([f"- {CANARY}", CANARY, f"a: [{CANARY}", f"{{{CANARY}: &a {{b: *a}}}}"])
def test_unreadable_manifest_is_named_by_its_template(text: str) -> None:
    reason = refusal(f"deployed 1\n---\n# Source: web/templates/x.yaml\n{text}\n")
    assert "the release's manifest: web/templates/x.yaml" in reason.what


def test_values_stay_out_of_the_repr() -> None:
    assert CANARY not in repr(read(release_output(config("a", k=CANARY))))


@for_all(any_unicode)
def test_any_text_is_read_or_refused(text: str) -> None:
    assert isinstance(returns_reason(parse_release)(text.encode("utf-8", "replace"), "shop"), Release | Reason)
    assert isinstance(
        returns_reason(parse_release)(f"deployed 1\n---\n{text}".encode("utf-8", "replace"), "x"), Release | Reason
    )
