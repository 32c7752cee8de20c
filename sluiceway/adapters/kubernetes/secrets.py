"""The values of a Secret in every spelling in which a tool may print them, so that the job log can mask them."""

import re
from base64 import b64decode
from collections.abc import Iterator, Mapping
from contextlib import suppress
from decimal import Decimal
from typing import Any

from sluiceway.adapters.kubernetes.objects import as_mapping
from sluiceway.model.trees import Float

QUOTING_ERROR_PREFIXES = (
    *("unknown anchor '", "invalid map key: ", "cannot decode !!str `", "cannot unmarshal !!str `"),
    *("invalid 'proxy-url' ", "host must be a URL or a host:port pair: "),
)
"""How an error begins to quote what can't be read: in YAML a password that begins with ``*``, in a kubeconfig an
address that holds one."""

_KEY = re.compile(r"[A-Za-z0-9._-]+")


def secret_spellings(tree: Mapping[str, Any]) -> Iterator[str]:
    """Yield every value of one Secret, plain and as written, also where the Secret has not the shape of one.

    A tool's error about such a Secret shows what stands in the place of a text, down to the last list. What stands in
    the place of a key and can't be one, as a line of a private key in an env file does, is taken for a value.
    """
    for part in ("stringData", "data"):
        yield from (str(key) for key in as_mapping(tree.get(part)) if not _KEY.fullmatch(str(key)))
        for value in _scalars(tree.get(part)):
            yield str(value)
            decoded = decode_base64(str(value)) if part == "data" else None
            if decoded is not None:
                yield decoded.decode("utf-8", "replace")
            yield from go_number_spellings(value)


def go_number_spellings(value: Any) -> Iterator[str]:
    """Yield a number with an exponent, as Go shows one that is not whole, or too large to be exact."""
    if isinstance(value, Float | int | float):
        with suppress(ValueError, OverflowError):
            number = float(value)
            digits = Decimal(repr(number)).normalize().as_tuple().digits
            yield f"{number:.{len(digits) - 1}e}"


def decode_base64(value: Any) -> bytes | None:
    """Decode as the API server does: line ends are passed over, and what is no text is no base64."""
    if type(value) is not str:
        return None
    try:
        return b64decode(value.replace("\n", "").replace("\r", ""), validate=True)
    except ValueError:
        return None


def _scalars(node: Any) -> Iterator[str | int | float]:
    if isinstance(node, dict | list):
        for below in node.values() if isinstance(node, dict) else node:
            yield from _scalars(below)
    elif isinstance(node, str | int | float) and not isinstance(node, bool):
        yield node
