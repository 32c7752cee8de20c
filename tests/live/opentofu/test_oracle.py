"""A few stories of the oracle with root modules, and that it notices a deploy which ignores its approval."""

from pathlib import Path

import pytest

from benchmarks.oracle.product import Product
from tests.live.opentofu.repo import need
from tests.live.oracle import check_stories, play_stories

pytestmark = pytest.mark.live

OUTCOMES = {
    "opentofu": {
        3: "moved",  # A colleague has deployed another policy.
        17: "deployed deployed",  # A policy comes back shuffled.
        18: "deployed",  # An autoscaler goes on, and a provisioner runs.
        57: "moved",  # A script that runs as a module is edited.
    },
    "terraform": {1: "moved"},
}


class CarelessProduct(Product):
    """Deploys a fresh preview in place of the approved one."""

    def run(self, arguments, checkout, environment, report):
        if arguments[0] == "deploy":
            fresh_report = report.with_name("fresh.json")
            super().run(["preview", "stacks/app"], checkout, environment, fresh_report)
            arguments = ["deploy", f"--approved={fresh_report}"]
        return super().run(arguments, checkout, environment, report)


@pytest.mark.parametrize("tool", OUTCOMES)
def test_only_what_was_approved_is_deployed(tool: str, tmp_path: Path) -> None:
    need(tool)

    check_stories(tool, OUTCOMES[tool], tmp_path)


def test_the_oracle_notices_a_deploy_that_ignores_its_approval(tmp_path: Path) -> None:
    need("opentofu")
    expected_kinds = {11: {"not on the row"}, 13: {"other new value"}, 15: {"other old value"}, 57: {"other script"}}

    stories = play_stories("opentofu", expected_kinds, tmp_path, CarelessProduct)

    kinds = {seed: {violation.kind for violation in story.violations} for seed, story in stories.items()}
    assert kinds == expected_kinds
