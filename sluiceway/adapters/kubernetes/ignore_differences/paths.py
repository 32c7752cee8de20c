"""Matches the path patterns of ``ignoreDifferences`` against the fields of one object.

A pattern can select a list item by name, as in ``containers[web].image``, but the path of a field
has only the item's index. So before matching, each index is replaced by a :class:`NamedIndex`,
which also carries the names that select its item. Such a path is called a *named path*.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from functools import cached_property
from typing import Any

from sluiceway.adapters.kubernetes.list_items import could_be_named, usual_names
from sluiceway.adapters.kubernetes.objects import (
    LAST_APPLIED,
    SECRET_DATA_FIELDS,
    LiveObject,
    Tree,
    is_built_in,
)
from sluiceway.model.path_patterns import POD_SPECS, Item, Key, PathPattern, Step, parse_pattern
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import get_at_path

_TOOL_ANNOTATION_PREFIXES = (
    LAST_APPLIED,
    "helm.sh/",
    "meta.helm.sh/",
    "postrenderer.helm.sh/",
    "sluiceway.dev/",
)
"""These annotations control the deploy itself, so they are never ignored."""


class NamedIndex(int):
    """The index of a list item, with those item names from the patterns that select it."""

    names: frozenset[str] = frozenset()


@dataclass(frozen=True)
class IgnoredPaths:
    """The ignored fields of the object ``live``. Falsy if there are none."""

    patterns: tuple[PathPattern, ...]
    live: LiveObject = field(repr=False)
    _index_cache: dict[tuple[int, Path], tuple[list[Any], list[NamedIndex]]] = field(
        default_factory=dict, repr=False, compare=False
    )

    def __bool__(self) -> bool:
        return bool(self.patterns)

    @cached_property
    def item_names(self) -> frozenset[str]:
        """The names by which the patterns select list items. They may contain ``*``."""
        return frozenset(
            step.glob
            for pattern in self.patterns
            for step in (*pattern.steps, *pattern.deep_steps)
            if isinstance(step, Item) and step.is_name
        )

    def covers(self, path: Path, tree: Tree | None = None) -> bool:
        """Check whether ``path`` is ignored, or lies below an ignored field.

        Its indexes refer to the lists of ``tree``, by default to those of the live object.
        """
        if self.item_names:
            path = tuple(self._name_segments(path, self.live.tree if tree is None else tree))
        return self.covers_named(path)

    def covers_named(self, named_path: Path) -> bool:
        """Check the same as :meth:`covers`, for a path with indexes from :meth:`named_indexes`."""
        if _is_tool_annotation(named_path):
            return False
        return any(
            pattern_covers(pattern, path)
            for path in self._equivalent_paths(named_path)
            for pattern in self.patterns
        )

    def may_affect(self, named_path: Path) -> bool:
        """Check whether a path is ignored, or may have an ignored field below it."""
        return any(
            _prefix_matches(pattern.steps, path)
            for path in self._equivalent_paths(named_path)
            for pattern in self.patterns
        )

    def named_indexes(self, items: list[Any], path: Path) -> Sequence[int]:
        """Return the indexes of the list at ``path``, each with the names that select its item."""
        if not self.item_names:
            return range(len(items))
        cache_key = (id(items), path)
        if cache_key not in self._index_cache:
            # Caching the list as well keeps it alive, so that no other list can get its id.
            self._index_cache[cache_key] = items, self._compute_named_indexes(items, path)
        _, indexes = self._index_cache[cache_key]
        return indexes

    def _compute_named_indexes(self, items: list[Any], path: Path) -> list[NamedIndex]:
        # The merge keys in the managed fields are not used. A manifest has no managed fields, and
        # a pattern must select the same item in the row and in the deploy.
        names_by_item = usual_names(items, path)
        globs_by_item = [self._matching_globs(names) for names in names_by_item]

        has_unusual_keys = (
            not is_built_in(self.live.group)
            or not any(names_by_item)
            or path[-1] == "volumeDevices"
        )
        if has_unusual_keys:
            for name in self.item_names.difference(*globs_by_item):
                for item, globs in zip(items, globs_by_item, strict=True):
                    if could_be_named(item, name):
                        globs.add(name)
                        break

        indexes = []
        for position, globs in enumerate(globs_by_item):
            index = NamedIndex(position)
            index.names = frozenset(globs)
            indexes.append(index)
        return indexes

    def _matching_globs(self, names: set[str]) -> set[str]:
        return {glob for glob in self.item_names if any(name_matches(glob, name) for name in names)}

    def _name_segments(self, path: Path, node: Any) -> Iterator[Segment]:
        for depth, segment in enumerate(path):
            if isinstance(segment, int) and isinstance(node, list) and segment < len(node):
                yield self.named_indexes(node, path[:depth])[segment]
            else:
                yield segment
            node = get_at_path(node, (segment,))

    def _equivalent_paths(self, path: Path) -> Sequence[Path]:
        """Return the path in all its forms: a Secret's key can be in ``data`` or ``stringData``."""
        if self.live.is_secret and path and path[0] in SECRET_DATA_FIELDS:
            return ("data", *path[1:]), ("stringData", *path[1:])
        return (path,)


def expand_path(path: str) -> list[PathPattern]:
    """Parse a path of the option into patterns that start at the top of an object.

    The first pattern is the path as written. A path that starts inside a pod spec, such as
    ``containers[*].image``, gets one more pattern for each of ``POD_SPECS``.
    """
    pattern = parse_pattern(path)
    steps, deep_steps = list(pattern.steps), list(pattern.deep_steps)

    # Ignoring all items of a list is the same as ignoring the list.
    final_steps = deep_steps or steps
    while final_steps[-1] == Item("*"):
        final_steps.pop()

    prefixes = ((), *POD_SPECS) if pattern.starts_in_pod_spec else ((),)
    return [PathPattern((*map(Key, prefix), *steps), tuple(deep_steps)) for prefix in prefixes]


def pattern_covers(pattern: PathPattern, path: Path) -> bool:
    """Check whether ``path`` matches the pattern, or lies below a path that does."""
    depth = len(pattern.steps)
    if len(path) < depth or not _prefix_matches(pattern.steps, path):
        return False
    # The steps after `..` may match at any greater depth.
    last_start = len(path) - len(pattern.deep_steps)
    return any(
        _prefix_matches(pattern.deep_steps, path[start:]) for start in range(depth, last_start + 1)
    )


def step_matches(step: Step, segment: Segment) -> bool:
    """Check whether one step of a pattern selects a map key or a list index."""
    if isinstance(segment, str):
        return isinstance(step, Key) and name_matches(step.glob, segment)
    if isinstance(step, Key):
        return step.glob == "*"
    if step.is_name:
        return isinstance(segment, NamedIndex) and step.glob in segment.names
    if "*" in step.glob:
        return name_matches(step.glob, str(int(segment)))
    without_leading_zeros = step.glob.lstrip("0") or "0"
    return without_leading_zeros == str(int(segment))


def name_matches(glob: str, name: str) -> bool:
    """Check whether ``glob``, in which only ``*`` is special, matches the whole of ``name``."""
    return fnmatchcase(name, glob.replace("[", "[[]").replace("?", "[?]"))


def _prefix_matches(steps: Sequence[Step], path: Path) -> bool:
    """Check whether the steps and the path agree for as long as both continue."""
    return all(map(step_matches, steps, path))


def _is_tool_annotation(path: Path) -> bool:
    if path[:-1] != ("metadata", "annotations"):
        return False
    return str(path[-1]).startswith(_TOOL_ANNOTATION_PREFIXES)
