"""Buffers a tool's output within size limits, splits it into lines, and filters its stderr."""

import io
import re
import threading
from collections.abc import Callable

from sluiceway.job_log.escapes import strip_escapes
from sluiceway.job_log.gaps import LINE_CUT_NOTE, OUTPUT_CUT_NOTE, Gap, GappedLine
from sluiceway.processes import protocol
from sluiceway.processes.protocol import Command, replace_private_copies

MIB = 1024 * 1024
_LINE_END = re.compile(rb"\r\n|\n|\r")


class StdoutBuffer:
    """Keeps all of stdout, or none of it if it exceeds ``STDOUT_LIMIT_MIB``."""

    def __init__(self) -> None:
        self._buffer = io.BytesIO()
        self._max_bytes = protocol.STDOUT_LIMIT_MIB * MIB
        self.is_too_large = False

    def feed(self, chunk: bytes) -> None:
        if self.is_too_large:
            return
        self._buffer.write(chunk)
        if self._buffer.tell() > self._max_bytes:
            self.is_too_large = True
            self._buffer = io.BytesIO()

    def content(self) -> bytes:
        return self._buffer.getvalue()


class StderrBuffer:
    """Keeps the first and the last ``max_bytes`` of stderr."""

    def __init__(self, max_bytes: int = MIB) -> None:
        self._max_bytes = max_bytes
        self._head = bytearray()
        self._tail = bytearray()
        self._omitted_bytes = 0

    def feed(self, chunk: bytes) -> None:
        room = self._max_bytes - len(self._head)
        self._head += chunk[:room]
        self._tail += chunk[room:]
        # Trimming copies the tail, so it is not done for every chunk.
        if len(self._tail) > 2 * self._max_bytes:
            self._trim_tail()

    def text(self) -> str:
        """Return both ends, with a line in between that counts the omitted bytes, if any."""
        self._trim_tail()
        notice = f"\n({self._omitted_bytes} bytes left out)\n" if self._omitted_bytes else ""
        return (self._head + notice.encode() + self._tail).decode("utf-8", "replace")

    def _trim_tail(self) -> None:
        excess = len(self._tail) - self._max_bytes
        if excess > 0:
            del self._tail[:excess]
            self._omitted_bytes += excess


class LineSplitter:
    r"""Splits chunks of output into lines, and emits each without its line end or escapes.

    A lone ``\r`` ends a line too, as in a progress bar. A line longer than ``max_bytes`` is
    replaced by a notice. It can't be emitted in pieces, because a cut might split a secret.
    """

    def __init__(
        self, emit: Callable[[str], None], *, max_bytes: int, keep_colour: bool = False
    ) -> None:
        self._emit = emit
        self._max_bytes = max_bytes
        self._keep_colour = keep_colour
        self._line = bytearray()
        self._line_length = 0
        self._ended_with_carriage_return = False

    def feed(self, chunk: bytes) -> None:
        if not chunk:
            return

        # A \r\n may be split between two chunks.
        continues_line_end = self._ended_with_carriage_return and chunk.startswith(b"\n")
        self._ended_with_carriage_return = chunk.endswith(b"\r")
        if continues_line_end:
            chunk = chunk[1:]

        *finished_parts, unfinished_part = _LINE_END.split(chunk)
        for part in finished_parts:
            self._extend_line(part)
            self._emit_line()
        self._extend_line(unfinished_part)

    def close(self) -> None:
        """Emit the last line if it has no line end."""
        if self._line_length:
            self._emit_line()

    def _extend_line(self, part: bytes) -> None:
        self._line_length += len(part)
        if self._line_length <= self._max_bytes:
            self._line += part

    def _emit_line(self) -> None:
        if self._line_length > self._max_bytes:
            line = f"(a line of {self._line_length} bytes left out)"
        else:
            decoded = self._line.decode("utf-8", "replace")
            line = strip_escapes(decoded, keep_colour=self._keep_colour)

        self._line_length = 0
        self._line.clear()
        self._emit(line)


class StderrFilter:
    """Applies a command's rules for what the job log may show of its stderr, line by line."""

    def __init__(self, command: Command) -> None:
        self._command = command
        self._answer_prefixes = tuple(
            answer.removesuffix("*") for answer in command.answers if answer.endswith("*")
        )
        self._sieve = command.sieve() if command.sieve else None
        self._is_cut_off = False

    def __call__(self, line: str) -> str | None:
        """Return the part of the next line that may be relayed, or None to drop the line."""
        command = self._command
        if self._is_cut_off or command.tried:
            return None
        if line in command.answers or line.startswith(self._answer_prefixes):
            return None

        line = replace_private_copies(line, command.originals)
        self._is_cut_off = any(marker in line for marker in command.cut_all)

        # A sieve keeps state between lines, so it must see the lines of chatter too.
        sieved_gaps = self._sieve(line) if self._sieve else ()
        if sieved_gaps is None or any(marker in line for marker in command.chatter):
            return None

        gaps = (*sieved_gaps, *self._find_cuts(line))
        return GappedLine(line, gaps) if gaps else line

    def _find_cuts(self, line: str) -> list[Gap]:
        note = OUTPUT_CUT_NOTE if self._is_cut_off else LINE_CUT_NOTE
        cuts = []
        for marker in (*self._command.cut, *self._command.cut_all):
            position = line.find(marker)
            if position >= 0:
                cuts.append(Gap(position + len(marker), len(line), note))
        return cuts


class DeferredRelay:
    """Filters lines of stderr and holds them back until :meth:`release`. It is thread-safe.

    It holds back at most ``max_characters``, and only counts the lines that don't fit.
    """

    def __init__(
        self, emit: Callable[[str], None], command: Command, max_characters: int = MIB
    ) -> None:
        self._emit = emit
        self._filter = StderrFilter(command)
        self._remaining_characters = max_characters
        self._pending_lines: list[str] = []
        self._omitted_lines = 0
        self._is_released = False
        self._lock = threading.RLock()

    def add_line(self, line: str) -> None:
        filtered_line = self._filter(line)
        if filtered_line is None:
            return

        # The size is that of the unfiltered line, which a GappedLine keeps in memory.
        with self._lock:
            if self._is_released:
                self._emit(filtered_line)
            elif len(line) > self._remaining_characters:
                self._omitted_lines += 1
            else:
                self._remaining_characters -= len(line) + 1
                self._pending_lines.append(filtered_line)

    def release(self) -> None:
        """Emit the pending lines, and from now on emit each line at once."""
        with self._lock:
            self._is_released = True
            lines, self._pending_lines = self._pending_lines, []
            if self._omitted_lines:
                lines.append(f"({self._omitted_lines} lines left out)")
                self._omitted_lines = 0
            for line in lines:
                self._emit(line)
