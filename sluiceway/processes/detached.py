"""Runs a command of the action so that it outlives its step. ``python -m`` starts it: see ``action.yml``.

When a run is cancelled, GitHub's runner kills the step's process after ten seconds, but lets ``if: always()`` steps go
on for five minutes. So this runs Sluiceway with its arguments in a session of its own, and only passes on its log,
outputs and signals. If it is killed, the next step runs it without arguments, and that takes over. Both find their
files in the directory that ``SLUICEWAY_STEP_DIRECTORY`` names.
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

_POLL = 0.05
_STEP_FILES = ("GITHUB_OUTPUT", "GITHUB_STEP_SUMMARY")
"""The runner reads these when their step ends, so the command gets files of its own."""
_STOP_COMMANDS = b"::stop-commands::"


def start(directory: Path, command: Sequence[str]) -> int:
    """Run ``command`` with its files in the private ``directory``, and return its exit code."""
    signals: list[int] = []
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda received, _frame: signals.append(received))
    own_files = {name: str(directory / name) for name in _STEP_FILES if os.environ.get(name)}
    with (
        (directory / "stdout").open("wb") as stdout,
        (directory / "stderr").open("wb") as stderr,
        (directory / "lock").open("wb") as lock,
    ):
        # The command inherits the lock, which tells whether it still runs: a process id may be used again.
        fcntl.flock(lock, fcntl.LOCK_EX)
        process = subprocess.Popen(
            command,
            env={**os.environ, **own_files},
            stdin=subprocess.DEVNULL,
            stdout=stdout,
            stderr=stderr,
            pass_fds=(lock.fileno(),),
            start_new_session=True,
        )
    (directory / "pid").write_text(str(process.pid), encoding="ascii")
    _follow(directory, process.pid, signals)
    exit_code = process.wait()
    return 128 - exit_code if exit_code < 0 else exit_code


def finish(directory: Path) -> None:
    """Interrupt a command whose step was killed, wait for its end, and pass on what that step could not."""
    if (directory / "pid").exists():
        _follow(directory, int((directory / "pid").read_text(encoding="ascii")), [signal.SIGTERM])


def _follow(directory: Path, pid: int, signals: list[int]) -> None:
    """Pass on the log, and ``signals`` as they come, until the command has ended. Then hand over its files."""
    logs = [
        _Log(directory / "stdout", sys.stdout.buffer),
        _Log(directory / "stderr", sys.stderr.buffer),
    ]
    with (directory / "lock").open("rb") as lock:
        while _is_locked(lock):
            while signals:
                with suppress(ProcessLookupError):
                    os.kill(pid, signals.pop(0))
            for log in logs:
                log.pass_on()
            time.sleep(_POLL)
    for log in logs:
        log.pass_on(to_the_end=True)
    for name in _STEP_FILES:
        if os.environ.get(name) and (directory / name).exists():
            with Path(os.environ[name]).open("ab") as target:
                target.write((directory / name).read_bytes())
    for name in ("pid", "lock", "stdout", "stdout.shown", "stderr", "stderr.shown", *_STEP_FILES):
        (directory / name).unlink(missing_ok=True)


def _is_locked(lock: BinaryIO) -> bool:
    try:
        fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError:
        return True
    return False


class _Log:
    """One stream of the command. The size of a second file tells how much of it was shown, by whichever step."""

    def __init__(self, file: Path, stream: BinaryIO) -> None:
        self._file, self._stream = file, stream
        self._progress = file.with_suffix(".shown")
        self._progress.touch()
        self._shown = self._progress.stat().st_size
        with file.open("rb") as log:
            token = _open_region(log.read(self._shown))
        # Each step begins with workflow commands turned on, and what follows may be a tool's output.
        self._write(_STOP_COMMANDS + token + b"\n" if token else b"")

    def pass_on(self, *, to_the_end: bool = False) -> None:
        with self._file.open("rb") as log:
            log.seek(self._shown)
            text = log.read()
        if text := text if to_the_end else text[: text.rfind(b"\n") + 1]:
            self._write(text)
            self._shown += len(text)
            os.truncate(self._progress, self._shown)

    def _write(self, text: bytes) -> None:
        with suppress(OSError):  # a reader that is gone must not end the work
            self._stream.write(text)
            self._stream.flush()


def _open_region(log: bytes) -> bytes:
    """Return the token of the region without workflow commands in which ``log`` ends; empty outside of one."""
    token = b""
    for line in log.split(b"\n"):
        if not token and line.startswith(_STOP_COMMANDS):
            token = line.removeprefix(_STOP_COMMANDS)
        elif token and line == b"::" + token + b"::":
            token = b""
    return token


if __name__ == "__main__":
    step_directory = Path(os.environ.pop("SLUICEWAY_STEP_DIRECTORY"))
    if sys.argv[1:]:
        sys.exit(start(step_directory, [sys.executable, "-I", "-m", "sluiceway", *sys.argv[1:]]))
    finish(step_directory)
