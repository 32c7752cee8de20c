"""A few stories of the oracle on a cluster. Those of the other tools are in their directories."""

from pathlib import Path

import pytest

from tests.live.oracle import check_stories

pytestmark = pytest.mark.live

OUTCOMES = {
    "kubectl": {
        3: "deployed",  # A Job expires.
        7: "moved deployed",  # A colleague deploys the first stack. The second loses a claim.
        21: "moved",  # An autoscaler changes a number that the code changes too.
    },
    "helm": {
        9: "moved deployed",  # The first release is changed by hand. The second creates a missing object.
        18: "moved",  # A StatefulSet is scaled, and would lose a claim.
        38: "deployed",  # A Job expires, and a hook runs.
    },
}


@pytest.mark.parametrize("tool", OUTCOMES)
def test_only_what_was_approved_is_deployed(tool: str, tmp_path: Path) -> None:
    check_stories(tool, OUTCOMES[tool], tmp_path)
