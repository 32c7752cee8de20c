"""Writes the job log so that a tool's output is never taken for a GitHub Actions command.

The Actions runner executes any line that looks like ``::name::``, and a tool may print text that
an attacker controls. So on GitHub all text is written between ``::stop-commands::<token>`` and
``::<token>::``. Each such region has a new random token, which makes a token from an earlier part
of the log useless. Only Sluiceway's own annotations are written outside a region.
"""

import os
import re
import threading
from types import TracebackType
from typing import Literal, Self, TextIO

from sluiceway.job_log.escapes import make_encodable, strip_escapes

Level = Literal["debug", "notice", "warning", "error"]

_LINE_END = re.compile(r"\r\n|\n|\r")


class JobLog:
    """The only writer of the job log. It is thread-safe, and lines of different stacks never mix.

    All tool output must go through this one stream, and the log must always be closed. Don't use it
    in a signal handler. Text that can't be written, as to a closed pipe or a full disk, is dropped
    so that the work goes on.
    """

    def __init__(self, stream: TextIO, *, github: bool) -> None:
        self._stream = stream
        self._github = github
        self._stop_token: str | None = None
        self._lock = threading.Lock()
        self._ids_with_tool_output: set[str] = set()

    def write(self, text: str) -> None:
        """Write one or more lines of Sluiceway's own."""
        self._write_as_text(_LINE_END.split(text))

    def write_tool_output(self, stack_id: str, text: str) -> None:
        """Write each line as ``<stack id> | <line>``. The caller has masked the secrets."""
        self._ids_with_tool_output.add(stack_id)
        self._write_as_text([f"{stack_id} | {line}".rstrip() for line in _LINE_END.split(text)])

    def has_tool_output(self, stack_id: str) -> bool:
        return stack_id in self._ids_with_tool_output

    def annotate(
        self, level: Level, text: str, file: str | None = None, line: int | None = None
    ) -> None:
        """Write an annotation, which GitHub shows on the run's page and at the file and line.

        Outside of GitHub it is a line such as ``sluiceway.yaml:3: error: <text>``.
        """
        if not self._github:
            location = "".join(f"{part}:" for part in (file, line) if part)
            self.write(f"{location} {level}: {text}".lstrip())
            return

        with self._lock:
            self._resume_commands()
            self._write_lines([_format_annotation(level, text, file, line)])

    def close(self) -> None:
        """Turn workflow commands back on. The log can still be written to, and closed again."""
        with self._lock:
            self._resume_commands()

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        exception_type: type[BaseException] | None,
        exception: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        self.close()

    def _write_as_text(self, lines: list[str]) -> None:
        lines = [strip_escapes(line) for line in lines]
        with self._lock:
            if not self._github or self._stop_token is not None:
                self._write_lines(lines)
                return

            # The token is stored only after the write. If a signal comes in between, the next call
            # stops commands again, which is harmless inside an open region.
            token = os.urandom(16).hex()
            if self._write_lines([f"::stop-commands::{token}", *lines]):
                self._stop_token = token

    def _resume_commands(self) -> None:
        # The token is cleared before the write, so that a signal can't leave text unprotected.
        token, self._stop_token = self._stop_token, None
        if token is not None:
            self._write_lines([f"::{token}::"])

    def _write_lines(self, lines: list[str]) -> bool:
        """Write whole lines in one call, and return whether that succeeded."""
        text = "".join(f"{line}\n" for line in lines)
        try:
            self._stream.write(make_encodable(text, self._stream.encoding))
            self._stream.flush()
        except OSError:
            return False
        return True


def _format_annotation(level: Level, text: str, file: str | None, line: int | None) -> str:
    properties = []
    if file:
        properties.append(f"file={_escape_property(file)}")
    if line:
        properties.append(f"line={line}")

    command = f"::{level} {','.join(properties)}".rstrip()
    message = "\n".join(map(strip_escapes, _LINE_END.split(text)))
    return f"{command}::{_escape_data(message)}"


def _escape_data(text: str) -> str:
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A")


def _escape_property(text: str) -> str:
    return _escape_data(text).replace(":", "%3A").replace(",", "%2C")
