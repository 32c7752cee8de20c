"""Merges three renders of a chart."""

import json
from collections import Counter
from typing import Any, NamedTuple

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.manifests import Document, Key
from sluiceway.model.trees import is_same_tree

_ABSENT = object()


class _Part(NamedTuple):
    """The documents of one render that name the same objects, and those objects."""

    documents: list[Document]
    trees: list[Any]

    @property
    def origin(self) -> tuple[str, ...]:
        """The template and the kinds: what stays of objects whose names the chart draws."""
        return (self.documents[0].source, *(str(tree.get("kind")) for tree in self.trees))


def merge_renders(asking: str, before: str, after: str) -> str:
    """Return ``asking`` with the changes from ``before`` to ``after``, which are renders without a cluster.

    Where ``asking`` is not as ``before``, it counts: the chart has that from the cluster, or by chance.
    """
    try:
        sides = [_parts(printed) for printed in (asking, before, after)]
    except manifests.UnreadableManifest:
        return asking
    texts: list[str] = []
    named = sides[0] | sides[2]
    drawn = Counter(part.origin for keys, part in sides[1].items() if keys not in named)
    for keys in named:
        ours, old, new = (side.get(keys, _Part([], [])) for side in sides)
        # no new object, only another name
        if not ours.documents and not old.documents and drawn[new.origin]:
            drawn[new.origin] -= 1
            continue
        trees = _merged(ours.trees, old.trees, new.trees)
        whole = next((part for part in (ours, new) if is_same_tree(part.trees, trees)), None)
        if whole is not None:
            texts += (document.text for document in whole.documents)
        else:
            texts += (
                f"# Source: {ours.documents[0].source}\n{json.dumps(it, ensure_ascii=False)}\n"
                for it in trees
            )
    return "".join(f"---\n{text}" for text in texts)


def _parts(printed: str) -> dict[tuple[Key, ...], _Part]:
    parts: dict[tuple[Key, ...], _Part] = {}
    for document in manifests.split(printed):
        items = manifests.read(document.text, "")
        part = parts.setdefault(tuple(item.key for item in items), _Part([], []))
        part.documents.append(document)
        part.trees.extend(item.tree for item in items)
    return parts


def _merged(ours: Any, old: Any, new: Any) -> Any:
    sides = (ours, old, new)
    if all(isinstance(side, dict) for side in sides):
        fields = {key: _merged(*(side.get(key, _ABSENT) for side in sides)) for key in ours | new}
        return {key: node for key, node in fields.items() if node is not _ABSENT}
    if all(isinstance(side, list) and len(side) == len(ours) for side in sides):
        return list(map(_merged, *sides))
    return new if ours is old or is_same_tree(ours, old) else ours
