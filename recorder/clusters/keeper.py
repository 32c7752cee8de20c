"""The helper process behind a ``ProcessGroup``. It starts the group's processes and cleans up.

The keeper reads requests as JSON lines from stdin, and answers each with one line on stdout. Stdin
closes when the recorder is done or is killed. The keeper then kills every process that it started,
runs the cleanup command and removes the group's directory. It can't kill an unrelated process by
mistake, because the system does not reuse a pid until the parent has read the exit status.

Requests and their responses:

- ``{"start": name, "argv": [...], "env": {...}}`` returns ``{"pid": n}`` or ``{"error": reason}``.
- ``{"stop": name}`` kills a process that was started.
- ``{"poll": true}`` returns ``{"exit_codes": {name: code}}`` for the processes that have exited.
- ``{"cleanup": argv, "env": {...}}`` sets the cleanup command.
- ``{"detach": true}`` makes the keeper wait for SIGTERM instead of the end of stdin.
- ``{"abandon": true}`` makes the keeper exit without killing or removing anything.

A request without a result returns ``{}``. After cleaning up, the keeper prints
``{"cleanup_exit_code": code}``, with null if there was no cleanup command.

This file is run by its path and imports only the standard library, so that it starts quickly and
from any directory.
"""

import contextlib
import json
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any, NoReturn

EXIT_SECONDS = 10.0
"""How long a killed process may take to exit."""

CLEANUP_SECONDS = 120.0
"""How long the cleanup command may take."""

_TIMEOUT_EXIT_CODE = 124
"""Reported if the cleanup command times out. The program ``timeout`` uses the same code."""

_STDIN, _STDOUT, _STDERR = 0, 1, 2


def main() -> None:
    """Serve the group whose directory is the only argument."""
    # The recorder handles Ctrl-C and a closing terminal, and decides when the keeper exits.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, _exit_on_signal)

    keeper = Keeper(Path(sys.argv[1]))
    try:
        keeper.serve()
    finally:
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        if not keeper.abandoned:
            _respond({"cleanup_exit_code": keeper.close()})


class Keeper:
    """The parent of the processes that run in one directory."""

    def __init__(self, directory: Path) -> None:
        self.abandoned = False
        self._directory = directory
        self._processes: dict[str, subprocess.Popen[bytes]] = {}
        self._cleanup_command: tuple[list[str], dict[str, str]] | None = None

    def serve(self) -> None:
        """Handle requests until stdin closes, or until one detaches or abandons the group."""
        for line in sys.stdin:
            request = json.loads(line)
            _respond(self._handle(request))

            if "abandon" in request:
                self.abandoned = True
                return
            if "detach" in request:
                _release_standard_streams()
                # Only the SIGTERM handler ends this loop.
                while True:
                    signal.pause()

    def close(self) -> int | None:
        """Kill the processes and remove the directory. Return the cleanup command's exit code."""
        _kill(list(self._processes.values()))
        exit_code = self._run_cleanup_command()
        shutil.rmtree(self._directory, ignore_errors=True)
        return exit_code

    def _handle(self, request: dict[str, Any]) -> dict[str, Any]:
        if "start" in request:
            return self._start(request["start"], request["argv"], request["env"])
        if "poll" in request:
            return {"exit_codes": self._poll()}

        if "stop" in request:
            _kill([self._processes.pop(request["stop"])])
        elif "cleanup" in request:
            self._cleanup_command = (request["cleanup"], request["env"])
        return {}

    def _start(self, name: str, argv: list[str], env: dict[str, str]) -> dict[str, Any]:
        if name in self._processes:
            return {"error": "a process with that name was already started"}

        with (self._directory / f"{name}.log").open("ab") as log:
            try:
                process = subprocess.Popen(
                    argv,
                    cwd=self._directory,
                    env=env,
                    stdin=subprocess.DEVNULL,
                    stdout=log,
                    stderr=log,
                    # In its own session, the process can be killed together with its children.
                    start_new_session=True,
                )
            except OSError as error:
                return {"error": error.strerror}

        self._processes[name] = process
        return {"pid": process.pid}

    def _poll(self) -> dict[str, int]:
        exit_codes = {}
        for name, process in self._processes.items():
            exit_code = process.poll()
            if exit_code is not None:
                exit_codes[name] = exit_code
        return exit_codes

    def _run_cleanup_command(self) -> int | None:
        if self._cleanup_command is None:
            return None

        argv, env = self._cleanup_command
        try:
            result = subprocess.run(
                argv,
                env=env,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL,
                timeout=CLEANUP_SECONDS,
                check=False,
            )
        except subprocess.TimeoutExpired:
            return _TIMEOUT_EXIT_CODE
        return result.returncode


def _kill(processes: list["subprocess.Popen[bytes]"]) -> None:
    """Kill ``processes`` and wait for them. They get no grace period, since their data is lost."""
    for process in processes:
        # Once the exit status has been read, the pid may belong to an unrelated process.
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
            _kill_session(process.pid)

    for process in processes:
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(EXIT_SECONDS)


def _kill_session(session_id: int) -> None:
    """Kill children in their own process groups, such as Pulumi's plugins. This needs ``/proc``."""
    for entry in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            pid = int(entry.name)
            if os.getsid(pid) == session_id:
                os.kill(pid, signal.SIGKILL)


def _respond(response: dict[str, Any]) -> None:
    # The write is unbuffered, so that nothing is left to flush at exit if the recorder is gone.
    with contextlib.suppress(BrokenPipeError):
        os.write(_STDOUT, (json.dumps(response) + "\n").encode())


def _release_standard_streams() -> None:
    """Close the streams inherited from the recorder, so that their readers see end of file."""
    null = os.open(os.devnull, os.O_RDWR)
    for descriptor in (_STDIN, _STDOUT, _STDERR):
        os.dup2(null, descriptor)


def _exit_on_signal(_signal_number: int, _frame: object) -> NoReturn:
    raise SystemExit(0)


if __name__ == "__main__":
    main()
