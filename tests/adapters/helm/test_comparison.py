"""Our own reading of an upgrade: what the chart renders against what helm stored."""

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.comparison import compare, find_duplicates
from sluiceway.model.paths import write_path
from tests.strategies import for_each

CONFIG = "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a{more}}}\n{rest}"


def config(rest: str = "", more: str = "") -> str:
    return CONFIG.format(more=more, rest=rest)


def found(before: str, after: str) -> list[tuple[str, str, list[str]]]:
    sides = [manifests.parse_manifests(text, "shop") for text in (before, after)]
    return [(it.address, it.op, [write_path(path) for path in it.paths]) for it in compare(*sides)]


def only(before: str, after: str) -> tuple[str, list[str]]:
    ((_, op, paths),) = found(before, after)
    return op, paths


@for_each(
    [
        ("data: {k: a}", "data: {k: b}", ["data.k"]),
        ("data: {}", "data: {}", []),
        ("", "immutable: true", ["immutable"]),
        ("x: {}", "x: {a: {}}", ["x.a"]),
        ("x: []", "", ["x"]),
        ("x: {a: 1}", "x: {}", ["x.a"]),
        ("x: 9007199254740993", "x: 9007199254740992", ["x"]),
        ("x: a", "x: {b: c}", ["x", "x.b"]),
        ("x: [[a]]", "x: [[b]]", ["x[0][0]"]),
        ("x: '1'", "x: 1", ["x"]),
        ("limits: {memory: 1Gi}", "limits: {memory: 1Gi, cpu: null}", ["limits.cpu"]),
        ("selector: {a: b}", "selector: {a: b, c: null}", ["selector.c"]),
    ]
)
def test_every_leaf_that_differs_is_found(before: str, after: str, paths: list[str]) -> None:
    assert only(config(before), config(after)) == ("update" if paths else "same", paths)


@for_each(
    [
        ("data: {k: a}", "# a comment\ndata:\n  'k': \"a\""),
        ("x: {a: 1, b: 2}", "x: {b: 2, a: 1}"),
        ("x: yes", "x: true"),
        ("", "x: null"),
        ("x: {a: ~}", "x: {}"),
    ]
)
def test_formatting_is_not_a_difference(before: str, after: str) -> None:
    assert only(config(before), config(after)) == ("same", [])


def test_explicit_release_namespace_is_not_a_difference() -> None:
    assert only(config(), config(more=", namespace: shop")) == ("same", [])


def test_objects_on_one_side_only_are_created_or_deleted() -> None:
    assert found(config(), config().replace("name: a", "name: b")) == [
        ("ConfigMap/shop/a", "delete", []),
        ("ConfigMap/shop/b", "create", []),
    ]


KEPT, HOOK, TEST = (
    f", annotations: {{helm.sh/{it}}}" for it in ("resource-policy: keep", "hook: pre-upgrade", "hook: test")
)


@for_each([KEPT, HOOK])
def test_objects_that_helm_keeps_are_forgotten_not_deleted(more: str) -> None:
    assert only(config(more=more), "") == ("forget", [])


def test_a_hook_that_no_deploy_runs_is_left_out() -> None:
    assert found(config("x: 1", TEST), config("x: 2", TEST)) == []


def as_hook(events: str, *more: str) -> str:
    annotations = ", ".join((f"helm.sh/hook: '{events}'", *more))
    return f", annotations: {{{annotations}}}"


KEEPS, GOES_AFTER = "helm.sh/resource-policy: keep", "helm.sh/hook-delete-policy: hook-succeeded"


@for_each(
    [
        ("", as_hook("post-upgrade"), "update"),
        ("", as_hook("pre-upgrade, Post-Upgrade"), "update"),
        ("", as_hook("post-upgrade", GOES_AFTER), "delete"),
        ("", as_hook("pre-upgrade"), "delete"),
        ("", as_hook("pre-upgrade", KEEPS), "update"),
        ("", as_hook("pre-install", KEEPS), "delete"),
        ("", as_hook("post-delete"), "delete"),
        ("", as_hook("test"), "delete"),
        (KEPT, as_hook("pre-upgrade"), "delete"),
        (KEPT, as_hook("pre-install"), "forget"),
    ]
)
def test_object_that_becomes_a_hook_is_deleted_unless_hook_outlives_upgrade(was: str, becomes: str, op: str) -> None:
    """Tried with both helms: between the hooks before and after an upgrade they delete what was a plain object."""
    assert only(config(more=was), config(more=becomes))[0] == op


def test_hook_that_becomes_a_plain_object_is_created() -> None:
    assert only(config(more=HOOK), config()) == ("create", [])


def test_hook_and_plain_object_with_same_name_are_compared_separately() -> None:
    both = f"{config('x: 1')}\n---\n{config('x: 1', HOOK)}"
    changed = f"{config('x: 1')}\n---\n{config('x: 2', HOOK)}"
    assert [op for _, op, _ in found(both, changed)] == ["same", "update"]
    assert list(find_duplicates(manifests.parse_manifests(both, "shop"))) == []


def test_duplicate_is_paired_with_its_first_occurrence() -> None:
    items = manifests.parse_manifests(f"{config('x: 1')}\n---\n{config('x: 2')}", "shop")
    assert list(find_duplicates(items)) == [(items[0], items[1])]


@for_each(
    [
        ("stringData: {p: one}", "data: {p: b25l}", []),
        ("stringData: {p: one}", "stringData: {p: two}", ["data.p"]),
        ("data: {p: ''}", "stringData: {p: ''}", []),
        ("data: {p: not base64}", "data: {p: not base65}", ["data.p"]),
    ]
)
def test_secret_is_compared_by_decoded_values(before: str, after: str, paths: list[str]) -> None:
    head = "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\n"
    assert only(head + before, head + after) == ("update" if paths else "same", paths)


def test_a_secret_of_another_group_is_compared_like_any_object() -> None:
    head = "apiVersion: vault.example.com/v1\nkind: Secret\nmetadata: {name: s}\n"
    assert only(head + "spec: {path: a}", head + "spec: {path: b}") == ("update", ["spec.path"])
