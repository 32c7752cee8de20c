"""Hides the secrets inside a string: those that are known, and those that are guessed."""

import json
import re
from base64 import b64decode, b64encode
from bisect import bisect_right
from collections.abc import Iterable, Iterator
from typing import Any

from sluiceway.job_log.gaps import Gap, apply_gaps
from sluiceway.job_log.masking import Masker
from sluiceway.job_log.spellings import MIN_MASKED_LENGTH
from sluiceway.model.value_lines import SECRET
from sluiceway.values.guesses import guess_gaps, includes_secret
from sluiceway.values.nodes import Bare, Document, Withheld

_Span = tuple[int, int]

_SWITCHES = frozenset({"", "true", "false", "null"})
"""These reveal nothing, even if some secret has the same text."""
_SHORT_WORD = re.compile(r"[a-z]{4}")
_TOO_COMMON_IN_TEXT = re.compile(r".|\d\d|\W+", re.DOTALL)
_MIN_DIGITS = 3
"""A shorter number, such as a count of replicas, equals a secret only by coincidence."""
_BASE64_RUN = re.compile(r"[A-Za-z0-9+/]{8,}+={0,2}")
_MAX_DECODINGS = 2
_MAX_SECRETS_IN_DOCUMENT = 1000


class Redactor:
    """Knows the secrets of the job and of one row."""

    def __init__(self, job_masker: Masker, row_secrets: Iterable[str]) -> None:
        secrets = {*row_secrets, *job_masker.list_unsearched_secrets()}
        secrets = {secret for secret in secrets if secret.strip() not in _SWITCHES}

        # A short secret appears in other words by coincidence, so it counts only as a whole word.
        short_secrets = set(filter(_is_short, secrets))
        self._short_secrets = {secret.strip() for secret in short_secrets}
        self._short_pattern = _compile_words(self._short_secrets)

        row_masker = Masker()
        row_masker.add(secrets - short_secrets)
        self._maskers = (job_masker, row_masker)
        self._gaps_by_text: dict[str, list[Gap]] = {}

    def redact(self, text: str) -> str:
        """Replace secrets and digests line by line, so that the number of lines stays the same."""
        line_gaps = []
        for start, end, replacement in self._find_gaps(text):
            position = start
            for line in text[start:end].split("\n"):
                if content := line.strip():
                    content_start = position + line.index(content)
                    line_gaps.append(Gap(content_start, content_start + len(content), replacement))
                position += len(line) + 1
        return apply_gaps(text, line_gaps)

    def redact_name(self, name: str) -> str:
        """Replace the secrets in a key or an item's name with ``***``, as rows do without values."""
        gaps = [gap for gap in self._find_gaps(name) if gap.replacement == SECRET]
        long_gaps = [Gap(start, end) for start, end, _ in gaps if end - start >= MIN_MASKED_LENGTH]
        return apply_gaps(name, long_gaps)

    def is_secret(self, node: Any) -> bool:
        """Check whether nothing of a node can be shown."""
        if isinstance(node, Withheld):
            return node.label == SECRET
        if isinstance(node, Bare):
            is_short_secret = node.text in self._short_secrets and len(node.text) >= _MIN_DIGITS
            return is_short_secret or any(self._find_known(node.text))
        if not isinstance(node, str) or not self.contains_secret(node):
            return False
        deletions = [gap._replace(replacement="") for gap in self._find_gaps(node)]
        return not apply_gaps(node, deletions).strip()

    def contains_secret(self, node: Any) -> bool:
        """Check whether any part of a node is a secret."""
        if isinstance(node, Document):
            return self.contains_secret(node.tree) or any(self._find_known(node.text))
        if isinstance(node, dict):
            return any(map(self.contains_secret, node.values()))
        if isinstance(node, list):
            return any(map(self.contains_secret, node))
        if isinstance(node, str):
            return includes_secret(self._find_gaps(node))
        return self.is_secret(node)

    def can_show_as_tree(self, document: Document) -> bool:
        """Check that parsing has not taken a known secret apart, such as a key file in JSON."""
        secrets = {document.text[start:end] for start, end in self._find_known(document.text)}
        if not secrets:
            return True
        if len(secrets) > _MAX_SECRETS_IN_DOCUMENT:
            return False
        escaped_scalars = json.dumps(document.scalars)
        return all(secret in document.scalars or secret in escaped_scalars for secret in secrets)

    def _find_gaps(self, text: str) -> list[Gap]:
        if text not in self._gaps_by_text:
            self._gaps_by_text[text] = self._search(text, _MAX_DECODINGS)
        return self._gaps_by_text[text]

    def _search(self, text: str, decodings: int) -> list[Gap]:
        """Find secrets and digests, also inside up to ``decodings`` layers of base64."""
        if text.strip() in self._short_secrets:
            return [Gap(0, len(text), SECRET)]

        spans = [*self._find_known(text), *self._find_encoded(text, decodings)]
        if self._short_pattern:
            spans += (match.span() for match in self._short_pattern.finditer(text))
        if "\n" in text.strip():
            spans += self._find_wrapped(text, decodings)
        secret_gaps = [Gap(start, end, SECRET) for start, end in spans]
        return _merge([*secret_gaps, *guess_gaps(text)])

    def _find_known(self, text: str) -> Iterator[_Span]:
        for masker in self._maskers:
            for start, end in masker.find_secrets(text):
                # The length is checked first, to avoid copying a long match.
                if end - start > len("false") or text[start:end] not in _SWITCHES:
                    yield start, end

    def _find_encoded(self, text: str, decodings: int) -> Iterator[_Span]:
        """Yield each run of base64 whose content has a secret in it."""
        if not decodings:
            return
        for run in _BASE64_RUN.finditer(text):
            decoded = decode_base64(run[0])
            if decoded and includes_secret(self._search(decoded, decodings - 1)):
                yield run.span()

    def _find_wrapped(self, text: str, decodings: int) -> Iterator[_Span]:
        """Yield the secrets that continue on the next line, as in folded YAML or wrapped base64."""
        with_spaces = _JoinedLines(text, separator=" ")
        yield from with_spaces.select_wrapped(self._find_known(with_spaces.text))

        without_spaces = _JoinedLines(text, separator="")
        yield from without_spaces.select_wrapped(self._find_known(without_spaces.text))
        yield from without_spaces.select_wrapped(self._find_encoded(without_spaces.text, decodings))


class _JoinedLines:
    """A text on one line, without its indentation and the backslashes that continue a line."""

    def __init__(self, original: str, separator: str) -> None:
        # Where the content of each line starts, in the joined text and in the original.
        self._starts: list[int] = []
        self._original_starts: list[int] = []

        contents = []
        position = original_position = 0
        for line in original.split("\n"):
            content = line.strip().removesuffix("\\")
            contents.append(content)
            self._starts.append(position)
            self._original_starts.append(original_position + len(line) - len(line.lstrip()))
            position += len(content) + len(separator)
            original_position += len(line) + 1
        self.text = separator.join(contents)

    def select_wrapped(self, spans: Iterable[_Span]) -> Iterator[_Span]:
        """Yield the spans of ``text`` that cover several lines, as spans of the original."""
        for start, end in spans:
            first_line = bisect_right(self._starts, start) - 1
            last_line = bisect_right(self._starts, end - 1) - 1
            if first_line != last_line:
                yield self._to_original(start, first_line), self._to_original(end, last_line)

    def _to_original(self, position: int, line: int) -> int:
        return self._original_starts[line] + position - self._starts[line]


def decode_base64(encoded: str) -> str | None:
    """Return the decoded text, or None if ``encoded`` is not base64 of UTF-8."""
    try:
        return b64decode(encoded.rstrip("=") + "==").decode()
    except ValueError:
        return None


def _is_short(secret: str) -> bool:
    return len(secret.strip()) < MIN_MASKED_LENGTH or _SHORT_WORD.fullmatch(secret) is not None


def _compile_words(secrets: set[str]) -> re.Pattern[str] | None:
    """Return a pattern for the secrets as whole words, in clear and in base64."""
    words = {secret for secret in secrets if not _TOO_COMMON_IN_TEXT.fullmatch(secret)}
    words.update(b64encode(secret.encode("utf-8", "replace")).decode() for secret in secrets)
    if not words:
        return None
    choices = "|".join(map(re.escape, sorted(words, key=len, reverse=True)))
    return re.compile(f"(?<![A-Za-z0-9])(?:{choices})(?![A-Za-z0-9])")


def _merge(gaps: Iterable[Gap]) -> list[Gap]:
    """Join gaps that overlap or touch. If one of them is a secret, so is the result."""
    merged: list[Gap] = []
    for gap in sorted(gaps):
        if not merged or gap.start > merged[-1].end:
            merged.append(gap)
            continue
        previous = merged.pop()
        replacement = SECRET if gap.replacement == SECRET else previous.replacement
        merged.append(Gap(previous.start, max(previous.end, gap.end), replacement))
    return merged
