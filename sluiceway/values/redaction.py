"""Hides the secrets inside a string: those that are known, and those that are guessed."""

import json
import re
from base64 import b64decode, b64encode
from bisect import bisect_right
from collections.abc import Iterable, Iterator
from itertools import accumulate
from typing import Any

from sluiceway.job_log.gaps import Gap, apply_gaps
from sluiceway.job_log.masking import Masker
from sluiceway.job_log.spellings import MIN_MASKED_LENGTH
from sluiceway.model.value_lines import SECRET
from sluiceway.values.guesses import guess_gaps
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
        """Replace secrets and digests. Each line of the result belongs to that of ``text``."""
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
        """Replace the secrets in a key or in the name of a list item, as rows do anyway."""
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
        if not isinstance(node, str) or not self.holds_secret(node):
            return False
        return not apply_gaps(node, [Gap(*gap[:2], "") for gap in self._find_gaps(node)]).strip()

    def holds_secret(self, node: Any) -> bool:
        """Check whether any part of a node is a secret."""
        if isinstance(node, Document):
            return self.holds_secret(node.tree) or any(self._find_known(node.text))
        if isinstance(node, dict):
            return any(map(self.holds_secret, node.values()))
        if isinstance(node, list):
            return any(map(self.holds_secret, node))
        if isinstance(node, str):
            return any(gap.replacement == SECRET for gap in self._find_gaps(node))
        return self.is_secret(node)

    def can_show_as_tree(self, document: Document) -> bool:
        """Check that parsing has not taken a known secret apart, such as a key file in JSON."""
        secrets = {document.text[start:end] for start, end in self._find_known(document.text)}
        if not secrets:
            return True
        if len(secrets) > _MAX_SECRETS_IN_DOCUMENT:
            return False
        spellings = (document.scalars, json.dumps(document.scalars))
        return all(any(secret in scalars for scalars in spellings) for secret in secrets)

    def _find_gaps(self, text: str) -> list[Gap]:
        if text not in self._gaps_by_text:
            self._gaps_by_text[text] = self._search(text, _MAX_DECODINGS)
        return self._gaps_by_text[text]

    def _search(self, text: str, decodings: int) -> list[Gap]:
        if text.strip() in self._short_secrets:
            return [Gap(0, len(text), SECRET)]

        spans = [*self._find_known(text), *self._find_encoded(text, decodings)]
        if self._short_pattern:
            spans += (match.span() for match in self._short_pattern.finditer(text))
        if "\n" in text.strip():
            spans += self._find_wrapped(text, decodings)
        return _merge([*(Gap(start, end, SECRET) for start, end in spans), *guess_gaps(text)])

    def _find_known(self, text: str) -> Iterator[_Span]:
        for masker in self._maskers:
            for start, end in masker.find_secrets(text):
                if end - start > len("false") or text[start:end] not in _SWITCHES:
                    yield start, end

    def _find_encoded(self, text: str, decodings: int) -> Iterator[_Span]:
        """Yield each run of base64 whose content holds a secret."""
        if not decodings:
            return
        for run in _BASE64_RUN.finditer(text):
            decoded = decode_base64(run[0])
            if decoded and any(gap[2] == SECRET for gap in self._search(decoded, decodings - 1)):
                yield run.span()

    def _find_wrapped(self, text: str, decodings: int) -> Iterator[_Span]:
        """Yield the secrets that continue on the next line, as in folded YAML or wrapped base64."""
        lines = text.split("\n")
        contents = [line.strip().removesuffix("\\") for line in lines]
        line_starts = accumulate((len(line) + 1 for line in lines), initial=0)
        content_starts = [
            start + len(line) - len(line.lstrip())
            for start, line in zip(line_starts, lines, strict=False)
        ]

        for separator in (" ", ""):
            joined = separator.join(contents)
            starts = list(accumulate((len(line + separator) for line in contents), initial=0))
            spans = list(self._find_known(joined))
            if not separator:
                spans += self._find_encoded(joined, decodings)
            for start, end in spans:
                first, last = bisect_right(starts, start) - 1, bisect_right(starts, end - 1) - 1
                if first != last:
                    yield (
                        content_starts[first] + start - starts[first],
                        content_starts[last] + end - starts[last],
                    )


def decode_base64(encoded: str) -> str | None:
    """Return the text that ``encoded`` stands for, or None if it stands for no text."""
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
