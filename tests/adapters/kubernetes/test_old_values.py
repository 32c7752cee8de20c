from typing import Any

from sluiceway.adapters.kubernetes.digests import SealInput, seal_objects
from sluiceway.adapters.kubernetes.objects import LAST_APPLIED, LiveObject
from sluiceway.adapters.kubernetes.old_values import read_old_secret, read_old_values
from sluiceway.model.changes import Change
from sluiceway.model.paths import write_path
from tests.adapters.kubectl.factories import live


def seal(obj: LiveObject, *keys: str, reset_keys: tuple[str, ...] = ()) -> str:
    change = Change("x", obj.kind, obj.name, "update", keys, old_values=read_old_values(obj, keys, reset_keys))
    sealed = SealInput("x", "new", obj.is_secret, old_secret=read_old_secret(obj, keys, ["ours"]))
    return seal_objects("uid", [sealed]).over([change])


def test_only_the_changed_keys_count() -> None:
    key = write_path(("spec", "a.b[0]", 1, "c"))

    def seal_items(*items: Any) -> str:
        return seal(live(spec={"a.b[0]": list(items)}), key)

    assert seal_items(1, {"c": 7}) == seal_items(2, {"c": 7, "d": 1})
    assert len({seal_items(1, {"c": 7}), seal_items(1, {"c": "7"}), seal_items(1, {"c": None}), seal_items(1)}) == 4


def test_a_reset_size_counts_only_for_a_stateful_set() -> None:
    def seal_size(kind: str, size: int) -> str:
        obj = live(kind, version="apps/v1", spec={"replicas": size})
        return seal(obj, "spec.replicas", reset_keys=("spec.replicas",))

    assert seal_size("Deployment", 3) == seal_size("Deployment", 4)
    assert seal_size("StatefulSet", 3) != seal_size("StatefulSet", 4)


def test_a_secrets_old_values_go_only_into_the_slow_digest() -> None:
    def seal_data(**data: str) -> str:
        return seal(live("Secret", data=data), "data")

    assert seal_data(ours="a", theirs="a") == seal_data(ours="a", theirs="b") != seal_data(ours="b", theirs="a")
    assert [old.value for old in read_old_values(live("Secret", data={"ours": "a"}), ["data"])] == [None]


def test_a_derived_annotation_does_not_count() -> None:
    key = write_path(("metadata", "annotations", LAST_APPLIED))
    assert read_old_values(live(metadata={"annotations": {LAST_APPLIED: "{}"}}), [key]) == ()
