"""Recognises files and values that are encrypted with SOPS.

A tool would deploy their ciphertext as if it were the value, so they are decrypted or refused.
SOPS replaces each value with ``ENC[AES256_GCM,data:...]``, and adds its own metadata to the file
under the key ``sops``.
"""

import json
import re
import shlex
from typing import Literal

from sluiceway.model.reasons import Reason

Format = Literal["yaml", "json", "dotenv", "ini", "binary"]

MARKER = "ENC[AES256_GCM,"
ENCRYPTED = "is encrypted with SOPS"

# This is stricter than MARKER, which also appears in policies and scripts that check for it.
_CIPHERTEXT = re.compile(r"ENC\[AES256_GCM,data:[A-Za-z0-9+/=]*+(?:,iv:|\]|\Z)")

_YAML_SOPS_SECTION = re.compile(
    r"""
    ^sops: (?P<inline>.*+) \n?
    (?P<block>
        (?P<indent>[ ]*+) (?:(?<=[ ]).*+\n?)?   # the first line, if it is indented
        (?>[ \#\r].*+\n? | \n)*+                # further indented lines, comments and blank lines
    )
    """,
    re.MULTILINE | re.VERBOSE,
)
_METADATA_KEY = "(?:mac|lastmodified):"
_DOTENV_OR_INI_METADATA = re.compile(r"^(?:sops_mac=|\[sops\]\r?$)", re.MULTILINE)


def contains_ciphertext(text: str) -> bool:
    return MARKER in text and _CIPHERTEXT.search(text) is not None


def is_encrypted_file(content: str) -> bool:
    """Check whether a file contains ciphertext, and SOPS's metadata at its top level."""
    if not contains_ciphertext(content):
        return False

    # SOPS also stores binary files as JSON.
    try:
        tree = json.loads(content)
    except (ValueError, RecursionError):
        return bool(_DOTENV_OR_INI_METADATA.search(content)) or _has_yaml_metadata(content)
    return isinstance(tree, dict) and is_metadata(tree.get("sops"))


def detect_format(file_name: str, content: str) -> Format:
    """Return the format in which an encrypted file is stored. Its name alone may not tell."""
    try:
        tree = json.loads(content)
    except (ValueError, RecursionError):
        if _has_yaml_metadata(content):
            return "yaml"
        return "dotenv" if re.search("^sops_mac=", content, re.MULTILINE) else "ini"

    is_one_value = (
        isinstance(tree, dict) and tree.keys() == {"data", "sops"} and isinstance(tree["data"], str)
    )
    return "binary" if is_one_value and not file_name.endswith(".json") else "json"


def is_metadata(node: object) -> bool:
    """Check whether the value of a key ``sops`` is SOPS's metadata, and not a user's setting."""
    return isinstance(node, dict) and ("mac" in node or "lastmodified" in node)


def encrypted_file_reason(file: str) -> Reason:
    """Return the reason for refusing a stack that reads the encrypted ``file``."""
    what = f"{file} {ENCRYPTED}, in a place where Sluiceway can't decrypt it"
    return Reason("preparation-failed", what, how_to_decrypt(file), names={"file": file})


def how_to_decrypt(file: str = "") -> str:
    """Return the next step for an encrypted file. ``file`` is relative to the root, if known."""
    argument = shlex.quote(file) if file else "FILE"
    command = f"sops --decrypt --in-place {argument}"
    return f"Decrypt it before Sluiceway runs, and don't commit the result: `{command}`."


def _has_yaml_metadata(content: str) -> bool:
    for section in _YAML_SOPS_SECTION.finditer(content):
        if re.search(rf"\b{_METADATA_KEY}", section["inline"]):
            return True
        if re.search(f"^{section['indent']}{_METADATA_KEY}", section["block"], re.MULTILINE):
            return True
    return False
