"""Masks secrets in a tool's output.

Adapters register secret values before they run a command that could print them. Every line of
output is then searched for every spelling of those values, and each match becomes ``***``.
"""

import heapq
import re
import threading
from collections.abc import Iterable, Iterator, Mapping

from sluiceway.job_log.escapes import split_at_escapes, strip_escapes
from sluiceway.job_log.folded import FoldedSecrets
from sluiceway.job_log.gaps import Gap, GappedLine, apply_gaps
from sluiceway.job_log.spellings import MIN_MASKED_LENGTH, list_base64_fragments, list_spellings

_Span = tuple[int, int]
"""The start and end offsets of a match."""

_URL_CREDENTIALS = re.compile(r"(:/{1,2})[^\s/?#'\"`\\]+(?=@)")
_PERCENT_ENCODED = re.compile(r"(?>%[0-9A-Fa-f]{2})++")
_BASE64_RUN = re.compile(r"[A-Za-z0-9+/_-]++={0,2}")
_PLAIN_WORD = re.compile(r"[A-Za-z][a-z]{3,11}")
_TRAILING_ESCAPE = re.compile(
    r"(?:\\(?:[a-zA-Z]|[xuU][0-9a-fA-F]{2,8})|%[0-9a-fA-F]{2}|\[[0-9;:]*m)\Z"
)
r"""An escape whose last letter is not part of the next word: ``\n``, ``%2F`` or a colour."""
_MAX_ESCAPE_LENGTH = 24
_MAX_PERCENT_DECODINGS = 2
"""A URL inside another URL's query is encoded twice."""
_MIN_STRINGS_FOR_INDEX = 100
"""With fewer strings, it is faster to rule out a line by searching it for each of them."""
_MAX_INDEXED_LENGTH = 4096
"""Trying a longer string at each offset of a repetitive text would take quadratic time."""


class MaybeSecret(str):
    """A value that may or may not be secret, such as one from a values file.

    It is masked, except inside an object's kind or name. A plain word is not masked inside a longer
    word either, so the value ``text`` leaves ``context`` readable.
    """

    __slots__ = ()


class HiddenValue(MaybeSecret):
    """A :class:`MaybeSecret` that ``--values`` treats as a secret, such as one from an env file."""

    __slots__ = ()


class Masker:
    """Holds the values that must not be printed, and masks them in text. It is thread-safe.

    A value is masked as a whole and line by line, in all spellings of :func:`list_spellings`. A
    value that is not a :class:`MaybeSecret` is also found if it is percent-encoded, or inside the
    base64 of a longer string.
    """

    def __init__(self) -> None:
        self._secrets = _StringSet()
        self._base64_fragments = _StringSet()
        self._folded_secrets = FoldedSecrets()
        self._maybe_secrets = _StringSet()
        self._exempt_names = _StringSet()
        self._unsearched_secrets: set[str] = set()

    def add(self, values: Iterable[str]) -> None:
        """Mask these values from now on."""
        secrets: set[str] = set()
        base64_fragments: set[str] = set()
        maybe_secrets: set[str] = set()
        for value in values:
            if _is_unsearched_secret(value):
                self._unsearched_secrets.add(str(value))

            if isinstance(value, MaybeSecret):
                maybe_secrets.update(list_spellings(value))
            else:
                secrets.update(list_spellings(value))
                base64_fragments.update(list_base64_fragments(value.strip()))

        self._base64_fragments.add(base64_fragments)
        self._folded_secrets.add(secrets)
        self._secrets.add(secrets)
        self._maybe_secrets.add(maybe_secrets)

    def exempt(self, names: Iterable[str]) -> None:
        """Don't mask a :class:`MaybeSecret` inside these names. Other secrets are still masked."""
        self._exempt_names.add(set(names))

    def mask(self, text: str) -> str:
        """Replace every known value with ``***``."""
        if isinstance(text, GappedLine):
            return apply_gaps(text.original, [*text.gaps, *self.find_gaps(text.original)])
        return apply_gaps(text, self.find_gaps(text))

    def mask_diff_line(self, line: str) -> str:
        """Mask a line of a diff. It keeps its colours unless they hide a secret.

        Diff programs colour the part of a line that changed, which may be part of a password. A
        line may also contain only part of a secret, because YAML folds long strings.
        """
        uncoloured = strip_escapes(line)
        folded_gaps = [
            Gap(start, end)
            for start, end in self._folded_secrets.find_spans(uncoloured)
            if end - start >= MIN_MASKED_LENGTH
        ]
        if folded_gaps:
            return apply_gaps(uncoloured, [*folded_gaps, *self.find_gaps(uncoloured)])

        masked = self.mask(line)
        if "\x1b" not in line:
            return masked

        # A secret that has a colour code in its middle is found only without the colours. That
        # search must see the unmasked line, because a part of the secret may be a secret too.
        gaps = [*self.find_gaps(uncoloured), *self._find_gaps_between_colours(line)]
        masked_uncoloured = apply_gaps(uncoloured, gaps)
        return masked if strip_escapes(masked) == masked_uncoloured else masked_uncoloured

    def find_gaps(self, text: str) -> list[Gap]:
        """Return a gap for each occurrence of a known value."""
        spans = [*self.find_secrets(text), *self._find_maybe_secrets(text)]
        return [Gap(start, end) for start, end in spans]

    def contains_secret(self, text: str) -> bool:
        """Check for a known value, ignoring each :class:`MaybeSecret`."""
        return any(self.find_secrets(text))

    def mask_secrets(self, text: str) -> str:
        """Replace the known values with ``***``, ignoring each :class:`MaybeSecret`."""
        return apply_gaps(text, [Gap(start, end) for start, end in self.find_secrets(text)])

    def list_unsearched_secrets(self) -> set[str]:
        """Return what :meth:`find_secrets` misses: short secrets and each :class:`HiddenValue`."""
        return self._unsearched_secrets.copy()

    def find_secrets(self, text: str, decodings: int = _MAX_PERCENT_DECODINGS) -> Iterator[_Span]:
        """Yield the start and end of each known value, ignoring each :class:`MaybeSecret`."""
        yield from self._secrets.find_spans(text)
        yield from _widen_to_base64_runs(text, self._base64_fragments.find_spans(text))

        # In a URL's query, a plus sign means a space.
        if "+" in text:
            yield from self._secrets.find_spans(text.replace("+", " "))

        if decodings and "%" in text and _PERCENT_ENCODED.search(text):
            for variant in {text, text.replace("+", " ")}:
                decoded, offsets = _percent_decode(variant)
                for start, end in self.find_secrets(decoded, decodings - 1):
                    yield offsets[start], offsets[end]

    def _find_gaps_between_colours(self, line: str) -> Iterator[Gap]:
        """Yield gaps in the uncoloured line. A colour may be all that separates two words."""
        offset = 0
        for piece in split_at_escapes(line):
            for start, end, _ in self.find_gaps(piece):
                yield Gap(offset + start, offset + end)
            offset += len(piece)

    def _find_maybe_secrets(self, text: str) -> Iterator[_Span]:
        spans = _drop_parts_of_words(text, list(self._maybe_secrets.find_spans(text)))

        # Both sequences are sorted by start, so one pass finds the spans that a name covers.
        name_spans = self._exempt_names.find_spans(text)
        next_name = next(name_spans, None)
        exempt_until = 0
        for start, end in spans:
            while next_name is not None and next_name[0] <= start:
                exempt_until = max(exempt_until, next_name[1])
                next_name = next(name_spans, None)
            if end > exempt_until:
                yield start, end


def mask_url_credentials(text: str) -> str:
    """Mask the user name and password in URLs such as ``https://name:password@host``.

    One slash after the scheme counts too: kustomize first treats a URL as a path, and prints that.
    """
    return _URL_CREDENTIALS.sub(r"\1***", text) if ":/" in text else text


def _is_unsearched_secret(value: str) -> bool:
    if isinstance(value, MaybeSecret):
        return isinstance(value, HiddenValue)
    return len(value.strip()) < MIN_MASKED_LENGTH


def _drop_parts_of_words(text: str, spans: list[_Span]) -> Iterator[_Span]:
    """Drop each span that is a plain word inside a longer word. Adjacent values are all kept."""
    starts = {start for start, _ in spans}
    ends = {end for _, end in spans}
    for start, end in spans:
        preceding = text[max(0, start - _MAX_ESCAPE_LENGTH) : start]
        follows_letter = (
            preceding[-1:].isalpha()
            and start not in ends
            and not _TRAILING_ESCAPE.search(preceding)
        )
        precedes_letter = text[end : end + 1].isalpha() and end not in starts
        is_inside_word = follows_letter or precedes_letter
        if not (is_inside_word and _PLAIN_WORD.fullmatch(text, start, end)):
            yield start, end


def _widen_to_base64_runs(text: str, spans: Iterable[_Span]) -> Iterator[_Span]:
    """Yield the whole base64 run around each span: adjacent characters hold bits of the secret."""
    runs = _BASE64_RUN.finditer(text)
    covered_until = 0
    for start, _ in spans:
        if start < covered_until:
            continue
        for run in runs:
            if run.end() > start:
                covered_until = run.end()
                yield run.span()
                break


def _percent_decode(text: str) -> tuple[str, list[int]]:
    """Return the decoded text, and the offset in ``text`` of each of its characters and its end."""
    pieces: list[str] = []
    offsets: list[int] = []
    position = 0
    for match in _PERCENT_ENCODED.finditer(text):
        pieces.append(text[position : match.start()])
        offsets += range(position, match.start())
        position = match.start()

        decoded = bytes.fromhex(match[0].replace("%", "")).decode("utf-8", "surrogateescape")
        pieces.append(decoded)
        for character in decoded:
            offsets.append(position)
            position += len("%00") * len(character.encode("utf-8", "surrogateescape"))

    pieces.append(text[position:])
    offsets += range(position, len(text) + 1)
    return "".join(pieces), offsets


def _find_long_string(text: str, string: str) -> Iterator[_Span]:
    """Yield spans that cover each occurrence, without visiting all those that overlap."""
    start = text.find(string)
    while start >= 0:
        end = start + len(string)
        reach = min(len(text), end + len(string) - 1)
        is_overlapped = text.find(string, start + 1, reach) >= 0
        yield start, reach if is_overlapped else end
        start = text.find(string, end)


class _StringSet:
    """A set of strings that can all be searched for in a single pass. It is thread-safe.

    A large chart can have ten thousand spellings, and its diff as many lines, so a search for each
    string would be too slow. An index maps a string's first characters to the lengths worth trying.
    """

    def __init__(self) -> None:
        # These are replaced and never mutated, so a search needs no lock.
        self._strings: frozenset[str] = frozenset()
        self._long_strings: frozenset[str] = frozenset()
        self._lengths_by_prefix: Mapping[str, frozenset[int]] = {}
        self._write_lock = threading.Lock()

    def add(self, strings: set[str]) -> None:
        # Escapes are stripped from output before it is searched, so the stripped form counts too.
        variants = strings | set(map(strip_escapes, strings))
        long_enough = {string for string in variants if len(string) >= MIN_MASKED_LENGTH}

        with self._write_lock:
            very_long = {string for string in long_enough if len(string) > _MAX_INDEXED_LENGTH}
            self._long_strings |= very_long
            new_strings = long_enough - very_long - self._strings
            if not new_strings:
                return
            index = dict(self._lengths_by_prefix)
            for string in new_strings:
                prefix = string[:MIN_MASKED_LENGTH]
                index[prefix] = index.get(prefix, frozenset()) | {len(string)}
            self._strings |= new_strings
            self._lengths_by_prefix = index

    def find_spans(self, text: str) -> Iterator[_Span]:
        """Yield every occurrence of every string, from left to right."""
        if len(text) <= _MAX_INDEXED_LENGTH or not self._long_strings:
            return self._find_indexed(text)
        long_spans = (_find_long_string(text, string) for string in self._long_strings)
        return heapq.merge(self._find_indexed(text), *long_spans, key=lambda span: span[0])

    def _find_indexed(self, text: str) -> Iterator[_Span]:
        index, strings = self._lengths_by_prefix, self._strings
        if len(strings) < _MIN_STRINGS_FOR_INDEX and not any(string in text for string in strings):
            return

        for start in range(len(text) - MIN_MASKED_LENGTH + 1):
            for length in index.get(text[start : start + MIN_MASKED_LENGTH], ()):
                end = start + length
                if end <= len(text) and text[start:end] in strings:
                    yield start, end
