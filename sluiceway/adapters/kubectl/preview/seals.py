"""Computes the seals of a row. ``kubernetes/digests.py`` explains them."""

from collections.abc import Iterator, Sequence

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_fallback_key
from sluiceway.adapters.kubectl.cluster.readings import Pairing
from sluiceway.adapters.kubectl.saved_set import SavedSet
from sluiceway.adapters.kubernetes.digests import SealInput, equivalent_seals, seal_objects
from sluiceway.model.changes import Change
from sluiceway.model.sealing import Seals


def collect_seal_inputs(
    saved: SavedSet, pairing: Pairing, changes: list[Change]
) -> list[SealInput]:
    """Return what to seal for each change: the manifest in the code, or the uid of a delete."""
    inputs = {}
    # A pair's own manifest can contain live values of ignored fields, which must not be sealed.
    for pair, manifest in zip(pairing.pairs, saved.rendered.manifests, strict=True):
        salt = pair.live.uid if pair.live else ""
        inputs[pair.address] = SealInput(
            pair.address, manifest.tree, is_secret=manifest.is_secret, salt=salt
        )
    for live in saved.deletes:
        inputs[live.address] = SealInput(live.address, live.uid)
    return [inputs[change.address] for change in changes]


def compute_seals(kubectl: Kubectl, key_uid: str, inputs: list[SealInput]) -> Seals:
    if inputs and not key_uid:
        key_uid = read_fallback_key(kubectl)
    user_key = kubectl.workplace.seal_key
    kubectl.workplace.conceal([user_key, key_uid])
    return seal_objects(key_uid, inputs, user_key)


def compute_other_seals(
    key_uid: str, inputs: list[SealInput], workplace: Workplace, _changes: Sequence[Change]
) -> Iterator[Seals]:
    fallback_uid = read_fallback_key(Kubectl.for_stack(workplace))
    return equivalent_seals(workplace.seal_key, (key_uid, fallback_uid), inputs)
