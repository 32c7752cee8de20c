"""``action.yml``, carried out as GitHub's runner would. What it installs, ``tests/live/test_action.py`` shows."""

import json
import re
import shlex
import shutil
import signal
import sys
import time
import tomllib
from collections.abc import Iterator
from dataclasses import dataclass
from importlib.metadata import requires
from itertools import product
from pathlib import Path
from typing import Any

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests.dashboard.github.standin import GitHubServer
from tests.github_actions.action import ACTION, Job, bare, step
from tests.github_actions.expressions import Expressions

ROOT = Path(__file__).parents[2]
LOCK = (ROOT / "requirements-action.lock").read_text(encoding="utf-8")
PROJECT: dict[str, Any] = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
TOKEN = "ghs_c4n4ry-0f-the-action"  # noqa: S105 - it opens nothing but the stand-in
RIGHTS = {"contents": "read", "issues": "write", "deployments": "write", "actions": "read"}
SOON = 20.0
SYSTEMS = {"linux": "Linux", "darwin": "Darwin", "win32": "Windows"}

# What is locked.


def pins(text: str) -> dict[str, str]:
    """Return the versions of a lock, each of which has a hash."""
    found = re.findall(r"^([a-z0-9._-]+)==([^\s\\;]+)(?: ; [^\\]+)? \\\n    --hash=sha256:", text, re.MULTILINE)
    assert len(found) == len(re.findall(r"^\w", text, re.MULTILINE))
    return dict(found)


def needed() -> set[str]:
    """Return every package that the extra ``github`` needs, on whatever machine, as the installed ones tell."""
    places = [
        {"sys_platform": short, "platform_system": system, "python_version": version}
        for (short, system), version in product(SYSTEMS.items(), ("3.11", "3.12", "3.13", "3.14"))
    ]
    waiting = [Requirement(text) for text in (*PROJECT["dependencies"], *PROJECT["optional-dependencies"]["github"])]
    found: dict[str, set[str]] = {}
    while waiting:
        one = waiting.pop()
        name, extras = canonicalize_name(one.name), {"", *one.extras}
        if name in found and extras <= found[name]:
            continue
        found[name] = found.get(name, set()) | extras
        if name == "colorama":  # of Windows alone, and not installed elsewhere
            continue
        below = [Requirement(text) for text in requires(name) or ()]
        ways = [{**place, "extra": extra} for place in places for extra in found[name]]
        waiting += [each for each in below if not each.marker or any(each.marker.evaluate(way) for way in ways)]
    return set(found)


def test_the_lock_holds_what_the_extra_needs_and_nothing_else() -> None:
    assert pins(LOCK).keys() == needed()


def test_the_lock_is_in_the_ranges_of_the_project() -> None:
    locked = pins(LOCK)
    for text in (*PROJECT["dependencies"], *PROJECT["optional-dependencies"]["github"]):
        one = Requirement(text)
        assert one.specifier.contains(locked[canonicalize_name(one.name)]), text


def test_action_installs_the_versions_that_the_tests_use() -> None:
    development = pins((ROOT / "requirements-dev.lock").read_text(encoding="utf-8"))

    assert {name: development[name] for name in pins(LOCK)} == pins(LOCK)


def test_the_lock_says_how_it_is_made_and_has_nothing_built() -> None:
    lines = LOCK.splitlines()

    assert lines[1].split()[1:5] == ["uv", "pip", "compile", "--universal"]
    assert {"--generate-hashes", "--emit-build-options", "--only-binary", "github"} <= set(lines[1].split())
    assert "--only-binary :all:" in lines


# What is written in action.yml.


def test_a_lock_is_installed_as_it_is() -> None:
    # Where pip resolves, a newer version on the index can make it refuse the lock: pip 23.2 did, for `pyjwt[crypto]`.
    places = (".ci/run", "action.yml", "CONTRIBUTING.md", ".github/workflows/tests.yml", ".github/workflows/record.yml")
    for place in places:
        commands = re.findall(r"pip\S* .*--require-hashes", (ROOT / place).read_text(encoding="utf-8"))
        assert commands
        assert all("--no-deps" in command for command in commands), place


def test_the_action_hands_the_token_over_by_one_name_and_no_input_into_a_script() -> None:
    steps = ACTION["runs"]["steps"]

    assert [one["id"] for one in steps] == ["install", "run", "result"]
    assert [name for one in steps for name, value in one.get("env", {}).items() if "token" in value] == ["INPUT_TOKEN"]
    assert all("${{" not in one["run"] for one in steps)
    assert "GITHUB_TOKEN" not in json.dumps(ACTION)
    outputs = {"outcome", "dashboard-url", "matrix", "rescan", "pending", "preview-failed", "in-sync", "result-file"}
    assert set(ACTION["outputs"]) == {*outputs, "comment-url"}


# What it does.


@dataclass
class Runner:
    """A runner with a job, whose kubectl notes what it is given and what is running beside it."""

    job: Job
    root: Path
    server: GitHubServer
    notes: Path

    def kubectl(self, diff: str) -> None:
        """Have a kubectl whose diff is this script (sh)."""
        version = """echo '{"clientVersion":{"gitVersion":"v1.37.1"}}'"""
        notes = shlex.quote(str(self.notes))
        cases = f'case "$1" in\nversion) {version} ;;\ndiff) {diff} ;;\nesac'
        script = f"#!/bin/sh\n{{ env; ps -ww -eo args; }} >> {notes}\n{cases}\n"
        place = self.root.parents[2] / "bin" / "kubectl"
        place.write_text(script, encoding="utf-8")
        place.chmod(0o755)


@pytest.fixture
def runner(tmp_path: Path) -> Iterator[Runner]:
    """A job on the stand-in, with what the Install step leaves: a Python that has Sluiceway."""
    root = tmp_path / "the work" / "my repo" / "all stacks"
    for place in (root / "app", tmp_path / "the work" / "temp", tmp_path / "bin"):
        place.mkdir(parents=True)
    (root / "sluiceway.yaml").write_text("stacks: [{path: app, tool: kubectl}]\n")
    (root / "app" / "c.yaml").write_text("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\n")
    event = tmp_path / "event.json"
    event.write_text(json.dumps({"repository": {"fork": False, "default_branch": "main"}}))
    with GitHubServer() as server:
        server.state.token(TOKEN, server.state.bot, RIGHTS)
        run = server.state.start_run("workflow_dispatch")
        environment = {
            **bare(tmp_path / "bin"),
            **{name: value for name, value in server.environment().items() if name != "INPUT_TOKEN"},
            "GITHUB_EVENT_NAME": "workflow_dispatch",
            "GITHUB_EVENT_PATH": str(event),
            "GITHUB_REF": "refs/heads/main",
            "GITHUB_RUN_ATTEMPT": "1",
            "GITHUB_RUN_ID": str(run.id),
            "GITHUB_SHA": run.sha,
        }
        job = Job(root.parent, tmp_path / "the work" / "temp", environment)
        job.steps["install"] = {"python": sys.executable}
        yield Runner(job, root, server, tmp_path / "notes")
    assert server.violations == []


INSTALLED = ("install",)


@pytest.mark.parametrize(
    ("command", "parallel", "option"), [("auto", "4", "--parallel=4"), ("auto", "1", ""), ("scan", "4", "")]
)
def test_only_auto_gets_the_input_parallel(runner: Runner, command: str, parallel: str, option: str) -> None:
    python_that(runner, 'echo "$@"')
    used = runner.job.uses(TOKEN, INSTALLED, command=f"{command} --quiet", parallel=parallel)

    assert re.search(rf"detached {command} --root=\. --result=.*result\.json {option} ?--quiet", used.log), used.log


def test_token_reaches_no_tool_or_argument_and_no_repo_module_is_imported(runner: Runner) -> None:
    runner.kubectl("exit 0")
    key = runner.job.environment["SLUICEWAY_SEAL_KEY"] = "0f" * 16
    (runner.root.parent / "json.py").write_text("raise SystemExit('the repo was run')\n")
    used = runner.job.uses(TOKEN, INSTALLED, root="all stacks", command="scan --shard 1/1 --rows rows.json")

    assert used.well, used.log
    assert '"app"' in (runner.root.parent / "rows.json").read_text()
    seen = runner.notes.read_text()
    assert "-m sluiceway scan --root=all stacks" in seen
    assert f"GITHUB_RUN_ID={runner.job.environment['GITHUB_RUN_ID']}" in seen
    assert TOKEN not in seen + used.log
    assert key not in seen + used.log
    assert runner.server.exchanges == []


def python_that(runner: Runner, script: str) -> None:
    """Have a shell script in place of Python, where only what it is started with matters."""
    python = runner.notes.with_name("python")
    python.write_text(f"#!/bin/sh\n{script}\n")
    python.chmod(0o755)
    runner.job.steps["install"] = {"python": str(python)}


def test_the_jobs_seal_key_reaches_sluiceway(runner: Runner) -> None:
    runner.job.environment["SLUICEWAY_SEAL_KEY"] = "the key"
    python_that(runner, 'echo "$SLUICEWAY_SEAL_KEY"')

    assert runner.job.uses(TOKEN, INSTALLED).log == "the key\n"


@pytest.mark.parametrize("command", ["scan; touch pwned", "$(touch pwned)", "*", "scan --drift && touch pwned"])
def test_command_arguments_are_not_interpreted_by_the_shell(runner: Runner, command: str) -> None:
    python_that(runner, 'printf "%s\\n" "$@"; exit 2')
    (runner.root.parent / "scan").touch()
    used = runner.job.uses(TOKEN, INSTALLED, root="all stacks", command=command)

    assert (used.well, used.outputs["result-file"]) == (False, "")
    assert [word for word in used.log.splitlines()[3:] if not word.startswith("--r")] == command.split()
    assert not list(runner.root.parents[1].rglob("pwned"))


@pytest.mark.slow
def test_refused_command_fails_and_consumes_no_option_of_the_action(runner: Runner) -> None:
    used = runner.job.uses(TOKEN, INSTALLED, root="all stacks", command="scan --shard 1/1 --rows")

    assert (used.well, used.outputs["result-file"]) == (False, "")
    assert runner.server.exchanges == []


@pytest.mark.slow
def test_missing_token_is_reported(runner: Runner) -> None:
    used = runner.job.uses("", INSTALLED, root="all stacks", command="resolve")

    assert (used.well, "::error::" in used.log) == (False, True)


@pytest.mark.parametrize("signal_number", [signal.SIGINT, pytest.param(signal.SIGTERM, marks=pytest.mark.slow)])
def test_cancelled_run_exits_cleanly(runner: Runner, signal_number: signal.Signals) -> None:
    runner.kubectl(f"touch {shlex.quote(str(runner.notes))}.waits; exec sleep 60")
    inputs = {"token": TOKEN, "command": "scan", "root": "all stacks", "parallel": "1"}
    told = Expressions({"inputs": inputs, "steps": {"install": {"outputs": runner.job.steps["install"]}}})
    with runner.job.started(step("run"), told) as process:
        until = time.monotonic() + SOON
        while not Path(f"{runner.notes}.waits").exists() and time.monotonic() < until:
            time.sleep(0.02)
        # What the runner has started is what it signals.
        process.send_signal(signal_number)
        _, err = process.communicate(timeout=SOON)

    assert process.returncode not in {0, -signal_number}
    assert "interrupted" in err
    assert runner.server.state.issues == []


@pytest.mark.slow
def test_a_tool_outlives_the_step_that_the_runner_kills_and_the_next_step_waits(runner: Runner) -> None:
    waits, may_end = Path(f"{runner.notes}.waits"), Path(f"{runner.notes}.may-end")
    wind_up = f'until [ -e "{may_end}" ]; do sleep 0.05; done; echo "::error::wound up" >&2; exit 9'
    runner.kubectl(f"trap '{wind_up}' INT; echo at work >&2; touch '{waits}'; while :; do sleep 0.05; done")
    inputs = {"token": TOKEN, "command": "scan", "root": "all stacks", "parallel": "1"}
    steps = {"install": {"outputs": runner.job.steps["install"]}}
    with runner.job.started(step("run"), Expressions({"inputs": inputs, "steps": steps})) as process:
        assert process.stderr is not None
        first = [process.stderr.readline()]
        until = time.monotonic() + SOON
        while not waits.exists() and time.monotonic() < until:
            time.sleep(0.02)
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGKILL):  # further apart than one signal's echo
            process.send_signal(number)
            time.sleep(1.1 if number == signal.SIGINT else 0.2)
        first += process.stderr.readlines()
    steps["run"] = {"outputs": runner.job.told()}

    with runner.job.started(step("result"), Expressions({"steps": steps})) as process:
        may_end.touch()
        _, second = process.communicate(timeout=SOON)

    assert (process.returncode, "app | ::error::wound up" in second) == (0, True)
    regions = [line for line in first if line.startswith("::stop-commands::")]
    assert second.startswith(regions[-1])
    assert (runner.job.told()["outcome"], Path(runner.job.told()["result-file"]).is_file()) == ("failed", True)


def programs(folder: Path, *names: str) -> Path:
    """Make a folder with nothing but these programs."""
    folder.mkdir()
    for name in names:
        found = shutil.which(name)
        assert found
        (folder / name).symlink_to(found)
    return folder


def install(tmp_path: Path, path: Path) -> Any:
    (tmp_path / "temp").mkdir()
    job = Job(tmp_path, tmp_path / "temp", {"PATH": str(path)})
    return job.uses(TOKEN, ("run", "result"))


def test_no_python_is_said_in_a_sentence(tmp_path: Path) -> None:
    used = install(tmp_path, programs(tmp_path / "bin", "bash"))

    assert not used.well
    assert re.fullmatch(
        r"::error title=Sluiceway::.* has none\. Put actions/setup-python before this step\.\n", used.log
    )


def test_an_old_python_is_said_in_a_sentence(tmp_path: Path) -> None:
    path = programs(tmp_path / "bin", "bash")
    # This Python, but for what it says of its version.
    old = 'import sys; sys.version_info = (3, 10, 12, "final", 0); exec(sys.argv[1])'
    (path / "python3").write_text(
        f'#!/bin/bash\nexec {shlex.quote(sys.executable)} -I -c {shlex.quote(old)} "${{@: -1}}"\n'
    )
    (path / "python3").chmod(0o755)
    used = install(tmp_path, path)

    assert not used.well
    assert re.fullmatch(r"::error title=Sluiceway::.*3\.11 or later, and the runner has 3\.10\. .*\n", used.log)
    assert {place.name for place in (tmp_path / "temp").iterdir()} == {"step-1.sh", "output-1"}
