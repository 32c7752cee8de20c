"""A body as GitHub renders it: cmark-gfm, which GitHub runs, then read as a browser reads HTML.

The tests look at it, and ``docs/issues.py`` draws its pictures of it.
"""

import re
import xml.etree.ElementTree as ET
from dataclasses import dataclass
from functools import cached_property

import cmarkgfm
from cmarkgfm.cmark import Options
from selectolax.lexbor import LexborHTMLParser, LexborNode

OURS = {"html", "head", "body", "h2", "p", "strong", "ul", "li", "input", "code", "a", "details", "summary"}
"""The elements that a body of ours has."""
LINKING = re.compile(r"@\w|#\d|\bGH-\d|://\w|\bwww\.\w", re.IGNORECASE)
"""What GitHub makes a mention or a link of, wherever it stands outside of code."""
DRAWN = re.compile(r":[\w+-]+:|(?<![0-9A-Za-z])[0-9a-f]{7,40}(?![0-9A-Za-z])", re.IGNORECASE)
"""What GitHub draws as an emoji or links as a commit there. It does so to the finished text: cmark-gfm does neither."""

XHTML = "http://www.w3.org/1999/xhtml"
STYLE = """
.markdown-body {
  --text: #1f2328; --ground: #fff; --line: #d1d9e0; --link: #0969da; --code: #eff1f3; --quiet: #59636e;
  color: var(--text); background: var(--ground); color-scheme: light dark; overflow-wrap: anywhere;
  font: 14px/21px -apple-system, "Segoe UI", "Noto Sans", Helvetica, Arial, sans-serif;
}
@media (prefers-color-scheme: dark) {
  .markdown-body {
    --text: #f0f6fc; --ground: #0d1117; --line: #3d444d; --link: #4493f8; --code: #262c36; --quiet: #9198a1;
  }
}
.markdown-body :is(p, ul, li, details, summary, h2) { margin: 0; padding: 0 }
.markdown-body :is(p, ul, details, h2) + * { margin-top: 8px }
.markdown-body summary + * { margin-top: 4px }
.markdown-body li + li { margin-top: 4px }
.markdown-body * + h2 { margin-top: 20px }
.markdown-body h2 { font-size: 20px; line-height: 28px; padding-bottom: 4px; border-bottom: 1px solid var(--line) }
.markdown-body ul { padding-left: 28px }
.markdown-body a { color: var(--link); text-decoration: underline }
.markdown-body summary { cursor: pointer }
.markdown-body code {
  font-family: ui-monospace, "Liberation Mono", "DejaVu Sans Mono", Menlo, Consolas, monospace; font-size: 85%;
  line-height: 1; background: var(--code); border-radius: 6px; padding: 2px 5px; white-space: break-spaces;
}
.markdown-body strong { font-weight: 600 }
.markdown-body .task-list-item { list-style: none }
.markdown-body input {
  appearance: none; box-sizing: border-box; width: 13px; height: 13px; margin: 0 5px 0 -20px; vertical-align: -2px;
  border: 1px solid var(--quiet); border-radius: 3px; background: var(--ground);
}
.markdown-body input:checked { background: var(--link) ; border-color: var(--link) }
.markdown-body input:checked::after {
  content: ""; display: block; width: 3px; height: 7px; margin: 0 0 0 3px; transform: rotate(45deg);
  border: solid var(--ground); border-width: 0 2px 2px 0;
}
"""
"""How GitHub's page of an issue looks, roughly: sizes, colours and what becomes of long words."""

_AS_IN_ISSUES = Options.CMARK_OPT_UNSAFE | Options.CMARK_OPT_HARDBREAKS | Options.CMARK_OPT_FOOTNOTES


@dataclass(frozen=True)
class Page:
    """A rendered body."""

    html: str

    @cached_property
    def tree(self) -> LexborHTMLParser:
        return LexborHTMLParser(self.html)

    @cached_property
    def shown(self) -> ET.Element:
        """What GitHub shows of it to somebody who may write: boxes can be ticked, and stand in the line they belong to.

        Comments are left out, as GitHub leaves them out.
        """
        root = ET.fromstring(f'<div xmlns="{XHTML}" class="markdown-body">{self.html}</div>')  # noqa: S314 - our own
        for item in root.iter(f"{{{XHTML}}}li"):
            if len(item) and item[0].tag == f"{{{XHTML}}}input":
                _with_box_in_line(item)
        return root

    @cached_property
    def tags(self) -> set[str]:
        return {node.tag for node in self._nodes() if node.tag}

    @cached_property
    def links(self) -> list[str]:
        return [node.attributes["href"] or "" for node in self.tree.css("a")]

    @cached_property
    def boxes(self) -> list[bool]:
        """Whether each box is ticked."""
        return ["checked" in node.attributes for node in self.tree.css("input[type=checkbox]")]

    @cached_property
    def headings(self) -> list[str]:
        return [node.text() for node in self.tree.css("h1, h2, h3, h4, h5, h6")]

    @cached_property
    def prose(self) -> str:
        """All text that is neither code nor the words of a link."""
        texts = [
            node.text_content or "" for node in self._nodes(text=True) if node.tag == "-text" and self._is_prose(node)
        ]
        return "\n".join(texts)

    @cached_property
    def codes(self) -> list[str]:
        return [node.text() for node in self.tree.css("code")]

    def lists(self, heading: str) -> list[LexborNode]:
        """Return the lists between a heading and the next."""
        found, node = [], next(node for node in self.tree.css("h2") if node.text() == heading).next
        while node is not None and node.tag != "h2":
            found += [node] if node.tag == "ul" else []
            node = node.next
        return found

    def _nodes(self, *, text: bool = False) -> list[LexborNode]:
        assert self.tree.root is not None
        found = list(self.tree.root.traverse(include_text=text))
        return [node for node in found if text or not (node.tag or "-").startswith("-")]

    @staticmethod
    def _is_prose(node: LexborNode) -> bool:
        above = node.parent
        while above is not None:
            if above.tag in {"code", "a"}:
                return False
            above = above.parent
        return True


def _with_box_in_line(item: ET.Element) -> None:
    box = item[0]
    del box.attrib["disabled"]
    item.set("class", "task-list-item")
    if len(item) > 1 and item[1].tag == f"{{{XHTML}}}p":
        paragraph = item[1]
        item.remove(box)
        box.tail, paragraph.text = f" {paragraph.text or ''}", None
        paragraph.insert(0, box)


def rendered(body: str) -> Page:
    """Return ``body`` as a page."""
    return Page(cmarkgfm.github_flavored_markdown_to_html(body, options=_AS_IN_ISSUES))
