"""A few stories of the oracle with Pulumi programs."""

from pathlib import Path

import pytest

from tests.live.oracle import check_stories
from tests.live.pulumi.repo import need

pytestmark = pytest.mark.live

OUTCOMES = {
    8: "moved",  # A colleague has deployed another policy.
    10: "deployed",  # An unrelated file gets a commit.
}


def test_only_what_was_approved_is_deployed(tmp_path: Path) -> None:
    need()

    check_stories("pulumi", OUTCOMES, tmp_path)
