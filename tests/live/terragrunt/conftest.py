"""For each test a copy of the example. A test that names no ``tool`` gets OpenTofu."""

from pathlib import Path

import pytest

from tests.live.opentofu.repo import NoCluster
from tests.live.terragrunt.repo import UnitsRepo


@pytest.fixture
def tool() -> str:
    return "opentofu"


@pytest.fixture
def repo(tool: str, tmp_path: Path) -> UnitsRepo:
    (tmp_path / "home").mkdir()
    return UnitsRepo(NoCluster(), None, Path(), tmp_path / "repo", "", tmp_path / "home", tool=tool)
