"""Reads the recorder's YAML files node by node, so that every error can name its file and line."""

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Any, NoReturn, cast

import yaml

from sluiceway.config.document import parse, to_problems
from sluiceway.config.file import decode
from sluiceway.model.paths import Segment
from sluiceway.model.stacks import Problem
from sluiceway.yaml_errors import explain_yaml_error


class ScenarioError(Exception):
    """A scenario can't be read or played. The message never contains a value from a manifest."""


def format_problems(problems: Iterable[Problem]) -> str:
    """Return one line for each problem, in the form ``file:line: key: problem``."""
    lines = []
    for problem in problems:
        parts = (f"{problem.file}:{problem.line or 1}", problem.key, problem.problem)
        lines.append(": ".join(part for part in parts if part))
    return "\n".join(lines)


@dataclass(frozen=True, slots=True)
class LocatedNode:
    """A YAML node and its file.

    Each accessor expects a certain kind of node. For any other kind, it raises a ``ScenarioError``
    that starts with ``file:line``.
    """

    node: yaml.Node
    file: Path

    @classmethod
    def load(cls, file: Path) -> "LocatedNode":
        """Return the root node of ``file``, which must contain exactly one document."""
        try:
            content = file.read_bytes()
        except OSError as error:
            raise ScenarioError(f"{file}: can't be read ({error.strerror})") from None
        return cls(_parse_document(content, file), file)

    def location(self, *path: Segment) -> str:
        """Return ``file:line`` of the key or item at ``path``, or of its nearest ancestor."""
        node = self.node
        line = node.start_mark.line
        for segment in path:
            child = _find_child(node, segment)
            if child is None:
                break
            node, line = child
        return f"{self.file}:{line + 1}"

    def fail(self, problem: str) -> NoReturn:
        raise ScenarioError(f"{self.location()}: {problem}")

    def mapping(
        self, allowed: Collection[str], *, required: Collection[str] = ()
    ) -> dict[str, "LocatedNode"]:
        """Return a mapping's values by key, after checking for unknown and missing keys."""
        if not isinstance(self.node, yaml.MappingNode):
            self.fail("a mapping is expected")

        values: dict[str, LocatedNode] = {}
        for key_node, value_node in self.node.value:
            key = LocatedNode(key_node, self.file)
            name = key.text()
            if name not in allowed:
                key.fail(f"unknown key {name!r}; allowed keys: {', '.join(allowed)}")
            values[name] = LocatedNode(value_node, self.file)

        for name in required:
            if name not in values:
                self.fail(f"the key {name!r} is missing")
        return values

    def keys(self) -> list[str]:
        """Return a mapping's keys in the order of the file."""
        if not isinstance(self.node, yaml.MappingNode):
            self.fail("a mapping is expected")
        return [LocatedNode(key, self.file).text() for key, _ in self.node.value]

    def items(self) -> list["LocatedNode"]:
        """Return a list's items."""
        if not isinstance(self.node, yaml.SequenceNode):
            self.fail("a list is expected")
        return [LocatedNode(item, self.file) for item in self.node.value]

    def text(self) -> str:
        """Return a scalar as it is written, even if it looks like a number or a boolean."""
        if not isinstance(self.node, yaml.ScalarNode) or self.node.tag == "tag:yaml.org,2002:null":
            self.fail("a string is expected")
        return str(self.node.value)

    def strings(self) -> tuple[str, ...]:
        """Return a list of scalars as they are written."""
        return tuple(item.text() for item in self.items())

    def one_of(self, choices: Collection[str]) -> str:
        """Return a scalar that must be one of ``choices``."""
        text = self.text()
        if text not in choices:
            self.fail(f"one of {', '.join(choices)} is expected")
        return text

    def boolean(self) -> bool:
        return self.one_of(("true", "false")) == "true"

    def matching(self, pattern: str, problem: str) -> str:
        """Return a scalar that must match ``pattern``, or else fail with ``problem``."""
        text = self.text()
        if not re.fullmatch(pattern, text):
            self.fail(problem)
        return text

    def to_untyped_data(self) -> Any:
        """Return the node as dicts and lists, with every scalar as the string that was written."""
        if isinstance(self.node, yaml.MappingNode):
            return {
                str(key.value): LocatedNode(value, self.file).to_untyped_data()
                for key, value in self.node.value
            }
        if isinstance(self.node, yaml.SequenceNode):
            return [item.to_untyped_data() for item in self.items()]
        return self.node.value

    def to_data(self) -> Any:
        """Return the node as ``yaml.safe_load`` would."""
        loader = yaml.SafeLoader("")
        try:
            return loader.construct_document(self.node)
        except (yaml.YAMLError, AttributeError, LookupError, ValueError):
            self.fail(
                "a value here looks like a date or another YAML type, but is not a valid one: "
                "put it in quotes"
            )
        finally:
            loader.dispose()


# The cache is for versions.yaml, which is read several times for each scenario.
@lru_cache(maxsize=8)
def _parse_document(content: bytes, file: Path) -> yaml.Node:
    text = decode(content)
    if not isinstance(text, str):
        raise ScenarioError(format_problems(to_problems([text], str(file))))

    # The parser of sluiceway.yaml has good messages for bad YAML. It rejects every tag, but the
    # standard tags, such as !!str, are allowed here.
    _, findings = parse(text, "is empty")
    findings = [finding for finding in findings if not finding.tag.startswith("tag:yaml.org,")]
    if problems := to_problems(findings, str(file)):
        raise ScenarioError(format_problems(problems))

    try:
        return cast("yaml.Node", yaml.compose(text, Loader=yaml.CSafeLoader))
    except yaml.YAMLError as error:
        cause = explain_yaml_error(text, error)
        raise ScenarioError(f"{file}:{cause.line}: is not YAML: {cause.message}") from None


def _find_child(parent: yaml.Node, segment: Segment) -> tuple[yaml.Node, int] | None:
    """Return the child at ``segment`` and its zero-based line. A value has the line of its key."""
    if isinstance(parent, yaml.SequenceNode) and segment in range(len(parent.value)):
        item = parent.value[segment]
        return item, item.start_mark.line
    if isinstance(parent, yaml.MappingNode):
        for key, value in parent.value:
            if key.value == segment:
                return value, key.start_mark.line
    return None
