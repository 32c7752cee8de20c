"""The option ``ignoreDifferences``: which fields it covers, and how a deploy leaves them as they are.

Leaving a field out is best: whatever is written to it meanwhile stays too. But an apply removes what its manager stated
before and states no more, and replaces an atomic list as a whole. There the live value is stated (decision 0128).
"""

from base64 import b64encode
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

from sluiceway.adapters.kubernetes.ignore_differences.paths import (
    IgnoredPaths,
    NamedIndex,
)
from sluiceway.adapters.kubernetes.list_items import match_by_unique_fields
from sluiceway.adapters.kubernetes.managed_fields import (
    UnreadableFields,
    managed_entries,
    resolve_fields,
)
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED_PATH
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, get_at_path

AtRisk = Callable[[Path], bool]
"""Tells whether the live node at a path would be lost if the deploy did not state it."""


def keep_ignored(
    code: Tree, live: Tree, fields: IgnoredPaths, at_risk: AtRisk = lambda _path: True
) -> dict[str, Any]:
    """Return ``code`` with ``fields`` as ``live`` has them where they are at risk, and else without them.

    An item that the code adds to a list is the code's as a whole, like an object that is created, unless a path ends
    with its name.
    """
    if fields.live.is_secret:
        code, live = _as_data(code, fields), _as_data(live, fields)
    return dict(_Keeper(fields, at_risk).node(code, live, (), ()))


def at_risk_in_apply(live: LiveObject, manager: str) -> AtRisk:
    """Return what a server-side apply of ``manager`` puts at risk; all, where the managed fields don't tell."""
    ours: set[Path] = set()
    held: set[Path] = set()
    whole: set[Path] = set()
    for entry in managed_entries(live):
        try:
            nodes = list(resolve_fields(entry.effective_fields(live), live.tree))
        except UnreadableFields:
            return lambda _path: True
        paths = {node.path for node in nodes}
        held |= paths
        whole |= {node.path for node in nodes if node.is_leaf}
        # kubectl takes over all that was applied client-side.
        if (entry.manager == manager and entry.subresource is None) or LAST_APPLIED_PATH in paths:
            ours |= paths
    return lambda path: (
        not held or path in ours or (path not in held and not whole.isdisjoint(_above(path)))
    )


def at_risk_in_patch(before: Tree, code: Tree, fields: IgnoredPaths) -> AtRisk:
    """Return what a client-side patch puts at risk: what was stated ``before``, all in a map that goes, and lists."""
    if fields.live.is_secret:
        before, code = _as_data(before, fields), _as_data(code, fields)

    def goes(path: Path) -> bool:
        now = get_at_path(code, path)
        return now is None or (now is MISSING and get_at_path(before, path) is not MISSING)

    def at_risk(path: Path) -> bool:
        in_a_list = any(isinstance(step, int) for step in path)
        return in_a_list or get_at_path(before, path) is not MISSING or any(map(goes, _above(path)))

    return at_risk


def _as_data(secret: Tree, fields: IgnoredPaths) -> Tree:
    """Return a Secret with its ignored ``stringData`` keys moved to ``data``, where the cluster has them."""
    texts = as_mapping(secret.get("stringData"))
    left = (key for key in texts if fields.covers(("data", key)))
    moved = {
        key: b64encode(str(texts[key] or "").encode(errors="replace")).decode() for key in left
    }
    if not moved:
        return secret
    rest = {key: text for key, text in texts.items() if key not in moved}
    bare = {key: node for key, node in secret.items() if key != "stringData"}
    return {
        **bare,
        "data": {**as_mapping(secret.get("data")), **moved},
        **({"stringData": rest} if rest else {}),
    }


def _above(path: Path) -> Iterator[Path]:
    return (path[:length] for length in range(1, len(path)))


@dataclass(frozen=True, slots=True)
class _Keeper:
    """A walk through both objects: ``at`` is the path in the code's, ``there`` the one in the live object."""

    fields: IgnoredPaths
    at_risk: AtRisk

    def node(self, code: Any, live: Any, at: Path, there: Path) -> Any:
        """Return what is stated in the place of ``code``; ``MISSING`` for nothing."""
        if not self.fields.may_affect(at):
            return code
        given = [side for side in (code, live) if side is not MISSING and side is not None]
        if given and all(isinstance(side, dict) for side in given):
            return self._map(code, live, at, there)
        if self.fields.covers_named(at):
            return live if self.at_risk(there) else MISSING
        if isinstance(code, list) and isinstance(live, list):
            return self._items(code, live, at, there)
        if self.fields.item_names and given and all(isinstance(side, list) for side in given):
            return self._items(as_list(code), as_list(live), at, there, only_named=True) or (
                MISSING if code else code
            )
        return code

    def _map(self, code: Any, live: Any, at: Path, there: Path) -> Any:
        ours, theirs = as_mapping(code), as_mapping(live)
        below = {
            key: self.node(
                ours.get(key, MISSING), theirs.get(key, MISSING), (*at, key), (*there, key)
            )
            for key in {**ours, **theirs}
        }
        if stated := {key: node for key, node in below.items() if node is not MISSING}:
            return stated
        if not ours and not self.fields.covers_named(at):
            return code
        return {} if isinstance(live, dict) and self.at_risk(there) else MISSING

    def _items(
        self, code: list[Any], live: list[Any], at: Path, there: Path, *, only_named: bool = False
    ) -> list[Any]:
        places, stated = self._places(code, live, at), []
        for index, item, place in zip(
            self.fields.named_indexes(code, at), code, places, strict=True
        ):
            if place is None:
                stated += [] if self._is_named(at, index) else [item]
            elif self.fields.covers_named((*at, index)):
                stated.append(live[place])
            else:
                node = self.node(item, live[place], (*at, index), (*there, place))
                stated.append(live[place] if node is MISSING else node)
        paired = set(places)
        for place, index in enumerate(self.fields.named_indexes(live, at)):
            if place not in paired and self.at_risk((*there, place)):
                if self._is_named(at, index):
                    stated.insert(place, live[place])
                elif (
                    place >= len(code) and not only_named and self.fields.covers_named((*at, place))
                ):
                    stated.append(live[place])
        return stated

    def _is_named(self, at: Path, index: int) -> bool:
        """Tell whether a path ends with the name of an item: like a key, it then stays present or absent."""
        return self.fields.covers_named((*at, index)) and not self.fields.covers_named(
            (*at, int(index))
        )

    def _places(self, code: list[Any], live: list[Any], at: Path) -> list[int | None]:
        """Return where each item of the code stands in the live list: found by its name or the like, else by index."""
        matches, keys = match_by_unique_fields(code, live)
        selected = {
            name: int(index)
            for index in self.fields.named_indexes(live, at)
            for name in _exact_names(index)
        }
        reserved = {
            selected.get(name)
            for index in self.fields.named_indexes(code, at)
            for name in _exact_names(index)
        }
        reserved |= {
            int(index) for index in self.fields.named_indexes(live, at) if self._is_named(at, index)
        }

        def place(index: int, named: int | None) -> int | None:
            if names := _exact_names(index):
                return next((selected[name] for name in names if name in selected), None)
            by_index = index < len(live) and all(
                self.fields.covers_named((*at, int(index), key)) for key in keys
            )
            position = int(index) if named is None and by_index else named
            return None if position in reserved else position

        return [
            place(index, named)
            for index, named in zip(self.fields.named_indexes(code, at), matches, strict=True)
        ]


def _exact_names(index: int) -> list[str]:
    return (
        sorted(name for name in index.names if "*" not in name)
        if isinstance(index, NamedIndex)
        else []
    )
