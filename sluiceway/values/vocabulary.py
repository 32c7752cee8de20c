"""Recognises strings that can't be secrets, such as ``verbs: [get]`` or ``10.0.0.0/8``.

A removed string is hidden in a stack that has secrets. Without these exceptions, nobody could see
which permission, network or limit a deploy takes away.
"""

import re
from dataclasses import replace
from typing import Any

from sluiceway.values.nodes import Bare, Document

_ADDRESS = re.compile(r"(?:\d{1,3}\.){3}\d{1,3}/\d\d?|::/0|arn:aws[\w:/*.-]{1,200}|\*")
_RESOURCE = re.compile(r"[a-z0-9./*-]{1,63}")
_QUANTITY = re.compile(r"[\d.]{1,6}(?:m|[kKMGT]i?)?")
_IAM_ACTION = re.compile(r"[a-z0-9-]{1,40}:[A-Za-z*]{1,80}")
_FORMS_BY_KEY = {
    "apiGroups": _RESOURCE,
    "resources": _RESOURCE,
    "verbs": re.compile(
        "get|list|watch|create|update|patch|delete|deletecollection|bind|escalate|impersonate"
    ),
    "cpu": _QUANTITY,
    "memory": _QUANTITY,
    "storage": _QUANTITY,
    "ephemeral-storage": _QUANTITY,
    "protocol": re.compile("(?i:tcp|udp|sctp|icmp|https?)|-1"),
    "Effect": re.compile("Allow|Deny"),
    "Action": _IAM_ACTION,
    "NotAction": _IAM_ACTION,
}


def reveal_vocabulary(node: Any, key: str) -> Any:
    """Turn such strings into ``Bare`` nodes, which a writer that hides strings still shows."""
    if isinstance(node, Document):
        return replace(node, tree=reveal_vocabulary(node.tree, ""))
    if isinstance(node, dict):
        return {name: reveal_vocabulary(child, name) for name, child in node.items()}
    if isinstance(node, list):
        return type(node)(reveal_vocabulary(item, key) for item in node)
    if not isinstance(node, str):
        return node

    form = _FORMS_BY_KEY.get(key)
    is_vocabulary = _ADDRESS.fullmatch(node) or (form and form.fullmatch(node))
    return Bare(node) if is_vocabulary else node
