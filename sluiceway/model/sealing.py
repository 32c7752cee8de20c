"""Seals let an approval cover values without revealing them.

A row shows which fields change, but not their values, and its hash is public. A plain digest of
the values would let anyone confirm a guess at a secret. A seal is therefore a digest with a secret
key. It goes into the hash, so the hash changes whenever a value does, before or after the deploy.
"""

import hashlib
import hmac
import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from sluiceway.model.changes import Change
from sluiceway.model.covered_files import CoveredFiles
from sluiceway.model.effects import Effect
from sluiceway.model.old_values import serialise_old_values

__all__ = ["NOT_COVERED", "NOT_TIED", "UNSEALED", "Seals"]

UNSEALED = "none"
"""The seal of a row whose values can't be covered, because there is no key yet."""

NOT_COVERED = "an approval of this row does not cover values"
"""The start of the note on a row whose hash covers no values."""

NOT_TIED = (
    "an approval of this row can't be tied to one cluster. To tie it, let this account get the "
    "ConfigMap kube-root-ca.crt in the stack's namespace, or in default while that namespace is "
    "missing"
)
"""The note on a row whose cluster could not be identified."""


@dataclass(frozen=True, slots=True)
class Seals:
    """A keyed digest for each object in a diff.

    For an object that is created, updated or replaced, the digest covers everything that the code
    sets. For a deleted object, it covers what distinguishes it from another of the same name.
    """

    digests: Mapping[str, str] | None = field(repr=False)
    """The digests by address, or None if there is no key. Never use unkeyed digests of values."""
    why: str = ""
    """A sentence for the row that explains why there is no key, and how to make one."""
    target: str = ""
    """Identifies where the changes go. It is public, and is all that is sealed without a key."""
    varying: tuple[str, ...] = ()
    """Covered values that can differ between jobs. A deploy that ends as moved names them."""
    tied: bool | None = None
    """Whether the seals differ between clusters. It is None for a tool without clusters."""
    outputs: str = ""
    """Seals the outputs that the stack reads, with their sources' keys. It counts without a key."""
    uncovered: tuple[str, ...] = ()
    """Without a key, the names of the values that come neither from files nor from ``set``."""
    key: str = field(default="", repr=False, compare=False)
    """The key of ``digests``, with which old values and files are sealed too."""

    @classmethod
    def keyed(cls, key: str, stated: Mapping[str, str], target: str = "") -> "Seals":
        """Seal ``stated``, which maps each address to the serialised values of its object."""
        secret = key.encode("utf-8", "surrogatepass")
        digests = {}
        for address, values in stated.items():
            message = f"{address!a}{values}".encode("utf-8", "surrogatepass")
            digests[address] = hmac.digest(secret, message, "sha256").hex()
        return cls(digests, target=target, key=key)

    def over(
        self,
        changes: Iterable[Change],
        effects: Iterable[Effect] = (),
        files: CoveredFiles | None = None,
    ) -> str:
        """Return the seal of a row with these entries. Other objects do not affect it."""
        if self.digests is None:
            code = files.read_public_code().digest if files else ""
            return UNSEALED + self.target + self.outputs + code

        entries: list[Change | Effect] = [*changes, *effects]
        addresses = sorted({entry.address for entry in entries} & self.digests.keys())
        new_side = json.dumps([[address, self.digests[address]] for address in addresses])
        old_side = sorted(
            (entry.address, old_value)
            for entry in entries
            for old_value in serialise_old_values(entry.old_values)
        )
        files_digest = files.digest if files else ""
        if not old_side and not files_digest:
            return hashlib.sha256(new_side.encode()).hexdigest()

        if not self.key:
            raise ValueError("old values and files need seals from Seals.keyed")
        message = json.dumps([new_side, old_side, files_digest]).encode()
        return hmac.digest(self.key.encode("utf-8", "surrogatepass"), message, "sha256").hex()
