"""The example of an adapter from another package: found by its entry point, replayed, and recorded by our recorder."""

import os
import re
import shutil
import subprocess
import sys
import tomllib
from pathlib import Path
from typing import Any

import pytest

from tests.live.reader import Reader
from tests.pages import BY_ADAPTER_TEST, blocks

ROOT = Path(__file__).parents[1]
EXAMPLE = ROOT / "examples" / "adapter"
METADATA = tomllib.loads((EXAMPLE / "pyproject.toml").read_text(encoding="utf-8"))


def register(project: dict[str, Any], site: Path) -> None:
    """Write the entry points of a package as pip would."""
    name, version = project["name"], project["version"]
    information = site / f"{name.replace('-', '_')}-{version}.dist-info"
    information.mkdir(parents=True)
    (information / "METADATA").write_text(f"Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n")
    groups = {"console_scripts": project.get("scripts", {}), **project["entry-points"]}
    lines = (
        f"[{group}]\n" + "".join(f"{key} = {value}\n" for key, value in of.items()) for group, of in groups.items()
    )
    (information / "entry_points.txt").write_text("\n".join(lines))


@pytest.fixture
def installed(tmp_path: Path, few_plugins) -> dict[str, str]:  # noqa: ARG001
    """Give the environment of a machine where the example's package is installed: what pip writes, by hand."""
    project = METADATA["project"]
    register(project, tmp_path / "site")
    program = tmp_path / "bin" / "filesync"
    program.parent.mkdir()
    module, _, function = project["scripts"]["filesync"].partition(":")
    program.write_text(
        f"#!{sys.executable} -S\nimport sys\nsys.path.insert(0, {str(EXAMPLE)!r})\n"
        f"from {module} import {function}\n{function}()\n"
    )
    program.chmod(0o755)
    (tmp_path / "tmp").mkdir()
    return {
        "HOME": str(tmp_path),
        "PATH": f"{program.parent}{os.pathsep}{os.environ['PATH']}",
        **{name: value for name, value in os.environ.items() if name.startswith("PYTEST_")},
        "PYTHONPATH": os.pathsep.join(map(str, [ROOT, EXAMPLE, tmp_path / "site"])),
        "TMPDIR": str(tmp_path / "tmp"),
    }


def run(environment: dict[str, str], directory: Path, *words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, "-m", *words],
        cwd=directory,
        env=environment,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )


def files(directory: Path) -> dict[str, bytes]:
    return {
        path.relative_to(directory).as_posix(): path.read_bytes() for path in directory.rglob("*") if path.is_file()
    }


@pytest.mark.slow
def test_example_scenarios_replay_without_the_tool(installed: dict[str, str]) -> None:
    environment = {**installed, "PATH": "/nowhere"}
    done = run(environment, EXAMPLE, "pytest", "-q", "-p", "no:cacheprovider")

    assert done.returncode == 0, done.stdout
    assert "2 passed" in done.stdout


@pytest.mark.slow
def test_example_snapshots_of_format_1_still_pass(installed: dict[str, str], tmp_path: Path) -> None:
    copy = tmp_path / "copy"
    shutil.copytree(EXAMPLE, copy, ignore=shutil.ignore_patterns("__pycache__", "snapshots"))
    shutil.copytree(ROOT / "tests/recorder/format_1_snapshots/filesync", copy / "scenarios/filesync/snapshots")
    done = run(installed, copy, "pytest", "-q", "-p", "no:cacheprovider")

    assert done.returncode == 0, done.stdout
    assert "2 snapshots passed" in done.stdout


@pytest.mark.slow
def test_recording_it_anew_gives_the_same_bytes(installed: dict[str, str], tmp_path: Path) -> None:
    copy = tmp_path / "copy"
    shutil.copytree(EXAMPLE, copy, ignore=shutil.ignore_patterns("__pycache__", "recordings", "snapshots"))
    mode = ("--record-mode=rewrite", "--snapshot-update")
    done = run(installed, copy, "pytest", "-q", "-p", "no:cacheprovider", *mode)

    assert done.returncode == 0, done.stdout
    assert files(copy / "scenarios") == files(EXAMPLE / "scenarios")
    # The example's recordings are pinned: they are older than the line with the scenario's digest.
    recorded = files(copy / "recordings/filesync")
    without_digest = {name: re.sub(rb"(?m)^scenario_digest: .*\n", b"", data) for name, data in recorded.items()}
    assert without_digest == files(EXAMPLE / "recordings/filesync")


@pytest.mark.slow
def test_a_deploy_with_the_real_tool(installed: dict[str, str], tmp_path: Path) -> None:
    site = tmp_path / "site-repo"
    shutil.copytree(EXAMPLE / "examples" / "pages", site)
    previewed = run(installed, site, "sluiceway", "preview", "www")
    command = previewed.stdout.rstrip().rpartition("\n")[2].split()
    assert command[:4] == ["sluiceway", "deploy", "www", "--hash"], previewed.stderr

    (tmp_path / "served").mkdir()
    (tmp_path / "served" / "late.html").write_text("someone else's")
    assert run(installed, site, *command).stdout.startswith("MOVED ")
    (tmp_path / "served" / "late.html").unlink()

    deployed = run(installed, site, *command)
    assert deployed.returncode == 0, deployed.stdout
    assert files(tmp_path / "served") == files(site / "www")


@pytest.mark.slow
def test_invalid_example_options_are_reported_like_those_of_built_in_adapters(
    installed: dict[str, str], tmp_path: Path
) -> None:
    (tmp_path / "repo" / "www").mkdir(parents=True)
    entry = "stacks:\n- path: www\n  tool: filesync\n  options: {traget: x}\n"
    (tmp_path / "repo" / "sluiceway.yaml").write_text(entry)
    told = run(installed, tmp_path / "repo", "sluiceway", "check").stdout

    assert "sluiceway.yaml:4: error: stacks[0].options.target: is required" in told
    assert "stacks[0].options.traget: unknown key; did you mean `target`?" in told
    assert "www holds no file: put some into it" in told


@pytest.mark.slow
def test_the_guide_records_a_tool_that_prints_ids_in_any_order(tmp_path: Path) -> None:
    repo = tmp_path / "repo"
    path = f"{Path(sys.executable).parent}:/usr/bin:/bin"
    reader = Reader(repo, {}, {"HOME": str(tmp_path), "PATH": path, "PYTHONPATH": f"{ROOT}:{repo}"})
    for block in blocks((ROOT / "docs/how-to/record-any-tool.md").read_text(encoding="utf-8")):
        if block.title:
            reader.write(block)
        if block.title == "pyproject.toml":
            register(tomllib.loads(block.text)["project"], repo)
        for command, shown in block.steps() if block.marker == BY_ADAPTER_TEST else ():
            printed = reader.run(command)
            assert re.fullmatch("(?s:.*)".join(map(re.escape, shown.split("…\n"))), printed), printed

    assert "1 passed" in reader.run("pytest -q")
