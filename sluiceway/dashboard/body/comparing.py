"""Checks that the row which a user ticked showed what a deploy would really do.

Every workflow of the repo acts as the same bot as we do, so an attacker with write access can put a
harmless text above the hash of a harmful change. Before a deploy, the ticked text is therefore
compared with a fresh preview. Its counts, objects, fields and effects must match one of the row's
forms. Times, links, notes and field managers may differ, but must not contain markup that hides the
rest.
"""

import glob
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from itertools import product

from sluiceway.dashboard.body.drawing import draw_all_forms
from sluiceway.dashboard.body.formatting import BodySettings, code_span
from sluiceway.dashboard.body.markers import split_marker, strip_marker
from sluiceway.dashboard.body.parsing import split_lines
from sluiceway.dashboard.body.rows import TARGET_BODY_SIZE, UNTICKED, DashboardRow, utf16_length
from sluiceway.model.changes import Change, Edit
from sluiceway.model.order import natural_key
from sluiceway.model.rows import Row
from sluiceway.reports.view import count_destroyed

DIFFERS = "The row that was ticked did not show what a deploy would do."
HIDES_DELETES = "The row that was ticked did not name what a deploy would delete or replace."
HIDDEN = "HTML or a code block in the issue may have hidden the row that was ticked."

_SIZE_TOLERANCE = 2_000
"""The row's notes and the body's header may have been this much longer when it was shortened."""
_MASK = "***"

# Patterns for the Markdown within a line.
_INLINE_TOKEN = re.compile(
    r"""
    (?P<escape> \\[!-/:-@\[-`{-~] | &(?:lt|gt|amp); )
    | (?P<backticks> `+ )
    | \[ (?P<link_label> [\w ]+ ) \] \( https?://[^\s()<>`\\]+ \)
    | [^\\&`\[]+
    | .
    """,
    re.VERBOSE,
)
_ACTIVE_MARKUP = re.compile(r"[<\[\]~$&!`]")
_REMOVE_OUR_INVISIBLES = str.maketrans("", "", "\u200b\u200e")

# Patterns for the lines of a row.
_COUNT = re.compile(r"(?:\*\*)?\d+ [a-z]+(?:\*\*)?")
_CHANGE_LINE = re.compile(
    r"- \W*(?:\d+ \w+ )?"
    r"(?:will be|create|update|delete|replace|take over|forget|move|gone|changed"
    r"|(?:destructive )?effect(?=:)|effects?(?=, not listed))\b",
    re.IGNORECASE,
)
_MANAGER_REMARK = re.compile(r" \((?:owned by|from) `[^`]*`\)$")
_MANAGER_NAME = re.compile(r"(?<=- by )`[^`]*`$")
_EDIT_SIGN = re.compile(r"(?<=  - `)[+-] ")
_DRIFT_WORD = re.compile(r"(?<=  - )(?:added|removed) (?=`)")
_LEGACY_MANAGER_LINE = re.compile(r"  - by `[^`]+`: (?P<fields>`[^`]+`(?>, `[^`]+`)*+)")

# Patterns for the text above a row.
_FOLD_START = re.compile(r"<details(?: open)?>\??")
"""The question mark is what remains of a ``<summary>`` element."""
_FOLD_ENDS = ("</details>", "  </details>")
_FENCE = re.compile(r"(```++(?=[^`]*$)|~~~+)")
_LIST_OR_QUOTE_PREFIX = r"[\s>*+\d.)-]*+"
_CODE_BLOCK_START = re.compile(_LIST_OR_QUOTE_PREFIX + _FENCE.pattern)
_HTML_BLOCK_START = re.compile(f"{_LIST_OR_QUOTE_PREFIX}<")
_BOX = re.compile(r"\[[ xX]\]")
_HTML_TAG_START = re.compile(r"<[A-Za-z/?!]")
_CLOSED_COMMENT = re.compile(r"^<!--[^<>`~\[]*-->|<!--[^<>`~\[\n]*-->", re.MULTILINE)
"""Only a comment at the start of a line can span several lines."""
_ATTRIBUTES = r"""(?> [a-z-]+="[^"<>`\\\[\]]*")*+"""
_CLOSED_HTML = re.compile(
    # An element without content, an autolink, or an inline element around plain text.
    rf"<(?:br|hr|img){_ATTRIBUTES} ?/?>"
    r"|<https?://[^\s<>`]*>"
    rf"|<(?P<tag>[abip]|code|del|em|kbd|strong|sub|summary|sup){_ATTRIBUTES}>"
    r"[^<>`\\\[\]]*</(?P=tag)>"
)
_MAX_HTML_NESTING = 3


@dataclass(frozen=True, slots=True)
class _RowContent:
    """The parts of a row's text that must match the preview."""

    counts: tuple[str, ...]
    change_lines: tuple[str, ...]

    def matches(self, fresh: "_RowContent") -> bool:
        return (
            self.counts == fresh.counts
            and len(self.change_lines) == len(fresh.change_lines)
            and all(map(_is_same_line, self.change_lines, fresh.change_lines))
        )


def check_ticked_text(
    ticked: DashboardRow, fresh: Row, settings: BodySettings, body_size: int
) -> str | None:
    """Return why ``ticked`` does not show what ``fresh`` would deploy, or None if it does.

    ``body_size`` is the size of the largest body that contained the row. A row of one line may only
    omit its deletes if that body was full.
    """
    content = _extract_content(ticked.texts[0], fresh.stack)
    if content is None:
        return DIFFERS

    # A row from before `redact` was turned on shows more than necessary, which does no harm.
    for redact, legacy in product({settings.redact, False}, (False, True)):
        forms = draw_all_forms(fresh, replace(settings, redact=redact), legacy=legacy)
        if _matches_any(content, (forms.full, forms.summary), fresh.stack):
            return None
        if _matches_any(content, (forms.one_line, forms.minimal), fresh.stack):
            size_with_summary = body_size + utf16_length(forms.summary) + _SIZE_TOLERANCE
            had_room = size_with_summary <= TARGET_BODY_SIZE
            return HIDES_DELETES if count_destroyed(fresh) and had_room else None
    return None if _matches_edit_per_key(content, fresh, settings) else DIFFERS


def _matches_edit_per_key(content: _RowContent, fresh: Row, settings: BodySettings) -> bool:
    """Check for the row of an earlier version, whose adapter had one line for each changed key.

    The fresh row's edits may no longer say whether a key is added or removed, so that is ignored.
    """
    edits = [edit for change in fresh.changes_and_drift for edit in change.edits]
    if all(edit.keys == (edit.path,) for edit in edits):
        return False

    forms = draw_all_forms(fresh.map_changes(_with_edit_per_key), settings, legacy=True)

    lines = [
        _EDIT_SIGN.sub("~ ", _DRIFT_WORD.sub("changed ", line)) for line in content.change_lines
    ]
    return _matches_any(replace(content, change_lines=tuple(lines)), [forms.full], fresh.stack)


def _with_edit_per_key(change: Change) -> Change:
    if not change.edits:
        return change
    values = {value.path: (value,) for value in change.values}
    keys = sorted(change.changed_keys, key=natural_key)
    edits = [Edit("change", key, (key,), values.get(key, ())) for key in keys]
    return replace(change, edits=tuple(edits))


def _matches_any(content: _RowContent, fresh_texts: Sequence[str], stack: str) -> bool:
    for text in fresh_texts:
        fresh_content = _extract_content(text, stack)
        if fresh_content is not None and content.matches(fresh_content):
            return True
    return False


def _extract_content(text: str, stack: str) -> _RowContent | None:
    """Return None if the text names another stack, or has markup that we never write."""
    first_line = text.partition("\n")[0]
    title = f"{UNTICKED}**{code_span(stack)}"
    description = strip_marker(first_line).removeprefix(title)
    # A backtick would extend the code span of the stack's name.
    if not first_line.startswith(title) or description.startswith("`"):
        return None
    change_lines, notes = split_details(text)
    if not all(map(_is_inert, (description, *notes))):
        return None

    counts = _COUNT.findall("".join(_split_prose(description)))
    return _RowContent(tuple(counts), tuple(change_lines))


def split_details(text: str) -> tuple[list[str], list[str]]:
    """Split the lines below a row's headline into those that say what a deploy does, and notes."""
    change_lines, notes = [], []
    in_folds = False
    # The last line is the `end` marker, and the folds start at the first blank line.
    for indented_line in text.split("\n")[1:-1]:
        line = indented_line.removeprefix("  ").rstrip()
        in_folds = in_folds or not line
        if not in_folds and line.startswith("- ") and not _CHANGE_LINE.match(line):
            notes.append(strip_marker(line))
        else:
            change_lines += _remove_managers(line)
    return change_lines, notes


def _remove_managers(line: str) -> list[str]:
    """Remove the names of field managers from a line, and convert the forms of earlier versions."""
    line = line.replace(" (held by `", " (owned by `")

    # The first release listed a manager's fields on the manager's own line.
    if legacy := _LEGACY_MANAGER_LINE.fullmatch(line):
        fields = re.findall("`[^`]+`", legacy["fields"])
        return ["  - by ", *(f"    - {field}" for field in fields)]
    return [_MANAGER_NAME.sub("", _MANAGER_REMARK.sub("", line))]


def _is_same_line(ticked: str, fresh: str) -> bool:
    """Compare two lines, allowing for masks in the indented lines of fields.

    Jobs know different secrets, so either job may have masked a value or the name of a list item.
    The address of an object is never masked.
    """
    if ticked == fresh:
        return True
    is_field = ticked.startswith(" ") and fresh.startswith(" ")
    if not is_field or not _is_inert(ticked):
        return False
    return _is_masked_form(ticked, fresh) or _is_masked_form(fresh, ticked)


def _is_masked_form(masked_line: str, line: str) -> bool:
    if _MASK not in masked_line:
        return False
    pattern = "*".join(map(glob.escape, masked_line.split(_MASK)))
    return fnmatchcase(line, pattern)


def _is_inert(text: str) -> bool:
    """Check that GitHub displays all of ``text``, and that none of it affects later lines."""
    if not text.translate(_REMOVE_OUR_INVISIBLES).isprintable() or "<!--" in text:
        return False
    return not any(map(_ACTIVE_MARKUP.search, _split_prose(text)))


def _split_prose(text: str) -> Iterator[str]:
    """Yield the parts of a line in which Markdown is active.

    Code spans and escaped characters become ``?``, and links become their label.
    """
    position = 0
    while token := _INLINE_TOKEN.match(text, position):
        position = token.end()
        if backticks := token["backticks"]:
            closing = re.compile(f"(?<!`){backticks}(?!`)").search(text, position)
            if closing is None:
                yield text[token.start() :]
                return
            position = closing.end()
            yield "?"
        elif token["link_label"]:
            yield f" {token['link_label']} "
        elif token["escape"]:
            yield "?"
        else:
            yield token[0]


def may_be_hidden(body: str, row: DashboardRow) -> bool:
    """Check whether a comment, fold, other HTML or code block above a row may still be open.

    Users may add notes to the body, with simple markup that is clearly closed. Any other markup
    counts as open, because we can't predict how GitHub renders it.
    """
    open_folds = 0
    fence = ""
    # While this is set, backticks can't be trusted to make a code span.
    is_raw = False

    for line in _get_lines_above(body, row.stack):
        text = _remove_closed_html(line.rstrip())
        prose = "".join(_split_prose(text))
        # An HTML block lasts until the next blank line.
        is_raw = bool(text) and (is_raw or _HTML_BLOCK_START.match(line) is not None)

        if fence and text.startswith(fence) and not text.strip(fence[0]):
            fence = ""
        elif not (fence or is_raw) and (opening := _FENCE.match(text)):
            fence = opening[1]
        elif not fence and _FOLD_START.fullmatch(text.lstrip()):
            open_folds += 1
        elif not fence and text in _FOLD_ENDS:
            open_folds = max(0, open_folds - 1)
        elif _has_unsafe_markup(text, text if is_raw else prose, in_code_block=bool(fence)):
            return True
        elif "`" in prose:
            # A code span that is left open can end at any backtick of the following lines.
            is_raw = True
    return open_folds > 0 or bool(fence)


def _get_lines_above(body: str, stack: str) -> list[str]:
    """Return the lines above a stack's row, without markers and closed comments."""
    lines = []
    for line in split_lines(body):
        marked = split_marker(line)
        if marked and marked.marker.kind == "row" and marked.marker.keys.get("stack") == stack:
            break
        lines.append(marked.text if marked else line)
    # A comment can start an HTML block, so it is replaced by a harmless tag that does the same.
    return _CLOSED_COMMENT.sub("<br>", "\n".join(lines)).split("\n")


def _remove_closed_html(line: str) -> str:
    for _ in range(_MAX_HTML_NESTING):
        line = _CLOSED_HTML.sub("?", line)
    return line


def _has_unsafe_markup(line: str, active_text: str, *, in_code_block: bool) -> bool:
    """Check a line for markup that we don't track. ``active_text`` is where HTML takes effect."""
    if "<!--" in line or _CODE_BLOCK_START.match(line) or _HTML_TAG_START.search(active_text):
        return True
    # GitHub may count a box in a code block when it looks for the box that was clicked.
    return in_code_block and _BOX.search(line) is not None
