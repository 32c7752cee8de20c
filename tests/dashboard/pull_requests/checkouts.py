"""A checkout as GitHub makes one for a pull request, and the event that comes with it."""

import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

from tests.dashboard.github.standin import GitHubServer

_PLAIN = {"PATH": "/usr/bin:/bin:/usr/local/bin", "GIT_CONFIG_GLOBAL": "/dev/null", "GIT_CONFIG_NOSYSTEM": "1"}


def git(top: Path, *words: str) -> str:
    """Run git, whatever the person has configured."""
    who = ("-c", "user.name=Ada", "-c", "user.email=ada@example.invalid", "-c", "maintenance.auto=false")
    done = subprocess.run(["git", *who, *words], cwd=top, env=_PLAIN, capture_output=True, text=True, check=True)  # noqa: S607 - on PATH
    return done.stdout.strip()


def merge_of(top: Path, change: Callable[[], object]) -> str:
    """Commit the files as the default branch, make ``change`` on a branch, and check out the merge; return the head."""
    if not (top / ".git").exists():
        git(top, "init", "--quiet", "--template=", "--initial-branch=main")
    git(top, "add", "--all")
    base = git(top, "commit-tree", "-m", "base", git(top, "write-tree"))
    change()
    git(top, "add", "--all")
    tree = git(top, "write-tree")
    head = git(top, "commit-tree", "-m", "head", "-p", base, tree)
    git(top, "update-ref", "--no-deref", "HEAD", git(top, "commit-tree", "-m", "merge", "-p", base, "-p", head, tree))
    return head


def pushed(server: GitHubServer, head: str) -> dict[str, Any]:
    """Move the branch of the pull request to ``head``, and return the event. The first push opens it."""
    state = server.state
    issue = next((one for one in state.issues if one.is_pull_request), None)
    issue = issue or state.open_pull_request(state.account("ada"), "topic")
    state.branches[issue.head] = head
    repo = {"full_name": state.name}
    sides = {"head": {"sha": head, "repo": repo}, "base": {"sha": "0" * 40, "ref": issue.base, "repo": repo}}
    return {"pull_request": {"number": issue.number, "user": {"login": "ada"}, **sides}}
