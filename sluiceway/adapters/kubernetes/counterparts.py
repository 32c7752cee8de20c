"""Where the nodes of a live object stand in another tree of the same object."""

from collections.abc import Sequence
from functools import cached_property
from typing import Any

from sluiceway.adapters.kubernetes.managed_fields import KEY_DEFAULTS, Children, Element, has_keys, read_element
from sluiceway.adapters.kubernetes.objects import Tree, mapping
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, at_path


class Counterparts:
    """Where one of ``fields`` describes a list as keyed or as a set, its items are found by key or value, not by index.

    Each list is matched once: keep one of these for all paths of an object.
    """

    def __init__(self, fields: Sequence[Tree], live: Any, other: Any) -> None:
        self._fields, self._live, self._other = fields, live, other
        self._children = Children(other)
        self._steps: dict[Segment, tuple[Segment, Counterparts] | None] = {}

    def place(self, path: Path) -> Path | None:
        """Return where the node at ``path`` of the live tree stands in the other, or None when it is not there."""
        if not path:
            return ()
        if path[0] not in self._steps:
            self._steps[path[0]] = self._step(path[0])
        if (step := self._steps[path[0]]) is None:
            return None
        key, below = step
        rest = below.place(path[1:])
        return None if rest is None else (key, *rest)

    def node(self, path: Path) -> Any:
        """Return the node that stands for ``path`` of the live tree, null too; ``MISSING`` for none."""
        place = self.place(path)
        return MISSING if place is None else at_path(self._other, place)

    def find(self, path: Path) -> Any:
        """Return the same, but ``MISSING`` for null."""
        node = self.node(path)
        return MISSING if node is None else node

    def _step(self, step: Segment) -> "tuple[Segment, Counterparts] | None":
        keyed = self._item_names.get(step, [])
        key, other = step, at_path(self._other, (step,))
        if keyed:
            element = read_element(keyed[0])
            key, other = self._children.find(element) or _lenient(element, self._other) or (step, MISSING)
        if other is MISSING:
            return None
        names = [f"f:{step}"] if isinstance(step, str) else [*keyed, f"i:{step}"]
        fields = [mapping(known[name]) for known in self._fields for name in names if name in known]
        return key, Counterparts(fields, at_path(self._live, (step,)), other)

    @cached_property
    def _item_names(self) -> dict[Segment, list[str]]:
        """How the fields name the items of the live list; of two items with the same keys they name the first."""
        names: dict[Segment, list[str]] = {}
        children = Children(self._live)
        for name in dict.fromkeys(name for known in self._fields for name in known):
            if name[:2] in ("k:", "v:") and (found := children.find(read_element(name))):
                names.setdefault(found[0], []).append(name)
        return names


def _lenient(element: Element, other: Any) -> tuple[str | int, Any] | None:
    """Find an item that leaves out a key which the API server sets by default (a port's protocol)."""
    if element.kind != "k" or len(element.value) == 1 or not isinstance(other, list):
        return None
    for number, item in enumerate(other):
        written = {key: value for key, value in element.value.items() if key in mapping(item)}
        left_out = element.value.items() - written.items()
        if (
            written
            and has_keys(item, written)
            and all(KEY_DEFAULTS.get(key, value) == value for key, value in left_out)
        ):
            return number, item
    return None
