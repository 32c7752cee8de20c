"""Recognises what SOPS encrypted. Sluiceway does not decrypt, so a tool would deploy the ciphertext as the value."""

import json
import re
import shlex

from sluiceway.model.reasons import Reason

MARKER = "ENC[AES256_GCM,"
ENCRYPTED = "is encrypted with SOPS"

_CIPHERTEXT = re.compile(r"ENC\[AES256_GCM,data:[A-Za-z0-9+/=]*+(?:,iv:|\]|\Z)")
"""Stricter than the marker, which policies and scripts mention."""
_YAML_METADATA = re.compile(
    r"^sops:(?P<inline>.*+)\n?(?P<block>(?P<indent> *+)(?:(?<= ).*+\n?)?(?:[ #\r].*+\n?|\n)*+)",
    re.MULTILINE,
)
_FLAT_METADATA = re.compile(r"^(?:sops_mac=|\[sops\]\r?$)", re.MULTILINE)
"""How dotenv and INI files have it."""


def contains_ciphertext(text: str) -> bool:
    """Tell whether an encrypted value appears anywhere in ``text``."""
    return MARKER in text and _CIPHERTEXT.search(text) is not None


def is_encrypted_file(content: str) -> bool:
    """Tell whether ``content`` has SOPS's metadata at the top level. SOPS writes a binary file as JSON."""
    if not contains_ciphertext(content):
        return False
    try:
        tree = json.loads(content)
    except (ValueError, RecursionError):
        return bool(_FLAT_METADATA.search(content)) or any(
            map(_is_metadata, _YAML_METADATA.finditer(content))
        )
    return isinstance(tree, dict) and is_metadata(tree.get("sops"))


def is_metadata(node: object) -> bool:
    """Tell the map that SOPS adds under the key ``sops`` from settings of the same name."""
    return isinstance(node, dict) and ("mac" in node or "lastmodified" in node)


def _is_metadata(section: re.Match[str]) -> bool:
    keys = "(?:mac|lastmodified):"
    return bool(
        re.search(rf"\b{keys}", section["inline"])
        or re.search(f"(?m)^{section['indent']}{keys}", section["block"])
    )


def how_to_decrypt(file: str = "") -> str:
    """Return the next step for an encrypted ``file``, which is relative to the root; empty if it is unknown."""
    command = f"sops --decrypt --in-place {shlex.quote(file) if file else 'FILE'}"
    return f"Decrypt it before Sluiceway runs, and don't commit the result: `{command}`."


def encrypted_file_reason(file: str) -> Reason:
    """Return the refusal of a stack that reads the encrypted ``file``."""
    what = f"{file} {ENCRYPTED}, and Sluiceway does not decrypt"
    return Reason("preparation-failed", what, how_to_decrypt(file), names={"file": file})
