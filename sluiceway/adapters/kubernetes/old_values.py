"""Reads from a live object what a deploy replaces, so that an approval covers both sides."""

from collections.abc import Collection, Iterable, Iterator
from typing import Any

from sluiceway.adapters.kubernetes.collateral import is_stateful_set
from sluiceway.adapters.kubernetes.object_changes import DERIVED_ANNOTATIONS
from sluiceway.adapters.kubernetes.objects import SECRET_DATA_FIELDS, LiveObject, as_mapping
from sluiceway.model.old_values import OldValue
from sluiceway.model.paths import Path, ancestors, write_path
from sluiceway.model.trees import MISSING

_DERIVED_KEYS = frozenset(map(write_path, DERIVED_ANNOTATIONS))


def read_old_values(
    live: LiveObject, keys: Iterable[str], reset_keys: Collection[str] = ()
) -> tuple[OldValue, ...]:
    """Return the live value of each changed key. ``reset_keys`` are those the code doesn't change.

    Of a Secret, only the paths are given: :func:`read_old_secret` takes its values to the slow
    digest. A Job that may expire before the deploy has none.
    """
    if live.deletes_itself:
        return ()
    if live.is_secret:
        return tuple(OldValue(key, None) for key in keys if key not in _DERIVED_KEYS)
    # The size of a StatefulSet decides which volumes it loses.
    never_reset = ("spec.replicas", "spec.ordinals.start") if is_stateful_set(live) else ()
    return tuple(
        OldValue(key, value, is_reset=key in reset_keys and key not in never_reset)
        for key, value in _look_up(live, keys).items()
    )


def read_old_secret(
    live: LiveObject | None, keys: Iterable[str], data_keys: Iterable[str]
) -> dict[str, Any]:
    """Return ``SealInput.old_secret``, which is empty for any other kind.

    ``keys`` are the changed keys, which end at ``data``. Of that map, only ``data_keys`` count:
    those that the deploy writes or removes. The others belong to other managers.
    """
    if live is None or not live.is_secret:
        return {}
    keys = set(keys)
    values = _look_up(live, keys - SECRET_DATA_FIELDS)
    if keys & SECRET_DATA_FIELDS:
        data = as_mapping(live.tree.get("data"))
        values["data"] = {key: data[key] for key in data_keys if key in data}
    return {key: value for key, value in values.items() if value is not MISSING}


def _look_up(live: LiveObject, keys: Iterable[str]) -> dict[str, Any]:
    """Return the node at each written path, except for what the server derives from the rest."""
    values = dict.fromkeys((key for key in keys if key not in _DERIVED_KEYS), MISSING)
    wanted = {ancestor for key in values for ancestor in ancestors(key)}
    for key, node in _walk(live.tree, (), wanted):
        if key in values:
            values[key] = node
    return values


def _walk(node: Any, path: Path, wanted: set[str]) -> Iterator[tuple[str, Any]]:
    if not isinstance(node, dict | list):
        return
    for segment, child in node.items() if isinstance(node, dict) else enumerate(node):
        key = write_path((*path, segment))
        if key in wanted:
            yield key, child
            yield from _walk(child, (*path, segment), wanted)
