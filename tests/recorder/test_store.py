from dataclasses import replace
from pathlib import Path

import pytest

from recorder import store
from sluiceway.recordings import Replay, load_recording
from tests.recorder.test_writing import sample


@pytest.fixture
def saved(tmp_path):
    recording = sample(path=tmp_path / "tool/v1.0.0/update-1.2.yaml")
    store.save(recording)
    return recording


def test_a_recording_is_read_back_with_or_without_its_suffix(saved):
    assert load_recording(saved.path) == load_recording(saved.path.with_suffix("")) == saved


def test_another_recording_replaces_it_and_leaves_nothing_beside_it(saved):
    store.save(sample(b"other", saved.path))
    assert load_recording(saved.path) == sample(b"other")
    assert list(saved.path.parent.iterdir()) == [saved.path]


def test_the_same_steps_from_another_cluster_leave_the_file_as_it_is(saved):
    store.save(replace(saved, cluster="kind", versions={**saved.versions, "server": "v1.34.11"}))
    assert load_recording(saved.path) == saved


def test_server_version_in_output_is_ignored(saved):
    def on(server, printed):
        return replace(sample(printed, saved.path), versions={"server": server})

    store.save(on("v1.34.4", b"served: v1.34.4 apps/v1"))
    assert store.matches_saved(on("v1.34.11", b"served: v1.34.11 apps/v1"))
    assert not store.matches_saved(on("v1.34.11", b"served: v1.34.11 apps/v2"))


def test_an_edited_file_is_replaced(saved):
    saved.path.write_text(saved.path.read_text().replace("exit: 1", "exit: 2"))
    store.save(saved)
    assert load_recording(saved.path) == saved


def test_failed_write_keeps_the_old_recording(saved, monkeypatch):
    def full(path, _data):
        path.write_text("half")
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(Path, "write_bytes", full)
    with pytest.raises(OSError, match="No space left"):
        store.save(sample(b"other", saved.path))
    assert load_recording(saved.path) == saved
    assert list(saved.path.parent.iterdir()) == [saved.path]


@pytest.mark.parametrize("suffix", ["", ".yaml"])
def test_a_replay_has_the_files_of_its_step_until_it_is_closed(saved, suffix):
    replay = Replay.open(f"{saved.path.with_suffix(suffix)}:deploy")
    assert {file.name: file.read_bytes() for file in replay.root.iterdir()} == {"a": b"1\n"}
    replay.close()
    assert not replay.root.parent.exists()
