"""What the tools say while they run, and what of it the job log gets.

With ``-json`` they speak on stdout, one object a line, and most lines hold values: ids, outputs, a provisioner's text.
So nothing is passed on but diagnostics, without the code that they quote; of progress we tell in words of our own.
"""

import json
from typing import Any

from sluiceway.adapters.json_trees import as_mapping, as_string
from sluiceway.adapters.opentofu.job_log.writer import Log
from sluiceway.adapters.opentofu.output.diagnostics import Diagnostic, json_diagnostic
from sluiceway.adapters.opentofu.output.outline import Outline

_DOING = {"create": "creating", "update": "updating", "delete": "deleting"}
_DONE = {"create": "created", "update": "updated", "delete": "deleted"}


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
        self.outline = Outline()

    def take(self, line: str) -> None:
        """Take one line of stdout."""
        try:
            message = as_mapping(json.loads(line, parse_int=str, parse_float=str))
        except (ValueError, RecursionError):
            message = {}
        self.outline.take(message)
        kind = as_string(message.get("type"))
        if kind == "version":
            self.version = message.get("terraform", message.get("tofu"))
        elif kind == "diagnostic":
            self.diagnostics.append(json_diagnostic(as_mapping(message.get("diagnostic"))))
        elif kind == "change_summary":
            self.complete = as_mapping(message.get("changes")).get("operation") == "apply"
        elif kind == "state_lock_acquire":
            self._log.say(f"waiting for the lock on the state, {self._lock_wait} at most")
        elif kind == "log" and "Interrupt received" in as_string(message.get("@message")):
            self._log.say(
                "asked to end: it finishes what it is at, and writes the state. Another signal kills it, which can "
                "lose the state and leave its lock behind"
            )
        elif kind.startswith(("apply_", "action_")):
            self._step(kind, as_mapping(message.get("hook")))

    def _step(self, kind: str, hook: dict[str, Any]) -> None:
        action, address = (
            as_string(hook.get("action")),
            as_string(as_mapping(hook.get("resource")).get("addr")),
        )
        if kind == "action_complete":
            trigger = as_mapping(hook.get("lifecycle"))
            parts = (
                as_mapping(hook.get("action")).get("addr"),
                "for",
                as_mapping(trigger.get("resource")).get("addr"),
            )
            address = " ".join(map(as_string, (*parts, trigger.get("trigger_event"))))
            self.finished.append(("invoke", address))
            self._log.progress(address, "invoked")
        elif action not in _DONE or not address:
            return
        elif kind == "apply_complete":
            self.finished.append((action, address))
            self.begun.pop(address, None)
            self._log.progress(address, _DONE[action])
        elif kind in ("apply_start", "apply_progress"):
            self.begun[address] = None
            self._log.progress(address, f"{'still ' * (kind == 'apply_progress')}{_DOING[action]}")
