"""Locates a scenario's recordings and snapshots, and loads and saves the recordings.

A recording of the current format is one YAML file. A recording of format 1 is a directory with a
manifest, the files of each step, and one file for each output.
"""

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


def recording_path(scenario: Scenario, version: str) -> Path:
    return scenario.home / "recordings" / scenario.tool / version / f"{scenario.name}{SUFFIX}"


def snapshot_path(scenario: Scenario, version: str) -> Path:
    """Return the path of the data snapshot. The wording snapshot differs only in its suffix."""
    return scenario.file.parent / SNAPSHOTS_DIRECTORY / scenario.name / f"{version}.json"


def load(scenario: Scenario, version: str) -> Recording:
    """Load the scenario's recording, or raise a ``RecordingError`` that says how to record it."""
    try:
        return load_recording(recording_path(scenario, version))
    except RecordingError as error:
        raise RecordingError(f"{error}{how_to_record(scenario, version)}") from None


def check_recorded_version(scenario: Scenario, version: str, recording: Recording) -> None:
    """Raise ``RecordingError`` if ``recording`` was made with another version of the tool."""
    if recording.versions.get(scenario.tool) != version:
        raise RecordingError(
            f"{recording.path} was not made with {scenario.tool} {version}: it was copied or edited"
            f"{how_to_record(scenario, version)}"
        )


def how_to_record(scenario: Scenario, version: str) -> str:
    """Return a line with the record command, to append to an error that a new recording fixes."""
    advice = record_advice(scenario.tool, scenario.name, version)
    home = os.path.relpath(scenario.home)
    if home != ".":
        advice += f" --home {shlex.quote(home)}"
    return f"\n  {advice}"


def save(recording: Recording) -> None:
    """Write the recording unless its file is up to date, and remove its directory of format 1."""
    if not is_up_to_date(recording):
        _write_atomically(recording)

    format_1_directory = recording.path.with_suffix("")
    if (format_1_directory / MANIFEST).is_file():
        shutil.rmtree(format_1_directory)


def _write_atomically(recording: Recording) -> None:
    file = recording.path
    content = dump(recording).encode()
    if parse_recording(content, file) != recording:
        raise RecordingError(f"{file} would not read back as it was recorded")

    file.parent.mkdir(parents=True, exist_ok=True)
    temporary_file = file.with_name(f".{file.name}.new")
    try:
        temporary_file.write_bytes(content)
        temporary_file.replace(file)
    finally:
        temporary_file.unlink(missing_ok=True)


def is_up_to_date(recording: Recording) -> bool:
    """Return whether the saved file has the same content and was made from the same scenario."""
    if not matches_saved(recording):
        return False
    if not recording.scenario_digest:
        return True
    saved = load_recording(recording.path)
    return recording.scenario_digest == pins.find_scenario_digest(saved)


def matches_saved(recording: Recording) -> bool:
    """Return whether the saved file has the same content, ignoring cluster and server version."""
    try:
        saved = load_recording(recording.path)
    except RecordingError:
        return False

    # The paths differ if the saved recording is a directory of format 1.
    if saved.path != recording.path:
        return False
    if _comparable_metadata(saved) != _comparable_metadata(recording):
        return False
    if saved.steps == recording.steps:
        return True
    return saved.steps == _replace_server_version(recording, saved.versions.get("server", ""))


def _comparable_metadata(recording: Recording) -> Recording:
    return replace(
        recording,
        cluster="",
        versions={**recording.versions, "server": ""},
        steps=(),
        scenario_digest="",
    )


def _replace_server_version(recording: Recording, new_version: str) -> tuple[RecordedStep, ...]:
    """Return the steps with another server version. It appears in helm's arguments and output."""
    old_version = recording.versions.get("server", new_version)

    def convert(command: RecordedCommand) -> RecordedCommand:
        argv = tuple(word.replace(old_version, new_version) for word in command.invocation.argv)
        stdout = command.stdout.replace(old_version.encode(), new_version.encode())
        return replace(command, invocation=replace(command.invocation, argv=argv), stdout=stdout)

    return tuple(
        replace(step, commands=tuple(map(convert, step.commands))) for step in recording.steps
    )


def find_extra_files(directory: Path) -> list[Path]:
    """Return the files in a recording of format 1 that are not part of the recording."""
    used_names = {MANIFEST}
    for step in load_recording(directory).steps:
        used_names.update(f"files/{step.name}/{name}" for name in step.files)

    # Only the manifest knows the names of the output files.
    manifest = yaml.safe_load((directory / MANIFEST).read_bytes())
    for manifest_step in manifest["steps"]:
        for command in manifest_step["commands"]:
            used_names.update((command.get("stdout"), command.get("stderr")))

    extra_names = read_files(directory).keys() - used_names
    return [directory / name for name in sorted(extra_names)]
