"""Renders rows, problems and stacks as text, for a terminal or a log.

A row becomes a block of lines::

    PENDING   web  1 delete, 1 update  (2.2 s)
      -   DELETE  ConfigMap shop/old
      ~   update  ConfigMap shop/settings
                  ~ data.greeting
      Hash: 0123456789abcdef
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import cycle
from typing import Final

from sluiceway.model.changes import Change
from sluiceway.model.list_alignment import common_prefix_length
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import format_count, format_duration, make_visible
from sluiceway.model.value_lines import hides_values
from sluiceway.reports.field_lines import FieldLine, Remark, format_remarks
from sluiceway.reports.lines import INDENT, Line, Span, Style, make_line
from sluiceway.reports.value_display import BlockLine
from sluiceway.reports.view import (
    DRIFT_CHECK_FAILED,
    EFFECTS_HEADING,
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

FLAG_HINT: Final = "Add --values to see the values."
PROMPT_HINT: Final = "Answer v to see the values."

_STATE_HEADINGS: Final[dict[str, tuple[str, Style]]] = {
    "pending": ("PENDING", "head"),
    "drift": ("DRIFTED", "head"),
    "waiting": ("WAITING", "head"),
    "in-sync": ("IN SYNC", "plain"),
    "preview-failed": ("FAILED", "failed"),
    "skipped": ("SKIPPED", "plain"),
    "deployed": ("DEPLOYED", "head"),
    "moved": ("MOVED", "failed"),
    "refused": ("REFUSED", "failed"),
    "failed": ("FAILED", "failed"),
}
_OP_SIGNS: Final[dict[str, tuple[str, Style]]] = {
    "create": ("+", "create"),
    "update": ("~", "update"),
    "replace": ("-/+", "delete"),
    "delete": ("-", "delete"),
    "none": (">", "update"),
}
_SIGN_STYLES: Final = dict(_OP_SIGNS.values())
_PART_STYLES: Final[tuple[Style, ...]] = ("plain", "marked")

# The columns at which the parts of a block start.
_STACK_COLUMN = max(len(heading) for heading, _ in _STATE_HEADINGS.values()) + 2
_OBJECT_COLUMN = 14
_MESSAGE_COLUMN = 8
_EFFECT_COLUMN = 6

# Fields are aligned with the name of their object.
_FIELD_DEPTH = _OBJECT_COLUMN // len(INDENT)


def block_lines(rows: Iterable[tuple[Row, bool]], *, hint: str = "") -> Iterator[list[Line]]:
    """Yield the block of each row as it arrives. Blank lines surround blocks of several lines.

    Each row comes with the ``seen`` flag of :func:`row_lines`.
    """
    previous_length = 0
    for row, seen in rows:
        block = list(row_lines(row, seen=seen, hint=hint))
        needs_gap = previous_length > 0 and max(previous_length, len(block)) > 1
        previous_length = len(block)
        yield [make_line(""), *block] if needs_gap else block


def row_lines(row: Row, *, seen: bool = False, hint: str = "") -> Iterator[Line]:
    """Yield the block of one stack. If the user has just ``seen`` its changes, omit them.

    ``hint`` says how to see values. It is the last line of a row that hides some.
    """
    view = RowView(row)
    yield _heading_line(view)
    shows_changes = row.outcome != "deployed" and not seen
    if shows_changes:
        yield from _change_lines(view)
        yield from _drift_lines(view)
        yield from _effect_lines(view)
    for sentence in view.waits:
        yield _message_line(Span("Waits: ", "head"), sentence)
    if row.reason:
        yield from _reason_lines(row, row.reason)
    if row.drift_reason:
        yield from _reason_lines(row, row.drift_reason, prefix=f"{DRIFT_CHECK_FAILED}: ")
    yield from _done_lines(view)
    for note in view.notes:
        yield _message_line(Span("Note: ", "head"), note)
    if is_deployable(row) and not seen:
        yield make_line(Span("Hash: ", "head"), row.hash or "", depth=1, copyable=True)
    if hint and shows_changes and hides_values(row):
        yield make_line(hint, depth=1)


def late_note_lines(notes: Mapping[str, str]) -> Iterator[Line]:
    """Yield the notes that became known only after all rows were printed. Keys are stack ids."""
    if notes:
        yield make_line("")
    for stack_id, note in notes.items():
        yield make_line(
            Span("Note: ", "head"), make_visible(f"{stack_id} {note}"), hang=len("Note: ")
        )


def closing_lines(rows: Sequence[Row], options: Sequence[str] | None = ()) -> Iterator[Line]:
    """Yield the end of a report: a summary if there are several stacks, and the deploy command.

    ``options`` are the command-line options that a deploy must repeat, or None to offer no command.
    """
    deployable_rows = select_deployable(rows)
    if len(rows) > 1:
        yield make_line("")
        yield _summary_line(rows)
        # Repeat the deletes, which may have scrolled out of sight.
        for row in deployable_rows:
            if losses := describe_losses(row):
                yield make_line(Span(losses, "delete"), f" in {make_visible(row.stack)}", depth=1)

    if deployable_rows and options is not None:
        yield make_line("")
        yield from _command_lines(deployable_rows, options)


def problem_lines(problems: Sequence[Problem], level: str = "error") -> Iterator[Line]:
    """Yield each problem as ``file:line: level: key: problem``. A level is error or warning."""
    style: Style = "failed" if level == "error" else "update"
    for problem in problems:
        location = make_visible(problem.file)
        if problem.line:
            location += f":{problem.line}"
        key = f"{make_visible(problem.key)}: " if problem.key else ""
        yield make_line(
            f"{location}: ", Span(f"{level}: ", style), key, make_visible(problem.problem)
        )


def stack_lines(stacks: Sequence[Stack]) -> Iterator[Line]:
    """Yield each stack with its path, tool and options."""
    for stack, options in stack_options(stacks):
        yield make_line(Span(make_visible(stack.id), "head"))
        for name, value in (("path", stack.path), ("tool", stack.tool), *options):
            yield make_line(f"{make_visible(name)}: {make_visible(value)}", depth=1)


def _heading_line(view: RowView) -> Line:
    heading, style = _STATE_HEADINGS[view.state]
    spans = [Span(heading.ljust(_STACK_COLUMN), style), Span(make_visible(view.row.stack), "head")]
    for index, count in enumerate(view.counts):
        spans.append(Span(", " if index else "  "))
        spans.append(Span(count.text, "delete" if count.destructive else "plain"))
    if view.rule_labels:
        spans.append(Span(f"  [{', '.join(view.rule_labels)}]", "head"))
    if destination := view.row.destination:
        spans.append(Span(f"  in {destination.kind} {make_visible(destination.name)}"))
    spans.append(Span(f"  ({format_duration(view.row.seconds)})"))
    return make_line(*spans, hang=_STACK_COLUMN)


def _change_lines(view: RowView) -> Iterator[Line]:
    yield from _object_lines((*view.destructive, *view.others), view.row.changes)
    for group in view.groups:
        yield _shared_update_line(group.summary)
        yield from _field_lines(group.fields, _FIELD_DEPTH)
        names = ", ".join(_display_name(obj.change) for obj in group.objects)
        yield make_line(f"in {names}", depth=_FIELD_DEPTH, hang=_OBJECT_COLUMN + len("in "))
    if view.relabelled:
        yield _shared_update_line(view.relabelled.summary)
        for value in view.relabelled.values:
            yield make_line(value, depth=_FIELD_DEPTH)


def _shared_update_line(summary: str) -> Line:
    return make_line(Span("~   ", "update"), "update  ", summary, depth=1, hang=_OBJECT_COLUMN)


def _drift_lines(view: RowView) -> Iterator[Line]:
    if view.row.drift:
        yield make_line(Span(view.drift_heading, "head"), depth=1)
        yield from _object_lines(view.drift, view.row.drift)


def _effect_lines(view: RowView) -> Iterator[Line]:
    if view.row.effects:
        yield make_line(Span(EFFECTS_HEADING, "head"), depth=1)
    for effect in (*view.destructive_effects, *view.other_effects):
        sentence = make_visible(effect.describe())
        spans = [Span("*   ", "update"), Span(sentence)]
        if effect.is_destructive:
            verb, space, rest = sentence.partition(" ")
            spans = [Span(f"-   {verb.upper()}", "delete"), Span(space + rest)]
        yield make_line(*spans, depth=1, hang=_EFFECT_COLUMN)


def _object_lines(objects: Iterable[ObjectView], all_changes: Iterable[Change]) -> Iterator[Line]:
    """Yield objects and their fields. The address follows a name that is ambiguous.

    A URN is too long for every line, so it otherwise follows only what is deleted or replaced.
    """
    name_counts = Counter(map(_display_name, all_changes))
    for obj in objects:
        name = _display_name(obj.change)
        if name_counts[name] > 1 or (obj.destructive and obj.change.address.startswith("urn:")):
            name += f"  ({make_visible(obj.change.address)})"

        sign, style = _OP_SIGNS[obj.change.op]
        verb = f"{obj.verb:<7} "
        yield make_line(
            Span(f"{sign:<3} ", style),
            Span(verb.upper(), style) if obj.destructive else verb,
            name,
            *map(_remark_span, obj.remarks),
            depth=1,
            hang=_OBJECT_COLUMN,
        )
        if not obj.is_gone or obj.change.value_lines:
            yield from _field_lines(obj.fields, _FIELD_DEPTH)


def _display_name(change: Change) -> str:
    # An address such as `module.vpc.aws_vpc.this` has the type and the name, and can be pasted.
    if _is_name_with_type(change):
        return make_visible(change.address)
    return make_visible(f"{change.type} {change.name}".strip() or change.address)


def _is_name_with_type(change: Change) -> bool:
    """Check whether the address is the name with ``TYPE.`` inserted somewhere."""
    type_step = f"{change.type}."
    start = common_prefix_length(change.address, change.name)
    # The name may begin like the type, so the type can start before the two differ.
    index = change.address.rfind(type_step, 0, start + len(type_step))
    return index >= 0 and change.address == change.name[:index] + type_step + change.name[index:]


def _field_lines(fields: Iterable[FieldLine], depth: int) -> Iterator[Line]:
    for field in fields:
        prefix = field.sign or field.word
        separator = ": " if field.name else ""
        line = make_line(
            Span(f"{prefix} " if prefix else "", _SIGN_STYLES.get(field.sign, "plain")),
            Span(make_visible(field.name), "head" if field.is_owner else "plain"),
            field.owner_details,
            "" if field.value is None else separator + field.value,
            *map(_remark_span, field.remarks),
            depth=depth,
        )
        block_depth = depth
        if line.text:
            yield line
            block_depth += 1
        elif field.block and field.block[0].sign == " ":
            # The content of a new object has no signs, and is aligned with the object's name.
            block_depth -= 1
        yield from (_block_line(block_line, block_depth) for block_line in field.block)
        yield from _field_lines(field.below, depth + 1)


def _block_line(line: BlockLine, depth: int) -> Line:
    after_sign = line.text[1:]
    indent = len(line.text) - len(after_sign.lstrip())
    return make_line(
        Span(f"{line.sign} ", _SIGN_STYLES.get(line.sign, "plain")),
        *map(Span, line.parts, cycle(_PART_STYLES)),
        depth=depth,
        hang=len(INDENT) * (depth + 1) + indent,
    )


def _remark_span(remark: Remark) -> Span:
    text = format_remarks([remark], make_visible)
    return Span(f" {text}", "delete" if remark.destructive else "plain")


def _reason_lines(row: Row, reason: Reason, prefix: str = "") -> Iterator[Line]:
    label = Span("Why:  ", "head" if row.excused else "failed")
    yield _message_line(label, f"{reason.what}.", prefix)
    if reason.next_step:
        yield _message_line(Span("Next: ", "head"), reason.next_step)


def _message_line(label: Span, message: str, prefix: str = "") -> Line:
    return make_line(label, prefix + make_visible(message), depth=1, hang=_MESSAGE_COLUMN)


def _done_lines(view: RowView) -> Iterator[Line]:
    if view.row.done and view.state == "failed":
        yield make_line(Span("Completed before the deploy failed:", "failed"), depth=1)
    for verb, addresses in view.done.items():
        label = Span(f"{verb} ", "delete" if verb == "deleted" else "plain")
        for address in addresses:
            yield make_line(label, make_visible(address), depth=1, hang=len(INDENT + label.text))


def _summary_line(rows: Sequence[Row]) -> Line:
    # Failed previews and failed deploys are counted together.
    states = Counter(
        "failed" if row.shown_state == "preview-failed" else row.shown_state for row in rows
    )
    totals = ", ".join(f"{count} {describe_state(state)}" for state, count in states.items())
    return make_line(Span(f"{format_count(len(rows), 'stack')}: ", "head"), totals)


def _command_lines(rows: Sequence[Row], options: Sequence[str]) -> Iterator[Line]:
    if len(rows) > MAX_STACKS_PER_COMMAND:
        template = "sluiceway deploy ID ID --hash ID=HASH --hash ID=HASH"
        yield make_line("To deploy some of them, use the hashes above:")
        yield make_line(template + deploy_options(rows, options), depth=1)
    else:
        yield make_line(
            "To deploy exactly this:" if len(rows) == 1 else "To deploy exactly all this:"
        )
        yield make_line(deploy_command(*rows, options=options), depth=1, copyable=True)
