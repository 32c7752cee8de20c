"""Finds the live fields with which someone has replaced a field of the chart.

Examples are a ``value`` instead of a ``valueFrom``, or a port with the same name and another
number. Neither a patch nor an apply removes such a field. The object would end up with both, which
the cluster usually refuses.
"""

from collections.abc import Iterator

from sluiceway.adapters.helm.live.apply import ObjectApply
from sluiceway.adapters.kubernetes.list_items import find_namesakes
from sluiceway.adapters.kubernetes.managed_fields import Ownership
from sluiceway.adapters.kubernetes.manifest_fields import ManifestField
from sluiceway.adapters.kubernetes.objects import Tree, as_list, as_mapping
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, get_at_path, leaf_paths


def find_blocking_fields(apply: ObjectApply) -> list[ManifestField]:
    tree = apply.live.tree
    candidates: list[Path] = []
    for drifted in apply.drifted_fields:
        if drifted.live_value is MISSING and not drifted.in_atomic_list:
            candidates += _find_possible_replacements(drifted, tree)
    candidates = [path for path in dict.fromkeys(candidates) if path not in apply.declared_paths]
    if not candidates:
        return []

    ownerships = [(entry, Ownership.resolve(entry, apply.live)) for entry in apply.other_entries]
    fields = []
    for path in candidates:
        value = get_at_path(tree, path)
        leaves = list(leaf_paths(value, path))
        owners = tuple(entry for entry, owned in ownerships if any(map(owned.owns, leaves)))
        if owners and not apply.ignored.covers(path):
            fields.append(
                ManifestField(
                    path=path,
                    live_path=path,
                    manifest_value=MISSING,
                    live_value=value,
                    owners=owners,
                    is_equivalent=False,
                    has_owned_parts=False,
                    in_atomic_list=False,
                )
            )
    return fields


def _find_possible_replacements(missing: ManifestField, tree: Tree) -> Iterator[Path]:
    """Yield the paths that may have replaced a missing list item or field.

    For an item, those are the items with its name. For a field inside a list item, they are the
    other fields next to it.
    """
    parent_path = missing.live_path
    while get_at_path(tree, parent_path) is MISSING:
        parent_path = parent_path[:-1]
    parent = get_at_path(tree, parent_path)

    for index in find_namesakes(missing.manifest_value, as_list(parent)):
        yield (*parent_path, index)
    if any(isinstance(segment, int) for segment in parent_path):
        for key in as_mapping(parent):
            yield (*parent_path, key)
