"""Compares the fields that a manifest states with those that one field manager holds."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.kubernetes.list_items import locate_keys
from sluiceway.adapters.kubernetes.managed_fields import element_key
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED_PATH, SERVER_FIELDS
from sluiceway.adapters.kubernetes.objects import Tree, as_list, as_mapping
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, get_at_path

NEVER_OWNED: frozenset[Path] = frozenset(
    {("apiVersion",), ("kind",), ("status",), LAST_APPLIED_PATH}
    | {("metadata", name) for name in (*SERVER_FIELDS, "name", "namespace", "clusterName")}
)

GRANULAR_MAPS = frozenset(
    {"persistentVolumeClaimRetentionPolicy", "rollingUpdate", "strategy", "updateStrategy"}
)
"""Maps of Kubernetes' own kinds that people leave empty, and the API server fills."""


@dataclass(slots=True)
class OwnershipComparison:
    """``unheld``: paths of the manifest that the entry lacks. ``unstated``: paths of the live object that only it has.

    ``shared`` counts the fields that both have, without those that only name an item of a list.
    """

    unowned: list[Path] = field(default_factory=list)
    undeclared: list[Path] = field(default_factory=list)
    shared_count: int = 0


def compare_ownership(
    stated: Tree, fields: Tree, live: Tree, *, others: Sequence[Tree] = (), built_in: bool
) -> OwnershipComparison:
    """Compare a manifest with the ``fields`` of an entry. Raises :class:`~.managed_fields.UnreadableFields`.

    An entry holds an atomic map in the same words as a map that was empty. The fields of the ``others`` tell the two
    apart where they hold a part of it, and so do the names of a kind that is ``built_in``.
    """
    walk = _Walk(GRANULAR_MAPS if built_in else frozenset(), others, OwnershipComparison())
    walk.map(stated, fields, live, ((), (), ()))
    return walk.found


_Place = tuple[Path, Path, Path]
"""The path of a node in the manifest, in the live object, and in the fields of an entry."""


@dataclass(frozen=True, slots=True)
class _Walk:
    not_atomic: frozenset[str]
    others: Sequence[Tree]
    found: OwnershipComparison

    def node(self, stated: Any, fields: Tree, live: Any, place: _Place) -> None:
        if not fields and not (isinstance(stated, dict) and self._has_parts(place)):
            self.found.shared_count += stated != {}
        elif isinstance(stated, list) or isinstance(live, list):
            self.list(as_list(stated), fields, as_list(live), place)
        else:
            self.map(as_mapping(stated), fields, as_mapping(live), place)

    def map(self, stated: Tree, fields: Tree, live: Tree, place: _Place) -> None:
        here, there, written = place
        for key, node in stated.items():
            below = fields.get(f"f:{key}")
            if below is None:
                self.found.unowned.extend(_to_hold(node, (*here, key)))
            elif not below and not isinstance(node, dict):  # most are, and a set has many thousands
                self.found.shared_count += 1
            elif here or key != "status":
                self.node(
                    node,
                    as_mapping(below),
                    live.get(key),
                    ((*here, key), (*there, key), (*written, f"f:{key}")),
                )
        for name, below in fields.items():
            if name[2:] not in stated and name.startswith("f:"):
                self._only_held(as_mapping(below), live.get(name[2:], MISSING), (*there, name[2:]))

    def list(self, stated: list[Any], fields: Tree, live: list[Any], place: _Place) -> None:
        here, there, written = place
        in_manifest, in_live = _numbers(fields, stated), _numbers(fields, live)
        for name, below in fields.items():
            number, now = in_manifest.get(name), in_live.get(name)
            if number is not None and now is not None:
                self.node(
                    stated[number],
                    as_mapping(below),
                    live[now],
                    ((*here, number), (*there, now), (*written, name)),
                )
                self.found.shared_count -= sum(
                    f"f:{key}" in below and key in stated[number] for key, _ in element_key(name)
                )
            # a part of an item goes with the item
            elif now is not None and (not below or "." in below):
                self.found.undeclared.append((*there, now))
        held = set(in_manifest.values())
        self.found.unowned.extend(
            (*here, number) for number in range(len(stated)) if number not in held
        )

    def _only_held(self, fields: Tree, live: Any, there: Path) -> None:
        if live is MISSING or there in NEVER_OWNED:
            return
        if fields:
            self.node(None, fields, live, ((), there, ()))
        else:
            self.found.undeclared.append(there)

    def _has_parts(self, place: _Place) -> bool:
        return place[0][-1] in self.not_atomic or any(
            as_mapping(get_at_path(other, place[2])) for other in self.others
        )


def _to_hold(node: Any, at: Path) -> Iterator[Path]:
    """Yield what an apply of ``node`` is sure to hold: no null, and no empty list."""
    if at in NEVER_OWNED or node is None or node == []:
        return
    if isinstance(node, dict) and node:
        for key, child in node.items():
            yield from _to_hold(child, (*at, key))
    else:
        yield at


def _numbers(fields: Tree, listed: list[Any]) -> dict[str, int]:
    """Return where the items that an entry names stand in a list. One that leaves a key out has its default."""
    names = {element_key(name): name for name in fields if name != "."}
    return {names[key]: index for key, index in locate_keys(listed, names).items()}
