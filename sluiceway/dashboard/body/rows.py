"""Defines a row of the issue, and the edits that can be made to it without a new preview.

A row is a list item whose first line ends in a ``row`` marker. If it has more lines, they are
indented by two spaces, and an ``end`` marker closes them::

    - [ ] **`web`**: 1 delete <!-- sluiceway:row stack="web" state="pending" hash="…" -->
      - **Will be deleted:** `Service/shop/web`
      <!-- sluiceway:end stack="web" -->

A run can only draw a row if it has previewed the stack. It carries all other rows over as text.
"""

import re
import zlib
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from sluiceway.dashboard.body.formatting import format_message, truncate
from sluiceway.dashboard.body.markers import (
    Marker,
    format_timestamp,
    parse_timestamp,
    split_marker,
    strip_marker,
)

MAX_BODY_SIZE = 65_536
"""The longest body that GitHub accepts, in UTF-16 units."""
TARGET_BODY_SIZE = 58_000
"""A body is shortened to this size, so that later notes and rows still fit."""

KNOWN_STATES = (
    "deploying",
    "queued",
    "pending",
    "drift",
    "waiting",
    "preview-failed",
    "in-sync",
    "skipped",
)
"""A row in another state was written by a later version, and is carried over unchanged."""
WORKING_STATES = ("deploying", "queued")
"""The stack has an open deployment record."""
DEPLOYABLE_STATES = ("pending", "drift")
"""A tick deploys the stack."""
SYNCED_STATES = ("in-sync", "drift")
"""Everything in the stack's code is deployed."""

BULLET = "- "
UNTICKED = "- [ ] "
TICKED = "- [x] "
FAILED_LABEL = "**last deploy failed**"
"""How a row of one line shows a failed deploy."""

VERSION_KEY = "v"
"""It says that a hash covers effects, old values and files. A shortened row omits it."""

FAILURE_KEYS = ("failed", "failed-run", "failed-why")
FORM_KEYS = ("lines", "short")
"""These keys of a marker describe the row's text, and not its stack."""
_NUMBER_KEYS = ("destroys", "deletes", "drift", "deployment")
_TIME_KEYS = ("failed", "at")
_HASH = re.compile("[0-9a-f]{16}")
_NUMBER = re.compile("[0-9]{1,18}")

_NOTE_MARKER = str(Marker("note"))
"""Ends the line of a note that was added after the row was drawn."""
_NOTE_SIGNATURE_LENGTH = 40
"""The end of a note names the run, so it is never cut off."""
_NOTE_CHECKSUM_LENGTH = 6
_VISIBLE_NOTE_KEYS = ("1", "2")
"""The marker's ``note`` key alternates between these values while the note is visible."""


@dataclass(frozen=True, slots=True)
class FailedDeploy:
    """The last deploy of a stack, if it failed."""

    at: datetime
    run: str
    """The id of the workflow run."""
    reason: str
    """One sentence of ours. It is empty if the body had no room for it."""

    def without_reason(self) -> "FailedDeploy":
        """Drop the reason, which a user may have edited. A scan restores it from the record."""
        return replace(self, reason="")


@dataclass(frozen=True, slots=True)
class Deployment:
    """What a row shows of an open deployment record."""

    id: int
    at: datetime
    ticker: str
    run: str
    behind: tuple[str, ...] = ()
    """The stacks that a queued record waits for."""
    by_rule: bool = False


@dataclass(frozen=True, slots=True)
class DashboardRow:
    """The row of one stack. Its facts are stored in its marker."""

    marker: Marker
    texts: tuple[str, ...]
    """The row's forms, longest first and always unticked. A parsed row has only one."""
    ticked: bool | None = None
    """None if the row has no box."""
    short: bool = False
    """True if the row was already shortened when it was parsed."""
    brief_text: str = ""
    """For a nearly full body: the row without what was added after the scan. May be empty."""
    minimal_text: str = ""
    """For a full body: the row without its failed deploy either. May be empty."""

    @property
    def stack(self) -> str:
        return self.marker.keys["stack"]

    @property
    def state(self) -> str:
        return self.marker.keys["state"]

    @property
    def hash(self) -> str | None:
        """What a tick approves. Only a row that was drawn from a fresh diff has a hash."""
        return self.marker.keys.get("hash")

    @property
    def is_of_earlier_release(self) -> bool:
        """Whether the row's hash is known to cover less than those of today."""
        return self.hash is not None and not self.short and VERSION_KEY not in self.marker.keys

    @property
    def deletes(self) -> int:
        """How many objects a deploy would delete."""
        return self._get_number("deletes")

    @property
    def destroys(self) -> int:
        """How many objects a deploy would delete or replace."""
        return self._get_number("destroys") or self.deletes

    @property
    def drift(self) -> int:
        """How many objects changed outside the code."""
        return self._get_number("drift")

    @property
    def repairs_drift(self) -> bool:
        """Whether a tick deploys with the drift check, and so repairs drift."""
        return self.drift > 0 or "repair" in self.marker.keys

    @property
    def deployment(self) -> int | None:
        """The id of the open record of a deploying or queued row."""
        return self._get_number("deployment") or None

    @property
    def failed(self) -> FailedDeploy | None:
        keys = self.marker.keys
        failed_at = parse_timestamp(keys["failed"]) if "failed" in keys else None
        if failed_at is None:
            return None
        return FailedDeploy(failed_at, keys.get("failed-run", ""), keys.get("failed-why", ""))

    @property
    def unready(self) -> bool:
        """Whether the stack is deployed, but the workloads that it waits for may not be running."""
        return self.state in SYNCED_STATES and "unready" in self.marker.keys

    @property
    def unblocks_dependents(self) -> bool:
        """Whether dependents may be deployed. Drift blocks nobody, as the code is deployed."""
        return self.state in SYNCED_STATES and not self.unready

    @property
    def upkeep(self) -> bool:
        """Whether the stack is in sync, but a deploy still has something to do."""
        return self.state == "in-sync" and "upkeep" in self.marker.keys

    @property
    def unseen(self) -> bool:
        """Whether the row replaces a preview that no run could make, and so asks for a scan."""
        return "unseen" in self.marker.keys

    @property
    def blocked(self) -> bool:
        """Whether ``hold``, ``protect`` or a refused ``destroy`` keeps the row from having a box."""
        return "blocked" in self.marker.keys

    @property
    def rule_run(self) -> str | None:
        """The id of the run that may deploy the stack by rule, because its push touched it."""
        return self.marker.keys.get("rule")

    @property
    def destroyed(self) -> bool:
        """Whether the stack has ``destroy``, and nothing of it is left."""
        return "destroyed" in self.marker.keys

    @property
    def deployable(self) -> bool:
        """Whether the row has a box, a hash, and something to deploy."""
        has_work = self.state in DEPLOYABLE_STATES or self.upkeep
        return self.ticked is not None and self.hash is not None and has_work

    @property
    def has_tick(self) -> bool:
        """Whether the box is ticked, and that tick can deploy the row."""
        return self.ticked is True and self.deployable

    def text(self) -> str:
        """Return the longest form, as it appears in the body."""
        return self.apply_tick(self.texts[0])

    def apply_tick(self, text: str) -> str:
        """Tick the box in one of the row's forms, if the row is ticked."""
        return TICKED + text.removeprefix(UNTICKED) if self.ticked else text

    def with_tick(self, ticked: bool) -> "DashboardRow":
        """Return the row with its box ticked or unticked. A row without a box is unchanged."""
        return self if self.ticked is None else replace(self, ticked=ticked)

    def _get_number(self, key: str) -> int:
        return int(self.marker.keys.get(key, "0"))


def is_ticked(row: DashboardRow | None, diff_hash: str | None) -> bool:
    """Check that a row exists and has a tick that approves ``diff_hash``."""
    return row is not None and row.has_tick and row.hash == diff_hash


def utf16_length(text: str) -> int:
    """Return the length of a string as GitHub counts it."""
    return len(text.encode("utf-16-le", "surrogatepass")) // 2


def is_valid_hash(text: str) -> bool:
    return _HASH.fullmatch(text) is not None


def has_valid_keys(marker: Marker) -> bool:
    """Check that a row's marker has the required keys, and that all known keys are well-formed."""
    keys = marker.keys
    return (
        {"stack", "state"} <= keys.keys()
        and ("hash" not in keys or is_valid_hash(keys["hash"]))
        and all(_NUMBER.fullmatch(keys[key]) for key in _NUMBER_KEYS if key in keys)
        and all(parse_timestamp(keys[key]) for key in _TIME_KEYS if key in keys)
    )


def omit_keys(marker: Marker, *names: str) -> dict[str, str]:
    return {key: value for key, value in marker.keys.items() if key not in names}


def get_failure_keys(failed: FailedDeploy | None, *, with_reason: bool = True) -> dict[str, str]:
    """Return the keys that store a failed deploy in a marker."""
    if failed is None:
        return {}
    keys = {"failed": format_timestamp(failed.at), "failed-run": failed.run}
    if with_reason and failed.reason:
        keys["failed-why"] = failed.reason
    return keys


def format_row(
    headline: str, marker: Marker, details: Sequence[str] = (), *, short: bool = False
) -> str:
    """Return the text of a row from its first line, its marker and the lines below.

    A row without details has no ``end`` marker, because each character counts in a body of 300
    rows. Its marker says so instead.
    """
    keys = dict(marker.keys)
    if short:
        keys["short"] = "1" if details else "line"
    elif not details:
        keys["lines"] = "1"

    lines = [f"{headline} {Marker('row', keys)}".lstrip()]
    if details:
        lines += [f"  {line}" if line else "" for line in details]
        lines.append(f"  {Marker('end', {'stack': keys['stack']})}")
    return "\n".join(lines)


def split_row(text: str, *, keep_notes: bool = False) -> tuple[str, list[str]]:
    """Reverse ``format_row``: return the headline and the details of a row's text.

    Notes that were added after the row was drawn are left out, unless ``keep_notes`` is set.
    """
    first_line, *other_lines = text.split("\n")
    headline = strip_marker(first_line).removesuffix(" ")
    # The last line is the `end` marker.
    details = [line for line in other_lines[:-1] if keep_notes or not _is_added_note(line)]
    return headline, [line.removeprefix("  ") for line in details]


def _is_added_note(line: str) -> bool:
    marked = split_marker(line)
    return marked is not None and marked.marker.kind == "note"


def remove_failure(text: str) -> str:
    """Remove the failed deploy from a row of one line. Return "" for any other row."""
    if "\n" in text or " failed=" not in text:
        return ""
    marked = split_marker(text)
    if marked is None or "failed" not in marked.marker.keys:
        return ""

    headline = re.sub(f"[,:] {re.escape(FAILED_LABEL)} $", "", marked.text).removesuffix(" ")
    keys = omit_keys(marked.marker, *FORM_KEYS, *FAILURE_KEYS)
    return format_row(headline, Marker("row", keys), short=True)


def clear_tick(row: DashboardRow, note: str = "") -> DashboardRow:
    """Untick a row and add a note, which lasts until the row is redrawn.

    The note is plain text, and replaces any earlier one. If the body has no room for it, only the
    marker records that there was a note. If a user added a box to a row that can't be deployed,
    the box is removed. The rest of the row stays the same, byte for byte.
    """
    if not row.deployable:
        return replace(
            row,
            ticked=None,
            texts=tuple(map(_remove_box, row.texts)),
            brief_text=_remove_box(row.brief_text),
            minimal_text=_remove_box(row.minimal_text),
        )
    if not note:
        return row.with_tick(False)

    visible_key, hidden_key = _choose_note_keys(row, note)
    texts = [
        _add_note(text, visible_key, note, short=row.short or index > 0)
        for index, text in enumerate(row.texts)
    ]
    return replace(
        row,
        marker=Marker("row", {**row.marker.keys, "note": visible_key}),
        texts=tuple(texts),
        ticked=False,
        brief_text=_add_note(row.texts[-1], hidden_key),
        minimal_text=_add_note(row.minimal_text, hidden_key) if row.minimal_text else "",
    )


def _remove_box(text: str) -> str:
    return BULLET + text.removeprefix(UNTICKED) if text.startswith(UNTICKED) else text


def _choose_note_keys(row: DashboardRow, note: str) -> tuple[str, str]:
    """Return the marker's ``note`` key for when the note is visible, and for when it has no room.

    Clearing a tick always changes the key, even if the note reads the same as before. That is how
    the edit history shows that the tick was handled. If there was no tick, the key stays.
    """
    first, second = _VISIBLE_NOTE_KEYS
    old_key = row.marker.keys.get("note", "")
    if row.ticked or not old_key:
        return (second if old_key == first else first), _checksum(old_key + note)
    if old_key in _VISIBLE_NOTE_KEYS:
        return old_key, _checksum(note)
    return first, old_key


def _checksum(text: str) -> str:
    crc = zlib.crc32(text.encode("utf-8", "surrogatepass"))
    return f"{crc:08x}"[-_NOTE_CHECKSUM_LENGTH:]


def _add_note(text: str, note_key: str, note: str = "", *, short: bool = True) -> str:
    """Set the ``note`` key in a row's text, and show ``note`` below the headline if it is given."""
    headline, details = split_row(text)
    if note:
        sentence = format_message(truncate(note, keep_last=_NOTE_SIGNATURE_LENGTH))
        details.insert(0, f"- Note: {sentence} {_NOTE_MARKER}")

    marked = split_marker(text.partition("\n")[0])
    keys = omit_keys(marked.marker, *FORM_KEYS) if marked else {}
    keys["note"] = note_key
    return format_row(headline, Marker("row", keys), details, short=short)
