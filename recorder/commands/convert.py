"""The ``convert`` command, which turns recordings of format 1, each a directory, into files."""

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

Directories = Annotated[
    list[Path] | None,
    typer.Argument(
        exists=True,
        file_okay=False,
        help="Recordings, or directories above them. Default: recordings.",
    ),
]


def convert(places: Directories = None) -> None:
    """Convert each recording that is a directory into one file. Exits with 1 if one can't be.

    Example: sluiceway-recorder convert recordings
    """
    if not places and not Path("recordings").is_dir():
        raise typer.BadParameter(
            "there is no directory recordings here: name the one that holds them"
        )
    directories: set[Path] = set()
    for search_root in places or [Path("recordings")]:
        directories.update(_find_old_recordings(search_root.resolve()))
    if not directories:
        typer.echo("No recording of format 1 is there.")
        return

    converted_count = 0
    for directory in sorted(directories):
        try:
            _convert_recording(directory)
            converted_count += 1
        except (RecordingError, OSError) as error:
            typer.echo(f"recorder: not converted: {make_visible(str(error))}", err=True)
    typer.echo(f"Converted {format_count(converted_count, 'recording')}.")
    raise typer.Exit(0 if converted_count == len(directories) else 1)


def _find_old_recordings(directory: Path) -> Iterator[Path]:
    manifest = directory / MANIFEST
    # A format 2 recording of a scenario named "recording" has the same file name.
    if manifest.is_file() and not manifest.read_bytes().startswith(b"format: 2"):
        yield directory
        return
    for child in directory.iterdir():
        if child.is_dir() and not child.is_symlink() and not child.name.startswith("."):
            yield from _find_old_recordings(child)


def _convert_recording(directory: Path) -> None:
    file = directory.with_name(directory.name + SUFFIX)
    recording = replace(load_recording(directory), path=file)
    if file.exists() and not store.matches_saved(recording):
        raise RecordingError(
            f"{file} is there already, and differs from {directory}: remove one of them"
        )
    if extra_files := store.find_extra_files(directory):
        raise RecordingError(
            f"{extra_files[0]} is no part of the recording, and would be lost: move it away"
        )
    store.save(recording)
