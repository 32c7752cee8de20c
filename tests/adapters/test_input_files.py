"""Walking and digesting a stack's files."""

import os

from sluiceway.adapters.input_files import digest_files, walk_files


def write(root, files):
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)


def test_a_walk_follows_links_and_survives_a_loop(tmp_path):
    write(tmp_path, {"app/main.tf": "a", "app/sub/ü.txt": "b", "shared/policy.json": "c", "other/x": "d"})
    (tmp_path / "app/link").symlink_to("../shared")
    (tmp_path / "app/sub/loop").symlink_to("..")
    names = [os.path.relpath(file, tmp_path / "app") for file in walk_files(tmp_path / "app")]
    assert names == ["main.tf", "link/policy.json", "sub/ü.txt"]


def test_the_digest_covers_names_and_contents_but_not_the_checkouts_path(tmp_path):
    checkouts = {"first": {"a": "1"}, "second": {"a": "1"}, "edited": {"a": "2"}, "renamed": {"b": "1"}}
    digests = {}
    for name, files in checkouts.items():
        write(tmp_path / name, files)
        digests[name] = digest_files(walk_files(tmp_path / name), tmp_path / name)
    assert digests["first"] == digests["second"]
    assert len(set(digests.values())) == 3
