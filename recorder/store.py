"""The files of recordings and snapshots: where they are, and how one is saved whole or not at all."""

import os
import shlex
import shutil
from dataclasses import replace
from pathlib import Path

import yaml

from recorder import pins
from recorder.scenarios.model import Scenario
from recorder.writing import dump
from sluiceway.recordings import RecordedCommand, RecordedStep, Recording, RecordingError
from sluiceway.recordings.format import MANIFEST, SUFFIX
from sluiceway.recordings.missing import record_advice
from sluiceway.recordings.reading import load_recording, parse_recording, read_files

SNAPSHOTS_DIRECTORY = "snapshots"
WORDING_SUFFIX = ".txt"
"""The suffix of a wording snapshot, which lies beside the data snapshot."""


def recording_path(scenario: Scenario, version: str) -> Path:
    """Return the file of ``scenario``'s recording with the tool's ``version``."""
    return scenario.home / "recordings" / scenario.tool / version / f"{scenario.name}{SUFFIX}"


def snapshot_path(scenario: Scenario, version: str) -> Path:
    """Return the file of that recording's data snapshot."""
    return scenario.file.parent / SNAPSHOTS_DIRECTORY / scenario.name / f"{version}.json"


def load(scenario: Scenario, version: str) -> Recording:
    """Return ``scenario``'s recording with ``version``; raise ``RecordingError`` that says how to record it."""
    try:
        return load_recording(recording_path(scenario, version))
    except RecordingError as error:
        raise RecordingError(f"{error}{how_to_record(scenario, version)}") from None


def check_recorded_version(scenario: Scenario, version: str, recording: Recording) -> None:
    """Raise ``RecordingError`` if ``recording`` stands in the place of a ``version`` that did not make it."""
    if recording.versions.get(scenario.tool) != version:
        raise RecordingError(
            f"{recording.path} was not made with {scenario.tool} {version}: it was copied or edited"
            f"{how_to_record(scenario, version)}"
        )


def how_to_record(scenario: Scenario, version: str) -> str:
    """Return the last line of an error that a new recording fixes."""
    home = os.path.relpath(scenario.home)
    elsewhere = "" if home == "." else f" --home {shlex.quote(home)}"
    return f"\n  {record_advice(scenario.tool, scenario.name, version)}{elsewhere}"


def find_extra_files(directory: Path) -> list[Path]:
    """Return the files in a recording of format 1 that are no part of it."""
    named = {
        f"files/{step.name}/{file}"
        for step in load_recording(directory).steps
        for file in step.files
    }
    for step in yaml.safe_load((directory / MANIFEST).read_bytes())["steps"]:
        named |= {
            command.get(stream) for command in step["commands"] for stream in ("stdout", "stderr")
        }
    return [directory / name for name in sorted(read_files(directory).keys() - named - {MANIFEST})]


def matches_saved(recording: Recording) -> bool:
    """Tell whether ``recording``'s file says the same already, whichever cluster and server made either."""
    try:
        there = load_recording(recording.path)
    except RecordingError:
        return False
    alike = there.path == recording.path and _heading(there) == _heading(recording)
    return alike and there.steps in (
        recording.steps,
        _steps_on(there.versions.get("server", ""), recording),
    )


def is_up_to_date(recording: Recording) -> bool:
    """Tell whether ``recording``'s file :func:`holds` the same, and is known to be of the same scenario."""
    return matches_saved(recording) and recording.scenario_digest in (
        "",
        pins.find_scenario_digest(load_recording(recording.path)),
    )


def _heading(recording: Recording) -> Recording:
    return replace(
        recording,
        cluster="",
        versions={**recording.versions, "server": ""},
        steps=(),
        scenario_digest="",
    )


def _steps_on(server: str, recording: Recording) -> tuple[RecordedStep, ...]:
    """Return the steps with the version ``server`` in place of their own server's, which helm prints and is told."""
    own = recording.versions.get("server", server)

    def moved(command: RecordedCommand) -> RecordedCommand:
        asked = replace(
            command.invocation,
            argv=tuple(word.replace(own, server) for word in command.invocation.argv),
        )
        return replace(
            command, invocation=asked, stdout=command.stdout.replace(own.encode(), server.encode())
        )

    return tuple(
        replace(step, commands=tuple(map(moved, step.commands))) for step in recording.steps
    )


def save(recording: Recording) -> None:
    """Write ``recording``'s file, unless it :func:`is_up_to_date`. It replaces a directory of format 1."""
    if not is_up_to_date(recording):
        _write(recording)
    directory = recording.path.with_suffix("")
    if (directory / MANIFEST).is_file():
        shutil.rmtree(directory)


def _write(recording: Recording) -> None:
    file, data = recording.path, dump(recording).encode()
    if parse_recording(data, file) != recording:
        raise RecordingError(f"{file} would not read back as it was recorded")
    file.parent.mkdir(parents=True, exist_ok=True)
    aside = file.with_name(f".{file.name}.new")
    try:
        aside.write_bytes(data)
        aside.replace(file)
    finally:
        aside.unlink(missing_ok=True)
