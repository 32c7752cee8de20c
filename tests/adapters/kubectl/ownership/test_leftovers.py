from typing import Any

from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.ownership.leftovers import Leftovers, find_leftovers, format_grouped_notes
from sluiceway.adapters.kubernetes.defaults import is_server_default
from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from tests.adapters.kubectl.factories import OWN_MANAGER, applied, entry, live, manifest, owned_by
from tests.strategies import for_each


def data(*keys: str) -> dict[str, Any]:
    return {"f:data": {f"f:{key}": {} for key in keys}}


def held(*entries: dict[str, Any], kind: str = "ConfigMap") -> Leftovers:
    """Of an object that has the keys k and old, and whose manifest states k."""
    now = live(kind, metadata=owned_by(*entries, labels={"x": "1"}), data={"k": "1", "old": "1"})
    return find_leftovers([Pair(manifest(kind, data={"k": "1"}), now)], OWN_MANAGER, set())


@for_each(
    [
        ([applied(data("k"))], []),
        ([entry(OWN_MANAGER, data("k"))], ["the stack does not own it yet; it is owned by kubectl (Update)"]),
        ([applied(data()), entry("edit", data("k"))], ["the stack does not own data.k yet"]),
        ([applied(data("k", "old"))], ["the stack still owns data.old, which no manifest sets (the value stays)"]),
    ]
)
def test_ownership_that_a_deploy_fixes_is_reported(entries: list[dict[str, Any]], said: list[str]) -> None:
    assert list(held(*entries).fixed_by_deploy) == said


@for_each(
    [
        (applied(data("old"), "team-a"), True),
        (entry("kubectl-create", data("old")), True),
        (entry("some-tool", data("k", "old")), True),
        (entry("some-tool", {"f:data": {".": {}, "f:old": {}}}), True),
        (entry("kubectl-patch", data("old")), False),
        (applied({"f:metadata": {"f:labels": {"f:x": {}}}}, "operator"), False),
        (applied(data("old"), "scaler", subresource="scale"), False),
        (applied(data("gone"), "team-a"), False),
    ]
)
def test_former_owner_is_reported_but_a_manager_that_only_adds_is_not(other: dict[str, Any], former: bool) -> None:
    left = held(applied(data("k")), other).kept_by_others

    assert ["and stays: data.old." in note for note in format_grouped_notes(left)] == ([True] if former else [])


def test_no_key_of_a_secret_is_named() -> None:
    found = held(applied(data("old")), applied(data("old"), "team-a"), kind="Secret")

    assert (len(found.fixed_by_deploy), len(found.kept_by_others)) == (2, 1)
    assert not any("data.old" in said or "data.k" in said for said in (*found.fixed_by_deploy, *found.kept_by_others))


def test_fields_that_no_apply_can_own_are_not_reported() -> None:
    bare = manifest("ServiceAccount", secrets=[], status={}, automountServiceAccountToken=None)

    assert find_leftovers([Pair(bare, live("ServiceAccount"))], OWN_MANAGER, set()) == Leftovers()


def test_bare_object_applied_twice_has_no_former_owner() -> None:
    now = live(metadata=owned_by(entry("before-first-apply", data("k"))), data={"k": "1"})

    assert find_leftovers([Pair(manifest(), now)], OWN_MANAGER, set()) == Leftovers()


def test_empty_map_filled_by_a_controller_is_not_reported() -> None:
    own = applied({"f:type": {}})
    now = live("Secret", metadata=owned_by(own, entry("kube-controller-manager", data("k"))), data={"k": ""}, type="t")

    assert find_leftovers([Pair(manifest("Secret", data={}, type="t"), now)], OWN_MANAGER, set()) == Leftovers()


def test_list_items_match_by_key_despite_defaulted_key_fields() -> None:
    item = {".": {}, "f:n": {}}
    fields = {"f:l": {'k:{"n":1,"zone":"a"}': item, 'k:{"n":2,"zone":"a"}': item}, "f:s": {'v:"a"': {}}}
    now = {"l": [{"n": n, "zone": "a"} for n in (3, 2, 1)], "s": ["a", "b"]}

    found = compare_ownership({"l": [{"n": 1}, {"n": 3}], "s": ["b", "a"]}, fields, now, built_in=False)

    assert (found.unowned, found.undeclared) == ([("l", 1), ("s", 0)], [("l", 1)])


@for_each(
    [
        ({"replicas": 1}, True),
        ({"replicas": 2}, False),
        ({"ingress": [{}]}, False),
        ({"clusterIP": "None"}, False),
        ({"policyTypes": ["Ingress", "Egress"]}, False),
        ({"labels": {"protocol": "TCP"}}, False),
        ({"imagePullPolicy": "Always", "image": "host:5000/a"}, True),
        ({"imagePullPolicy": "Always", "image": "a:1"}, False),
        ({"targetPort": 80, "port": 80}, True),
        ({"targetPort": 81, "port": 80}, False),
    ]
)
def test_server_default_is_distinguished_from_a_declared_value(spec: dict[str, Any], default: bool) -> None:
    assert is_server_default({"spec": spec}, ("spec", next(iter(spec)))) is default


def test_items_are_named_as_on_a_row() -> None:
    fields: dict[str, Any] = {"f:env": {'k:{"name":"A"}': {".": {}, "f:name": {}}}}
    now = live(metadata=owned_by(applied(fields)), env=[{"name": "A"}, {"name": "B"}])
    unheld, unstated = find_leftovers([Pair(manifest(env=[{"name": "B"}]), now)], OWN_MANAGER, set()).fixed_by_deploy
    assert "does not own env[B] yet" in unheld
    assert "still owns env[A]," in unstated


def test_a_scalar_in_a_keyed_list_is_compared_without_an_error():
    fields = {"f:items": {'k:{"name":"a"}': {".": {}, "f:name": {}}}}

    comparison = compare_ownership({"items": [5]}, fields, {"items": [{"name": "a"}]}, built_in=False)

    assert comparison.undeclared == [("items", 0, "name")]
