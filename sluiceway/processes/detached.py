"""Runs Sluiceway in the GitHub action so that it can outlive its step. See ``action.yml``.

When a run is cancelled, GitHub's runner kills the step's process after ten seconds, but lets
``if: always()`` steps run for five more minutes. A deploy needs that time to stop cleanly. So this
wrapper starts Sluiceway in its own session, and only forwards its log, outputs and signals. If the
wrapper is killed, the next step runs it again without arguments, and that instance takes over. Both
use the files in the directory that ``SLUICEWAY_STEP_DIRECTORY`` names.
"""

import fcntl
import os
import signal
import subprocess
import sys
import time
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import BinaryIO

_POLL_SECONDS = 0.05
_STEP_FILE_VARIABLES = ("GITHUB_OUTPUT", "GITHUB_STEP_SUMMARY")
"""The runner reads these files when their step ends, so the command writes to private ones."""
_OWN_FILES = ("pid", "lock", "stdout", "stdout.shown", "stderr", "stderr.shown")
_STOP_COMMANDS = b"::stop-commands::"


def main() -> None:
    directory = Path(os.environ.pop("SLUICEWAY_STEP_DIRECTORY"))
    arguments = sys.argv[1:]
    if arguments:
        sys.exit(start(directory, [sys.executable, "-I", "-m", "sluiceway", *arguments]))
    take_over(directory)


def start(directory: Path, command: Sequence[str]) -> int:
    """Run the command with its files in the private ``directory``, and return its exit code."""
    pending_signals: list[int] = []
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _frame: pending_signals.append(received))

    process = _start_detached(directory, command)
    (directory / "pid").write_text(str(process.pid), encoding="ascii")
    _follow(directory, process.pid, pending_signals)

    # Report death by a signal as a shell does.
    exit_code = process.wait()
    return 128 - exit_code if exit_code < 0 else exit_code


def take_over(directory: Path) -> None:
    """If the command's step was killed, interrupt the command and forward its remaining output."""
    pid_file = directory / "pid"
    if pid_file.exists():
        _follow(directory, int(pid_file.read_text(encoding="ascii")), [signal.SIGTERM])


def _start_detached(directory: Path, command: Sequence[str]) -> "subprocess.Popen[bytes]":
    step_files = {
        name: str(directory / name) for name in _STEP_FILE_VARIABLES if os.environ.get(name)
    }
    with (
        (directory / "stdout").open("wb") as stdout,
        (directory / "stderr").open("wb") as stderr,
        (directory / "lock").open("wb") as lock,
    ):
        # The command inherits this lock, which shows whether it still runs. Its process id can't
        # show that, because ids are reused.
        fcntl.flock(lock, fcntl.LOCK_EX)
        return subprocess.Popen(
            command,
            env={**os.environ, **step_files},
            stdin=subprocess.DEVNULL,
            stdout=stdout,
            stderr=stderr,
            pass_fds=(lock.fileno(),),
            start_new_session=True,
        )


def _follow(directory: Path, pid: int, pending_signals: list[int]) -> None:
    """Forward signals and logs until the command exits, then hand over its files and clean up."""
    forwarders = [
        _LogForwarder(directory / "stdout", sys.stdout.buffer),
        _LogForwarder(directory / "stderr", sys.stderr.buffer),
    ]
    with (directory / "lock").open("rb") as lock:
        while _is_locked(lock):
            while pending_signals:
                with suppress(ProcessLookupError):
                    os.kill(pid, pending_signals.pop(0))
            for forwarder in forwarders:
                forwarder.forward()
            time.sleep(_POLL_SECONDS)

    for forwarder in forwarders:
        forwarder.forward(include_partial_line=True)
    _copy_step_files(directory)
    for name in (*_OWN_FILES, *_STEP_FILE_VARIABLES):
        (directory / name).unlink(missing_ok=True)


def _is_locked(lock: BinaryIO) -> bool:
    try:
        fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError:
        return True
    return False


def _copy_step_files(directory: Path) -> None:
    """Append the command's outputs and summary to those of the current step."""
    for name in _STEP_FILE_VARIABLES:
        source = directory / name
        if os.environ.get(name) and source.exists():
            with Path(os.environ[name]).open("ab") as target:
                target.write(source.read_bytes())


class _LogForwarder:
    """Copies a growing log file to a stream.

    The size of a second file records how many bytes were copied, so the next step can resume there.
    """

    def __init__(self, log_file: Path, stream: BinaryIO) -> None:
        self._log_file = log_file
        self._stream = stream
        self._offset_file = log_file.with_suffix(".shown")
        self._offset_file.touch()
        self._offset = self._offset_file.stat().st_size

        # Each step begins with workflow commands turned on, but the log may resume in tool output.
        with log_file.open("rb") as log:
            token = _find_open_stop_token(log.read(self._offset))
        if token:
            self._write(_STOP_COMMANDS + token + b"\n")

    def forward(self, *, include_partial_line: bool = False) -> None:
        with self._log_file.open("rb") as log:
            log.seek(self._offset)
            content = log.read()
        if not include_partial_line:
            content = content[: content.rfind(b"\n") + 1]

        if content:
            self._write(content)
            self._offset += len(content)
            os.truncate(self._offset_file, self._offset)

    def _write(self, content: bytes) -> None:
        # A closed pipe must not stop the work.
        with suppress(OSError):
            self._stream.write(content)
            self._stream.flush()


def _find_open_stop_token(log: bytes) -> bytes:
    """Return the token of the ``stop-commands`` region in which the log ends, if there is one."""
    token = b""
    for line in log.split(b"\n"):
        if not token and line.startswith(_STOP_COMMANDS):
            token = line.removeprefix(_STOP_COMMANDS)
        elif token and line == b"::" + token + b"::":
            token = b""
    return token


if __name__ == "__main__":
    main()
