"""The command ``convert``: turns recordings of format 1, each a directory, into files."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Annotated

import typer

from recorder import store
from sluiceway.model.text import format_count, make_visible
from sluiceway.recordings import RecordingError
from sluiceway.recordings.format import MANIFEST, SUFFIX
from sluiceway.recordings.reading import load_recording

Places = Annotated[
    list[Path] | None,
    typer.Argument(
        exists=True,
        file_okay=False,
        help="Recordings, or directories above them. Default: recordings.",
    ),
]


def convert(places: Places = None) -> None:
    """Turn each recording that is a directory into one file with the same texts. Exits 1 when one had to stay.

    Example: sluiceway-recorder convert recordings
    """
    if not places and not Path("recordings").is_dir():
        raise typer.BadParameter(
            "there is no directory recordings here: name the one that holds them"
        )
    found = sorted(
        {each for place in places or [Path("recordings")] for each in _directories(place.resolve())}
    )
    converted = 0
    for directory in found:
        try:
            _convert(directory)
            converted += 1
        except (RecordingError, OSError) as error:
            typer.echo(f"recorder: not converted: {make_visible(str(error))}", err=True)
    typer.echo(
        f"Converted {format_count(converted, 'recording')}."
        if found
        else "No recording of format 1 is there."
    )
    raise typer.Exit(0 if converted == len(found) else 1)


def _directories(place: Path) -> Iterator[Path]:
    manifest = place / MANIFEST
    # The file of a scenario that is called `recording` has the same name.
    if manifest.is_file() and not manifest.read_bytes().startswith(b"format: 2"):
        yield place
        return
    for below in place.iterdir():
        if below.is_dir() and not below.is_symlink() and not below.name.startswith("."):
            yield from _directories(below)


def _convert(directory: Path) -> None:
    recording = replace(
        load_recording(directory), path=directory.with_name(directory.name + SUFFIX)
    )
    if recording.path.exists() and not store.holds(recording):
        raise RecordingError(
            f"{recording.path} is there already, and differs from {directory}: remove one of them"
        )
    if added := store.added_files(directory):
        raise RecordingError(
            f"{added[0]} is no part of the recording, and would be lost: move it away"
        )
    store.save(recording)
