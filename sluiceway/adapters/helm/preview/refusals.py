"""Fails a preview for problems that helm would find only in the deploy, or explain poorly."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import versions
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.comparison import ManifestDiff, compare, find_duplicates
from sluiceway.adapters.helm.crds.unserved import read_capabilities
from sluiceway.adapters.helm.hooks.ownership import find_foreign_objects
from sluiceway.adapters.helm.live.lookup import ClusterState, read_live_objects
from sluiceway.adapters.helm.live.ownership import check_ownership
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.helm_ownership import (
    owning_release,
    release_move_advice,
    release_option_advice,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, as_mapping, as_string, is_built_in
from sluiceway.adapters.versions import format_version
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.processes import Outcome

_MAX_VERSION_LENGTH = 128


def check_no_duplicates(rendered: Iterable[ChartManifest]) -> None:
    """Refuse an object that is rendered twice. A diff shows one, but a deploy applies both."""
    duplicate = next(find_duplicates(rendered), None)
    if duplicate is None:
        return

    first, second = duplicate
    templates = " and ".join(dict.fromkeys(filter(None, (first.source, second.source))))
    location = f" ({templates})" if templates else ""
    names = {"object": second.address}
    if second.source:
        names["file"] = second.source
    reason = Reason(
        "preparation-failed",
        f"the chart renders {second.address} twice{location}",
        "Rename or remove one of them: helm's diff shows only the first.",
        names=names,
    )
    raise StepFailed(reason)


def check_objects_have_names(diffs: Iterable[ManifestDiff]) -> None:
    """Refuse a new or changed object that lets the cluster generate its name."""
    for diff in diffs:
        manifest = diff.after
        if manifest is None or diff.op == "same":
            continue
        if manifest.object.name == manifest.object.metadata.get("generateName"):
            location = f" ({manifest.source})" if manifest.source else ""
            reason = Reason(
                "preparation-failed",
                f"the chart renders a {manifest.object.kind} with generateName{location}",
                "Give it a name. Without one, Sluiceway can't know what a deploy changes.",
                names={"file": manifest.source} if manifest.source else {},
            )
            raise StepFailed(reason)


def check_api_version_changes(helm_version: Outcome, diffs: Iterable[ManifestDiff]) -> None:
    """Refuse to change an object's apiVersion with a version of helm that would delete it."""
    buggy_version = versions.version_with_api_version_bug(helm_version)
    if buggy_version is None:
        return

    addresses = []
    for diff in diffs:
        if diff.before is None or diff.after is None or diff.after.is_hook:
            continue
        if diff.before.ref.api_version != diff.after.ref.api_version:
            addresses.append(diff.address)
    if not addresses:
        return

    needed = f"v{format_version(versions.API_VERSION_FIX)}"
    reason = Reason(
        "tool-too-old",
        f"helm {buggy_version} deletes an object whose apiVersion changes, and the chart changes "
        f"the apiVersion of {join_names(addresses)}",
        f"Install helm {needed} or newer.",
        names={
            "tool": "helm",
            "found": buggy_version,
            "needed": needed,
            "objects": ", ".join(addresses),
        },
    )
    raise StepFailed(reason)


def check_chart_version(client: HelmClient, show_chart: Outcome) -> None:
    """Refuse a remote chart if helm picks another version than ``options.version``.

    Helm ignores the version if the reference has a digest, and settles for a version without the
    requested build metadata. If ``helm show chart`` fails, the render reports the problem.
    """
    if not succeeded(show_chart):
        return
    try:
        metadata = goyaml.load(show_chart.stdout.decode("utf-8", "replace"))
    except goyaml.UnreadableYAML:
        return

    target = client.target
    requested = target.version or ""
    actual = as_string(as_mapping(metadata).get("version"))
    if not actual or actual.removeprefix("v") == requested.removeprefix("v"):
        return

    if len(actual) > _MAX_VERSION_LENGTH or not actual.isprintable():
        actual = "another one"
    reason = Reason(
        "preparation-failed",
        f"the version {requested} of {target.chart} does not exist: helm would use {actual} "
        "instead",
        "Set options.version to a version that exists.",
        names={"chart": target.chart, "version": requested, "found": actual},
    )
    raise StepFailed(reason)


def check_stored_versions_are_served(
    target: HelmTarget,
    stored: Iterable[ChartManifest],
    rendered: Sequence[ChartManifest],
    live: ClusterState,
) -> None:
    """Refuse a release that stores a plain object in an apiVersion which is no longer served."""
    for manifest in stored:
        if not manifest.is_hook and manifest.ref in live.unserved:
            kind, version = manifest.object.kind, manifest.object.api_version
            command = _format_mapkubeapis_command(target, manifest, rendered)
            reason = Reason(
                "preparation-failed",
                f"the release that helm stored has a {kind} in {version}, which the cluster no "
                "longer serves",
                "Changing the chart does not help. Rewrite the stored release with helm's plugin "
                f"mapkubeapis: {command}.",
                detail="kind-unknown",
                names={"kind": kind, "version": version, "release": target.release},
            )
            raise StepFailed(reason)


def _format_mapkubeapis_command(
    target: HelmTarget, outdated: ChartManifest, rendered: Sequence[ChartManifest]
) -> str:
    command = f"helm mapkubeapis {target.release} {target.namespace_flag()}"
    if is_built_in(outdated.object.group):
        return f"`{command}`"

    # The plugin knows only built-in kinds, so a custom kind needs a map file.
    kind = outdated.object.kind
    successors = [manifest for manifest in rendered if manifest.group_kind == outdated.group_kind]
    new_version = successors[0].object.api_version if successors else ""
    map_file = _format_map_file(kind, outdated.object.api_version, new_version)
    text = f"`{command} --mapfile=map.yaml`, where map.yaml contains `{map_file}`"
    if not new_version:
        text += f". That removes each {kind} from the release, and deletes none"
    return text


def _format_map_file(kind: str, old_version: str, new_version: str) -> str:
    # The plugin replaces text, so the two lines are listed in both orders.
    mappings = []
    for lines in (rf"apiVersion: %s\nkind: {kind}\n", rf"kind: {kind}\napiVersion: %s\n"):
        old = lines % old_version
        new = lines % new_version if new_version else ""
        mappings.append(f'{{deprecatedAPI: "{old}", newAPI: "{new}", removedInVersion: v1.0}}')
    return f"mappings: [{', '.join(mappings)}]"


def add_ownership_advice(client: HelmClient, reason: Reason, mode: RenderMode) -> Reason:
    """Improve the reason for a render that failed because one of its objects already exists."""
    if reason.id != "not-owned":
        return reason
    if "owner" in reason.names:
        return replace(reason, next_step=_advise_on_other_release(client.target, reason))

    # Helm names only the first object that lacks its annotations, but the user needs them all.
    try:
        capabilities = read_capabilities(client, mode)
        if capabilities is None:
            return reason
        outcome = client.run(client.commands.trial_render(mode, capabilities=capabilities))
        rendered = client.read_render(outcome)
        installed = [manifest for manifest in rendered if manifest.is_applied_on("install")]
        client.exempt_names(installed)
        live = read_live_objects(client, [manifest.ref for manifest in installed])
    except StepFailed:
        return reason

    hooks = [manifest for manifest in installed if manifest.is_hook]
    foreign_objects = find_foreign_objects(client, hooks, live, last=None)
    unowned_hooks = [obj for obj in foreign_objects if not any(owning_release(obj))]
    try:
        check_ownership(compare((), installed), live, client.target, unowned_hooks)
    except StepFailed as error:
        return replace(error.reason, exit_code=reason.exit_code)
    return reason


def _advise_on_other_release(target: HelmTarget, reason: Reason) -> str:
    names = reason.names
    advice = release_option_advice(names["owner"], names.get("owner_namespace", target.namespace))
    if "kind" not in names or "object" not in names:
        return advice

    metadata = {"name": names["object"], "namespace": names.get("namespace")}
    obj = LiveObject({"kind": names["kind"], "metadata": metadata})
    return f"{advice} {release_move_advice(obj, target.release, target.namespace)}"
