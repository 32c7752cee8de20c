"""``dashboard.notify``: comments on new drift and new failures, since an edit notifies nobody.

So that nothing is announced twice, the body stores a short key for each drifted field and each
failure until that is fixed. Rows can't store those keys, because a row that is deploying, or whose
preview failed, says nothing about drift.
"""

import zlib
from collections.abc import Iterator
from dataclasses import replace

from sluiceway.dashboard.body import Board, PublicReason, describe_failure
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.issue.comments import comment_on_stacks
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.changes import Change
from sluiceway.model.rows import Row
from sluiceway.model.text import format_count

_HEADING = "New drift or failures"
_CHECKSUM_LENGTH = 6
_MAX_COUNT_DIGITS = 9
_MAX_DRIFT_KEYS = 300
"""For all stacks together. The drift of a stack that exceeds its share is only counted."""

# A key is the checksum of a stack's id, followed by one of these letters.
_PREVIEW_FAILED = "p"
_DEPLOY_FAILED = "d"
_DRIFTED_FIELD = "f"
"""Followed by the checksum of the field."""
_DRIFT_COUNT = "n"
"""Followed by the number of fields."""


class Notifier:
    """Collects what is new while the body is changed, and announces it after the write."""

    def __init__(self, step: Step) -> None:
        self._step = step
        # This is kept between the tries of a write, since a later board already has the keys.
        self._news: dict[str, dict[str, str]] = {}

    def observe(self, board: Board, row: Row, deploy_failure: str = "") -> Board:
        """Update the keys of a stack from ``row``, which ``board`` already shows."""
        if not self._step.config.dashboard.notify:
            return board

        prefix = _checksum(row.stack)
        old_keys = {key for key in board.notified if key.startswith(prefix)}
        known = {key.removeprefix(prefix) for key in old_keys}
        current = (
            self._observe_preview(row, known)
            | self._observe_drift(row, known)
            | self._observe_deploy(board, row, known, deploy_failure)
        )
        new_keys = {prefix + key for key in current}
        return replace(board, notified=(board.notified - old_keys) | new_keys)

    def drop_unused_keys(self, board: Board) -> Board:
        """Drop the keys of stacks without a row, or all keys if ``notify`` is off."""
        stacks = board.rows if self._step.config.dashboard.notify else ()
        prefixes = set(map(_checksum, stacks))
        keys = frozenset(key for key in board.notified if key[:_CHECKSUM_LENGTH] in prefixes)
        return replace(board, notified=keys)

    def send(self, issue_number: int) -> None:
        """Write one comment, if anything is new."""
        notes = {stack: " ".join(news.values()) for stack, news in self._news.items()}
        if not notes:
            return
        try:
            comment_on_stacks(self._step, issue_number, _HEADING, notes)
        except DashboardError as error:
            self._step.report_error(f"{error} No comment announces the new drift or failures.")

    # Each of these adds what is new, and returns the keys of its kind that the stack has now.

    def _observe_preview(self, row: Row, known: set[str]) -> set[str]:
        # Such a row replaces a preview that no run could make, so it changes nothing.
        if isinstance(row.reason, PublicReason):
            return known & {_PREVIEW_FAILED}
        reason = row.reason or row.drift_reason
        if reason is None or row.excused:
            return set()

        if _PREVIEW_FAILED not in known:
            step_name = "preview" if row.reason else "drift check"
            sentence = describe_failure(reason, self._step.settings)
            self._add_news(row, _PREVIEW_FAILED, f"The {step_name} fails. {sentence}")
        return {_PREVIEW_FAILED}

    def _observe_drift(self, row: Row, known: set[str]) -> set[str]:
        known = {key for key in known if key.startswith((_DRIFTED_FIELD, _DRIFT_COUNT))}
        if not row.drift_checked:
            return known
        if not row.drift or row.outcome in ("deployed", "in-sync"):
            return set()

        fields = {key for change in row.drift for key in _list_field_keys(change)}
        known_count = _find_drift_count(known)
        is_new = bool(fields - known) if known_count is None else len(fields) > known_count
        if is_new:
            objects = format_count(len(row.drift), "object")
            self._add_news(row, _DRIFTED_FIELD, f"{objects} changed outside the code.")

        share = max(1, _MAX_DRIFT_KEYS // len(self._step.stacks))
        return fields if len(fields) <= share else {f"{_DRIFT_COUNT}{len(fields)}"}

    def _observe_deploy(self, board: Board, row: Row, known: set[str], failure: str) -> set[str]:
        if failure:
            if _DEPLOY_FAILED not in known:
                self._add_news(row, _DEPLOY_FAILED, f"The deploy failed. {failure}")
            return {_DEPLOY_FAILED}

        drawn_row = board.rows.get(row.stack)
        return known & {_DEPLOY_FAILED} if drawn_row and drawn_row.failed else set()

    def _add_news(self, row: Row, kind: str, sentence: str) -> None:
        self._news.setdefault(row.stack, {})[kind] = sentence


def _list_field_keys(change: Change) -> Iterator[str]:
    for field in change.changed_keys or (change.op,):
        yield _DRIFTED_FIELD + _checksum(f"{change.address} {field}")


def _find_drift_count(keys: set[str]) -> int | None:
    for key in keys:
        digits = key.removeprefix(_DRIFT_COUNT)
        # Anybody with write access can edit the keys.
        if digits.isdecimal() and len(digits) <= _MAX_COUNT_DIGITS:
            return int(digits)
    return None


def _checksum(text: str) -> str:
    return f"{zlib.crc32(text.encode('utf-8', 'surrogatepass')):08x}"[:_CHECKSUM_LENGTH]
