"""The notes of a row: what a deploy starts from, what it leaves undone, and what happens if it fails."""

from collections.abc import Iterator
from itertools import islice, takewhile

from sluiceway.adapters.helm import rollback
from sluiceway.adapters.helm.chart.values import documents_of
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.comparison import comparable
from sluiceway.adapters.helm.hooks.effects import skipped
from sluiceway.adapters.helm.live import lookup
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import ClusterState, has_namespace, key_ref, namespace_ref
from sluiceway.adapters.helm.manifests import decoded_secret
from sluiceway.adapters.helm.preview.plan import rollback_objection
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import DEPLOYED, SUPERSEDED, Release
from sluiceway.adapters.kubernetes.helm_ownership import is_applied_by_helm
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import write_path
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, get_at_path, leaf_paths


def deploy_notes(
    client: HelmClient, readings: ReleaseReadings, expected: Forecast
) -> Iterator[str]:
    """Yield the notes of a row that has something to deploy."""
    if readings.release is None:
        yield from _missing_namespace(client, readings.live)
    elif not readings.same_start:
        yield _state(client, readings.release, readings.start)
        yield from _loose_ends(readings, readings.release)
    if readings.start is not None:
        yield from dropped_values(client, readings.start, helm_3=readings.helm_3)
    yield from rollback.notes(client.target, rollback_objection(client, readings, expected))


def _state(client: HelmClient, last: Release, start: Release | None) -> str:
    since = f"the release {client.target.release} is {last.state} since revision {last.revision}"
    if start is None:
        return f"{since}: a deploy installs it anew"
    if start is last:
        return (
            f"{since}: no revision is deployed, and the row compares with that one, which may not have gone out "
            "whole. `sluiceway drift` asks the cluster"
        )
    return (
        f"{since}: revision {start.revision} is deployed, and the row compares with the deployed one: what the last "
        "one left in the cluster is not on it. `sluiceway drift` asks the cluster"
    )


def _loose_ends(readings: ReleaseReadings, last: Release) -> Iterator[str]:
    """Say what of a revision that is not deployed the next one neither finishes nor takes away."""
    known = {it.address for it in readings.compared}
    there = (item.address for item in last.items if not item.hook and readings.live.get(item.ref))
    if left := [address for address in there if address not in known]:
        yield f"left by revision {last.revision} and not in the chart, so no deploy deletes it: {', '.join(left)}"
    if fields := list(_added_fields(readings, last)):
        yield (
            f"set by revision {last.revision} and not in the chart, and helm may leave it (take it out by hand): "
            f"{join_names(fields)}"
        )
    skipped = [
        item.address
        for item in readings.items
        if item.made_by("install") and not item.made_by(readings.event)
    ]
    if skipped and readings.history.newest(DEPLOYED, SUPERSEDED) is None:
        yield f"the install never ended, and this deploy is an upgrade, which does not run: {', '.join(skipped)}"


def _added_fields(readings: ReleaseReadings, last: Release) -> Iterator[str]:
    """Yield the live fields that only ``last`` states: a client-side upgrade takes out only what its start had."""
    failed = {item.key: item for item in last.items if not item.hook}
    for it in readings.compared:
        item = failed.get(it.after.key) if it.after else None
        live = readings.live.get(item.ref) if item else None
        if not item or not live or is_applied_by_helm(live):
            continue
        known = [comparable(side) for side in (it.before, it.after) if side]
        there = (
            path
            for path in leaf_paths(comparable(item))
            if get_at_path(live.tree, path) is not MISSING
        )
        added = (
            path for path in there if all(get_at_path(tree, path) is MISSING for tree in known)
        )
        written = dict.fromkeys(write_path(path[:1] if live.is_secret else path) for path in added)
        yield from (f"{path} of {it.address}" for path in written)


def dropped_values(client: HelmClient, start: Release, *, helm_3: bool) -> Iterator[str]:
    """Name the values of revision ``start`` that no values file sets: every deploy resets the values."""
    given = [path for path in leaf_paths(start.given) if get_at_path(start.given, path) != {}]
    read = (
        documents_of(client.place.directory / file, client.place.root)
        for file in client.target.values_files
    )
    files = [
        it
        for found in (read if given else ())
        for it in islice(filter(None, found), 1 if helm_3 else None)
    ]
    lost = [path for path in given if all(get_at_path(file, path) is MISSING for file in files)]
    if not lost:
        return
    # A chart may make the keys of a Secret of a map of values, and no row shows those.
    secret = {
        key
        for it in start.items
        if it.object.is_secret
        for key in decoded_secret(it.tree).get("data", ())
    }
    names = sorted_unique(
        write_path((top, *takewhile(lambda key: key not in secret, rest))) for top, *rest in lost
    )
    yield (
        f"this deploy drops values that the release was given and the stack lacks: {join_names(names)}. To keep them, copy "  # noqa: E501
        f"them from `helm get values {client.target.release} {client.target.namespace_flag()} "
        f"--revision={start.revision}` into a file of options.valuesFiles"
    )


def _missing_namespace(client: HelmClient, live: ClusterState) -> Iterator[str]:
    """Say that a first deploy lacks its namespace. That fails no preview: an earlier stack may make it."""
    target = client.target
    if target.create_namespace or not live.knows(key_ref(target)) or has_namespace(target, live):
        return
    asked = lookup.read(client, [namespace_ref(target)])
    if isinstance(asked, ClusterState) and not has_namespace(target, asked):
        yield (
            f"the namespace {target.namespace} {'seems not to be' if asked.denied else 'is not'} there: the deploy "
            "fails, unless an earlier stack makes it or this one has createNamespace: true"
        )


def row_notes(client: HelmClient, readings: ReleaseReadings) -> Iterator[str]:
    """Yield the notes that any row may have, also one in sync."""
    yield from skipped(readings.render.stderr)
    yield from client.target.ignored.unmatched_notes(
        it.after.object for it in readings.compared if it.after and not it.after.hook
    )
    yield from _hook_notes(readings)
    changed = {diff.address for diff in readings.compared if diff.op != "same"}
    if by_revision := [address for address in readings.drawn.by_revision if address in changed]:
        yield (
            f"the chart uses .Release.Revision for {join_names(by_revision)}: the stack stays pending as long as each new "  # noqa: E501
            "revision changes an object"
        )
    if not readings.crds.items and all(item.only_a_test for item in readings.items):
        yield "the chart renders no object with these values" + (
            "" if readings.start else ": no release is installed"
        )


def _hook_notes(readings: ReleaseReadings) -> Iterator[str]:
    """Say of which hooks a deploy does something else than the row suggests."""
    plain = {item.address for item in readings.items if not item.hook}
    deleted = {diff.address for diff in readings.compared if diff.op == "delete"}
    for dropped in (it.address for it in readings.compared if it.op == "forget" and it.either.hook):
        if dropped in plain:
            yield f"the chart drops the hook {dropped}, and keeps the plain object of that name"
        elif dropped not in deleted:
            yield (
                f"{dropped} is no longer in the chart, and stays in the cluster if it is there: "
                "a hook, which helm never deletes for that"
            )
    hooks = {item.address for item in readings.items if item.hook}
    hooks -= {item.address for item in readings.stored if item.hook}
    turned = [it.address for it in readings.compared if it.op == "delete" and it.address in hooks]
    if turned:
        yield f"becomes a hook, and an upgrade deletes the object that the release had: {', '.join(turned)}"
    if idle := only_stored_hooks(readings):
        yield f"a hook that no {readings.event} runs: this deploy only stores it with the release ({', '.join(idle)})"


def only_stored_hooks(readings: ReleaseReadings) -> list[str]:
    """Return the addresses of the new and changed hooks that this deploy does not run."""
    changed = (it.after for it in readings.compared if it.op in ("create", "update"))
    return [
        item.address for item in changed if item is not None and not item.made_by(readings.event)
    ]
