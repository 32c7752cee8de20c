from pathlib import Path

import pytest

from sluiceway.git_checkout import default_branch, find_checkout_top


def make_checkout(top: Path, **files: str) -> Path:
    """Make a checkout with these files in ``.git``; two underscores mean a slash."""
    (top / ".git").mkdir(parents=True)
    for name, text in files.items():
        path = top / ".git" / name.replace("__", "/")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    return top


def test_top_is_the_directory_with_dot_git(tmp_path: Path) -> None:
    top = make_checkout(tmp_path / "repo")
    (top / "a" / "b").mkdir(parents=True)
    assert (find_checkout_top(top), find_checkout_top(top / "a" / "b")) == (top, top)


@pytest.mark.parametrize(
    ("files", "branch"),
    [
        ({"HEAD": "ref: refs/heads/trunk\n"}, "trunk"),
        ({"HEAD": "ref: refs/heads/trunk\n", "refs__heads__trunk": "0" * 40}, "trunk"),
        ({"HEAD": "ref: refs/heads/trunk\n", "packed-refs": f"# pack-refs\n{'0' * 40} refs/heads/trunk\n"}, "trunk"),
        ({"HEAD": "ref: refs/heads/a/b\n", "refs__heads__a__b": "0" * 40}, "a/b"),
        ({"HEAD": "ref: refs/heads/mine\n", "refs__heads__main": "0" * 40}, None),
        ({"HEAD": "ref: refs/heads/mine\n", "packed-refs": f"{'0' * 40} refs/heads/main\n"}, None),
        (
            {"HEAD": "ref: refs/heads/mine\n", "refs__remotes__origin__HEAD": "ref: refs/remotes/origin/trunk\n"},
            "trunk",
        ),
        ({"HEAD": f"{'0' * 40}\n"}, None),
        ({"HEAD": "ref: refs/heads/.invalid\n"}, None),
        ({}, None),
    ],
)
def test_the_default_branch(tmp_path: Path, files: dict[str, str], branch: str | None) -> None:
    assert default_branch(make_checkout(tmp_path, **files)) == branch


def test_linked_worktree_uses_the_refs_of_its_repository(tmp_path: Path) -> None:
    repo = make_checkout(tmp_path / "repo", HEAD="ref: refs/heads/trunk\n", refs__heads__trunk="0" * 40)
    git_directory = repo / ".git" / "worktrees" / "beside"
    git_directory.mkdir(parents=True)
    (git_directory / "HEAD").write_text("ref: refs/heads/mine\n")
    (git_directory / "commondir").write_text("../..\n")
    (tmp_path / "beside").mkdir()
    (tmp_path / "beside" / ".git").write_text(f"gitdir: {git_directory}\n")
    assert find_checkout_top(tmp_path / "beside") == tmp_path / "beside"
    assert default_branch(tmp_path / "beside") is None
    (repo / ".git" / "refs" / "remotes" / "origin").mkdir(parents=True)
    (repo / ".git" / "refs" / "remotes" / "origin" / "HEAD").write_text("ref: refs/remotes/origin/trunk\n")
    assert default_branch(tmp_path / "beside") == "trunk"


def test_no_default_branch_outside_a_checkout(tmp_path: Path) -> None:
    assert default_branch(tmp_path) is None
    (tmp_path / ".git").write_bytes(b"\xff")
    assert default_branch(tmp_path) is None
