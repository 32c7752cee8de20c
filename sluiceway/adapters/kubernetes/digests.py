"""Computes the seals of a row: keyed digests of the values that a deploy would apply.

The digests go into a hash that is public on the dashboard. Without a key, a reader could test a
guessed password against it. The key is the uid of a ConfigMap that Kubernetes creates in every
namespace: it is random, and every account that previews or deploys there can read it. The uid also
identifies the cluster, whatever a kubeconfig calls it, so a user's own key is added to the uid
instead of replacing it.
"""

import hashlib
import hmac
import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubernetes import kubeconfig
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.rows import Footprint
from sluiceway.model.sealing import Seals
from sluiceway.model.trees import convert_floats
from sluiceway.processes.environment import SEAL_KEY

KEY_CONFIG_MAP = "kube-root-ca.crt"
"""The ConfigMap whose uid is the key. It contains the certificate of the cluster's API."""

FALLBACK_NAMESPACE = "default"
"""The namespace that provides the key if the stack's own namespace does not."""

NO_KEY = Seals(
    None,
    f"this account can't get the ConfigMap {KEY_CONFIG_MAP} in the stack's namespace "
    f"or in default, and its uid is needed as the key. Let it get that, or set {SEAL_KEY}",
    tied=False,
)

_PBKDF2_ROUNDS = 50_000
"""Makes each guess of a Secret's values take about 15 ms, even for someone who has the key."""


@dataclass(frozen=True, slots=True)
class SealInput:
    """What is sealed for one object."""

    address: str
    tree: Any = field(repr=False)
    """What the code declares for the object or, if it is deleted, the uid of the live object."""
    is_secret: bool = False
    salt: str = ""
    """The uid of the live Secret, which only accounts that may read Secrets know."""
    old_secret: Mapping[str, Any] = field(default_factory=dict, repr=False)
    """The values of a Secret that the deploy replaces. See ``old_values.py``."""

    def serialise(self) -> bytes:
        return canonical_json([self.tree, self.old_secret] if self.old_secret else self.tree)


def seal_objects(key_uid: str, objects: Sequence[SealInput], user_key: str = "") -> Seals:
    """Return the digests of ``objects``, keyed by ``key_uid`` and ``user_key``.

    Either key may be empty. Many accounts can read the ConfigMaps of a namespace but not its
    Secrets, so Secrets get a key of their own. It is derived slowly from the values and the salts
    of all Secrets, which an attacker therefore has to guess all at once.
    """
    joined_keys = "\n".join(filter(None, (user_key, key_uid)))
    if not joined_keys:
        return NO_KEY

    key = joined_keys.encode()
    contents = {sealed.address: sealed.serialise() for sealed in objects}
    salted_secrets = [
        contents[sealed.address] + sealed.salt.encode() for sealed in objects if sealed.is_secret
    ]
    secret_key = _derive_secret_key(b"\n".join(salted_secrets), key) if salted_secrets else b""

    digests = {}
    for sealed in objects:
        object_key = secret_key if sealed.is_secret else key
        digests[sealed.address] = hmac.digest(object_key, contents[sealed.address], "sha256").hex()
    return Seals(digests, tied=bool(key_uid), key=joined_keys)


# A stack's Secrets are sealed again for each preview and for each equivalent seal.
@lru_cache(maxsize=32)
def _derive_secret_key(salted_secrets: bytes, key: bytes) -> bytes:
    return hashlib.pbkdf2_hmac("sha256", salted_secrets, key, _PBKDF2_ROUNDS)


def seal_without_values(key_uid: str, explanation: str) -> Seals:
    """Return seals that cover no values. With a ``key_uid``, they are valid on one cluster only."""
    cluster = hmac.digest(key_uid.encode(), b"cluster", "sha256").hex() if key_uid else ""
    return Seals(None, explanation, target=cluster, tied=bool(key_uid))


def equivalent_seals(
    user_key: str, key_uids: Sequence[str], objects: Sequence[SealInput] | None
) -> Iterator[Seals]:
    """Yield the seals that an earlier preview of the same row may have had on this cluster.

    That preview may have run with fewer permissions, or before the namespace existed. ``objects``
    is None if the current account can't read everything that the digests need.
    """
    for key_uid in dict.fromkeys((*key_uids, "")):
        if objects is not None:
            yield seal_objects(key_uid, objects, user_key)
        yield seal_without_values(key_uid, "")


def is_key_config_map(live: LiveObject) -> bool:
    return live.kind == "ConfigMap" and not live.group and live.name == KEY_CONFIG_MAP


def canonical_json(tree: Any) -> bytes:
    """Return JSON that depends only on the values in a tree, not on how they were written."""
    return json.dumps(convert_floats(tree), sort_keys=True, separators=(",", ":")).encode()


def build_footprint(where: str, key_uid: str, addresses: Iterable[str]) -> Footprint:
    """Return a footprint that also meets those of stacks with another context for this cluster."""
    alias = hmac.digest(key_uid.encode(), b"footprint", "sha256").hex() if key_uid else ""
    return Footprint(where, tuple(addresses), alias)


def cluster_digest(workplace: Workplace, context: str | None, server: str | None = None) -> str:
    """Return a digest that is equal for two stacks only if they deploy to the same cluster.

    It does not read the kubeconfig, so a ``context`` of None just means the current one. The result
    is a digest because it goes into a shard's result file, which must not contain local paths.
    """
    files = kubeconfig.find_files(workplace.environment, workplace.directory)
    parts = [context or "", server or "", *map(str, files)]
    return hashlib.sha256(ascii(parts).encode()).hexdigest()
