"""Creates a scenario's working copy of its example, and applies the steps that change files."""

import gzip
import io
import os
import shutil
import subprocess
import tarfile
from collections.abc import Iterable
from pathlib import Path

import yaml

from recorder.scenarios.model import Scenario
from recorder.scenarios.steps import Edit, FileStep, Pack, Remove, Write
from recorder.yaml_lines import ScenarioError
from sluiceway.repo_files import is_inside

CONFIG = "sluiceway.yaml"

_IGNORED_FILES = (
    # No tool reads the README, and editing it must not outdate a recording.
    "README.md",
    # Tools leave these behind when someone tries the example in place. Git ignores them too.
    "Chart.lock",
    "*.tgz",
    ".terraform*",
    "terraform.tfstate*",
)


def create(scenario: Scenario, root: Path) -> None:
    """Copy the example to ``root``, which must not exist, and write the scenario's stacks to it."""
    example = scenario.home / "examples" / scenario.example
    if not example.is_dir():
        location = scenario.location("example")
        raise ScenarioError(
            f"{location}: there is no example {scenario.example} in {example.parent}"
        )
    ignore = shutil.ignore_patterns(*_IGNORED_FILES)
    shutil.copytree(example, root, symlinks=True, ignore=ignore, copy_function=shutil.copy)

    if scenario.stacks:
        config = {"stacks": list(scenario.stacks)}
        config_text = yaml.safe_dump(config, sort_keys=False, allow_unicode=True)
        (root / CONFIG).write_text(config_text, "utf-8")

    if scenario.git:
        # A replay needs only this file to find the top of the checkout. Git's output is recorded.
        apply_step(Write(".git/HEAD", "ref: refs/heads/main\n"), root)


def track_files(root: Path) -> None:
    """Make ``root`` a git repository, and commit every file that is not ignored."""
    # Without HOME and the system's settings, git ignores this machine's excludes and hooks.
    environment = {"PATH": os.environ.get("PATH", os.defpath), "GIT_CONFIG_NOSYSTEM": "1"}
    author = ["-c", "user.name=recorder", "-c", "user.email=recorder@example.com"]
    commit = ["git", *author, "commit", "--allow-empty", "--message=step"]
    for argv in (["git", "init", "--template="], ["git", "add", "--all"], commit):
        try:
            subprocess.run(
                argv, cwd=root, env=environment, capture_output=True, check=True, timeout=60
            )
        except (OSError, subprocess.SubprocessError) as error:
            raise ScenarioError(f"the scenario needs git, which failed: {error}") from None


def check_out(source: Path, root: Path, state_globs: Iterable[str]) -> None:
    """Replace ``root`` with a fresh copy of ``source``, as a new job would find it.

    Of the files that earlier steps left in ``root``, only those that match ``state_globs`` survive.
    """
    old_root = root.rename(root.with_name("before"))
    shutil.copytree(source, root, symlinks=True)

    state_paths = {path for glob in state_globs for path in old_root.glob(glob)}

    # Sorting puts a directory before its files. A file that was moved out first would be deleted
    # when its directory is copied.
    for path in sorted(state_paths):
        target = root / path.relative_to(old_root)
        target.parent.mkdir(parents=True, exist_ok=True)
        if path.is_dir():
            shutil.rmtree(target, ignore_errors=True)
            shutil.copytree(path, target, symlinks=True)
        else:
            path.replace(target)
    shutil.rmtree(old_root)


def apply_step(step: FileStep, root: Path) -> None:
    """Apply ``step`` to the files in ``root``. Raise ``ScenarioError`` if that is not possible."""
    path = root / step.file

    # Removing a link changes only the directory that contains it, wherever the link leads.
    changed_path = path.parent if isinstance(step, Remove) else path
    if not is_inside(changed_path, root):
        raise ScenarioError(f"{step.file}: a symlink leads out of the example")

    match step:
        case Edit():
            _edit(step, path)
        case Write():
            _write_file(path, step.text.encode(), step_label=f"write {step.file}")
        case Remove():
            _remove(step, path)
            _remove_empty_directories(path.parent, root)
        case Pack():
            _pack(step, path, root)


def _edit(step: Edit, path: Path) -> None:
    if not path.is_file():
        raise ScenarioError(f"edit {step.file}: there is no such file")

    content = path.read_bytes()
    count = content.count(step.old.encode())
    if count != 1:
        raise ScenarioError(f"edit {step.file}: the text to replace occurs {count} times, not once")
    path.write_bytes(content.replace(step.old.encode(), step.new.encode()))


def _write_file(path: Path, content: bytes, *, step_label: str) -> None:
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
    except OSError as error:
        raise ScenarioError(f"{step_label}: the file can't be created ({error.strerror})") from None


def _remove(step: Remove, path: Path) -> None:
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    elif path.exists() or path.is_symlink():
        path.unlink()
    else:
        raise ScenarioError(f"remove {step.file}: there is no such file")


def _remove_empty_directories(directory: Path, root: Path) -> None:
    """Remove ``directory`` and its parents while they are empty, as git does.

    A recording can't contain an empty directory, so a replay would not find it.
    """
    while directory != root and not any(directory.iterdir()):
        directory.rmdir()
        directory = directory.parent


def _pack(step: Pack, archive_path: Path, root: Path) -> None:
    directory = root / step.directory
    if not directory.is_dir() or not is_inside(directory, root):
        raise ScenarioError(f"pack {step.directory}: there is no such directory in the example")

    archive = _build_reproducible_archive(directory)
    apply_step(Remove(step.directory), root)
    _write_file(archive_path, archive, step_label=f"pack {step.directory}")


def _build_reproducible_archive(directory: Path) -> bytes:
    """Return a gzipped tar without timestamps or compression, which vary between machines."""
    files = sorted(path for path in directory.rglob("*") if path.is_file())

    tar_buffer = io.BytesIO()
    with tarfile.open(fileobj=tar_buffer, mode="w") as tar:
        for file in files:
            member = tarfile.TarInfo(file.relative_to(directory.parent).as_posix())
            member.size = file.stat().st_size
            tar.addfile(member, io.BytesIO(file.read_bytes()))

        # Keep the two empty blocks that end an archive, but not tarfile's padding to 10 KiB.
        tar_size = tar_buffer.tell() + 2 * tarfile.BLOCKSIZE

    gzip_buffer = io.BytesIO()
    with gzip.GzipFile(fileobj=gzip_buffer, mode="wb", compresslevel=0, mtime=0) as stream:
        stream.write(tar_buffer.getvalue()[:tar_size])
    return gzip_buffer.getvalue()
