import fcntl
import io
import os
import struct
import termios
from collections.abc import Iterator
from pathlib import Path
from typing import TextIO

import pytest

from sluiceway.commands.output import Output, wants_colours
from sluiceway.reports.lines import Span, make_line


class Screen(io.StringIO):
    def isatty(self) -> bool:
        return True


LINES = [make_line(Span("- DELETE ", "delete"), "x", depth=1), make_line(""), make_line("plain" + 300 * "x")]


def test_plain_lines() -> None:
    stream = io.StringIO()
    Output(stream).lines(LINES)
    assert stream.getvalue() == f"  - DELETE x\n\nplain{300 * 'x'}\n"


def test_coloured_lines_have_the_same_text(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TERM", "xterm-256color")
    monkeypatch.delenv("NO_COLOR", raising=False)
    stream = io.StringIO()
    Output(stream, colours=True).lines(LINES)
    assert stream.getvalue() == f"  \x1b[1;31m- DELETE \x1b[0mx\n\nplain{300 * 'x'}\n"


@pytest.mark.parametrize(
    ("environ", "no_color", "expected"),
    [
        ({}, False, True),
        ({"NO_COLOR": ""}, False, True),
        ({"NO_COLOR": "1"}, False, False),
        ({"TERM": "dumb"}, False, False),
        ({}, True, False),
    ],
)
def test_wants_colours(environ: dict[str, str], no_color: bool, expected: bool) -> None:
    assert wants_colours(Screen(), environ, no_color=no_color) is expected
    assert wants_colours(io.StringIO(), environ, no_color=no_color) is False


def test_failed_stream_is_not_written_again() -> None:
    with Path("/dev/full").open("w") as full:
        output = Output(full)
        output.text("x")
        lost = output.stream_error
        output.text("y")
        assert lost is not None
        assert output.stream_error is lost


@pytest.fixture
def narrow() -> Iterator[tuple[TextIO, int]]:
    """Give a terminal of 40 columns, and the end from which it is read."""
    master, slave = os.openpty()
    fcntl.ioctl(slave, termios.TIOCSWINSZ, struct.pack("HHHH", 24, 40, 0, 0))
    with os.fdopen(slave, "w") as stream:
        yield stream, master
    os.close(master)


def read(master: int, lines: int) -> list[str]:
    text = b""
    while text.count(b"\n") < lines:
        text += os.read(master, 1000)
    return text.decode().splitlines()


LONG = make_line("PENDING   web  ", "3 updates, 3 objects changed outside the code", hang=10)


def test_long_line_is_wrapped_on_a_terminal(narrow: tuple[TextIO, int]) -> None:
    stream, master = narrow
    Output(stream).lines([LONG, make_line("x" * 50, copyable=True)])
    assert read(master, 3) == ["PENDING   web  3 updates, 3 objects", "          changed outside the code", 50 * "x"]


def test_coloured_line_is_wrapped_too(narrow: tuple[TextIO, int], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TERM", "xterm")
    stream, master = narrow
    Output(stream, colours=True).lines([make_line(Span("DELETE " * 8, "delete"), hang=2)])
    first, second = read(master, 2)
    assert (first.count("DELETE"), second.count("DELETE")) == (5, 3)
    assert all("\x1b[1;31m" in text for text in (first, second))


def test_nothing_is_wrapped_in_a_pipe() -> None:
    reader, writer = os.pipe()
    with os.fdopen(writer, "w") as stream, os.fdopen(reader) as piped:
        Output(stream).lines([LONG])
        stream.close()
        assert piped.read() == f"{LONG.text}\n"


@pytest.mark.parametrize(
    ("encoding", "written"),
    [
        ("utf-8", "2 → 3 … \u6f22"),
        ("cp1252", "2 -> 3 … \\u6f22"),
        ("ascii", "2 -> 3 ... \\u6f22"),
    ],
)
def test_unencodable_symbols_become_ascii(encoding: str, written: str) -> None:
    stream = io.TextIOWrapper(io.BytesIO(), encoding=encoding)
    Output(stream).lines([make_line("2 → 3 … \u6f22")])
    stream.seek(0)
    assert stream.read() == f"{written}\n"
