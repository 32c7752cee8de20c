"""Which other stacks go to the same cluster, and which objects they have."""

import json
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubernetes.neighbours import (
    HELM,
    KUBECTL,
    Neighbour,
    name_cluster,
    namespace_loss_notes,
    stacks_in_cluster,
)
from sluiceway.model.stacks import Stack
from tests.adapters.kubectl.factories import live
from tests.fakes import FakeRunner

ROLE = live("ClusterRole", "reader", None, version="rbac.authorization.k8s.io/v1")


@pytest.mark.parametrize(
    ("own_context", "stack", "variables", "is_same_cluster"),
    [
        (None, (KUBECTL, {}), {}, True),
        (None, (KUBECTL, {}), {"KUBECONFIG": "../kc"}, True),
        (None, (KUBECTL, {}), {"KUBECONFIG": "../kc2"}, False),
        (None, (KUBECTL, {}), None, True),
        (None, (KUBECTL, {}), {"HELM_KUBECONTEXT": "staging"}, True),
        (None, (KUBECTL, {"context": "current"}), {}, True),
        (None, (KUBECTL, {"context": "staging"}), {}, False),
        ("current", (HELM, {}), {}, True),
        ("staging", (HELM, {}), {}, False),
        ("staging", (HELM, {}), {"HELM_KUBECONTEXT": "staging"}, True),
        ("staging", (HELM, {"context": "staging"}), {}, True),
        ("staging", (HELM, {"context": "current"}), {}, False),
        (None, (HELM, {}), {"HELM_KUBEAPISERVER": "https://127.0.0.1:1"}, False),
        (None, ("pulumi", {}), {}, False),
    ],
)
def test_kubeconfig_and_context_identify_the_cluster(
    tmp_path: Path, own_context: str | None, stack: tuple[str, Any], variables: Any, is_same_cluster: bool
) -> None:
    (tmp_path / "other").mkdir()
    (tmp_path / "kc").write_text("current-context: current\n")
    own_stack, other = Stack("own", "own", KUBECTL, {"context": own_context}), Stack("other", "other", *stack)
    environment = {"KUBECONFIG": str(tmp_path / "kc")}
    place = Workplace(
        own_stack,
        tmp_path,
        FakeRunner(),
        tmp_path,
        neighbours=(other,),
        environment=environment,
        environment_of=lambda _stack: None if variables is None else environment | variables,
    )
    assert stacks_in_cluster(place, KUBECTL, HELM) == [other] * is_same_cluster


def neighbour(addresses: list[str] | None, **options: str) -> Neighbour:
    return Neighbour(Stack("other", "other", KUBECTL, options), addresses)


@pytest.mark.parametrize(
    ("address", "is_declared"),
    [("ConfigMap/t/a", True), ("ConfigMap/a", True), ("ConfigMap/u/a", False), ("ConfigMap.e.com/t/a", False)],
)
def test_an_object_is_matched_by_group_kind_namespace_and_name(address: str, is_declared: bool) -> None:
    assert neighbour([address]).declares(live()) == is_declared


def test_a_cluster_scoped_object_is_matched_in_any_namespace() -> None:
    assert neighbour(["ClusterRole.rbac.authorization.k8s.io/t/reader"]).declares(ROLE)


def test_unrenderable_stack_may_declare_any_object_of_its_namespace() -> None:
    broken = neighbour(None, namespace="t")
    assert [broken.may_declare(candidate) for candidate in (live(), ROLE, live(namespace="u"))] == [True, True, False]
    assert (neighbour(None).may_declare(live()), neighbour([]).may_declare(live())) == (True, False)


def test_deleted_namespace_names_the_stacks_that_use_it() -> None:
    deleted = [live("Namespace", "t", None), live("Namespace", "u", None), live(name="t")]
    assert list(namespace_loss_notes(deleted, [neighbour(["Secret/t/s"])])) == [
        "DATA IS LOST: deleting Namespace/t also deletes the objects of other stacks: other"
    ]


def test_a_cluster_is_named_by_its_server(tmp_path):
    contexts = [{"name": name, "context": {"cluster": name}} for name in "abc"]
    servers = {"a": "https://one.example", "b": "https://ONE.example:443/", "c": "https://two"}
    clusters = [{"name": name, "cluster": {"server": url}} for name, url in servers.items()]
    (tmp_path / "config").write_text(json.dumps({"contexts": contexts, "clusters": clusters}))
    (tmp_path / "broken").write_text("[")

    def name(context, file="config"):
        stack = Stack("app", ".", "kubectl", {"context": context})
        return name_cluster(stack, tmp_path, {"KUBECONFIG": file})

    assert name("a") == name("b") != name("c")
    assert name("a", "missing") == name("a", "missing") != name("b", "missing")
    assert name("a", "broken") is None
