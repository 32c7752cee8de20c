"""A take: one playing of a scenario against a cluster, made into a recording."""

import json
import re
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from recorder import store
from recorder.record import volatile
from recorder.record.kubernetes_placeholders import StandIns
from recorder.record.pace import Timeline
from recorder.record.runner import Taken, Tape
from recorder.rules.applying import apply, outputs, reworded
from recorder.rules.loading import UNDECLARED
from recorder.rules.values import Values, is_json, joined
from recorder.scenarios.model import Ask, Scenario
from sluiceway.adapters.recording import RecordingRules
from sluiceway.processes import Outcome
from sluiceway.recordings import PathPlaceholders, RecordedCommand, RecordedStep, Recording
from sluiceway.recordings.format import as_bytes, as_text
from sluiceway.recordings.reading import read_files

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
    own: PathPlaceholders
    steps: list[TakenStep]
    rules: RecordingRules = UNDECLARED


@dataclass(frozen=True, slots=True)
class Finished:
    """A recording, and what Sluiceway showed while it was made, by step."""

    recording: Recording
    seen: Mapping[str, list[dict[str, Any]]]
    rules: RecordingRules = UNDECLARED


def finish(take: Take) -> Finished:
    """Return the recording that ``take`` makes; raise :class:`TakeError` when it would not be stable."""
    for step in take.steps:
        for command in step.tape.commands:
            _check(step, command)
    raw = [[_command(take, command) for command in step.tape.commands] for step in take.steps]
    stated = _stated(take)
    values = Values(take.rules, _texts(raw), stated)
    declared = apply(take.rules, values, raw)
    shown = json.dumps({step.ask.name: step.seen for step in take.steps})
    built_in: Callable[[str], str] = str
    if take.rules.kubernetes:
        built_in = StandIns(take.timeline, [*_texts(declared), shown], stated).replace
    steps = tuple(
        _recorded(step, commands, built_in)
        for step, commands in zip(take.steps, declared, strict=True)
    )
    for step, commands, written in zip(take.steps, raw, declared, strict=True):
        for trouble in _troubles(commands, values, built_in, stated):
            raise TakeError(f"step {step.ask.name}, {trouble}")
        if sum(map(is_json, _texts([written]))) < sum(map(is_json, _texts([commands]))):
            raise TakeError(
                f"step {step.ask.name}: sorting lines breaks the JSON.\nGive the AnyOrder a command or a stream that "
                f"prints no JSON. To sort inside JSON, use {volatile.ITEMS}."
            )
    scenario = take.scenario
    place = store.place(scenario, take.versions[scenario.tool])
    recording = Recording(
        place,
        scenario.name,
        scenario.description,
        scenario.repository,
        take.cluster,
        take.versions,
        steps,
        scenario.digest,
    )
    return Finished(recording, json.loads(built_in(shown)), take.rules)


def _check(step: TakenStep, command: Taken) -> None:
    place = f"step {step.ask.name}: {command.invocation}"
    if command.outcome is None:
        raise TakeError(f"{place}: nobody waited for it")
    if command.outcome.ended not in ("exited", "not-started"):
        raise TakeError(
            f"{place}: ended as {command.outcome.ended}, which is no behaviour of the tool"
        )
    if _RACED.search(command.outcome.stdout):
        raise UnsteadyError(f"{place}: someone wrote an object while it was read")
    if any(command.places.contains_placeholder(text) for text in _printed(command.outcome)):
        raise TakeError(f"{place}: the output holds the text of a placeholder, such as <root>")


def _printed(outcome: Outcome) -> tuple[str, str]:
    return as_text(outcome.stdout), outcome.stderr


def _command(take: Take, command: Taken) -> RecordedCommand:
    assert command.outcome is not None  # noqa: S101 - finish checked it
    stdout, stderr = (
        as_bytes(take.own.hide(command.places.hide(text))) for text in _printed(command.outcome)
    )
    return RecordedCommand(
        reworded(command.invocation, take.own.hide), command.outcome.exit_code, stdout, stderr
    )


def _texts(steps: list[list[RecordedCommand]]) -> list[str]:
    return [
        text for commands in steps for command in commands for text in outputs(command).values()
    ]


def _stated(take: Take) -> str:
    """Return all that the scenario states itself, also where only an arranged step saw it."""
    scenario = take.scenario
    trees = (
        read_files(scenario.home / "examples" / scenario.example),
        *(step.files for step in take.steps),
    )
    return "\n".join(
        {repr(scenario.steps), *(as_text(data) for files in trees for data in files.values())}
    )


def _recorded(
    step: TakenStep, commands: list[RecordedCommand], built_in: Callable[[str], str]
) -> RecordedStep:
    def stable(text: bytes) -> bytes:
        return as_bytes(built_in(as_text(text)))

    written = (
        replace(each, stdout=stable(each.stdout), stderr=stable(each.stderr)) for each in commands
    )
    return RecordedStep(step.ask.name, step.ask.does, tuple(written), step.files)


def _troubles(
    commands: list[RecordedCommand], values: Values, built_in: Callable[[str], str], stated: str
) -> Iterator[str]:
    """Yield where a stand-in is missing or does harm, with lines counted as the tool printed them."""
    for number, command in enumerate(commands, 1):
        for stream, text in outputs(command).items():
            place = f"command {number} ({command.invocation}), {stream}"
            # What is declared is blanked, and ends as a placeholder does.
            undeclared = built_in(
                joined(values.in_output(text), lambda value: re.sub(r".", ">", value.text))
            )
            for offset, what in sorted(volatile.find(undeclared, stated=stated, now=time.time())):
                yield (
                    f"{place}, {volatile.position(undeclared, offset)}: {what} has no stand-in.\n"
                    f"{volatile.DECLARE} {volatile.STAND_IN}, or one of the constants if it never changes."
                )
            if name := values.breaks_json(text):
                yield (
                    f"{place}: the stand-in {name} breaks the JSON.\nPut only the value in its pattern's group. "
                    'For a number, give it text="0" (Fixed) or text="{n}" (Numbered).'
                )
