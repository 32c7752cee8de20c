"""A group of processes that are cleaned up even if the recorder is killed.

A killed process can't clean up after itself. So a ``ProcessGroup`` starts its processes through a
helper process, the keeper, which kills them as soon as its pipe to the recorder closes. The module
``keeper`` describes the protocol between the two.
"""

import contextlib
import json
import shutil
import subprocess
import sys
import tempfile
import threading
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from recorder.clusters import identity, keeper
from recorder.clusters.base import ClusterError

CLOSE_SECONDS = 2 * keeper.EXIT_SECONDS + keeper.CLEANUP_SECONDS
"""How long the keeper may take to kill its processes and run the cleanup command."""

PROCESSES_FILE = "processes.json"
"""The file that lists a group's processes, so that another program can stop them."""

_KEEPER_EXITED = "the helper process that manages the cluster has exited unexpectedly"


class ProcessGroup:
    """Named processes and their private directory, which are removed together.

    ``directory`` must not exist yet. By default, a temporary directory is used.
    """

    def __init__(self, directory: Path | None = None) -> None:
        self.directory = _create_directory(directory)
        self.identities: dict[str, identity.Identity] = {}
        """The processes by name. The first is the keeper, and a SIGTERM to it stops them all."""

        self._keeper = subprocess.Popen(
            [sys.executable, "-I", "-S", keeper.__file__, str(self.directory)],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            # Ctrl-C must reach only the recorder, which then shuts the keeper down.
            start_new_session=True,
        )
        self._request_lock = threading.Lock()
        self._closed = False
        self._register("keeper", self._keeper.pid)

    def start(self, name: str, argv: Sequence[str], env: Mapping[str, str]) -> None:
        """Start a process in the directory, with its output going to ``<name>.log``."""
        response = self._request({"start": name, "argv": list(argv), "env": dict(env)})
        if "error" in response:
            raise ClusterError(f"{name} could not be started: {response['error']}")
        self._register(name, response["pid"])

    def stop(self, name: str) -> None:
        """Kill a process that was started, and wait until it is gone."""
        self._request({"stop": name})
        self.identities.pop(name, None)

    def run_on_close(self, argv: Sequence[str], env: Mapping[str, str]) -> None:
        """Set a cleanup command that runs after the processes are killed, however that happens."""
        self._request({"cleanup": list(argv), "env": dict(env)})

    def exit_codes(self) -> dict[str, int]:
        """Return the exit code of each process that exited by itself. A signal's is negative."""
        codes: dict[str, int] = self._request({"poll": True})["exit_codes"]
        return codes

    def read_log(self, name: str) -> str:
        """Return what a process has printed so far."""
        return (self.directory / f"{name}.log").read_text(encoding="utf-8", errors="replace")

    def detach(self) -> None:
        """Keep the processes running after this one exits, until the keeper gets a SIGTERM."""
        self._request({"detach": True})
        self._release_keeper()

    def abandon(self) -> None:
        """Let the keeper exit without removing the directory or running the cleanup command."""
        self._request({"abandon": True})
        self._keeper.wait(keeper.EXIT_SECONDS)
        self._release_keeper()

    def close(self) -> None:
        """Kill the processes, run the cleanup command and remove the directory.

        Raise ``ClusterError`` if the cleanup command fails. Do nothing if the group is already
        closed, detached or abandoned.
        """
        if self._closed:
            return
        self._closed = True

        cleanup_exit_code = self._shut_down_keeper()

        # If the keeper itself was killed, its processes and the directory are still there.
        for process in self.identities.values():
            identity.terminate(process, seconds=1)
        shutil.rmtree(self.directory, ignore_errors=True)

        if cleanup_exit_code:
            raise ClusterError(f"the cleanup command failed (exit code {cleanup_exit_code})")

    def _shut_down_keeper(self) -> int | None:
        """Return the exit code of the cleanup command, if the keeper reports one."""
        try:
            # This closes the keeper's stdin, which makes it clean up and exit.
            output, _ = self._keeper.communicate(timeout=CLOSE_SECONDS)
        except subprocess.TimeoutExpired:
            self._keeper.kill()
            output, _ = self._keeper.communicate()

        if not output:
            return None
        exit_code: int | None = json.loads(output.splitlines()[-1]).get("cleanup_exit_code")
        return exit_code

    def _register(self, name: str, pid: int) -> None:
        process = identity.identify(pid)
        if process is not None:
            self.identities[name] = process
        identity.write_identities(self.directory / PROCESSES_FILE, self.identities)

    def _release_keeper(self) -> None:
        for stream in (self._keeper.stdin, self._keeper.stdout):
            if stream is not None:
                with contextlib.suppress(BrokenPipeError):
                    stream.close()

        # Without a return code, Popen would warn that nobody waited for the process.
        self._keeper.returncode = 0
        self._closed = True

    def _request(self, request: Mapping[str, Any]) -> dict[str, Any]:
        stdin, stdout = self._keeper.stdin, self._keeper.stdout
        if stdin is None or stdout is None:
            raise ClusterError(_KEEPER_EXITED)

        # Threads may share a group, and each must read the response to its own request.
        with self._request_lock:
            try:
                stdin.write(json.dumps(request) + "\n")
                stdin.flush()
                line = stdout.readline()
            except BrokenPipeError:
                line = ""

        if not line:
            raise ClusterError(_KEEPER_EXITED)
        response: dict[str, Any] = json.loads(line)
        return response


def _create_directory(directory: Path | None) -> Path:
    if directory is None:
        return Path(tempfile.mkdtemp(prefix="sluiceway-cluster-"))

    directory.parent.mkdir(parents=True, exist_ok=True)
    try:
        directory.mkdir(mode=0o700)
    except FileExistsError:
        raise ClusterError(
            f"{directory} already exists: stop that cluster with 'sluiceway-recorder cluster down'"
        ) from None
    return directory
