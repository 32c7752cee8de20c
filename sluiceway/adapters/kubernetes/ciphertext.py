"""Refuses objects that hold SOPS ciphertext, unless something in the cluster is meant to decrypt it."""

import re
from base64 import b64encode
from collections.abc import Iterable, Iterator
from typing import Any

from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    Tree,
    api_group,
    as_list,
    as_mapping,
    as_string,
    is_built_in,
)
from sluiceway.adapters.kubernetes.secrets import decode_base64
from sluiceway.model import sops
from sluiceway.model.paths import Path
from sluiceway.model.reasons import Reason

ALLOW_ANNOTATION = "sluiceway.dev/allow-ciphertext"
"""The annotation of an object that holds ciphertext on purpose."""

_IN_BASE64 = tuple(
    b64encode(f"{sops.MARKER}data:".encode()[skip : skip + 18]).decode() for skip in range(3)
)
"""The start of an encrypted value within base64, at each of the three possible offsets."""
_ENCODED_FIELDS = {"Secret": "data", "ConfigMap": "binaryData"}
_SOPS_AS_A_WORD = re.compile(r"\bsops|Sops|SOPS")
"""As in ``SopsSecret`` or ``sops.example.com``, and not as in ``PostgresOpsRequest``."""
_SEPARATOR = re.compile(r"^---(?=\s|\Z)", re.MULTILINE)


def may_contain_ciphertext(content: str) -> bool:
    """Tell whether the strings of the objects in ``content`` are worth searching."""
    return sops.MARKER in content or any(start in content for start in _IN_BASE64)


def is_refused(tree: Tree, *, search_strings: bool = True) -> bool:
    """Tell whether an object holds ciphertext that nothing will decrypt.

    Base64 may be folded over lines, so the encoded fields are decoded whatever ``search_strings`` says.
    """
    encoded = as_mapping(tree.get(_ENCODED_FIELDS.get(as_string(tree.get("kind")), "")))
    decoded = ((decode_base64(value) or b"").decode("latin-1") for value in encoded.values())
    is_encrypted = any(map(_is_encrypted, decoded)) or (
        search_strings and any(map(_is_encrypted, _strings(tree)))
    )
    return is_encrypted and not _is_meant(tree)


def is_refused_file(content: str) -> bool:
    """Tell whether a file that holds ciphertext is refused: it is unless it holds only objects that may have some."""
    try:
        trees = [goyaml.load(document) for document in _SEPARATOR.split(content)]
    except goyaml.UnreadableYAML:
        return True
    objects = (
        item
        for tree in trees
        if tree is not None
        for item in as_list(as_mapping(tree).get("items")) or [tree]
    )
    return any(not isinstance(tree, dict) or is_refused(tree) for tree in objects)


def undeclared_sops_reason(tree: Tree, undeclared: Iterable[Path], place: str) -> Reason | None:
    """Refuse a custom object whose ``sops`` key is among the ``undeclared`` fields, else return None."""
    if ("sops",) not in undeclared or not sops.is_metadata(tree.get("sops")):
        return None
    live = LiveObject(tree)
    what = f"{place}: {live.kind} {live.name} {sops.ENCRYPTED}, and its kind has no field sops, so nothing decrypts it"
    return Reason(
        "preparation-failed",
        what,
        sops.how_to_decrypt(),
        names={"kind": live.kind, "object": live.name},
    )


def refusal_reason(tree: Tree, place: str, file: str = "") -> Reason:
    """Return why an object at ``place`` is refused. ``file`` is the file to decrypt, if that is known."""
    kind, name = (
        as_string(tree.get("kind")),
        as_string(as_mapping(tree.get("metadata")).get("name")),
    )
    if file and sops.is_metadata(tree.get("sops")):
        return sops.encrypted_file_reason(file)
    is_named = kind and name and sops.MARKER not in kind + name
    what = f"{place}: {f'{kind} {name}' if is_named else 'an object'} holds a value that {sops.ENCRYPTED}"
    next_step = (
        "Decrypt the file that it comes from before Sluiceway runs: `sops --decrypt --in-place FILE`. If a program in "
        f'the cluster decrypts it, give the object the annotation `{ALLOW_ANNOTATION}: "true"`.'
    )
    names = {"kind": kind, "object": name} if is_named else {}
    return Reason(
        "preparation-failed", f"{what}, and Sluiceway does not decrypt", next_step, names=names
    )


def _is_meant(tree: Tree) -> bool:
    api_version, kind = as_string(tree.get("apiVersion")), as_string(tree.get("kind"))
    if sops.MARKER in api_version + kind:
        return False
    if (
        as_mapping(as_mapping(tree.get("metadata")).get("annotations")).get(ALLOW_ANNOTATION)
        == "true"
    ):
        return True
    return not is_built_in(api_group(api_version)) and ("sops" in tree or _is_sops_kind(tree))


def _is_sops_kind(tree: Tree) -> bool:
    return _SOPS_AS_A_WORD.search(f"{tree.get('apiVersion')}/{tree.get('kind')}") is not None


def _is_encrypted(value: str) -> bool:
    return sops.contains_ciphertext(value) or any(start in value for start in _IN_BASE64)


def _strings(tree: Any) -> Iterator[str]:
    pending, seen = [tree], set[int]()  # YAML aliases may share a node many times
    while pending:
        node = pending.pop()
        if isinstance(node, str):
            yield node
        elif isinstance(node, dict | list) and id(node) not in seen:
            seen.add(id(node))
            children: Iterable[Any] = node.values() if isinstance(node, dict) else node
            pending.extend(children)
