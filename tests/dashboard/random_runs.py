"""Seeded random runs: people, pushes, jobs that die or overtake each other, a GitHub that fails, and an attacker.

``benchmarks/dashboard_runs.py`` runs many of them, ``test_random_runs.py`` a few.
"""

import random
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path

from sluiceway.model.sealing import Seals
from tests.dashboard.attacker import Attacker
from tests.dashboard.github.standin import Died, GitHubServer, InProcess
from tests.dashboard.github.standin.state import Run
from tests.dashboard.invariants import Ledger, find_false_rows, find_stale_rows
from tests.dashboard.random_people import ALLOWED, STACKS, People
from tests.dashboard.world import Circumstances, Cluster, Outcome, World

CONFIG = {"b": "dependsOn: [a]", "c": "drift: {enabled: true}", "d": "tickers: [bob]"}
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
    """One random run. ``log`` says what happened, to help with a failure."""

    seed: int
    root: Path
    log: list[str] = field(default_factory=list)
    violations: list[str] = field(default_factory=list)
    tamper_count: int = 0
    """How often the attacker, or a change in the cluster, may have made a row false."""
    repaired_count: int = 0
    """How many disturbances a scan of all stacks has dealt with."""
    incomplete_runs: set[int] = field(default_factory=set)
    """The ids of the workflow runs that died, could not reach GitHub, or skipped a job."""
    unposted_comments: list[tuple[datetime, str]] = field(default_factory=list)
    """The logs of the jobs whose comment a locked issue refused."""
    deaths: list[datetime] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.rng = random.Random(self.seed)  # noqa: S311 - a seed must repeat its run
        self.server = GitHubServer()
        self.world = World(self.root / "repo", self.server, Cluster(STACKS))
        self.config = CONFIG_WITH_RULES if self.seed % 2 else CONFIG
        self.world.declare(**self.config)
        self.world.cluster.seals = Seals({})
        self.world.cluster.records = self._deploying
        self.people = People(self.world, self.rng, self.log)
        self.queued_runs: list[tuple[Run, str]] = []
        self.past_runs: list[tuple[Run, str]] = []
        self.rules = ""
        self.attacker = Attacker(self.world, self.rng, self.log, self.people.find_issue)
        self.world.cluster.witness = self._circumstances

    def play(self, steps: int) -> list[str]:
        """Play the steps, let the workflows catch up, and return the violated invariants."""
        self.server.faults.by_chance(self.seed, 0.04)
        self.server.faults.status = self.rng.choice([403, 429])
        for _ in range(steps):
            self._step()
        self._catch_up()
        return [*self.violations, *self._check_end_state()]

    # What happens.

    def _step(self) -> None:
        moves: list[tuple[int, Callable[[], None]]] = [
            (10, self.people.tick),
            (2, self.people.untick),
            (3, self.people.edit_line),
            (3, self.people.forge_row),
            (1, self.people.open_form),
            (1, self.people.save_form),
            (5, self._push),
            (2, self._drift),
            (1, self._fail),
            (1, self._revert_cluster),
            (1, self.people.administer),
            (1, self.people.set_status),
            (14, self._job),
            (2, self._queue_run),
            (2, self._start_queued_run),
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
        self.rng.choices(actions, weights)[0]()

    def _push(self) -> None:
        stacks = self.rng.sample(STACKS, self.rng.choice([1, 1, 2]))
        files = ["README.md"] if self.rng.random() < 0.2 else []
        if not RULES[self.rules] and self.rng.random() < 0.5:  # a freeze seldom lasts
            self._merge_rules()
        self.log.append(f"push {' '.join(stacks)} {' '.join(files)}")
        self.world.cluster.stacks[stacks[0]].gone |= self.rng.random() < 0.3 and self._is_deployed(stacks[0])
        self.world.push(*stacks, files=files)
        if self.rng.random() < 0.6:
            self._run_workflow("push")

    def _is_deployed(self, stack: str) -> bool:
        live = self.world.cluster.stacks[stack]
        return live.out == live.code

    def _drift(self) -> None:
        stack = self.rng.choice(STACKS)
        self.world.cluster.stacks[stack].drift += 1
        self.log.append(f"{stack} drifts")

    def _fail(self) -> None:
        live = self.world.cluster.stacks[self.rng.choice(STACKS)]
        live.fails = not live.fails

    def _revert_cluster(self) -> None:
        """Somebody puts the cluster back to before the last deploy: the same one would have the same hash again."""
        for deploy in self.world.cluster.deploys[-1:]:
            self.world.cluster.stacks[deploy.stack].out -= 1
            self.tamper_count += 1

    def _merge_rules(self) -> None:
        self.rules = "" if self.rules else self.rng.choice([*RULES][1:])
        self.log.append(f"merged: {self.rules.strip() or 'the first rules'}")
        self.world.merge(self.rules, **self.config)
        if self.rng.random() < 0.6:
            self._run_workflow("push")

    def _merge_auto_deploy(self) -> None:
        """Give stacks a rule or take it away, while the run of an earlier push still waits."""
        self._push_only()
        run = self.server.state.start_run("push")
        self.config = CONFIG if self.config is CONFIG_WITH_RULES else CONFIG_WITH_RULES
        self.log.append(f"merged: {'no ' if self.config is CONFIG else ''}autoDeploy")
        self.world.merge(self.rules, **self.config)
        self._resume(run, "push")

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
        attacker = self.attacker
        self.tamper_count += 1
        plots: list[tuple[Callable[[], object], ...]] = [
            (attacker.forge_record, self._job),
            (attacker.forge_record, self._job),
            (attacker.rewrite_row, self._tick_attacked_row, self._job),
            (attacker.rewrite_row, self._tick_attacked_row, self._job),
            (attacker.forge_status,),
            (attacker.move_tick, self._job),
            (attacker.remove_revision,),
            (attacker.open_second_issue,),
            (self._revert_cluster, attacker.replay_tick, self._job),
            (self._old_run,),
            (self._old_run,),
            (self._push_with_forged_rule,),
            (self._push_with_forged_rule,),
            (self._branch_with_own_rule,),
            (self._old_push_run,),
        ]
        first, *rest = self.rng.choice(plots)
        first()
        for move in rest:
            if self.rng.random() < 0.9:
                move()
        self.tamper_count += 1

    def _tick_attacked_row(self) -> None:
        self.people.tick_stack(self.attacker.target)

    def _old_run(self) -> None:
        """After new rules or code, turn the issue back to an earlier run, have it ticked, and run that again."""
        self._run_workflow("schedule")
        run, event = self.past_runs[-1]
        self.rng.choice([self._merge_rules, self._push])()
        self.attacker.turn_back(run)
        self._tick_attacked_row()
        if run.status == "completed":
            self._rerun(run, event)

    def _push_with_forged_rule(self) -> None:
        self._push_only()
        self._push_in_jobs(between=self.attacker.forge_rule)

    def _branch_with_own_rule(self) -> None:
        """Push a branch on which every stack has a rule, and run the workflow there."""
        sha = self.world.push_branch("topic", **dict.fromkeys(STACKS, RULE))
        self.log.append("a branch gives itself a rule")
        with self._workflow("push"):
            self.world.run.sha = sha
            self.attacker.forge_rule()
            for command in ("auto", "scan", "resolve"):
                self._command(command, "push", GITHUB_REF="refs/heads/topic")

    def _old_push_run(self) -> None:
        """Let a push go out and another follow, then turn the issue back and run the first one again."""
        self._push_only()
        self._run_workflow("push")
        run, event = self.past_runs[-1]
        self._push()
        self.attacker.turn_back(run)
        if run.status == "completed":
            self._rerun(run, event)

    def _freeze_while_waiting(self) -> None:
        """With no ill will: other rules are merged while a tick's run waits for a runner."""
        self.people.tick()
        run = self.server.state.start_run("issues")
        self._merge_rules()
        self._resume(run, "issues")

    # Jobs.

    def _job(self) -> None:
        self._run_workflow(self.rng.choice(["issues", "issues", "issues", "schedule", "push"]))

    def _run_workflow(self, event: str) -> None:
        """Run ``auto`` for an event; it may die, or be overtaken."""
        with self._workflow(event):
            self._auto(event)

    def _auto(self, event: str) -> None:
        """Run ``auto`` in the workflow run that is under way."""
        issue = self.people.find_issue()
        payload = self.world.edited(issue.number) if issue and event == "issues" else None
        self.past_runs.append((self.world.run, event))
        with self._with_faults():
            self._command("auto", event, payload)

    def _queue_run(self) -> None:
        """A run begins and waits: by the time it is its turn, its commit may be an old one."""
        event = self.rng.choice(["issues", "schedule", "push"])
        self.queued_runs.append((self.server.state.start_run(event), event))

    def _start_queued_run(self) -> None:
        if self.queued_runs:
            run, event = self.queued_runs.pop(0)
            self.log.append(f"run {run.id} has waited, at {run.sha[:7]}")
            self._resume(run, event)

    def _run_again(self) -> None:
        """Somebody runs a workflow run again, which is still of its old commit."""
        ended = [(run, event) for run, event in self.past_runs if run.status == "completed"]
        if ended:
            self._rerun(*self.rng.choice(ended))

    def _rerun(self, run: Run, event: str) -> None:
        run.attempt, run.status, run.conclusion = run.attempt + 1, "in_progress", None
        self.log.append(f"run {run.id} is run again, at {run.sha[:7]}")
        self._resume(run, event)

    def _resume(self, run: Run, event: str) -> None:
        outer, self.world.run = self.world.run, run
        try:
            self._auto(event)
        finally:
            self.world.run = outer
            self.server.state.end_run(run)

    def _matrix(self) -> None:
        """Run resolve, apply and settle as jobs of one run that a tick woke, some of them not at all or twice."""
        self.people.tick()
        with self._workflow("issues"):
            for number in self._plan_matrix("resolve"):
                times = self.rng.choice([0, 1, 1, 1, 2])
                self.incomplete_runs |= set() if times else {self.world.run.id}
                for again in range(times):
                    if again:
                        self._revert_cluster()
                    with self._with_faults():
                        self._command("apply", deployment=number)
                if self.rng.random() < 0.2:  # what the first attempt left undone, none does
                    self.world.run.attempt += 1
                    self.incomplete_runs.add(self.world.run.id)
            for number in self._plan_matrix("settle"):
                with self._with_faults():
                    self._command("apply", deployment=number)

    def _push_in_jobs(self, between: Callable[[], object] | None = None) -> None:
        """Run a push through scan, resolve, apply and settle as jobs. ``between`` happens after the scan."""
        if between is None:
            self._push_only()
        with self._workflow("push"):
            with self._with_faults():
                self._command("scan", "push")
            for command in ("resolve", "settle"):
                if between:
                    between()
                for number in self._plan_matrix(command, "push"):
                    with self._with_faults():
                        self._command("apply", "push", deployment=number)

    def _shards(self) -> None:
        """Scan in two shards and put them together, while others are at work."""
        with self._workflow("schedule"):
            files, disturbances = [self.root / f"rows-{number}.json" for number in (1, 2)], self._count_disturbances()
            for number, file in enumerate(files, 1):
                self._command("scan", "schedule", shard=f"{number}/2", rows=file)
                for _ in range(self.rng.randint(0, 2)):
                    self.rng.choice([self.people.tick, self._push_only, self._overtake])()
            if self.rng.random() < 0.2:
                self.world.run.attempt += 1
            with self._with_faults():
                self._command("scan", "schedule", merge=[str(file) for file in files], disturbances=disturbances)

    def _plan_matrix(self, command: str, event: str = "issues") -> list[int]:
        """Return the records that a command plans apply jobs for; none where it died."""
        with self._with_faults():
            outcome = self._command(command, event)
            return [entry["deployment"] for entry in outcome.result["matrix"]] if outcome.result else []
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
    def _with_faults(self) -> Iterator[None]:
        """Let the next command die, or be overtaken by a person or by another job, at one of its requests."""
        transport, outer = InProcess(self.server), self.world.github
        self.world.github = transport.client()
        chance, cluster = self.rng.random(), self.world.cluster
        if chance < 0.15:
            self.rng.choice([transport.before, transport.after])[self.rng.randint(1, 30)] = self._die
        elif chance < 0.2:
            setattr(cluster, self.rng.choice(["before_deploy", "after_deploy"]), lambda _stack: self._die())
        elif chance < 0.4:
            moves = [
                self.people.tick,
                self.people.untick,
                self._push_only,
                self.people.edit_line,
                self.people.save_form,
                self._overtake,
            ]
            moves += [self._attack_during_job]
            transport.before[self.rng.randint(1, 30)] = self.rng.choice(moves)
        elif chance < 0.7:
            # Where it hurts most: between what a job has read and what it writes.
            where = self.rng.choice(["issues/update", "issues/update", "repos/create-deployment"])
            self.server.faults.before(
                where, self.rng.choice([self.people.tick, self.people.tick, self.people.untick, self._overtake])
            )
        try:
            yield
        except Died:
            self.log.append("  it died")
            self.incomplete_runs.add(self.world.run.id)
            self.deaths.append(self.server.state.clock.at)
        finally:
            self.world.github = outer
            cluster.before_deploy = cluster.after_deploy = lambda _stack: None

    _nested = False

    def _overtake(self) -> None:
        if self._nested:
            return
        self._nested = True
        self.log.append("  overtaken by:")
        try:
            self._job()
            self.rng.choice([self._revert_cluster, self.people.tick])()
        finally:
            self._nested = False
            self.log.append("  goes on")

    def _attack_during_job(self) -> None:
        self.tamper_count += 1
        attacker = self.attacker
        self.rng.choice([attacker.forge_status, attacker.forge_record, attacker.rewrite_row, attacker.move_tick])()

    def _push_only(self) -> None:
        self.world.push(self.rng.choice(STACKS))

    def _die(self) -> None:
        raise Died

    def _command(
        self,
        command: str,
        event: str = "issues",
        payload: dict[str, object] | None = None,
        disturbances: int | None = None,
        **options: object,
    ) -> Outcome:
        self.log.append(f"{command} ({event}), run {self.world.run.id}")
        disturbances = self._count_disturbances() if disturbances is None else disturbances
        outcome = self.world.command(command, event, payload, **options)
        is_full_scan = event == "schedule" and "shard" not in options and self.world.run.sha == self.world.tip
        if is_full_scan and outcome.code == 0 and not self._nested:
            self.repaired_count = disturbances
        if self.repaired_count == self._count_disturbances():
            for problem in find_false_rows(self.world, self.people.find_issue()):
                self.violations.append(f"{problem} ({outcome.code} of run {self.world.run.id})")
        if "The comment would have been:" in outcome.log:  # the issue is locked
            self.unposted_comments.append((self.server.state.clock.at, outcome.log))
        if "Sluiceway itself failed" in outcome.log:
            self.violations.append(f"a bug: {outcome.log[-300:]}")
        if "GitHub can't be reached" in outcome.log:  # five tries failed
            self.incomplete_runs.add(self.world.run.id)
        elif "rate limit" in outcome.log:
            self.violations.append(f"a limit that passes was taken for a refusal: {outcome.log[-300:]}")
        self.log.append(f"  ended with {outcome.code}; {self._deploys()}")
        return outcome

    def _count_disturbances(self) -> int:
        return self.people.edit_count + self.tamper_count

    def _deploying(self, stack: str) -> tuple[int, ...]:
        """Return the records that say now that they deploy a stack."""
        records = [record for record in self.server.state.deployments if record.task == f"sluiceway:{stack}"]
        real = {record.id: self.attacker.real_statuses(record) for record in records if record.own}
        return tuple(number for number, statuses in real.items() if statuses and statuses[-1].state == "in_progress")

    def _deploys(self) -> str:
        return f"{len(self.world.cluster.deploys)} deploys"

    def _catch_up(self) -> None:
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

    # What must hold in the end.

    def _check_end_state(self) -> Iterator[str]:
        excuses = (self.incomplete_runs, self.unposted_comments, self.deaths, self.attacker)
        yield from Ledger(self.server.state, self.world.cluster.deploys, self.people.ticks, *excuses).wrong()
        yield from find_stale_rows(self.world)
        yield from self.server.violations
