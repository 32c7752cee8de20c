import json
from typing import Any

import pytest

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.json_output import parse_object_stream, parse_objects
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.trees import Float
from sluiceway.processes import End, Outcome
from tests.adapters.kubectl.factories import live
from tests.adapters.kubectl.strategies import objects
from tests.strategies import for_all, for_each

CANARY = "c4n4ry-v4lue"
PLACE = "the live objects"


def tree(name: str = "a", **more: Any) -> dict[str, Any]:
    return dict(live(name=name, **more).tree)


def addresses(found: list[LiveObject]) -> list[str]:
    assert isinstance(found, list)
    return [item.address for item in found]


@pytest.mark.parametrize("output", [b"", b"\n", b"  \n\t"])
def test_empty_output_has_no_objects(output: bytes) -> None:
    assert parse_objects(output, PLACE) == []


def test_one_object_and_a_list_are_read() -> None:
    assert addresses(parse_objects(json.dumps(tree(), indent=4).encode(), PLACE)) == ["ConfigMap/t/a"]
    listed = {"apiVersion": "v1", "kind": "List", "items": [tree("a"), tree("b")]}
    assert addresses(parse_objects(json.dumps(listed).encode(), PLACE)) == ["ConfigMap/t/a", "ConfigMap/t/b"]
    assert parse_objects(json.dumps({**listed, "items": []}).encode(), PLACE) == []


def test_numbers_are_parsed_as_in_yaml() -> None:
    output = json.dumps(tree(spec={"a": 1})).replace('"a": 1', '"a": 1.0, "b": 1.50, "c": 9007199254740993, "d": 1e20')
    found = parse_objects(output.encode(), PLACE)
    assert isinstance(found, list)
    assert found[0].tree["spec"] == {"a": 1, "b": Float("1.5"), "c": 9007199254740993, "d": Float("1e+20")}


@for_each(
    [
        f"error: {CANARY}",
        f'{{"a": "{CANARY}"',
        f'{json.dumps(live().tree)} "{CANARY}"',
        f'["{CANARY}"]',
        f'"{CANARY}"',
        "null",
        "5",
        "[" * 100_000,
        json.dumps({"items": [CANARY]}),
        json.dumps({"items": [{"kind": CANARY}]}),
        json.dumps({"kind": CANARY}),
        json.dumps({"apiVersion": "v1", "kind": "A", "metadata": {"name": 5}}),
        '{"apiVersion": "v1", "kind": "A", "metadata": {"name": "a"}, "x": NaN}',
    ]
)
def test_invalid_output_is_refused_with_location_and_without_quoting_it(output: str) -> None:
    with pytest.raises(StepFailed) as caught:
        parse_objects(output.encode(), PLACE)
    reason = caught.value.reason
    assert reason.kind == "unreadable-output"
    assert reason.names["place"] == PLACE
    assert CANARY not in f"{reason!r} {reason.text}"


def test_invalid_utf_8_is_tolerated() -> None:
    output = json.dumps(tree(data={"k": "X"})).encode().replace(b"X", b"\xff")
    assert addresses(parse_objects(output, PLACE)) == ["ConfigMap/t/a"]


@for_all(objects)
def test_objects_round_trip(printed: dict[str, Any]) -> None:
    def plain(node: Any) -> Any:
        if isinstance(node, dict):
            return {key: plain(child) for key, child in node.items()}
        if isinstance(node, list):
            return [plain(child) for child in node]
        return float(node) if isinstance(node, Float) else node

    if isinstance(printed.get("items"), list):
        del printed["items"]
    assert parse_objects(json.dumps(plain(printed)).encode(), PLACE) == [LiveObject(printed)]


# a stream


def test_a_stream_of_objects_is_read_one_after_the_other() -> None:
    output = f"{json.dumps(tree('a'), indent=1)}\n{json.dumps(tree('b'))}{json.dumps(tree('c'))}\n"
    assert addresses(parse_object_stream(output.encode())) == ["ConfigMap/t/a", "ConfigMap/t/b", "ConfigMap/t/c"]


def test_list_in_a_stream_is_flattened() -> None:
    output = json.dumps({"kind": "List", "items": [tree("a"), tree("b")]}) + json.dumps(tree("c"))
    assert len(parse_object_stream(output.encode())) == 3
    assert len(parse_object_stream(b'{"items": 5}{"items": null}[]5"x"')) == 2


@for_each(["", "\n", "{", '{"a"', "error", "[1]x", "\xff"])
def test_stream_is_parsed_up_to_the_first_error(rest: str) -> None:
    assert len(parse_object_stream(f"{json.dumps(tree())}\n{rest}".encode("latin-1"))) == 1
    assert parse_object_stream(b"") == []


# how it ended


@for_each(
    [
        ("exited", 0, True),
        ("exited", 1, False),
        ("timed-out", 0, False),
        ("too-large", 0, False),
        ("not-started", None, False),
    ]
)
def test_only_exit_code_0_is_success(ended: End, code: int | None, well: bool) -> None:
    assert succeeded(Outcome(ended, code)) is well
