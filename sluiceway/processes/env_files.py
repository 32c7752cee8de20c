r"""Parses a stack's ``envFile``, which sets environment variables for its tools.

The syntax is what the shell, Docker and the dotenv libraries have in common:

- Each line is ``NAME=value``. A leading ``export`` and white space around the name and the ``=``
  are ignored. A name consists of ASCII letters, digits and underscores, and does not start with a
  digit. If a name appears twice, the last value wins.
- ``#`` starts a comment at the start of a line, or after white space that follows a value.
- A value in ``'single quotes'`` is literal. In ``"double quotes"``, ``\n``, ``\r``, ``\t``, ``\\``,
  ``\"`` and ``\$`` are escapes, and any other backslash is literal. Both may span several lines.
- An unquoted value is the rest of its line, without surrounding white space.
- Nothing is interpolated, so ``$HOME`` and ``${HOME}`` stay as they are.

If any line is malformed, the whole file is rejected. An error names a line only by its number,
because the line may contain a secret.
"""

import re
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

from sluiceway.model import sops
from sluiceway.repo_files import FileTooLarge, read_file

MAX_BYTES = 1024 * 1024
"""A larger file can't be an env file, because no process would start with that environment."""

_BLANK_OR_COMMENT = re.compile(r"[ \t]*(?:#[^\n]*)?(?:\n|\Z)")
_NAME = re.compile(r"[ \t]*(?:export[ \t]+)?(?P<name>[A-Za-z_][A-Za-z0-9_]*)[ \t]*=")
_QUOTED_VALUE = re.compile(
    r"""
    [ \t]*+
    (?: '(?P<single>[^'\0]*+)'
      | "(?P<double>(?>[^"\\\0]|\\[^\0])*+)"
    )
    [ \t]*+
    (?:(?<=[ \t])\#[^\n]*+)?  # a comment, which needs white space before it
    (?:\n|\Z)
    """,
    re.VERBOSE,
)
_UNQUOTED_VALUE = re.compile(r"""(?![ \t]*+['"])(?P<value>[^\n\0]*+)(?:\n|\Z)""")
_COMMENT_START = re.compile(r"[ \t]#")
_ESCAPE = re.compile(r"\\([nrt\\\"$])")
_CONTROL_ESCAPES = {"n": "\n", "r": "\r", "t": "\t"}


class Variables(dict[str, str]):
    """Environment variables. The ``repr`` shows only their names."""

    def __repr__(self) -> str:
        return f"Variables({', '.join(self)})"


@dataclass(frozen=True, slots=True)
class EnvFileProblem:
    """Why an env file can't be used. It never quotes the file."""

    problem: str
    lines: tuple[int, ...] = ()
    """The numbers of the malformed lines, counted from 1."""
    is_encrypted: bool = False


class _Assignment(NamedTuple):
    name: str
    value: str
    end: int
    """The offset at which the next line starts."""


def read_env_file(path: Path) -> Variables | EnvFileProblem:
    """Read and parse an env file. The caller must mask the values."""
    try:
        content = read_file(path, MAX_BYTES)
    except FileTooLarge:
        return EnvFileProblem("is larger than 1 MiB")
    except OSError as error:
        return EnvFileProblem(f"can't be read: {error.strerror}")
    return parse_env(content)


def parse_env(content: bytes) -> Variables | EnvFileProblem:
    try:
        text = content.decode("utf-8-sig").replace("\r\n", "\n")
    except UnicodeDecodeError as error:
        line_number = content.count(b"\n", 0, error.start) + 1
        return _describe_malformed([line_number], expected="UTF-8")

    for line in text.split("\n"):
        if not _BLANK_OR_COMMENT.match(line) and sops.contains_ciphertext(line):
            return EnvFileProblem(sops.ENCRYPTED, is_encrypted=True)

    return _parse_lines(text)


def _parse_lines(text: str) -> Variables | EnvFileProblem:
    variables = Variables()
    malformed_lines = []
    position = 0
    line_number = 1
    while position < len(text):
        if blank := _BLANK_OR_COMMENT.match(text, position):
            end = blank.end()
        elif assignment := _parse_assignment(text, position):
            variables[assignment.name] = assignment.value
            end = assignment.end
        else:
            malformed_lines.append(line_number)
            line_end = text.find("\n", position)
            end = len(text) if line_end < 0 else line_end + 1

        line_number += text.count("\n", position, end)
        position = end

    if malformed_lines:
        return _describe_malformed(malformed_lines, expected="NAME=value")
    return variables


def _parse_assignment(text: str, position: int) -> _Assignment | None:
    name = _NAME.match(text, position)
    if name is None:
        return None

    quoted = _QUOTED_VALUE.match(text, name.end())
    if quoted is not None:
        return _Assignment(name["name"], _unquote(quoted), quoted.end())

    unquoted = _UNQUOTED_VALUE.match(text, name.end())
    if unquoted is not None:
        value = _COMMENT_START.split(unquoted["value"], maxsplit=1)[0]
        return _Assignment(name["name"], value.strip(" \t"), unquoted.end())
    return None


def _unquote(quoted: re.Match[str]) -> str:
    if quoted["double"] is None:
        return quoted["single"]
    return _ESCAPE.sub(lambda escape: _CONTROL_ESCAPES.get(escape[1], escape[1]), quoted["double"])


def _describe_malformed(line_numbers: list[int], *, expected: str) -> EnvFileProblem:
    noun = "lines" if len(line_numbers) > 1 else "line"
    numbers = ", ".join(map(str, line_numbers))
    return EnvFileProblem(f"{noun} {numbers}: expected {expected}", tuple(line_numbers))
