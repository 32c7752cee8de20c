"""The format of recordings, and the runner that answers from one."""

import re
import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
import yaml

from sluiceway.model.stacks import Stack
from sluiceway.processes import Command, Outcome, Runner
from sluiceway.recordings import Invocation, PathPlaceholders, RecordingError, Replay, load_recording
from tests.strategies import any_text, builds, for_all, one_of, tuples_of

STACK = Stack(id="web", path="app", tool="kubectl")


@dataclass
class RecordingBuilder:
    """A recording that a test writes, and the runner that answers from it."""

    directory: Path
    private: Path
    relayed: list[str] = field(default_factory=list)
    shown: list[str] = field(default_factory=list)

    def write(self, *commands: dict[str, Any], step: str = "preview", action: str = "preview") -> None:
        manifest = self.directory / "recording.yaml"
        document = yaml.safe_load(manifest.read_text()) if manifest.exists() else self._empty()
        document["steps"].append({"name": step, "does": action, "commands": list(commands)})
        (self.directory / "files" / step).mkdir(parents=True, exist_ok=True)
        manifest.write_text(yaml.safe_dump(document))

    def print(self, file: str, content: bytes) -> None:
        path = self.directory / file
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)

    def open(self, step: str = "") -> Replay:
        return Replay.open(f"{self.directory}:{step}" if step else str(self.directory))

    def run(self, replay: Replay, command: Command) -> Outcome:
        with replay.runner(STACK, private=self.private, relay=self.relayed.append, shown=self.shown.append) as runner:
            return runner.run(command)

    def command(self, replay: Replay, *argv: str, **fields: Any) -> Command:
        return Command(argv, replay.root / "app", **fields)

    @staticmethod
    def _empty() -> dict[str, Any]:
        return {
            "format": 1,
            "scenario": "update",
            "description": "…",
            "repository": "octo-org/shop",
            "cluster": "local",
            "versions": {"kubectl": "v1.34.0"},
            "steps": [],
        }


@pytest.fixture
def builder(tmp_path: Path) -> RecordingBuilder:
    return RecordingBuilder(tmp_path / "update", tmp_path / "private")


def recorded(*argv: str, code: int | None = 0, **fields: Any) -> dict[str, Any]:
    return {"argv": list(argv), "cwd": "<root>/app", "exit": code, **fields}


def test_recorded_command_returns_its_output(builder: RecordingBuilder) -> None:
    builder.write(recorded("tool", "diff", code=1, stdout="preview/1-diff.stdout", stderr="preview/1-diff.stderr"))
    builder.print("preview/1-diff.stdout", b"one\ntwo\n")
    builder.print("preview/1-diff.stderr", b"a warning\nand another")
    replay = builder.open()
    outcome = builder.run(replay, builder.command(replay, "tool", "diff"))
    assert (outcome.ended, outcome.exit_code, outcome.stdout) == ("exited", 1, b"one\ntwo\n")
    assert outcome.stderr == "a warning\nand another"
    assert builder.relayed == ["a warning", "and another"]
    assert builder.shown == []
    assert replay.leftovers() == ()


def test_newer_arguments_may_be_missing_from_a_recording(builder: RecordingBuilder) -> None:
    builder.write(recorded("tool", "get", stdout="out"))
    builder.print("out", b"as then")
    replay = builder.open()
    assert builder.run(replay, builder.command(replay, "tool", "get", "key", newer=("key",))).stdout == b"as then"
    lacking = builder.run(replay, builder.command(replay, "tool", "key", newer=("tool", "key")))
    assert (lacking.exit_code, lacking.stdout) == (0, b"")


def test_stdout_of_a_shown_command_is_shown_line_by_line(builder: RecordingBuilder) -> None:
    builder.write(recorded("tool", stdout="out"))
    builder.print("out", b"\x1b[31mred\x1b[0m\nplain\n")
    replay = builder.open()
    builder.run(replay, builder.command(replay, "tool", shown=True))
    assert builder.shown == ["\x1b[31mred\x1b[0m", "plain"]


def test_escapes_are_stripped_from_relayed_lines(builder: RecordingBuilder) -> None:
    builder.write(recorded("tool", stderr="err"))
    builder.print("err", b"\x1b[31mred\x1b[0m\n")
    replay = builder.open()
    builder.run(replay, builder.command(replay, "tool"))
    assert builder.relayed == ["red"]


def test_failed_start_is_replayed_as_not_started(builder: RecordingBuilder) -> None:
    builder.write(recorded("tool", code=None, stderr="err"))
    builder.print("err", b"tool: not found on PATH")
    replay = builder.open()
    outcome = builder.run(replay, builder.command(replay, "tool"))
    assert (outcome.ended, outcome.exit_code, outcome.stderr) == ("not-started", None, "tool: not found on PATH")


def test_placeholders_are_filled_and_invalid_utf8_is_kept(builder: RecordingBuilder) -> None:
    builder.write(recorded("tool", "-f", "<set>", env={"TMPDIR": "<tmp>"}, stdout="out", stderr="err"))
    builder.print("out", b"\xff <set> <tmp>/LIVE-1 <root>/app <prune>\n")
    builder.print("err", b"no <set>\n")
    replay = builder.open()
    manifests = str(builder.private / "manifests.yaml")
    outcome = builder.run(
        replay,
        builder.command(
            replay, "tool", "-f", manifests, env={"TMPDIR": str(builder.private)}, placeholders={"<set>": manifests}
        ),
    )
    expected = f" {manifests} {builder.private}/LIVE-1 {replay.root}/app <prune>\n"
    assert outcome.stdout == b"\xff" + expected.encode()
    assert outcome.stderr == f"no {manifests}\n"


def test_equal_commands_answer_in_order_and_only_once(builder: RecordingBuilder) -> None:
    builder.write(recorded("tool", stdout="first"), recorded("tool", stdout="second"))
    builder.print("first", b"1")
    builder.print("second", b"2")
    replay = builder.open()
    command = builder.command(replay, "tool")
    assert [builder.run(replay, command).stdout for _ in range(2)] == [b"1", b"2"]
    with pytest.raises(RecordingError, match="recorded: 2 times, and asked for once more"):
        builder.run(replay, command)


def test_concurrent_commands_are_each_answered_once(builder: RecordingBuilder) -> None:
    builder.write(*(recorded("tool", str(number % 5)) for number in range(50)))
    replay = builder.open()
    with ThreadPoolExecutor(8) as pool:
        outcomes = list(
            pool.map(lambda number: builder.run(replay, builder.command(replay, "tool", str(number % 5))), range(50))
        )
    assert {outcome.exit_code for outcome in outcomes} == {0}
    assert replay.leftovers() == ()


def test_leftovers_lists_unused_commands(builder: RecordingBuilder) -> None:
    builder.write(recorded("tool", "version"), recorded("tool", "diff", "-f", "<set>"))
    replay = builder.open()
    builder.run(replay, builder.command(replay, "tool", "version"))
    assert replay.leftovers() == ("tool diff -f <set> (step preview, command 2)",)


CommandFactory = Callable[[RecordingBuilder, Replay], Command]


@pytest.mark.parametrize(
    ("make_command", "differs"),
    [
        (
            lambda builder, replay: builder.command(
                replay, "kubectl", "diff", "--context=b", "-f", "x", env={"A": "1"}
            ),
            "argument 2: asked '--context=b', recorded '-f'",
        ),
        (
            lambda builder, replay: builder.command(replay, "kubectl", "diff", "-f", env={"A": "1"}),
            "argument 3: asked nothing, recorded 'x'",
        ),
        (
            lambda builder, replay: builder.command(replay, "kubectl", "diff", "-f", "x", "y", env={"A": "1"}),
            "argument 4: asked 'y', recorded nothing",
        ),
        (
            lambda _builder, replay: Command(("kubectl", "diff", "-f", "x"), replay.root / "other", env={"A": "1"}),
            "directory: asked <root>/other, recorded <root>/app",
        ),
        (
            lambda builder, replay: builder.command(
                replay, "kubectl", "diff", "-f", "x", env={"A": "CANARY", "B": "2"}
            ),
            "environment: A, B",
        ),
        (lambda builder, replay: builder.command(replay, "kubectl", "diff", "-f", "x"), "environment: A"),
    ],
)
def test_a_missing_answer_names_what_differs_from_the_nearest(
    builder: RecordingBuilder, make_command: CommandFactory, differs: str
) -> None:
    builder.write(
        recorded("kubectl", "version"),
        recorded("kubectl", "diff", "-f", "x", env={"A": "1"}),
        recorded("kubectl", "get", "-f", "x", env={"A": "1"}),
    )
    replay = builder.open()
    with pytest.raises(RecordingError) as error:
        builder.run(replay, make_command(builder, replay))
    text = str(error.value)
    assert f"step preview of {builder.directory}, stack web" in text
    assert "nearest:  kubectl diff -f x (in <root>/app; command 2)" in text
    assert f"differs:  {differs}\n" in text
    assert "record:   sluiceway-recorder record kubectl/update --version v1.34.0" in text
    assert "CANARY" not in text
    assert replay.missing == [text.rpartition("\n")[0]]


def test_a_missing_answer_names_the_step_that_has_it(builder: RecordingBuilder) -> None:
    builder.write(recorded("tool", "diff"))
    builder.write(recorded("tool", "apply"), step="deploy", action="deploy")
    replay = builder.open()
    with pytest.raises(RecordingError, match=r"recorded in step deploy \(--replay .*update:deploy\)"):
        builder.run(replay, builder.command(replay, "tool", "apply"))


def test_missing_answer_reports_an_empty_step(builder: RecordingBuilder) -> None:
    builder.write()
    replay = builder.open()
    with pytest.raises(RecordingError, match="the step has no commands"):
        builder.run(replay, builder.command(replay, "tool"))


def test_step_is_chosen_by_name_then_by_action_then_the_first(builder: RecordingBuilder) -> None:
    builder.write(step="before")
    builder.write(step="deploy", action="deploy")
    builder.write(step="after")
    assert builder.open().step.name == "before"
    assert builder.open("after").step.name == "after"
    assert Replay.open(str(builder.directory), action="deploy").step.name == "deploy"
    assert Replay.open(f"{builder.directory}:after", action="deploy").step.name == "after"
    assert Replay.open(str(builder.directory), action="drift").step.name == "before"
    with pytest.raises(RecordingError, match="has no recorded step 'later'; it has: before, deploy, after"):
        builder.open("later")


def test_colon_in_an_existing_path_is_not_a_step_separator(tmp_path: Path) -> None:
    builder = RecordingBuilder(tmp_path / "a:b", tmp_path / "private")
    builder.write()
    assert builder.open().recording.path == tmp_path / "a:b"
    assert builder.open("preview").recording.path == tmp_path / "a:b"


def test_root_and_repository_come_from_the_recording(builder: RecordingBuilder) -> None:
    builder.write()
    replay = builder.open()
    assert replay.root == builder.directory / "files" / "preview"
    assert replay.repository == "octo-org/shop"


def test_missing_recording_is_reported(tmp_path: Path) -> None:
    with pytest.raises(RecordingError, match=r"there is no recording at .*absent$"):
        Replay.open(str(tmp_path / "absent"))


@pytest.mark.parametrize(
    "text",
    [
        "",
        "- a list",
        "format: 1",
        "{",
        "format: 2\nsteps: [{name: a, does: preview, commands: []}]",
        "format: 1\nsteps: []\nscenario: a\ndescription: b\nrepository: c\ncluster: d\nversions: {}",
        (
            "{format: 1, versions: {}, scenario: a, description: b, repository: c, cluster: d, "
            "steps: [{name: 1, does: a, commands: []}]}"
        ),
        "[" * 900 + "]" * 900,
        "!!int ''",
        "!!float ''",
        "0001-01-01T00:00:00+23:59",
    ],
)
def test_damaged_recording_is_reported_in_one_line(tmp_path: Path, text: str) -> None:
    (tmp_path / "recording.yaml").write_text(text)
    with pytest.raises(RecordingError) as error:
        load_recording(tmp_path)
    assert re.fullmatch(
        f"{tmp_path}/recording.yaml (is (not a recording|damaged|too large)|has 0 steps).*", str(error.value)
    )


NAMED = {"<set>": "/private/x/manifests.yaml", "<prune>": "/private/x/prune.yaml"}
PLACEHOLDERS = PathPlaceholders(Path("/places/repo"), Path("/private/x"), NAMED)


@pytest.mark.parametrize(
    ("text", "hidden"),
    [
        ("/private/x/manifests.yaml", "<set>"),
        ("-f=/private/x/prune.yaml:", "-f=<prune>:"),
        ("/private/x", "<tmp>"),
        ("/private/x/LIVE-1/a", "<tmp>/LIVE-1/a"),
        ('"/places/repo/app": none', '"<root>/app": none'),
        ("/private/xy /places/repository", "/private/xy /places/repository"),
        ("/private/x.", "<tmp>."),
    ],
)
def test_longest_matching_path_wins(text: str, hidden: str) -> None:
    assert PLACEHOLDERS.hide(text) == hidden


@for_all(
    builds(
        " ".join,
        tuples_of(
            one_of(
                *NAMED.values(), "/private/x", "/private/x/", "/places/repo", "/places/repo/app", " ", "a-", any_text(8)
            ),
            6,
        ),
    ),
    examples=60,
)
def test_fill_undoes_hide(text: str) -> None:
    if not PLACEHOLDERS.contains_placeholder(text):
        assert PLACEHOLDERS.fill(PLACEHOLDERS.hide(text)) == text


def test_target_of_a_symlinked_directory_is_hidden_too(tmp_path: Path) -> None:
    (tmp_path / "real").mkdir()
    (tmp_path / "link").symlink_to("real")
    placeholders = PathPlaceholders(tmp_path / "root", tmp_path / "link", {})
    assert placeholders.hide(f"{tmp_path}/real/a {tmp_path}/link/a") == "<tmp>/a <tmp>/a"
    assert placeholders.fill("<tmp>/a") == f"{tmp_path}/link/a"


def test_invocation_has_placeholders_and_a_sorted_environment() -> None:
    command = Command(
        ("tool", "-f", NAMED["<set>"]),
        Path("/places/repo/app"),
        env={"B": "/private/x", "A": "1"},
        placeholders=NAMED,
    )
    invocation = Invocation.from_command(command, PLACEHOLDERS)
    assert invocation == Invocation(("tool", "-f", "<set>"), "<root>/app", {"A": "1", "B": "<tmp>"})
    assert list(invocation.env) == ["A", "B"]


def test_a_replay_is_a_runner(builder: RecordingBuilder) -> None:
    builder.write(recorded("tool"))
    replay = builder.open()
    with replay.runner(private=builder.private, relay=print, shown=print) as opened:
        runner: Runner = opened
        assert runner.start(builder.command(replay, "tool")).wait().exit_code == 0


@pytest.mark.slow
def test_import_loads_no_heavy_module() -> None:
    heavy = "typer rich pydantic asyncio concurrent.futures difflib importlib.metadata"
    code = f"import sys, sluiceway.recordings; print([name for name in {heavy.split()} if name in sys.modules])"
    process = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert process.stdout.strip() == "[]"
