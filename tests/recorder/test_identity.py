import subprocess
import sys
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from recorder.clusters import identity
from recorder.clusters.identity import Identity

IGNORES_SIGTERM = (
    "import signal, time\nsignal.signal(signal.SIGTERM, signal.SIG_IGN)\nprint('ready', flush=True)\ntime.sleep(60)"
)


@pytest.fixture
def sleeper() -> Iterator["subprocess.Popen[bytes]"]:
    with subprocess.Popen(["/bin/sleep", "60"]) as process:
        yield process
        process.kill()


def identify(process: "subprocess.Popen[bytes]") -> Identity:
    process_identity = identity.identify(process.pid)
    assert process_identity is not None
    return process_identity


def test_a_process_is_alive_until_it_ends(sleeper: "subprocess.Popen[bytes]") -> None:
    process_identity = identify(sleeper)
    assert process_identity.alive

    sleeper.kill()
    sleeper.wait()

    assert not process_identity.alive
    assert identity.identify(sleeper.pid) is None


def test_zombie_counts_as_gone(sleeper: "subprocess.Popen[bytes]") -> None:
    process_identity = identify(sleeper)

    assert identity.terminate(process_identity)

    assert sleeper.returncode is None
    assert not process_identity.alive


def test_process_with_reused_pid_is_not_signalled(sleeper: "subprocess.Popen[bytes]") -> None:
    process_identity = replace(identify(sleeper), started="at another time")

    assert not process_identity.alive
    assert identity.terminate(process_identity)
    assert sleeper.poll() is None


def test_process_that_ignores_sigterm_is_killed() -> None:
    with subprocess.Popen([sys.executable, "-c", IGNORES_SIGTERM], stdout=subprocess.PIPE) as process:
        assert process.stdout is not None
        process.stdout.readline()

        assert identity.terminate(identify(process), seconds=0.2)

        assert process.wait() == -9


def test_ps_reports_start_time_without_proc(sleeper: "subprocess.Popen[bytes]") -> None:
    started = identity._read_start_time_from_ps(sleeper.pid)
    assert started
    assert identity._read_start_time_from_ps(sleeper.pid) == started

    sleeper.kill()
    sleeper.wait()

    assert identity._read_start_time_from_ps(sleeper.pid) is None


def test_command_name_may_contain_parentheses_and_spaces(tmp_path: Path) -> None:
    program = tmp_path / "a) S (b"
    program.symlink_to("/bin/sleep")
    with subprocess.Popen([program, "60"]) as process:
        assert identify(process).alive
        process.kill()


def test_identities_round_trip_through_private_file(tmp_path: Path) -> None:
    processes = {"keeper": Identity(7, "then"), "etcd": Identity(8, "now")}
    file = tmp_path / "processes.json"

    identity.write_identities(file, processes)

    assert list(identity.read_identities(file).items()) == list(processes.items())
    assert file.stat().st_mode & 0o777 == 0o600
    assert identity.read_identities(tmp_path / "none") == {}
