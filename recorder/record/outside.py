"""Runs the commands of ``outside`` steps, which simulate what other people do to a stack."""

import subprocess
from collections.abc import Mapping
from pathlib import Path

from recorder.clusters.admin import Admin
from recorder.clusters.api import wait_until
from recorder.clusters.process_group import ProcessGroup
from recorder.scenarios.steps import Outside
from recorder.yaml_lines import ScenarioError

TIMEOUT_SECONDS = 60.0


def run_in_foreground(
    step: Outside,
    program: str,
    directory: Path,
    environment: Mapping[str, str],
    admin: Admin | None,
) -> subprocess.CompletedProcess[bytes] | None:
    """Run ``step`` and return its result, or None if it was killed as ``killed_after`` asks."""
    argv = [program, *step.argv[1:]]
    timeout = step.killed_after or TIMEOUT_SECONDS
    with subprocess.Popen(
        argv,
        cwd=directory,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
    ) as process:
        try:
            stdout, stderr = process.communicate(timeout=timeout)
        except subprocess.TimeoutExpired:
            if not step.killed_after:
                raise ScenarioError(f"{step.argv[0]} timed out after {timeout:g} seconds") from None
            if step.not_before and admin:
                _wait_for_object(admin, step.not_before)
            return None
        finally:
            process.kill()

    if step.killed_after:
        raise ScenarioError(f"{step.argv[0]} ended before it was killed, after {timeout:g} seconds")
    return subprocess.CompletedProcess(argv, process.returncode, stdout, stderr)


def start_in_background(
    step: Outside,
    program: str,
    directory: Path,
    environment: Mapping[str, str],
    group: ProcessGroup,
) -> None:
    """Start ``step`` in ``group``, and return when it has printed the text of ``step.running``."""
    argv = ["/bin/sh", "-c", 'cd "$0" && exec "$@"', str(directory), program, *step.argv[1:]]
    group.start("outside", argv, environment)

    def has_printed() -> bool:
        if group.exit_codes():
            raise ScenarioError(f"{step.argv[0]} exited, but it should keep running")
        return step.running in group.read_log("outside")

    wait_until(f"{step.argv[0]} printing {step.running!r}", has_printed, seconds=TIMEOUT_SECONDS)


def _wait_for_object(admin: Admin, kind_and_name: str) -> None:
    def exists() -> bool:
        return any(
            f"{live_object['kind']}/{live_object['metadata']['name']}" == kind_and_name
            for live_object in admin.read_objects().values()
        )

    wait_until(f"waiting for {kind_and_name}", exists, seconds=TIMEOUT_SECONDS)
