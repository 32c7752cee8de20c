"""Finds the workflow files of a checkout, and recognises those that run the dashboard."""

import re
import stat
from collections.abc import Iterator
from pathlib import Path

from sluiceway.config.file import MAX_FILE_BYTES
from sluiceway.repo_files import is_inside, read_first_bytes, real_path

DEFAULT_FILES = (".github/workflows/sluiceway.yml", ".github/workflows/sluiceway.yaml")
"""The names of the workflow that ``init`` writes. Such a file is checked whatever it contains."""

DASHBOARD_COMMANDS = (
    "auto",
    "scan",
    "resolve",
    "apply",
    "settle",
    "pr-preview",
    "pr-comment",
    "check-github",
)
"""Sluiceway's commands that are meant for GitHub's jobs."""

_ACTION_OR_COMMAND = re.compile(
    rf"/sluiceway@|\bsluiceway\s+(?:{'|'.join(DASHBOARD_COMMANDS)})\b".encode(), re.IGNORECASE
)
# The path in `uses: ./PATH`.
_LOCAL_ACTION = re.compile(rb"""uses["']?\s*:\s*["']?(\./[^\s"'#,}]*)""")
_RUNS_SLUICEWAY_MODULE = re.compile(rb"-m sluiceway(?![\w-])")


def read_workflow_files(checkout: Path) -> Iterator[tuple[str, bytes]]:
    """Yield the path, relative to the checkout, and the content of each workflow."""
    try:
        paths = sorted((checkout / ".github/workflows").iterdir())
    except OSError:
        return

    for path in paths:
        if path.suffix in (".yml", ".yaml"):
            content = _read_file(path)
            if content is not None:
                yield path.relative_to(checkout).as_posix(), content


def is_dashboard_workflow(checkout: Path, file: str, content: bytes) -> bool:
    """Return whether a workflow seems to run one of the dashboard's commands.

    The file is not parsed, so this also recognises a workflow that is not valid YAML.
    """
    if file in DEFAULT_FILES or _ACTION_OR_COMMAND.search(content):
        return True

    local_actions = {path.decode("utf-8", "replace") for path in _LOCAL_ACTION.findall(content)}
    return any(is_copy_of_action(checkout, action) for action in local_actions)


def is_copy_of_action(checkout: Path, action: str) -> bool:
    """Return whether the repo's own action at the path ``action`` is a copy of Sluiceway's."""
    if not is_inside(checkout / action, checkout):
        return False

    directory = real_path(checkout / action)
    for name in ("action.yml", "action.yaml"):
        content = _read_file(directory / name)
        if content and _RUNS_SLUICEWAY_MODULE.search(content):
            return True
    return False


def _read_file(path: Path) -> bytes | None:
    """Return the content of a regular file, or None for a link, a pipe or an unreadable file."""
    try:
        if not stat.S_ISREG(path.lstat().st_mode):
            return None
        # The extra byte lets the caller see that a file is too large.
        return read_first_bytes(path, MAX_FILE_BYTES + 1)
    except (OSError, ValueError):
        return None
