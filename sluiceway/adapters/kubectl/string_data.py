"""Keys that stay in a Secret: the API server merges ``stringData`` into ``data``, where nobody holds them."""

from collections.abc import Iterator

from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes.ignore_differences import IgnoredPaths
from sluiceway.adapters.kubernetes.managed_fields import Entry, with_string_data
from sluiceway.adapters.kubernetes.objects import LiveObject, mapping


def stranded_keys(
    manifest: Manifest, live: LiveObject, own: Entry, others: list[Entry], theirs: IgnoredPaths
) -> Iterator[str]:
    """Say how many keys of a Secret are not stated, are nobody else's, and outlast a deploy; never which."""
    if not manifest.tree.get("data") and own.fields.get("f:data") and not any("f:data" in e.fields for e in others):
        return  # the deploy takes out the last key that anybody holds, and the whole map goes with it
    holders = (own.fields, *(entry.fields_in(live) for entry in others))
    held = {name for fields in holders for name in mapping(fields.get("f:data"))}
    unstated = mapping(live.tree.get("data")).keys() - with_string_data(manifest.tree)["data"].keys()
    count = sum(f"f:{key}" not in held and not theirs.cover(("data", key)) for key in unstated)
    if count:
        keys, stay, them = ("key", "stays", "it") if count == 1 else ("keys", "stay", "them")
        yield (
            f"{count} {keys} that the manifest no longer states {stay} in the cluster: no deploy removes what was "
            f"written as stringData. Take {them} out with `kubectl edit secret`"
        )
