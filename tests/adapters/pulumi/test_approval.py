"""What moves the hash of a row that reads the same, and what does not."""

import json
from dataclasses import replace

import pytest

from sluiceway.adapters.pulumi.properties import SIGNATURE, UNKNOWN
from tests.adapters.pulumi.stand_in import (
    KEY,
    MARKED,
    Pulumi,
    create,
    export,
    lines,
    outputs,
    printed,
    replacement,
    state,
    step,
    update,
)


def config(**values):
    return json.dumps({key.replace("_", ":"): {"value": it, "secret": "CANARY" in it} for key, it in values.items()})


def asset(path, digest):
    return {SIGNATURE: "c44067f5952c0a294b673a41bacd8c17", "path": path, "hash": digest}


def named(name):
    return [create("web", name=name), create("policy", text=f"arn:{name}/*")]


MOVES = {
    "a value": ([create(text="1")], [create(text="2")], True),
    "an asset": ([create(code=asset("a", "1"))], [create(code=asset("a", "2"))], True),
    "where an asset lies": ([create(code=asset("a", "1"))], [create(code=asset("b", "1"))], False),
    "the object that is deleted": ([step("delete", state())], [step("delete", state(id="db-2"))], True),
    "the object that is imported": ([step("import", None, state())], [step("import", None, state(id="db-2"))], True),
    "deleting first": (replacement(), replacement(delete_first=True), True),
    "protection": ([create()], [step("create", None, state(protect=True))], True),
    "the outputs of a new stack": (*([outputs({}, {"a": n}, "create"), create()] for n in (1, 2)), True),
    "an object that stays": (*([create(), step("same", *[state("b", {"a": n})] * 2)] for n in (1, 2)), False),
    "a name that the provider makes up": (named("web-1a2b3c4"), named("web-0099ff7"), False),
    "one without a dash": (named("web1a2b3c4d"), named("web0099ff77"), False),
    "one of Kubernetes": (*([create("web", metadata={"name": f"web-{n}"})] for n in ("1a2b3c4d", "0099ff77")), False),
    "a name in the program": (named("shop-1a2b3c4"), named("shop-0099ff7"), True),
    "a tag that reads like one": (*([create("web", image=f"web-{n}")] for n in ("1a2b3c4", "0099ff7")), True),
}


def test_what_the_preview_states(pulumi):
    for name, (first, second, moves) in MOVES.items():
        one, other = pulumi.row(*first), pulumi.row(*second)
        assert (lines(one.changes) == lines(other.changes), one.hash != other.hash) == (True, moves), name


def test_a_name_that_is_made_up_is_no_value_to_show(pulumi):
    steps = replacement("web", old=state("web", {"name": "web-1111111"}), inputs={"name": "web-2222222"})
    steps[1]["detailedDiff"] = {"name": {"diffKind": "update"}}

    (change,) = pulumi.row(*steps, shows=lambda _path: True).changes

    assert (change.changed_keys, change.values) == (("name", "shelf"), ())


def test_names_by_a_pattern_of_the_config(pulumi):
    pulumi.answers["config"] = config(pulumi_autonaming='{"pattern":"${name}-${alphanum(4)}"}')

    assert pulumi.row(*named("web-x7Qz")).hash == pulumi.row(*named("web-k2Lm")).hash


def test_the_config_counts_but_for_credentials_that_an_environment_makes(pulumi):
    def hashed(**values):
        pulumi.answers["config"] = config(**{"app_password": "CANARY", "shelf_region": "eu"} | values)
        return pulumi.row(create()).hash

    assert len({hashed(), hashed(app_password="CANARY-2"), hashed(shelf_region="us"), hashed(db_key="CANARY")}) == 4  # noqa: S106
    assert hashed(shelf_session="CANARY-1") == hashed(shelf_session="CANARY-2")


@pytest.mark.parametrize(
    ("steps", "counts"),
    [
        ([create(text=UNKNOWN)], True),
        ([update({"token": MARKED}, {"token": MARKED})], True),
        ([create(), outputs({"a": 1}, {"a": UNKNOWN})], True),
        (named("web-1a2b3c4"), True),
        ([update({}, {"text": "2", "token": MARKED}, "text")], False),
    ],
)
def test_the_program_counts_where_the_preview_does_not_print_a_value(pulumi, tmp_path, steps, counts):
    def hashed(name, text):
        (tmp_path / "app" / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / "app" / name).write_text(text)
        return pulumi.row(*steps).hash

    first = hashed("lib/a.py", "1\n")
    (tmp_path / "app/venv").mkdir()
    (tmp_path / "app/venv/pyvenv.cfg").touch()

    assert hashed("venv/b.py", "") == hashed("Pulumi.yaml", "runtime: python # it is\nname: 'app'") == first
    assert (hashed("lib/a.py", "2\n") != first) == counts


def test_the_place_of_the_checkout_does_not_count(tmp_path):
    roots = tmp_path / "a", tmp_path / "b"

    assert len({Pulumi.at(root).row(create(dir=f"{root}/app")).hash for root in roots}) == 1


def test_the_key_is_a_providers_id_and_stays_out_of_the_log(pulumi):
    first = pulumi.row(create())
    pulumi.answers["stack"] = export().replace(KEY, "another")
    other = pulumi.row()
    pulumi.answers["stack"] = '{"deployment": {}}'
    without, given = pulumi.row(), pulumi.row(seal_key="k" * 32)

    assert (len({it.hash for it in (first, other, without, given)}), KEY in pulumi.world.concealed) == (4, True)
    assert ["does not cover values" in str(it.notes) for it in (first, without, given)] == [False, True, False]


@pytest.mark.parametrize(("third", "detail"), [("2", None), ("3", "random-render")])
def test_a_program_that_states_something_else_each_time_is_named(pulumi, third, detail):
    pulumi.stack = replace(pulumi.stack, options={"exactPlan": False})
    pulumi.answers["preview"] = [printed(create(text=text)) for text in ("1", "2", third)]

    row = pulumi.deploy(pulumi.row().hash)

    assert (row.outcome, row.reason and row.reason.detail, "up" in pulumi.asked) == ("moved", detail, False)
