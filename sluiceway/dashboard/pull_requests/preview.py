"""``sluiceway pr-preview``: previews the touched stacks with and without the pull request.

This job runs the branch's code, so it gets no token. It writes its result to a file.
"""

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
from sluiceway.commands.touched_stacks import TouchedStacks, find_touched_stacks
from sluiceway.config import Config
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.pull_requests.attribution import NO_SEALS, SidePreview, attribute
from sluiceway.dashboard.pull_requests.base_checkout import BaseCheckout, check_out_base
from sluiceway.dashboard.pull_requests.handover import Forecast, Pull, Unpreviewed
from sluiceway.dashboard.scan.shard_file import write_rows_file
from sluiceway.dashboard.workflow.reporting import report_rows
from sluiceway.dashboard.workflow.step import ROOT_ADVICE
from sluiceway.model.globs import glob_matches
from sluiceway.model.notes import NEEDS_APPROVAL, Note
from sluiceway.model.results import Failure
from sluiceway.model.rows import Row
from sluiceway.model.sealing import Seals
from sluiceway.model.show_values import ShowValues
from sluiceway.model.sources import SOURCE_UNREADABLE
from sluiceway.model.stacks import Stack
from sluiceway.model.text import format_count, make_visible
from sluiceway.model.value_lines import without_values
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.repo_files import CONFIG_NAMES
from sluiceway.runs.dependencies import DependencyGraph, find_readers
from sluiceway.runs.preview import preview_stacks

_NO_BASE_PREVIEW = SidePreview(Row("", "", "preview-failed"))
"""Used for a stack that exists on the default branch, but can't be previewed there."""


@dataclass(frozen=True, slots=True)
class StackFilter:
    """Selects the stacks that the job has credentials for, by ``--tool`` and ``--skip``."""

    tools: Sequence[str]
    skip_globs: Sequence[str] = ()

    def find_exclusion(self, stack: Stack) -> Unpreviewed | None:
        if stack.tool not in self.tools:
            return Unpreviewed(stack.id, stack.tool, "tool")
        if any(glob_matches(glob, stack.id) for glob in self.skip_globs):
            return Unpreviewed(stack.id, stack.tool, "skip")
        return None

    def select(self, stacks: Sequence[Stack]) -> list[Stack]:
        return [stack for stack in stacks if self.find_exclusion(stack) is None]


def preview_pull_request(  # noqa: PLR0913 - the command's options
    args: Arguments,
    output: Output,
    pull: Pull,
    *,
    stack_filter: StackFilter,
    rows_file: Path,
    now: Callable[[], datetime],
) -> int:
    """Write the forecast to ``rows_file``. A failed preview is included, and fails the job."""
    for tool in stack_filter.tools:
        if find_adapter(tool) is None:
            raise UsageProblem(
                f"--tool {make_visible(tool)}: there is no such tool; "
                "write it as sluiceway.yaml does"
            )

    run, began = WorkflowRun.from_arguments(args), now()
    forecast = Forecast(rows=(), began=began, done=began, sha=run.sha)
    with open_context(args, output, "pr-preview") as context:
        if pull.base == run.default_branch:
            with check_out_base(context, pull) as base:
                forecast = _Forecaster(context, base, stack_filter).fill(forecast)
        else:
            message = (
                f"Only {run.default_branch} is deployed: merging into {pull.base} deploys nothing."
            )
            context.log.write(make_visible(message))

    write_rows_file(rows_file, replace(forecast, done=now()))
    has_failed = any(row.state == "preview-failed" for row in forecast.rows)
    return Exit.FAILED if has_failed else Exit.DONE


class _Forecaster:
    """Compares the merged project with the project on the default branch."""

    def __init__(
        self, context: CommandContext, checkout: BaseCheckout, stack_filter: StackFilter
    ) -> None:
        self._context = context
        self._checkout = checkout
        self._filter = stack_filter
        self._merged = context.project
        self._base = _open_base_project(context, checkout)

        # If the base can't be opened, no stack counts as added or removed.
        self._old_stacks = {stack.id: stack for stack in (self._base or self._merged).stacks}
        self._config_files = {
            os.path.normpath(Path(checkout.directory, name)) for name in CONFIG_NAMES
        }
        # Under one key, equal digests on both sides mean equal values. The key dies with the job.
        self._seal_key = secrets.token_hex(32)

    def fill(self, empty: Forecast) -> Forecast:
        """Preview both sides, and return ``empty`` with the results."""
        merged, log = self._merged, self._context.log
        if not (merged.stacks or merged.config.file or (self._base and self._base.stacks)):
            raise DashboardError(f"{merged.why_no_stacks()} {ROOT_ADVICE}")

        touched = self._find_touched_stacks()
        all_own_rows, inherited_rows = self._preview_both_sides(self._choose_stacks(touched))
        own_rows, unreadable, not_set_up = self._set_aside_unpreviewed(all_own_rows)
        if own_rows:
            own_rows = report_rows(self._context, own_rows, "pr-preview")
        if inherited_rows:
            count = format_count(len(inherited_rows), "stack")
            log.write(f"Not from this pull request: changes that wait in {count}.")

        merged_ids = {stack.id for stack in merged.stacks}
        removed = [stack_id for stack_id in self._old_stacks if stack_id not in merged_ids]
        excluded = self._list_excluded(touched)
        excluded += [entry for entry in unreadable if entry.stack in touched.stacks]
        listed_stacks = [*removed, *(entry.stack for entry in excluded)]
        if not own_rows and not self._is_any_wanted(listed_stacks):
            log.write("The pull request changes nothing that would be deployed.")
            return empty

        return replace(
            empty,
            rows=tuple(own_rows),
            anyway=tuple(map(without_values, inherited_rows)),
            added=tuple(stack.id for stack in merged.stacks if stack.id not in self._old_stacks),
            removed=tuple(removed),
            unseen=(*excluded, *not_set_up),
            shared=touched.shared_file or "",
        )

    def _find_touched_stacks(self) -> TouchedStacks:
        """Return the touched stacks. ``sluiceway.yaml`` only touches those whose entry changed."""
        versions = [self._base, self._merged] if self._base else [self._merged]
        files = self._checkout.changed_files - self._config_files
        stacks, shared_file = find_touched_stacks(versions, self._checkout.directory, files)

        for stack in self._merged.stacks:
            if self._base is None or self._old_stacks.get(stack.id) != stack:
                stacks.add(stack.id)
        return TouchedStacks(stacks | find_readers(stacks, self._merged.stacks), shared_file)

    def _choose_stacks(self, touched: TouchedStacks) -> list[Stack]:
        stacks = self._filter.select(self._merged.stacks)
        # What a stack prunes depends on the other stacks, so any changed entry can affect it.
        if self._config_files & self._checkout.changed_files:
            return stacks
        return [stack for stack in stacks if stack.id in touched.stacks]

    def _set_aside_unpreviewed(
        self, rows: Sequence[Row]
    ) -> tuple[list[Row], list[Unpreviewed], list[Unpreviewed]]:
        """Separate the failures that say nothing about the pull request.

        Return the other rows, the stacks with unreadable sources, and those that are not set up.
        """
        other_rows, unreadable, not_set_up = [], [], []
        for row in rows:
            if row.skipped:
                not_set_up.append(Unpreviewed(row.stack, row.tool, "set-up"))
            elif row.reason is not None and row.reason.id == SOURCE_UNREADABLE:
                source = row.reason.names["stack"]
                unreadable.append(Unpreviewed(row.stack, row.tool, "outputs", source))
                message = f"{row.stack} is not previewed: this job can't read {source}."
                self._context.log.write(make_visible(message))
            else:
                other_rows.append(row)
        return other_rows, unreadable, not_set_up

    def _list_excluded(self, touched: TouchedStacks) -> list[Unpreviewed]:
        stacks = [stack for stack in self._merged.stacks if stack.id in touched.stacks]
        exclusions = map(self._filter.find_exclusion, stacks)
        return [exclusion for exclusion in exclusions if exclusion]

    def _is_any_wanted(self, stack_ids: Sequence[str]) -> bool:
        """Stacks that were only discovered, and that nobody asked for, don't justify a comment."""
        all_stacks = (*self._old_stacks.values(), *self._merged.stacks)
        wanted = {stack.id for stack in all_stacks if stack.origin != "unasked"}
        return not wanted.isdisjoint(stack_ids)

    def _preview_both_sides(self, stacks: Sequence[Stack]) -> tuple[list[Row], list[Row]]:
        """Return the pull request's own rows, and the rows inherited from the default branch."""
        context, old_stacks = self._context, self._old_stacks
        count = format_count(len(stacks), "stack")
        context.log.write(f"{count} to preview, with this pull request and without it.")

        existing = [old_stacks[stack.id] for stack in stacks if stack.id in old_stacks]
        base_stacks = self._filter.select(existing) if self._base else []
        context.progress.set_total(len(stacks) + len(base_stacks))
        with context.signals.deferred():
            merged_previews = self._preview(self._merged, stacks)
            _hold_back_dependents(self._merged, merged_previews)
            if base_stacks:
                context.log.write("Without the pull request:")
            base_previews = self._preview(self._base, base_stacks) if self._base else {}

        own_rows, inherited_rows = [], []
        for stack_id, merged_preview in merged_previews.items():
            base_preview = None
            if stack_id in old_stacks:
                base_preview = base_previews.get(stack_id, _NO_BASE_PREVIEW)
            own_row, inherited_row = attribute(merged_preview, base_preview)
            if own_row:
                own_rows.append(own_row)
            if inherited_row:
                inherited_rows.append(inherited_row)
        return own_rows, inherited_rows

    def _preview(self, project: Project, stacks: Sequence[Stack]) -> dict[str, SidePreview]:
        seals: dict[str, Seals] = {}

        def collect_seals(stack: Stack, result: Preview | Failure) -> None:
            if isinstance(result, Preview) and result.seals:
                seals[stack.id] = result.seals

        # A pull request must not be able to reveal more values, so the base's setting applies.
        shows = ShowValues(self._base.config.dashboard.show_values if self._base else ())
        with private_directory() as private:
            job = replace(self._context, project=project, private=private).job()
            job = replace(
                job,
                shows=shows,
                seal_key=self._seal_key,
                observe=collect_seals,
                wants_values=job.wants_values and project is self._merged,
                previews_sources=True,
                may_read_outputs=lambda source: self._filter.find_exclusion(source) is None,
            )
            rows = list(preview_stacks(job, stacks, progress=self._context.progress))

        if job.is_interrupted():
            raise DashboardError("The preview was interrupted: there is no result.")
        return {row.stack: SidePreview(row, seals.get(row.stack, NO_SEALS)) for row in rows}


def _hold_back_dependents(project: Project, previews: dict[str, SidePreview]) -> None:
    """Clear ``auto_deploy`` on the rows that would wait for a stack which needs a tick."""
    graph = DependencyGraph(project.stacks)
    stuck_stacks = {
        stack_id
        for stack_id, preview in previews.items()
        if preview.row.state != "in-sync" and not preview.row.auto_deploy
    }
    for stack_id, preview in previews.items():
        row = preview.row
        if row.auto_deploy and (blockers := stuck_stacks & graph.all_prerequisites(stack_id)):
            text = f"This row needs an approval: it depends on {', '.join(sorted(blockers))}."
            row = replace(row, auto_deploy=False).with_notes(Note(text, NEEDS_APPROVAL))
            previews[stack_id] = replace(preview, row=row)


def _open_base_project(context: CommandContext, checkout: BaseCheckout) -> Project | None:
    """Return None if the default branch has problems, which the pull request may be fixing."""
    merged = context.project
    if not checkout.root.is_dir():
        return replace(merged, root=checkout.root, config=Config(), stacks=())

    try:
        base = open_project(replace(context.args, root=checkout.root))
    except ConfigProblems as problems:
        context.log.write(
            f"The default branch has {problems} in its sluiceway.yaml, so it is not previewed."
        )
        return None

    env_files = {file for stack in base.stacks for file in stack.env_files}
    checkout.copy_untracked_files(merged.root, env_files)
    return base
