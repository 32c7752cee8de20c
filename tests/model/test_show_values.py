from typing import Any

from sluiceway.model.changes import ShownValue
from sluiceway.model.show_values import ShowValues, format_scalar, shorten, to_shown_value
from sluiceway.model.trees import MISSING, Float
from tests.strategies import any_text, for_all, for_each


@for_each(
    [
        ("spec.replicas", "spec.replicas", True),
        ("spec.replicas", "spec.replicasX", False),
        ("spec.replicas", "xspec.replicas", False),
        ("spec.replicas", "specXreplicas", False),
        ("spec.*", "spec.replicas", True),
        ("spec.*", "spec.template.spec", False),
        ("spec.*", "spec.ports[0]", False),
        ("spec.r*s", "spec.replicas", True),
        ("spec.containers[*].image", "spec.containers[12].image", True),
        ("spec.containers[*].image", "spec.containers[0][1].image", False),
        ("spec.containers[0].image", "spec.containers[1].image", False),
        ('data["*"]', 'data["a-b"]', True),
        ('data["*"]', 'data["a.b"]', False),
        ('data["a.b"]', 'data["a.b"]', True),
        ("a.b+", "a.bb", False),
        ("a.(b|c)", "a.b", False),
        ("a.b*", "a.b\nc", True),
        ("", "a", False),
        ("data.log-level", 'data["log-level"]', True),
        ('data["level"]', "data.level", True),
        ("data.*", 'data["a-b"]', False),
        ("containers[].image", "spec.template.spec.containers[web].image", True),
        ("volumes[0].name", "spec.jobTemplate.spec.template.spec.volumes[0].name", True),
        ("spec.template..image", "spec.template.spec.containers[0].image", True),
        ("spec..*", "spec.a.b", False),
        ("*[0].image", "spec.template.spec.containers[0].image", False),
        ("a[0]*", "a[0]", True),
    ]
)
def test_star_matches_within_one_step(glob: str, path: str, shown: bool) -> None:
    assert ShowValues([glob])(path) is shown


def test_one_glob_of_several_is_enough_and_none_shows_nothing() -> None:
    assert ShowValues(["a", "b"])("b")
    assert not ShowValues()("a")


@for_each(
    [
        ("text", "text"),
        ("", ""),
        ("é😀", "é😀"),
        (5, "5"),
        (0, "0"),
        (True, "true"),
        (False, "false"),
        (Float("1.5"), "1.5"),
        (None, None),
        ({}, None),
        ([], None),
        ({"a": 1}, None),
        ([1], None),
        ("two\nlines", None),
        ("two\rlines", None),
        ("two\u2028lines", None),
        ("two\x85lines", None),
        ("\x1b[31m", None),
        ("a\u202eb", None),
        (MISSING, None),
    ]
)
def test_only_one_line_strings_numbers_and_booleans_are_shown(value: Any, shown: str | None) -> None:
    assert format_scalar(value) == shown


@for_each(
    [
        ("a", "b", ShownValue("p", "a", "b")),
        (1, True, ShownValue("p", "1", "true")),
        (MISSING, "b", ShownValue("p", None, "b")),
        ("a", MISSING, ShownValue("p", "a", None)),
        ("", MISSING, ShownValue("p", "", None)),
        ("a", {"b": 1}, None),
        ([1], "a", None),
        ("a", None, None),
        (None, "a", None),
        ("a", "b\nc", None),
        (MISSING, {}, None),
        (MISSING, MISSING, None),
    ]
)
def test_both_sides_are_shown_or_none(before: Any, after: Any, value: ShownValue | None) -> None:
    assert to_shown_value("p", before, after) == value


def test_a_long_text_is_cut_in_the_middle_counted_in_code_points() -> None:
    assert shorten("x" * 40) == "x" * 40
    assert shorten("a" * 19 + "😀" * 2 + "b" * 20) == "a" * 19 + "…" + "b" * 20
    assert shorten("😀" * 41) == "😀" * 19 + "…" + "😀" * 20
    assert format_scalar(10**50) == "1" + "0" * 18 + "…" + "0" * 20


@for_all(any_text(80))
def test_shown_value_has_at_most_forty_code_points(text: str) -> None:
    assert len(shorten(text)) <= 40
    assert (shorten(text) == text) is (len(text) <= 40)
