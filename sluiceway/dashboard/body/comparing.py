"""Compares the text that a person ticked with a fresh preview. Any job of the repo can rewrite a row as our bot.

Counts, objects and fields must be those of one of the row's forms. Times, links, notes and field managers may differ,
but may hold no markup that could hide the rest.
"""

import glob
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from itertools import takewhile

from sluiceway.dashboard.body.drawing import forms
from sluiceway.dashboard.body.formatting import BodySettings, code_span
from sluiceway.dashboard.body.markers import ending
from sluiceway.dashboard.body.parsing import plain_lines
from sluiceway.dashboard.body.rows import AIM, UNTICKED, DashboardRow, units
from sluiceway.model.rows import Row

DIFFERS = "The row that was ticked did not show what a deploy would do."
HIDES_DELETES = "The row that was ticked did not name what a deploy would delete or replace."
HIDDEN = "HTML or a code block in the issue may have hidden the row that was ticked."

_SLACK = 2_000
"""Characters by which a row's notes and the issue's head may have been longer when the row was shortened."""
_TOKEN = re.compile(
    r"\\[!-/:-@\[-`{-~]|&(?:lt|gt|amp);|(?P<fence>`+)|\[(?P<link>[\w ]+)\]\(https?://[^\s()<>`\\]+\)|[^\\&`\[]+|."
)
_MARKUP = re.compile(r"[<\[\]~$&!`]")
_OUR_INVISIBLES = str.maketrans("", "", "\u200b\u200e")
_COUNT = re.compile(r"(?:\*\*)?\d+ [a-z]+(?:\*\*)?")
_NAMES_A_CHANGE = re.compile(
    r"- \W*(?:\d+ \w+ )?(?:will be|create|update|delete|replace|take over|forget|move|gone|changed)\b",
    re.IGNORECASE,
)
_MANAGER_REMARK = re.compile(r" \((?:owned by|from) `[^`]*`\)$")
_MANAGER_LINE = re.compile(r"(?<=- by )`[^`]*`$")
_FORMER_MANAGER_LINE = re.compile(r"  - by `[^`]+`: (?P<fields>`[^`]+`(?:, `[^`]+`)*+)")
_MASK = "***"
_FOLD = re.compile(r"<details(?: open)?>\??")
_FENCE = re.compile(r"(```++(?=[^`]*$)|~~~+)")
_BULLETS = r"[\s>*+\d.)-]*+"
_CODE_BLOCK = re.compile(_BULLETS + _FENCE.pattern)
_HTML_BLOCK = re.compile(f"{_BULLETS}<")
_BOX = re.compile(r"\[[ xX]\]")
_HTML = re.compile(r"<[A-Za-z/?!]")
_CLOSED_COMMENT = re.compile(r"^<!--[^<>`~\[]*-->|<!--[^<>`~\[\n]*-->", re.MULTILINE)
_ATTRIBUTES = r"""(?: [a-z-]+="[^"<>`\\\[\]]*")*+"""
_CLOSED_HTML = re.compile(
    rf"<(?:br|hr|img){_ATTRIBUTES} ?/?>|<https?://[^\s<>`]*>"
    rf"|<(?P<tag>[abip]|code|del|em|kbd|strong|sub|summary|sup){_ATTRIBUTES}>[^<>`\\\[\]]*</(?P=tag)>"
)
_MOST_NESTED = 3


@dataclass(frozen=True, slots=True)
class _Shown:
    """What a row's text tells a reader: the ``counts`` of its first line, and its lines about ``changes``."""

    counts: tuple[str, ...]
    changes: tuple[str, ...]

    def matches(self, other: "_Shown") -> bool:
        if (self.counts, len(self.changes)) != (other.counts, len(other.changes)):
            return False
        return all(map(_same_line, self.changes, other.changes))


def misstatement(
    ticked: DashboardRow, fresh: Row, settings: BodySettings, body_size: int
) -> str | None:
    """Return why ``ticked`` does not show what ``fresh`` would deploy, or None if it does.

    ``body_size`` is the size of the largest body that held the row: only a full one has rows of one line.
    """
    shown = _shown(ticked.texts[0], fresh.stack)
    if shown is None:
        return DIFFERS
    destroys = any(change.op in ("delete", "replace") for change in fresh.changes)
    # A row that was drawn before `redact` was turned on says more, and that is no harm.
    for redact in {settings.redact, False}:
        whole, summary, *single_lines = forms(fresh, replace(settings, redact=redact))
        if _is_among(shown, (whole, summary), fresh.stack):
            return None
        if _is_among(shown, single_lines, fresh.stack):
            had_no_room = body_size + units(summary) + _SLACK > AIM
            return HIDES_DELETES if destroys and not had_no_room else None
    return DIFFERS


def is_hidden(body: str, ticked: DashboardRow) -> bool:
    """Tell whether a comment, a fold, other HTML or a code block above a row may still be open there.

    A person's note may have simple markup that is plainly closed. Any other counts as open.
    """
    above = takewhile(lambda line: not _is_row_of(line, ticked.stack), plain_lines(body))
    open_folds, fence, is_raw = 0, "", False
    for line in _CLOSED_COMMENT.sub("<br>", "\n".join(map(_without_marker, above))).split("\n"):
        text = _without_closed_html(line.rstrip())
        prose = "".join(_prose(text))
        # GitHub may count it when it looks for the box that was clicked
        has_decoy = fence and _BOX.search(text)
        # From a line of HTML to the next blank one, backticks make no code.
        is_raw = bool(text) and (is_raw or _HTML_BLOCK.match(line) is not None)
        if fence and text.startswith(fence) and not text.strip(fence[0]):
            fence = ""
        elif not (fence or is_raw) and (opening := _FENCE.match(text)):
            fence = opening[1]
        elif not fence and _FOLD.fullmatch(text.lstrip()):
            open_folds += 1
        elif not fence and text in ("</details>", "  </details>"):
            open_folds = max(0, open_folds - 1)
        elif (
            "<!--" in text
            or _CODE_BLOCK.match(text)
            or _HTML.search(text if is_raw else prose)
            or has_decoy
        ):
            return True
        else:  # a code span that is left open may end at any backtick of the next lines
            is_raw = is_raw or "`" in prose
    return open_folds > 0 or bool(fence)


def _is_row_of(line: str, stack: str) -> bool:
    parts = ending(line)
    return parts is not None and parts[1].kind == "row" and parts[1].keys.get("stack") == stack


def _without_closed_html(line: str) -> str:
    for _ in range(_MOST_NESTED):
        line = _CLOSED_HTML.sub("?", line)
    return line


def _is_among(shown: _Shown, texts: Sequence[str], stack: str) -> bool:
    candidates = (_shown(text, stack) for text in texts)
    return any(candidate is not None and shown.matches(candidate) for candidate in candidates)


def _shown(text: str, stack: str) -> _Shown | None:
    """Return what a row's text shows; None if it names another stack, or has markup that we don't write."""
    first, *below = text.split("\n")
    title = f"{UNTICKED}**{code_span(stack)}"
    facts = _without_marker(first).removeprefix(title)
    if not first.startswith(title) or facts.startswith("`") or not _is_inert(facts):
        return None
    changes, in_folds = [], False
    for line in (line.removeprefix("  ").rstrip() for line in below[:-1]):
        in_folds = in_folds or not line
        if in_folds or not line.startswith("- ") or _NAMES_A_CHANGE.match(line):
            changes += _without_managers(line)
        elif not _is_inert(_without_marker(line)):
            return None
    return _Shown(tuple(_COUNT.findall("".join(_prose(facts)))), tuple(changes))


def _without_managers(line: str) -> list[str]:
    """Return a line without its field managers; of the first release's line of one, the lines that it is now."""
    # Rows that earlier versions wrote use another word.
    line = line.replace(" (held by `", " (owned by `")
    if former := _FORMER_MANAGER_LINE.fullmatch(line):
        return ["  - by ", *(f"    - {field}" for field in re.findall("`[^`]+`", former["fields"]))]
    return [_MANAGER_LINE.sub("", _MANAGER_REMARK.sub("", line))]


def _same_line(ticked: str, fresh: str) -> bool:
    """Compare two lines. Jobs know different secrets, so either may have masked a value or the name of a list item.

    That is only so in the indented lines of fields: an object's address is never masked.
    """
    if ticked == fresh:
        return True
    is_field = ticked.startswith(" ") and fresh.startswith(" ")
    return is_field and _is_inert(ticked) and (_masks(ticked, fresh) or _masks(fresh, ticked))


def _masks(masked: str, line: str) -> bool:
    """Tell whether ``masked`` is ``line`` with parts of it masked."""
    return _MASK in masked and fnmatchcase(line, "*".join(map(glob.escape, masked.split(_MASK))))


def _without_marker(line: str) -> str:
    parts = ending(line)
    return parts[0] if parts else line


def _is_inert(text: str) -> bool:
    """Tell whether all of ``text`` is shown as it reads, and nothing in it reaches into later lines."""
    is_printable = text.translate(_OUR_INVISIBLES).isprintable()
    return is_printable and "<!--" not in text and not any(map(_MARKUP.search, _prose(text)))


def _prose(text: str) -> Iterator[str]:
    """Yield the parts of a line that Markdown interprets: not code spans, escaped characters or addresses of links."""
    position = 0
    while token := _TOKEN.match(text, position):
        position = token.end()
        if fence := token["fence"]:
            closing = re.compile(f"(?<!`){fence}(?!`)").search(text, position)
            if closing is None:
                yield text[token.start() :]
                return
            position = closing.end()
            yield "?"
        elif token["link"]:
            yield f" {token['link']} "
        else:
            yield "?" if token[0][0] in "\\&" and token[0][1:] else token[0]
