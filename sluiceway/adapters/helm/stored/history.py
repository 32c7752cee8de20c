"""The revisions of a release with the state of each, and what helm concludes from them."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, field

from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.stored.release import DEPLOYED, FAILED, SUPERSEDED, UNINSTALLED, Release, is_missing
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.objects import mapping
from sluiceway.model.reasons import Reason, unreadable

_PENDING = ("pending-install", "pending-upgrade", "pending-rollback")
_STATES = (DEPLOYED, FAILED, SUPERSEDED, UNINSTALLED, "uninstalling", *_PENDING)


@dataclass(frozen=True, slots=True)
class History:
    """Helm's word for each revision; none of a release that is not there. An older recording has not ``told``."""

    states: Mapping[int, str] = field(default_factory=dict)
    told: bool = True

    @property
    def last(self) -> int:
        """The last revision; 0 for none."""
        return max(self.states, default=0)

    @property
    def state(self) -> str:
        """The state of the last revision, and so of the release."""
        return self.states.get(self.last, "not installed")

    @property
    def pending(self) -> bool:
        """Whether helm holds that someone is at work on the release."""
        return self.state in _PENDING

    @property
    def blocks(self) -> bool:
        """Whether ``helm upgrade --install`` refuses the release, whatever the chart."""
        if self.state == UNINSTALLED:  # helm looks at the revision whose name sorts last: v9 behind v10
            return self.states[max(self.states, key=str)] != UNINSTALLED
        has_start = not self.states or self.state in (FAILED, SUPERSEDED) or self.newest(DEPLOYED)
        return self.pending or not has_start

    def newest(self, *states: str) -> int | None:
        """Return the last revision that is in one of these states."""
        return max((revision for revision, state in self.states.items() if state in states), default=None)


def history_of(session: Session, last: Release | None) -> History | Reason:
    """Return as much of the history as decides what a deploy does: of a release that is deployed, the last revision."""
    if last is None:
        return History()
    found = History() if last.state == DEPLOYED else read_history(session)
    if isinstance(found, Reason):
        return found
    earlier = {revision: state for revision, state in found.states.items() if revision < last.revision}
    return History({**earlier, last.revision: last.state})


def read_history(session: Session) -> History | Reason:
    """Ask helm for the history."""
    outcome = session.place.runner.run(session.commands.history())
    if is_missing(outcome):
        return History()
    if not succeeded(outcome):
        return session.failed(outcome, "helm history")
    return parse_history(outcome.stdout) if outcome.stdout else History(told=False)


def parse_history(printed: bytes) -> History | Reason:
    """Read what ``helm history`` printed."""
    try:
        entries = json.loads(printed)
    except (ValueError, RecursionError):
        entries = None
    if not isinstance(entries, list):
        return unreadable("helm history", "a list of revisions")
    states = {}
    for entry in map(mapping, entries):
        revision = entry.get("revision")
        if type(revision) is not int or revision < 1:
            return unreadable("helm history", "a revision")
        states[revision] = entry["status"] if entry.get("status") in _STATES else "unknown"
    return History(states)
