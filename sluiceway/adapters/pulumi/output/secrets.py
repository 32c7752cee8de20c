"""Tracks which properties of a command's steps are secret.

Pulumi marks secrets, but a provider may return the same value without its mark. So a path counts as
secret if it is marked in any state of the resource, and unmarked copies are collected for masking.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import cycle, product
from typing import Any, NamedTuple

import yaml

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.json_trees import MAX_DEPTH, as_mapping, load_object
from sluiceway.adapters.pulumi.output.events import Step
from sluiceway.adapters.pulumi.output.properties import (
    find_secret_paths,
    has_secret_or_unknown,
    plain_strings,
    walk_leaves,
)
from sluiceway.job_log.masking import Masker
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, get_at_path

# A step has inputs and outputs, both old and new.
_TREES_PER_STEP = 4
# Pulumi's diff cuts off longer lines of a value.
_MAX_DIFF_LINE_BYTES = 150
# One part of a property path: ["a.b"], [0] or a name. Some providers put a dot before a bracket.
_PATH_PART = re.compile(
    r'\.?\["(?P<quoted>.*?)"\](?=\Z|[.\[])|\.?\[(?P<index>[0-9]{1,9})\]|\.?(?P<name>[^.\[]+)',
    re.DOTALL,
)


class SafePath(NamedTuple):
    """A property path that may be shown on a row."""

    text: str
    value_path: Path | None
    """Where the value is, or None if it is secret or was not found."""
    known_path: Path
    """As much of the path as exists and may be shown. It has at least the property's name."""
    hidden_keys: tuple[str, ...] = ()
    """The keys that were cut off."""


class Secrets:
    """The secrets in a list of steps, and those of the stack's config."""

    def __init__(self, steps: Sequence[Step], config_secrets: Iterable[str] = ()) -> None:
        self.steps_with_secrets = [step for step in steps if step.may_have_secrets]
        self.unmarked_copies: set[str] = set()
        """Secret values that some state has in clear text."""

        self._trees_by_urn: dict[str, list[Any]] = defaultdict(list)
        self._secret_paths_by_urn: dict[str, set[Path]] = defaultdict(set)
        self._paths_above_secrets: set[tuple[str, Path]] = set()
        for step in steps:
            self._add_step(step)
        for urn, secret_paths in self._secret_paths_by_urn.items():
            for path in secret_paths:
                self._add_secret_path(urn, path)

        self._masker = Masker()
        self._masker.add((*self.unmarked_copies, *config_secrets))

    def _add_step(self, step: Step) -> None:
        trees = self._trees_by_urn[step.urn]
        for state in (step.old, step.new):
            for tree in (state.get("inputs"), state.get("outputs")):
                # Both events of a step usually repeat the same trees.
                if tree in trees[-_TREES_PER_STEP:]:
                    continue
                trees.append(tree)
                if step.may_have_secrets:
                    self._secret_paths_by_urn[step.urn] |= find_secret_paths(tree)

    def _add_secret_path(self, urn: str, path: Path) -> None:
        self._paths_above_secrets.update((urn, path[:end]) for end in range(len(path)))
        for tree in self._trees_by_urn[urn]:
            self.unmarked_copies.update(plain_strings(get_at_path(tree, path)))

    @property
    def has_marks(self) -> bool:
        """Whether any property is marked as secret."""
        return bool(self._paths_above_secrets)

    def find_paths(self, urn: str) -> set[Path]:
        """Return the paths that are marked as secret in any state of a resource."""
        return self._secret_paths_by_urn.get(urn, set())

    def is_above_secret(self, urn: str, path: Path) -> bool:
        return (urn, path) in self._paths_above_secrets

    def contains_secret(self, text: str) -> bool:
        return self._masker.contains_secret(text)

    def must_hide(self, value: Any) -> bool:
        if has_secret_or_unknown(value):
            return True
        return isinstance(value, str) and self._masker.contains_secret(value)

    def make_safe_path(self, urn: str, provider_path: str) -> SafePath:
        """Normalise a path that a provider reported, and cut it where it would reveal a secret.

        The keys of a secret map are secret too, so the path ends at a mark. It also ends where it
        can't be followed while there is a mark further down, because not every provider quotes the
        dots in a key.
        """
        secret_paths = self.find_paths(urn)
        nodes = self._trees_by_urn.get(urn, [])
        text = ""
        path: Path = ()
        known_path: Path = ()
        is_missing = False
        parts = _split_path(provider_path)
        for part, segment in parts:
            candidates = (get_at_path(node, (segment,)) for node in nodes)
            children = [child for child in candidates if child is not MISSING]
            may_enter_secret = not children and self.is_above_secret(urn, path)
            if path and (
                path in secret_paths
                or may_enter_secret
                or self._masker.contains_secret(str(segment))
            ):
                hidden_keys = (key for _, key in parts[len(path) :] if isinstance(key, str))
                return SafePath(text, None, known_path, tuple(hidden_keys))

            text += part
            path = (*path, segment)
            nodes = children
            is_missing = is_missing or not children
            known_path = known_path if is_missing and known_path else path
        return SafePath(text, None if is_missing or path in secret_paths else path, known_path)

    def find_secret_keys(self, steps: Iterable[Step]) -> Iterator[str]:
        """Yield the keys of secret maps, which Pulumi's diff prints next to their hidden values."""
        for step in steps:
            for provider_path in as_mapping(step.metadata.get("detailedDiff")):
                yield from self.make_safe_path(step.urn, provider_path).hidden_keys

        for urn, secret_paths in self._secret_paths_by_urn.items():
            for path, tree in product(secret_paths, self._trees_by_urn[urn]):
                for leaf_path, _ in walk_leaves(get_at_path(tree, path)):
                    yield from (key for key in leaf_path if isinstance(key, str))

    def find_diff_fragments(self, state_secrets: Iterable[str]) -> Iterator[str]:
        """Yield the pieces in which Pulumi's diff prints strings that contain an unmarked secret.

        The diff cuts long lines and takes JSON and YAML apart, so masking only the whole secret
        would miss these.
        """
        masker = Masker()
        masker.add((*self.unmarked_copies, *state_secrets))
        strings: set[str] = set()
        for trees in self._trees_by_urn.values():
            strings.update(plain_strings(trees))

        for string in filter(masker.contains_secret, strings):
            nested_values = list(_values_in_document(string))
            yield from nested_values
            for value in (string, *nested_values):
                yield from _truncated_lines(value)


def _truncated_lines(value: str) -> Iterator[str]:
    for line in value.split("\n"):
        encoded = line.encode(errors="replace")
        if len(encoded) > _MAX_DIFF_LINE_BYTES:
            yield encoded[:_MAX_DIFF_LINE_BYTES].decode(errors="ignore")


def _values_in_document(document: str) -> Iterator[str]:
    """Yield the values of a map or list in JSON or YAML, as far as ``document`` can be parsed."""
    try:
        wrapped = load_object(f'{{"":{document}}}', "")
    except UnreadableOutput:
        with suppress(yaml.YAMLError, UnicodeError):
            yield from _values_in_yaml(document)
    else:
        yield from plain_strings(wrapped)


def _values_in_yaml(document: str) -> Iterator[str]:
    # For each open collection, whether its next child is a value and not a key.
    open_collections: list[Iterator[bool]] = []
    for event in yaml.parse(document, yaml.CBaseLoader):
        if isinstance(event, yaml.CollectionEndEvent):
            open_collections.pop()
        elif isinstance(event, yaml.NodeEvent) and open_collections:
            is_value = next(open_collections[-1])
            if is_value and isinstance(event, yaml.ScalarEvent):
                yield event.value

        if isinstance(event, yaml.CollectionStartEvent):
            is_list = isinstance(event, yaml.SequenceStartEvent)
            open_collections.append(cycle((is_list, True)))
        # The parser's time grows with the square of the depth.
        if len(open_collections) > MAX_DEPTH:
            return


def _split_path(provider_path: str) -> list[tuple[str, Segment]]:
    """Return each part of a path as it is shown, with the key or index that it selects."""
    parts: list[tuple[str, Segment]] = []
    position = 0
    while match := _PATH_PART.match(provider_path, position):
        position = match.end()
        if match["name"] is not None:
            parts.append((match[0], match["name"]))
        elif match["index"]:
            parts.append((match[0].removeprefix("."), int(match["index"])))
        else:
            parts.append((match[0].removeprefix("."), match["quoted"].replace('\\"', '"')))

    unparsed = provider_path[position:]
    if unparsed:
        parts.append((unparsed, unparsed))
    return parts
