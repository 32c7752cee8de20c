"""The plugin, each option in a pytest of its own on a tiny project."""

import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest
import yaml

import recorder.record.differences
from recorder.replay import ReplayResult, replay
from sluiceway.recordings import load_recording
from sluiceway.recordings.reading import read_files
from tests.recorder.repo import OTHER, SCENARIO, VERSION, Repo

pytestmark = pytest.mark.usefixtures("few_plugins")

ONCE = {}
UNUSED = [f"-pno:{name}" for name in ("cacheprovider", "doctest", "junitxml", "legacypath", "logging", "pastebin")]
PREVIEW = SCENARIO.replace("check_version", "preview")


@pytest.fixture
def repo(pytester: pytest.Pytester, monkeypatch: pytest.MonkeyPatch) -> Repo:
    made = Repo(pytester.path, pytester.path / "cache")
    made.set_up()
    made.kubectl()
    monkeypatch.setenv("XDG_CACHE_HOME", str(made.cache))
    monkeypatch.delenv("KUBEBUILDER_ASSETS", raising=False)
    return made


@pytest.fixture
def recorded(pytester: pytest.Pytester, repo: Repo, few_plugins: None) -> None:  # noqa: ARG001 - sets up first
    """The repo's scenario has its recording and its snapshot: recorded for the first test, copied for the others."""
    if not ONCE:
        record(pytester, "once", passed=1)
        files = (repo.recording(), snapshot(repo), wording(repo))
        ONCE.update({path.relative_to(repo.root): path.read_text() for path in files})
    for name, text in ONCE.items():
        repo.write(name, text)


def run(pytester: pytest.Pytester, *arguments: str, outcome: dict[str, int] | None = None) -> pytest.RunResult:
    result = pytester.runpytest_inprocess("-p", "recorder", *UNUSED, *arguments)
    if outcome is not None:
        result.assert_outcomes(**outcome)
    return result


def record(pytester: pytest.Pytester, mode: str, *arguments: str, **outcome: int) -> pytest.RunResult:
    return run(
        pytester, f"--record-mode={mode}", "--cluster=none", "--snapshot-update", *arguments, outcome=outcome or None
    )


def answer(repo: Repo, version: str = VERSION) -> str:
    [(_, printed)] = load_recording(repo.recording(version=version)).outputs()
    return str(json.loads(printed)["clientVersion"]["gitVersion"])


def snapshot(repo: Repo, version: str = VERSION, name: str = "version") -> Path:
    return repo.root / "scenarios/kubectl/snapshots" / name / f"{version}.json"


def wording(repo: Repo) -> Path:
    return snapshot(repo).with_suffix(".txt")


@pytest.mark.slow
def test_a_scenario_is_a_test_for_each_version(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.versions(VERSION, OTHER)
    result = run(pytester, "--collect-only", "-q")
    result.stdout.fnmatch_lines([f"scenarios/kubectl/version.yaml::{version}" for version in (VERSION, OTHER)])


@pytest.mark.slow
def test_other_yaml_files_are_not_collected(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.write("scenarios/kubectl/deep/er.yaml", "a: 1")
    repo.write("charts/web/values.yaml", "a: 1")
    result = run(pytester, "--collect-only", "-q")
    assert result.parseoutcomes() == {"tests": 1, "test": 1} or "1 test collected" in result.stdout.str()


def test_invalid_file_is_one_failing_test_and_is_reported_before_recording(
    pytester: pytest.Pytester, repo: Repo
) -> None:
    repo.versions(VERSION, "v1.34.99")
    repo.scenario("x", SCENARIO + "colour: red\n")
    repo.scenario("y", SCENARIO + "  - remove: absent\n")
    repo.write("scenarios/kubectl/z.yml", SCENARIO)
    repo.scenario("a", SCENARIO, tool="unlisted")
    record(pytester, "rewrite", failed=5, passed=1).stdout.fnmatch_lines(
        [
            "*/x.yaml:6: unknown key 'colour'; allowed keys: description, example, *",
            "*/y.yaml:6: remove absent: there is no such file",
            "*/z.yml:1: * rename it to z.yaml",
            "*/versions.yaml:1: the versions of unlisted are missing",
            "kubectl 1.34.99 was not found*",
            f"recording 1 of 2: kubectl/version {VERSION}, take 1",
            f"recording 1 of 2: kubectl/version {VERSION}, take 2: to confirm take 1, which has no recording to match",
            "1 new, 0 changed, 0 unchanged, 1 not saved. * sluiceway-recorder review",
        ]
    )
    run(pytester, "scenarios/kubectl/x.yaml::v1.34.99", outcome={"failed": 1})


@pytest.mark.slow
def test_the_summary_counts_changed_and_unchanged_recordings(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.scenario("other", SCENARIO)
    record(pytester, "once", passed=2)
    repo.edit_recorded_version("v1.34.5")
    record(pytester, "rewrite", passed=2).stdout.fnmatch_lines(["0 new, 1 changed, 1 unchanged. *"])


@pytest.mark.slow
def test_a_failed_recording_writes_and_deletes_nothing(
    pytester: pytest.Pytester, repo: Repo, monkeypatch: pytest.MonkeyPatch
) -> None:
    renamed = repo.scenario("renamed", SCENARIO)
    repo.scenario("sound", SCENARIO)
    record(pytester, "once", passed=3)
    renamed.rename(renamed.with_suffix(".yml"))
    repo.scenario("version", SCENARIO + "  - check_version: recorded\n")
    monkeypatch.setattr(
        recorder.record.differences,
        "replay",
        lambda it, kept: replay(it, kept) if it.name == "sound" else ReplayResult(kept, {"check_version": []}),
    )
    before = read_files(repo.root)
    record(pytester, "rewrite", failed=2, passed=1).stdout.fnmatch_lines(["*its replay does not show what was seen*"])
    assert read_files(repo.root) == before


@pytest.mark.slow
def test_orphans_fail_a_whole_replay_and_no_other_run(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.write(f"recordings/kubectl/{VERSION}/gone.yaml", "")
    record(pytester, "once", passed=1)
    run(pytester, "-k", "version", outcome={"passed": 1})
    run(pytester, "scenarios/kubectl", outcome={"passed": 1})
    result = run(pytester, "scenarios", outcome={"passed": 1, "failed": 1})
    result.stdout.fnmatch_lines([f"  recordings/kubectl/{VERSION}/gone.yaml: there is no scenario kubectl/gone"])


def test_misplaced_scenario_and_missing_snapshot_are_reported(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.write("scenarios/mine.yaml", "steps: [preview: recorded]")
    said = run(pytester, "--record-mode=once", outcome={"failed": 2}).stdout.str()
    assert "scenarios/mine.yaml: a scenario belongs in scenarios/<tool>/" in said
    assert "The scenario was recorded, but its snapshot is missing or differs" in said
    said = run(pytester, outcome={"failed": 2}).stdout.str()
    assert "run again with --snapshot-update" in said
    assert "def plays" not in said


@pytest.mark.usefixtures("recorded")
@pytest.mark.slow
def test_a_recording_that_was_copied_from_another_version_fails(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.versions(VERSION, OTHER)
    repo.write(f"recordings/kubectl/{OTHER}/version.yaml", repo.recording().read_text())
    result = run(pytester, "--snapshot-update", outcome={"passed": 1, "failed": 1})
    result.stdout.fnmatch_lines([f"*version.yaml was not made with kubectl {OTHER}: it was copied or edited"])


def test_without_a_mode_a_missing_recording_is_a_failing_test_for_each_version(
    pytester: pytest.Pytester, repo: Repo
) -> None:
    repo.versions(VERSION, OTHER)
    result = run(pytester, outcome={"failed": 2})
    for version in (VERSION, OTHER):
        result.stdout.fnmatch_lines([f"there is no recording at *recordings/kubectl/{version}/version.yaml"])
        result.stdout.fnmatch_lines([f"  record:   sluiceway-recorder record kubectl/version --version {version}"])
    assert not (repo.root / "recordings").exists()


@pytest.mark.slow
def test_mode_none_only_replays(pytester: pytest.Pytester, repo: Repo) -> None:
    run(pytester, "--record-mode=none", "--cluster=none", outcome={"failed": 1})
    record(pytester, "once", passed=1)
    repo.kubectl(reports="v1.34.9")
    run(pytester, "--record-mode=none", outcome={"passed": 1})
    assert answer(repo) == VERSION


@pytest.mark.slow
@pytest.mark.usefixtures("recorded")
def test_mode_once_records_what_has_no_recording_and_nothing_else(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.kubectl(script="exit 1")
    repo.edit_recorded_version("v1.34.5")
    record(pytester, "once", passed=1)
    assert answer(repo) == "v1.34.5"


@pytest.mark.usefixtures("recorded")
def test_mode_new_episodes_records_a_scenario_that_asks_for_something_new(
    pytester: pytest.Pytester, repo: Repo
) -> None:
    repo.scenario("version", SCENARIO + "  - check_version: recorded\n    name: again\n")
    record(pytester, "once", failed=1)
    record(pytester, "new_episodes", passed=1)
    assert load_recording(repo.recording()).step("again").commands
    untouched = repo.recording().stat()
    record(pytester, "new_episodes", passed=1)
    assert repo.recording().stat() == untouched


@pytest.mark.parametrize("mode", ["all", "rewrite"])
@pytest.mark.usefixtures("recorded")
@pytest.mark.slow
def test_modes_all_and_rewrite_record_everything_again(pytester: pytest.Pytester, repo: Repo, mode: str) -> None:
    manifest = repo.recording()
    manifest.write_text(manifest.read_text().replace("says its version", "said"))
    record(pytester, mode, passed=1)
    assert "says its version" in manifest.read_text()


@pytest.mark.slow
def test_recording_twice_gives_the_same_bytes_and_touches_no_file(pytester: pytest.Pytester, repo: Repo) -> None:
    record(pytester, "rewrite", passed=1)
    before = {path: path.stat().st_mtime_ns for path in repo.recording().rglob("*")}
    record(pytester, "rewrite", passed=1)
    assert {path: path.stat().st_mtime_ns for path in repo.recording().rglob("*")} == before


@pytest.mark.slow
def test_a_subset_records_only_itself(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.versions(VERSION, OTHER)
    repo.kubectl(OTHER)
    repo.scenario("other", SCENARIO)
    record(pytester, "rewrite", "-k", f"version.yaml and {OTHER}", passed=1)
    assert [path.relative_to(repo.root).as_posix() for path in repo.root.glob("recordings/*/*/*")] == [
        f"recordings/kubectl/{OTHER}/version.yaml"
    ]


@pytest.mark.slow
def test_a_tool_of_a_wrong_version_is_not_recorded(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.kubectl(reports="v1.35.0")
    result = record(pytester, "rewrite", failed=1)
    result.stdout.fnmatch_lines(["kubectl 1.34.0 was not found*v1.35.0*"])
    assert not (repo.root / "recordings").exists()


@pytest.mark.slow
def test_cluster_none_refuses_what_needs_one(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.scenario("version", PREVIEW)
    result = record(pytester, "rewrite", failed=1)
    result.stdout.fnmatch_lines(["version needs a cluster: --cluster=kind or --cluster=local says which"])


def test_without_docker_a_new_recording_is_refused_in_a_sentence(
    pytester: pytest.Pytester, repo: Repo, monkeypatch: pytest.MonkeyPatch
) -> None:
    repo.scenario("version", PREVIEW)
    monkeypatch.setenv("DOCKER_HOST", f"unix://{repo.root}/no-engine")
    monkeypatch.setenv("PATH", f"{repo.root}:/usr/bin:/bin")
    result = run(pytester, "--record-mode=once", outcome={"failed": 1})
    result.stdout.fnmatch_lines(["*--cluster=local*"])
    result.stdout.no_fnmatch_line("*Traceback*")


def test_missing_prerequisite_is_reported_before_any_take(
    pytester: pytest.Pytester, repo: Repo, monkeypatch: pytest.MonkeyPatch
) -> None:
    repo.scenario("x", PREVIEW)
    repo.scenario("y", SCENARIO + "services: [registry]\n")
    (repo.root / "diff").symlink_to(sys.executable)
    monkeypatch.setenv("PATH", str(repo.root))
    result = record(pytester, "once", "--cluster=local", failed=2, passed=1)
    result.stdout.fnmatch_lines(["*etcd was not found*", "crane was not found*", "recording 1 of 3*take 1"])


def test_another_kind_of_cluster_is_a_usage_error(pytester: pytest.Pytester, repo: Repo) -> None:  # noqa: ARG001
    result = run(pytester, "--cluster=mine")
    assert result.ret == pytest.ExitCode.USAGE_ERROR
    result.stderr.fnmatch_lines(["*--cluster: invalid choice: 'mine'*"])


@pytest.mark.usefixtures("recorded")
@pytest.mark.slow
def test_replay_blocks_the_network_by_default(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.write("conftest.py", PEEK)
    for arguments in ([], ["--block-network"]):
        result = run(pytester, *arguments, outcome={"passed": 1})
        assert "Network is disabled" in (repo.root / "reached").read_text(), result.stdout.str()


PEEK = """\
import pathlib, socket, pytest

@pytest.fixture(autouse=True)
def peek(block_network):
    pathlib.Path("own").unlink(missing_ok=True)
    with socket.socket(socket.AF_UNIX) as server, socket.socket(socket.AF_UNIX) as outside:
        server.bind("own")
        server.listen()
        outside.settimeout(0.2)
        try:
            outside.connect("own")
        except Exception as error:
            pathlib.Path("reached").write_text(str(error))
"""


@pytest.mark.slow
def test_the_snapshot_is_what_sluiceway_shows_without_seconds(pytester: pytest.Pytester, repo: Repo) -> None:
    record(pytester, "rewrite", passed=1)
    assert json.loads(snapshot(repo).read_text()) == {
        "format": 2,
        "steps": [{"step": "check_version", "stacks": [{"stack": "app", "reason": None}]}],
    }
    assert wording(repo).read_text() == "=== step check_version: stack app\n"


@pytest.mark.usefixtures("recorded")
def test_outdated_snapshot_fails_until_it_is_updated(pytester: pytest.Pytester, repo: Repo) -> None:
    snapshot(repo).write_text("[]\n")
    run(pytester, outcome={"failed": 1})
    result = run(pytester, "--record-mode=rewrite", "--cluster=none", outcome={"failed": 1})
    result.stdout.fnmatch_lines(
        ["_* version *_", "The scenario was recorded, but its snapshot *", "[-=]* summary *"], consecutive=True
    )
    assert snapshot(repo).read_text() == "[]\n"
    run(pytester, "--snapshot-update", outcome={"passed": 1})
    run(pytester, outcome={"passed": 1})


SUBSETS = [
    ["-k", VERSION],
    ["-k", "one"],
    ["scenarios/kubectl/one.yaml"],
    [f"scenarios/kubectl/one.yaml::{VERSION}"],
    ["scenarios", "--deselect", "scenarios/kubectl/two.yaml"],
    [],
]


@pytest.mark.slow
def test_a_subset_never_deletes_other_snapshots(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.versions(VERSION, OTHER)
    repo.kubectl(OTHER)
    for name in ("one", "two"):
        repo.scenario(name, SCENARIO)
    record(pytester, "once", passed=6)
    snapshots = sorted(repo.root.rglob("snapshots/*/*.json"))
    assert len(snapshots) == 6
    # Without its recording a test does not get as far as its snapshot.
    repo.recording("one", OTHER).unlink()
    for subset in SUBSETS:
        run(pytester, "--snapshot-update", *subset)
        assert sorted(repo.root.rglob("snapshots/*/*.json")) == snapshots, subset


@pytest.mark.slow
def test_the_snapshot_of_a_scenario_that_is_gone_is_unused(pytester: pytest.Pytester, repo: Repo) -> None:
    gone = repo.scenario("gone", SCENARIO)
    record(pytester, "once", passed=2)
    gone.unlink()
    run(pytester).stdout.fnmatch_lines([f"*snapshots/gone/{VERSION}.json: there is no scenario kubectl/gone"])
    assert run(pytester, "--record-mode=once").ret == pytest.ExitCode.OK
    run(pytester, "--snapshot-update", outcome={"passed": 1})
    assert not list(snapshot(repo, name="gone").parent.glob("*"))
    assert snapshot(repo).exists()


@pytest.mark.slow
def test_tool_stderr_is_shown_with_a_failure(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.write("cache/sluiceway/assets/kubectl/v1.34.0/kubectl", KUBECTL)
    result = record(pytester, "rewrite", failed=1)
    result.stdout.fnmatch_lines(["*stderr of the tools*", "it said this"])


KUBECTL = """\
#!/bin/sh
echo it said this >&2
echo "open /home/someone/.kube: no" >&2
echo '{"clientVersion": {"gitVersion": "v1.34.0"}}'
"""


@pytest.mark.slow
def test_two_versions_are_recorded_concurrently(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.versions(VERSION, OTHER)
    waiting = "while [ ! -e {other} ]; do read -t 0.1 x < /dev/zero || :; done"
    for version, other in ((VERSION, OTHER), (OTHER, VERSION)):
        path = repo.kubectl(version)
        met = repo.root / f"met-{version}"
        body = path.read_text().replace("#!/bin/sh\n", "")
        wait = f'[ -z "$LC_ALL" ] || {{ : > {met}; {waiting.format(other=repo.root / f"met-{other}")}; }}\n'
        path.write_text("#!/bin/bash\n" + wait + body)
    record(pytester, "rewrite", passed=2)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "code"), [("pytest -p recorder --record-mode=rewrite", 2), ("recorder record", 130)]
)
def test_an_interruption_ends_the_tools_at_once_and_saves_nothing(repo: Repo, command: str, code: int) -> None:
    started = repo.root / "started"
    path = repo.kubectl()
    hang = f'[ -z "$LC_ALL" ] || {{ echo $$ > {started}; exec /bin/sleep 60; }}\n'
    path.write_text("#!/bin/sh\n" + hang + path.read_text().replace("#!/bin/sh\n", ""))
    argv = [sys.executable, "-m", *command.split()]
    with subprocess.Popen(
        argv, cwd=repo.root, env=environment(repo), stdout=subprocess.DEVNULL, process_group=0
    ) as recording:
        deadline = time.monotonic() + 30
        while not started.exists() or not started.read_text():
            assert time.monotonic() < deadline
            time.sleep(0.05)
        os.killpg(recording.pid, signal.SIGINT)
        assert recording.wait(30) == code
    with pytest.raises(ProcessLookupError):
        os.kill(int(started.read_text()), 0)
    assert not (repo.root / "recordings").exists()


def environment(repo: Repo) -> dict[str, str]:
    """Return what a pytest of its own needs to find the plugin and the kubectls of ``repo``."""
    kept = {name: os.environ[name] for name in os.environ if name in ("PATH", "HOME") or name.startswith("PYTEST_")}
    kept["PYTEST_ADDOPTS"] = "--assert=plain"  # in a fresh clone, rewriting the recorder's modules takes a second
    return {**kept, "XDG_CACHE_HOME": str(repo.cache), "PYTHONPATH": os.pathsep.join(sys.path)}


@pytest.mark.usefixtures("recorded")
@pytest.mark.slow
def test_replay_needs_no_tool_and_no_cluster(repo: Repo) -> None:
    (repo.cache / "sluiceway/assets/kubectl/v1.34.0/kubectl").unlink()
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "-p", "recorder", "-q", "--block-network", "-p", "no:cacheprovider"],
        cwd=repo.root,
        env={**environment(repo), "PATH": "", "XDG_CACHE_HOME": ""},
        capture_output=True,
        text=True,
        check=False,
    )
    assert (done.returncode, done.stdout.splitlines()[-1].split(" in ")[0]) == (0, "1 passed"), done.stdout


@pytest.mark.parametrize(
    ("blocked", "package"), [("pytest_recording.plugin", "pytest-recording"), ("syrupy", "syrupy")]
)
def test_missing_plugin_is_reported_with_what_to_install(
    pytester: pytest.Pytester,
    repo: Repo,  # noqa: ARG001
    monkeypatch: pytest.MonkeyPatch,
    blocked: str,
    package: str,
) -> None:
    monkeypatch.setenv("PYTEST_PLUGINS", os.environ["PYTEST_PLUGINS"].replace(blocked, "").strip(","))
    result = run(pytester)
    assert result.ret == pytest.ExitCode.USAGE_ERROR
    result.stderr.fnmatch_lines([f"*the recorder plugin needs {package}: pip install 'sluiceway?recorder?'*"])


@pytest.mark.slow
def test_a_conftest_may_load_the_plugin_too(pytester: pytest.Pytester, repo: Repo) -> None:
    repo.write("conftest.py", 'pytest_plugins = ["recorder.plugin"]\n')
    result = pytester.runpytest_inprocess("--collect-only", "-q")
    result.stdout.fnmatch_lines([f"scenarios/kubectl/version.yaml::{VERSION}"])


def test_importing_the_package_loads_nothing() -> None:
    code = "import sys, recorder; print([m for m in ('pytest', 'yaml', 'recorder.plugin') if m in sys.modules])"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)
    assert done.stdout.strip() == "[]"


@pytest.mark.slow
def test_a_recording_says_what_made_it(pytester: pytest.Pytester, repo: Repo) -> None:
    record(pytester, "once", passed=1)
    document = yaml.safe_load(repo.recording().read_text())
    assert (document["cluster"], document["versions"], document["repository"]) == (
        "none",
        {"kubectl": VERSION},
        "octo-org/small",
    )
