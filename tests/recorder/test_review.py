"""``sluiceway-recorder review``, in a git repository whose recordings are refreshed by the test."""

import json
import random
import re
import shutil
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest
from typer.testing import CliRunner

from recorder import store
from recorder.cli import app
from recorder.commands.review.hunks import find_hunks, undo_hunks
from recorder.commands.review.text_diff import TextDiffer
from sluiceway.recordings import load_recording

ROOT = Path(__file__).parents[2]
VERSION = "v1.34.0"
UNUSUAL_NAME = "ünd [x] *"
SCENARIOS = {"update": "update", "version": "version", UNUSUAL_NAME: "version"}
COMPILER = ('"compiler": "gc"', '"compiler": "gccgo"')
FIELD = ("+  log-level: debug", "+  log-level: info")
UPDATE = f"recordings/kubectl/{VERSION}/update.yaml"
SNAPSHOT = f"scenarios/kubectl/snapshots/update/{VERSION}.json"
WORDING = SNAPSHOT.replace(".json", ".txt")


class Home:
    def __init__(self, path):
        self.path = path

    def git(self, *words):
        argv = ["git", "-c", "user.name=a", "-c", "user.email=a@example.com", *words]
        return subprocess.run(argv, cwd=self.path, check=True, capture_output=True, text=True).stdout

    def status(self):
        return self.git("status", "--short", "--untracked-files=all").splitlines()

    def file(self, name, version=VERSION):
        return self.path / f"recordings/kubectl/{version}/{name}.yaml"

    def refresh(self, name, *edits, version=VERSION):
        recording = load_recording(self.file(name))
        commands = recording.steps[0].commands
        for old, new in edits:
            commands = [
                replace(command, stdout=command.stdout.replace(old.encode(), new.encode())) for command in commands
            ]
        recording = replace(recording, path=self.file(name, version), versions={"kubectl": version})
        store.save(with_commands(recording, *commands))

    def review(self, *words, answers="", code=0):
        result = CliRunner().invoke(app, ["review", f"--home={self.path}", *words], answers, catch_exceptions=False)
        assert result.exit_code == code, result.output
        return result.output

    def changes(self):
        parts = re.split(r"── \d+/\d+ (\w+)", self.review("--list", code=1))
        return dict(zip(parts[1::2], parts[2::2], strict=True))


def with_commands(recording, *commands):
    return replace(recording, steps=(replace(recording.steps[0], commands=commands),))


@pytest.fixture
def home(tmp_path, monkeypatch):
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(tmp_path / "none"))
    monkeypatch.setenv("GIT_CEILING_DIRECTORIES", str(tmp_path.parent))
    project = Home(tmp_path / "a package")
    shutil.copytree(ROOT / "examples/kubernetes-basic", project.path / "examples/kubernetes-basic")
    for name, source in SCENARIOS.items():
        for path in (UPDATE, SNAPSHOT, WORDING, "scenarios/kubectl/update.yaml"):
            target = project.path / path.replace("update", name)
            target.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / path.replace("update", source), target)
    shutil.copy(ROOT / "scenarios/versions.yaml", project.path / "scenarios")
    project.git("init", "..")
    project.git("add", ".")
    project.git("commit", "-m", "Record")
    return project


@pytest.fixture
def refreshed(home):
    """One change in three recordings, and in one of them a second that alters its snapshot."""
    for name in SCENARIOS:
        home.refresh(name, COMPILER, FIELD)
    return home


def test_equal_hunks_are_grouped_and_shown_with_their_effects(refreshed):
    field, compiler = refreshed.changes().values()

    assert "3 places in 3 recordings" in compiler
    assert "No snapshot line follows." in compiler
    assert "Snapshot lines that follow:" in field
    assert "counts.update: 2 → 1" in field
    assert 'changes["ConfigMap/shop/settings"]: … → nothing' in field


def test_an_edited_example_is_named_on_rejecting_and_on_accepting(home):
    (home.path / "examples/kubernetes-basic/new.txt").write_text("new")
    old = load_recording(home.file("update"))
    store.save(replace(old, steps=(replace(old.steps[0], files={**old.steps[0].files, "new.txt": b"new"}),)))

    output = home.review(answers="r\nn\na\n")

    assert "update\n    Its test will fail" in output
    assert output.endswith("are not staged:\n  examples/kubernetes-basic/new.txt\n")


def test_accepting_stages_the_snapshot_too_and_an_updated_snapshot_shows_the_same(refreshed):
    shown = refreshed.changes()

    assert "3 recordings staged" in refreshed.review(answers="what\nf\nall\n")
    assert [line[:2] for line in refreshed.status()] == ["M "] * 5
    assert "treated as accepted: 3 recordings" in refreshed.review("--list")
    refreshed.git("reset")
    assert refreshed.changes() == shown


@pytest.mark.slow
def test_reject_lists_lost_changes_and_restores_whole_recordings(refreshed):
    (refreshed.path / SNAPSHOT).write_text("[]")
    rejected = refreshed.file("update").read_bytes()

    requested, _, _ = refreshed.review(answers="a\nr\ny\n").partition("Restore them?")

    assert re.search(
        rf"restores 3 recordings.*{re.escape(UNUSUAL_NAME)}.*log-level: info \(already accepted\)", requested, re.DOTALL
    )
    assert refreshed.status() == []
    assert (refreshed.path / "../.git/sluiceway-review/rejected" / UPDATE).read_bytes() == rejected


@pytest.mark.parametrize("answers", ["q\na\na\n", "r\nn\ns\nr\n"])
def test_no_decision_changes_nothing(refreshed, answers):
    assert "Left for the next review: 2 changes in 3 recordings" in refreshed.review(answers=answers)
    assert [line[:2] for line in refreshed.status()] == [" M"] * 3


@pytest.mark.slow
def test_an_accepted_change_is_remembered_until_its_recording_changes(refreshed):
    field, compiler = refreshed.changes()

    assert "2 recordings staged" in refreshed.review("--accept", compiler)
    assert list(refreshed.changes()) == [field]
    refreshed.refresh("update", ("v5.7.1", "v5.7.2"))
    assert compiler in refreshed.changes()


def test_all_applies_to_changes_not_named_by_id(refreshed):
    field, _ = refreshed.changes()

    assert "there is no change 123" in refreshed.review("--reject", field, "--accept=123", code=2)
    assert "2 recordings staged, 1 restored" in refreshed.review("--accept=all", "--reject", field)


def test_recording_changed_during_review_is_not_staged(refreshed, monkeypatch):
    monkeypatch.setattr("builtins.input", lambda: refreshed.refresh("update", ("v5.7.1", "v5.7.2")) or "all")

    assert "update changed during the review" in refreshed.review(code=2)


def test_an_edited_recording_can_only_be_rejected(home):
    home.file("update").write_text(home.file("update").read_text().replace(*COMPILER))

    assert "update does not replay" in home.review("--accept=all", code=1)
    assert home.status() == [f" M {UPDATE}"]
    home.review("--reject=all")
    assert home.status() == []


def test_copied_recording_is_not_accepted_as_new_version(home):
    shutil.copytree(home.file("update").parent, home.file("update", "v1.34.3").parent)

    assert "0 recordings staged" in home.review("--accept=all", code=1)


def test_a_new_version_is_shown_against_the_nearest(home):
    home.refresh("update", version="v1.37.1")
    home.review("--accept=all")
    assert (home.path / SNAPSHOT).with_stem("v1.37.1").read_bytes() == (ROOT / SNAPSHOT).read_bytes()
    home.git("commit", "-m", "Add a version")
    home.refresh("update", COMPILER, version="v1.34.3")
    home.git("add", "--intent-to-add", ".")

    shown = home.review(answers="r\ny\n")

    assert "kubectl/v1.34.3/update (new, against v1.34.0)" in shown
    assert "(not in git, so it will be deleted)" in shown
    assert home.status() == []


@pytest.mark.parametrize(
    ("word", "status"), [("--accept", [f"D  {UPDATE}", f"D  {SNAPSHOT}", f"D  {WORDING}"]), ("--reject", [])]
)
def test_deleted_recording_is_staged_or_restored_with_its_snapshot(home, word, status):
    home.file("update").unlink()
    home.review(word, "all")

    assert home.status() == status


def test_unrelated_snapshot_line_is_not_blamed_on_a_change(home):
    snapshot = home.path / SNAPSHOT
    snapshot.write_text(snapshot.read_text().replace('"pending"', '"waiting"'))
    assert "not what the replay gives" in home.review()
    home.git("commit", "-am", "As an older adapter had it")
    home.refresh("update", COMPILER)

    alone, compiler = home.changes().values()

    assert "No changed text explains" in alone
    assert 'state: "waiting" → "pending"' in alone
    assert "No snapshot line follows." in compiler


def test_a_cause_that_no_replay_proves_is_not_claimed(home):
    home.refresh("update", (VERSION, "v1.20.0"))
    recording = load_recording(home.file("update"))
    store.save(with_commands(recording, recording.steps[0].commands[0]))

    shown = home.review("--list", code=1)

    assert "removed command (kubectl diff)" in shown
    assert "that may follow" in shown
    assert "that follow" not in shown


def test_tool_output_is_escaped_and_truncated(home):
    recording = load_recording(home.file("version"))
    printed = b"\x1b[2J[red]\xff\r::error::a ##[group]\n" + b"x" * 50_000 + b"\nline" * 5000
    store.save(with_commands(recording, replace(recording.steps[0].commands[0], stderr=printed)))

    (shown,) = home.changes().values()

    assert r"+ \x1b[2J[red]\udcff\r::error::a \x23#[group]" in shown
    assert len(shown) < 1500


def test_format_1_recording_is_compared_by_content_and_restored(home):
    recording = load_recording(home.file("version"))
    (step,) = recording.steps
    requested = step.commands[0].invocation
    command = {"argv": requested.argv, "cwd": requested.cwd, "env": requested.env, "exit": 0, "stdout": "out"}
    head = {key: getattr(recording, key) for key in ("scenario", "description", "repository", "cluster", "versions")}
    manifest = {**head, "format": 1, "steps": [{"name": step.name, "does": step.action, "commands": [command]}]}
    files = {"recording.yaml": json.dumps(manifest).encode(), "out": step.commands[0].stdout}
    for path, data in (files | {f"files/{step.name}/{path}": data for path, data in step.files.items()}).items():
        file = recording.path.with_suffix("") / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(data)
    recording.path.unlink()
    home.git("add", ".")
    home.git("commit", "-m", "As it was")
    store.save(recording)

    assert "same texts" in home.review(answers="r\ny\n")
    assert home.status() == []


def test_review_needs_repository_but_no_commit(home):
    shutil.rmtree(home.path.parent / ".git")
    assert "review needs git" in home.review(code=2)
    home.git("init")
    assert "new recording: update" in home.review(answers="all\n")
    assert f"A  {UPDATE}" in home.status()


@pytest.mark.parametrize(
    ("old", "new", "edits"),
    [
        ("a <uid-1>\nb <uid-2>\n", "n <uid-1>\na <uid-2>\nb <uid-3>\n", [("", "n <uid-1>\n")]),
        ("a <uid-1>\nb <uid-1>\n", "a <uid-1>\nb <uid-2>\n", [("b <uid-1>\n", "b <uid-2>\n")]),
        ("<time-step-1>", "<time-step-2>", [("<time-step-1>", "<time-step-2>")]),
        ("<tmp>/LIVE-1\n@@ -1,2 +1,2 @@\n", "<tmp>/LIVE-3\n@@ -1,3 +1,3 @@\n a\n", [("", " a\n")]),
        ("x" * 300 + ",a:1,b", "x" * 300 + ",a:2,b", [("a:1,", "a:2,")]),
    ],
    ids=["renumbered", "another object", "another time", "a diff's own numbers", "a long line"],
)
def test_renumbered_placeholders_are_not_edits(old, new, edits):
    assert [(edit.removed, edit.added) for edit in TextDiffer().find_edits(old, new)] == edits


def test_undoing_every_hunk_gives_the_old_step():
    recording = load_recording(ROOT / UPDATE)
    rng = random.Random(1)  # noqa: S311 # seeded
    pieces = [b"a", b"\n", b"\n", b"\r", b",", b"{", b" ", b"\xff", b"\0", "é\u2028".encode(), b"x" * 150]

    def take():
        stdout, code = b"".join(rng.choices(pieces, k=rng.randrange(40))), rng.choice([0, -9, None])
        return with_commands(recording, replace(recording.steps[0].commands[0], stdout=stdout, exit_code=code))

    for old, new in ((take(), take()) for _ in range(50)):
        assert undo_hunks(new.steps[0], list(find_hunks(old, new))) == old.steps[0]
