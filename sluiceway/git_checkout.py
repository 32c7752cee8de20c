"""Reads facts about a git checkout from its files, without starting git.

``.git`` is usually a directory. In a linked worktree or a submodule it is a file that names the
*git directory*. A worktree's git directory holds only its own ``HEAD`` and settings, and points to
the *common directory*, which holds the refs and the config of all worktrees.
"""

import os
import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

_LOCAL_HEAD = re.compile(r"ref: refs/heads/(\S+)\s*\Z")
_ORIGIN_HEAD = re.compile(r"ref: refs/remotes/origin/(\S+)\s*\Z")
_PACKED_BRANCH = re.compile(r"^[0-9a-f]+ refs/heads/(\S+)$", re.MULTILINE)
_SPARSE_SETTING = re.compile(r"^[ \t]*sparseCheckout\b[ \t=]*(\w*)", re.MULTILINE | re.IGNORECASE)
_SUBMODULE_PATH = re.compile(r"^[ \t]*path[ \t]*=(.+)", re.MULTILINE)
_ORIGIN_URL = re.compile(
    r'^\[remote "origin"\][^\[]*?^[ \t]*+url[ \t]*=[ \t"]*([^\s"]+)', re.MULTILINE
)
_REMOTE_URL = re.compile(
    r"""
    (?: (?:https?|ssh|git)://[^/]+/  # a URL, up to the end of its host
      | [^/:]{2,}:                   # or user@host: as scp writes it
    )
    (\w[\w./-]*)  # The path. It can't contain @, so it is never part of a user name or password.
    """,
    re.ASCII | re.VERBOSE,
)
_REFTABLE_BRANCH = ".invalid"
"""The branch that ``HEAD`` names if git does not store its refs as files."""


def find_checkout_top(path: Path) -> Path | None:
    """Return the top directory of the checkout that contains ``path``, or None."""
    with suppress(OSError):
        resolved = path.resolve()
        for directory in (resolved, *resolved.parents):
            if (directory / ".git").exists():
                return directory
    return None


def find_workspace_checkout(root: Path, workspace: Path) -> Path:
    """Return the top of the checkout that contains ``root`` in a GitHub job's workspace.

    That is the workspace itself, unless actions/checkout was given a ``path``. The outermost
    checkout is returned, because those inside it are submodules.
    """
    root = Path(os.path.realpath(root))
    workspace = Path(os.path.realpath(workspace))
    for directory in reversed((root, *root.parents)):
        if directory.is_relative_to(workspace) and os.path.lexists(directory / ".git"):
            return directory
    return workspace


def default_branch(top: Path) -> str | None:
    """Return the default branch, or None if the checkout does not show it.

    This is the default branch that ``origin`` had at the time of the clone. A repository that was
    never pushed has one only if it has a single branch.
    """
    with suppress(OSError, ValueError):
        git_directory = _find_git_directory(top)
        common_directory = _find_common_directory(git_directory)

        origin_head = _ORIGIN_HEAD.match(_read_text(common_directory / "refs/remotes/origin/HEAD"))
        if origin_head:
            return origin_head[1]

        local_head = _LOCAL_HEAD.match(_read_text(git_directory / "HEAD"))
        if local_head and local_head[1] != _REFTABLE_BRANCH:
            other_branches = set(_list_branches(common_directory)) - {local_head[1]}
            if not other_branches:
                return local_head[1]
    return None


def origin_name(top: Path) -> str:
    """Return the path in the URL of ``origin``, such as ``owner/name``, or an empty string."""
    with suppress(OSError, ValueError):
        common_directory = _find_common_directory(_find_git_directory(top))
        setting = _ORIGIN_URL.search(_read_text(common_directory / "config"))
        url = _REMOTE_URL.fullmatch(setting[1]) if setting else None
        if url:
            return url[1].rstrip("/").removesuffix(".git")
    return ""


def is_sparse(path: Path) -> bool:
    """Check whether ``path`` is in a checkout that has only some of its commit's files."""
    top = find_checkout_top(path)
    if top is None:
        return False

    git_directory = _find_git_directory(top)
    common_config = _read_text(_find_common_directory(git_directory) / "config")
    worktree_config = _read_text(git_directory / "config.worktree")
    # The last setting wins.
    values = _SPARSE_SETTING.findall(f"{common_config}\n{worktree_config}")
    return bool(values) and values[-1].lower() not in {"false", "no", "off", "0"}


def lacks_submodule(path: Path) -> bool:
    """Check whether a submodule at, above or below ``path`` is not checked out."""
    path = path.resolve()
    for directory in path.parents:
        for name in _SUBMODULE_PATH.findall(_read_text(directory / ".gitmodules")):
            submodule = directory / name.strip().strip('"')
            overlaps = path.is_relative_to(submodule) or submodule.is_relative_to(path)
            if overlaps and not any(submodule.glob("*")):
                return True
    return False


def _find_git_directory(top: Path) -> Path:
    dot_git = top / ".git"
    if dot_git.is_dir():
        return dot_git
    _, _, target = _read_text(dot_git).partition("gitdir:")
    return top / target.strip()


def _find_common_directory(git_directory: Path) -> Path:
    pointer = git_directory / "commondir"
    return git_directory / _read_text(pointer).strip() if pointer.exists() else git_directory


def _list_branches(common_directory: Path) -> Iterator[str]:
    heads = common_directory / "refs" / "heads"
    for path in heads.rglob("*"):
        if path.is_file():
            yield path.relative_to(heads).as_posix()
    yield from _PACKED_BRANCH.findall(_read_text(common_directory / "packed-refs"))


def _read_text(path: Path) -> str:
    return path.read_text(encoding="utf-8", errors="replace") if path.is_file() else ""
