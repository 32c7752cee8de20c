import os
import threading
from pathlib import Path

import pytest

from sluiceway.repo_files import (
    FileTooLarge,
    is_inside,
    read_file,
    read_first_bytes,
    read_regular_file,
    relative_to_root,
    with_real_parent,
)


@pytest.fixture
def root(tmp_path):
    root = tmp_path / "repo"
    (root / "app").mkdir(parents=True)
    (root / "app" / "file").write_bytes(b"12345")
    (root / "to-app").symlink_to("app")
    (root / "to-parent").symlink_to("..")
    (root / "loop").symlink_to("loop")
    os.mkfifo(root / "pipe")
    return root


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        (".", "."),
        ("app/file", "app/file"),
        ("to-app/file", "app/file"),
        ("missing/file", "missing/file"),
        ("loop", "loop"),
        ("x" * 300, "x" * 300),
        ("to-parent/repo/app", "app"),
        ("to-parent", None),
        ("../repo-2", None),
        ("/etc", None),
    ],
)
def test_relative_to_root_resolves_symlinks(root, name, expected):
    assert relative_to_root(root / name, root) == expected
    assert is_inside(root / name, root) == (expected is not None)


def test_root_may_be_a_symlink_or_the_top_of_the_file_system(root):
    assert relative_to_root(root / "app/file", root / "to-app") == "file"
    assert is_inside(root, Path("/"))


def test_with_real_parent_keeps_the_last_symlink(root):
    assert with_real_parent(root / "to-parent/repo/to-app") == root.resolve() / "to-app"


def test_limits_are_inclusive(root):
    file = root / "app/file"
    assert read_first_bytes(file, 3) == b"123"
    assert read_file(file, 5) == read_regular_file(file, 5) == b"12345"
    assert read_regular_file(file, 4) is None
    with pytest.raises(FileTooLarge):
        read_file(file, 4)


@pytest.mark.parametrize("name", ["app", "pipe", "loop", "missing", "x" * 300, "a\0b"])
def test_read_regular_file_returns_none_for_anything_else(root, name):
    assert read_regular_file(root / name, 100) is None


def test_read_file_limits_a_pipe(root):
    writer = threading.Thread(target=(root / "pipe").write_bytes, args=[b"12345"], daemon=True)
    writer.start()
    with pytest.raises(FileTooLarge):
        read_file(root / "pipe", 4)
    writer.join(5)
