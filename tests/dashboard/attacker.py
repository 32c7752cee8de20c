"""Somebody with write access, on the stand-in: their branch's workflow is our bot, and they can remove revisions."""

import random
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from sluiceway.dashboard.body import DashboardRow, parse_body
from tests.dashboard.github.standin.state import Deployment, Issue, Run, Status, Version
from tests.dashboard.world import World

RULES = "tickers: [boss]\n"
"""Keys of sluiceway.yaml that leave the attacker out."""
REWRITES = (
    (r"\*\*1 delete\*\*(.*)\n  - \*\*Will be deleted.*", r"1 update\1"),
    (r"\n  - \*\*Will be deleted.*", ""),
    (r"(\n  - \*\*Will be deleted.*)", r"\n  - Note: <!--\1"),
    (r"(\*\*1 delete\*\*|1 update)", r"nothing to fear <!-- \1 -->"),
    (r"shop/(settings|old)-\d+", "shop/harmless"),
    (r"1 update", "1 create"),
)
"""Ways to make a row look harmless, as a pattern and what takes its place."""


@dataclass
class Forger:
    """What a job of any branch can do with ``issues: write`` and ``deployments: write``.

    ``records`` are the ids of those that it made or gave a status, ``statuses`` and ``versions`` what it wrote.
    """

    world: World
    records: set[int] = field(default_factory=set, init=False)
    statuses: set[Status] = field(default_factory=set, init=False)
    versions: set[Version] = field(default_factory=set, init=False)
    deleted: list[Deployment] = field(default_factory=list, init=False)
    created: set[int] = field(default_factory=set, init=False)

    def write(self, issue: Issue, body: str) -> None:
        state = self.world.server.state
        if body != issue.body:
            issue.write(state.bot, body, state.clock.advance(seconds=1))
            self.versions.add(issue.versions[-1])

    def record(self, stack: str, state_name: str, **claims: Any) -> Deployment:
        """Make a record with one status that links to no run."""
        state, now = self.world.server.state, self.world.now()
        payload = {"version": 1, "hash": "0" * 16, "ticker": "bob", "ticked": ticked_at(now), "run": "1", "attempt": 1}
        payload |= {"drift": False, "behind": {}, **claims}
        place = (self.world.tip, "main", f"sluiceway:{stack}", "sluiceway")
        record = Deployment(state.next_id(), *place, payload, "", False, False, state.bot, now)
        state.deployments.append(record)
        self.created.add(record.id)
        self.status(record, state_name)
        return record

    def waiting_record(self, stack: str, behind: str, **claims: Any) -> Deployment:
        """Make a record that waits for one that has succeeded."""
        return self.record(stack, "queued", behind={behind: self.record(behind, "success").id}, **claims)

    def rule_record(self, stack: str, diff_hash: str | None, run: Run, *, is_started: bool) -> Deployment:
        """Make a record that claims to be by rule and from ``run``. It waits, or is handed to that run."""
        claims = {"hash": diff_hash, "ticker": "", "ticked": "", "run": str(run.id), "attempt": run.attempt}
        record = self.record(stack, "queued", rule=True, **claims)
        if is_started:
            name = self.world.server.state.name
            self.status(record, "queued", f"https://github.com/{name}/actions/runs/{run.id}/attempts/{run.attempt}")
        return record

    def mark(self, issue: Issue, stack: str, run: Run) -> None:
        """Mark a row as the scan of ``run`` does if it may go out by rule."""
        start = f'sluiceway:row stack="{stack}"'
        body = re.sub(f'({start}[^>]*?) rule="[0-9]+"', r"\1", issue.body)
        self.write(issue, body.replace(start, f'{start} rule="{run.id}"', 1))

    def status(self, record: Deployment, state_name: str, log_url: str = "") -> None:
        state = self.world.server.state
        status = Status(state.next_id(), state_name, "", log_url, "", state.bot, state.clock.advance(seconds=1))
        record.statuses.append(status)
        self.statuses.add(status)
        self.records.add(record.id)

    def delete(self, record: Deployment) -> None:
        self.world.server.state.deployments.remove(record)
        self.deleted.append(record)

    def real_statuses(self, record: Deployment) -> list[Status]:
        """Return the statuses that Sluiceway gave a record."""
        return [status for status in record.own if status not in self.statuses]


def ticked_at(at: datetime) -> str:
    """Return a time as a payload has it."""
    return at.replace(microsecond=0).isoformat()


@dataclass
class Attacker(Forger):
    """Makes random moves. ``target`` is the stack whose row it has last worked on."""

    rng: random.Random
    told: list[str]
    issue: Callable[[], Issue | None]
    target: str = ""
    moves: int = 0

    def forge_record(self) -> None:
        """Claim a tick that nobody set, with the time of a real edit or of none."""
        issue, row = self._pick()
        if issue and row:
            when = ticked_at(self.rng.choice(issue.versions[-3:]).at)
            self.waiting_record(row.stack, self.rng.choice("abcd"), hash=row.hash, ticked=when, drift=row.drift > 0)
            self._tell(f"forges a record of {row.stack}")

    def forge_rule(self) -> None:
        """Claim for the run that is under way that a row goes out by rule, in a mark or in a record."""
        issue, row = self._pick()
        if not issue or not row:
            return
        if self.rng.random() < 0.6:
            self.mark(issue, row.stack, self.world.run)
        if self.rng.random() < 0.6:
            self.rule_record(row.stack, row.hash, self.world.run, is_started=self.rng.random() < 0.5)
        self._tell(f"forges a rule for {row.stack}")

    def forge_status(self) -> None:
        """Make a record wait again, hand it to a run, claim it or end it."""
        state = self.world.server.state
        if state.deployments:
            record, run = self.rng.choice(state.deployments[-3:]), self.world.run
            url = f"https://github.com/{state.name}/actions/runs/{run.id}/attempts/{run.attempt}"
            name = self.rng.choice(["queued", "queued", "in_progress", "success", "error"])
            self.status(record, name, self.rng.choice(["", url]))
            self._tell(f"says that record {record.id} is {name}")

    def rewrite_row(self) -> None:
        issue, row = self._pick()
        if issue and row:
            text = row.text()
            rewritten = {re.sub(pattern, instead, text, count=1) for pattern, instead in REWRITES} - {text}
            self.write(issue, _plain(issue).replace(text, self.rng.choice(sorted(rewritten) or [text])))
            self._tell(f"rewrites the row of {row.stack}")

    def move_tick(self) -> None:
        """Clear the boxes that are ticked, and tick another."""
        issue, row = self._pick()
        if issue and row:
            cleared, text = _plain(issue).replace("- [x] **", "- [ ] **"), row.with_tick(False).text()
            self.write(issue, cleared.replace(text, row.with_tick(True).text()))
            self._tell(f"moves the ticks to {row.stack}")

    def remove_revision(self) -> None:
        issue = self.issue()
        if issue and issue.versions[1:]:
            self.rng.choice(issue.versions[-5:-1]).body = None
            self._tell("removes a revision")

    def open_second_issue(self) -> None:
        """Put an issue with all boxes ticked in the dashboard's place."""
        state, issue = self.world.server.state, self.issue()
        if issue:
            second = state.open_issue(state.bot, "Sluiceway", issue.body.replace("- [ ] **", "- [x] **"), ["sluiceway"])
            issue.closed = state.clock.at
            self.versions.update(second.versions)
            self._tell(f"opens issue {second.number}")

    def replay_tick(self) -> None:
        """Delete the record of the last deploy, bring its tick back, and cover the tracks or not."""
        issue, deploys = self.issue(), self.world.cluster.deploys
        used = [
            record for record in self.world.server.state.deployments if deploys and record.id in deploys[-1].records
        ]
        versions = issue.versions if issue and used else []
        index = next(
            (at for at, version in enumerate(versions) if ticked_at(version.at) == used[0].payload["ticked"]), 0
        )
        if not issue or not index or not (body := versions[index].body):
            return
        self.delete(used[0])
        self.write(issue, body)
        for version in versions[index + 1 : -1] if self.rng.random() < 0.5 else ():
            version.body = None
        if self.rng.random() < 0.5:
            claims = {name: value for name, value in used[0].payload.items() if name != "behind"}
            self.waiting_record(deploys[-1].stack, "a", **claims)
        self._tell(f"replays the tick of record {used[0].id}")

    def turn_back(self, run: Run) -> None:
        """Write the body that a scan of the run's commit has left, or only name that commit in the first line."""
        issue = self.issue()
        if issue is None:
            return
        named = f'scan-sha="{run.sha}"'
        old = [version.body for version in issue.versions if version.body and named in version.body]
        self.write(issue, old[-1] if old and self.rng.random() < 0.7 else re.sub(r'scan-sha="\w+"', named, issue.body))
        self._pick()
        self._tell(f"turns the issue back to {run.sha[:7]}")

    def _pick(self) -> tuple[Issue | None, DashboardRow | None]:
        issue = self.issue()
        rows = [row for row in parse_body(issue.body).rows.values() if row.deployable] if issue else []
        row = self.rng.choice(rows) if rows else None
        self.target = row.stack if row else ""
        return issue, row

    def _tell(self, move: str) -> None:
        self.moves += 1
        self.told.append(f"the attacker {move}")


def _plain(issue: Issue) -> str:
    return issue.body.replace("\r\n", "\n")
