"""Masks secret values in what a tool wrote, in every spelling in which a tool may print them."""

import json
import re
import threading
from base64 import b64encode, urlsafe_b64encode
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple, Self

from sluiceway.job_log.escapes import without_escapes

REST = " (the rest of the line is left out)"
ALL = " (all that follows is left out)"

SHORTEST = 4
"""A value with fewer characters is not concealed: ``on``, ``web`` or ``80`` stand in too many places."""

_FEW = 100
"""Fewer forms are faster looked for one by one."""

_LOGIN = re.compile(r"(:/{1,2})[^\s/?#'\"`\\]+(?=@)")
_GO_ESCAPES = {
    "\a": r"\a",
    "\b": r"\b",
    "\f": r"\f",
    "\n": r"\n",
    "\r": r"\r",
    "\t": r"\t",
    "\v": r"\v",
    "\\": r"\\",
    '"': r"\"",
}
_UNUSUAL = re.compile(r"[^\n\r\t -~]")
_YAML_ESCAPES = {**_GO_ESCAPES, "\0": r"\0", "\x1b": r"\e", "\x85": r"\N", "\u2028": r"\L", "\u2029": r"\P"}
_GO_JSON_ESCAPES = str.maketrans(
    {"<": r"\u003c", ">": r"\u003e", "&": r"\u0026", "\u2028": r"\u2028", "\u2029": r"\u2029"}
)


class Gap(NamedTuple):
    """A part of a line that is left out, and what stands in its place."""

    start: int
    end: int
    words: str = "***"


def without(line: str, gaps: Iterable[Gap]) -> str:
    """Return ``line`` without ``gaps``; those that overlap go together, and where it is cut off that is said."""
    kept: list[str] = []
    done = 0
    for start, end, words in sorted(gaps):
        if words in (REST, ALL):
            return "".join((*kept, line[done:start], words))
        if start >= done:
            kept += line[done:start], words
        done = max(done, end)
    return "".join(kept) + line[done:]


class Gapped(str):
    """The text of a line without its gaps, which remembers the whole.

    A gap may lie within a value that is known. Only in the whole line can that be found, and the rest of it concealed.
    """

    __slots__ = ("gaps", "whole")
    whole: str
    gaps: tuple[Gap, ...]

    def __new__(cls, whole: str, gaps: tuple[Gap, ...]) -> Self:
        """Leave ``gaps`` out of the line ``whole``."""
        line = super().__new__(cls, without(whole, gaps))
        line.whole, line.gaps = whole, gaps
        return line


class MaybeSecret(str):
    """A value that only may be secret, as in a values file: masked, except within an object's kind or name."""

    __slots__ = ()


class Concealed:
    """The values that must not be relayed, in the spellings in which a tool may print them. Safe between threads.

    A value is concealed whole and line by line, plain, in base64 (standard and for URLs, padded and not), and as JSON,
    Go's ``%q`` and YAML quote it. What is shorter than ``SHORTEST`` is not.
    """

    def __init__(self) -> None:
        self._secrets, self._maybes, self._names = _Texts(), _Texts(), _Texts()

    def add(self, values: Iterable[str]) -> None:
        """Conceal ``values`` from now on."""
        secrets, maybes = set[str](), set[str]()
        for value in values:
            (maybes if isinstance(value, MaybeSecret) else secrets).update(_forms(value))
        self._secrets.add(secrets)
        self._maybes.add(maybes)

    def spare(self, names: Iterable[str]) -> None:
        """Don't mask a :class:`MaybeSecret` within one of ``names``. Real secrets are masked there too."""
        self._names.add(set(names))

    def holds_secret(self, text: str) -> bool:
        """Tell whether a known value other than a :class:`MaybeSecret` stands in ``text``."""
        return any(self._secrets.spans(text))

    def clean(self, text: str) -> str:
        """Return ``text`` with ``***`` in the place of every known value; values that overlap go together."""
        whole, gaps = (text.whole, text.gaps) if isinstance(text, Gapped) else (text, ())
        return without(whole, (*gaps, *self.gaps(whole)))

    def gaps(self, text: str) -> list[Gap]:
        """Return where known values stand in ``text``."""
        return [Gap(*span) for span in self._spans(text)]

    def clean_coloured(self, text: str) -> str:
        """Return ``text`` likewise, and without its colours where they stand within a value.

        Diff programs mark which part of a line has changed, and that may be a part of a password.
        """
        shown = self.clean(text)
        if "\x1b" not in shown:
            return shown
        plain = without_escapes(shown)
        clean = self.clean(plain)
        return shown if clean == plain else clean

    def _spans(self, text: str) -> Iterator[tuple[int, int]]:
        yield from self._secrets.spans(text)
        names = self._names.spans(text)
        name, named_to = next(names, None), 0
        for start, end in self._maybes.spans(text):
            while name is not None and name[0] <= start:
                named_to = max(named_to, name[1])
                name = next(names, None)
            if end > named_to:
                yield start, end


class _Texts:
    """Texts that are looked for in others. Safe between threads."""

    def __init__(self) -> None:
        self._forms: frozenset[str] = frozenset()
        self._lengths: Mapping[str, frozenset[int]] = {}
        self._adding = threading.Lock()

    def add(self, written: set[str]) -> None:
        forms = frozenset(form for form in written | set(map(without_escapes, written)) if len(form) >= SHORTEST)
        with self._adding:
            new = forms - self._forms
            if not new:
                return
            lengths = dict(self._lengths)
            for form in new:
                lengths[form[:SHORTEST]] = lengths.get(form[:SHORTEST], frozenset()) | {len(form)}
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
        for start in range(len(text) - SHORTEST + 1):
            for length in lengths.get(text[start : start + SHORTEST], ()):
                if start + length <= len(text) and text[start : start + length] in forms:
                    yield start, start + length


def _forms(value: str) -> Iterator[str]:
    pieces = {piece for line in (value, *value.splitlines()) if len(piece := line.strip()) >= SHORTEST}
    if not pieces:
        return
    for whole in (value, value.strip()):
        yield from _encoded(whole)
    for piece in {*pieces, value}:
        yield from _spellings(piece)


def _encoded(value: str) -> Iterator[str]:
    content = value.encode("utf-8", "surrogatepass")
    for encode in (b64encode, urlsafe_b64encode):
        padded = encode(content).decode("ascii")
        yield padded
        yield padded.rstrip("=")


def _spellings(piece: str) -> Iterator[str]:
    yield piece
    yield piece.replace("'", "''")
    plain_json = json.dumps(piece, ensure_ascii=False)[1:-1]
    go_json = plain_json.translate(_GO_JSON_ESCAPES)
    yield plain_json
    yield go_json
    yield json.dumps(piece)[1:-1]
    yield _go_quoted(piece)
    # An annotation that holds an applied object is JSON in JSON, or JSON in %q.
    yield json.dumps(plain_json, ensure_ascii=False)[1:-1]
    yield _go_quoted(go_json)
    if go_json != plain_json:  # an error that quotes the value with %q, in JSON
        yield json.dumps(_go_quoted(piece), ensure_ascii=False)[1:-1].translate(_GO_JSON_ESCAPES)
    if _UNUSUAL.search(piece):  # all others are written alike by JSON, %q and YAML
        yield _go_quoted(_go_quoted(piece))
        yield json.dumps(go_json, ensure_ascii=False)[1:-1]
        yield _yaml_quoted(piece)
        yield _yaml_quoted(go_json)


def _go_quoted(text: str) -> str:
    """Return ``text`` as Go's ``%q`` writes it, without the quotes."""
    if text.isprintable() and "\\" not in text and '"' not in text:
        return text
    return "".join(_GO_ESCAPES.get(character) or _go_character(character) for character in text)


def _go_character(character: str) -> str:
    if character.isprintable():
        return character
    code = ord(character)
    if code < ord(" ") or code == 0x7F:  # noqa: PLR2004  # DEL
        return f"\\x{code:02x}"
    return f"\\u{code:04x}" if code <= 0xFFFF else f"\\U{code:08x}"  # noqa: PLR2004  # what four digits hold


def _yaml_quoted(text: str) -> str:
    """Return ``text`` as Go's YAML writes it in double quotes, without them. An emoji is not printable there."""
    return "".join(_YAML_ESCAPES.get(character) or _yaml_character(character) for character in text)


def _yaml_character(character: str) -> str:
    code = ord(character)
    if code > 0xFFFF:  # noqa: PLR2004  # what four digits hold
        return f"\\U{code:08X}"
    if code in {0xFEFF, 0xFFFE, 0xFFFF}:
        return f"\\u{code:04X}"
    return f"\\x{code:02X}" if code < ord(" ") or 0x7F <= code < 0xA0 else character  # noqa: PLR2004  # DEL, C1


def without_logins(text: str) -> str:
    """Return a text with ``***`` for who logs in by an address in it, as in ``https://name:password@host``.

    kustomize takes such an address for a path first, and writes it with one slash (seen).
    """
    return _LOGIN.sub(r"\1***", text) if ":/" in text else text
