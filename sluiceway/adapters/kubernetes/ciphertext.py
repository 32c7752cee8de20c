"""Refuses objects that contain SOPS ciphertext, unless something in the cluster will decrypt it.

Whole files are decrypted before they are rendered, but a value may have been copied out of one.
Deploying it would replace a working password with its ciphertext, without any error.
"""

import re
from base64 import b64encode
from collections.abc import Iterable, Iterator

from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    Tree,
    as_list,
    as_mapping,
    is_built_in,
    walk_nodes,
)
from sluiceway.adapters.kubernetes.secrets import decode_base64
from sluiceway.model import sops
from sluiceway.model.paths import Path
from sluiceway.model.reasons import Reason

ALLOW_ANNOTATION = "sluiceway.dev/allow-ciphertext"
"""Marks an object that contains ciphertext on purpose."""

_CIPHERTEXT_START = f"{sops.MARKER}data:".encode()
_BASE64_MARKERS = tuple(
    b64encode(_CIPHERTEXT_START[offset : offset + 18]).decode() for offset in range(3)
)
"""The start of an encrypted value inside base64, for each of the three possible alignments."""

_BASE64_FIELD_BY_KIND = {"Secret": "data", "ConfigMap": "binaryData"}

_SOPS_AS_A_WORD = re.compile(r"\bsops|Sops|SOPS")
"""Matches ``SopsSecret`` and ``sops.example.com``, but not ``PostgresOpsRequest``."""

_DOCUMENT_SEPARATOR = re.compile(r"^---(?=\s|\Z)", re.MULTILINE)


def may_contain_ciphertext(content: str) -> bool:
    """Check cheaply whether the strings of the objects in ``content`` are worth searching."""
    return sops.MARKER in content or _has_base64_marker(content)


def is_refused(tree: Tree, *, search_strings: bool = True) -> bool:
    """Check whether an object contains ciphertext that nothing will decrypt.

    Base64 fields are decoded even without ``search_strings``, because a line break can split the
    marker that :func:`may_contain_ciphertext` looks for.
    """
    live = LiveObject(tree)
    decoded_values = (data.decode("latin-1") for data in decode_base64_fields(live))
    is_encrypted = any(map(_is_ciphertext, decoded_values))
    if not is_encrypted and search_strings:
        is_encrypted = any(
            _is_ciphertext(node) for node in walk_nodes(tree) if isinstance(node, str)
        )
    return is_encrypted and not _allows_ciphertext(live)


def is_refused_file(content: str) -> bool:
    """Check a file with ciphertext. It is accepted only if it consists of acceptable objects."""
    try:
        documents = [goyaml.load(document) for document in _DOCUMENT_SEPARATOR.split(content)]
    except goyaml.UnreadableYAML:
        return True

    trees = []
    for document in documents:
        if document is not None:
            list_items = as_list(as_mapping(document).get("items"))
            trees.extend(list_items or [document])
    return any(not isinstance(tree, dict) or is_refused(tree) for tree in trees)


def split_documents(content: str) -> list[str]:
    """Split a file that sops wrote. Its separators are plain, and nothing follows on their line."""
    documents = _DOCUMENT_SEPARATOR.split(content)
    return [document.removeprefix("\n") for document in documents if document.strip()]


def is_meant_for_operator(document: str) -> bool:
    """Check whether an object's annotation, or the name of its kind, asks for ciphertext."""
    without_metadata = {key: node for key, node in _parse(document).items() if key != "sops"}
    return _allows_ciphertext(LiveObject(without_metadata))


def read_kind(document: str) -> str:
    return LiveObject(_parse(document)).kind


def incomplete_file_reason(file: str) -> Reason:
    """Return the reason for a file that has ciphertext, but too little metadata to decrypt it."""
    return Reason(
        "preparation-failed",
        f"{file} {sops.ENCRYPTED}, but its SOPS metadata is incomplete, so it can't be decrypted",
        "Restore it from git, and change it only with `sops edit`.",
        names={"file": file},
    )


def refusal_reason(tree: Tree, location: str, file: str = "") -> Reason:
    """Explain why the object at ``location`` is refused. ``file`` is its source, if known."""
    if file and sops.is_metadata(tree.get("sops")):
        return incomplete_file_reason(file)

    live = LiveObject(tree)
    # SOPS may have encrypted the kind and the name too.
    has_readable_name = live.kind and live.name and sops.MARKER not in live.kind + live.name
    subject = f"{live.kind} {live.name}" if has_readable_name else "an object"
    return Reason(
        "preparation-failed",
        f"{location}: {subject} contains a value that {sops.ENCRYPTED}, "
        "and that would be deployed as ciphertext",
        "Keep the value in a manifest or values file of this repo that `sops encrypt` wrote as a "
        "whole. If a program in the cluster decrypts it, "
        f'give the object the annotation `{ALLOW_ANNOTATION}: "true"`.',
        names={"kind": live.kind, "object": live.name} if has_readable_name else {},
    )


def undeclared_sops_reason(tree: Tree, undeclared: Iterable[Path], location: str) -> Reason | None:
    """Return a refusal if a custom object has SOPS metadata that its CRD does not declare."""
    if ("sops",) not in undeclared or not sops.is_metadata(tree.get("sops")):
        return None
    live = LiveObject(tree)
    return Reason(
        "preparation-failed",
        f"{location}: {live.kind} {live.name} {sops.ENCRYPTED}, "
        "and its kind has no field sops, so nothing decrypts it",
        "Check that `sops decrypt` can read its file. In a chart, move the secret values to an "
        "encrypted values file.",
        names={"kind": live.kind, "object": live.name},
        id="sops-field",
    )


def _parse(document: str) -> Tree:
    try:
        return as_mapping(goyaml.load(document))
    except goyaml.UnreadableYAML:
        return {}


def _allows_ciphertext(live: LiveObject) -> bool:
    """Check whether the object has the annotation, or is meant for an operator that decrypts it."""
    if sops.MARKER in live.api_version + live.kind:
        return False
    if live.annotations.get(ALLOW_ANNOTATION) == "true":
        return True
    if is_built_in(live.group):
        return False
    return "sops" in live.tree or bool(_SOPS_AS_A_WORD.search(f"{live.api_version}/{live.kind}"))


def _is_ciphertext(value: str) -> bool:
    return sops.contains_ciphertext(value) or _has_base64_marker(value)


def _has_base64_marker(content: str) -> bool:
    return any(marker in content for marker in _BASE64_MARKERS)


def decode_base64_fields(live: LiveObject) -> Iterator[bytes]:
    """Yield the values of a Secret's ``data``, or of a ConfigMap's ``binaryData``."""
    field = _BASE64_FIELD_BY_KIND.get(live.kind, "")
    for value in as_mapping(live.tree.get(field)).values():
        yield decode_base64(value) or b""
