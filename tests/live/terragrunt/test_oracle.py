"""A few stories of the oracle with Terragrunt units."""

from pathlib import Path

import pytest

from tests.live.opentofu.repo import need
from tests.live.oracle import check_stories

pytestmark = pytest.mark.live

OUTCOMES = {
    8: "moved",  # An autoscaler changes a number that the code changes too.
    25: "deployed",  # Another stack gets a commit, and a hook runs.
}


def test_only_what_was_approved_is_deployed(tmp_path: Path) -> None:
    need("opentofu")

    check_stories("terragrunt", OUTCOMES, tmp_path)
