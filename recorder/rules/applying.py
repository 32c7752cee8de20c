"""Normalises the commands of a take by an adapter's recording rules.

Unordered commands and messages are sorted first and ids are numbered afterwards, so that every
take of a scenario results in the same text.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain, groupby

from recorder.rules.order import LocatedMessage, SortKey, build_sort_key, list_messages, sort_runs
from recorder.rules.runs import Message, parse_runs
from recorder.rules.values import (
    MIN_DISTINCT_LENGTH,
    Pieces,
    TakeValues,
    Value,
    ValueIndex,
    join_pieces,
)
from sluiceway.adapters.recording import Numbered, RecordingRules
from sluiceway.recordings import Invocation, RecordedCommand
from sluiceway.recordings.format import as_bytes, as_text


def apply_rules(
    rules: RecordingRules, values: TakeValues, steps: Sequence[Sequence[RecordedCommand]]
) -> list[list[RecordedCommand]]:
    """Return the normalised commands of each step."""
    batches_by_step = [_parse_into_batches(rules, values, commands) for commands in steps]

    messages: list[LocatedMessage] = []
    for batch_index, batch in enumerate(chain.from_iterable(batches_by_step)):
        for command in batch:
            messages += command.list_messages(batch_index)
    key = build_sort_key(messages)

    normalised_steps = []
    for batches in batches_by_step:
        normalised_commands = []
        for batch in batches:
            # The sort is stable: a replay answers equal commands in the order they were recorded.
            batch.sort(key=lambda command: key(command.command_line))
            normalised_commands += [command.normalise(key) for command in batch]
        normalised_steps.append(normalised_commands)
    return normalised_steps


def _parse_into_batches(
    rules: RecordingRules, values: TakeValues, commands: Sequence[RecordedCommand]
) -> list[list["_ParsedCommand"]]:
    """Parse the commands of one step. Only the commands within a batch may change places."""

    def is_unordered(command: RecordedCommand) -> bool:
        command_line = str(command.invocation)
        return any(re.search(pattern, command_line) for pattern in rules.unordered_commands)

    printed_earlier = ValueIndex()
    batches = []
    for are_unordered, neighbours in groupby(commands, is_unordered):
        parsed_commands = []
        for command in neighbours:
            parsed = _ParsedCommand(command, rules, values, printed_earlier)
            printed_earlier.add(parsed.list_reusable_values())
            parsed_commands.append(parsed)

        if are_unordered:
            batches.append(parsed_commands)
        else:
            batches += [[parsed] for parsed in parsed_commands]
    return batches


class _ParsedCommand:
    """A command whose arguments are split at their values, and whose outputs into runs."""

    def __init__(
        self,
        command: RecordedCommand,
        rules: RecordingRules,
        values: TakeValues,
        printed_earlier: ValueIndex,
    ) -> None:
        self._command = command
        self._values = values
        invocation = command.invocation

        self._pieces_by_word: dict[str, Pieces] = {}
        self.command_line: Pieces = []
        for word in (*invocation.argv, invocation.cwd, *invocation.env.values()):
            self._pieces_by_word[word] = values.split_argument(word, printed_earlier)
            self.command_line += [*self._pieces_by_word[word], " "]

        self._runs_by_stream: dict[str, Message] = {}
        for stream, output in read_streams(command).items():
            order_rules = [
                rule
                for rule in rules.order
                if rule.stream in (None, stream) and re.search(rule.command, str(invocation))
            ]
            terminated_output = output.removesuffix("\n") + "\n"
            self._runs_by_stream[stream] = parse_runs(terminated_output, order_rules, values)

    def list_reusable_values(self) -> Iterator[Value]:
        """Yield the printed values that a later command may have as an argument.

        Short values other than ids are left out: a later ``30s`` is not the one printed here.
        """
        for runs in self._runs_by_stream.values():
            for piece in sort_runs(runs, key=len):
                if not isinstance(piece, Value):
                    continue
                if isinstance(piece.rule, Numbered) or len(piece.text) >= MIN_DISTINCT_LENGTH:
                    yield piece

    def list_messages(self, batch_index: int) -> Iterator[LocatedMessage]:
        runs = list(chain.from_iterable(self._runs_by_stream.values()))
        return list_messages(runs, (batch_index,), prefix=self.command_line)

    def normalise(self, key: SortKey) -> RecordedCommand:
        """Return the command with its messages sorted by ``key`` and its values replaced."""
        replaced_words = {
            word: join_pieces(pieces, self._values.placeholder_for)
            for word, pieces in self._pieces_by_word.items()
        }
        invocation = map_invocation(self._command.invocation, replaced_words.__getitem__)

        outputs = {}
        for stream, original in read_streams(self._command).items():
            pieces = sort_runs(self._runs_by_stream[stream], key)
            output = join_pieces(pieces, self._values.placeholder_for)
            if not original.endswith("\n"):
                output = output.removesuffix("\n")
            outputs[stream] = output
        return replace_streams(replace(self._command, invocation=invocation), outputs)


def read_streams(command: RecordedCommand) -> dict[str, str]:
    """Return what ``command`` printed or wrote, by the name of the stream or file."""
    streams = {"stdout": command.stdout, "stderr": command.stderr, **command.written_files}
    return {name: as_text(content) for name, content in streams.items()}


def replace_streams(command: RecordedCommand, streams: Mapping[str, str]) -> RecordedCommand:
    """Return ``command`` with other outputs, named as by ``read_streams``."""
    files = {name: as_bytes(text) for name, text in streams.items()}
    stdout, stderr = files.pop("stdout"), files.pop("stderr")
    return replace(command, stdout=stdout, stderr=stderr, written_files=files)


def map_invocation(invocation: Invocation, convert: Callable[[str], str]) -> Invocation:
    """Apply ``convert`` to the arguments, the directory and the values of the variables."""
    return Invocation(
        tuple(map(convert, invocation.argv)),
        convert(invocation.cwd),
        {name: convert(value) for name, value in invocation.env.items()},
    )
