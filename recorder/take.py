"""A take: one playing of a scenario against a cluster, made into a recording."""

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from recorder import shelf, volatile
from recorder.recording_runner import Taken, Tape
from recorder.scenario import Ask, Scenario
from recorder.standins import StandIns
from recorder.timeline import Timeline
from sluiceway.processes import Outcome
from sluiceway.recordings import Places, RecordedCommand, RecordedStep, Recording
from sluiceway.recordings.format import as_bytes, as_text

# The two sides of one object in a diff carry different resource versions only when someone wrote between kubectl's
# two reads: a dry run keeps the version.
_RACED = re.compile(rb"(?m)^-  resourceVersion: .*\n\+  resourceVersion: ")


class TakeError(Exception):
    """A take that can't become a recording, as it is or at all. Names places and kinds, never what was printed."""


class UnsteadyError(TakeError):
    """A take that another try may get right: someone wrote to the cluster meanwhile."""


@dataclass(slots=True)
class TakenStep:
    """One recorded step: its commands, the files of the root as it saw them, and what Sluiceway made of it."""

    ask: Ask
    tape: Tape
    files: Mapping[str, bytes]
    seen: list[dict[str, Any]] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class Take:
    """One playing of ``scenario``. ``own`` are the recorder's private paths, by placeholder."""

    scenario: Scenario
    cluster: str
    versions: Mapping[str, str]
    timeline: Timeline
    own: Places
    steps: list[TakenStep]


@dataclass(frozen=True, slots=True)
class Finished:
    """A recording, and what Sluiceway showed while it was made, by step."""

    recording: Recording
    seen: Mapping[str, list[dict[str, Any]]]


def unkeyed(seen: Mapping[str, list[dict[str, Any]]]) -> Any:
    """Return what was seen without the hashes: they are keyed with a uid, for which a recording has a stand-in."""
    text = json.dumps(seen)
    for row in (row for stacks in seen.values() for row in stacks if row.get("hash")):
        text = text.replace(row["hash"], "")
    return json.loads(text)


def finish(take: Take) -> Finished:
    """Return the recording that ``take`` makes; raise :class:`TakeError` when it would not be stable."""
    for step in take.steps:
        for command in step.tape.commands:
            _check(step, command)
    steps = [_recorded(take, step) for step in take.steps]
    scenario = take.scenario
    place = shelf.place(scenario, take.versions[scenario.tool])
    raw = Recording(
        place, scenario.name, scenario.description, scenario.repository, take.cluster, take.versions, tuple(steps)
    )
    shown = {step.ask.name: json.dumps(step.seen) for step in take.steps}
    stand_ins = StandIns(take.timeline, [*(as_text(text) for _, text in raw.printed()), *shown.values()])
    recording = replace(raw, steps=tuple(_with_stand_ins(step, stand_ins) for step in steps))
    _refuse_volatile(recording)
    return Finished(recording, {name: json.loads(stand_ins.replace(text)) for name, text in shown.items()})


def _check(step: TakenStep, command: Taken) -> None:
    place = f"step {step.ask.name}: {command.asked}"
    if command.outcome is None:
        raise TakeError(f"{place}: nobody waited for it")
    if command.outcome.ended not in ("exited", "not-started"):
        raise TakeError(f"{place}: ended as {command.outcome.ended}, which is no behaviour of the tool")
    if _RACED.search(command.outcome.stdout):
        raise UnsteadyError(f"{place}: someone wrote an object while it was read")
    if any(command.places.holds_placeholder(text) for text in _printed(command.outcome)):
        raise TakeError(f"{place}: the output holds the text of a placeholder, such as <root>")


def _printed(outcome: Outcome) -> tuple[str, str]:
    return as_text(outcome.stdout), outcome.stderr


def _recorded(take: Take, step: TakenStep) -> RecordedStep:
    commands = tuple(_command(take, command) for command in step.tape.commands)
    return RecordedStep(step.ask.name, step.ask.does, commands, step.files)


def _command(take: Take, command: Taken) -> RecordedCommand:
    assert command.outcome is not None  # noqa: S101 - finish checked it
    stdout, stderr = (as_bytes(take.own.hide(command.places.hide(text))) for text in _printed(command.outcome))
    return RecordedCommand(command.asked, command.outcome.exit_code, stdout, stderr)


def _with_stand_ins(step: RecordedStep, stand_ins: StandIns) -> RecordedStep:
    def stable(text: bytes) -> bytes:
        return as_bytes(stand_ins.replace(as_text(text)))

    commands = (replace(each, stdout=stable(each.stdout), stderr=stable(each.stderr)) for each in step.commands)
    return replace(step, commands=tuple(commands))


def _refuse_volatile(recording: Recording) -> None:
    stated = as_text(b"\n".join({data for step in recording.steps for data in step.files.values()}))
    for place, text in recording.printed():
        for line, what in volatile.find(as_text(text), stated=stated):
            raise TakeError(f"{place}, line {line}: {what} has no stand-in")
