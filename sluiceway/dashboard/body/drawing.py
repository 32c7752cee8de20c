"""Drawing one row of the issue, from a preview or from an open deployment record, in full and in its shorter forms."""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from sluiceway.dashboard.body.formatting import (
    AFTER_A_DEPLOY,
    BodySettings,
    code_span,
    cut,
    for_the_dashboard,
    link,
    prose,
)
from sluiceway.dashboard.body.markers import Marker, stamp
from sluiceway.dashboard.body.rows import (
    AIM,
    DEPLOYABLE,
    FAILED,
    PLAIN,
    SYNCED,
    UNTICKED,
    DashboardRow,
    Deployment,
    FailedDeploy,
    failure_keys,
    row_text,
    units,
)
from sluiceway.model.notes import CLUSTER_NOT_TIED, VALUES_NOT_COVERED, get_note_id
from sluiceway.model.order import code_unit_key
from sluiceway.model.reasons import Kind, Reason
from sluiceway.model.rows import Row
from sluiceway.model.text import format_count
from sluiceway.reports.markdown import (
    format_counts,
    format_destination,
    format_verb,
    list_objects,
    list_relabelled,
)
from sluiceway.reports.view import ObjectView, RowView

_MOST_AWAITED = 3
"""Stacks that a queued row names; of more it says how many."""
_REDACTED: dict[Kind, str] = {
    "tool-error": "The tool ended with an error",
    "timed-out": "The time limit ran out",
    "unreadable-output": "The tool's output can't be read",
    "output-too-large": "The tool printed too much",
    "unknown-step": "The tool printed a step that is not known",
    "tool-missing": "The tool is missing",
    "tool-too-old": "The tool is too old",
    "preparation-failed": "The preparation failed",
    "internal-error": "Sluiceway itself failed",
}
_IS_REDACTED = re.compile(
    rf"(?:{'|'.join(map(re.escape, _REDACTED.values()))})(?: \([a-z-]*(?:, )?(?:exit code -?\d+)?\))?\."
)


@dataclass(frozen=True, slots=True)
class OpenReason(Reason):
    """A reason that names nothing but stacks, so that a redacted dashboard says it too (decision 0103)."""


def draw(
    row: Row, settings: BodySettings, *, preview_url: str = "", failed: FailedDeploy | None = None
) -> DashboardRow:
    """Return the dashboard's row of a preview or of what a deploy made of one.

    ``preview_url`` is where the whole preview stands; ``failed`` the last deploy if that failed. A deploy that went
    through, or had nothing to do, gives a row that is in sync; one that failed a row without a hash, since what it
    showed no longer holds. A row has two shorter forms: a summary, and its first line alone (decision 0101).
    """
    drawing = _Drawing(
        RowView(_after_deploy(row)), settings, preview_url, _redacted(failed, settings)
    )
    texts = drawing.texts()
    return DashboardRow(
        drawing.marker(why=True), texts, False if drawing.has_box else None, least=drawing.least()
    )


def forms(row: Row, settings: BodySettings) -> tuple[str, ...]:
    """Return every text that a preview's row can have: in full, its summary, and then those of one line."""
    return _Drawing(RowView(row), settings, "", None).forms()


def deploying(
    stack: str,
    deployment: Deployment,
    settings: BodySettings,
    *,
    failed: FailedDeploy | None = None,
) -> DashboardRow:
    """Return the row of a stack that is being deployed, as its record says."""
    run = f", {settings.run(deployment.run)}" if deployment.run else ""
    return _open_record("deploying", stack, deployment, run, settings, failed)


def queued(
    stack: str,
    deployment: Deployment,
    settings: BodySettings,
    *,
    failed: FailedDeploy | None = None,
) -> DashboardRow:
    """Return the row of a stack that waits for others to be deployed, as its record says."""
    behind = deployment.behind
    awaited = (
        ", ".join(map(code_span, behind))
        if len(behind) <= _MOST_AWAITED
        else format_count(len(behind), "stack")
    )
    return _open_record(
        "queued", stack, deployment, f", waits for {awaited or 'its turn'}", settings, failed
    )


def failed_why(reason: Reason, settings: BodySettings) -> str:
    """Return why a deploy failed, for :class:`FailedDeploy`: without names on a redacted dashboard."""
    return cut(for_the_dashboard(_sentence(reason, settings), settings, again=AFTER_A_DEPLOY))


def _open_record(  # noqa: PLR0913, PLR0917 - those of its two callers
    state: str,
    stack: str,
    deployment: Deployment,
    more: str,
    settings: BodySettings,
    failed: FailedDeploy | None,
) -> DashboardRow:
    """Return a row whose shorter forms say no more than the state: whatever the record holds is asked from GitHub."""
    own = {"stack": stack, "state": state, "deployment": str(deployment.id)}
    facts = {"at": stamp(deployment.at), "by": deployment.by, "run": deployment.run}
    known = {key: value for key, value in facts.items() if value}
    marker = Marker("row", {**own, **known, **failure_keys(_redacted(failed, settings))})
    start = f"{PLAIN}**{code_span(stack)}**: {state}"
    whole = row_text(
        f"{start} since {settings.when(deployment.at)}, ticked by {code_span(deployment.by)}{more}",
        marker,
    )
    brief = row_text(start, Marker("row", {**own, **failure_keys(failed, why=False)}), short=True)
    least = row_text(start, Marker("row", own), short=True) if failed else ""
    return DashboardRow(marker, (whole,), brief=brief, least=least)


def _after_deploy(row: Row) -> Row:
    if row.outcome in {"deployed", "in-sync"}:
        about_approval = (VALUES_NOT_COVERED, CLUSTER_NOT_TIED)
        notes = tuple(note for note in row.notes if get_note_id(note) not in about_approval)
        return replace(
            row,
            state="in-sync",
            hash=None,
            changes=(),
            drift=None,
            reason=None,
            notes=notes,
            upkeep=False,
        )
    return replace(row, hash=None) if row.outcome == "failed" or row.reason else row


def _sentence(reason: Reason, settings: BodySettings) -> str:
    if not settings.redact or isinstance(reason, OpenReason):
        return reason.text
    exit_code = "" if reason.exit_code is None else f"exit code {reason.exit_code}"
    known = ", ".join(filter(None, (reason.detail, exit_code)))
    return f"{_REDACTED[reason.kind]}{f' ({known})' if known else ''}."


def _redacted(failed: FailedDeploy | None, settings: BodySettings) -> FailedDeploy | None:
    """Why a deploy failed is carried from row to row, and may have been written before ``redact`` was turned on."""
    if failed and settings.redact and not _IS_REDACTED.fullmatch(failed.why):
        return replace(failed, why="The log of the run says why.")
    return failed


class _Drawing:
    """The texts of one previewed stack. A method with ``whole`` gives the row in full, else its summary."""

    def __init__(
        self, view: RowView, settings: BodySettings, preview_url: str, failed: FailedDeploy | None
    ) -> None:
        self._view, self._settings, self._preview_url, self._failed = (
            view,
            settings,
            preview_url,
            failed,
        )
        self._row = row = view.row
        # Only a deploy's own wait makes up for one that failed: a preview does not see all that it waits for.
        self._unready = row.state in SYNCED and (
            row.running is False or (bool(row.running) and failed is not None)
        )
        self._upkeep = row.state == "in-sync" and (row.upkeep or self._unready)
        self._unlisted = row.state == "in-sync" and not (settings.in_sync_section or self._upkeep)
        self.has_box = (
            settings.boxes and row.hash is not None and (row.state in DEPLOYABLE or self._upkeep)
        )

    def marker(self, *, why: bool, failure: bool = True) -> Marker:
        """Return the row's facts, with the ``failure`` of the last deploy and ``why`` it failed, or without."""
        destroys, deletes = (
            len(self._view.destructive),
            sum(it.op == "delete" for it in self._row.changes),
        )
        found = {
            "hash": self._row.hash if self.has_box else None,
            "destroys": destroys if destroys != deletes else None,
            "deletes": deletes,
            "drift": len(self._view.drift),
            "upkeep": int(self._upkeep),
            "unseen": int(isinstance(self._row.reason, OpenReason)),
            "unready": int(self._unready),
            "repair": int(self.has_box and self._row.refreshed and not self._view.drift),
        }
        known = {key: str(value) for key, value in found.items() if value}
        failed = failure_keys(self._failed if failure else None, why=why)
        state = "skipped" if self._row.skipped else self._row.state
        return Marker("row", {"stack": self._row.stack, "state": state, **known, **failed})

    def texts(self) -> tuple[str, ...]:
        """Return the row in full, its summary and its first line alone, each only if it is shorter than the last."""
        marker, counts = self.marker(why=False), format_counts(self._view.counts)
        if self._unlisted and not self._failed:
            return (row_text("", marker),)
        destination = "" if self._settings.redact else format_destination(self._row, code_span)
        line = self._line(*counts, destination, self._link())
        texts = [row_text(line, self.marker(why=True), list(self._below(whole=True, notes=True)))]
        # A summary gives up its notes before its deletes.
        shorter = [
            row_text(line, marker, list(self._below(whole=False, notes=it)), short=True)
            for it in (True, False)
        ]
        for text in (
            *shorter,
            row_text(self._line(*counts, FAILED if self._failed else ""), marker, short=True),
        ):
            if units(text) < units(texts[-1]):
                texts.append(text)
        return tuple(texts)

    def forms(self) -> tuple[str, ...]:
        """Return the forms of :meth:`texts` and :meth:`least` without notes, also those that would save nothing."""
        marker, line = self.marker(why=False), self._line(*format_counts(self._view.counts))
        longer = (
            row_text(line, marker, list(self._below(whole=whole, notes=False)))
            for whole in (True, False)
        )
        return *longer, row_text(line, marker), self.least()

    def least(self) -> str:
        """Return the last resort of a full issue: the first line in fewer words, and without the last deploy."""
        if not (self._failed or self._view.drift):
            return ""
        counts = format_counts(self._view.counts)
        if self._view.drift:
            counts[-1] = f"{len(self._view.drift)} drifted"
        return row_text(
            "" if self._unlisted else self._line(*counts),
            self.marker(why=False, failure=False),
            short=True,
        )

    def _line(self, *facts: str) -> str:
        words = ", ".join(filter(None, facts))
        return f"{UNTICKED if self.has_box else PLAIN}**{code_span(self._row.stack)}**{words and f': {words}'}"

    def _link(self) -> str:
        if not self._preview_url or (self._row.state == "in-sync" and not self._upkeep):
            return ""
        return link(
            "log of the run" if self._row.state == "preview-failed" else "full preview",
            self._preview_url,
        )

    def _below(self, *, whole: bool, notes: bool) -> Iterator[str]:
        view, row = self._view, self._row
        yield from self._warnings(whole=whole)
        for label, reason in view.reasons:
            sentence = for_the_dashboard(_sentence(reason, self._settings), self._settings)
            yield f"- {label}: {prose(sentence if whole else cut(sentence))}"
        if self._failed:
            yield f"- **The last deploy failed**{self._failure(self._failed, whole=whole)}"
        if self._unready and self._upkeep and self.has_box:
            yield "- A tick waits until its workloads run. Stacks that depend on it wait for that."
        if row.hash is None and row.state in DEPLOYABLE and self._settings.boxes:
            checked = (
                row.state == "drift" and row.drift_checked and row.outcome in (None, "refused")
            )
            why = "no deploy repairs this" if checked else "there is no whole preview to approve"
            yield f"- No box: {why}. The next scan draws this row anew."
        yield from self._notes(listed=notes and not self._settings.redact)
        if others := len(row.changes) - len(view.destructive):
            title = format_count(others, "other change" if view.destructive else "change")
            yield from _fold(title, self._others() if whole else None)
        if view.drift:
            yield from _fold(view.drift_summary, self._objects(view.drift) if whole else None)

    def _warnings(self, *, whole: bool) -> list[str]:
        """Return all deletes and replaces, or how many there are if no issue could hold them: never some of them."""
        lines = list(self._objects(self._view.destructive, _warning, fields=whole))
        if whole or units("\n  ".join(lines)) <= AIM:
            return lines
        return [
            f"- **{format_count(len(self._view.destructive), 'object')} will be deleted or replaced**, not listed here."
        ]

    def _failure(self, failed: FailedDeploy, *, whole: bool) -> str:
        when, run = (
            f", {self._settings.when(failed.at)}",
            failed.run and f", {self._settings.run(failed.run)}",
        )
        if not whole:
            return f"{run or when}."
        return f"{when}{run}: {prose(failed.why)}" if failed.why else f"{when}{run}."

    def _notes(self, *, listed: bool) -> Iterator[str]:
        notes = self._row.notes
        if listed:
            yield from (
                f"- Note: {prose(for_the_dashboard(note, self._settings))}" for note in notes
            )
        elif notes:
            note_ids = set(map(get_note_id, notes))
            unsealed = " A tick does not cover values." if VALUES_NOT_COVERED in note_ids else ""
            untied = " A tick is tied to no cluster." if CLUSTER_NOT_TIED in note_ids else ""
            yield f"- {format_count(len(notes), 'note')}, not listed here.{unsealed}{untied}"

    def _others(self) -> Iterator[str]:
        view, redact = self._view, self._settings.redact
        yield from self._objects(view.others)
        yield from list_relabelled(view.relabelled, code_span, values=not redact)
        if redact and (unchecked := sum(it.change.unchecked for it in view.others)):
            yield f"- {unchecked} of them not checked yet"

    def _objects(
        self,
        objects: Sequence[ObjectView],
        verb: Callable[[ObjectView], str] = format_verb,
        *,
        fields: bool = True,
    ) -> Iterable[str]:
        """Return a line for each object; on a redacted dashboard one for each type, with how many there are."""
        if not self._settings.redact:
            return list_objects(objects, code_span, fields=fields, verb=verb)
        found = Counter((verb(it), it.change.type) for it in objects)
        ordered = sorted(found, key=lambda pair: (pair[0], code_unit_key(pair[1])))
        return [
            f"- {words} {found[words, kind]} of type {code_span(kind)}" for words, kind in ordered
        ]


def _warning(it: ObjectView) -> str:
    return f"**Will be {'deleted' if it.change.op == 'delete' else 'replaced'}:**"


def _fold(title: str, lines: Iterable[str] | None) -> list[str]:
    """Return a fold, or without ``lines`` its title alone. The blank lines make GitHub read Markdown inside it."""
    if lines is None:
        return ["", f"{title}, not listed here."]
    return ["", f"<details><summary>{title}</summary>", "", *lines, "", "</details>"]
