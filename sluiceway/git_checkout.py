"""Reads facts about a git checkout from its files, without starting git."""

import os
import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

_BRANCH = re.compile(r"ref: refs/heads/(\S+)\s*\Z")
_ORIGIN = re.compile(r"ref: refs/remotes/origin/(\S+)\s*\Z")
_PACKED = re.compile(r"^[0-9a-f]+ refs/heads/(\S+)$", re.MULTILINE)
_SPARSE = re.compile(r"^[ \t]*sparseCheckout\b[ \t=]*(\w*)", re.MULTILINE | re.IGNORECASE)
_SUBMODULE = re.compile(r"^[ \t]*path[ \t]*=(.+)", re.MULTILINE)
_ORIGIN_URL = re.compile(
    r'^\[remote "origin"\][^\[]*?^[ \t]*+url[ \t]*=[ \t"]*([^\s"]+)', re.MULTILINE
)
_HOSTED = re.compile(r"(?:(?:https?|ssh|git)://[^/]+/|[^/:]{2,}:)(\w[\w./-]*)", re.ASCII)
"""The path behind a host. It holds no ``@``, so no part of a user or a password can be taken for it."""
_INVALID = ".invalid"
"""What HEAD names where git keeps its refs in another way than in files."""


def find_checkout_top(root: Path) -> Path | None:
    """Return the top of the checkout that holds ``root``, or None outside of one."""
    with suppress(OSError):
        here = root.resolve()
        return next((place for place in (here, *here.parents) if (place / ".git").exists()), None)
    return None


def find_workspace_checkout(root: Path, workspace: Path) -> Path:
    """Return the top of a job's checkout: its ``workspace``, or the directory that ``path`` of actions/checkout names.

    Of nested checkouts that hold ``root`` it is the outer one: the others are submodules.
    """
    here, workspace = Path(os.path.realpath(root)), Path(os.path.realpath(workspace))
    places = (place for place in reversed((here, *here.parents)) if place.is_relative_to(workspace))
    return next((place for place in places if os.path.lexists(place / ".git")), workspace)


def default_branch(top: Path) -> str | None:
    """Return the default branch as the checkout knows it, or None where that can't be told.

    That is the one of ``origin``, as it was when it was cloned; of a repo that was never pushed, its only branch.
    """
    with suppress(OSError, ValueError):
        private = _private(top / ".git")
        shared = _shared(private)
        remotes = shared / "refs" / "remotes"
        if told := _ORIGIN.match(_text(remotes / "origin" / "HEAD")):
            return told[1]
        current = _BRANCH.match(_text(private / "HEAD"))
        if current and current[1] != _INVALID and set(_branches(shared)) <= {current[1]}:
            return current[1]
    return None


def origin_name(top: Path) -> str:
    """Return the path in the address of the remote ``origin``, such as ``owner/name``; empty where there is none."""
    with suppress(OSError, ValueError):
        url = _ORIGIN_URL.search(_text(_shared(_private(top / ".git")) / "config"))
        if url and (hosted := _HOSTED.fullmatch(url[1])):
            return hosted[1].rstrip("/").removesuffix(".git")
    return ""


def is_sparse(path: Path) -> bool:
    """Tell whether ``path`` lies in a checkout that holds only some of its commit's files."""
    top = find_checkout_top(path)
    if top is None:
        return False
    private = _private(top / ".git")
    values = _SPARSE.findall(
        f"{_text(_shared(private) / 'config')}\n{_text(private / 'config.worktree')}"
    )
    return bool(values) and values[-1].lower() not in {"false", "no", "off", "0"}


def lacks_submodule(path: Path) -> bool:
    """Tell whether a submodule that is not checked out stands at ``path``, above it or below it."""
    here = path.resolve()
    modules = (
        place / name.strip().strip('"')
        for place in here.parents
        for name in _SUBMODULE.findall(_text(place / ".gitmodules"))
    )
    return any(
        (here.is_relative_to(one) or one.is_relative_to(here)) and not any(one.glob("*"))
        for one in modules
    )


def _private(git: Path) -> Path:
    """Return the directory of this work tree: what ``.git`` is, or what it names where it is a file."""
    if git.is_dir():
        return git
    named = _text(git).partition("gitdir:")[2].strip()
    return git.parent / named


def _shared(private: Path) -> Path:
    common = private / "commondir"
    return private / _text(common).strip() if common.exists() else private


def _branches(shared: Path) -> Iterator[str]:
    heads = shared / "refs" / "heads"
    yield from (path.relative_to(heads).as_posix() for path in heads.rglob("*") if path.is_file())
    yield from _PACKED.findall(_text(shared / "packed-refs"))


def _text(path: Path) -> str:
    return path.read_text(encoding="utf-8", errors="replace") if path.is_file() else ""
