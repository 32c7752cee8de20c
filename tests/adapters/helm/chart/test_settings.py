"""The keys of ``set`` that a Helm stack accepts."""

from pathlib import Path

import pytest

from sluiceway.adapters.helm.chart.settings import build_tree, check_settings, parse_key
from sluiceway.model.paths import write_path
from sluiceway.model.settings import Setting
from sluiceway.model.stacks import Stack


@pytest.mark.parametrize("path", [("a",), ("a", "b"), ("a-b", "c.d", "e"), ("a", 'b"c'), ("0",), ("a", "", "[x]")])
def test_a_path_is_read_as_rows_write_it(path: tuple[str, ...]) -> None:
    assert parse_key(write_path(path)) == path


def test_keys_share_their_parents() -> None:
    assert build_tree({"my-chart.a": 1, '["my-chart"].b': [2]}) == {"my-chart": {"a": 1, "b": [2]}}


@pytest.mark.parametrize(
    ("keys", "problem"),
    [
        *(([key], "expected a path") for key in ("", ".a", "a.", "a..b", "a b", r"a\.b", "a=b", 'a["b"]c', 'a["b')),
        *(([key], "leads through a list") for key in ("other[0]", "other[web].image", "other.0.name")),
        (["env.name"], "leads through the list `env`"),
        (["image.args.first"], "leads through the list `image.args`"),
        (["a.b", 'a["b"]'], "is the same path as `a.b`"),
        (["a", "a.b.c"], "is a part of `a`"),
        (["env", "image.args", "ports.http", "new.key"], None),
    ],
)
def test_keys_with_a_problem_are_reported(tmp_path: Path, keys: list[str], problem: str | None) -> None:
    (tmp_path / "values.yaml").write_text("env: []\nports: [80]\n")
    (tmp_path / "own.yaml").write_text("image: {args: [a]}\nports: {}\n")
    options = {"chart": "./", "valuesFiles": ["own.yaml", "missing.yaml"]}
    stack = Stack(".", ".", "helm", options, settings=tuple(Setting(key, 1) for key in keys))

    problems = [(reported.key, reported.problem[: len(problem or "")]) for reported in check_settings(stack, tmp_path)]
    assert problems == ([(keys[-1], problem)] if problem else [])
