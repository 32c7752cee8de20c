"""Matches the paths of ``ignoreDifferences`` against the fields of one object."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from functools import cached_property
from typing import Any

from sluiceway.adapters.kubernetes.list_items import could_be_named, usual_names
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, is_built_in
from sluiceway.model.path_patterns import POD_SPECS, Item, Key, PathPattern, Step, parse_pattern
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import get_at_path

_OF_THE_TOOLS = (
    LAST_APPLIED,
    "helm.sh/",
    "meta.helm.sh/",
    "postrenderer.helm.sh/",
    "sluiceway.dev/",
)
"""How the annotations begin that steer a deploy. They stay the code's even where all annotations are ignored."""


class NamedIndex(int):
    """The index of a list item, with those ``names`` of the patterns that select it."""

    names: frozenset[str] = frozenset()


def name_matches(glob: str, name: str) -> bool:
    """Tell whether ``glob``, in which only ``*`` is special, matches the whole of ``name``."""
    return fnmatchcase(name, glob.replace("[", "[[]").replace("?", "[?]"))


def expand_path(written: str) -> list[PathPattern]:
    """Return what a written path can mean, from the top of an object. All items of a list are the list."""
    pattern = parse_pattern(written)
    steps, deep_steps = list(pattern.steps), list(pattern.deep_steps)
    last = deep_steps or steps
    while last[-1] == Item("*"):
        last.pop()
    starts = ((), *POD_SPECS) if pattern.starts_in_pod_spec else ((),)
    return [PathPattern((*map(Key, start), *steps), tuple(deep_steps)) for start in starts]


def pattern_covers(pattern: PathPattern, path: Path) -> bool:
    """Tell whether ``path`` matches, or lies below what does."""
    depth, deep_steps = len(pattern.steps), pattern.deep_steps
    if len(path) < depth or not _agree(pattern.steps, path):
        return False
    return any(
        _agree(deep_steps, path[start:]) for start in range(depth, len(path) - len(deep_steps) + 1)
    )


def step_matches(step: Step, segment: Segment) -> bool:
    """Tell whether one step selects a key or an index."""
    if isinstance(segment, str):
        return isinstance(step, Key) and name_matches(step.glob, segment)
    if isinstance(step, Key):
        return step.glob == "*"
    if step.is_name:
        return isinstance(segment, NamedIndex) and step.glob in segment.names
    return name_matches(
        step.glob if "*" in step.glob else step.glob.lstrip("0") or "0", str(int(segment))
    )


def _agree(steps: Sequence[Step], path: Path) -> bool:
    return all(map(step_matches, steps, path))


@dataclass(frozen=True)
class IgnoredPaths:
    """The ignored fields of the object ``live``; false if there are none."""

    patterns: tuple[PathPattern, ...]
    live: LiveObject = field(repr=False)
    _indexes: dict[tuple[int, Path], tuple[list[Any], list[int]]] = field(
        default_factory=dict, repr=False, compare=False
    )

    def __bool__(self) -> bool:
        return bool(self.patterns)

    @cached_property
    def item_names(self) -> frozenset[str]:
        """The names by which the patterns select list items."""
        steps = (
            step for pattern in self.patterns for step in (*pattern.steps, *pattern.deep_steps)
        )
        return frozenset(step.glob for step in steps if isinstance(step, Item) and step.is_name)

    def covers(self, path: Path, tree: Tree | None = None) -> bool:
        """Tell whether ``path`` is such a field, or lies below one. Its indexes count in ``tree``, else in ``live``."""
        if self.item_names:
            path = tuple(self._with_names(path, self.live.tree if tree is None else tree))
        return self.covers_named(path)

    def covers_named(self, path: Path) -> bool:
        """Do as :meth:`cover` for a path whose indexes come from :meth:`indexes`."""
        if path[:-1] == ("metadata", "annotations") and str(path[-1]).startswith(_OF_THE_TOOLS):
            return False
        return any(
            pattern_covers(pattern, spelled)
            for spelled in self._spellings(path)
            for pattern in self.patterns
        )

    def may_affect(self, path: Path) -> bool:
        """Tell whether such a path is covered, or may lead to what is."""
        return any(
            _agree(pattern.steps, spelled)
            for spelled in self._spellings(path)
            for pattern in self.patterns
        )

    def named_indexes(self, listed: list[Any], at: Path) -> Sequence[int]:
        """Return the index of each item of the list at ``at``, with the names that select it."""
        if not self.item_names:
            return range(len(listed))
        # the entry keeps the list alive, and so its id unique
        if (id(listed), at) not in self._indexes:
            self._indexes[id(listed), at] = listed, list(self._named_indexes(listed, at))
        return self._indexes[id(listed), at][1]

    def _named_indexes(self, listed: list[Any], at: Path) -> Iterator[NamedIndex]:
        """Name items without the managed fields, which a render lacks: a row and its deploy must select the same."""
        usual = usual_names(listed, at)
        selected = [
            {glob for glob in self.item_names if _any_matches(glob, names)} for names in usual
        ]
        if not is_built_in(self.live.group) or not any(usual) or at[-1] == "volumeDevices":
            for name in self.item_names.difference(*selected):
                if (
                    index := next(
                        (n for n, item in enumerate(listed) if could_be_named(item, name)), None
                    )
                ) is not None:
                    selected[index].add(name)
        for position, names in enumerate(selected):
            named = NamedIndex(position)
            named.names = frozenset(names)
            yield named

    def _with_names(self, path: Path, node: Any) -> Iterator[Segment]:
        for depth, segment in enumerate(path):
            is_item = isinstance(segment, int) and isinstance(node, list) and segment < len(node)
            yield self.named_indexes(node, path[:depth])[int(segment)] if is_item else segment
            node = get_at_path(node, (segment,))

    def _spellings(self, path: Path) -> Sequence[Path]:
        if self.live.is_secret and path[:1] in (("data",), ("stringData",)):
            return ("data", *path[1:]), ("stringData", *path[1:])
        return (path,)


def _any_matches(glob: str, names: Iterable[str]) -> bool:
    return any(name_matches(glob, name) for name in names)
