import json
from contextlib import nullcontext
from pathlib import Path

import pytest

from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.commands.github_run import Attempt, WorkflowRun, require_values_allowed


@pytest.mark.parametrize("text", ["[" * 100_000, '{"a":' * 100_000, "", "\ufeff{}", '{"a": NaN', "1" * 5000])
def test_unreadable_event_is_rejected(tmp_path: Path, text: str) -> None:
    path = tmp_path / "event.json"
    path.write_text(text, encoding="utf-8")
    with pytest.raises(UsageProblem, match=r"GITHUB_EVENT_PATH: .* can't be read"):
        WorkflowRun.from_arguments(Arguments(environ={"GITHUB_EVENT_PATH": str(path)}))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["GITHUB_RUN_ID", "GITHUB_RUN_ATTEMPT"])
@pytest.mark.parametrize("value", ["1" * 5000, "1" * 19, "-1", "1\n", "\u0661", "x"])
def test_non_numeric_run_is_rejected(name: str, value: str) -> None:
    environ = {"GITHUB_RUN_ID": "7", "GITHUB_RUN_ATTEMPT": "1"}
    assert WorkflowRun.from_arguments(Arguments(environ=environ)).attempt == Attempt(7, 1)
    with pytest.raises(UsageProblem, match="GITHUB_RUN_ID and GITHUB_RUN_ATTEMPT must be numbers"):
        WorkflowRun.from_arguments(Arguments(environ={**environ, name: value}))


@pytest.mark.parametrize(
    ("repository", "allow_internal", "problem"),
    [
        ({"private": True, "visibility": "private"}, False, None),
        ({"private": True, "visibility": "internal"}, True, None),
        ({"private": True, "visibility": "internal"}, False, "`scan.values: internal`"),
        ({"private": False, "visibility": "public"}, True, "is public"),
        ({"private": False, "visibility": "private"}, True, "is public"),
        ({"private": True}, False, "does not say"),
        ({"private": True, "visibility": "secret"}, True, "does not say"),
        (None, True, "does not say"),
    ],
)
def test_values_need_a_private_repository(tmp_path, repository, allow_internal, problem):
    event = tmp_path / "event.json"
    event.write_text(json.dumps({"repository": repository}))
    environ = {"GITHUB_EVENT_PATH": str(event)}
    require_values_allowed(Arguments(environ=environ), allow_internal=allow_internal)

    in_actions = Arguments(environ={**environ, "GITHUB_ACTIONS": "true"})
    with pytest.raises(UsageProblem, match=problem) if problem else nullcontext():
        require_values_allowed(in_actions, allow_internal=allow_internal)
