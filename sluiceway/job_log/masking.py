"""Masks secret values in what a tool wrote, in every spelling in which a tool may print them."""

import re
import threading
from collections.abc import Iterable, Iterator, Mapping

from sluiceway.job_log.escapes import strip_escapes
from sluiceway.job_log.folded import FoldedSecrets
from sluiceway.job_log.gaps import Gap, GappedLine, apply_gaps
from sluiceway.job_log.spellings import MIN_MASKED_LENGTH, _forms, _within_base64

_FEW = 100
"""Fewer forms are faster looked for one by one."""

_LOGIN = re.compile(r"(:/{1,2})[^\s/?#'\"`\\]+(?=@)")
_PERCENT_ENCODED = re.compile(r"(?:%[0-9A-Fa-f]{2})++")
_BASE64_RUN = re.compile(r"[A-Za-z0-9+/_-]++={0,2}")
_WORD = re.compile(r"[A-Za-z][a-z]{3,11}")
_ENDS_IN_ESCAPE = re.compile(
    r"(?:\\(?:[a-zA-Z]|[xuU][0-9a-fA-F]{2,8})|%[0-9a-fA-F]{2}|\[[0-9;:]*m)\Z"
)
"""What ends in a letter that is no part of the word behind it: ``\\n``, ``\\u003c``, ``%2F``, a colour."""
_LONGEST_ESCAPE = 24


class MaybeSecret(str):
    """A value that only may be secret, as in a values file: masked, except within an object's kind or name.

    If it is a plain word, it is not masked within a longer word either: ``text`` leaves ``context`` readable.
    """

    __slots__ = ()


class Masker:
    """The values that must not be relayed, in the spellings in which a tool may print them. Safe between threads.

    A value is concealed whole and line by line, plain, in base64 (standard and for URLs, padded and not), and as JSON,
    Go's ``%q`` and YAML quote it. What is shorter than ``SHORTEST`` is not. A real secret is also found where it is
    percent-encoded, and within the base64 of a longer text.
    """

    def __init__(self) -> None:
        self._secrets, self._maybes, self._names = _Texts(), _Texts(), _Texts()
        self._within_base64, self._folded = _Texts(), FoldedSecrets()

    def add(self, values: Iterable[str]) -> None:
        """Conceal ``values`` from now on."""
        secrets, maybes, within_base64 = set[str](), set[str](), set[str]()
        for value in values:
            if isinstance(value, MaybeSecret):
                maybes.update(_forms(value))
            else:
                secrets.update(_forms(value))
                within_base64.update(_within_base64(value.strip()))
        self._within_base64.add(within_base64)
        self._folded.add(secrets)
        self._secrets.add(secrets)
        self._maybes.add(maybes)

    def exempt(self, names: Iterable[str]) -> None:
        """Don't mask a :class:`MaybeSecret` within one of ``names``. Real secrets are masked there too."""
        self._names.add(set(names))

    def contains_secret(self, text: str) -> bool:
        """Tell whether a known value other than a :class:`MaybeSecret` stands in ``text``."""
        return any(self._secret_spans(text))

    def mask_secrets(self, text: str) -> str:
        """Return ``text`` with ``***`` in the place of every known value other than a :class:`MaybeSecret`."""
        return apply_gaps(text, (Gap(*span) for span in self._secret_spans(text)))

    def mask(self, text: str) -> str:
        """Return ``text`` with ``***`` in the place of every known value; values that overlap go together."""
        whole, gaps = (text.whole, text.gaps) if isinstance(text, GappedLine) else (text, ())
        return apply_gaps(whole, (*gaps, *self.find_gaps(whole)))

    def find_gaps(self, text: str) -> list[Gap]:
        """Return where known values stand in ``text``."""
        return [Gap(*span) for span in self._spans(text)]

    def mask_diff_line(self, text: str) -> str:
        """Return a line of a diff likewise, and without its colours where they stand within a value.

        Diff programs mark which part of a line has changed, and that may be a part of a password. The line may also
        hold only a part of one, since YAML folds long strings.
        """
        plain = strip_escapes(text)
        if parts := [
            Gap(start, end)
            for start, end in self._folded.spans(plain)
            if end - start >= MIN_MASKED_LENGTH
        ]:
            return apply_gaps(plain, (*parts, *self.find_gaps(plain)))
        shown = self.mask(text)
        if "\x1b" not in shown:
            return shown
        plain = strip_escapes(shown)
        clean = self.mask(plain)
        return shown if clean == plain else clean

    def _secret_spans(self, text: str, decodings: int = 2) -> Iterator[tuple[int, int]]:
        """Yield where secrets are. A URL within a URL's query is encoded twice, hence two ``decodings``."""
        yield from self._secrets.spans(text)
        yield from _whole_runs(text, self._within_base64.spans(text))
        if "+" in text:  # a space, in a query
            yield from self._secrets.spans(text.replace("+", " "))
        if decodings and "%" in text and _PERCENT_ENCODED.search(text):
            for variant in {text, text.replace("+", " ")}:
                decoded, offsets = _percent_decoded(variant)
                yield from (
                    (offsets[start], offsets[end])
                    for start, end in self._secret_spans(decoded, decodings - 1)
                )

    def _spans(self, text: str) -> Iterator[tuple[int, int]]:
        yield from self._secret_spans(text)
        names = self._names.spans(text)
        name, named_to = next(names, None), 0
        for start, end in _outside_words(text, list(self._maybes.spans(text))):
            while name is not None and name[0] <= start:
                named_to = max(named_to, name[1])
                name = next(names, None)
            if end > named_to:
                yield start, end


def _outside_words(text: str, spans: list[tuple[int, int]]) -> Iterator[tuple[int, int]]:
    """Yield the spans but for plain words within longer ones. Values that are joined to each other all stay."""
    starts, ends = {start for start, _ in spans}, {end for _, end in spans}
    for start, end in spans:
        before = text[max(0, start - _LONGEST_ESCAPE) : start]
        continues_word = (
            before[-1:].isalpha() and start not in ends and not _ENDS_IN_ESCAPE.search(before)
        )
        word_goes_on = text[end : end + 1].isalpha() and end not in starts
        if not ((continues_word or word_goes_on) and _WORD.fullmatch(text, start, end)):
            yield start, end


def _whole_runs(text: str, spans: Iterable[tuple[int, int]]) -> Iterator[tuple[int, int]]:
    """Yield each run of base64 in which a span starts: the characters beside the span hold bits of the secret too."""
    runs, run_end = _BASE64_RUN.finditer(text), 0
    for start, _ in spans:
        if start >= run_end and (run := next((run for run in runs if run.end() > start), None)):
            run_end = run.end()
            yield run.span()


def _percent_decoded(text: str) -> tuple[str, list[int]]:
    """Return ``text`` decoded, and where in ``text`` each character of that starts, followed by the end."""
    pieces, offsets, done = list[str](), list[int](), 0
    for encoded in _PERCENT_ENCODED.finditer(text):
        characters = bytes.fromhex(encoded[0].replace("%", "")).decode("utf-8", "surrogateescape")
        pieces += text[done : encoded.start()], characters
        offsets += range(done, encoded.start())
        done = encoded.start()
        for character in characters:
            offsets.append(done)
            done += len("%00") * len(character.encode("utf-8", "surrogateescape"))
    return "".join(pieces) + text[done:], [*offsets, *range(done, len(text) + 1)]


class _Texts:
    """Texts that are looked for in others. Safe between threads."""

    def __init__(self) -> None:
        self._forms: frozenset[str] = frozenset()
        self._lengths: Mapping[str, frozenset[int]] = {}
        self._adding = threading.Lock()

    def add(self, written: set[str]) -> None:
        forms = frozenset(
            form
            for form in written | set(map(strip_escapes, written))
            if len(form) >= MIN_MASKED_LENGTH
        )
        with self._adding:
            new = forms - self._forms
            if not new:
                return
            lengths = dict(self._lengths)
            for form in new:
                lengths[form[:MIN_MASKED_LENGTH]] = lengths.get(
                    form[:MIN_MASKED_LENGTH], frozenset()
                ) | {len(form)}
            self._forms |= forms
            self._lengths = lengths

    def spans(self, text: str) -> Iterator[tuple[int, int]]:
        """Yield where a form stands, from left to right.

        There may be ten thousand forms, as of a large chart, and as many lines of a diff. So what stands in the text is
        looked up, by the lengths of the forms that begin as it does, and not each form looked for.
        """
        lengths, forms = self._lengths, self._forms
        if len(forms) < _FEW and not any(form in text for form in forms):
            return
        for start in range(len(text) - MIN_MASKED_LENGTH + 1):
            for length in lengths.get(text[start : start + MIN_MASKED_LENGTH], ()):
                if start + length <= len(text) and text[start : start + length] in forms:
                    yield start, start + length


def mask_url_credentials(text: str) -> str:
    """Return a text with ``***`` for who logs in by an address in it, as in ``https://name:password@host``.

    kustomize takes such an address for a path first, and writes it with one slash (seen).
    """
    return _LOGIN.sub(r"\1***", text) if ":/" in text else text
