"""The files of a scenario: the example copied fresh, and the steps that change them."""

import gzip
import io
import os
import shutil
import subprocess
import tarfile
from collections.abc import Iterable
from pathlib import Path

import yaml

from recorder.scenarios.model import Edit, Pack, Remove, Scenario, ScenarioError, Write
from sluiceway.repo_files import is_inside

CONFIG = "sluiceway.yaml"

# The example's README is for its reader: no tool is shown it, and a new word in it must not age a recording. The others
# are what tools write, left by someone who tried the example where it stands; git ignores them too.
_LEFT_OUT = ("README.md", "Chart.lock", "*.tgz", ".terraform*", "terraform.tfstate*")


def create(scenario: Scenario, root: Path) -> None:
    """Copy the scenario's example to ``root``, which must not exist, and write its stacks to ``sluiceway.yaml``."""
    example = scenario.home / "examples" / scenario.example
    if not example.is_dir():
        raise ScenarioError(
            f"{scenario.where('example')}: there is no example {scenario.example} in {example.parent}"
        )
    shutil.copytree(example, root, symlinks=True, ignore=shutil.ignore_patterns(*_LEFT_OUT))
    if scenario.stacks:
        text = yaml.safe_dump(
            {"stacks": list(scenario.stacks)}, sort_keys=False, allow_unicode=True
        )
        (root / CONFIG).write_text(text, "utf-8")
    if scenario.git:
        # Enough for a replay to find the top of the checkout. What git prints is recorded.
        apply_step(Write(".git/HEAD", "ref: refs/heads/main\n"), root)


def track_files(root: Path) -> None:
    """Make ``root`` a git repository, and add all files to its index that no ``.gitignore`` names."""
    # Without HOME and the system's settings, git reads no ignore rules or hooks of this machine.
    environment = {"PATH": os.environ.get("PATH", os.defpath), "GIT_CONFIG_NOSYSTEM": "1"}
    for argv in (["git", "init", "--template="], ["git", "add", "--all"]):
        try:
            subprocess.run(
                argv, cwd=root, env=environment, capture_output=True, check=True, timeout=60
            )
        except (OSError, subprocess.SubprocessError) as error:
            raise ScenarioError(f"the scenario needs git, which failed: {error}") from None


def check_out(source: Path, root: Path, state_files: Iterable[str]) -> None:
    """Make ``root`` what a job finds: the files of ``source``, and of what a step left there only ``state_files``."""
    before = root.rename(root.with_name("before"))
    shutil.copytree(source, root, symlinks=True)
    # Directories before what they hold: a file that was moved out of one first would be lost with the copy.
    for path in sorted({path for glob in state_files for path in before.glob(glob)}):
        kept = root / path.relative_to(before)
        kept.parent.mkdir(parents=True, exist_ok=True)
        if path.is_dir():
            shutil.rmtree(kept, ignore_errors=True)
            shutil.copytree(path, kept, symlinks=True)
        else:
            path.replace(kept)
    shutil.rmtree(before)


def apply_step(step: Edit | Write | Remove | Pack, root: Path) -> None:
    """Do ``step`` to the files in ``root``; raise :class:`ScenarioError` when it can't be done as it says."""
    path = root / step.file
    changed = path.parent if isinstance(step, Remove) else path
    if not is_inside(changed, root):
        raise ScenarioError(f"{step.file}: a link leads out of the example")
    match step:
        case Edit():
            _edit(step, path)
        case Write():
            _write_bytes(f"write {step.file}", path, step.text.encode())
        case Remove():
            _remove(step, path)
            _drop_empty(path.parent, root)
        case Pack():
            _pack(step, path, root)


def _edit(step: Edit, path: Path) -> None:
    if not path.is_file():
        raise ScenarioError(f"edit {step.file}: there is no such file")
    text = path.read_bytes()
    found = text.count(step.old.encode())
    if found != 1:
        raise ScenarioError(f"edit {step.file}: the text to replace occurs {found} times, not once")
    path.write_bytes(text.replace(step.old.encode(), step.new.encode()))


def _write_bytes(action: str, path: Path, content: bytes) -> None:
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
    except OSError as error:
        raise ScenarioError(f"{action}: no file can be made there ({error.strerror})") from None


def _pack(step: Pack, path: Path, root: Path) -> None:
    """Write the same bytes on every machine: no times, and no compression, which varies."""
    directory, archive = root / step.directory, io.BytesIO()
    if not directory.is_dir() or not is_inside(directory, root):
        raise ScenarioError(f"pack {step.directory}: there is no such directory in the example")
    with tarfile.open(fileobj=archive, mode="w") as tar:
        for file in sorted(file for file in directory.rglob("*") if file.is_file()):
            member = tarfile.TarInfo(file.relative_to(directory.parent).as_posix())
            member.size = file.stat().st_size
            tar.addfile(member, io.BytesIO(file.read_bytes()))
        end = archive.tell() + 2 * tarfile.BLOCKSIZE  # without the padding to 10 KiB
    packed = io.BytesIO()
    with gzip.GzipFile(fileobj=packed, mode="wb", compresslevel=0, mtime=0) as stream:
        stream.write(archive.getvalue()[:end])
    apply_step(Remove(step.directory), root)
    _write_bytes(f"pack {step.directory}", path, packed.getvalue())


def _remove(step: Remove, path: Path) -> None:
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    elif path.exists() or path.is_symlink():
        path.unlink()
    else:
        raise ScenarioError(f"remove {step.file}: there is no such file")


def _drop_empty(directory: Path, root: Path) -> None:
    """Drop a directory with its last file, as Git does: a recording holds no empty one, so a replay finds none."""
    while directory != root and not any(directory.iterdir()):
        directory.rmdir()
        directory = directory.parent
