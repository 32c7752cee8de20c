"""Computes the seals of a row. ``kubernetes/digests.py`` explains them."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_fallback_key
from sluiceway.adapters.kubectl.cluster.readings import Pair, Pairing
from sluiceway.adapters.kubectl.saved_set import SavedSet
from sluiceway.adapters.kubernetes.digests import SealInput, equivalent_seals, seal_objects
from sluiceway.adapters.kubernetes.objects import SECRET_DATA_FIELDS, LiveObject
from sluiceway.adapters.kubernetes.old_values import read_old_secret
from sluiceway.model.changes import Change, Diff
from sluiceway.model.sealing import Seals


def collect_seal_inputs(
    saved: SavedSet, pairing: Pairing, removals: Removals, diff: Diff
) -> list[SealInput]:
    """Return what to seal for each object on the row: its manifest, or the uid of a delete."""
    changed_keys: dict[str, tuple[str, ...]] = {effect.address: () for effect in diff.effects}
    changed_keys |= {change.address: change.changed_keys for change in diff.changes}

    inputs = seal_deletes(saved.deletes)
    # A pair's own manifest can contain live values of ignored fields, which must not be sealed.
    for pair, manifest in zip(pairing.pairs, saved.rendered.manifests, strict=True):
        if pair.address not in changed_keys:
            continue
        sealed = SealInput(pair.address, manifest.tree, is_secret=manifest.is_secret)
        if manifest.is_secret and pair.live:
            data_keys = _list_changed_data_keys(pair, removals)
            old_secret = read_old_secret(pair.live, changed_keys[pair.address], data_keys)
            sealed = replace(sealed, salt=pair.live.uid, old_secret=old_secret)
        inputs.append(sealed)
    return sorted(inputs, key=lambda sealed: sealed.address)


def seal_deletes(deleted: Iterable[LiveObject]) -> list[SealInput]:
    """Seal the uid of each object, unless it may expire before the deploy."""
    return [SealInput(live.address, live.uid) for live in deleted if not live.deletes_itself]


def _list_changed_data_keys(pair: Pair, removals: Removals) -> list[str]:
    paths = pair.diff.changed_paths() if pair.diff else []
    paths += removals.secret_paths.get(pair.address, [])
    return [str(path[-1]) for path in paths if path[0] in SECRET_DATA_FIELDS]


def compute_seals(kubectl: Kubectl, key_uid: str, inputs: list[SealInput]) -> Seals:
    user_key = kubectl.workplace.seal_key
    kubectl.workplace.conceal([user_key, key_uid])
    return seal_objects(key_uid, inputs, user_key)


def compute_other_seals(
    key_uid: str, inputs: list[SealInput], workplace: Workplace, _changes: Sequence[Change]
) -> Iterator[Seals]:
    fallback_uid = read_fallback_key(Kubectl.for_stack(workplace))
    return equivalent_seals(workplace.seal_key, (key_uid, fallback_uid), inputs)
