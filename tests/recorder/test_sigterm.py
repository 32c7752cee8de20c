import os
import signal
import subprocess
from collections.abc import Iterator
from typing import Any

import pytest

from recorder import sigterm

SLEEP = ("/bin/sleep", "60")


@pytest.fixture
def started(monkeypatch: pytest.MonkeyPatch) -> Iterator[list["subprocess.Popen[str]"]]:
    """Collect started programs, and send SIGTERM to this process before ``Popen`` returns."""
    started = []

    class TerminatedPopen(subprocess.Popen):  # type: ignore[type-arg]
        def __init__(self, *arguments: Any, **options: Any) -> None:
            super().__init__(*arguments, **options)
            started.append(self)
            os.kill(os.getpid(), signal.SIGTERM)

    before = signal.getsignal(signal.SIGTERM)
    sigterm.exit_on_sigterm()
    monkeypatch.setattr(subprocess, "Popen", TerminatedPopen)
    yield started
    signal.signal(signal.SIGTERM, before)


def test_sigterm_during_start_kills_program(started: list["subprocess.Popen[str]"]) -> None:
    with pytest.raises(SystemExit) as caught:
        sigterm.run(SLEEP, timeout=20)

    assert caught.value.code == 128 + signal.SIGTERM
    assert [program.poll() for program in started] == [-signal.SIGKILL]


def test_timeout_kills_program() -> None:
    with pytest.raises(subprocess.TimeoutExpired):
        sigterm.run(SLEEP, timeout=0.1)


def test_run_returns_output_after_failed_start() -> None:
    with pytest.raises(FileNotFoundError):
        sigterm.run(["/absent"])

    assert not sigterm._deferral.active
    result = sigterm.run(["/bin/sh", "-c", "echo said; exit 3"], stdout=subprocess.PIPE)
    assert (result.returncode, result.stdout) == (3, "said\n")
