"""Compares the text of a ticked row with a fresh row, to say why a stack has moved."""

import html
import re

from sluiceway.dashboard.body.comparing import split_details
from sluiceway.dashboard.body.drawing import draw_all_forms
from sluiceway.dashboard.body.formatting import BodySettings
from sluiceway.dashboard.body.rows import DashboardRow
from sluiceway.model.row_difference import Outline, RowDifference, compare_outlines
from sluiceway.model.rows import Row

_CODE_SPAN = re.compile(r"(`+)(?!`) ?(.+?) ?(?<!`)\1(?!`)")
_MARKUP = re.compile(rf"{_CODE_SPAN.pattern}|\\(.)|&\w+;|\*\*|[\u200b\u200e]")
_GROUP = re.compile(r"- update \d+ objects, each ")
_REDACTED = re.compile(r"- [^`]* \d+ of type `")
_VERBS = {
    "Will be deleted: ": "delete ",
    "Will be replaced: ": "replace ",
    "Destructive effect: ": "",
    "Effect: ": "",
    "changed ": "repair ",
    "gone ": "restore ",
}


def compare_with_tick(
    ticked: DashboardRow, fresh: Row, settings: BodySettings
) -> RowDifference | None:
    """Return None if the ticked row did not name everything, being shortened or redacted."""
    if ticked.is_of_earlier_release:
        return RowDifference(is_of_earlier_release=True)

    lines, _ = split_details(ticked.texts[0])
    if ticked.short or settings.redact or any(map(_REDACTED.match, lines)):
        return None
    fresh_lines, _ = split_details(draw_all_forms(fresh, settings).full)
    return compare_outlines(_outline(lines), _outline(fresh_lines))


def _outline(lines: list[str]) -> Outline:
    outline: dict[str, set[str]] = {}
    heading = ""
    keys: set[str] = set()
    for line in lines:
        names = [match[2] for match in _CODE_SPAN.finditer(line)]
        if line.startswith("- "):
            heading, keys = line, set()
            if not _GROUP.match(line):
                keys = outline.setdefault(_describe_entry(line), keys)
        elif _GROUP.match(heading) and line.startswith("  - in "):
            outline.update((f"update {address}", keys) for address in names)
        elif names:
            # A further code span is a value.
            keys.add(re.sub("^[-+~] ", "", names[0]))
    return outline


def _describe_entry(line: str) -> str:
    text = _MARKUP.sub(_remove_markup, line.removeprefix("- "))
    for label, verb in _VERBS.items():
        if text.startswith(label):
            return verb + text.removeprefix(label)
    return text


def _remove_markup(match: re.Match[str]) -> str:
    return html.unescape(match[0]) if match[0].startswith("&") else match[2] or match[3] or ""
