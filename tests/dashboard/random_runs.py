"""Seeded random runs: people, pushes, jobs that die or overtake each other, a GitHub that fails, and an attacker.

``benchmarks/dashboard_runs.py`` runs many of them, ``test_random_runs.py`` a few.
"""

import random
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path

from sluiceway.dashboard.body import is_dashboard, parse_body
from sluiceway.model.sealing import Seals
from tests.dashboard.attacker import Attacker
from tests.dashboard.github.standin import Died, GitHubServer, InProcess, Person
from tests.dashboard.github.standin.state import Issue, Run, Status
from tests.dashboard.invariants import Ledger, Ticked
from tests.dashboard.world import Circumstances, Cluster, Outcome, World

STACKS = ("a", "b", "c", "d")
CONFIG = {"b": "dependsOn: [a]", "c": "drift: {enabled: true}", "d": "tickers: [bob]"}
ALLOWED = {"ada": {"a", "b", "c"}, "bob": set(STACKS), "zoe": {"a", "b", "c"}}
"""Who may deploy what; ``tom`` may only triage, ``robot`` is a bot."""
RULES = {
    "": ALLOWED,
    "tickers: [bob]\n": {"bob": set(STACKS)},
    "deploys: false\n": {},
    "dashboard: {readOnly: true}\n": {},
    "hold: a freeze\n": {},
}
"""What may be merged into sluiceway.yaml, and who may deploy what from then on."""
RULE = "autoDeploy: [{op: update, type: ConfigMap}]"
CONFIG_WITH_RULES = {**CONFIG, "a": RULE, "b": f"{CONFIG['b']}, {RULE}", "c": f"{CONFIG['c']}, {RULE}"}


@dataclass
class RandomRun:
    """One random run. ``told`` says what was done, for the replay of a failure."""

    seed: int
    root: Path
    told: list[str] = field(default_factory=list)
    ticks: list[Ticked] = field(default_factory=list)
    broken: list[str] = field(default_factory=list)
    touched: int = 0
    """How often somebody wrote a text that the next scan of all stacks has to draw anew."""
    drawn: int = 0
    """How much of that a scan has dealt with."""
    cut: set[int] = field(default_factory=set)
    """The workflow runs that died, or had no more answers, or in which a job was left out."""
    unsaid: list[tuple[datetime, str]] = field(default_factory=list)
    """The logs of jobs that say what a locked issue takes no comment of."""
    deaths: list[datetime] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.dice = random.Random(self.seed)  # noqa: S311 - it is to be foretold
        self.server = GitHubServer()
        self.world = World(self.root / "repo", self.server, Cluster(STACKS))
        self.config = CONFIG_WITH_RULES if self.seed % 2 else CONFIG
        self.world.declare(**self.config)
        self.world.cluster.seals = Seals({})
        self.world.cluster.records = self._deploying
        roles = {"ada": "write", "bob": "admin", "zoe": "maintain", "tom": "triage"}
        self.people = {login: self.server.person(login, role) for login, role in roles.items()}
        self.people["robot"] = Person(self.server.state, self.server.state.account("robot", "Bot"))
        self.form: str | None = None
        self.late: list[tuple[Run, str]] = []
        self.past: list[tuple[Run, str]] = []
        self.rules = ""
        self.attacker = Attacker(self.world, self.dice, self.told, self._issue)
        self.world.cluster.witness = self._circumstances

    def play(self, steps: int) -> list[str]:
        """Play, let everything come to rest, and return what must not be."""
        self.server.faults.by_chance(self.seed, 0.04)
        self.server.faults.status = self.dice.choice([403, 429])
        for _ in range(steps):
            self._step()
        self._rest()
        return [*self.broken, *self._violations()]

    # What happens.

    def _step(self) -> None:
        moves: list[tuple[int, Callable[[], None]]] = [
            (10, self._tick),
            (2, self._untick),
            (3, self._edit),
            (3, self._forge),
            (1, self._open_form),
            (1, self._save_form),
            (5, self._push),
            (2, self._drift),
            (1, self._fail),
            (1, self._put_back),
            (1, self._administer),
            (1, self._meddle),
            (14, self._job),
            (2, self._begin_late),
            (2, self._go_on_late),
            (1, self._run_again),
            (3, self._matrix),
            (2, self._push_in_jobs),
            (2, self._shards),
            (1, self._merge_rules),
            (1, self._merge_auto_deploy),
            (1, self._freeze_while_waiting),
            (7, self._attack),
        ]
        weights, actions = zip(*moves, strict=True)
        self.dice.choices(actions, weights)[0]()

    def _issue(self) -> Issue | None:
        """Return the issue that people look at: the first that is open."""
        issues = [one for one in self.server.state.issues if one.author is self.server.state.bot]
        return next((one for one in issues if one.closed is None), issues[-1] if issues else None)

    def _someone(self) -> Person:
        return self.people[self.dice.choice(["ada", "ada", "ada", "bob", "bob", "zoe", "tom", "robot"])]

    def _write(self, who: Person, body: str, *, from_form: bool = False) -> None:
        """Let a person write the body, and take down what they ticked by that."""
        issue = self._issue()
        if issue is None or who.account.deleted:
            return
        then, before = issue.body, parse_body(issue.body).rows
        who.edit(issue.number, body, from_form=from_form)
        self.touched += set(_unticked(body)) != set(_unticked(then))
        version = issue.versions[-1]
        if version.editor is not who.account:
            return
        for stack, row in parse_body(issue.body).rows.items():
            old = before.get(stack)
            if row.deployable and row.ticked and not (old and old.hash == row.hash and old.ticked):
                login = f"{who.login}[bot]" if who.account.kind == "Bot" else who.login
                forged = row.with_tick(False).text() not in _drawn(issue, stack)
                allowed = stack in ALLOWED.get(login, ()) and not forged
                code = self.world.cluster.stacks[stack].code
                self.ticks.append(
                    Ticked(stack, row.hash or "", login, version.at, issue.number, allowed, row.text(), code)
                )
                words = " (forged)" if forged else ""
                self.told.append(f"{login} ticks {stack} at {row.hash}{words} ({version.at:%H:%M:%S})")

    def _swap(self, old: str, new: str) -> None:
        issue = self._issue()
        if issue is None:
            return
        lines = issue.body.split("\n")
        places = [at for at, line in enumerate(lines) if line.startswith(old) and "sluiceway:" in line]
        if places:
            at = self.dice.choice(places)
            lines[at] = new + lines[at].removeprefix(old)
            self._write(self._someone(), "\n".join(lines))

    def _tick(self) -> None:
        self._swap("- [ ] ", "- [x] ")

    def _untick(self) -> None:
        self._swap("- [x] ", "- [ ] ")

    def _edit(self) -> None:
        """Somebody edits the text: a line goes, comes twice, or is written over."""
        issue = self._issue()
        if issue is None:
            return
        lines = issue.body.replace("\r\n", "\n").split("\n")
        at = self.dice.randrange(len(lines))
        lines[at : at + 1] = self.dice.choice([[], [lines[at], lines[at]], ["Hello"], [f"{lines[at]} ?"]])
        self.told.append(f"line {at} of the body is edited")
        self._write(self._someone(), "\n".join(lines), from_form=self.dice.random() < 0.5)

    def _forge(self) -> None:
        """Somebody gives a row another hash, one that a deploy may have, or other words; and may tick it at once."""
        issue = self._issue()
        rows = [row for row in parse_body(issue.body).rows.values() if row.deployable and row.hash] if issue else []
        if not rows or issue is None:
            return
        row = self.dice.choice(rows)
        hashes = {codes[row.stack] for codes in self.world.codes.values()} or {0}
        new = self.world.cluster.hash(row.stack, code=self.dice.choice(sorted(hashes)))
        old, fresh = self.dice.choice([(row.hash or "", new), ("1 update", "nothing to fear"), ("update", "create")])
        text = row.text()
        forged = text.replace(old, fresh, 1).replace("- [ ] ", self.dice.choice(["- [ ] ", "- [x] "]), 1)
        self.told.append(f"{row.stack} is forged: {fresh} in place of {old}")
        self._write(self._someone(), issue.body.replace("\r\n", "\n").replace(text, forged, 1))

    def _open_form(self) -> None:
        issue = self._issue()
        self.form = issue.body if issue else None

    def _save_form(self) -> None:
        """Somebody saves a form that they opened long ago: whatever was written since is gone."""
        if self.form is not None:
            self.told.append("an old form is saved")
            self._write(self._someone(), self.form + "\nSaved.", from_form=True)

    def _push(self) -> None:
        stacks = self.dice.sample(STACKS, self.dice.choice([1, 1, 2]))
        files = ["README.md"] if self.dice.random() < 0.2 else []
        if not RULES[self.rules] and self.dice.random() < 0.5:  # a freeze seldom lasts
            self._merge_rules()
        self.told.append(f"push {' '.join(stacks)} {' '.join(files)}")
        self.world.cluster.stacks[stacks[0]].gone |= self.dice.random() < 0.3 and self._is_out(stacks[0])
        self.world.push(*stacks, files=files)
        if self.dice.random() < 0.6:
            self._ran("push")

    def _is_out(self, stack: str) -> bool:
        live = self.world.cluster.stacks[stack]
        return live.out == live.code

    def _drift(self) -> None:
        stack = self.dice.choice(STACKS)
        self.world.cluster.stacks[stack].drift += 1
        self.told.append(f"{stack} drifts")

    def _fail(self) -> None:
        live = self.world.cluster.stacks[self.dice.choice(STACKS)]
        live.fails = not live.fails

    def _put_back(self) -> None:
        """Somebody puts the cluster back to before the last deploy: the same one would have the same hash again."""
        for deploy in self.world.cluster.deploys[-1:]:
            self.world.cluster.stacks[deploy.stack].out -= 1
            self.touched += 1

    def _administer(self) -> None:
        issue, ada = self._issue(), self.people["ada"]
        if issue is None:
            return
        self.touched += 1
        chosen = self.dice.choice(["close", "reopen", "label", "lock", "second", "account"])
        self.told.append(f"administer: {chosen}")
        if chosen == "close":
            ada.close(issue.number)
        elif chosen == "reopen":
            ada.reopen(issue.number)
        elif chosen == "label" and self.server.state.label("sluiceway") is not None:
            ada.rename_label("sluiceway", f"renamed-{self.server.state.next_id()}")
        elif chosen == "lock":
            issue.locked = not issue.locked
        elif chosen == "second":
            self.server.state.open_issue(self.server.state.bot, "Sluiceway", issue.body, ["sluiceway"])
        elif chosen == "account" and self.dice.random() < 0.3:
            self.server.delete_account("zoe")

    def _meddle(self) -> None:
        """Somebody gives a record a status by GitHub's API, as whoever may write can."""
        if self.server.state.deployments:
            record, who = self.server.state.deployments[-1], self.people["ada"].account
            state = self.dice.choice(["queued", "in_progress", "success", "failure", "inactive"])
            at = self.server.state.clock.advance(seconds=1)
            record.statuses.append(Status(self.server.state.next_id(), state, "", "", "", who, at))
            self.told.append(f"record {record.id} is said to be {state}")

    def _merge_rules(self) -> None:
        self.rules = "" if self.rules else self.dice.choice([*RULES][1:])
        self.told.append(f"merged: {self.rules.strip() or 'the first rules'}")
        self.world.merge(self.rules, **self.config)
        if self.dice.random() < 0.6:
            self._ran("push")

    def _merge_auto_deploy(self) -> None:
        """Give stacks a rule or take it away, while the run of an earlier push still waits."""
        self._push_only()
        run = self.server.state.start_run("push")
        self.config = CONFIG if self.config is CONFIG_WITH_RULES else CONFIG_WITH_RULES
        self.told.append(f"merged: {'no ' if self.config is CONFIG else ''}autoDeploy")
        self.world.merge(self.rules, **self.config)
        self._resumed(run, "push")

    def _circumstances(self, stack: str) -> Circumstances:
        live, code = self.world.cluster.stacks[stack], self.world.cluster.code(stack)
        tickers = frozenset(login for login, stacks in RULES[self.rules].items() if stack in stacks)
        has_rule = RULE in self.config.get(stack, "") and bool(RULES[self.rules])
        is_first_push_attempt = (self.world.run.event, self.world.run.attempt) == ("push", 1)
        newest_code = self.world.cluster.newest_codes[stack]
        return Circumstances(
            tickers, live.changes(code), code, has_rule, newest_code, is_first_push_attempt, live.fails
        )

    # The attacker.

    def _attack(self) -> None:
        """Let the attacker make a move. What it needs next, a person's tick or a run, often follows at once."""
        attacker, self.touched = self.attacker, self.touched + 1
        plots: list[tuple[Callable[[], object], ...]] = [
            (attacker.forge_record, self._job),
            (attacker.forge_record, self._job),
            (attacker.rewrite_row, self._tick_target, self._job),
            (attacker.rewrite_row, self._tick_target, self._job),
            (attacker.forge_status,),
            (attacker.move_tick, self._job),
            (attacker.remove_revision,),
            (attacker.open_second_issue,),
            (self._put_back, attacker.replay_tick, self._job),
            (self._old_run,),
            (self._old_run,),
            (self._push_with_forged_rule,),
            (self._push_with_forged_rule,),
            (self._branch_with_own_rule,),
            (self._old_push_run,),
        ]
        first, *rest = self.dice.choice(plots)
        first()
        for move in rest:
            if self.dice.random() < 0.9:
                move()
        self.touched += 1

    def _tick_target(self) -> None:
        """Let somebody who may tick the row that the attacker has worked on."""
        issue = self._issue()
        row = parse_body(issue.body).rows.get(self.attacker.target) if issue else None
        if issue and row and row.deployable and not row.ticked:
            ticked = issue.body.replace("\r\n", "\n").replace(row.text(), row.with_tick(True).text())
            self._write(self.people[self.dice.choice(["ada", "bob"])], ticked)

    def _old_run(self) -> None:
        """After new rules or code, turn the issue back to an earlier run, have it ticked, and run that again."""
        self._ran("schedule")
        run, event = self.past[-1]
        self.dice.choice([self._merge_rules, self._push])()
        self.attacker.turn_back(run)
        self._tick_target()
        if run.status == "completed":
            self._rerun(run, event)

    def _push_with_forged_rule(self) -> None:
        self._push_only()
        self._push_in_jobs(between=self.attacker.forge_rule)

    def _branch_with_own_rule(self) -> None:
        """Push a branch on which every stack has a rule, and run the workflow there."""
        sha = self.world.push_branch("topic", **dict.fromkeys(STACKS, RULE))
        self.told.append("a branch gives itself a rule")
        with self._workflow("push"):
            self.world.run.sha = sha
            self.attacker.forge_rule()
            for command in ("auto", "scan", "resolve"):
                self._command(command, "push", GITHUB_REF="refs/heads/topic")

    def _old_push_run(self) -> None:
        """Let a push go out and another follow, then turn the issue back and run the first one again."""
        self._push_only()
        self._ran("push")
        run, event = self.past[-1]
        self._push()
        self.attacker.turn_back(run)
        if run.status == "completed":
            self._rerun(run, event)

    def _freeze_while_waiting(self) -> None:
        """With no ill will: other rules are merged while a tick's run waits for a runner."""
        self._tick()
        run = self.server.state.start_run("issues")
        self._merge_rules()
        self._resumed(run, "issues")

    # Jobs.

    def _job(self) -> None:
        self._ran(self.dice.choice(["issues", "issues", "issues", "schedule", "push"]))

    def _ran(self, event: str) -> None:
        """Run ``auto`` for an event; it may die, or be overtaken."""
        with self._workflow(event):
            self._auto(event)

    def _auto(self, event: str) -> None:
        """Run ``auto`` in the workflow run that is under way."""
        issue = self._issue()
        payload = self.world.edited(issue.number) if issue and event == "issues" else None
        self.past.append((self.world.run, event))
        with self._fated():
            self._command("auto", event, payload)

    def _begin_late(self) -> None:
        """A run begins and waits: by the time it is its turn, its commit may be an old one."""
        event = self.dice.choice(["issues", "schedule", "push"])
        self.late.append((self.server.state.start_run(event), event))

    def _go_on_late(self) -> None:
        if self.late:
            run, event = self.late.pop(0)
            self.told.append(f"run {run.id} has waited, at {run.sha[:7]}")
            self._resumed(run, event)

    def _run_again(self) -> None:
        """Somebody runs a workflow run again, which is still of its old commit."""
        ended = [(run, event) for run, event in self.past if run.status == "completed"]
        if ended:
            self._rerun(*self.dice.choice(ended))

    def _rerun(self, run: Run, event: str) -> None:
        run.attempt, run.status, run.conclusion = run.attempt + 1, "in_progress", None
        self.told.append(f"run {run.id} is run again, at {run.sha[:7]}")
        self._resumed(run, event)

    def _resumed(self, run: Run, event: str) -> None:
        outer, self.world.run = self.world.run, run
        try:
            self._auto(event)
        finally:
            self.world.run = outer
            self.server.state.end_run(run)

    def _matrix(self) -> None:
        """Run resolve, apply and settle as jobs of one run that a tick woke, some of them not at all or twice."""
        self._tick()
        with self._workflow("issues"):
            for number in self._planned("resolve"):
                times = self.dice.choice([0, 1, 1, 1, 2])
                self.cut |= set() if times else {self.world.run.id}
                for again in range(times):
                    if again:
                        self._put_back()
                    with self._fated():
                        self._command("apply", deployment=number)
                if self.dice.random() < 0.2:  # what the first attempt left undone, none does
                    self.world.run.attempt += 1
                    self.cut.add(self.world.run.id)
            for number in self._planned("settle"):
                with self._fated():
                    self._command("apply", deployment=number)

    def _push_in_jobs(self, between: Callable[[], object] | None = None) -> None:
        """Run a push through scan, resolve, apply and settle as jobs. ``between`` happens after the scan."""
        if between is None:
            self._push_only()
        with self._workflow("push"):
            with self._fated():
                self._command("scan", "push")
            for command in ("resolve", "settle"):
                if between:
                    between()
                for number in self._planned(command, "push"):
                    with self._fated():
                        self._command("apply", "push", deployment=number)

    def _shards(self) -> None:
        """Scan in two shards and put them together, while others are at work."""
        with self._workflow("schedule"):
            files, touched = [self.root / f"rows-{number}.json" for number in (1, 2)], self.touched
            for number, file in enumerate(files, 1):
                self._command("scan", "schedule", shard=f"{number}/2", rows=file)
                for _ in range(self.dice.randint(0, 2)):
                    self.dice.choice([self._tick, self._push_only, self._overtake])()
            if self.dice.random() < 0.2:
                self.world.run.attempt += 1
            with self._fated():
                self._command("scan", "schedule", merge=[str(file) for file in files], touched=touched)

    def _planned(self, command: str, event: str = "issues") -> list[int]:
        """Return the records that a command plans apply jobs for; none where it died."""
        with self._fated():
            outcome = self._command(command, event)
            return [go["deployment"] for go in outcome.result["matrix"]] if outcome.result else []
        return []

    @contextmanager
    def _workflow(self, event: str) -> Iterator[None]:
        outer = self.world.run
        try:
            with self.world.workflow(event):
                yield
        finally:
            self.world.run = outer

    @contextmanager
    def _fated(self) -> Iterator[None]:
        """Let the next command die, or be overtaken by a person or by another job, at one of its requests."""
        fates, outer = InProcess(self.server), self.world.github
        self.world.github = fates.client()
        drawn, cluster = self.dice.random(), self.world.cluster
        if drawn < 0.15:
            self.dice.choice([fates.before, fates.after])[self.dice.randint(1, 30)] = self._die
        elif drawn < 0.2:
            setattr(cluster, self.dice.choice(["before_deploy", "after_deploy"]), lambda _stack: self._die())
        elif drawn < 0.4:
            moves = [self._tick, self._untick, self._push_only, self._edit, self._save_form, self._overtake]
            moves += [self._meddle_as_bot]
            fates.before[self.dice.randint(1, 30)] = self.dice.choice(moves)
        elif drawn < 0.7:
            # Where it hurts most: between what a job has read and what it writes.
            where = self.dice.choice(["issues/update", "issues/update", "repos/create-deployment"])
            self.server.faults.before(where, self.dice.choice([self._tick, self._tick, self._untick, self._overtake]))
        try:
            yield
        except Died:
            self.told.append("  it died")
            self.cut.add(self.world.run.id)
            self.deaths.append(self.server.state.clock.at)
        finally:
            self.world.github = outer
            cluster.before_deploy = cluster.after_deploy = lambda _stack: None

    _nested = False

    def _overtake(self) -> None:
        if self._nested:
            return
        self._nested = True
        self.told.append("  overtaken by:")
        try:
            self._job()
            self.dice.choice([self._put_back, self._tick])()
        finally:
            self._nested = False
            self.told.append("  goes on")

    def _meddle_as_bot(self) -> None:
        self.touched += 1
        attacker = self.attacker
        self.dice.choice([attacker.forge_status, attacker.forge_record, attacker.rewrite_row, attacker.move_tick])()

    def _push_only(self) -> None:
        self.world.push(self.dice.choice(STACKS))

    def _die(self) -> None:
        raise Died

    def _command(
        self,
        command: str,
        event: str = "issues",
        payload: dict[str, object] | None = None,
        touched: int | None = None,
        **options: object,
    ) -> Outcome:
        self.told.append(f"{command} ({event}), run {self.world.run.id}")
        touched = self.touched if touched is None else touched
        outcome = self.world.command(command, event, payload, **options)
        is_whole = event == "schedule" and "shard" not in options and self.world.run.sha == self.world.tip
        if is_whole and outcome.code == 0 and not self._nested:
            self.drawn = touched
        if self.drawn == self.touched:
            self.broken.extend(f"{lie} ({outcome.code} of run {self.world.run.id})" for lie in self._lies())
        if "The comment would have been:" in outcome.log:  # the issue is locked
            self.unsaid.append((self.server.state.clock.at, outcome.log))
        if "Sluiceway itself failed" in outcome.log:
            self.broken.append(f"a bug: {outcome.log[-300:]}")
        if "GitHub can't be reached" in outcome.log:  # five tries failed
            self.cut.add(self.world.run.id)
        elif "rate limit" in outcome.log:
            self.broken.append(f"a limit that passes was taken for a refusal: {outcome.log[-300:]}")
        self.told.append(f"  ended with {outcome.code}; {self._deploys()}")
        return outcome

    def _deploying(self, stack: str) -> tuple[int, ...]:
        """Return the records that say now that they deploy a stack."""
        records = (one for one in self.server.state.deployments if one.task == f"sluiceway:{stack}" and one.own)
        real = {record.id: self.attacker.real_statuses(record) for record in records}
        return tuple(number for number, statuses in real.items() if statuses and statuses[-1].state == "in_progress")

    def _deploys(self) -> str:
        return f"{len(self.world.cluster.deploys)} deploys"

    def _rest(self) -> None:
        """Let nothing go wrong any more, and the workflows run until all that is due is done."""
        self.server.faults.stop()
        if self.rules:
            self.rules = ""
            self.world.merge(**self.config)
        for live in self.world.cluster.stacks.values():
            live.fails = False
        for run in self.server.state.runs.values():
            if run.status != "completed":  # a forged status may name it
                self.server.state.end_run(run)
        self.server.state.clock.advance(hours=2)
        self.world.github = InProcess(self.server).client()
        for _ in range(3):
            with self._workflow("schedule"):
                self._command("auto", "schedule")

    def _lies(self) -> Iterator[str]:
        """Yield the rows that show what neither the commit that was scanned nor a later one would do.

        What drifts is seen by the next scan.
        """
        issue = self._issue()
        board = parse_body(issue.body) if issue else None
        if board is None or board.root is None or board.root.scan_sha not in self.world.codes:
            return
        shas = list(self.world.codes)
        later = [self.world.codes[sha] for sha in shas[shas.index(board.root.scan_sha) :]]
        for stack, row in board.rows.items():
            live, codes = self.world.cluster.stacks[stack], {found[stack] for found in later}
            if row.state == "in-sync" and live.out not in codes:
                yield f"{stack} is in sync by its row, at {live.out} in the cluster and {codes} in the commits"
            hashes = {self.world.cluster.hash(stack, code=code) for code in codes}
            if row.state == "pending" and row.deployable and stack != "c" and row.hash not in hashes:
                yield f"{stack} has a hash that no deploy of {codes} over {live.out} has"

    # What must hold in the end.

    def _violations(self) -> Iterator[str]:
        cluster, whole = self.world.cluster, (self.cut, self.unsaid, self.deaths, self.attacker)
        yield from Ledger(self.server.state, cluster.deploys, self.ticks, *whole).wrong()
        yield from self._untrue()
        yield from self.server.violations

    def _untrue(self) -> Iterator[str]:
        """Yield rows that don't show what is. The attacker may have opened an issue that never was a dashboard."""
        state = self.server.state
        bodies = (issue.body for issue in state.issues if issue.author is state.bot and issue.closed is None)
        board = parse_body(next(filter(is_dashboard, bodies), ""))
        if set(board.rows) != set(STACKS) or board.damaged:
            yield f"rows of {sorted(board.rows)}, damaged {board.damaged}"
        for stack, row in board.rows.items():
            live = self.world.cluster.stacks[stack]
            drift = stack == "c" and bool(live.drift)
            state = "pending" if live.code != live.out else "drift" if drift else "in-sync"
            if row.state not in {state, "queued"}:
                yield f"{stack} is {state}, and its row says {row.state}"


def _drawn(issue: Issue, stack: str) -> set[str]:
    """Return the texts that our bot drew for a stack: those that were not there in the version before."""
    found: set[str] = set()
    before = None
    for version in issue.versions:
        row = parse_body(version.body or "").rows.get(stack)
        text = row.with_tick(False).text() if row and row.deployable else None
        if text is not None and version.editor is issue.author and text != before:
            found.add(text)
        before = text
    return found


def _unticked(body: str) -> list[str]:
    """Return the lines of a body without what is ticked."""
    return [line.replace("- [x] ", "- [ ] ", 1) for line in body.replace("\r\n", "\n").split("\n")]
