"""Parses the issue's body into a board, line by line and only by its markers.

Anyone with write access can edit the body, so parsing never fails. A row that is not exactly in our
format counts as damaged. It is left out of the board, so its box deploys nothing.
"""

import re
from dataclasses import dataclass, replace
from functools import lru_cache

from sluiceway.dashboard.body.board import VERSION, Board, RecentDeploy, Root, sort_recent_deploys
from sluiceway.dashboard.body.markers import (
    MARKER_PREFIX,
    MarkedLine,
    Marker,
    find_markers,
    parse_timestamp,
    split_marker,
)
from sluiceway.dashboard.body.rows import (
    BULLET,
    FORM_KEYS,
    TICKED,
    UNTICKED,
    DashboardRow,
    format_row,
    has_valid_keys,
    omit_keys,
    remove_failure,
    split_row,
)
from sluiceway.model.order import sorted_unique

_TICKED_BOXES = (TICKED, "- [X] ")
"""How we and GitHub write a ticked box. A box with another bullet or an indent is not ours."""
_UNINDENTED = re.compile(r"\S|\s\S")
"""Starts a line that can't be inside a row, whose lines are blank or indented by two columns."""
_INDENTED = re.compile(r" ?\t|\s\s")
"""Starts a line that GitHub shows as part of the row above. A tab counts as four columns."""


@lru_cache(maxsize=100)  # A job reads the same fifty revisions of the issue several times.
def parse_body(body: str) -> Board:
    lines = split_lines(body)
    root_marker = _parse_root_marker(lines[0])
    version = root_marker.keys.get("v", "") if root_marker else None

    parser = _Parser()
    for line in lines[1:] if root_marker else lines:
        parser.read_line(line)
    parser.finish()

    return Board(
        root=_parse_root(root_marker) if root_marker and version == VERSION else None,
        rows={stack: row for stack, row in parser.rows.items() if stack not in parser.damaged},
        rescan=parser.rescan,
        recent=sort_recent_deploys(parser.recent),
        damaged=sorted_unique(parser.damaged),
        version=version,
        undeclared=sorted_unique(parser.undeclared),
        notified=_parse_notified(root_marker),
    )


def is_dashboard(body: str) -> bool:
    """Check whether the first line is a root marker of any version."""
    return _parse_root_marker(split_lines(body)[0]) is not None


def is_same_body(first: str, second: str) -> bool:
    """Compare two bodies, ignoring their line endings and trailing blank lines."""
    return _normalise_newlines(first).rstrip("\n") == _normalise_newlines(second).rstrip("\n")


def split_lines(body: str) -> list[str]:
    return _normalise_newlines(body).split("\n")


def _normalise_newlines(body: str) -> str:
    # A browser sends CRLF.
    return body.replace("\r\n", "\n").replace("\r", "\n")


def _parse_root_marker(line: str) -> Marker | None:
    marked = split_marker(line)
    if marked is None or marked.text or marked.marker.kind != "dashboard":
        return None
    return marked.marker


def _parse_root(marker: Marker) -> Root:
    keys = marker.keys
    return Root(
        scan_sha=keys.get("scan-sha", ""),
        scan_run=keys.get("scan-run", ""),
        scan_at=parse_timestamp(keys.get("scan-at", "")),
        full_scan_at=parse_timestamp(keys.get("full-scan-at", "")),
        project=keys.get("project", ""),
        unconfigured="unconfigured" in keys,
    )


def _parse_notified(root_marker: Marker | None) -> frozenset[str]:
    keys = root_marker.keys.get("notified", "") if root_marker else ""
    return frozenset(filter(None, keys.split(",")))


@dataclass
class _OpenRow:
    """A row whose ``end`` marker has not been read yet."""

    marker: Marker
    lines: list[str]


class _Parser:
    """Collects rows and other markers from the lines of a body.

    A user can add lines after the end of a row, which GitHub still shows as part of that row. If
    the row has a box, these trailing lines are added to its text. Otherwise a reviewer could read
    words there that are never compared with the preview.
    """

    def __init__(self) -> None:
        self.rows: dict[str, DashboardRow] = {}
        self.damaged: set[str] = set()
        self.recent: list[RecentDeploy] = []
        self.undeclared: list[str] = []
        self.rescan = False

        self._open_row: _OpenRow | None = None
        self._trailing_lines: dict[str, list[str]] = {}
        # The stack of the last row with a box, as long as more lines can trail that row.
        self._last_stack: str | None = None
        # Until the next blank line, Markdown continues a paragraph even without an indent.
        self._in_paragraph = False

    def read_line(self, line: str) -> None:
        marked = split_marker(line)
        if self._last_stack is not None and self._continue_last_row(line, marked):
            if MARKER_PREFIX not in line:
                self._trailing_lines.setdefault(self._last_stack, []).append(line.strip())
                return
            self.damaged.add(self._last_stack)

        if MARKER_PREFIX not in line:
            self._read_text(line)
        elif marked is None or MARKER_PREFIX in marked.text:
            self._read_misplaced_markers(line)
        elif marked.marker.kind == "row":
            self._read_row_start(line.rstrip(" \t"), marked)
        elif marked.marker.kind == "end":
            self._read_row_end(line.rstrip(" \t"), marked)
        elif marked.marker.kind in {"dashboard", "rescan", "deployed", "undeclared"}:
            self._abandon_open_row()
            self._read_other_marker(marked)
        else:
            self._read_text(line)

    def finish(self) -> None:
        self._abandon_open_row()
        for stack, trailing_lines in self._trailing_lines.items():
            row = self.rows[stack]
            headline, details = split_row(row.texts[0], keep_notes=True)
            text = format_row(headline, row.marker, details + trailing_lines, short=row.short)
            self.rows[stack] = replace(row, texts=(text,))

    def _continue_last_row(self, line: str, marked: MarkedLine | None) -> bool:
        """Return whether GitHub shows a line as part of the last row, and note where that ends."""
        is_indented = _INDENTED.match(line) is not None
        is_only_marker = marked is not None and not marked.text.strip()
        if not line.strip() or (is_only_marker and is_indented):
            self._in_paragraph = False
            return False

        starts_row = (
            marked is not None and marked.marker.kind == "row" and marked.text.startswith(BULLET)
        )
        if is_indented or (self._in_paragraph and not is_only_marker and not starts_row):
            return True
        self._last_stack = None
        return False

    def _read_text(self, line: str) -> None:
        if self._open_row is None:
            return
        if _UNINDENTED.match(line):
            self._abandon_open_row()
        else:
            self._open_row.lines.append(line)

    def _read_misplaced_markers(self, line: str) -> None:
        self._abandon_open_row()
        for marker in find_markers(line):
            self._mark_damaged(marker)

    def _read_row_start(self, line: str, marked: MarkedLine) -> None:
        self._abandon_open_row()
        text, marker = marked
        # A row that is in sync and not listed has no text before its marker.
        if not has_valid_keys(marker) or (text and not text.startswith(BULLET)):
            self._mark_damaged(marker)
        elif "lines" in marker.keys or marker.keys.get("short") == "line":
            self._add_row(marker, [line])
        else:
            self._open_row = _OpenRow(marker, [line])

    def _read_row_end(self, line: str, marked: MarkedLine) -> None:
        row = self._open_row
        if row is None:
            return
        if marked.text != "  " or marked.marker.keys.get("stack") != row.marker.keys["stack"]:
            self._abandon_open_row()
            return
        self._add_row(row.marker, [*row.lines, line])
        self._open_row = None

    def _read_other_marker(self, marked: MarkedLine) -> None:
        kind, keys = marked.marker.kind, marked.marker.keys
        if kind == "rescan" and marked.text.startswith(_TICKED_BOXES):
            self.rescan = True

        if kind == "undeclared" and "stack" in keys:
            self.undeclared.append(keys["stack"])

        if kind == "deployed" and "stack" in keys:
            deployed_at = parse_timestamp(keys.get("at", ""))
            if deployed_at:
                ticker, run = keys.get("by", ""), keys.get("run", "")
                deploy = RecentDeploy(
                    keys["stack"], deployed_at, ticker, run, by_rule="rule" in keys
                )
                self.recent.append(deploy)

    def _add_row(self, marker: Marker, lines: list[str]) -> None:
        stack = marker.keys["stack"]
        if stack in self.rows:
            self.damaged.add(stack)

        text = "\n".join(lines)
        ticked = None
        if text.startswith(_TICKED_BOXES):
            ticked = True
            text = UNTICKED + text[len(TICKED) :]
        elif text.startswith(UNTICKED):
            ticked = False

        self.rows[stack] = DashboardRow(
            Marker("row", omit_keys(marker, *FORM_KEYS)),
            texts=(text,),
            ticked=ticked,
            short="short" in marker.keys,
            minimal_text=remove_failure(text),
        )
        self._last_stack = None if ticked is None else stack
        self._in_paragraph = len(lines) == 1

    def _abandon_open_row(self) -> None:
        if self._open_row:
            self._mark_damaged(self._open_row.marker)
        self._open_row = None

    def _mark_damaged(self, marker: Marker) -> None:
        if "stack" in marker.keys:
            self.damaged.add(marker.keys["stack"])
