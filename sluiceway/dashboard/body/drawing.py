"""Drawing: from what a preview found, or a deployment record, to a row of the body."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from sluiceway.dashboard.body import details
from sluiceway.dashboard.body.markers import Marker
from sluiceway.dashboard.body.names import cut, link, named, said
from sluiceway.dashboard.body.rows import (
    DEPLOYABLE,
    FAILED,
    PLAIN,
    UNTICKED,
    DashboardRow,
    Deployment,
    FailedDeploy,
    failure_keys,
    row_text,
    units,
)
from sluiceway.dashboard.body.settings import Settings, stamp
from sluiceway.model.changes import Change
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from sluiceway.model.sealing import NOT_COVERED
from sluiceway.model.text import number
from sluiceway.reports.field_lines import changes_of
from sluiceway.reports.view import LOUD, counted

LEVELS = range(7)
"""How far a row is shortened: 0 whole; 1 without paths of changes; 2 without the other changes; 3 without drift;
4 with reasons cut, and without notes and why the last deploy failed; 5 without warnings; 6 its line alone."""
_NO_PATHS, _NO_OTHERS, _NO_DRIFT, _NO_NOTES, _NO_WARNINGS, _LINE_ONLY = LEVELS[1:]
_LEAST = LEVELS.stop
"""Behind them, where there would be no body: the line in fewer words, and without the last deploy."""
_NAMED_AT_MOST = 3
"""Stacks that a queued row names; of more it says how many."""


def draw(row: Row, settings: Settings, *, preview_url: str = "", failed: FailedDeploy | None = None) -> DashboardRow:
    """Return the dashboard's row of a preview or of what a deploy made of one.

    ``preview_url`` is where the whole preview stands; ``failed`` the last deploy if that failed. A deploy that went
    through, or had nothing to do, gives a row that is in sync; one that failed a row without a hash, since what it
    showed no longer holds.
    """
    drawn = _Drawn(_after(row), settings, preview_url, _shown(failed, settings))
    texts = tuple(_ever_shorter(drawn))
    least = replace(drawn, failed=None).text(_LEAST, short=True) if failed or drawn.row.drift else ""
    return DashboardRow(drawn.marker(), texts, False if drawn.has_box else None, least=least)


def _shown(failed: FailedDeploy | None, settings: Settings) -> FailedDeploy | None:
    return replace(failed, why=details.nameless(failed.why)) if failed and settings.redact else failed


def _ever_shorter(drawn: "_Drawn") -> Iterator[str]:
    shortest = drawn.text(0)
    yield shortest
    for level in LEVELS[1:]:
        if units(text := drawn.text(level)) < units(shortest):
            yield text
            shortest = text


def failed_why(reason: Reason, settings: Settings) -> str:
    """Return why a deploy failed, for :class:`FailedDeploy`: without names where they are to stay out."""
    return cut(details.why(reason, redact=settings.redact))


def deploying(
    stack: str, deployment: Deployment, settings: Settings, *, failed: FailedDeploy | None = None
) -> DashboardRow:
    """Return the row of a stack that is being deployed, as its record says."""
    words = f"deploying since {settings.when(deployment.at)}, ticked by {named(deployment.by)}"
    words += f", {settings.run(deployment.run)}" if deployment.run else ""
    return _working("deploying", stack, words, deployment, _shown(failed, settings))


def queued(
    stack: str, deployment: Deployment, settings: Settings, *, failed: FailedDeploy | None = None
) -> DashboardRow:
    """Return the row of a stack that waits for others to be deployed, as its record says."""
    few = len(deployment.behind) <= _NAMED_AT_MOST
    names = ", ".join(named(other) for other in deployment.behind) or "its turn"
    awaited = names if few else number(len(deployment.behind), "stack")
    words = f"queued since {settings.when(deployment.at)}, ticked by {named(deployment.by)}, waits for {awaited}"
    return _working("queued", stack, words, deployment, _shown(failed, settings))


def _working(state: str, stack: str, words: str, deployment: Deployment, failed: FailedDeploy | None) -> DashboardRow:
    """Return a row whose shorter forms say no more than the state: whatever the record holds is asked from GitHub."""
    own = {"stack": stack, "state": state, "deployment": str(deployment.id)}
    facts = {"at": stamp(deployment.at), "by": deployment.by, "run": deployment.run}
    known = {key: value for key, value in facts.items() if value}
    marker = Marker("row", {**own, **known, **failure_keys(failed)})
    start = f"{PLAIN}**{named(stack)}**: "
    short = row_text(f"{start}{state}", Marker("row", {**own, **failure_keys(failed, why=False)}), short=True)
    least = row_text(f"{start}{state}", Marker("row", own), short=True) if failed else ""
    return DashboardRow(marker, (row_text(f"{start}{words}", marker),), brief=short, least=least)


def _after(row: Row) -> Row:
    if row.outcome in {"deployed", "in-sync"}:
        notes = tuple(note for note in row.notes if not note.startswith(NOT_COVERED))
        return replace(row, state="in-sync", hash=None, changes=(), drift=None, reason=None, notes=notes, upkeep=False)
    return replace(row, hash=None) if row.outcome == "failed" or row.reason else row


@dataclass(frozen=True)
class _Drawn:
    row: Row
    settings: Settings
    preview_url: str
    failed: FailedDeploy | None

    def marker(self, level: int = 0) -> Marker:
        """Return the row's facts, without why the last deploy failed where there is no room for that."""
        destroys = sum(change.op in LOUD for change in self.row.changes)
        deletes = sum(change.op == "delete" for change in self.row.changes)
        found = {
            "hash": self.row.hash if self.has_box else None,
            "destroys": destroys if destroys != deletes else None,
            "deletes": deletes,
            "drift": len(self.row.drift or ()),
            "upkeep": int(self._upkeep),
        }
        known = {key: str(value) for key, value in found.items() if value}
        failure = failure_keys(self.failed, why=level < _NO_NOTES)
        return Marker("row", {"stack": self.row.stack, "state": self.row.state, **known, **failure})

    @property
    def has_box(self) -> bool:
        return self.settings.boxes and self.row.hash is not None and (self.row.state in DEPLOYABLE or self._upkeep)

    @property
    def _upkeep(self) -> bool:
        return self.row.state == "in-sync" and self.row.upkeep

    def text(self, level: int, *, short: bool = False) -> str:
        marker = self.marker(level)
        if self.row.state == "in-sync" and not (self.settings.in_sync_section or self.failed or self._upkeep):
            return row_text("", marker, short=short)
        line, body = parts = self._parts(level) if level else self._whole
        return row_text(line, marker, body, short=short or parts != self._whole)

    @cached_property
    def _whole(self) -> tuple[str, list[str]]:
        return self._parts(0)

    def _parts(self, level: int) -> tuple[str, list[str]]:
        return self._line(level), [] if level >= _LINE_ONLY else [*self._bullets(level), *self._folds(level)]

    def _line(self, level: int) -> str:
        facts = [f"**{words}**" if op in LOUD else words for op, words in counted(self.row.changes)]
        if drift := len(self.row.drift or ()):
            whole = f"{number(drift, 'object')} changed outside the code"
            facts.append(whole if level < _LEAST else f"{drift} drifted")
        if self.preview_url and (self.row.state != "in-sync" or self._upkeep) and level < _LINE_ONLY:
            words = "log of the run" if self.row.state == "preview-failed" else "full preview"
            facts.append(link(words, self.preview_url))
        if self.failed and level >= _LINE_ONLY:
            facts.append(FAILED)
        start = UNTICKED if self.has_box else PLAIN
        return f"{start}**{named(self.row.stack)}**{': ' if facts else ''}{', '.join(facts)}"

    def _bullets(self, level: int) -> Iterator[str]:
        yield from self._warnings(level)
        yield from self._reasons(level)
        yield from details.notes(self.row.notes, listed=not self.settings.redact and level < _NO_NOTES)

    def _warnings(self, level: int) -> Iterator[str]:
        if level >= _NO_WARNINGS:
            return details.unlisted_warnings(self.row.changes)
        if self.settings.redact:
            return details.redacted_warnings(self.row.changes)
        return details.warnings(changes_of(self.row), paths=level < _NO_PATHS)

    def _reasons(self, level: int) -> Iterator[str]:
        if self.row.reason:
            yield f"- Why: {self._why(self.row.reason, level)}"
        if self.row.drift_reason:
            yield f"- Drift was not checked: {self._why(self.row.drift_reason, level)}"
        if self.failed:
            yield f"- **The last deploy failed**{self._failure(self.failed, level)}"
        if self.row.hash is None and self.row.state in DEPLOYABLE and self.settings.boxes:
            whole = self.row.state == "drift" and self.row.drift_checked and self.row.outcome in (None, "refused")
            why = "no deploy repairs this" if whole else "there is no whole preview to approve"
            yield f"- No box: {why}. The next scan draws this row anew."

    def _failure(self, failed: FailedDeploy, level: int) -> str:
        run = f", {self.settings.run(failed.run)}" if failed.run else ""
        if level >= _NO_NOTES:
            return f"{run or f', {self.settings.when(failed.at)}'}."
        why = f": {said(failed.why)}" if failed.why else "."
        return f", {self.settings.when(failed.at)}{run}{why}"

    def _why(self, reason: Reason, level: int) -> str:
        sentence = details.why(reason, redact=self.settings.redact)
        return said(sentence if level < _NO_NOTES else cut(sentence))

    def _folds(self, level: int) -> Iterator[str]:
        others, drift = details.quiet(changes_of(self.row)), self.row.drift or ()
        if others:
            noun = "change" if len(others) == len(self.row.changes) else "other change"
            yield from self._fold(number(len(others), noun), self._others(others, level))
        if drift:
            yield from self._fold(f"{number(len(drift), 'object')} changed outside the code", self._drift(drift, level))

    def _fold(self, summary: str, lines: Iterator[str] | None) -> list[str]:
        return ["", f"{summary}, not listed here."] if lines is None else details.fold(summary, lines)

    def _others(self, others: Sequence[Change], level: int) -> Iterator[str] | None:
        if level >= _NO_OTHERS:
            return None
        if self.settings.redact:
            return details.redacted_lines(others)
        return details.other_lines(others, paths=level < _NO_PATHS)

    def _drift(self, drift: Sequence[Change], level: int) -> Iterator[str] | None:
        if level >= _NO_DRIFT:
            return None
        return details.redacted_drift(drift) if self.settings.redact else details.drift_lines(drift)
