"""What of the old side, and which effects, move a hash."""

import json
from dataclasses import replace

import pytest

from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Change, Diff, ShownValue
from sluiceway.model.effects import Effect
from sluiceway.model.old_values import OldValue
from sluiceway.model.sealing import Seals
from sluiceway.model.sides import MISSING, Sensitive, Unordered
from tests.strategies import HOSTILE, for_all

UPDATE = Change("a", "t", "a", "update", ("size",))
SEALS = Seals.keyed("key", {"a": "new", "b": "new"})


def hash_row(*changes, effects=(), seals=SEALS):
    return Preview(Diff("stack", changes, effects=effects), seals=seals).hash_with()


def hash_old(value, *, is_reset=False, seals=SEALS):
    return hash_row(replace(UPDATE, old_values=(OldValue("size", value, is_reset),)), seals=seals)


def test_each_old_value_has_its_own_hash():
    values = [7, 3650, "7", 7.5, True, None, MISSING, "", [], {}, "[]", [1, 2], [2, 1], Sensitive("a"), Sensitive("b")]
    values += ['{"a": 1}', '{"a": "1"}', '{"a": 2, "a": 1}', '["a", "a"]', '["a"]', "[broken", "[" * 100_000]

    assert len({hash_old(value) for value in values}) == len(values)


def shuffled_lists(rng):
    items = rng.choices([*HOSTILE, "[1]", "{", 1, 2], k=rng.randrange(6))
    return items, rng.sample(items, len(items))


@for_all(shuffled_lists)
def test_order_does_not_count_in_a_set_or_in_json(lists):
    items, shuffled = lists

    assert hash_old(Unordered(items)) == hash_old(Unordered(shuffled))
    assert hash_old(json.dumps({"a": items, "b": 1})) == hash_old(json.dumps({"b": 1, "a": shuffled}, indent=2))


def test_a_number_that_is_only_reset_does_not_count_even_if_it_is_shown():
    def hash_reset(replicas):
        shown = (ShownValue("size", str(replicas), "1"),)
        return hash_row(replace(UPDATE, values=shown, old_values=(OldValue("size", replicas, is_reset=True),)))

    assert hash_reset(3) == hash_reset(5)


@pytest.mark.parametrize(("first", "second"), [("on", "off"), (True, False), (3, MISSING)])
def test_any_other_reset_counts(first, second):
    assert hash_old(first, is_reset=True) != hash_old(second, is_reset=True)


def test_old_values_are_hashed_only_under_a_key():
    other_key = Seals.keyed("other", {})

    assert hash_old(7, seals=Seals(None)) == hash_old(3650, seals=Seals(None))
    assert hash_old(7, seals=Seals.keyed("key", {})) != hash_old(7, seals=other_key)


def test_an_effect_counts_with_both_sides_of_its_object():
    overwrite = Effect("overwrite", "b", paths=("flag",), old_values=(OldValue("flag", "off"),))
    hashes = {
        hash_row(UPDATE),
        hash_row(UPDATE, effects=(overwrite,)),
        hash_row(UPDATE, effects=(replace(overwrite, old_values=(OldValue("flag", "never"),)),)),
        hash_row(UPDATE, effects=(replace(overwrite, paths=("other",)),)),
        hash_row(UPDATE, effects=(overwrite,), seals=Seals.keyed("key", {"a": "new", "b": "newer"})),
    }

    assert len(hashes) == 5


def test_the_order_of_effects_does_not_count():
    effects = (Effect("run", "b", "Job"), Effect("recreate", "c"))

    assert hash_row(UPDATE, effects=effects) == hash_row(UPDATE, effects=effects[::-1])


def test_without_a_deploy_an_effect_does_not_happen():
    assert hash_row(effects=(Effect("run", "b", "Job"),)) == hash_row()
    assert hash_row(effects=(Effect("keep-on-destroy", "b"),)) != hash_row()


def test_the_effects_of_an_upkeep_are_sealed():
    def hash_with(words):
        diff = Diff("stack", effects=(Effect("run", type="hook", name="notify"),))
        return Preview(diff, upkeep=True, seals=Seals.keyed("key", {"": words})).hash_with()

    assert hash_with("echo one") != hash_with("echo two")
