"""Relays Pulumi's messages to the job log, and explains why a command failed.

With ``--json``, Pulumi reports most errors as events on stdout. They can quote any secret that a
provider was given, so they are logged only after the stack's secrets have been masked.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.exits import abnormal_end_reason, exit_code_reason, succeeded
from sluiceway.adapters.json_trees import Tree, as_mapping
from sluiceway.adapters.known_errors import ErrorTables
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.context import StackContext
from sluiceway.adapters.pulumi.output.events import Diagnostic, EventStream
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.adapters.pulumi.output.state import parse_resources, parse_state_secrets
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome

ERRORS = ErrorTables(Path(__file__).with_name("errors.yaml"))

MESSAGES_WITHHELD = (
    "Pulumi's messages are left out: the secrets that they may quote could not be read."
)

_PLAN_VIOLATION = re.compile(r"violates plan: (?:(?P<subject>[a-zA-Z ]{1,40}) changed)?")
_VIOLATING_RESOURCE = re.compile(r"resource (urn:pulumi:[^\n]{1,2000}?) violates plan")
# A violation lists properties like this: "changed: ~~size[{1}!={2}], ++zone[{a}]".
_VIOLATING_PROPERTY = re.compile(r"(?:changed: |, )[-+~=]{2}(\w{1,100})")

# These limit the text in which known errors are searched for.
_MAX_MESSAGE_LENGTH = 20_000
_MAX_MESSAGES = 200


class _ErrorText(NamedTuple):
    """A message with the prefix for its source that errors.yaml expects."""

    text: str
    urn: str = ""


def run_or_fail(workplace: Workplace, command: Command) -> bytes:
    """Run a command that prints no events, and return its stdout."""
    outcome = workplace.runner.run(command)
    if not succeeded(outcome):
        raise StepFailed(explain_failure(workplace, command, outcome))
    return outcome.stdout


def fetch_resources(workplace: Workplace, export_command: Command) -> list[Tree]:
    """Return the resources of a state. A stack that the backend doesn't have yet has none."""
    try:
        return parse_resources(run_or_fail(workplace, export_command))
    except StepFailed as error:
        if error.reason.detail == "stack-missing":
            return []
        raise


def mask_state_secrets(
    workplace: Workplace, secrets: Secrets, context: StackContext | None = None
) -> list[str] | None:
    """Mask and return the state's secrets, such as generated passwords. None means unreadable.

    With a preview's ``context``, the state may be one that was read earlier.
    """
    if not secrets.has_marks:
        return []
    command = commands.export(workplace, decrypted=True)
    outcome = context.export_decrypted(workplace) if context else workplace.runner.run(command)
    try:
        state_secrets = list(parse_state_secrets(outcome.stdout))
    except UnreadableOutput:
        return None
    workplace.conceal(state_secrets)
    return state_secrets if succeeded(outcome) else None


def relay_diagnostics(
    workplace: Workplace, stream: EventStream, secrets: Secrets, context: StackContext | None = None
) -> None:
    workplace.conceal(secrets.unmarked_copies)

    # A violated plan quotes both values, secret or not, and the program may echo them line by
    # line. So nothing else is logged in that case.
    if violations := _describe_plan_violations(stream):
        workplace.relay("\n".join(dict.fromkeys(violations)))
        return
    if stream.diagnostics and mask_state_secrets(workplace, secrets, context) is None:
        workplace.relay(MESSAGES_WITHHELD)
        return
    for diagnostic in stream.diagnostics:
        workplace.relay(_format_diagnostic(diagnostic))


def explain_failure(
    workplace: Workplace, command: Command, outcome: Outcome, diagnostics: Sequence[Diagnostic] = ()
) -> Failure:
    """Return why ``command`` failed. If its stderr was silenced, log that now."""
    subcommand = command.argv[1]
    action = "pulumi stack export" if subcommand == "stack" else f"pulumi {subcommand}"
    if command.tried and outcome.ended == "exited" and outcome.stderr.strip():
        workplace.relay(outcome.stderr.rstrip())
    if reason := abnormal_end_reason(outcome, action, "pulumi"):
        return Failure(reason)

    error_texts = list(_collect_error_texts(outcome, diagnostics))
    values = {"doing": action, "stack": workplace.stack.name or "", "path": workplace.stack.path}
    for entry in ERRORS.tables["errors"]:
        for text, urn in error_texts:
            if match := entry.match(text, subcommand):
                names = {"object": urn, **match.names} if urn else match.names
                reason = replace(entry.to_reason(names, values), exit_code=outcome.exit_code)
                return Failure(reason, moved=entry.moved)
    return Failure(exit_code_reason(outcome, action))


def _collect_error_texts(
    outcome: Outcome, diagnostics: Sequence[Diagnostic]
) -> Iterator[_ErrorText]:
    yield _ErrorText(f"stderr: {outcome.stderr[-_MAX_MESSAGE_LENGTH:]}")

    errors = [diagnostic for diagnostic in diagnostics if diagnostic.severity == "error"]
    for error in errors[:_MAX_MESSAGES]:
        source = "resource" if error.urn else "error"
        yield _ErrorText(f"{source}: {error.message[:_MAX_MESSAGE_LENGTH]}", _find_urn(error))

    program_stderr = "\n".join(
        diagnostic.message.rstrip()
        for diagnostic in diagnostics
        if diagnostic.severity == "info#err"
    )
    if program_stderr:
        yield _ErrorText(f"program: {program_stderr[-_MAX_MESSAGE_LENGTH:]}")


def _format_diagnostic(diagnostic: Diagnostic) -> str:
    message = diagnostic.message.rstrip()
    if diagnostic.severity not in ("error", "warning"):
        return message
    if diagnostic.urn:
        message = f"{diagnostic.urn}: {message}"
    return f"{diagnostic.severity}: {message}"


def _describe_plan_violations(stream: EventStream) -> list[str]:
    """Return a line for each resource that departs from the plan, without any values."""
    errors = (diagnostic for diagnostic in stream.diagnostics if diagnostic.severity == "error")
    violations = [
        (error, match["subject"])
        for error in errors
        if (match := _PLAN_VIOLATION.search(error.message))
    ]
    if not violations:
        return []

    known_properties = _collect_property_names(stream)
    lines = []
    for error, subject in violations:
        parts = [f"error: {_find_urn(error) or 'a resource'} violates the plan"]
        if subject:
            parts.append(f"{subject} changed")
        if names := _VIOLATING_PROPERTY.findall(error.message):
            # Values follow the first name, and a part of one could look like another name.
            safe_names = [names[0], *(name for name in names[1:] if name in known_properties)]
            parts.append(", ".join(dict.fromkeys(safe_names)))
        lines.append(": ".join(parts))
    return lines


def _collect_property_names(stream: EventStream) -> set[str]:
    names: set[str] = set()
    for step in stream.begun:
        for state in (step.old, step.new):
            names.update(as_mapping(state.get("inputs")), as_mapping(state.get("outputs")))
    return names


def _find_urn(error: Diagnostic) -> str:
    match = _VIOLATING_RESOURCE.match(error.message)
    return match[1] if match else error.urn
