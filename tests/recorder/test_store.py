from dataclasses import replace
from pathlib import Path

import pytest

from recorder import store
from sluiceway.recordings import Replay, load_recording
from tests.recorder.test_writing import sample


@pytest.fixture
def kept(tmp_path):
    recording = sample(path=tmp_path / "tool/v1.0.0/update-1.2.yaml")
    store.save(recording)
    return recording


def test_a_recording_is_read_back_with_or_without_its_suffix(kept):
    assert load_recording(kept.path) == load_recording(kept.path.with_suffix("")) == kept


def test_another_recording_replaces_it_and_leaves_nothing_beside_it(kept):
    store.save(sample(b"other", kept.path))
    assert load_recording(kept.path) == sample(b"other")
    assert list(kept.path.parent.iterdir()) == [kept.path]


def test_the_same_steps_from_another_cluster_leave_the_file_as_it_is(kept):
    store.save(replace(kept, cluster="kind", versions={**kept.versions, "server": "v1.34.11"}))
    assert load_recording(kept.path) == kept


def test_the_servers_version_is_not_compared_where_a_tool_prints_it(kept):
    def on(server, printed):
        return replace(sample(printed, kept.path), versions={"server": server})

    store.save(on("v1.34.4", b"served: v1.34.4 apps/v1"))
    assert store.matches_saved(on("v1.34.11", b"served: v1.34.11 apps/v1"))
    assert not store.matches_saved(on("v1.34.11", b"served: v1.34.11 apps/v2"))


def test_an_edited_file_is_replaced(kept):
    kept.path.write_text(kept.path.read_text().replace("exit: 1", "exit: 2"))
    store.save(kept)
    assert load_recording(kept.path) == kept


def test_what_can_not_be_written_whole_is_not_saved_at_all(kept, monkeypatch):
    def full(path, _data):
        path.write_text("half")
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(Path, "write_bytes", full)
    with pytest.raises(OSError, match="No space left"):
        store.save(sample(b"other", kept.path))
    assert load_recording(kept.path) == kept
    assert list(kept.path.parent.iterdir()) == [kept.path]


@pytest.mark.parametrize("suffix", ["", ".yaml"])
def test_a_replay_has_the_files_of_its_step_until_it_is_closed(kept, suffix):
    replay = Replay.open(f"{kept.path.with_suffix(suffix)}:deploy")
    assert {file.name: file.read_bytes() for file in replay.root.iterdir()} == {"a": b"1\n"}
    replay.close()
    assert not replay.root.parent.exists()
