import pytest

from sluiceway.adapters.errors import StepFailed, UnreadableOutput, failure_notes, returns_failure
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure

REASON = Reason("tool-error", "apply failed")


def test_a_raised_failure_is_returned_with_the_notes_of_each_block():
    @returns_failure
    def deploy():
        with failure_notes("outer"), failure_notes("inner"):
            raise StepFailed(Failure(REASON, notes=("first",), moved=True))

    assert deploy() == Failure(REASON, notes=("first", "inner", "outer"), moved=True)


def test_unreadable_output_is_a_failure():
    @returns_failure
    def preview():
        raise UnreadableOutput("stdout", "JSON")

    assert preview().reason.kind == "unreadable-output"


def test_a_bug_is_not_turned_into_a_failure():
    with pytest.raises(ZeroDivisionError):
        returns_failure(lambda: 1 / 0)()
