"""Splitting a command into the words that may be paths."""

import time
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from sluiceway.adapters.file_use import mention_words

BASE = Path("/repo/app")
PATHS = st.from_regex(r"[a-z.][a-z0-9_./-]{0,20}", fullmatch=True).filter(lambda path: "tee" not in path)
SEPARATORS = st.sampled_from([" ", "\n", " && ", ";", " | ", " --file=", " < ", " $(", " `", ' "', " '"])


def list_texts(command):
    return {mention.text for mention in mention_words(command, BASE)}


@given(st.lists(st.tuples(SEPARATORS, PATHS)))
def test_every_path_of_a_command_is_a_word(parts):
    command = "".join(separator + path for separator, path in parts)

    assert {path for _, path in parts} <= list_texts(command)


@given(PATHS, st.sampled_from([">", "> ", ">> ", '> "', "| tee ", "| tee -a "]))
def test_a_file_that_the_command_writes_is_none(path, redirect):
    assert path not in list_texts(f"X {redirect}{path}")


@pytest.mark.parametrize("piece", ["cd a ", "> ", '"', "tee ", "$/", " "])
def test_a_long_command_takes_linear_time(piece):
    start = time.process_time()
    list_texts(piece * 50_000)

    assert time.process_time() - start < 2
