"""Finds the attributes of an object that change, by walking its values and marks together.

A path is shown on the row, so it never leads into a sensitive value or through a secret map key.
"""

from collections.abc import Iterable, Iterator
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
from sluiceway.adapters.opentofu.plan.secrets import ObjectSecrets, is_list_index
from sluiceway.model.paths import Path
from sluiceway.model.trees import Float


class Sides(NamedTuple):
    """The nodes at one path in the five parallel trees of a change."""

    before: Any
    after: Any
    after_unknown: Any
    before_sensitive: Any
    after_sensitive: Any

    @classmethod
    def from_change(cls, change: Tree) -> "Sides":
        return cls(*(change.get(name) for name in cls._fields))

    def get_child(self, key: str | int) -> "Sides":
        return Sides(*(get_child(node, key) for node in self))

    def get_descendant(self, path: Path) -> "Sides":
        sides = self
        for key in path:
            sides = sides.get_child(key)
        return sides

    def child_keys(self) -> list[str | int]:
        keys = [key for node in self.values for key in child_keys(node)]
        return list(dict.fromkeys(keys))

    @property
    def values(self) -> tuple[Any, Any, Any]:
        """The nodes that show what exists. An unknown attribute is missing from ``after``."""
        return self.before, self.after, self.after_unknown

    @property
    def is_sensitive(self) -> bool:
        return self.before_sensitive is True or self.after_sensitive is True


@dataclass(frozen=True, slots=True)
class ChangedPath:
    """A path at which an object changes."""

    path: Path
    sides: Sides = field(repr=False)
    ends_at_secret: bool = False
    only_mark_changes: bool = False
    """Whether the value stays the same, and only becomes or stops being sensitive."""

    @property
    def is_known(self) -> bool:
        """Whether the plan knows the whole new value."""
        return not contains_true(self.sides.after_unknown)


def find_changed_paths(
    sides: Sides, secrets: ObjectSecrets, path: Path = ()
) -> Iterator[ChangedPath]:
    """Yield each path that changes at or below ``path``."""
    if path and sides.is_sensitive:
        yield from _compare_sensitive(sides, path)
    elif path and sides.after_unknown is True:
        yield ChangedPath(path, sides)
    elif any(isinstance(node, dict | list) for node in sides.values):
        yield from _compare_children(sides, secrets, path)
    elif type(sides.before) is not type(sides.after) or sides.before != sides.after:
        yield ChangedPath(path, sides)


def _compare_sensitive(sides: Sides, path: Path) -> Iterator[ChangedPath]:
    is_unknown = contains_true(sides.after_unknown)
    if is_unknown or canonical_string(sides.before) != canonical_string(sides.after):
        yield ChangedPath(path, sides, ends_at_secret=True)
    elif sides.after is not None and sides.before_sensitive is not sides.after_sensitive:
        yield ChangedPath(path, sides, ends_at_secret=True, only_mark_changes=True)


def _compare_children(sides: Sides, secrets: ObjectSecrets, path: Path) -> Iterator[ChangedPath]:
    visible: list[ChangedPath] = []
    below_secret_keys: list[ChangedPath] = []
    for key in sides.child_keys():
        changed_paths = list(find_changed_paths(sides.get_child(key), secrets, (*path, key)))
        # Top-level keys come from the provider's schema, so they are never secret.
        if changed_paths and path and secrets.is_secret_key(key):
            below_secret_keys += changed_paths
        else:
            visible += changed_paths

    if below_secret_keys:
        only_marks = all(changed.only_mark_changes for changed in below_secret_keys)
        yield ChangedPath(path, sides, ends_at_secret=True, only_mark_changes=only_marks)
    elif path and _node_itself_changes(sides, has_changed_children=bool(visible)):
        yield ChangedPath(path, sides)
    yield from visible


def _node_itself_changes(sides: Sides, *, has_changed_children: bool) -> bool:
    """Check for a change of type that the paths of the node's children don't fully show."""
    if type(sides.before) is type(sides.after):
        return False
    if not has_changed_children:
        return True
    return _is_leaf(sides.before) or _is_leaf(sides.after)


def _is_leaf(node: Any) -> bool:
    """Check for a scalar other than null, or an empty map or list."""
    if isinstance(node, dict | list):
        return not node
    return node is not None


def group_by_list(paths: Iterable[ChangedPath], start: int = 0) -> dict[Path, list[ChangedPath]]:
    """Group paths by the first list that they enter after ``start`` steps.

    A path that enters no list is a group of its own.
    """
    groups: dict[Path, list[ChangedPath]] = {}
    for changed in paths:
        groups.setdefault(cut_at_list(changed.path, start), []).append(changed)
    return groups


def cut_at_list(path: Path, start: int = 0) -> Path:
    """Return ``path`` up to its first index, not counting the first ``start`` steps."""
    for length in range(start, len(path)):
        if isinstance(path[length], int):
            return path[:length]
    return path


def find_replace_paths(change: Tree, secrets: ObjectSecrets) -> Iterator[Path]:
    """Yield the paths that force a replace, cut off at secrets in the same way as changed paths."""
    for steps in as_list(change.get("replace_paths")):
        sides = Sides.from_change(change)
        path: list[str | int] = []
        for step in as_list(steps):
            key = int(step) if isinstance(step, Float) and is_list_index(step) else as_string(step)
            child = sides.get_child(key)

            # The step into a set is the element's value, so only existing keys are safe to show.
            exists = any(node is not None for node in child.values)
            if path and (not exists or sides.is_sensitive or secrets.is_secret_key(key)):
                break
            sides = child
            path.append(key)
        if path:
            yield tuple(path)
