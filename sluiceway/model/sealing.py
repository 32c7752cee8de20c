"""Seals: keyed digests of the values that the code states, so that an approval covers values without showing them."""

import hashlib
import hmac
import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from sluiceway.model.changes import Change

__all__ = ["NOT_COVERED", "NOT_TIED", "UNSEALED", "Seals"]

UNSEALED = "none"
"""The seal of a row whose values could not be covered: there was no key for them yet."""

NOT_COVERED = "an approval of this row does not cover values"
"""The start of the note on a row whose hash covers no values."""

NOT_TIED = (
    "an approval of this row can't be tied to one cluster. To tie it, let this account get the ConfigMap "
    "kube-root-ca.crt in the stack's namespace, or in default while that namespace is missing"
)
"""The note on a row whose cluster could not be identified."""


@dataclass(frozen=True, slots=True)
class Seals:
    """A keyed digest for each object, by its address in a diff.

    Of an object that is created, updated or replaced it is one over all that the code states of it; of one that is
    deleted, over what tells it from another of its name. ``digests`` is None where there was no key, and ``why`` says
    so in a sentence for the row. Never an unkeyed digest of a value: the hash that it goes into is public. ``target``
    says where the changes go, in words that anybody may know: it is all that counts without a key. ``varying``
    names covered values that may differ from job to job, for a deploy that ends as moved. ``tied`` tells whether the
    seals differ from one cluster to the next; it is None for a tool that has no clusters.
    """

    digests: Mapping[str, str] | None = field(repr=False)
    why: str = ""
    target: str = ""
    varying: tuple[str, ...] = ()
    tied: bool | None = None

    @classmethod
    def keyed(cls, key: str, stated: Mapping[str, str], target: str = "") -> "Seals":
        """Return the seals of what is ``stated`` of each address."""
        secret = key.encode("utf-8", "surrogatepass")
        texts = {it: f"{it!a}{stated[it]}".encode("utf-8", "surrogatepass") for it in stated}
        return cls(
            {it: hmac.digest(secret, text, "sha256").hex() for it, text in texts.items()},
            target=target,
        )

    def over(self, changes: Iterable[Change]) -> str:
        """Return the seal of a row with these changes. An object that is not among them counts for nothing."""
        if self.digests is None:
            return UNSEALED + self.target
        addresses = sorted({change.address for change in changes} & self.digests.keys())
        sealed = json.dumps([[address, self.digests[address]] for address in addresses])
        return hashlib.sha256(sealed.encode()).hexdigest()
