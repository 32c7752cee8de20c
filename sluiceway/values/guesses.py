"""Finds what looks like a secret or a digest inside a text that is not parsed.

That covers scripts, command lines, URLs and ini or env files. Each search continues after the value
that it has read, so all of them take linear time.
"""

import re
from collections.abc import Iterable, Iterator

from sluiceway.job_log.gaps import Gap
from sluiceway.model.value_lines import DIGEST, SECRET
from sluiceway.values.names import can_be_secret, describes_secret, is_digest, is_secret_name

_KEYWORD = re.compile(r"pass|pw|secret|token|key|cred|auth|checksum|hash|digest|md5|sha|etag")

# Each of these five ends where the value of `name` starts.
# `password: x`, `export PASSWORD=x` or `"password" => "x"`
_ASSIGNMENT = re.compile(
    r"""
    (?P<indent> ^[ \t]*+ (?:export[ ]|-[ ])? )?
    (?<![\w./-]) (?P<name>[\w./-]++)
    (?: (?P<quote>\\*+["']) \]? [ \t]*+ (?:=>|[:=]) | [ \t]*+ (?:=>|:=|=(?!=)|:(?=[ \t])) )
    [ \t]*+
    """,
    re.MULTILINE | re.VERBOSE,
)
# `--password x` or `"--password", "x"`
_OPTION = re.compile(r"""(?<![^\s"'])--?(?P<name>[\w.-]++)(?:[ \t]++|",\s*+(?="))(?!"?-)""")
# `requirepass x` or `ENV PASSWORD x`, on a line of its own
_DIRECTIVE = re.compile(
    r"^[ \t]*+(?:(?:ENV|ARG|SetEnv|set)[ ])?(?P<name>[\w.-]++)[ \t]++(?=[^\s=:]\S*+[ \t\r]*+$)",
    re.MULTILINE,
)
# `define("PASSWORD", "x")`
_CALL = re.compile(r"""\b(?:define|setenv|setProperty)\([ ]*+["'](?P<name>[\w.-]++)["'],[ ]*+""")
# `name: PASSWORD, value: x`
_NAME_AND_VALUE = re.compile(
    r"""\b(?:name|key)[\\"']*+\s*+[:=]\s*+[\\"']*+(?P<name>[\w./-]++)"""
    r"""[\\"',\s]*+value[\\"']*+\s*+[:=][ \t]*+""",
    re.IGNORECASE,
)

_QUOTED_VALUE = re.compile(
    r"""
      (?P<fence>"{3}|'{3}) (?P<triple>.*?) (?=(?P=fence)|\Z)
    | \[\s*+(?=["']) (?P<list>[^\]]*+)
    | "(?P<double>(?>[^"\\]|\\.)*+)
    | '(?P<single>(?>[^']|'')*+)
    | \\++"(?P<escaped>[^"\n]*+)
    """,
    re.DOTALL | re.VERBOSE,
)
_PARENT_KEY = re.compile(r"^(?P<indent>[ \t]*+)(?P<name>[\w.-]++):[ \t\r]*+(?=\n)", re.MULTILINE)
_CHILD = re.compile(r"""(?:-[ ])?(?:(?P<key>[\w.-]++):(?:[ ]++|$))?["']?(?P<value>.*?)["']?""")
_BLOCK_SCALAR = re.compile(r"[|>][-+0-9]{0,2}[ \t\r]*+(?=\n)")
_NEXT_LINE = re.compile(r"\n(?P<indent>[ \t]*+)(?P<text>[^\n]*+)")
_REST_OF_LINE = re.compile(r"[^\r\n]*+")
_JSON_LITERAL = re.compile(r"[^\s,{}\[\]]*+")
_WORD = re.compile(r"""[^\s"']*+""")
_QUERY_VALUE = re.compile(r"""[^\s"'&]*+""")
_CONNECTION_STRING_VALUE = re.compile(r"""[^\n"';]*+""")
_VALUE_BY_SEPARATOR = {"?": _QUERY_VALUE, "&": _QUERY_VALUE, ";": _CONNECTION_STRING_VALUE}
"""The character before a name says where its value ends."""
_MAX_DIGEST_LENGTH = 256

# The group `secret` of these patterns is hidden. To save time, a pattern is only tried on a text
# that contains the lower-case string before it.
_SECRET_FORMS = (
    (
        "private key",
        r"(?s)(?P<secret>-----BEGIN [A-Z0-9 ]{0,30}PRIVATE KEY.*?(?:-----END [A-Z0-9 ]*+-*+|\Z))",
    ),
    ("age-secret-key-", r"(?P<secret>AGE-SECRET-KEY-\w++)"),
    ("$", r"(?P<secret>\$(?:2[abxy]|apr1|argon2i?d?|[156])\$[\w./$=,+]{20,}+)"),
    ("sha", r"(?P<secret>\{S?SHA\d{0,3}\}[\w+/=]{20,}+)"),
    ("authorization:", r"(?i)\bauthorization: ?[a-z]{3,12} (?P<secret>[\w.~+/=-]{8,}+)"),
    ("curl ", r"""\s(?:-u|--user)[ =]["']?[^\s:"']{1,256}+:(?P<secret>[^\s"']++)"""),
    ("mysql", r"""\bmysql\w{0,8} [^\n|;&]{0,200}?(?<!\S)-p["']?(?P<secret>[^\s"']++)"""),
    ("jdbc:oracle:", r"\bjdbc:oracle:\w++:\w++/(?P<secret>[^\s@]{1,256}+)@"),
    ("login ", r"\blogin \S{1,256}+ password (?P<secret>\S++)"),
    ("password:", r"(?i)(?<![\w:/-])password:(?P<secret>[^\s\"',;:]++)"),
    ("bearer ", r"\bBearer (?![a-z-]++\.?(?![\w.~+/=-]))(?P<secret>[\w.~+/=-]{8,}+)"),
    ("basic ", r"\bBasic (?![A-Z]?[a-z]++\b)(?P<secret>[\w+/=]{8,}+)"),
    ("@tcp(", r"(?<![\w.-])[\w.-]++:(?P<secret>\S{1,256})@tcp\("),
    (" '", r"(?i)\b(?:password|identified by) '(?P<secret>[^'\n]++)"),
    ("</", r"(?i)<[\w:-]{0,40}(?:password|secret|token|apikey)>(?P<secret>[^<]++)"),
)
_SECRET_PATTERNS = [(required, re.compile(pattern)) for required, pattern in _SECRET_FORMS]

# A password may contain any character, but digits before a path or a query are a port.
_URL_CREDENTIALS = re.compile(
    r"""://(?P<user>[^\s:/?#"']{0,256})(?::(?!\d++[/?])(?P<password>(?:(?!://)[^\s"]){0,512}))?@"""
)
_USER_NAME = re.compile(r"[a-z_-]{1,12}")
_LONG_HEX = re.compile(r"(?<![0-9A-Za-z])(?<!sha256:)(?:[0-9a-f]{64}){1,2}(?![0-9A-Za-z])")


def guess_gaps(text: str) -> Iterator[Gap]:
    """Yield the parts of ``text`` to replace with ``SECRET`` or ``DIGEST``. They may overlap."""
    lowered = text.lower()
    if _KEYWORD.search(lowered):
        for pattern in (_ASSIGNMENT, _OPTION, _NAME_AND_VALUE, _CALL):
            yield from _find_named_values(text, pattern)
        # Two words on a line of their own are a setting in a file, but prose anywhere else.
        if "\n" in text:
            yield from _find_named_values(text, _DIRECTIVE)
            yield from _find_nested_values(text)

    for required, pattern in _SECRET_PATTERNS:
        if required in lowered:
            for match in pattern.finditer(text):
                if can_be_secret(match["secret"]):
                    yield Gap(*match.span("secret"), SECRET)

    if "@" in text:
        yield from _find_url_credentials(text)
    for match in _LONG_HEX.finditer(text):
        yield Gap(*match.span(), DIGEST)


def includes_secret(gaps: Iterable[Gap]) -> bool:
    return any(gap.replacement == SECRET for gap in gaps)


def _find_url_credentials(text: str) -> Iterator[Gap]:
    for match in _URL_CREDENTIALS.finditer(text):
        # Without a password, the user may be a token, unless it is a word such as `git`.
        group = "password" if match["password"] else "user"
        is_user_name = group == "user" and _USER_NAME.fullmatch(match["user"])
        if not is_user_name and can_be_secret(match[group]):
            yield Gap(match.start("user"), match.end() - len("@"), SECRET)
            # The password is also a secret by itself, wherever else it appears.
            yield Gap(*match.span(group), SECRET)


def _find_named_values(text: str, pattern: re.Pattern[str]) -> Iterator[Gap]:
    position = 0
    while match := pattern.search(text, position):
        position = match.end()
        name = match["name"]
        if is_secret_name(name):
            start, position = _find_value(text, match)
            value = text[start:position].rstrip()
            is_json_literal = start == match.end() and match.groupdict().get("quote")
            is_json_number = is_json_literal and _is_number(value)
            if can_be_secret(value) and not is_json_number:
                yield Gap(start, start + len(value), SECRET)
        elif _KEYWORD.search(name.lower()):
            # The limit keeps this linear, as the search goes on inside the value.
            word = _WORD.match(text[position : position + _MAX_DIGEST_LENGTH].lstrip("\\\"'"))
            if word and is_digest(name, word[0]):
                start = text.index(word[0], position)
                yield Gap(start, start + len(word[0]), DIGEST)


def _find_nested_values(text: str) -> Iterator[Gap]:
    """Yield the values one level below a YAML key such as ``passwords``."""
    for parent in _PARENT_KEY.finditer(text):
        if not is_secret_name(parent["name"]):
            continue
        for line in _find_child_lines(text, parent):
            start = line.start("text")
            child = _CHILD.fullmatch(text, start, start + len(line["text"].rstrip()))
            if child and _is_secret_child(child["key"] or "", child["value"]):
                yield Gap(*child.span("value"), SECRET)


def _find_child_lines(text: str, parent: re.Match[str]) -> Iterator[re.Match[str]]:
    """Yield the lines after a YAML key for as long as they have the indent of the first."""
    line = _NEXT_LINE.match(text, parent.end())
    if line is None or len(line["indent"]) < len(parent["indent"]):
        return

    indent = line["indent"]
    # Only the items of a list can have the same indent as their key.
    prefix = "- " if indent == parent["indent"] else ""
    while line and line["indent"] == indent and line["text"].startswith(prefix):
        yield line
        line = _NEXT_LINE.match(text, line.end())


def _is_secret_child(key: str, value: str) -> bool:
    is_description = key == "key" or describes_secret(key)
    return can_be_secret(value) and not is_description and not _is_number(value)


def _find_value(text: str, name_match: re.Match[str]) -> tuple[int, int]:
    """Return where the value after a name starts and ends, without its quotes."""
    start = name_match.end()
    if quoted := _QUOTED_VALUE.match(text, start):
        return quoted.span(quoted.lastgroup or 0)

    groups = name_match.groupdict()
    indent = groups.get("indent")
    if header := _BLOCK_SCALAR.match(text, start):
        return header.end(), _find_end_of_block(text, header.end(), len(indent or ""))

    if indent is not None or name_match.re is _NAME_AND_VALUE:
        pattern = _REST_OF_LINE
    elif groups.get("quote"):
        pattern = _JSON_LITERAL
    else:
        name_start = name_match.start("name")
        pattern = _VALUE_BY_SEPARATOR.get(text[name_start - 1 : name_start], _WORD)
    value = pattern.match(text, start)
    return value.span() if value else (start, start)


def _find_end_of_block(text: str, position: int, indent: int) -> int:
    while line := _NEXT_LINE.match(text, position):
        if line["text"].strip() and len(line["indent"]) <= indent:
            break
        position = line.end()
    return position


def _is_number(text: str) -> bool:
    return text.replace(".", "", 1).isdigit()
