"""Another stack or inventory that can't be read may need any object."""

from dataclasses import replace
from unittest.mock import patch

import pytest

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.manifests import rendering
from sluiceway.adapters.kubectl.pruning import other_stacks
from sluiceway.adapters.kubectl.pruning.inventory import STACK_ANNOTATION, Inventory, inventory_name
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.stacks import Stack
from tests.adapters.kubectl.factories import live, workplace

REPOSITORY = "octo-org/shop"


def kept_names(root, *, inventories=(), options=None, destroy=False):
    neighbour = Stack("other", "other", "kubectl", options or {"allowEmpty": True}, destroy=destroy)
    kubectl = Kubectl.for_stack(replace(workplace(root=root), neighbours=(neighbour,), repository=REPOSITORY))
    candidates = [Candidate(ObjectRef.of(item), item) for item in (live(name="a"), live(name="b"))]
    with patch.object(other_stacks, "_list_inventories", return_value=list(inventories)):
        uses = other_stacks.find_other_uses(kubectl, Inventory("own"), candidates).uses
    return "".join(use.ref.name for use in uses)


@pytest.mark.parametrize(
    ("name", "stack_id", "data", "kept"),
    [
        (inventory_name(REPOSITORY, "other"), "other", {"objects": "edited"}, "ab"),
        (inventory_name("another/repo", "gone"), "gone", {}, "ab"),
        (inventory_name(REPOSITORY, "gone"), "gone", {"objects": '{"kind":"ConfigMap","name":"b"'}, "b"),
        ("only-has-the-label", "", {}, ""),
    ],
)
def test_an_unreadable_inventory_keeps_what_it_may_list(tmp_path, name, stack_id, data, kept):
    inventory = live(name=name, metadata={"annotations": {STACK_ANNOTATION: stack_id}}, data=data)

    assert kept_names(tmp_path, inventories=[inventory]) == kept


def test_a_stack_whose_files_may_be_missing_keeps_everything(monkeypatch, tmp_path):
    assert kept_names(tmp_path) == ""
    assert kept_names(tmp_path, options={"prune": True}) == "ab"

    monkeypatch.setattr(rendering, "is_sparse", lambda _directory: True)
    assert kept_names(tmp_path) == "ab"
    assert kept_names(tmp_path, destroy=True) == ""


def test_a_stack_whose_files_were_emptied_keeps_nothing(tmp_path):
    (tmp_path / "other").write_text("# Nothing.\n")

    assert kept_names(tmp_path, options={"prune": True}) == ""


@pytest.mark.parametrize(("is_destroy", "users"), [(True, ["other"]), (False, [])])
def test_only_a_destroy_searches_the_stacks_of_another_context_on_the_same_server(tmp_path, is_destroy, users):
    (tmp_path / "other").write_text("{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: t}}")
    (tmp_path / "config").write_text(
        "clusters: [{name: shared, cluster: {server: 'https://example.test'}}]\n"
        "contexts: [{name: first, context: {cluster: shared}}, {name: second, context: {cluster: shared}}]\n"
    )
    environment = {"KUBECONFIG": str(tmp_path / "config")}
    place = replace(
        workplace(root=tmp_path, environment=environment, environment_of=lambda _stack: environment),
        stack=Stack("web", "web", "kubectl", {"context": "first"}, destroy=is_destroy),
        neighbours=(Stack("other", "other", "kubectl", {"context": "second"}),),
    )
    candidates = [Candidate(ObjectRef.of(live()), live())]

    with patch.object(other_stacks, "_list_inventories", return_value=[]):
        uses = other_stacks.find_other_uses(Kubectl.for_stack(place), Inventory("own"), candidates).uses

    assert [use.stack_id for use in uses] == users
