"""Writes the job log, so that a tool's output can never be taken for a workflow command of GitHub Actions."""

import os
import re
import threading
from types import TracebackType
from typing import Literal, Self, TextIO

from sluiceway.job_log.escapes import make_encodable, strip_escapes

Level = Literal["debug", "notice", "warning", "error"]

_LINE_ENDS = re.compile(r"\r\n|\n|\r")


class JobLog:
    """The one writer of the job log. Lines of stacks side by side never mix; safe between threads.

    With ``github``, all but our own annotations stands in a region where GitHub Actions takes no workflow commands:
    ``::stop-commands::<token>`` until ``::<token>::``, with a fresh token for each region, so that one that was seen in
    the log is worth nothing. Everything a tool wrote must go to the job log on this one stream, and the log must be
    left (or closed) on every way out. Not for use in a signal handler.

    A reader that is gone (a closed pipe, a full disk) does not end the work: what can't be written is dropped.
    """

    def __init__(self, stream: TextIO, *, github: bool) -> None:
        self._stream = stream
        self._github = github
        self._token: str | None = None
        self._writing = threading.Lock()

    def write_tool_output(self, stack_id: str, text: str) -> None:
        """Write what a tool of the stack wrote, as ``<stack id> | <text>``. Conceal values before."""
        self._write_text([f"{stack_id} | {line}".rstrip() for line in _LINE_ENDS.split(text)])

    def write(self, text: str) -> None:
        """Write a line (or several) of our own."""
        self._write_text(_LINE_ENDS.split(text))

    def annotate(
        self, level: Level, text: str, file: str | None = None, line: int | None = None
    ) -> None:
        """Say something that GitHub Actions shows beside the run, at a place in a file where one is given.

        Elsewhere it is a line like ``sluiceway.yaml:3: error: <text>``.
        """
        if not self._github:
            place = "".join(f"{part}:" for part in (file, line) if part)
            self.write(f"{place} {level}: {text}".lstrip())
            return
        with self._writing:
            self._leave_region()
            self._put([_command(level, text, file=file, line=line)])

    def close(self) -> None:
        """Let GitHub Actions take commands again. A closed log may still be written to, and closed again."""
        with self._writing:
            self._leave_region()

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self.close()

    def _write_text(self, lines: list[str]) -> None:
        plain = [strip_escapes(line) for line in lines]
        with self._writing:
            if not self._github or self._token is not None:
                self._put(plain)
                return
            token = os.urandom(16).hex()
            # Remembered last: cut short before, the next text asks again, which a region that is open takes for text.
            if self._put([f"::stop-commands::{token}", *plain]):
                self._token = token

    def _leave_region(self) -> None:
        # Forgotten first, for the same reason.
        token, self._token = self._token, None
        if token is not None:
            self._put([f"::{token}::"])

    def _put(self, lines: list[str]) -> bool:
        """Write whole lines at once, and tell whether that went well."""
        text = "".join(f"{line}\n" for line in lines)
        try:
            self._stream.write(make_encodable(text, self._stream.encoding))
            self._stream.flush()
        except OSError:
            return False
        return True


def _command(level: Level, text: str, **places: str | int | None) -> str:
    """Return the workflow command that makes an annotation."""
    properties = ",".join(
        f"{name}={_property(str(place))}" for name, place in places.items() if place
    )
    shown = "\n".join(strip_escapes(line) for line in _LINE_ENDS.split(text))
    return f"::{level} {properties}".rstrip() + f"::{_data(shown)}"


def _data(text: str) -> str:
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A")


def _property(text: str) -> str:
    return _data(text).replace(":", "%3A").replace(",", "%2C")
