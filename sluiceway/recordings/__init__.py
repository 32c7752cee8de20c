"""Recordings of what real tools printed, and the ``Runner`` that replays them.

``docs/recording.md`` describes the file format.
"""

from sluiceway.recordings.format import (
    Invocation,
    RecordedCommand,
    RecordedStep,
    Recording,
    RecordingError,
)
from sluiceway.recordings.paths import PathPlaceholders
from sluiceway.recordings.reading import load_recording
from sluiceway.recordings.replay import Replay

__all__ = [
    "Invocation",
    "PathPlaceholders",
    "RecordedCommand",
    "RecordedStep",
    "Recording",
    "RecordingError",
    "Replay",
    "load_recording",
]
