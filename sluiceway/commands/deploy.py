"""``sluiceway deploy``: deploys what the user approves, or what ``autoDeploy`` allows."""

from collections.abc import Callable, Sequence
from contextlib import closing
from dataclasses import dataclass, replace
from pathlib import Path

from sluiceway.commands.approved_report import HASH, read_approved_report
from sluiceway.commands.approvers import Approver, RuleApprover
from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.context import CommandContext, open_context
from sluiceway.commands.output import Output
from sluiceway.commands.reporting import report
from sluiceway.commands.selection import NO_FILTERS, Filters, choose_stacks
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names, make_visible
from sluiceway.model.value_lines import without_values
from sluiceway.processes import interrupted_by
from sluiceway.runs.approval import REPAIR_HINT
from sluiceway.runs.deploy import (
    DeployOptions,
    deploy_stacks,
)

_MAX_LISTED_STACKS = 20
_EXCLUSIVE_ARGUMENTS = (
    ("--all", "STACK"),
    ("--approved", "--hash"),
    ("--approved", "--auto"),
    ("--approved", "--repair-drift"),
    ("--auto", "--hash"),
    ("--auto", "--repair-drift"),
)


@dataclass(frozen=True, slots=True)
class Request:
    """The arguments of ``sluiceway deploy``."""

    names: tuple[str, ...]
    hashes: tuple[str, ...] = ()
    """Each ``[ID=]HASH``, not yet parsed."""
    repair_drift: bool = False
    minutes: float | None = None
    """The time limit of each stack's deploy."""
    wait: bool | None = None
    """None leaves it to the options of each stack."""
    all_stacks: bool = False
    filters: Filters = NO_FILTERS
    approved_report: Path | None = None
    by_rule: bool = False
    parallel: int = 1


def run(args: Arguments, output: Output, request: Request) -> int:
    """Deploy the stacks in the order of ``dependsOn``, and report the outcome of each."""
    _check_request(request)
    # A report may name any stack, so all are needed.
    names = () if request.approved_report else request.names
    with open_context(args, output, "deploy", request.filters.list_needed_stacks(names)) as context:
        stacks = choose_stacks(context, request.names, request.filters)
        approver = _create_approver(context, request, stacks)
        if request.approved_report is not None:
            stacks = [stack for stack in stacks if stack.id in approver.hashes]
        exit_code = deploy_approved(context, request, approver, stacks)

    # Without a config file or a stack, this is probably the wrong directory.
    has_project = context.project.config.file or context.project.stacks
    return exit_code if has_project else Exit.USAGE


def deploy_approved(
    context: CommandContext, request: Request, approver: Approver, stacks: Sequence[Stack]
) -> int:
    """Deploy those of ``stacks`` that ``approver`` approves, and return the exit code."""
    context.progress.set_total(len(stacks))
    options = DeployOptions(
        approver,
        repair_drift=request.repair_drift,
        minutes=request.minutes,
        hashes=approver.hashes,
        repaired_ids=approver.repaired_ids,
    )

    def finish_row(row: Row) -> Row:
        if row.drift_checked is None and request.approved_report is None:
            row = _add_repair_hint(row, approver.hashes.get(row.stack))
        if request.by_rule:
            row = _leave_for_approval(row)
        return row if context.args.values else without_values(row)

    with context.signals.deferred():
        wants_values = context.args.values or approver.may_show_values(stacks)
        job = replace(context.job(), wait=request.wait, wants_values=wants_values)
        job = job.for_deploys(max(1, min(request.parallel, len(stacks))))
        with closing(deploy_stacks(job, stacks, options, progress=context.progress)) as results:
            rows = report(context, map(finish_row, results), "deploy", approver.has_shown)
    return _choose_exit_code(rows, approver)


def _choose_exit_code(rows: Sequence[Row], approver: Approver) -> int:
    outcomes = {row.outcome for row in rows if row.outcome and not row.excused}
    if outcomes <= {"deployed", "in-sync"}:
        return Exit.DONE
    if approver.lacked_hash and outcomes.isdisjoint({"failed", "moved"}):
        return Exit.USAGE
    return Exit.FAILED


def _check_request(request: Request) -> None:
    is_given = {
        "--hash": bool(request.hashes),
        "--approved": request.approved_report is not None,
        "--auto": request.by_rule,
        "--repair-drift": request.repair_drift,
        "--all": request.all_stacks,
        "STACK": bool(request.names),
    }
    for first, second in _EXCLUSIVE_ARGUMENTS:
        if is_given[first] and is_given[second]:
            raise UsageProblem(f"{first} and {second} exclude each other: leave one out")

    chooses_stacks = any(is_given[name] for name in ("STACK", "--all", "--approved", "--auto"))
    if not chooses_stacks and not request.filters:
        raise UsageProblem("name a STACK to deploy, or pass --all, --approved FILE or --auto")


def _create_approver(
    context: CommandContext, request: Request, stacks: Sequence[Stack]
) -> Approver:
    if request.approved_report is not None:
        return _create_report_approver(context, request.approved_report, stacks)
    if request.by_rule:
        return RuleApprover(context, hashes={})

    # If `--changed-since` leaves no stack, the hashes of the named ones are still no mistake.
    project = context.project
    stack_ids = [stack.id for stack in stacks or project.select_stacks(request.names)]
    return Approver(context, parse_hashes(request.hashes, stack_ids, project.resolve_id))


def _create_report_approver(
    context: CommandContext, path: Path, stacks: Sequence[Stack]
) -> Approver:
    approved = read_approved_report(path, context.project)
    chosen_ids = {stack.id for stack in stacks}
    skipped_ids = [stack_id for stack_id in approved.ids_without_hash if stack_id in chosen_ids]
    if skipped_ids:
        names = make_visible(join_names(skipped_ids, _MAX_LISTED_STACKS))
        context.log.write(f"Not deployed, because the report has no hash for them: {names}.")
    if chosen_ids.isdisjoint(approved.hashes):
        context.log.write("The report approves nothing to deploy.")
    return Approver(context, approved.hashes, approved.repaired_ids, approved.rows)


def parse_hashes(
    values: Sequence[str], names: Sequence[str], resolve_id: Callable[[str], str]
) -> dict[str, str]:
    """Return the approved hash of each stack id, from the ``values`` of ``--hash``.

    A value is ``ID=HASH``, or only ``HASH`` if there is one stack. Anything else raises
    ``UsageProblem``.
    """
    stack_ids = {resolve_id(name) for name in names}
    hashes: dict[str, str] = {}
    for value in values:
        # Split at the last `=`, because an id may contain one.
        name, separator, digest = value.rpartition("=")
        if not HASH.fullmatch(digest):
            raise UsageProblem(
                "--hash expects the 16 hexadecimal characters that `preview` or `drift` showed"
            )
        if not separator and len(stack_ids) != 1:
            raise UsageProblem(
                f"--hash {digest}: with several stacks, pass --hash ID=HASH for each one"
            )

        stack_id = resolve_id(name) if separator else min(stack_ids)
        if stack_id not in stack_ids:
            raise UsageProblem(
                f"--hash {make_visible(value)}: {make_visible(stack_id)} is not among the stacks "
                "to deploy: add it to the command"
            )
        if stack_id in hashes and hashes[stack_id] != digest:
            raise UsageProblem(
                f"--hash: two hashes for {make_visible(stack_id)}: pass only the one that was "
                "approved"
            )
        hashes[stack_id] = digest
    return hashes


def _leave_for_approval(row: Row) -> Row:
    """Remove the outcome of a row that ``--auto`` does not deploy, since that is no failure."""
    is_left = row.outcome == "refused" and row.reason is None and interrupted_by() is None
    return replace(row, outcome=None) if is_left else row


def _add_repair_hint(row: Row, approved_hash: str | None) -> Row:
    """Suggest ``--repair-drift`` if the hash probably came from ``drift``.

    Without that flag, a stack that has only drifted is in sync, so its hash goes unused.
    """
    if row.outcome != "in-sync" or approved_hash in (None, row.hash):
        return row
    hint = f"Nothing was deployed, and drift was not checked. {REPAIR_HINT}"
    return replace(row, notes=(*row.notes, hint))
