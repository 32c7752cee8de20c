"""Sets up what a command needs to run tools: the job log, signals, private files, and each stack's environment."""

import os
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, closing, contextmanager, nullcontext
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from threading import Lock
from typing import Any, TextIO, cast

from sluiceway import __version__
from sluiceway.adapters.base import working_directory
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.commands.errors import reason_for, safe_traceback
from sluiceway.commands.output import Output
from sluiceway.commands.progress import LogProgress, Progress, TerminalProgress
from sluiceway.commands.project import Project, annotate_problems, open_project
from sluiceway.job_log.log import JobLog
from sluiceway.job_log.masking import Concealed, MaybeSecret, without_logins
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.show_values import ShowValues
from sluiceway.model.sops import encrypted_file_reason
from sluiceway.model.stacks import Stack
from sluiceway.model.text import visible
from sluiceway.processes import ProcessRunner, Runner, interrupted_by, tool_environment
from sluiceway.processes.env_files import EnvFileProblem, read_env_file
from sluiceway.processes.environment import SEAL_KEY, missing_kubeconfig
from sluiceway.processes.signals import SignalHandler, handling_signals
from sluiceway.processes.temp_dirs import keep_no_core, private_directory, sweep
from sluiceway.runs.job import Job

_MOST_AT_ONCE = 8
_REQUESTS = 32
"""Requests under way, of all stacks together. An API server has seats for 600, and shares them out among its users."""
_SHORTEST_KEY = 32
_SHOWN_ON_ROWS = ("HELM_KUBECONTEXT", "TF_WORKSPACE")
"""The variables of an env file that say where a stack goes. Their values are not masked."""


@dataclass(frozen=True)
class CommandContext:
    """What one command works with. ``signals`` holds signals back while results are made and reported."""

    args: Arguments
    project: Project
    output: Output
    log: JobLog
    progress: Progress
    signals: SignalHandler
    private: Path
    concealed: Concealed = field(default_factory=Concealed)
    _environments: dict[str, Mapping[str, str]] = field(default_factory=dict, repr=False)
    _warned: set[str] = field(default_factory=set, repr=False)
    _warning: Lock = field(default_factory=Lock, repr=False)
    _caches: dict[object, dict[object, Any]] = field(default_factory=dict, repr=False)

    def job(self) -> Job:
        """Return the job over all stacks of the project."""
        project = self.project
        return Job(
            root=project.root,
            stacks=project.stacks,
            find_adapter=find_adapter,
            repository=project.repository,
            former_repositories=project.config.former_repositories,
            shows=ShowValues(project.config.dashboard.show_values),
            open_runner=self._open_runner,
            open_private=private_directory,
            private=self.private,
            conceal=self.concealed.add,
            concurrency=self.args.concurrency or cores(),
            requests=_REQUESTS if project.replay is None else 1,
            interrupted=lambda: interrupted_by() is not None,
            set_up=self._set_up,
            report_bug=self._report_bug,
            explain=self._explain,
            holds_secret=self.concealed.holds_secret,
            mask_secrets=self.concealed.mask_secrets,
            spare=self.concealed.spare,
            warn=self._warn,
            shared=self._shared,
            environment=self._environment,
            relay=self._relay,
            tell=self.progress.waits,
            # A recording answers for an environment that is not here.
            seal_key=_seal_key(self.args.environ) if project.replay is None else "",
        )

    def _open_runner(
        self, stack: Stack, minutes: float | None, private: Path
    ) -> AbstractContextManager[Runner]:
        relay = partial(self._relay, stack)
        if self.project.replay is not None:
            return self.project.replay.runner(stack, private=private, relay=relay, shown=self._show)
        return ProcessRunner(
            environment=self._environment(stack), relay=relay, shown=self._show, limit=minutes
        )

    def _relay(self, stack: Stack, text: str) -> None:
        self.log.tool_line(stack.id, without_logins(self.concealed.clean(text)))

    def _show(self, line: str) -> None:
        """Show a line of a tool's stdout that is meant for a person."""
        clean = self.concealed.clean_coloured(line)
        if self.args.github:
            self.log.say(clean)
        else:
            self.output.text(f"{clean}\n")

    def _environment(self, stack: Stack) -> Mapping[str, str]:
        return self._environments[stack.id]

    def _shared(self, stack: Stack) -> dict[object, Any]:
        """Return the cache of the stacks that surely reach the same cluster as the same user. A replay has none."""
        environment = self._environment(stack)
        own = any(
            path and not path.startswith("/")
            for path in environment.get("KUBECONFIG", "").split(":")
        )
        if own or self.project.replay is not None:
            return {}
        return self._caches.setdefault(frozenset(environment.items()), {})

    def _set_up(self, stack: Stack) -> Failure | None:
        """Make the environment of the stack's tools. That of a replay is empty: it was recorded elsewhere."""
        root, added = self.project.root, dict[str, str]()
        if stack.env_file is not None and self.project.replay is None:
            found = read_env_file(root / stack.env_file)
            if isinstance(found, EnvFileProblem):
                return Failure(_bad_env_file(stack.env_file, found))
            # A root module's variable may be part of an address. Its adapter knows which of them are sensitive.
            self.concealed.add(
                MaybeSecret(value) if name.startswith("TF_VAR_") else value
                for name, value in found.items()
                if name not in _SHOWN_ON_ROWS
            )
            added = found
        inherited = self.args.environ if self.project.replay is None else {}
        environment = tool_environment(
            inherited, added, root=root, directory=working_directory(stack, root)
        )
        self._environments[stack.id] = environment
        # kubectl and helm go elsewhere without a word.
        if missing := missing_kubeconfig(environment):
            self._warn(
                f"KUBECONFIG names no file that is there: {self.concealed.clean(visible(missing))}. "
                "The tools then ask the cluster whose pod they run in, or localhost."
            )
        return None

    def _warn(self, text: str) -> None:
        with self._warning:
            if text not in self._warned:
                self._warned.add(text)
                self.log.say(f"sluiceway: {text}")

    def _explain(self, error: Exception) -> Reason:
        return unanswered() if self._is_unanswered(error) else reason_for(error)

    def _is_unanswered(self, error: Exception) -> bool:
        if self.project.replay is None:
            return False
        from sluiceway.recordings import RecordingError  # noqa: PLC0415 - loaded: a replay is open

        return isinstance(error, RecordingError)

    def _report_bug(self, stack: Stack, error: Exception) -> None:
        if self._is_unanswered(error):
            self.log.say(str(error))
        elif self.args.verbose:
            self.log.say(f"{stack.id}: {safe_traceback(error)}")


def _seal_key(environ: Mapping[str, str]) -> str:
    """Return the user's own key for the digests of values in an approval, or nothing.

    Raises :class:`UsageProblem` for one that could be guessed: whoever has it can test a guess of a value.
    """
    key = environ.get(SEAL_KEY, "").strip()
    if key and len(key) < _SHORTEST_KEY:
        raise UsageProblem(
            f"{SEAL_KEY} needs {_SHORTEST_KEY} characters, made by chance (`openssl rand -hex 32`), the same wherever "
            "the stacks are previewed and deployed"
        )
    return key


def _bad_env_file(name: str, found: EnvFileProblem) -> Reason:
    if found.is_encrypted:
        return encrypted_file_reason(name)
    return Reason(
        "preparation-failed",
        f"envFile {name}: {found.problem}",
        "Each line is NAME=value, a comment, or blank.",
        names={"file": name},
    )


def unanswered() -> Reason:
    """Return the reason of a stack for which a recording holds no answer."""
    return Reason(
        "preparation-failed",
        "The recording has no answer for a command of this stack",
        "The log says what was asked, and what is nearest to it.",
    )


def cores() -> int:
    """Return how many stacks are previewed side by side by default: one for each CPU core we may use, 1 to 8."""
    usable = (
        len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    )
    return max(1, min(usable, _MOST_AT_ONCE))


@contextmanager
def open_context(
    args: Arguments, output: Output, command: str, names: Sequence[str] = ()
) -> Iterator[CommandContext]:
    """Open the project, and give what a command works with; on every way out nothing is left running or on disk.

    ``command`` and ``names`` are for :func:`open_project`. Main thread only: it takes the signals. Raises what
    :func:`open_project` raises, and ``PrivateDirectoryError`` where there is no safe place for private files.
    """
    with handling_signals(github=args.github) as signals:
        project = open_project(args, command, names)
        keep_no_core()
        sweep()
        plain = (
            args.quiet
            or args.github
            or args.environ.get("TERM") == "dumb"
            or not sys.stderr.isatty()
        )
        live = None if plain else TerminalProgress(sys.stderr)
        # What a tool wrote must stand in one stream: in a job's log, `diff` itself is a tool's words.
        stream = sys.stdout if args.github and command == "diff" else sys.stderr
        with (
            closing(project.replay) if project.replay else nullcontext(),
            private_directory() as private,
            JobLog(cast("TextIO", live or stream), github=args.github) as log,
            closing(live or (Progress() if args.quiet else LogProgress(log))) as progress,
        ):
            _begin(args, project, log)
            yield CommandContext(args, project, output, log, progress, signals, private)


def _begin(args: Arguments, project: Project, log: JobLog) -> None:
    if args.verbose:
        name = project.repository or "a repository without a name"
        log.say(f"sluiceway {__version__}, {name} in {project.root}")
    if not args.quiet:
        annotate_problems(log, args, "warning", project.warnings)
    if not project.stacks and (project.config.file is None or not args.quiet):
        log.say(project.why_no_stacks())
