"""``recordings/scenario-digests.txt``: the scenario's digest for each recording that was made without one.

``sluiceway-recorder pin`` writes it. A line holds only while its recording has the same content.
"""

from collections.abc import Iterable
from functools import lru_cache
from pathlib import Path
from typing import Final

from sluiceway.recordings import Recording
from sluiceway.recordings.digest import digest_steps
from sluiceway.recordings.format import SUFFIX

FILE: Final = "scenario-digests.txt"
_HEADING: Final = "# Written by `sluiceway-recorder pin`: a recording's content, its scenario's digest, and its name."


def find_scenario_digest(recording: Recording) -> str:
    """Return the digest of the scenario that ``recording`` was made from; empty if that is not known."""
    if recording.scenario_digest:
        return recording.scenario_digest
    file = recording.path.parent.parent.parent / FILE
    if not file.is_file():
        return ""
    return _parsed(file.read_text("utf-8")).get(_key(recording), "")


def write(directory: Path, pinned: Iterable[tuple[Recording, str]]) -> None:
    """Write the file in ``directory``, with each recording's scenario digest. Remove it if there is none."""
    entries = sorted((*_key(recording), scenario) for recording, scenario in pinned)
    lines = [f"{content} {scenario} {name}" for name, content, scenario in entries]
    if lines:
        (directory / FILE).write_text("\n".join([_HEADING, *lines, ""]), "utf-8")
    else:
        (directory / FILE).unlink(missing_ok=True)


def _key(recording: Recording) -> tuple[str, str]:
    return "/".join(recording.path.parts[-3:]).removesuffix(SUFFIX), digest_steps(recording.steps)[
        -16:
    ]


@lru_cache(maxsize=1)
def _parsed(text: str) -> dict[tuple[str, str], str]:
    entries = (
        line.split(" ", 2)
        for line in text.splitlines()
        if line.count(" ") > 1 and not line.startswith("#")
    )
    return {(name, content): scenario for content, scenario, name in entries}
