"""Compares two takes, or a take and its replay. Says where they differ and what to declare, never what was printed."""

import json
import os
import re
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from recorder.record.finishing import Finished
from recorder.record.volatile import DECLARE, ITEMS, STAND_IN, position
from recorder.replay import Replayed, replay
from recorder.rules.applying import outputs
from recorder.rules.loading import UNDECLARED
from recorder.rules.values import is_json
from recorder.scenarios.model import Scenario
from recorder.scenarios.player import Seen
from sluiceway.recordings import RecordedStep, RecordingError, load_recording

_MISREAD = (
    "If the adapter parses a value that has a stand-in, give the stand-in a text of the same form. "
    "If a pattern replaces or sorts too much, narrow it. "
    "A replay has only the contents of files: no modes, links, empty directories, or files that the tool wrote."
)


def difference(one: Finished, other: Finished) -> str | None:
    """Return where two takes first differ and what would make them alike; None when they are."""
    for ours, theirs in zip(one.recording.steps, other.recording.steps, strict=True):
        for found in _in_step(ours, theirs):
            return f"step {ours.name}, {found}"
    step = _shown_otherwise(one, other.seen)
    return step and f"step {step}, in what Sluiceway showed"


def difference_from_kept(finished: Finished) -> str:
    """Return how a take differs from the recording in its place, as the end of a sentence about the take."""
    try:
        kept = load_recording(finished.recording.path)
    except RecordingError:
        return "has no recording to match"
    for old, new in zip(kept.steps, finished.recording.steps, strict=False):
        if (old.name, old.action, old.files) != (new.name, new.action, new.files):
            return f"differs from the recording in step {new.name} or its files"
        for place in _in_step(old, new):
            return f"differs from the recording in step {new.name}, {place.splitlines()[0].removesuffix('.')}"
    return "differs from the recording in its heading or its number of steps"


def checked_replay(scenario: Scenario, finished: Finished) -> Replayed:
    """Replay a new recording; raise :class:`RecordingError` when the adapter makes something else of it than live."""
    told = (
        f"{finished.recording.path}: its replay does not show what was seen while it was recorded"
    )
    try:
        # A take shows no values: a shortened one could hold half of an id, which has no stand-in.
        replayed = replay(replace(scenario, show_values=()), finished.recording)
    except RecordingError as error:
        raise RecordingError(f"{told}.\n{_MISREAD}\n{error}") from None
    except Exception as error:
        error.add_note(f"{told}.\n{_MISREAD}")
        raise
    if step := _shown_otherwise(finished, replayed.seen):
        raise RecordingError(f"{told} (step {step}).\n{_MISREAD}")
    return replay(scenario, finished.recording)


def _in_step(one: RecordedStep, other: RecordedStep) -> Iterator[str]:
    asked = [[repr(command.invocation) for command in step.commands] for step in (one, other)]
    if asked[0] != asked[1] and Counter(asked[0]) == Counter(asked[1]):
        yield f"in the order of the commands.\n{DECLARE} their patterns in unordered_commands."
    for number, (ours, theirs) in enumerate(zip(one.commands, other.commands, strict=False), 1):
        if ours.invocation != theirs.invocation:
            yield (
                f"command {number}, in its arguments, directory or variables.\nAn id can stand there only if an "
                "earlier command of the step printed it, and a private path only with a placeholder."
            )
        if ours.exit_code != theirs.exit_code:
            yield f"command {number} ({ours.invocation}), in its exit code"
        for stream, before in outputs(ours).items():
            if before != (after := outputs(theirs)[stream]):
                yield f"command {number} ({ours.invocation}), {stream}, {_in_text(before, after)}"
    if one != other:
        yield "in the number of commands"


def _in_text(one: str, other: str) -> str:
    start = len(os.path.commonprefix([one, other]))  # noqa: RUF071 # texts, not paths
    # Without the numbers of stand-ins, since ids are numbered in the order they come in.
    ours, theirs = (re.sub(r"-\d+>", ">", text) for text in (one, other))
    lines = [sorted(text.splitlines()) for text in (ours, theirs)]
    line = one.split("\n")[one.count("\n", 0, start)]
    if ours != theirs and _words(ours) == _words(theirs):
        if lines[0] == lines[1] and not is_json(one):
            return f"{position(one, start)}: the lines come in another order.\n{DECLARE} an AnyOrder for them."
        if is_json(one) or is_json(line):
            return f"{position(one, start)}: the items of the JSON come in another order.\n{DECLARE} {ITEMS}."
    advice = [f"{DECLARE} {STAND_IN}, and an AnyOrder if lines or JSON items come in any order."]
    if re.search(r"[\w.-]<[\w-]+>|<[\w-]+>[\w.-]", line):
        advice.append(
            "A stand-in replaces only the first group of its pattern: write other groups as (?:...)."
        )
    if line.endswith("\r"):
        advice.append(r"This line ends with CRLF: in a pattern, write \r?$ for $.")
    return "\n".join([f"{position(one, start)}.", *advice])


def _words(text: str) -> list[str]:
    return sorted(re.findall(r"\w+", text))


def _shown_otherwise(finished: Finished, seen: Mapping[str, list[Seen]]) -> str | None:
    """Return the first step whose rows in ``seen`` are not those of the take."""
    comparable = _unkeyed if finished.rules == UNDECLARED else _outline
    ours, theirs = comparable(finished.seen), comparable(seen)
    return next((step for step in ours if ours[step] != theirs[step]), None)


def _unkeyed(seen: Mapping[str, list[Seen]]) -> Any:
    """Return what was seen without the hashes: they are keyed with a uid, for which a recording has a stand-in."""
    text = json.dumps(seen)
    for row in (row for stacks in seen.values() for row in stacks if row.get("hash")):
        text = text.replace(row["hash"], "")
    return json.loads(text)


def _outline(seen: Mapping[str, list[Seen]]) -> Any:
    """Return what no id, time or order can reach. An adapter may show those in any form: cut, added up, hashed."""

    def outline(row: Seen) -> list[object]:
        kinds = ((row.get(key) or {}).get("kind") for key in ("reason", "driftReason"))
        return [
            *map(row.get, ("state", "outcome", "counts", "differs")),
            len(row.get("drift", ())),
            *kinds,
        ]

    return {step: list(map(outline, rows)) for step, rows in seen.items()}
