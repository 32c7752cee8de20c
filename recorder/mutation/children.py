"""Runs functions in forked, confined child processes. A planted bug can do anything, also delete the wrong file."""

import multiprocessing
import os
import pickle
import resource
import signal
import sys
import tempfile
import traceback
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from multiprocessing.connection import wait
from multiprocessing.process import BaseProcess
from pathlib import Path
from typing import Any, Final, NoReturn, TypeVar

from sluiceway.processes.temp_dirs import disable_core_dumps

_Result = TypeVar("_Result")

_MEMORY: Final = "/dev/shm"  # noqa: S108 - only for a private directory with a random name
_MOST_MEMORY: Final = 2 * 1024**3
_WRITE_FLAGS: Final = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
_CHANGED_PATHS: Final = {
    "os.chmod": (0,), "os.chown": (0,), "os.link": (0, 1), "os.mkdir": (0,), "os.remove": (0,), "os.rename": (0, 1),
    "os.rmdir": (0,), "os.symlink": (1,), "os.truncate": (0,), "os.utime": (0,), "shutil.rmtree": (0,),
}  # fmt: skip
"""Python's audit events that change files, with the positions of the paths."""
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
    """The result of a child that gave none."""

    is_timeout: bool


def run_in_children(
    tasks: Sequence[Callable[[], _Result]], jobs: int
) -> Iterator[tuple[int, _Result | Died]]:
    """Run each task in a child of its own, ``jobs`` at a time. Yield each task's index and result as it ends."""
    context = multiprocessing.get_context("fork")
    waiting = list(enumerate(tasks))[::-1]
    running: dict[int, tuple[int, BaseProcess, tempfile.TemporaryDirectory[str]]] = {}
    with tempfile.TemporaryDirectory(prefix="sluiceway-mutate-", dir=_scratch_parent()) as scratch:
        try:
            while waiting or running:
                while waiting and len(running) < jobs:
                    index, task = waiting.pop()
                    directory = tempfile.TemporaryDirectory(dir=Path(scratch).resolve())
                    started = context.Process(target=_child, args=(task, Path(directory.name)))
                    started.start()
                    running[started.sentinel] = index, started, directory
                ended = wait(list(running))
                for index, process, directory in [
                    running.pop(sentinel) for sentinel in [*running] if sentinel in ended
                ]:
                    process.join()
                    with directory as path:
                        result = _result(process, Path(path))
                    process.close()
                    yield index, result
        finally:
            for _, process, directory in running.values():
                process.kill()
                process.join()
                directory.cleanup()


def _scratch_parent() -> str | None:
    """Prefer memory to a disk, unless the user chose: much of a replay's time goes into making small files."""
    return _MEMORY if "TMPDIR" not in os.environ and os.access(_MEMORY, os.W_OK) else None


def _result(process: BaseProcess, directory: Path) -> Any:
    if process.exitcode == 0:
        return pickle.loads((directory / "result").read_bytes())  # noqa: S301 - our own child wrote it
    return Died(is_timeout=process.exitcode in (-signal.SIGPROF, -signal.SIGALRM))


def limit_time(cpu_seconds: float) -> None:
    """End this child after so much more CPU time, or if it sleeps or deadlocks. A busy machine is given its time."""
    signal.setitimer(signal.ITIMER_PROF, cpu_seconds)
    signal.setitimer(signal.ITIMER_REAL, 10 * cpu_seconds)


def _child(task: Callable[[], object], directory: Path) -> NoReturn:
    exit_code = 1
    try:
        _confine(directory)
        (directory / "result").write_bytes(pickle.dumps(task()))
        exit_code = 0
    except Exception:  # noqa: BLE001 - a fault of the recorder: the parent only learns that the child died
        traceback.print_exc()
    finally:
        os._exit(exit_code)  # does not wait for threads that a bug left running


def _confine(directory: Path) -> None:
    """Allow writes below ``directory`` only, and no process or socket. This stops accidents, not attacks."""
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGALRM, signal.SIGPROF):
        signal.signal(number, signal.SIG_DFL)
    disable_core_dumps()
    with suppress(OSError, ValueError):
        resource.setrlimit(resource.RLIMIT_DATA, (_MOST_MEMORY, _MOST_MEMORY))
    sys.dont_write_bytecode = True
    sys.path[:] = [str(Path(entry).absolute()) for entry in sys.path]
    os.chdir(directory)
    tempfile.tempdir = os.environ["TMPDIR"] = str(directory)
    inside = f"{directory}{os.sep}"

    def audit(event: str, arguments: tuple[Any, ...]) -> None:
        if event in _REFUSED_EVENTS:
            raise PermissionError(f"a replay may not use {event}")
        is_write = event == "open" and arguments[2] & _WRITE_FLAGS
        for position in (0,) if is_write else _CHANGED_PATHS.get(event, ()):
            path = arguments[position]
            # it drops ".." too
            if not isinstance(
                path, int
            ) and not f"{os.path.abspath(os.fsdecode(path))}/".startswith(inside):  # noqa: PTH100
                raise PermissionError(f"a replay may not change {os.fsdecode(path)}")

    sys.addaudithook(audit)
