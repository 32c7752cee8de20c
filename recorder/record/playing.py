"""Plays one take: runs the steps of a scenario against the real tools."""

import shutil
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path

from recorder.clusters import kubeconfig
from recorder.clusters.client import AdminError
from recorder.clusters.process_group import ProcessGroup
from recorder.providers import mirror, pulumi_home, shelf
from recorder.record.finishing import Take, TakeError, TakeStep
from recorder.record.job import RecordingJob
from recorder.record.meanwhile import MeanwhileQueue
from recorder.record.outside import run_in_foreground, start_in_background
from recorder.record.pace import Pacer, Timeline
from recorder.record.resources import RunningCluster
from recorder.record.runner import RecordingRunner, Tape
from recorder.rules.loading import declared_variables, load_rules
from recorder.scenarios import workdir
from recorder.scenarios.check import resolve_tools
from recorder.scenarios.player import Player, StackResult, describe_failure
from recorder.scenarios.steps import ActionStep, Outside, Publish, Step
from recorder.services.charts import publish, remove_times
from recorder.services.starting import open_services
from recorder.tools import FLOORS, PLUGIN, PULUMI_SDK, TERRAGRUNT, WRAPPED_BY_TERRAGRUNT, get_tool
from recorder.yaml_lines import ScenarioError
from sluiceway.model.stacks import Stack
from sluiceway.processes import Command, ProcessRunner, Runner
from sluiceway.recordings import PathPlaceholders
from sluiceway.recordings.reading import read_files

MAX_STEP_MINUTES = 2.0
"""The time limit of a Sluiceway step. While recording it also applies to deploys."""

GRACE_SECONDS = 5.0
"""How long a command may take to exit after it was told to stop."""

_POD_ADVICE = (
    "\nHelm waits for pods and volume claims. On kind the node must be able to run them; "
    "a local cluster binds a claim only to a PersistentVolume that the scenario makes."
)
_MAY_FAIL_ADVICE = "\nNothing was saved. If the step is meant to fail, add `may_fail: true` to it."


def play_take(job: RecordingJob) -> Take:
    """Play the scenario once, from a fresh copy of its example and with empty namespaces."""
    with ExitStack() as cleanup:
        temp_directory = tempfile.TemporaryDirectory(prefix="take-", dir=job.resources.directory)
        directory = Path(cleanup.enter_context(temp_directory))
        service_variables = cleanup.enter_context(
            open_services(job.scenario.services, directory / "services", job.is_stopped)
        )
        return _TakePlayer(job, directory, service_variables, cleanup).play()


class _TakePlayer:
    """Plays one take in a private directory.

    ``source`` contains the repo as the scenario wrote it. ``root`` is the checkout that the tools
    work in, which is refreshed from ``source`` before each Sluiceway step.
    """

    def __init__(
        self,
        job: RecordingJob,
        directory: Path,
        service_variables: Mapping[str, str],
        cleanup: ExitStack,
    ) -> None:
        self.job = job
        self.scenario = job.scenario
        self.directory = directory
        self.root = directory / "root"
        self.source = directory / "source"
        self.service_variables = service_variables
        self.cleanup = cleanup
        self.tools = resolve_tools(job.scenario, job.version)
        self.rules = load_rules(job.scenario.tool)
        self.recorded_steps: list[TakeStep] = []

        running = _get_cluster(job)
        self.cluster = running.cluster if running else None
        self.admin = running.admin if running else None
        self.timeline = Timeline(running.created_at if running else 0)
        self.pacer = Pacer(self.admin, self.timeline, wait_for_pods=job.node_count > 0)

    def play(self) -> Take:
        workdir.create(self.scenario, self.source)
        shutil.copytree(self.source, self.root, symlinks=True)

        if self.cluster and self.admin:
            # The reset empties namespaces, so make sure that this is still the recorder's cluster.
            self.cluster.check()
            self.admin.reset(self.scenario.namespaces)
            self.admin.allow_pods(allowed=self.job.node_count > 0)

        for number, step in enumerate(self.scenario.steps, 1):
            with self.scenario.locate_errors("steps", number - 1):
                try:
                    self._run_step(step, number)
                except AdminError as error:
                    advice = _POD_ADVICE if self.job.node_count else ""
                    raise ScenarioError(f"{error}{advice}") from None

        return Take(
            scenario=self.scenario,
            cluster=self.cluster.kind if self.cluster else "none",
            versions=self._collect_versions(),
            timeline=self.timeline,
            recorder_paths=PathPlaceholders(self.root, self.directory, {}),
            steps=self.recorded_steps,
            rules=self.rules,
        )

    def _run_step(self, step: Step, number: int) -> None:
        if isinstance(step, ActionStep):
            self._begin_step(number)
            self._run_sluiceway(step, number)
        elif isinstance(step, Outside):
            self._begin_step(number)
            self._run_outside(step, number)
        elif isinstance(step, Publish):
            self._publish(step, number)
        else:
            workdir.apply_step(step, self.source)
            workdir.apply_step(step, self.root)

    def _begin_step(self, number: int) -> None:
        if self.job.is_stopped():
            raise TakeError(f"{self.scenario.name}: stopped before step {number}")
        self.pacer.before_step(number)

    def _run_sluiceway(self, step: ActionStep, number: int) -> None:
        workdir.check_out(self.source, self.root, self.rules.state_files)
        if self.scenario.git:
            workdir.track_files(self.root)

        tape = Tape(kept_globs=self.scenario.keep) if step.recorded else None
        files = read_files(self.source)
        step_variables = self._impersonate(step.user, number) | dict(step.environment)
        meanwhile = MeanwhileQueue(step.meanwhile)

        def before_command(command: Command) -> None:
            for outside_step in meanwhile.due_before(command):
                self._run_between_commands(outside_step, number, tape)
            self.pacer.before_command(command)

        @contextmanager
        def open_runner(stack: Stack, minutes: float | None, private: Path) -> Iterator[Runner]:
            # A neighbouring stack of another tool gets that tool, if an outside step uses it too.
            tool, version = self.tools.get(stack.tool, self.tools[self.scenario.tool])
            # Only the adapter's own wait runs out of time. Its commands must finish.
            minutes = None if step.out_of_time else minutes
            with ProcessRunner(
                environment=self._build_environment(tool, version, number) | step_variables,
                relay=self.job.log,
                shown=lambda _line: None,
                limit=min(minutes or MAX_STEP_MINUTES, MAX_STEP_MINUTES),
                grace=GRACE_SECONDS,
                write_grace=GRACE_SECONDS,
            ) as runner:
                yield RecordingRunner(
                    runner, self.root, private, tape, before_command, step.out_of_time
                )
                if tape is not None:
                    tape.finish()

        player = Player(
            self.root, self.scenario.repository, open_runner, self.directory, show_values=()
        )
        results = player.play(step)

        if meanwhile.pending:
            raise ScenarioError(
                f"meanwhile was not run: the {step.action} ended before the command that it waits for"
            )
        if tape is not None:
            _check_no_timeout(tape)
            self.recorded_steps.append(TakeStep(step, tape, files, results))
        elif not step.may_fail:
            _check_no_failure(step, results)

    def _impersonate(self, user: str, number: int) -> dict[str, str]:
        """Return the variables that make the tools act as ``user`` in the cluster."""
        if not user:
            return {}
        if self.cluster is None:
            raise ScenarioError("user needs a cluster")
        path = self.directory / f"kubeconfig-{number}"
        kubeconfig.write_impersonating(path, source=self.cluster.kubeconfig, user=user)
        return {"KUBECONFIG": str(path)}

    def _run_between_commands(self, step: Outside, number: int, tape: Tape | None) -> None:
        if step.between_looks and tape is not None:
            tape.keep_polls()

        # A step that names its exact position must not race a running command or the controllers.
        if step.after or step.before or step.between_looks:
            if tape is not None:
                tape.finish()
            self.pacer.before_command(Command(step.argv, self.root, writes=True))
        self._run_outside(step, number)

    def _run_outside(self, step: Outside, number: int, advice: str = _MAY_FAIL_ADVICE) -> None:
        if step.argv[0] == shelf.PROGRAM:
            shelf.change_item(self.directory / "state" / "shelf", step.argv[1:])
            return

        tool, version = self.tools[step.argv[0]]
        program = get_tool(tool).program
        environment = self._build_environment(tool, version, number) | dict(step.environment)

        if step.running:
            group = ProcessGroup(self.directory / f"running-{number}")
            self.cleanup.enter_context(closing(group))
            start_in_background(step, program, self.root, environment, group)
            if step.killed:
                group.close()
            return

        result = run_in_foreground(step, program, self.root, environment, self.admin)
        if result is None:
            return
        for line in result.stderr.decode("utf-8", "replace").splitlines():
            self.job.log(line)
        if result.returncode and not step.may_fail:
            raise ScenarioError(f"{step.argv[0]} ended with exit code {result.returncode}{advice}")
        if tool == "helm":
            remove_times(result.stdout, self.root)

    def _publish(self, step: Publish, number: int) -> None:
        def run_helm(*arguments: str) -> None:
            advice = f": {step.chart} is not published"
            self._run_outside(Outside(("helm", *arguments)), number, advice)

        publish(step.chart, step.to, self.directory / "services", run_helm)

    def _build_environment(self, tool: str, version: str, number: int) -> dict[str, str]:
        # Each step has a fresh HOME, like a job on a fresh machine, so no cache carries over.
        home = self.directory / f"home-{number}"
        temp_directory = self.directory / "tmp"
        state_directory = self.directory / "state"
        for directory in (home, temp_directory, state_directory):
            directory.mkdir(mode=0o700, exist_ok=True)

        resources = self.job.resources
        variables = resources.base_environment(tool, version, home, temp_directory)
        variables |= self.service_variables
        if self.scenario.needs_sops:
            variables["PATH"] += f":{resources.tool_directory('sops', FLOORS['sops'])}"
        if tool == TERRAGRUNT:
            # This comes first, because conda-forge installs a Terraform next to Terragrunt.
            wrapped_directory = resources.tool_directory(*WRAPPED_BY_TERRAGRUNT)
            variables["PATH"] = f"{wrapped_directory}:{variables['PATH']}"

        if plugin_directory := variables.get("HELM_PLUGINS"):
            # `helm env` prints this path, and only paths inside the take have a placeholder.
            link = self.directory / "helm-plugins"
            if not link.is_symlink():
                link.symlink_to(plugin_directory)
            variables["HELM_PLUGINS"] = str(link)

        variables |= declared_variables(self.rules, state_directory)
        if tool in mirror.TOOLS:
            variables |= mirror.set_up(state_directory, resources.environment)
        elif tool == pulumi_home.TOOL:
            sdk = resources.find_tool(PULUMI_SDK, FLOORS[PULUMI_SDK])
            variables |= pulumi_home.set_up(state_directory, sdk.path)

        if self.cluster:
            variables |= self.cluster.environment()
        return variables

    def _collect_versions(self) -> dict[str, str]:
        versions = {self.scenario.tool: self.job.version}
        if self.scenario.tool == "helm":
            versions[PLUGIN] = self.job.resources.find_diff_plugin().version
        if self.cluster:
            versions["server"] = self.cluster.server_version
        return versions


def _get_cluster(job: RecordingJob) -> RunningCluster | None:
    minor = job.kubernetes_minor
    if minor is None:
        return None
    if job.cluster_kind == "none":
        raise TakeError(
            f"{job.scenario.name} needs a cluster: --cluster=kind or --cluster=local says which"
        )
    return job.resources.get_cluster(job.cluster_kind, minor, nodes=job.node_count)


def _check_no_timeout(tape: Tape) -> None:
    for command in tape.commands:
        if command.outcome and command.outcome.ended == "timed-out":
            raise AdminError(
                f"{command.invocation} timed out: a step has at most {MAX_STEP_MINUTES:g} minutes"
            )


def _check_no_failure(step: ActionStep, results: list[StackResult]) -> None:
    failures = ""
    for result in results:
        if failure := describe_failure(result):
            failures += f"\n  {result['stack']}: {failure}"
    if failures:
        raise ScenarioError(f"the arranged {step.action} failed{failures}{_MAY_FAIL_ADVICE}")
