"""Draws one row of the issue, from a preview or from an open deployment record.

A row is drawn in several forms, so that ``building`` can pick those that fit: in full, as a summary
that names only deletes and replaces, and as a single line.

``comparing`` checks a ticked row against these forms. So if the wording of counts, objects, fields
or folds changes, ticks on rows that an earlier version drew are refused.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from sluiceway.dashboard.body.formatting import (
    BodySettings,
    code_span,
    format_link,
    format_message,
    translate_commands,
    truncate,
)
from sluiceway.dashboard.body.markers import Marker, format_timestamp
from sluiceway.dashboard.body.redaction import PublicReason, redact_failure, redact_reason
from sluiceway.dashboard.body.rows import (
    BULLET,
    DEPLOYABLE_STATES,
    FAILED_LABEL,
    SYNCED_STATES,
    TARGET_BODY_SIZE,
    UNTICKED,
    VERSION_KEY,
    DashboardRow,
    Deployment,
    FailedDeploy,
    format_row,
    get_failure_keys,
    utf16_length,
)
from sluiceway.dashboard.body.rule_lines import list_rule_lines
from sluiceway.model.effects import Effect
from sluiceway.model.notes import (
    BLOCKED,
    CLUSTER_NOT_TIED,
    NEEDS_APPROVAL,
    VALUES_NOT_COVERED,
    get_note_id,
)
from sluiceway.model.order import code_unit_key
from sluiceway.model.rows import Row
from sluiceway.model.text import format_count
from sluiceway.model.value_lines import without_values
from sluiceway.reports.markdown import (
    format_counts,
    format_destination,
    format_effect_label,
    format_omitted_effects,
    format_verb,
    list_effects,
    list_groups,
    list_objects,
    list_relabelled,
)
from sluiceway.reports.view import ObjectView, RowView, count_destroyed

_MAX_NAMED_DEPENDENCIES = 3
"""A queued row that waits for more stacks only counts them."""
_NOTE_GISTS = {
    VALUES_NOT_COVERED: "A tick does not cover values.",
    CLUSTER_NOT_TIED: "A tick is tied to no cluster.",
    NEEDS_APPROVAL: "It is not deployed by rule.",
}
"""These notes say what a tick guarantees or why one is needed, so their gist always stays."""


class RowForms(NamedTuple):
    """Every text that the row of a preview can have, without its notes and links."""

    full: str
    summary: str
    one_line: str
    minimal: str


def draw_row(  # noqa: PLR0913 - what the row shows beside its preview, passed by keyword
    row: Row,
    settings: BodySettings,
    *,
    preview_url: str = "",
    changes_url: str = "",
    failed: FailedDeploy | None = None,
    rule_run: str = "",
) -> DashboardRow:
    """Draw the result of a preview or a deploy.

    ``preview_url`` is the page with the full preview, and ``changes_url`` the one with the code that
    changed since the last deploy. ``failed`` is that deploy, if it failed. ``rule_run`` is the id
    of the run that may deploy the stack by rule.
    """
    drawer = _RowDrawer(
        _apply_outcome(row),
        settings,
        preview_url=preview_url,
        changes_url=changes_url,
        failed=redact_failure(failed, settings),
        rule_run=rule_run,
    )
    return drawer.draw()


def draw_all_forms(row: Row, settings: BodySettings, *, legacy: bool = False) -> RowForms:
    """With ``legacy``, draw the lines of objects and fields as earlier versions did."""
    return _RowDrawer(row, settings, legacy=legacy).draw_all_forms()


def draw_deploying_row(
    stack: str,
    deployment: Deployment,
    settings: BodySettings,
    *,
    failed: FailedDeploy | None = None,
) -> DashboardRow:
    suffix = f", {settings.link_to_run(deployment.run)}" if deployment.run else ""
    return _draw_working_row(
        stack, deployment, settings, state="deploying", suffix=suffix, failed=failed
    )


def draw_queued_row(
    stack: str,
    deployment: Deployment,
    settings: BodySettings,
    *,
    failed: FailedDeploy | None = None,
) -> DashboardRow:
    if len(deployment.behind) > _MAX_NAMED_DEPENDENCIES:
        awaited = format_count(len(deployment.behind), "stack")
    else:
        awaited = ", ".join(map(code_span, deployment.behind)) or "its turn"
    return _draw_working_row(
        stack, deployment, settings, state="queued", suffix=f", waits for {awaited}", failed=failed
    )


def _draw_working_row(  # noqa: PLR0913 - the arguments of its two callers, and how they differ
    stack: str,
    deployment: Deployment,
    settings: BodySettings,
    *,
    state: str,
    suffix: str,
    failed: FailedDeploy | None,
) -> DashboardRow:
    """Draw the row of an open record. Its shorter forms omit what the record itself stores."""
    required_keys = {"stack": stack, "state": state, "deployment": str(deployment.id)}
    keys = {**required_keys, "at": format_timestamp(deployment.at)}
    if deployment.ticker:
        keys["by"] = deployment.ticker
    if deployment.run:
        keys["run"] = deployment.run
    marker = Marker("row", keys | get_failure_keys(redact_failure(failed, settings)))

    short_headline = f"{BULLET}**{code_span(stack)}**: {state}"
    since = settings.format_time(deployment.at)
    approval = "by rule" if deployment.by_rule else f"ticked by {code_span(deployment.ticker)}"
    headline = f"{short_headline} since {since}, {approval}{suffix}"

    brief_marker = Marker("row", required_keys | get_failure_keys(failed, with_reason=False))
    minimal_marker = Marker("row", required_keys)
    return DashboardRow(
        marker,
        texts=(format_row(headline, marker),),
        brief_text=format_row(short_headline, brief_marker, short=True),
        minimal_text=format_row(short_headline, minimal_marker, short=True) if failed else "",
    )


def _apply_outcome(row: Row) -> Row:
    """Return the state in which a deploy left its stack. A failure leaves nothing to approve."""
    if row.outcome in {"deployed", "in-sync"}:
        about_approval = (VALUES_NOT_COVERED, CLUSTER_NOT_TIED, NEEDS_APPROVAL)
        notes = tuple(note for note in row.notes if get_note_id(note) not in about_approval)
        return replace(
            row,
            state="in-sync",
            hash=None,
            changes=(),
            drift=None,
            effects=(),
            reason=None,
            notes=notes,
            upkeep=False,
        )
    if row.outcome == "failed" or row.reason:
        return replace(row, hash=None)
    return row


class _RowDrawer:
    """Draws the forms of one previewed stack. With ``full`` false, a method draws the summary."""

    def __init__(  # noqa: PLR0913 - the arguments of draw_row
        self,
        row: Row,
        settings: BodySettings,
        *,
        preview_url: str = "",
        changes_url: str = "",
        failed: FailedDeploy | None = None,
        legacy: bool = False,
        rule_run: str = "",
    ) -> None:
        self._row = without_values(row)
        # A redacted row counts objects by type, so it needs no groups.
        self._view = RowView(self._row, legacy=legacy or settings.redact)
        self._settings = settings
        self._preview_url = preview_url
        self._changes_url = changes_url
        self._failed = failed
        self._rule_run = rule_run

        # After a failed deploy, only another deploy can confirm that the workloads run, because a
        # preview does not see everything that a deploy waits for.
        may_not_run = row.running is False or (row.running is True and failed is not None)
        self._unready = row.state in SYNCED_STATES and may_not_run
        self._upkeep = row.state == "in-sync" and (row.upkeep or self._unready)
        self._is_idle = row.state == "in-sync" and not self._upkeep
        self._is_unlisted = self._is_idle and not settings.in_sync_section

        has_work = row.state in DEPLOYABLE_STATES or self._upkeep
        self._has_box = settings.has_boxes and row.hash is not None and has_work

    def draw(self) -> DashboardRow:
        return DashboardRow(
            self._make_marker(full=True),
            texts=self._draw_texts(),
            ticked=False if self._has_box else None,
            minimal_text=self._draw_minimal_text(),
        )

    def draw_all_forms(self) -> RowForms:
        marker = self._make_marker()
        headline = self._draw_headline(*self._format_counts())
        return RowForms(
            full=format_row(headline, marker, self._draw_details(full=True, list_notes=False)),
            summary=format_row(headline, marker, self._draw_details(full=False, list_notes=False)),
            one_line=format_row(headline, marker),
            minimal=self._draw_minimal_text(),
        )

    def _draw_texts(self) -> tuple[str, ...]:
        """Return the full row, followed by each form that is shorter than the one before it."""
        marker = self._make_marker()
        if self._is_unlisted and not self._failed:
            return (format_row("", marker),)

        counts = self._format_counts()
        destination = "" if self._settings.redact else format_destination(self._row, code_span)
        parts = (*counts, destination, self._link_to_preview())
        headline = self._draw_headline(*parts, self._link_to_changes())
        details = self._draw_details(full=True, list_notes=True)
        texts = [format_row(headline, self._make_marker(full=True), details)]

        # A summary loses its notes and the link to the code before it loses its deletes.
        summary = self._draw_details(full=False, list_notes=True)
        summary_without_notes = self._draw_details(full=False, list_notes=False)
        short_headline = self._draw_headline(*counts, FAILED_LABEL if self._failed else "")
        for text in (
            format_row(headline, marker, summary, short=True),
            format_row(self._draw_headline(*parts), marker, summary_without_notes, short=True),
            format_row(short_headline, marker, short=True),
        ):
            if utf16_length(text) < utf16_length(texts[-1]):
                texts.append(text)
        return tuple(texts)

    def _draw_minimal_text(self) -> str:
        """Return one line without the failed deploy and with a shorter count of drift, or ""."""
        if not (self._failed or self._view.drift):
            return ""
        counts = self._format_counts()
        if self._view.drift:
            counts[counts.index(self._view.drift_summary)] = f"{len(self._view.drift)} drifted"
        headline = "" if self._is_unlisted else self._draw_headline(*counts)
        return format_row(headline, Marker("row", self._get_stack_keys()), short=True)

    def _format_counts(self) -> list[str]:
        """Count all effects too, since a row may be cut down to its headline."""
        counts = format_counts(self._view.counts)
        if uncounted := sum(not effect.is_work for effect in self._view.other_effects):
            counts.append(format_count(uncounted, "effect"))
        return counts

    def _make_marker(self, *, full: bool = False) -> Marker:
        keys = self._get_stack_keys() | get_failure_keys(self._failed, with_reason=full)
        if full and self._has_box:
            keys[VERSION_KEY] = "2"
        return Marker("row", keys)

    def _get_stack_keys(self) -> dict[str, str]:
        """Return the keys that describe the stack. Those that are 0 or empty are omitted."""
        row, view = self._row, self._view
        destroys = count_destroyed(row)
        deletes = sum(change.op == "delete" for change in row.changes)
        optional = {
            "hash": row.hash if self._has_box else None,
            "destroys": destroys if destroys != deletes else None,
            "deletes": deletes,
            "drift": len(view.drift),
            "upkeep": int(self._upkeep),
            "unseen": int(isinstance(row.reason, PublicReason)),
            "unready": int(self._unready),
            "repair": int(self._has_box and row.refreshed and not view.drift),
            "blocked": row.blocked_by,
            "rule": self._rule_run,
            "destroyed": int(row.state == "in-sync" and row.stack in self._settings.destroy_ids),
        }
        keys = {"stack": row.stack, "state": "skipped" if row.skipped else row.state}
        return keys | {key: str(value) for key, value in optional.items() if value}

    def _draw_headline(self, *parts: str) -> str:
        bullet = UNTICKED if self._has_box else BULLET
        title = f"{bullet}**{code_span(self._row.stack)}**"
        description = ", ".join(part for part in parts if part)
        return f"{title}: {description}" if description else title

    def _link_to_preview(self) -> str:
        if not self._preview_url or self._is_idle:
            return ""
        label = "log of the run" if self._row.state == "preview-failed" else "full preview"
        return format_link(label, self._preview_url)

    def _link_to_changes(self) -> str:
        if not self._changes_url or self._row.state != "pending":
            return ""
        return format_link("code since the last deploy", self._changes_url)

    def _draw_details(self, *, full: bool, list_notes: bool) -> list[str]:
        """Return the lines below the headline."""
        view = self._view
        is_brief = self._settings.redact or not list_notes
        lines = [
            *self._list_destructive_changes(full=full),
            *self._list_effects(view.other_effects if full else ()),
            *format_omitted_effects(0 if full else len(view.other_effects)),
            *self._list_failures(full=full),
            *self._explain_box(),
            *list_rule_lines(self._row, self._settings, rule_run=self._rule_run, brief=is_brief),
            *self._list_notes(only_count=is_brief),
        ]

        other_count = len(self._row.changes) - len(view.destructive)
        if other_count:
            title = format_count(other_count, "other change" if view.destructive else "change")
            lines += _format_fold(title, self._list_other_changes() if full else None)
        if view.drift:
            drifted = self._list_objects(view.drift) if full else None
            lines += _format_fold(view.drift_summary, drifted)
        return lines

    def _list_destructive_changes(self, *, full: bool) -> list[str]:
        """List all deletes and replaces, or only count them. A partial list would read as all."""
        destructive = self._view.destructive
        lines = list(self._list_objects(destructive, _format_destructive_verb, fields=full))
        lines += self._list_effects(self._view.destructive_effects)
        if full or utf16_length("\n  ".join(lines)) <= TARGET_BODY_SIZE:
            return lines
        objects = format_count(count_destroyed(self._row), "object")
        return [f"- **{objects} will be deleted or replaced**, not listed here."]

    def _list_effects(self, effects: Sequence[Effect]) -> Iterable[str]:
        """Return a line for each effect. A redacted dashboard only counts them by kind."""
        if not self._settings.redact:
            return list_effects(effects, code_span)
        counts = Counter((format_effect_label(effect), effect.kind) for effect in effects)
        return [f"- {label} {count} of type `{kind}`" for (label, kind), count in counts.items()]

    def _list_failures(self, *, full: bool) -> Iterator[str]:
        for label, reason in self._view.reasons:
            sentence = translate_commands(redact_reason(reason, self._settings), self._settings)
            yield f"- {label}: {format_message(sentence if full else truncate(sentence))}"
        if self._failed:
            yield self._format_failed_deploy(self._failed, full=full)

    def _format_failed_deploy(self, failed: FailedDeploy, *, full: bool) -> str:
        label = "- **The last deploy failed**"
        time = f", {self._settings.format_time(failed.at)}"
        run = f", {self._settings.link_to_run(failed.run)}" if failed.run else ""
        if not full:
            return f"{label}{run or time}."
        if not failed.reason:
            return f"{label}{time}{run}."
        return f"{label}{time}{run}: {format_message(failed.reason)}"

    def _explain_box(self) -> Iterator[str]:
        """Explain a box on a row without changes, or why a row with changes has no box."""
        row = self._row
        if self._unready and self._upkeep and self._has_box:
            yield "- A tick waits until its workloads run. Stacks that depend on it wait for that."

        lacks_hash = row.hash is None and row.state in DEPLOYABLE_STATES and not row.blocked_by
        if lacks_hash and self._settings.has_boxes:
            if row.state == "drift" and row.drift_checked and row.outcome in (None, "refused"):
                cause = "no deploy repairs this"
            else:
                cause = "there is no full preview to approve"
            yield f"- No box: {cause}. The next scan redraws this row."

    def _list_notes(self, *, only_count: bool) -> list[str]:
        notes = self._view.notes
        if self._row.blocked_by:
            notes = [note for note in notes if get_note_id(note) != BLOCKED]
        if not notes:
            return []
        if only_count:
            return [_summarise_notes(notes)]
        sentences = [translate_commands(note, self._settings) for note in notes]
        return [f"- Note: {format_message(sentence)}" for sentence in sentences]

    def _list_other_changes(self) -> Iterator[str]:
        view, redact = self._view, self._settings.redact
        yield from self._list_objects(view.others)
        yield from list_groups(view.groups, code_span)
        yield from list_relabelled(view.relabelled, code_span, values=not redact)

        unchecked = sum(obj.change.unchecked for obj in view.others)
        if redact and unchecked:
            yield f"- {unchecked} of them not checked yet"

    def _list_objects(
        self,
        objects: Sequence[ObjectView],
        get_verb: Callable[[ObjectView], str] = format_verb,
        *,
        fields: bool = True,
    ) -> Iterable[str]:
        """Return a line for each object. A redacted dashboard only counts them by type."""
        if not self._settings.redact:
            return list_objects(objects, code_span, fields=fields, verb=get_verb)

        counts = Counter((get_verb(obj), obj.change.type) for obj in objects)
        groups = sorted(counts, key=lambda group: (group[0], code_unit_key(group[1])))
        return [f"- {verb} {counts[verb, kind]} of type {code_span(kind)}" for verb, kind in groups]


def _format_destructive_verb(obj: ObjectView) -> str:
    return "**Will be deleted:**" if obj.change.op == "delete" else "**Will be replaced:**"


def _format_fold(title: str, lines: Iterable[str] | None) -> list[str]:
    """Return a ``<details>`` block, or only its title if ``lines`` is None."""
    if lines is None:
        return ["", f"{title}, not listed here."]
    # GitHub only renders Markdown inside the block if blank lines surround it.
    return ["", f"<details><summary>{title}</summary>", "", *lines, "", "</details>"]


def _summarise_notes(notes: Sequence[str]) -> str:
    """Return the one line that replaces a row's notes."""
    note_ids = set(map(get_note_id, notes))
    gists = [gist for note_id, gist in _NOTE_GISTS.items() if note_id in note_ids]
    return " ".join([f"- {format_count(len(notes), 'note')}, not listed here.", *gists])
