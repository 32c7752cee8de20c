"""What the tools say while they run, and what of it the job log gets.

With ``-json`` they speak on stdout, one object a line, and most lines hold values: ids, outputs, a provisioner's text.
So nothing is passed on but diagnostics, without the code that they quote; of progress we tell in words of our own.
"""

import json
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from sluiceway.adapters.json_trees import mapping, text
from sluiceway.job_log.masking import Concealed, Gap
from sluiceway.model.text import visible

_QUOTES_VALUES = re.compile(
    r"Check block assertion failed|Mismatch between input and plan variable|Can't change variable when applying"
    r"|Provider produced (?:inconsistent|invalid)|Provider returned invalid|[\w-]+ provisioner error"
)
"""The summaries whose detail is made of values, or of what a provisioner printed."""

_EXIT_STATUS = re.compile(r"(?:exit|exited with) status [0-9]{1,3}\b")

_BEFORE_VALUES = re.compile(r"(?s)(function returned an inconsistent result).+")
"""The end of what may be told of a detail."""

_EVALUATES = re.compile(r"Invalid function argument|Error in function call|Duplicate object key")
"""The summaries whose detail quotes what an expression gave. A plan that fails can't tell if that copies a secret."""

_QUOTED = re.compile(r'((?:value for|to function|exists at) "[^"\n]*+")|"(?:[^"\\]|\\.)*+"?', re.DOTALL)
"""A quoted text; in the group where it is the name of a parameter, a function or a file."""

_SNIPPET = re.compile(r" {0,8}(?:[0-9]+:(?: |$)|[├│])")
_PLAIN = re.compile(r"^(Error|Warning)(?:: | (?=refreshing state))(.*)\n?", re.MULTILINE)
_PLAIN_PLACE = re.compile(r"^  on (.{1,300}?) line ([0-9]{1,9})\b", re.MULTILINE)
_DOING = {"create": "creating", "update": "updating", "delete": "deleting"}
_DONE = {"create": "created", "update": "updated", "delete": "deleted"}


@dataclass(frozen=True, slots=True)
class Diagnostic:
    """An error or a warning of the tool. ``summary`` and ``detail`` may hold values."""

    severity: str
    summary: str = field(repr=False)
    detail: str = field(default="", repr=False)
    address: str = ""
    file: str = ""
    line: str = ""


class Log:
    """Passes a tool's words on without the ``values`` of variables, which it quotes also where nobody marked them."""

    def __init__(self, relay: Callable[[str], None], values: Iterable[str]) -> None:
        self.say = relay
        self._given = values

    @cached_property
    def _values(self) -> Concealed:
        found = Concealed()
        found.add(self._given)
        return found

    def tell(self, diagnostics: Iterable[Diagnostic]) -> None:
        """Write diagnostics to the job log, equal ones once."""
        for it in dict.fromkeys(diagnostics):
            where = ", ".join(filter(None, (it.address, it.file and f"{it.file}:{it.line}")))
            lines = [f"{it.severity.capitalize()}: {self._values.clean(it.summary)}{where and f' ({where})'}"]
            detail = _BEFORE_VALUES.sub(r"\1.", it.detail)
            if _EVALUATES.match(it.summary):
                detail = _QUOTED.sub(lambda found: found[1] or '"***"', detail)
            if detail and _QUOTES_VALUES.match(it.summary):
                detail = " ".join([*_EXIT_STATUS.findall(detail)[:1], "(the rest is left out: it holds values)"])
            lines += [f"  {line}" for line in self._values.clean(detail).split("\n") if line.strip()]
            self.say("\n".join(lines))

    def sieve(self, line: str) -> Sequence[Gap] | None:
        """Tell what is left out of a line of stderr: quoted code and the values that go with it, and variables."""
        if not line.strip() or _SNIPPET.match(line):
            return None
        return self._values.gaps(line)


class Heard:
    """What one command with ``-json`` said. :meth:`take` gets its lines as they come."""

    def __init__(self, log: Log, lock_wait: str) -> None:
        self._log, self._lock_wait = log, lock_wait
        self.version: object = None
        self.diagnostics: list[Diagnostic] = []
        self.finished: list[tuple[str, str]] = []
        """The action and the address of each step that came to its end; ``invoke`` for an action of Terraform."""
        self.begun: dict[str, None] = {}
        """The objects whose step began and did not end well."""
        self.complete = False

    def take(self, line: str) -> None:
        """Take one line of stdout."""
        try:
            message = mapping(json.loads(line, parse_int=str, parse_float=str))
        except (ValueError, RecursionError):
            return
        kind = text(message.get("type"))
        if kind == "version":
            self.version = message.get("terraform", message.get("tofu"))
        elif kind == "diagnostic":
            self.diagnostics.append(_diagnostic(mapping(message.get("diagnostic"))))
        elif kind == "change_summary":
            self.complete = mapping(message.get("changes")).get("operation") == "apply"
        elif kind == "state_lock_acquire":
            self._log.say(f"waiting for the lock on the state, {self._lock_wait} at most")
        elif kind == "log" and "Interrupt received" in text(message.get("@message")):
            self._log.say(
                "asked to end: it finishes what it is at, and writes the state. Another signal kills it, which can "
                "lose the state and leave its lock behind"
            )
        elif kind.startswith(("apply_", "action_")):
            self._step(kind, mapping(message.get("hook")))

    def _step(self, kind: str, hook: dict[str, Any]) -> None:
        action, address = text(hook.get("action")), text(mapping(hook.get("resource")).get("addr"))
        if kind == "action_complete":
            trigger = mapping(hook.get("lifecycle"))
            parts = mapping(hook.get("action")).get("addr"), "for", mapping(trigger.get("resource")).get("addr")
            address = " ".join(map(text, (*parts, trigger.get("trigger_event"))))
            self.finished.append(("invoke", address))
            self._log.say(f"{visible(address)}: invoked")
        elif action not in _DONE or not address:
            return
        elif kind == "apply_complete":
            self.finished.append((action, address))
            self.begun.pop(address, None)
            self._log.say(f"{visible(address)}: {_DONE[action]}")
        elif kind in ("apply_start", "apply_progress"):
            self.begun[address] = None
            self._log.say(f"{visible(address)}: {'still ' * (kind == 'apply_progress')}{_DOING[action]}")


def _diagnostic(said: dict[str, Any]) -> Diagnostic:
    place = mapping(said.get("range"))
    severity, summary, detail, address = (text(said.get(key)) for key in ("severity", "summary", "detail", "address"))
    file, line = text(place.get("filename")), text(mapping(place.get("start")).get("line"))
    return Diagnostic(severity, summary, detail, address, file, line)


def plain_diagnostics(stderr: str) -> Iterator[Diagnostic]:
    """Yield the diagnostics of a command without ``-json``, their lines joined where the tool wrapped them."""
    _, *parts = _PLAIN.split(stderr)
    for severity, summary, rest in zip(parts[::3], parts[1::3], parts[2::3], strict=True):
        place = _PLAIN_PLACE.search(rest)
        file, line = place.groups() if place else ("", "")
        yield Diagnostic(severity.lower(), summary, " ".join(rest.split()), "", file, line)
