import subprocess
import tarfile
from pathlib import Path

import pytest
import yaml

from recorder.scenarios import workdir
from recorder.scenarios.model import Scenario, ScenarioError
from recorder.scenarios.steps import Edit, Pack, Remove, Write
from sluiceway.git_checkout import find_checkout_top
from sluiceway.recordings.reading import read_files
from tests.recorder.repo import CONFIG, MANIFEST, SCENARIO, Repo


@pytest.fixture
def root(tmp_path: Path) -> Path:
    path = tmp_path / "root"
    (path / "app").mkdir(parents=True)
    (path / "app/a.txt").write_bytes(b"one\r\ntwo\r\none more\n")
    return path


def started(tmp_path: Path, text: str = SCENARIO) -> Path:
    repo = Repo(tmp_path, tmp_path / "cache")
    repo.set_up()
    workdir.create(Scenario.load(repo.scenario("a", text)), tmp_path / "fresh")
    return tmp_path / "fresh"


def test_a_scenario_starts_from_a_copy_of_its_example_without_its_readme(tmp_path: Path) -> None:
    root = started(tmp_path)
    assert read_files(root) == {"app/settings.yaml": MANIFEST.encode(), "sluiceway.yaml": CONFIG.encode()}


def test_helm_build_output_is_not_copied(tmp_path: Path) -> None:
    repo = Repo(tmp_path, tmp_path / "cache")
    for built in ("charts/worker/Chart.lock", "charts/worker/charts/queue-1.0.0.tgz"):
        repo.write(f"examples/small/{built}", "built")
    assert started(tmp_path).is_dir()
    assert read_files(tmp_path / "fresh").keys() == {"app/settings.yaml", "sluiceway.yaml"}


def test_a_scenarios_stacks_replace_the_examples(tmp_path: Path) -> None:
    text = f"{SCENARIO}stacks:\n  - path: app\n    tool: kubectl\n    options: {{prune: true}}\n"
    config = yaml.safe_load((started(tmp_path, text) / "sluiceway.yaml").read_text())
    assert config == {"stacks": [{"path": "app", "tool": "kubectl", "options": {"prune": True}}]}


def test_missing_example_is_reported(tmp_path: Path) -> None:
    with pytest.raises(ScenarioError, match=r"a.yaml:2: there is no example absent in .*examples"):
        started(tmp_path, SCENARIO.replace("small", "absent", 1))


def test_an_edit_replaces_exactly_one_text_and_keeps_every_other_byte(root: Path) -> None:
    workdir.apply_step(Edit("app/a.txt", "two", "2"), root)
    assert (root / "app/a.txt").read_bytes() == b"one\r\n2\r\none more\n"


@pytest.mark.parametrize(("old", "times"), [("one", 2), ("three", 0)])
def test_an_edit_whose_text_does_not_occur_once_is_refused(root: Path, old: str, times: int) -> None:
    with pytest.raises(ScenarioError, match=f"edit app/a.txt: the text to replace occurs {times} times, not once"):
        workdir.apply_step(Edit("app/a.txt", old, "x"), root)
    assert (root / "app/a.txt").read_bytes() == b"one\r\ntwo\r\none more\n"


def test_edit_of_a_missing_file_is_refused(root: Path) -> None:
    with pytest.raises(ScenarioError, match=r"edit app/b.txt: there is no such file"):
        workdir.apply_step(Edit("app/b.txt", "a", "b"), root)


def test_a_write_makes_the_directories_it_needs_and_may_replace(root: Path) -> None:
    workdir.apply_step(Write("app/deep/er/b.txt", "b\n"), root)
    workdir.apply_step(Write("app/a.txt", "new"), root)
    assert read_files(root) == {"app/a.txt": b"new", "app/deep/er/b.txt": b"b\n"}


def test_a_removal_takes_a_file_a_directory_or_a_link(root: Path) -> None:
    (root / "link").symlink_to("app")
    workdir.apply_step(Remove("link"), root)
    assert (root / "app/a.txt").exists()
    workdir.apply_step(Remove("app"), root)
    assert list(root.iterdir()) == []


def test_removal_of_a_missing_file_is_refused(root: Path) -> None:
    with pytest.raises(ScenarioError, match=r"remove app/b.txt: there is no such file"):
        workdir.apply_step(Remove("app/b.txt"), root)


def test_a_state_file_inside_a_state_directory_is_kept(root: Path, tmp_path: Path) -> None:
    (tmp_path / "source").mkdir()
    workdir.check_out(tmp_path / "source", root, ["**/*.txt", "app"])
    assert list(read_files(root)) == ["app/a.txt"]


def test_a_git_scenario_tracks_all_files_that_are_not_ignored(tmp_path: Path) -> None:
    root = started(tmp_path, f"{SCENARIO}git: true\n")
    assert find_checkout_top(root) == root.resolve()
    (root / ".gitignore").write_text("/sluiceway.yaml\n")
    workdir.track_files(root)
    argv = ["git", "--git-dir=.git", "ls-files"]
    listed = subprocess.run(argv, cwd=root, capture_output=True, check=True)
    assert listed.stdout.split() == [b".gitignore", b"app/settings.yaml"]


def test_a_git_scenario_says_that_git_is_missing(root: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", str(root))
    with pytest.raises(ScenarioError, match="needs git"):
        workdir.track_files(root)


def test_pack_moves_a_directory_into_an_archive_without_times(root: Path) -> None:
    workdir.apply_step(Pack("app", "charts/app.tgz"), root)
    assert read_files(root).keys() == {"charts/app.tgz"}
    with tarfile.open(root / "charts/app.tgz", "r:gz") as archive:
        (member,) = archive
        assert (member.name, member.mtime) == ("app/a.txt", 0)
        assert archive.extractfile(member).read() == b"one\r\ntwo\r\none more\n"


def test_pack_refuses_a_file(root: Path) -> None:
    with pytest.raises(ScenarioError, match=r"pack app/a.txt: there is no such directory"):
        workdir.apply_step(Pack("app/a.txt", "app.tgz"), root)
