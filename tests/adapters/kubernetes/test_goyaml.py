import resource
import time
from typing import Any

import pytest

from sluiceway.adapters.kubernetes.goyaml import DEPTH_LIMIT, RepeatedKey, UnreadableYAML, load
from sluiceway.model.trees import Float, is_same_tree
from tests.adapters.kubectl.strategies import dump, trees
from tests.adapters.kubernetes.random_trees import seeded_random
from tests.adapters.kubernetes.yaml_cases import CASES
from tests.strategies import for_all

CANARY = "c4n4ry-v4lue"
SECONDS = 3
"""A CPU time that these inputs reach only if loading takes more than linear time."""


def refusal(text: str, **options: Any) -> UnreadableYAML:
    with pytest.raises(UnreadableYAML) as caught:
        load(text, **options)
    return caught.value


def read(written: str) -> Any:
    try:
        (item,) = load(written, single_document=True)
    except UnreadableYAML:
        return UnreadableYAML
    return item


def test_values_match_kubectl() -> None:
    expected = {**CASES["values"], **CASES["past_int64"]}
    loaded = {written: read(f"- value: {written}\n") for written in expected}
    assert [written for written, value in expected.items() if not is_same_tree(loaded[written], {"value": value})] == []


def test_keys_match_kubectl() -> None:
    loaded = {written: read(f"- {written} : x\n") for written in CASES["keys"]}
    assert loaded == {written: {key: "x"} for written, key in CASES["keys"].items()}


def test_invalid_and_ambiguous_values_are_refused() -> None:
    refused = [*CASES["refused"], *CASES["ambiguous_keys"], *CASES["refused_here"]]
    assert [written for written in refused if read(f"- value: {written}\n") is not UnreadableYAML] == []


def test_values_that_only_kubectl_refuses_still_load() -> None:
    loaded = {text: load(f"value: {text}\n")["value"] for text in CASES["refused_by_kubectl"]}
    assert loaded == CASES["refused_by_kubectl"]


def test_an_empty_document_is_none() -> None:
    assert [text for text in CASES["empty"] if load(text) is not None] == []


def test_byte_order_marks_line_ends_and_document_marks_do_not_matter() -> None:
    assert [text for text in CASES["same_document"] if load(text, single_document=True) != {"a": 1, "b": 2}] == []


def test_only_the_first_document_is_read() -> None:
    assert load("a: 1\n---\nb: 2\n") == {"a": 1}
    assert load("a: 1\n...\nb: 2\n") == {"a": 1}


def test_single_document_refuses_a_second_document() -> None:
    for text in CASES["two_documents"]:
        assert refusal(text, single_document=True).expected == "nothing after the end of the document", text


def test_a_refusal_names_the_line_and_never_the_text() -> None:
    error = refusal(f"a: 1\nb: 2\nc: [{CANARY}\n")
    assert error.line == 4
    for text in (
        f"k: {CANARY}\n{CANARY}",
        f"k: !!int {CANARY}",
        f"k: *{CANARY}",
        f"{{? [{CANARY}] : x}}",
        f"@{CANARY}",
    ):
        error = refusal(text)
        assert CANARY not in f"{error!r} {error} {error.expected}"
        assert error.__cause__ is None
        assert error.__context__ is None or error.__suppress_context__


def test_refusal_has_the_expected_line() -> None:
    assert {text: refusal(text).line for text in CASES["refused_at_line"]} == CASES["refused_at_line"]


# Repeated keys


def repeated_in(text: str) -> list[RepeatedKey]:
    repeated: list[RepeatedKey] = []
    load(text, repeated=repeated)
    return repeated


def test_repeated_key_is_recorded_and_last_value_wins() -> None:
    text = "a: 1\nb:\n  c: 1\n  d: 2\n  c: 3\na: 4\n"
    assert load(text) == {"a": 4, "b": {"c": 3, "d": 2}}
    assert repeated_in(text) == [RepeatedKey(5, "c"), RepeatedKey(6, "a")]


def test_key_that_appears_three_times_is_recorded_twice() -> None:
    assert repeated_in("a: 1\na: 2\na: 3\n") == [RepeatedKey(2, "a"), RepeatedKey(3, "a")]


def test_repetition_is_per_map_and_ignores_spelling() -> None:
    assert repeated_in("- a: 1\n- a: 2\n") == []
    assert repeated_in("y: 1\non: 2\n") == [RepeatedKey(2, "true")]


def test_overriding_a_merged_key_is_not_a_repetition() -> None:
    assert repeated_in("x: &x {a: 1}\nb:\n  <<: *x\n  a: 2\n") == []


def test_merge_that_overrides_a_key_is_recorded() -> None:
    assert repeated_in("x: &x {a: 1}\nb:\n  a: 2\n  <<: *x\n") == [RepeatedKey(4, "a")]


def test_key_repeated_after_a_merge_is_recorded_once() -> None:
    assert repeated_in("x: &x {a: 1}\nb:\n  <<: *x\n  a: 2\n  a: 3\n") == [RepeatedKey(5, "a")]


# Limits


@pytest.mark.slow
@pytest.mark.parametrize("depth", [DEPTH_LIMIT + 1, 900, pytest.param(100_000, marks=pytest.mark.slow)])
def test_nesting_is_bounded(depth: int) -> None:
    assert load("[" * DEPTH_LIMIT + "]" * DEPTH_LIMIT)
    for start, end in (("[", "]"), ("{a: ", "}"), ("- ", "")):
        refusal(start * depth + "x" + end * depth)


def bomb(levels: int) -> str:
    lines = ["a0: &a0 [x, x, x, x, x, x, x, x, x]"]
    lines += [f"a{n}: &a{n} [{', '.join([f'*a{n - 1}'] * 9)}]" for n in range(1, levels)]
    return "\n".join(lines) + "\n"


@pytest.mark.parametrize("levels", [4, 9, 200])
def test_an_alias_bomb_is_refused_fast_and_in_little_memory(levels: int) -> None:
    before, start = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss, time.process_time()
    assert "aliases" in refusal(bomb(levels)).expected
    assert time.process_time() - start < 1
    assert resource.getrusage(resource.RUSAGE_SELF).ru_maxrss - before < 50 * 1024


def test_a_bomb_of_merges_is_refused() -> None:
    lines = ["m0: &m0 {a: 1, b: 2}"]
    lines += [f"m{n}: &m{n}\n  <<: [{', '.join([f'*m{n - 1}'] * 9)}]" for n in range(1, 9)]
    assert "aliases" in refusal("\n".join(lines)).expected


def test_many_aliases_that_multiply_nothing_are_read() -> None:
    common = "- &labels {app: web, tier: front}\n" + "- *labels\n" * 1000
    assert load(common) == [{"app": "web", "tier": "front"}] * 1001


def test_alias_uses_the_latest_definition_of_its_anchor() -> None:
    assert load("- &a 1\n- *a\n- &a {b: 2}\n- *a\n") == [1, 1, {"b": 2}, {"b": 2}]


# YAML that kubectl printed


def test_anchors_aliases_and_tags_are_refused_from_a_cluster() -> None:
    for text in CASES["anchors_and_tags"]:
        assert refusal(text, refuse_tags=True).expected in {"no anchor", "no tag"}, text


def test_what_looks_like_an_anchor_an_alias_or_a_tag_is_read() -> None:
    for text in CASES["like_anchors_and_tags"]:
        assert is_same_tree(load(text, refuse_tags=True), load(text)), text


def test_floats_and_dates_do_not_become_native_python_types() -> None:
    tree = load("a: 2020-01-01\nb: 1.5\nc: 2001-12-14t21:59:43Z\n")
    assert [type(value) for value in tree.values()] == [str, Float, str]


@for_all(trees)
def test_kubectl_output_round_trips(tree: Any) -> None:
    assert is_same_tree(load(dump(tree), refuse_tags=True, single_document=True), tree)


def test_any_text_is_read_or_refused_at_one_of_its_lines() -> None:
    rng = seeded_random(1)
    for _ in range(300):
        text, line = "".join(rng.choices("ab: -[]{}#&*!|>'\"%@`,?\n\t~1.0_", k=rng.randrange(40))), 1
        try:
            load(text)
        except UnreadableYAML as error:
            line = error.line
        assert 1 <= line <= text.count("\n") + 2, text


@pytest.mark.parametrize("times", [20, pytest.param(20_000, marks=pytest.mark.slow)])
def test_many_repeated_keys_take_linear_time(times: int) -> None:
    text = "".join(f"a: {number}\n" for number in range(times))
    started = time.process_time()
    repeated = repeated_in(text)
    assert time.process_time() - started < SECONDS
    assert len(repeated) == times - 1
    with pytest.raises(UnreadableYAML, match="line 2: expected no two keys that become the same string"):
        load(f"1: a\n'1': b\n{text}")


@pytest.mark.parametrize("keys", ["<<: a\n<<: b\n", "b: 1\n<<: a\n<<: b\nb: 2\n"])
def test_merge_key_is_an_ordinary_key_in_kubectl_output(keys: str) -> None:
    repeated: list[RepeatedKey] = []
    assert load(keys, refuse_tags=True, repeated=repeated)["<<"] == "b"
    assert "<<" in {entry.key for entry in repeated}
