"""Finds the strings in a program that may be paths.

This is no parser for six languages. It takes whatever stands between two quotes, so it finds too much rather than too
little, and the file system decides which of the strings name something.
"""

import re
from collections.abc import Iterator
from itertools import pairwise
from typing import Any, Literal, NamedTuple

_PATH_CONTEXT = re.compile(
    r"path|dir|glob|walk|archive|asset|open|file|read|[\w)] / [\"']", re.IGNORECASE
)
_LOOKS_LIKE_A_PATH = re.compile(r"[^/]/|\.[\w*]|\A\.\.?\Z")
_OPENED_FOR_WRITING = re.compile(
    r"""\bopen\(\s*(["'])[^"'\n]{1,300}\1\s*,\s*(?:mode\s*=\s*)?["'][wax][bt]?["']"""
)
_WORD_BREAK = re.compile(r"""[\s"'`=,;:|&<>()\[\]]+""")
_IMPORT = re.compile(r"(?:^|[;:])[ \t]*(?:from[ \t]+(\w+)|import[ \t]+([\w., \t]+))", re.MULTILINE)
_STEP_UP = re.compile(r"\.parent\b|dirname\(|\.Dir\(|[gG]etParent")
_ANY_STEPS_UP = re.compile(r"\.parents\b|\bpardir\b")
_UPWARD_PATH = re.compile(r"(?<![\w./\\])\.\.[/\\][\w./\\@+-]*")
_PROJECT_OF_DOTNET = re.compile(r"/[^/]*proj\Z")
_FILE_FUNCTION = re.compile(r"fn::(?:readfile|file\w+)", re.IGNORECASE)
_PROVIDER_FUNCTION = re.compile(r"fn::(?:invoke|\w[^:]*:.+)", re.IGNORECASE)
_LONGEST_PATH = 1024

Use = Literal["word", "path", "file", "config", "module", "package"]
"""How a string is used. A ``word`` only fills a gap in a computed name. A ``path`` may name a file or directory, and a
``file`` surely does, even outside the checkout. A ``config`` value may name a file. A ``module`` is imported by
Python, and a ``package`` is the directory of a local dependency."""


class Mention(NamedTuple):
    """A string in a program, and how it is used."""

    text: str
    use: Use


def mentions_in_string(value: str, *, in_path_context: bool = False) -> Iterator[Mention]:
    """Yield a string, and the paths among its words: it may be a command line."""
    if 0 < len(value) <= _LONGEST_PATH:
        yield Mention(
            value, "path" if in_path_context or _LOOKS_LIKE_A_PATH.search(value) else "word"
        )
    words = _WORD_BREAK.split(value)
    if len(words) > 1:
        yield from (Mention(word, "path") for word in words if _is_path_word(word))


def _is_path_word(word: str) -> bool:
    return (
        len(word) <= _LONGEST_PATH
        and bool(word.strip("./"))
        and bool(_LOOKS_LIKE_A_PATH.search(word))
    )


def mentions_in_source(source: str) -> Iterator[Mention]:
    """Yield the string literals and Python imports of a source file in any language."""
    for line in _OPENED_FOR_WRITING.sub("open(", source).split("\n"):
        in_path_context = bool(_PATH_CONTEXT.search(line))
        for quote in "\"'`":
            # Every stretch between two quotes, since an apostrophe or an escape puts any pairing out of step.
            for literal, _ in pairwise(line.split(quote)[1:]):
                yield from mentions_in_string(literal, in_path_context=in_path_context)
        # A line may lie inside a string of several lines.
        yield from (
            Mention(word, "path")
            for word in _WORD_BREAK.split(line)
            if "/" in word and _is_path_word(word)
        )
    for package, modules in _IMPORT.findall(source):
        for module in (package or modules).split(","):
            if name := re.match(r"\s*(\w+)", module):
                yield Mention(name[1], "module")
    if _ANY_STEPS_UP.search(source) or len(_STEP_UP.findall(source)) > 1:
        yield Mention("..", "path")


def mentions_in_manifest(manifest: str) -> Iterator[Mention]:
    """Yield the local dependencies of a package manifest, such as ``file:../lib``."""
    for path in _UPWARD_PATH.findall(manifest):
        yield Mention(_PROJECT_OF_DOTNET.sub("", path.replace("\\", "/")), "package")


def mentions_in_yaml(program: Any) -> Iterator[Mention]:
    """Yield the strings of a parsed YAML program. Those of providers, such as a kubeconfig, are left out."""
    strings = [
        (key, node) for key, node in _entries(program, skip_providers=True) if isinstance(node, str)
    ]
    arguments = [
        node
        for key, node in _entries(program, skip_providers=True)
        if _FILE_FUNCTION.fullmatch(key)
    ]
    has_computed_path = any(
        not isinstance(argument, str) or "${" in argument for argument in arguments
    )
    for key, value in strings:
        yield from mentions_in_string(value, in_path_context=has_computed_path)
        if _FILE_FUNCTION.fullmatch(key):
            yield Mention(value, "file")


def calls_functions(program: Any) -> bool:
    """Tell whether a parsed YAML program calls a function of a provider."""
    return any(
        _PROVIDER_FUNCTION.fullmatch(key) for key, _ in _entries(program, skip_providers=False)
    )


def _entries(tree: Any, *, skip_providers: bool) -> Iterator[tuple[str, Any]]:
    """Yield each node after its key, which is empty in a list. An aliased collection is entered once."""
    pending, entered = [("", tree)], set()
    while pending:
        key, node = pending.pop()
        yield key, node
        if not isinstance(node, dict | list) or id(node) in entered:
            continue
        entered.add(id(node))
        if isinstance(node, list):
            pending += [("", item) for item in node]
        elif not (skip_providers and _is_provider(node)):
            pending += node.items()


def _is_provider(node: dict[str, Any]) -> bool:
    kind = node.get("type")
    return isinstance(kind, str) and kind.startswith("pulumi:providers:")
