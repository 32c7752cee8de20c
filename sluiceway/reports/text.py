"""The text report: rows, problems and stacks as a person reads them in a terminal or a log."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from sluiceway.model.changes import Change
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import format_duration, number, visible
from sluiceway.reports.field_lines import FORCES, FieldLine, Remark, format_remarks
from sluiceway.reports.lines import Line, Span, Style, make_line
from sluiceway.reports.view import (
    MAX_STACKS_PER_COMMAND,
    ObjectView,
    RowView,
    deploy_command,
    deploy_options,
    describe_losses,
    describe_state,
    is_deployable,
    select_deployable,
    stack_options,
)

_HEADS: Final[dict[str, tuple[str, Style]]] = {
    "pending": ("PENDING", "head"),
    "drift": ("DRIFTED", "head"),
    "in-sync": ("IN SYNC", "plain"),
    "preview-failed": ("FAILED", "failed"),
    "skipped": ("SKIPPED", "plain"),
    "deployed": ("DEPLOYED", "head"),
    "moved": ("MOVED", "failed"),
    "refused": ("REFUSED", "failed"),
    "failed": ("FAILED", "failed"),
}
_SIGNS: Final[dict[str, tuple[str, Style]]] = {
    "create": ("+", "create"),
    "update": ("~", "update"),
    "replace": ("-/+", "delete"),
    "delete": ("-", "delete"),
    "none": (">", "update"),
}
_STYLES: Final = dict(_SIGNS.values())
_WIDTH = max(len(head) for head, _ in _HEADS.values())
_NAMES = _WIDTH + 2
"""The column where a stack's id begins."""
_OBJECTS = 14
"""The column where an object begins; its paths stand below it."""
_WORDS = 8
"""The column where a sentence begins that has a word before it."""


def block_lines(rows: Iterable[tuple[Row, bool]]) -> Iterator[list[Line]]:
    """Yield the block of each row as it comes; a block of several lines stands apart from its neighbours.

    Beside each row stands whether it was just seen, as :func:`row_lines` takes it.
    """
    before = 0
    for row, seen in rows:
        block = list(row_lines(row, seen=seen))
        yield [make_line(""), *block] if before > 1 or (before and len(block) > 1) else block
        before = len(block)


def row_lines(row: Row, *, seen: bool = False) -> Iterator[Line]:
    """Yield the block of one stack. ``seen`` leaves out its changes, drift and hash: they were just shown."""
    view = RowView(row)
    yield _head(view)
    if row.outcome != "deployed" and not seen:
        yield from _changes(view)
        yield from _drift(view)
    yield from _reasons(view)
    yield from _done(view)
    for note in row.notes:
        yield make_line(Span("Note: ", "head"), visible(note), depth=1, hang=_WORDS)
    if is_deployable(row) and not seen:
        yield make_line(Span("Hash: ", "head"), row.hash or "", depth=1, copyable=True)


def late_note_lines(notes: Mapping[str, str]) -> Iterator[Line]:
    """Yield the notes, by stack, that were known only when all rows had been written."""
    if notes:
        yield make_line("")
    for stack, note in notes.items():
        yield make_line(Span("Note: ", "head"), visible(f"{stack} {note}"), hang=len("Note: "))


def closing_lines(rows: Sequence[Row], options: Sequence[str] | None = ()) -> Iterator[Line]:
    """Yield what stands below all rows: a count of several stacks, what goes, and how to deploy what is shown.

    ``options`` are the command-line options that a deploy has to repeat; None where no command deploys it.
    """
    ready = select_deployable(rows)
    if len(rows) > 1:
        states = Counter(describe_state(row.shown_state).removeprefix("preview ") for row in rows)
        yield make_line("")
        yield make_line(
            Span(f"{number(len(rows), 'stack')}: ", "head"),
            ", ".join(f"{n} {it}" for it, n in states.items()),
        )
        # Said again: far above, it may have scrolled out of sight.
        yield from (
            make_line(Span(describe_losses(row), "delete"), f" in {visible(row.stack)}", depth=1)
            for row in ready
            if describe_losses(row)
        )
    if not ready or options is None:
        return
    yield make_line("")
    if len(ready) > MAX_STACKS_PER_COMMAND:
        yield make_line("To deploy some of them, by the hashes above:")
        yield make_line(
            f"sluiceway deploy ID ID --hash ID=HASH --hash ID=HASH{deploy_options(ready, options)}",
            depth=1,
        )
        return
    yield make_line("To deploy exactly this:" if len(ready) == 1 else "To deploy exactly all this:")
    yield make_line(deploy_command(*ready, options=options), depth=1, copyable=True)


def problem_lines(problems: Sequence[Problem], level: str = "error") -> Iterator[Line]:
    """Yield each problem as ``file:line: key: problem``; ``level`` is how it reads: ``error`` or ``warning``."""
    for problem in problems:
        place = visible(problem.file) + (f":{problem.line}" if problem.line else "")
        key = f"{visible(problem.key)}: " if problem.key else ""
        style: Style = "failed" if level == "error" else "update"
        yield make_line(f"{place}: ", Span(f"{level}: ", style), key, visible(problem.problem))


def stack_lines(stacks: Sequence[Stack]) -> Iterator[Line]:
    """Yield each stack with its path, tool and options."""
    for stack, options in stack_options(stacks):
        yield make_line(Span(visible(stack.id), "head"))
        for name, text in (("path", stack.path), ("tool", stack.tool), *options):
            yield make_line(f"{visible(name)}: {visible(text)}", depth=1)


def _head(view: RowView) -> Line:
    word, style = _HEADS[view.state]
    parts = [Span(f"{word:<{_WIDTH}}  ", style), Span(visible(view.row.stack), "head")]
    for index, count in enumerate(view.counts):
        parts += [
            Span(", " if index else "  "),
            Span(count.words, "delete" if count.destructive else "plain"),
        ]
    if destination := view.row.destination:
        parts.append(Span(f"  in {destination.kind} {visible(destination.name)}"))
    return make_line(*parts, f"  ({format_duration(view.row.seconds)})", hang=_NAMES)


def _changes(view: RowView) -> Iterator[Line]:
    yield from _objects((*view.destructive, *view.others), view.row.changes)
    if view.relabelled:
        yield make_line(
            Span("~   ", "update"), "update  ", view.relabelled.words, depth=1, hang=_OBJECTS
        )
        yield from (make_line(shown, depth=7) for shown in view.relabelled.values)


def _drift(view: RowView) -> Iterator[Line]:
    if view.row.drift:
        yield make_line(Span("Changed outside the code:", "head"), depth=1)
        yield from _objects(view.drift, view.row.drift)


def _objects(objects: Iterable[ObjectView], among: Iterable[Change]) -> Iterator[Line]:
    """Yield each object by its name, and by its address too where another one ``among`` these has that name."""
    names = Counter(map(_name, among))
    for it in objects:
        sign, style = _SIGNS[it.change.op]
        verb = Span(f"{it.verb.upper():<7} ", style) if it.destructive else f"{it.verb:<7} "
        name = _name(it.change)
        address = "" if names[name] == 1 else f"  ({visible(it.change.address)})"
        yield make_line(
            Span(f"{sign:<3} ", style),
            verb,
            name + address,
            *_remarks(it.remarks),
            depth=1,
            hang=_OBJECTS,
        )
        if it.verb != "gone":
            yield from _fields(it.fields)


def _name(change: Change) -> str:
    return visible(f"{change.type} {change.name}".strip() or change.address)


def _fields(fields: Iterable[FieldLine], depth: int = 7) -> Iterator[Line]:
    for field in fields:
        lead = field.sign or field.word
        name, bracket, facts = visible(field.name).partition(" (")
        yield make_line(
            Span(lead and f"{lead} ", _STYLES.get(lead, "plain")),
            Span(name, "head" if field.word == "by" else "plain"),
            bracket + facts,
            "" if field.value is None else f": {field.value}",
            *_remarks(field.remarks),
            depth=depth,
        )
        yield from _fields(field.below, depth + 1)


def _remarks(remarks: Iterable[Remark]) -> list[Span]:
    return [
        Span(f" {format_remarks([it], visible)}", "delete" if it[0] == FORCES else "plain")
        for it in remarks
    ]


def _reasons(view: RowView) -> Iterator[Line]:
    for label, reason in view.reasons:
        about = "" if label == "Why" else f"{label}: "
        yield make_line(
            Span("Why:  ", "head" if view.row.excused else "failed"),
            about,
            visible(f"{reason.what}."),
            depth=1,
            hang=_WORDS,
        )
        if reason.next_step:
            yield make_line(Span("Next: ", "head"), visible(reason.next_step), depth=1, hang=_WORDS)


def _done(view: RowView) -> Iterator[Line]:
    if view.row.done and view.state == "failed":
        yield make_line(Span("Done all the same, before it failed:", "failed"), depth=1)
    for verb, addresses in view.done.items():
        lead = Span(f"{verb} ", "delete" if verb == "deleted" else "plain")
        yield from (
            make_line(lead, visible(address), depth=1, hang=_WORDS + 2) for address in addresses
        )
