"""Which files count as a stack's code, with the real git."""

import os
import subprocess

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.input_files import digest_files, list_tracked_files, walk_files
from sluiceway.model.stacks import Stack
from sluiceway.processes import Outcome


class DirectRunner:
    def run(self, command):
        process = subprocess.run(command.argv, cwd=command.cwd, capture_output=True, check=False)
        return Outcome("exited", process.returncode, process.stdout)


def write(root, files):
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)


def git(root, *arguments):
    subprocess.run(["git", *arguments], cwd=root, check=True, capture_output=True)  # noqa: S607


@pytest.fixture
def place(tmp_path):
    write(tmp_path, {"app [1]/main.tf": "a", "app [1]/sub/ü.txt": "b", "shared/policy.json": "c", "other/x": "d"})
    return Workplace(Stack(id="app", path="app [1]", tool="opentofu"), tmp_path.resolve(), DirectRunner(), tmp_path)


def test_tracked_files_are_unknown_outside_a_checkout(place):
    assert list_tracked_files(place, [place.directory]) is None


def test_tracked_files_include_a_linked_directory_and_no_stray_file(place):
    (place.directory / "link").symlink_to("../shared")
    git(place.root, "init")
    git(place.root, "add", ".")
    write(place.root, {"app [1]/report.json": "{}"})
    names = {os.path.relpath(file, place.root) for file in list_tracked_files(place, [place.directory])}
    assert names == {"app [1]/main.tf", "app [1]/sub/ü.txt", "app [1]/link", "shared/policy.json"}


def test_a_walk_follows_links_and_survives_a_loop(place):
    (place.directory / "link").symlink_to("../shared")
    (place.directory / "sub" / "loop").symlink_to("..")
    names = [os.path.relpath(file, place.directory) for file in walk_files(place.directory)]
    assert names == ["main.tf", "link/policy.json", "sub/ü.txt"]


def test_the_digest_covers_names_and_contents_but_not_the_checkouts_path(tmp_path):
    checkouts = {"first": {"a": "1"}, "second": {"a": "1"}, "edited": {"a": "2"}, "renamed": {"b": "1"}}
    digests = {}
    for name, files in checkouts.items():
        write(tmp_path / name, files)
        digests[name] = digest_files(walk_files(tmp_path / name), tmp_path / name)
    assert digests["first"] == digests["second"]
    assert len(set(digests.values())) == 3
