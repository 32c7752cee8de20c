"""Where the command line enters the dashboard: opens the step, runs one command, and writes its result."""

import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path

from sluiceway.commands import check
from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.context import open_context
from sluiceway.commands.github_run import WorkflowRun
from sluiceway.commands.output import Output
from sluiceway.commands.project import ConfigProblems, Project, open_project
from sluiceway.dashboard.apply.command import apply
from sluiceway.dashboard.auto import auto
from sluiceway.dashboard.check_github.probe import Probe, check_github
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import GitHub, connect
from sluiceway.dashboard.issue.comments import tell_stuck
from sluiceway.dashboard.pull_requests.comment import comment
from sluiceway.dashboard.pull_requests.handover import pull_of
from sluiceway.dashboard.pull_requests.preview import Request, preview
from sluiceway.dashboard.resolve.command import resolve
from sluiceway.dashboard.scan import sharding
from sluiceway.dashboard.scan.command import scan
from sluiceway.dashboard.settle import settle
from sluiceway.dashboard.workflow import events
from sluiceway.dashboard.workflow.result import Result, write_result
from sluiceway.dashboard.workflow.step import Step
from sluiceway.dashboard.workflow.time_limit import TimeLimit
from sluiceway.job_log.log import JobLog
from sluiceway.model.text import make_visible
from sluiceway.reports.result_file import Command

LARGEST_MATRIX = 256
"""GitHub refuses a matrix of more jobs."""
NO_PROJECT = "sluiceway.yaml is missing or has problems, which the run lists. The tick stays until that is mended."


def _now() -> datetime:
    return datetime.now(UTC)


@dataclass
class Invocation:
    """One dashboard command with its own options. Tests hand in ``github`` and ``now``."""

    command: Command
    result_file: Path | None = None
    deployment: int = 0
    drift: bool | None = None
    shard: str | None = None
    rows: Path | None = None
    merge: Sequence[str] = ()
    tools: Sequence[str] = ()
    skip: Sequence[str] = ()
    wait: int = 0
    github: GitHub | None = None
    now: Callable[[], datetime] = _now

    def run(self, args: Arguments, output: Output) -> int:
        """Run the command and return its exit code. Whatever comes of it, the outputs and the result are written."""
        if self.command == "scan" and self.rows is not None and self.shard is None:
            raise UsageProblem("--rows goes with --shard")
        result, code = Result(), int(Exit.FAILED)
        with JobLog(sys.stderr, github=args.github) as log:
            try:
                code = self._dispatch(args, output, result, log) or (
                    Exit.FAILED if result.problems else Exit.DONE
                )
            except DashboardError as error:
                result.problems.append(str(error))
                log.annotate("error", make_visible(str(error)))
            except UsageProblem as problem:
                result.problems.append(make_visible(f"{problem}."))
                raise
            except ConfigProblems as found:
                words = f"{found} in {found.where}: they are annotations of this run."
                result.problems.append(make_visible(words))
                raise
            finally:
                document = result.document(self.command, ok=code == Exit.DONE)
                for unwritten in write_result(document, args.environ, self.result_file):
                    log.write(f"sluiceway: {unwritten}")
                    code = code or Exit.FAILED
        return code

    def _dispatch(self, args: Arguments, output: Output, result: Result, log: JobLog) -> int:
        args = replace(args, by_tick=True)
        if self.shard is not None:
            if self.rows is None or self.merge:
                raise UsageProblem("--shard goes with --rows FILE, and not with --merge")
            return sharding.Shard.parse(self.shard).scan(
                args, output, self.rows, self.drift, self.now
            )
        run = WorkflowRun.from_arguments(args)
        if self.command == "check-github":
            asked = Probe(
                self._connect(args, run),
                run,
                log,
                args.environ.get("GITHUB_ACTOR", ""),
                self.wait,
                self.now,
            )
            check_github(args, output, asked, result)
            return Exit.DONE
        if self.command in ("pr-preview", "pr-comment"):
            return self._pull_request(args, output, result, log)
        work = events.work_for(run) if self.command == "auto" else "all"
        if isinstance(work, events.Skip):
            log.annotate("notice", make_visible(work.why))
            return Exit.DONE
        if work == "check":
            return _check(args, output, result)
        with self._step(args, output, run, result) as step:
            return self._work(step, work)

    def _pull_request(self, args: Arguments, output: Output, result: Result, log: JobLog) -> int:
        run, file = WorkflowRun.from_arguments(args), self.rows or Path()
        pull = pull_of(run, args.environ.get("GITHUB_ACTOR", ""))
        if isinstance(pull, events.Skip):
            log.annotate("notice", pull.why)
        elif self.command == "pr-preview":
            return preview(args, output, pull, Request(file, self.tools, self.skip), self.now)
        else:
            result.comment_url = comment(args, self._connect(args, run), pull, file, log)
        return Exit.DONE

    def _connect(self, args: Arguments, run: WorkflowRun) -> GitHub:
        return self.github or connect({**args.environ, "GITHUB_REPOSITORY": run.repository})

    def _work(self, step: Step, work: events.Work) -> int:
        match self.command:
            case "auto":
                return auto(step, work)
            case "scan":
                return (
                    sharding.merge(step, self.merge) if self.merge else scan(step, self.drift)
                ).code
            case "apply":
                return apply(step, self.deployment)
            case "settle":
                settle(step, LARGEST_MATRIX)
            case "resolve":
                resolve(
                    step,
                    LARGEST_MATRIX,
                    f"A matrix has room for {LARGEST_MATRIX}. The next run takes the rest.",
                )
        return Exit.DONE

    @contextmanager
    def _step(
        self, args: Arguments, output: Output, run: WorkflowRun, result: Result
    ) -> Iterator[Step]:
        """Open the project and GitHub, in a repository and on a branch that may have a dashboard."""
        github = self._connect(args, run)
        with ExitStack() as held:
            try:
                context = held.enter_context(open_context(args, output, self.command))
                _require_config(context.project)
            except (ConfigProblems, DashboardError):
                if self.command in ("auto", "resolve") and not run.fork:
                    tell_stuck(github, run, NO_PROJECT, scan_too=True)
                raise
            # No tool gets the token; should one learn it some other way, it must not print it.
            context.masker.add(
                token
                for name in ("INPUT_TOKEN", "GITHUB_TOKEN")
                if (token := args.environ.get(name))
            )
            if not run.default_branch:
                repository = github.repository()
                run = replace(run, fork=repository.fork, default_branch=repository.default_branch)
            events.require_default_branch(run)
            yield Step(
                context,
                github,
                run,
                self.now,
                result,
                TimeLimit.of(args.environ, self.now, context.project.root),
            )


def _check(args: Arguments, output: Output, result: Result) -> int:
    if code := check.run(args, output):
        result.problems.append("`check` found problems: they are annotations of this run.")
    else:
        _require_config(open_project(args))
    return code


def _require_config(project: Project) -> None:
    """Refuse a root with neither ``sluiceway.yaml`` nor a stack: every row would go, and the job be green."""
    if project.config.file is None and not project.stacks:
        raise DashboardError(
            f"{project.why_no_stacks()} Where it lies elsewhere, say so by the action's `root`."
        )
