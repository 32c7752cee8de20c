import hashlib
import json
from dataclasses import replace
from typing import Any

from sluiceway.model.changes import Change, Diff, Holder, ShownValue
from sluiceway.model.hashing import canonical_json, diff_hash, drop_shown_values
from tests.strategies import builds, for_all, one_of, random_generator, text_of, tuples_of

strings = text_of('ab.-/"\\\0\x07\n\x7f\u2028é\uffee😀\U00010000\ud800', 5)


def changes(rng):
    """Draw changes at different addresses."""
    generated = []
    for address in dict.fromkeys(tuples_of(strings, 5)(rng)):
        side = one_of(None, strings)
        values = tuple(ShownValue(path, side(rng), side(rng)) for path in dict.fromkeys(tuples_of(strings, 3)(rng)))
        holders = tuples_of(builds(Holder, strings, strings, side, side, tuples_of(strings, 1)), 2)(rng)
        update = Change(address, "T", "n", "update", tuples_of(strings, 4)(rng), values=values, holders=holders)
        generated.append(rng.choice([update, Change(address, "T", "n", rng.choice(["create", "delete"]))]))
    return tuple(generated)


diffs = builds(Diff, strings, changes, changes)


def test_hash_of_an_empty_diff() -> None:
    diff = Diff("envs/prod")
    assert canonical_json(diff) == b'{"changes":[],"stackId":"envs/prod"}'
    assert diff_hash(diff) == "e0f919130abe4bf7"


def test_canonical_json_with_every_key() -> None:
    moved = Change(
        "B/b",
        "B",
        "b",
        "replace",
        changed_keys=("z", "a", "a"),
        replace_keys=("z",),
        tracking="move",
        previous_address="B/old",
        values=(ShownValue("z", new="2"), ShownValue("a", "1", "é")),
    )
    drifted = Change("A/a", "A", "a", "update", ("k",), holders=(Holder("m", "Update", "scale", "now", ("k",)),))
    diff = Diff("web", (moved, Change("A/a", "A", "a", "delete")), (drifted,))
    assert canonical_json(diff).decode() == (
        '{"changes":['
        '{"address":"A/a","changedKeys":[],"name":"a","op":"delete","replaceKeys":[],"type":"A"},'
        '{"address":"B/b","changedKeys":["a","z"],"name":"b","op":"replace","previousAddress":"B/old",'
        '"replaceKeys":["z"],"tracking":"move","type":"B",'
        '"values":[{"new":"é","old":"1","path":"a"},{"new":"2","path":"z"}]}'
        '],"drift":['
        '{"address":"A/a","changedKeys":["k"],"name":"a","op":"update","replaceKeys":[],"type":"A"}'
        '],"stackId":"web"}'
    )


def test_non_ascii_stays_as_it_is_and_control_characters_are_escaped() -> None:
    diff = Diff('é😀\u2028\x7f\0\x07\x1f\b\t\n\f\r"\\/')
    assert canonical_json(diff) == (
        '{"changes":[],"stackId":"é😀\u2028\x7f\\u0000\\u0007\\u001f\\b\\t\\n\\f\\r\\"\\\\/"}'.encode()
    )


def test_changes_keys_and_values_are_sorted_by_utf_16_code_unit() -> None:
    high, low = "\uffee", "😀"
    generated = tuple(
        Change(name, "T", name, "update", (high, low), values=(ShownValue(high, "1"), ShownValue(low, "1")))
        for name in (high, low)
    )
    document = json.loads(canonical_json(Diff("web", generated, generated)))
    for listed in (document["changes"], document["drift"]):
        assert [change["address"] for change in listed] == [low, high]
        assert [change["changedKeys"] for change in listed] == [[low, high]] * 2
        assert [[value["path"] for value in change["values"]] for change in listed] == [[low, high]] * 2


def test_empty_value_differs_from_missing_value() -> None:
    empty = Change("A", "T", "n", "update", ("k",), values=(ShownValue("k", "", None),))
    assert b'"values":[{"old":"","path":"k"}]' in canonical_json(Diff("web", (empty,)))


@for_all(diffs, random_generator, examples=60)
def test_the_order_of_the_input_never_changes_the_hash(diff: Diff, random: Any) -> None:
    def shuffled(items: tuple[Any, ...]) -> tuple[Any, ...]:
        return tuple(random.sample(items, len(items)))

    def shuffle_change(change: Change) -> Change:
        return replace(
            change,
            changed_keys=shuffled((*change.changed_keys, *change.changed_keys[:1])),
            values=shuffled(change.values),
        )

    other = Diff(
        diff.stack_id,
        shuffled(tuple(map(shuffle_change, diff.changes))),
        shuffled(tuple(map(shuffle_change, diff.drift))),
    )
    assert canonical_json(other) == canonical_json(diff)
    assert diff_hash(other) == diff_hash(diff)


@for_all(diffs)
def test_canonical_json_is_sorted_compact_and_has_no_null(diff: Diff) -> None:
    encoded = canonical_json(diff).decode("utf-8", "surrogatepass")
    document = json.loads(encoded)
    assert encoded == json.dumps(document, ensure_ascii=False, separators=(",", ":"), sort_keys=True)
    assert document.keys() == {"changes", "stackId", *(["drift"] if diff.drift else [])}
    known = {"address", "changedKeys", "name", "op", "replaceKeys", "type"}
    for change in (*document["changes"], *document.get("drift", [])):
        assert known <= change.keys() <= known | {"previousAddress", "tracking", "values"}
        assert change.get("values") != []
        assert None not in change.values()
        assert all(None not in value.values() for value in change.get("values", []))


@for_all(diffs)
def test_the_hash_is_the_beginning_of_a_sha_256(diff: Diff) -> None:
    assert diff_hash(diff) == hashlib.sha256(canonical_json(diff)).hexdigest()[:16]


@for_all(diffs)
def test_owners_of_drifted_fields_are_not_hashed(diff: Diff) -> None:
    bare = replace(diff, drift=tuple(replace(change, holders=()) for change in diff.drift))
    assert diff_hash(bare) == diff_hash(diff)


@for_all(changes)
def test_everything_that_is_shown_is_hashed(generated: tuple[Change, ...]) -> None:
    hashes = {diff_hash(Diff("web", tuple(generated)))}
    for number, change in enumerate(generated):
        others = generated[:number], generated[number + 1 :]
        for other in (
            replace(change, name="other"),
            replace(change, type="Other"),
            replace(change, tracking="import"),
            replace(change, op="replace"),
        ):
            hashes.add(diff_hash(Diff("web", (*others[0], other, *others[1]))))
    assert len(hashes) == 1 + 4 * len(generated)


def test_drift_is_hashed_apart_from_changes() -> None:
    change = Change("A", "T", "n", "delete")
    assert len({diff_hash(diff) for diff in (Diff("w", (change,)), Diff("w", (), (change,)), Diff("w"))}) == 3


def test_shown_values_are_dropped_from_changes_and_drift() -> None:
    bare = Change("A", "T", "n", "update", ("k",))
    shown = replace(bare, values=(ShownValue("k", "old", "new"),))
    assert drop_shown_values(Diff("web", (shown,), (shown,))) == Diff("web", (bare,), (bare,))
