"""Work grows with the set and no faster. Calls are counted, which no other process on the machine can disturb."""

import sys
from collections.abc import Callable
from itertools import count

import pytest

from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, pair_manifests
from sluiceway.adapters.kubectl.pruning.candidates import match_candidates
from sluiceway.adapters.kubectl.pruning.rules import ObjectIndex, OtherUse
from sluiceway.adapters.kubernetes.objects import ObjectRef
from tests.adapters.kubectl.factories import live, manifest
from tests.adapters.kubectl.pruning.test_rules import around, candidate, ours
from tests.strategies import builds, for_all, one_of, tuples_of


def one_name_in_many_namespaces(size: int) -> int:
    places = [f"n{number}" for number in range(size)]
    found = ClusterReadings(live=tuple(live(namespace=at) for at in places))
    return len(pair_manifests([manifest(namespace=at) for at in places], found, None).live)


def many_deletes_beside_many_others(size: int) -> int:
    stated = [manifest(name=f"stays-{number}") for number in range(size)]
    others = tuple(OtherUse(ObjectRef.of(each), "another") for each in stated)
    gone = [candidate(ours("Namespace", f"goes-{number}", None)) for number in range(size)]
    return len(around(*stated, holders=others).judge(gone)[0])


def many_listed_that_are_gone(size: int) -> int:
    asked = [manifest(namespace=f"n{number}") for number in range(2 * size)]
    return len(match_candidates(asked, [live(namespace=each.namespace) for each in asked[size:]]))


def calls(work: Callable[[int], int], size: int) -> int:
    counter, before = count(), sys.getprofile()
    sys.setprofile(lambda *_event: next(counter))
    try:
        assert work(size) == size
    finally:
        sys.setprofile(before)
    return next(counter)


@pytest.mark.slow
@pytest.mark.parametrize(
    "work", [one_name_in_many_namespaces, many_deletes_beside_many_others, many_listed_that_are_gone]
)
def test_calls_grow_linearly_with_the_objects(work: Callable[[int], int]) -> None:
    assert calls(work, 120) <= 4.1 * calls(work, 30)


NAMED = (one_of("ConfigMap", "Role"), one_of("a", "b"), one_of(None, "t", "u"))


@for_all(tuples_of(builds(manifest, *NAMED), 6), builds(live, *NAMED), one_of(None, "t"))
def test_index_lookup_matches_linear_search(stated, found, home) -> None:
    first = next((number for number, each in enumerate(stated) if each.matches(found, home)), None)
    assert ObjectIndex(((each, number) for number, each in enumerate(stated)), home).find(found) == first
