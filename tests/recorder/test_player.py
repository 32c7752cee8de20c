"""Steps, as Sluiceway's own commands do them, with an adapter that was told what to answer."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from recorder.scenarios.player import Player, StackResult, describe_failure
from recorder.scenarios.steps import Action, ActionStep
from recorder.yaml_lines import ScenarioError
from sluiceway.adapters.base import Adapter, Preview, Workplace
from sluiceway.model.changes import Diff
from sluiceway.model.reasons import Reason
from sluiceway.model.results import DriftFound, Failure, ToolDiff
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner
from tests.fakes import CONFLICT, DRIFT, UPDATE, FakeAdapter, FakeRunner

CONFIG = """\
stacks:
  - {path: app, tool: fake}
  - {path: tools, tool: fake}
"""


class Shaped(FakeAdapter):
    """An adapter whose previews say what their plan holds."""

    def preview(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        assert not keep
        return Preview(Diff(place.stack.id), shape=("v1 ConfigMap - settings",))


@dataclass
class Stage:
    """A root with two stacks, an adapter, and the runners that were opened."""

    root: Path
    adapter: FakeAdapter = field(default_factory=FakeAdapter)
    opened: list[tuple[str, float | None, Path]] = field(default_factory=list)

    @contextmanager
    def open_runner(self, stack: Stack, minutes: float | None, private: Path) -> Iterator[Runner]:
        self.opened.append((stack.id, minutes, private))
        assert private.is_dir()
        yield FakeRunner()

    def find(self, tool: str) -> Adapter | None:
        return self.adapter if tool == "fake" else None

    @property
    def player(self) -> Player:
        return Player(self.root, "octo-org/shop", self.open_runner, self.root, adapter_lookup=self.find)

    def play(self, action: Action, **options: object) -> list[StackResult]:
        return self.player.play(ActionStep(action, action, recorded=True, **options))  # type: ignore[arg-type]


@pytest.fixture
def stage(tmp_path: Path) -> Stage:
    (tmp_path / "sluiceway.yaml").write_text(CONFIG)
    for name in ("app", "tools"):
        (tmp_path / name).mkdir()
    return Stage(tmp_path)


def test_preview_runs_for_each_stack(stage: Stage) -> None:
    stage.adapter.previews = {"app": [UPDATE]}
    app, tools = stage.play("preview")
    assert (app["stack"], app["state"], app["changes"][0]["address"]) == ("app", "pending", UPDATE.address)
    assert (tools["stack"], tools["state"]) == ("tools", "in-sync")
    assert "seconds" not in app


def test_a_step_may_be_for_one_stack(stage: Stage) -> None:
    (tools,) = stage.play("preview", stack="tools")
    assert tools["stack"] == "tools"
    with pytest.raises(ScenarioError, match=r"there is no stack 'absent'; the stacks are: app, tools"):
        stage.play("preview", stack="absent")


def test_result_includes_the_plans_shape(stage: Stage) -> None:
    stage.adapter = Shaped()
    assert stage.play("preview", stack="app")[0]["shape"] == ["v1 ConfigMap - settings"]


def test_a_failed_preview_has_a_reason_and_no_shape(stage: Stage) -> None:
    stage.adapter.previews = {"app": CONFLICT}
    (app,) = stage.play("preview", stack="app")
    assert (app["state"], app["reason"]["detail"]) == ("preview-failed", "conflict")
    assert "shape" not in app


def test_drift_result_includes_the_drift(stage: Stage) -> None:
    stage.adapter.previews = {"app": [UPDATE]}
    stage.adapter.drifts = {"app": DriftFound((DRIFT,))}
    (app,) = stage.play("drift", stack="app")
    assert (app["driftChecked"], app["drift"][0]["address"]) == (True, DRIFT.address)


def test_deploy_approves_the_fresh_preview_or_the_given_hash(stage: Stage) -> None:
    stage.adapter.previews = {"app": [UPDATE]}
    (seen,) = stage.play("deploy", stack="app")
    (moved,) = stage.play("deploy", stack="app", hash="0123456789abcdef")
    (again,) = stage.play("deploy", stack="app", hash=seen["hash"])
    assert [row["outcome"] for row in (seen, moved, again)] == ["deployed", "moved", "deployed"]


def test_a_deploy_out_of_time_has_less_time_than_one_pause_of_a_wait(stage: Stage) -> None:
    stage.adapter.previews = {"app": [UPDATE]}
    stage.play("deploy", stack="app", out_of_time=True)
    _stack_id, minutes, _private = stage.opened[-1]
    assert 0 < minutes * 60 < 0.25


def test_a_deploy_may_repair_drift(stage: Stage) -> None:
    stage.adapter.previews = {"app": [UPDATE]}
    stage.adapter.drifts = {"app": DriftFound((DRIFT,))}
    assert "drift" not in stage.play("deploy", stack="app")[0]
    assert stage.play("deploy", stack="app", repair_drift=True)[0]["drift"]


def test_version_is_checked_once_and_each_stack_is_prepared(stage: Stage) -> None:
    stage.adapter.version = Reason("tool-too-old", "fake v1 is too old", names={"needed": "v2"})
    assert stage.play("check_version") == [
        {
            "stack": "app",
            "reason": {
                "kind": "tool-too-old",
                "detail": None,
                "names": {"needed": "v2"},
                "text": "fake v1 is too old.",
            },
        }
    ]
    stage.adapter.unprepared = {"tools": Failure(Reason("preparation-failed", "no chart"))}
    assert [each["reason"] and each["reason"]["text"] for each in stage.play("prepare")] == [None, "no chart."]


def test_diff_returns_its_result_or_a_reason(stage: Stage) -> None:
    stage.adapter.diffs = {"app": ToolDiff(differs=True), "tools": CONFLICT}
    app, tools = stage.play("diff")
    assert app == {"stack": "app", "differs": True}
    assert tools["reason"]["detail"] == "conflict"
    stage.adapter.version = Reason("tool-missing", "fake can't be started")
    assert stage.play("diff", stack="app")[0]["reason"]["kind"] == "tool-missing"


def test_every_kind_of_failure_is_described(stage: Stage) -> None:
    def failure(action: Action, **options: object) -> str | None:
        return describe_failure(stage.play(action, stack="app", **options)[0])

    stage.adapter.previews = {"app": [UPDATE]}
    assert [failure(action) for action in ("check_version", "prepare", "preview", "deploy")] == [None] * 4
    assert failure("deploy", hash="0123456789abcdef").startswith("it ended as moved. Nothing was deployed")
    assert describe_failure({"outcome": "refused", "notes": ["Another note.", "Why."]}) == "it ended as refused. Why."
    stage.adapter.drifts = stage.adapter.unprepared = {"app": CONFLICT}
    assert failure("prepare") == CONFLICT.reason.text
    stage.adapter.unprepared = {}
    assert failure("drift") == CONFLICT.reason.text
    stage.adapter.version = CONFLICT.reason
    assert failure("check_version") == CONFLICT.reason.text


def test_adapter_exception_is_raised(stage: Stage) -> None:
    stage.adapter.previews = {"app": ZeroDivisionError("CANARY")}
    with pytest.raises(ZeroDivisionError):
        stage.play("preview")


def test_a_config_with_problems_is_an_error_that_names_them(stage: Stage) -> None:
    (stage.root / "sluiceway.yaml").write_text("stacks:\n  - {path: absent, tool: fake}\n")
    with pytest.raises(ScenarioError, match=r"sluiceway.yaml:2: stacks\[0\].path: there is no such directory"):
        stage.play("preview")


def test_private_directories_are_gone_afterwards(stage: Stage) -> None:
    player = stage.player
    player.play(ActionStep("preview", "preview", recorded=True))
    assert {stack for stack, _, _ in stage.opened} == {"app", "tools"}
    assert not any(private.exists() for _, _, private in stage.opened)
    assert [row.stack for row in player.rows] == ["app", "tools"]
