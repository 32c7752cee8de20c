"""Masks known secrets in a row before it is reported.

A secret can reach a row in two ways. A value that ``dashboard.showValues`` allows can contain one.
And a field path such as ``env[TOKEN].value`` names a list item by the value of one of its fields,
which can be a secret too.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace

from sluiceway.model.changes import Change, Edit, ShownValue
from sluiceway.model.effects import Effect
from sluiceway.model.notes import edit_note
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from sluiceway.model.show_values import mask_pair, mask_value

BRACKETED_SEGMENT = r'\[(?>"(?>\\"|[^"])*+"?|[^\]])*+\]?'
"""A regular expression for an index, an item's name or a quoted key in a written path."""


def mask_row(
    row: Row, contains_secret: Callable[[str], bool], mask_secrets: Callable[[str], str] = str
) -> Row:
    """Replace secrets in shown values with ``***``, and secret item names with ``[***]``."""
    masker = _RowMasker(contains_secret, mask_secrets)
    changes = tuple(map(masker.mask_change, row.changes))
    drift = None if row.drift is None else tuple(map(masker.mask_change, row.drift))
    notes = tuple(masker.mask_note(note, row) for note in row.notes)
    return replace(
        row,
        changes=changes,
        drift=drift,
        effects=tuple(map(masker.mask_effect, row.effects)),
        notes=notes,
        reason=masker.mask_reason(row.reason),
        drift_reason=masker.mask_reason(row.drift_reason),
    )


@dataclass(frozen=True, slots=True)
class _RowMasker:
    contains_secret: Callable[[str], bool]
    mask_secrets: Callable[[str], str]

    def mask_reason(self, reason: Reason | None) -> Reason | None:
        if reason is None:
            return None
        return replace(reason, what=self.mask_item_names(reason.what))

    def mask_change(self, change: Change) -> Change:
        address = change.address
        holders = tuple(
            replace(holder, edits=self._mask_edits(holder.edits, address))
            for holder in change.holders
        )
        return replace(
            change,
            values=self._mask_values(change.values, address),
            edits=self._mask_edits(change.edits, address),
            holders=holders,
            # The values are already redacted. The field has to match the masked paths of the edits.
            value_lines=tuple(
                replace(line, field=self.mask_item_names(line.field, address))
                for line in change.value_lines
            ),
        )

    def mask_effect(self, effect: Effect) -> Effect:
        paths = tuple(self.mask_item_names(path, effect.address) for path in effect.paths)
        return replace(effect, paths=paths)

    def mask_note(self, note: str, row: Row) -> str:
        # Most notes have nothing to mask, and a row can have thousands of addresses to search.
        segments = re.findall(BRACKETED_SEGMENT, note)
        if not any(self.contains_secret(segment[1:-1]) for segment in segments):
            return note

        changes = row.changes_and_drift
        addresses = (*row.footprint.addresses, *(change.address for change in changes))
        shown_addresses = "\n".join(address for address in addresses if address in note)
        return edit_note(note, lambda text: self.mask_item_names(text, shown_addresses))

    def mask_item_names(self, text: str, address: str = "") -> str:
        """Mask the secret item names in ``text``, except those that ``address`` shows anyway."""

        def mask_segment(match: re.Match[str]) -> str:
            segment = match[0]
            name = segment[1:-1]
            is_key_or_index = name.startswith('"') or name.isdigit()
            if is_key_or_index or name in address or not self.contains_secret(name):
                return segment
            return "[***]"

        return re.sub(BRACKETED_SEGMENT, mask_segment, text)

    def _mask_edits(self, edits: tuple[Edit, ...], address: str) -> tuple[Edit, ...]:
        return tuple(
            replace(
                edit,
                path=self.mask_item_names(edit.path, address),
                values=tuple(self._mask_readable_value(value, address) for value in edit.values),
            )
            for edit in edits
        )

    def _mask_readable_value(self, value: ShownValue, address: str) -> ShownValue:
        """Mask a value of an edit. It is not hashed, so it can be cut where that is most useful."""
        if not value.old or not value.new:
            return self._mask_values((value,), address)[0]
        old, new = mask_pair(value.old, value.new, self._mask_text)
        return ShownValue(self.mask_item_names(value.path, address), old, new)

    def _mask_values(self, values: tuple[ShownValue, ...], address: str) -> tuple[ShownValue, ...]:
        return tuple(
            ShownValue(
                path=self.mask_item_names(value.path, address),
                old=value.old and mask_value(value.old, self._mask_text),
                new=value.new and mask_value(value.new, self._mask_text),
            )
            for value in values
        )

    def _mask_text(self, text: str) -> str:
        masked = self.mask_secrets(text)
        # If a secret survived that, hide the whole value.
        return "***" if self.contains_secret(masked) else masked
