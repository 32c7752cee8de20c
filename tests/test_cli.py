"""The command line itself: help, usage, completion, and what a start loads."""

import os
import subprocess
import sys
from itertools import accumulate
from pathlib import Path

import pytest

from sluiceway import __version__
from sluiceway.cli import app, run
from tests.fakes import CANARY

ROOT = Path(__file__).parents[1]
COMMANDS = [command.name for command in app.registered_commands]
TIMEOUT_SECONDS = 20


SESSION = """
import sys
from sluiceway.__main__ import main
for words in sys.argv[1:]:
    sys.argv[1:] = words.split()
    print("@", main(), *sys.modules, file=sys.stderr)
"""


def python(*arguments, **more):
    environment = {"PYTHONPATH": str(ROOT), "PYTHONWARNINGS": "error", "PATH": "", **more.pop("env", {})}
    more = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, **more}
    return subprocess.run(
        [sys.executable, *arguments], env=environment, text=True, timeout=TIMEOUT_SECONDS, check=False, **more
    )


def test_version():
    ended = python("-m", "sluiceway", "--version")
    assert (ended.returncode, ended.stdout, ended.stderr) == (0, f"sluiceway {__version__}\n", "")


def test_commands_import_only_what_they_use(tmp_path):
    """One process runs the commands in turn, each of which may load more than the one before."""
    loaded_from = {
        "--version": set(),
        "--help": {"typer", "sluiceway.cli"},
        "check": {"pydantic", "yaml", "importlib.metadata", "sluiceway.config"},
        "stacks": set(),
        "preview": {"sluiceway.runs"},
        "preview --format=json": {"sluiceway.reports.json"},
        "preview --format=markdown": {"sluiceway.reports.markdown"},
    }
    watched = {"rich", "asyncio", "concurrent.futures", "sluiceway.recordings"}.union(*loaded_from.values())
    ended = python("-c", SESSION, *loaded_from, cwd=tmp_path, env={"TMPDIR": str(tmp_path)})
    after = [set(line.split()[2:]) for line in ended.stderr.splitlines() if line.startswith("@ ")]
    assert {name for name in after[0] if name.startswith("sluiceway")} == {"sluiceway", "sluiceway.__main__"}
    assert [modules & watched for modules in after] == list(accumulate(loaded_from.values(), set.union))


def test_full_disk_prints_one_message():
    with Path("/dev/full").open("w") as full:
        ended = python("-m", "sluiceway", "--help", stdout=full)
    assert (ended.returncode, ended.stderr) == (1, "sluiceway: stdout can't be written: No space left on device\n")


def test_closed_pipe_prints_nothing():
    reader, writer = os.pipe()
    os.close(reader)
    with os.fdopen(writer, "w") as closed_pipe:
        ended = python("-m", "sluiceway", "--help", stdout=closed_pipe)
    assert (ended.returncode, ended.stderr) == (1, "")


def test_narrow_terminal_wraps_command_summaries(capsys, monkeypatch):
    monkeypatch.setenv("COLUMNS", "50")
    assert run(["--help"]) == 0
    assert "Validate sluiceway.yaml and the\n                files of all stacks." in capsys.readouterr().out


@pytest.mark.parametrize(
    ("config", "ids"),
    [("stacks: [{path: db, tool: kubectl}, {path: web, tool: kubectl}]", ["web"]), ("stacks: [", [])],
)
def test_the_shell_completes_stack_ids_and_never_fails(config, ids, tmp_path, capsys, monkeypatch):
    for name in ("db", "web"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "a.yaml").touch()
    (tmp_path / "sluiceway.yaml").write_text(config)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("_SLUICEWAY_COMPLETE", "complete_bash")
    monkeypatch.setenv("COMP_WORDS", "sluiceway preview w")
    monkeypatch.setenv("COMP_CWORD", "2")
    run([])
    out, err = capsys.readouterr()
    assert (out.split(), err) == (ids, "")


def test_version_with_other_arguments(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["--version", "check"]) == 0
    assert capsys.readouterr().out == f"sluiceway {__version__}\n"


def test_help_lists_everyday_commands_apart_from_those_for_github(capsys: pytest.CaptureFixture[str]) -> None:
    everyday = ["init", "check", "stacks", "preview", "drift", "diff", "deploy", "schema", "demo"]
    github = ["scan", "resolve", "apply", "settle", "auto", "pr-preview", "pr-comment", "check-github"]
    assert everyday + github == COMMANDS

    assert run(["--help"]) == 0
    out = capsys.readouterr().out
    for heading, names in (("Everyday commands", everyday), ("Commands for GitHub Actions jobs", github)):
        section = out.partition(f"\n{heading}:\n")[2].partition("\n\n")[0]
        assert [line.split()[0] for line in section.splitlines() if line[2] != " "] == names
        assert "..." not in section


@pytest.mark.slow
@pytest.mark.parametrize("name", COMMANDS)
def test_help_of_every_command_has_an_example(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run([name, "-h"]) == 0
    out = capsys.readouterr().out
    assert (run([name, "--help"]), capsys.readouterr().out) == (0, out)
    example = out.partition("Examples:\n")[2].splitlines()[0].strip()
    assert f"sluiceway {name}" in example
    options = out.partition("Options:\n")[2]
    assert all(len(line.split("  ")) > 1 for line in options.splitlines() if line.startswith("  -"))


def test_usage_is_written_as_in_the_docs(capsys: pytest.CaptureFixture[str]) -> None:
    documented = (ROOT / "docs" / "command-line.md").read_text(encoding="utf-8").replace("[OPTIONS] ", "")
    for name in COMMANDS:
        assert run([name, "--help"]) == 0
        usage = capsys.readouterr().out.partition("\n")[0].removeprefix("Usage: ")
        assert f"\n`{usage.replace('[OPTIONS] ', '')}`\n" in documented


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["previw"], "No such command"),
        (["preview", "--formt", "json"], "--format"),
        (["preview", "--format", "xml"], "xml"),
        (["preview", "--concurrency", "0"], "--concurrency"),
        (["preview", "--replay", "nowhere"], "there is no recording at nowhere"),
        (["preview", "--replay", "x", "--root", "y"], "leave out --root and --repository"),
    ],
)
def test_usage_problems(arguments: list[str], message: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(arguments) == 2
    captured = capsys.readouterr()
    assert message in captured.err
    assert captured.out == ""


def test_no_arguments_show_the_help(capsys: pytest.CaptureFixture[str]) -> None:
    assert run([]) == 2
    captured = capsys.readouterr()
    assert "Everyday commands:" in captured.out + captured.err


def test_bug_outside_of_a_command_shows_no_traceback(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def broken(_first: str) -> None:
        raise ValueError(CANARY)

    monkeypatch.setattr("sluiceway.cli.main._build_parser", broken)
    assert run(["check"]) == 1
    assert capsys.readouterr().err == (
        "sluiceway: Sluiceway itself failed (ValueError). Please report it, with the command and the version.\n"
    )
    assert run(["check", "-v"]) == 1
    err = capsys.readouterr().err
    assert "ValueError\n  sluiceway/cli/main.py:" in err
    assert CANARY not in err
