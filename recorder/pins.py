"""Reads and writes ``recordings/scenario-digests.txt``.

A recording stores its scenario's digest, so that a replay notices when the scenario has changed.
Older recordings lack the digest, and ``sluiceway-recorder pin`` writes it to this file instead.
Each line also has a digest of the recording, and applies only while the recording is unchanged.
"""

from collections.abc import Iterable
from functools import lru_cache
from pathlib import Path
from typing import Final, NamedTuple

from sluiceway.recordings import Recording
from sluiceway.recordings.digest import digest_steps
from sluiceway.recordings.format import SUFFIX

FILE: Final = "scenario-digests.txt"
_HEADER: Final = (
    "# Written by `sluiceway-recorder pin`: "
    "a recording's content, its scenario's digest, and its name."
)
_CONTENT_DIGEST_LENGTH: Final = 16


class _RecordingKey(NamedTuple):
    name: str
    """``<tool>/<version>/<scenario>``."""
    content_digest: str


def find_scenario_digest(recording: Recording) -> str:
    """Return the digest of the scenario that ``recording`` was made from, or "" if unknown."""
    if recording.scenario_digest:
        return recording.scenario_digest

    recordings_directory = recording.path.parent.parent.parent
    file = recordings_directory / FILE
    if not file.is_file():
        return ""
    return _parse(file.read_text("utf-8")).get(_make_key(recording), "")


def write(directory: Path, pins: Iterable[tuple[Recording, str]]) -> None:
    """Write each recording's scenario digest to the file. Without any pins, remove the file."""
    entries = sorted((_make_key(recording), digest) for recording, digest in pins)
    lines = [f"{key.content_digest} {digest} {key.name}" for key, digest in entries]

    file = directory / FILE
    if lines:
        file.write_text("\n".join([_HEADER, *lines]) + "\n", "utf-8")
    else:
        file.unlink(missing_ok=True)


def _make_key(recording: Recording) -> _RecordingKey:
    name = "/".join(recording.path.parts[-3:]).removesuffix(SUFFIX)
    content_digest = digest_steps(recording.steps)[-_CONTENT_DIGEST_LENGTH:]
    return _RecordingKey(name, content_digest)


@lru_cache(maxsize=1)
def _parse(text: str) -> dict[_RecordingKey, str]:
    scenario_digests = {}
    for line in text.splitlines():
        if line.count(" ") > 1 and not line.startswith("#"):
            content_digest, scenario_digest, name = line.split(" ", maxsplit=2)
            scenario_digests[_RecordingKey(name, content_digest)] = scenario_digest
    return scenario_digests
