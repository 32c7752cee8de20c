"""Rewrites the commands of a take by an adapter's rules: sorts first, and then numbers the ids."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import chain, groupby
from typing import Any

from recorder.rules.order import runs, sort_key
from recorder.rules.values import DISTINCT, Known, Pieces, Value, Values, joined
from sluiceway.adapters.recording import Numbered, RecordingRules
from sluiceway.recordings import Asked


@dataclass(frozen=True, slots=True)
class Printed:
    """A command of a take, and its ``outputs`` by stream. Private paths are hidden."""

    asked: Asked
    exit_code: int | None
    outputs: dict[str, str]


def apply(rules: RecordingRules, values: Values, steps: Sequence[Sequence[Printed]]) -> list[list[Printed]]:
    """Return the commands of each step as every take has them."""
    batches = [(step, batch) for step, commands in enumerate(steps) for batch in _batches(rules, values, commands)]
    key = sort_key([it for at, (_, batch) in enumerate(batches) for command in batch for it in command.messages(at)])
    written: list[list[Printed]] = [[] for _ in steps]
    for step, batch in batches:
        # Equal commands keep their order, which is the one that a replay answers them in.
        written[step] += [command.written(key) for command in sorted(batch, key=lambda command: key(command.line))]
    return written


def _batches(rules: RecordingRules, values: Values, commands: Sequence[Printed]) -> Iterator[list["_Command"]]:
    """Yield the commands of a step in batches. Those of one batch may change places."""

    def is_unordered(command: Printed) -> bool:
        return any(re.search(pattern, str(command.asked)) for pattern in rules.unordered_commands)

    earlier = Known()
    for unordered, following in groupby(commands, is_unordered):
        batch = []
        for command in following:
            batch.append(_Command(command, rules, values, earlier))
            earlier.add(batch[-1].to_pass_on())
        yield from [batch] if unordered else ([each] for each in batch)


class _Command:
    """A command whose words and messages are cut at their values."""

    def __init__(self, printed: Printed, rules: RecordingRules, values: Values, earlier: Known) -> None:
        self._printed, self._values = printed, values
        asked = printed.asked
        words = (*asked.argv, asked.cwd, *asked.env.values())
        self._words = {word: values.in_argument(word, earlier) for word in words}
        self.line: Pieces = [piece for word in words for piece in (*self._words[word], " ")]
        self._runs: list[tuple[str, list[Pieces]]] = []
        for stream, text in printed.outputs.items():
            order = [it for it in rules.order if it.stream in (None, stream) and re.search(it.command, str(asked))]
            whole_lines = text.removesuffix("\n") + "\n"
            self._runs += [(stream, list(map(values.in_output, run))) for run in runs(whole_lines, order)]

    def to_pass_on(self) -> Iterator[Value]:
        """Yield the values that a later command may take. Not a short duration: its ``30s`` is another one."""
        for piece in chain.from_iterable(message for _, run in self._runs for message in run):
            if isinstance(piece, Value) and (isinstance(piece.rule, Numbered) or len(piece.text) >= DISTINCT):
                yield piece

    def messages(self, place: int) -> Iterator[tuple[tuple[int, int], Pieces]]:
        """Yield each message behind the command line, which tells whose it is."""
        for index, (_, run) in enumerate(self._runs):
            yield from (((place, index), self.line + message) for message in run)

    def written(self, key: Callable[[Pieces], Any]) -> Printed:
        """Return the command with its messages sorted by ``key``, and with stand-ins."""
        words = {word: joined(pieces, self._values.stand_in) for word, pieces in self._words.items()}
        outputs = {}
        for stream, before in self._printed.outputs.items():
            messages = (message for of, run in self._runs if of == stream for message in sorted(run, key=key))
            text = "".join(joined(message, self._values.stand_in) for message in messages)
            outputs[stream] = text if before.endswith("\n") else text.removesuffix("\n")
        return replace(self._printed, asked=reworded(self._printed.asked, words.__getitem__), outputs=outputs)


def reworded(asked: Asked, change: Callable[[str], str]) -> Asked:
    """Return ``asked`` with ``change`` done to its arguments, its directory and the values of its variables."""
    return Asked(
        tuple(map(change, asked.argv)), change(asked.cwd), {name: change(it) for name, it in asked.env.items()}
    )
