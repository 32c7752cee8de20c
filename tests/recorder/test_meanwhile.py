"""Between which commands the ``meanwhile`` steps run."""

from pathlib import Path

import pytest

from recorder.record.meanwhile import MeanwhileQueue
from recorder.scenarios.steps import Outside
from sluiceway.processes import Command

VERBS = ("get", "diff", "apply", "get", "delete", "get")


@pytest.mark.parametrize(
    ("conditions", "positions"),
    [
        ([{}, {}], [2, 2]),
        ([{"before": "delete"}], [4]),
        ([{"after": "kubectl diff"}], [2]),
        ([{"after": "apply", "before": "get"}, {"before": "get"}], [3, 3]),
        ([{"after": "get"}, {"after": "get"}], [1, 4]),
        ([{"before": "delete"}, {"after": "apply"}], [4]),
        ([{"before": "patch"}, {}], []),
    ],
)
def test_each_step_waits_for_its_command_and_for_the_steps_before_it(conditions, positions):
    meanwhile = MeanwhileQueue(Outside(("kubectl",), **condition) for condition in conditions)
    commands = [Command(("kubectl", verb), Path(), writes=verb in ("apply", "delete")) for verb in VERBS]

    ran_before = [position for position, command in enumerate(commands) for _ in meanwhile.due_before(command)]

    assert ran_before == positions
    assert len(meanwhile.pending) == len(conditions) - len(positions)


def test_a_step_between_looks_runs_before_the_second_look():
    meanwhile = MeanwhileQueue([Outside(("kubectl",), between_looks=True)])
    commands = [Command(("kubectl",), Path(), writes=not look, look=look) for look in (0, 1, 1, 2, 3)]

    assert [position for position, command in enumerate(commands) for _ in meanwhile.due_before(command)] == [3]
