"""Choosing stacks with globs and filters, and deploying them from a report or by rule."""

import json
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Diff
from sluiceway.model.facts import Facts
from sluiceway.model.results import DriftFound
from sluiceway.model.sealing import Seals
from sluiceway.model.settings import Outputs
from sluiceway.model.sides import FieldSides
from tests import fakes
from tests.commands.conftest import Program, Terminal
from tests.fakes import CONFLICT, DELETE, DRIFT, UPDATE, CapableAdapter, write_files

SYSTEM = """
targets: {staging: {}, prod: {}}
stacks:
  - {path: infra, tool: fake}
  - {path: apps/web, tool: fake, targets: [staging, prod]}
  - {path: apps/api, tool: fake, set: {host: {stack: infra, output: host}}}
"""


@pytest.fixture
def system(program: Program, monkeypatch: pytest.MonkeyPatch) -> Program:
    adapter = CapableAdapter(outputs={"infra": Outputs({}, is_deployed=False)})
    monkeypatch.setattr(fakes, "INSTALLED", adapter)
    write_files(program.root, {"sluiceway.yaml": SYSTEM, "infra/a": "", "apps/web/a": "", "apps/api/a": ""})
    return replace(program, adapter=adapter)


def list_previewed(program: Program, *arguments: str) -> list[str]:
    ended = program("preview", "--format=json", *arguments)
    assert ended.code == 0, ended.err
    return [row["stack"] for row in ended.json["stacks"]]


def list_outcomes(program: Program, *arguments: str) -> tuple[int, dict[str, str | None]]:
    ended = program("deploy", "--format=json", *arguments)
    return ended.code, {row["stack"]: row.get("outcome") for row in ended.json["stacks"]}


def git(root: Path, *arguments: str) -> None:
    identity = ("-c", "user.name=Ada", "-c", "user.email=ada@example.com")
    subprocess.run(["git", *identity, *arguments], cwd=root, check=True, capture_output=True, timeout=60)  # noqa: S607


def test_globs_and_targets_choose_stacks(system: Program) -> None:
    assert list_previewed(system, "./apps/*") == ["apps/api", "apps/web:prod", "apps/web:staging"]
    assert list_previewed(system, "**/*:prod", "infra") == ["apps/web:prod", "infra"]
    assert list_previewed(system, "--target=staging") == ["apps/web:staging"]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("preview db*", "no stack matches db*"),
        ("preview *:prod", "did you mean **/*:prod?"),
        ("preview --target=qa", "the targets are: prod, staging"),
        ("preview infra --target=prod", "none of the named stacks"),
        ("preview --changed-since=main", "not in a git checkout"),
        ("diff apps/*", "the glob matches 3"),
        ("deploy", "name a STACK"),
        ("deploy infra --all", "exclude each other"),
        ("deploy --auto --approved=a.json", "exclude each other"),
        ("deploy --approved=a.json", "can't be read"),
    ],
)
def test_usage_errors_run_nothing(system: Program, arguments: str, message: str) -> None:
    ended = system(*arguments.split())
    assert (ended.code, message in ended.err, system.adapter.calls) == (2, True, []), ended.err


@pytest.mark.slow
def test_waiting_fails_nothing_and_counts_as_a_difference(system: Program) -> None:
    assert (system("preview").code, system("preview", "--exit-code").code) == (0, 3)


@pytest.mark.slow
def test_changed_since_follows_the_rules_of_a_push(system: Program, tmp_path: Path) -> None:
    root = system.root
    git(root, "init", "--initial-branch=main")
    git(root, "add", ".")
    git(root, "commit", "-m", "first")
    git(root, "branch", "topic")
    (root / "apps/web/a").write_text("only on main")
    git(root, "commit", "-am", "second")
    git(root, "switch", "topic")
    for _ in range(2):
        assert list_previewed(system, "--changed-since=main", "--output=json=report.json") == []
    (root / "report.json").unlink()

    (root / "infra/untracked").write_text("")
    assert list_previewed(system, "--changed-since=main") == ["apps/api", "infra"]
    git(root, "add", ".")
    git(root, "commit", "-m", "third")
    assert list_previewed(system, "apps/*", "--changed-since=main") == ["apps/api"]
    (root / "shared").write_text("")
    assert len(list_previewed(system, "--changed-since=main")) == 4

    assert "no such commit" in system("preview", "--changed-since=--all").err
    git(tmp_path, "clone", "--depth=1", root.as_uri(), "shallow")
    ended = system("preview", f"--root={tmp_path / 'shallow'}", "--changed-since=origin/main")
    assert (ended.code, "shallow:" in ended.err) == (2, True)


def test_report_approves_its_rows_with_their_repairs_and_nothing_else(system: Program) -> None:
    system.adapter.previews = {"infra": [UPDATE]}
    system.adapter.drifts = {"apps/web:prod": DriftFound((DRIFT,))}
    system("drift", "--output=json=report.json")
    system.adapter.previews = {"infra": [UPDATE], "apps/web:staging": [DELETE]}

    expected = {"apps/web:prod": "deployed", "infra": "deployed"}
    assert list_outcomes(system, "--approved=report.json") == (0, expected)
    assert system.adapter.repairs == [True, False]
    system.adapter.previews = {"infra": [DELETE]}
    assert list_outcomes(system, "infra", "--approved=report.json") == (1, {"infra": "moved"})


def test_invalid_report_deploys_nothing(program: Program) -> None:
    program.adapter.previews = {"web": [UPDATE]}
    text = program("preview", "web", "--format=json", "--repository=acme/shop").out
    (row,) = json.loads(text)["stacks"]

    def with_rows(*rows: object) -> str:
        return json.dumps({"version": 1, "stacks": rows})

    cases = {
        text[:-20]: "truncated",
        text.replace("acme/shop", "acme/blog"): "is a report of acme/blog",
        "[" * 100_000: "is not a report",
        with_rows("web"): "is not a report",
        with_rows(row, row): "two rows",
        with_rows(row, {**row, "stack": "gone"}): "not a stack here",
        with_rows({**row, "hash": 7}): "invalid hash",
        with_rows({**row, "outcome": "moved"}): "report of a deploy",
    }
    for content, message in cases.items():
        (program.root / "report.json").write_text(content)
        ended = program("deploy", "--approved=report.json", "--repository=acme/shop")
        assert (ended.code, message in ended.err, program.adapter.repairs) == (2, True, []), ended.err


def test_auto_deploys_what_qualifies_and_lists_the_rest(program: Program) -> None:
    names = ("after", "deletes", "held", "updates")
    program.declare(*names, more=", dependsOn: [deletes]", extra="autoDeploy: [{op: update}]\n")
    config = program.root / "sluiceway.yaml"
    config.write_text(config.read_text().replace("path: held,", "path: held, hold: why,"))
    preview = Preview(Diff("", (UPDATE,)), seals=Seals({}), facts=Facts(is_first_deploy=False))
    program.adapter.previews = dict.fromkeys(names, preview) | {"deletes": replace(preview, diff=Diff("", (DELETE,)))}

    assert list_outcomes(program, "--auto") == (0, dict.fromkeys(names) | {"updates": "deployed"})
    config.write_text(config.read_text() + "deploys: false\n")
    assert list_outcomes(program, "--auto", "updates") == (0, {"updates": None})
    program.adapter.previews = {"updates": CONFLICT}
    assert list_outcomes(program, "--auto", "updates") == (1, {"updates": "failed"})


def script_values(program: Program) -> None:
    change = replace(UPDATE, sides=(FieldSides(("data", "greeting"), "hello", "bonjour"),))
    program.adapter.previews = {"web": lambda place: [change if place.wants_values else UPDATE]}


def test_values_keep_the_hash_and_are_refused_in_a_public_workflow(program: Program, monkeypatch) -> None:
    script_values(program)
    plain, shown = (program("preview", "web", "--format=json", *flag) for flag in ((), ("--values",)))
    assert ("bonjour" in plain.out, "bonjour" in shown.out) == (False, True)
    assert plain.json["stacks"][0]["hash"] == shown.json["stacks"][0]["hash"]

    monkeypatch.setenv("GITHUB_ACTIONS", "true")
    assert [program(command, "web", "--values").code for command in ("preview", "drift", "deploy")] == [2, 2, 2]


@pytest.mark.parametrize("answers", ["v\ny\n", "y\n"])
def test_prompt_shows_values_only_when_asked(program: Program, terminal: Terminal, answers: str) -> None:
    script_values(program)
    terminal.types(answers)
    ended = program("deploy", "--all", "--output=json=report.json")
    assert (ended.code, "bonjour" in ended.out) == (0, answers.startswith("v"))
    assert "bonjour" not in (program.root / "report.json").read_text()
