"""Recording and replaying the files that a tool writes."""

import zipfile
from dataclasses import replace
from pathlib import Path

import pytest

from recorder.commands.review.hunks import find_hunks
from recorder.record.kept_files import read_kept_files
from recorder.writing import dump
from sluiceway.recordings import Invocation, PathPlaceholders, RecordedCommand, RecordedStep, Recording, RecordingError
from sluiceway.recordings.reading import parse_recording
from sluiceway.recordings.written_files import restore

FILES = {"<plan>!state": b"{}", "<root>/app/cache/": b"", "<root>/app/lock.json": b"\xff\n"}


def make_placeholders(directory: Path) -> PathPlaceholders:
    (directory / "root").mkdir()
    return PathPlaceholders(directory / "root", directory / "private", {"<plan>": str(directory / "plan")})


def make_recording(files: dict[str, bytes]) -> Recording:
    command = RecordedCommand(Invocation(("tool", "init"), "<root>"), written_files=files)
    step = RecordedStep("preview", "preview", (command,))
    return Recording(Path("a.yaml"), "a", "text", "org/repo", "none", {"tool": "v1"}, (step,))


def test_restored_files_are_read_as_they_were_kept(tmp_path: Path) -> None:
    placeholders = make_placeholders(tmp_path)
    for name, content in {**FILES, "<root>/app/other.txt": b"not kept"}.items():
        restore(name, content, placeholders)

    assert zipfile.is_zipfile(tmp_path / "plan")
    globs = ["<root>/*/*.json", "<root>/*/*/", "<plan>!state", "<plan>!absent", "<data>/*"]
    assert read_kept_files(globs, placeholders) == FILES


@pytest.mark.parametrize("name", ["<root>/../escaped", "<root>/link/escaped", "<root>//ESCAPED", "<data>/a", "escaped"])
def test_a_recording_writes_nothing_outside_its_placeholders(tmp_path: Path, name: str) -> None:
    placeholders = make_placeholders(tmp_path)
    (tmp_path / "root" / "link").symlink_to(tmp_path)
    with pytest.raises(RecordingError):
        restore(name.replace("/ESCAPED", str(tmp_path / "escaped")), b"text", placeholders)
    assert not (tmp_path / "escaped").exists()


def test_the_digest_and_the_review_cover_written_files() -> None:
    recording = make_recording(FILES)
    text = dump(recording)
    assert parse_recording(text.encode(), recording.path) == recording
    with pytest.raises(RecordingError, match="was edited"):
        parse_recording(text.replace("lock.json", "other.json").encode(), recording.path)

    changed = replace(recording, steps=make_recording({**FILES, "<plan>!state": b"[]"}).steps)
    assert [hunk.kind for hunk in find_hunks(recording, changed)] == ["written files"]
