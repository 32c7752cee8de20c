"""Formats the comment on a pull request, within GitHub's size limit and without any I/O.

The comment reuses the dashboard's rows, but without boxes, hashes or markers.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from sluiceway.dashboard.body import TARGET_BODY_SIZE, BodySettings, DashboardRow, draw_row
from sluiceway.dashboard.body.building import list_shorter_forms
from sluiceway.dashboard.body.formatting import code_span, format_link, truncate
from sluiceway.dashboard.body.markers import MARKER_PREFIX
from sluiceway.dashboard.body.rows import utf16_length
from sluiceway.dashboard.pull_requests.handover import Forecast, Unpreviewed
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.rows import Row
from sluiceway.model.text import format_count
from sluiceway.reports.view import count_destroyed

TITLE = "## What merging would deploy"
OVERTAKEN_COMMENT = (
    f"{TITLE}\n\n**Not known.** Two runs overlapped. "
    "If the last commit's run has ended, run it again.\n"
)
"""Replaces a comment that we deleted during a later push, since it may have been that push's."""

_MARKER = re.compile(rf"(?:\n )? {MARKER_PREFIX}[^>]*>")
"""A marker with the blank before it, or with the whole line if it is an ``end`` marker."""
_ROOM_FOR_ROWS = TARGET_BODY_SIZE - 4_000
_INHERITED_WEIGHT = 4
"""Multiplies the size of the default branch's rows, so that they are shortened sooner."""


class _Section(StrEnum):
    """The headings of the comment, in order."""

    CHANGED = "Would be deployed"
    WAITING = "Waiting for outputs"
    FAILED = "Preview failed"
    UNCHANGED = "Nothing to deploy"
    REMOVED = "No longer in `sluiceway.yaml`"
    UNPREVIEWED = "Not previewed"
    INHERITED = "Not from this pull request"


_DROP_ORDER = (
    _Section.INHERITED,
    _Section.UNCHANGED,
    _Section.UNPREVIEWED,
    _Section.WAITING,
    _Section.CHANGED,
    _Section.REMOVED,
    _Section.FAILED,
)
"""The order in which sections lose whole items, if even the shortest rows don't fit."""


@dataclass(slots=True)
class _Item:
    """One stack in one section."""

    section: _Section
    text: str
    """Empty if the item was dropped for lack of room."""
    row: DashboardRow | None = None

    @property
    def is_shortened(self) -> bool:
        return self.row is not None and self.text not in ("", self.row.texts[0])


def format_comment(forecast: Forecast, settings: BodySettings, head: str, run_url: str) -> str:
    """Return the comment for the branch's commit ``head``, or "" if there is nothing to say."""
    if not (forecast.rows or forecast.removed or forecast.unseen):
        return ""

    row_settings = replace(settings, read_only=True, in_sync_section=True)
    items = list(_list_items(forecast, row_settings, run_url))
    _shorten_to_fit(items)

    paragraphs = [TITLE, _describe_counts(forecast), *_describe_deletes(forecast.rows)]
    time, commit = settings.format_time(forecast.done), settings.link_to_commit(head)
    origin = f"Previewed {time} at commit {commit} ({format_link('full preview', run_url)})."
    by_rule = [row.stack for row in forecast.rows if _is_deployed_on_merge(row)]
    if settings.has_boxes and not by_rule:
        origin += " After the merge, a tick on the dashboard deploys it."
    paragraphs.append(origin)
    if by_rule:
        paragraphs.append(
            f"**Merging deploys {format_count(len(by_rule), 'stack')} by rule**, without a tick "
            "(`autoDeploy`). Any other row waits for one on the dashboard."
        )

    shortened = sum(item.is_shortened for item in items if item.section is not _Section.INHERITED)
    if shortened:
        rows = format_count(shortened, "row")
        verb = "is" if shortened == 1 else "are"
        paragraphs.append(f"{rows} {verb} shortened to fit here; the run shows all.")

    for section in _Section:
        paragraphs += _format_section(section, items, forecast)
    return "\n\n".join(paragraphs) + "\n"


def format_no_result_comment(settings: BodySettings, head: str, run_url: str) -> str:
    """Return the comment for a preview without a result. It replaces that of an earlier commit."""
    commit = settings.link_to_commit(head)
    log = format_link("log of the run", run_url)
    return (
        f"{TITLE}\n\n**Not known.** "
        f"The preview of commit {commit} ended without a result: the {log} says why.\n"
    )


def _list_items(forecast: Forecast, settings: BodySettings, run_url: str) -> Iterator[_Item]:
    added = set(forecast.added)

    for row in sort_by_code_unit(forecast.rows, key=lambda row: row.stack):
        section = _choose_section(row)
        preview_url = run_url if section is _Section.FAILED else ""
        name = _format_name(
            row.stack, is_new=row.stack in added, by_rule=_is_deployed_on_merge(row)
        )
        drawn = _draw_plain_row(row, settings, preview_url=preview_url, labelled_name=name)
        yield _Item(section, drawn.texts[0], drawn)

    for stack in sort_by_code_unit(forecast.removed):
        yield _Item(_Section.REMOVED, f"- {_format_name(stack)}")

    for entry in sort_by_code_unit(forecast.unseen, key=lambda entry: entry.stack):
        name = _format_name(entry.stack, is_new=entry.stack in added)
        yield _Item(_Section.UNPREVIEWED, f"- {name}: {_explain_unpreviewed(entry)}")

    for row in sort_by_code_unit(forecast.anyway, key=lambda row: row.stack):
        drawn = _draw_plain_row(row, settings)
        yield _Item(_Section.INHERITED, drawn.texts[0], drawn)


def _draw_plain_row(
    row: Row, settings: BodySettings, *, preview_url: str = "", labelled_name: str = ""
) -> DashboardRow:
    """Draw a row without markers, and without anything that only the dashboard should show."""
    row = replace(row, hash=None, drift=None, drift_reason=None, outcome=None, upkeep=False)
    drawn = draw_row(row, settings, preview_url=preview_url)

    # Unlike a note, a label next to the name survives shortening and redaction.
    name = _format_name(row.stack)
    texts = [_MARKER.sub("", text).replace(name, labelled_name or name, 1) for text in drawn.texts]
    return replace(drawn, texts=tuple(texts))


def _format_name(stack: str, *, is_new: bool = False, by_rule: bool = False) -> str:
    name = f"**{code_span(stack)}**"
    if by_rule:
        return f"{name} (deployed on merge)"
    return f"{name} (new stack)" if is_new else name


def _is_deployed_on_merge(row: Row) -> bool:
    """Check whether the ``autoDeploy`` of the merged ``sluiceway.yaml`` allows the row."""
    return bool(row.auto_deploy and row.changes)


def _choose_section(row: Row) -> _Section:
    if row.state == "preview-failed":
        return _Section.FAILED
    if row.state == "waiting":
        return _Section.WAITING
    is_changed = row.changes or (row.effects and row.state == "pending")
    return _Section.CHANGED if is_changed else _Section.UNCHANGED


def _explain_unpreviewed(entry: Unpreviewed) -> str:
    tool = code_span(entry.tool)
    explanations = {
        "tool": f"this job does not run {tool}",
        "skip": "left out by `--skip`",
        "set-up": f"this job is not set up for {tool}",
        "outputs": f"this job can't read the outputs of {code_span(entry.source)}",
    }
    return explanations[entry.why]


def _shorten_to_fit(items: Sequence[_Item]) -> None:
    excess = sum(utf16_length(item.text) + 1 for item in items) - _ROOM_FOR_ROWS
    for item, text in _plan_shortening(items):
        if excess <= 0:
            return
        saved = utf16_length(item.text) - utf16_length(text)
        if saved > 0:
            item.text = text
            # A dropped item also saves its line break.
            excess -= saved if text else saved + 1


def _plan_shortening(items: Sequence[_Item]) -> Iterator[tuple[_Item, str]]:
    """Yield items with a shorter text, in the order to apply them. An empty text drops the item."""
    # An item that can never fit goes first, so that it does not cost the others their details.
    for item in items:
        shortest = item.row.texts[-1] if item.row else item.text
        if utf16_length(shortest) > _ROOM_FOR_ROWS:
            yield item, ""

    # Then rows are shortened as on the dashboard.
    shortenings = []
    for item in items:
        if item.row:
            weight = _INHERITED_WEIGHT if item.section is _Section.INHERITED else 1
            for priority, text in list_shorter_forms(item.row):
                shortenings.append((priority * weight, (item, text)))
    for _, shortening in sorted(shortenings, key=lambda entry: -entry[0]):
        yield shortening

    # Finally, each section loses items from its end. Those with deletes go last.
    last_first = list(reversed(items))
    for item in sorted(last_first, key=_get_drop_rank):
        yield item, ""


def _get_drop_rank(item: _Item) -> tuple[bool, int]:
    has_deletes = item.row is not None and item.row.destroys > 0
    has_own_deletes = has_deletes and item.section is not _Section.INHERITED
    return has_own_deletes, _DROP_ORDER.index(item.section)


def _format_section(section: _Section, items: Iterable[_Item], forecast: Forecast) -> list[str]:
    texts = [item.text for item in items if item.section is section]
    if not texts:
        return []

    lines = [text for text in texts if text]
    if dropped := len(texts) - len(lines):
        lines.append(f"- {format_count(dropped, 'more stack')}, for which there is no room here")
    listing = "\n".join(lines)

    if section is _Section.INHERITED:
        summary = _summarise_inherited(forecast.anyway)
        return [f"### {section}", f"<details><summary>{summary}</summary>", listing, "</details>"]
    return [f"### {section}", *_introduce_section(section, forecast), listing]


def _introduce_section(section: _Section, forecast: Forecast) -> Iterator[str]:
    if section is _Section.REMOVED:
        yield (
            "Merging deletes nothing in these stacks. What they deployed stays, but Sluiceway no "
            "longer manages it. To delete a stack, keep its entry and set `destroy: true`."
        )
    if section is _Section.UNPREVIEWED:
        yield (
            "Merging may deploy something in these stacks. "
            "The dashboard shows that after the merge."
        )
        if forecast.shared:
            file = code_span(truncate(forecast.shared))
            yield (
                f"{file} belongs to no stack, so all count as touched. "
                "If no stack reads it, list it in `scan.unrelated`."
            )


def _describe_counts(forecast: Forecast) -> str:
    sections = [_choose_section(row) for row in forecast.rows]
    counts = {
        "with changes": sections.count(_Section.CHANGED),
        "waiting": sections.count(_Section.WAITING),
        "preview failed": sections.count(_Section.FAILED),
        "with nothing to deploy": sections.count(_Section.UNCHANGED),
        "removed": len(forecast.removed),
        "not previewed": len(forecast.unseen),
    }
    parts = [f"{count} {label}" for label, count in counts.items() if count]
    return f"**{format_count(sum(counts.values()), 'stack')}**: {', '.join(parts)}."


def _describe_deletes(rows: Iterable[Row]) -> Iterator[str]:
    counts = [count for count in map(count_destroyed, rows) if count]
    if counts:
        objects = format_count(sum(counts), "object")
        stacks = format_count(len(counts), "stack")
        yield f"**{objects} would be deleted or replaced**, in {stacks}."


def _summarise_inherited(rows: Sequence[Row]) -> str:
    changes = format_count(sum(map(_count_changes, rows)), "change")
    summary = f"The default branch would deploy {changes} anyway"
    if destroyed := sum(map(count_destroyed, rows)):
        summary += f", with {format_count(destroyed, 'object')} deleted or replaced"
    return summary


def _count_changes(row: Row) -> int:
    return len(row.changes) + sum(effect.is_work for effect in row.effects)
