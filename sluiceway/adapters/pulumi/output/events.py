"""Parses the engine events that ``preview``, ``refresh`` and ``up`` print, one JSON object a line.

Pulumi's engine works in steps, such as creating or updating one resource. It prints an event when a
step begins and another when it ends. Messages and a final summary are events too.
"""

from collections import Counter
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.json_trees import Tree, as_mapping, as_string, load_object

SECRET_SIGNATURE = "1b47061264138c4ac30d75fd1eb44270"  # noqa: S105 - not a secret itself
"""Pulumi prints a secret as a map that has this signature."""

ROOT_TYPE = "pulumi:pulumi:Stack"
PROVIDER_TYPE_PREFIX = "pulumi:providers:"

# The engine's own bookkeeping, which appears only in an event log.
_INTERNAL_OPS = ("remove-pending-replace", "extend-parameterize")
_OPS_IN_SUMMARY = ("create", "update", "replace", "delete", "import")
# "info" and "info#err" are the program's stdout and stderr.
_LOGGED_SEVERITIES = ("error", "warning", "info", "info#err")
_URN_PARTS = 4


def resource_type(urn: str) -> str:
    """Return the type in ``urn:pulumi:<stack>::<project>::<parent type>$<type>::<name>``."""
    parts = urn.split("::", _URN_PARTS - 1)
    return parts[2].rpartition("$")[2] if len(parts) == _URN_PARTS else ""


def resource_name(urn: str) -> str:
    """Return the last part of a URN, or all of a malformed one."""
    parts = urn.split("::", _URN_PARTS - 1)
    return parts[3] if len(parts) == _URN_PARTS else urn


def is_provider(urn: str) -> bool:
    return resource_type(urn).startswith(PROVIDER_TYPE_PREFIX)


class StepKey(NamedTuple):
    """Identifies a step. One URN can have several old objects that wait to be deleted."""

    urn: str
    op: str
    old_id: str


@dataclass(frozen=True, slots=True)
class Step:
    """One operation of the engine on one resource."""

    op: str
    urn: str
    old: Tree = field(repr=False)
    """The resource's state before the step. It is empty for a create."""
    new: Tree = field(repr=False)
    """The resource's state after the step. It is empty for a delete."""
    metadata: Tree = field(repr=False)
    may_have_secrets: bool = True
    """False if the event has no secret signature at all, which saves searching its values."""

    @property
    def old_urn(self) -> str:
        """The URN in the state. It differs from ``urn`` if an alias renames the resource."""
        return as_string(self.old.get("urn"))

    @property
    def old_id(self) -> str:
        return as_string(self.old.get("id"))

    @property
    def key(self) -> StepKey:
        return StepKey(self.urn, self.op, self.old_id)

    @property
    def is_root(self) -> bool:
        """Whether the resource represents the stack itself, and has its outputs."""
        return resource_type(self.urn) == ROOT_TYPE and not (self.new or self.old).get("parent")

    @property
    def is_component(self) -> bool:
        """Whether the resource exists only in the state, with no real object behind it."""
        return not (self.new or self.old).get("custom")

    @property
    def is_default_provider(self) -> bool:
        """Whether Pulumi treats it as a default provider, which the summary doesn't count."""
        return is_provider(self.urn) and resource_name(self.urn).startswith("default")

    @property
    def gives_up_ownership(self) -> bool:
        """Whether the program now only reads an object that the stack used to manage."""
        return self.op == "read" and bool(self.old) and not self.old.get("external")


@dataclass(frozen=True, slots=True)
class Diagnostic:
    """A message of the engine, a provider, a policy or the program. It may contain values."""

    severity: str
    message: str = field(repr=False)
    urn: str = ""


class EventStream:
    """The events of one command. ``source`` names the output in error messages."""

    def __init__(self, source: str) -> None:
        self.begun: list[Step] = []
        self.finished: list[Step] = []
        """Steps that succeeded. A preview has a component twice, the second time with outputs."""
        self.failed: list[Step] = []
        self.diagnostics: list[Diagnostic] = []
        self.parse_error: UnreadableOutput | None = None
        """The error for the first line that could not be parsed."""

        self._source = source
        self._line_number = 0
        self._has_events = False
        self._lines_before_events: list[str] = []
        self._summary: Tree | None = None
        self._first_old_states: dict[StepKey, Tree] = {}

    @classmethod
    def parse(cls, stdout: bytes, source: str) -> "EventStream":
        stream = cls(source)
        for line in stdout.split(b"\n"):
            stream.add_line(line.decode("utf-8", "replace"))
        return stream

    @property
    def has_summary(self) -> bool:
        """Whether the engine reached its end, successfully or not."""
        return self._summary is not None

    @property
    def root(self) -> Step | None:
        """The step that has the stack's new outputs."""
        for step in reversed(self.finished):
            if step.is_root and step.op != "refresh":
                return step
        return None

    def add_line(self, line: str) -> None:
        self._line_number += 1
        if not line.strip():
            return
        try:
            self._parse_line(line)
        except UnreadableOutput as error:
            if self._has_events:
                self.parse_error = self.parse_error or error
            else:
                # The installers of plugins and policies print plain text before the first event.
                self._lines_before_events.append(line)

    def check_complete(self) -> None:
        """Raise ``UnreadableOutput`` unless the command succeeded and every step was read."""
        if self.parse_error:
            raise self.parse_error
        if self._summary is None:
            raise UnreadableOutput(self._source, "events, and a summary among them")

        # Older versions of Pulumi print no result.
        if self._summary.get("result", "succeeded") != "succeeded":
            raise UnreadableOutput(f"the summary in {self._source}", "the result succeeded")
        if self._summary.get("maybeCorrupt"):
            raise UnreadableOutput(f"the summary in {self._source}", "maybeCorrupt: false")

        step_keys = {step.key for step in self.finished if not step.is_default_provider}
        parsed_counts = Counter(key.op for key in step_keys)
        summary_counts = as_mapping(self._summary.get("resourceChanges"))
        for op in _OPS_IN_SUMMARY:
            if str(parsed_counts[op]) != summary_counts.get(op, "0"):
                raise UnreadableOutput(self._source, f"as many steps to {op} as the summary counts")

    def _parse_line(self, line: str) -> None:
        location = f"line {self._line_number} of {self._source}"
        event = load_object(line, location)
        if not self._has_events:
            if not any(key.endswith("Event") for key in event):
                raise UnreadableOutput(location, "an event")
            # The earlier lines are safe to log only now. Output without any event could be a
            # document in an unknown format, full of values.
            self._has_events = True
            self.diagnostics += [Diagnostic("info", text) for text in self._lines_before_events]

        self._add_steps(event, location, may_have_secrets=SECRET_SIGNATURE in line)
        if "summaryEvent" in event:
            self._summary = as_mapping(event["summaryEvent"])
        diagnostic = _parse_diagnostic(event)
        if diagnostic and diagnostic.message.strip():
            self.diagnostics.append(diagnostic)

    def _add_steps(self, event: Tree, location: str, *, may_have_secrets: bool) -> None:
        for event_type, steps in (
            ("resourcePreEvent", self.begun),
            ("resOutputsEvent", self.finished),
            ("resOpFailedEvent", self.failed),
        ):
            if event_type not in event:
                continue
            metadata = as_mapping(as_mapping(event[event_type]).get("metadata"))
            if metadata.get("op") in _INTERNAL_OPS:
                continue

            step = _parse_step(metadata, location, may_have_secrets=may_have_secrets)
            if step.op == "same":
                # Before such a step ends, the engine copies new secret marks to the old state.
                first_old_state = self._first_old_states.setdefault(step.key, step.old)
                step = replace(step, old=first_old_state)
            steps.append(step)


def _parse_step(metadata: Tree, location: str, *, may_have_secrets: bool) -> Step:
    op = as_string(metadata.get("op"))
    urn = as_string(metadata.get("urn"))
    old = as_mapping(metadata.get("old"))
    new = as_mapping(metadata.get("new"))
    if not (op and resource_type(urn) and (old or new)):
        raise UnreadableOutput(location, "a step with an op, a URN and a state")
    return Step(op, urn, old, new, metadata, may_have_secrets)


def _parse_diagnostic(event: Tree) -> Diagnostic | None:
    if details := as_mapping(event.get("diagnosticEvent")):
        severity = as_string(details.get("severity"))
        if severity not in _LOGGED_SEVERITIES or details.get("ephemeral"):
            return None
        message = as_string(details.get("message"))
        return Diagnostic(severity, message, as_string(details.get("urn")))

    if details := as_mapping(event.get("policyEvent")):
        severity = "error" if details.get("enforcementLevel") == "mandatory" else "warning"
        policy = as_string(details.get("policyName"))
        message = f"policy {policy} is violated: {as_string(details.get('message'))}"
        return Diagnostic(severity, message, as_string(details.get("resourceUrn")))

    return Diagnostic("error", as_string(as_mapping(event.get("errorEvent")).get("error")))
