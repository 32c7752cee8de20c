"""Decides which ticks count: those of a person with write access, asked live, whom the stack's ``tickers`` allow."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import cache

from sluiceway.dashboard.body import Tick
from sluiceway.dashboard.deployments.records import Approval, Record
from sluiceway.dashboard.deployments.rules import Rules
from sluiceway.dashboard.github import Kind, Role
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.text import make_visible
from sluiceway.runs.dependencies import sort_by_dependencies


@dataclass(frozen=True, slots=True)
class Refusal:
    """A tick that deploys nothing: its box is cleared with ``why``. ``comment`` puts that into a comment too."""

    stack: str
    hash: str
    ticker: str | None
    why: str
    comment: bool = True


class Tickers:
    """Tells who may deploy a stack, and asks GitHub about each person once."""

    def __init__(self, step: Step, rules: Rules) -> None:
        self._rules = rules
        self._permission = cache(step.github.permission)

    def why_not(self, login: str, stack: str) -> str | None:
        """Return why the account ``login`` may not deploy ``stack`` now; None where it may."""
        permission = self._permission(login)
        if permission is None:
            return f"There is no account {login} any more."
        if permission.user.kind is not Kind.PERSON:
            return f"{login} is no person; only a person can approve."
        if permission.role < Role.WRITE:
            return f"{login} has no write access to this repository."
        rule = self._rules.tickers[stack]
        if isinstance(rule, str):
            may = permission.role >= Role[rule.upper()]
            return None if may else f"{login} lacks the right `{rule}`, which `tickers` asks for."
        may = login.lower() in {name.lower() for name in rule}
        return None if may else f"{login} is not among those whom `tickers` lets deploy this stack."


def review_ticks(
    step: Step, rules: Rules, ticks: Sequence[Tick], records: Collection[Record]
) -> tuple[list[Approval], list[Refusal]]:
    """Return the ticks that count, in the order of ``dependsOn``, and those that don't. Nothing is written."""
    tickers = Tickers(step, rules)
    reviewed = [_review(step, rules, tickers, tick, records) for tick in ticks]
    approvals = {one.stack: one for one in reviewed if isinstance(one, Approval)}
    ordered = sort_by_dependencies(
        [step.stacks[stack] for stack in approvals], list(step.stacks.values())
    )
    return [approvals[stack.id] for stack in ordered], [
        one for one in reviewed if isinstance(one, Refusal)
    ]


def _review(
    step: Step, rules: Rules, tickers: Tickers, tick: Tick, records: Collection[Record]
) -> Approval | Refusal:
    login, when = (tick.by.editor, tick.by.at.isoformat()) if tick.by else (None, None)

    def refused(why: str, *, comment: bool = True) -> Refusal:
        return Refusal(tick.stack, tick.hash, login, why, comment)

    if tick.stack not in step.stacks:
        return refused(f"There is no stack {make_visible(tick.stack)} any more.")
    if any(record.open and record.stack == tick.stack for record in records):
        return refused("A deployment of this stack is already under way.", comment=False)
    if past := [
        record for record in records if record.approval.tick == (tick.stack, tick.hash, when)
    ]:
        # Where nothing was deployed a comment says so: the note on the row lasts only until the next scan.
        ended = f"ended as {past[-1].state}: {past[-1].description}"
        return refused(
            f"This tick was taken before, and {ended} Tick again to try again.",
            comment=past[-1].failed,
        )
    if why := rules.why_closed(tick.stack):
        return refused(why)
    if tick.by is None or when is None:
        return refused(tick.why)
    if login is None:
        return refused("The account that ticked this is deleted.")
    if (
        why := "A bot ticked this; only a person can approve."
        if tick.by.bot
        else tickers.why_not(login, tick.stack)
    ):
        return refused(why)
    return Approval(tick.stack, tick.hash, login, when, step.run.require_attempt(), tick.drift)
