"""Turns the differences of an object into the sides that ``--values`` shows.

Only what is secret by kind is marked here: the data of a Secret. The runtime finds other secrets.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from sluiceway.adapters.kubernetes.objects import (
    LAST_APPLIED,
    SECRET_DATA_FIELDS,
    LiveObject,
    as_mapping,
    as_string,
    walk_nodes,
)
from sluiceway.adapters.kubernetes.tree_diff import Difference, Side, TreeDiff
from sluiceway.model.paths import Path
from sluiceway.model.sides import FieldSides, Sensitive
from sluiceway.model.trees import MISSING, get_at_path

_SECRET_REFERENCE = re.compile(r"secret(?:Key)?(?:Refs?|Name)?\Z", re.IGNORECASE)
"""Matches keys such as ``secretKeyRef``, ``secretName`` and ``passwordSecretRef``."""

_COPY_OF_DATA = re.compile(r"""(?:\bdata|\bstringData)["']?:""")
"""Matches an annotation in which a tool keeps a copy of the whole Secret."""

_COMMAND_FIELDS = frozenset({"args", "command"})


def created_sides(declared: LiveObject) -> tuple[FieldSides, ...]:
    """Return what a manifest states, without the kind and the name that its row already has."""
    tree = {key: node for key, node in declared.tree.items() if key != "kind"}
    tree["metadata"] = {
        key: node
        for key, node in declared.metadata.items()
        if key not in ("name", "namespace") and node is not None
    }
    if not tree["metadata"]:
        del tree["metadata"]
    return (FieldSides((), after=_mark_secrets(tree, (), is_secret=declared.is_secret)),)


class SideBuilder:
    """Builds sides from the ``differences`` between the trees ``before`` and ``after``."""

    def __init__(
        self,
        tree_diff: TreeDiff,
        differences: Iterable[Difference],
        *,
        before: Any,
        after: Any,
        is_secret: bool,
    ) -> None:
        self._tree_diff = tree_diff
        self._before = before
        self._after = after
        self._is_secret = is_secret
        self._gains_secret_reference = any(map(_adds_secret_reference, differences))
        self._has_reference_by_path: dict[Path, bool] = {}

    def build(self, differences: Sequence[Difference]) -> tuple[FieldSides, ...]:
        sides: list[FieldSides] = []
        positions_of_lists: dict[Path, int] = {}
        for difference in differences:
            if LAST_APPLIED in difference.subject.path:
                continue
            whole_list = self._widen_to_list(difference)
            if whole_list is None:
                sides.append(self._build_one(difference))
                continue

            position = positions_of_lists.setdefault(whole_list.new.path, len(sides))
            if position == len(sides):
                sides.append(self._build_one(whole_list))
            if self._may_have_moved_to_secret(difference):
                sides[position] = replace(sides[position], is_next_to_secret=True)
        return tuple(sides)

    def _widen_to_list(self, difference: Difference) -> Difference | None:
        """Return the whole list if it is reordered, or if a scalar item differs.

        Such an item can't be judged alone, because its neighbour may be ``--password``.
        """
        subject = difference.subject
        if difference.op == "reorder":
            return difference
        if not isinstance(subject.path[-1], int) or isinstance(subject.node, dict | list):
            return None

        def list_side(tree: Any, side: Side) -> Side:
            length = len(subject.path) - 1
            path = side.path[:length]
            return Side(get_at_path(tree, path), path, side.named_path[:length])

        old, new = list_side(self._before, difference.old), list_side(self._after, difference.new)
        return Difference("change", old, new)

    def _build_one(self, difference: Difference) -> FieldSides:
        path = difference.subject.named_path
        if difference.op == "reorder":
            old_names = self._tree_diff.item_names(difference.old)
            new_names = self._tree_diff.item_names(difference.new)
            if old_names and new_names:
                return FieldSides(path, old_names, new_names)

        return FieldSides(
            path,
            before=self._marked(difference.old),
            after=self._marked(difference.new),
            is_next_to_secret=self._may_have_moved_to_secret(difference),
            key=self._variable_name(difference),
        )

    def _marked(self, side: Side) -> Any:
        return _mark_secrets(side.node, side.path, is_secret=self._is_secret)

    def _variable_name(self, difference: Difference) -> str:
        """Return the ``name`` beside a changed ``value``, as in a container's ``env``."""
        path = difference.subject.path
        if path[-1] != "value":
            return ""
        tree = self._before if difference.op == "remove" else self._after
        item = as_mapping(get_at_path(tree, path[:-1]))
        return as_string(item.get("name")) or as_string(item.get("key"))

    def _may_have_moved_to_secret(self, difference: Difference) -> bool:
        """Check whether the old value may be a password that a Secret provides from now on."""
        if difference.op == "add":
            return False
        path = difference.new.path
        is_removal = difference.op == "remove"
        if self._gains_secret_reference and (is_removal or not _COMMAND_FIELDS.isdisjoint(path)):
            return True

        # A reference that the container already has can also take the place of a value.
        for index, segment in enumerate(path):
            if segment != "env" and segment not in _COMMAND_FIELDS:
                continue
            imports_secret = self._refers_to_secret((*path[:index], "envFrom"))
            if "$(" in as_string(difference.new.node):
                return imports_secret or self._refers_to_secret((*path[:index], "env"))
            return imports_secret and is_removal and segment == "env"
        return False

    def _refers_to_secret(self, path: Path) -> bool:
        if path not in self._has_reference_by_path:
            node = get_at_path(self._after, path)
            self._has_reference_by_path[path] = _contains_secret_reference(node)
        return self._has_reference_by_path[path]


def _mark_secrets(node: Any, path: Path, *, is_secret: bool) -> Any:
    """Return the node at ``path`` with a Secret's data marked, and without last-applied."""
    if node is MISSING:
        return node
    if is_secret and path and path[0] in SECRET_DATA_FIELDS:
        return Sensitive(node)
    if is_secret and path[:2] == ("metadata", "annotations") and isinstance(node, str):
        return Sensitive() if _COPY_OF_DATA.search(node) else node

    if isinstance(node, dict) and path in ((), ("metadata",), ("metadata", "annotations")):
        return {
            key: _mark_secrets(child, (*path, key), is_secret=is_secret)
            for key, child in node.items()
            if key != LAST_APPLIED
        }
    return node


def _adds_secret_reference(difference: Difference) -> bool:
    if difference.op != "add":
        return False
    is_reference = any(_SECRET_REFERENCE.search(str(key)) for key in difference.new.path)
    return is_reference or _contains_secret_reference(difference.new.node)


def _contains_secret_reference(tree: Any) -> bool:
    maps = (node for node in walk_nodes(tree) if isinstance(node, dict))
    return any(_SECRET_REFERENCE.search(key) for keys in maps for key in keys)
