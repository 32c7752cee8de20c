"""The dashboard's body as GitHub shows it, in a browser: inert, in order, by keyboard, by ear, on a phone, ticked."""

import re
import xml.etree.ElementTree as ET
from collections.abc import Iterator
from typing import Any

import pytest
from selenium.webdriver.common.keys import Keys

from sluiceway.dashboard.body import (
    TARGET_BODY_SIZE,
    Deployment,
    FailedDeploy,
    IssueEdit,
    RecentDeploy,
    add_recent_deploys,
    clear_tick,
    draw_deploying_row,
    draw_queued_row,
    draw_row,
    find_ticks,
    parse_body,
)
from sluiceway.dashboard.body.formatting import code_span
from sluiceway.dashboard.body.rows import DashboardRow, utf16_length
from sluiceway.model.changes import Change, Holder, ShownValue
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from tests.browser.conftest import Page
from tests.dashboard.body.boards import AT, OTHER_HASH, PREVIEW, SETTINGS, UPDATE, board, body, in_sync
from tests.dashboard.body.rendering import OURS, STYLE, rendered
from tests.dashboard.body.test_inert import MORE
from tests.fakes import CONFLICT, CREATE, DELETE, DRIFT
from tests.strategies import HOSTILE

pytestmark = pytest.mark.browser

TITLE = "Deployments"
RECORD = Deployment(7, AT, "octocat", "12")
FAILED = FailedDeploy(AT, "11", "The tool ended with an error.")
REPLACE = Change("Job.batch/shop/migrate", "Job", "shop/migrate", "replace", ("spec",), replace_keys=("spec",))


def pending(stack: str, *changes: Change, failed: FailedDeploy | None = None, **facts: Any) -> DashboardRow:
    row = Row(stack, "kubectl", "pending", OTHER_HASH, changes=changes or (UPDATE,), **facts)
    return draw_row(row, SETTINGS, preview_url=PREVIEW, failed=failed)


def of_all_states() -> str:
    rows = [
        pending("web", DELETE, CREATE, UPDATE, REPLACE, drift=(DRIFT,), notes=("Mind this.",)),
        pending("envs/prod", CREATE, failed=FAILED).with_tick(True),
        clear_tick(pending("api"), "octocat has no write access to this repository."),
        draw_row(Row("odd", "kubectl", "drift", OTHER_HASH, drift=(DRIFT,)), SETTINGS, preview_url=PREVIEW),
        draw_row(Row("net", "helm", "preview-failed", reason=CONFLICT.reason), SETTINGS, preview_url=PREVIEW),
        draw_row(in_sync("db"), SETTINGS),
        draw_row(in_sync("cache"), SETTINGS),
        draw_deploying_row("shop", RECORD, SETTINGS),
        draw_queued_row("mail", Deployment(8, AT, "octocat", "12", ("shop",)), SETTINGS),
    ]
    return body(add_recent_deploys(board(*rows), RecentDeploy("db", AT, "octocat", "10")))


def hostile(name: str) -> Iterator[DashboardRow]:
    reason = Reason("tool-error", name, name)
    changed = Change(name, name, name, "replace", (name,), (name,), values=(ShownValue(name, name, name),))
    drifted = Change(name, name, name, "update", (name, "k"), holders=(Holder(name, name, name, name, (name,)),))
    failed = FailedDeploy(AT, name, name)
    row = pending(name, changed, UPDATE, drift=(drifted,), notes=(name,), drift_reason=None, failed=failed)
    yield clear_tick(row, name)
    yield draw_row(Row(f"{name}2", name, "preview-failed", reason=reason), SETTINGS, preview_url=PREVIEW)
    yield draw_queued_row(f"{name}3", Deployment(7, AT, name, name, (name,)), SETTINGS)


def of_hostile_names() -> str:
    rows = [row for name in (*HOSTILE, *MORE) for row in hostile(name)]
    return body(add_recent_deploys(board(*rows), *(RecentDeploy(name, AT, name, name) for name in HOSTILE)))


def of_300_stacks() -> str:
    return body(board(*(pending(f"team-{n % 7}/service-{n:03}", DELETE, UPDATE) for n in range(300))))


def of_long_rows() -> str:
    """Give a body of rows that are 70,000 characters long when they are whole."""
    name = "a_name_that_goes_on_" * 9  # nowhere a blank or a hyphen at which a line could end
    # Objects that change in the same field would share their lines.
    keys = [f"{name}{number}" for number in range(180)]
    changes = tuple(Change(f"ConfigMap/shop/{key}", "ConfigMap", "shop", "update", (key,)) for key in keys)
    deletes = tuple(Change(f"Secret/shop/{name}{n}", "Secret", "shop", "delete") for n in range(20))
    rows = [pending(stack, *deletes, *changes, notes=(name,)) for stack in ("a", name.replace("_", "-"))]
    assert all(utf16_length(row.text()) > 70_000 for row in rows)
    return body(board(*rows))


BODIES = {made.__name__: made() for made in (of_all_states, of_hostile_names, of_300_stacks, of_long_rows)}
ALL = BODIES["of_all_states"]
every = pytest.mark.parametrize("text", BODIES.values(), ids=BODIES)


def show(page: Page, text: str, *, raw: bool = False) -> None:
    """Open a page with the body ``text``; with ``raw``, comments and all."""
    shown = rendered(text).shown
    for node in shown.iter():
        node.tag = node.tag.rpartition("}")[2]
    html = f'<div class="markdown-body">{rendered(text).html}</div>' if raw else ET.tostring(shown, "unicode", "html")
    page.open_html(
        f'<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
        f"<title>{TITLE}</title><style>{STYLE}</style><h1>{TITLE}</h1><main>{html}</main></html>"
    )


def stacks(text: str) -> list[str]:
    """Return the ids of the rows with a box in the order of the body."""
    rows = parse_body(text).rows.values()
    return [row.stack for row in rows if row.ticked is not None]


def beside(page: Page) -> list[str]:
    """Return what stands beside each box."""
    texts = page.run(
        "return [...document.querySelectorAll('input')].map((box) =>"
        " (box.nextElementSibling ?? box.nextSibling).textContent)"
    )
    return [text.strip("\u200e ") for text in texts]


@pytest.mark.parametrize("raw", [True, False], ids=["with comments", "as shown"])
@every
def test_a_body_does_nothing_and_fetches_nothing(page: Page, text: str, raw: bool) -> None:
    show(page, text, raw=raw)
    page.run("for (const fold of document.querySelectorAll('details')) fold.open = true")
    page.drawn()
    assert page.requests() == [page.file.as_uri()]
    tags = page.run("return [...new Set([...document.querySelectorAll('main *')].map((node) => node.localName))]")
    assert {"ul", "li", "code"} <= set(tags) <= {"div", *OURS}
    attributes = page.run(
        "return [...document.querySelectorAll('main *')].flatMap((node) => [...node.attributes].map((one) => one.name))"
    )
    assert set(attributes) <= {"class", "type", "checked", "disabled", "href", "open"}
    links = page.run("return [...document.links].map((link) => link.href)")
    assert [link for link in links if not link.startswith(f"{SETTINGS.repository_url}/")] == []


@every
def test_each_box_stands_beside_the_id_of_its_stack_one_below_the_other(page: Page, text: str) -> None:
    show(page, text)
    shown = [rendered(code_span(stack)).codes[0].strip() for stack in stacks(text)]
    assert beside(page) == ["Scan all stacks now", *shown]
    assert len(shown) >= 2
    boxes = page.run(
        "return [...document.querySelectorAll('input')].map((box) => {"
        " const range = document.createRange(); range.selectNode(box.nextElementSibling ?? box.nextSibling);"
        " const [at, beside] = [box.getBoundingClientRect(), range.getClientRects()[0]];"
        " return [box.type, box.disabled, at.width, at.top, at.top + at.height / 2, beside.top, beside.bottom,"
        " beside.left - at.right]; })"
    )
    assert {(kind, disabled) for kind, disabled, *_ in boxes} == {("checkbox", False)}
    gaps = {name: box[-1] for name, box in zip(["", *shown], boxes, strict=True)}
    assert {name: gap for name, gap in gaps.items() if not 0 <= gap <= 12} == {}
    assert {width for _, _, width, *_ in boxes} == {13}
    assert all(top <= middle <= bottom for *_, middle, top, bottom, _ in boxes)
    tops = [box[3] for box in boxes]
    assert tops == sorted(set(tops))


def test_boxes_links_and_folds_are_reached_by_keyboard_in_the_order_of_the_rows(page: Page) -> None:
    show(page, ALL)
    reached = []
    for _ in range(100):
        page.type(Keys.TAB)
        name = page.run(
            "const node = document.activeElement;"
            "return node.localName === 'input' ? 'box of ' + (node.nextElementSibling ?? node.nextSibling)"
            ".textContent.trim() : node.localName === 'body' ? '' : node.textContent"
        )
        if not name:
            break
        reached.append(name)
    assert reached == [
        *("sluiceway.yaml", "0123abc", "run 4711", "the workflow", "box of Scan all stacks now"),
        *("run 12",),
        *("box of api", "full preview", "1 change"),
        *("box of envs/prod", "full preview", "run 11", "1 change"),
        *("box of web", "full preview", "2 other changes", "1 object changed outside the code"),
        *("box of odd", "full preview", "1 object changed outside the code"),
        *("log of the run", "2 stacks in sync", "run 10"),
    ]


@pytest.mark.parametrize("key", [Keys.ENTER, Keys.SPACE], ids=["enter", "space"])
def test_folds_open_and_close_by_keyboard_and_match_their_counts(page: Page, key: str) -> None:
    show(page, ALL)
    items = (
        "return [...document.querySelectorAll('details')[arguments[0]].querySelectorAll(':scope > ul > li')]"
        ".filter((item) => item.checkVisibility()).length"
    )
    summaries = page.shown("summary")
    assert len(summaries) == 6
    for number, summary in enumerate(summaries):
        assert page.run(items, number) == 0
        page.run("document.querySelectorAll('summary')[arguments[0]].focus()", number)
        page.type(key)
        assert page.run(items, number) == int(summary.split(" ")[0])
        page.type(key)
        assert page.run(items, number) == 0


def test_a_tick_is_made_by_keyboard(page: Page) -> None:
    show(page, ALL)
    page.run("document.querySelectorAll('input')[1].focus()")
    page.type(Keys.SPACE)
    assert page.run("return [...document.querySelectorAll('input')].map((box) => box.checked)")[:3] == [
        False,
        True,
        True,
    ]


def tree(page: Page) -> dict[str, Any]:
    """Return what a screen reader is told, by id."""
    return {node["nodeId"]: node for node in page.tell("Accessibility.getFullAXTree")["nodes"]}


def role(node: Any) -> str:
    return str(node["role"]["value"])


def heard(nodes: dict[str, Any], node: Any) -> Iterator[str]:
    """Give the texts of a part of the tree in the order in which they are read out, boxes as in Markdown."""
    if role(node) == "checkbox":
        checked = next(one["value"]["value"] for one in node["properties"] if one["name"] == "checked")
        yield {"true": "[x] ", "false": "[ ] "}[checked]
    elif role(node) == "StaticText":
        yield node["name"]["value"]
    elif role(node) in {"DisclosureTriangle", "heading"}:
        yield f"\n{node['name']['value']}\n"
    else:
        begins = role(node) == "listitem" or (role(node) == "paragraph" and role(nodes[node["parentId"]]) != "listitem")
        yield "\n" if begins else ""
        for child in node["childIds"]:
            yield from heard(nodes, nodes[child])


HEARD = """\
This is Sluiceway's dashboard of the stacks in sluiceway.yaml: \
anyone with write access may tick a box to deploy exactly what its row shows.
9 stacks: 1 deploying, 1 queued, 3 pending, 1 drifted, 1 preview failed, 2 in sync.
2 objects would be deleted or replaced, in 1 stack.
Scanned 2026-11-30 13:30 CET at commit 0123abc (run 4711).
All stacks were last scanned 2026-11-30 13:30 CET. If that is long ago, see whether the workflow still runs: \
in a public repository GitHub turns it off after 60 days without activity.
A tick starts a workflow run. The row stays unchanged until that run has begun.
[ ] Scan all stacks now
Deploying
shop: deploying since 2026-11-30 13:30 CET, ticked by octocat, run 12
mail: queued since 2026-11-30 13:30 CET, ticked by octocat, waits for shop
Pending
[ ] api: 1 update, full preview
Note: octocat has no write access to this repository.
1 change
[x] envs/prod: 1 create, full preview
The last deploy failed, 2026-11-30 13:30 CET, run 11: The tool ended with an error.
1 change
[ ] web: 1 delete, 1 replace, 1 create, 1 update, 1 object changed outside the code, full preview
Will be deleted: ConfigMap/shop/old
Will be replaced: Job.batch/shop/migrate
spec (forces the replace)
Note: Mind this.
2 other changes
1 object changed outside the code
Drifted
[ ] odd: 1 object changed outside the code, full preview
1 object changed outside the code
Preview failed
net: log of the run
Why: fake exited with an error (2). Its words are in the log.
In sync
2 stacks in sync
Recently deployed
db, 2026-11-30 13:30 CET, by octocat, run 10
""".splitlines()


def test_a_screen_reader_says_the_box_the_id_and_the_counts_of_each_row(page: Page) -> None:
    show(page, ALL)
    nodes = tree(page)
    [main] = [node for node in nodes.values() if role(node) == "main"]
    lines = re.sub(" +", " ", "".join(heard(nodes, main))).splitlines()
    assert [line for line in lines if line.strip()] == HEARD


@every
def test_headings_make_an_outline_and_links_say_where_they_lead(page: Page, text: str) -> None:
    show(page, text)
    nodes = [node for node in tree(page).values() if not node["ignored"]]
    headings = [
        (next(one["value"]["value"] for one in node["properties"] if one["name"] == "level"), node["name"]["value"])
        for node in nodes
        if role(node) == "heading"
    ]
    sections = ["Deploying", "Pending", "Drifted", "Preview failed", "In sync", "Recently deployed"]
    assert headings[0] == (1, TITLE)
    assert headings[1:] == [(2, name) for name in sections if f"\n## {name}\n" in text]
    assert len(headings) > 1
    links = page.run("return [...document.links].map((link) => [link.textContent, link.href])")
    leading: dict[str, set[str]] = {}
    for words, href in links:
        leading.setdefault(words, set()).add(href)
    known = re.compile(r"sluiceway\.yaml|the workflow|full preview|log of the run|run of the scan|run \d+|[0-9a-f]{7}")
    assert [words for words in leading if not known.fullmatch(words)] == []
    assert {words: hrefs for words, hrefs in leading.items() if len(hrefs) != 1} == {}


@every
@pytest.mark.parametrize("width", [360, 1200])
def test_nothing_is_wider_than_the_screen(page: Page, text: str, width: int) -> None:
    page.be(width=width)
    show(page, text)
    page.run("for (const fold of document.querySelectorAll('details')) fold.open = true")
    assert page.run("return document.documentElement.scrollWidth") <= width
    beyond = page.run(
        "return [...document.querySelectorAll('main *')].filter((node) => !node.closest('pre')"
        " && [...node.getClientRects()].some((part) => part.right > innerWidth || part.left < 0))"
        ".map((node) => node.outerHTML.slice(0, 200))"
    )
    assert beyond == []


@every
def test_no_marker_is_seen(page: Page, text: str) -> None:
    show(page, text, raw=True)
    page.run("for (const fold of document.querySelectorAll('details')) fold.open = true")
    seen = page.run("return document.body.innerText")
    assert "Scan all stacks now" in seen
    assert OTHER_HASH in text
    for part in (OTHER_HASH, "sluiceway:end", "sluiceway:note", "sluiceway:dashboard", 'state="queued"'):
        assert part not in seen


MARK = re.compile(r"^([ \t]*(?:[-*+]|\d+[.)])[ \t]+\[)([ xX])(?=\][ \t])", re.MULTILINE)


def flipped(text: str, number: int) -> str:
    """Return the body as GitHub writes it after a click on box ``number`` of the page: the mark of that number."""
    mark = list(MARK.finditer(text))[number]
    after = " " if mark[2] in "xX" else "x"
    return (text[: mark.start(2)] + after + text[mark.end(2) :]).replace("\n", "\r\n")


@every
def test_a_click_ticks_the_row_that_it_was_made_on_and_no_other(page: Page, text: str) -> None:
    show(page, text)
    names, before = stacks(text), parse_body(text)
    boxes = page.browser.find_elements("css selector", "input")
    assert len(boxes) == len(MARK.findall(text)) == len(names) + 1
    states = "return [...document.querySelectorAll('input')].map((box) => box.checked)"
    were = page.run(states)
    assert were == [before.rescan, *(before.rows[name].ticked for name in names)]
    for number in {*range(0, len(boxes), 23), 1, 2, len(boxes) - 1}:
        boxes[number].click()
        are = page.run(states)
        [changed] = [index for index, both in enumerate(zip(were, are, strict=True)) if both[0] != both[1]]
        boxes[number].click()
        after = parse_body(flipped(text, changed))
        rows = {stack: row for stack, row in after.rows.items() if row != before.rows[stack]}
        assert after.damaged == ()
        assert after.rescan == (number == 0)
        assert list(rows) == ([] if number == 0 else [names[number - 1]])
        assert all(row == before.rows[stack].with_tick(not were[number]) for stack, row in rows.items())


@every
def test_a_click_is_the_tick_of_its_row_by_whom_made_it(page: Page, text: str) -> None:
    show(page, text)
    assert page.run("return document.querySelectorAll('input').length") == len(stacks(text)) + 1
    ours = IssueEdit(text, AT, "bot", by_bot=True, by_us=True)
    for number, stack in list(enumerate(stacks(text), 1))[::41]:
        if parse_body(text).rows[stack].ticked:
            continue
        new = flipped(text, number)
        found = find_ticks(new, [IssueEdit(new, AT, "mona"), ours], complete=True)
        taken = [(tick.stack, tick.edit and tick.edit.editor) for tick in found.ticks if not tick.problem]
        assert taken == [(stack, "mona")]


def test_long_rows_are_shortened_and_the_page_says_so(page: Page) -> None:
    text = BODIES["of_long_rows"]
    assert utf16_length(text) <= TARGET_BODY_SIZE
    show(page, text)
    assert "2 rows are shortened to fit here; the run of the scan shows all." in page.shown("p")
    assert len(page.shown("li")) > 3
    assert "20 deletes" in " ".join(page.shown("strong"))
