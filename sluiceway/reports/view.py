"""The words that text and Markdown share. All text from outside passes :func:`visible` before a person sees it."""

from collections.abc import Iterable, Sequence
from shlex import quote

from sluiceway.model.changes import Change
from sluiceway.model.order import by_code_unit
from sluiceway.model.rows import Row, counts
from sluiceway.model.stacks import Problem
from sluiceway.model.text import number, visible

LOUD = ("delete", "replace")
"""What takes something away: shown first, and not to be missed."""

_FIRST_SEEN = (*LOUD, "create", "update", "none")
_COUNTED = (*_FIRST_SEEN[:-1], "tracking")


def counted(changes: tuple[Change, ...]) -> list[tuple[str, str]]:
    """Return (op, words) for each kind of change there is, deletes and replaces first: ``("delete", "2 deletes")``."""
    found = counts(changes)
    taken_over = all(change.tracking in (None, "import") for change in changes)
    nouns = {"tracking": "takeover" if taken_over else "tracking change"}
    return [(op, number(found[op], nouns.get(op, op))) for op in _COUNTED if found[op]]


def as_read(changes: Iterable[Change]) -> list[Change]:
    """Return ``changes`` in the order a person reads them: deletes first, then replaces; each kind by address."""
    ordered = by_code_unit(changes, key=lambda change: change.address)
    return sorted(ordered, key=lambda change: _FIRST_SEEN.index(change.op))


def does(change: Change) -> str:
    """Return what a change does, as verbs: ``update``, ``take over``, ``update and move``."""
    verbs = ("take over", change.op) if change.tracking == "import" else (change.op, change.tracking)
    return " and ".join(verb for verb in verbs if verb and verb != "none")


def object_name(change: Change) -> str:
    """Return the object of ``change`` as a person calls it; the address stands where type and name don't say enough."""
    return visible(f"{change.type} {change.name}".strip() or change.address)


def place(problem: Problem) -> str:
    """Return where a problem is, as ``sluiceway.yaml:3:stacks[0].path``, as far as it is known."""
    return ":".join(str(part) for part in (problem.file, problem.line, problem.key) if part)


def deploy_command(*rows: Row, options: Sequence[str] = ()) -> str:
    """Return the command that deploys exactly what ``rows`` show; ``options`` are those that led to the rows."""
    words = ["sluiceway", "deploy", *(row.stack for row in rows)]
    for row in rows:
        words += ["--hash", row.hash or "" if len(rows) == 1 else f"{row.stack}={row.hash}"]
    return " ".join(quote(visible(word)) for word in words) + with_options(rows, options)


def with_options(rows: Sequence[Row], options: Sequence[str]) -> str:
    """Return the end of a command that deploys any of ``rows``, each word behind a blank."""
    words = [*options, *(["--repair-drift"] if any(row.drift for row in rows) else [])]
    return "".join(f" {quote(visible(word))}" for word in words)


def losses(row: Row) -> str:
    """Return what a deploy of ``row`` takes away, as ``2 deletes, 1 replace``; empty where nothing is."""
    return ", ".join(words for op, words in counted(row.changes) if op in LOUD)


def deployable(row: Row) -> bool:
    """Tell whether a deploy would do something for ``row``: it shows a difference, and a hash to approve it by."""
    free = row.hash is not None and row.reason is None
    return free and row.state in {"pending", "drift"} and row.outcome in {None, "moved", "refused"}


def done_as(row: Row, verb: str) -> list[str]:
    """Return the addresses of what a deploy did, for ``verb`` ``applied`` or ``deleted``."""
    return [entry.removeprefix(f"{verb} ") for entry in row.done if entry.startswith(f"{verb} ")]


def option_text(given: object) -> str:
    """Return the value of an option as ``sluiceway.yaml`` spells it."""
    if isinstance(given, bool):
        return "true" if given else "false"
    if isinstance(given, list | tuple):
        return ", ".join(option_text(item) for item in given)
    if isinstance(given, dict):
        return "{" + ", ".join(f"{key}: {option_text(item)}" for key, item in given.items()) + "}"
    return str(given)
