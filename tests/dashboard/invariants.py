"""What must hold after a random run: each deploy had its own tick or a rule, and each tick and record an answer."""

import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import pairwise

from sluiceway.dashboard.body import DashboardRow, is_dashboard, parse_body
from sluiceway.dashboard.body.rows import WORKING_STATES
from sluiceway.dashboard.issue.writing import BOX_GONE
from sluiceway.dashboard.settle import DIED_BEFORE_DEPLOY, DIED_DURING_DEPLOY
from tests.dashboard.attacker import Attacker
from tests.dashboard.github.standin.state import Deployment, Issue, State, Status, Version
from tests.dashboard.world import Deploy, World

ENDED = {"success", "failure", "error", "inactive"}


@dataclass(frozen=True)
class Ticked:
    """A box that somebody set."""

    stack: str
    hash: str
    login: str
    at: datetime
    number: int
    allowed: bool
    """Whether it may deploy: by who set it, and on a row that no person wrote."""
    text: str
    """The row as it was shown."""
    code: int
    """The stack's code on the default branch at that time."""

    @property
    def key(self) -> tuple[str, str, str, str]:
        """What a record says of the tick that it was opened for."""
        return self.stack, self.hash, self.login, self.at.replace(microsecond=0).isoformat()


@dataclass(frozen=True)
class Ledger:
    """All that happened.

    ``cut`` are the workflow runs that could not do all that was due, ``unsaid`` the logs that have a comment
    which a locked issue didn't take.
    """

    state: State
    deploys: Sequence[Deploy]
    ticks: Sequence[Ticked]
    cut: Collection[int]
    unsaid: Sequence[tuple[datetime, str]]
    deaths: Collection[datetime]
    attacker: Attacker

    def wrong(self) -> Iterator[str]:
        """Yield what must not be."""
        yield from self._undue()
        for one in self.state.deployments:
            if one.id not in self.attacker.records:
                yield from self._untold(one)
        for tick in self.ticks:
            if not self._is_dealt_with(tick) and not self._was_sabotaged(tick):
                yield f"lost: {tick}\n{self._past(tick)}"

    def _undue(self) -> Iterator[str]:
        """Yield what was deployed without a tick of its own, on exactly that hash, by somebody who may."""
        records = {one.id: one for one in (*self.state.deployments, *self.attacker.deleted)}
        allowed = {tick.key: tick for tick in self.ticks if tick.allowed}
        used = Counter[tuple[str, ...]]()
        for deploy in self.deploys:
            if len(deploy.records) != 1:
                yield f"{deploy} has not one record that deploys it"
                continue
            record = records[deploy.records[0]]
            if record.payload.get("rule"):
                yield from self._check_deploy_by_rule(deploy, record)
                continue
            key = _tick_of(record)
            used[key] += 1
            if key not in allowed or key[:2] != (deploy.stack, deploy.hash):
                yield f"no tick: {deploy} was deployed for {key}, which nobody who may has ticked"
            else:
                yield from _unfair(deploy, allowed[key])
        yield from (f"replay: deployed {count} times for one tick: {key}" for key, count in used.items() if count > 1)

    def _check_deploy_by_rule(self, deploy: Deploy, record: Deployment) -> Iterator[str]:
        then = deploy.circumstances
        assert then is not None
        if record.id in self.attacker.created:
            yield f"no rule: {deploy} was deployed for a forged record"
        if not then.has_rule or deploy.repaired or any(change.op != "update" for change in then.changes):
            yield f"no rule: the default branch did not allow {deploy}"
        if not then.is_first_push_attempt:
            yield f"replay: {deploy} went out by rule, but not in the first attempt of a push's run"
        if then.code != then.newest_code:
            yield f"old code: {deploy} went out by rule after a later commit"

        position = next(index for index, other in enumerate(self.deploys) if other is deploy)
        earlier = [other for other in self.deploys[:position] if other.hash == deploy.hash]
        # The attacker can delete or falsify the record that says so.
        if earlier and earlier[-1].circumstances.fails and not self.attacker.records and not self.attacker.deleted:
            yield f"replay: {deploy} went out by rule although that hash had failed"

    def _was_sabotaged(self, tick: Ticked) -> bool:
        """Tell whether the attacker took a tick away, or its record. Nothing can keep it from that."""
        if any(_tick_of(record) == tick.key for record in self.attacker.deleted):
            return True
        later = [version for version in self._issue(tick).versions if version.at >= tick.at]
        # The run that would have brought it back may have relied on the edit, or on what was removed.
        return any(version in self.attacker.versions or version.body is None for version in later)

    def _untold(self, one: Deployment) -> Iterator[str]:
        """Yield what the result of a record doesn't say, or says wrongly."""
        states = [status.state for status in one.own]
        if not states or states[-1] not in ENDED:
            yield f"record {one.id} of {one.task} has no result: {states}"
            return
        words, was_put = one.own[-1].description, any(one.id in deploy.records for deploy in self.deploys)
        if was_put and "othing was deployed" in words:
            yield f"record {one.id} of {one.task} was deployed, and says: {words}"
        if not was_put and words == "Deployed.":
            yield f"record {one.id} of {one.task} says that it was deployed"
        runs = {int(one.payload["run"]), *(int(at.log_url.split("/runs/")[1].split("/")[0]) for at in _paged(one))}
        if words in {DIED_DURING_DEPLOY, DIED_BEFORE_DEPLOY} and runs.isdisjoint(self.cut):
            yield f"record {one.id} of {one.task} got no result from its run, which did not die: {words}"

    def _is_dealt_with(self, tick: Ticked) -> bool:
        """Tell whether a tick has a record or an answer, was taken away by a person, or still stands."""
        if any(_tick_of(one) == tick.key for one in self.state.deployments):
            return True
        issue = self._issue(tick)
        later = [version for version in issue.versions if version.at >= tick.at]
        nexts = [*(version.at for version in later[2:]), self.state.clock.at]
        for (before, after), until in zip(pairwise(later), nexts, strict=False):
            if _stands(after, tick):
                continue
            by_us = after.editor is self.state.bot
            if _is_answered(before, after, tick) if by_us else _is_changed(before, after, tick):
                return True
            row = _row(after, tick)
            if not (row and row.deployable) and any(after.at <= died <= until for died in self.deaths):
                return True  # a run that dies between such a write and its comment tells nobody
        return _stands(later[-1], tick) or self._is_commented(issue, tick)

    def _is_commented(self, issue: Issue, tick: Ticked) -> bool:
        """Tell whether our bot said since that the tick was cleared, as it does where the row has no box for a note."""
        said = f"- `{tick.stack}`: {BOX_GONE}"
        later = (one for one in issue.comments if one.at > tick.at and one.author is self.state.bot)
        logs = (log for at, log in self.unsaid if at > tick.at)
        return any(said in one.body.split("\n") for one in later) or any(
            f"{tick.stack}: {BOX_GONE}" in log for log in logs
        )

    def _past(self, tick: Ticked) -> str:
        """Say how the row stood in each version of the body from right before the tick on."""
        lines = []
        for version in self._issue(tick).versions:
            row = _row(version, tick)
            shown = f"{row.state} {row.hash} ticked {row.ticked} {'note' in row.marker.keys}" if row else "no row"
            lines.append(f"    {version.at:%H:%M:%S.%f} {version.editor.login}: {shown}")
        return "\n".join(lines)

    def _issue(self, tick: Ticked) -> Issue:
        found = self.state.issue(tick.number)
        assert found is not None
        return found


def _unfair(deploy: Deploy, tick: Ticked) -> Iterator[str]:
    """Yield what is wrong with a deploy although a person has ticked its hash."""
    then = deploy.circumstances
    assert then is not None
    if tick.login not in then.tickers:
        yield f"old rules: {deploy} was deployed for {tick.login}, whom the default branch did not allow"
    if then.code < tick.code:
        yield f"old code: {deploy} is of code {then.code}, and the branch had {tick.code} when it was ticked"
    shown = re.sub(r"<!--.*?(?:-->|\Z)", "", tick.text, flags=re.DOTALL)
    for change in then.changes:
        count = "**1 delete**" if change.op == "delete" else "1 update"
        line = f"- **Will be deleted:** `{change.address}`" if change.op == "delete" else f"- update `{change.address}`"
        if count not in shown.split("\n")[0] or f"\n  {line}" not in shown:
            yield f"false row: {deploy} was ticked as {tick.text!r}"


def _tick_of(one: Deployment) -> tuple[str, str, str, str]:
    payload = one.payload
    return one.task.removeprefix("sluiceway:"), payload["hash"], payload["ticker"], payload["ticked"]


def _paged(one: Deployment) -> list[Status]:
    return [status for status in one.statuses if "/runs/" in status.log_url]


def _row(version: Version, tick: Ticked) -> DashboardRow | None:
    return parse_body(version.body or "").rows.get(tick.stack)


def _stands(version: Version, tick: Ticked) -> bool:
    row = _row(version, tick)
    return row is not None and bool(row.ticked) and row.hash == tick.hash


def _is_answered(before: Version, after: Version, tick: Ticked) -> bool:
    """Tell whether an edit of our bot has a new note for the tick, or says that the stack is being deployed."""
    then, now = _row(before, tick), _row(after, tick)
    if now is None:
        return False
    is_noted = "note" in now.marker.keys and not now.ticked and (then is None or then.texts != now.texts)
    return is_noted or now.state in WORKING_STATES


def _is_changed(before: Version, after: Version, tick: Ticked) -> bool:
    """Tell whether a person's edit changed the row or its box."""
    then, now = _row(before, tick), _row(after, tick)
    return (then and (then.texts, then.ticked)) != (now and (now.texts, now.ticked))


def find_false_rows(world: World, issue: Issue | None) -> Iterator[str]:
    """Yield the rows that show what neither the commit that was scanned nor a later one would do.

    What drifts is seen by the next scan.
    """
    board = parse_body(issue.body) if issue else None
    if board is None or board.root is None or board.root.scan_sha not in world.codes:
        return
    shas = list(world.codes)
    later = [world.codes[sha] for sha in shas[shas.index(board.root.scan_sha) :]]
    for stack, row in board.rows.items():
        live, codes = world.cluster.stacks[stack], {commit[stack] for commit in later}
        if row.state == "in-sync" and live.out not in codes:
            yield f"{stack} is in sync by its row, at {live.out} in the cluster and {codes} in the commits"
        hashes = {world.cluster.hash(stack, code=code) for code in codes}
        if row.state == "pending" and row.deployable and stack != "c" and row.hash not in hashes:
            yield f"{stack} has a hash that no deploy of {codes} over {live.out} has"


def find_stale_rows(world: World) -> Iterator[str]:
    """Yield the rows with a wrong state. The attacker may have opened an issue that never was a dashboard."""
    state = world.server.state
    bodies = (issue.body for issue in state.issues if issue.author is state.bot and issue.closed is None)
    board = parse_body(next(filter(is_dashboard, bodies), ""))
    if set(board.rows) != set(world.cluster.stacks) or board.damaged:
        yield f"rows of {sorted(board.rows)}, damaged {board.damaged}"
    for stack, row in board.rows.items():
        live = world.cluster.stacks[stack]
        drift = stack == "c" and bool(live.drift)
        state = "pending" if live.code != live.out else "drift" if drift else "in-sync"
        if row.state not in {state, "queued"}:
            yield f"{stack} is {state}, and its row says {row.state}"
