"""YAML that knows its lines: what a scenario file is read with, so that every error names its place."""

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
    """A scenario that can't be read or played. The text says where and what, and holds no value of a manifest."""


def format_problems(problems: Iterable[Problem]) -> str:
    """Return a line for each problem: ``file:line: key: problem``."""
    return "\n".join(
        ": ".join(filter(None, (f"{it.file}:{it.line or 1}", it.key, it.problem)))
        for it in problems
    )


@dataclass(frozen=True, slots=True)
class LocatedNode:
    """One node of a YAML file, read on demand; each reader raises :class:`ScenarioError` with ``file:line``."""

    node: yaml.Node
    file: Path

    @classmethod
    def load(cls, file: Path) -> "LocatedNode":
        """Read ``file``, which must hold one document."""
        try:
            data = file.read_bytes()
        except OSError as error:
            raise ScenarioError(f"{file}: can't be read ({error.strerror})") from None
        return cls._parse(data, file)

    @classmethod
    @lru_cache(maxsize=8)  # versions.yaml is read several times for each scenario
    def _parse(cls, data: bytes, file: Path) -> "LocatedNode":
        text = decode(data)
        # The reader of sluiceway.yaml explains bad YAML. It refuses every tag; here YAML's own (!!str) are fine.
        findings = parse(text, "is empty")[1] if isinstance(text, str) else [text]
        wrong = to_problems(
            [it for it in findings if "`tag:yaml.org," not in it.problem], str(file)
        )
        if wrong or not isinstance(text, str):
            raise ScenarioError(format_problems(wrong))
        try:
            return cls(cast("yaml.Node", yaml.compose(text, Loader=yaml.CSafeLoader)), file)
        except yaml.YAMLError as error:
            cause = explain_yaml_error(text, error)
            raise ScenarioError(f"{file}:{cause.line}: is not YAML: {cause.message}") from None

    def where(self, *path: Segment) -> str:
        """Return ``file:line`` of the key or item at ``path`` below this node, or of the nearest one above it."""
        start = node = self.node
        for segment in path:
            if isinstance(node, yaml.SequenceNode) and segment in range(len(node.value)):
                start = node = node.value[segment]
            elif isinstance(node, yaml.MappingNode) and (
                pairs := [it for it in node.value if it[0].value == segment]
            ):
                start, node = pairs[0]
            else:
                break
        return f"{self.file}:{start.start_mark.line + 1}"

    def fail(self, problem: str) -> NoReturn:
        """Raise ``problem`` at this node."""
        raise ScenarioError(f"{self.where()}: {problem}")

    def mapping(
        self, known: Collection[str], *, required: Collection[str] = ()
    ) -> dict[str, "LocatedNode"]:
        """Return the node's keys and values; a key that is not ``known`` is an error."""
        if not isinstance(self.node, yaml.MappingNode):
            self.fail("a mapping is expected")
        result: dict[str, LocatedNode] = {}
        for key_node, value in self.node.value:
            key = LocatedNode(key_node, self.file)
            name = key.text()
            if name not in known:
                key.fail(f"unknown key {name!r}; known here: {', '.join(known)}")
            result[name] = LocatedNode(value, self.file)
        for name in required:
            if name not in result:
                self.fail(f"the key {name!r} is missing")
        return result

    def keys(self) -> list[str]:
        """Return the keys of a mapping, in the order they are written."""
        if not isinstance(self.node, yaml.MappingNode):
            self.fail("a mapping is expected")
        return [LocatedNode(key, self.file).text() for key, _ in self.node.value]

    def items(self) -> list["LocatedNode"]:
        """Return the items of a list."""
        if not isinstance(self.node, yaml.SequenceNode):
            self.fail("a list is expected")
        return [LocatedNode(item, self.file) for item in self.node.value]

    def text(self) -> str:
        """Return a scalar as it is written."""
        if not isinstance(self.node, yaml.ScalarNode) or self.node.tag == "tag:yaml.org,2002:null":
            self.fail("a text is expected")
        return str(self.node.value)

    def texts(self) -> tuple[str, ...]:
        """Return a list of scalars as they are written."""
        return tuple(item.text() for item in self.items())

    def one_of(self, choices: Collection[str]) -> str:
        """Return a scalar that must be one of ``choices``."""
        text = self.text()
        if text not in choices:
            self.fail(f"one of {', '.join(choices)} is expected")
        return text

    def matching(self, pattern: str, expected: str) -> str:
        """Return a scalar that must match ``pattern``; ``expected`` is the error if it does not."""
        return self.text() if re.fullmatch(pattern, self.text()) else self.fail(expected)

    def as_texts(self) -> Any:
        """Return the node as plain data, with every scalar as it is written."""
        if isinstance(self.node, yaml.MappingNode):
            return {
                str(key.value): LocatedNode(value, self.file).as_texts()
                for key, value in self.node.value
            }
        if isinstance(self.node, yaml.SequenceNode):
            return [item.as_texts() for item in self.items()]
        return self.node.value

    def plain(self) -> Any:
        """Return the node as plain data."""
        loader = yaml.SafeLoader("")
        try:
            return loader.construct_document(self.node)
        except (yaml.YAMLError, AttributeError, LookupError, ValueError):
            self.fail(
                "a value here looks like a date or another YAML type, but is none: put it in quotes"
            )
        finally:
            loader.dispose()
