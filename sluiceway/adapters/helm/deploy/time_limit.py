"""Works out helm's ``--timeout`` from the option ``timeout`` and the time limit of the whole deploy.

Helm gives that time to each hook, to its wait for the objects, and again to each step of a rollback. If the deploy's
limit ends first, helm is interrupted, and may leave the release pending.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Literal

from sluiceway.adapters.base import FileProblem
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.model.stacks import Stack

Undo = Literal["rollback", "uninstall"] | None
"""What helm does about a deploy that fails."""

_HELM_DEFAULT_SECONDS = 300
_UNINSTALL_SECONDS = 120
_REPORT_SECONDS = 30
_FAVOUR_SECONDS = 45


@dataclass(frozen=True, slots=True)
class StepTimeout:
    """The ``seconds`` that helm gets for each step, None for its default. ``note`` says why, if a limit decided it."""

    seconds: int | None = None
    note: str = ""


def step_timeout(
    option_minutes: int | None, limit_minutes: float | None, undo: Undo
) -> StepTimeout:
    """Return the option's time, or else all that the limit allows; never more than that."""
    wanted = option_minutes * 60 if option_minutes else None
    if not limit_minutes:
        return StepTimeout(wanted)
    allowed = _allowed_seconds(limit_minutes, undo)
    if wanted and wanted <= allowed:
        return StepTimeout(wanted)
    # a release that is ready within helm's default and the limit is not undone for the sake of room
    if not wanted:
        allowed = max(allowed, min(_HELM_DEFAULT_SECONDS, _allowed_seconds(limit_minutes, None)))
    instead = f" instead of the {_duration(wanted)} of options.timeout" if wanted else ""
    note = (
        f"helm had {_duration(allowed)} for each step{instead}, so that the deploy{f' and its {undo}' if undo else ''} "
        f"could end within the time limit of {_duration(round(limit_minutes * 60))}"
    )
    return StepTimeout(allowed, note)


def contradictions(stack: Stack) -> Iterator[FileProblem]:
    """Yield a warning if the stack's ``deployTimeout`` cuts its ``timeout`` short."""
    target = HelmTarget.of(stack)
    if not target.timeout or not stack.deploy_timeout:
        return
    allowed = _allowed_seconds(stack.deploy_timeout, "rollback" if target.rollback else None)
    if allowed < target.timeout * 60:
        enough = 2 * target.timeout if target.rollback else target.timeout + 1
        yield FileProblem(
            "options.timeout",
            f"does not fit into deployTimeout{' with a rollback after it' if target.rollback else ''}, so helm gets "
            f"only {_duration(allowed)}: raise deployTimeout to {enough} or more, or leave it out",
        )


def _allowed_seconds(limit_minutes: float, undo: Undo) -> int:
    """Return what is left of a limit beside the room for a failure."""
    limit = limit_minutes * 60
    if undo != "rollback":
        return max(
            1, round(limit - min(limit / 3, _UNINSTALL_SECONDS if undo else _REPORT_SECONDS))
        )
    # A rollback may take as long as the upgrade, but seldom does. So a short limit favours the upgrade, by no more than
    # lets such a rollback end within the two minutes that an interrupted helm gets.
    favoured = min(limit * 2 / 3, limit / 2 + _FAVOUR_SECONDS, _HELM_DEFAULT_SECONDS)
    return max(1, round(max(limit / 2, favoured)))


def _duration(seconds: int) -> str:
    minutes, rest = divmod(seconds, 60)
    return " ".join(f"{count} {unit}" for count, unit in ((minutes, "min"), (rest, "s")) if count)
