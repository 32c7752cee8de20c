"""Finds the strings in a program that may be paths.

This doesn't parse six languages. It takes whatever is between two quotes, so it finds too much
rather than too little. ``path_search`` then checks which of the strings exist in the file system.
"""

import re
from collections.abc import Iterator
from typing import Any, Literal, NamedTuple

from sluiceway.adapters.pulumi.output.events import PROVIDER_TYPE_PREFIX

# A line with one of these words, or with pathlib's "/" operator, probably handles paths.
_PATH_CONTEXT = re.compile(
    r"path|dir|glob|walk|archive|asset|open|file|read|[\w)] / [\"']", re.IGNORECASE
)
# A slash, a file extension, or "." or ".." alone.
_LOOKS_LIKE_PATH = re.compile(r"[^/]/|\.[\w*]|\A\.\.?\Z")
# open("report.txt", "w") names an output, not an input.
_OPENED_FOR_WRITING = re.compile(
    r"""\bopen\(\s*(["'])[^"'\n]{1,300}\1\s*,\s*(?:mode\s*=\s*)?["'][wax][bt]?["']"""
)
_WORD_SEPARATOR = re.compile(r"""[\s"'`=,;:|&<>()\[\]]+""")
_PYTHON_IMPORT = re.compile(
    r"(?:^|[;:])[ \t]*(?:from[ \t]+(\w+)|import[ \t]+([\w., \t]+))", re.MULTILINE
)
# One step up only leads from a source file to its directory.
_ONE_STEP_UP = re.compile(r"\.parent\b|dirname\(|\.Dir\(|[gG]etParent")
_ANY_STEPS_UP = re.compile(r"\.parents\b|\bpardir\b")
_UPWARD_PATH = re.compile(r"(?<![\w./\\])\.\.[/\\][\w./\\@+-]*")
_DOTNET_PROJECT_FILE = re.compile(r"/[^/]*proj\Z")
_YAML_FILE_FUNCTION = re.compile(r"fn::(?:readfile|file\w+)", re.IGNORECASE)
_YAML_PROVIDER_FUNCTION = re.compile(r"fn::(?:invoke|\w[^:]*:.+)", re.IGNORECASE)
_MAX_PATH_LENGTH = 1024

Use = Literal[
    "word",  # It can only fill a gap in a computed name.
    "path",  # It may name a file or directory.
    "file",  # It surely names a file, even outside of the checkout.
    "config",  # It is a config value, which may name a file.
    "module",  # Python imports it.
    "package",  # It is the directory of a local dependency.
]


class Mention(NamedTuple):
    """A string in a program, and how the program uses it."""

    text: str
    use: Use


def mentions_in_string(value: str, *, in_path_context: bool = False) -> Iterator[Mention]:
    """Yield the string, and the paths among its words, since it may be a command line."""
    if 0 < len(value) <= _MAX_PATH_LENGTH:
        may_be_path = in_path_context or _LOOKS_LIKE_PATH.search(value)
        yield Mention(value, "path" if may_be_path else "word")

    words = _WORD_SEPARATOR.split(value)
    if len(words) > 1:
        yield from (Mention(word, "path") for word in words if _is_path_word(word))


def mentions_in_source(source: str) -> Iterator[Mention]:
    """Yield the string literals and Python imports of a source file in any language."""
    for line in _OPENED_FOR_WRITING.sub("open(", source).split("\n"):
        yield from _mentions_in_line(line)

    for package, modules in _PYTHON_IMPORT.findall(source):
        for module in (package or modules).split(","):
            if top_level_name := re.match(r"\s*(\w+)", module):
                yield Mention(top_level_name[1], "module")

    if _ANY_STEPS_UP.search(source) or len(_ONE_STEP_UP.findall(source)) > 1:
        yield Mention("..", "path")


def mentions_in_manifest(manifest: str) -> Iterator[Mention]:
    """Yield the local dependencies of a package manifest, such as ``file:../lib``."""
    for path in _UPWARD_PATH.findall(manifest):
        directory = _DOTNET_PROJECT_FILE.sub("", path.replace("\\", "/"))
        yield Mention(directory, "package")


def mentions_in_yaml(program: Any) -> Iterator[Mention]:
    """Yield the strings of a parsed YAML program, except providers' settings like a kubeconfig."""
    entries = list(_walk_yaml(program, skip_providers=True))
    file_arguments = [node for key, node in entries if _YAML_FILE_FUNCTION.fullmatch(key)]
    # If a file's name is computed, any string could be a part of it.
    has_computed_path = any(
        not isinstance(argument, str) or "${" in argument for argument in file_arguments
    )
    for key, node in entries:
        if isinstance(node, str):
            yield from mentions_in_string(node, in_path_context=has_computed_path)
            if _YAML_FILE_FUNCTION.fullmatch(key):
                yield Mention(node, "file")


def calls_provider_functions(program: Any) -> bool:
    keys = (key for key, _ in _walk_yaml(program, skip_providers=False))
    return any(_YAML_PROVIDER_FUNCTION.fullmatch(key) for key in keys)


def _mentions_in_line(line: str) -> Iterator[Mention]:
    in_path_context = bool(_PATH_CONTEXT.search(line))
    for quote in "\"'`":
        # Take every stretch between two quotes, since an apostrophe or escape upsets any pairing.
        for literal in line.split(quote)[1:-1]:
            yield from mentions_in_string(literal, in_path_context=in_path_context)

    # The line may be inside a multi-line string, and have no quotes of its own.
    for word in _WORD_SEPARATOR.split(line):
        if "/" in word and _is_path_word(word):
            yield Mention(word, "path")


def _is_path_word(word: str) -> bool:
    if len(word) > _MAX_PATH_LENGTH or not word.strip("./"):
        return False
    return bool(_LOOKS_LIKE_PATH.search(word))


def _walk_yaml(tree: Any, *, skip_providers: bool) -> Iterator[tuple[str, Any]]:
    """Yield each node with its key, which is empty in a list. Aliases are entered only once."""
    pending = [("", tree)]
    entered_ids = set()
    while pending:
        key, node = pending.pop()
        yield key, node
        if not isinstance(node, dict | list) or id(node) in entered_ids:
            continue
        entered_ids.add(id(node))
        if isinstance(node, list):
            pending += [("", item) for item in node]
        elif not (skip_providers and _declares_provider(node)):
            pending += node.items()


def _declares_provider(node: dict[str, Any]) -> bool:
    type_name = node.get("type")
    return isinstance(type_name, str) and type_name.startswith(PROVIDER_TYPE_PREFIX)
