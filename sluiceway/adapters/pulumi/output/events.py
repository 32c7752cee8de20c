"""The stream that ``preview``, ``refresh`` and ``up`` print with ``--json``: one event a line."""

from collections import Counter
from dataclasses import dataclass, field, replace

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.json_trees import Tree, as_mapping, as_string, load_object

SECRET = "1b47061264138c4ac30d75fd1eb44270"  # noqa: S105 - the signature of one
"""What marks a map that stands for a secret."""

ROOT_TYPE = "pulumi:pulumi:Stack"
PROVIDER = "pulumi:providers:"
"""How the type of a provider begins."""

_BOOKKEEPING = ("remove-pending-replace", "extend-parameterize")
"""Steps of the engine's own, which only an event log has."""
_STEPS = ("resourcePreEvent", "resOutputsEvent", "resOpFailedEvent")
_COUNTED = ("create", "update", "replace", "delete", "import")
_TOLD = ("error", "warning", "info", "info#err")
"""The last two are what the program wrote to its stdout and stderr."""
_URN_PARTS = 4


def type_and_name(urn: str) -> tuple[str, str]:
    """Return the last type of ``urn:pulumi:<stack>::<project>::<parent's type>$<type>::<name>``, and the name."""
    parts = urn.split("::", _URN_PARTS - 1)
    return (parts[2].rpartition("$")[2], parts[3]) if len(parts) == _URN_PARTS else ("", urn)


def is_provider(urn: str) -> bool:
    """Tell whether a resource is a provider."""
    return type_and_name(urn)[0].startswith(PROVIDER)


@dataclass(frozen=True, slots=True)
class Step:
    """One thing that the engine does to a resource. ``old`` and ``new`` are its states, empty where it has none."""

    op: str
    urn: str
    old: Tree = field(repr=False)
    new: Tree = field(repr=False)
    metadata: Tree = field(repr=False)
    has_marks: bool = True
    """False where its states surely hold no secret, which spares a look at each of their values."""

    @property
    def identity(self) -> tuple[str, str, str]:
        """What tells it from the other steps. Several old objects may wait to be deleted under one URN."""
        return self.urn, self.op, as_string(self.old.get("id"))

    @property
    def is_root(self) -> bool:
        """Whether it is the resource that stands for the stack, and holds its outputs."""
        return type_and_name(self.urn)[0] == ROOT_TYPE and not (self.new or self.old).get("parent")

    @property
    def is_component(self) -> bool:
        """Whether the resource is only an entry in the state, with no object behind it."""
        return not (self.new or self.old).get("custom")

    @property
    def is_default_provider(self) -> bool:
        """Whether Pulumi takes it for a default provider: its steps are only in an event log, and are not counted."""
        return is_provider(self.urn) and type_and_name(self.urn)[1].startswith("default")

    @property
    def lets_go(self) -> bool:
        """Whether it reads an object that the stack owned until now."""
        return self.op == "read" and bool(self.old) and not self.old.get("external")


@dataclass(frozen=True, slots=True)
class Diagnostic:
    """Words of the engine, a provider, a policy or the program. They may hold values."""

    severity: str
    message: str = field(repr=False)
    urn: str = ""


class Stream:
    """What one command printed. :meth:`take` gets its lines; ``source`` names them in a reason."""

    def __init__(self, source: str) -> None:
        self._source, self._lines, self._has_events = source, 0, False
        self._before: list[str] = []
        self._summary: Tree | None = None
        self.fault: UnreadableOutput | None = None
        """The first line that could not be read."""
        self._old: dict[tuple[str, str, str], Tree] = {}
        self.begun: list[Step] = []
        self.closed: list[Step] = []
        """The steps that ended well. In a preview a component is there twice, the second time with its outputs."""
        self.failed: list[Step] = []
        self.diagnostics: list[Diagnostic] = []

    @classmethod
    def of(cls, stdout: bytes, source: str) -> "Stream":
        """Return the stream of a command that has ended."""
        stream = cls(source)
        for line in stdout.split(b"\n"):
            stream.take(line.decode("utf-8", "replace"))
        return stream

    def take(self, line: str) -> None:
        """Take one line."""
        self._lines += 1
        if not line.strip():
            return
        place = f"line {self._lines} of {self._source}"
        try:
            event = load_object(line, place)
            if not (self._has_events or any(key.endswith("Event") for key in event)):
                raise UnreadableOutput(place, "an event")  # noqa: TRY301 - handled like any other text
            self._take_event(event, place, has_marks=SECRET in line)
        except UnreadableOutput as error:
            if self._has_events:
                self.fault = self.fault or error
            else:  # the installers of plugins and policies print there
                self._before.append(line)

    def _take_event(self, event: Tree, place: str, *, has_marks: bool) -> None:
        if not self._has_events:
            # Only now: output without any event may be a document of another form, full of values.
            self._has_events = True
            self.diagnostics += [Diagnostic("info", line) for line in self._before]
        for kind, steps in zip(_STEPS, (self.begun, self.closed, self.failed), strict=True):
            metadata = as_mapping(as_mapping(event.get(kind)).get("metadata"))
            if kind in event and metadata.get("op") not in _BOOKKEEPING:
                step = _step(metadata, place, has_marks=has_marks)
                # the engine puts new marks on both states before such a step ends
                if step.op == "same":
                    step = replace(step, old=self._old.setdefault(step.identity, step.old))
                steps.append(step)
        if "summaryEvent" in event:
            self._summary = as_mapping(event["summaryEvent"])
        if (said := _diagnostic(event)) and said.message.strip():
            self.diagnostics.append(said)

    def check_whole(self) -> None:
        """Raise :class:`UnreadableOutput` unless the command came to its end, and each change that it counts was read."""  # noqa: E501
        if self.fault:
            raise self.fault
        if self._summary is None:
            raise UnreadableOutput(self._source, "events, and a summary among them")
        if self._summary.get("result", "succeeded") != "succeeded":  # older versions have none
            raise UnreadableOutput(f"the summary in {self._source}", "the result succeeded")
        if self._summary.get("maybeCorrupt"):
            raise UnreadableOutput(f"the summary in {self._source}", "maybeCorrupt: false")
        read = Counter(
            op
            for _, op, _ in {step.identity for step in self.closed if not step.is_default_provider}
        )
        counted = as_mapping(self._summary.get("resourceChanges"))
        for op in _COUNTED:
            if str(read[op]) != counted.get(op, "0"):
                raise UnreadableOutput(self._source, f"as many steps to {op} as the summary counts")

    @property
    def has_summary(self) -> bool:
        """Whether the engine came to its end, well or not."""
        return self._summary is not None

    @property
    def root(self) -> Step | None:
        """The step that has the stack's new outputs."""
        return next(
            (step for step in reversed(self.closed) if step.is_root and step.op != "refresh"), None
        )


def _step(metadata: Tree, place: str, *, has_marks: bool) -> Step:
    op, urn = as_string(metadata.get("op")), as_string(metadata.get("urn"))
    old, new = as_mapping(metadata.get("old")), as_mapping(metadata.get("new"))
    if not (op and type_and_name(urn)[0] and (old or new)):
        raise UnreadableOutput(place, "a step with an op, a URN and a state")
    return Step(op, urn, old, new, metadata, has_marks)


def _diagnostic(event: Tree) -> Diagnostic | None:
    if said := as_mapping(event.get("diagnosticEvent")):
        severity = as_string(said.get("severity"))
        is_told = severity in _TOLD and not said.get("ephemeral")
        return (
            Diagnostic(severity, as_string(said.get("message")), as_string(said.get("urn")))
            if is_told
            else None
        )
    if said := as_mapping(event.get("policyEvent")):
        severity = "error" if said.get("enforcementLevel") == "mandatory" else "warning"
        message = f"policy {as_string(said.get('policyName'))} is violated: {as_string(said.get('message'))}"
        return Diagnostic(severity, message, as_string(said.get("resourceUrn")))
    return Diagnostic("error", as_string(as_mapping(event.get("errorEvent")).get("error")))
