"""The option ``ignoreDifferences``: which fields it covers, and how a deploy leaves them as they are.

Leaving a field out is best: whatever is written to it meanwhile stays too. But an apply removes what its manager stated
before and states no more, and replaces an atomic list as a whole. There the live value is stated (decision 0128).
"""

import re
from base64 import b64encode
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import lru_cache
from typing import Any

from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields, entries_of, nodes_of
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED, LAST_APPLIED_PATH
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, mapping
from sluiceway.adapters.kubernetes.tree_diff import ITEM_KEYS
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, at_path

OPTION = "ignoreDifferences"

_OF_THE_TOOLS = (LAST_APPLIED, "helm.sh/", "meta.helm.sh/", "postrenderer.helm.sh/", "sluiceway.dev/")
"""How the annotations begin that steer a deploy. They stay the code's even where all annotations are ignored."""


AtRisk = Callable[[Path], bool]
"""Tells whether the live node at a path would be lost if the deploy did not state it."""


_STEP = re.compile(r'\.(?P<plain>[\w*-]+)|\[(?P<index>[0-9]{1,9}|\*)\]|\["(?P<quoted>(?:\\"|[^"])*+)"\]')


@dataclass(frozen=True, slots=True)
class PathGlob:
    """A path whose keys may hold ``*``; None stands for any index."""

    steps: tuple[Segment | None, ...]

    @staticmethod
    @lru_cache(maxsize=1024)
    def read(written: str) -> "PathGlob":
        """Read ``webhooks[*].clientConfig.caBundle``. All items of a list are the list. Raises ``ValueError``."""
        text = written if written.startswith('["') else f".{written}"
        steps: list[Segment | None] = []
        at = 0
        while found := _STEP.match(text, at):
            steps.append(_step(found))
            at = found.end()
        if at < len(text):
            raise ValueError(
                "expected a path as a row prints it, such as `spec.replicas`, `webhooks[*].clientConfig.caBundle` or "
                '`metadata.annotations["example.com/key"]`'
            )
        while steps[-1] is None:
            steps.pop()
        return PathGlob(tuple(steps))

    def covers(self, path: Path) -> bool:
        """Tell whether ``path`` matches, or lies below what does."""
        return len(path) >= len(self.steps) and self.touches(path)

    def touches(self, path: Path) -> bool:
        """Tell whether ``path`` matches as far as both go."""
        return all(map(_step_matches, self.steps, path))


def _name_matches(glob: str, name: str) -> bool:
    """Tell whether ``glob``, in which only ``*`` is special, matches the whole of ``name``."""
    return fnmatchcase(name, glob.replace("[", "[[]").replace("?", "[?]"))


def _step(found: re.Match[str]) -> Segment | None:
    if found["index"]:
        return None if found["index"] == "*" else int(found["index"])
    return found["plain"] or found["quoted"].replace('\\"', '"')


def _step_matches(step: Segment | None, segment: Segment) -> bool:
    if isinstance(segment, int):
        return step in (None, "*", segment)
    return isinstance(step, str) and _name_matches(step, segment)


@dataclass(frozen=True, slots=True)
class IgnoredPaths:
    """The ignored fields of one object; false where there are none."""

    globs: tuple[PathGlob, ...]
    secret: bool = False

    def __bool__(self) -> bool:
        return bool(self.globs)

    def cover(self, path: Path) -> bool:
        """Tell whether ``path`` is such a field, or lies below one."""
        if path[:-1] == ("metadata", "annotations") and str(path[-1]).startswith(_OF_THE_TOOLS):
            return False
        return any(glob.covers(spelled) for spelled in self._spellings(path) for glob in self.globs)

    def touch(self, path: Path) -> bool:
        """Tell whether ``path`` is covered, or leads to what is."""
        return any(glob.touches(spelled) for spelled in self._spellings(path) for glob in self.globs)

    def _spellings(self, path: Path) -> Sequence[Path]:
        if self.secret and path[:1] in (("data",), ("stringData",)):
            return ("data", *path[1:]), ("stringData", *path[1:])
        return (path,)


@dataclass(frozen=True, slots=True)
class IgnoreRules:
    """The entries of the option, which the configuration checked; false where there are none."""

    entries: Sequence[Mapping[str, Any]] = ()

    def __bool__(self) -> bool:
        return bool(self.entries)

    def of(self, live: LiveObject) -> IgnoredPaths:
        """Return the ignored fields of an object, whose namespace must be filled in."""
        paths = (path for entry in self.entries if _matches(entry, live) for path in entry["paths"])
        return IgnoredPaths(tuple(map(PathGlob.read, paths)), live.is_secret)

    def may_name(self, kind: str, name: str) -> bool:
        """Tell whether any entry may be about an object whose namespace is not known yet."""
        return any(entry["kind"] == kind and _name_matches(entry.get("name", "*"), name) for entry in self.entries)

    def unmatched(self, objects: Iterable[LiveObject]) -> Iterator[str]:
        """Yield a note for each entry that is about none of a stack's ``objects``: it protects nothing."""
        objects = list(objects) if self else []
        for number, entry in enumerate(self.entries):
            if not any(_matches(entry, live) for live in objects):
                keys = ", ".join(f"{key} {entry[key] or '(core)'}" for key in entry if key != "paths")
                yield f"{OPTION}[{number}] ({keys}) matches no object of the stack, and leaves nothing to others"


NO_IGNORE_RULES = IgnoreRules()


def _matches(entry: Mapping[str, Any], live: LiveObject) -> bool:
    return (
        entry["kind"] == live.kind
        and entry.get("group", live.group) == live.group
        and entry.get("namespace", live.namespace) == live.namespace
        and _name_matches(entry.get("name", "*"), live.name)
    )


def keep_ignored(code: Tree, live: Tree, fields: IgnoredPaths, at_risk: AtRisk = lambda _path: True) -> dict[str, Any]:
    """Return ``code`` with ``fields`` as ``live`` has them where they are at risk, and else without them.

    An item that the code adds to a list is the code's as a whole, like an object that is created.
    """
    if fields.secret:
        code, live = _as_data(code, fields), _as_data(live, fields)
    return dict(_Keeper(fields, at_risk).node(code, live, (), ()))


def at_risk_in_apply(live: LiveObject, manager: str) -> AtRisk:
    """Return what a server-side apply of ``manager`` puts at risk; all, where the managed fields don't tell."""
    ours: set[Path] = set()
    held: set[Path] = set()
    whole: set[Path] = set()
    for entry in entries_of(live):
        try:
            nodes = list(nodes_of(entry.fields_in(live), live.tree))
        except UnreadableFields:
            return lambda _path: True
        paths = {node.path for node in nodes}
        held |= paths
        whole |= {node.path for node in nodes if node.leaf}
        # kubectl takes over all that was applied client-side.
        if (entry.manager == manager and entry.subresource is None) or LAST_APPLIED_PATH in paths:
            ours |= paths
    return lambda path: not held or path in ours or (path not in held and not whole.isdisjoint(_above(path)))


def at_risk_in_patch(before: Tree, code: Tree, fields: IgnoredPaths) -> AtRisk:
    """Return what a client-side patch puts at risk: what was stated ``before``, all in a map that goes, and lists."""
    if fields.secret:
        before, code = _as_data(before, fields), _as_data(code, fields)

    def goes(path: Path) -> bool:
        now = at_path(code, path)
        return now is None or (now is MISSING and at_path(before, path) is not MISSING)

    def at_risk(path: Path) -> bool:
        in_a_list = any(isinstance(step, int) for step in path)
        return in_a_list or at_path(before, path) is not MISSING or any(map(goes, _above(path)))

    return at_risk


def _as_data(secret: Tree, fields: IgnoredPaths) -> Tree:
    """Return a Secret with its ignored ``stringData`` keys moved to ``data``, where the cluster has them."""
    texts = mapping(secret.get("stringData"))
    left = (key for key in texts if fields.cover(("data", key)))
    moved = {key: b64encode(str(texts[key] or "").encode(errors="replace")).decode() for key in left}
    if not moved:
        return secret
    rest = {key: text for key, text in texts.items() if key not in moved}
    bare = {key: node for key, node in secret.items() if key != "stringData"}
    return {**bare, "data": {**mapping(secret.get("data")), **moved}, **({"stringData": rest} if rest else {})}


def _above(path: Path) -> Iterator[Path]:
    return (path[:length] for length in range(1, len(path)))


@dataclass(frozen=True, slots=True)
class _Keeper:
    """A walk through both objects: ``at`` is the path in the code's, ``there`` the one in the live object."""

    fields: IgnoredPaths
    at_risk: AtRisk

    def node(self, code: Any, live: Any, at: Path, there: Path) -> Any:
        """Return what is stated in the place of ``code``; ``MISSING`` for nothing."""
        if not self.fields.touch(at):
            return code
        given = [side for side in (code, live) if side is not MISSING and side is not None]
        if given and all(isinstance(side, dict) for side in given):
            return self._map(code, live, at, there)
        if self.fields.cover(at):
            return live if self.at_risk(there) else MISSING
        return list(self._items(code, live, at, there)) if isinstance(code, list) and isinstance(live, list) else code

    def _map(self, code: Any, live: Any, at: Path, there: Path) -> Any:
        ours, theirs = mapping(code), mapping(live)
        below = {
            key: self.node(ours.get(key, MISSING), theirs.get(key, MISSING), (*at, key), (*there, key))
            for key in {**ours, **theirs}
        }
        if stated := {key: node for key, node in below.items() if node is not MISSING}:
            return stated
        if not ours and not self.fields.cover(at):
            return code
        return {} if isinstance(live, dict) and self.at_risk(there) else MISSING

    def _items(self, code: list[Any], live: list[Any], at: Path, there: Path) -> Iterator[Any]:
        places = self._places(code, live, at)
        for index, (item, place) in enumerate(zip(code, places, strict=True)):
            if place is None:
                yield item
            elif self.fields.cover((*at, index)):
                yield live[place]
            else:
                stated = self.node(item, live[place], (*at, index), (*there, place))
                yield live[place] if stated is MISSING else stated
        for place in sorted(set(range(len(code), len(live))).difference(places)):
            if self.fields.cover((*at, place)) and self.at_risk((*there, place)):
                yield live[place]

    def _places(self, code: list[Any], live: list[Any], at: Path) -> list[int | None]:
        """Return where each item of the code stands in the live list: found by its name or the like, else by index."""
        keys = {key: found for key in ITEM_KEYS if _numbered(code, key) and (found := _numbered(live, key))}

        def place(index: int, item: Any) -> int | None:
            named = next((found[item[key]] for key, found in keys.items() if item[key] in found), None)
            by_index = index < len(live) and all(self.fields.cover((*at, index, key)) for key in keys)
            return index if named is None and by_index else named

        return [place(index, item) for index, item in enumerate(code)]


def _numbered(items: list[Any], key: str) -> dict[str | int, int]:
    """Return the index of each item by its ``key``; nothing unless each has one of its own."""
    found = {name: index for index, item in enumerate(items) if isinstance(name := mapping(item).get(key), str | int)}
    return found if len(found) == len(items) else {}
