import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from recorder.clusters import identity
from recorder.clusters.base import ClusterError
from recorder.clusters.process_group import PROCESSES_FILE, ProcessGroup
from tests.recorder.programs import wait_until

ROOT = Path(__file__).parents[2]
SLEEP = ["/bin/sleep", "60"]


@pytest.fixture
def group(tmp_path: Path) -> Iterator[ProcessGroup]:
    process_group = ProcessGroup(tmp_path / "clusters" / "one")
    yield process_group
    process_group.close()


def test_the_directory_is_private_and_new(group: ProcessGroup) -> None:
    assert group.directory.stat().st_mode & 0o777 == 0o700

    with pytest.raises(ClusterError, match=r"already exists: stop that cluster with 'sluiceway-recorder cluster down'"):
        ProcessGroup(group.directory)


def test_close_kills_processes_and_removes_directory(group: ProcessGroup) -> None:
    group.start("one", SLEEP, {})
    group.start("two", SLEEP, {})
    assert list(group.identities) == ["keeper", "one", "two"]
    assert all(process.alive for process in group.identities.values())
    assert identity.read_identities(group.directory / PROCESSES_FILE) == group.identities

    group.close()

    assert not any(process.alive for process in group.identities.values())
    assert not group.directory.exists()


@pytest.mark.parametrize("groups", ["+m", "-m"], ids=["same-group", "own-group"])
def test_stop_kills_child_processes(group: ProcessGroup, groups: str) -> None:
    group.start("parent", ["/bin/bash", "-c", f"set {groups}; sleep 600 & echo $! ; wait"], {"PATH": "/usr/bin:/bin"})
    wait_until(lambda: group.read_log("parent").endswith("\n"))
    child = identity.identify(int(group.read_log("parent")))
    assert child is not None

    group.stop("parent")

    wait_until(lambda: not child.alive)


def test_exited_process_has_exit_code_and_log(group: ProcessGroup) -> None:
    group.start("one", ["/bin/sh", "-c", "echo out; echo err >&2; exit 3"], {})
    group.start("two", SLEEP, {})

    wait_until(lambda: bool(group.exit_codes()))

    assert group.exit_codes() == {"one": 3}
    assert group.read_log("one") == "out\nerr\n"


def test_a_stopped_process_can_be_started_again(group: ProcessGroup) -> None:
    group.start("one", SLEEP, {})
    first = group.identities["one"]
    group.stop("one")
    assert not first.alive
    assert group.exit_codes() == {}

    group.start("one", SLEEP, {})

    assert group.identities["one"].alive
    assert group.identities["one"] != first


def test_duplicate_name_is_rejected(group: ProcessGroup) -> None:
    group.start("one", SLEEP, {})

    with pytest.raises(ClusterError, match="one could not be started: a process with that name was already started"):
        group.start("one", SLEEP, {})


def test_missing_program_is_reported(group: ProcessGroup) -> None:
    with pytest.raises(ClusterError, match="one could not be started: No such file or directory"):
        group.start("one", ["/nowhere/program"], {})


def test_a_process_sees_only_the_environment_it_is_given(group: ProcessGroup) -> None:
    group.start("one", ["/usr/bin/env"], {"ONLY": "this"})
    wait_until(lambda: bool(group.exit_codes()))

    assert group.read_log("one") == "ONLY=this\n"


def test_cleanup_command_runs_after_processes_are_killed(group: ProcessGroup, tmp_path: Path) -> None:
    group.start("one", SLEEP, {})
    pid = group.identities["one"].pid
    group.run_on_close(["/bin/sh", "-c", f"kill -0 {pid} 2>/dev/null; echo $? > {tmp_path}/alive"], {})

    group.close()

    assert (tmp_path / "alive").read_text(encoding="utf-8") == "1\n"


def test_failed_cleanup_command_is_reported(tmp_path: Path) -> None:
    group = ProcessGroup(tmp_path / "one")
    group.run_on_close(["/bin/false"], {})

    with pytest.raises(ClusterError, match=r"the cleanup command failed \(exit code 1\)"):
        group.close()

    assert not group.directory.exists()


def test_close_cleans_up_after_killed_keeper(group: ProcessGroup) -> None:
    group.start("one", SLEEP, {})
    os.kill(group.identities["keeper"].pid, signal.SIGKILL)
    wait_until(lambda: not group.identities["keeper"].alive)

    with pytest.raises(ClusterError, match="the helper process that manages the cluster has exited"):
        group.exit_codes()
    group.close()

    assert not group.identities["one"].alive
    assert not group.directory.exists()


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGKILL])
def test_keeper_cleans_up_when_owner_is_killed(tmp_path: Path, number: signal.Signals) -> None:
    directory = tmp_path / "one"
    script = (
        "import sys, time\nfrom pathlib import Path\nfrom recorder.clusters.process_group import ProcessGroup\n"
        f"group = ProcessGroup(Path({str(directory)!r}))\ngroup.start('one', {SLEEP!r}, {{}})\n"
        # The sleeps are short, since a signal that arrives just before one is handled only after it.
        "print('ready', flush=True)\nfor _ in range(600): time.sleep(0.1)"
    )
    with subprocess.Popen(
        [sys.executable, "-c", script], cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
    ) as owner:
        assert owner.stdout is not None
        assert owner.stdout.readline() == b"ready\n"
        processes = identity.read_identities(directory / PROCESSES_FILE)
        owner.send_signal(number)
        owner.wait(10)

    wait_until(lambda: not directory.exists())
    wait_until(lambda: not any(process.alive for process in processes.values()))


def test_detached_group_runs_until_keeper_gets_sigterm(group: ProcessGroup) -> None:
    group.start("one", SLEEP, {})
    keeper, sleeper = group.identities["keeper"], group.identities["one"]

    group.detach()

    time.sleep(0.2)
    assert sleeper.alive
    os.kill(keeper.pid, signal.SIGTERM)
    wait_until(lambda: not group.directory.exists())
    assert not sleeper.alive


def test_detached_keeper_releases_output_streams(tmp_path: Path) -> None:
    directory = tmp_path / "one"
    script = (
        "from pathlib import Path\nfrom recorder.clusters.process_group import ProcessGroup\n"
        f"group = ProcessGroup(Path({str(directory)!r}))\ngroup.start('one', {SLEEP!r}, {{}})\ngroup.detach()"
    )

    result = subprocess.run([sys.executable, "-c", script], cwd=ROOT, capture_output=True, timeout=20, check=False)

    assert (result.returncode, result.stdout, result.stderr) == (0, b"", b"")
    processes = identity.read_identities(directory / PROCESSES_FILE)
    assert processes["one"].alive
    assert identity.terminate(processes["keeper"])
    assert not processes["one"].alive


def test_abandon_keeps_directory_and_skips_cleanup(tmp_path: Path) -> None:
    group = ProcessGroup(tmp_path / "one")
    group.run_on_close(["/bin/sh", "-c", f"touch {tmp_path}/ran"], {})
    keeper = group.identities["keeper"]

    group.abandon()

    assert group.directory.exists()
    assert not keeper.alive
    assert not (tmp_path / "ran").exists()
