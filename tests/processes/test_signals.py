# ruff: noqa: PT012 - a signal interrupts a block of several statements
"""Signals to Sluiceway itself. A small separate program plays one of its commands."""

import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest

from sluiceway.processes import Command, ProcessRunner, interrupted_by
from sluiceway.processes.signals import Interrupted, handle_signals

PROGRAM = """
import sys, time
from pathlib import Path
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.processes import Command, ProcessRunner
from sluiceway.processes.signals import Interrupted, handle_signals

IGNORE = "import signal; signal.signal(signal.SIGINT, signal.SIG_IGN); "
TOOL = "import os, pathlib, time; pathlib.Path('pid').write_text(str(os.getpid())); time.sleep(60)"

def command(program):
    return Command((sys.executable, "-I", "-S", "-c", program), cwd=Path.cwd())

def runner(grace):
    return ProcessRunner(environment={}, relay=sys.stderr.write, shown=print, grace=grace)

def say(text):
    print(text, flush=True)

try:
    with handle_signals() as signals:
        BODY
        say("went on")
except Interrupted as error:
    say(error)
    sys.exit(error.exit_code)
"""

WAITING = """
        with private_directory() as directory, runner(grace=0.1) as at:
            running = at.start(command(IGNORE + TOOL))
            (directory / "manifests.yaml").touch()
            say(directory)
            running.wait()
            say("not reached")
"""

FINISHING = """
        with signals.deferred(), private_directory() as directory, runner(grace=0.1) as at:
            running = at.start(command(IGNORE + TOOL))
            say(directory)
            say(running.wait().ended)
            say(at.run(command("print(1)")).ended)
"""

STUBBORN = """
        with signals.deferred(), private_directory() as directory, runner(grace=60) as at:
            running = at.start(command(IGNORE + TOOL))
            say(directory)
            running.wait()
            say("not reached")
"""

LEAVING = """
        with runner(grace=20) as at:
            running = at.start(command(TOOL))
            while not Path("go").exists():
                time.sleep(0.02)
        say(running.wait().exit_code)
"""


@contextmanager
def program(body: str, directory: Path, *, before: str = "") -> Iterator["subprocess.Popen[str]"]:
    """Run a program with this body in a session of its own; it is ended in any case."""
    script = PROGRAM.replace("        BODY", body.strip("\n"))
    argv = ["/bin/sh", "-c", f'{before} exec "$0" -S -c "$1"', sys.executable, script]
    environment = {**os.environ, "TMPDIR": str(directory), "PYTHONPATH": os.getcwd()}  # noqa: PTH109
    with subprocess.Popen(
        argv,
        cwd=directory,
        env=environment,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        text=True,
        start_new_session=True,
    ) as process:
        try:
            yield process
        finally:
            process.kill()


def output_lines(process: "subprocess.Popen[str]") -> list[str]:
    return process.communicate(timeout=40)[0].split("\n")[:-1]


def wait_for_tool_pid(directory: Path) -> int:
    """Return the tool's process id as soon as it runs."""
    for _ in range(1000):
        if (text := (directory / "pid").read_text() if (directory / "pid").exists() else "") != "":
            return int(text)
        time.sleep(0.02)
    raise TimeoutError


def is_running(pid: int) -> bool:
    state = subprocess.run(["ps", "-o", "stat=", "-p", str(pid)], capture_output=True, text=True, check=False)  # noqa: S607
    return state.stdout.strip() != "" and not state.stdout.startswith("Z")


def private_directories_in(directory: Path) -> list[Path]:
    return list((directory / f"sluiceway-{os.geteuid()}").iterdir())


@pytest.mark.slow
def test_a_signal_leaves_no_tool_and_no_private_file(tmp_path: Path) -> None:
    number = signal.SIGHUP  # tests/commands/test_interrupts.py sends all three
    with program(WAITING, tmp_path) as process:
        tool = wait_for_tool_pid(tmp_path)
        assert is_running(tool)
        process.send_signal(number)
        assert output_lines(process)[1:] == [f"ended by {number.name}"]
    assert process.returncode == 128 + number
    assert not is_running(tool)
    assert private_directories_in(tmp_path) == []


@pytest.mark.slow
def test_deferred_run_returns_its_results_first(tmp_path: Path) -> None:
    with program(FINISHING, tmp_path) as process:
        tool = wait_for_tool_pid(tmp_path)
        process.terminate()
        assert output_lines(process)[1:] == ["interrupted", "interrupted", "went on", "ended by SIGTERM"]
    assert process.returncode == 143
    assert not is_running(tool)
    assert private_directories_in(tmp_path) == []


@pytest.mark.slow
def test_second_signal_kills_at_once_unless_it_comes_within_a_second(tmp_path: Path) -> None:
    with program(STUBBORN, tmp_path) as process:
        tool = wait_for_tool_pid(tmp_path)
        process.send_signal(signal.SIGINT)
        with pytest.raises(subprocess.TimeoutExpired):
            process.wait(0.2)
        process.send_signal(signal.SIGINT)
        with pytest.raises(subprocess.TimeoutExpired):
            process.wait(1.2)
        assert is_running(tool)
        process.send_signal(signal.SIGTERM)
        assert output_lines(process)[1:] == ["ended by SIGTERM"]
    assert not is_running(tool)
    assert private_directories_in(tmp_path) == []


@pytest.mark.slow
def test_tools_get_sigint_even_if_it_was_ignored_at_start(tmp_path: Path) -> None:
    with program(LEAVING, tmp_path, before="trap '' INT HUP;") as process:
        tool = wait_for_tool_pid(tmp_path)
        process.send_signal(signal.SIGINT)
        process.send_signal(signal.SIGHUP)
        (tmp_path / "go").touch()
        assert output_lines(process) == [str(-signal.SIGINT), "went on"]
    assert process.returncode == 0
    assert not is_running(tool)


def test_interrupted_is_raised_immediately_and_only_once() -> None:
    with pytest.raises(Interrupted) as caught, handle_signals() as signals:
        try:
            signal.raise_signal(signal.SIGTERM)
            pytest.fail("the signal went by")
        finally:
            signal.raise_signal(signal.SIGTERM)  # while cleaning up
            signal.raise_signal(signal.SIGINT)
            seen = interrupted_by(), signals.signal_number
    assert seen == (signal.SIGTERM, signal.SIGTERM)
    assert (caught.value.signal_number, caught.value.exit_code) == (signal.SIGTERM, 143)
    assert not isinstance(caught.value, Exception)


def test_deferred_signal_is_raised_on_exit() -> None:
    reported = False
    with pytest.raises(Interrupted, match="ended by SIGINT"), handle_signals() as signals, signals.deferred():
        signal.raise_signal(signal.SIGINT)
        reported = True
    assert reported


def test_swallowed_interrupt_is_raised_again_on_exit() -> None:
    with pytest.raises(Interrupted), handle_signals(), suppress(Interrupted):
        signal.raise_signal(signal.SIGTERM)


def test_exception_of_the_run_wins_over_a_deferred_signal() -> None:
    with pytest.raises(ZeroDivisionError), handle_signals() as signals, signals.deferred():
        signal.raise_signal(signal.SIGTERM)
        raise ZeroDivisionError


def test_signal_wakes_the_main_thread() -> None:
    timer = threading.Timer(0.05, os.kill, (os.getpid(), signal.SIGTERM))
    with pytest.raises(Interrupted), handle_signals():
        timer.start()
        threading.Event().wait(20)


def test_exit_restores_the_previous_handlers() -> None:
    numbers = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGCHLD)
    before = [signal.getsignal(number) for number in numbers]
    with pytest.raises(Interrupted), handle_signals():
        signal.raise_signal(signal.SIGHUP)
    with handle_signals() as signals:
        assert interrupted_by() is None
    assert signals.signal_number is None
    assert [signal.getsignal(number) for number in numbers] == before


def test_exit_codes_are_kept_even_if_sigchld_was_ignored_at_start(tmp_path: Path) -> None:
    before = signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    try:
        with (
            handle_signals(),
            ProcessRunner(environment=dict(os.environ), relay=print, shown=print) as runner,
        ):
            assert runner.run(Command(("false",), cwd=tmp_path)).exit_code == 1
        assert signal.getsignal(signal.SIGCHLD) == signal.SIG_IGN
    finally:
        signal.signal(signal.SIGCHLD, before)
