"""A chart that drops the owner ``a`` of another object."""

import pytest

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.comparison import compare
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.preview.dependents import check_dependents
from sluiceway.adapters.kubernetes.objects import ObjectRef
from tests.adapters.kubectl.factories import live

KEEP = {"helm.sh/resource-policy": "keep"}


def owned(name, owners, **metadata):
    """Make an object whose uid is its name. Each letter of ``owners`` is the uid of an owner."""
    return live(name=name, metadata={"uid": name, "ownerReferences": [{"uid": uid} for uid in owners], **metadata})


def is_refused(stored, current, rendered, **metadata):
    """Each argument is the owners of the object ``x`` in that place, or None if it is not there."""
    before, existing, after = (
        [] if owners is None else [owned("x", owners, **metadata)] for owners in (stored, current, rendered)
    )
    owner = owned("a", "")
    diffs = compare(
        [ChartManifest("", False, item.tree) for item in [owner, *before]],
        [ChartManifest("", False, item.tree) for item in after],
    )
    cluster = ClusterState({ObjectRef.of(item): item for item in [owner, *existing]})
    try:
        check_dependents(diffs, cluster)
    except StepFailed:
        return True
    return False


@pytest.mark.parametrize(
    ("stored", "current", "rendered"),
    [("", "a", ""), ("", "", "a"), ("k", "ak", ""), (None, None, "a"), ("", "k", "a")],
)
def test_deleting_the_last_owner_of_a_kept_object_is_refused(stored, current, rendered):
    assert is_refused(stored, current, rendered)


@pytest.mark.parametrize(
    ("stored", "current", "rendered"), [("", "", ""), ("", "ak", ""), ("a", "a", ""), ("", "a", "k"), ("a", "a", None)]
)
def test_delete_passes_if_dependent_is_unowned_has_another_owner_or_is_deleted(stored, current, rendered):
    assert not is_refused(stored, current, rendered)


def test_deleting_the_owner_of_a_forgotten_object_is_refused():
    assert is_refused("", "a", None, annotations=KEEP)
