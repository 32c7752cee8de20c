"""A stored release with an apiVersion that the cluster no longer serves: helm can't upgrade it, whatever the chart."""

from collections.abc import Iterable

from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.target import Target
from sluiceway.adapters.kubernetes.objects import is_built_in
from sluiceway.model.reasons import Reason


def unserved_version(target: Target, stored: Iterable[Item], rendered: Iterable[Item], live: Live) -> Reason | None:
    """Return why helm can't read the revision that an upgrade starts from, or None. It does not read its hooks."""
    old = next((item for item in stored if not item.hook and Named.of(item.object) in live.unserved), None)
    if old is None:
        return None
    kind, version = old.object.kind, old.object.api_version
    command = f"helm mapkubeapis {target.release} {target.namespace_flag()}"
    if is_built_in(old.object.group):
        how = f"`{command}`"
    else:
        new = next((item.object.api_version for item in rendered if item.group_kind == old.group_kind), "")
        how = f"`{command} --mapfile=map.yaml`, where map.yaml holds `{_map(kind, version, new)}`"
        how += "" if new else f". That takes each {kind} out of the release, and deletes none"
    return Reason(
        "preparation-failed",
        f"the release that helm stored has a {kind} in {version}, which the cluster no longer serves",
        f"No change of the chart helps. Helm's plugin mapkubeapis rewrites what is stored: {how}.",
        detail="kind-unknown",
        names={"kind": kind, "version": version, "release": target.release},
    )


def _map(kind: str, old: str, new: str) -> str:
    """Return a map for a kind that the plugin does not know. It replaces text, so the lines come in both orders."""
    forms = (rf"apiVersion: %s\nkind: {kind}\n", rf"kind: {kind}\napiVersion: %s\n")
    entries = (f'{{deprecatedAPI: "{it % old}", newAPI: "{new and it % new}", removedInVersion: v1.0}}' for it in forms)
    return f"mappings: [{', '.join(entries)}]"
