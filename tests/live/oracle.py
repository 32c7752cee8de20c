"""Plays stories of ``benchmarks/oracle`` in a test. ``python -m benchmarks.oracle TOOL --seeds N`` plays one again."""

from collections.abc import Iterable
from pathlib import Path

from benchmarks.oracle.product import Product
from benchmarks.oracle.results import StoryResult
from benchmarks.oracle.story import play
from benchmarks.oracle.toolboxes import STACK_CLASSES, open_toolbox
from tests.live.repo import ROOT


def play_stories(
    tool: str, seeds: Iterable[int], directory: Path, product_class: type[Product] = Product
) -> dict[int, StoryResult]:
    with product_class(ROOT) as product, open_toolbox(tool, directory, product) as toolbox:
        return {seed: play(toolbox, STACK_CLASSES[tool], seed, directory / f"story-{seed}") for seed in seeds}


def check_stories(tool: str, outcomes: dict[int, str], directory: Path) -> None:
    """Check that the story of each seed has no violation, and that its stacks end as ``outcomes`` says."""
    stories = play_stories(tool, outcomes, directory)

    assert [story.describe() for story in stories.values() if not story.is_sound] == []
    assert {seed: " ".join(stack.outcome for stack in story.stacks) for seed, story in stories.items()} == outcomes
