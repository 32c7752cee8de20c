"""How high a page of the dashboard is, and what it says, without a browser.

Widths are those of DejaVu Sans, as wide as any font that a reader is likely to have: with a narrower one a line or two
of room is left over, and never is anything cut off. The gaps are those of the style sheet that the page is shown with.
"""

import re
import xml.etree.ElementTree as ET
from collections.abc import Iterator
from math import ceil

from tests.dashboard.body.rendering import XHTML

_SIZE, _LINE, _HEADING = 14, 21, 33
_BLOCKS = {"div", "p", "ul", "li", "details", "summary", "h2"}
_INDENT = {"ul": 28, "summary": 16}
_BOX, _CODE_PADDING = 18, 10
_MONOSPACED = 0.602 * 0.85 * _SIZE
_BOLD = 1.1
_OF_LETTERS = {
    char: width * _SIZE
    for width, chars in {0.29: "ijl|'", 0.35: " .,:;/!I", 0.42: "frt()[]-", 0.75: "ABCDEGHKNOPQRSTUVXYZ"}.items()
    for char in chars
}
_USUAL, _WIDEST = 0.64 * _SIZE, 1.0 * _SIZE


def height(node: ET.Element, width: float) -> int:
    """Return how many pixels high the content of ``node`` is in ``width`` pixels."""
    total, line, before = 0, list(_words(node.text)), None
    for child in _seen(node):
        if _name(child) in _BLOCKS:
            total += _lines(line, width) * _LINE + _gap(before, child) + _block(child, width)
            line, before = [], child
        else:
            line += _inline(child)
        line += _words(child.tail)
    return total + _lines(line, width) * _LINE


def said(node: ET.Element) -> str:
    """Return the text of a page, line by line, with boxes and dots as they are written in Markdown."""
    lines = re.sub(r"\n- \s*\n", "\n- ", "".join(_spoken(node))).splitlines()
    return "\n".join(line.strip() for line in lines if line.strip())


def _name(node: ET.Element) -> str:
    return str(node.tag).removeprefix(f"{{{XHTML}}}")


def _seen(node: ET.Element) -> list[ET.Element]:
    """Return the children that are shown: of a closed fold only its summary."""
    closed = _name(node) == "details" and "open" not in node.attrib
    return [child for child in node if not closed or _name(child) == "summary"]


def _block(node: ET.Element, width: float) -> int:
    return _HEADING if _name(node) == "h2" else height(node, width - _INDENT.get(_name(node), 0))


def _gap(before: ET.Element | None, node: ET.Element) -> int:
    if before is None:
        return 0
    if _name(node) == "h2":
        return 20
    return 4 if _name(node) == "li" or _name(before) == "summary" else 8


def _inline(node: ET.Element) -> Iterator[float]:
    """Yield the widths of words and of the spaces between them; spaces are negative."""
    if _name(node) == "input":
        yield 0  # it stands in the margin
    elif _name(node) == "code":
        yield len(node.text or "") * _MONOSPACED + _CODE_PADDING
    else:
        factor = _BOLD if _name(node) == "strong" else 1
        inner = [*_words(node.text), *(width for child in node for width in (*_inline(child), *_words(child.tail)))]
        yield from (width * factor for width in inner)


def _words(text: str | None) -> Iterator[float]:
    for part in re.findall(r"\s+|\S+", text or ""):
        yield -_OF_LETTERS[" "] if part.isspace() else sum(map(_of_letter, part))


def _of_letter(char: str) -> float:
    return _OF_LETTERS.get(char, _USUAL if char.isascii() and char not in "mwMW@%" else _WIDEST)


def _lines(widths: list[float], width: float) -> int:
    """Return how many lines words make: one that is wider than a line is broken, as the style sheet says."""
    lines, at, word = 0, width + 1.0, 0.0
    for each in (*widths, -0.0):
        if each > 0:
            word += each
            continue
        if word and at + word > width:
            lines, at = lines + ceil(word / width), word % width
        elif word:
            at += word
        at, word = at - each, 0.0
    return lines


def _spoken(node: ET.Element) -> Iterator[str]:
    if _name(node) in _BLOCKS:
        yield "\n- " if _name(node) == "li" else "\n"
    if _name(node) == "input":
        yield "[x]" if "checked" in node.attrib else "[ ]"
    yield re.sub(r"\s+", " ", node.text or "")
    for child in _seen(node):
        yield from _spoken(child)
        yield re.sub(r"\s+", " ", child.tail or "")
