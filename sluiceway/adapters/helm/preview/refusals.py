"""Reasons for which a preview fails, where helm would fail only in the deploy, or would say less."""

from collections.abc import Iterable
from dataclasses import replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import versions
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import Capabilities, RenderMode
from sluiceway.adapters.helm.comparison import ManifestDiff, compare, duplicates
from sluiceway.adapters.helm.crds import unserved
from sluiceway.adapters.helm.hooks.ownership import foreign_objects
from sluiceway.adapters.helm.live import lookup
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.live.ownership import ownership_refusal
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.helm_ownership import (
    owning_release,
    release_move_advice,
    release_option_advice,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, as_mapping, as_string, is_built_in
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.processes import Outcome, Running

_LONGEST_VERSION = 128


def rendered_twice(items: Iterable[ChartManifest]) -> Reason | None:
    """Return the reason for a chart that renders one object twice: helm's diff shows the first, a deploy makes both."""
    first, second = next(duplicates(items), (None, None))
    if first is None or second is None:
        return None
    places = " and ".join(dict.fromkeys(item.source for item in (first, second) if item.source))
    return Reason(
        "preparation-failed",
        f"the chart renders {second.address} twice" + (f" ({places})" if places else ""),
        "Give one of them another name, or take it out: helm's diff shows only the first of them.",
        names={"object": second.address, **({"file": second.source} if second.source else {})},
    )


def unnamed_object(compared: Iterable[ManifestDiff]) -> Reason | None:
    """Return the reason for a new or changed object that leaves its name to the cluster."""
    changed = (it.after for it in compared if it.after and it.op != "same")
    item = next(
        (it for it in changed if it.object.name == it.object.metadata.get("generateName")), None
    )
    if item is None:
        return None
    return Reason(
        "preparation-failed",
        f"the chart renders a {item.object.kind} with generateName"
        + (f" ({item.source})" if item.source else ""),
        "Give it a name: without one, what a deploy changes can't be told.",
        names={"file": item.source} if item.source else {},
    )


def lost_by_this_helm(version: Outcome, compared: Iterable[ManifestDiff]) -> Reason | None:
    """Return the reason if an object changes its apiVersion, and the helm of that ``version`` would then delete it."""
    faulty = versions.deleting_on_new_api_version(version)
    if faulty is None:
        return None
    pairs = (
        (diff.before, diff.after)
        for diff in compared
        if diff.before and diff.after and not diff.after.hook
    )
    addresses = [
        after.address for before, after in pairs if before.ref.api_version != after.ref.api_version
    ]
    if not addresses:
        return None
    return Reason(
        "tool-too-old",
        f"helm {faulty} deletes an object whose apiVersion changes, and the chart changes that of {join_names(addresses)}",  # noqa: E501
        f"Install helm {versions.KEEPS_ON_NEW_API_VERSION} or newer.",
        names={
            "tool": "helm",
            "found": faulty,
            "needed": versions.KEEPS_ON_NEW_API_VERSION,
            "objects": ", ".join(addresses),
        },
    )


def failed_install(client: HelmClient, reason: Reason, mode: RenderMode) -> Reason:
    """Return why a render failed. Helm names one object that lacks the release's marks; a person needs them all."""
    if reason.id != "not-owned":
        return reason
    if "owner" in reason.names:
        namespace = reason.names.get("owner_namespace", client.target.namespace)
        step = release_option_advice(reason.names["owner"], namespace)
        if {"kind", "object"} <= reason.names.keys():
            metadata = {"name": reason.names["object"], "namespace": reason.names.get("namespace")}
            owned = LiveObject({"kind": reason.names["kind"], "metadata": metadata})
            step += f" {release_move_advice(owned, client.target.release, client.target.namespace)}"
        return replace(reason, next_step=step)
    told = unserved.capabilities(client, mode)
    if not isinstance(told, Capabilities):
        return reason
    rendered = client.read_render(client.run(client.commands.trial_render(mode, told=told)))
    if isinstance(rendered, Reason):
        return reason
    items = [item for item in rendered if item.made_by("install")]
    client.spare_names(items)
    live = lookup.read(client, (item.ref for item in items))
    if isinstance(live, Reason):
        return reason
    hooks = foreign_objects(client, (item for item in items if item.hook), live, None)
    free = [found for found in hooks if not any(owning_release(found))]
    whole = ownership_refusal(compare((), items), live, client.target, free)
    return replace(whole, exit_code=reason.exit_code) if whole else reason


def other_version(client: HelmClient, asked: Running | None) -> Reason | None:
    """Return the reason where helm takes another version than ``options.version``, or None (decision 0095).

    Helm takes the nearest one of a repository whose index has it only without its build metadata, and whatever a
    digest names. Where helm can't tell, nothing is concluded: the render tells of a chart that is not there.
    """
    outcome = asked.wait() if asked is not None else None
    if outcome is None or not succeeded(outcome):
        return None
    try:
        chart = goyaml.load(outcome.stdout.decode("utf-8", "replace"))
    except goyaml.UnreadableYAML:
        return None
    found, stated = as_string(as_mapping(chart).get("version")), client.target.version or ""
    if not found or found.removeprefix("v") == stated.removeprefix("v"):
        return None
    named = found if len(found) <= _LONGEST_VERSION and found.isprintable() else "another one"
    return Reason(
        "preparation-failed",
        f"the version {stated} of {client.target.chart} is not there: helm takes {named} in its place",
        "State the version that is there in options.version.",
        names={"chart": client.target.chart, "version": stated, "found": named},
    )


def unserved_version(
    target: HelmTarget,
    stored: Iterable[ChartManifest],
    rendered: Iterable[ChartManifest],
    live: ClusterState,
) -> Reason | None:
    """Return the reason where the stored revision has an apiVersion that is no longer served. Hooks don't count."""
    old = next((item for item in stored if not item.hook and item.ref in live.unserved), None)
    if old is None:
        return None
    kind, version = old.object.kind, old.object.api_version
    command = f"helm mapkubeapis {target.release} {target.namespace_flag()}"
    if is_built_in(old.object.group):
        how = f"`{command}`"
    else:
        new = next(
            (item.object.api_version for item in rendered if item.group_kind == old.group_kind), ""
        )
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
    entries = (
        f'{{deprecatedAPI: "{it % old}", newAPI: "{new and it % new}", removedInVersion: v1.0}}'
        for it in forms
    )
    return f"mappings: [{', '.join(entries)}]"
