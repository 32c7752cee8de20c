"""The Markdown report, for a job summary or a comment. All text from outside is held in a code span or escaped."""

from collections import Counter
from collections.abc import Iterator, Sequence
from enum import IntEnum

from sluiceway.model.changes import Change
from sluiceway.model.order import by_code_unit, sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import code, escaped, number
from sluiceway.reports import relabelled
from sluiceway.reports.field_lines import (
    as_markdown,
    bracketed,
    change_lines,
    changes_of,
    drift_lines,
    object_remarks,
)
from sluiceway.reports.view import (
    LOUD,
    as_read,
    counted,
    deploy_command,
    deployable,
    does,
    done_as,
    losses,
    option_text,
    place,
)

_NAMED = 20
_STATES = {"drift": "drifted", "in-sync": "in sync", "preview-failed": "preview failed"}


class Detail(IntEnum):
    """How much of a row is said: all, no fields, of its objects only those that are taken away, or no object."""

    WHOLE = 0
    OBJECTS = 1
    LOSSES = 2
    COUNTS = 3


def rows_markdown(rows: Sequence[Row], options: Sequence[str] | None = ()) -> str:
    """Return the report of ``rows``; ``options`` are the command-line options that a deploy has to repeat."""
    return "\n\n".join(row_markdown(row, options) for row in rows) + "\n" if rows else "No stacks.\n"


def row_markdown(row: Row, options: Sequence[str] | None = (), detail: Detail = Detail.WHOLE) -> str:
    """Return the part of one row, without a line end. What is not whole says so."""
    return "\n".join(_row(row, options, detail))


def state_words(row: Row) -> str:
    """Return the outcome of ``row``, or its state, as a person reads it."""
    state = row.outcome or row.state
    return _STATES.get(state, state)


def losses_markdown(row: Row) -> str:
    """Return what a deploy of ``row`` takes away, and of which stack."""
    return f"**{losses(row)}** in {code(row.stack)}"


def check_markdown(problems: Sequence[Problem], stacks: Sequence[Stack]) -> str:
    """Return what ``check`` found."""
    if not problems:
        return f"No problems in {number(len(stacks), 'stack')}.\n"
    return "".join(f"- {code(place(problem))}: {escaped(problem.problem)}\n" for problem in problems)


def stacks_markdown(stacks: Sequence[Stack]) -> str:
    """Return the stacks with their tools and options."""
    return "".join(_stack(stack) for stack in by_code_unit(stacks, key=lambda stack: stack.id)) or "No stacks.\n"


def _stack(stack: Stack) -> str:
    facts = [f"tool {code(stack.tool)}", f"path {code(stack.path)}"]
    facts += [f"{code(name)} {code(option_text(stack.options[name]))}" for name in sorted_unique(stack.options)]
    return f"- {code(stack.id)}: {', '.join(facts)}\n"


def _row(row: Row, options: Sequence[str] | None, detail: Detail) -> Iterator[str]:
    yield f"### {code(row.stack)}: {state_words(row)}"
    facts = [f"**{words}**" if op in LOUD else words for op, words in counted(row.changes)]
    if row.drift:
        facts.append(f"{number(len(row.drift), 'object')} changed outside the code")
    if facts:
        yield f"\n{', '.join(facts)}"
    yield from _listed(_changes(changes_of(row), detail))
    if drift := _shown(row.drift or (), detail):
        yield "\nChanged outside the code:"
        yield from _listed(line for change in drift for line in _drift(change, detail))
    yield from _reason(row.reason, "Why")
    yield from _reason(row.drift_reason, "Drift was not checked")
    yield from _listed(f"- {done}" for done in _done(row, detail))
    yield from _listed(f"- Note: {escaped(note)}" for note in row.notes)
    if detail is not Detail.WHOLE:
        yield "\nThis stack is shortened here: the log has all of it."
    if deployable(row) and options is not None:
        yield f"\nTo deploy exactly this: {code(deploy_command(row, options=options))}"


def _shown(changes: Sequence[Change], detail: Detail) -> list[Change]:
    """Return the changes that are listed, in the order in which they are read."""
    some = changes if detail < Detail.LOSSES else [change for change in changes if change.op in LOUD]
    return as_read(some) if detail < Detail.COUNTS else []


def _done(row: Row, detail: Detail) -> Iterator[str]:
    for verb in ("deleted", "applied"):
        done = done_as(row, verb)
        if detail < Detail.LOSSES:
            yield from (f"{verb} {code(address)}" for address in done)
        elif done:
            yield f"{verb} {number(len(done), 'object')}"


def _listed(lines: Iterator[str]) -> Iterator[str]:
    for index, line in enumerate(lines):
        yield line if index else f"\n{line}"


def _changes(changes: Sequence[Change], detail: Detail) -> Iterator[str]:
    listed, folded = relabelled.apart(_shown(changes, detail))
    for change in listed:
        yield from _change(change, detail)
    if folded:
        yield f"- update {relabelled.words(folded)}"
        yield from (f"  - {code(shown)}" for shown in relabelled.values(folded) if detail is Detail.WHOLE)


def _change(change: Change, detail: Detail) -> Iterator[str]:
    verb = f"**{does(change)}**" if change.op in LOUD else does(change)
    yield f"- {verb} {code(change.address)}{bracketed(object_remarks(change), code)}"
    if detail is Detail.WHOLE:
        yield from as_markdown(change_lines(change), code)


def _drift(change: Change, detail: Detail) -> Iterator[str]:
    yield f"- {'**gone**' if change.op == 'delete' else 'changed'} {code(change.address)}"
    if detail is Detail.WHOLE:
        yield from as_markdown(drift_lines(change), code)


def _reason(reason: Reason | None, what: str) -> Iterator[str]:
    if reason is not None:
        yield f"\n{what}: {escaped(reason.text)}"


def summary_markdown(rows: Sequence[Row], act: str, options: Sequence[str] | None, room: int) -> str:
    """Return the report of what the command ``act`` gave, in at most ``room`` bytes of UTF-8.

    The longest rows lose their fields first, then their creates and updates, then all but their counts: of a row's
    deletes all are shown or none. Each says so. Rows for which there is no room at all are counted at the end; where
    there is none even for that, the report is empty.
    """
    head = "\n\n".join(_head(rows, act))
    details = [Detail.WHOLE for _ in rows]
    texts = [row_markdown(row, options) for row in rows]
    left = room - _bytes(head) - sum(map(_taken, texts))
    while left < 0 and min(details, default=Detail.COUNTS) < Detail.COUNTS:
        longest = max((_bytes(text), index) for index, text in enumerate(texts) if details[index] < Detail.COUNTS)[1]
        left += _taken(texts[longest])
        details[longest] = Detail(details[longest] + 1)
        texts[longest] = row_markdown(rows[longest], options, details[longest])
        left -= _taken(texts[longest])
    parts = _fitting(head, texts, room)
    return "\n\n".join(parts) + "\n" if parts else ""


def _head(rows: Sequence[Row], act: str) -> Iterator[str]:
    yield f"## sluiceway {act}"
    states = Counter(map(state_words, rows))
    if rows:
        yield f"{number(len(rows), 'stack')}: {', '.join(f'{states[state]} {state}' for state in sorted(states))}"
    else:
        yield "No stacks."
    if losing := [row for row in rows if losses(row)]:
        more = [number(len(losing) - _NAMED, "more stack")] if len(losing) > _NAMED else []
        yield "\n".join(f"- {words}" for words in (*map(losses_markdown, losing[:_NAMED]), *more))


def _fitting(head: str, texts: Sequence[str], room: int) -> list[str]:
    """Return what there is room for, in its order, with how many stacks there are besides."""
    if _taken(head) + sum(map(_taken, texts)) <= room:
        return [head, *texts]
    left = room - _taken(head) - _taken(_more(len(texts)))
    kept: list[str] = []
    for text in texts:
        left -= _taken(text)
        if left < 0:
            break
        kept.append(text)
    return [head, *kept, _more(len(texts) - len(kept))] if kept or left >= 0 else []


def _more(count: int) -> str:
    return f"{number(count, 'more stack')} did not fit here: the log has all of them."


def _taken(text: str) -> int:
    return _bytes(text) + len("\n\n")


def _bytes(text: str) -> int:
    return len(text.encode("utf-8", "backslashreplace"))
