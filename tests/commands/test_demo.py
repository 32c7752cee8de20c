from collections.abc import Callable
from pathlib import Path

import pytest

from sluiceway.commands import demo
from sluiceway.commands.arguments import DemoCommand, Exit
from sluiceway.commands.demo import Stop
from sluiceway.model.changes import Diff
from sluiceway.model.hashing import diff_hash
from sluiceway.model.results import Deployed, DriftFound, ToolDiff
from tests.commands.conftest import Program, ProgramResult
from tests.commands.test_replay import record
from tests.fakes import CONFLICT, DRIFT, UPDATE

HASH = diff_hash(Diff("web", (UPDATE,)))
STOPS = (
    Stop(DemoCommand.PREVIEW, "one", "first", "A preview.", "web"),
    Stop(DemoCommand.DEPLOY, "one", "first", "A deploy.", "web"),
    Stop(DemoCommand.DRIFT, "one", "first", "A drift check.", "web"),
    Stop(DemoCommand.DIFF, "one", "shown", "A diff.", "web"),
)
Tour = Callable[..., ProgramResult]


@pytest.fixture
def tour(program: Program, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Tour:
    record(tmp_path / "recordings" / "one")
    program.adapter.previews = {"web": (UPDATE,)}
    program.adapter.drifts = {"web": DriftFound((DRIFT,))}
    program.adapter.deploys = {"web": Deployed(("applied ConfigMap/shop/args",))}
    program.adapter.diffs = {"web": ToolDiff(differs=True)}
    monkeypatch.setattr(demo, "TOUR", STOPS)

    def shown(*command: str, recordings: Path = tmp_path / "recordings") -> ProgramResult:
        monkeypatch.setattr(demo, "_find_newest_version", lambda _stop: recordings)
        return program("demo", *command)

    return shown


def test_each_stop_shows_its_command_and_output(tour: Tour) -> None:
    ended = tour()
    assert ended.code == 0
    typed = [line for line in ended.out.splitlines() if line.startswith(("# ", "$ "))]
    assert typed[:-2] == [
        "# A preview.",
        "$ sluiceway preview web",
        "# A deploy.",
        "$ sluiceway preview web",
        f"$ sluiceway deploy web --hash {HASH}",
        "# A drift check.",
        "$ sluiceway drift web",
        "# A diff.",
        "$ sluiceway diff web",
    ]
    assert f"  sluiceway deploy web --hash {HASH}\n" in ended.out
    assert "DEPLOYED  web  1 update" in ended.out
    assert "No tool ran, and nothing changed." in typed[-2]


@pytest.mark.slow
@pytest.mark.parametrize("command", list(DemoCommand))
def test_tour_can_be_limited_to_one_command(tour: Tour, command: DemoCommand) -> None:
    ended = tour(command)
    assert ended.code == 0
    first, *_ = (stop for stop in STOPS if stop.command is command)
    assert ended.out.startswith(f"# {first.caption}\n")
    assert sum(line.startswith("# ") for line in ended.out.splitlines()) == 3


def test_the_whole_tour_needs_no_tool(program: Program, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in {"PATH": "", "HOME": str(program.root), "KUBECONFIG": "/nowhere"}.items():
        monkeypatch.setenv(name, value)
    before = sorted(program.root.iterdir())
    ended = program("demo")
    assert ended.code == 0, ended.err
    assert {line.split()[2] for line in ended.out.splitlines() if line.startswith("$ ")} == set(DemoCommand)
    for shown in (
        "DELETE",
        "~ containers[web].image: nginx:1.29 → 1.30\n",
        "+ containers[web].env[LOG_LEVEL]\n",
        "Secret shop/credentials\n              ~ data\n",
        "-  log-level: info\n+  log-level: debug\n",
        "$ sluiceway preview app --values\n",
        "+   client_max_body_size 50m;\n",
        "[protected]",
        'add `unprotect: ["PersistentVolumeClaim/shop/orders"]`',
        "by kubectl scale",
        "by kubectl-patch (Update, 2026-11-30T12:30:04Z)",  # the recording holds a stand-in for the time
        "another field manager owns",
        "a deploy would replace shelf_item.db",
        "REPLACE shelf_item.db\n",
        "~ zone  (forces the replace)\n",
        "DELETE  shelf:index:Item db#db-1  (urn:pulumi:",
    ):
        assert shown in ended.out
    assert "<time-step" not in ended.out
    assert "canary" not in (ended.out + ended.err).lower()
    assert sorted(program.root.iterdir()) == before


def test_unexpected_exit_code_fails_the_tour(program: Program, tour: Tour) -> None:
    program.adapter.drifts = {"web": CONFLICT}
    assert tour().code == 1
    assert tour(DemoCommand.PREVIEW).code == 0


@pytest.mark.slow
def test_a_stop_may_show_a_failure(program: Program, tour: Tour, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(demo, "TOUR", (Stop(DemoCommand.PREVIEW, "one", "first", "It fails.", "web", Exit.FAILED),))
    program.adapter.previews = {"web": CONFLICT}
    assert tour().code == 0


def test_missing_recording_is_reported(tour: Tour, tmp_path: Path) -> None:
    ended = tour(recordings=tmp_path / "nowhere")
    assert ended.code == 2
    assert "there is no recording at" in ended.err


def test_tour_uses_the_newest_recorded_version(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(demo, "_WHEEL_RECORDINGS", tmp_path)
    for version, name in (("v4.3.0", "drift"), ("v4.10.0", "drift"), ("v4.11.0", "other")):
        (tmp_path / "helm" / version).mkdir(parents=True)
        (tmp_path / "helm" / version / f"{name}.yaml").touch()
    assert demo._find_newest_version(Stop(DemoCommand.DRIFT, "drift", "drift", "", tool="helm")).name == "v4.10.0"
