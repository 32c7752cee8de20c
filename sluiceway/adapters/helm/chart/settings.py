"""Turns the keys of a stack's ``set`` into one tree of values, and checks them."""

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import FileProblem
from sluiceway.adapters.helm.chart.values import VALUES_FILE, read_documents
from sluiceway.adapters.helm.target import is_local_chart
from sluiceway.adapters.kubernetes.goyaml import DEPTH_LIMIT
from sluiceway.model.paths import write_path
from sluiceway.model.stacks import Stack
from sluiceway.model.trees import MISSING, get_at_path

ValuesPath = tuple[str, ...]

_SEGMENT = re.compile(
    r"""
      (?:\A|(?<=.)\.) (?P<plain>[^\s.\[\]"\\=,]+)  # also a name like my-chart
    | \[" (?P<quoted>(?:\\"|[^"])*) "\]
    | (?P<item>\[[^\]"]*\])
    """,
    re.VERBOSE,
)

_SET_WHOLE_LIST = (
    "set the whole list with `{value: [...]}`, because helm would drop its other items"
)


def check_settings(stack: Stack, root: Path) -> list[FileProblem]:
    """Report the keys that are no paths, that overlap, or that lead through a list."""
    documents = _read_underlying_values(stack, root) if stack.settings else []
    problems = []
    keys_by_path: dict[ValuesPath, str] = {}
    for setting in stack.settings:
        try:
            path = parse_key(setting.key)
        except ValueError as error:
            problems.append(FileProblem(setting.key, str(error)))
            continue
        if keys_by_path.setdefault(path, setting.key) != setting.key:
            problem = f"is the same path as `{keys_by_path[path]}`: remove one of them"
            problems.append(FileProblem(setting.key, problem))

    for path, key in keys_by_path.items():
        problems += islice(_find_parent_problems(key, path, keys_by_path, documents), 1)
    return problems


def parse_key(key: str) -> ValuesPath:
    """Split ``a.b["c.d"]`` into its keys. Raise ``ValueError`` with the problem."""
    path: list[str] = []
    position = 0
    while position < len(key) or not path:
        segment = _SEGMENT.match(key, position)
        if segment is None:
            raise ValueError(
                'expected a path in the values, such as `image.tag` or `labels["example.com/team"]`'
            )
        if segment["item"] or (segment["plain"] or "").isdecimal():
            raise ValueError(f"leads through a list: {_SET_WHOLE_LIST}")
        path.append(segment["plain"] or segment["quoted"].replace('\\"', '"'))
        position = segment.end()

    if len(path) >= DEPTH_LIMIT:
        raise ValueError(f"has {DEPTH_LIMIT} or more parts: shorten the path")
    return tuple(path)


def build_tree(values: Mapping[str, Any]) -> dict[str, Any]:
    """Put each value at the path that its key names. ``check_settings`` has accepted the keys."""
    tree: dict[str, Any] = {}
    for key, value in values.items():
        *parents, name = parse_key(key)
        node = tree
        for parent in parents:
            node = node.setdefault(parent, {})
        node[name] = value
    return tree


def _find_parent_problems(
    key: str, path: ValuesPath, keys_by_path: Mapping[ValuesPath, str], documents: Sequence[Any]
) -> Iterator[FileProblem]:
    for length in range(1, len(path)):
        parent = path[:length]
        if parent in keys_by_path:
            problem = f"is a part of `{keys_by_path[parent]}`, which is set too: remove one of them"
            yield FileProblem(key, problem)

        nodes = [get_at_path(document, parent) for document in documents]
        last_node = next((node for node in reversed(nodes) if node is not MISSING), None)
        if isinstance(last_node, list):
            # A change to the chart can cause this, and must not stop other stacks.
            problem = f"leads through the list `{write_path(parent)}`: {_SET_WHOLE_LIST}"
            yield FileProblem(key, problem, fails_preview=True)


def _read_underlying_values(stack: Stack, root: Path) -> list[Any]:
    """Return the documents that ``set`` overrides. SOPS leaves their structure readable."""
    names = list(stack.options.get("valuesFiles", ()))
    chart = stack.options.get("chart", "")
    if is_local_chart(chart):
        names.insert(0, f"{chart}/{VALUES_FILE}")
    files = [root / stack.path / name for name in names]
    return [document for file in files for document in read_documents(file, root)]
