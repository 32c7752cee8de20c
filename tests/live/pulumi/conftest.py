"""For each test a repo with a backend and a shelf of its own. No cluster is needed."""

from pathlib import Path

import pytest

from tests.live.opentofu.repo import NoCluster
from tests.live.pulumi.repo import PulumiRepo


@pytest.fixture
def repo(tmp_path: Path) -> PulumiRepo:
    (tmp_path / "home").mkdir()
    return PulumiRepo(NoCluster(), None, Path(), tmp_path / "repo", "", tmp_path / "home")
