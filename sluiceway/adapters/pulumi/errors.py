"""What Pulumi says: which of its words the job log gets, and why a command failed, in words of our own."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import abnormal_end_reason, exit_code_reason, succeeded
from sluiceway.adapters.json_trees import as_mapping
from sluiceway.adapters.known_errors import ErrorTables
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.output.events import Diagnostic, Stream
from sluiceway.adapters.pulumi.output.properties import Secrets
from sluiceway.adapters.pulumi.output.state import secrets_of_state
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome

ERRORS = ErrorTables(Path(__file__).with_name("errors.yaml"))

WITHHELD = "Pulumi's messages are left out: the secrets that they may quote could not be read."

_VIOLATION = re.compile(r"violates plan: (?:(?P<what>[a-zA-Z ]{1,40}) changed)?")
_PROPERTY = re.compile(r"(?:changed: |, )[-+~=]{2}(\w{1,100})")
_LONGEST = 20_000
"""Characters at the start of a message in which a known error is looked for."""
_MOST = 200
"""Messages in which it is."""


def conceal_state(place: Workplace, secrets: Secrets) -> list[str] | None:
    """Conceal and return the secrets of the state, such as a password that a provider made. None: not all are known."""
    if not secrets.any_mark:
        return []
    outcome = place.runner.run(commands.export(place, decrypted=True))
    try:
        found = list(secrets_of_state(outcome.stdout))
    except UnreadableOutput:
        return None
    place.conceal(found)
    return found if succeeded(outcome) else None


def tell(place: Workplace, stream: Stream, secrets: Secrets) -> None:
    """Write the diagnostics of a command to the job log. A provider's error may quote any secret that it was given."""
    place.conceal(secrets.unmarked)
    # A violated plan quotes both values, marked or not, and the program may echo that line by line.
    if violations := list(_violations(stream)):
        place.relay("\n".join(dict.fromkeys(violations)))
    elif stream.diagnostics and conceal_state(place, secrets) is None:
        place.relay(WITHHELD)
    else:
        for it in stream.diagnostics:
            about = f"{it.urn}: " if it.urn and it.severity in ("error", "warning") else ""
            label = f"{it.severity}: " if it.severity in ("error", "warning") else ""
            place.relay(f"{label}{about}{it.message.rstrip()}")


def _violations(stream: Stream) -> Iterator[str]:
    """Yield a line for each resource that is not as planned: with the names of its properties, without their values."""
    errors = [
        (it, found)
        for it in stream.diagnostics
        if it.severity == "error" and (found := _VIOLATION.search(it.message))
    ]
    states = (state for step in (stream.begun if errors else ()) for state in (step.old, step.new))
    known = {
        name
        for state in states
        for part in ("inputs", "outputs")
        for name in as_mapping(state.get(part))
    }
    for error, found in errors:
        # Behind the first name stand values, and one of them may read like another name.
        first, *others = _PROPERTY.findall(error.message) or [""]
        names = ", ".join(dict.fromkeys((first, *(name for name in others if name in known))))
        what = f": {found['what']} changed" if found["what"] else ""
        yield f"error: {_resource_of(error) or 'a resource'} violates the plan{what}{names and f': {names}'}"


def _resource_of(error: Diagnostic) -> str:
    found = re.match(r"resource (urn:pulumi:[^\n]{1,2000}?) violates plan", error.message)
    return found[1] if found else error.urn


def failure(
    place: Workplace, command: Command, outcome: Outcome, said: Sequence[Diagnostic] = ()
) -> Failure:
    """Return why ``command`` did not end well. ``said`` are the diagnostics on its stdout, where most reasons are."""
    does = command.argv[1]
    doing = "pulumi stack export" if does == "stack" else f"pulumi {does}"
    if command.tried and outcome.ended == "exited" and outcome.stderr.strip():
        place.relay(outcome.stderr.rstrip())
    if reason := abnormal_end_reason(outcome, doing, "pulumi"):
        return Failure(reason)
    errors = [it for it in said if it.severity == "error"][:_MOST]
    written = "\n".join(it.message.rstrip() for it in said if it.severity == "info#err")
    texts = [
        (f"stderr: {outcome.stderr[-_LONGEST:]}", ""),
        *(
            (f"{'resource' if it.urn else 'error'}: {it.message[:_LONGEST]}", _resource_of(it))
            for it in errors
        ),
        *([(f"program: {written[-_LONGEST:]}", "")] if written else []),
    ]
    values = {"doing": doing, "stack": place.stack.name or "", "path": place.stack.path}
    for entry in ERRORS.tables["errors"]:
        for text, urn in texts:
            if match := entry.match(text, does):
                names = {"object": urn, **match.names} if urn else match.names
                reason = replace(entry.to_reason(names, values), exit_code=outcome.exit_code)
                return Failure(reason, moved=entry.moved)
    return Failure(exit_code_reason(outcome, doing))
