"""Writes a recording as one YAML file, with a line of YAML for each line of a text.

PyYAML's own writer folds a text into one quoted string when it has a tab or a blank at the end of a line, as every diff
has: a change of one line would then show as a change of all.
"""

import base64
import re
import shlex
import textwrap
from collections import Counter
from collections.abc import Iterator, Mapping

from sluiceway.recordings import RecordedCommand, Recording
from sluiceway.recordings.digest import digest_steps, with_changed_files
from sluiceway.recordings.format import as_bytes, as_text
from sluiceway.recordings.paths import ROOT
from sluiceway.recordings.reading import FORMAT

_NO_UTF8 = re.compile("[\udc80-\udcff]")
_UNPRINTABLE = "\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff"
_ONLY_IN_QUOTES = re.compile(f"[{_UNPRINTABLE}]")
_TO_ESCAPE = re.compile(f'[{_UNPRINTABLE}\t\n"\\\\]|^ ')
_ESCAPES = {
    "\n": r"\n",
    "\r": r"\r",
    "\t": r"\t",
    "\x1b": r"\e",
    '"': r"\"",
    "\\": r"\\",
    " ": r"\ ",
}
_NOT_PLAIN = re.compile(r"(?i)^(?!<?[a-z_/])|: | #|[: ]$|^(?:y|n|yes|no|on|off|true|false|null)$")
_NOT_PLAIN_IN_BRACES = re.compile(r"[][{},:?]")


def format_inline(text: str, *, in_braces: bool = False) -> str:
    """Return ``text`` on one line, quoted only where it has to be."""
    if _NO_UTF8.search(text):
        return f"!!binary {base64.b64encode(as_bytes(text)).decode()}"
    if not text.isprintable():
        return f'"{_escaped(text)}"'
    if _NOT_PLAIN.search(text) or (in_braces and _NOT_PLAIN_IN_BRACES.search(text)):
        return "'" + text.replace("'", "''") + "'"
    return text


def format_block(data: bytes, indent: int) -> str:
    """Return ``data`` as the value of a key that is indented by ``indent``."""
    text, margin = as_text(data), " " * (indent + 2)
    if _NO_UTF8.search(text):
        return "!!binary |\n" + textwrap.indent(base64.encodebytes(data).decode().rstrip(), margin)
    if not text.strip():
        return format_inline(text)
    if _ONLY_IN_QUOTES.search(text):
        return (
            '"'
            + "".join(f"\\\n{margin}{_escaped(line)}" for line in re.findall(r".+\n?|\n", text))
            + '"'
        )
    start = "2" if text[0].isspace() else ""
    end = "+" if text.endswith("\n\n") else "" if text.endswith("\n") else "-"
    return "\n".join(
        [
            f"|{start}{end}",
            *(line and margin + line for line in text.removesuffix("\n").split("\n")),
        ]
    )


def _escaped(text: str) -> str:
    return _TO_ESCAPE.sub(lambda found: _ESCAPES.get(found[0]) or f"\\u{ord(found[0]):04x}", text)


_BARE_WORD = re.compile(r"[\w@%+=:,./<>-]+", re.ASCII)
_VERB = re.compile(r"[a-z][a-z-]*")


def dump(recording: Recording) -> str:
    """Return the text of ``recording``'s file."""
    return "".join(f"{line}\n" for line in _lines(recording))


def _lines(recording: Recording) -> Iterator[str]:
    yield f"format: {FORMAT}"
    yield f"scenario: {format_inline(recording.scenario)}"
    yield f"description: {format_inline(recording.description)}"
    yield f"repository: {format_inline(recording.repository)}"
    yield f"cluster: {format_inline(recording.cluster)}"
    yield f"versions: {_in_braces(recording.versions)}"
    yield f"digest: {digest_steps(recording.steps)}"
    if recording.scenario_digest:
        yield f"scenario_digest: {format_inline(recording.scenario_digest)}"
    yield "steps:"
    outputs = _Outputs(recording)
    for step, files in with_changed_files(recording.steps):
        yield f"- {format_inline(step.action)}: {format_inline(step.name)}"
        if files:
            yield "  files:"
        for name, data in files.items():
            yield f"    {format_inline(name)}: {'null' if data is None else format_block(data, 4)}"
        yield "  commands:" if step.commands else "  commands: []"
        for command in step.commands:
            yield from _command(command, outputs)


def _command(command: RecordedCommand, outputs: "_Outputs") -> Iterator[str]:
    asked = command.invocation
    run = " ".join(word if _BARE_WORD.fullmatch(word) else shlex.quote(word) for word in asked.argv)
    yield f"  - run: {format_inline(run)}"
    if asked.cwd != ROOT:
        yield f"    in: {format_inline(asked.cwd)}"
    if asked.env:
        yield f"    env: {_in_braces(asked.env)}"
    if command.exit_code != 0:
        yield f"    exit: {'null' if command.exit_code is None else command.exit_code}"
    verb = next(filter(_VERB.fullmatch, asked.argv[1:]), "output")
    for stream, data in (("stdout", command.stdout), ("stderr", command.stderr)):
        if data:
            yield f"    {stream}: {outputs.written(data, verb)}"


def _in_braces(texts: Mapping[str, str]) -> str:
    pairs = (
        f"{format_inline(name, in_braces=True)}: {format_inline(text, in_braces=True)}"
        for name, text in texts.items()
    )
    return "{" + ", ".join(pairs) + "}"


class _Outputs:
    """Writes what was printed several times once, under an anchor that is named after its command."""

    def __init__(self, recording: Recording) -> None:
        self._times = Counter(data for _, data in recording.outputs())
        self._anchors: dict[bytes, str] = {}
        self._verbs: Counter[str] = Counter()

    def written(self, data: bytes, verb: str) -> str:
        """Return ``data`` as the value of ``stdout`` or ``stderr``."""
        if self._times[data] == 1:
            return format_block(data, 4)
        if data in self._anchors:
            return f"*{self._anchors[data]}"
        self._verbs[verb] += 1
        self._anchors[data] = verb if self._verbs[verb] == 1 else f"{verb}-{self._verbs[verb]}"
        return f"&{self._anchors[data]} {format_block(data, 4)}"
