"""Turns a take, which is one run of a scenario against the real tools, into a recording.

Private paths and volatile values are replaced by placeholders. A take is refused if anything is
left that another run would print differently.
"""

import json
import re
import time
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from itertools import chain
from typing import Any

from recorder import store
from recorder.record import volatile
from recorder.record.kubernetes_placeholders import KubernetesPlaceholders
from recorder.record.pace import Timeline
from recorder.record.runner import Tape, TapedCommand
from recorder.rules.applying import apply_rules, map_invocation, read_streams, replace_streams
from recorder.rules.loading import DEFAULT_RULES
from recorder.rules.values import TakeValues, is_json, join_pieces
from recorder.scenarios.model import Scenario
from recorder.scenarios.steps import ActionStep
from sluiceway.adapters.recording import RecordingRules
from sluiceway.recordings import PathPlaceholders, RecordedCommand, RecordedStep, Recording
from sluiceway.recordings.format import as_text
from sluiceway.recordings.reading import read_files

# A dry run keeps the resource version. The two sides of a diff have different versions only if
# someone wrote the object between kubectl's two reads.
_CHANGED_RESOURCE_VERSION = re.compile(rb"(?m)^-  resourceVersion: .*\n\+  resourceVersion: ")


class TakeError(Exception):
    """A take can't become a recording. The message says where, but never quotes tool output."""


class ConcurrentWriteError(TakeError):
    """Someone else wrote to the cluster during the take. Another take may succeed."""


@dataclass(slots=True)
class TakeStep:
    """One recorded step: its commands, the repo's files, and the results that Sluiceway showed."""

    definition: ActionStep
    tape: Tape
    files: Mapping[str, bytes]
    results: list[dict[str, Any]] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class Take:
    """The raw result of running a scenario once."""

    scenario: Scenario
    cluster: str
    versions: Mapping[str, str]
    timeline: Timeline
    recorder_paths: PathPlaceholders
    steps: list[TakeStep]
    rules: RecordingRules = DEFAULT_RULES


@dataclass(frozen=True, slots=True)
class FinishedTake:
    """A recording, and the results that Sluiceway showed in each step while it was made."""

    recording: Recording
    results: Mapping[str, list[dict[str, Any]]]
    rules: RecordingRules = DEFAULT_RULES


def finish_take(take: Take) -> FinishedTake:
    """Return the recording of ``take``. Raises ``TakeError`` if it would not be reproducible."""
    raw_steps = [
        [_read_command(take, step, command) for command in step.tape.commands]
        for step in take.steps
    ]

    # The adapter's own rules are applied first.
    scenario_text = _collect_scenario_text(take)
    values = TakeValues(take.rules, _list_outputs(chain(*raw_steps)), scenario_text)
    normalised_steps = apply_rules(take.rules, values, raw_steps)

    # The built-in placeholders follow, in the outputs and in the results alike.
    results_json = json.dumps({step.definition.name: step.results for step in take.steps})
    replace_built_in: Callable[[str], str] = str
    if take.rules.kubernetes:
        texts = [*_list_outputs(chain(*normalised_steps)), results_json]
        replace_built_in = KubernetesPlaceholders(take.timeline, texts, scenario_text).replace
    recorded_steps = tuple(
        _build_recorded_step(step, commands, replace_built_in)
        for step, commands in zip(take.steps, normalised_steps, strict=True)
    )

    for step, raw, normalised in zip(take.steps, raw_steps, normalised_steps, strict=True):
        _check_placeholders(step, raw, values, replace_built_in, scenario_text)
        _check_sorting_kept_json(step, raw, normalised)

    scenario = take.scenario
    recording = Recording(
        store.recording_path(scenario, take.versions[scenario.tool]),
        scenario.name,
        scenario.description,
        scenario.repository,
        take.cluster,
        take.versions,
        recorded_steps,
        scenario.digest,
    )
    return FinishedTake(recording, json.loads(replace_built_in(results_json)), take.rules)


def _read_command(take: Take, step: TakeStep, command: TapedCommand) -> RecordedCommand:
    """Check that a command ended normally, and replace the private paths in it."""
    location = f"step {step.definition.name}: {command.invocation}"
    outcome = command.outcome
    if outcome is None:
        raise TakeError(f"{location}: nobody waited for it")
    if outcome.ended not in ("exited", "not-started"):
        raise TakeError(f"{location}: ended as {outcome.ended}, so its output can't be recorded")
    if _CHANGED_RESOURCE_VERSION.search(outcome.stdout):
        raise ConcurrentWriteError(f"{location}: someone wrote an object while it was read")

    outputs = {"stdout": as_text(outcome.stdout), "stderr": outcome.stderr}
    outputs |= {name: as_text(content) for name, content in command.written_files.items()}
    for name, output in outputs.items():
        if command.placeholders.contains_placeholder(output):
            raise TakeError(f"{location}: the output contains a placeholder, such as <root>")
        outputs[name] = take.recorder_paths.hide(command.placeholders.hide(output))

    invocation = map_invocation(command.invocation, take.recorder_paths.hide)
    return replace_streams(RecordedCommand(invocation, outcome.exit_code), outputs)


def _collect_scenario_text(take: Take) -> str:
    """Return what the scenario's author wrote: the steps and every version of each file."""
    scenario = take.scenario
    file_trees: list[Mapping[str, bytes]] = [step.files for step in take.steps]
    file_trees.append(read_files(scenario.home / "examples" / scenario.example))

    texts = {repr(scenario.steps)}
    for files in file_trees:
        texts.update(as_text(content) for content in files.values())
    return "\n".join(texts)


def _list_outputs(commands: Iterable[RecordedCommand]) -> list[str]:
    return [output for command in commands for output in read_streams(command).values()]


def _build_recorded_step(
    step: TakeStep, commands: list[RecordedCommand], replace_built_in: Callable[[str], str]
) -> RecordedStep:
    recorded_commands = []
    for command in commands:
        outputs = {name: replace_built_in(text) for name, text in read_streams(command).items()}
        recorded_commands.append(replace_streams(command, outputs))
    return RecordedStep(
        step.definition.name, step.definition.action, tuple(recorded_commands), step.files
    )


def _check_placeholders(
    step: TakeStep,
    raw_commands: list[RecordedCommand],
    values: TakeValues,
    replace_built_in: Callable[[str], str],
    scenario_text: str,
) -> None:
    """Raise ``TakeError`` if a placeholder is missing or makes JSON invalid.

    The check reads the unsorted output, so that line numbers match what the tool printed.
    """
    for number, command in enumerate(raw_commands, 1):
        for stream, output in read_streams(command).items():
            location = (
                f"step {step.definition.name}, command {number} ({command.invocation}), {stream}"
            )

            # Declared values are overwritten with ">", the character that ends a placeholder.
            pieces = values.split_output(output)
            blanked = join_pieces(pieces, lambda value: re.sub(r".", ">", value.text))
            remainder = replace_built_in(blanked)

            leftovers = list(volatile.find(remainder, scenario_text=scenario_text, now=time.time()))
            if leftovers:
                offset, description = min(leftovers)
                position = volatile.describe_position(remainder, offset)
                raise TakeError(
                    f"{location}, {position}: {description} has no stand-in.\n{volatile.DECLARE} "
                    f"{volatile.STAND_IN}, or one of the constants if it never changes."
                )

            if rule_name := values.find_rule_that_breaks_json(output):
                raise TakeError(
                    f"{location}: the stand-in {rule_name} breaks the JSON.\n"
                    "Put only the value in its pattern's group. "
                    'For a number, give it text="0" (Fixed) or text="{n}" (Numbered).'
                )


def _check_sorting_kept_json(
    step: TakeStep, raw_commands: list[RecordedCommand], sorted_commands: list[RecordedCommand]
) -> None:
    json_count_before = sum(map(is_json, _list_outputs(raw_commands)))
    json_count_after = sum(map(is_json, _list_outputs(sorted_commands)))
    if json_count_after < json_count_before:
        raise TakeError(
            f"step {step.definition.name}: sorting lines breaks the JSON.\n"
            "Give the AnyOrder a command or a stream that prints no JSON. "
            f"To sort inside JSON, use {volatile.ITEMS}."
        )
