"""The old side of a change, in variations of the plan in ``update/``."""

import json

import pytest

from tests.adapters.opentofu.test_runs import PRINTED, tofu  # noqa: F401 - a fixture

# ruff: noqa: F811


def preview(tofu, *, stored, live, planned, actions=("update",), **entry):
    """Preview an object that has these attributes in the state, in the world and in the plan."""
    plan = json.loads(PRINTED["show"])
    (change,) = plan["resource_changes"]
    change.update(entry)
    change["change"] |= {"actions": actions, "before": live, "after": planned}
    if stored != live:
        plan["resource_drift"] = [{**change, "change": {"actions": ["update"], "before": stored, "after": live}}]
    tofu.printed["show"] = json.dumps(plan)
    return tofu.preview()


@pytest.mark.parametrize(
    ("stored", "live", "other_live", "moves"),
    [
        ({"input": 7}, {"input": 7}, {"input": 3650}, True),
        ({"input": 7}, {"input": 8}, {"input": 9}, True),
        ({"input": 30}, {"input": 8}, {"input": 9}, False),
        ({"input": 30}, {"input": "allow"}, {"input": "deny"}, True),
        ({"input": 7}, {"input": '["a","b"]'}, {"input": '["b", "a"]'}, False),
        ({"input": 7}, {"input": 7, "output": 1}, {"input": 7, "output": 2}, False),
    ],
    ids=["a colleague", "by hand", "an autoscaler", "text is reset", "shuffled JSON", "computed again"],
)
def test_hash_covers_the_value_that_is_replaced(tofu, stored, live, other_live, moves):
    first, second = (preview(tofu, stored=stored, live=now, planned={"input": 30}) for now in (live, other_live))

    assert (first.hash != second.hash) == moves


def test_hash_covers_the_size_of_a_stateful_set_that_is_reset(tofu):
    def hash_with(replicas):
        size = {"replicas": 1}
        return preview(
            tofu, stored=size, live={"replicas": replicas}, planned=size, type="kubernetes_stateful_set"
        ).hash

    assert hash_with(2) != hash_with(3)


@pytest.mark.parametrize(
    ("live_tags", "new_input", "actions", "is_overwritten"),
    [
        ({}, 2, ["delete", "create"], False),
        ({}, 2, ["update"], False),
        ({}, 1, ["update"], True),
        ({"team": "a"}, 2, ["delete", "create"], True),
    ],
)
def test_null_against_empty_is_drift_only_if_the_provider_acts_on_it(
    tofu, live_tags, new_input, actions, is_overwritten
):
    stored, live = {"input": 1, "tags": None}, {"input": 1, "tags": live_tags}
    row = preview(tofu, stored=stored, live=live, planned={"input": new_input, "tags": None}, actions=actions)

    assert [effect.kind for effect in row.effects] == ["overwrite"] * is_overwritten
