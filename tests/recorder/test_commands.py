"""The commands ``record``, ``sync``, ``compare`` and ``matrix``."""

import json
import os
import subprocess
from contextlib import chdir
from dataclasses import replace
from pathlib import Path

import pytest
from typer.testing import CliRunner, Result

from recorder import sigterm, store
from recorder.cli import app
from recorder.commands.compare import changed_line
from tests.recorded import VERSIONS
from tests.recorder.repo import OTHER, SCENARIO, VERSION, Repo
from tests.recorder.test_writing import sample

pytestmark = pytest.mark.usefixtures("few_plugins")

TOO_OLD = "v1.33.2"
REALLY_RUN = sigterm.run


@pytest.fixture
def repo(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, pytester: pytest.Pytester) -> Repo:
    def in_process(argv, **options):
        if argv[1:3] != ["-m", "pytest"]:
            return REALLY_RUN(argv, **options)
        with chdir(options["cwd"]):
            return subprocess.CompletedProcess(argv, pytester.runpytest_inprocess(*argv[3:]).ret)

    monkeypatch.setattr(sigterm, "run", in_process)
    made = Repo(tmp_path / "repo", tmp_path / "cache")
    made.set_up()
    made.versions(VERSION, OTHER)
    made.kubectl(VERSION)
    made.kubectl(OTHER)
    monkeypatch.setenv("XDG_CACHE_HOME", str(made.cache))
    monkeypatch.setenv("PYTHONPATH", str(Path(__file__).parents[2]))
    return made


def run(repo: Repo, *words: str) -> Result:
    return CliRunner().invoke(app, [*words, "--home", os.path.relpath(repo.root)])


def record(repo: Repo, *words: str) -> int:
    return run(repo, "record", *words, "--snapshots").exit_code


def recorded(repo: Repo) -> list[str]:
    return sorted(
        path.relative_to(repo.root / "recordings").with_suffix("").as_posix()
        for path in repo.root.glob("recordings/*/*/*")
    )


@pytest.mark.slow
def test_record_makes_every_recording_anew(repo: Repo, monkeypatch) -> None:
    monkeypatch.setattr(sigterm, "run", REALLY_RUN)
    assert record(repo) == 0
    assert recorded(repo) == [f"kubectl/{VERSION}/version", f"kubectl/{OTHER}/version"]
    assert len(list(repo.root.rglob("snapshots/*/*.json"))) == 2


@pytest.mark.slow
def test_record_takes_names_and_a_version(repo: Repo) -> None:
    repo.scenario("other", SCENARIO)
    repo.scenario("version", SCENARIO, tool="helm")
    assert record(repo, "version", "--version", OTHER) == 0
    assert recorded(repo) == [f"kubectl/{OTHER}/version"]


@pytest.mark.slow
def test_failed_recording_sets_the_exit_code(repo: Repo) -> None:
    repo.kubectl(VERSION, reports="v1.30.0")
    assert record(repo) == pytest.ExitCode.TESTS_FAILED


@pytest.mark.parametrize("command", [["record"], ["compare", VERSION, OTHER]])
def test_unknown_scenario_name_is_reported(repo: Repo, command: list[str]) -> None:
    result = run(repo, *command, "absent")
    assert (result.exit_code, result.stderr) == (2, "recorder: there is no scenario absent\n")


def test_a_directory_without_scenarios_is_told(tmp_path: Path) -> None:
    result = run(Repo(tmp_path, tmp_path), "record")
    assert (result.exit_code, result.stderr) == (2, f"recorder: there are no scenarios in {tmp_path}\n")


@pytest.mark.slow
def test_compare_says_when_nothing_differs(repo: Repo) -> None:
    assert record(repo) == 0
    repo.scenario("version", SCENARIO, tool="helm")
    repo.versions(OTHER)  # the other one is still recorded
    result = run(repo, "compare", VERSION, OTHER)
    assert (result.exit_code, result.stdout, result.stderr) == (0, "", "0 differences in 1 scenario\n")


def test_compare_shows_each_place_that_differs(repo: Repo) -> None:
    assert record(repo) == 0
    repo.edit_recorded_version(TOO_OLD, OTHER)
    result = run(repo, "compare", VERSION, OTHER, "version")
    assert result.exit_code == 1
    assert 'version: check_version.app.reason.kind: nothing → "tool-too-old"\n' in result.stdout
    assert "version: check_version.app.reason: null → …\n" in result.stdout


def test_compare_tells_of_a_version_that_is_not_recorded(repo: Repo) -> None:
    result = run(repo, "compare", VERSION, OTHER)
    assert result.exit_code == 2
    assert f"there is no recording at {repo.recording()}" in result.stderr


@pytest.mark.parametrize("command", [["record", "--version"], ["compare", VERSION]])
def test_an_unknown_version_is_told_with_the_known_ones(repo: Repo, command: list[str]) -> None:
    result = run(repo, *command, "v9.9.9")
    assert result.exit_code == 2
    assert result.stderr.endswith(f"v9.9.9: scenarios/versions.yaml lists kubectl {VERSION}, {OTHER}\n")


def test_a_wrong_file_is_told_and_stops_no_other(repo: Repo) -> None:
    wrong = repo.scenario("a", "stepz: []")
    for command in (["sync", "--cluster=local"], ["compare", VERSION, OTHER]):
        result = run(repo, *command)
        assert (result.exit_code, result.stderr.startswith(f"recorder: {wrong}:1: unknown key")) == (
            2,
            True,
        )
    assert result.stderr.endswith("0 differences in 1 scenario\n")


def test_sync_records_a_new_version_and_only_then_removes_the_replaced_one(repo: Repo, monkeypatch) -> None:
    monkeypatch.setattr("recorder.installing._choose_installers", lambda *_, **__: [])
    store.save(replace(sample(path=repo.recording()), versions={"kubectl": VERSION}))
    repo.write(f"scenarios/kubectl/snapshots/version/{VERSION}.json", "")
    repo.versions("v1.99.0")
    assert "kubectl 1.99.0 was not found" in run(repo, "sync", "--cluster=local").stderr
    assert recorded(repo) == [f"kubectl/{VERSION}/version"]

    repo.write("scenarios/versions.yaml", f"kubectl: [{OTHER}]\nafterwards: last.py")
    repo.write(f"recordings/kubectl/{VERSION}/notes.txt", "mine")
    repo.write(f"recordings/kubectl/{VERSION}-copy/version.yaml", repo.recording().read_text())
    repo.write("last.py", "open('ran', 'w')")
    assert run(repo, "sync", "--cluster=local").exit_code == 0
    assert recorded(repo) == [f"kubectl/{VERSION}-copy/version", f"kubectl/{VERSION}/notes", f"kubectl/{OTHER}/version"]
    assert [path.stem for path in repo.root.rglob("snapshots/*/*.json")] == [OTHER]
    assert (repo.root / "ran").exists()
    assert run(repo, "sync", "--cluster=local").stdout == "0 to record\n"


@pytest.mark.slow
def test_our_matrix_has_a_job_for_each_version_and_the_workflow_installs_its_tools(tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(
        "recorder.commands.selection.check_scenario", lambda *_: None
    )  # each scenario's own test does that
    root = Path(__file__).parents[2]
    jobs = json.loads(run(Repo(root, tmp_path), "matrix").stdout)["include"]
    assert [(job["tool"], job["version"]) for job in jobs] == [(tool, it) for tool in VERSIONS for it in VERSIONS[tool]]
    for job in (job for job in jobs if job["tool"] == "helm"):
        assert {f"helm={job['helm-3'][1:]}", "helm-diff", "kind"} <= set(job["needs"].split())
    workflow = (root / ".github/workflows/record.yml").read_text()
    assert [key for job in jobs for key in job if f": ${{{{ matrix.{key} }}}}" not in workflow] == ["terragrunt"]
    # Terragrunt is recorded with conda-forge's build, which the last install step gets.
    assert all(f"terragrunt={job['version'][1:]}" in job["needs"] for job in jobs if job["tool"] == "terragrunt")


def test_a_job_has_the_tools_of_its_services_and_its_cluster(repo: Repo) -> None:
    steps = "services: [registry, charts]\nsteps: [preview: recorded]"
    options = "{release: a, namespace: shop, chart: published/a, version: 1.0.0}"
    stacks = f"stacks: [{{path: app, tool: helm, options: {options}}}]\n"
    repo.scenario("a", SCENARIO.partition("steps:")[0] + stacks + steps, tool="helm")
    job = json.loads(run(repo, "matrix").stdout)["include"][-1]
    assert job["needs"] == "helm=4.3.0 helm-diff crane docker kind kubectl=1.37.1"


def test_a_difference_reads_as_a_sentence() -> None:
    assert changed_line({"state": "pending"}, {}, ("state",)) == 'state: "pending" → nothing'
