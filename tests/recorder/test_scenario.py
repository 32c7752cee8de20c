import random
import re
from pathlib import Path

import pytest

from recorder.scenarios.check import check_scenario
from recorder.scenarios.model import Scenario, ScenarioError
from recorder.scenarios.steps import ActionStep, Edit, Outside, Remove, Write
from tests.recorder.repo import Repo

ALL = """\
description: >-
  Everything that a
  scenario can say.
example: small
repository: octo-org/shop
namespaces: [shop, other]
stacks:
  - path: app
    tool: kubectl
    options: {namespace: shop, prune: yes}
steps:
  - deploy: arranged
  - edit: app/settings.yaml
    old: CANARY
    new: !!str 12
  - write: app/more.yaml
    text: |
      a: 1
  - remove: app/more.yaml
  - outside: [kubectl, scale, --replicas=5]
  - outside: [kubectl, wait]
    killed_after: 3
  - preview: recorded
  - drift: recorded
    name: found
    stack: app
  - preview: recorded
  - deploy: recorded
    hash: 0123456789012345
    repair_drift: true
  - diff: arranged
  - check_version: arranged
  - prepare: arranged
"""


@pytest.fixture
def repo(tmp_path: Path) -> Repo:
    repo = Repo(tmp_path, tmp_path / "cache")
    repo.set_up()
    return repo


def test_every_key_and_step_is_parsed(repo: Repo) -> None:
    scenario = Scenario.load(repo.scenario("all", ALL))
    assert scenario == Scenario(
        file=repo.root / "scenarios/kubectl/all.yaml",
        description="Everything that a scenario can say.",
        example="small",
        repository="octo-org/shop",
        stacks=({"path": "app", "tool": "kubectl", "options": {"namespace": "shop", "prune": True}},),
        namespaces=("shop", "other"),
        steps=(
            ActionStep("deploy", "deploy", recorded=False),
            Edit("app/settings.yaml", "CANARY", "12"),
            Write("app/more.yaml", "a: 1\n"),
            Remove("app/more.yaml"),
            Outside(("kubectl", "scale", "--replicas=5")),
            Outside(("kubectl", "wait"), killed_after=3),
            ActionStep("preview", "preview", recorded=True),
            ActionStep("found", "drift", recorded=True, stack="app"),
            ActionStep("preview-2", "preview", recorded=True),
            ActionStep("deploy", "deploy", recorded=True, hash="0123456789012345", repair_drift=True),
            ActionStep("diff", "diff", recorded=False),
            ActionStep("check_version", "check_version", recorded=False),
            ActionStep("prepare", "prepare", recorded=False),
        ),
    )


def test_scenario_properties(repo: Repo) -> None:
    scenario = Scenario.load(repo.scenario("all", ALL))
    assert (scenario.name, scenario.tool, scenario.home) == ("all", "kubectl", repo.root)
    assert [action_step.name for action_step in scenario.recorded_steps] == ["preview", "found", "preview-2", "deploy"]


def test_one_file_serves_two_tools(repo: Repo) -> None:
    steps = "[outside: [<tool>, a], {deploy: recorded, meanwhile: [outside: [<tool>, b]]}]"
    file = repo.scenario("both", written(stacks="[{path: app, tool: <tool>}]", steps=steps), tool="opentofu")
    link = repo.root / "scenarios/terraform/both.yaml"
    link.parent.mkdir()
    link.symlink_to(file)
    for path, tool in ((file, "opentofu"), (link, "terraform")):
        scenario = Scenario.load(path)
        assert scenario.stacks == ({"path": "app", "tool": tool},)
        assert (scenario.steps[0].argv, scenario.steps[1].meanwhile[0].argv) == ((tool, "a"), (tool, "b"))


def test_omitted_keys_have_defaults(repo: Repo) -> None:
    scenario = Scenario.load(repo.root / "scenarios/kubectl/version.yaml")
    assert (scenario.namespaces, scenario.stacks) == (("shop",), ())


@pytest.mark.parametrize(
    ("steps", "needs"),
    [
        ("[{check_version: recorded}, {prepare: arranged}, {remove: a}]", False),
        ("[{check_version: recorded}, {preview: arranged}]", True),
        ("[{check_version: recorded}, {outside: [kubectl]}]", True),
    ],
)
def test_a_version_check_needs_no_cluster(repo: Repo, steps: str, needs: bool) -> None:
    text = f"description: a\nexample: small\nrepository: a/b\nsteps: {steps}\n"
    assert Scenario.load(repo.scenario("a", text)).needs_cluster is needs


GOOD = {
    "description": "one",
    "example": "small",
    "repository": "a/b",
    "steps": "[{preview: recorded}]",
}


def written(**changed: str) -> str:
    return "".join(f"{key}: {value}\n" for key, value in {**GOOD, **changed}.items() if value)


@pytest.mark.parametrize(
    ("text", "line", "problem"),
    [
        (written(colour="red"), 5, "unknown key 'colour'; allowed keys: description, example, repository, namespaces"),
        (written() + "example: other\n", 5, "example: appears twice, first on line 2"),
        (written(repository=""), 1, "the key 'repository' is missing"),
        (written(description="[a]"), 1, "a string is expected"),
        (written(description="~"), 1, "a string is expected"),
        (written(namespaces="shop"), 5, "a list is expected"),
        (written(example="../other"), 2, "a relative path inside the example is expected"),
        (written(example="/etc"), 2, "a relative path inside the example is expected"),
        (written(stacks="[app]"), 5, "an entry of sluiceway.yaml's stacks is expected"),
        (written(stacks="[{tool: kubectl}]"), 5, "an entry of sluiceway.yaml's stacks is expected"),
        (written(steps="\n- preview: arranged\n"), 5, "no step is recorded"),
        (
            written(steps="\n- preview: recorded\n- look: recorded"),
            6,
            "a step must start with one of edit, write, remove",
        ),
        (written(steps="\n- {}"), 5, "a step must start with one of"),
        (written(steps="\n- preview"), 5, "a mapping is expected"),
        (written(steps="\n- preview: later"), 5, "one of recorded, arranged is expected"),
        (
            written(steps="\n- preview: recorded\n  hash: a"),
            6,
            "unknown key 'hash'; allowed keys: preview, name, stack",
        ),
        (written(steps="\n- check: arranged"), 5, "a check changes nothing, so it can only be recorded"),
        (written(steps="\n- check: recorded\n  stack: a"), 6, "unknown key 'stack'"),
        (written(steps="\n- edit: a\n  old: b"), 5, "the key 'new' is missing"),
        (written(steps="\n- remove: a/../../b"), 5, "a relative path inside the example is expected"),
        (written(steps="\n- outside: []"), 5, "a command is expected"),
        (written(steps="\n- outside: [a]\n  not_before: Job/a"), 6, "not_before requires the key killed_after"),
        (written(steps="\n- outside: [a]\n  killed: true"), 6, "killed requires the key running"),
        (written(steps="\n- preview: recorded\n  environment: {A=B: c}"), 6, "A=B is not a valid variable name"),
        (written(steps="\n- outside: [a]\n  killed_after: 0"), 6, "a number of seconds from 1 to 99 is expected"),
        (written(steps="\n- outside: [a]\n  killed_after: soon"), 6, "a number of seconds from 1 to 99 is expected"),
        (written(steps="\n- deploy: recorded\n  repair_drift: maybe"), 6, "one of true, false is expected"),
        (written(steps="\n- outside: [shelf, set, db, '[]']"), 5, "expected: shelf set ITEM JSON-OBJECT"),
        (written(steps="\n- outside: [shelf, remove, ../db]"), 5, "expected: shelf set ITEM JSON-OBJECT"),
        (written(steps="\n- deploy: recorded\n  meanwhile: [remove: a]"), 6, "an outside step is expected"),
        ("- a list", 1, "a mapping is expected"),
        ("a: b: c", 1, "is not YAML"),
        ("a: &x 1\nb: &x 2", 2, "is not YAML"),
        (written() + "---\na: b", 5, "contains a second YAML document"),
        (written(stacks="\n- path: a\n  path: b"), 7, "stacks[0].path: appears twice"),
        (written(stacks="[{path: 2026-13-45}]"), 5, "a value here looks like a date"),
        (written(stacks="[{path: !Ref a}]"), 5, "stacks[0].path: has the tag"),
        (written(namespaces="[My_Shop]"), 5, "a namespace is expected"),
        (written(namespaces="\n- a\n- a"), 7, "the namespace a is listed twice"),
        (written(namespaces="[default]"), 5, "the namespace default belongs to the cluster"),
        (written(steps="\n- diff: recorded\n  name: ../a"), 6, "a name is expected"),
        (written(steps="\n- diff: recorded\n  name: a:b"), 6, "a name is expected"),
        (written(steps="\n- diff: recorded" * 3 + "\n  name: diff-2"), 7, "an earlier step is also named diff-2"),
        (written(steps="\n- diff: recorded\n  may_fail: true"), 6, "may_fail is for arranged steps"),
    ],
)
def test_invalid_scenario_is_reported_with_its_line(repo: Repo, text: str, line: int, problem: str) -> None:
    file = repo.scenario("wrong", text)
    with pytest.raises(ScenarioError) as error:
        Scenario.load(file)
    assert str(error.value).startswith(f"{file}:{line}: {problem}")


@pytest.mark.parametrize("count", [40, pytest.param(400, marks=pytest.mark.slow)])
def test_random_typo_is_accepted_or_reported_with_a_line(repo: Repo, count: int) -> None:
    rng = random.Random(0)  # noqa: S311 # seeded
    typos = [*"[]{}:-#&*!?|>'\"\t\n\r\0\xa0 ~=", "", "<<: ", "!!int ", "!!timestamp ", "x" * 300]
    errors = []
    for _ in range(count):
        at = rng.randrange(len(ALL))
        file = repo.scenario("a", ALL[:at] + rng.choice(typos) + ALL[at + rng.randrange(4) :])
        try:
            check_scenario(Scenario.load(file), ["v1.34.0"])
        except ScenarioError as error:
            errors.append(str(error))
    assert 0 < len(errors) < count
    assert [text for text in errors if not re.match(r".*/a\.yaml:\d+: ", text)] == []


def test_empty_and_utf16_files_are_errors(repo: Repo) -> None:
    file = repo.scenario("empty", "")
    with pytest.raises(ScenarioError, match=r"empty.yaml:1: is empty"):
        Scenario.load(file)
    file.write_bytes(b"\xff\xfe")
    with pytest.raises(ScenarioError, match=r"empty.yaml:1: is saved as UTF-16"):
        Scenario.load(file)


def test_action_step_options_are_parsed(repo: Repo) -> None:
    step = (
        "{deploy: recorded, user: ann, parallel: true, wait: false, meanwhile: [{outside: [a], after: b, before: c}]}"
    )
    (action_step,) = Scenario.load(repo.scenario("a", written(steps=f"[{step}]"))).recorded_steps
    assert (action_step.user, action_step.parallel, action_step.wait) == ("ann", True, False)
    assert action_step.meanwhile == (Outside(("a",), after="b", before="c"),)
