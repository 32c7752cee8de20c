"""Our regular expressions must mean the same in every supported version of Python.

Before Python 3.11.5, as in Debian 12, a possessive repeat of a group such as `(?:a(?!b))*+` does not go back to the
start of its last, failed repetition. The same repeat of an atomic group, `(?>a(?!b))*+`, works everywhere.
"""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[1]
POSSESSIVE = r"(?:[*+?]|\{[\d,]*\})\+"
TOKEN = re.compile(rf"\\.|\[\^?\]?(?:\\.|[^\]\\\n])*\]|(?P<opening>\((?:\?>)?)|(?P<closing>\)(?:{POSSESSIVE})?)")


def find_unsafe_repeats(text):
    """Return the line numbers of the possessive repeats whose group is not atomic."""
    if not re.search(rf"\){POSSESSIVE}", text):
        return []
    openings, line_numbers = [], []
    for token in TOKEN.finditer(text):
        if token["opening"]:
            openings.append(token[0])
        elif token["closing"]:
            opening = openings.pop() if openings else ""
            if token[0] != ")" and opening != "(?>":
                line_numbers.append(text.count("\n", 0, token.start()) + 1)
    return line_numbers


@pytest.mark.parametrize(
    ("text", "expected"),
    [("(?:a|b)*+", [1]), ("(?>(a)\n(b){1,2}+)++", [2]), (r"(?>[(]\((?:a))?+ a*+ \)*+", [])],
)
def test_an_unsafe_repeat_is_recognised(text, expected):
    assert find_unsafe_repeats(text) == expected


def test_only_atomic_groups_are_repeated_possessively():
    places = [
        f"{file.relative_to(ROOT)}:{line_number}"
        for pattern in ("sluiceway/**/*.py", "sluiceway/**/*.yaml", "recorder/**/*.py", "recorder/**/*.yaml")
        for file in ROOT.glob(pattern)
        for line_number in find_unsafe_repeats(file.read_text("utf-8"))
    ]

    assert places == []
