"""Formats text for users, and escapes untrusted text for terminals, logs and Markdown.

The names of stacks, objects and fields come from repos and clusters, so an attacker may have chosen
them. All such text passes through :func:`make_visible` before a user sees it.
"""

import re
from collections.abc import Callable, Sequence

_SECONDS_PER_MINUTE = 60

# Characters that Python considers printable, but that display nothing: fillers, the grapheme
# joiner, variation selectors and blank symbols.
_BLANK_CHARACTER = re.compile(
    "[\u034f\u115f\u1160\u17b4\u17b5\u180b-\u180f\u2800\u3164\ufe00-\ufe0f\uffa0"
    "\U00016fe4\U0001d159\U000e0100-\U000e01ef]"
)

_MARKDOWN_SYNTAX = re.compile(r"[\\`*_\[\]<>&|~#@!$]")
_HTML_ENTITIES = {"<": "&lt;", ">": "&gt;", "&": "&amp;"}

# The start of what GitHub turns into a mention, an issue link, a web link or an emoji. The match
# ends before `//` and `.`, because a character inserted after them would become part of the host.
_AUTOLINK_START = re.compile(r"[@#]|:(?=//|[\w+-]+:)|GH-|www(?=\.)", re.IGNORECASE)
_COMMIT_HASH = re.compile(r"((?<![0-9A-Za-z])[0-9A-Fa-f]{7,40}(?![0-9A-Za-z]))")

# GitHub ignores a code span with a fence of more than 80 backticks, so a span can contain 79.
_TOO_MANY_BACKTICKS = re.compile("(`{79})`")

_QUOTATION_OR_WORD = re.compile(
    r"""
    (?<![^ (])   # Start after a space or a bracket, so that no two code spans touch.
    (?: `(?P<quoted>[^`]++)` (?![^ .,;:)])
      | (?P<word>[^ (][^ ]*+)
    )
    """,
    re.VERBOSE,
)


def make_visible(text: str) -> str:
    """Return ``text`` on one line, with control characters and invisible characters escaped.

    This keeps a name from redrawing the terminal with an ANSI sequence or a bidi mark, and keeps
    two different names from looking alike. It also escapes GitHub's workflow commands, which start
    with ``::`` at the beginning of a line or with ``##[`` anywhere.
    """
    if not text.isprintable():
        text = "".join(char if char.isprintable() else _escape_character(char) for char in text)
    if not text.isascii():
        text = _BLANK_CHARACTER.sub(lambda match: _escape_character(match[0]), text)

    text = text.replace("##[", r"\x23#[")
    if text.lstrip().startswith("::"):
        return text.replace(":", r"\x3a", 1)
    return text


def to_code_span(text: str) -> str:
    """Wrap ``text`` in a Markdown code span, in which nothing is a mention, a link or markup."""
    content = _TOO_MANY_BACKTICKS.sub(r"\1\\x60", make_visible(text))
    longest_run = max(map(len, re.findall("`+", content)), default=0)
    fence = "`" * (longest_run + 1)

    # Markdown strips one space from each end of a span, so the padding is not displayed.
    needs_padding = (
        not content.strip() or "`" in (content[0], content[-1]) or content[0] == content[-1] == " "
    )
    if needs_padding:
        content = f" {content} "
    return f"{fence}{content}{fence}"


def escape_markdown(text: str) -> str:
    """Escape a sentence with untrusted names, so that GitHub displays it as plain text."""
    # GitHub also links anything that looks like a commit hash. A code span prevents that, and
    # unlike a zero-width space it keeps the hash copyable.
    parts = _COMMIT_HASH.split(make_visible(text))
    parts[::2] = map(_escape_syntax_and_links, parts[::2])
    parts[1::2] = map(to_code_span, parts[1::2])
    return "".join(parts)


def message_to_markdown(message: str, code_span: Callable[[str], str] = to_code_span) -> str:
    """Escape a note or a reason, and put what the user may want to copy into code spans.

    That is anything in backticks, and any word that contains ``::``, such as a Pulumi URN.
    """
    parts = []
    position = 0
    for match in _QUOTATION_OR_WORD.finditer(message):
        if match["quoted"]:
            literal, end = match["quoted"], match.end()
        else:
            literal = match["word"].rstrip(".,;:)")
            end = match.start() + len(literal)
            if "::" not in literal:
                continue
        parts.append(escape_markdown(message[position : match.start()]))
        parts.append(code_span(literal))
        position = end
    parts.append(escape_markdown(message[position:]))
    return "".join(parts)


def join_names(names: Sequence[str], limit: int = 5) -> str:
    """Join the first names with commas, and count the others: ``a, b and 3 more``."""
    joined = ", ".join(names[:limit])
    if len(names) > limit:
        return f"{joined} and {len(names) - limit} more"
    return joined


def format_count(count: int, noun: str) -> str:
    """Format a count as ``1 stack`` or ``2 stacks``."""
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"


def format_duration(seconds: float) -> str:
    """Format a duration as ``0.4 s`` or ``2 min 5 s``."""
    if seconds < _SECONDS_PER_MINUTE:
        return f"{seconds:.1f} s"
    minutes, remainder = divmod(round(seconds), _SECONDS_PER_MINUTE)
    return f"{minutes} min {remainder} s"


def _escape_character(char: str) -> str:
    return char.encode("unicode_escape").decode("ascii")


def _escape_syntax_and_links(text: str) -> str:
    # GitHub finds links in the rendered text, so a backslash does not stop it. A zero-width space
    # does.
    text = _AUTOLINK_START.sub("\\g<0>\u200b", text)
    return _MARKDOWN_SYNTAX.sub(lambda match: _HTML_ENTITIES.get(match[0], f"\\{match[0]}"), text)
