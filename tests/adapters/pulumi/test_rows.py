"""From the steps of a preview to a row: what the recorded scenarios don't reach."""

import json

import pytest

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.pulumi.changed_keys import add_shown_values
from sluiceway.adapters.pulumi.changes import HiddenChanges, plan_changes
from sluiceway.adapters.pulumi.output.events import EventStream
from sluiceway.adapters.pulumi.output.properties import EXPORTED_RESOURCE_KEY, UNKNOWN
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.model.paths import write_path
from tests.adapters.pulumi.stand_in import (
    MASKED_SECRET,
    PROVIDER,
    ROOT,
    create,
    export,
    lines,
    outputs,
    printed,
    replacement,
    state,
    step,
    update,
    urn,
)
from tests.strategies import HOSTILE, for_all, for_each, random_generator

OLD = state(id="db-0", delete=True)


def read(text):
    stream = EventStream.parse(text.encode(), "stdout")
    stream.check_complete()
    secrets = Secrets((*stream.begun, *stream.finished), ["CANARY-config"])
    planned_changes = plan_changes(stream.finished, secrets, HiddenChanges(ResourceOptions({}, None, stream.finished)))
    return [
        add_shown_values(planned.change, planned.step, secrets, lambda _path: True, lambda _value: False)
        for planned in planned_changes
    ]


def changes(*steps):
    return read(printed(*steps))


def same(old=None, **new):
    return step("same", state(**(old or {})), state(**new))


@for_each(
    [
        (replacement(), {"db": ("replace", "shelf")}),
        ([*replacement(), step("delete-replaced", OLD)], {"db": ("replace", "shelf"), "db#db-0": ("delete",)}),
        ([same(), *[step("delete-replaced", OLD)] * 2], {"db#db-0": ("delete",), "db#db-0#2": ("delete",)}),
        ([*replacement(old=OLD), step("delete-replaced", OLD)], {"db": ("replace", "shelf"), "db#db-0": ("delete",)}),
        ([step("delete-replaced", OLD | {"retainOnDelete": True})], {"db#db-0": ("none", "forget")}),
        ([step("delete-replaced", state())], {"db": ("delete",)}),
        (replacement("new", old=state("old")), {"new": ("replace", "move", "shelf")}),
        ([step("import-replacement", state(), state()), *replacement()[1:]], {"db": ("replace", "import", "shelf")}),
        ([step("read", None, state()), step("discard", state("gone")), step("refresh", state("a"), state("a"))], {}),
        ([step("read", state(), state(external=True))], {"db": ("none", "forget")}),
        ([step("read", state(external=True), state(external=True))], {}),
        ([create("a::b$c")], {"a::b$c": ("create",)}),
        ([same(provider=f"{PROVIDER}_2_0_0::other")], {}),
        ([same(provider=f"{PROVIDER.replace('default', 'mine')}::id")], {"db": ("update", "provider")}),
        ([same({"protect": True}, parent=urn("desk"))], {"db": ("update", "parent", "protect")}),
        ([step("update", state(protect=True), state(), diffs=["text"])], {"db": ("update", "protect", "text")}),
        ([same({"inputs": {"text": "x"}}, inputs={"text": MASKED_SECRET})], {"db": ("update", "text")}),
        ([same({"inputs": {"map": MASKED_SECRET}}, inputs={"map": {"CANARY": MASKED_SECRET}})], {}),
        ([update({}, {}, "__defaults[0]", "text")], {"db": ("update", "text")}),
        ([update({}, {}, "__meta")], {"db": ("update", "__meta")}),
        ([step("update", state(inputs={"a": {"b": 1}}), state(inputs={"a": {"b": 2}}))], {"db": ("update", "a")}),
        ([outputs({}, {"a": 1}, "create"), create()], {"db": ("create",)}),
        ([outputs({"a": 1, "b": [1]}, {"a": UNKNOWN, "b": [UNKNOWN], "c": None})], {}),
        ([outputs({"a": {"id": "x"}}, {"a": {"id": "x", EXPORTED_RESOURCE_KEY: True}})], {}),
        (
            [outputs({"a": 1, "b": "x", "c": 1}, {"a": "1", "b": MASKED_SECRET, "d.e": UNKNOWN})],
            {"app-dev": ("update", "outputs.a", "outputs.b", "outputs.c", 'outputs["d.e"]')},
        ),
    ]
)
def test_the_steps_of_a_resource_are_one_change(steps, expected):
    assert lines(changes(*steps)) == expected


def test_secret_mark_dropped_only_by_the_refresh_is_not_a_change():
    marked, plain = state(inputs={"text": MASKED_SECRET}), state(inputs={"text": "CANARY"})

    assert changes(step("refresh", marked, plain), step("same", plain, marked)) == []


def test_output_that_becomes_secret_is_detected_from_the_prior_state():
    plain, marked = state(outputs={"length": 1}), state(outputs={"length": MASKED_SECRET})
    begins = {"resourcePreEvent": {"metadata": step("same", plain, plain)}}
    ends = {"resOutputsEvent": {"metadata": step("same", marked, marked)}}

    assert lines(changes(begins, ends)) == {"db": ("update", "length")}


def test_replace_keys_come_from_the_step_without_a_detailed_diff():
    sides = state(), state()
    made = step("create-replacement", *sides, diffs=["shelf", "text"], keys=["shelf"])

    (change,) = changes(step("delete-replaced", sides[0]), step("replace", *sides), made)

    assert (change.changed_keys, change.replace_keys) == (("shelf", "text"), ("shelf",))


@for_each(
    [
        ('options.["a.b"]', {"options": {"a.b": 1}}, 'options["a.b"]'),
        ('labels["a.[b"].c', {}, 'labels["a.[b"].c'),
        ("labels.a.b", {"labels": {"a.b": 1}, "token": MASKED_SECRET}, "labels.a.b"),
        ("labels.CANARY", {"labels": MASKED_SECRET}, "labels"),
        ('["labels"]["CANARY"]', {"labels": MASKED_SECRET}, '["labels"]'),
        ("list[0].CANARY[1]", {"list": [MASKED_SECRET]}, "list[0]"),
        ("labels.a.b.CANARY", {"labels": {"a.b": MASKED_SECRET}}, "labels"),
        ("labels[CANARY]", {"labels": MASKED_SECRET}, "labels"),
        ('labels["of-CANARY-config"]', {"labels": {"of-CANARY-config": 1}}, "labels"),
    ]
)
def test_path_comes_from_the_provider_and_ends_at_a_secret(written, tree, expected):
    for sides in ((tree, {}), ({}, tree)):
        assert changes(update(*sides, written))[0].changed_keys == (expected,)


def test_a_value_is_shown_only_if_it_is_known_and_no_copy_of_a_secret():
    unmarked = step("refresh", state("other", {"token": MASKED_SECRET}), state("other", {"token": "CANARY-read-back"}))
    new = {
        "open": 2,
        "unknown": UNKNOWN,
        "filtered": "user:[secret]@host",
        "marked": MASKED_SECRET,
        "copy": "is CANARY-read-back",
        "config": "CANARY-config",
    }

    (change,) = changes(unmarked, update(dict.fromkeys(new, "old"), new))

    assert [(it.path, it.old, it.new) for it in change.values] == [("open", "old", "2")]


@for_all(random_generator)
def test_nothing_below_a_secret_mark_is_shown(rng):
    path = tuple(rng.choice([0, "a", "b.c", 'd"e', "f[0]", *HOSTILE[:8]]) for _ in range(rng.randint(0, 3)))
    plain, marked = {"CANARY-key": "CANARY"}, MASKED_SECRET
    for key in reversed(("top", *path)):
        plain, marked = ([it] if key == 0 else {key: it} for it in (plain, marked))
    below = ("top", *path, "CANARY-key")
    written = rng.choice([write_path(below), write_path(below).replace("[", ".["), ".".join(map(str, below))])
    sides = [state(inputs=plain), state(inputs=plain)]
    rng.choice(sides)[rng.choice(["inputs", "outputs"])] = marked

    (change,) = changes(step("update", *sides, {written: "update"}))

    assert (len(change.changed_keys), "CANARY" in repr(change)) == (1, False)


GOOD = printed(create())


@for_each(
    [
        ("", "a summary"),
        (json.dumps({"steps": [], "changeSummary": {"same": 1}}, indent=1), "a summary"),
        (GOOD.rpartition('{"summaryEvent"')[0], "a summary"),
        (f"{GOOD}CANARY\n", "line 5 of stdout: expected one JSON object"),
        (printed(create(), result="canceled"), "succeeded"),
        (printed(create(), maybeCorrupt=True), "maybeCorrupt"),
        (printed(create(), resourceChanges={"create": 1, "delete": 1}), "as many steps to delete"),
        (printed({"resOutputsEvent": {"metadata": {"op": "delete", "urn": "CANARY"}}}), "a URN"),
        (printed({"progressEvent": json.loads("[" * 300 + "]" * 300)}), "200 levels"),
        (printed(create(), step("delete", state())), "one change"),
        (printed(step("diff", state(), state())), "does not know: diff"),
        (printed(step("discard-replaced", state())), "does not know: discard-replaced"),
        (printed(step("delete", {"urn": ROOT})), "does not know: delete"),
    ]
)
def test_incomplete_preview_is_refused(text, expected):
    with pytest.raises(UnreadableOutput) as caught:
        read(text)
    assert (expected in caught.value.reason.text, "CANARY" in caught.value.reason.text) == (True, False)


@for_all(random_generator, examples=60)
def test_arbitrarily_malformed_event_is_parsed_or_refused(rng):
    events = [
        json.loads(it)
        for it in printed(*replacement(), update({"a": MASKED_SECRET}, {"a": [1]}, name="b")).splitlines()
    ]
    node = rng.choice(events)
    while isinstance(node[key := rng.choice(list(node))], dict) and node[key] and rng.random() < 0.85:
        node = node[key]
    node[key] = rng.choice([None, 1, True, "", "x", [], [[]], {}, {"": None}, MASKED_SECRET])
    try:
        found = read("\n".join(map(json.dumps, events)))
    except UnreadableOutput:
        return
    assert {"replace", "update"} <= {it.op for it in found}


def test_text_before_the_first_event_goes_to_the_job_log(pulumi):
    pulumi.answers["preview"] = f"Installing policy pack\n{GOOD}"

    assert (pulumi.row().state, pulumi.log) == ("pending", ["Installing policy pack"])


def test_pending_operations_are_noted_on_a_row_in_sync(pulumi):
    pending = [{"type": kind, "resource": {"urn": urn(kind)}} for kind in ("creating", "deleting")]
    pulumi.answers["stack"] = export(pending_operations=pending)

    row = pulumi.row(same())

    assert (row.state, [note.partition(": ")[0] for note in row.notes]) == (
        "in-sync",
        [urn("creating"), urn("deleting")],
    )
    assert "--clear-pending-creates" in row.notes[0]
