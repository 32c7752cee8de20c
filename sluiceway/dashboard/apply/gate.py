"""Makes the last checks of a deploy, between its fresh preview and the first change.

A preview can take minutes, during which the rules may change. So they are read only now. The claim
on the record comes last, because a claimed record can't go back to waiting.
"""

from secrets import token_hex

from sluiceway.dashboard.apply.tracing import TickedRow
from sluiceway.dashboard.body.comparing import check_ticked_text
from sluiceway.dashboard.body.outlines import compare_with_tick
from sluiceway.dashboard.commits.freshness import OUTDATED, find_outdated_stacks
from sluiceway.dashboard.deployments.by_rule import (
    FAILED_BEFORE,
    LATER_COMMIT,
    has_failed_before,
    is_allowed_by_rule,
)
from sluiceway.dashboard.deployments.records import (
    Record,
    group_by_stack,
    read_own_statuses,
    read_records,
    set_status,
)
from sluiceway.dashboard.deployments.rules import TickerCheck, read_current_rules
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import State
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.row_difference import RowDifference
from sluiceway.model.rows import Row


class Gate:
    """Decides whether one record may be deployed, and remembers why not."""

    def __init__(self, step: Step, record: Record, ticked: TickedRow | None) -> None:
        """``ticked`` is None for a record by rule."""
        self.record = record
        self.refusal = ""
        """Why the record deploys nothing."""
        self.is_overtaken = False
        """True if a record by rule was refused only because a later push decides instead."""
        self.reason_to_wait = ""
        """Why the record is left for a later run."""

        self._step = step
        self._ticked = ticked
        self._is_claimed = False
        self._claim_error: DashboardError | None = None

    def confirm(self, fresh: Row) -> str | None:
        """Return why the previewed row must not be deployed. Otherwise claim the record."""
        if self._ticked is None:
            self._judge_rule(fresh)
        else:
            self._judge_tick(self._ticked, fresh)
        if self.refusal or self.reason_to_wait:
            return f"Nothing was deployed. {self.refusal or self.reason_to_wait}"

        try:
            self.claim()
        except DashboardError as error:
            self._claim_error = error
            return str(error)
        return None

    def compare(self, fresh: Row) -> RowDifference | None:
        """Say how a row that has moved differs from the ticked one, if there is one."""
        if self._ticked is None:
            return None
        return compare_with_tick(self._ticked.row, fresh, self._step.settings)

    def claim(self) -> None:
        """Claim the record, or raise ``DashboardError``. Of several jobs, the oldest claim wins."""
        if self._claim_error is not None:
            raise self._claim_error
        if self._is_claimed:
            return

        step, record = self._step, self.record
        # If the response is lost, the random word identifies our claim among those of other jobs.
        our_claim = set_status(step, record, State.IN_PROGRESS, f"Deploying ({token_hex(4)}).")
        statuses = read_own_statuses(step, record.id)

        results = [status for status in statuses if not status.state.is_open]
        if results:
            # Our claim came after the result, and must not remain the latest status.
            result = results[0]
            step.github.create_status(record.id, result.state, result.description, result.log_url)

        claims = [status for status in statuses if status.state is State.IN_PROGRESS]
        is_first_claim = bool(claims) and claims[-1].id == our_claim.id
        if results or not is_first_claim:
            raise DashboardError(
                f"Another job deploys record {record.id}: nothing was deployed here."
            )
        self._is_claimed = True

    def _judge_tick(self, ticked: TickedRow, fresh: Row) -> None:
        """Check a tick. If GitHub can't confirm the rules, it waits for a later run."""
        refusal = check_ticked_text(ticked.row, fresh, self._step.settings, ticked.body_size)
        try:
            self.refusal = refusal or self._check_rules() or ""
        except DashboardError as error:
            self.reason_to_wait = str(error)

    def _judge_rule(self, fresh: Row) -> None:
        """Check a record by rule. It never waits, so any error of GitHub refuses it."""
        try:
            self.refusal = self._check_auto_deploy(fresh) or ""
        except DashboardError as error:
            self.refusal = str(error)

    def _check_auto_deploy(self, fresh: Row) -> str | None:
        """Return why the row may not be deployed by rule. No job can forge what allows it."""
        step, stack = self._step, self.record.stack
        if not is_allowed_by_rule(fresh):
            return "`autoDeploy` does not allow what the deploy's own preview shows."
        stack_records = group_by_stack(read_records(step)).get(stack, ())
        if has_failed_before(step, stack_records, fresh.hash):
            return FAILED_BEFORE

        rules = read_current_rules(step)
        if stack in rules.outdated or find_outdated_stacks(step, {stack}):
            self.is_overtaken = True
            return LATER_COMMIT
        return rules.check_auto_deploy(step.stacks[stack])

    def _check_rules(self) -> str | None:
        """Return why the default branch forbids the deploy. Raise if a newer run has to decide."""
        rules = read_current_rules(self._step)
        stack = self.record.stack
        if refusal := rules.check_stack(stack):
            return refusal
        if refusal := TickerCheck(self._step, rules).check(self.record.approval.ticker, stack):
            return refusal
        if stack in rules.outdated:
            raise DashboardError(OUTDATED)
        return None
