"""The sides that ``--values`` gets for a Kubernetes object."""

from typing import Any

import pytest

from sluiceway.adapters.kubernetes.edits import show_nothing
from sluiceway.adapters.kubernetes.object_changes import (
    create_change,
    differing_paths,
    find_edits,
    update_change,
)
from sluiceway.adapters.kubernetes.objects import LAST_APPLIED, LiveObject
from sluiceway.model.paths import write_path
from sluiceway.model.sides import MISSING, FieldSides, Sensitive

FROM_SECRET = {"name": "DB", "valueFrom": {"secretKeyRef": {"name": "db", "key": "url"}}}
LITERAL = {"name": "DB", "value": "old"}
OTHER = {"name": "OTHER", "value": "1"}
ALL_OF_SECRET = [{"secretRef": {"name": "db"}}]


def pod(**container: Any) -> dict[str, Any]:
    spec = {"containers": [{"name": "web", **container}]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": spec}


def secret(password: str, **annotations: str) -> dict[str, Any]:
    metadata = {"name": "db", "annotations": annotations}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": {"pw": password}}


def sides_of(before: Any, after: Any) -> dict[str, FieldSides]:
    live = LiveObject(before)
    change = update_change(live, after, differing_paths(live, after), show_nothing, with_sides=True)
    assert change.sides is not None
    return {write_path(side.path): side for side in change.sides}


def test_a_variable_has_its_name_and_both_values():
    sides = sides_of(pod(env=[LITERAL]), pod(env=[OTHER, {"name": "DB", "value": "new"}]))

    changed = sides["spec.containers[web].env[DB].value"]
    added = sides["spec.containers[web].env[OTHER]"]
    assert (changed.before, changed.after, changed.key) == ("old", "new", "DB")
    assert (added.before, added.after) == (MISSING, OTHER)


def test_a_changed_item_of_a_limit_range_is_not_removed_and_added():
    def limit_range(cpu: str) -> dict[str, Any]:
        item = {"type": "Container", **{key: {"cpu": cpu} for key in ("max", "default", "defaultRequest")}}
        return {"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "a"}, "spec": {"limits": [item]}}

    sides = sides_of(limit_range("2"), limit_range("3"))

    assert {path: (side.before, side.after) for path, side in sides.items()} == {
        f"spec.limits[0].{key}.cpu": ("2", "3") for key in ("max", "default", "defaultRequest")
    }


def test_a_reordered_list_has_only_its_names():
    [side] = sides_of(pod(env=[LITERAL, OTHER]), pod(env=[OTHER, LITERAL])).values()

    assert (side.before, side.after) == (["DB", "OTHER"], ["OTHER", "DB"])


@pytest.mark.parametrize(
    ("before", "after", "is_hidden"),
    [
        (pod(env=[LITERAL]), pod(env=[FROM_SECRET]), True),
        (pod(env=[LITERAL]), pod(envFrom=ALL_OF_SECRET), True),
        (pod(env=[LITERAL], envFrom=ALL_OF_SECRET), pod(envFrom=ALL_OF_SECRET), True),
        (pod(args=["-p=old"], env=[FROM_SECRET]), pod(args=["-p=$(DB)"], env=[FROM_SECRET]), True),
        (pod(args=["-p=old"]), pod(args=["-q"], env=[FROM_SECRET]), True),
        (pod(args=["-p=old"], env=[OTHER]), pod(args=["-p=$(OTHER)"], env=[OTHER]), False),
        (pod(env=[FROM_SECRET, OTHER]), pod(env=[FROM_SECRET]), False),
        (pod(image="web:1"), pod(image="web:2", env=[FROM_SECRET]), False),
    ],
)
def test_a_value_that_moves_into_a_secret_is_marked(before, after, is_hidden):
    [old_side] = [side for side in sides_of(before, after).values() if side.before is not MISSING]

    assert old_side.is_next_to_secret is is_hidden


def test_a_secret_has_its_data_and_copies_of_it_marked():
    before = secret("b2xk", copy='{"data":{"pw":"b2xk"}}', team="a", **{LAST_APPLIED: "1"})
    after = secret("bmV3", team="b", **{LAST_APPLIED: "2"})

    sides = {path: (side.before, side.after) for path, side in sides_of(before, after).items()}

    assert sides == {
        "data": (Sensitive({"pw": "b2xk"}), Sensitive({"pw": "bmV3"})),
        "metadata.annotations.copy": (Sensitive(), MISSING),
        "metadata.annotations.team": ("a", "b"),
    }


def test_a_create_has_what_the_manifest_states():
    declared = secret("bmV3", team="a", **{LAST_APPLIED: "1"})

    [side] = create_change(LiveObject({**declared, "type": "Opaque"}), declared).sides

    assert side.after == {
        "apiVersion": "v1",
        "metadata": {"annotations": {"team": "a"}},
        "data": Sensitive({"pw": "bmV3"}),
    }


def test_drift_has_only_the_sides_of_its_keys():
    live, repaired = LiveObject(pod(image="hand", tty=True)), pod(image="code", tty=False)
    change = update_change(live, repaired, [("spec", "containers", 0, "image")], show_nothing)

    [side] = find_edits(live, repaired).to_drift(change, "before", with_sides=True).sides

    assert change.sides is None
    assert (side.before, side.after) == ("hand", "code")


def test_a_list_of_scalars_is_one_side_with_all_its_items():
    before, after = ["--password", "old", "-v", "1"], ["--password", "new", "-v", "2"]

    sides = sides_of(pod(args=before), pod(args=after))

    assert {path: (side.before, side.after) for path, side in sides.items()} == {
        "spec.containers[web].args": (before, after)
    }
