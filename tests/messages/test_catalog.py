"""The catalog finds the messages in the code, and demands a next step of each reason and a case of each problem."""

from pathlib import Path

import pytest

from tests.messages import catalog


@pytest.mark.slow
def test_messages_are_found_in_the_source() -> None:
    problems = {message.words for message in catalog.problem_messages()}
    refusals = {message.words for message in catalog.refusals()}
    reasons = {message.words: message.next_step for message in catalog.reasons()}

    assert "is absolute: write it relative to the root of the repo" in problems
    assert "the alias `*\0` \0: write the value out" in problems
    assert not {words for words in problems if "Glob" in words or "context that names" in words}
    assert "--hash expects the 16 hexadecimal characters that `preview` or `drift` showed" in refusals
    assert reasons["envFile \0: \0"] == "Each line is NAME=value, a comment, or blank."
    assert len(reasons) > 40


def test_a_message_without_an_example_is_missed() -> None:
    known, new = catalog.Message("holds `\0`: mend it", "a.py:1"), catalog.Message("is new: use it", "a.py:2")

    assert catalog.missing([known, new], "a: holds `x`: mend it") == ["a.py:2: is new: use it"]


@pytest.mark.parametrize(("step", "fine"), [("", False), (', ""', False), (', "Do it."', True)])
def test_a_reason_without_a_next_step_is_an_error(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, step: str, *, fine: bool
) -> None:
    (tmp_path / "model").mkdir()
    (tmp_path / "model" / "reasons.py").write_text(f'x = Reason("tool-error", "it failed"{step})\n')
    for name in ("CODE", "ROOT"):
        monkeypatch.setattr(catalog, name, tmp_path)

    if fine:
        assert [message.next_step for message in catalog.reasons()] == ["Do it."]
    else:
        with pytest.raises(LookupError, match="names no next step"):
            catalog.reasons()


@pytest.mark.slow
def test_messages_without_a_case_are_still_in_the_source() -> None:
    messages = [message.words for message in catalog.problem_messages()]

    assert [words for words in catalog.cases()["unseen"] if not any(words in message for message in messages)] == []
