from dataclasses import replace

import pytest

from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Destination
from sluiceway.runs.preview import preview_stack, preview_stacks
from tests.fakes import CANARY, FakeAdapter, World, stack, stacks

TOO_OLD = Reason("tool-too-old", "fake 1.0 is too old")


def test_each_tool_is_checked_once_and_its_stacks_prepared_together(world: World) -> None:
    first_adapter, second_adapter = FakeAdapter("one"), FakeAdapter("two")
    selected = [stack("a", tool="one"), stack("b", tool="two"), stack("c", tool="one")]
    list(preview_stacks(world.job([first_adapter, second_adapter], selected, concurrency=3), selected))
    assert first_adapter.calls[:2] == ["version one", "prepare a c"]
    assert second_adapter.calls[:2] == ["version two", "prepare b"]
    assert sum("version" in step for step in first_adapter.calls + second_adapter.calls) == 2


@pytest.mark.parametrize("in_preview", [False, True])
def test_the_job_checks_the_version_unless_the_preview_does(world: World, in_preview: bool) -> None:
    adapter = FakeAdapter("one")
    adapter.checks_version_in_preview = in_preview
    selected = [stack("a", tool="one")]
    preview_stack(world.job([adapter], selected), selected[0])
    assert ("version one" in adapter.calls) is not in_preview


def test_tool_of_unselected_stacks_is_not_checked(world: World) -> None:
    first_adapter, second_adapter = FakeAdapter("one"), FakeAdapter("two")
    selected = [stack("a", tool="one"), stack("b", tool="two")]
    preview_stack(world.job([first_adapter, second_adapter], selected), selected[0])
    assert second_adapter.calls == []


def test_outdated_tool_fails_only_its_own_stacks(world: World) -> None:
    first_adapter, second_adapter = FakeAdapter("one", version=TOO_OLD), FakeAdapter("two")
    selected = [stack("a", tool="one"), stack("b", tool="two"), stack("c", tool="one")]
    rows = list(preview_stacks(world.job([first_adapter, second_adapter], selected), selected))
    assert [row.reason for row in rows] == [TOO_OLD, None, TOO_OLD]
    assert first_adapter.calls == ["version one"]


def test_failed_preparation_fails_only_that_stack(world: World) -> None:
    failure = Failure(Reason("preparation-failed", "The chart can't be built"))
    adapter = FakeAdapter(unprepared={"b": failure})
    job = world.job(adapter, stacks("a", "b"))
    assert [row.reason for row in preview_stacks(job, job.stacks)] == [None, failure.reason]
    assert "preview b" not in adapter.calls


def test_exception_in_version_check_fails_the_tools_stacks_without_its_message(world: World) -> None:
    first_adapter, second_adapter = FakeAdapter("one", version=OSError(CANARY)), FakeAdapter("two")
    selected = [stack("a", tool="one"), stack("b", tool="two")]
    rows = list(preview_stacks(world.job([first_adapter, second_adapter], selected), selected))
    assert [row.state for row in rows] == ["preview-failed", "in-sync"]
    assert CANARY not in repr(rows)
    assert [name for name, _ in world.bugs] == ["a"]


def test_later_stacks_of_a_job_are_prepared_without_a_second_version_check(world: World) -> None:
    adapter = FakeAdapter()
    job = world.job(adapter, stacks("a", "b"))
    preview_stack(job, job.stacks[0])
    preview_stack(job, job.stacks[1])
    preview_stack(job, job.stacks[1])
    assert [step for step in adapter.calls if "preview" not in step] == ["version fake", "prepare a", "prepare b"]


def test_a_tool_without_an_adapter_is_missing(world: World) -> None:
    selected = stack("a", tool="tofu")
    row = preview_stack(world.job(FakeAdapter(), [selected]), selected)
    assert row.reason is not None
    assert (row.reason.kind, row.reason.names) == ("tool-missing", {"tool": "tofu"})


def test_stack_whose_set_up_fails_never_reaches_its_tool(world: World) -> None:
    set_up_failure = Failure(Reason("preparation-failed", "envFile can't be read"))
    adapter = FakeAdapter()
    job = world.job(adapter, stacks("a", "b"), set_up=lambda stack: set_up_failure if stack.id == "a" else None)
    assert [row.reason for row in preview_stacks(job, job.stacks)] == [set_up_failure.reason, None]
    assert adapter.calls == ["version fake", "prepare b", "preview b"]


def test_host_provides_the_reason_for_an_exception(world: World) -> None:
    reason = Reason("preparation-failed", "The disk is full")
    adapter = FakeAdapter(previews={"a": OSError(CANARY)})
    job = world.job(adapter, stacks("a"), report_exception=lambda _stack, _error: reason)
    assert preview_stack(job, job.stacks[0]).reason == reason


def test_concurrent_stacks_share_the_requests(world: World) -> None:
    def shares(count: int, concurrency: int, requests: int) -> set[int]:
        adapter, selected, seen = FakeAdapter("fake"), stacks(*map(str, range(count))), set()
        preview = adapter.preview
        adapter.preview = lambda place, keep: seen.add(place.requests) or preview(place, keep=keep)
        list(preview_stacks(world.job(adapter, selected, concurrency=concurrency, requests=requests), selected))
        return seen

    assert [shares(1, 8, 32), shares(2, 8, 32), shares(9, 8, 32)] == [{32}, {16}, {4}]
    assert [shares(3, 3, 4), shares(3, 3, 1)] == [{2}, {1}]


def test_advice_names_the_context_of_a_stack_with_an_env_file(world: World) -> None:
    class WithContext(FakeAdapter):
        def destination(self, *_arguments: object) -> Destination:
            return Destination("context", "staging")

    failure = Failure(Reason("preparation-failed", "it is stuck", "`kubectl delete pod a`"))
    selected = [stack("a"), replace(stack("b"), env_file="b.env")]
    job = world.job(WithContext(previews={"a": failure, "b": failure}), selected)
    steps = [row.reason.next_step for row in preview_stacks(job, selected)]
    assert steps == ["`kubectl delete pod a`", "`kubectl delete pod a --context=staging`"]
