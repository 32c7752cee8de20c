"""Finds the values that errors and warnings of kubectl and helm quote, to keep them out of the job log.

A value is recognised by its form, whoever wrote the sentence around it: the API server, a webhook, a chart or a
library (decision 0123).
"""

import re
from collections.abc import Iterator, Sequence
from typing import Literal

from sluiceway.job_log.gaps import LINE_CUT_NOTE, OUTPUT_CUT_NOTE, Gap

# Expressions are made when they are first needed: most commands write nothing to stderr.
_TEXT = r'"(?:[^"\\]|\\.)*+"'
_ALONE = r"(?<![\w\])}{$])"
"""Before a bracket that is no part of a path (``labels["a"]``), a pattern (``[a-z]{2}``) or a template."""

_REFUSED = r'(?:(?:Invalid|Unsupported|Duplicate) value|: Not found): (?!null\b|"")|\[=(?=\\*")'
"""Before the value of a field that the API server refuses."""

_CLOSED = (
    r'"[{\[]{1,9}\\"',  # a text that holds JSON
    # a map in JSON or Python
    r"""\{\s*+\\*+(?:"[^"]{0,400}"|"(?:[^"\\]|\\.){0,400}+"|'[^']{0,400}')\s*+:""",
    # a list; drop=["ALL"] is Pod Security's advice
    rf"""{_ALONE}(?<!drop=)\[[\[{{ ]{{0,9}}\\*+["']""",
    r"(?:(?<=\w\w)|(?<=\{\}))\{(?![{}])",  # Go's %#v, behind the name of a type
    rf"{_ALONE}\[{{1,9}}(?:-?\d[\d.]*+|true|false|null|\]|\{{\}})\]*+,",
    # Go's %v of a list of words
    rf"{_ALONE}\[[^\s\[\]{{'\",]++(?<!:)(?: [^\s\[\]{{'\",]++(?<!:))++\]",
    # the same with commas, as in a policy's message
    rf"{_ALONE}\[[^\s\[\],]++(?:, ?[^\s\[\],]++)++\](?![*+{{])",
)
"""How a value begins that ends at its closing bracket."""

_OPEN = (
    r"\bmap\[(?!(?:string|interface \{\})?\])",
    rf"&\{{|{_ALONE}(?:\[\{{|\{{[\w./-]++[:= ])",
    r"%!\w\(|(?<=can't iterate over )|(?<=are not identical: )|(?<=in patch list:)|(?<=in merging list:)",
    r"[{\[](?:$|\\+n)",  # JSON of several lines
    # YAML
    r"(?:^ *+|(?<=: )|(?<=\\n))(?:apiVersion: [\w./-]++|(?:data|stringData|metadata|spec):)(?:$|\\+n)",
    r"\\n@@ -\d",
)
"""How a value begins whose end can't be told: Go's ``%v`` writes brackets and line breaks of a text as they are."""

_IGNORED = r"(?:with non table for [^(]{0,1000}|Ignoring non-table value )\("
"""Before the value in helm's warning of values that it can't merge."""

_VALUE = rf"(?P<refused>{_REFUSED})|(?P<ignored>{_IGNORED})|(?P<closed>{'|'.join(_CLOSED)})|{'|'.join(_OPEN)}"
_SCALAR = rf"{_TEXT}|(?:-?\d[\d.e+-]*+|true|false)(?=$|[:,\]])"
_GO_TYPE = r"(?:[&*\w.]|\[\](?=[\w*])|\[string\]| \{\})*+(?=[{\[(])"
_PIECE = rf"""{_TEXT}|'(?:[^'\\]|\\.)*+'|["'{{}}\[\]()]"""

_LOGGED = (
    r"(?:Error: [\w .-]{1,200}: exit status \d+: )?"
    r'(?:(?:time=\S+ )?level=[A-Z]+ msg=|[IWEF]\d{0,4} [^\]]{1,80}\] ")'
)
"""How a log begins that is one line, in which what it tells is quoted once more."""

_OF_HELM = rf"{_LOGGED}|Error: |\w+\.go:\d+: |\d{{4}}/\d\d/\d\d [\d:]{{8}} warning: "
_NEAR = 1000
_SHORTEST = 4


class QuotedValues:
    """Finds the values in the stderr of one command, line by line (a ``Sieve``)."""

    def __init__(self) -> None:
        self._within: Literal["diff", "warning", "end of warning", "error"] | None = None

    def __call__(self, line: str) -> Sequence[Gap] | None:
        """Return what is left out of the next line; None for all of it."""
        if self._within == "warning":
            self._within = "end of warning" if line.endswith(")") else "warning"
            return None
        if self._within == "error" or (
            self._within == "end of warning" and not re.match(_OF_HELM, line)
        ):
            return None
        if line.startswith("@@ -") or (
            self._within == "diff" and re.match(r"[+-]| (?!&& )|$", line)
        ):
            self._within = "diff"
            # nothing else says which field of a Pod it is
            changed = re.match(r'[+-] *"\w+": ', line)
            return [Gap(changed.end(), len(line))] if changed else None
        self._within = None
        return list(self._gaps(line))

    def _gaps(self, line: str) -> Iterator[Gap]:
        logged = re.match(_LOGGED, line) is not None
        at = 0
        while found := re.compile(_VALUE).search(line, at):
            form = found.lastgroup
            start = found.end() if form in ("refused", "ignored") else found.start()
            if form == "refused" and not re.compile(rf'["\\\d-]|{_SCALAR}|{_GO_TYPE}').match(
                line, start
            ):
                at = start  # the server left the value out, and says why it refuses
                continue
            end = _end(line, start) if form in ("refused", "closed") and not logged else None
            if end is None:
                yield Gap(start, len(line), LINE_CUT_NOTE if logged else self._cut_off(line, form))
                return
            yield Gap(start, end)
            yield from _repeated(line, start, end)
            at = end

    def _cut_off(self, line: str, form: str | None) -> str:
        """Remember how far a value may reach whose end is not known, and return what is said of that."""
        if form == "ignored":
            self._within = "end of warning" if line.endswith(")") else "warning"
        elif not line.startswith("Warning: "):  # a server's warning is a header, which has one line
            self._within = "error"
        return OUTPUT_CUT_NOTE if self._within == "error" else LINE_CUT_NOTE


def _end(line: str, start: int) -> int | None:
    """Return where a value in JSON or in Go's syntax ends; None where it does not, in this line."""
    if scalar := re.compile(_SCALAR).match(line, start):
        return scalar.end()
    typed = re.compile(_GO_TYPE).match(line, start)
    if typed is None:
        return None
    depth = 0
    for piece in re.compile(_PIECE).finditer(line, typed.end()):
        if piece[0] in ('"', "'") or line[piece.start() - 1] == "\\":
            return None
        depth += (piece[0] in "{[(") - (piece[0] in "}])")
        if not depth:
            return piece.end()
    return None


def _repeated(line: str, start: int, end: int) -> Iterator[Gap]:
    """Yield where the explanation behind a refused text says it again."""
    text = line[start + 1 : end - 1]
    if line[start] == '"' and len(text) >= _SHORTEST:
        at = end
        while (at := line.find(text, at, end + _NEAR + 2 * len(text))) >= 0:
            yield Gap(at, at + len(text))
            at += len(text)
