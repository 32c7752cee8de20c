"""Reads the messages of ``plan -json`` and ``apply -json`` while the command runs.

Each line of stdout is one JSON message. Most messages contain values, such as ids, outputs or what
a provisioner printed, so none is copied to the job log. Diagnostics are collected to be reported
afterwards, and progress is logged in our own words.
"""

import json
import re
from collections.abc import Mapping
from dataclasses import replace
from typing import NamedTuple

from sluiceway.adapters.json_trees import Tree, as_mapping, as_string, get_child
from sluiceway.adapters.opentofu.diagnostics import Diagnostic, parse_json_diagnostic
from sluiceway.adapters.opentofu.job_log.writer import LogWriter
from sluiceway.adapters.opentofu.output.outline import PlanOutline
from sluiceway.processes.protocol import replace_private_copies

_IN_PROGRESS = {"create": "creating", "update": "updating", "delete": "deleting"}
_COMPLETED = {"create": "created", "update": "updated", "delete": "deleted"}

# The tool loads an encrypted `*.auto.tfvars.json` by itself, before our decrypted copy.
_SOPS_METADATA_WARNING = re.compile(
    r'Value for undeclared variable\nThe root module does not declare a variable named "sops" '
)


class Step(NamedTuple):
    """One step of an apply. ``action`` is create, update, delete or invoke."""

    action: str
    address: str


class Messages:
    """Collects the messages of one command. ``lock_timeout`` is only used in the job log.

    ``originals`` has the names that replace the paths of private files.
    """

    def __init__(
        self, log: LogWriter, lock_timeout: str, originals: Mapping[str, str] | None = None
    ) -> None:
        self._originals = originals or {}
        self._log = log
        self._lock_timeout = lock_timeout
        self.tool_version: object = None
        self.diagnostics: list[Diagnostic] = []
        self.outline = PlanOutline()
        self.finished_steps: list[Step] = []
        self.unfinished_addresses: set[str] = set()
        """The objects whose step started, and failed or was interrupted."""
        self.is_apply_complete = False

    def read_line(self, line: str) -> None:
        try:
            message = as_mapping(json.loads(line, parse_int=str, parse_float=str))
        except (ValueError, RecursionError):
            message = {}
        self.outline.add_message(message)

        message_type = as_string(message.get("type"))
        if message_type == "version":
            self.tool_version = message.get("terraform", message.get("tofu"))
        elif message_type == "diagnostic":
            self._record_diagnostic(parse_json_diagnostic(as_mapping(message.get("diagnostic"))))
        elif message_type == "change_summary":
            self.is_apply_complete = get_child(message.get("changes"), "operation") == "apply"
        elif message_type == "state_lock_acquire":
            self._log.write(f"waiting for the lock on the state, for up to {self._lock_timeout}")
        elif message_type == "log" and "Interrupt received" in as_string(message.get("@message")):
            self._log.write(
                "interrupted: the tool is finishing its current steps and saving the state. "
                "Another signal kills it, which can lose the state and leave it locked"
            )
        elif message_type == "action_complete":
            self._record_invocation(as_mapping(message.get("hook")))
        elif message_type.startswith("apply_"):
            self._record_progress(message_type, as_mapping(message.get("hook")))

    def _record_diagnostic(self, diagnostic: Diagnostic) -> None:
        if _SOPS_METADATA_WARNING.match(diagnostic.text):
            return
        self.diagnostics.append(
            replace(
                diagnostic,
                detail=replace_private_copies(diagnostic.detail, self._originals),
                file=replace_private_copies(diagnostic.file, self._originals),
            )
        )

    def _record_invocation(self, hook: Tree) -> None:
        """Record a Terraform action, under the address that it has on the row."""
        trigger = as_mapping(hook.get("lifecycle"))
        action = as_string(get_child(hook.get("action"), "addr"))
        resource = as_string(get_child(trigger.get("resource"), "addr"))
        event = as_string(trigger.get("trigger_event"))

        address = f"{action} for {resource} {event}"
        self.finished_steps.append(Step("invoke", address))
        self._log.write_progress(address, "invoked")

    def _record_progress(self, message_type: str, hook: Tree) -> None:
        action = as_string(hook.get("action"))
        address = as_string(get_child(hook.get("resource"), "addr"))
        if action not in _COMPLETED or not address:
            return

        if message_type == "apply_start":
            self.unfinished_addresses.add(address)
            self._log.write_progress(address, _IN_PROGRESS[action])
        elif message_type == "apply_progress":
            self.unfinished_addresses.add(address)
            self._log.write_progress(address, f"still {_IN_PROGRESS[action]}")
        elif message_type == "apply_complete":
            self.unfinished_addresses.discard(address)
            self.finished_steps.append(Step(action, address))
            self._log.write_progress(address, _COMPLETED[action])
