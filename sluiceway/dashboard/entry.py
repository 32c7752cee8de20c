"""The entry point of all dashboard commands: runs one command, and writes its result."""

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
from sluiceway.dashboard.check_github.command import check_github
from sluiceway.dashboard.check_github.probe import Probe
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import GitHub, connect
from sluiceway.dashboard.issue.comments import report_ignored_ticks
from sluiceway.dashboard.pull_requests.comment import update_comment
from sluiceway.dashboard.pull_requests.handover import read_pull_request
from sluiceway.dashboard.pull_requests.preview import StackFilter, preview_pull_request
from sluiceway.dashboard.resolve.by_rule import open_rule_records
from sluiceway.dashboard.resolve.command import resolve
from sluiceway.dashboard.scan.command import scan
from sluiceway.dashboard.scan.sharding import Shard, merge_shards
from sluiceway.dashboard.settle import settle
from sluiceway.dashboard.workflow.events import Skip, Work, choose_work, require_default_branch
from sluiceway.dashboard.workflow.result import Result, write_result
from sluiceway.dashboard.workflow.step import ROOT_ADVICE, Step
from sluiceway.dashboard.workflow.time_limit import TimeLimit
from sluiceway.job_log.log import JobLog
from sluiceway.model.text import make_visible
from sluiceway.reports.result_file import Command

MAX_MATRIX_SIZE = 256
"""GitHub rejects a matrix with more jobs."""
_NO_PROJECT = (
    "sluiceway.yaml is missing or has problems, which the run lists. "
    "The tick stays until that is fixed."
)


def _now() -> datetime:
    return datetime.now(UTC)


@dataclass
class Invocation:
    """One dashboard command with its options. Only tests set ``github`` and ``now``."""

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
    parallel: int = 1
    github: GitHub | None = None
    now: Callable[[], datetime] = _now

    def run(self, args: Arguments, output: Output) -> int:
        """Run the command and return its exit code. The result is written even if it fails."""
        if self.command == "scan" and self.rows is not None and self.shard is None:
            raise UsageProblem("--rows requires --shard")

        result = Result()
        exit_code: int = Exit.FAILED
        with JobLog(sys.stderr, github=args.github) as log:
            try:
                exit_code = self._dispatch(replace(args, by_tick=True), output, result, log)
                if exit_code == Exit.DONE and result.problems:
                    exit_code = Exit.FAILED
            except DashboardError as error:
                result.problems.append(str(error))
                log.annotate("error", make_visible(str(error)))
            except UsageProblem as problem:
                result.problems.append(make_visible(f"{problem}."))
                raise
            except ConfigProblems as problems:
                message = f"{problems} in {problems.where}. See the annotations of this run."
                result.problems.append(make_visible(message))
                raise
            finally:
                document = result.to_document(self.command, ok=exit_code == Exit.DONE)
                for write_error in write_result(document, args.environ, self.result_file):
                    log.write(f"sluiceway: {write_error}")
                    exit_code = exit_code or Exit.FAILED
        return exit_code

    def _dispatch(self, args: Arguments, output: Output, result: Result, log: JobLog) -> int:
        if self.shard is not None:
            if self.rows is None or self.merge:
                raise UsageProblem("--shard requires --rows FILE, and can't be used with --merge")
            return Shard.parse(self.shard).scan(
                args, output, self.rows, drift=self.drift, now=self.now
            )

        run = WorkflowRun.from_arguments(args)
        if self.command == "check-github":
            probe = Probe(
                github=self._connect(args, run),
                run=run,
                log=log,
                actor=args.environ.get("GITHUB_ACTOR", ""),
                wait_minutes=self.wait,
                now=self.now,
            )
            check_github(args, output, probe, result)
            return Exit.DONE
        if self.command in ("pr-preview", "pr-comment"):
            return self._run_on_pull_request(args, output, result, log)

        work = choose_work(run) if self.command == "auto" else "all"
        if isinstance(work, Skip):
            log.annotate("notice", make_visible(work.reason))
            return Exit.DONE
        if work == "check":
            return _run_check(args, output, result)
        with self._open_step(args, output, run, result) as step:
            return self._run_on_dashboard(step, work)

    def _run_on_pull_request(
        self, args: Arguments, output: Output, result: Result, log: JobLog
    ) -> int:
        run = WorkflowRun.from_arguments(args)
        pull = read_pull_request(run, args.environ.get("GITHUB_ACTOR", ""))
        if isinstance(pull, Skip):
            log.annotate("notice", pull.reason)
            return Exit.DONE

        rows_file = self.rows or Path()
        if self.command == "pr-preview":
            stack_filter = StackFilter(self.tools, self.skip)
            return preview_pull_request(
                args, output, pull, stack_filter=stack_filter, rows_file=rows_file, now=self.now
            )
        github = self._connect(args, run)
        result.comment_url = update_comment(args, github, pull, rows_file=rows_file, log=log)
        return Exit.DONE

    def _run_on_dashboard(self, step: Step, work: Work) -> int:
        match self.command:
            case "auto":
                return auto(step, work)
            case "scan" if self.merge:
                return merge_shards(step, self.merge).exit_code
            case "scan":
                return scan(step, self.drift).exit_code
            case "apply":
                return apply(step, self.deployment)
            case "settle":
                settle(step, MAX_MATRIX_SIZE)
                open_rule_records(step, MAX_MATRIX_SIZE)
            case "resolve":
                notice = f"A matrix has room for {MAX_MATRIX_SIZE}. The next run takes the rest."
                # These come first, so that a tick can be queued behind one of them.
                open_rule_records(step, MAX_MATRIX_SIZE)
                resolve(step, MAX_MATRIX_SIZE - len(step.result.matrix), over_limit_notice=notice)
        return Exit.DONE

    @contextmanager
    def _open_step(
        self, args: Arguments, output: Output, run: WorkflowRun, result: Result
    ) -> Iterator[Step]:
        """Open the project and GitHub, and check that this run may work on the dashboard."""
        github = self._connect(args, run)
        with ExitStack() as exit_stack:
            try:
                context = exit_stack.enter_context(open_context(args, output, self.command))
                _require_config_or_stacks(context.project)
            except (ConfigProblems, DashboardError):
                if self.command in ("auto", "resolve") and not run.fork:
                    report_ignored_ticks(github, run, _NO_PROJECT, include_rescan=True)
                raise

            # No tool gets the token. If one learns it some other way, its output must not show it.
            tokens = [args.environ.get(name) for name in ("INPUT_TOKEN", "GITHUB_TOKEN")]
            context.masker.add(token for token in tokens if token)

            # The event of a schedule does not describe the repository.
            if not run.default_branch:
                repository = github.get_repository()
                run = replace(run, fork=repository.fork, default_branch=repository.default_branch)
            require_default_branch(run)

            time_limit = TimeLimit.from_environment(args.environ, self.now, context.project.root)
            yield Step(
                context=context,
                github=github,
                run=run,
                now=self.now,
                result=result,
                time_limit=time_limit,
                is_only_job=self.command == "auto",
                parallel=self.parallel,
            )

    def _connect(self, args: Arguments, run: WorkflowRun) -> GitHub:
        return self.github or connect({**args.environ, "GITHUB_REPOSITORY": run.repository})


def _run_check(args: Arguments, output: Output, result: Result) -> int:
    exit_code = check.run(args, output)
    if exit_code:
        result.problems.append("`check` found problems. See the annotations of this run.")
    else:
        _require_config_or_stacks(open_project(args))
    return exit_code


def _require_config_or_stacks(project: Project) -> None:
    """Reject an empty project. Otherwise a wrong root would remove all rows in a successful job."""
    if project.config.file is None and not project.stacks:
        raise DashboardError(f"{project.why_no_stacks()} {ROOT_ADVICE}")
