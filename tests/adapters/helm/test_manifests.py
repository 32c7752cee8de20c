"""What a chart renders and what a release holds, read into objects."""

from base64 import b64encode
from contextlib import suppress

import pytest

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.manifests import ChartManifest, UnreadableManifest
from tests.adapters.helm.builders import any_bytes, any_unicode
from tests.strategies import for_all, for_each, one_of, text_of

CANARY = "CANARY-in-a-value"
SECONDS = 3
"""CPU time that no text of this size comes near unless it takes more than linear time."""

TWO = """---
# Source: web/templates/a.yaml
apiVersion: v1
kind: ConfigMap
metadata: {name: a}
---
# Source: web/templates/b.yaml
# a comment, and then
apiVersion: apps/v1
kind: Deployment
metadata: {name: b, namespace: other}
"""


def read(printed: str) -> list[ChartManifest]:
    return manifests.parse_manifests(printed, "shop")


def one(printed: str) -> ChartManifest:
    (item,) = read(printed)
    return item


def test_documents_are_parsed_with_source_and_default_namespace() -> None:
    assert [(item.address, item.source, item.is_hook) for item in read(TWO)] == [
        ("ConfigMap/shop/a", "web/templates/a.yaml", False),
        ("Deployment.apps/other/b", "web/templates/b.yaml", False),
    ]


def test_comment_only_documents_are_skipped() -> None:
    assert read("---\n# Source: web/templates/empty.yaml\n\n---\n# only a word\n   \n---\n\n") == []


def test_a_separator_may_carry_a_comment() -> None:
    assert [item.address for item in read(TWO.replace("---\n# Source: web/templates/b", "--- # b\n# Source: b"))] == [
        "ConfigMap/shop/a",
        "Deployment.apps/other/b",
    ]


@for_each(
    [
        ("apiVersion: v1\nkind: Namespace", "Namespace/x"),
        ("apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole", "ClusterRole.rbac.authorization.k8s.io/x"),
        ("apiVersion: example.com/v1\nkind: Widget", "Widget.example.com/shop/x"),
    ]
)
def test_cluster_scoped_object_has_no_namespace(head: str, address: str) -> None:
    assert one(f"{head}\nmetadata: {{name: x}}").address == address
    assert one(f"{head}\nmetadata: {{name: x, namespace: shop}}").address == address


def test_crd_in_the_same_render_decides_the_scope() -> None:
    crd = (
        "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: widgets.example.com}\n"
        "spec: {group: example.com, scope: Cluster, names: {kind: Widget}}\n"
    )
    widget = "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: x}\n"
    assert read(f"{widget}---\n{crd}")[0].address == "Widget.example.com/x"


def test_lists_are_flattened_only_if_they_have_items() -> None:
    both = (f"{{apiVersion: v1, kind: {kind}, metadata: {{name: a}}}}" for kind in ("ConfigMap", "Secret"))
    items = f"items: [{', '.join(both)}]"
    assert [item.address for item in read(f"apiVersion: v1\nkind: List\n{items}")] == [
        "ConfigMap/shop/a",
        "Secret/shop/a",
    ]
    typed = "apiVersion: v1\nkind: ConfigMapList\nitems: [{metadata: {name: a}}]"
    assert one(typed).address == "ConfigMap/shop/a"
    assert (
        one("apiVersion: example.com/v1\nkind: AllowList\nmetadata: {name: a}").address
        == "AllowList.example.com/shop/a"
    )


@for_each(
    [
        ("helm.sh/hook: pre-install", True, False),
        ("helm.sh/hook: test", True, True),
        ("helm.sh/hook: 'test-success, test'", True, True),
        ("helm.sh/hook: 'post-install,test'", True, False),
        ("example.com/x: y", False, False),
    ]
)
def test_hooks_and_test_hooks_are_recognised(annotation: str, hook: bool, only_a_test: bool) -> None:
    item = one(f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a, annotations: {{{annotation}}}}}")
    assert (item.is_hook, item.is_test_hook) == (hook, only_a_test)


@for_each([("keep", True), ("Keep", False), ("delete", False)])
def test_keep_policy_is_recognised(policy: str, kept: bool) -> None:
    text = f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a, annotations: {{helm.sh/resource-policy: {policy}}}}}"
    assert one(text).has_keep_policy is kept


def test_generate_name_is_used_as_the_name() -> None:
    assert one("apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: once-}").address == "Job.batch/shop/once-"


@for_each([f"a: [{CANARY}", f"- {CANARY}", CANARY, f"a: b\n  c: {CANARY}"])
def test_invalid_document_error_names_the_template_but_not_the_text(text: str) -> None:
    with pytest.raises(UnreadableManifest) as caught:
        read(f"---\n# Source: web/templates/odd.yaml\n{text}\n")
    assert "web/templates/odd.yaml" in str(caught.value)
    assert CANARY not in str(caught.value)


@for_each(["web/templates/a b.yaml", "pa$$w0rd", "web/templates/\u00e9.yaml", "x" * 302])
def test_template_with_unusual_name_is_not_shown(source: str) -> None:
    with pytest.raises(manifests.UnreadableManifest) as error:
        read(f"---\n# Source: {source}\n- x\n")
    assert error.value.place == "a document"


HEAD = "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\n"


def test_secret_values_are_found_in_every_spelling() -> None:
    text = f"{HEAD}data: {{a: Q0FOQVJZLWE=, b: not base64}}\nstringData: {{c: CANARY-c, d: 12345}}\n---\n- odd\n"
    assert set(manifests.find_secret_values(text.encode(), "shop")) == {
        "Q0FOQVJZLWE=",
        "CANARY-a",
        "not base64",
        "CANARY-c",
        "12345",
        "1.2345e+04",
    }


def test_values_of_a_malformed_secret_are_found() -> None:
    text = f"{HEAD}data: {{a: [Q0FOQVJZLWE=]}}\nstringData: {{b: {{c: [CANARY-c, true, null]}}, d: 98765432.125}}\n"
    assert set(manifests.find_secret_values(text.encode(), "shop")) == {
        "Q0FOQVJZLWE=",
        "CANARY-a",
        "CANARY-c",
        "98765432.125",
        "9.8765432125e+07",
    }


@for_all(one_of(any_bytes, lambda rng: any_unicode(rng).encode()))
def test_data_and_string_data_decode_equally(value: bytes) -> None:
    encoded = manifests.decode_secret({"data": {"k": b64encode(value).decode()}})
    assert encoded == {"data": {"k": value}}
    try:
        plain = value.decode()
    except UnicodeDecodeError:
        return
    assert manifests.decode_secret({"stringData": {"k": plain}}) == encoded


def test_values_stay_out_of_reprs() -> None:
    item = one(f"{HEAD}stringData: {{k: {CANARY}}}")
    document = next(manifests.split_documents(f"{HEAD}stringData: {{k: {CANARY}}}"))
    assert CANARY not in f"{item!r}{document!r}"


@for_all(text_of("-#: \nab{[\"'&*!|", 60))
def test_any_text_is_read_or_refused(text: str) -> None:
    with suppress(UnreadableManifest):
        read(text)
    manifests.find_secret_values(text.encode(), "shop")


@for_each(["\r", "\x85", "\u2028", "\u2029"])
def test_a_comment_ends_at_each_line_break_of_yaml(end: str) -> None:
    printed = "---\n# a$# b\n---\n# c$apiVersion: v1$kind: ConfigMap$metadata: {name: a}\n".replace("$", end)
    assert [item.address for item in manifests.parse_manifests(printed, "shop")] == ["ConfigMap/shop/a"]
