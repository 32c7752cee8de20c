"""Sets up what a command needs to run tools: the log, signals, private files and environments."""

import sys
from collections.abc import Hashable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, closing, contextmanager, nullcontext
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import TextIO, cast

from sluiceway import __version__
from sluiceway.adapters.base import working_directory
from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.commands.env_file_loader import EnvFileLoader
from sluiceway.commands.errors import exception_reason, safe_traceback
from sluiceway.commands.output import Output
from sluiceway.commands.progress import LogProgress, Progress, TerminalProgress
from sluiceway.commands.project import Project, annotate_problems, open_project
from sluiceway.commands.tool_dependencies import complete_dependencies
from sluiceway.job_log.log import JobLog
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.show_values import ShowValues
from sluiceway.model.stacks import Stack
from sluiceway.model.text import make_visible
from sluiceway.processes import ProcessRunner, Runner, interrupted_by, tool_environment
from sluiceway.processes.capacity import default_concurrency
from sluiceway.processes.environment import SEAL_KEY, missing_kubeconfig
from sluiceway.processes.signals import SignalHandler, handle_signals
from sluiceway.processes.temp_dirs import (
    disable_core_dumps,
    private_directory,
    remove_abandoned_directories,
)
from sluiceway.runs.host import Channel, Host
from sluiceway.runs.job import Job

_MAX_REQUESTS_IN_FLIGHT = 32
"""For all stacks together. An API server serves 600 at a time, shared among all its users."""
_MIN_SEAL_KEY_LENGTH = 32


@contextmanager
def open_context(
    args: Arguments, output: Output, command: str, names: Sequence[str] = ()
) -> Iterator["CommandContext"]:
    """Open the project for a command. On exit, no tool or private file is left behind.

    ``command`` and ``names`` are passed to ``open_project``. Call this from the main thread,
    because it installs signal handlers. Raises what ``open_project`` raises, and
    ``PrivateDirectoryError`` if there is no safe place for private files.
    """
    with handle_signals(github=args.github) as signals:
        project = open_project(args, command, names)
        if args.values:
            _require_values_allowed(args, project)
        disable_core_dumps()
        remove_abandoned_directories()

        terminal = TerminalProgress(sys.stderr) if _can_animate_progress(args) else None
        # Workflow commands can be turned off for one stream only, so on GitHub all tool output must
        # share a stream. The result of `diff` is tool output, and belongs on stdout.
        stream = sys.stdout if args.github and command == "diff" else sys.stderr
        with (
            closing(project.replay) if project.replay else nullcontext(),
            private_directory() as private,
            JobLog(cast("TextIO", terminal or stream), github=args.github) as log,
            closing(terminal or _plain_progress(args, log)) as progress,
        ):
            _log_project(args, project, log)
            context = CommandContext(
                args=args,
                project=project,
                output=output,
                log=log,
                progress=progress,
                signals=signals,
                private=private,
            )
            # A pull request's job must run no code of the stacks that it leaves out.
            if (
                project.ids_with_unknown_dependencies
                and not project.replay
                and command != "pr-preview"
            ):
                context.project = complete_dependencies(project, context)
            yield context


@dataclass(kw_only=True, eq=False)
class CommandContext(Host):
    """Everything that one command works with. It is also the host of the command's jobs."""

    args: Arguments
    project: Project
    output: Output
    log: JobLog
    progress: Progress
    signals: SignalHandler
    private: Path
    _environments: dict[str, Mapping[str, str]] = field(default_factory=dict, repr=False)
    _file_variables: dict[object, Mapping[str, str] | Failure] = field(
        default_factory=dict, repr=False
    )

    def job(self) -> Job:
        """Create a job for the project's stacks."""
        project = self.project
        return Job(
            host=self,
            root=project.root,
            stacks=project.stacks,
            private=self.private,
            repository=project.repository,
            former_repositories=project.config.former_repositories,
            shows=ShowValues(project.config.dashboard.show_values),
            seal_key="" if self._is_replay else _read_seal_key(self.args.environ),
            concurrency=self.args.concurrency or default_concurrency(),
            requests=1 if self._is_replay else _MAX_REQUESTS_IN_FLIGHT,
            wants_values=self.args.values,
            deploys_disabled_by=project.deploys_disabled_by,
            unrelated=tuple(project.config.scan.unrelated),
            list_all_stacks=project.list_all_stacks,
        )

    def open_runner(
        self, stack: Stack, minutes: float | None, private: Path
    ) -> AbstractContextManager[Runner]:
        relay = partial(self.relay, stack, "stderr")
        shown = partial(self.relay, stack, "diff")
        if self.project.replay is not None:
            return self.project.replay.runner(stack, private=private, relay=relay, shown=shown)
        return ProcessRunner(
            environment=self.environment(stack), relay=relay, shown=shown, limit=minutes
        )

    def open_private_directory(self) -> AbstractContextManager[Path]:
        return private_directory()

    def write_output(self, stack: Stack, channel: Channel, text: str) -> None:
        if channel != "diff":
            self.log.write_tool_output(stack.id, text)
        elif self.args.github:
            self.log.write(text)
        else:
            self.output.text(f"{text}\n")

    def write_warning(self, text: str) -> None:
        self.log.write(f"sluiceway: {text}")

    def show_waiting(self, stack: Stack, lines: Sequence[str]) -> None:
        self.progress.show_waiting(stack, lines)

    def report_exception(self, stack: Stack, error: Exception) -> Reason:
        if self._is_recording_error(error):
            self.log.write(str(error))
            return missing_answer_reason()
        if self.args.verbose:
            self.log.write(f"{stack.id}: {safe_traceback(error)}")
        return exception_reason(error)

    def is_interrupted(self) -> bool:
        return interrupted_by() is not None

    def set_up(self, stack: Stack) -> Failure | None:
        # A recording was made on another machine, so only the variables of `set` apply.
        if self._is_replay:
            names = {setting.env for setting in stack.settings} & self.args.environ.keys()
            self._environments[stack.id] = {name: self.args.environ[name] for name in names}
            return None

        file_variables = self._load_env_files(stack)
        if isinstance(file_variables, Failure):
            return file_variables

        root = self.project.root
        environment = tool_environment(
            self.args.environ, file_variables, root=root, directory=working_directory(stack, root)
        )
        self._environments[stack.id] = environment
        self._warn_of_missing_kubeconfig(environment)
        return None

    def environment(self, stack: Stack) -> Mapping[str, str]:
        return self._environments[stack.id]

    def identify_environment(self, stack: Stack) -> Hashable | None:
        environment = self.environment(stack)
        # A relative path means another file in each stack's directory.
        kubeconfigs = environment.get("KUBECONFIG", "").split(":")
        has_relative_kubeconfig = any(path and not path.startswith("/") for path in kubeconfigs)
        if has_relative_kubeconfig or self._is_replay:
            return None
        return frozenset(environment.items())

    @property
    def _is_replay(self) -> bool:
        return self.project.replay is not None

    def _load_env_files(self, stack: Stack) -> Mapping[str, str] | Failure:
        """Load a stack's env files. Stacks with the same files share one decryption."""
        root = self.project.root

        def open_runner(variables: Mapping[str, str]) -> ProcessRunner:
            relay = partial(self.relay, stack, "stderr")
            environment = tool_environment(self.args.environ, variables, root=root)
            return ProcessRunner(
                environment=environment, relay=relay, shown=relay, limit=stack.preview_timeout
            )

        key = (root, stack.env_files)
        if key not in self._file_variables:
            loader = EnvFileLoader(root, self.masker, open_runner)
            self._file_variables[key] = loader.load(stack.env_files)
        return self._file_variables[key]

    def _is_recording_error(self, error: Exception) -> bool:
        if not self._is_replay:
            return False
        from sluiceway.recordings import RecordingError  # noqa: PLC0415 - only replays load it

        return isinstance(error, RecordingError)

    def _warn_of_missing_kubeconfig(self, environment: Mapping[str, str]) -> None:
        """Warn because kubectl and helm would silently use another cluster."""
        missing = missing_kubeconfig(environment)
        if missing:
            self.warn(
                f"No file in KUBECONFIG exists: {self.masker.mask(make_visible(missing))}. "
                "The tools will use the cluster that they run in, if any, or else localhost."
            )


def missing_answer_reason() -> Reason:
    """Return the reason for a stack that ran a command which the recording lacks."""
    return Reason(
        "preparation-failed",
        "The recording has no answer for a command of this stack",
        "The log shows the command and the closest recorded one.",
    )


def _require_values_allowed(args: Arguments, project: Project) -> None:
    from sluiceway.commands.github_run import require_values_allowed  # noqa: PLC0415 - rarely used

    require_values_allowed(args, allow_internal=project.config.scan.values == "internal")


def _can_animate_progress(args: Arguments) -> bool:
    if args.quiet or args.github or args.environ.get("TERM") == "dumb":
        return False
    return sys.stderr.isatty()


def _plain_progress(args: Arguments, log: JobLog) -> Progress:
    return Progress() if args.quiet else LogProgress(log)


def _log_project(args: Arguments, project: Project, log: JobLog) -> None:
    if args.verbose:
        name = project.repository or "a repository without a name"
        log.write(f"sluiceway {__version__}, {name} in {project.root}")
    if not args.quiet:
        annotate_problems(log, args, "warning", project.warnings)
    if not project.stacks and (project.config.file is None or not args.quiet):
        log.write(project.why_no_stacks())


def _read_seal_key(environ: Mapping[str, str]) -> str:
    """Return the user's key for the digests of approved values, or an empty string.

    Raises ``UsageProblem`` for a short key. Anyone who guesses the key can test guesses of the
    values against a hash.
    """
    key = environ.get(SEAL_KEY, "").strip()
    if key and len(key) < _MIN_SEAL_KEY_LENGTH:
        raise UsageProblem(
            f"{SEAL_KEY} needs at least {_MIN_SEAL_KEY_LENGTH} random characters "
            "(`openssl rand -hex 32`). Use the same key wherever the stacks are previewed and "
            "deployed"
        )
    return key
