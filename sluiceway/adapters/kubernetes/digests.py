"""Digests of Kubernetes objects for a row's hash, keyed so that a reader of the dashboard can't test a guessed value.

The key is the uid of the ConfigMap that Kubernetes keeps in every namespace with the certificate of its own API. It is
random, and whoever previews or deploys there can read it. It also identifies the cluster, whatever a kubeconfig calls
that, so a user's own key is added to it and does not replace it.
"""

import hashlib
import hmac
import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubernetes import kubeconfig
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.sealing import Seals
from sluiceway.model.trees import convert_floats

KEY_CONFIG_MAP = "kube-root-ca.crt"
"""The name of that ConfigMap."""

FALLBACK_NAMESPACE = "default"
"""Its key serves if the stack's own namespace gives none."""

NO_KEY = Seals(
    None,
    f"this account can't get the ConfigMap {KEY_CONFIG_MAP}, whose uid is the key, "
    "in the stack's namespace or in default",
    tied=False,
)

_ROUNDS = 50_000
"""How often a guess of a Secret's values has to be hashed, for whoever has the key: about 15 ms."""


@dataclass(frozen=True, slots=True)
class SealInput:
    """What the code states of the object at ``address``, or, where it is deleted, the uid of the live one.

    ``secret`` marks a v1 Secret. ``salt`` is what only those know of it who may read Secrets: the live one's uid.
    """

    address: str
    tree: Any = field(repr=False)
    is_secret: bool = False
    salt: str = ""


def is_key_config_map(live: LiveObject) -> bool:
    """Tell whether an object is the one whose uid is the key."""
    return live.kind == "ConfigMap" and not live.group and live.name == KEY_CONFIG_MAP


def seal_objects(key_uid: str, objects: Sequence[SealInput], own_key: str = "") -> Seals:
    """Return the digests of ``objects``, keyed by the uid of the key object and the user's key; either may be empty.

    Many may read the ConfigMaps of a namespace and not its Secrets. So the digests of Secrets have a key of their own,
    which takes the uids of the live ones, and long to make: all of them have to be guessed at once, and slowly.
    """
    key = "\n".join(filter(None, (own_key, key_uid))).encode()
    if not key:
        return NO_KEY
    texts = {stated.address: canonical_json(stated.tree) for stated in objects}
    secrets = [stated for stated in objects if stated.is_secret]
    slow_key = b""
    if secrets:
        contents = b"\n".join(texts[stated.address] + stated.salt.encode() for stated in secrets)
        slow_key = _slow_key(contents, key)
    digests = {
        stated.address: hmac.digest(
            slow_key if stated.is_secret else key, texts[stated.address], "sha256"
        ).hex()
        for stated in objects
    }
    return Seals(digests, tied=bool(key_uid))


@lru_cache(
    maxsize=32
)  # a stack's Secrets are sealed again for each preview and each equivalent seal
def _slow_key(contents: bytes, key: bytes) -> bytes:
    return hashlib.pbkdf2_hmac("sha256", contents, key, _ROUNDS)


def seal_without_values(key_uid: str, why: str) -> Seals:
    """Return seals that cover no values, and still hold on one cluster only if ``key_uid`` is known."""
    cluster = hmac.digest(key_uid.encode(), b"cluster", "sha256").hex() if key_uid else ""
    return Seals(None, why, target=cluster, tied=bool(key_uid))


def equivalent_seals(
    own_key: str, key_uids: Sequence[str], objects: Sequence[SealInput] | None
) -> Iterator[Seals]:
    """Yield the seals that an earlier preview of the same row may have had on this cluster.

    Its account may have been allowed to read less, or the namespace was not there yet. ``objects`` is None if this
    account can't read all that their digests need.
    """
    for key_uid in dict.fromkeys((*key_uids, "")):
        if objects is not None:
            yield seal_objects(key_uid, objects, own_key)
        yield seal_without_values(key_uid, "")


def canonical_json(tree: Any) -> bytes:
    """Return a tree as JSON that is the same for the same values, however they were written."""
    return json.dumps(convert_floats(tree), sort_keys=True, separators=(",", ":")).encode()


def cluster_digest(place: Workplace, context: str | None, server: str | None = None) -> str:
    """Return a digest that is equal for two stacks that surely go to one cluster.

    No kubeconfig is read. No ``context`` means the current one.
    """
    parts = [
        context or "",
        server or "",
        *map(str, kubeconfig.find_files(place.environment, place.directory)),
    ]
    # a shard's result file must not hold the paths
    return hashlib.sha256(ascii(parts).encode()).hexdigest()
