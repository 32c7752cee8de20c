"""Merges three renders of a chart, to predict what it renders once its CRDs exist.

The *online* render has asked the cluster, but doesn't know the new kinds. Two offline renders,
without and with those kinds, show what the kinds change. That change is applied to the online one.
"""

import json
from collections import Counter
from typing import Any, NamedTuple

from sluiceway.adapters.helm.manifests import (
    Document,
    ManifestKey,
    UnreadableManifest,
    parse_manifests,
    split_documents,
)
from sluiceway.model.trees import MISSING, is_same_tree


class _DocumentGroup(NamedTuple):
    """The documents of one render that name the same objects, and those objects."""

    documents: list[Document]
    trees: list[Any]

    @property
    def origin(self) -> tuple[str, ...]:
        """The template and the kinds, which identify objects whose names are random."""
        return (self.documents[0].source, *(str(tree.get("kind")) for tree in self.trees))


_NO_DOCUMENTS = _DocumentGroup([], [])


def merge_renders(online: str, before: str, after: str) -> str:
    """Return ``online`` with the changes from ``before`` to ``after``.

    A value of ``online`` that differs from ``before`` is kept, because it came from the cluster or
    is random.
    """
    try:
        online_groups, before_groups, after_groups = map(_group_documents, (online, before, after))
    except UnreadableManifest:
        return online

    all_keys = online_groups | after_groups
    renamed = Counter(group.origin for key, group in before_groups.items() if key not in all_keys)

    documents = []
    for key in all_keys:
        current = online_groups.get(key, _NO_DOCUMENTS)
        old = before_groups.get(key, _NO_DOCUMENTS)
        new = after_groups.get(key, _NO_DOCUMENTS)

        # An object that only has another random name is not new.
        if not current.documents and not old.documents and renamed[new.origin]:
            renamed[new.origin] -= 1
        else:
            documents += _merge_groups(current, old, new)
    return "".join(f"---\n{document}" for document in documents)


def _group_documents(render: str) -> dict[tuple[ManifestKey, ...], _DocumentGroup]:
    groups: dict[tuple[ManifestKey, ...], _DocumentGroup] = {}
    for document in split_documents(render):
        manifests = parse_manifests(document.text, "")
        key = tuple(manifest.key for manifest in manifests)
        group = groups.setdefault(key, _DocumentGroup([], []))
        group.documents.append(document)
        group.trees.extend(manifest.tree for manifest in manifests)
    return groups


def _merge_groups(current: _DocumentGroup, old: _DocumentGroup, new: _DocumentGroup) -> list[str]:
    """Return the merged documents. The original text is kept if one side has the right objects."""
    trees = _merge_nodes(current.trees, old.trees, new.trees)
    for group in (current, new):
        if is_same_tree(group.trees, trees):
            return [document.text for document in group.documents]

    source = current.documents[0].source
    return [f"# Source: {source}\n{json.dumps(tree, ensure_ascii=False)}\n" for tree in trees]


def _merge_nodes(current: Any, old: Any, new: Any) -> Any:
    sides = (current, old, new)
    if all(isinstance(side, dict) for side in sides):
        merged = {}
        for key in current | new:
            child = _merge_nodes(*(side.get(key, MISSING) for side in sides))
            if child is not MISSING:
                merged[key] = child
        return merged

    if all(isinstance(side, list) and len(side) == len(current) for side in sides):
        return list(map(_merge_nodes, current, old, new))
    return new if current is old or is_same_tree(current, old) else current
