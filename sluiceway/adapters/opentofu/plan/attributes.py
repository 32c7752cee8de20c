"""Which attributes of an object change: its two sides, what is unknown and what is marked, walked together."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from sluiceway.adapters.json_trees import (
    Tree,
    as_list,
    as_string,
    canonical_string,
    child_keys,
    contains_true,
    get_child,
)
from sluiceway.adapters.opentofu.plan.secrets import ObjectSecrets
from sluiceway.model.paths import Path
from sluiceway.model.trees import Float


class Sides(NamedTuple):
    """One node of a change, in each of the five trees that the plan has of it."""

    before: Any
    after: Any
    unknown: Any
    was_marked: Any
    is_marked: Any

    @classmethod
    def of(cls, change: Tree) -> "Sides":
        """Return the whole object."""
        return cls(
            *map(
                change.get,
                ("before", "after", "after_unknown", "before_sensitive", "after_sensitive"),
            )
        )

    def at(self, key: str | int) -> "Sides":
        """Return the node below this one."""
        return Sides(*(get_child(side, key) for side in self))

    def below(self) -> list[str | int]:
        """Return the keys of both sides. An unknown attribute is missing from ``after``, and is not removed."""
        return list(
            dict.fromkeys(
                (*child_keys(self.before), *child_keys(self.after), *child_keys(self.unknown))
            )
        )

    def is_closed(self) -> bool:
        """Tell whether a mark ends the path here."""
        return self.was_marked is True or self.is_marked is True


@dataclass(frozen=True, slots=True)
class Changed:
    """A path that changes. ``closed``: it ends at a secret. ``only_mark``: both sides have the same value."""

    path: Path
    sides: Sides = field(repr=False)
    closed: bool = False
    only_mark: bool = False

    @property
    def known(self) -> bool:
        """Whether the plan knows all of the new value."""
        return not contains_true(self.sides.unknown)


def changed(sides: Sides, secrets: ObjectSecrets, path: Path = ()) -> Iterator[Changed]:
    """Yield each path that changes at or below ``path``."""
    if path and sides.is_closed():
        yield from _as_a_whole(sides, path)
    elif path and sides.unknown is True:
        yield Changed(path, sides)
    elif not any(isinstance(side, dict | list) for side in sides[:3]):
        if type(sides.before) is not type(sides.after) or sides.before != sides.after:
            yield Changed(path, sides)
    else:
        yield from _inside(sides, secrets, path)


def _inside(sides: Sides, secrets: ObjectSecrets, path: Path) -> Iterator[Changed]:
    found: list[Changed] = []
    hidden: list[Changed] = []
    for key in sides.below():
        if below := list(changed(sides.at(key), secrets, (*path, key))):
            # The names of an object's own attributes are the provider's, whatever else is spelled like them.
            (hidden if path and secrets.in_key(key) else found).extend(below)
    if hidden:
        yield Changed(path, sides, closed=True, only_mark=all(it.only_mark for it in hidden))
    elif path and _is_another_thing(sides, has_leaves=bool(found)):
        yield Changed(path, sides)
    yield from found


def _is_another_thing(sides: Sides, *, has_leaves: bool) -> bool:
    """Tell whether a node changes by itself: a scalar or an empty map or list stands against something else."""
    if type(sides.before) is type(sides.after):
        return False
    return not has_leaves or any(
        it is not None and not (isinstance(it, dict | list) and it) for it in sides[:2]
    )


def _as_a_whole(sides: Sides, path: Path) -> Iterator[Changed]:
    if contains_true(sides.unknown) or canonical_string(sides.before) != canonical_string(
        sides.after
    ):
        yield Changed(path, sides, closed=True)
    elif sides.after is not None and sides.was_marked is not sides.is_marked:
        yield Changed(path, sides, closed=True, only_mark=True)


def replace_paths(change: Tree, secrets: ObjectSecrets) -> Iterator[Path]:
    """Yield the paths that force a replace, each ended where a changed path would end."""
    for written in as_list(change.get("replace_paths")):
        sides, path = Sides.of(change), list[str | int]()
        for step in as_list(written):
            # Only a key or an index that is there counts: an element of a set is named by its value.
            key = (
                int(step)
                if isinstance(step, Float) and step.isdecimal() and not step[9:]
                else as_string(step)
            )
            is_there = any(side is not None for side in sides.at(key)[:3])
            if path and (not is_there or sides.is_closed() or secrets.in_key(key)):
                break
            sides = sides.at(key)
            path.append(key)
        if path:
            yield tuple(path)
