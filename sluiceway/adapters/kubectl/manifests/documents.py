"""Decodes a manifest file, splits it into documents and loads them, exactly as kubectl does.

kubectl splits a file at each line that starts with ``---``, and then parses each piece. Only LF
ends a line for the splitting, but the YAML parser also accepts CR, U+0085, U+2028 and U+2029. If
the two disagree, kubectl silently loses objects, which would then be pruned. Such a file is
refused.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from sluiceway import yaml_errors
from sluiceway.adapters.kubectl.manifests.manifest import RefusedManifest
from sluiceway.adapters.kubernetes import goyaml

SEPARATOR = "---"
BYTE_ORDER_MARK = "\ufeff"

UNICODE_BREAKS = "\x85\u2028\u2029"
"""These end a line for the YAML parser, but not for the code that splits a file."""

END_MARKER = re.compile(r"^\.\.\.(?=[ \t\n])", re.MULTILINE)
"""The line ``...``, which ends a YAML document."""

_UNICODE_BREAK = re.compile(f"[{UNICODE_BREAKS}]")
_HIDDEN_SEPARATOR = re.compile(f"(?P<break>[{UNICODE_BREAKS}])---[ \t\n{UNICODE_BREAKS}]")
_MARK_AT_LINE_START = re.compile(f"[\n{UNICODE_BREAKS}]{BYTE_ORDER_MARK}")

_CARRIAGE_RETURNS = re.compile(rb"\r(?:\r?\n)?")
"""CR CR LF is one line end too: kubectl removes one CR, and its parser removes the other."""

_COMMENTS_AND_SPACE = re.compile(f"(?>[ \t\r\n{UNICODE_BREAKS}]++|#[^\r\n{UNICODE_BREAKS}]*+)*+")

_GO_WHITESPACE = (
    " \t\n\v\f\r\x85\xa0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a"
    "\u2028\u2029\u202f\u205f\u3000"
)
"""The characters that Go trims. Python's ``strip`` removes more, and YAML fewer."""

_WIDE_ENCODINGS = {
    b"\xff\xfe": "UTF-16 or UTF-32",
    b"\xfe\xff": "UTF-16",
    b"\x00\x00\xfe\xff": "UTF-32",
}

_CONTENT_AFTER_END = "has content after the end of a document: kubectl would silently drop it"


@dataclass(frozen=True, slots=True)
class Document:
    """The text between two separators."""

    file: str
    line: int
    """The line of the file at which the text starts, counted from 1."""
    text: str = field(repr=False)
    separator: str = field(default="", repr=False)
    """The line before the text, with its comment. The first document of a file has none."""

    def line_at(self, index: int) -> int:
        """Return the line of the file that contains a character of the text."""
        return self.line + self.text.count("\n", 0, index)

    def error_at_index(self, index: int, problem: str) -> RefusedManifest:
        return RefusedManifest(self.file, self.line_at(index), problem)

    def error_at_line(self, line_in_text: int, problem: str) -> RefusedManifest:
        return RefusedManifest(self.file, self.line + line_in_text - 1, problem)


def decode_file(file: str, data: bytes) -> str:
    """Return the text of a file, with LF for every line end. Raises ``RefusedManifest``."""
    for byte_order_mark, encoding in _WIDE_ENCODINGS.items():
        if data.startswith(byte_order_mark):
            raise RefusedManifest(file, 1, f"is {encoding}: save it as UTF-8")

    data = _CARRIAGE_RETURNS.sub(b"\n", data)
    if b"\0" in data:
        line = data.count(b"\n", 0, data.index(b"\0")) + 1
        raise RefusedManifest(file, line, "contains a NUL byte: save it as UTF-8 text")

    try:
        return data.decode("utf-8")
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, error.start) + 1
        raise RefusedManifest(file, line, "is not UTF-8 text: save it as UTF-8") from None


def split_documents(file: str, text: str) -> Iterator[Document]:
    """Yield every document of a decoded file, even empty ones. Raises ``RefusedManifest``."""
    first_chunk, *other_chunks = split_chunks(text.lstrip(BYTE_ORDER_MARK))
    yield Document(file, 1, first_chunk)

    line = 1 + first_chunk.count("\n")
    for chunk in other_chunks:
        separator, _, body = chunk.partition("\n")
        # A byte order mark that hides a separator stays, so that the parser refuses it.
        if not body.lstrip(BYTE_ORDER_MARK).startswith(SEPARATOR):
            body = body.lstrip(BYTE_ORDER_MARK)
        yield Document(file, line + 1, body, _normalise_separator(file, line, separator))
        line += chunk.count("\n")


def split_chunks(text: str) -> list[str]:
    """Cut a string before each line that starts with ``---``.

    The first chunk is whatever precedes the first such line, and may be empty. Every other chunk
    ends with LF.
    """
    if not text:
        return [""]
    # The extra LF lets a separator in the first line match too.
    first, *others = ("\n" + text.removesuffix("\n")).split("\n" + SEPARATOR)
    first_chunk = f"{first}\n".removeprefix("\n")
    return [first_chunk, *(f"{SEPARATOR}{other}\n" for other in others)]


def skip_comments(text: str, start: int = 0) -> int:
    """Return the first index from ``start`` on that is neither whitespace nor in a comment."""
    match = _COMMENTS_AND_SPACE.match(text, start)
    return match.end() if match else start


def describe_hidden_separator(line_break: str) -> str:
    """Describe a separator that YAML recognises, but kubectl's splitting does not."""
    return (
        f"has the line end U+{ord(line_break):04X} at a `---`, where kubectl would silently drop "
        "what follows: end lines with LF"
    )


def _normalise_separator(file: str, line: int, separator: str) -> str:
    """Rewrite a separator as valid YAML. kubectl passes it to the parser if nothing precedes it."""
    comment = separator.removeprefix(SEPARATOR).rstrip(_GO_WHITESPACE)
    if line_break := _UNICODE_BREAK.search(comment):
        raise RefusedManifest(file, line, describe_hidden_separator(line_break[0]))

    comment = comment.lstrip(_GO_WHITESPACE)
    if not comment:
        return f"{SEPARATOR}\n"
    if not comment.startswith("#"):
        problem = "has a document separator followed by more than a comment"
        raise RefusedManifest(file, line, problem)

    # YAML forbids most control characters, even in a comment.
    if not comment.isprintable():
        load_yaml(Document(file, line, comment))
    return f"{SEPARATOR} {comment}\n"


# Parsing one document as YAML


class LoadedYAML(NamedTuple):
    """The result of ``load_yaml``."""

    tree: Any
    text: str
    """The document's text, in a form that kubectl reads the same way anywhere in a set."""
    repeated_key_lines: list[int]


def load_yaml(document: Document) -> LoadedYAML:
    """Parse a document as Go's YAML library would. Raises ``RefusedManifest``."""
    text = document.text
    _check_invisible_characters(document)
    if cause := yaml_errors.find_fake_space(text):
        raise syntax_error(document, cause)
    if END_MARKER.match(text, skip_comments(text)):
        text = _comment_out_end_markers(document)
    if not text:
        return LoadedYAML(None, text, [])

    repeated_keys: list[goyaml.RepeatedKey] = []
    try:
        tree = goyaml.load(text, repeated=repeated_keys, single_document=True)
    except goyaml.UnreadableYAML as error:
        raise explain_yaml_error(document, error) from None
    return LoadedYAML(tree, text, [document.line + key.line - 1 for key in repeated_keys])


def explain_yaml_error(document: Document, error: goyaml.UnreadableYAML) -> RefusedManifest:
    """Return the most specific refusal for a document that the parser rejected."""
    start = skip_comments(document.text)
    if document.text.startswith("%", start):
        return document.error_at_index(
            start, "has a YAML directive (%…), which kubectl does not read"
        )
    if cause := error.cause or yaml_errors.find_non_yaml(document.text, error.line):
        return syntax_error(document, cause)
    if error.expected == goyaml.END_OF_INPUT:
        return document.error_at_line(error.line, _CONTENT_AFTER_END)
    return document.error_at_line(error.line, f"can't be read as YAML: expected {error.expected}")


def syntax_error(document: Document, cause: yaml_errors.Cause) -> RefusedManifest:
    return document.error_at_line(cause.line, f"can't be read as YAML: {cause.message}")


def _check_invisible_characters(document: Document) -> None:
    # This test is much faster than the searches, and almost always enough.
    if not any(char in document.text for char in UNICODE_BREAKS + BYTE_ORDER_MARK):
        return

    if match := _HIDDEN_SEPARATOR.search(document.text):
        raise document.error_at_index(match.start(), describe_hidden_separator(match["break"]))
    if match := _MARK_AT_LINE_START.search("\n" + document.text):
        problem = (
            "has a byte order mark (U+FEFF) in the middle, perhaps from joining files: remove it"
        )
        raise document.error_at_index(match.start(), problem)


def _comment_out_end_markers(document: Document) -> str:
    """Rewrite a document that starts with ``...``, so that kubectl accepts it anywhere."""
    without_markers = END_MARKER.sub("   ", document.text)
    content_start = skip_comments(without_markers)
    if content_start < len(without_markers):
        raise document.error_at_index(content_start, _CONTENT_AFTER_END)
    return END_MARKER.sub("# ...", document.text)
