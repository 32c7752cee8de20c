"""The last checks of a deploy, between its fresh preview and the first command that changes something."""

from dataclasses import dataclass
from secrets import token_hex

from sluiceway.dashboard.apply.tracing import TickedRow
from sluiceway.dashboard.body.comparing import misstatement
from sluiceway.dashboard.commits.freshness import OUTDATED
from sluiceway.dashboard.deployments.approvals import Tickers
from sluiceway.dashboard.deployments.records import Record, own_statuses, set_status
from sluiceway.dashboard.deployments.rules import current_rules
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import State
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.rows import Row


@dataclass
class Gate:
    """Decides on one record. ``refusal`` says why its tick deploys nothing, ``postponed`` why it is left for later.

    ``error`` is what kept the record from being claimed.
    """

    step: Step
    record: Record
    ticked: TickedRow
    refusal: str = ""
    postponed: str = ""
    error: DashboardError | None = None
    _claimed: bool = False

    def confirm(self, fresh: Row) -> str | None:
        """Return why ``fresh`` must not be deployed. If it may be, the record is this job's from here on."""
        step, ticked = self.step, self.ticked
        try:
            self.refusal = (
                misstatement(ticked.row, fresh, step.settings, ticked.body_size)
                or self._forbidden()
                or ""
            )
        except DashboardError as error:
            self.postponed = str(error)
        if self.refusal or self.postponed:
            return f"Nothing was deployed. {self.refusal or self.postponed}"
        try:
            self.claim()
        except DashboardError as error:
            self.error = error
            return str(error)
        return None

    def claim(self) -> None:
        """Take the record, once: of several jobs that try, the one whose status is the oldest has it."""
        if self.error is not None:
            raise self.error
        if self._claimed:
            return
        step, record = self.step, self.record
        # Words of its own, so that a claim whose answer was lost is not taken for that of another job.
        own = set_status(step, record, State.IN_PROGRESS, f"Deploying ({token_hex(4)}).")
        statuses = own_statuses(step, record.id)
        result = next((status for status in statuses if not status.state.open), None)
        if result is not None:  # ours came after it, and must not be the last word
            step.github.create_status(record.id, result.state, result.description, result.log_url)
        claims = [status.id for status in statuses if status.state is State.IN_PROGRESS]
        if result is not None or claims[-1:] != [own.id]:
            raise DashboardError(
                f"Another job deploys record {record.id}: nothing was deployed here."
            )
        self._claimed = True

    def _forbidden(self) -> str | None:
        rules, stack = current_rules(self.step), self.record.stack
        why = rules.why_closed(stack) or Tickers(self.step, rules).why_not(
            self.record.approval.ticker, stack
        )
        if why is None and stack in rules.outdated:
            raise DashboardError(OUTDATED)
        return why
