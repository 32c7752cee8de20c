"""Any bytes as a YAML scalar that reads back the same, with a line of YAML for each line of text.

PyYAML's own writer folds a text into one quoted string when it has a tab or a blank at the end of a line, as every diff
has: a change of one line would then show as a change of all.
"""

import base64
import re
import textwrap

from sluiceway.recordings.format import as_bytes, as_text

_NO_UTF8 = re.compile("[\udc80-\udcff]")
_UNPRINTABLE = "\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff"
_ONLY_IN_QUOTES = re.compile(f"[{_UNPRINTABLE}]")
_TO_ESCAPE = re.compile(f'[{_UNPRINTABLE}\t\n"\\\\]|^ ')
_ESCAPES = {"\n": r"\n", "\r": r"\r", "\t": r"\t", "\x1b": r"\e", '"': r"\"", "\\": r"\\", " ": r"\ "}
_NOT_PLAIN = re.compile(r"(?i)^(?!<?[a-z_/])|: | #|[: ]$|^(?:y|n|yes|no|on|off|true|false|null)$")
_NOT_PLAIN_IN_BRACES = re.compile(r"[][{},:?]")


def inline(text: str, *, in_braces: bool = False) -> str:
    """Return ``text`` on one line, quoted only where it has to be."""
    if _NO_UTF8.search(text):
        return f"!!binary {base64.b64encode(as_bytes(text)).decode()}"
    if not text.isprintable():
        return f'"{_escaped(text)}"'
    if _NOT_PLAIN.search(text) or (in_braces and _NOT_PLAIN_IN_BRACES.search(text)):
        return "'" + text.replace("'", "''") + "'"
    return text


def block(data: bytes, indent: int) -> str:
    """Return ``data`` as the value of a key that is indented by ``indent``."""
    text, margin = as_text(data), " " * (indent + 2)
    if _NO_UTF8.search(text):
        return "!!binary |\n" + textwrap.indent(base64.encodebytes(data).decode().rstrip(), margin)
    if not text.strip():
        return inline(text)
    if _ONLY_IN_QUOTES.search(text):
        return '"' + "".join(f"\\\n{margin}{_escaped(line)}" for line in re.findall(r".+\n?|\n", text)) + '"'
    start = "2" if text[0].isspace() else ""
    end = "+" if text.endswith("\n\n") else "" if text.endswith("\n") else "-"
    return "\n".join([f"|{start}{end}", *(line and margin + line for line in text.removesuffix("\n").split("\n"))])


def _escaped(text: str) -> str:
    return _TO_ESCAPE.sub(lambda found: _ESCAPES.get(found[0]) or f"\\u{ord(found[0]):04x}", text)
