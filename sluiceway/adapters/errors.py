"""How failures travel inside an adapter.

Code inside an adapter raises ``StepFailed``. The adapter's public methods are decorated with
``returns_failure``, which turns the exception into the ``Failure`` that the protocol promises.
These exceptions name objects and places. They never contain a field's value or a tool's output.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import wraps
from typing import ParamSpec, TypeVar

from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Failure

_Params = ParamSpec("_Params")
_Result = TypeVar("_Result")

_STEP_NAME = re.compile("[a-z-]{1,30}")
_MAX_STEP_NAMES = 5


class StepFailed(Exception):
    """Work on a stack can't continue. ``failure`` is what the adapter reports."""

    def __init__(self, cause: Reason | Failure) -> None:
        self.failure = cause if isinstance(cause, Failure) else Failure(cause)
        super().__init__(self.failure.reason.what)

    @property
    def reason(self) -> Reason:
        return self.failure.reason


class UnreadableOutput(StepFailed):
    """A tool's output has something other than ``expected`` at ``place``."""

    def __init__(self, place: str, expected: str) -> None:
        super().__init__(unreadable(place, expected))
        self.place = place
        self.expected = expected


class UnknownStep(UnreadableOutput):
    """A plan contains an operation that Sluiceway doesn't know."""

    def __init__(self, address: str, steps: tuple[str, ...]) -> None:
        super().__init__(address, "a known step")

        # The names come from the tool's output, so only plain words are shown.
        names = [step if _STEP_NAME.fullmatch(step) else "?" for step in steps[:_MAX_STEP_NAMES]]
        step = ",".join(names)
        reason = Reason(
            "unknown-step",
            f"The plan has a step for {address} that Sluiceway does not know: "
            f"{step or 'none at all'}",
            "Nothing was concluded from it. "
            "Update Sluiceway, or report it with the tool's version.",
            names={"object": address, "step": step},
        )
        self.failure = Failure(reason)


def returns_failure(function: Callable[_Params, _Result]) -> Callable[_Params, _Result | Failure]:
    """Make ``function`` return a ``Failure`` instead of raising ``StepFailed``."""

    @wraps(function)
    def wrapper(*args: _Params.args, **kwargs: _Params.kwargs) -> _Result | Failure:
        try:
            return function(*args, **kwargs)
        except StepFailed as error:
            return error.failure

    return wrapper


@contextmanager
def amend_failure(amend: Callable[[Failure], Failure]) -> Iterator[None]:
    """Pass any failure that the block raises through ``amend``, and raise the result."""
    try:
        yield
    except StepFailed as error:
        error.failure = amend(error.failure)
        raise


@contextmanager
def failure_notes(*notes: str) -> Iterator[None]:
    """Append ``notes`` to any failure that the block raises."""
    with amend_failure(lambda failure: replace(failure, notes=(*failure.notes, *notes))):
        yield
