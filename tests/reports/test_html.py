"""Checks the HTML report as a parser sees it, also with hostile names."""

import re
from base64 import b64encode
from dataclasses import dataclass
from hashlib import sha256
from html.parser import HTMLParser

import pytest

from sluiceway.model.changes import Change, ShownValue
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import make_visible
from sluiceway.reports.html import check_html, rows_html, stacks_html
from tests.fakes import CREATE, DELETE, DRIFT, UPDATE
from tests.strategies import HOSTILE, for_all, for_each, rows, tuples_of

HASH = "0123456789abcdef"
PENDING = Row("web", "kubectl", "pending", HASH, 1, (CREATE, DELETE, UPDATE), (DRIFT,), True, notes=("Mind <this>",))
VOID_TAGS = {"input", "meta"}
ALLOWED_TAGS = {
    *("a", "article", "bdi", "body", "button", "code", "details", "div", "footer", "h1", "h2", "head"),
    *(
        "header",
        "html",
        "input",
        "label",
        "li",
        "main",
        "meta",
        "option",
        "p",
        "script",
        "select",
        "span",
        "strong",
        "style",
    ),
    *("summary", "title", "ul"),
}


@dataclass
class Node:
    tag: str
    attributes: dict[str, str | None]
    parent: "Node | None" = None
    text: str = ""

    @property
    def shown(self) -> str:
        return " ".join(self.text.split())


class Page(HTMLParser):
    """Collects the elements of a page with their text. An unmatched end tag fails the test."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.nodes: list[Node] = []
        self._open: list[Node] = []
        self.feed(html)
        self.close()
        assert self._open == []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        assert len(dict(attrs)) == len(attrs), tag
        node = Node(tag, dict(attrs), self._open[-1] if self._open else None)
        self.nodes.append(node)
        if tag not in VOID_TAGS:
            self._open.append(node)

    def handle_endtag(self, tag: str) -> None:
        assert self._open.pop().tag == tag

    def handle_data(self, data: str) -> None:
        for node in self._open:
            node.text += data

    def handle_comment(self, data: str) -> None:
        raise AssertionError(data)

    def all(self, tag: str, **attributes: str) -> list[Node]:
        return [
            node
            for node in self.nodes
            if node.tag == tag
            and all(node.attributes.get(name.rstrip("_")) == value for name, value in attributes.items())
        ]

    def texts(self, tag: str, **attributes: str) -> list[str]:
        return [node.shown for node in self.all(tag, **attributes)]


def test_deletes_come_first_on_the_page_and_in_their_row() -> None:
    page = Page(rows_html([Row("db", "kubectl", "in-sync", HASH), PENDING]))
    (callout,) = page.all("p", class_="callout")
    assert callout.shown == "1 delete in web"
    assert page.texts("article")[1].startswith(
        "Pending web 1 delete, 1 create, 1 update, 1 object changed outside the code, kubectl, 1.0 s "
        "delete ConfigMap/shop/old 1 create, 1 update create Service/shop/web update ConfigMap/shop/settings"
    )
    assert page.texts("strong", class_="danger") == ["1 delete"]


def test_row_has_the_same_content_as_in_other_formats() -> None:
    page = Page(rows_html([PENDING], ["--root", "a b"]))
    assert page.texts("h1") == ["Preview of 1 stack"]
    assert page.texts("h2") == ["Pending web"]
    assert page.texts("summary") == ["1 create, 1 update", "1 object changed outside the code"]
    assert page.texts("li", class_="item")[-1] == (
        "changed Deployment.apps/shop/web by kubectl scale (2026-11-30T12:30:56Z) spec.replicas"
    )
    assert "Note: Mind <this>" in page.texts("p")
    assert page.texts("code")[-1] == "sluiceway deploy web --hash 0123456789abcdef --root 'a b' --repair-drift"


def test_shown_values_and_paths_that_force_a_replace() -> None:
    replace = Change(
        "d", "disk", "d", "replace", ("size", "zone"), replace_keys=("zone",), values=(ShownValue("size", "1", "2"),)
    )
    page = Page(rows_html([Row("web", "kubectl", "pending", HASH, changes=(replace,))]))
    assert page.texts("li", class_="path") == ["zone (forces the replace)", "size: 1 → 2"]


def test_failures_and_outcomes() -> None:
    reason = Reason("timed-out", "It was slow", "Try again.")
    failed = Row("net", "kubectl", "preview-failed", reason=reason)
    done = ("applied Service/a", "deleted Service/b")
    deployed = Row("web", "kubectl", "pending", HASH, 1, (DELETE,), outcome="deployed", done=done)
    page = Page(rows_html([failed, deployed], (), "deploy"))
    assert page.texts("h1") == ["Deploy of 2 stacks"]
    assert page.texts("h2") == ["Preview failed net", "Deployed web"]
    assert page.texts("p", class_="callout") == ["1 delete in web", "1 failure in net"]
    assert "Why: It was slow. Try again." in page.texts("p")
    assert page.texts("summary") == ["1 object deleted", "1 object applied"]
    assert page.all("button", class_="copy") == []


def test_several_stacks_get_a_combined_command_and_one_each() -> None:
    page = Page(rows_html([PENDING, Row("db", "kubectl", "pending", HASH, 1, (UPDATE,))]))
    assert [text for text in page.texts("code") if text.startswith("sluiceway")] == [
        f"sluiceway deploy web --hash {HASH} --repair-drift",
        f"sluiceway deploy db --hash {HASH}",
        f"sluiceway deploy web db --hash web={HASH} --hash db={HASH} --repair-drift",
    ]
    assert page.texts("button", class_="copy") == [
        "Copy the deploy of web",
        "Copy the deploy of db",
        "Copy the deploy of all",
    ]


def test_long_lists_are_collapsed_but_deletes_never_are() -> None:
    many = tuple(Change(f"c{index}", "c", f"{index}", "create") for index in range(26))
    deletes = tuple(Change(f"d{index}", "d", f"{index}", "delete") for index in range(26))
    page = Page(rows_html([Row("web", "kubectl", "pending", HASH, 1, (*many, *deletes))]))
    assert [("open" in fold.attributes, fold.shown[:10]) for fold in page.all("details")] == [(False, "26 creates")]
    assert len([text for text in page.texts("li", class_="item") if text.startswith("delete ")]) == 26


def test_no_rows() -> None:
    page = Page(rows_html([]))
    assert page.texts("header") == ["Preview of 0 stacks Dark No stacks."]
    assert page.all("input") == []


def test_check_and_stacks() -> None:
    problem, stack = Problem("sluiceway.yaml", 3, "stacks[0].path", "is odd"), Stack("web", "w", "kubectl", {"a": True})
    assert Page(check_html([problem], [])).texts("main") == ["sluiceway.yaml:3:stacks[0].path: is odd"]
    assert Page(check_html([], [stack])).texts("h1") == ["No problems in 1 stack"]
    assert Page(stacks_html([stack])).texts("article") == ["web tool: kubectl path: w a: true"]
    assert Page(stacks_html([])).texts("h1") == ["No stacks"]


def test_page_fetches_nothing_and_allows_only_its_own_script_and_style() -> None:
    html = rows_html([PENDING])
    page = Page(html)
    (policy,) = [node.attributes["content"] for node in page.all("meta") if "http-equiv" in node.attributes]
    script, style = page.all("script"), page.all("style")

    def digest(nodes: list[Node]) -> str:
        (node,) = nodes
        return f"'sha256-{b64encode(sha256(node.text.encode()).digest()).decode()}'"

    assert policy == (
        f"default-src 'none'; script-src {digest(script)}; style-src {digest(style)}; "
        "base-uri 'none'; form-action 'none'"
    )
    assert not {name for node in page.nodes for name in node.attributes if name.startswith("on") or name == "style"}
    links = {
        node.attributes[name] for node in page.nodes for name in ("src", "href", "action") if name in node.attributes
    }
    assert links == {"#report", "#stack-1"}
    assert not re.search(r"url\(|@import|https?:|//[a-z]", style[0].text + script[0].text)
    assert "</" not in style[0].text + script[0].text


def test_controls_are_hidden_without_the_script() -> None:
    page = Page(rows_html([PENDING]))
    (tools,) = page.all("div", id="tools")
    hidden = [node for node in page.nodes if "hidden" in node.attributes]

    def parents(node: Node) -> list[Node]:
        return [node, *(parents(node.parent) if node.parent else [])]

    assert "hidden" in tools.attributes
    for node in (*page.all("button"), *page.all("input"), *page.all("select")):
        assert [parent for parent in parents(node) if parent in hidden], node.attributes


def test_controls_have_labels_and_references_resolve() -> None:
    page = Page(rows_html([PENDING]))
    ids = [node.attributes["id"] for node in page.nodes if "id" in node.attributes]
    assert len(ids) == len(set(ids))
    assert {node.attributes["for"] for node in page.all("label")} == {"query", "state"}
    assert {str(node.attributes["href"])[1:] for node in page.all("a")} <= set(ids)
    assert {node.attributes["aria-labelledby"] for node in page.all("article")} <= set(ids)
    assert all(node.shown for node in (*page.all("button"), *page.all("summary"), *page.all("a")))
    assert [node.tag for node in page.nodes if re.fullmatch("h[1-6]", node.tag)] == ["h1", "h2"]


def test_long_list_of_fields_is_folded_and_counted() -> None:
    keys = tuple(f"data.key{number}" for number in range(26))
    change = Change("ConfigMap/shop/large", "ConfigMap", "shop/large", "update", changed_keys=keys)
    assert "<summary>26 fields</summary>" in rows_html([Row("web", "kubectl", "pending", HASH, changes=(change,))])


@for_all(tuples_of(rows, 3, min_size=1), examples=10)
def test_names_never_become_markup(random_rows: list[Row]) -> None:
    html = rows_html(random_rows)
    page = Page(html)
    assert {node.tag for node in page.nodes} <= ALLOWED_TAGS
    assert len(page.all("article")) == len(random_rows)
    assert len(page.all("script")) == 1
    assert [node.text for node in page.all("bdi") if node.parent and node.parent.tag == "h2"] == [
        make_visible(row.stack) for row in random_rows
    ]
    assert all(char.isprintable() or char == "\n" for char in html)
    assert html == rows_html(random_rows)


@pytest.mark.slow
@for_each([*HOSTILE, "</script><script>alert(1)</script>", "\"' onfocus=alert(1) x='", "&lt;b&gt;"])
def test_hostile_names_in_each_place(name: str) -> None:
    row = Row(name, name, "preview-failed", reason=Reason("timed-out", name, name), notes=(name,))
    problem, stack = Problem(name, 1, name, name), Stack(name, name, name, {name: name})
    for html in (rows_html([row], [name]), check_html([problem], []), stacks_html([stack])):
        page = Page(html)
        assert {node.tag for node in page.nodes} <= ALLOWED_TAGS
        assert len(page.all("script")) == 1
        assert make_visible(name) in page.all("body")[0].text
        assert "##[" not in html
