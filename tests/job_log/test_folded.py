"""Secrets with spaces in the lines of a diff, which YAML folds."""

import random
import string

import pytest
import yaml

from sluiceway.job_log.masking import Masker
from tests.strategies import for_each


def make_masker(*values: str) -> Masker:
    masker = Masker()
    masker.add(values)
    return masker


@pytest.mark.slow
def test_no_word_of_a_folded_secret_is_shown() -> None:
    generator = random.Random(0)  # noqa: S311 - seeded
    for _ in range(200):
        words = [
            "".join(generator.choices(string.ascii_uppercase, k=generator.randint(4, 12)))
            for _ in range(generator.randint(2, 30))
        ]
        secret = " ".join(word + generator.choice(["", "", "'", ":", '"']) for word in words)
        value = f"{'x' * generator.randint(0, 90)}={secret}{generator.choice(['', '@db', ' and more'])}"
        masker = make_masker(secret)
        for line in yaml.dump({"data": {"url": value}}, width=80).splitlines():
            shown = masker.mask_diff_line(f"\x1b[32m+{line}\x1b[0m")
            assert not any(word in shown for word in words), shown


@for_each(
    ["   name: web", "   namespace: a", "+  image: correct", "-  note: a horse and its name", "   horse", "data:", ""]
)
def test_unrelated_lines_with_the_same_words_are_kept(line: str) -> None:
    assert make_masker("correct horse battery name").mask_diff_line(line) == line
