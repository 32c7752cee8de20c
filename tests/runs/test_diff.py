import pytest

from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.runs.diff import diff_stack
from tests.fakes import CANARY, CONFLICT, FakeAdapter, World, stack

WEB = stack("web", preview_timeout=4)


@pytest.mark.parametrize("result", [ToolDiff(differs=True), ToolDiff(differs=False), CONFLICT])
def test_result_of_the_adapter_is_returned(world: World, result: ToolDiff | Failure) -> None:
    adapter = FakeAdapter(diffs={"web": result})
    assert diff_stack(world.job(adapter, [WEB]), WEB) == result
    assert world.runners[-1] == ("web", 4)
    assert world.opened == world.closed


def test_outdated_tool_is_not_run(world: World) -> None:
    adapter = FakeAdapter(version=Reason("tool-too-old", "fake 1.0 is too old"))
    result = diff_stack(world.job(adapter, [WEB]), WEB)
    assert isinstance(result, Failure)
    assert result.reason.kind == "tool-too-old"
    assert "diff web" not in adapter.calls


def test_exception_becomes_an_internal_error_without_its_message(world: World) -> None:
    result = diff_stack(world.job(FakeAdapter(diffs={"web": RuntimeError(CANARY)}), [WEB]), WEB)
    assert isinstance(result, Failure)
    assert result.reason.kind == "internal-error"
    assert CANARY not in repr(result)


def test_interrupt_prevents_the_diff(world: World) -> None:
    world.interrupted = True
    adapter = FakeAdapter()
    result = diff_stack(world.job(adapter, [WEB]), WEB)
    assert isinstance(result, Failure)
    assert "interrupted" in result.reason.what
    assert "diff web" not in adapter.calls
