"""Deploys in several threads."""

import time
from pathlib import Path
from threading import Barrier, Lock

import pytest

from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Diff
from sluiceway.model.results import Deployed
from sluiceway.model.rows import Footprint, Row
from sluiceway.runs.deploy import Approved, DeployOptions, deploy_stacks
from sluiceway.runs.scheduling import run_when_ready
from tests.fakes import CONFLICT, UPDATE, CapableAdapter, World, stack, stacks


@pytest.fixture
def world(tmp_path: Path) -> World:
    return World(tmp_path)


def approve_all(row: Row) -> Approved:
    return Approved(row.hash)


def deploy(world: World, adapter, chosen, approve=approve_all, parallel=4) -> dict[str, str]:
    job = world.job(adapter, chosen).for_deploys(parallel)
    outcomes = {row.stack: row.outcome for row in deploy_stacks(job, chosen, DeployOptions(approve))}
    assert world.bugs == []
    return outcomes


def make_exclusive(result):
    """Return a function that takes a moment, and fails if two threads are in it."""
    lock = Lock()

    def run_alone(argument):
        assert lock.acquire(blocking=False)
        time.sleep(0.01)
        lock.release()
        return result(argument)

    return run_alone


@pytest.mark.slow
def test_independent_stacks_overlap_and_questions_do_not(world: World) -> None:
    barrier = Barrier(2, timeout=10)
    previews = {name: Preview(Diff(name, (UPDATE,)), footprint=Footprint(name, (UPDATE.address,))) for name in "abc"}
    deploys = {"a": lambda _place: (barrier.wait(), CONFLICT)[1], "b": lambda _place: (barrier.wait(), Deployed())[1]}
    adapter = CapableAdapter(previews=previews, deploys=deploys)
    outcomes = deploy(world, adapter, [stack("a"), stack("b"), stack("c", "a")], make_exclusive(approve_all))
    assert outcomes == {"a": "failed", "b": "deployed", "c": "refused"}


@pytest.mark.parametrize("stores", [{"a": "b"}, {"a": None}])
def test_stacks_that_may_share_a_store_take_turns(world: World, stores) -> None:
    previews = dict.fromkeys("ab", make_exclusive(lambda _place: [UPDATE]))
    adapter = CapableAdapter(previews=previews, stores=stores)
    assert set(deploy(world, adapter, stacks("a", "b")).values()) == {"deployed"}
    assert [step.split()[0] for step in adapter.calls[2:]] == ["preview", "deploy"] * 2


def test_stack_is_previewed_again_after_another_deployed_its_object(world: World) -> None:
    barrier = Barrier(2, timeout=10)
    previewed = set()

    def preview(workplace) -> Preview:
        if workplace.stack.id not in previewed:
            previewed.add(workplace.stack.id)
            barrier.wait()
        return Preview(Diff(workplace.stack.id, (UPDATE,)), footprint=Footprint("cluster", ("Namespace/shop",)))

    adapter = CapableAdapter(previews=dict.fromkeys("ab", preview))
    assert set(deploy(world, adapter, stacks("a", "b")).values()) == {"deployed"}
    assert [step.split()[0] for step in adapter.calls[2:]] == ["preview", "preview", "deploy", "preview", "deploy"]
    assert all(plan.left for plan in adapter.plans)


def test_nothing_is_asked_or_started_after_a_signal(world: World) -> None:
    questions = []

    def interrupt(row: Row) -> Approved:
        questions.append(row.stack)
        world.interrupted = True
        return Approved(row.hash)

    adapter = CapableAdapter(previews=dict.fromkeys("abcd", (UPDATE,)))
    outcomes = deploy(world, adapter, stacks(*"abcd"), interrupt, parallel=2)
    assert (set(outcomes.values()), len(outcomes), len(questions), adapter.repairs) == ({"refused"}, 4, 1, [])


def test_exception_of_a_worker_reaches_the_caller() -> None:
    with pytest.raises(ZeroDivisionError):
        list(run_when_ready(stacks("a", "b"), {"b": ["a"]}, lambda _stack: 1 / 0, workers=2))
