"""An adapter's recording rules: what they make of what a tool printed, and what is said of wrong ones."""

import json
import re
from random import Random
from types import SimpleNamespace
from typing import Any

import pytest

from recorder.rules import loading
from recorder.rules.applying import apply_rules, read_streams
from recorder.rules.values import TakeValues, find_spans
from recorder.yaml_lines import ScenarioError
from sluiceway.adapters.recording import AnyOrder, Fixed, Numbered, RecordingRules
from sluiceway.recordings import Invocation, RecordedCommand
from sluiceway.recordings.format import as_bytes

STAND_INS = (Numbered("id", r"id=(\w+)"), Fixed("took", r"\b\d+ms"), Numbered("pid", r'"pid":(\d+)', "{n}"))


def command(line: str, stdout: str = "", stderr: str = "", **env: str) -> RecordedCommand:
    return RecordedCommand(Invocation(tuple(line.split()), "<root>", env), 0, as_bytes(stdout), as_bytes(stderr))


def applied(*commands: RecordedCommand, **declared: Any) -> list[RecordedCommand]:
    rules = RecordingRules(stand_ins=STAND_INS, constants=["limit 5ms"], **declared)
    values = TakeValues(rules, [text for each in commands for text in read_streams(each).values()], "tenant: stated1")
    return apply_rules(rules, values, [commands])[0]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("id=b id=a id=b", "id=<id-1> id=<id-2> id=<id-1>"),
        ("1ms 1ms 2ms, limit 5ms", "<took> <took> <took>, limit 5ms"),
        ('{"pid":7,"count":7}', '{"pid":1,"count":7}'),
        ("job-abc123 \\nabc123 \x1b[1mabc123 id=abc123", "job-<id-1> \\n<id-1> \x1b[1m<id-1> id=<id-1>"),
        ("id=abc123 abc1234 0abc123", "id=<id-1> abc1234 0abc123"),
        ("id=stated1", "id=stated1"),
        ("id=3ms", "id=<id-1>"),
        ("\udcff id=a\r\n\n", "\udcff id=<id-1>\r\n\n"),
    ],
)
def test_stand_ins(text: str, expected: str) -> None:
    assert applied(command("up", text)) == [command("up", expected)]


@pytest.mark.parametrize(
    ("order", "text", "expected"),
    [
        ([AnyOrder()], "b\n\na", "\na\nb"),
        ([AnyOrder()], "b\rx\u2028y\r\na\r\n", "a\r\nb\rx\u2028y\r\n"),
        ([AnyOrder()], "1ms id=a z\n2ms id=b y\n", "<took> id=<id-1> y\n<took> id=<id-2> z\n"),
        ([AnyOrder(lines="!")], "z\nd!\nc!\nthen\nb!\na!\n0\n", "z\nc!\nd!\nthen\na!\nb!\n0\n"),
        ([AnyOrder(lines="^x"), AnyOrder(lines="^a")], "x2\nx1\na2\na1\n", "x1\nx2\na1\na2\n"),
        ([AnyOrder(group=r"^\w+")], "b start\na start\nb end\na end\n", "a start\na end\nb start\nb end\n"),
        ([AnyOrder(lines=r"^W.*\n(?: .*\n)*")], "W2\n z\n y\nW1\n x\nEnd", "W1\n x\nW2\n z\n y\nEnd"),
        ([AnyOrder(lines=r"^W.*(?:\n .*)*\n*")], "W2\n z\n\nW3\n\nW1\nEnd", "W1\n\nW2\n z\n\nW3\nEnd"),
        ([AnyOrder()], "b\r\na", "a\r\nb"),
        ([AnyOrder(items='"a"')], '{"z": [2, 1], "a": [\n 2.0,\n "],"\n]}', '{"z": [2, 1], "a": [\n "],",\n 2.0\n]}'),
        ([AnyOrder(items=r"\A")], '{"b": [2, 1], "a": {}}', '{"a": {}, "b": [2, 1]}'),
        ([AnyOrder(items=r"\["), AnyOrder()], "[b, a] [] [2,3]\n[4,1]\n[3,2", "[1,4]\n[3,2\n[b, a] [] [2,3]"),
    ],
)
def test_order(order: list[AnyOrder], text: str, expected: str) -> None:
    assert applied(command("up", text, text), order=order) == [command("up", expected, expected)]


def test_a_value_leaves_the_end_of_its_line() -> None:
    assert list(find_spans("at (.*)", "at noon\r\n")) == [(3, 7)]


def test_only_the_command_and_the_stream_that_are_named_are_sorted() -> None:
    up, show = (command(line, "b\na\n", "b\na\n") for line in ("up", "show"))
    assert applied(up, show, order=[AnyOrder(command="up", stream="stderr")]) == [
        command("up", "b\na\n", "a\nb\n"),
        show,
    ]


def test_a_command_has_stand_ins_only_for_what_it_took_from_an_output() -> None:
    assert applied(command("plan 42", "id=42 9ms"), command("up --plan=42 --wait=9ms id=own", PLAN="42")) == [
        command("plan 42", "id=<id-1> <took>"),
        command("up --plan=<id-1> --wait=9ms id=own", PLAN="<id-1>"),
    ]


def test_equal_commands_keep_their_order() -> None:
    first, other, second = command("get b", "waiting"), command("get a"), command("get b", "done")
    assert applied(first, other, second, unordered_commands=["get"]) == [other, first, second]


def a_take(shape: Random, chance: Random) -> list[RecordedCommand]:
    """Return a take of resources that differ only by id, by their parent, and by what a later command says."""
    ids = [f"{chance.getrandbits(48):012x}" for _ in range(9)]
    made = [f"made id={each} in {chance.randrange(2)}ms\n" for each in ids]
    links = [f"{ids[n]} in {shape.choice(ids[:n])}\n" for n in range(1, len(ids)) if shape.randrange(4)]
    shown = [command(f"show {each}", shape.choice(["well", "well", "ill"])) for each in ids]
    for each in (made, links, shown):
        chance.shuffle(each)
    return [command("up", "".join(made), "".join(links)), *shown]


@pytest.mark.slow
def test_takes_that_differ_by_chance_alone_become_the_same() -> None:
    for shape in range(40):
        takes = (a_take(Random(shape), Random(chance)) for chance in range(4))  # noqa: S311 # seeded
        first, *others = (applied(*take, order=[AnyOrder()], unordered_commands=["show"]) for take in takes)
        assert others == [first] * 3, shape


def test_json_items_in_chance_order_become_the_same() -> None:
    def written(chance: Random) -> str:
        ids = [f"id={chance.getrandbits(48):012x}" for _ in range(6)]
        pairs = [[("is", each), ("needs", chance.sample(ids[:n], n)), ("s", '\\",:]')] for n, each in enumerate(ids)]
        items = [dict(chance.sample(each, 3)) for each in chance.sample(pairs, 6)]
        text = json.dumps({"all": chance.sample(ids, 6), "items": items}, indent=1)
        return applied(command("up", text), order=[AnyOrder(items=r"[\[{]")])[0].stdout.decode()

    (text,) = {written(Random(seed)) for seed in range(20)}  # noqa: S311 # seeded
    assert sorted(len(each["needs"]) for each in json.loads(text)["items"]) == list(range(6))


@pytest.mark.parametrize(
    ("declared", "said"),
    [
        (
            {"stand_ins": [Fixed("time", "(")]},
            "the pattern of the stand-in time is not a regular expression: missing )",
        ),
        ({"stand_ins": [Fixed("time", r"\d*")]}, "the stand-in time has a pattern that matches the empty text"),
        ({"stand_ins": [Fixed("tmp", "a")]}, "the stand-in tmp needs another name"),
        ({"stand_ins": [Numbered("id", "a", "{m}")]}, "the stand-in id needs {n} in its text"),
        ({"stand_ins": {"id": "a"}}, "stand_ins must be a list of Numbered or Fixed"),
        ({"constants": "built"}, "constants must be a list of str"),
        ({"order": [AnyOrder(group="[")]}, "order[0].group is not a regular expression"),
        ({"order": [AnyOrder(items="a", lines="b")]}, "an AnyOrder sorts either lines or items"),
        ({"stand_ins": [Numbered("id", "a", "{n.x}")]}, "the stand-in id needs {n} in its text"),
        ({"program": "bin/mint"}, "program must be a name on PATH"),
        ({"environment": ["A=1"]}, "environment must be a dict"),
        ({"state_files": ["**.state"]}, "in state_files, ** must stand alone"),
        ({"state_files": ["../state"]}, "state_files must be globs inside the repo"),
    ],
)
def test_a_mistake_is_named(declared: dict[str, Any], said: str, monkeypatch: pytest.MonkeyPatch) -> None:
    adapter = SimpleNamespace(recording_rules=lambda: RecordingRules(**declared))
    monkeypatch.setattr(loading, "find_adapter", lambda _tool: adapter)
    with pytest.raises(ScenarioError, match=re.escape(f"recording_rules() of mint: {said}")):
        loading.load_rules("mint")
