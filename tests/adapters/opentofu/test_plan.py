"""How the two sides of a change are read. What the tools print for real cases is in the scenarios."""

import json

import pytest

from sluiceway.adapters.errors import UnknownStep, UnreadableOutput
from sluiceway.adapters.json_trees import load_object
from sluiceway.adapters.opentofu.code.configuration import Configuration
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.plan.arguments import Arguments
from sluiceway.adapters.opentofu.plan.changes import read_changes
from sluiceway.adapters.opentofu.plan.secrets import PlanSecrets


def planned(before, after, actions=("update",), **more):
    change = {"actions": actions, "before": before, "after": after, **more}
    entry = {"address": "x_item.a", "type": "x_item", "name": "a", "mode": "managed", "change": change}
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


def rule(cidr, port, description):
    return {"cidr_blocks": [cidr], "description": description, "from_port": port, "self": False}


def test_one_rule_added_to_three_is_one_line_although_the_provider_rewrites_the_others():
    """The AWS provider turns the description "" of each rule that stays into null."""
    before = [rule("10.0.0.0/16", port, "") for port in (443, 8080, 80)]
    after = [rule("0.0.0.0/0", 22, ""), *(rule("10.0.0.0/16", port, None) for port in (443, 8080, 80))]
    change = planned({"ingress": before}, {"ingress": after}).change

    (edit,) = change.edits
    assert (edit.op, edit.path, sorted(edit.keys)) == ("add", "ingress[0]", list(change.changed_keys))
    assert [(value.old, value.new) for value in edit.values] == [(None, "0.0.0.0/0"), (None, "22")]


@pytest.mark.parametrize(
    ("before", "after", "lines"),
    [
        ([{"a": ""}, {"a": "", "b": 1}], [{"a": ""}, {"a": None, "b": 1}], ["remove l[1].a"]),
        ([{"a": 1}, {"a": 2}], [{"a": 2}, {"a": 1}], ["reorder l"]),
        ([80, 443], [443, 8080], ["remove l[0]", "add l[1]"]),
        ([{"l": ["b", "c"]}], [{"l": ["a", "b", "c"]}], ["add l[0].l[0]"]),
    ],
)
def test_edits_of_a_list_cover_all_its_keys(before, after, lines):
    change = planned({"l": before}, {"l": after}).change
    assert [f"{edit.op} {edit.path}" for edit in change.edits] == lines
    assert sorted(key for edit in change.edits for key in edit.keys) == list(change.changed_keys)


@pytest.mark.parametrize(
    ("name", "code", "computed"),
    [
        ("a.tf", "", ("arn", "disk[0].id", "disk[0].size")),
        ("a.tf", "arn = var.null_by_default", ("disk[0].id", "disk[0].size")),
        ("a.tf", "disk { size = x.y.z }", ("arn", "disk[0].id")),
        ("a.tf", 'dynamic "disk" {\ncontent { size = disk.value }\n}', ("arn", "disk[0].id")),
        ("a.tf", "disk = [{ size = x.y.z }]", ("arn",)),
        ("a.tf.json", '{"resource": {"x_item": {"a": {"dynamic": {}}}}}', ()),
        ("unread.txt", "", ()),
    ],
)
def test_only_attributes_that_the_code_does_not_set_are_computed(tmp_path, name, code, computed):
    (tmp_path / name).write_text(code if name.endswith(".json") else f'resource "x_item" "a" {{\n{code}\n}}')
    arguments = Arguments({}, Configuration({(): Module(tmp_path, (".tf", ".tf.json"))}))
    unknown = {"arn": True, "disk": [{"id": True, "size": True}]}
    update = planned({"arn": "a", "disk": [{"id": "b", "size": 1}]}, {"disk": [{}]}, after_unknown=unknown)
    assert arguments.classify_unknown_keys(update).computed_keys == computed
