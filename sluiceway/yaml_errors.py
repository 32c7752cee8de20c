"""Explains why a text is not YAML, the same way for ``sluiceway.yaml``, workflows and manifests.

All words are fixed ones, ours or the parser's: nothing of the text is in them.
"""

import re
from contextlib import suppress
from typing import NamedTuple

import yaml

try:
    from yaml import CSafeLoader as _Loader
# pragma: no cover - a PyYAML built without libyaml reads the same, ten times slower
except ImportError:
    from yaml import SafeLoader as _Loader  # type: ignore[assignment]

_HINTS = {
    "mapping values are not allowed in this context": (
        "a `: ` where no key can stand: check the indentation, and put text that holds `: ` in quotes"
    ),
    "found character that cannot start any token": (
        "a tab, `@`, `%` or backquote can't start a value: indent with spaces, and put such text in quotes"
    ),
    "could not find expected ':'": "a key without a `:`, or a line of text that is not indented enough",
    "did not find expected node content": "a value is missing: write it, and close the `[` or `{` before it",
    "did not find expected key": "a line that fits no key: check the indentation and the quotes",
    "did not find expected '-' indicator": "a line among list items that doesn't start with `- `",
    "found unexpected end of stream": "a quote that is never closed: close it",
    "found unknown escape character": "a backslash in double quotes that is no escape: double it, or use single quotes",
    "exceeded maximum nesting depth": "it is nested too deep: nest it less",
    "did not find expected ',' or ']'": "a `[` without its `]`, or a missing comma",
    "did not find expected ',' or '}'": "a `{` without its `}`, or a missing comma",
}
# The parser notices these where the file goes on or ends; a person has to look where the thing was opened.
_OPENED_EARLIER = {
    "could not find expected ':'",
    "found unexpected end of stream",
    "did not find expected ',' or ']'",
    "did not find expected ',' or '}'",
}
# A line that is no `key: value` is read on as text, up to the colon of the next.
_BEGUN_ABOVE = {"mapping values are not allowed in this context"}
_TABS = {
    "found a tab character that violates indentation",
    "found a tab character where an indentation space is expected",
}

_BREAK = re.compile("\r\n|[\r\n\x85\u2028\u2029]")
_LIKE_A_SPACE = re.compile("[\xa0\u2000-\u200b\u202f\u205f\u2060\u3000\ufeff]")
_AS_A_SPACE = re.compile(rf"""( *+)(?:(?:- ++)*+(?:[\w./"'-]++: *+)?|-)({_LIKE_A_SPACE.pattern})""")
"""One of these in a line's indentation, or right behind its dash or its key."""
_TITLE = re.compile(r"(?:\w|[/*=$]{1,3}[ \w=])(?!.*:(?:\s|$))")
_TEMPLATE = re.compile(r"""[^"'#$]*?\{[{%]""")
_PASTED = (
    (("```", "~~~"), "a Markdown fence: take it out, and the text around it"),
    (("<<<<<<< ", ">>>>>>> "), "a marker of a merge conflict: resolve the conflict"),
)


class Cause(NamedTuple):
    """Where to look (1-based), and what is wrong there with what helps."""

    line: int
    column: int
    message: str


def explain_yaml_error(text: str, error: yaml.YAMLError) -> Cause:
    """Return why the parser refused ``text``. What was pasted or saved into it counts more than where it gave up."""
    if isinstance(error, yaml.reader.ReaderError):
        # libyaml counts bytes here
        before = text.encode("utf-8", "replace")[: max(error.position, 0)]
        return Cause(
            before.count(b"\n") + 1,
            1,
            "a control character, as in the colours of a terminal: take it out",
        )
    said = getattr(error, "problem", None) or "can't be read"
    names = (
        ("context_mark", "problem_mark")
        if said in _OPENED_EARLIER
        else ("problem_mark", "context_mark")
    )
    places = [
        (mark.line + 1, mark.column + 1) for name in names if (mark := getattr(error, name, None))
    ] or [(1, 1)]
    words = (
        "a tab in the indentation: indent with spaces" if said in _TABS else _HINTS.get(said, said)
    )
    suspects = [line for line, _ in places]
    if said in _BEGUN_ABOVE and suspects[0] > 1:
        suspects.append(suspects[0] - 1)
    return find_non_yaml(text, *suspects) or Cause(*places[0], words)


def find_non_yaml(text: str, *suspects: int) -> Cause | None:
    """Return what is no YAML in a text that could not be used, if it can be told. ``suspects`` are lines to look at."""
    lines = _lines(text)
    for number, line in enumerate(lines, start=1):
        for marks, words in _PASTED:
            if line.startswith(marks):
                return Cause(number, 1, words)
    causes = (_in_line(number, lines[number - 1]) for number in suspects if number <= len(lines))
    return find_fake_space(text) or next(filter(None, causes), None) or _title(lines)


def find_fake_space(text: str) -> Cause | None:
    """Return the first place where what only looks like a space shapes a line, as in text from a web page.

    The parser may well take it: as a letter of a key, one level further out. In quotes and in a block text it is a
    letter by right.
    """
    if text.isascii() or not _LIKE_A_SPACE.search(text, text.startswith("\ufeff")):
        return None
    matches = enumerate(map(_AS_A_SPACE.match, _lines(text)))
    suspects = {(number, found.end(1)): found for number, found in matches if found}
    with suppress(yaml.YAMLError):
        for token in yaml.scan(text, _Loader) if suspects else ():
            if isinstance(token, yaml.ScalarToken) and token.plain:
                found = suspects.get((token.start_mark.line, token.start_mark.column))
                if found and found[2] in token.value:
                    return _no_space(token.start_mark.line + 1, found)
    return None


def _lines(text: str) -> list[str]:
    return _BREAK.split(text.removeprefix("\ufeff"))


def _in_line(number: int, line: str) -> Cause | None:
    if found := _AS_A_SPACE.match(line):
        return _no_space(number, found)
    if found := _TEMPLATE.match(line):
        return Cause(
            number,
            found.end() - 1,
            "a placeholder of a template: fill it in first, or put it in quotes",
        )
    return None


def _no_space(line: int, found: re.Match[str]) -> Cause:
    name = {"\xa0": "a no-break space", "\ufeff": "a byte order mark"}.get(
        found[2], "an invisible character"
    )
    words = f"{name} (U+{ord(found[2]):04X}), which is no space to YAML: type a space in its place, or take it out"
    return Cause(line, found.end(), words)


def _title(lines: list[str]) -> Cause | None:
    for number, line in enumerate(lines, start=1):
        if _TITLE.match(line):
            return Cause(
                number,
                1,
                "a title, or other text that is no `key: value`: take it out, or put `#` before it",
            )
        if line.strip() and not line.lstrip().startswith(("#", "---")):
            break
    return None
