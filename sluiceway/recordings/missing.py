"""Explains why a recording has no answer for a command, by comparing it with the closest one."""

import shlex
from difflib import SequenceMatcher
from itertools import zip_longest

from sluiceway.recordings.format import Invocation, RecordedStep, Recording

_TIE_BREAKER = 0.01
"""The weight of an equal directory or environment, on a scale where equal arguments score 1."""


def explain_missing_answer(
    recording: Recording, step: RecordedStep, invocation: Invocation, stack_id: str
) -> str:
    location = f"step {step.name} of {recording.path}"
    if stack_id:
        location += f", stack {stack_id}"
    lines = [
        f"No recording answers this command ({location})",
        f"asked:    {invocation} (in {invocation.cwd})",
    ]

    count = _count_matches(step, invocation)
    if count:
        times = "times" if count > 1 else "time"
        lines.append(f"recorded: {count} {times}, and asked for once more")
    else:
        lines += _describe_nearest_command(step, invocation)
        lines += _describe_other_steps(recording, step, invocation)
    return "\n  ".join(lines)


def record_advice(tool: str, scenario: str, version: str) -> str:
    """Return a line with the command that records one scenario again for one version."""
    argv = ["sluiceway-recorder", "record", f"{tool}/{scenario}", "--version", version]
    return f"record:   {shlex.join(argv)}"


def rerecord_advice(recording: Recording) -> str:
    """Return :func:`record_advice` for an existing recording."""
    tool, version = next(iter(recording.versions.items()), ("TOOL", "VERSION"))
    return record_advice(tool, recording.scenario, version)


def _count_matches(step: RecordedStep, invocation: Invocation) -> int:
    return sum(command.invocation == invocation for command in step.commands)


def _describe_nearest_command(step: RecordedStep, invocation: Invocation) -> list[str]:
    if not step.commands:
        return ["nearest:  none, the step has no commands"]

    scores = [_similarity(invocation, command.invocation) for command in step.commands]
    index = scores.index(max(scores))
    nearest = step.commands[index].invocation
    return [
        f"nearest:  {nearest} (in {nearest.cwd}; command {index + 1})",
        f"differs:  {_describe_first_difference(invocation, nearest)}",
    ]


def _similarity(requested: Invocation, recorded: Invocation) -> float:
    score = SequenceMatcher(None, requested.argv, recorded.argv, autojunk=False).ratio()
    if requested.cwd == recorded.cwd:
        score += _TIE_BREAKER
    if requested.env == recorded.env:
        score += _TIE_BREAKER
    return score


def _describe_first_difference(requested: Invocation, recorded: Invocation) -> str:
    argument_pairs = zip_longest(requested.argv, recorded.argv)
    for index, (requested_argument, recorded_argument) in enumerate(argument_pairs):
        if requested_argument != recorded_argument:
            return (
                f"argument {index}: asked {_quote(requested_argument)}, "
                f"recorded {_quote(recorded_argument)}"
            )

    if requested.cwd != recorded.cwd:
        return f"directory: asked {requested.cwd}, recorded {recorded.cwd}"

    # Only the names are shown, because a value may be a secret.
    names = {name for name, _ in requested.env.items() ^ recorded.env.items()}
    return f"environment: {', '.join(sorted(names))}"


def _quote(argument: str | None) -> str:
    return "nothing" if argument is None else repr(argument)


def _describe_other_steps(
    recording: Recording, current_step: RecordedStep, invocation: Invocation
) -> list[str]:
    names = [
        step.name
        for step in recording.steps
        if step.name != current_step.name and _count_matches(step, invocation)
    ]
    if not names:
        return []
    return [f"other:    recorded in step {', '.join(names)} (--replay {recording.path}:{names[0]})"]
