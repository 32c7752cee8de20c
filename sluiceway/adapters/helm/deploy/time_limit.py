"""Chooses helm's ``--timeout`` from the option ``timeout`` and the time limit of the whole deploy.

Helm allows that time for each hook, for its wait for the objects, and again for each step of a
rollback. If the deploy's limit ends first, helm is interrupted and may leave the release pending.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Literal

from sluiceway.adapters.base import FileProblem
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command

Undo = Literal["rollback", "uninstall"] | None
"""What helm does if the deploy fails."""

_HELM_DEFAULT_SECONDS = 300

# How much of the limit is reserved for an uninstall, or just for reporting a failure.
_UNINSTALL_SECONDS = 120
_REPORT_SECONDS = 30

_MAX_UPGRADE_BONUS_SECONDS = 45
"""How much more than half of a short limit an upgrade gets.

A rollback that takes just as long then still ends within the two minutes of grace that an
interrupted helm gets.
"""


@dataclass(frozen=True, slots=True)
class StepTimeout:
    """The time that helm gets for each step."""

    seconds: int | None = None
    """None means helm's default."""
    note: str = ""
    """Explains the time to the user, if the deploy's limit decided it."""

    def add_to(self, command: Command) -> Command:
        if self.seconds is None:
            return command
        return replace(command, argv=(*command.argv, f"--timeout={self.seconds}s"))


def choose_step_timeout(
    option_minutes: int | None, limit_minutes: float | None, undo: Undo
) -> StepTimeout:
    """Return the option's time if the limit allows it, and otherwise all that the limit allows."""
    requested = option_minutes * 60 if option_minutes else None
    if not limit_minutes:
        return StepTimeout(requested)

    allowed = _allowed_seconds(limit_minutes, undo)
    if requested and requested <= allowed:
        return StepTimeout(requested)

    if requested:
        instead = f" instead of the {_format_duration(requested)} of options.timeout"
    else:
        instead = ""
        # Reserving time for a rollback must not fail a release that would be ready within both
        # helm's default and the limit.
        without_undo = min(_HELM_DEFAULT_SECONDS, _allowed_seconds(limit_minutes, None))
        allowed = max(allowed, without_undo)

    work = f"the deploy and its {undo}" if undo else "the deploy"
    limit = _format_duration(round(limit_minutes * 60))
    note = (
        f"helm had {_format_duration(allowed)} for each step{instead}, so that {work} could end "
        f"within the time limit of {limit}"
    )
    return StepTimeout(allowed, note)


def find_timeout_problems(stack: Stack) -> Iterator[FileProblem]:
    """Warn if the stack's ``deployTimeout`` cuts its ``timeout`` short."""
    target = HelmTarget.from_stack(stack)
    if not target.timeout or not stack.deploy_timeout:
        return
    allowed = _allowed_seconds(stack.deploy_timeout, "rollback" if target.rollback else None)
    if allowed >= target.timeout * 60:
        return

    needed_minutes = 2 * target.timeout if target.rollback else target.timeout + 1
    with_rollback = " with a rollback after it" if target.rollback else ""
    yield FileProblem(
        "options.timeout",
        f"does not fit into deployTimeout{with_rollback}, so helm gets only "
        f"{_format_duration(allowed)}: raise deployTimeout to {needed_minutes} or more, or leave "
        "it out",
    )


def _allowed_seconds(limit_minutes: float, undo: Undo) -> int:
    """Return what is left of the limit after reserving time for a failure."""
    limit = limit_minutes * 60
    if undo == "rollback":
        # A rollback can take as long as the upgrade, but seldom does. So the upgrade gets half of
        # a long limit, and more than half of a short one.
        half = limit / 2
        favoured = min(limit * 2 / 3, half + _MAX_UPGRADE_BONUS_SECONDS, _HELM_DEFAULT_SECONDS)
        allowed = max(half, favoured)
    else:
        reserved = _UNINSTALL_SECONDS if undo == "uninstall" else _REPORT_SECONDS
        allowed = limit - min(limit / 3, reserved)
    return max(1, round(allowed))


def _format_duration(total_seconds: int) -> str:
    minutes, seconds = divmod(total_seconds, 60)
    parts = []
    if minutes:
        parts.append(f"{minutes} min")
    if seconds:
        parts.append(f"{seconds} s")
    return " ".join(parts)
