"""``sluiceway pr-preview``: previews the stacks that a pull request touches, with it and without it. Needs no token."""

import os
import secrets
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path

from sluiceway.adapters.base import Preview
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.context import CommandContext, open_context
from sluiceway.commands.github_run import WorkflowRun
from sluiceway.commands.output import Output
from sluiceway.commands.project import ConfigProblems, Project, open_project
from sluiceway.commands.reporting import report
from sluiceway.config import Config
from sluiceway.config.file import CONFIG_NAMES
from sluiceway.dashboard.commits.stack_files import touched_stacks
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.pull_requests.attribution import NO_SEALS, Seen, attribute
from sluiceway.dashboard.pull_requests.base_checkout import Base, base_of
from sluiceway.dashboard.pull_requests.handover import Forecast, Pull, Unseen
from sluiceway.dashboard.scan.sharding import write_part
from sluiceway.model.globs import glob_matches
from sluiceway.model.results import Failure
from sluiceway.model.rows import Row
from sluiceway.model.sealing import Seals
from sluiceway.model.show_values import ShowValues
from sluiceway.model.stacks import Stack
from sluiceway.model.text import format_count, make_visible
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.runs.preview import preview_stacks


@dataclass(frozen=True, slots=True)
class Request:
    """Which stacks the job has credentials for: those of ``tools``, but none that a glob of ``skip`` matches."""

    file: Path
    tools: Sequence[str]
    skip: Sequence[str] = ()

    def unseen(self, stack: Stack) -> Unseen | None:
        """Return why ``stack`` is not previewed, or None where it is."""
        if stack.tool not in self.tools:
            return Unseen(stack.id, stack.tool, "tool")
        return (
            Unseen(stack.id, stack.tool, "skip")
            if any(glob_matches(it, stack.id) for it in self.skip)
            else None
        )


def preview(
    args: Arguments, output: Output, pull: Pull, request: Request, now: Callable[[], datetime]
) -> int:
    """Write what merging would deploy to the request's file. A preview that fails is in it, and ends the job red."""
    for tool in request.tools:
        if find_adapter(tool) is None:
            raise UsageProblem(
                f"--tool {make_visible(tool)}: there is no such tool; write it as sluiceway.yaml does"
            )
    run, began = WorkflowRun.from_arguments(args), now()
    forecast = Forecast((), began, began, run.sha)
    with open_context(args, output, "pr-preview") as context:
        if pull.base == run.default_branch:
            with base_of(context, pull) as base:
                forecast = _forecast(context, base, request, forecast)
        else:
            context.log.write(
                make_visible(
                    f"Only {run.default_branch} is deployed: merging into {pull.base} deploys nothing."
                )
            )
    write_part(request.file, replace(forecast, done=now()))
    return Exit.FAILED if any(row.state == "preview-failed" for row in forecast.rows) else Exit.DONE


def _forecast(context: CommandContext, base: Base, request: Request, empty: Forecast) -> Forecast:
    merged, before = context.project, _project_before(context, base)
    if not (merged.stacks or merged.config.file or (before and before.stacks)):
        raise DashboardError(
            f"{merged.why_no_stacks()} Where it lies elsewhere, say so by the action's `root`."
        )
    old = {stack.id: stack for stack in (before or merged).stacks}
    touched, shared, all_may_differ = _touched(merged, before, base)
    stacks = [
        it
        for it in merged.stacks
        if (all_may_differ or it.id in touched) and not request.unseen(it)
    ]
    context.log.write(
        f"{format_count(len(stacks), 'stack')} to preview, with this pull request and without it."
    )

    sides = _Sides(context, ShowValues(before.config.dashboard.show_values if before else ()))
    known = (
        [old[it.id] for it in stacks if it.id in old and not request.unseen(old[it.id])]
        if before
        else []
    )
    context.progress.expect(len(stacks) + len(known))
    with context.signals.deferred():
        after, without = (
            sides.preview(merged, stacks),
            sides.preview(before, known) if before else {},
        )
    untold = Seen(Row("", "", "preview-failed"))
    pairs = [
        attribute(seen, without.get(it, untold) if it in old else None)
        for it, seen in after.items()
    ]
    own, anyway = (
        [row for row, _ in pairs if row and not row.skipped],
        [row for _, row in pairs if row],
    )
    if own:
        own = report(context, own, "pr-preview")
    if anyway:
        context.log.write(
            f"Not from this pull request: changes that wait in {format_count(len(anyway), 'stack')}."
        )
    ids = {stack.id for stack in merged.stacks}
    removed = [stack for stack in old if stack not in ids]
    unseen = list(
        filter(None, (request.unseen(stack) for stack in merged.stacks if stack.id in touched))
    )
    asked_for = {stack.id for stack in (*old.values(), *merged.stacks) if stack.origin != "unasked"}
    # Stacks that were only found, and that nobody asked for, are no reason for a comment.
    if not own and asked_for.isdisjoint((*removed, *(it.stack for it in unseen))):
        context.log.write("The pull request changes nothing that would be deployed.")
        return empty
    return replace(
        empty,
        rows=tuple(own),
        anyway=tuple(anyway),
        added=tuple(stack.id for stack in merged.stacks if stack.id not in old),
        removed=tuple(removed),
        unseen=(
            *unseen,
            *(Unseen(row.stack, row.tool, "set-up") for row, _ in pairs if row and row.skipped),
        ),
        shared=shared,
    )


def _project_before(context: CommandContext, base: Base) -> Project | None:
    """Return the project as the default branch has it; None where that has problems, which this may mend."""
    merged = context.project
    if not base.root.is_dir():
        return replace(merged, root=base.root, config=Config(), stacks=())
    try:
        before = open_project(replace(context.args, root=base.root))
    except ConfigProblems as found:
        context.log.write(
            f"The default branch has {found} in what sluiceway.yaml says: it is not previewed."
        )
        return None
    base.borrow(merged.root, {stack.env_file for stack in before.stacks if stack.env_file})
    return before


def _touched(merged: Project, before: Project | None, base: Base) -> tuple[set[str], str, bool]:
    """Return the stacks that are touched, a file that touches all, and whether ``sluiceway.yaml`` changed.

    That file touches the stacks whose entries differ. Others are previewed too where that can be done, since a stack
    prunes by what its neighbours deploy; but they are not worth naming where it can't.
    """
    configs = {os.path.normpath(Path(base.directory, name)) for name in CONFIG_NAMES}
    touched, shared = touched_stacks(
        [*filter(None, [before]), merged], base.directory, base.changed - configs
    )
    old = {stack.id: stack for stack in before.stacks} if before else {}
    touched |= {stack.id for stack in merged.stacks if old.get(stack.id) != stack}
    return touched, shared or "", not configs.isdisjoint(base.changed)


class _Sides:
    """Previews either side, so that their values can be compared: by digests under a key that ends with the job."""

    def __init__(self, context: CommandContext, shows: ShowValues) -> None:
        self._context, self._shows, self._key = context, shows, secrets.token_hex(32)

    def preview(self, project: Project, stacks: Sequence[Stack]) -> dict[str, Seen]:
        """Preview ``stacks`` of ``project``. Raises :class:`DashboardError` where the job is cancelled meanwhile."""
        seals: dict[str, Seals] = {}

        def observe(stack: Stack, found: Preview | Failure) -> None:
            if isinstance(found, Preview) and found.seals:
                seals[stack.id] = found.seals

        if stacks and project is not self._context.project:
            self._context.log.write("Without the pull request:")
        with private_directory() as private:
            job = replace(self._context, project=project, private=private).job()
            job = replace(job, shows=self._shows, seal_key=self._key, observe=observe)
            rows = list(preview_stacks(job, stacks, progress=self._context.progress))
        if job.is_interrupted():
            raise DashboardError("The preview was interrupted: there is no result.")
        return {row.stack: Seen(row, seals.get(row.stack, NO_SEALS)) for row in rows}
