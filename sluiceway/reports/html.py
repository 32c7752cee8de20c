"""The HTML report: one file for a browser, with search and folds. It holds what the other reports hold, no more."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final
from xml.etree.ElementTree import Element

from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import format_duration, number
from sluiceway.reports.field_lines import FieldLine, Remark, count_fields
from sluiceway.reports.page import element, header, page
from sluiceway.reports.view import (
    MAX_STACKS_PER_COMMAND,
    ObjectView,
    RowView,
    deploy_command,
    describe_state,
    format_location,
    select_deployable,
    stack_options,
    summarize_changes,
)

_LOOKS: Final = {
    **dict.fromkeys(("failed", "preview-failed", "moved", "refused"), "bad"),
    **dict.fromkeys(("pending", "drift"), "warm"),
    **dict.fromkeys(("deployed", "in-sync"), "good"),
    "skipped": "plain",
}
"""The CSS class of each state and outcome; what needs someone comes first."""

_SIGNS: Final = {"+": "create", "~": "update", "-": "delete"}

_MANY = 25
"""A fold of more entries is closed at first, and so is the list of a change with more fields."""


def rows_html(rows: Sequence[Row], options: Sequence[str] | None = (), act: str = "preview") -> str:
    """Return the page of ``rows`` that the command ``act`` gave; ``options`` are those that a deploy has to repeat."""
    title = f"{act.capitalize()} of {number(len(rows), 'stack')}"
    views = {f"stack-{index}": RowView(row) for index, row in enumerate(rows, 1)}
    found = Counter(view.state for view in views.values())
    states = {state: found[state] for state in _LOOKS if found[state]}
    tally = ", ".join(f"{count} {describe_state(state)}" for state, count in states.items())
    losing = {anchor: view for anchor, view in views.items() if view.destructive}
    failed = {anchor: view for anchor, view in views.items() if view.reasons}
    lost = ", ".join(
        count.words
        for count in summarize_changes(
            [it.change for view in losing.values() for it in view.destructive]
        )
    )
    callouts = _callout(lost, losing), _callout(number(len(failed), "failure"), failed)
    return page(
        title,
        header(title, element("p", f"{tally or 'No stacks'}."), *callouts),
        _tools(states) if rows else None,
        element(
            "main", *(_row(view, anchor, options) for anchor, view in views.items()), id="report"
        ),
        _together(rows, options),
    )


def check_html(problems: Sequence[Problem], stacks: Sequence[Stack]) -> str:
    """Return the page of what ``check`` found."""
    title = (
        number(len(problems), "problem")
        if problems
        else f"No problems in {number(len(stacks), 'stack')}"
    )
    items = [
        element(
            "li", element("code", format_location(problem)), f": {problem.problem}", class_="said"
        )
        for problem in problems
    ]
    return page(title, header(title), element("main", _list(items), id="report"))


def stacks_html(stacks: Sequence[Stack]) -> str:
    """Return the page of the stacks with their tools and options."""
    title = number(len(stacks), "stack") if stacks else "No stacks"
    articles = []
    for stack, options in stack_options(stacks):
        facts = (("tool", stack.tool), ("path", stack.path), *options)
        items = [element("li", f"{name}: ", element("code", text)) for name, text in facts]
        articles.append(element("article", element("h2", element("bdi", stack.id)), _list(items)))
    return page(title, header(title), element("main", *articles, id="report"))


def _callout(words: str, views: Mapping[str, RowView]) -> Element | None:
    """Return what must be seen before anything else, with a link to each row that it is about."""
    if not views:
        return None
    callout = element("p", element("span", words, class_="loud"), " in ", class_="callout")
    for anchor, view in views.items():
        callout.append(element("a", element("bdi", view.row.stack), href=f"#{anchor}"))
        callout[-1].tail = ", "
    callout[-1].tail = None
    return callout


def _tools(states: Mapping[str, int]) -> Element:
    """Return the search, which the page's script shows: without one it could do nothing."""
    options = [element("option", f"All ({sum(states.values())})", value="")]
    options += [
        element("option", f"{describe_state(it).capitalize()} ({n})", value=it)
        for it, n in states.items()
    ]
    search = "Search stacks, objects and fields"
    return element(
        "div",
        element(
            "div",
            element("label", search, for_="query"),
            element("input", type="search", id="query", autocomplete="off", spellcheck="false"),
            class_="wide",
        ),
        element(
            "div", element("label", "State", for_="state"), element("select", *options, id="state")
        ),
        element("button", "Open all", type="button", id="open"),
        element("button", "Close all", type="button", id="close"),
        element("p", role="status", id="count", class_="faint"),
        id="tools",
        class_="tools",
        role="search",
        hidden="",
    )


def _row(view: RowView, anchor: str, options: Sequence[str] | None) -> Element:
    state = element("span", view.state_words.capitalize(), class_="state")
    return element(
        "article",
        element("h2", state, " ", element("bdi", view.row.stack), id=anchor, tabindex="-1"),
        _facts(view),
        *(_sentence(label, reason.text) for label, reason in view.reasons),
        *_lists(view),
        *(_sentence("Note", note) for note in view.row.notes),
        *_command(view, options),
        class_=_LOOKS[view.state],
        data_state=view.state,
        aria_labelledby=anchor,
    )


def _facts(view: RowView) -> Element:
    facts: list[Element | str] = []
    for count in view.counts:
        facts += [
            element("strong", count.words, class_="loud") if count.destructive else count.words,
            ", ",
        ]
    if destination := view.row.destination:
        facts += [f"{destination.kind} ", element("bdi", destination.name, class_="said"), ", "]
    tool = element("span", view.row.tool, class_="said")
    return element(
        "p", *facts, element("span", tool, f", {format_duration(view.row.seconds)}", class_="faint")
    )


def _sentence(label: str, text: str) -> Element:
    return element("p", element("strong", f"{label}:"), f" {text}", class_="said")


def _lists(view: RowView) -> Iterator[Element]:
    """Yield what takes something away in the open, the rest in folds, and mere new labels in a closed one."""
    if view.destructive:
        yield element("div", _list(_objects(view.destructive)), class_="list")
    if view.others:
        yield _fold(
            ", ".join(
                count.words for count in summarize_changes([it.change for it in view.others])
            ),
            _objects(view.others),
        )
    if view.relabelled:
        yield _fold(
            f"Updates of {view.relabelled.words}", _objects(view.relabelled.objects), closed=True
        )
    if view.drift:
        yield _fold(view.drift_summary, _objects(view.drift))
    for verb, addresses in view.done.items():
        if items := [
            _item(verb, "delete" if verb == "deleted" else "create", address)
            for address in addresses
        ]:
            yield _fold(f"{number(len(items), 'object')} {verb}", items)


def _fold(title: str, items: Sequence[Element], *, closed: bool = False) -> Element:
    is_open = None if closed or len(items) > _MANY else ""
    return element("details", element("summary", title), _list(items), class_="list", open=is_open)


def _list(items: Iterable[Element], looks: str = "items") -> Element:
    return element("ul", *items, class_=looks)


def _objects(objects: Iterable[ObjectView]) -> list[Element]:
    return [
        _item(it.verb, it.change.op, it.change.address, *_remarks(it.remarks), _paths(it.fields))
        for it in objects
    ]


def _item(verb: str, looks: str, address: str, *more: Element | None) -> Element:
    op = element("span", verb, class_=f"op {looks}")
    return element("li", op, " ", element("code", address), *more, class_="item")


def _remarks(remarks: Iterable[Remark]) -> Iterator[Element]:
    for ours, text in remarks:
        yield element(
            "span", f" ({ours}", ours and text and " ", element("code", text) if text else None, ")"
        )


def _path(line: FieldLine) -> Element:
    sign = (
        element("span", f"{line.sign} ", class_=f"sign {_SIGNS[line.sign]}") if line.sign else None
    )
    return element(
        "li",
        line.word and f"{line.word} ",
        element("code", sign, line.name),
        *(() if line.value is None else (": ", element("code", line.value, class_="value"))),
        *_remarks(line.remarks),
        _paths(line.below),
        class_=None if line.below else "path",
    )


def _paths(lines: Sequence[FieldLine]) -> Element | None:
    if not lines:
        return None
    listed = _list(map(_path, lines), "paths")
    if len(lines) <= _MANY:
        return listed
    return element(
        "details", element("summary", number(count_fields(lines), "field")), listed, class_="paths"
    )


def _command(view: RowView, options: Sequence[str] | None) -> Iterator[Element]:
    if command := view.command(options):
        yield element("p", "To deploy exactly this:")
        yield _with_copy_button(command, " the deploy of ", element("bdi", view.row.stack))


def _together(rows: Sequence[Row], options: Sequence[str] | None) -> Element | None:
    """Return the command that deploys all. It stands at the end: one should have seen it all before."""
    ready = select_deployable(rows)
    if options is None or not 1 < len(ready) <= MAX_STACKS_PER_COMMAND:
        return None
    command = _with_copy_button(deploy_command(*ready, options=options), " the deploy of all")
    return element("footer", element("p", "To deploy exactly all this:"), command)


def _with_copy_button(command: str, *label: str | Element) -> Element:
    """Return a command and its button. ``label`` tells the buttons apart for a screen reader."""
    button = element(
        "button",
        "Copy",
        element("span", *label, class_="unseen"),
        type="button",
        class_="copy",
        hidden="",
    )
    status = element("span", role="status", class_="faint")
    return element("div", element("code", command), button, status, class_="command")
