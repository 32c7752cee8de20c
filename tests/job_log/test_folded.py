"""Secrets with spaces in the lines of a diff, which YAML folds."""

import random
import string

import yaml

from sluiceway.job_log.masking import Concealed
from tests.strategies import for_each


def knowing(*values: str) -> Concealed:
    concealed = Concealed()
    concealed.add(values)
    return concealed


def test_no_word_of_a_folded_secret_is_shown() -> None:
    draw = random.Random(0)  # noqa: S311 - seeded
    for _ in range(200):
        words = [
            "".join(draw.choices(string.ascii_uppercase, k=draw.randint(4, 12))) for _ in range(draw.randint(2, 30))
        ]
        secret = " ".join(word + draw.choice(["", "", "'", ":", '"']) for word in words)
        value = f"{'x' * draw.randint(0, 90)}={secret}{draw.choice(['', '@db', ' and more'])}"
        concealed = knowing(secret)
        for line in yaml.dump({"data": {"url": value}}, width=80).splitlines():
            shown = concealed.clean_coloured(f"\x1b[32m+{line}\x1b[0m")
            assert not any(word in shown for word in words), shown


@for_each(
    ["   name: web", "   namespace: a", "+  image: correct", "-  note: a horse and its name", "   horse", "data:", ""]
)
def test_other_lines_with_such_words_stay(line: str) -> None:
    assert knowing("correct horse battery name").clean_coloured(line) == line
