"""Which deletes are held back, because the garbage collector would delete another object with them."""

import pytest

from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.readings import Pair, Pairing
from sluiceway.adapters.kubectl.pruning.dependents import exclude_needed_owners
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.objects import ObjectRef
from tests.adapters.kubectl.factories import live, manifest


def owned(name, owners="", **metadata):
    """Make an object whose uid is its name. Each letter of ``owners`` is the uid of an owner."""
    return live(name=name, metadata={"uid": name, "ownerReferences": [{"uid": uid} for uid in owners], **metadata})


def in_set(current, diff=None, created=None):
    return Pair(manifest(), current, created=created, address=(current or created).address, diff=diff)


def deleted_names(deletes, *pairs, kept=(), removals=None):
    candidates = [Candidate(ObjectRef.of(item), item) for item in [*deletes, *kept]]
    pairing = Pairing(pairs, None, "t")
    safe, _ = exclude_needed_owners(candidates[: len(deletes)], candidates, pairing, removals or Removals())
    return "".join(candidate.live.name for candidate in safe)


@pytest.mark.parametrize(
    ("before", "after", "deleted"),
    [("ak", "a", "b"), ("", "a", "b"), ("k", "ab", ""), ("a", "", "b"), ("ak", "k", "ab"), ("k", "ak", "ab")],
)
def test_owners_count_before_and_after_the_apply(before, after, deleted):
    pair = in_set(owned("x", before), DryRunDiff(owned("x", before), owned("x", after)))
    assert deleted_names([owned("a"), owned("b")], pair) == deleted


def test_a_new_object_needs_its_owner():
    assert deleted_names([owned("a"), owned("b")], in_set(None, created=owned("x", "a"))) == "b"


def test_owners_removed_by_apply_and_migration_are_combined():
    current = owned("x", "akl")
    pair = in_set(current, DryRunDiff(current, owned("x", "al")))
    removals = Removals({current.address: (current.tree, owned("x", "ak").tree)})
    assert deleted_names([owned("a")], pair) == "a"
    assert deleted_names([owned("a")], pair, removals=removals) == ""


def test_a_kept_owner_needs_its_own_owners_even_in_a_cycle():
    deletes = [owned("a", "b"), owned("b", "c"), owned("c", "a"), owned("d", "c")]
    assert deleted_names(deletes, in_set(owned("x", "a"))) == "d"


def test_a_kept_object_needs_its_owner_unless_it_is_being_deleted():
    kept = [owned("x", "a"), owned("y", "b", deletionTimestamp="2026-01-01T00:00:00Z")]
    assert deleted_names([owned("a"), owned("b")], kept=kept) == "b"


def test_an_object_of_the_set_is_not_deleted_under_another_name():
    assert deleted_names([owned("a", uid="x"), owned("b")], in_set(owned("x"))) == "b"
