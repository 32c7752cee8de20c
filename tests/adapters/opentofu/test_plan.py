"""How the two sides of a change are read. What the tools print for real cases is in the scenarios."""

import json

import pytest

from sluiceway.adapters.errors import UnknownStep, UnreadableOutput
from sluiceway.adapters.json_trees import load_object
from sluiceway.adapters.opentofu.plan.changes import read_changes
from sluiceway.adapters.opentofu.plan.secrets import PlanSecrets


def planned(before, after, actions=("update",), **more):
    change = {"actions": actions, "before": before, "after": after, **more}
    entry = {"address": "x_item.a", "type": "x_item", "mode": "managed", "change": change}
    plan = load_object(json.dumps({"resource_changes": [entry]}).encode(), "here")
    (result,) = read_changes(plan, PlanSecrets(plan), lambda _path: True)
    return result


@pytest.mark.parametrize(
    ("before", "after", "more", "keys"),
    [
        ({"a": 1, "b": 1, "c": 1}, {"a": True, "b": "1", "c": 1}, {}, ["a", "b"]),
        ({"a": None, "m": {}}, {"b": None, "m": {"k": None}}, {}, []),
        ({"a": None, "b": [], "c": {}}, {"a": [], "b": {}, "c": {"k": 1}}, {}, ["a", "b", "c.k"]),
        ({"a": "x"}, {"a": {"k": 1}}, {}, ["a", "a.k"]),
        ({"s": []}, {"s": [{"port": None}]}, {}, ["s[0]"]),
        ({"m": {"k": 1}}, {}, {"after_unknown": {"m": True, "new": True}}, ["m", "new"]),
        ({"l": [1, 2]}, {"l": [1, None]}, {"after_unknown": {"l": [False, True]}}, ["l[1]"]),
        ({"m": {"k": 1}}, {"m": {"k": 1}}, {"before_sensitive": {"m": {}}, "after_sensitive": {"m": True}}, ["m"]),
        ({"p": None}, {"p": None}, {"before_sensitive": False, "after_sensitive": {"p": True}}, []),
    ],
)
def test_changed_paths(before, after, more, keys):
    assert list(planned(before, after, **more).change.changed_keys) == keys


@pytest.mark.parametrize(("key", "value"), [("CANARY-KEY", "CANARY-VALUE"), ("k", "v")])
def test_a_copy_of_a_marked_map_shows_neither_key_nor_value(key, value):
    after = {"tags": {key: value}, "copy": {key: value}, "text": value, "open": "yes"}
    result = planned({"tags": {}, "copy": {}}, after, after_sensitive={"tags": True}, replace_paths=[["copy", key]])
    assert result.change.changed_keys == ("copy", "open", "tags", "text")
    assert [shown.path for shown in result.change.values] == ["open"]
    assert "CANARY" not in repr(result.change)


@pytest.mark.parametrize(
    ("path", "keys"),
    [
        (["l"], ("l[0]",)),
        (["l", 0], ("l[0]",)),
        (["same"], ("same",)),
        (["l", "CANARY"], ("l[0]",)),
        (["m", "k"], ("m",)),
    ],
)
def test_replace_keys_come_from_replace_paths(path, keys):
    before, after = ({"l": [value], "same": 1, "m": {"k": value}} for value in (1, 2))
    result = planned(before, after, ("create", "delete"), replace_paths=[path], after_sensitive={"m": True})
    assert (result.change.op, result.change.replace_keys) == ("replace", keys)


def test_approval_covers_new_values_and_the_id_of_a_deleted_object():
    def stated(size, computed):
        return planned({"size": 0, "seen": computed}, {"size": size, "seen": computed}).sealed_values

    assert stated(1, "early") == stated(1, "late")
    assert len({stated(size, "") for size in (1, "1", True, 2**53, 2**53 + 1)}) == 5
    assert (
        planned({"id": "old"}, None, ["delete"]).sealed_values != planned({"id": "new"}, None, ["delete"]).sealed_values
    )


@pytest.mark.parametrize("steps", [["suspend"], ["update", "delete"], ["read"], []])
def test_an_unknown_step_is_never_in_sync(steps):
    with pytest.raises(UnknownStep):
        planned({}, {}, steps)


@pytest.mark.parametrize("depth", [201, 100_000])
def test_too_deep_a_plan_is_refused(depth):
    with pytest.raises(UnreadableOutput, match="200 levels"):
        load_object(b'{"a":' * depth + b"1" + b"}" * depth, "here")


def test_plan_just_below_the_depth_limit_is_read():
    before, after = (json.loads('{"a":' * 195 + leaf + "}" * 195) for leaf in "12")
    assert planned(before, after, ("delete", "create")).change.changed_keys == (".".join("a" * 195),)
