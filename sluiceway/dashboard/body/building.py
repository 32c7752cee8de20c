"""Building a body: the same board gives the same bytes, within GitHub's limit."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from heapq import heapify, heappop, heappush

from sluiceway.dashboard.body.board import VERSION, Board, Recent, Root
from sluiceway.dashboard.body.markers import OPENS, Marker
from sluiceway.dashboard.body.names import named
from sluiceway.dashboard.body.rows import KNOWN_STATES, PLAIN, TICKED, UNTICKED, DashboardRow, units
from sluiceway.dashboard.body.settings import Settings, stamp
from sluiceway.model.order import by_code_unit
from sluiceway.model.text import number

LIMIT = 65_536
"""The longest body that GitHub takes, in UTF-16 units."""
AIM = 58_000
"""What a body is shortened to, so that later notes and rows still fit."""
ROOM = 61_000
"""What a body may grow to with what is said of rows after a scan: notes, and who deploys since when."""
LAST_RESORT = LIMIT - 500
"""From here on rows lose what the deployment records tell too. What is left is for the head and the headings, which
grow with the number of states."""

_SECTIONS = (
    ("Deploying", ("deploying", "queued")),
    ("Pending", ("pending",)),
    ("Drifted", ("drift",)),
    ("Preview failed", ("preview-failed",)),
)
_WORDS = {"drift": "drifted", "in-sync": "in sync", "preview-failed": "preview failed"}


@dataclass(frozen=True, slots=True)
class Built:
    """A body, and how many of its rows are shortened, those included that were shortened before."""

    body: str
    shortened: int = 0


@dataclass(frozen=True, slots=True)
class TooLarge:
    """There is no body: even with every row at its shortest it would have this many UTF-16 units."""

    units: int


def build(board: Board, settings: Settings) -> Built | TooLarge:
    """Return the body of ``board``; what is biggest is shortened first, one level at a time, until it fits.

    That is a row, or the list of recent deploys, which loses its oldest. A body that does not fit even so loses what
    the deployment records tell too. Source: decisions 0101 and 0116.
    """
    draft = _Draft(board, settings)
    if units(draft.body()) > AIM:
        draft.shorten(units(draft.body(whole=False)) - AIM)
        draft.quieten(units(draft.body(whole=False)) - ROOM)
        draft.reduce(units(draft.body()) - LAST_RESORT)
    body = draft.body()
    return TooLarge(units(body)) if units(body) > LIMIT else Built(body, draft.shortened)


class _Draft:
    """A body in the making: how far each row is shortened, and which recent deploys it still lists."""

    def __init__(self, board: Board, settings: Settings) -> None:
        self._board, self._settings = board, settings
        self._rows = by_code_unit(board.rows.values(), key=lambda row: row.stack)
        self._levels = dict.fromkeys(board.rows, 0)
        self._recent = [_recent(found, settings) for found in board.recent[: settings.recently_deployed]]

    @property
    def shortened(self) -> int:
        return sum(row.short or self._levels[row.stack] > 0 for row in self._rows)

    def body(self, *, whole: bool = True) -> str:
        """Return the body; as long as its head can get by shortening rows where it is not ``whole``."""
        root, settings, rows = self._board.root or Root(), self._settings, self._rows
        parts = [str(_root_marker(root)), _counts(rows), *_lost(rows), _scanned(root, settings)]
        parts += _shortened(self.shortened if whole else len(rows), root, settings)
        parts += _how(rows, settings)
        if not settings.read_only:
            parts.append(f"{TICKED if self._board.rescan else UNTICKED}Scan all stacks now {Marker('rescan')}")
        parts += _sections(rows, settings, self._levels)
        if self._recent:
            parts += ["## Recently deployed", "\n".join(self._recent)]
        return "\n\n".join(parts) + "\n"

    def shorten(self, excess: int) -> None:
        """Shorten what is biggest, step by step, until ``excess`` units are saved or nothing is left to shorten."""
        sizes = [[units(text) for text in row.texts] for row in self._rows]
        recent = sum(units(line) + 1 for line in self._recent)
        queue = [(-found[0], index) for index, found in enumerate(sizes)] + [(-recent, len(self._rows))]
        heapify(queue)
        while excess > 0 and queue:
            size, index = heappop(queue)
            left = self._next_level(index, sizes[index]) if index < len(self._rows) else self._one_less(-size)
            if left is not None:
                excess -= -size - left
                heappush(queue, (-left, index))

    def _next_level(self, index: int, sizes: Sequence[int]) -> int | None:
        stack = self._rows[index].stack
        if self._levels[stack] + 1 >= len(sizes):
            return None
        self._levels[stack] += 1
        return sizes[self._levels[stack]]

    def _one_less(self, size: int) -> int | None:
        return size - units(self._recent.pop()) - 1 if self._recent else None

    def quieten(self, excess: int) -> None:
        """Take the brief texts, of those rows first whose text is the biggest, until ``excess`` units are saved."""
        self._take([(row, len(row.texts)) for row in self._rows if row.brief], excess)

    def reduce(self, excess: int) -> None:
        """Take the least texts, of those rows first whose text is the biggest, until ``excess`` units are saved.

        Rows that are carried come after those that are drawn now.
        """
        least = [(row, len(row.all_texts) - 1) for row in self._rows if row.least]
        left = self._take([found for found in least if found[0].brief], excess)
        self._take([found for found in least if not found[0].brief], left)

    def _take(self, found: Iterable[tuple[DashboardRow, int]], excess: int) -> int:
        sized = [(units(row.text(self._levels[row.stack])), row, level) for row, level in found]
        for size, row, level in sorted(sized, key=lambda item: -item[0]):
            saved = size - units(row.text(level))
            if excess > 0 and saved > 0:
                self._levels[row.stack] = level
                excess -= saved
        return excess


def _shortened(count: int, root: Root, settings: Settings) -> Iterator[str]:
    if count:
        verb, full = "is" if count == 1 else "are", settings.run(root.scan_run, "run of the scan")
        yield f"{number(count, 'row')} {verb} shortened to fit here; the {full} shows all."


def _root_marker(root: Root) -> Marker:
    keys = {
        "v": VERSION,
        "scan-sha": root.scan_sha,
        "scan-run": root.scan_run,
        "scan-at": stamp(root.scan_at) if root.scan_at else "",
        "full-scan-at": stamp(root.full_scan_at) if root.full_scan_at else "",
        "project": root.project,
    }
    return Marker("dashboard", {key: value for key, value in keys.items() if value})


def _counts(rows: Sequence[DashboardRow]) -> str:
    found = [(state, sum(row.state == state for row in rows)) for state in KNOWN_STATES]
    other = sum(row.state not in KNOWN_STATES for row in rows)
    facts = [f"{count} {_WORDS.get(state, state)}" for state, count in found if count]
    facts += [f"{other} in another state"] if other else []
    return f"**{number(len(rows), 'stack')}**: {', '.join(facts)}." if rows else "**No stacks.**"


def _lost(rows: Sequence[DashboardRow]) -> Iterator[str]:
    losing = [row for row in rows if row.destroys]
    if losing:
        objects, stacks = number(sum(row.destroys for row in losing), "object"), number(len(losing), "stack")
        yield f"**{objects} would be deleted or replaced**, in {stacks}."


def _scanned(root: Root, settings: Settings) -> str:
    if root.scan_at is None:
        return "Not scanned yet."
    commit = f" at commit {settings.commit(root.scan_sha)}" if root.scan_sha else ""
    run = f" ({settings.run(root.scan_run)})" if root.scan_run else ""
    full = f" All stacks were last scanned {settings.when(root.full_scan_at)}." if root.full_scan_at else ""
    return f"Scanned {settings.when(root.scan_at)}{commit}{run}.{full}"


def _how(rows: Sequence[DashboardRow], settings: Settings) -> Iterator[str]:
    if settings.read_only:
        yield "This dashboard is read-only (`dashboard.readOnly`): its rows have no boxes."
    elif not settings.deploys:
        yield "Deploys are turned off (`deploys: false`): rows have no boxes."
    elif any(row.deployable for row in rows):
        yield "Tick a box to deploy exactly what its row shows."


def _sections(rows: Sequence[DashboardRow], settings: Settings, levels: Mapping[str, int]) -> Iterator[str]:
    def texts(among: Iterable[DashboardRow]) -> str:
        return "\n".join(row.text(levels[row.stack]) for row in among)

    for title, states in _SECTIONS:
        if found := [row for state in states for row in rows if row.state == state]:
            yield from (f"## {title}", texts(found))
    if found := [row for row in rows if row.state not in KNOWN_STATES]:
        yield from ("## In another state", texts(found))
    if found := [row for row in rows if row.upkeep]:
        yield from ("## In sync, with something to put in order", texts(found))
    if found := [row for row in rows if row.state == "in-sync" and not row.upkeep]:
        lines = [row.text(levels[row.stack]) for row in found]
        yield from _in_sync(lines) if settings.in_sync_section else _unlisted(lines)


def _in_sync(lines: Sequence[str]) -> list[str]:
    noted = sum("\n" in line for line in lines)
    notes = f", {noted} with notes" if noted else ""
    return [
        "## In sync",
        f"<details><summary>{number(len(lines), 'stack')} in sync{notes}</summary>",
        "\n".join(lines),
        "</details>",
    ]


def _unlisted(lines: Sequence[str]) -> Iterator[str]:
    """Yield the rows of which nothing is shown, and below a heading those that say that their last deploy failed."""
    if hidden := [line for line in lines if line.startswith(OPENS)]:
        yield "\n".join(hidden)
    if shown := [line for line in lines if not line.startswith(OPENS)]:
        yield from ("## In sync", "\n".join(shown))


def _recent(found: Recent, settings: Settings) -> str:
    facts = [named(found.stack), settings.when(found.at)]
    facts += [f"by {named(found.by)}"] if found.by else []
    facts += [settings.run(found.run)] if found.run else []
    keys = {"stack": found.stack, "at": stamp(found.at), "by": found.by, "run": found.run}
    marker = Marker("deployed", {key: value for key, value in keys.items() if value or key == "stack"})
    return f"{PLAIN}{', '.join(facts)} {marker}"
