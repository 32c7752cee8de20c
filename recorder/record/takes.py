"""Records a scenario: plays it against a cluster until two takes in a row are the same."""

import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from recorder import store
from recorder.clusters import kubeconfig
from recorder.clusters.admin import Admin
from recorder.clusters.api import wait_until
from recorder.clusters.client import AdminError
from recorder.clusters.process_group import ProcessGroup
from recorder.providers import mirror, pulumi_home, shelf
from recorder.record.differences import difference, difference_from_kept
from recorder.record.finishing import Finished, Take, TakeError, TakenStep, UnsteadyError, finish
from recorder.record.meanwhile import Meanwhile
from recorder.record.pace import Pace, Timeline
from recorder.record.resources import Resources, Standing
from recorder.record.runner import RecordingRunner, Tape
from recorder.rules.loading import UNDECLARED, declared_variables, rules_of
from recorder.scenarios import workdir
from recorder.scenarios.check import providers_of, tools_of
from recorder.scenarios.model import Ask, Outside, Publish, Scenario, ScenarioError
from recorder.scenarios.player import Player, failure_of
from recorder.services.charts import publish, remove_times
from recorder.services.starting import open_services
from recorder.tools import FLOORS, PLUGIN, PULUMI_SDK, MissingToolError, get_tool
from recorder.versions import server_minor
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command, ProcessRunner, Runner
from sluiceway.recordings import PathPlaceholders
from sluiceway.recordings.reading import read_files

TAKES = 10
"""How many takes one recording gets at most."""

OUTSIDE_SECONDS = 60.0
"""How long a command of someone else may take, in seconds."""

STEP_MINUTES = 2.0
"""How long a step of Sluiceway may take, in minutes, a deploy too: a recorder waits for nothing without a limit."""

GRACE_SECONDS = 5.0
"""How long a command that is ended may take to end, in seconds."""

NODES: Final = {"helm": 1}
"""How many nodes stand in for a tool that waits until pods are ready; others have one with ``pods: ready``."""

_PODS = (
    "\nHelm waits for pods and volume claims. On kind the node must be able to run them; "
    "a local cluster binds a claim only to a PersistentVolume that the scenario makes."
)
_MAY_FAIL = "\nNothing was saved. If the step is meant to fail, add `may_fail: true` to it."


@dataclass(frozen=True, slots=True)
class Setup:
    """What one recording is made with: a scenario, a tool's version, and where. ``kind`` is the cluster's.

    ``say`` gets each line that a tool wrote on stderr, and why a take was taken again. ``stopped`` tells whether to
    give up before the next step. ``taking`` gets the number of each take as it begins, and why it is needed.
    """

    scenario: Scenario
    version: str
    resources: Resources
    kind: str
    say: Callable[[str], None] = lambda _line: None
    stopped: Callable[[], bool] = lambda: False
    taking: Callable[[int, str], None] = lambda _number, _why: None


def find_tools(setup: Setup) -> None:
    """Raise ``MissingToolError`` unless the scenario's tools, services and cluster can run. Starts none of them."""
    for tool, version in tools_of(setup.scenario, setup.version).values():
        setup.resources.tools(tool, version)
        if tool == "helm":
            setup.resources.plugin()
    scenario = setup.scenario
    for provider in providers_of(scenario):
        setup.resources.need(provider, FLOORS[provider])
    if missing := setup.resources.missing(
        setup.kind, _minor(setup), NODES.get(scenario.tool, 0), scenario.services
    ):
        raise MissingToolError(missing)


def _minor(setup: Setup) -> str | None:
    """Return the Kubernetes minor to record on; None where no cluster is needed."""
    scenario = setup.scenario
    return (
        server_minor(scenario.home / "scenarios", scenario.tool, setup.version)
        if scenario.needs_cluster
        else None
    )


def record(setup: Setup) -> Finished:
    """Return the scenario's recording: a take gave the bytes of the one before, or those kept.

    Raises ``TakeError`` when that did not happen in :data:`TAKES` takes, and whatever makes a take impossible.
    """
    before: Finished | None = None
    trouble = why = ""
    for number in range(1, TAKES + 1):
        setup.taking(number, why)
        try:
            finished = finish(take(setup))
        except UnsteadyError as error:
            before, trouble = None, str(error)
            why = f"take {number} was disturbed in {trouble}"
            setup.say(f"taken again: {trouble}")
            continue
        if store.holds(finished.recording):
            return finished
        why = f"to confirm take {number}, which {difference_from_kept(finished)}"
        if before is not None:
            if (found := difference(before, finished)) is None:
                return finished
            trouble = f"two takes differ in {found}"
            # Without a cluster nothing races: taking again until two agree by luck would hide a missing rule.
            if finished.rules != UNDECLARED and finished.recording.cluster == "none":
                raise TakeError(f"{setup.scenario.name} {setup.version}: {trouble}")
            why = f"takes {number - 1} and {number} differ in {found.splitlines()[0].removesuffix('.')}"
            setup.say(f"taken again: {trouble.splitlines()[0]}")
        before = finished
    raise TakeError(
        f"{setup.scenario.name} {setup.version}: no two of {TAKES} takes in a row were alike; {trouble}"
    )


def take(setup: Setup) -> Take:
    """Play the scenario once, from a fresh copy of its example and empty namespaces."""
    with (
        tempfile.TemporaryDirectory(prefix="take-", dir=setup.resources.directory) as directory,
        open_services(
            setup.scenario.services, Path(directory, "services"), setup.stopped
        ) as variables,
        ExitStack() as running,
    ):
        return _Taking(setup, Path(directory), variables, running).play()


class _Taking:
    """One take in the making, in a private directory of its own."""

    def __init__(
        self,
        setup: Setup,
        directory: Path,
        service_variables: Mapping[str, str],
        running: ExitStack,
    ) -> None:
        self.running = running
        self.service_variables = service_variables
        self.setup = setup
        self.scenario = setup.scenario
        self.directory = directory
        self.root = directory / "root"
        self.source = directory / "source"
        self.nodes = NODES.get(self.scenario.tool, int(self.scenario.pods))
        self.tools = tools_of(self.scenario, setup.version)
        self.rules = rules_of(self.scenario.tool)
        self.standing = self._standing()
        self.timeline = Timeline(self.standing.since if self.standing else 0)
        self.steps: list[TakenStep] = []
        self.pace = Pace(
            self.standing.admin if self.standing else None, self.timeline, pods=self.nodes > 0
        )

    def play(self) -> Take:
        """Do every step in order."""
        workdir.start(self.scenario, self.source)
        shutil.copytree(self.source, self.root, symlinks=True)
        if self.standing:
            # A scenario empties namespaces: only ever of a cluster that still is the recorder's own.
            self.standing.cluster.check()
            self.standing.admin.reset(self.scenario.namespaces)
            self.standing.admin.allow_pods(allowed=self.nodes > 0)
        for number, step in enumerate(self.scenario.steps, 1):
            with self.scenario.at("steps", number - 1), self._waiting():
                if isinstance(step, Ask):
                    self._ask(step, number)
                elif isinstance(step, Outside):
                    self._begin(number)
                    self._outside(step, number)
                elif isinstance(step, Publish):
                    self._publish(step, number)
                else:
                    workdir.change(step, self.source)
                    workdir.change(step, self.root)
        return Take(
            self.scenario,
            self.standing.cluster.kind if self.standing else "none",
            self._versions(),
            self.timeline,
            PathPlaceholders(self.root, self.directory, {}),
            self.steps,
            self.rules,
        )

    def _standing(self) -> Standing | None:
        if (minor := _minor(self.setup)) is None:
            return None
        if self.setup.kind == "none":
            raise TakeError(
                f"{self.scenario.name} needs a cluster: --cluster=kind or --cluster=local says which"
            )
        return self.setup.resources.standing(self.setup.kind, minor, nodes=self.nodes)

    def _versions(self) -> dict[str, str]:
        plugin = (
            {PLUGIN: self.setup.resources.plugin().version} if self.scenario.tool == "helm" else {}
        )
        server = {"server": self.standing.cluster.server_version} if self.standing else {}
        return {self.scenario.tool: self.setup.version, **plugin, **server}

    @contextmanager
    def _waiting(self) -> Iterator[None]:
        """Tell a wait that ran out as the step's failure, with the usual cause."""
        try:
            yield
        except AdminError as error:
            raise ScenarioError(f"{error}{_PODS if self.nodes else ''}") from None

    def _begin(self, number: int) -> None:
        if self.setup.stopped():
            raise TakeError(f"{self.scenario.name}: stopped before step {number}")
        self.pace.before_step(number)

    def _check_out(self) -> None:
        workdir.check_out(self.source, self.root, self.rules.state_files)
        if self.scenario.git:
            workdir.track_files(self.root)

    def _ask(self, ask: Ask, number: int) -> None:
        self._begin(number)
        self._check_out()
        tape = Tape() if ask.recorded else None
        files = read_files(self.source)
        variables = self._as_user(ask.user, number) | dict(ask.environment)
        meanwhile = Meanwhile(ask.meanwhile)

        def before(command: Command) -> None:
            for step in meanwhile.due_before(command):
                self._between_commands(step, number, tape)
            self.pace.before_command(command)

        @contextmanager
        def open_runner(stack: Stack, minutes: float | None, private: Path) -> Iterator[Runner]:
            # A neighbour of another tool is rendered with that tool, if an outside step runs it.
            tool, version = self.tools.get(stack.tool, self.tools[self.scenario.tool])
            limit = min(minutes or STEP_MINUTES, STEP_MINUTES)
            with ProcessRunner(
                environment=self._environment(tool, version, number) | variables,
                relay=self.setup.say,
                shown=_unseen,
                limit=limit,
                grace=GRACE_SECONDS,
                write_grace=GRACE_SECONDS,
            ) as runner:
                yield RecordingRunner(runner, self.root, private, tape, before)
                if tape is not None:
                    tape.finish()

        seen = Player(
            self.root, self.scenario.repository, open_runner, self.directory, show_values=()
        ).play(ask)
        if meanwhile.pending:
            raise ScenarioError(
                f"meanwhile was not run: the {ask.does} ended before the command that it waits for"
            )
        if tape is not None:
            for each in tape.commands:
                if each.outcome and each.outcome.ended == "timed-out":
                    raise AdminError(
                        f"{each.invocation} timed out: a step has at most {STEP_MINUTES:g} minutes"
                    )
            self.steps.append(TakenStep(ask, tape, files, seen))
        elif not ask.may_fail and (
            failed := [f"{it['stack']}: {why}" for it in seen if (why := failure_of(it))]
        ):
            raise ScenarioError(
                "\n  ".join([f"the arranged {ask.does} failed", *failed]) + _MAY_FAIL
            )

    def _as_user(self, user: str, number: int) -> dict[str, str]:
        """Return the variables with which tools act as ``user`` in the take's cluster."""
        if not user:
            return {}
        if self.standing is None:
            raise ScenarioError("user needs a cluster")
        path = self.directory / f"kubeconfig-{number}"
        kubeconfig.write_impersonating(path, source=self.standing.cluster.kubeconfig, user=user)
        return {"KUBECONFIG": str(path)}

    def _between_commands(self, step: Outside, number: int, tape: Tape | None) -> None:
        """Run ``step``. One that names its place must not race a command or the controllers."""
        if step.between_looks and tape is not None:
            tape.keep_looks()
        if step.after or step.before or step.between_looks:
            if tape is not None:
                tape.finish()
            self.pace.before_command(Command(step.argv, self.root, writes=True))
        self._outside(step, number)

    def _outside(self, step: Outside, number: int, advice: str = _MAY_FAIL) -> None:
        if step.argv[0] == shelf.PROGRAM:
            shelf.change_item(self.directory / "state" / "shelf", step.argv[1:])
            return
        tool, version = self.tools[step.argv[0]]
        environment = self._environment(tool, version, number) | dict(step.environment)
        if step.running:
            held = self.running.enter_context(
                closing(ProcessGroup(self.directory / f"running-{number}"))
            )
            _leave_running(step, get_tool(tool).program, self.root, environment, held)
            if step.killed:
                held.close()
            return
        admin = self.standing.admin if self.standing else None
        done = _run_outside(step, get_tool(tool).program, self.root, environment, admin)
        if done is None:
            return
        for line in done.stderr.decode("utf-8", "replace").splitlines():
            self.setup.say(line)
        if done.returncode and not step.may_fail:
            raise ScenarioError(f"{step.argv[0]} ended with exit code {done.returncode}{advice}")
        if tool == "helm":
            remove_times(done.stdout, self.root)

    def _publish(self, step: Publish, number: int) -> None:
        def helm(*arguments: str) -> None:
            self._outside(Outside(("helm", *arguments)), number, f": {step.chart} is not published")

        publish(step.chart, step.to, self.directory / "services", helm)

    def _environment(self, tool: str, version: str, number: int) -> dict[str, str]:
        # A fresh HOME for each step, as a job on a fresh machine has: no discovery cache from a step before.
        home, temporary = self.directory / f"home-{number}", self.directory / "tmp"
        state = self.directory / "state"
        for each in (home, temporary, state):
            each.mkdir(mode=0o700, exist_ok=True)
        variables = {
            **self.setup.resources.variables(tool, version, home, temporary),
            **self.service_variables,
        }
        if plugins := variables.get("HELM_PLUGINS"):
            # `helm env` prints this path, and only those of the take have a placeholder.
            link = self.directory / "helm-plugins"
            if not link.is_symlink():
                link.symlink_to(plugins)
            variables["HELM_PLUGINS"] = str(link)
        variables |= declared_variables(self.rules, state)
        if tool in mirror.TOOLS:
            variables |= mirror.set_up(state, self.setup.resources.environment)
        elif tool == pulumi_home.TOOL:
            variables |= pulumi_home.set_up(
                state, self.setup.resources.need(PULUMI_SDK, FLOORS[PULUMI_SDK]).path
            )
        return variables | (self.standing.cluster.environment() if self.standing else {})


def _run_outside(
    step: Outside,
    program: str,
    directory: Path,
    environment: Mapping[str, str],
    admin: Admin | None,
) -> subprocess.CompletedProcess[bytes] | None:
    """Run ``step``; return how it ended, None when it was killed as it says."""
    argv, seconds, pipe = (
        [program, *step.argv[1:]],
        step.killed_after or OUTSIDE_SECONDS,
        subprocess.PIPE,
    )
    with subprocess.Popen(
        argv, cwd=directory, env=environment, stdin=subprocess.DEVNULL, stdout=pipe, stderr=pipe
    ) as it:
        try:
            stdout, stderr = it.communicate(timeout=seconds)
        except subprocess.TimeoutExpired:
            if not step.killed_after:
                raise ScenarioError(f"{step.argv[0]}: not within {seconds:g} seconds") from None
            if step.not_before and admin:
                wait_until(
                    f"waiting for {step.not_before}",
                    lambda: step.not_before in _names(admin),
                    seconds=OUTSIDE_SECONDS,
                )
            return None
        finally:
            it.kill()
    if step.killed_after:
        raise ScenarioError(f"{step.argv[0]} ended before it was killed, after {seconds:g} seconds")
    return subprocess.CompletedProcess(argv, it.returncode, stdout, stderr)


def _names(admin: Admin) -> set[str]:
    return {f"{item['kind']}/{item['metadata']['name']}" for item in admin.read_objects().values()}


def _leave_running(
    step: Outside, program: str, directory: Path, environment: Mapping[str, str], held: ProcessGroup
) -> None:
    """Start ``step`` as a process of ``held``, and return once it has printed what it is waited for."""
    held.start(
        "outside",
        ["/bin/sh", "-c", 'cd "$0" && exec "$@"', str(directory), program, *step.argv[1:]],
        environment,
    )

    def printed() -> bool:
        if held.exit_codes():
            raise ScenarioError(f"{step.argv[0]} ended, and was to keep running")
        return step.running in held.read_log("outside")

    wait_until(f"{step.argv[0]} printing {step.running!r}", printed, seconds=OUTSIDE_SECONDS)


def _unseen(_line: str) -> None:
    """Show nothing: a recorder has no person to show a tool's stdout to."""
