"""Building the issue's body from a board: the same board gives the same bytes, within GitHub's limit."""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import accumulate, pairwise

from sluiceway.dashboard.body.board import VERSION, Board, Recent, Root
from sluiceway.dashboard.body.formatting import BodySettings, code_span, link
from sluiceway.dashboard.body.markers import OPENS, Marker, stamp
from sluiceway.dashboard.body.rows import (
    AIM,
    KNOWN_STATES,
    LIMIT,
    PLAIN,
    TICKED,
    UNTICKED,
    DashboardRow,
    units,
)
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.text import format_count
from sluiceway.reports.view import describe_state

ROOM = 61_000
"""What a body may grow to with what is said of rows after a scan: notes, and who deploys since when."""
LAST_RESORT = LIMIT - 500
"""From here on rows lose what the deployment records tell too. What is left is for the head and the headings, which
grow with the number of states."""
RESCAN = "Scan all stacks now"

_SECTIONS = (
    ("Deploying", ("deploying", "queued")),
    ("Pending", ("pending",)),
    ("Drifted", ("drift",)),
    ("Preview failed", ("preview-failed",)),
    ("Found, and not set up", ("skipped",)),
)
_KEEP_DELETES = 10
"""A summary that names deletes counts as this many times smaller than it is, so that other rows give way before it."""
_DAYS_BETWEEN_SCANS = 7
"""Of more days without a scan of all stacks the body says how many: no usual schedule leaves them."""
_MOST_TICKERS = 3


@dataclass(frozen=True, slots=True)
class TooLarge:
    """There is no body: even with every row at its shortest it would have this many UTF-16 units."""

    units: int


def build(board: Board, settings: BodySettings) -> str | TooLarge:
    """Return the body of ``board``, with what is biggest shortened first until it fits (decisions 0101 and 0116)."""
    draft = _Draft(board, settings)
    if units(body := draft.body()) > AIM:
        draft.shorten(units(draft.body(worst_head=True)) - AIM)
        draft.swap(lambda row: row.brief, units(draft.body(worst_head=True)) - ROOM)
        draft.swap(lambda row: row.least, units(draft.body()) - LAST_RESORT)
        body = draft.body()
    return TooLarge(units(body)) if units(body) > LIMIT else body


def shorter_texts(row: DashboardRow) -> Iterator[tuple[float, str]]:
    """Yield each shorter text of ``row``, behind the size by which it takes its turn: the biggest goes first."""
    for before, after in pairwise(row.texts):
        hides_deletes = row.destroys and "\n" not in after
        yield units(before) / (_KEEP_DELETES if hides_deletes else 1), after


class _Draft:
    """A body in the making: which text each row has, and which recent deploys are still listed."""

    def __init__(self, board: Board, settings: BodySettings) -> None:
        self._board, self._settings = board, settings
        self._rows = sort_by_code_unit(board.rows.values(), key=lambda row: row.stack)
        self._texts = {row.stack: row.texts[0] for row in self._rows}
        self._recent = [
            _recent(found, settings) for found in board.recent[: settings.recently_deployed]
        ]

    def body(self, *, worst_head: bool = False) -> str:
        """Return the body; with ``worst_head`` as if its head had to say that all rows are shortened."""
        root, settings, rows = self._board.root or Root(), self._settings, self._rows
        parts = [str(_root_marker(root)), _opening(settings), _counts(rows), *_destroyed(rows)]
        parts += _scanned(root, settings)
        if short := sum(
            worst_head or row.short or self._texts[row.stack] != row.texts[0] for row in rows
        ):
            # The run of a narrowed scan shows only the rows that it drew.
            is_whole = root.full_scan_at in (None, root.scan_at)
            run = (
                settings.run(root.scan_run, "run of the scan")
                if is_whole
                else "run of a scan of all stacks"
            )
            verb = "is" if short == 1 else "are"
            parts.append(
                f"{format_count(short, 'row')} {verb} shortened to fit here; the {run} shows all."
            )
        if any(row.deployable for row in rows):
            parts.append(
                "A tick starts a run, which takes a while to begin: until then its row stays as it is."
            )
        if not settings.read_only:
            parts.append(f"{TICKED if self._board.rescan else UNTICKED}{RESCAN} {Marker('rescan')}")
        parts += _sections(rows, settings, self._texts)
        if self._recent:
            parts += ["## Recently deployed", "\n".join(self._recent)]
        return "\n\n".join(parts) + "\n"

    def shorten(self, excess: int) -> None:
        """Save ``excess`` units: the biggest row takes its next text, or the recent deploys lose their oldest."""
        steps: list[tuple[float, DashboardRow | None, str]] = [
            (size, row, text) for row in self._rows for size, text in shorter_texts(row)
        ]
        steps += [(size, None, "") for size in accumulate(units(line) + 1 for line in self._recent)]
        for _, shortened, text in sorted(steps, key=lambda step: -step[0]):
            if excess > 0:
                excess -= (
                    self._take(shortened, text) if shortened else units(self._recent.pop()) + 1
                )

    def swap(self, text_of: Callable[[DashboardRow], str], excess: int) -> None:
        """Save ``excess`` units by another text of the rows that have one: those that we write, the biggest first."""
        for row in sorted(
            self._rows, key=lambda row: (not row.brief, -units(self._texts[row.stack]))
        ):
            if excess > 0 and text_of(row):
                excess -= self._take(row, text_of(row))

    def _take(self, row: DashboardRow, text: str) -> int:
        """Give ``row`` this text if it is shorter, and return what that saves."""
        saved = max(0, units(self._texts[row.stack]) - units(text))
        if saved:
            self._texts[row.stack] = text
        return saved


def _root_marker(root: Root) -> Marker:
    keys = {
        "v": VERSION,
        "scan-sha": root.scan_sha,
        "scan-run": root.scan_run,
        "scan-at": stamp(root.scan_at) if root.scan_at else "",
        "full-scan-at": stamp(root.full_scan_at) if root.full_scan_at else "",
        "project": root.project,
        "unconfigured": "1" if root.unconfigured else "",
    }
    return Marker("dashboard", {key: value for key, value in keys.items() if value})


def _counts(rows: Sequence[DashboardRow]) -> str:
    found = Counter(row.state for row in rows)
    facts = [
        f"{found.pop(state)} {describe_state(state)}" for state in KNOWN_STATES if state in found
    ]
    facts += [f"{found.total()} in another state"] if found else []
    return (
        f"**{format_count(len(rows), 'stack')}**: {', '.join(facts)}." if rows else "**No stacks.**"
    )


def _destroyed(rows: Sequence[DashboardRow]) -> Iterator[str]:
    losing = [row for row in rows if row.destroys]
    if losing:
        objects, stacks = (
            format_count(sum(row.destroys for row in losing), "object"),
            format_count(len(losing), "stack"),
        )
        yield f"**{objects} would be deleted or replaced**, in {stacks}."


def _scanned(root: Root, settings: BodySettings) -> Iterator[str]:
    """Yield when stacks were scanned. Once the workflow is off nobody writes here, so the body says it beforehand."""
    if root.scan_at is None:
        yield "Not scanned yet."
        return
    commit = f" at commit {settings.commit(root.scan_sha)}" if root.scan_sha else ""
    run = f" ({settings.run(root.scan_run)})" if root.scan_run else ""
    yield f"Scanned {settings.when(root.scan_at)}{commit}{run}."
    if root.full_scan_at:
        days = (root.scan_at - root.full_scan_at).days
        late = f", {days} days before that" if days > _DAYS_BETWEEN_SCANS else ""
        yield (
            f"**All stacks were last scanned {settings.when(root.full_scan_at)}{late}.** If that is long ago, see "
            f"whether {link('the workflow', f'{settings.repository_url}/actions')} still runs: in a public repository "
            "GitHub turns it off after 60 days without activity."
        )


def _opening(settings: BodySettings) -> str:
    """Return the sentence that says what this issue is, what a tick does, and who may tick."""
    path = settings.file.replace("%", "%25").replace("#", "%23").replace("?", "%3F")
    file = link(code_span(settings.file), f"{settings.repository_url}/blob/HEAD/{path}")
    if settings.read_only:
        use = "it is read-only (`dashboard.readOnly`), so its rows have no boxes and nobody can deploy from here"
    elif not settings.deploys:
        use = "deploys are turned off (`deploys: false`), so its rows have no boxes and nobody can deploy from here"
    else:
        use = f"{_tickers(settings)} may tick a box to deploy exactly what its row shows"
    return f"This is Sluiceway's dashboard of the stacks in {file if settings.file else 'this repository'}: {use}."


def _tickers(settings: BodySettings) -> str:
    rule = settings.tickers
    if isinstance(rule, str):
        return (
            "anyone with write access"
            if rule == "write"
            else f"anyone with the right {code_span(rule)}"
        )
    if rule and len(rule) <= _MOST_TICKERS and not settings.redact:
        return f"{' or '.join(map(code_span, rule))}, with write access,"
    return "anyone with write access whom the stack's `tickers` allows"


def _sections(
    rows: Sequence[DashboardRow], settings: BodySettings, texts: Mapping[str, str]
) -> Iterator[str]:
    sections = {
        title: [row for state in states for row in rows if row.state == state]
        for title, states in _SECTIONS
    }
    sections["In another state"] = [row for row in rows if row.state not in KNOWN_STATES]
    sections["In sync, but not known to run"] = [row for row in rows if row.upkeep and row.unready]
    sections["In sync, with something to put in order"] = [
        row for row in rows if row.upkeep and not row.unready
    ]
    for title, found in sections.items():
        if found:
            yield from (f"## {title}", "\n".join(row.with_box(texts[row.stack]) for row in found))
    if in_sync := [
        row.with_box(texts[row.stack]) for row in rows if row.state == "in-sync" and not row.upkeep
    ]:
        yield from _in_sync(in_sync) if settings.in_sync_section else _unlisted(in_sync)


def _in_sync(texts: Sequence[str]) -> list[str]:
    noted = sum("\n" in text for text in texts)
    title = f"{format_count(len(texts), 'stack')} in sync" + (
        f", {noted} with notes" if noted else ""
    )
    return ["## In sync", f"<details><summary>{title}</summary>", "\n".join(texts), "</details>"]


def _unlisted(texts: Sequence[str]) -> Iterator[str]:
    """Yield the rows of which nothing is shown, and below a heading those that say that their last deploy failed."""
    if hidden := [text for text in texts if text.startswith(OPENS)]:
        yield "\n".join(hidden)
    if shown := [text for text in texts if not text.startswith(OPENS)]:
        yield from ("## In sync", "\n".join(shown))


def _recent(found: Recent, settings: BodySettings) -> str:
    facts = [code_span(found.stack), settings.when(found.at)]
    facts += [f"by {code_span(found.by)}"] if found.by else []
    facts += [settings.run(found.run)] if found.run else []
    keys = {"stack": found.stack, "at": stamp(found.at), "by": found.by, "run": found.run}
    marker = Marker(
        "deployed", {key: value for key, value in keys.items() if value or key == "stack"}
    )
    return f"{PLAIN}{', '.join(facts)} {marker}"
