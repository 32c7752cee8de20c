"""The text of the comment: the dashboard's rows without boxes, hashes or markers, within GitHub's limit. Pure."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from sluiceway.dashboard.body import AIM, BodySettings, DashboardRow, draw
from sluiceway.dashboard.body.building import shorter_texts
from sluiceway.dashboard.body.formatting import code_span, cut, link
from sluiceway.dashboard.body.markers import OPENS
from sluiceway.dashboard.body.rows import units
from sluiceway.dashboard.pull_requests.handover import Forecast, Unseen
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.rows import Row
from sluiceway.model.text import format_count
from sluiceway.reports.view import DESTRUCTIVE

TITLE = "## What merging would deploy"
_ROW_MARKER = re.compile(rf"(?:\n )? {OPENS}[^>]*>")
_HEAD = 4_000
"""Room for all that is no row."""
_THEIRS_FIRST = 4
"""A row of the default branch counts as this many times bigger than it is, so that it is shortened sooner."""
_WOULD, _FAILED, _NOTED = "Would be deployed", "Preview failed", "Nothing to deploy"
_REMOVED, _UNSEEN, _ANYWAY = "No longer in `sluiceway.yaml`", "Not previewed", "anyway"
_SECTIONS = (_WOULD, _FAILED, _NOTED, _REMOVED, _UNSEEN)
_GIVE_WAY = (_ANYWAY, _NOTED, _UNSEEN, _WOULD, _REMOVED, _FAILED)
"""The order in which sections lose whole lines, where even the shortest rows don't fit."""


@dataclass(slots=True)
class _Item:
    """One stack in one section. ``text`` is empty once there is no room for it."""

    section: str
    text: str
    row: DashboardRow | None = None


def comment_text(forecast: Forecast, settings: BodySettings, head: str, run_url: str) -> str:
    """Return the comment on a pull request whose branch is at ``head``; empty where there is nothing to say."""
    if not (forecast.rows or forecast.removed or forecast.unseen):
        return ""
    items = list(_items(forecast, replace(settings, read_only=True, in_sync_section=True), run_url))
    _fit(items)
    when = f"Previewed {settings.when(forecast.done)} at commit {settings.commit(head)}"
    parts = [TITLE, _counts(forecast), *_destroyed(forecast.rows)]
    then = " After the merge, a tick on the dashboard deploys it." if settings.boxes else ""
    parts.append(f"{when} ({link('full preview', run_url)}).{then}")
    if short := sum(
        bool(it.text and it.row and it.text != it.row.texts[0])
        for it in items
        if it.section != _ANYWAY
    ):
        parts.append(
            f"{format_count(short, 'row')} {'is' if short == 1 else 'are'} shortened to fit here; the run shows all."
        )
    for section in _SECTIONS:
        if lines := _listed(items, section):
            parts += [f"### {section}", *_explained(section, forecast), lines]
    if lines := _listed(items, _ANYWAY):
        parts += [
            "### Not from this pull request",
            f"<details><summary>{_anyway(forecast.anyway)}</summary>",
            lines,
            "</details>",
        ]
    return "\n\n".join(parts) + "\n"


def no_result_text(settings: BodySettings, head: str, run_url: str) -> str:
    """Return the comment where the job that previews left nothing: what an earlier commit's said must not stand."""
    why = f"The preview of commit {settings.commit(head)} ended without a result"
    return f"{TITLE}\n\n**Not known.** {why}: the {link('log of the run', run_url)} says why.\n"


def overtaken_text() -> str:
    """Return the comment in place of one that was deleted while a later push came: it may have been that push's."""
    return f"{TITLE}\n\n**Not known.** Two runs crossed. If the last commit's run has ended, run it again.\n"


def _items(forecast: Forecast, settings: BodySettings, run_url: str) -> Iterator[_Item]:
    added = set(forecast.added)

    def item(section: str, row: Row, *first_notes: str) -> _Item:
        row = replace(row, hash=None, drift=None, drift_reason=None, outcome=None, upkeep=False)
        drawn = draw(row, settings, preview_url=run_url if section == _FAILED else "")
        name = f"**{code_span(row.stack)}**"
        # As a part of the first line it outlasts shortening and redaction.
        texts = (
            _ROW_MARKER.sub("", it).replace(name, " ".join((name, *first_notes)), 1)
            for it in drawn.texts
        )
        drawn = replace(drawn, texts=tuple(texts))
        return _Item(section, drawn.texts[0], drawn)

    def new(stack: str) -> list[str]:
        return ["(new stack)"] if stack in added else []

    for row in sort_by_code_unit(forecast.rows, key=lambda row: row.stack):
        yield item(_section(row), row, *new(row.stack))
    for stack in sort_by_code_unit(forecast.removed):
        yield _Item(_REMOVED, f"- **{code_span(stack)}**")
    for it in sort_by_code_unit(forecast.unseen, key=lambda it: it.stack):
        yield _Item(
            _UNSEEN,
            f"- {' '.join((f'**{code_span(it.stack)}**', *new(it.stack)))}: {_why_unseen(it)}",
        )
    for row in sort_by_code_unit(forecast.anyway, key=lambda row: row.stack):
        yield item(_ANYWAY, row)


def _section(row: Row) -> str:
    return _FAILED if row.state == "preview-failed" else _WOULD if row.changes else _NOTED


def _why_unseen(it: Unseen) -> str:
    tool = code_span(it.tool)
    return {
        "tool": f"this job does not run {tool}",
        "skip": "left out by `--skip`",
        "set-up": f"this job is not set up for {tool}",
    }[it.why]


def _fit(items: Sequence[_Item]) -> None:
    """Shorten as the dashboard does; then leave lines out, those with deletes last."""
    excess = sum(units(it.text) + 1 for it in items) + _HEAD - AIM
    steps = [(it, size, text) for it in items if it.row for size, text in shorter_texts(it.row)]
    steps.sort(key=lambda step: -step[1] * (_THEIRS_FIRST if step[0].section == _ANYWAY else 1))
    # What can never fit goes before all else: it must not cost the others their lines.
    huge = [it for it in items if units(it.row.texts[-1] if it.row else it.text) > AIM - _HEAD]
    # Each section gives way from its end.
    last = sorted(
        items, key=lambda it: (_holds_own_deletes(it), _GIVE_WAY.index(it.section)), reverse=True
    )[::-1]
    for item, text in (
        *((it, "") for it in huge),
        *((it, text) for it, _size, text in steps),
        *((it, "") for it in last),
    ):
        if excess > 0 and (saved := units(item.text) - units(text)) > 0:
            item.text, excess = text, excess - saved - (not text)


def _holds_own_deletes(item: _Item) -> bool:
    return item.section != _ANYWAY and item.row is not None and item.row.destroys > 0


def _listed(items: Iterable[_Item], section: str) -> str:
    texts = [it.text for it in items if it.section == section]
    rest = (
        [f"- {format_count(texts.count(''), 'more stack')}, for which there is no room here"]
        if "" in texts
        else []
    )
    return "\n".join([*filter(None, texts), *rest])


def _explained(section: str, forecast: Forecast) -> Iterator[str]:
    if section == _REMOVED:
        yield "Merging deletes nothing of these: what they deployed stays, and Sluiceway no longer looks after it."
    if section == _UNSEEN:
        yield "Merging may deploy something in these. The dashboard shows that after the merge."
    if section == _UNSEEN and forecast.shared:
        file = code_span(cut(forecast.shared))
        yield f"{file} belongs to no stack, so all count as touched. If no stack reads it, list it in `scan.unrelated`."


def _counts(forecast: Forecast) -> str:
    sections = [_section(row) for row in forecast.rows]
    facts = {
        "with changes": sections.count(_WOULD),
        "preview failed": sections.count(_FAILED),
        "with nothing to deploy": sections.count(_NOTED),
        "removed": len(forecast.removed),
        "not previewed": len(forecast.unseen),
    }
    said = ", ".join(f"{count} {words}" for words, count in facts.items() if count)
    return f"**{format_count(sum(facts.values()), 'stack')}**: {said}."


def _losses(rows: Iterable[Row]) -> list[int]:
    """Return how many objects each row deletes or replaces, of those that do."""
    return [
        count for row in rows if (count := sum(change.op in DESTRUCTIVE for change in row.changes))
    ]


def _destroyed(rows: Iterable[Row]) -> Iterator[str]:
    if losses := _losses(rows):
        yield f"**{format_count(sum(losses), 'object')} would be deleted or replaced**, in {format_count(len(losses), 'stack')}."  # noqa: E501


def _anyway(rows: Sequence[Row]) -> str:
    changes, losses = (
        format_count(sum(len(row.changes) for row in rows), "change"),
        sum(_losses(rows)),
    )
    lost = f", with {format_count(losses, 'object')} deleted or replaced" if losses else ""
    return f"The default branch would deploy {changes} anyway{lost}"
