import json
import time
from itertools import pairwise
from random import Random
from typing import Any

import pytest

from sluiceway.config import document
from sluiceway.config.document import (
    MAX_DEPTH,
    MAX_PRINTED_LENGTH,
    Finding,
    Position,
    find_node,
    find_position,
    parse,
    parse_scalar,
    printable,
    to_problems,
)
from sluiceway.model.stacks import Problem
from tests.strategies import for_all, for_each


def data(text: str) -> Any:
    node, findings = parse(text)
    assert node is not None
    assert findings == []
    return node.data


def problem_lines(text: str) -> list[str]:
    return [f"{finding.position.line}:{finding.position.column} {finding.problem}" for finding in parse(text)[1]]


@for_each(
    [
        ("2026-11-30", "2026-11-30"),
        ("2026-11-30T12:30:56Z", "2026-11-30T12:30:56Z"),
        ("12:30:45", "12:30:45"),
        ("no", "no"),
        ("on", "on"),
        ("Y", "Y"),
        ("1_000", "1_000"),
        ("=", "="),
        ("v1.30", "v1.30"),
        ("1.30.0", "1.30.0"),
        ("tRUE", "tRUE"),
        ("true", True),
        ("False", False),
        ("~", None),
        ("null", None),
        ("10", 10),
        ("010", 10),
        ("-5", -5),
        ("+5", 5),
        ("0x1F", 31),
        ("0o17", 15),
        ("0b1", "0b1"),
        ("1e3", 1000.0),
        (".5", 0.5),
        ("-.inf", float("-inf")),
        ("'10'", "10"),
        ('"true"', "true"),
        ("''", ""),
        ("|\n  a\n  b", "a\nb\n"),
    ]
)
def test_scalars_follow_yaml_1_2(written: str, value: object) -> None:
    parsed = data(f"key: {written}\n")["key"]
    assert parsed == value
    assert type(parsed) is type(value)


def test_very_long_integer_becomes_a_float() -> None:
    assert parse_scalar("9" * 5000) == float("inf")
    assert parse_scalar("0x" + "f" * 5000) == float("inf")


def test_lists_and_mappings_nest() -> None:
    text = "a:\n  - b: [1, {c: d}]\n    e:\n  - []\nf: {}\n"
    assert data(text) == {"a": [{"b": [1, {"c": "d"}], "e": None}, []], "f": {}}


def test_keys_are_always_strings() -> None:
    assert data("1: a\ntrue: b\n~: c\n'': d\n") == {"1": "a", "true": "b", "~": "c", "": "d"}


def test_every_key_and_item_has_its_position() -> None:
    node, _ = parse("# comment\na:\n  - x\n  -\n    b: 1\n    c: {d: 2}\n")
    assert node is not None
    assert find_position(node, ()) == Position(2, 1)
    assert find_position(node, ("a",)) == Position(2, 1)
    assert find_position(node, ("a", 0)) == Position(3, 5)
    assert find_position(node, ("a", 1, "b")) == Position(5, 5)
    assert find_position(node, ("a", 1, "c", "d")) == Position(6, 9)


def test_missing_key_has_the_position_of_its_parent() -> None:
    node, _ = parse("a:\n  - b: 1\n")
    assert node is not None
    assert find_position(node, ("a", 0, "missing", "deeper")) == find_position(node, ("a", 0))
    assert find_node(node, ("a", 0, "missing", "deeper")) is None


def test_anchors_and_aliases() -> None:
    assert data("a: &x {b: 1}\nc: *x\nd: [*x]\n") == {"a": {"b": 1}, "c": {"b": 1}, "d": [{"b": 1}]}


def test_redefined_anchor_uses_the_latest_value() -> None:
    assert data("[&x 1, *x, &x 2, *x]") == [1, 1, 2, 2]


def test_merge_adds_only_missing_keys() -> None:
    text = "- &a {x: 1, y: 1}\n- &b {y: 2, z: 2}\n- {<<: *a, y: 3}\n- {<<: [*a, *b], w: 0}\n"
    assert data(text)[2:] == [{"x": 1, "y": 3}, {"x": 1, "y": 1, "z": 2, "w": 0}]


def test_merged_key_keeps_its_original_position() -> None:
    node, _ = parse("- &a\n  x: 1\n- <<: *a\n")
    assert node is not None
    assert find_position(node, (1, "x")) == Position(2, 3)


def test_a_quoted_merge_key_is_a_key() -> None:
    assert data("'<<': 1") == {"<<": 1}


@pytest.mark.parametrize("value", ["1", "[a]", "[{}, 1]"])
def test_only_mappings_merge(value: str) -> None:
    assert problem_lines(f"a: 1\n<<: {value}\n") == ["2:1 expected a mapping, or a list of mappings, to merge"]


def test_duplicate_key_is_reported_and_the_first_wins() -> None:
    node, findings = parse("a: 1\nb: 2\na: 3\n")
    assert node is not None
    assert node.data == {"a": 1, "b": 2}
    assert [(finding.position, finding.path, finding.problem) for finding in findings] == [
        (Position(3, 1), ("a",), "appears twice, first on line 1: keep one")
    ]


@for_each(["", "# only a comment\n", "---\n", "---\n# nothing\n...\n", "~", "\n\n"])
def test_an_empty_file(text: str) -> None:
    assert problem_lines(text) == ["1:1 is empty: write at least `stacks: []`, or remove the file"]


@pytest.mark.parametrize("text", ["a: 1\n---\nb: 1\n", "a: 1\n---\n"])
def test_a_second_document(text: str) -> None:
    assert problem_lines(text) == ["2:1 contains a second YAML document: keep only one"]


@pytest.mark.parametrize("text", ["---\na: 1\n", "a: 1\n...\n", "%YAML 1.2\n---\na: 1\n"])
def test_document_markers_are_optional(text: str) -> None:
    assert data(text) == {"a": 1}


@for_each(["!!str", "!", "!x", "!!python/object/apply:os.system", "!!binary"])
def test_tags_are_rejected(tag: str) -> None:
    (problem,) = problem_lines(f"a: 1\nb: {tag} x\n")
    assert problem.startswith("2:4 has the tag `")
    assert problem.endswith("`, but tags are not supported: remove it")


@pytest.mark.parametrize("key", ["? [a]\n", "? {a: b}\n"])
def test_key_must_be_a_scalar(key: str) -> None:
    assert problem_lines(f"a: 1\n{key}: b\n") == ["2:3 has a key that is a list or a mapping, expected text"]


COLON = "is not YAML: a `: ` where no key is allowed: check the indentation, and quote text that contains `: `"
START = "is not YAML: a tab, `@`, `%` or backquote can't start a value: indent with spaces, and put such text in quotes"


@for_each(
    [
        ("a: b: c", f"1:5 {COLON}"),
        ("a:\n\t- b", f"2:1 {START}"),
        ("a: @b", f"1:4 {START}"),
        ("a: 'b", "1:4 is not YAML: a quote that is never closed: close it"),
        ("a:\n  - b\n  c: d\n", "3:3 is not YAML: a line among list items that doesn't start with `- `"),
        ("a: 'b' c\n", "1:8 is not YAML: a line that belongs to no key: check the indentation and the quotes"),
        ("a: 1\nb\n", "2:1 is not YAML: a key without a `:`, or a line of text that is not indented enough"),
        ("a: [1", "1:4 is not YAML: a `[` without its `]`, or a missing comma"),
        ("a: {b: 1\nc: 2\n", "1:4 is not YAML: a `{` without its `}`, or a missing comma"),
        ("a: *b", "1:4 the alias `*b` has no anchor above it: write the value out"),
        ("a: &b [*b]", "1:8 the alias `*b` is inside its own anchor: write the value out"),
    ]
)
def test_invalid_yaml(text: str, expected: str) -> None:
    node, _ = parse(text)
    assert node is None
    assert problem_lines(text) == [expected]


@for_each(
    [
        ("stacks:\n  - path:\xa0a\n    tool: b\n", "2:10", "a no-break space"),
        ("stacks:\n\xa0\xa0- path: a\n    tool: b\n", "2:1", "a no-break space"),
        ("stacks:\n- path: a\n\xa0\xa0tool: b\n", "3:1", "a no-break space"),
        ("stacks:\n-\xa0path: a\n  tool: b\n", "2:2", "a no-break space"),
        ("stacks:\xa0\n  - path: a\n", "1:8", "a no-break space"),
        ("```yaml\nstacks: []\n```\n", "1:1", "a Markdown fence"),
        ("# c\nOur stacks\n\nstacks: []\n", "2:1", "a title"),
    ]
)
def test_pasted_characters_are_reported_at_their_position(text: str, place: str, cause: str) -> None:
    (problem,) = problem_lines(text)
    assert problem.startswith(f"{place} is not YAML: {cause}")


def test_nesting_has_a_limit() -> None:
    assert data("[" * MAX_DEPTH + "]" * MAX_DEPTH)
    assert problem_lines("- " * (MAX_DEPTH + 1) + "a") == [
        f"1:{2 * MAX_DEPTH + 1} is nested more than {MAX_DEPTH} levels deep: reduce the nesting"
    ]


@for_each(["[", "[\n", "- ", "{a: ", "? "])
def test_endless_nesting_is_refused(opening: str) -> None:
    (problem,) = problem_lines(opening * 100_000)
    assert "nested" in problem


@pytest.mark.parametrize("most", [2000, pytest.param(document.MAX_NODES, marks=pytest.mark.slow)])
def test_alias_bomb_is_refused_fast(most: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(document, "MAX_NODES", most)
    levels = "".join(f"{at}: &{at} [{', '.join([f'*{before}'] * 10)}]\n" for before, at in pairwise("abcdefghi"))
    keys = ", ".join(f"k{at}: 1" for at in range(1000))
    begun = time.process_time()
    for bomb in (
        f"a: &a [x, x, x, x, x, x, x, x, x, x]\n{levels}",
        f"- &a {{{keys}}}\n- {{<<: [{'*a, ' * (most // 2)}]}}\n",
        "- &a [x]\n" + "- *a\n" * most,
    ):
        (problem,) = problem_lines(bomb)
        assert f"has more than {most:,} values when its aliases are expanded: use fewer" in problem
    assert time.process_time() - begun < 5


def any_tree(rng: Random, depth: int = 3) -> Any:
    def text(letters: str) -> str:
        return "".join(rng.choices(letters, k=rng.randrange(6)))

    form, size = rng.randrange(3) if depth else 0, range(rng.randrange(4))
    if form == 1:
        return [any_tree(rng, depth - 1) for _ in size]
    if form == 2:
        return {text("abc: #\n"): any_tree(rng, depth - 1) for _ in size}
    return rng.choice([None, True, False, rng.randint(-(10**15), 10**15), text("ab: -#'\"\\\n\té~!&*[]{}?,|>%@`")])


@for_all(any_tree, examples=100)
def test_json_round_trips(value: Any) -> None:
    tree = {"a": value}
    assert data(json.dumps(tree)) == tree
    assert data(json.dumps(tree, ensure_ascii=False, indent=1)) == tree


def test_problems_are_sorted_by_position() -> None:
    findings = [
        Finding(Position(2, 9), ("b",), "second of its line"),
        Finding(Position(10, 1), ("c",), "last"),
        Finding(Position(2, 1), ("a", 0, "x"), "first"),
    ]
    assert to_problems(findings, "sluiceway.yml") == (
        Problem("sluiceway.yml", 2, "a[0].x", "first"),
        Problem("sluiceway.yml", 2, "b", "second of its line"),
        Problem("sluiceway.yml", 10, "c", "last"),
    )


def test_problem_in_another_file_is_sorted_by_its_key() -> None:
    findings = [
        Finding(Position(9, 1), ("b",), "later"),
        Finding(Position(3, 1), ("a",), "earlier", "web/x.yaml", 77),
    ]
    assert [(problem.file, problem.line) for problem in to_problems(findings, "sluiceway.yaml")] == [
        ("web/x.yaml", 77),
        ("sluiceway.yaml", 9),
    ]


def test_printable_escapes_and_shortens() -> None:
    assert printable("é a\nb\x1b[0m\u2028") == "é a\\nb\\x1b[0m\\u2028"
    assert printable("x" * 300) == "x" * (MAX_PRINTED_LENGTH - 1) + "…"
