from typing import Any

import pytest

from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    api_group,
    as_list,
    as_mapping,
    as_string,
    format_address,
    format_namespaced_name,
)
from tests.adapters.kubectl.factories import live

CANARY = "c4n4ry-v4lue"


@pytest.mark.parametrize(
    ("live_object", "address", "namespaced_name"),
    [
        (live("Deployment", "web", "shop", version="apps/v1"), "Deployment.apps/shop/web", "shop/web"),
        (live("ConfigMap", "settings", "shop"), "ConfigMap/shop/settings", "shop/settings"),
        (
            live("ClusterRole", "system:x", None, version="rbac.authorization.k8s.io/v1"),
            "ClusterRole.rbac.authorization.k8s.io/system:x",
            "system:x",
        ),
        (live("Namespace", "shop", None), "Namespace/shop", "shop"),
    ],
)
def test_address_has_kind_group_namespace_and_name_but_no_version(
    live_object: LiveObject, address: str, namespaced_name: str
) -> None:
    assert (live_object.address, live_object.namespaced_name) == (address, namespaced_name)
    assert format_address(live_object.group, live_object.kind, live_object.namespace, live_object.name) == address
    assert format_namespaced_name(live_object.namespace, live_object.name) == namespaced_name


@pytest.mark.parametrize(
    ("version", "group"), [("v1", ""), ("apps/v1", "apps"), ("a.b/v1/v2", "a.b"), ("", ""), ("/v1", "")]
)
def test_api_group(version: str, group: str) -> None:
    assert api_group(version) == group


def test_only_a_v1_secret_is_a_secret() -> None:
    assert live("Secret").is_secret
    assert not live("Secret", version="e.com/v1").is_secret
    assert not live("secret").is_secret


def test_metadata_properties() -> None:
    live_object = live(
        metadata={
            "uid": "u",
            "resourceVersion": "7",
            "deletionTimestamp": "2026-11-30T12:00:00Z",
            "finalizers": ["a/b", 5, None, "c"],
        }
    )
    assert (live_object.uid, live_object.resource_version, live_object.deletion_time) == (
        "u",
        "7",
        "2026-11-30T12:00:00Z",
    )
    assert live_object.finalizers == ("a/b", "c")
    bare = live()
    assert (bare.uid, bare.resource_version, bare.deletion_time, bare.finalizers) == ("", "", None, ())


@pytest.mark.parametrize("metadata", [None, [], "x", {"name": 5}, {"name": None}, {}])
def test_identity_needs_api_version_kind_and_name(metadata: Any) -> None:
    assert not LiveObject({"apiVersion": "v1", "kind": "A", "metadata": metadata}).has_identity
    assert not LiveObject({"kind": "A", "metadata": {"name": "a"}}).has_identity
    assert LiveObject({"apiVersion": "v1", "kind": "A", "metadata": {"name": "a"}}).has_identity


def test_repr_shows_only_the_address() -> None:
    live_object = live(metadata={"labels": {"a": CANARY}}, data={"k": CANARY})
    assert repr(live_object) == "LiveObject('ConfigMap/t/a')"


@pytest.mark.parametrize("node", [None, 1, "x", True, [], {}, [1], {"a": 1}])
def test_a_node_of_another_type_is_empty(node: Any) -> None:
    assert as_mapping(node) == (node if isinstance(node, dict) else {})
    assert as_list(node) == (node if isinstance(node, list) else [])
    assert as_string(node) == (node if isinstance(node, str) else "")
