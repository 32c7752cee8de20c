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
