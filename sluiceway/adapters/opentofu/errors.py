"""Why a command failed, in our own words: the known errors of ``errors.yaml``, and how else a command can end."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.exits import abnormal_end_reason, exit_code_reason
from sluiceway.adapters.known_errors import ErrorTables
from sluiceway.adapters.opentofu.output.diagnostics import Diagnostic, plain_diagnostics
from sluiceway.model.notes import Note, get_note_id
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome

ERRORS = ErrorTables(Path(__file__).with_name("errors.yaml"))

_TAKE_THE_LOCK = ("plan", "apply")
_PREAMBLE = "encountered problems during initiali"
"""Terraform's ``init`` announces the errors in the code with one more."""


def failure(command: Command, outcome: Outcome, said: Sequence[Diagnostic] = ()) -> Failure:
    """Return why ``command`` did not end well. ``said`` are the diagnostics on its stdout."""
    program, does = command.argv[:2]
    doing, notes = (
        f"{program} {does}",
        () if "-lock=false" in command.argv else _lock_left(program, does, outcome),
    )
    told = (*said, *plain_diagnostics(outcome.stderr))
    errors = _in_code_order(
        [
            diagnostic
            for diagnostic in told
            if diagnostic.severity == "error" and _PREAMBLE not in diagnostic.summary
        ]
    )
    if reason := abnormal_end_reason(outcome, doing, program):
        if does == "apply" and outcome.ended == "interrupted":
            reason = replace(reason, next_step="Preview again: that shows what is left.")
        found = Failure(reason)
    else:
        found = next(
            _known(errors[:1], program, does),
            Failure(_unknown(errors, outcome, doing, is_init=does == "init")),
        )
        found = replace(found, reason=replace(found.reason, exit_code=outcome.exit_code))
    other_notes = [
        note for note in left_behind(command, errors) if get_note_id(note) != found.reason.id
    ]
    return replace(found, notes=(*notes, *other_notes))


def _in_code_order(errors: list[Diagnostic]) -> list[Diagnostic]:
    """Sort the errors that point into the code: the tools evaluate concurrently, and print them in any order."""
    located = (error for error in errors if error.file)
    ordered = iter(
        sorted(located, key=lambda error: (error.file, error.line.zfill(9), error.address))
    )
    return [next(ordered) if error.file else error for error in errors]


def left_behind(command: Command, said: Sequence[Diagnostic]) -> tuple[str, ...]:
    """Return a note for a state that was not saved and for a lock that was not given back, whatever else happened."""
    found = _known(said, command.argv[0], command.argv[1], only_noted=True)
    return tuple(dict.fromkeys(Note(known.reason.text, known.reason.id) for known in found))


def _lock_left(program: str, does: str, outcome: Outcome) -> tuple[str, ...]:
    """Return a note where a tool that held the lock had no time to give it back: killed, or crashed."""
    was_started = outcome.exit_code is not None
    if does not in _TAKE_THE_LOCK or not was_started or outcome.exit_code in (0, 1):
        return ()
    lost = ", and the state may lack what was done" if does == "apply" else ""
    note = (
        f"{program} {does} did not end in order: the lock on the state may be left behind{lost}. The next deploy "
        f"names the lock's ID in the job log; free it with `{program} force-unlock ID`"
    )
    return (note,)


def _known(
    errors: Sequence[Diagnostic], program: str, does: str, *, only_noted: bool = False
) -> Iterator[Failure]:
    """Yield a failure for each entry that fits one of ``errors``."""
    if not errors:
        return
    for entry in ERRORS.tables["errors"]:
        if only_noted and not entry.noted:
            continue
        for error in errors:
            if match := entry.match(f"{error.summary}\n{error.detail}", does):
                names = {**_place(error), **match.names}
                reason = entry.to_reason(names, {"tool": program, "at": _at(error)})
                yield Failure(reason, moved=entry.moved)


def _unknown(
    errors: Sequence[Diagnostic], outcome: Outcome, doing: str, *, is_init: bool
) -> Reason:
    reason = replace(
        exit_code_reason(outcome, doing), kind="preparation-failed" if is_init else "tool-error"
    )
    return (
        replace(reason, what=f"{reason.what}{_at(errors[0])}", names=_place(errors[0]))
        if errors
        else reason
    )


def _place(error: Diagnostic) -> dict[str, str]:
    names = {
        "object": error.address,
        **({"file": error.file, "line": error.line} if _is_file(error.file) else {}),
    }
    return {key: name for key, name in names.items() if name}


def _at(error: Diagnostic) -> str:
    where = [error.address, f"{error.file}:{error.line}" if _is_file(error.file) else ""]
    return f" at {', '.join(filter(None, where))}" if any(where) else ""


def _is_file(name: str) -> bool:
    """Tell a file of the repo from ``<value for var.x>``, and from one in a private directory."""
    return bool(name) and not name.startswith(("<", "/"))
