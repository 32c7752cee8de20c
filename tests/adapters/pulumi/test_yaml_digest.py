"""Properties of the digest of YAML programs."""

import time

import pytest
import yaml

from sluiceway.adapters.pulumi.seal.yaml_digest import digest_yaml
from tests.strategies import for_all, for_each, random_generator

SCALARS = (1, "1", 1.5, "1.5", True, "true", None, "null", "", "a", "b", "a\nb", "a b", "./${a}", "${a}", "# c")


def tree(rng, depth=2):
    if depth == 0 or rng.random() < 0.3:
        return rng.choice(SCALARS)
    children = [tree(rng, depth - 1) for _ in range(rng.randrange(3))]
    return children if rng.random() < 0.5 else dict(zip(rng.sample("xyz", len(children)), children, strict=True))


def written(rng, value):
    layout = {
        "default_flow_style": rng.random() < 0.5,
        "sort_keys": rng.random() < 0.5,
        "indent": rng.choice([2, 4]),
    }
    text = yaml.safe_dump({"description": rng.random(), "variables": value}, width=rng.choice([8, 80]), **layout)
    return f"# {rng.random()}\n{text}".replace("\n", rng.choice(["\n", "\r\n"])).encode()


@for_all(random_generator, examples=200)
def test_yaml_digests_are_equal_only_for_equal_content(rng):
    first = tree(rng)
    second = first if rng.random() < 0.3 else tree(rng)
    say_the_same = yaml.safe_dump(first) == yaml.safe_dump(second)

    assert (digest_yaml(written(rng, first)) == digest_yaml(written(rng, second))) == say_the_same


@for_each(
    [
        ("a: 1", "a: '1'"),
        *((f"a: {typed}", f"a: '{typed}'") for typed in ("0x1F", "-.inf", "1e3", "2026-12-26T04:00:00Z", "~", "")),
        ("a: !!str 1", "a: !!int 1"),
        ("{a: 1, a: 2}", "{a: 2, a: 1}"),
        ("{type: a, Type: b}", "{Type: b, type: a}"),
        ("a: {description: b}", "a: {description: c}"),
        ("{description: &x b, a: *x}", "{description: &x c, a: *x}"),
        ("a: b\n---\nc", "a: b\n---\nd"),
        ("a: &x [*x, b]", "a: &x [*x, c]"),
        ("a: [", "a: [["),
        ("[" * 999 + "a" + "]" * 999, "[" * 999 + "b" + "]" * 999),
    ]
)
def test_digest_keeps_differences_that_a_parser_could_lose(first, second):
    assert digest_yaml(first.encode()) != digest_yaml(second.encode())


@pytest.mark.slow
def test_aliases_take_linear_time():
    levels = "".join(f"l{level + 1}: &l{level + 1} [*l{level}, *l{level}]\n" for level in range(80))
    bomb = f"l0: &l0 [a/b]\n{levels}"
    began = time.process_time()

    digest_yaml(bomb.encode())

    assert time.process_time() - began < 5
