"""Builds the issue's body from a board. The same board always gives the same bytes.

GitHub limits the size of a body. If a board does not fit, its largest rows are replaced by their
shorter forms, in three stages with rising limits. The gaps between the limits leave room for what
later runs add, because those runs have no previews from which to redraw the other rows.
"""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import accumulate, pairwise
from typing import NamedTuple

from sluiceway.dashboard.body.board import VERSION, Board, RecentDeploy, Root
from sluiceway.dashboard.body.formatting import BodySettings, code_span, format_link
from sluiceway.dashboard.body.markers import MARKER_PREFIX, Marker, format_timestamp
from sluiceway.dashboard.body.rows import (
    BULLET,
    KNOWN_STATES,
    MAX_BODY_SIZE,
    TARGET_BODY_SIZE,
    TICKED,
    UNTICKED,
    DashboardRow,
    utf16_length,
)
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.text import format_count
from sluiceway.reports.view import describe_state

BRIEF_ROWS_ABOVE = 61_000
"""Above this size, rows lose what was added after the scan: notes, and who deploys since when."""
MINIMAL_ROWS_ABOVE = MAX_BODY_SIZE - 500
"""Above this size, rows lose their failed deploy. The rest is for a growing header and headings."""
RESCAN_LABEL = "Scan all stacks now"

_SECTIONS = (
    ("Deploying", ("deploying", "queued")),
    ("Pending", ("pending",)),
    ("Drifted", ("drift",)),
    ("Waiting for outputs", ("waiting",)),
    ("Preview failed", ("preview-failed",)),
    ("Found, but not set up", ("skipped",)),
)
_DELETES_DISCOUNT = 10
"""Divides the size of a summary that names deletes, so that other rows are shortened first."""
_MAX_DAYS_BETWEEN_SCANS = 7
"""No usual schedule leaves a longer gap between full scans, so the body points one out."""
_MAX_NAMED_TICKERS = 3
_UNDECLARED_ADVICE = (
    "These stacks were deployed and have lost their entry. Nothing of them was deleted. If a stack "
    "was renamed, or is managed elsewhere now, list its old id under `ignore`, and don't destroy "
    "it. To delete what it deployed, restore its entry with `destroy: true`."
)


@dataclass(frozen=True, slots=True)
class TooLarge:
    """The board does not fit into an issue, even with every row in its shortest form."""

    size: int
    """In UTF-16 units."""


def build_body(board: Board, settings: BodySettings) -> str | TooLarge:
    draft = _Draft(board, settings)
    body = draft.render()
    if utf16_length(body) <= TARGET_BODY_SIZE:
        return body

    draft.shorten_to(TARGET_BODY_SIZE)
    draft.drop_undeclared_stacks()
    draft.use_brief_texts()
    draft.use_minimal_texts()

    body = draft.render()
    size = utf16_length(body)
    return TooLarge(size) if size > MAX_BODY_SIZE else body


def list_shorter_forms(row: DashboardRow) -> Iterator[tuple[float, str]]:
    """Yield the priority and text of each shorter form. The highest priority is applied first."""
    for longer, shorter in pairwise(row.texts):
        priority: float = utf16_length(longer)
        hides_deletes = row.destroys and "\n" not in shorter
        if hides_deletes:
            priority /= _DELETES_DISCOUNT
        yield priority, shorter


class _Shortening(NamedTuple):
    """Gives ``row`` a shorter ``text``. Without a row, it drops the oldest recent deploy."""

    priority: float
    row: DashboardRow | None = None
    text: str = ""


class _Draft:
    """A body that is being shortened. It tracks each row's form and the deploys still listed."""

    def __init__(self, board: Board, settings: BodySettings) -> None:
        self._board = board
        self._settings = settings
        self._root = board.root or Root()
        self._rows = sort_by_code_unit(board.rows.values(), key=lambda row: row.stack)
        self._texts = {row.stack: row.texts[0] for row in self._rows}
        recent = board.recent[: settings.recently_deployed]
        self._recent_lines = [_format_recent_deploy(deploy, settings) for deploy in recent]
        self._undeclared_lines = list(map(_format_undeclared_stack, board.undeclared))

    def render(self, *, longest_header: bool = False) -> str:
        """Return the body. With ``longest_header``, its header says that all rows are shortened."""
        rows, settings = self._rows, self._settings
        paragraphs = [
            str(_make_root_marker(self._root, self._board.notified)),
            _describe_dashboard(settings),
            _describe_counts(rows),
            *_describe_deletes(rows),
            *_describe_scans(self._root, settings),
        ]

        shortened = len(rows) if longest_header else sum(map(self._is_shortened, rows))
        if shortened:
            paragraphs.append(_describe_shortening(shortened, self._root, settings))
        if any(row.deployable for row in rows):
            paragraphs.append(
                "A tick starts a workflow run. The row stays unchanged until that run has begun."
            )
        if not settings.read_only:
            box = TICKED if self._board.rescan else UNTICKED
            paragraphs.append(f"{box}{RESCAN_LABEL} {Marker('rescan')}")

        paragraphs += _format_sections(rows, settings, self._texts)
        if self._undeclared_lines:
            lines = "\n".join(self._undeclared_lines)
            paragraphs += ["## No longer declared", _UNDECLARED_ADVICE, lines]
        if self._recent_lines:
            paragraphs += ["## Recently deployed", "\n".join(self._recent_lines)]
        return "\n\n".join(paragraphs) + "\n"

    def shorten_to(self, size: int) -> None:
        """Shorten whatever is largest, a row or the list of recent deploys, until the body fits."""
        shortenings = []
        for row in self._rows:
            for priority, text in list_shorter_forms(row):
                shortenings.append(_Shortening(priority, row, text))
        list_sizes = accumulate(utf16_length(line) + 1 for line in self._recent_lines)
        shortenings += [_Shortening(list_size) for list_size in list_sizes]
        shortenings.sort(key=lambda shortening: -shortening.priority)

        excess = utf16_length(self.render(longest_header=True)) - size
        for shortening in shortenings:
            if excess <= 0:
                return
            if shortening.row:
                excess -= self._use_if_shorter(shortening.row, shortening.text)
            else:
                excess -= utf16_length(self._recent_lines.pop()) + 1

    def drop_undeclared_stacks(self) -> None:
        """Drop the lines that don't fit. Otherwise renaming many stacks could stop every scan."""
        excess = utf16_length(self.render(longest_header=True)) - BRIEF_ROWS_ABOVE
        while excess > 0 and self._undeclared_lines:
            excess -= utf16_length(self._undeclared_lines.pop()) + 1

    def use_brief_texts(self) -> None:
        excess = utf16_length(self.render(longest_header=True)) - BRIEF_ROWS_ABOVE
        self._use_fallback_texts(lambda row: row.brief_text, excess)

    def use_minimal_texts(self) -> None:
        excess = utf16_length(self.render()) - MINIMAL_ROWS_ABOVE
        self._use_fallback_texts(lambda row: row.minimal_text, excess)

    def _use_fallback_texts(self, get_text: Callable[[DashboardRow], str], excess: int) -> None:
        """Save ``excess`` units. Rows that this run extended come first, and then the largest."""

        def order(row: DashboardRow) -> tuple[bool, int]:
            return not row.brief_text, -utf16_length(self._texts[row.stack])

        for row in sorted(self._rows, key=order):
            if excess > 0 and get_text(row):
                excess -= self._use_if_shorter(row, get_text(row))

    def _use_if_shorter(self, row: DashboardRow, text: str) -> int:
        """Return how many units were saved."""
        saved = utf16_length(self._texts[row.stack]) - utf16_length(text)
        if saved <= 0:
            return 0
        self._texts[row.stack] = text
        return saved

    def _is_shortened(self, row: DashboardRow) -> bool:
        return row.short or self._texts[row.stack] != row.texts[0]


def _make_root_marker(root: Root, notified: frozenset[str]) -> Marker:
    keys = {
        "v": VERSION,
        "scan-sha": root.scan_sha,
        "scan-run": root.scan_run,
        "scan-at": format_timestamp(root.scan_at) if root.scan_at else "",
        "full-scan-at": format_timestamp(root.full_scan_at) if root.full_scan_at else "",
        "project": root.project,
        "unconfigured": "1" if root.unconfigured else "",
        "notified": ",".join(sorted(notified)),
    }
    return Marker("dashboard", {key: value for key, value in keys.items() if value})


def _describe_dashboard(settings: BodySettings) -> str:
    """Return the first sentence, which says what the issue is and who may tick."""
    if settings.file:
        path = settings.file.replace("%", "%25").replace("#", "%23").replace("?", "%3F")
        url = f"{settings.repository_url}/blob/HEAD/{path}"
        source = format_link(code_span(settings.file), url)
    else:
        source = "this repository"

    no_boxes = "so its rows have no boxes and nobody can deploy from here"
    if settings.read_only:
        usage = f"it is read-only (`dashboard.readOnly`), {no_boxes}"
    elif not settings.deploys:
        usage = f"deploys are turned off (`deploys: false`), {no_boxes}"
    else:
        usage = f"{_describe_tickers(settings)} may tick a box to deploy exactly what its row shows"
    return f"This is Sluiceway's dashboard of the stacks in {source}: {usage}."


def _describe_tickers(settings: BodySettings) -> str:
    tickers = settings.tickers
    if tickers == "write":
        return "anyone with write access"
    if isinstance(tickers, str):
        return f"anyone with the role {code_span(tickers)}"
    if tickers and len(tickers) <= _MAX_NAMED_TICKERS and not settings.redact:
        return f"{' or '.join(map(code_span, tickers))}, with write access,"
    return "anyone with write access whom the stack's `tickers` allows"


def _describe_counts(rows: Sequence[DashboardRow]) -> str:
    if not rows:
        return "**No stacks.**"

    counts = Counter(row.state for row in rows)
    parts = [f"{counts[state]} {describe_state(state)}" for state in KNOWN_STATES if counts[state]]
    unknown = sum(row.state not in KNOWN_STATES for row in rows)
    if unknown:
        parts.append(f"{unknown} in another state")
    return f"**{format_count(len(rows), 'stack')}**: {', '.join(parts)}."


def _describe_deletes(rows: Sequence[DashboardRow]) -> Iterator[str]:
    counts = [row.destroys for row in rows if row.destroys]
    if counts:
        objects = format_count(sum(counts), "object")
        stacks = format_count(len(counts), "stack")
        yield f"**{objects} would be deleted or replaced**, in {stacks}."


def _describe_scans(root: Root, settings: BodySettings) -> Iterator[str]:
    if root.scan_at is None:
        yield "Not scanned yet."
        return

    commit = f" at commit {settings.link_to_commit(root.scan_sha)}" if root.scan_sha else ""
    run = f" ({settings.link_to_run(root.scan_run)})" if root.scan_run else ""
    yield f"Scanned {settings.format_time(root.scan_at)}{commit}{run}."
    if root.full_scan_at is None:
        return

    # Once GitHub turns the workflow off, nothing can update the body. So it warns in advance.
    days = (root.scan_at - root.full_scan_at).days
    gap = f", {days} days before that" if days > _MAX_DAYS_BETWEEN_SCANS else ""
    workflow = format_link("the workflow", f"{settings.repository_url}/actions")
    yield (
        f"**All stacks were last scanned {settings.format_time(root.full_scan_at)}{gap}.** "
        f"If that is long ago, see whether {workflow} still runs: in a public repository "
        "GitHub turns it off after 60 days without activity."
    )


def _describe_shortening(count: int, root: Root, settings: BodySettings) -> str:
    # The run of a partial scan only shows the rows that it previewed.
    if root.full_scan_at in (None, root.scan_at):
        run = settings.link_to_run(root.scan_run, "run of the scan")
    else:
        run = "run of a scan of all stacks"
    verb = "is" if count == 1 else "are"
    return f"{format_count(count, 'row')} {verb} shortened to fit here; the {run} shows all."


def _format_sections(
    rows: Sequence[DashboardRow], settings: BodySettings, texts: Mapping[str, str]
) -> Iterator[str]:
    for title, section_rows in _group_into_sections(rows).items():
        if section_rows:
            yield f"## {title}"
            yield "\n".join(row.apply_tick(texts[row.stack]) for row in section_rows)

    idle_rows = [row for row in rows if row.state == "in-sync" and not row.upkeep]
    idle_texts = [row.apply_tick(texts[row.stack]) for row in idle_rows]
    if not idle_texts:
        return
    if settings.in_sync_section:
        yield from _format_in_sync_fold(idle_texts)
    else:
        yield from _format_unlisted_rows(idle_texts)


def _group_into_sections(rows: Sequence[DashboardRow]) -> dict[str, list[DashboardRow]]:
    """Group the rows by heading, leaving out those that are in sync and have nothing to do."""
    sections: dict[str, list[DashboardRow]] = {}
    for title, states in _SECTIONS:
        sections[title] = []
        for state in states:
            sections[title] += [row for row in rows if row.state == state]

    upkeep = [row for row in rows if row.upkeep]
    sections["In another state"] = [row for row in rows if row.state not in KNOWN_STATES]
    sections["In sync, but maybe not running"] = [row for row in upkeep if row.unready]
    sections["In sync, with bookkeeping to do"] = [row for row in upkeep if not row.unready]
    return sections


def _format_in_sync_fold(texts: Sequence[str]) -> list[str]:
    title = f"{format_count(len(texts), 'stack')} in sync"
    with_notes = sum("\n" in text for text in texts)
    if with_notes:
        title += f", {with_notes} with notes"
    return ["## In sync", f"<details><summary>{title}</summary>", "\n".join(texts), "</details>"]


def _format_unlisted_rows(texts: Sequence[str]) -> Iterator[str]:
    """Yield the rows that are only a marker, and then those that show a failed deploy."""
    invisible = [text for text in texts if text.startswith(MARKER_PREFIX)]
    visible = [text for text in texts if not text.startswith(MARKER_PREFIX)]
    if invisible:
        yield "\n".join(invisible)
    if visible:
        yield "## In sync"
        yield "\n".join(visible)


def _format_undeclared_stack(stack: str) -> str:
    marker = Marker("undeclared", {"stack": stack})
    return f"{BULLET}{code_span(stack)}: no longer declared {marker}"


def _format_recent_deploy(deploy: RecentDeploy, settings: BodySettings) -> str:
    parts = [code_span(deploy.stack), settings.format_time(deploy.at)]
    keys = {"stack": deploy.stack, "at": format_timestamp(deploy.at)}
    if deploy.by_rule:
        parts.append("by rule")
        keys["rule"] = "1"
    if deploy.ticker:
        parts.append(f"by {code_span(deploy.ticker)}")
        keys["by"] = deploy.ticker
    if deploy.run:
        parts.append(settings.link_to_run(deploy.run))
        keys["run"] = deploy.run
    return f"{BULLET}{', '.join(parts)} {Marker('deployed', keys)}"
