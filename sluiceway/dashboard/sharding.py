"""Deploys that ended while a scan was at work: what it saw of their stacks may be past (decision 0113)."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Protocol

from sluiceway.dashboard.body import OpenReason
from sluiceway.dashboard.github import State
from sluiceway.dashboard.records import Standing
from sluiceway.model.rows import Row

CLOCKS_DIFFER = timedelta(seconds=10)
"""How much GitHub's clock and a runner's may differ."""
LONGEST = timedelta(hours=6)
"""How long a deploy takes from its tick on, at most: GitHub ends a job by then."""


class Meanwhile(Protocol):
    """Tells which records ended while a scan was at work, and what is known of their stacks then."""

    def ended(self, one: Standing) -> bool:
        """Tell whether a record may have got its result since the previews began."""

    def row(self, one: Standing, seen: Row) -> Row | None:
        """Return what takes the place of ``seen``, or None where the scan will look at the stack again."""


@dataclass(frozen=True, slots=True)
class Watched:
    """A scan that read the records when it began: ``then``. It can look again."""

    then: Mapping[int, Standing]

    def ended(self, one: Standing) -> bool:
        """Tell whether a record got its result after ``then`` was read."""
        before = self.then.get(one.id)
        return not one.open and (before.open if before else one.id > max(self.then, default=0))

    def row(self, one: Standing, seen: Row) -> None:
        """Return None: it looks again."""


@dataclass(frozen=True, slots=True)
class Shards:
    """Shards that began at ``began``, by the clocks of their machines, on commit ``sha``. Nobody looks again."""

    began: datetime
    sha: str

    def ended(self, one: Standing) -> bool:
        """Tell whether a record may have got its result after the shards began."""
        late = not one.open and one.since > self.began - CLOCKS_DIFFER
        # GitHub makes successes inactive long after: of those, a deploy that began long before is not meant.
        return late and (one.state is not State.INACTIVE or one.at > self.began - LONGEST)

    def row(self, one: Standing, seen: Row) -> Row:
        """Return the row that a deploy leaves which surely came later; one without a hash where that can't be told.

        Where the stack was seen in sync, it is so whichever came later: as after a deploy that the shards waited for.
        """
        is_sure = seen.state == "in-sync" or one.since > self.began + CLOCKS_DIFFER
        if one.succeeded and one.sha == self.sha and is_sure:
            return Row(seen.stack, seen.tool, "in-sync", outcome="deployed")
        why = "A deploy of this stack ended while the shards of the scan were at work"
        reason = OpenReason("preparation-failed", why, "The next scan shows it.")
        return Row(seen.stack, seen.tool, "preview-failed", reason=reason)
