"""A row of the issue: the facts in its marker, its box and its texts; and clearing a box, with a note or without."""

import re
import zlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from sluiceway.dashboard.body.formatting import cut, prose
from sluiceway.dashboard.body.markers import Marker, ending, stamp, stamped

LIMIT = 65_536
"""The longest body that GitHub takes, in UTF-16 units."""
AIM = 58_000
"""What a body is shortened to, so that later notes and rows still fit."""

KNOWN_STATES = ("deploying", "queued", "pending", "drift", "preview-failed", "in-sync", "skipped")
"""The states that are acted on. A row of another is carried as it is."""
WORKING = ("deploying", "queued")
"""The states of a stack whose deployment record is open."""
DEPLOYABLE = ("pending", "drift")
"""The states in which a tick deploys."""

SYNCED = ("in-sync", "drift")
"""The states in which all that a stack's code says is deployed."""
UNTICKED, TICKED, PLAIN = "- [ ] ", "- [x] ", "- "
"""How the line of a row begins: with a box, with a ticked one, without one."""
FAILED = "**last deploy failed**"
"""What a row of one line says of a deploy that failed."""
NOTE = str(Marker("note"))
"""What ends the line of a note that was put on a row after it was drawn."""
_SIGNED = 40
"""Characters at the end of a note that are never cut off: they name the run."""
_MARK = 6
"""Characters in which a marker tells one note from another that it has no room for."""

_SHOWN = ("1", "2")
"""The values that the ``note`` key takes in turn while the note is shown."""

_HASH = re.compile(r"[0-9a-f]{16}")
_COUNTS = ("destroys", "deletes", "drift", "deployment")
_TIMES = ("failed", "at")
_FAILURE = ("failed", "failed-run", "failed-why")
_FORM = ("lines", "short")
"""The keys that say how a row stands in the body, and are no facts of its stack."""


@dataclass(frozen=True, slots=True)
class FailedDeploy:
    """The last deploy of a stack, which failed. ``run`` is the id of the workflow run.

    ``why`` is one sentence of ours, and empty where the body had no room for it.
    """

    at: datetime
    run: str
    why: str

    def unexplained(self) -> "FailedDeploy":
        """Return it without why: a person may have written the row. The next scan reads that of the record."""
        return replace(self, why="")


@dataclass(frozen=True, slots=True)
class Deployment:
    """An open deployment record: its id, since when, who ticked, the run; of a queued one the stacks it is behind."""

    id: int
    at: datetime
    by: str
    run: str
    behind: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class DashboardRow:
    """One stack's row: its facts, which are the marker's; its box; its text from the most to the least detailed.

    A row that was read from a body has one text. ``ticked`` is None where there is no box. Texts are kept unticked.
    ``short`` says that the text was shortened before. Two more texts are for a body that is full, and may be empty:
    ``brief`` lacks what was added to the row after the last scan, ``least`` the failed deploy too (decision 0116).
    """

    marker: Marker
    texts: tuple[str, ...]
    ticked: bool | None = None
    short: bool = False
    brief: str = ""
    least: str = ""

    @property
    def stack(self) -> str:
        """The id of the stack."""
        return self.marker.keys["stack"]

    @property
    def state(self) -> str:
        """One of :data:`KNOWN_STATES`, or a text of a later version."""
        return self.marker.keys["state"]

    @property
    def hash(self) -> str | None:
        """What a tick approves; only of a row that was drawn from a fresh diff."""
        return self.marker.keys.get("hash")

    @property
    def deletes(self) -> int:
        """How many objects a deploy would delete."""
        return self._count("deletes")

    @property
    def destroys(self) -> int:
        """How many objects a deploy would delete or replace."""
        return self._count("destroys") or self.deletes

    @property
    def drift(self) -> int:
        """How many objects changed outside the code. With any, a tick repairs them too."""
        return self._count("drift")

    @property
    def deployment(self) -> int | None:
        """The id of the open deployment record; only of a deploying or queued row."""
        return self._count("deployment") or None

    @property
    def failed(self) -> FailedDeploy | None:
        """The last deploy, if it failed."""
        keys = self.marker.keys
        at = stamped(keys["failed"]) if "failed" in keys else None
        return (
            FailedDeploy(at, keys.get("failed-run", ""), keys.get("failed-why", "")) if at else None
        )

    @property
    def unready(self) -> bool:
        """Whether the stack waits, and its workloads are not known to run although its code is deployed."""
        return self.state in SYNCED and "unready" in self.marker.keys

    @property
    def done(self) -> bool:
        """Whether the stack holds back none that depend on it (decision 0110)."""
        return self.state in SYNCED and not self.unready

    @property
    def upkeep(self) -> bool:
        """Whether the stack is in sync, and a deploy has something to put in order all the same."""
        return self.state == "in-sync" and "upkeep" in self.marker.keys

    @property
    def unseen(self) -> bool:
        """Whether it stands in the place of a preview that nobody could make: the next run makes one."""
        return "unseen" in self.marker.keys

    @property
    def deployable(self) -> bool:
        """Whether a tick of this row is one: it has a box, a hash, and a state with something to deploy."""
        return (
            self.ticked is not None
            and self.hash is not None
            and (self.state in DEPLOYABLE or self.upkeep)
        )

    def text(self) -> str:
        """Return the row in full, as it stands in the body."""
        return self.with_box(self.texts[0])

    def with_box(self, text: str) -> str:
        """Return one of the row's texts with its box ticked where the row is."""
        return TICKED + text.removeprefix(UNTICKED) if self.ticked else text

    def with_tick(self, ticked: bool) -> "DashboardRow":
        """Return the row with its box ticked or not; a row without a box stays as it is."""
        return self if self.ticked is None else replace(self, ticked=ticked)

    def _count(self, key: str) -> int:
        return int(self.marker.keys.get(key, "0"))


def units(text: str) -> int:
    """Return the length of ``text`` as GitHub counts it, in UTF-16 units."""
    return len(text.encode("utf-16-le", "surrogatepass")) // 2


def is_sound(keys: Mapping[str, str]) -> bool:
    """Tell whether the keys of a row's marker can be ours: what is there is well-formed, what must be is there."""
    return (
        {"stack", "state"} <= keys.keys()
        and bool(_HASH.fullmatch(keys.get("hash", "0" * 16)))
        and all(re.fullmatch("[0-9]{1,18}", keys.get(key, "0")) for key in _COUNTS)
        and all(key not in keys or stamped(keys[key]) for key in _TIMES)
    )


def failure_keys(failed: FailedDeploy | None, *, why: bool = True) -> dict[str, str]:
    """Return the keys of a marker that hold a failed deploy, with ``why`` it failed or without."""
    if failed is None:
        return {}
    reason = {"failed-why": failed.why} if why and failed.why else {}
    return {"failed": stamp(failed.at), "failed-run": failed.run, **reason}


def row_text(line: str, marker: Marker, body: Sequence[str] = (), *, short: bool = False) -> str:
    """Return the text of a row: its line, which the marker ends, and the lines below it, which a marker closes.

    A row of one line has no closing marker and says so: of 300 rows each character counts. ``short`` rows say that too.
    """
    form = {"short": "1" if body else "line"} if short else {} if body else {"lines": "1"}
    keys = {**marker.keys, **form}
    indented = [f"  {text}" if text else "" for text in body]
    end = [f"  {Marker('end', {'stack': keys['stack']})}"] if body else []
    return "\n".join([f"{line} {Marker('row', keys)}".lstrip(), *indented, *end])


def without_failure(text: str) -> str:
    """Return the text of a row of one line without the deploy that failed; empty where it has none, or more lines."""
    found = ending(text) if "\n" not in text and " failed=" in text else None
    if found is None or "failed" not in found[1].keys:
        return ""
    line = re.sub(f"[,:] {re.escape(FAILED)} $", "", found[0]).removesuffix(" ")
    keys = {key: value for key, value in _keys(text).items() if key not in _FAILURE}
    return row_text(line, Marker("row", keys), short=True)


def cleared(row: DashboardRow, note: str = "") -> DashboardRow:
    """Return ``row`` with its box unticked and, until it is drawn anew, a note; everything else byte for byte.

    ``note`` is a sentence of ours, in which names need no escaping; what is too much of it is cut off. A note of an
    earlier call goes. Where the body has no room for the note, the row's marker says that there was one. A box that
    somebody made on a row that has none goes too.
    """
    if not row.deployable:
        texts = tuple(_without_box(text) for text in row.texts)
        return replace(
            row,
            ticked=None,
            texts=texts,
            brief=_without_box(row.brief),
            least=_without_box(row.least),
        )
    if not note:
        return row.with_tick(False)
    mark, brief = _marks(row, note)
    noted = (
        _with_note(text, mark, note, short=row.short or level > 0)
        for level, text in enumerate(row.texts)
    )
    return replace(
        row,
        marker=Marker("row", {**row.marker.keys, "note": mark}),
        texts=tuple(noted),
        ticked=False,
        brief=_with_note(row.texts[-1], brief),
        least=row.least and _with_note(row.least, brief),
    )


def _marks(row: DashboardRow, note: str) -> tuple[str, str]:
    """Return the marker's ``note`` key for a note that is shown, and for one that there is no room for.

    Each cleared tick changes the key, even if the note reads the same: that shows in the issue's history that the tick
    was answered (decision 0108). Without a tick the key stays.
    """
    old = row.marker.keys.get("note", "")
    if not row.ticked and old:
        return (old, _checksum(note)) if old in _SHOWN else (_SHOWN[0], old)
    return _SHOWN[old == _SHOWN[0]], _checksum(old + note)


def _checksum(text: str) -> str:
    return f"{zlib.crc32(text.encode('utf-8', 'surrogatepass')):08x}"[-_MARK:]


def as_drawn(row: DashboardRow) -> object:
    """Return what a row shows and holds, to be compared: without its box, and without all that a note of ours drops.

    Two rows that are the same here are, with the same note on them, the same in all that is shown.
    """
    keys = {key: value for key, value in row.marker.keys.items() if key != "note"}
    return keys, _parts(row.texts[0])


def at_least(row: DashboardRow) -> object:
    """Return what is left of a row to be compared where a full body also takes its failed deploy (decision 0116)."""
    keys = {key: value for key, value in row.marker.keys.items() if key not in {"note", *_FAILURE}}
    return keys, _parts(row.least or row.texts[0])


def _parts(text: str) -> tuple[str, list[str]]:
    """Return a row's line without its marker, and what stands below it, without notes that were put on it later."""
    first, *rest = text.split("\n")
    body = [part.removeprefix("  ") for part in rest[:-1] if not _is_note(part)]
    found = ending(first)
    return (found[0] if found else first).removesuffix(" "), body


def _is_note(line: str) -> bool:
    found = ending(line)
    return found is not None and found[1].kind == "note"


def _without_box(text: str) -> str:
    return PLAIN + text.removeprefix(UNTICKED) if text.startswith(UNTICKED) else text


def _with_note(text: str, mark: str, note: str = "", *, short: bool = True) -> str:
    """Return a row's text with ``mark`` in its marker, and with the words of the ``note`` where they are given."""
    line, body = _parts(text)
    shown = [f"- Note: {prose(cut(note, end=_SIGNED))} {NOTE}"] if note else []
    return row_text(
        line, Marker("row", {**_keys(text), "note": mark}), [*shown, *body], short=short
    )


def _keys(text: str) -> dict[str, str]:
    found = ending(text.split("\n", maxsplit=1)[0])
    return {key: value for key, value in found[1].keys.items() if key not in _FORM} if found else {}
