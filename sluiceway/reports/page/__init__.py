"""Builds a self-contained HTML page from elements that escape all untrusted text.

ElementTree does the escaping. A template engine would not escape any better, and would add a
dependency and 120 ms of imports.
"""

import pkgutil
from base64 import b64encode
from hashlib import sha256
from xml.etree.ElementTree import Element, tostring

from sluiceway.model.text import make_visible

# All other elements are followed by a line break, so that the HTML can be read and diffed.
_INLINE_TAGS = frozenset({"bdi", "button", "code", "mark", "span", "strong"})


def render_page(title: str, *content: Element | None) -> str:
    """Render a page. ``content`` must include an element with the id ``report``.

    The same content always gives the same bytes.
    """
    style = _read_asset("page.css")
    script = _read_asset("page.js")
    policy = _content_security_policy(style, script)

    head = element(
        "head",
        element("meta", charset="utf-8"),
        element("meta", http_equiv="Content-Security-Policy", content=policy),
        element("meta", name="viewport", content="width=device-width, initial-scale=1"),
        element("meta", name="color-scheme", content="light dark"),
        element("meta", name="referrer", content="no-referrer"),
        element("title", f"{title} · Sluiceway"),
        _verbatim_element("style", style),
    )
    skip_link = element("a", "Skip to the report", class_="skip", href="#report")
    body = element("body", skip_link, *content, _verbatim_element("script", script))
    root = element("html", head, body, lang="en")
    return "<!DOCTYPE html>\n" + tostring(root, encoding="unicode", method="html")


def page_header(title: str, *content: Element | None) -> Element:
    """Return a header with the title, the dark mode switch and ``content``."""
    switch = element("button", "Dark", type="button", id="theme", aria_pressed="false", hidden="")
    return element("header", element("div", element("h1", title), switch, class_="top"), *content)


def element(tag: str, *content: str | Element | None, **attributes: str | None) -> Element:
    """Build an element. All text passes through :func:`~sluiceway.model.text.make_visible`.

    The attribute ``class_`` becomes ``class``, and ``aria_label`` becomes ``aria-label``. Content
    and attributes that are None are omitted.
    """
    node = Element(tag)
    for name, value in attributes.items():
        if value is not None:
            node.set(name.rstrip("_").replace("_", "-"), make_visible(value))

    for part in content:
        if isinstance(part, Element):
            _append_child(node, part)
        elif part:
            _append_text(node, make_visible(part))

    node.tail = None if tag in _INLINE_TAGS else "\n"
    return node


def _append_child(parent: Element, child: Element) -> None:
    # A block element that directly follows an inline element starts on a new line.
    is_block = bool(child.tail)
    if is_block and len(parent) > 0 and not parent[-1].tail:
        parent[-1].tail = "\n"
    parent.append(child)


def _append_text(parent: Element, text: str) -> None:
    # ElementTree stores the text after a child element as that child's tail.
    if len(parent) > 0:
        parent[-1].tail = (parent[-1].tail or "") + text
    else:
        parent.text = (parent.text or "") + text


def _verbatim_element(tag: str, source: str) -> Element:
    """Build the element for our own script or style sheet, whose line breaks must survive."""
    node = element(tag)
    node.text = source
    return node


def _content_security_policy(style: str, script: str) -> str:
    """Allow only the page's own style sheet and script, and no network requests."""
    directives = (
        "default-src 'none'",
        f"script-src {_source_hash(script)}",
        f"style-src {_source_hash(style)}",
        "base-uri 'none'",
        "form-action 'none'",
    )
    return "; ".join(directives)


def _source_hash(source: str) -> str:
    digest = b64encode(sha256(source.encode()).digest()).decode("ascii")
    return f"'sha256-{digest}'"


def _read_asset(name: str) -> str:
    content = pkgutil.get_data(__name__, name)
    if content is None:
        raise FileNotFoundError(name)
    # A browser turns CR LF into LF before it checks the hash.
    return content.decode("utf-8").replace("\r\n", "\n")
