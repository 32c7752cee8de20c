"""Writes a recording as one YAML file, in which each line of a tool's output is a line of its own.

PyYAML's writer can't do that. It folds a string into one quoted scalar if the string contains a tab
or a line that ends in a space, as every diff does. A change to one line would then look like a
change to all of them.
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

# ``as_text`` decodes the bytes that are not valid UTF-8 to these surrogates.
_INVALID_UTF8 = re.compile("[\udc80-\udcff]")

# YAML can represent these characters only as escapes between double quotes.
_UNPRINTABLE = "\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff"
_NEEDS_DOUBLE_QUOTES = re.compile(f"[{_UNPRINTABLE}]")

# A leading space is escaped too, because YAML would take it for indentation.
_NEEDS_ESCAPE = re.compile(f'[{_UNPRINTABLE}\t\n"\\\\]|^ ')
_SHORT_ESCAPES = {
    "\n": r"\n",
    "\r": r"\r",
    "\t": r"\t",
    "\x1b": r"\e",
    '"': r"\"",
    "\\": r"\\",
    " ": r"\ ",
}

_NEEDS_QUOTES = re.compile(
    r"""
      ^(?!<?[a-z_/])                            # does not start like a word, path or <placeholder>
    | :[ ] | [ ]\#                              # would start a value or a comment
    | [: ]$                                     # would become a key, or lose its last space
    | ^(?:y|n|yes|no|on|off|true|false|null)$   # would not be read as a string
    """,
    re.IGNORECASE | re.VERBOSE,
)
_NEEDS_QUOTES_IN_BRACES = re.compile(r"[][{},:?]")

_LINE_WITH_ENDING = re.compile(r".+\n?|\n")
_UNQUOTED_ARGUMENT = re.compile(r"[\w@%+=:,./<>-]+", re.ASCII)
_SUBCOMMAND = re.compile(r"[a-z][a-z-]*")

_LARGE_FILE_BYTES = 24 * 1024


def dump(recording: Recording) -> str:
    """Return the content of the recording's file."""
    return "".join(f"{line}\n" for line in _format_recording(recording))


def _format_recording(recording: Recording) -> Iterator[str]:
    yield f"format: {FORMAT}"
    yield f"scenario: {format_inline(recording.scenario)}"
    yield f"description: {format_inline(recording.description)}"
    yield f"repository: {format_inline(recording.repository)}"
    yield f"cluster: {format_inline(recording.cluster)}"
    yield f"versions: {_format_mapping(recording.versions)}"
    yield f"digest: {digest_steps(recording.steps)}"
    if recording.scenario_digest:
        yield f"scenario_digest: {format_inline(recording.scenario_digest)}"

    yield "steps:"
    outputs = _OutputFormatter(recording)
    anchors_by_file: dict[bytes, str] = {}
    for step, changed_files in with_changed_files(recording.steps):
        yield f"- {format_inline(step.action)}: {format_inline(step.name)}"

        if changed_files:
            yield "  files:"
        for name, content in changed_files.items():
            value = "null" if content is None else _format_file(content, anchors_by_file)
            yield f"    {format_inline(name)}: {value}"

        yield "  commands:" if step.commands else "  commands: []"
        for command in step.commands:
            yield from _format_command(command, outputs)


def _format_file(content: bytes, anchors_by_file: dict[bytes, str]) -> str:
    """Return the YAML value for a file. A large one gets an anchor, so that copies are aliases."""
    if len(content) < _LARGE_FILE_BYTES:
        return format_block(content, indent=4)
    if content in anchors_by_file:
        return f"*{anchors_by_file[content]}"

    anchor = anchors_by_file[content] = f"large_file_{len(anchors_by_file) + 1}"
    return f"&{anchor} {format_block(content, indent=4)}"


def _format_command(command: RecordedCommand, outputs: "_OutputFormatter") -> Iterator[str]:
    invocation = command.invocation
    command_line = " ".join(_quote_argument(argument) for argument in invocation.argv)
    yield f"  - run: {format_inline(command_line)}"

    if invocation.cwd != ROOT:
        yield f"    in: {format_inline(invocation.cwd)}"
    if invocation.env:
        yield f"    env: {_format_mapping(invocation.env)}"
    if command.exit_code != 0:
        yield f"    exit: {'null' if command.exit_code is None else command.exit_code}"

    subcommand = next(filter(_SUBCOMMAND.fullmatch, invocation.argv[1:]), "output")
    if command.stdout:
        yield f"    stdout: {outputs.format(command.stdout, subcommand)}"
    if command.stderr:
        yield f"    stderr: {outputs.format(command.stderr, subcommand)}"

    if command.written_files:
        yield "    wrote:"
    for name, content in command.written_files.items():
        value = outputs.format(content, "file", indent=6) if content else "''"
        yield f"      {format_inline(name)}: {value}"


def _quote_argument(argument: str) -> str:
    """Quote as a shell needs it, but leave placeholders such as ``<root>`` unquoted."""
    return argument if _UNQUOTED_ARGUMENT.fullmatch(argument) else shlex.quote(argument)


class _OutputFormatter:
    """Formats outputs. A repeated one is written once, under a YAML anchor, and then aliased."""

    def __init__(self, recording: Recording) -> None:
        self._occurrences = Counter(output for _, output in recording.outputs())
        self._anchor_by_output: dict[bytes, str] = {}
        self._anchors_per_subcommand: Counter[str] = Counter()

    def format(self, output: bytes, subcommand: str, indent: int = 4) -> str:
        """Return the YAML value for ``output``. A new anchor is named after ``subcommand``."""
        if self._occurrences[output] == 1:
            return format_block(output, indent)
        if output in self._anchor_by_output:
            return f"*{self._anchor_by_output[output]}"

        self._anchors_per_subcommand[subcommand] += 1
        number = self._anchors_per_subcommand[subcommand]
        anchor = subcommand if number == 1 else f"{subcommand}-{number}"
        self._anchor_by_output[output] = anchor
        return f"&{anchor} {format_block(output, indent)}"


def _format_mapping(mapping: Mapping[str, str]) -> str:
    pairs = [
        f"{format_inline(key, in_braces=True)}: {format_inline(value, in_braces=True)}"
        for key, value in mapping.items()
    ]
    return "{" + ", ".join(pairs) + "}"


def format_inline(text: str, *, in_braces: bool = False) -> str:
    """Return ``text`` as a YAML scalar on one line, quoted only if necessary."""
    if _INVALID_UTF8.search(text):
        return f"!!binary {base64.b64encode(as_bytes(text)).decode()}"
    if not text.isprintable():
        return f'"{_escape(text)}"'
    if _NEEDS_QUOTES.search(text) or (in_braces and _NEEDS_QUOTES_IN_BRACES.search(text)):
        return "'" + text.replace("'", "''") + "'"
    return text


def format_block(content: bytes, indent: int) -> str:
    """Return ``content`` as a multi-line YAML scalar, for a key that is indented by ``indent``."""
    text = as_text(content)
    margin = " " * (indent + 2)

    if _INVALID_UTF8.search(text):
        encoded = base64.encodebytes(content).decode().rstrip()
        return "!!binary |\n" + textwrap.indent(encoded, margin)
    if not text.strip():
        return format_inline(text)
    if _NEEDS_DOUBLE_QUOTES.search(text):
        return _format_quoted_block(text, margin)
    return _format_literal_block(text, margin)


def _format_quoted_block(text: str, margin: str) -> str:
    # Between double quotes, YAML ignores a line break that follows a backslash.
    lines = [f"\\\n{margin}{_escape(line)}" for line in _LINE_WITH_ENDING.findall(text)]
    return '"' + "".join(lines) + '"'


def _format_literal_block(text: str, margin: str) -> str:
    header = "|"

    # YAML can't infer the indentation if the text itself starts with whitespace.
    if text[0].isspace():
        header += "2"

    # By default a block ends with exactly one newline. "+" keeps all of them, and "-" keeps none.
    if text.endswith("\n\n"):
        header += "+"
    elif not text.endswith("\n"):
        header += "-"

    lines = [margin + line if line else "" for line in text.removesuffix("\n").split("\n")]
    return "\n".join([header, *lines])


def _escape(text: str) -> str:
    def escape_character(match: re.Match[str]) -> str:
        character = match[0]
        return _SHORT_ESCAPES.get(character, f"\\u{ord(character):04x}")

    return _NEEDS_ESCAPE.sub(escape_character, text)
