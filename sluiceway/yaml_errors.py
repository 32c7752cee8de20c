"""Explains why a file is not valid YAML, for ``sluiceway.yaml``, workflows and manifests alike.

The parser's messages are cryptic, and often point past the real mistake. This module translates
them, and looks for common causes such as a pasted Markdown fence or a no-break space. A message
never quotes the file, which may contain secrets.
"""

import re
from contextlib import suppress
from typing import NamedTuple

import yaml

# A PyYAML that was built without libyaml gives the same results, but is ten times slower.
FastSafeLoader = yaml.CSafeLoader if yaml.__with_libyaml__ else yaml.SafeLoader

_TAB_IN_INDENTATION = "a tab in the indentation: indent with spaces"

# Our message for each of the parser's.
_MESSAGES = {
    "mapping values are not allowed in this context": (
        "a `: ` where no key is allowed: check the indentation, and quote text that contains `: `"
    ),
    "found character that cannot start any token": (
        "a tab, `@`, `%` or backquote can't start a value: indent with spaces, and put such text "
        "in quotes"
    ),
    "could not find expected ':'": (
        "a key without a `:`, or a line of text that is not indented enough"
    ),
    "did not find expected node content": (
        "a value is missing: write it, and close the `[` or `{` before it"
    ),
    "did not find expected key": (
        "a line that belongs to no key: check the indentation and the quotes"
    ),
    "did not find expected '-' indicator": "a line among list items that doesn't start with `- `",
    "found unexpected end of stream": "a quote that is never closed: close it",
    "found unknown escape character": (
        "an invalid escape in double quotes: double the backslash, or use single quotes"
    ),
    "exceeded maximum nesting depth": "it is nested too deeply: use fewer levels",
    "did not find expected ',' or ']'": "a `[` without its `]`, or a missing comma",
    "did not find expected ',' or '}'": "a `{` without its `}`, or a missing comma",
    "found a tab character that violates indentation": _TAB_IN_INDENTATION,
    "found a tab character where an indentation space is expected": _TAB_IN_INDENTATION,
}

# The parser reports these where it gives up, but the mistake is where the construct was opened.
_UNCLOSED_PROBLEMS = {
    "could not find expected ':'",
    "found unexpected end of stream",
    "did not find expected ',' or ']'",
    "did not find expected ',' or '}'",
}

# The parser reads a line that is not `key: value` as text, and fails at the next line's colon.
_PROBLEMS_OF_PREVIOUS_LINE = {"mapping values are not allowed in this context"}

_BYTE_ORDER_MARK = "\ufeff"
_LINE_BREAK = re.compile("\r\n|[\r\n\x85\u2028\u2029]")

# Characters that look like a space or are invisible, but that YAML treats as letters.
_FAKE_SPACE = re.compile("[\xa0\u2000-\u200b\u202f\u205f\u2060\u3000\ufeff]")
_FAKE_SPACE_NAMES = {"\xa0": "a no-break space", _BYTE_ORDER_MARK: "a byte order mark"}

# A fake space in a line's indentation, or directly after its dash or its key.
_MISPLACED_FAKE_SPACE = re.compile(
    r"(?P<indent> *+)"
    r"""(?:(?>- ++)*+(?:[\w./"'-]++: *+)?|-)"""
    rf"(?P<character>{_FAKE_SPACE.pattern})"
)

# A line that starts like prose or a heading, and has no key.
_TITLE = re.compile(r"(?:\w|[/*=$]{1,3}[ \w=])(?!.*:(?:\s|$))")

# A line up to `{{` or `{%`, unless a quote, a comment or a `$` comes first.
_TEMPLATE_START = re.compile(r"""[^"'#$]*?\{[{%]""")


class Cause(NamedTuple):
    """The 1-based position of a mistake, and a message that explains how to fix it."""

    line: int
    column: int
    message: str


def explain_yaml_error(text: str, error: yaml.YAMLError) -> Cause:
    """Explain why the parser rejected ``text``."""
    if isinstance(error, yaml.reader.ReaderError):
        # libyaml gives this position in bytes.
        preceding = text.encode("utf-8", "replace")[: max(error.position, 0)]
        line = preceding.count(b"\n") + 1
        return Cause(line, 1, "a control character, such as a terminal colour code: remove it")

    problem = getattr(error, "problem", None) or "can't be read"
    positions = _get_positions(error, prefer_context=problem in _UNCLOSED_PROBLEMS)
    line, column = positions[0]

    suspect_lines = [position[0] for position in positions]
    if problem in _PROBLEMS_OF_PREVIOUS_LINE and line > 1:
        suspect_lines.append(line - 1)

    # Pasted text is a more helpful explanation than the place where the parser gave up.
    if cause := find_non_yaml(text, *suspect_lines):
        return cause
    return Cause(line, column, _MESSAGES.get(problem, problem))


def find_non_yaml(text: str, *suspect_lines: int) -> Cause | None:
    """Look for something that does not belong in a YAML file that has turned out to be unusable."""
    lines = _split_lines(text)
    if cause := _find_pasted_marker(lines) or find_fake_space(text):
        return cause

    for number in suspect_lines:
        if number <= len(lines) and (cause := _check_suspect_line(number, lines[number - 1])):
            return cause
    return _find_title(lines)


def find_fake_space(text: str) -> Cause | None:
    """Find the first fake space that changes a line's structure, as in text from a web page.

    The parser often accepts one, as the first letter of a key that is then indented less than it
    appears to be. In quoted strings and block scalars, such a character is legitimate.
    """
    start = 1 if text.startswith(_BYTE_ORDER_MARK) else 0
    if text.isascii() or not _FAKE_SPACE.search(text, start):
        return None

    # The keys are 0-based positions at which a token with a fake space would start.
    candidates = {}
    for index, line in enumerate(_split_lines(text)):
        if match := _MISPLACED_FAKE_SPACE.match(line):
            candidates[index, match.end("indent")] = match
    if not candidates:
        return None

    with suppress(yaml.YAMLError):
        for token in yaml.scan(text, FastSafeLoader):
            if not (isinstance(token, yaml.ScalarToken) and token.plain):
                continue
            match = candidates.get((token.start_mark.line, token.start_mark.column))
            if match and match["character"] in token.value:
                return _describe_fake_space(token.start_mark.line + 1, match)
    return None


def _get_positions(error: yaml.YAMLError, *, prefer_context: bool) -> list[tuple[int, int]]:
    """Return the 1-based lines and columns that an error names, the most useful first."""
    marks = [getattr(error, "problem_mark", None), getattr(error, "context_mark", None)]
    if prefer_context:
        marks.reverse()
    positions = [(mark.line + 1, mark.column + 1) for mark in marks if mark]
    return positions or [(1, 1)]


def _split_lines(text: str) -> list[str]:
    return _LINE_BREAK.split(text.removeprefix(_BYTE_ORDER_MARK))


def _find_pasted_marker(lines: list[str]) -> Cause | None:
    for number, line in enumerate(lines, start=1):
        if line.startswith(("```", "~~~")):
            return Cause(number, 1, "a Markdown fence: remove it and the text around it")
        if line.startswith(("<<<<<<< ", ">>>>>>> ")):
            return Cause(number, 1, "a merge conflict marker: resolve the conflict")
    return None


def _check_suspect_line(number: int, line: str) -> Cause | None:
    if match := _MISPLACED_FAKE_SPACE.match(line):
        return _describe_fake_space(number, match)
    if match := _TEMPLATE_START.match(line):
        message = "a template placeholder: fill it in first, or put it in quotes"
        return Cause(number, match.end() - 1, message)
    return None


def _describe_fake_space(line: int, match: re.Match[str]) -> Cause:
    character = match["character"]
    name = _FAKE_SPACE_NAMES.get(character, "an invisible character")
    message = (
        f"{name} (U+{ord(character):04X}), which YAML does not treat as a space: "
        "replace it with a space, or remove it"
    )
    return Cause(line, match.end(), message)


def _find_title(lines: list[str]) -> Cause | None:
    """Check whether the first line with content is prose instead of YAML."""
    for number, line in enumerate(lines, start=1):
        if _TITLE.match(line):
            message = "a title or other text that is not `key: value`: remove it, or comment it out"
            return Cause(number, 1, message)
        if line.strip() and not line.lstrip().startswith(("#", "---")):
            break
    return None
