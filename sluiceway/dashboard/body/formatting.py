"""Formats names, links, times and messages for the issue, according to the project's settings."""

import re
from dataclasses import dataclass
from datetime import UTC, datetime, tzinfo
from unicodedata import bidirectional

from sluiceway.model.text import escape_markdown, message_to_markdown, to_code_span

_OWN_FLAG = re.compile(r" \(`--repair-drift`\)")
"""A flag in parentheses, which only a user of a terminal needs."""
_OWN_COMMAND = re.compile(r"`sluiceway (?P<name>deploy|drift)(?: [^`]{1,300})?`")
_DASHBOARD_EQUIVALENTS = {"deploy": "a tick", "drift": "a scan with `drift.enabled`"}

_MAX_SENTENCE_LENGTH = 300
"""The limit for a sentence in a marker or on a shortened row."""
_UNSAFE_IN_URL = re.compile(r"[^A-Za-z0-9:/?#@!$&'*+,;=._~%-]")
_COMMENT_OR_TICK_START = re.compile(r"<(?=!--)|\[(?=[xX]\])")
_ESCAPES = {"<": r"\x3c", "[": r"\x5b"}
_LEFT_TO_RIGHT_MARK = "\u200e"
_RIGHT_TO_LEFT_CLASSES = {"R", "AL", "AN"}


@dataclass(frozen=True, slots=True)
class BodySettings:
    """The settings that affect the body, most of them from ``dashboard`` in ``sluiceway.yaml``."""

    repository_url: str
    """The repository's web page, without a trailing slash."""
    zone: tzinfo = UTC
    redact: bool = False
    read_only: bool = False
    deploys: bool = True
    recently_deployed: int = 10
    in_sync_section: bool = True
    file: str = "sluiceway.yaml"
    """The path of ``sluiceway.yaml`` in the repo. Empty if the project has none."""
    tickers: str | tuple[str, ...] | None = "write"
    """The lowest role that may tick, or a list of logins. None if it differs between stacks."""
    destroy_ids: frozenset[str] = frozenset()
    """The stacks that have ``destroy``."""

    @property
    def has_boxes(self) -> bool:
        return self.deploys and not self.read_only

    def format_time(self, time: datetime) -> str:
        """Format an absolute time to the minute, with the name of the configured zone."""
        local = time.astimezone(self.zone)
        return escape_markdown(f"{local:%Y-%m-%d %H:%M} {local.tzname() or ''}".rstrip())

    def link_to_run(self, run_id: str, label: str = "") -> str:
        """Return a link to a workflow run, or only the label if the id is not valid.

        The default label has the id, so that users who jump from link to link can tell runs apart.
        """
        if not re.fullmatch("[0-9]+", run_id):
            return label or "run"
        return format_link(label or f"run {run_id}", f"{self.repository_url}/actions/runs/{run_id}")

    def link_to_commit(self, sha: str) -> str:
        if not re.fullmatch("[0-9a-f]+", sha):
            return "an unknown commit"
        return format_link(f"`{sha[:7]}`", f"{self.repository_url}/commit/{sha}")


def code_span(name: str) -> str:
    """Return a name as a code span that can't be mistaken for a marker or a ticked box.

    A code span alone is not enough: our parser finds markers in the raw text, and GitHub ticks the
    box of a line that has ``[x]`` anywhere in it.
    """
    escaped = _COMMENT_OR_TICK_START.sub(lambda match: _ESCAPES[match[0]], name)
    span = to_code_span(escaped)
    if span.isascii() or not any(bidirectional(char) in _RIGHT_TO_LEFT_CLASSES for char in span):
        return span
    # Without the marks, a right-to-left name would reverse its line or move the count after it.
    return f"{_LEFT_TO_RIGHT_MARK}{span}{_LEFT_TO_RIGHT_MARK}"


def format_message(text: str) -> str:
    """Return a note or a reason as Markdown, with its commands and URNs as code spans."""
    return message_to_markdown(text, code_span)


def format_link(label: str, url: str) -> str:
    """Return a link, or only the label if ``url`` is no web address. The label is not escaped."""
    if not url.startswith(("https://", "http://")):
        return label
    return f"[{label}]({_UNSAFE_IN_URL.sub(_percent_encode, url)})"


def _percent_encode(match: re.Match[str]) -> str:
    return "".join(f"%{byte:02X}" for byte in match[0].encode("utf-8", "replace"))


def translate_commands(message: str, settings: BodySettings) -> str:
    """Replace each of Sluiceway's own commands with what a user of the dashboard does instead."""
    # Without boxes, users do deploy from a terminal.
    if not settings.has_boxes:
        return message
    return _OWN_COMMAND.sub(_translate_command, _OWN_FLAG.sub("", message))


def _translate_command(command: re.Match[str]) -> str:
    equivalent = _DASHBOARD_EQUIVALENTS[command["name"]]
    starts_sentence = command.start() == 0 or command.string.endswith(". ", 0, command.start())
    return equivalent.capitalize() if starts_sentence else equivalent


def truncate(sentence: str, *, keep_last: int = 0) -> str:
    """Shorten a long sentence with an ellipsis, keeping its ``keep_last`` final characters."""
    if len(sentence) <= _MAX_SENTENCE_LENGTH:
        return sentence
    start = sentence[: _MAX_SENTENCE_LENGTH - 1 - keep_last]
    end = sentence[len(sentence) - keep_last :]
    return f"{start}…{end}"
