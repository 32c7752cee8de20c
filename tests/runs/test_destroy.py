"""``destroy``, and rules on the way to a deploy."""

from dataclasses import replace
from pathlib import Path

import pytest

from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Diff
from sluiceway.model.notes import RETIRED, get_note_id
from sluiceway.model.results import DriftFound
from sluiceway.model.settings import Output, Outputs, Setting
from sluiceway.model.stacks import Rules
from sluiceway.runs.deploy import Approved, DeployOptions, deploy_stacks
from sluiceway.runs.preview import preview_stack, preview_stacks
from tests.fakes import CONFLICT, DELETE, DRIFT, CapableAdapter, FakeAdapter, World, stack

OLD = stack("old", destroy=True)


@pytest.fixture
def world(tmp_path: Path) -> World:
    return World(tmp_path)


def deploy(job, stacks, **options) -> list[tuple[str, str]]:
    rows = deploy_stacks(job, stacks, DeployOptions(lambda row: Approved(row.hash), **options))
    return [(row.stack, row.outcome) for row in rows]


def test_destroy_is_an_ordinary_row_without_a_drift_check(world: World) -> None:
    adapter = CapableAdapter(previews={"old": [DELETE]})
    job = world.job(adapter, [OLD])
    row, drift_row = preview_stack(job, OLD), preview_stack(job, OLD, drift=True)
    assert (row.state, row.destroys, drift_row.failed) == ("pending", True, False)
    assert row.hash == drift_row.hash is not None
    assert adapter.calls[2:] == ["destroy old", "preview old"] * 2


def test_adapter_that_cannot_destroy_is_not_asked_for_a_preview(world: World) -> None:
    assert preview_stack(world.job(FakeAdapter(), [OLD]), OLD).state == "preview-failed"


@pytest.mark.parametrize(("upkeep", "note_ids"), [((), [RETIRED]), (("old",), [])])
def test_entry_can_go_when_nothing_is_left(world: World, upkeep, note_ids) -> None:
    row = preview_stack(world.job(CapableAdapter(upkeep=frozenset(upkeep)), [OLD]), OLD)
    assert (row.state, [get_note_id(note) for note in row.notes]) == ("in-sync", note_ids)


@pytest.mark.parametrize(
    ("others", "stores", "outcome"),
    [
        ([stack("new")], {}, "deployed"),
        ([stack("new", "old")], {}, "refused"),
        ([stack("mid", "old", destroy=True), stack("new", "mid")], {}, "refused"),
        ([stack("new")], {"new": "old"}, "refused"),
        ([stack("new")], {"new": None}, "refused"),
        ([stack("new")], {"old": None}, "refused"),
        ([stack("new", env_file="missing")], {}, "refused"),
        ([stack("new")], {"old": None, "new": ""}, "deployed"),
        ([stack("new", destroy=True)], {"new": "old"}, "deployed"),
        ([], {"old": None}, "deployed"),
    ],
)
def test_destroy_is_refused_if_it_could_harm_a_living_stack(world: World, others, stores, outcome) -> None:
    adapter = CapableAdapter(previews={"old": [DELETE]}, stores=stores)
    job = world.job(adapter, [OLD, *others], set_up=lambda other: CONFLICT if other.env_file else None)
    assert preview_stack(job, OLD).blocked_by == ("destroy" if outcome == "refused" else None)
    assert deploy(job, [OLD]) == [("old", outcome)]


@pytest.mark.parametrize(("refused", "outcome"), [(True, "refused"), (False, "failed")])
def test_destroy_that_the_adapter_refuses_ends_as_refused(world: World, refused, outcome) -> None:
    job = world.job(CapableAdapter(previews={"old": replace(CONFLICT, refused=refused)}), [OLD])
    assert preview_stack(job, OLD).reason == CONFLICT.reason
    assert deploy(job, [OLD]) == [("old", outcome)]


def test_stacks_are_destroyed_in_reverse_order_with_the_outputs_they_had(world: World) -> None:
    app = stack("web", "old", destroy=True, settings=(Setting("host", stack="old", output="host"),))
    previews = {"old": Preview(Diff("old", (DELETE,)), changed_outputs=("host",)), "web": [DELETE]}
    outputs = {"old": Outputs({"host": Output("db-1")}, is_deployed=True)}
    adapter = CapableAdapter(previews=previews, outputs=outputs)
    job = world.job(adapter, [OLD, app])
    assert [row.state for row in preview_stacks(job, [OLD, app])] == ["pending", "pending"]
    assert deploy(job, [OLD]) == [("old", "refused")]
    assert deploy(job, [OLD, app]) == [("web", "deployed"), ("old", "deployed")]

    outputs["old"] = Outputs({}, is_deployed=False)
    row = preview_stack(world.job(adapter, [OLD, app]), app)
    assert row.reason
    assert row.reason.names == {"key": "host", "stack": "old", "output": "host"}
    assert row.state == "preview-failed"
    previews["web"] = []
    assert preview_stack(world.job(adapter, [OLD, app]), app).state == "in-sync"


@pytest.mark.parametrize("rules", [Rules(hold="why"), Rules(protect=("ConfigMap",))])
def test_rules_block_a_destroy_and_a_repair(world: World, rules: Rules) -> None:
    stacks = [stack("app", rules=rules), stack("old", destroy=True, rules=rules)]
    repair = DriftFound((DRIFT,), changes=(DELETE,))
    adapter = CapableAdapter(previews={"old": [DELETE]}, drifts={"app": repair})
    assert deploy(world.job(adapter, stacks), stacks, repair_drift=True) == [("app", "refused"), ("old", "refused")]
    assert adapter.repairs == []
    assert all(plan.left for plan in adapter.plans)


def test_deployed_row_no_longer_says_that_it_needs_an_approval(world: World) -> None:
    app = stack("app", rules=Rules(auto_deploy=()))
    job = world.job(CapableAdapter(previews={"app": [DELETE]}), [app])
    (deployed,) = deploy_stacks(job, [app], DeployOptions(lambda row: Approved(row.hash)))
    assert (len(preview_stack(job, app).notes), deployed.notes, deployed.auto_deploy) == (1, (), False)
