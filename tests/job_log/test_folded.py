"""Secrets with spaces in the lines of a diff, which YAML folds."""

import random
import string

import yaml

from sluiceway.job_log.masking import Masker
from tests.strategies import for_each


def knowing(*values: str) -> Masker:
    masker = Masker()
    masker.add(values)
    return masker


def test_no_word_of_a_folded_secret_is_shown() -> None:
    draw = random.Random(0)  # noqa: S311 - seeded
    for _ in range(200):
        words = [
            "".join(draw.choices(string.ascii_uppercase, k=draw.randint(4, 12))) for _ in range(draw.randint(2, 30))
        ]
        secret = " ".join(word + draw.choice(["", "", "'", ":", '"']) for word in words)
        value = f"{'x' * draw.randint(0, 90)}={secret}{draw.choice(['', '@db', ' and more'])}"
        masker = knowing(secret)
        for line in yaml.dump({"data": {"url": value}}, width=80).splitlines():
            shown = masker.mask_diff_line(f"\x1b[32m+{line}\x1b[0m")
            assert not any(word in shown for word in words), shown


@for_each(
    ["   name: web", "   namespace: a", "+  image: correct", "-  note: a horse and its name", "   horse", "data:", ""]
)
def test_other_lines_with_such_words_stay(line: str) -> None:
    assert knowing("correct horse battery name").mask_diff_line(line) == line
