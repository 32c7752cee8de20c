"""Values that a chart draws anew in each render: a password, a certificate, the time, a checksum of one of these.

Nobody can approve such a value, since helm renders once more when it deploys. A mark takes its place (decision 0126).
"""

import re
from collections import Counter, defaultdict, deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import filterfalse, takewhile, zip_longest
from typing import Any

from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ANY, MARK, ChartManifest, Event, Key
from sluiceway.adapters.kubernetes.ignore_differences.rules import NO_IGNORE_RULES, IgnoreRules
from sluiceway.adapters.kubernetes.objects import SECRET_DATA_FIELDS
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path, write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, changed_paths, get_at_path

NAME: Path = ("metadata", "name")
_OF_A_TIME = re.compile(r"\A[0-9]|[0-9]{4}")
_NUMBERS = re.compile(r"([0-9]+)")


@dataclass(frozen=True, slots=True)
class DrawnValues:
    """A render with marks, and of each object that has some their paths.

    ``inputs`` is the digest of chart and values: a mark may hide a person's text too, as in ``user:drawn@host``.
    ``by_revision`` are the addresses of the objects that ``helm template`` gets wrong, since it knows no revision.
    """

    items: Sequence[ChartManifest] = field(default=(), repr=False)
    paths: Mapping[Key, tuple[Path, ...]] = field(default_factory=dict, repr=False)
    inputs: str = field(default="", repr=False)
    by_revision: tuple[str, ...] = ()

    def marked(self, render: Sequence[ChartManifest]) -> list[ChartManifest]:
        """Return another render of the chart with the same marks."""
        return [_like(own, item, paths) for own, item, paths in self._beside(render)]

    def stored(self, release: Sequence[ChartManifest]) -> list[ChartManifest]:
        """Return a release with marks where a new draw is no reason to deploy.

        That is in the name, labels and annotations of a hook, and in all of one that only an install runs.
        """
        return [
            _like(
                own,
                item,
                [
                    path
                    for path in paths
                    if own.hook and (own.only_at_install or "metadata" in path)
                ],
            )
            for own, item, paths in self._beside(release)
        ]

    def notes(
        self,
        event: Event,
        release: Sequence[ChartManifest],
        live: ClusterState,
        ignored: IgnoreRules = NO_IGNORE_RULES,
    ) -> Iterator[str]:
        """Say what a deploy draws, and what of it takes the place of a value that is in use."""
        stored = {item.key: item for item in release if not item.hook}
        new, anew = list[str](), list[str]()
        for item in (item for item in self.items if item.key in self.paths and item.made_by(event)):
            paths, named = self.paths[item.key], item.ref
            # a database still wants the password of a lost Secret
            there = live.get(named) or stored.get(item.key)
            if there and not item.hook:
                paths = tuple(filterfalse(ignored.paths_for(item.object).covers, paths))
            held = [path for path in paths if there and _holds(item, there.tree, path)]
            new += _told(item, {*paths} - {*held} - (set() if ANY in named.name else {NAME}))
            anew += _told(item, held)
        if new:
            yield f"drawn by the chart as it is deployed, so no approval covers the value: {', '.join(new)}"
        if anew:
            yield (
                f"DRAWN ANEW by this deploy, in place of the value that is there: {', '.join(anew)}. If that is a "
                "password or a certificate, the one in use is lost: to keep it, state it in the values, or name an "
                "existing Secret there. A stack is pending as long as its chart draws anew"
            )

    def _beside(
        self, others: Sequence[ChartManifest]
    ) -> Iterator[tuple[ChartManifest, ChartManifest, tuple[Path, ...]]]:
        """Yield each of ``others`` behind the object of ours that it stands for, with the marked paths of that."""
        for own, item in _paired(self.items, others):
            paths = self.paths.get(own.key, ()) if own else ()
            alike = own and (
                own.key == item.key
                or (NAME in paths and _may_be(own.object.name, item.object.name))
            )
            yield (own, item, paths) if own and alike else (item, item, ())


def between(
    first: Sequence[ChartManifest], second: Sequence[ChartManifest], revision: int = 1
) -> DrawnValues | Reason:
    """Return what differs between two renders of one chart, of which the second is for that ``revision``."""
    items: list[ChartManifest] = []
    paths: dict[Key, tuple[Path, ...]] = {}
    seen = Counter[Key]()
    odd = [item for other, item in _paired(first, second) if other is None and not item.only_a_test]
    for other, item in _paired(second, first):
        found = tuple(changed_paths(item.tree, other.tree)) if other else ()
        if other is None or not all(
            _is_value(side.tree, path) for path in found for side in (item, other)
        ):
            odd += [] if item.only_a_test else [item]
            items.append(item)
            continue
        marks = dict.fromkeys(found, MARK)
        if NAME in marks:
            name = _name(item.object.name, other.object.name, revision)
            seen[key := _with(item, {NAME: name}).key] += 1
            marks[NAME] = name if seen[key] == 1 else f"{name}{seen[key]}"
        items.append(_with(item, marks))
        if found:
            paths[items[-1].key] = found
    return _no_shape(odd) if odd else DrawnValues(items, paths)


def _paired(
    ours: Sequence[ChartManifest], others: Sequence[ChartManifest]
) -> Iterator[tuple[ChartManifest | None, ChartManifest]]:
    """Yield each of ``others`` behind the one of ``ours`` of its name, or else the next one of its kind and events."""
    named = {item.key: item for item in ours if not item.only_a_test}
    taken = {item.key for item in others}
    rest = defaultdict[object, deque[ChartManifest]](deque)
    for item in named.values():
        if item.key not in taken:
            rest[item.group_kind, item.events].append(item)
    for item in others:
        alike = rest[item.group_kind, item.events]
        yield (
            None
            if item.only_a_test
            else named.get(item.key) or (alike.popleft() if alike else None),
            item,
        )


def is_renumbered(first: str, second: str, revision: int) -> bool:
    """Tell whether two strings differ only in that the second has ``revision`` where the first has a 1."""
    parts = zip_longest(_NUMBERS.split(first), _NUMBERS.split(second))
    return all(old == new or (old, new) == ("1", str(revision)) for old, new in parts)


def _name(first: str, second: str, revision: int) -> str:
    """Return the name that the revision gives, or else the words that every draw of the name begins with."""
    if is_renumbered(first, second, revision):
        return second
    words = zip(first.split("-")[:-1], second.split("-"), strict=False)
    fixed = takewhile(lambda pair: pair[0] == pair[1] and not _OF_A_TIME.search(pair[0]), words)
    return "-".join([*(word for word, _ in fixed), ANY])


def _may_be(marked: str, name: str) -> bool:
    """Tell whether another draw or revision can have given that name."""
    if ANY in marked:
        return name.startswith(marked.partition(ANY)[0])
    return _NUMBERS.sub("", marked) == _NUMBERS.sub("", name)


def _is_value(tree: Any, path: Path) -> bool:
    node = get_at_path(tree, path)
    return node is not MISSING and not isinstance(node, dict | list)


def _like(own: ChartManifest, item: ChartManifest, paths: Iterable[Path]) -> ChartManifest:
    return _with(
        item, {path: get_at_path(own.tree, path) for path in paths if _is_value(item.tree, path)}
    )


def _with(item: ChartManifest, marks: Mapping[Path, str]) -> ChartManifest:
    return replace(item, tree=_marked(item.tree, marks, ())) if marks else item


def _marked(node: Any, marks: Mapping[Path, str], at: Path) -> Any:
    if isinstance(node, dict):
        return {key: _marked(child, marks, (*at, key)) for key, child in node.items()}
    if isinstance(node, list):
        return [_marked(child, marks, (*at, index)) for index, child in enumerate(node)]
    return marks.get(at, node)


def _holds(item: ChartManifest, there: Mapping[str, Any], path: Path) -> bool:
    places = (
        SECRET_DATA_FIELDS if item.object.is_secret and path[0] in SECRET_DATA_FIELDS else path[:1]
    )
    return path != NAME and any(_is_value(there, (place, *path[1:])) for place in places)


def _told(item: ChartManifest, paths: Iterable[Path]) -> list[str]:
    """Write an object with its paths, nothing where there are none. A Secret's are ``data``, as on the row."""
    cut = (
        ("data",) if item.object.is_secret and path[0] in SECRET_DATA_FIELDS else path
        for path in paths
    )
    written = sorted_unique(map(write_path, cut))
    return [f"{item.address} ({', '.join(written)})"] if written else []


def _no_shape(odd: Iterable[ChartManifest]) -> Reason:
    places = sorted_unique(item.source or item.object.kind for item in odd)
    return Reason(
        "preparation-failed",
        f"the chart renders other objects or fields each time: {join_names(places)}",
        "It may draw values and names, but not which objects and fields there are: no row could tell them. If the "
        "stack was changed while it was previewed, preview again.",
        detail="random-render",
        names={"file": places[0]},
    )
