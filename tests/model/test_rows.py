from sluiceway.model.changes import Change
from sluiceway.model.rows import Footprint, Row, count_changes
from sluiceway.model.shared_objects import build_sharing_notes, replace_sharing_note


def test_changes_are_counted_by_op_and_separately_by_tracking() -> None:
    changes = (
        Change("a", "A", "a", "create"),
        Change("b", "A", "b", "update", ("k",)),
        Change("c", "A", "c", "update", ("k",), tracking="move", previous_address="z"),
        Change("d", "A", "d", "replace", ("k",)),
        Change("e", "A", "e", "delete"),
        Change("f", "A", "f", "none", tracking="import"),
        Change("g", "A", "g", "none", tracking="forget"),
    )
    assert count_changes(changes) == {"create": 1, "update": 2, "replace": 1, "delete": 1, "tracking": 3}
    assert count_changes(()) == {"create": 0, "update": 0, "replace": 0, "delete": 0, "tracking": 0}


def test_drift_is_none_unless_requested() -> None:
    row = Row("web", "kubectl", "in-sync")
    assert (row.drift, row.drift_checked, row.drift_reason) == (None, None, None)
    assert (row.hash, row.reason, row.outcome) == (None, None, None)


def footprint(cluster: str, addresses: str) -> Footprint:
    return Footprint(cluster, tuple(addresses.split()))


def test_only_stacks_in_the_same_cluster_share_objects() -> None:
    stacks = {
        "b": footprint("one", "X Y"),
        "a": footprint("one", "X Z"),
        "c": footprint("two", "X Y"),
        "d": footprint("one", "W"),
    }
    assert build_sharing_notes(stacks) == {
        "a": "shares objects with b, so one deploy can undo another: X",
        "b": "shares objects with a, so one deploy can undo another: X",
    }


def test_the_note_of_all_shards_replaces_that_of_one() -> None:
    partial_note, full_note = (
        build_sharing_notes(dict.fromkeys(stacks, footprint("one", "X")))["a"] for stacks in ("ab", "abc")
    )
    assert replace_sharing_note(("other", partial_note), full_note) == ("other", full_note)


def test_a_note_is_short_whatever_the_number_and_order_of_stacks() -> None:
    stacks = {f"s{number:04}": footprint("one", "E D C B A") for number in range(500)}
    notes = build_sharing_notes(stacks)
    assert notes == build_sharing_notes(dict(reversed(stacks.items())))
    assert notes["s0001"] == (
        "shares objects with s0000, s0002, s0003 and other stacks, so one deploy can undo another: A, B, C and 2 more"
    )
