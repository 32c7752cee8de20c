"""Fixtures of the recorder's tests."""

from pathlib import Path

import pytest

from tests.recorder.programs import Machine


@pytest.fixture
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Machine:
    """An isolated PATH, cache and temporary directory, without the developer's tool settings."""
    isolated = Machine(tmp_path / "machine")
    isolated.set_up()
    for name in ("KUBEBUILDER_ASSETS", "HELM_PLUGINS"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("KUBECONFIG", "/of/the/person")
    for name, value in isolated.environment.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setattr("tempfile.tempdir", str(isolated.temporary))
    return isolated
