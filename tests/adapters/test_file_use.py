"""Splitting a command into the words that may be paths."""

import time
from pathlib import Path

import pytest

from sluiceway.adapters.file_use import mention_words
from tests.strategies import for_all

BASE = Path("/repo/app")
SEPARATORS = [" ", "\n", " && ", ";", " | ", " --file=", " < ", " $(", " `", ' "', " '"]
REDIRECTS = [">", "> ", ">> ", '> "', "| tee ", "| tee -a "]


def paths(rng):
    return "".join(rng.choices("abc01_./-", k=rng.randint(1, 20)))


def separated_paths(rng):
    return [(rng.choice(SEPARATORS), paths(rng)) for _ in range(rng.randrange(8))]


def list_texts(command):
    return {mention.text for mention in mention_words(command, BASE)}


@for_all(separated_paths, examples=60)
def test_every_path_of_a_command_is_a_word(parts):
    command = "".join(separator + path for separator, path in parts)

    assert {path for _, path in parts} <= list_texts(command)


@for_all(paths, lambda rng: rng.choice(REDIRECTS))
def test_a_file_that_the_command_writes_is_none(path, redirect):
    assert path not in list_texts(f"X {redirect}{path}")


@pytest.mark.slow
@pytest.mark.parametrize("piece", ["cd a ", "> ", '"', "tee ", "$/", " "])
def test_a_long_command_takes_linear_time(piece):
    start = time.process_time()
    list_texts(piece * 50_000)

    assert time.process_time() - start < 2
