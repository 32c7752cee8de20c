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
    """What was started; SIGTERM comes to this process when the program runs and ``Popen`` has not returned."""
    started = []

    class Asked(subprocess.Popen):  # type: ignore[type-arg]
        def __init__(self, *arguments: Any, **options: Any) -> None:
            super().__init__(*arguments, **options)
            started.append(self)
            os.kill(os.getpid(), signal.SIGTERM)

    before = signal.getsignal(signal.SIGTERM)
    sigterm.exit_on_sigterm()
    monkeypatch.setattr(subprocess, "Popen", Asked)
    yield started
    signal.signal(signal.SIGTERM, before)


def test_a_program_that_was_just_started_is_ended_too(started: list["subprocess.Popen[str]"]) -> None:
    with pytest.raises(SystemExit) as caught:
        sigterm.run(SLEEP, timeout=20)

    assert caught.value.code == 128 + signal.SIGTERM
    assert [program.poll() for program in started] == [-signal.SIGKILL]


def test_a_program_that_takes_too_long_is_ended() -> None:
    with pytest.raises(subprocess.TimeoutExpired):
        sigterm.run(SLEEP, timeout=0.1)


def test_what_a_program_says_comes_back_and_the_next_is_not_held_back() -> None:
    with pytest.raises(FileNotFoundError):
        sigterm.run(["/absent"])

    assert not sigterm._deferral.active
    done = sigterm.run(["/bin/sh", "-c", "echo said; exit 3"], stdout=subprocess.PIPE)
    assert (done.returncode, done.stdout) == (3, "said\n")
