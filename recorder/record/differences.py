"""Compares a take with another take, with the saved recording, or with its own replay.

The messages say where the difference is and which recording rule would remove it. They never quote
tool output, which may contain secrets.
"""

import json
import os
import re
from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from recorder.record.finishing import FinishedTake
from recorder.record.volatile import DECLARE, ITEMS, STAND_IN, describe_position
from recorder.replay import ReplayResult, replay
from recorder.rules.applying import read_streams
from recorder.rules.loading import DEFAULT_RULES
from recorder.rules.values import is_json
from recorder.scenarios.model import Scenario
from recorder.scenarios.player import StackResult
from sluiceway.recordings import RecordedStep, RecordingError, load_recording

_REPLAY_ADVICE = (
    "If the adapter parses a value that has a stand-in, give the stand-in a text of the same form. "
    "If a pattern replaces or sorts too much, narrow it. "
    "A replay has only the contents of files: no modes, links, empty directories, "
    "or files that the tool wrote, unless the scenario lists them under keep."
)

_PLACEHOLDER_NUMBER = re.compile(r"-\d+>")
_PLACEHOLDER_INSIDE_WORD = re.compile(r"[\w.-]<[\w-]+>|<[\w-]+>[\w.-]")


def describe_difference(first: FinishedTake, second: FinishedTake) -> str | None:
    """Return where two takes first differ, followed by lines of advice. None if they are equal."""
    for first_step, second_step in zip(first.recording.steps, second.recording.steps, strict=True):
        if difference := _compare_steps(first_step, second_step):
            return f"step {first_step.name}, {difference}"

    if step_name := _find_step_with_other_results(first, second.results):
        return f"step {step_name}, in what Sluiceway showed"
    return None


def describe_difference_from_saved(take: FinishedTake) -> str:
    """Return how a take differs from the saved recording, to complete "the take ..."."""
    try:
        saved = load_recording(take.recording.path)
    except RecordingError:
        return "has no recording to match"

    for old, new in zip(saved.steps, take.recording.steps, strict=False):
        if (old.name, old.action, old.files) != (new.name, new.action, new.files):
            return f"differs from the recording in step {new.name} or its files"
        if difference := _compare_steps(old, new):
            return f"differs from the recording in step {new.name}, {without_advice(difference)}"
    return "differs from the recording in its heading or its number of steps"


def without_advice(difference: str) -> str:
    return difference.splitlines()[0].removesuffix(".")


def verify_replay(scenario: Scenario, take: FinishedTake) -> ReplayResult:
    """Replay a new recording. Raises ``RecordingError`` if the results are not the live ones."""
    problem = f"{take.recording.path}: its replay does not show what was seen while it was recorded"
    try:
        # A take shows no values, because a shortened value could contain half of an id, which no
        # placeholder would replace. The replay that is compared with it must not show them either.
        replayed = replay(replace(scenario, show_values=(), values=False), take.recording)
    except RecordingError as error:
        raise RecordingError(f"{problem}.\n{_REPLAY_ADVICE}\n{error}") from None
    except Exception as error:
        error.add_note(f"{problem}.\n{_REPLAY_ADVICE}")
        raise

    if step_name := _find_step_with_other_results(take, replayed.results):
        raise RecordingError(f"{problem} (step {step_name}).\n{_REPLAY_ADVICE}")
    return replay(scenario, take.recording)


def _compare_steps(first: RecordedStep, second: RecordedStep) -> str | None:
    first_calls = [repr(command.invocation) for command in first.commands]
    second_calls = [repr(command.invocation) for command in second.commands]
    if first_calls != second_calls and Counter(first_calls) == Counter(second_calls):
        return f"in the order of the commands.\n{DECLARE} their patterns in unordered_commands."

    command_pairs = zip(first.commands, second.commands, strict=False)
    for number, (first_command, second_command) in enumerate(command_pairs, 1):
        if first_command.invocation != second_command.invocation:
            return (
                f"command {number}, in its arguments, directory or variables.\n"
                "An id can appear there only if an earlier command of the step printed it, "
                "and a private path only with a placeholder."
            )

        location = f"command {number} ({first_command.invocation})"
        if first_command.exit_code != second_command.exit_code:
            return f"{location}, in its exit code"

        if first_command.written_files.keys() != second_command.written_files.keys():
            return f"{location}, in which files it wrote"

        second_outputs = read_streams(second_command)
        for stream, output in read_streams(first_command).items():
            if output != second_outputs[stream]:
                return f"{location}, {stream}, {_explain_outputs(output, second_outputs[stream])}"

    return "in the number of commands" if first != second else None


def _explain_outputs(first: str, second: str) -> str:
    """Return where two different outputs diverge, and which rule is probably missing."""
    offset = len(os.path.commonprefix([first, second]))  # noqa: RUF071 # These are not paths.
    position = describe_position(first, offset)
    line = first.split("\n")[first.count("\n", 0, offset)]

    # Ids are numbered in order of appearance, so a different order also changes their numbers.
    first_text = _PLACEHOLDER_NUMBER.sub(">", first)
    second_text = _PLACEHOLDER_NUMBER.sub(">", second)
    if first_text != second_text and _sorted_words(first_text) == _sorted_words(second_text):
        has_same_lines = sorted(first_text.splitlines()) == sorted(second_text.splitlines())
        if has_same_lines and not is_json(first):
            return f"{position}: the lines come in another order.\n{DECLARE} an AnyOrder for them."
        if is_json(first) or is_json(line):
            return f"{position}: the items of the JSON come in another order.\n{DECLARE} {ITEMS}."

    explanation = [
        f"{position}.",
        f"{DECLARE} {STAND_IN}, and an AnyOrder if lines or JSON items come in any order.",
    ]
    if _PLACEHOLDER_INSIDE_WORD.search(line):
        explanation.append(
            "A stand-in replaces only the first group of its pattern: "
            "write other groups as (?:...)."
        )
    if line.endswith("\r"):
        explanation.append(r"This line ends with CRLF: in a pattern, write \r?$ for $.")
    return "\n".join(explanation)


def _sorted_words(text: str) -> list[str]:
    return sorted(re.findall(r"\w+", text))


def _find_step_with_other_results(
    take: FinishedTake, other_results: Mapping[str, list[StackResult]]
) -> str | None:
    make_comparable = _remove_hashes if take.rules == DEFAULT_RULES else _summarise
    expected = make_comparable(take.results)
    actual = make_comparable(other_results)
    return next((name for name in expected if expected[name] != actual[name]), None)


def _remove_hashes(results: Mapping[str, list[StackResult]]) -> Any:
    """Remove the hashes. Their key is a uid, which a recording replaces by a placeholder."""
    results_json = json.dumps(results)
    for rows in results.values():
        for row in rows:
            if row.get("hash"):
                results_json = results_json.replace(row["hash"], "")
    return json.loads(results_json)


def _summarise(results: Mapping[str, list[StackResult]]) -> Any:
    """Keep only the fields that no id, time or order can affect.

    An adapter with its own rules may show such values in any form: shortened, summed or hashed.
    """

    def summarise_row(row: StackResult) -> list[object]:
        summary: list[object] = [row.get(key) for key in ("state", "outcome", "counts", "differs")]
        summary.append(len(row.get("drift", ())))
        summary += [(row.get(key) or {}).get("kind") for key in ("reason", "driftReason")]
        return summary

    return {name: [summarise_row(row) for row in rows] for name, rows in results.items()}
