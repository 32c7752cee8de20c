"""Identifies a process by its pid and its start time.

The system reuses pids, so a pid that was saved earlier may now belong to an unrelated process.
Comparing the start time as well ensures that no signal is sent to that process.
"""

import contextlib
import json
import os
import signal
import subprocess
import time
from collections.abc import Mapping
from dataclasses import asdict, dataclass
from pathlib import Path

from recorder.clusters.kubeconfig import replace_private

TERMINATE_SECONDS = 20.0
"""How long a process may take to exit after SIGTERM before it is killed."""

_POLL_SECONDS = 0.02

# Positions in /proc/PID/stat, counted from the first field after the command name.
_STATE_FIELD = 0
_START_TIME_FIELD = 19


@dataclass(frozen=True, slots=True)
class Identity:
    """A process. ``started`` is an opaque start time that is only compared for equality."""

    pid: int
    started: str

    @property
    def alive(self) -> bool:
        return _read_start_time(self.pid) == self.started


def identify(pid: int) -> Identity | None:
    """Return the identity of a process, or None if it is not running."""
    started = _read_start_time(pid)
    return None if started is None else Identity(pid, started)


def terminate(process: Identity, *, seconds: float = TERMINATE_SECONDS) -> bool:
    """Send SIGTERM, and SIGKILL after ``seconds``. Return whether the process is gone."""
    for signal_number in (signal.SIGTERM, signal.SIGKILL):
        if not process.alive:
            return True
        with contextlib.suppress(ProcessLookupError):
            os.kill(process.pid, signal_number)
        if _wait_for_exit(process, seconds):
            return True
    return False


def write_identities(path: Path, processes: Mapping[str, Identity]) -> None:
    """Save ``processes`` atomically."""
    entries = {name: asdict(process) for name, process in processes.items()}
    replace_private(path, json.dumps(entries, indent=2) + "\n")


def read_identities(path: Path) -> dict[str, Identity]:
    """Load saved processes. A missing file means that there are none."""
    try:
        entries = json.loads(path.read_text(encoding="utf-8"))
    except FileNotFoundError:
        return {}
    return {name: Identity(**fields) for name, fields in entries.items()}


def _wait_for_exit(process: Identity, seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while process.alive:
        if time.monotonic() > deadline:
            return False
        time.sleep(_POLL_SECONDS)
    return True


def _read_start_time(pid: int) -> str | None:
    """Return None if the process is gone or is a zombie."""
    if Path("/proc/self/stat").exists():
        return _read_start_time_from_proc(pid)
    return _read_start_time_from_ps(pid)


def _read_start_time_from_proc(pid: int) -> str | None:
    try:
        stat = Path(f"/proc/{pid}/stat").read_text(encoding="utf-8", errors="replace")
    except (FileNotFoundError, ProcessLookupError):
        return None

    # The command name is in parentheses, and may itself contain parentheses and spaces.
    fields = stat.rpartition(")")[2].split()
    is_zombie_or_dead = fields[_STATE_FIELD] in ("Z", "X")
    if is_zombie_or_dead:
        return None

    # The start time counts from the last boot, so it is only unique together with the boot id.
    return f"{_read_boot_id()}/{fields[_START_TIME_FIELD]}"


def _read_boot_id() -> str:
    try:
        return Path("/proc/sys/kernel/random/boot_id").read_text(encoding="ascii").strip()
    except FileNotFoundError:
        return ""


def _read_start_time_from_ps(pid: int) -> str | None:
    argv = ["ps", "-o", "stat=,lstart=", "-p", str(pid)]
    result = subprocess.run(argv, capture_output=True, text=True, timeout=10, check=False)
    state, _, started = result.stdout.strip().partition(" ")
    if not state or state.startswith("Z"):
        return None
    return started.strip()
