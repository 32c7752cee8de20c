"""Renders reports as a single HTML file, with a search box and collapsible lists.

The page has the same content as the other formats. ``page.js`` finds its way by these classes:
``searchable`` text belongs to a whole stack, and each ``item`` of a ``list`` is filtered by itself.
Controls that need the script are hidden until the script shows them.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final
from xml.etree.ElementTree import Element

from sluiceway.model.effects import Effect
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import format_count, format_duration
from sluiceway.model.value_lines import FOLD_SIGN
from sluiceway.reports.field_lines import FieldLine, Remark, count_fields
from sluiceway.reports.page import element, page_header, render_page
from sluiceway.reports.value_display import BlockLine
from sluiceway.reports.view import (
    MAX_STACKS_PER_COMMAND,
    Group,
    ObjectView,
    RowView,
    count_destroyed,
    deploy_command,
    describe_state,
    format_location,
    select_deployable,
    stack_options,
    summarize_changes,
)

# The CSS class of each state and outcome. The header lists them in this order, most urgent first.
_STATE_CLASSES: Final = {
    "failed": "bad",
    "preview-failed": "bad",
    "moved": "bad",
    "refused": "bad",
    "pending": "warning",
    "drift": "warning",
    "waiting": "plain",
    "deployed": "good",
    "in-sync": "good",
    "skipped": "plain",
}
_SIGN_CLASSES: Final = {"+": "create", "~": "update", "-": "delete"}
_BLOCK_CLASSES: Final = {"+": "added", "-": "removed", FOLD_SIGN: "muted"}

# A longer list of objects or fields starts collapsed.
_MAX_EXPANDED_ITEMS = 25
_MAX_EXPANDED_LINES = 60


def rows_html(
    rows: Sequence[Row], options: Sequence[str] | None = (), command: str = "preview"
) -> str:
    """Render the rows of a command. ``options`` are those that a deploy must repeat."""
    title = f"{command.capitalize()} of {format_count(len(rows), 'stack')}"
    views = {f"stack-{index}": RowView(row) for index, row in enumerate(rows, start=1)}

    totals = Counter(row.shown_state for row in rows)
    state_counts = {state: totals[state] for state in _STATE_CLASSES if totals[state]}
    summary = ", ".join(f"{count} {describe_state(state)}" for state, count in state_counts.items())

    articles = [_row_article(view, anchor, options) for anchor, view in views.items()]
    return render_page(
        title,
        page_header(title, element("p", f"{summary or 'No stacks'}."), *_callouts(views)),
        _toolbar(state_counts) if rows else None,
        element("main", *articles, id="report"),
        _footer(rows, options),
    )


def check_html(problems: Sequence[Problem], stacks: Sequence[Stack]) -> str:
    """Render the result of ``sluiceway check``."""
    if problems:
        title = format_count(len(problems), "problem")
    else:
        title = f"No problems in {format_count(len(stacks), 'stack')}"

    items = []
    for problem in problems:
        location = element("code", format_location(problem))
        items.append(element("li", location, f": {problem.problem}", class_="searchable"))
    return render_page(title, page_header(title), element("main", _list(items), id="report"))


def stacks_html(stacks: Sequence[Stack]) -> str:
    """Render the result of ``sluiceway stacks``."""
    title = format_count(len(stacks), "stack") if stacks else "No stacks"
    articles = []
    for stack, options in stack_options(stacks):
        facts = (("tool", stack.tool), ("path", stack.path), *options)
        items = [element("li", f"{name}: ", element("code", value)) for name, value in facts]
        articles.append(element("article", element("h2", element("bdi", stack.id)), _list(items)))
    return render_page(title, page_header(title), element("main", *articles, id="report"))


def _callouts(views: Mapping[str, RowView]) -> Iterator[Element]:
    """Yield warnings about deletes and failures. The keys of ``views`` are their anchors."""
    destructive_views = {
        anchor: view for anchor, view in views.items() if count_destroyed(view.row)
    }
    if destructive_views:
        objects = [obj for view in destructive_views.values() for obj in view.destructive]
        effects = [effect for view in views.values() for effect in view.destructive_effects]
        yield _callout(_summarize(objects, effects), destructive_views)

    failed_views = {anchor: view for anchor, view in views.items() if view.reasons}
    if failed_views:
        yield _callout(format_count(len(failed_views), "failure"), failed_views)


def _callout(summary: str, views: Mapping[str, RowView]) -> Element:
    callout = element("p", element("span", summary, class_="danger"), " in ", class_="callout")
    for anchor, view in views.items():
        link = element("a", element("bdi", view.row.stack), href=f"#{anchor}")
        link.tail = ", "
        callout.append(link)
    callout[-1].tail = None
    return callout


def _toolbar(state_counts: Mapping[str, int]) -> Element:
    search_box = element(
        "div",
        element("label", "Search stacks, objects and fields", for_="query"),
        element("input", type="search", id="query", autocomplete="off", spellcheck="false"),
        class_="wide",
    )

    options = [element("option", f"All ({sum(state_counts.values())})", value="")]
    for state, count in state_counts.items():
        label = f"{describe_state(state).capitalize()} ({count})"
        options.append(element("option", label, value=state))
    state_filter = element(
        "div", element("label", "State", for_="state"), element("select", *options, id="state")
    )

    return element(
        "div",
        search_box,
        state_filter,
        element("button", "Open all", type="button", id="open"),
        element("button", "Close all", type="button", id="close"),
        element("p", role="status", id="count", class_="muted"),
        id="tools",
        class_="tools",
        role="search",
        hidden="",
    )


def _row_article(view: RowView, anchor: str, options: Sequence[str] | None) -> Element:
    row = view.row
    badge = element("span", view.state_label.capitalize(), class_="state")
    content = [
        element("h2", badge, " ", element("bdi", row.stack), id=anchor, tabindex="-1"),
        _facts_paragraph(view),
    ]
    content += [_message_paragraph("Waits", sentence) for sentence in view.waits]
    content += [_message_paragraph(label, reason.text) for label, reason in view.reasons]
    content += _object_lists(view)
    content += _done_lists(view)
    content += [_message_paragraph("Note", note) for note in view.notes]
    if command := view.command(options):
        content.append(element("p", "To deploy exactly this:"))
        content.append(_command_box(command, " the deploy of ", element("bdi", row.stack)))

    return element(
        "article",
        *content,
        class_=_STATE_CLASSES[view.state],
        data_state=view.state,
        aria_labelledby=anchor,
    )


def _facts_paragraph(view: RowView) -> Element:
    """Return a row's counts, destination, tool and duration."""
    facts: list[Element | str] = []
    for count in view.counts:
        if count.destructive:
            facts += [element("strong", count.text, class_="danger"), ", "]
        else:
            facts += [count.text, ", "]
    for label in view.rule_labels:
        facts += [element("strong", label, class_="searchable"), ", "]
    if destination := view.row.destination:
        name = element("bdi", destination.name, class_="searchable")
        facts += [f"{destination.kind} ", name, ", "]

    tool = element("span", view.row.tool, class_="searchable")
    facts.append(element("span", tool, f", {format_duration(view.row.seconds)}", class_="muted"))
    return element("p", *facts)


def _message_paragraph(label: str, message: str) -> Element:
    return element("p", element("strong", f"{label}:"), f" {message}", class_="searchable")


def _object_lists(view: RowView) -> Iterator[Element]:
    # What destroys something can't be collapsed.
    if losses := [*_object_items(view.destructive), *map(_effect_item, view.destructive_effects)]:
        yield element("div", _list(losses), class_="list")
    if view.others:
        yield _collapsible_list(_summarize(view.others), _object_items(view.others))
    if view.groups:
        yield element("div", _list(map(_group_item, view.groups)), class_="list")
    if view.relabelled:
        title = f"Updates of {view.relabelled.summary}"
        yield _collapsible_list(title, _object_items(view.relabelled.objects), collapsed=True)
    if view.drift:
        has_values = any(obj.change.value_lines for obj in view.drift)
        title = view.drift_summary + (" (now → after a repair)" if has_values else "")
        yield _collapsible_list(title, _object_items(view.drift))
    if items := list(map(_effect_item, view.other_effects)):
        noun = "other effect" if view.destructive_effects else "effect"
        yield _collapsible_list(format_count(len(items), noun), items)


def _done_lists(view: RowView) -> Iterator[Element]:
    for verb, addresses in view.done.items():
        if addresses:
            css_class = "delete" if verb == "deleted" else "create"
            items = [_object_item(verb, css_class, address) for address in addresses]
            yield _collapsible_list(f"{format_count(len(items), 'object')} {verb}", items)


def _summarize(objects: Iterable[ObjectView], effects: Sequence[Effect] = ()) -> str:
    counts = summarize_changes([obj.change for obj in objects], effects)
    return ", ".join(count.text for count in counts)


def _collapsible_list(title: str, items: Sequence[Element], *, collapsed: bool = False) -> Element:
    details = element("details", element("summary", title), _list(items), class_="list")
    if not collapsed and len(items) <= _MAX_EXPANDED_ITEMS:
        details.set("open", "")
    return details


def _list(items: Iterable[Element], css_class: str = "items") -> Element:
    return element("ul", *items, class_=css_class)


def _object_items(objects: Iterable[ObjectView]) -> list[Element]:
    items = []
    for obj in objects:
        details = [*map(_remark_span, obj.remarks), _field_list(obj.fields)]
        items.append(_object_item(obj.verb, obj.change.op, obj.change.address, *details))
    return items


def _effect_item(effect: Effect) -> Element:
    css_class = "delete" if effect.is_destructive else "update"
    label = element("span", "effect", class_=f"op {css_class}")
    sentence = element(
        "span", effect.describe(), class_="danger" if effect.is_destructive else None
    )
    return element("li", label, " ", sentence, class_="item")


def _group_item(group: Group) -> Element:
    addresses = [element("li", element("code", obj.change.address)) for obj in group.objects]
    summary = element("summary", format_count(len(addresses), "object"))
    objects = element("details", summary, _list(addresses, "paths"), class_="paths")
    if len(addresses) <= _MAX_EXPANDED_ITEMS:
        objects.set("open", "")
    label = element("span", "update", class_="op update")
    return element(
        "li", label, f" {group.summary}", _field_list(group.fields), objects, class_="item"
    )


def _object_item(verb: str, css_class: str, address: str, *details: Element | None) -> Element:
    label = element("span", verb, class_=f"op {css_class}")
    return element("li", label, " ", element("code", address), *details, class_="item")


def _remark_span(remark: Remark) -> Element:
    if not remark.text:
        return element(
            "span", f" ({remark.label})", class_="danger" if remark.destructive else None
        )
    opening = f" ({remark.label} " if remark.label else " ("
    return element("span", opening, element("code", remark.text), ")")


def _field_list(lines: Sequence[FieldLine]) -> Element | None:
    if not lines:
        return None
    field_list = _list(map(_field_item, lines), "paths")
    if len(lines) <= _MAX_EXPANDED_ITEMS:
        return field_list
    summary = element("summary", format_count(count_fields(lines), "field"))
    return element("details", summary, field_list, class_="paths")


def _field_item(line: FieldLine) -> Element:
    sign = None
    if line.sign:
        sign = element("span", f"{line.sign} ", class_=f"sign {_SIGN_CLASSES[line.sign]}")

    content: list[Element | str | None] = []
    if line.word:
        content.append(f"{line.word} ")
    if line.name:
        content.append(element("code", sign, line.full_name))
    if line.value is not None:
        content += [": " if line.name else "", element("code", line.value, class_="value")]
    content += map(_remark_span, line.remarks)
    if line.block:
        content.append(_block(line.block))
    content.append(_field_list(line.below))
    return element("li", *content, class_=None if line.below else "path")


def _block(lines: Sequence[BlockLine]) -> Element:
    rows = []
    for line in lines:
        parts = (
            element("mark", part) if index % 2 and part else part
            for index, part in enumerate(line.parts)
        )
        text = element("code", f"{line.sign} ", *parts)
        rows.append(element("div", text, class_=_BLOCK_CLASSES.get(line.sign)))
    block = element("div", *rows, class_="block")
    if len(lines) <= _MAX_EXPANDED_LINES:
        return block
    return element("details", element("summary", format_count(len(lines), "line")), block)


def _footer(rows: Sequence[Row], options: Sequence[str] | None) -> Element | None:
    """Return the command that deploys all stacks. It comes last, after everything it deploys."""
    deployable_rows = select_deployable(rows)
    if options is None or not 1 < len(deployable_rows) <= MAX_STACKS_PER_COMMAND:
        return None
    command = deploy_command(*deployable_rows, options=options)
    return element(
        "footer",
        element("p", "To deploy exactly all this:"),
        _command_box(command, " the deploy of all"),
    )


def _command_box(command: str, *label: str | Element) -> Element:
    """Return a command with a copy button. ``label`` distinguishes buttons for screen readers."""
    hidden_label = element("span", *label, class_="visually-hidden")
    button = element("button", "Copy", hidden_label, type="button", class_="copy", hidden="")
    status = element("span", role="status", class_="muted")
    return element("div", element("code", command), button, status, class_="command")
