"""The Markdown report, for a job summary or a comment. All text from outside is held in a code span or escaped."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from enum import IntEnum

from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import escape_markdown, message_to_markdown, number, to_code_span
from sluiceway.reports.field_lines import as_markdown, format_remarks
from sluiceway.reports.view import (
    Count,
    ObjectView,
    Relabelled,
    RowView,
    describe_losses,
    format_location,
    stack_options,
)

_MOST_NAMED = 20
"""Stacks with deletes that the head of a summary names."""

Span = Callable[[str], str]
"""Writes a name from outside as a code span."""


class Detail(IntEnum):
    """How much of a row is said: all, no fields, of its objects only those that are taken away, or no object."""

    WHOLE = 0
    OBJECTS = 1
    LOSSES = 2
    COUNTS = 3


def rows_markdown(rows: Sequence[Row], options: Sequence[str] | None = ()) -> str:
    """Return the report of ``rows``; ``options`` are the command-line options that a deploy has to repeat."""
    return (
        "\n\n".join(_row(RowView(row), options) for row in rows) + "\n" if rows else "No stacks.\n"
    )


def check_markdown(problems: Sequence[Problem], stacks: Sequence[Stack]) -> str:
    """Return what ``check`` found."""
    if not problems:
        return f"No problems in {number(len(stacks), 'stack')}.\n"
    return "".join(
        f"- {to_code_span(format_location(problem))}: {escape_markdown(problem.problem)}\n"
        for problem in problems
    )


def stacks_markdown(stacks: Sequence[Stack]) -> str:
    """Return the stacks with their tools and options."""
    lines = []
    for stack, options in stack_options(stacks):
        more = "".join(f", {to_code_span(name)} {to_code_span(text)}" for name, text in options)
        lines.append(
            f"- {to_code_span(stack.id)}: tool {to_code_span(stack.tool)}, path {to_code_span(stack.path)}{more}\n"
        )
    return "".join(lines) or "No stacks.\n"


def format_counts(counts: Iterable[Count]) -> list[str]:
    """Return the counts, deletes and replaces in bold."""
    return [f"**{it.words}**" if it.destructive else it.words for it in counts]


def format_destination(row: Row, span: Span) -> str:
    """Return where a row goes; empty if that is not known."""
    return f"{row.destination.kind} {span(row.destination.name)}" if row.destination else ""


def format_verb(it: ObjectView) -> str:
    """Return what happens to an object, in bold where it is taken away."""
    return f"**{it.verb}**" if it.destructive else it.verb


def list_objects(
    objects: Iterable[ObjectView],
    span: Span,
    *,
    fields: bool = True,
    verb: Callable[[ObjectView], str] = format_verb,
) -> Iterator[str]:
    """Yield a list item for each object, and below it its ``fields``."""
    for it in objects:
        yield f"- {verb(it)} {span(it.change.address)}{format_remarks(it.remarks, span)}"
        yield from as_markdown(it.fields, span) if fields else ()


def list_relabelled(
    relabelled: Relabelled | None, span: Span, *, values: bool = True
) -> Iterator[str]:
    """Yield the one list item of objects that only get new labels, and below it their ``values``."""
    if relabelled:
        yield f"- update {relabelled.words}"
        yield from (f"  - {span(shown)}" for shown in relabelled.values if values)


def _row(view: RowView, options: Sequence[str] | None, detail: Detail = Detail.WHOLE) -> str:
    """Return the part of one row, without a line end. What is not whole says so."""
    whole, all_objects = detail is Detail.WHOLE, detail < Detail.LOSSES

    def listed(objects: Iterable[ObjectView]) -> list[str]:
        shown = (
            it for it in objects if all_objects or (it.destructive and detail is Detail.LOSSES)
        )
        return list(list_objects(shown, to_code_span, fields=whole))

    changes = listed((*view.destructive, *view.others))
    changes += list_relabelled(view.relabelled if all_objects else None, to_code_span, values=whole)
    drift, command = listed(view.drift), view.command(options)
    paragraphs = [
        f"### {to_code_span(view.row.stack)}: {view.state_words}",
        ", ".join(
            filter(None, (*format_counts(view.counts), format_destination(view.row, to_code_span)))
        ),
        "\n".join(changes),
        "\n".join(["Changed outside the code:\n", *drift]) if drift else "",
        *(f"{label}: {message_to_markdown(reason.text)}" for label, reason in view.reasons),
        "\n".join(_done(view, named=all_objects)),
        "\n".join(f"- Note: {message_to_markdown(note)}" for note in view.row.notes),
        "" if whole else "This stack is shortened here: the log has all of it.",
        command and f"To deploy exactly this: {to_code_span(command)}",
    ]
    return "\n\n".join(filter(None, paragraphs))


def _done(view: RowView, *, named: bool) -> Iterator[str]:
    for verb, addresses in view.done.items():
        if named:
            yield from (f"- {verb} {to_code_span(address)}" for address in addresses)
        elif addresses:
            yield f"- {verb} {number(len(addresses), 'object')}"


def summary_markdown(
    rows: Sequence[Row], act: str, options: Sequence[str] | None, room: int
) -> str:
    """Return the report of what the command ``act`` gave, in at most ``room`` bytes of UTF-8.

    The longest rows lose their fields first, then their creates and updates, then all but their counts: of a row's
    deletes all are shown or none. Each says so. Rows for which there is no room at all are counted at the end; where
    there is none even for that, the report is empty.
    """
    views = [RowView(row) for row in rows]
    head = "\n\n".join(_head(views, act))
    details = [Detail.WHOLE for _ in rows]
    texts = [_row(view, options) for view in views]
    left = room - _size(head, *texts) + len("\n\n")
    while left < 0 and min(details, default=Detail.COUNTS) < Detail.COUNTS:
        size, longest = max(
            (_size(text), at) for at, text in enumerate(texts) if details[at] < Detail.COUNTS
        )
        details[longest] = Detail(details[longest] + 1)
        texts[longest] = _row(views[longest], options, details[longest])
        left += size - _size(texts[longest])
    parts = _fitting(head, texts, room)
    return "\n\n".join(parts) + "\n" if parts else ""


def _head(views: Sequence[RowView], act: str) -> Iterator[str]:
    yield f"## sluiceway {act}"
    states = sorted(Counter(view.state_words for view in views).items())
    tally = ", ".join(f"{count} {state}" for state, count in states)
    yield f"{number(len(views), 'stack')}: {tally}" if views else "No stacks."
    if losing := [
        f"- **{describe_losses(view.row)}** in {to_code_span(view.row.stack)}"
        for view in views
        if view.destructive
    ]:
        more = (
            [f"- {number(len(losing) - _MOST_NAMED, 'more stack')}"]
            if len(losing) > _MOST_NAMED
            else []
        )
        yield "\n".join([*losing[:_MOST_NAMED], *more])


def _fitting(head: str, texts: Sequence[str], room: int) -> list[str]:
    """Return what there is room for, in its order, with how many stacks there are besides."""
    if _size(head, *texts) <= room:
        return [head, *texts]
    left = room - _size(head, _more(len(texts)))
    kept: list[str] = []
    for text in texts:
        left -= _size(text)
        if left < 0:
            break
        kept.append(text)
    return [head, *kept, _more(len(texts) - len(kept))] if kept or left >= 0 else []


def _more(count: int) -> str:
    return f"{number(count, 'more stack')} did not fit here: the log has all of them."


def _size(*paragraphs: str) -> int:
    """Return the bytes that paragraphs take, each with the blank line behind it."""
    return sum(len(text.encode("utf-8", "backslashreplace")) + len("\n\n") for text in paragraphs)
