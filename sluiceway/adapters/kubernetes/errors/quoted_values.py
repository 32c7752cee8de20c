"""Finds the values that errors and warnings of kubectl and helm quote, to keep them out of the log.

Such a value may be a secret that Sluiceway has never seen, and so can't mask. It is recognised by
its form, such as JSON or a Go struct, whoever wrote the message around it: the API server, a
webhook, a chart or a library. If it is unclear where a value ends, everything after it is cut.
"""

import re
from collections.abc import Iterator, Sequence
from typing import Literal

from sluiceway.job_log.gaps import LINE_CUT_NOTE, OUTPUT_CUT_NOTE, Gap

# The patterns are compiled on first use, because most commands write nothing to stderr.

_STRING = r'"(?>[^"\\]|\\.)*+"'

_DETACHED = r"(?<![\w\])}{$])"
"""Before a bracket that is not part of a path (``labels["a"]``), a regex or a template."""

_BEFORE_REFUSED_VALUE = (
    r'(?:(?:Invalid|Unsupported|Duplicate) value|: Not found): (?!null\b|"")|\[=(?=\\*")'
)
"""The words before the value of a field that the API server refuses."""

_BEFORE_UNMERGED_VALUE = r"(?:with non table for [^(]{0,1000}|Ignoring non-table value )\("
"""The words before the value in helm's warning about values that it can't merge."""

_BRACKETED_VALUE_STARTS = (
    # A string that contains JSON.
    r'"[{\[]{1,9}\\"',
    # A map in JSON or Python.
    r"""\{\s*+\\*+(?:"[^"]{0,400}"|"(?>[^"\\]|\\.){0,400}+"|'[^']{0,400}')\s*+:""",
    # A list of strings, except for Pod Security's advice `drop=["ALL"]`.
    rf"""{_DETACHED}(?<!drop=)\[[\[{{ ]{{0,9}}\\*+["']""",
    # Go's %#v, which follows the name of a type.
    r"(?:(?<=\w\w)|(?<=\{\}))\{(?![{}])",
    # A JSON list that starts with something other than a string.
    rf"{_DETACHED}\[{{1,9}}(?:-?\d[\d.]*+|true|false|null|\]|\{{\}})\]*+,",
    # Go's %v of a list of words.
    rf"{_DETACHED}\[[^\s\[\]{{'\",]++(?<!:)(?> [^\s\[\]{{'\",]++(?<!:))++\]",
    # A list of words with commas, as in the message of a policy.
    rf"{_DETACHED}\[[^\s\[\],]++(?>, ?[^\s\[\],]++)++\](?![*+{{])",
)
"""The starts of values that end at their closing bracket."""

_UNBOUNDED_VALUE_STARTS = (
    # Go's %v of a map, but not the type `map[string]...`.
    r"\bmap\[(?!(?:string|interface \{\})?\])",
    # Go's %v of a struct, a pointer to one, or a list of them.
    rf"&\{{|{_DETACHED}(?:\[\{{|\{{[\w./-]++[:= ])",
    # Go's output for a wrong format verb, and messages that end with a bare value.
    r"%!\w\(|(?<=can't iterate over )|(?<=are not identical: )",
    r"(?<=in patch list:)|(?<=in merging list:)",
    # JSON on several lines.
    r"[{\[](?:$|\\+n)",
    # YAML.
    (
        r"(?:^ *+|(?<=: )|(?<=\\n))"
        r"(?:apiVersion: [\w./-]++|(?:data|stringData|metadata|spec):)(?:$|\\+n)"
    ),
    # A diff inside a quoted string.
    r"\\n@@ -\d",
)
"""The starts of values whose end is unknown. Go's ``%v`` doesn't escape brackets or line breaks."""

_VALUE_START = "|".join(
    (
        f"(?P<refused>{_BEFORE_REFUSED_VALUE})",
        f"(?P<unmerged>{_BEFORE_UNMERGED_VALUE})",
        f"(?P<bracketed>{'|'.join(_BRACKETED_VALUE_STARTS)})",
        *_UNBOUNDED_VALUE_STARTS,
    )
)

_SCALAR = rf"{_STRING}|(?:-?\d[\d.e+-]*+|true|false)(?=$|[:,\]])"
_GO_TYPE = r"(?>[&*\w.]|\[\](?=[\w*])|\[string\]| \{\})*+(?=[{\[(])"
"""The name of a Go type before an opening bracket. It may be empty."""
_REFUSED_VALUE_START = rf'["\\\d-]|{_SCALAR}|{_GO_TYPE}'
_STRING_QUOTE_OR_BRACKET = rf"""{_STRING}|'(?>[^'\\]|\\.)*+'|["'{{}}\[\]()]"""

_LOG_RECORD = (
    r"(?:Error: [\w .-]{1,200}: exit status \d+: )?"
    r'(?:(?:time=\S+ )?level=[A-Z]+ msg=|[IWEF]\d{0,4} [^\]]{1,80}\] ")'
)
"""The start of a structured log record. It is one line, in which the message is quoted again."""

_HELM_MESSAGE = rf"{_LOG_RECORD}|Error: |\w+\.go:\d+: |\d{{4}}/\d\d/\d\d [\d:]{{8}} warning: "

_DIFF_LINE = r"[+-]| (?!&& )|$"
"""A line of a diff. Helm starts the error of the next object with `` && ``."""
_DIFF_FIELD_NAME = r'[+-] *"\w+": '

_MAX_REPETITION_DISTANCE = 1000
_MIN_REPEATED_LENGTH = 4

_State = Literal["normal", "in diff", "in warning", "after warning", "cut"]


class QuotedValues:
    """A ``Sieve`` that finds the quoted values in the stderr of one command, line by line."""

    def __init__(self) -> None:
        self._state: _State = "normal"

    def __call__(self, line: str) -> Sequence[Gap] | None:
        """Return the parts of the next line to leave out, or None to drop the whole line."""
        if self._state == "cut":
            return None
        if self._state == "in warning":
            self._continue_warning(line)
            return None
        # The closing parenthesis may belong to the value. Only a new message proves the end.
        if self._state == "after warning" and not re.match(_HELM_MESSAGE, line):
            return None

        if line.startswith("@@ -") or (self._state == "in diff" and re.match(_DIFF_LINE, line)):
            self._state = "in diff"
            # Keep the name of a changed field: nothing else says which field of a Pod was refused.
            field_name = re.match(_DIFF_FIELD_NAME, line)
            return [Gap(field_name.end(), len(line))] if field_name else None

        self._state = "normal"
        return list(self._find_gaps(line))

    def _find_gaps(self, line: str) -> Iterator[Gap]:
        is_log_record = re.match(_LOG_RECORD, line) is not None
        position = 0
        while match := re.compile(_VALUE_START).search(line, position):
            form = match.lastgroup
            start = match.end() if form in ("refused", "unmerged") else match.start()
            if form == "refused" and not re.compile(_REFUSED_VALUE_START).match(line, start):
                # The server omitted the value, and only explains why it refuses it.
                position = start
                continue
            if is_log_record:
                yield Gap(start, len(line), LINE_CUT_NOTE)
                return

            end = _find_value_end(line, start) if form in ("refused", "bracketed") else None
            if end is None:
                yield Gap(start, len(line), self._begin_cut(line, form))
                return
            yield Gap(start, end)
            yield from _find_repetitions(line, start, end)
            position = end

    def _begin_cut(self, line: str, form: str | None) -> str:
        """Remember how far a value with an unknown end may reach, and return the note to show."""
        if form == "unmerged":
            self._continue_warning(line)
            return LINE_CUT_NOTE
        # A warning of the API server comes from an HTTP header, so it has only one line.
        if line.startswith("Warning: "):
            return LINE_CUT_NOTE
        self._state = "cut"
        return OUTPUT_CUT_NOTE

    def _continue_warning(self, line: str) -> None:
        self._state = "after warning" if line.endswith(")") else "in warning"


def _find_value_end(line: str, start: int) -> int | None:
    """Return the end of a value in JSON or Go syntax, or None if it doesn't end in this line."""
    if scalar := re.compile(_SCALAR).match(line, start):
        return scalar.end()
    go_type = re.compile(_GO_TYPE).match(line, start)
    if go_type is None:
        return None

    depth = 0
    for token in re.compile(_STRING_QUOTE_OR_BRACKET).finditer(line, go_type.end()):
        # After an unclosed quote or a second level of escaping, brackets can't be counted.
        if token[0] in ('"', "'") or line[token.start() - 1] == "\\":
            return None
        if token[0] in ("{", "[", "("):
            depth += 1
        elif token[0] in ("}", "]", ")"):
            depth -= 1
        if depth == 0:
            return token.end()
    return None


def _find_repetitions(line: str, start: int, end: int) -> Iterator[Gap]:
    """Yield the places where the explanation after a refused string repeats that string."""
    value = line[start + 1 : end - 1]
    if line[start] != '"' or len(value) < _MIN_REPEATED_LENGTH:
        return
    search_end = end + _MAX_REPETITION_DISTANCE + 2 * len(value)
    position = line.find(value, end, search_end)
    while position >= 0:
        yield Gap(position, position + len(value))
        position = line.find(value, position + len(value), search_end)
