"""Rewrites the commands of a take by an adapter's rules: sorts first, and then numbers the ids."""

import re
from collections.abc import Callable, Iterator, Sequence
from itertools import chain, groupby
from typing import Any

from recorder.rules.order import in_order, placed, sort_key
from recorder.rules.runs import Message, runs
from recorder.rules.values import DISTINCT, Known, Pieces, Value, Values, joined
from sluiceway.adapters.recording import Numbered, RecordingRules
from sluiceway.recordings import Invocation, RecordedCommand
from sluiceway.recordings.format import as_bytes, as_text


def apply(
    rules: RecordingRules, values: Values, steps: Sequence[Sequence[RecordedCommand]]
) -> list[list[RecordedCommand]]:
    """Return the commands of each step as every take has them."""
    batches = [
        (step, batch)
        for step, commands in enumerate(steps)
        for batch in _batches(rules, values, commands)
    ]
    key = sort_key(
        [
            it
            for at, (_, batch) in enumerate(batches)
            for command in batch
            for it in command.messages(at)
        ]
    )
    written: list[list[RecordedCommand]] = [[] for _ in steps]
    for step, batch in batches:
        # Equal commands keep their order, which is the one that a replay answers them in.
        written[step] += [
            command.written(key) for command in sorted(batch, key=lambda command: key(command.line))
        ]
    return written


def _batches(
    rules: RecordingRules, values: Values, commands: Sequence[RecordedCommand]
) -> Iterator[list["_Command"]]:
    """Yield the commands of a step in batches. Those of one batch may change places."""

    def is_unordered(command: RecordedCommand) -> bool:
        return any(
            re.search(pattern, str(command.invocation)) for pattern in rules.unordered_commands
        )

    earlier = Known()
    for unordered, following in groupby(commands, is_unordered):
        batch = []
        for command in following:
            batch.append(_Command(command, rules, values, earlier))
            earlier.add(batch[-1].to_pass_on())
        yield from [batch] if unordered else ([each] for each in batch)


class _Command:
    """A command whose words and messages are cut at their values."""

    def __init__(
        self, command: RecordedCommand, rules: RecordingRules, values: Values, earlier: Known
    ) -> None:
        self._command, self._values = command, values
        asked = command.invocation
        words = (*asked.argv, asked.cwd, *asked.env.values())
        self._words = {word: values.in_argument(word, earlier) for word in words}
        self.line: Pieces = [piece for word in words for piece in (*self._words[word], " ")]
        self._runs: dict[str, Message] = {}
        for stream, text in outputs(command).items():
            order = [
                it
                for it in rules.order
                if it.stream in (None, stream) and re.search(it.command, str(asked))
            ]
            self._runs[stream] = runs(text.removesuffix("\n") + "\n", order, values)

    def to_pass_on(self) -> Iterator[Value]:
        """Yield the values that a later command may take. Not a short duration: its ``30s`` is another one."""
        for piece in chain.from_iterable(in_order(message, len) for message in self._runs.values()):
            if isinstance(piece, Value) and (
                isinstance(piece.rule, Numbered) or len(piece.text) >= DISTINCT
            ):
                yield piece

    def messages(self, place: int) -> Iterator[tuple[tuple[int, ...], Pieces]]:
        """Yield each message behind the command line, which tells whose it is."""
        return placed([*chain(*self._runs.values())], (place,), self.line)

    def written(self, key: Callable[[Pieces], Any]) -> RecordedCommand:
        """Return the command with its messages sorted by ``key``, and with stand-ins."""
        words = {
            word: joined(pieces, self._values.stand_in) for word, pieces in self._words.items()
        }
        texts = []
        for stream, before in outputs(self._command).items():
            text = joined(in_order(self._runs[stream], key), self._values.stand_in)
            texts.append(as_bytes(text if before.endswith("\n") else text.removesuffix("\n")))
        return RecordedCommand(
            reworded(self._command.invocation, words.__getitem__), self._command.exit_code, *texts
        )


def outputs(command: RecordedCommand) -> dict[str, str]:
    """Return what ``command`` printed, by stream."""
    return {"stdout": as_text(command.stdout), "stderr": as_text(command.stderr)}


def reworded(asked: Invocation, change: Callable[[str], str]) -> Invocation:
    """Return ``asked`` with ``change`` done to its arguments, its directory and the values of its variables."""
    return Invocation(
        tuple(map(change, asked.argv)),
        change(asked.cwd),
        {name: change(it) for name, it in asked.env.items()},
    )
