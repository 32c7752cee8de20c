from sluiceway.model.changes import Change, Diff
from sluiceway.model.hashing import canonical_json, diff_hash
from sluiceway.model.sealing import UNSEALED, Seals

A, B = Change("A/a", "A", "a", "create"), Change("B/b", "B", "b", "delete")


def test_seal_covers_only_objects_on_the_row() -> None:
    seals = Seals({"A/a": "1", "B/b": "2"})
    assert seals.over([A]) == Seals({"A/a": "1", "B/b": "3"}).over([A])
    assert seals.over([A]) != Seals({"A/a": "4", "B/b": "2"}).over([A])
    assert seals.over([A, B]) == seals.over([B, A]) != seals.over([A])


def test_seal_without_a_key_contains_no_digest() -> None:
    assert Seals(None, "why").over([A, B]) == UNSEALED


def test_seal_is_hashed() -> None:
    assert canonical_json(Diff("web", (A,), seal="x")).endswith(b'}],"seal":"x","stackId":"web"}')
    assert diff_hash(Diff("web", (A,), seal="x")) != diff_hash(Diff("web", (A,)))


def test_seal_is_hashed_with_drift_alone() -> None:
    assert diff_hash(Diff("web", (), (A,), seal="x")) != diff_hash(Diff("web", (), (A,), seal="y"))


def test_seal_does_not_affect_hash_of_a_stack_in_sync() -> None:
    assert diff_hash(Diff("envs/prod", seal=Seals({"A/a": "1"}).over(()))) == "e0f919130abe4bf7"


def test_digests_stay_out_of_a_repr() -> None:
    assert "1234" not in repr(Seals({"A/a": "1234"})) + repr(Diff("web", (A,), seal="1234"))
