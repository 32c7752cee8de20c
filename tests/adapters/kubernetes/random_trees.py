"""Seeded random trees: many times cheaper than a recursive strategy of hypothesis."""

from collections.abc import Callable, Sequence
from random import Random
from typing import Any

import pytest

seeds = pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, 10))])
"""One seed for every run, and more for the long one."""


def seeded_random(seed: int) -> Random:
    return Random(seed)  # noqa: S311 - no secret


def tree(rng: Random, leaf: Callable[[], Any], keys: Sequence[str], depth: int = 3) -> Any:
    """Return a leaf, a list, a map, or a list of items with names."""
    shape = rng.randrange(4) if depth else 0
    if shape == 0:
        return leaf()
    below = [tree(rng, leaf, keys, depth - 1) for _ in range(rng.randrange(4))]
    if shape == 1:
        return below
    if shape == 2:
        return {rng.choice(keys): node for node in below}
    return [{"name": rng.choice("abc"), keys[0]: node} for node in below]
