"""How names, links and times are written in the issue, and the settings of ``sluiceway.yaml`` that bear on its body."""

import re
from dataclasses import dataclass
from datetime import UTC, datetime, tzinfo
from functools import cache, partial
from unicodedata import bidirectional

from sluiceway.model.phrases import PHRASES, Phrase
from sluiceway.model.text import escape_markdown, message_to_markdown, to_code_span

_UNSAFE = re.compile(r"[^A-Za-z0-9:/?#@!$&'*+,;=._~%-]")
_UNREAD = {"<": r"\x3c", "[": r"\x5b"}
_READ = re.compile(r"<(?=!--)|\[(?=[xX]\])")
_LEFT_TO_RIGHT = "\u200e"
_RIGHT_TO_LEFT = {"R", "AL", "AN"}
_CUT = 300
"""Characters of a sentence that goes into a marker, or stands on a row that is shortened."""
AFTER_A_DEPLOY = "tick it again"


@dataclass(frozen=True, slots=True)
class BodySettings:
    """Settings of the body (``dashboard.*`` and ``deploys``).

    ``repository_url`` is the repository's page without a slash at its end; ``zone`` the time zone in which times are
    written; ``file`` the path of ``sluiceway.yaml``, if any; ``tickers`` the rule of all stacks, None where theirs
    differ. Title, label and pin are the issue's, not the body's.
    """

    repository_url: str
    zone: tzinfo = UTC
    redact: bool = False
    read_only: bool = False
    deploys: bool = True
    recently_deployed: int = 10
    in_sync_section: bool = True
    file: str = "sluiceway.yaml"
    tickers: str | tuple[str, ...] | None = "write"

    @property
    def boxes(self) -> bool:
        """Whether rows have boxes to tick."""
        return self.deploys and not self.read_only

    def when(self, at: datetime) -> str:
        """Return a time as a person reads it: absolute, to the minute, with its zone."""
        local = at.astimezone(self.zone)
        return escape_markdown(f"{local:%Y-%m-%d %H:%M} {local.tzname() or ''}".rstrip())

    def run(self, run: str, words: str = "") -> str:
        """Return a link to the workflow run of this id, or its words alone where there is none.

        Without ``words`` it has the id: a person who goes from link to link has to tell one run from another.
        """
        if not re.fullmatch("[0-9]+", run):
            return words or "run"
        return link(words or f"run {run}", f"{self.repository_url}/actions/runs/{run}")

    def commit(self, sha: str) -> str:
        """Return a link to a commit, by its short name."""
        if not re.fullmatch("[0-9a-f]+", sha):
            return "an unknown commit"
        return link(f"`{sha[:7]}`", f"{self.repository_url}/commit/{sha}")


def code_span(name: str) -> str:
    """Return a name as a code span that holds nothing of a comment and no ticked box.

    Markers are looked for as they are written, and GitHub ticks the box of a line that has ``[x]`` anywhere in it. A
    name that is read from right to left does not turn the line around that it stands in, nor move the number behind it.
    """
    shown = to_code_span(_READ.sub(lambda found: _UNREAD[found[0]], name))
    turns = not shown.isascii() and any(bidirectional(char) in _RIGHT_TO_LEFT for char in shown)
    return f"{_LEFT_TO_RIGHT}{shown}{_LEFT_TO_RIGHT}" if turns else shown


def prose(text: str) -> str:
    """Return a note or a reason, with its commands and URNs as code spans that can be copied."""
    return message_to_markdown(text, code_span)


def link(words: str, url: str) -> str:
    """Return a link of ``words`` of ours, or the words alone where ``url`` is no web address."""
    if not url.startswith(("https://", "http://")):
        return words
    plain = _UNSAFE.sub(
        lambda found: "".join(f"%{byte:02X}" for byte in found[0].encode("utf-8", "replace")), url
    )
    return f"[{words}]({plain})"


def for_the_dashboard(sentence: str, settings: BodySettings, *, again: str = "scan again") -> str:
    """Return a reason or a note with what a person does here, in place of what they would type into a terminal.

    ``again`` is how they try once more what it is about.
    """
    if not settings.boxes:  # then a terminal is how they deploy
        return sentence
    for phrase in PHRASES:
        translation = phrase.dashboard.format(again=again)
        sentence = _compile_phrase(phrase).sub(partial(_said, translation), sentence)
    return sentence


@cache
def _compile_phrase(phrase: Phrase) -> re.Pattern[str]:
    """Return a pattern for a phrase as whole words, with any stack, capitalised or not."""
    first, rest = phrase.terminal[0], phrase.terminal[1:]
    pattern = "[^`]{1,300}".join(map(re.escape, rest.split("{stack}")))
    return re.compile(rf"(?<!\w)(?i:{re.escape(first)}){pattern}(?!\w)")


def _said(words: str, found: re.Match[str]) -> str:
    begins = found.start() == 0 or found.string.endswith(". ", 0, found.start())
    return words[0].upper() + words[1:] if begins else words


def cut(sentence: str, *, end: int = 0) -> str:
    """Return a sentence short enough for a marker, with its last ``end`` characters; an ellipsis says that."""
    if len(sentence) <= _CUT:
        return sentence
    return f"{sentence[: _CUT - 1 - end]}…{sentence[-end:] if end else ''}"
