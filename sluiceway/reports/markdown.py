"""Renders reports as Markdown, for a job summary or a comment.

All untrusted text is either escaped or put in a code span. The dashboard reuses the lists of
objects, with its own, stricter function for code spans.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from enum import IntEnum

from sluiceway.model.effects import Effect
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import escape_markdown, format_count, message_to_markdown, to_code_span
from sluiceway.model.value_lines import without_values
from sluiceway.reports.field_lines import FieldLine, format_remarks
from sluiceway.reports.value_display import BlockLine
from sluiceway.reports.view import (
    Count,
    Group,
    ObjectView,
    Relabelled,
    RowView,
    describe_losses,
    format_location,
    stack_options,
)

_MAX_STACKS_IN_HEADER = 20
_PARAGRAPH_BREAK = "\n\n"
_THREE_BACKTICKS = re.compile("(?<=``)`")

CodeSpan = Callable[[str], str]
"""A function that wraps an untrusted name in a code span."""


class _Detail(IntEnum):
    """How much of a row is shown. Each level includes those below it."""

    COUNTS = 0
    DESTRUCTIVE_OBJECTS = 1
    ALL_OBJECTS = 2
    FIELDS = 3
    VALUES = 4


def rows_markdown(rows: Sequence[Row], options: Sequence[str] | None = ()) -> str:
    """Render rows. ``options`` are the command-line options that a deploy must repeat."""
    if not rows:
        return "No stacks.\n"
    sections = (_render_row(RowView(row), options, _Detail.VALUES) for row in rows)
    return _PARAGRAPH_BREAK.join(sections) + "\n"


def summary_markdown(
    rows: Sequence[Row], command: str, options: Sequence[str] | None, max_bytes: int
) -> str:
    """Render the job summary of a command in at most ``max_bytes`` of UTF-8.

    If it is too long, the longest rows lose detail first. If that is not enough, the last rows are
    only counted. If not even one row fits, the summary is empty.
    """
    views = [RowView(row) for row in rows]
    header = _PARAGRAPH_BREAK.join(_header_paragraphs(views, command))
    sections = _shorten_rows(views, options, max_bytes - _size(header) + len(_PARAGRAPH_BREAK))
    paragraphs = _drop_overflow(header, sections, max_bytes)
    if not paragraphs:
        return ""
    return _PARAGRAPH_BREAK.join(paragraphs) + "\n"


def check_markdown(problems: Sequence[Problem], stacks: Sequence[Stack]) -> str:
    """Render the result of ``sluiceway check``."""
    if not problems:
        return f"No problems in {format_count(len(stacks), 'stack')}.\n"
    return "".join(
        f"- {to_code_span(format_location(problem))}: {escape_markdown(problem.problem)}\n"
        for problem in problems
    )


def stacks_markdown(stacks: Sequence[Stack]) -> str:
    """Render the result of ``sluiceway stacks``."""
    if not stacks:
        return "No stacks.\n"
    lines = []
    for stack, options in stack_options(stacks):
        facts = [f"tool {to_code_span(stack.tool)}", f"path {to_code_span(stack.path)}"]
        facts += [f"{to_code_span(name)} {to_code_span(value)}" for name, value in options]
        lines.append(f"- {to_code_span(stack.id)}: {', '.join(facts)}\n")
    return "".join(lines)


def format_counts(counts: Iterable[Count]) -> list[str]:
    return [f"**{count.text}**" if count.destructive else count.text for count in counts]


def format_destination(row: Row, code_span: CodeSpan) -> str:
    """Format the row's context or workspace. The result is empty if that is unknown."""
    if row.destination is None:
        return ""
    return f"{row.destination.kind} {code_span(row.destination.name)}"


def format_verb(obj: ObjectView) -> str:
    return f"**{obj.verb}**" if obj.destructive else obj.verb


def list_objects(
    objects: Iterable[ObjectView],
    code_span: CodeSpan,
    *,
    fields: bool = True,
    verb: Callable[[ObjectView], str] = format_verb,
) -> Iterator[str]:
    """Yield a list item for each object and, with ``fields``, a nested list of its fields."""
    for obj in objects:
        remarks = format_remarks(obj.remarks, code_span)
        yield f"- {verb(obj)} {code_span(obj.change.address)}{remarks}"
        if fields:
            yield from list_fields(obj.fields, code_span)


def list_fields(lines: Iterable[FieldLine], code_span: CodeSpan, depth: int = 1) -> Iterator[str]:
    """Yield a list item for each line, indented ``depth`` levels."""
    indent = "  " * depth
    for line in lines:
        # The sign goes inside the code span. Outside it, `+` or `-` would start another list.
        name = f"{line.sign} {line.full_name}" if line.sign else line.full_name
        item = " ".join(filter(None, (line.word, name and code_span(name))))
        if line.value is not None:
            item += f": {code_span(line.value)}" if item else code_span(line.value)
        item += format_remarks(line.remarks, code_span)
        if item:
            yield f"{indent}- {item}"
        if line.block:
            yield from _fence_block(line.block, f"{indent}  " if item else indent)
        yield from list_fields(line.below, code_span, depth + 1)


def list_groups(
    groups: Iterable[Group], code_span: CodeSpan, *, fields: bool = True
) -> Iterator[str]:
    """Yield a list item for each group, with its addresses and, with ``fields``, its fields."""
    for group in groups:
        yield f"- update {group.summary}"
        if fields:
            yield from list_fields(group.fields, code_span)
        yield "  - in " + ", ".join(code_span(obj.change.address) for obj in group.objects)


def list_relabelled(
    relabelled: Relabelled | None, code_span: CodeSpan, *, values: bool = True
) -> Iterator[str]:
    """Yield the one list item for relabelled objects and, with ``values``, their new labels."""
    if relabelled is None:
        return
    yield f"- update {relabelled.summary}"
    if values:
        yield from (f"  - {code_span(value)}" for value in relabelled.values)


def list_effects(
    effects: Iterable[Effect], code_span: CodeSpan, *, fields: bool = True
) -> Iterator[str]:
    """Yield a list item for each effect and, with ``fields``, a nested list of its paths."""
    for effect in effects:
        parts = [replace(effect, paths=()).describe()]
        names = [name for name in (effect.address, *effect.objects) if name and name in parts[0]]
        if names:
            parts = re.split(f"(?<= )({'|'.join(map(re.escape, names))})(?![^ ,:])", parts[0])
        parts[::2] = map(escape_markdown, parts[::2])
        parts[1::2] = map(code_span, parts[1::2])
        yield f"- {format_effect_label(effect)} {''.join(parts)}"
        if fields:
            yield from (f"  - {code_span(path)}" for path in effect.paths)


def format_effect_label(effect: Effect) -> str:
    return "**Destructive effect:**" if effect.is_destructive else "Effect:"


def format_omitted_effects(count: int) -> list[str]:
    return [f"- {format_count(count, 'effect')}, not listed here."] if count else []


def _fence_block(block: Sequence[BlockLine], indent: str) -> Iterator[str]:
    """Yield a code block. Three backticks in a line are escaped, so that they can't end it."""
    is_diff = any(line.sign in "+-" for line in block)
    yield f"{indent}```{'diff' if is_diff else 'yaml'}"
    for line in block:
        text = line.text if is_diff else line.text.removeprefix("  ")
        yield indent + _THREE_BACKTICKS.sub(r"\\x60", text)
    yield f"{indent}```"


def _render_row(view: RowView, options: Sequence[str] | None, detail: _Detail) -> str:
    """Render the section of one stack, without a final line break."""
    has_lost_values = view.row.has_values and detail is _Detail.FIELDS
    if detail < _Detail.VALUES and view.row.has_values:
        view = RowView(without_values(view.row))
    row = view.row
    shows_fields = detail >= _Detail.FIELDS
    labels = [f"**{label}**" for label in view.rule_labels]
    facts = [*format_counts(view.counts), *labels, format_destination(row, to_code_span)]

    changes = _list_at_detail((*view.destructive, *view.others), detail)
    if detail >= _Detail.ALL_OBJECTS:
        changes += list_groups(view.groups, to_code_span, fields=shows_fields)
        changes += list_relabelled(view.relabelled, to_code_span, values=shows_fields)

    paragraphs = [
        f"### {to_code_span(row.stack)}: {view.state_label}",
        ", ".join(filter(None, facts)),
        "\n".join(changes),
    ]
    if drift := _list_at_detail(view.drift, detail):
        paragraphs += [view.drift_heading, "\n".join(drift)]
    paragraphs.append("\n".join(_list_effects_at_detail(view, detail)))
    paragraphs += _list_messages(view, detail)
    if has_lost_values:
        paragraphs.append("The values of this stack did not fit here. `--values` shows them.")
    if not shows_fields:
        paragraphs.append("This stack is shortened here. The log shows it in full.")
    if command := view.command(options):
        paragraphs.append(f"To deploy exactly this: {to_code_span(command)}")
    return _PARAGRAPH_BREAK.join(filter(None, paragraphs))


def _list_messages(view: RowView, detail: _Detail) -> Iterator[str]:
    """Yield the paragraphs below a row's objects. Some may be empty."""
    for sentence in view.waits:
        yield f"Waits: {message_to_markdown(sentence)}"
    for label, reason in view.reasons:
        yield f"{label}: {message_to_markdown(reason.text)}"
    yield "\n".join(_list_done(view, detail))
    yield "\n".join(f"- Note: {message_to_markdown(note)}" for note in view.notes)


def _list_at_detail(objects: Iterable[ObjectView], detail: _Detail) -> list[str]:
    """List objects. At any level, the destructive ones are either all shown or all omitted."""
    if detail is _Detail.COUNTS:
        return []
    if detail is _Detail.DESTRUCTIVE_OBJECTS:
        objects = (obj for obj in objects if obj.destructive)
    return list(list_objects(objects, to_code_span, fields=detail >= _Detail.FIELDS))


def _list_effects_at_detail(view: RowView, detail: _Detail) -> Iterator[str]:
    shown = view.destructive_effects if detail >= _Detail.DESTRUCTIVE_OBJECTS else []
    if detail >= _Detail.ALL_OBJECTS:
        shown = [*shown, *view.other_effects]
    yield from list_effects(shown, to_code_span, fields=detail >= _Detail.FIELDS)
    yield from format_omitted_effects(len(view.row.effects) - len(shown))


def _list_done(view: RowView, detail: _Detail) -> Iterator[str]:
    for verb, addresses in view.done.items():
        if detail >= _Detail.ALL_OBJECTS:
            yield from (f"- {verb} {to_code_span(address)}" for address in addresses)
        elif addresses:
            yield f"- {verb} {format_count(len(addresses), 'object')}"


def _header_paragraphs(views: Sequence[RowView], command: str) -> Iterator[str]:
    yield f"## sluiceway {command}"
    if not views:
        yield "No stacks."
        return

    states = Counter(view.state_label for view in views)
    totals = ", ".join(f"{states[state]} {state}" for state in sorted(states))
    yield f"{format_count(len(views), 'stack')}: {totals}"

    destructive_rows = [view.row for view in views if describe_losses(view.row)]
    items = [
        f"- **{describe_losses(row)}** in {to_code_span(row.stack)}"
        for row in destructive_rows[:_MAX_STACKS_IN_HEADER]
    ]
    if len(destructive_rows) > _MAX_STACKS_IN_HEADER:
        items.append(
            f"- {format_count(len(destructive_rows) - _MAX_STACKS_IN_HEADER, 'more stack')}"
        )
    if items:
        yield "\n".join(items)


def _shorten_rows(
    views: Sequence[RowView], options: Sequence[str] | None, max_bytes: int
) -> list[str]:
    """Render rows, and reduce the detail of the longest until all fit or none can shrink."""
    details = [_Detail.VALUES if view.row.has_values else _Detail.FIELDS for view in views]
    sections = [_render_row(view, options, _Detail.VALUES) for view in views]
    sizes = [_size(section) for section in sections]

    while sum(sizes) > max_bytes:
        reducible = [index for index, detail in enumerate(details) if detail > _Detail.COUNTS]
        if not reducible:
            break
        longest = max(reducible, key=lambda index: (sizes[index], index))
        details[longest] = _Detail(details[longest] - 1)
        sections[longest] = _render_row(views[longest], options, details[longest])
        sizes[longest] = _size(sections[longest])
    return sections


def _drop_overflow(header: str, sections: Sequence[str], max_bytes: int) -> list[str]:
    """Return the paragraphs that fit, followed by a count of the omitted stacks."""
    if _size(header, *sections) <= max_bytes:
        return [header, *sections]

    free_bytes = max_bytes - _size(header, _describe_omitted(len(sections)))
    fitting = []
    for section in sections:
        free_bytes -= _size(section)
        if free_bytes < 0:
            break
        fitting.append(section)

    if not fitting and free_bytes < 0:
        return []
    return [header, *fitting, _describe_omitted(len(sections) - len(fitting))]


def _describe_omitted(count: int) -> str:
    return f"{format_count(count, 'more stack')} did not fit here. The log shows all stacks."


def _size(*paragraphs: str) -> int:
    """Return the size of paragraphs in bytes, including the blank line after each."""
    return sum(
        len(paragraph.encode("utf-8", "backslashreplace")) + len(_PARAGRAPH_BREAK)
        for paragraph in paragraphs
    )
