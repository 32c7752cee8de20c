"""Explains why a command failed, using the known errors of ``errors.yaml``."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import abnormal_end_reason, exit_code_reason, succeeded
from sluiceway.adapters.known_errors import ErrorTables, KnownError
from sluiceway.adapters.opentofu.diagnostics import Diagnostic, parse_plain_diagnostics
from sluiceway.model.notes import Note, get_note_id
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome
from sluiceway.processes.protocol import replace_private_copies

ERRORS = ErrorTables(Path(__file__).with_name("errors.yaml"))

_LOCKING_SUBCOMMANDS = ("plan", "apply")

# Terraform's `init` prints an error with these words just to introduce the real errors.
_INIT_PREAMBLE = "encountered problems during initiali"


def require_success(
    command: Command, outcome: Outcome, diagnostics: Sequence[Diagnostic] = ()
) -> None:
    """Raise ``StepFailed`` with an explanation unless the command succeeded."""
    if not succeeded(outcome):
        raise StepFailed(explain_failure(command, outcome, diagnostics))


def explain_failure(
    command: Command, outcome: Outcome, diagnostics: Sequence[Diagnostic] = ()
) -> Failure:
    """Explain a failed command from its stderr and the ``diagnostics`` on its stdout."""
    program, subcommand = command.argv[:2]
    stderr = replace_private_copies(outcome.stderr, command.originals)
    errors = _collect_errors([*diagnostics, *parse_plain_diagnostics(stderr)])

    if reason := abnormal_end_reason(outcome, f"{program} {subcommand}", program):
        if subcommand == "apply" and outcome.ended == "interrupted":
            reason = replace(reason, next_step="Preview again to see what is left.")
        failure = Failure(reason)
    else:
        failure = _explain_first_error(command, outcome, errors)

    notes = list(_describe_abandoned_lock(command, outcome))
    state_problems = describe_state_problems(command, errors)
    notes += [note for note in state_problems if get_note_id(note) != failure.reason.id]
    return replace(failure, notes=tuple(notes))


def describe_state_problems(command: Command, diagnostics: Sequence[Diagnostic]) -> tuple[str, ...]:
    """Return notes about an unsaved state or an unreleased lock, which the user must always see."""
    if not diagnostics:
        return ()
    notes = []
    noted_entries = [entry for entry in ERRORS.tables["errors"] if entry.noted]
    for entry in noted_entries:
        reasons = [_match_known_error(entry, diagnostic, command) for diagnostic in diagnostics]
        notes += [Note(reason.text, reason.id) for reason in reasons if reason]
    return tuple(dict.fromkeys(notes))


def _collect_errors(diagnostics: Sequence[Diagnostic]) -> list[Diagnostic]:
    """Return the errors in a stable order.

    The tools evaluate code concurrently and print its errors in any order, so those are sorted by
    location. An error without a location keeps its position.
    """
    errors = [
        diagnostic
        for diagnostic in diagnostics
        if diagnostic.severity == "error" and _INIT_PREAMBLE not in diagnostic.summary
    ]
    located_errors = [error for error in errors if error.file]
    located_errors.sort(key=lambda error: (error.file, error.line.zfill(9), error.address))
    remaining = iter(located_errors)
    return [next(remaining) if error.file else error for error in errors]


def _explain_first_error(command: Command, outcome: Outcome, errors: list[Diagnostic]) -> Failure:
    program, subcommand = command.argv[:2]
    fallback = exit_code_reason(outcome, f"{program} {subcommand}")
    if subcommand == "init":
        fallback = replace(fallback, kind="preparation-failed")
    if not errors:
        return Failure(fallback)

    error = errors[0]
    for entry in ERRORS.tables["errors"]:
        if reason := _match_known_error(entry, error, command):
            return Failure(replace(reason, exit_code=outcome.exit_code), moved=entry.moved)

    what = fallback.what + _format_location(error)
    return Failure(replace(fallback, what=what, names=_location_names(error)))


def _match_known_error(entry: KnownError, error: Diagnostic, command: Command) -> Reason | None:
    program, subcommand = command.argv[:2]
    match = entry.match(error.text, subcommand)
    if match is None:
        return None
    names = {**_location_names(error), **match.names}
    return entry.to_reason(names, {"tool": program, "at": _format_location(error)})


def _describe_abandoned_lock(command: Command, outcome: Outcome) -> Iterator[str]:
    """Yield a note if the tool was killed or crashed, and so could not release the state's lock."""
    program, subcommand = command.argv[:2]
    takes_lock = subcommand in _LOCKING_SUBCOMMANDS and "-lock=false" not in command.argv
    # The exit code is None if the tool never started.
    if not takes_lock or outcome.exit_code in (None, 0, 1):
        return

    lost_state = ", and may be missing some changes" if subcommand == "apply" else ""
    yield (
        f"{program} {subcommand} was killed or crashed: "
        f"the state may still be locked{lost_state}. The next deploy "
        f"prints the lock's ID in the job log; release it with `{program} force-unlock ID`"
    )


def _location_names(error: Diagnostic) -> dict[str, str]:
    names = {"object": error.address}
    if _is_repo_file(error.file):
        names |= {"file": error.file, "line": error.line}
    return {key: name for key, name in names.items() if name}


def _format_location(error: Diagnostic) -> str:
    """Return `` at ADDRESS, FILE:LINE`` with the parts that are known, or an empty string."""
    parts = []
    if error.address:
        parts.append(error.address)
    if _is_repo_file(error.file):
        parts.append(f"{error.file}:{error.line}")
    return f" at {', '.join(parts)}" if parts else ""


def _is_repo_file(name: str) -> bool:
    """Rule out ``<value for var.x>``, and the absolute path of a file in a private directory."""
    return bool(name) and not name.startswith(("<", "/"))
