"""Text for people: names from outside made harmless for a terminal, a log or Markdown; counts and durations.

All text from outside passes :func:`visible` before a person sees it.
"""

import re
from collections.abc import Callable, Sequence

_MARKUP = re.compile(r"[\\`*_\[\]<>&|~#@!$]")
_ENTITIES = {"<": "&lt;", ">": "&gt;", "&": "&amp;"}
_LINKING = re.compile(r"[@#]|:(?=//|[\w+-]+:)|GH-|www(?=\.)", re.IGNORECASE)
_TOO_MANY = re.compile("(`{79})`")
"""More backticks in a row than a code span can hold: GitHub's Markdown reads none whose fence is longer than 80."""
_COMMIT = re.compile(r"((?<![0-9A-Za-z])[0-9A-Fa-f]{7,40}(?![0-9A-Za-z]))")
_LITERAL = re.compile(r"(?<![^ (])(?:`(?P<quoted>[^`]++)`(?![^ .,;:)])|(?P<word>[^ (][^ ]*+))")
"""A quotation or a word. Each begins behind a blank or a bracket, so that no two code spans touch."""
_UNSEEN = re.compile(
    "[\u034f\u115f\u1160\u17b4\u17b5\u180b-\u180f\u2800\u3164\ufe00-\ufe0f\uffa0\U00016fe4\U0001d159\U000e0100-\U000e01ef]"
)
"""What counts as printable, and yet shows nothing: fillers, the joiner and selectors that Unicode has renderers ignore,
and signs that are drawn empty."""


def visible(text: str) -> str:
    """Return ``text`` on one line, with everything that a terminal acts on or that can't be seen written as an escape.

    Names come from outside: a control character, an ANSI sequence or a bidi mark in one must not redraw a report, and
    none may become a workflow command in a GitHub log: ``::`` where it starts a line, ``##[`` anywhere. Nor may two
    names look alike because one holds what shows nothing.
    """
    if not text.isprintable():
        text = "".join(char if char.isprintable() else _escape(char) for char in text)
    if not text.isascii():
        text = _UNSEEN.sub(lambda found: _escape(found[0]), text)
    text = text.replace("##[", r"\x23#[")
    start = len(text) - len(text.lstrip())
    if text.startswith("::", start):
        return rf"{text[:start]}\x3a{text[start + 1 :]}"
    return text


def _escape(char: str) -> str:
    return char.encode("unicode_escape").decode("ascii")


def to_code_span(text: str) -> str:
    """Return ``text`` as a code span, in which nothing is a mention, a link, HTML or Markdown."""
    plain = _TOO_MANY.sub(r"\1\\x60", visible(text))
    longest = max((len(run) for run in re.findall("`+", plain)), default=0)
    fence = "`" * (longest + 1)
    # A span that starts or ends with a backtick or is only spaces needs a space of its own, which is not shown.
    space = (
        " "
        if not plain.strip() or "`" in (plain[0], plain[-1]) or (plain[0] == plain[-1] == " ")
        else ""
    )
    return f"{fence}{space}{plain}{space}{fence}"


def escape_markdown(text: str) -> str:
    """Return a sentence that may hold names from outside, so that none of them does anything.

    Backslashes keep Markdown and HTML from being read; GitHub makes mentions, issue and web links and emoji
    (``:tada:``) out of the finished text, so a zero-width space breaks those. It stands before the ``//`` and the dot:
    behind them it would be read as the first letter of a host. What may be a commit, which GitHub links too, is a code
    span: so it can be copied as it is.
    """
    parts = _COMMIT.split(visible(text))
    return "".join(
        to_code_span(part) if index % 2 else _inert(part) for index, part in enumerate(parts)
    )


def message_to_markdown(text: str, span: Callable[[str], str] = to_code_span) -> str:
    """Return a note or a reason as :func:`escape_markdown` does, but with what is to be copied in code spans.

    That is what stands between backticks, and a word with ``::`` such as a URN.
    """
    parts, position = [], 0
    for literal in _LITERAL.finditer(text):
        word = literal["word"] and literal["word"].rstrip(".,;:)")
        if literal["quoted"] or "::" in (word or ""):
            parts += [
                escape_markdown(text[position : literal.start()]),
                span(literal["quoted"] or word),
            ]
            position = literal.start() + len(word or literal[0])
    return "".join([*parts, escape_markdown(text[position:])])


def _inert(text: str) -> str:
    broken = _LINKING.sub("\\g<0>\u200b", text)
    return _MARKUP.sub(lambda found: _ENTITIES.get(found[0], f"\\{found[0]}"), broken)


def listed(names: Sequence[str], most: int = 5) -> str:
    """Write names one after the other: at most ``most``, and how many more there are."""
    more = f" and {len(names) - most} more" if len(names) > most else ""
    return ", ".join(names[:most]) + more


def number(count: int, noun: str) -> str:
    """Return ``count`` with ``noun``, in the plural where there isn't exactly one."""
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"


def format_duration(seconds: float) -> str:
    """Return wall time as ``0.4 s`` or ``2 min 5 s``."""
    if seconds < 60:  # noqa: PLR2004 - a minute
        return f"{seconds:.1f} s"
    minutes, rest = divmod(round(seconds), 60)
    return f"{minutes} min {rest} s"
