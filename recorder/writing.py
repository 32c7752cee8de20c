"""Writes a recording as one YAML file (``docs/recording.md``, A recording)."""

import re
import shlex
from collections import Counter
from collections.abc import Iterator, Mapping

from recorder.scalars import block, inline
from sluiceway.recordings import RecordedCommand, Recording
from sluiceway.recordings.digest import digest, with_changed_files
from sluiceway.recordings.paths import ROOT
from sluiceway.recordings.reading import FORMAT

_BARE_WORD = re.compile(r"[\w@%+=:,./<>-]+", re.ASCII)
_VERB = re.compile(r"[a-z][a-z-]*")


def dump(recording: Recording) -> str:
    """Return the text of ``recording``'s file."""
    return "".join(f"{line}\n" for line in _lines(recording))


def _lines(recording: Recording) -> Iterator[str]:
    yield f"format: {FORMAT}"
    yield f"scenario: {inline(recording.scenario)}"
    yield f"description: {inline(recording.description)}"
    yield f"repository: {inline(recording.repository)}"
    yield f"cluster: {inline(recording.cluster)}"
    yield f"versions: {_in_braces(recording.versions)}"
    yield f"digest: {digest(recording.steps)}"
    yield "steps:"
    outputs = _Outputs(recording)
    for step, files in with_changed_files(recording.steps):
        yield f"- {inline(step.does)}: {inline(step.name)}"
        if files:
            yield "  files:"
        for name, data in files.items():
            yield f"    {inline(name)}: {'null' if data is None else block(data, 4)}"
        yield "  commands:" if step.commands else "  commands: []"
        for command in step.commands:
            yield from _command(command, outputs)


def _command(command: RecordedCommand, outputs: "_Outputs") -> Iterator[str]:
    asked = command.asked
    run = " ".join(word if _BARE_WORD.fullmatch(word) else shlex.quote(word) for word in asked.argv)
    yield f"  - run: {inline(run)}"
    if asked.cwd != ROOT:
        yield f"    in: {inline(asked.cwd)}"
    if asked.env:
        yield f"    env: {_in_braces(asked.env)}"
    if command.exit_code != 0:
        yield f"    exit: {'null' if command.exit_code is None else command.exit_code}"
    verb = next(filter(_VERB.fullmatch, asked.argv[1:]), "output")
    for stream, data in (("stdout", command.stdout), ("stderr", command.stderr)):
        if data:
            yield f"    {stream}: {outputs.written(data, verb)}"


def _in_braces(texts: Mapping[str, str]) -> str:
    pairs = (f"{inline(name, in_braces=True)}: {inline(text, in_braces=True)}" for name, text in texts.items())
    return "{" + ", ".join(pairs) + "}"


class _Outputs:
    """Writes what was printed several times once, under an anchor that is named after its command."""

    def __init__(self, recording: Recording) -> None:
        self._times = Counter(data for _, data in recording.printed())
        self._anchors: dict[bytes, str] = {}
        self._verbs: Counter[str] = Counter()

    def written(self, data: bytes, verb: str) -> str:
        """Return ``data`` as the value of ``stdout`` or ``stderr``."""
        if self._times[data] == 1:
            return block(data, 4)
        if data in self._anchors:
            return f"*{self._anchors[data]}"
        self._verbs[verb] += 1
        self._anchors[data] = verb if self._verbs[verb] == 1 else f"{verb}-{self._verbs[verb]}"
        return f"&{self._anchors[data]} {block(data, 4)}"
