r"""Two spellings that Go's YAML parser takes and libyaml refuses: ``"it\'s"``, and ``[fd00::, a]``.

Only a parser knows whether such a place is in quotes, in brackets or in a block text. So every one of them gets a
letter that the text does not hold, libyaml reads that, and each scalar is put right by its style: one more pass,
however many places there are.
"""

import re

import yaml

_BACKSLASH, _NOTHING = "\ufdd0", "\ufdd1"
"""Unicode keeps these for a program's own use."""

_TAKEN = re.compile(r"[\ufdd0\ufdd1]|\\(?:u|U0000)(?i:fdd[01])")
_PLACES = re.compile(r"\\[\\']|:(?=[,\]}])")
_MASKS = {"\\\\": "\\\\", "\\'": f"{_BACKSLASH}'", ":": f":{_NOTHING}"}
_REFUSALS = frozenset({"found unknown escape character", "found unexpected ':'"})


def may_help(text: str, error: yaml.MarkedYAMLError) -> bool:
    """Tell whether ``error`` may come of one of the two, in a text whose masks can be taken off again."""
    return error.problem in _REFUSALS and not _TAKEN.search(text)


def masked(text: str) -> str:
    """Return ``text`` with those places masked, line for line."""
    return _PLACES.sub(lambda found: _MASKS[found[0]], text)


def unmask(root: yaml.Node) -> None:
    """Give each scalar of a masked text the value that Go reads."""
    waiting, met = [root], set[int]()
    while waiting:
        node = waiting.pop()
        if id(node) in met:
            continue
        met.add(id(node))
        if isinstance(node, yaml.ScalarNode):
            node.value = node.value.replace(_NOTHING, "").replace(_BACKSLASH, "" if node.style == '"' else "\\")
        elif isinstance(node, yaml.MappingNode):
            waiting.extend(child for pair in node.value for child in pair)
        else:
            waiting.extend(node.value)
