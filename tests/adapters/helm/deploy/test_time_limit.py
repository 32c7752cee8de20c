"""How long helm may wait, by the option and the deploy's limit."""

from dataclasses import replace
from pathlib import Path

import pytest

from sluiceway.adapters.helm.deploy.time_limit import Undo, choose_step_timeout, find_timeout_problems
from sluiceway.adapters.helm.deploy.upgrade import deploy
from sluiceway.model.stacks import Stack
from tests.adapters.helm.deploy.test_upgrade import at, plan
from tests.adapters.helm.scripted_runner import OPTIONS


@pytest.mark.slow
@pytest.mark.parametrize(
    ("option", "limit", "undo", "seconds"),
    [
        (None, None, "rollback", None),
        (15, None, "rollback", 900),
        (3, 20, "rollback", 180),
        (10, 20, "rollback", 600),
        (15, 20, "rollback", 600),
        (None, 20, "rollback", 600),
        (None, 9, "rollback", 300),
        (None, 6, "rollback", 300),
        (None, 6, "uninstall", 300),
        (None, 3, "rollback", 150),
        (5, 6, "rollback", 225),
        (5, 3, "rollback", 120),
        (None, 10, "uninstall", 480),
        (None, 20, None, 1170),
        (None, 0.01, None, 1),
    ],
)
def test_step_timeout_follows_option_and_limit(
    option: int | None, limit: float | None, undo: Undo, seconds: int | None
) -> None:
    timeout = choose_step_timeout(option, limit, undo)
    assert timeout.seconds == seconds
    assert bool(timeout.note) == (seconds != (option and option * 60))


@pytest.mark.parametrize(
    ("limit", "options", "advised"),
    [(15, {}, 20), (10, {"rollback": False}, 11), (5, {"wait": False}, 11)],
)
def test_the_limit_that_a_warning_advises_is_enough(limit: int, options: dict[str, bool], advised: int) -> None:
    stack = Stack("web", path="web", tool="helm", options={**OPTIONS, "timeout": 10, **options}, deploy_timeout=limit)
    (warning,) = find_timeout_problems(stack)
    assert f"raise deployTimeout to {advised} or more" in warning.problem
    assert not [*find_timeout_problems(replace(stack, deploy_timeout=advised))]
    assert not [*find_timeout_problems(replace(stack, deploy_timeout=None))]


def test_helm_gets_the_timeout_flag(tmp_path: Path) -> None:
    here = at(tmp_path)
    deploy(replace(here.workplace, minutes=20), plan(), repair_drift=False)
    (upgrade,) = (command for command in here.runner.calls if command.writes)
    assert upgrade.argv[-1] == "--timeout=1080s"
