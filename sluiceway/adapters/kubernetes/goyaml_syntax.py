"""Parses YAML into PyYAML's nodes, accepting the same syntax as Go's parser.

The parser is libyaml, through PyYAML. It rejects a few things that Go accepts, and this module
works around each of them. ``goyaml.py`` then gives the nodes their values.
"""

import re
from functools import lru_cache
from typing import Any

import yaml

from sluiceway.yaml_errors import Cause, explain_yaml_error

try:
    from yaml import CSafeLoader as _BaseLoader
except ImportError:  # pragma: no cover
    # A PyYAML without libyaml gives the same results, ten times slower.
    from yaml import SafeLoader as _BaseLoader  # type: ignore[assignment]

DEPTH_LIMIT = 200
"""Deeper nesting is refused. No Kubernetes object comes near this limit, but a hostile file can."""

END_OF_INPUT = "nothing after the end of the document"
"""The ``expected`` of the error about a second document."""

# The tags of nodes that have none in the text. They can be compared by identity.
PLAIN = "plain"
QUOTED = "quoted"
COLLECTION = "collection"

_MAX_CACHED_LENGTH = 4096

_POSSIBLE_ANCHOR = re.compile(r"(?:^|[\s\[{,?:\ufeff-])&[A-Za-z0-9_-]", re.MULTILINE)

_UNDEFINED_ALIAS = (
    "an alias without its anchor, which must come before it in the same file and document: "
    "copy the anchor there, or quote a string that starts with `*`"
)

# Unicode reserves these two characters for a program's internal use.
_BACKSLASH_MASK = "\ufdd0"
_FILLER = "\ufdd1"
_CONTAINS_MASK = re.compile(r"[\ufdd0\ufdd1]|\\(?:u|U0000)(?i:fdd[01])")

_GO_ONLY_SYNTAX = re.compile(r"\\[\\']|:(?=[,\]}])")
"""Also matches an escaped backslash, so that its second half doesn't start another match."""
_MASKS = {"\\\\": "\\\\", "\\'": f"{_BACKSLASH_MASK}'", ":": f":{_FILLER}"}
_GO_ONLY_SYNTAX_ERRORS = frozenset({"found unknown escape character", "found unexpected ':'"})


class UnreadableYAML(Exception):
    """YAML that kubectl can't read either, or that Sluiceway refuses. It never quotes the text.

    ``line`` counts from 1. If the parser rejected the text, ``cause`` explains the likely mistake
    to its author, and may point to an earlier line.
    """

    def __init__(self, line: int, expected: str, cause: Cause | None = None) -> None:
        super().__init__(f"line {line}: expected {expected}")
        self.line = line
        self.expected = expected
        self.cause = cause


def parse_document(text: str, *, single_document: bool) -> tuple[str, yaml.Node | None]:
    """Return the text that the nodes' offsets refer to, and the root of the first document.

    Small documents are cached, because an unchanged object is read from the release and again from
    each render. Callers must not modify the nodes.
    """
    parse = _parse_cached if len(text) <= _MAX_CACHED_LENGTH else _parse
    return parse(text, single_document=single_document)


def _parse(text: str, *, single_document: bool) -> tuple[str, yaml.Node | None]:
    try:
        return _parse_go_syntax(text, single_document=single_document)
    except yaml.reader.ReaderError as error:
        cause = explain_yaml_error(text, error)
        raise UnreadableYAML(cause.line, "printable characters", cause) from None
    except yaml.MarkedYAMLError as error:
        line = _error_line(error)
        # PyYAML's message names the alias, which is often an unquoted password.
        if "undefined alias" in (error.problem or ""):
            cause = Cause(line, 1, _UNDEFINED_ALIAS)
        else:
            cause = explain_yaml_error(text, error)
        raise UnreadableYAML(line, "YAML", cause) from None
    except yaml.YAMLError:
        raise UnreadableYAML(1, "YAML") from None
    except RecursionError:
        raise UnreadableYAML(1, f"at most {DEPTH_LIMIT} levels") from None


_parse_cached = lru_cache(maxsize=256)(_parse)


def find_second_document(text: str) -> int | None:
    """Return the line at which anything but comments follows the first document.

    The result is None if nothing does, or if the first document is not valid YAML.
    """
    first_has_ended = False
    try:
        for event in yaml.parse(_mask(text), _Loader):
            # An empty document consists of one empty scalar.
            is_content = isinstance(event, yaml.NodeEvent) and getattr(event, "value", True)
            if first_has_ended and is_content:
                return line_number(event)
            if isinstance(event, yaml.DocumentEndEvent):
                first_has_ended = True
    except yaml.YAMLError as error:
        if first_has_ended and isinstance(error, yaml.MarkedYAMLError):
            return _error_line(error)
    return None


def may_have_anchors(text: str) -> bool:
    """Check cheaply for anchors. A document without anchors has no aliases either."""
    return "&" in text and _POSSIBLE_ANCHOR.search(text) is not None


def refuse_anchors(text: str) -> None:
    if not may_have_anchors(text):
        return
    try:
        for event in yaml.parse(text, _Loader):
            if getattr(event, "anchor", None):
                raise UnreadableYAML(line_number(event), "no anchor")
    except yaml.YAMLError:
        # `parse_document` reports the syntax error.
        return


def line_number(node: yaml.Node | yaml.Event) -> int:
    assert node.start_mark is not None  # noqa: S101 - every parsed node has a position
    return node.start_mark.line + 1


def _error_line(error: yaml.MarkedYAMLError) -> int:
    mark = error.problem_mark or error.context_mark
    return mark.line + 1 if mark else 1


def _parse_go_syntax(text: str, *, single_document: bool) -> tuple[str, yaml.Node | None]:
    r"""Parse ``text``, including two forms that only Go accepts: ``"it\'s"`` and ``[fd00::, a]``.

    Only a parser knows whether such characters are inside quotes, brackets or a block scalar. So
    all of them are masked, libyaml parses the result, and each scalar is restored according to its
    style. That takes one extra pass, however many occurrences there are.
    """
    try:
        return text, _compose(text, single_document=single_document)
    except yaml.scanner.ScannerError as error:
        if error.problem not in _GO_ONLY_SYNTAX_ERRORS or _CONTAINS_MASK.search(text):
            raise

    masked_text = _mask(text)
    root = _compose(masked_text, single_document=single_document)
    if root is not None:
        _unmask(root)
    return masked_text, root


def _mask(text: str) -> str:
    """Mask the syntax that only Go accepts. Line numbers stay the same."""
    return _GO_ONLY_SYNTAX.sub(lambda match: _MASKS[match[0]], text)


def _unmask(root: yaml.Node) -> None:
    """Give each scalar of a masked text the value that Go would read."""
    pending = [root]
    visited_ids = set[int]()
    while pending:
        node = pending.pop()
        if id(node) in visited_ids:
            continue
        visited_ids.add(id(node))

        if isinstance(node, yaml.ScalarNode):
            # Only in double quotes is a backslash an escape.
            backslash = "" if node.style == '"' else "\\"
            node.value = node.value.replace(_FILLER, "").replace(_BACKSLASH_MASK, backslash)
        elif isinstance(node, yaml.MappingNode):
            for key, value in node.value:
                pending += (key, value)
        else:
            pending.extend(node.value)


def _compose(text: str, *, single_document: bool) -> yaml.Node | None:
    try:
        return _compose_first(_Loader(text), single_document=single_document)
    except yaml.composer.ComposerError:
        composer = _AnchorRedefiningComposer(_Loader(text))
        return _compose_first(composer, single_document=single_document)


def _compose_first(composer: Any, *, single_document: bool) -> yaml.Node | None:
    root = _next_document(composer)
    if single_document and root is not None:
        try:
            second_root = _next_document(composer)
        except yaml.MarkedYAMLError as error:
            raise UnreadableYAML(_error_line(error), END_OF_INPUT) from None
        if second_root is not None:
            raise UnreadableYAML(line_number(second_root), END_OF_INPUT)
    return root


def _next_document(composer: Any) -> yaml.Node | None:
    root: yaml.Node | None = composer.get_node() if composer.check_node() else None
    return root


class _Loader(_BaseLoader):
    """A loader that doesn't interpret scalars, and only records whether they were quoted."""

    def resolve(self, kind: type[yaml.Node], _value: str | None, implicit: Any) -> str:
        """Return the tag of an untagged node. PyYAML's composer calls this."""
        if kind is yaml.ScalarNode:
            return PLAIN if implicit[0] else QUOTED
        return COLLECTION


class _AnchorRedefiningComposer(yaml.composer.Composer):
    """Allows an anchor to be defined again, as Go does. Aliases use the latest definition."""

    def __init__(self, loader: _Loader) -> None:
        super().__init__()
        self.check_event = loader.check_event
        self.peek_event = loader.peek_event
        self.get_event = loader.get_event
        self.resolve = loader.resolve

    def compose_node(self, parent: yaml.Node | None, index: Any) -> yaml.Node | None:
        event = self.peek_event()
        if isinstance(event, yaml.NodeEvent) and not isinstance(event, yaml.AliasEvent):
            self.anchors.pop(event.anchor, None)
        return super().compose_node(parent, index)

    def descend_resolver(self, _parent: yaml.Node | None, _index: Any) -> None:
        """Do nothing, because no tag depends on a node's position."""

    def ascend_resolver(self) -> None:
        """Do nothing, because no tag depends on a node's position."""
