"""Splitting a tool's output into lines, filtering it, and limiting its size."""

from dataclasses import replace
from pathlib import Path

import pytest

from sluiceway.processes import Command
from sluiceway.processes.streams import MIB, DeferredRelay, LineSplitter, StderrBuffer, StderrFilter
from tests.strategies import builds, for_all, integers, one_of, random_generator, tuples_of

COMMAND = Command(("tool",), Path("/"))


class TestLineSplitter:
    def split(self, *chunks: bytes, max_bytes: int = 100) -> list[str]:
        emitted: list[str] = []
        lines = LineSplitter(emitted.append, max_bytes=max_bytes)
        for chunk in chunks:
            lines.feed(chunk)
        lines.close()
        return emitted

    def test_splits_at_every_kind_of_line_end(self) -> None:
        assert self.split(b"a\nb\r\nc\rd\n\ne") == ["a", "b", "c", "d", "", "e"]
        assert self.split(b"a\r", b"\n", b"\nb") == ["a", "", "b"]

    def test_overlong_line_is_replaced_by_a_notice(self) -> None:
        assert self.split(b"x" * 100, b"\n", max_bytes=100) == ["x" * 100]
        assert self.split(b"x" * 60, b"x" * 60, b"x\nnext\n", max_bytes=100) == [
            "(a line of 121 bytes left out)",
            "next",
        ]

    @pytest.mark.slow
    def test_endless_line_takes_bounded_memory(self) -> None:
        lines = LineSplitter(print, max_bytes=MIB)
        for _ in range(8):
            lines.feed(bytes(MIB))
        assert len(lines._line) <= MIB


@for_all(tuples_of(one_of(b"a", b"b", b"\r", b"\n", b"\xc3\xa9"), 12), random_generator, examples=100)
def test_lines_do_not_depend_on_how_they_are_cut_into_chunks(parts, rng):
    content = b"".join(parts)
    cuts = sorted(tuples_of(integers(0, len(content)), 6)(rng))
    chunks = [content[start:end] for start, end in zip([0, *cuts], [*cuts, len(content)], strict=True)]
    assert TestLineSplitter().split(*chunks) == TestLineSplitter().split(content)


@for_all(tuples_of(builds(bytes, tuples_of(integers(0, 255), 8)), 6), integers(1, 6), examples=100)
def test_stderr_buffer_keeps_head_and_tail(chunks: list[bytes], max_bytes: int) -> None:
    buffer = StderrBuffer(max_bytes)
    for chunk in chunks:
        buffer.feed(chunk)
    content = b"".join(chunks)
    if len(content) <= 2 * max_bytes:
        expected = content
    else:
        expected = b"%b\n(%d bytes left out)\n%b" % (
            content[:max_bytes],
            len(content) - 2 * max_bytes,
            content[-max_bytes:],
        )
    assert buffer.text() == expected.decode("utf-8", "replace")
    assert len(buffer._tail) <= 2 * max_bytes + 8


class TestRelay:
    def test_holds_lines_back_until_released(self) -> None:
        emitted: list[str] = []
        relay = DeferredRelay(emitted.append, COMMAND)
        relay.add_line("before")
        assert emitted == []
        relay.release()
        relay.add_line("after")
        relay.release()
        assert emitted == ["before", "after"]

    def test_drops_every_line_of_a_command_that_is_only_tried(self) -> None:
        emitted: list[str] = []
        relay = DeferredRelay(emitted.append, replace(COMMAND, tried=True))
        relay.add_line("Error from server (Forbidden)")
        relay.release()
        relay.add_line("and more")
        assert emitted == []

    def test_drops_lines_that_are_answers(self) -> None:
        emitted: list[str] = []
        relay = DeferredRelay(emitted.append, replace(COMMAND, answers=frozenset({"not found"})))
        relay.add_line("not found")
        relay.release()
        relay.add_line("not found")
        relay.add_line("not found: really")
        assert emitted == ["not found: really"]

    def test_drops_lines_that_start_with_an_answer_prefix(self) -> None:
        stderr_filter = StderrFilter(replace(COMMAND, answers=frozenset({"wants: *", "*not*"})))
        assert [stderr_filter(line) for line in ("wants: 1.34", "who wants: 1.34", "not")] == [
            None,
            "who wants: 1.34",
            "not",
        ]

    @pytest.mark.parametrize(
        ("line", "relayed"),
        [
            ("a: value: {b", "a: value: { (the rest of the line is left out)"),
            ("a: bad value: {b", "a: bad (the rest of the line is left out)"),
            ("a: value: b", "a: value: b"),
        ],
    )
    def test_cuts_a_line_where_a_value_may_follow(self, line: str, relayed: str) -> None:
        assert StderrFilter(replace(COMMAND, cut=("value: {", "bad")))(line) == relayed

    def test_cut_all_drops_everything_after_the_marker(self) -> None:
        stderr_filter = StderrFilter(replace(COMMAND, cut_all=("Can't read ",)))
        lines = ["before", "Can't read a: secret", "b: secret", "Error"]
        assert [stderr_filter(line) for line in lines] == [
            "before",
            "Can't read  (all that follows is left out)",
            None,
            None,
        ]

    def test_counts_the_lines_that_do_not_fit(self) -> None:
        emitted: list[str] = []
        relay = DeferredRelay(emitted.append, COMMAND, max_characters=10)
        for line in ("12345", "too long", "6", "more"):
            relay.add_line(line)
        relay.release()
        assert emitted == ["12345", "6", "(2 lines left out)"]
