"""The mistakes of a scenario that are found without a tool or a cluster."""

from pathlib import Path

import pytest

from recorder.scenarios.check import check_scenario
from recorder.scenarios.model import Scenario, ScenarioError
from tests.recorder.repo import SCENARIO, VERSION, Repo

STACKS = "stacks:\n  - path: app\n    tool: kubectl\n"
EDIT = "  - {edit: app/settings.yaml, old: CANARY, new: b}\n"
ASK = "  - preview: arranged\n"


@pytest.fixture
def repo(tmp_path: Path) -> Repo:
    repo = Repo(tmp_path, tmp_path / "cache")
    repo.set_up()
    return repo


def mistake(file: Path) -> str:
    with pytest.raises(ScenarioError) as error:
        check_scenario(Scenario.load(file), [VERSION])
    return str(error.value).removeprefix(f"{file}:")


@pytest.mark.parametrize(
    ("more", "expected"),
    [
        (EDIT * 2, "7: edit app/settings.yaml: the text to replace occurs 0 times"),
        ("  - remove: app\n" + EDIT, "7: edit app/settings.yaml: there is no such file"),
        ("  - remove: ap", "6: remove ap: there is no such file"),
        ("  - {write: app, text: a}", "6: write app: the file can't be created"),
        ("  - {write: app/settings.yaml/a, text: a}", "6: write app/settings.yaml/a: the file can't be created"),
        (ASK + "    stack: ap", "7: there is no stack 'ap'; the stacks are: app"),
        ("  - remove: sluiceway.yaml\n" + ASK, "7: there is no stack: list one"),
        ("  - remove: app\n" + ASK, "7: sluiceway.yaml:2: stacks[0].path: "),
        (STACKS + "    options:\n      prun: true", "10: at step 1, stacks[0].options.prun: "),
        (STACKS.replace("kubectl", "absent"), "8: at step 1, stacks[0].tool: "),
        ("  - {edit: sluiceway.yaml, old: kubectl, new: a}\n" + ASK + STACKS, "7: sluiceway.yaml:3: stacks[0].tool: "),
        ("services: [regsitry]", "6: one of registry, charts"),
        ("  - {publish: app, to: charts}", "6: charts is not started"),
        ("  - {write: a, text: 'oci://registry.test:5000/a'}", "6: registry is not started"),
        ("  - {publish: app, to: charts}\nservices: [charts]", "6: app has no Chart.yaml"),
        ("  - outside: [kubctl]", "6: kubctl is not a tool that scenarios/versions.yaml lists"),
        ("  - outside: [kubectl-1.3]", "6: kubectl-1.3 is not a tool"),
        ("  - outside: [helm-]", "6: helm- is not a tool"),
    ],
)
def test_mistake_is_reported_with_its_line(repo: Repo, more: str, expected: str) -> None:
    assert mistake(repo.scenario("a", SCENARIO + more)).startswith(expected)


def test_a_scenario_in_the_directory_of_another_tool_is_refused(repo: Repo) -> None:
    assert mistake(repo.scenario("a", SCENARIO, tool="helm")).startswith("5: the stack app needs kubectl, but")


def test_a_step_changes_nothing_outside_its_copy_of_the_example(repo: Repo) -> None:
    kept = repo.write("shared/a", "kept")
    (repo.root / "examples/small/shared").symlink_to(kept.parent)
    file = repo.scenario("a", SCENARIO + "  - {write: shared/a, text: lost}")
    assert (mistake(file), kept.read_text()) == ("6: shared/a: a symlink leads out of the example", "kept")
