"""For each test a repo with a shelf of its own, once with each tool. No cluster is needed."""

from pathlib import Path

import pytest

from tests.live.opentofu.repo import LIVE, NoCluster, TofuRepo


@pytest.fixture(params=LIVE)
def repo(request: pytest.FixtureRequest, tmp_path: Path) -> TofuRepo:
    (tmp_path / "home").mkdir()
    return TofuRepo(NoCluster(), None, Path(), tmp_path / "repo", "", tmp_path / "home", tool=request.param)
