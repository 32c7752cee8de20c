"""Runs functions in forked child processes.

The children are confined, because a planted bug can do anything, such as delete the wrong file.
"""

import multiprocessing
import os
import pickle
import resource
import signal
import sys
import tempfile
import traceback
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from multiprocessing.connection import wait
from multiprocessing.process import BaseProcess
from pathlib import Path
from typing import Any, Final, NamedTuple, NoReturn, TypeVar

from sluiceway.processes.temp_dirs import disable_core_dumps

_Result = TypeVar("_Result")

_MEMORY_DIRECTORY: Final = "/dev/shm"  # noqa: S108 - only as a parent directory
_MAX_MEMORY_BYTES: Final = 2 * 1024**3
_WRITE_FLAGS: Final = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
# Python's audit events that change files, each with the positions of its path arguments.
_PATH_ARGUMENTS_BY_EVENT: Final = {
    "os.chmod": (0,),
    "os.chown": (0,),
    "os.link": (0, 1),
    "os.mkdir": (0,),
    "os.remove": (0,),
    "os.rename": (0, 1),
    "os.rmdir": (0,),
    "os.symlink": (1,),
    "os.truncate": (0,),
    "os.utime": (0,),
    "shutil.rmtree": (0,),
}
_REFUSED_EVENTS: Final = frozenset(
    {
        "os.exec",
        "os.fork",
        "os.kill",
        "os.killpg",
        "os.posix_spawn",
        "os.system",
        "socket.__new__",
        "subprocess.Popen",
    }
)


@dataclass(frozen=True)
class Died:
    """Takes the place of the result if a child crashed or ran out of time."""

    is_timeout: bool


class _Child(NamedTuple):
    task_index: int
    process: BaseProcess
    directory: tempfile.TemporaryDirectory[str]


def run_in_children(
    tasks: Sequence[Callable[[], _Result]], jobs: int
) -> Iterator[tuple[int, _Result | Died]]:
    """Run each task in its own child, ``jobs`` at a time. Yield its index and result at its end."""
    pending_tasks = deque(enumerate(tasks))
    children_by_sentinel: dict[int, _Child] = {}
    with tempfile.TemporaryDirectory(prefix="sluiceway-mutate-", dir=_scratch_parent()) as scratch:
        try:
            while pending_tasks or children_by_sentinel:
                while pending_tasks and len(children_by_sentinel) < jobs:
                    child = _start_child(*pending_tasks.popleft(), Path(scratch))
                    children_by_sentinel[child.process.sentinel] = child

                ready = wait(list(children_by_sentinel))
                for sentinel in [
                    sentinel for sentinel in children_by_sentinel if sentinel in ready
                ]:
                    child = children_by_sentinel.pop(sentinel)
                    yield child.task_index, _collect_result(child)
        finally:
            for child in children_by_sentinel.values():
                child.process.kill()
                child.process.join()
                child.directory.cleanup()


def limit_time(cpu_seconds: float) -> None:
    """End this child after that much more CPU time, or after ten times as long on the clock."""
    signal.setitimer(signal.ITIMER_PROF, cpu_seconds)
    # This catches a deadlock, and is generous because the machine may be busy.
    signal.setitimer(signal.ITIMER_REAL, 10 * cpu_seconds)


def _scratch_parent() -> str | None:
    """Prefer memory to a disk, since a replay spends much of its time creating small files."""
    if "TMPDIR" not in os.environ and os.access(_MEMORY_DIRECTORY, os.W_OK):
        return _MEMORY_DIRECTORY
    return None


def _start_child(task_index: int, task: Callable[[], object], scratch: Path) -> _Child:
    directory = tempfile.TemporaryDirectory(dir=scratch.resolve())
    context = multiprocessing.get_context("fork")
    process = context.Process(target=_run_task, args=(task, Path(directory.name)))
    process.start()
    return _Child(task_index, process, directory)


def _collect_result(child: _Child) -> Any:
    child.process.join()
    exit_code = child.process.exitcode
    child.process.close()
    with child.directory as path:
        if exit_code != 0:
            return Died(is_timeout=exit_code in (-signal.SIGPROF, -signal.SIGALRM))
        return pickle.loads(Path(path, "result").read_bytes())  # noqa: S301 - our child wrote it


def _run_task(task: Callable[[], object], directory: Path) -> NoReturn:
    exit_code = 1
    try:
        _confine(directory)
        (directory / "result").write_bytes(pickle.dumps(task()))
        exit_code = 0
    except Exception:  # noqa: BLE001 - the parent only learns that the child died
        traceback.print_exc()
    finally:
        # Unlike sys.exit, this doesn't wait for threads that a bug left running.
        os._exit(exit_code)


def _confine(directory: Path) -> None:
    """Allow no process, no socket, and writes only in ``directory``. This only stops accidents."""
    for signal_number in (signal.SIGINT, signal.SIGTERM, signal.SIGALRM, signal.SIGPROF):
        signal.signal(signal_number, signal.SIG_DFL)
    disable_core_dumps()
    with suppress(OSError, ValueError):
        resource.setrlimit(resource.RLIMIT_DATA, (_MAX_MEMORY_BYTES, _MAX_MEMORY_BYTES))

    sys.dont_write_bytecode = True
    sys.path[:] = [str(Path(entry).absolute()) for entry in sys.path]
    os.chdir(directory)
    os.environ["TMPDIR"] = str(directory)
    tempfile.tempdir = str(directory)
    allowed_prefix = f"{directory}{os.sep}"

    def audit(event: str, arguments: tuple[Any, ...]) -> None:
        if event in _REFUSED_EVENTS:
            raise PermissionError(f"a replay may not use {event}")
        opens_for_writing = event == "open" and arguments[2] & _WRITE_FLAGS
        positions = (0,) if opens_for_writing else _PATH_ARGUMENTS_BY_EVENT.get(event, ())
        for position in positions:
            is_file_descriptor = isinstance(arguments[position], int)
            if not is_file_descriptor:
                _check_path(os.fsdecode(arguments[position]), allowed_prefix)

    sys.addaudithook(audit)


def _check_path(path: str, allowed_prefix: str) -> None:
    absolute_path = os.path.abspath(path)  # noqa: PTH100 - unlike Path.absolute, it removes ".."
    if not f"{absolute_path}/".startswith(allowed_prefix):
        raise PermissionError(f"a replay may not change {path}")
