"""Lists the values of a Secret in every form in which a tool may print them, for masking."""

import re
from base64 import b64decode
from collections.abc import Iterator
from decimal import Decimal
from typing import Any

from sluiceway.adapters.kubernetes.objects import Tree, as_mapping
from sluiceway.model.trees import Float

QUOTING_ERROR_PREFIXES = (
    # YAML errors, such as the one for an unquoted password that starts with `*`.
    "unknown anchor '",
    "invalid map key: ",
    "cannot decode !!str `",
    "cannot unmarshal !!str `",
    # Kubeconfig errors about a URL, which may contain a password.
    "invalid 'proxy-url' ",
    "host must be a URL or a host:port pair: ",
)
"""After these words, an error quotes input that the tool could not parse and we could not mask."""

_VALID_KEY = re.compile(r"[A-Za-z0-9._-]+")


def secret_spellings(secret: Tree) -> Iterator[str]:
    """Yield every value of a Secret, both as written and decoded.

    The Secret may be malformed, and the tool's error then quotes the malformed part. So scalars in
    nested maps and lists count as values. So does an invalid key: it is often a misplaced value,
    such as a line of a private key from an env file.
    """
    for field in ("stringData", "data"):
        for key in as_mapping(secret.get(field)):
            if not _VALID_KEY.fullmatch(str(key)):
                yield str(key)

        for value in _scalars(secret.get(field)):
            yield str(value)
            decoded = decode_base64(str(value)) if field == "data" else None
            if decoded is not None:
                yield decoded.decode("utf-8", "replace")
            yield from go_number_spellings(value)


def go_number_spellings(value: Any) -> Iterator[str]:
    """Yield a number with an exponent, as Go prints a fraction or a very large number."""
    if not isinstance(value, Float | int | float):
        return
    try:
        number = float(value)
    except (ValueError, OverflowError):
        return
    significant_digits = Decimal(repr(number)).normalize().as_tuple().digits
    if significant_digits:
        yield f"{number:.{len(significant_digits) - 1}e}"


def decode_base64(value: Any) -> bytes | None:
    """Decode as the API server does, ignoring line breaks. Returns None for anything invalid."""
    if type(value) is not str:
        return None
    try:
        return b64decode(value.replace("\n", "").replace("\r", ""), validate=True)
    except ValueError:
        return None


def _scalars(node: Any) -> Iterator[str | int | float]:
    """Yield the strings and numbers at or below ``node``."""
    if isinstance(node, dict | list):
        children = node.values() if isinstance(node, dict) else node
        for child in children:
            yield from _scalars(child)
    elif isinstance(node, str | int | float) and not isinstance(node, bool):
        yield node
