"""Checks all recordings: they are complete and stable, and their secrets reach no output."""

import json
import os
import re
import socket
import subprocess
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from recorder import pins, store, tools
from recorder.record import volatile
from recorder.replay import ReplayCache, ReplayResult, replay
from recorder.rules.loading import DEFAULT_RULES, load_rules
from recorder.scenarios.model import Scenario
from recorder.stack_snapshot import MARKER
from recorder.versions import server_minor, versions
from sluiceway.model.rows import Row
from sluiceway.model.value_lines import without_values
from sluiceway.recordings.reading import read_files
from sluiceway.reports.html import rows_html
from sluiceway.reports.json import rows_document, to_json
from sluiceway.reports.junit import rows_junit
from sluiceway.reports.lines import as_text
from sluiceway.reports.markdown import rows_markdown
from sluiceway.reports.text import closing_lines, row_lines
from sluiceway.runs.rows import seal_row
from tests.adapters.kubernetes.ignore_differences.test_pasted_paths import check_pasting

HOME = Path(__file__).parents[2]
TOOLS = sorted(path for path in (HOME / "scenarios").iterdir() if path.is_dir())
SCENARIOS = sorted(path for tool in TOOLS for path in tool.glob("*.yaml"))
PLAYED = [(file, version) for file in SCENARIOS for version in versions(HOME / "scenarios", file.parent.name)]
MINORS = {it: server_minor(HOME / "scenarios", *it) for it in {(file.parent.name, version) for file, version in PLAYED}}

LINE = re.compile(".*")
# CANARY in base64, at each of the three places where it can start.
CANARY = re.compile("CANARY|Q0FOQVJZ|NBTkFSW|DQU5BUl")
IN_SECRETS = re.compile("CANARY-(?:credentials|mail|secret)|Q0FOQVJZ|NBTkFSW|DQU5BUl")


@pytest.fixture(scope="module", params=[directory.name for directory in TOOLS])
def tool(request: pytest.FixtureRequest) -> str:
    """The root conftest.py sends a test whose id is a tool to the process that runs that tool's scenarios."""
    return request.param


@pytest.fixture(scope="module")
def played(replays: ReplayCache, tool: str) -> list[tuple[Scenario, str, ReplayResult]]:
    """The tool's scenarios in every version. Their own tests share the replays, which have no process or network."""

    def refuse(*_: object, **__: object) -> None:
        raise AssertionError("a replay started a process or opened a socket")

    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", "")
        for owner, name in ((subprocess, "Popen"), (os, "posix_spawn"), (os, "fork"), (socket, "socket")):
            patch.setattr(owner, name, refuse)
        return [
            (replays.get_scenario(file), version, replays.get_replay(file, version))
            for file, version in PLAYED
            if file.parent.name == tool
        ]


def test_every_path_that_a_recorded_row_prints_can_be_pasted(played, tool: str) -> None:
    rows = (without_values(row) for _scenario, _version, replayed in played for row in replayed.rows)
    changes = [change for row in rows for change in (*row.changes, *(row.drift or ()))]
    # The paths in Terragrunt's rows come from OpenTofu's adapter, so its scenarios have few.
    assert sum(check_pasting(tool, change) for change in changes) > (3 if tool == "terragrunt" else 50)


def surfaces(rows: list[Row]) -> Iterator[tuple[str, str]]:
    """Yield everything that Sluiceway makes of ``rows``, by name."""
    yield "repr", repr(rows)
    yield "JSON", to_json(rows_document(rows))
    yield "Markdown", rows_markdown(rows)
    yield "HTML", rows_html(rows)
    yield "JUnit", rows_junit(rows)
    yield "text", as_text([line for row in rows for line in row_lines(row)])
    yield "text seen", as_text([line for row in rows for line in row_lines(row, seen=True)])
    yield "closing", as_text(closing_lines(rows))


OF_BOTH = {
    "version", "new-stack", "no-changes", "update", "replace", "delete", "move", "import", "forget", "mixed",
    "changed-secret", "secret-map", "only-the-mark", "unknown", "odd-values", "data-at-apply", "ephemeral",
    "write-only", "outputs-only", "check-fails", "precondition-fails", "missing-variable", "not-initialised",
    "state-locked", "deploy", "deploy-partly-failed", "stale-plan", "workspaces", "drift", "drift-replaces",
    "drift-gone", "drift-and-change", "deposed", "provisioner", "same-diff-twice", "tool-diff",
}  # fmt: skip
BASIC = {
    "kubectl": {
        "version", "new-stack", "no-changes", "update", "kustomize-update", "changed-secret", "mixed",
        "removed-object", "immutable-field", "conflict", "invalid-manifest", "kustomize-error", "missing-namespace",
        "same-diff-twice", "deploy", "deploy-failed", "log-diff-changed-secret", "prune-first", "prune",
        "drift-deleted", "drift-changed", "drift-conflict", "recursive",
    },
    "helm": {
        "version", "new-stack", "no-changes", "update", "create", "delete", "mixed", "changed-secret",
        "same-diff-twice", "program-error", "deploy", "deploy-failed", "unstable-render", "log-diff", "dependencies",
        "dependencies-failed", "dependencies-nested", "drift", "drift-and-change", "drift-hooks", "drift-repaired",
        "create-namespace",
    },
    "opentofu": {*OF_BOTH, "encryption"},
    "terraform": {*OF_BOTH, "actions"},
    "terragrunt": {"tree", "mocks", "units"},
    "pulumi": {
        "version", "new-stack", "first-deploy-empty", "no-changes", "update", "odd-keys", "replace",
        "replace-delete-first", "delete", "import", "read", "retained", "protect-only", "protected-delete",
        "renamed-alias", "renamed", "component", "own-provider", "changed-secret", "unknown-value", "outputs-only",
        "stack-missing", "wrong-passphrase", "program-error", "plugin-missing", "lock-held", "interrupted-create",
        "deploy", "deploy-failed", "plan-violated", "same-plan-twice", "refresh-always", "drift-changed",
        "drift-deleted", "drift-clean", "drift-repaired", "drift-and-change", "log-diff", "waiting-delete",
        "drift-replaces", "import-and-update", "options-in-environment",
    },
}  # fmt: skip


def test_every_basic_scenario_is_there(tool: str) -> None:
    assert BASIC[tool] <= {file.stem for file in SCENARIOS if file.parent.name == tool}


def test_a_recording_says_which_cluster_and_versions_made_it(played) -> None:
    for scenario, version, replayed in played:
        recording = replayed.recording
        minor = scenario.needs_cluster and MINORS[scenario.tool, version]
        assert recording.cluster in (("kind", "local") if minor else ("none",)), recording.path
        if minor:
            assert recording.versions["server"].startswith(f"v{minor}."), recording.path
        if scenario.tool == "helm":
            plugin = recording.versions[tools.PLUGIN].removeprefix("v")
            assert tools.satisfies(plugin, tools.PLUGIN_WANTED), recording.path
        names = {scenario.tool, "server", *([tools.PLUGIN] if scenario.tool == "helm" else [])}
        assert recording.versions.keys() == (names if minor else names - {"server"}), recording.path
        assert recording.description == scenario.description, recording.path


def test_every_recording_is_tied_to_the_steps_of_its_scenario(played) -> None:
    loose = [replayed.recording.path for _, _, replayed in played if not pins.find_scenario_digest(replayed.recording)]
    assert loose == [], "run: sluiceway-recorder pin"


def volatile_lines(texts: Iterable[str]) -> set[str]:
    """Return the lines that look volatile. Most lines are in many texts, so each is searched once."""
    lines = "\n".join({line for text in texts for line in text.split("\n")})
    starts = {lines.rfind("\n", 0, offset) + 1 for offset, _ in volatile.find(lines)}
    return {LINE.match(lines, start)[0] for start in starts}


@cache
def example_text(name: str) -> str:
    return b"\n".join(read_files(HOME / "examples" / name).values()).decode("utf-8", "replace")


def test_recording_rules_are_valid_and_the_tools_own(tool: str) -> None:
    assert (load_rules(tool) is DEFAULT_RULES) == (tool in ("helm", "kubectl"))


@pytest.mark.slow
def test_recordings_contain_nothing_volatile(played, tool: str) -> None:
    here = [str(Path.home()), socket.gethostname(), str(HOME)]
    texts = {}
    constants = "\n".join(load_rules(tool).constants)
    for scenario, _, replayed in played:
        recording = replayed.recording
        files = b"\n".join(data for step in recording.steps for data in step.files.values()).decode("utf-8", "replace")
        files += scenario.file.read_text(encoding="utf-8")  # an outside step may state a time too
        files += example_text(scenario.example)  # and so may a file that a step has removed
        asked = repr([command.invocation for step in recording.steps for command in step.commands])
        for place, text in [("commands", asked), *((place, data.decode()) for place, data in recording.outputs())]:
            texts.setdefault(text, []).append((recording.path, place, files + constants))
    suspects = volatile_lines(texts)
    for text, places in texts.items():
        if lines := "\n".join(suspects.intersection(text.split("\n"))):
            assert [place for *place, files in places if any(volatile.find(lines, scenario_text=files))] == []
        for name in (name for name in here if name in text):
            assert not re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", text), places[0][:2]


def test_no_canary_reaches_a_row_a_report_or_a_result(played) -> None:
    """Checks each scenario in its last version. The other versions have nearly the same rows."""
    last_replays = {scenario.file: (scenario, version, replayed) for scenario, version, replayed in played}
    assert_no_canary_is_shown(last_replays.values())


@pytest.mark.slow
def test_no_canary_is_shown_in_any_version(played) -> None:
    assert_no_canary_is_shown(played)


def assert_no_canary_is_shown(played: Iterable[tuple[Scenario, str, ReplayResult]]) -> None:
    for scenario, _, replayed in played:
        # With --values, only the canaries of secrets must be missing.
        forbidden = IN_SECRETS if scenario.values else CANARY
        for name, text in [*surfaces(replayed.rows), ("seen", json.dumps(replayed.results))]:
            assert not forbidden.search(text), (replayed.recording.path, name)
        if scenario.values:
            for name, text in surfaces([without_values(row) for row in replayed.rows]):
                assert not CANARY.search(text), (replayed.recording.path, name)


@pytest.mark.slow
def test_values_change_neither_a_hash_nor_a_command(replays: ReplayCache, tool: str) -> None:
    """A replay fails if it runs other commands than its recording has."""
    last_versions = {file: version for file, version in PLAYED if file.parent.name == tool}
    for file, version in last_versions.items():
        scenario = replays.get_scenario(file)
        if scenario.values:
            with_values = replays.get_replay(file, version)
            without = replay(replace(scenario, values=False), with_values.recording)
            assert [row.hash for row in with_values.rows] == [row.hash for row in without.rows], file


@pytest.mark.slow
def test_every_recorded_approval_covers_old_values_and_files(replays: ReplayCache, tool: str, monkeypatch) -> None:
    """An adapter that learns a new kind of change must not forget its old side."""
    gaps = []

    def seal_and_check(stack, preview, drift=()):
        diff = seal_row(stack, preview, drift)
        if diff.has_work and preview.files is None:
            gaps.append(f"{file.stem}: the files of {stack.id}")
        written = {effect.address for effect in diff.effects if effect.kind == "overwrite"}
        for change in diff.changes:
            if change.op != "none" and not change.only_stored and set(change.changed_keys) - set(change.computed_keys):
                written.add(change.address)
        # The old side of a hook or of a Job that expires is not covered.
        written -= {effect.address for effect in diff.effects if effect.kind == "run" and tool in ("helm", "kubectl")}
        covered = {entry.address for entry in (*diff.changes, *diff.drift, *diff.effects) if entry.old_values}
        gaps.extend(f"{file.stem}: {address}" for address in written - covered)
        return diff

    monkeypatch.setattr("sluiceway.runs.preview.seal_row", seal_and_check)
    for file, version in {file: version for file, version in PLAYED if file.parent.name == tool}.items():
        scenario = replays.get_scenario(file)
        replay(scenario, store.load(scenario, version))
    assert gaps == []


def test_no_canary_of_a_secret_reaches_the_job_log(played) -> None:
    for _, _, replayed in played:
        # The tool's own diff is meant to show values, and masks a Secret itself.
        assert not IN_SECRETS.search("\n".join(replayed.log_lines)), replayed.recording.path


@pytest.mark.slow
def test_no_canary_and_nothing_volatile_is_in_a_snapshot(tool: str) -> None:
    texts = {path: path.read_text("utf-8") for path in HOME.glob(f"scenarios/{tool}/snapshots/*/*")}
    assert texts
    # These are constants: the version of an inventory that is not there yet, and text that scenarios state.
    constants = re.compile(
        r"""resourceVersion: \\"1\\"|2020-01-0[12]T00:00:00|2026-12-26T15:55:38Z|"""
        r"-----BEGIN AGE ENCRYPTED FILE-----|Bearer token-based requests, or Bearer credentials"
    )
    all_text = constants.sub("", "\n".join(texts.values()))
    for constant in load_rules(tool).constants:
        all_text = all_text.replace(constant, "")
    assert volatile_lines([all_text]) == set()
    for path, text in texts.items():
        assert not CANARY.search(text), path
        restored = text.replace(MARKER, "CANARY")
        if path.suffix == ".json" and "CANARY-secret" in restored:
            restored = json.dumps(json.loads(restored, object_hook=allow_guessed_secrets_in_all_values))
        assert not IN_SECRETS.search(restored), path
        assert '"seconds"' not in text, path


def allow_guessed_secrets_in_all_values(json_object: dict) -> dict:
    """``showValues`` shows what it lists, and only ``--values`` guesses secrets by their names."""
    if "allValues" in json_object:
        json_object["allValues"] = json.dumps(json_object["allValues"]).replace("CANARY-secret", "")
    return json_object


PRINTED = {
    "kubectl": [
        "CANARY-settings-greeting", "CANARY-web-banner", "CANARY-service-note", "CANARY-clock-banner",
        "CANARY-migrate-target",
        "Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu",
    ],
    "helm": [
        "CANARY-settings-greeting", "CANARY-settings-page", "CANARY-web-banner", "CANARY-service-note",
        "CANARY-worker-banner", "CANARY-queue-address", "CANARY-base-owner", "CANARY-by-hand",
        "Q0FOQVJZLWNyZWRlbnRpYWxzLXRva2Vu",
    ],
    **{tool: [
        "CANARY-settings-greeting", "CANARY-credentials-token", "CANARY-credentials-password", "CANARY-app-banner",
        "CANARY-credentials-new-key", "CANARY-credentials-by-hand", "CANARY-credentials-printed",
        "CANARY-mail-password", "CANARY-output-token", "CANARY-check-message", "CANARY-mode-bad", "CANARY-bucket",
    ] for tool in ("opentofu", "terraform")},
    "terragrunt": ["CANARY-secret-output"],
    "pulumi": [
        "CANARY-app-banner", "CANARY-by-hand", "CANARY-lamp-text", "CANARY-deployed", "CANARY-credentials-password",
        "CANARY-credentials-rotated", "CANARY-credentials-by-hand",
    ],
}  # fmt: skip


def test_tool_output_contains_the_canaries(played, tool: str) -> None:
    """Without this the tests above could pass on nothing: the tools do print the values."""
    printed = "".join(text.decode() for _, _, replayed in played for _, text in replayed.recording.outputs())
    assert [canary for canary in PRINTED[tool] if canary not in printed] == []


def test_an_error_is_relayed_without_the_object_that_it_quotes(played, tool: str) -> None:
    relayed = "".join(line for _, _, replayed in played for line in replayed.log_lines)
    assert tool != "kubectl" or "field is immutable" in relayed
    assert "CANARY-migrate-target" not in relayed
