"""Writes the notes of a row: what a deploy starts from, what it skips, and what a failure does."""

from collections.abc import Iterator
from typing import Any

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.chart.private_values import spell_with_exponent
from sluiceway.adapters.helm.chart.values import read_documents
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.comparison import comparable_tree
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import (
    ClusterState,
    has_namespace,
    key_ref,
    namespace_ref,
    read_live_objects,
)
from sluiceway.adapters.helm.manifests import HOOK_ANNOTATION, decode_secret, index_plain_objects
from sluiceway.adapters.helm.preview.plan import find_rollback_blocker
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import DEPLOYED, SUPERSEDED, Release
from sluiceway.adapters.helm.rollback import rollback_notes
from sluiceway.adapters.kubernetes.helm_ownership import is_applied_by_helm
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path, write_path
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, get_at_path, leaf_paths

_UNKNOWN_HOOK_WARNING = "skipping unknown hook"
"""Helm logs this, without the object's name, when it leaves such a hook out of a render."""


def row_notes(client: HelmClient, readings: ReleaseReadings) -> Iterator[str]:
    """Yield the notes that any row can have, even one that is in sync."""
    if _UNKNOWN_HOOK_WARNING in readings.render_outcome.stderr:
        yield (
            f"helm skips an object of the chart that has an unknown event in {HOOK_ANNOTATION}, "
            "and never creates or runs it. The job log shows the event"
        )

    yield from client.target.ignored.unmatched_notes(
        diff.after.object for diff in readings.diffs if diff.after and not diff.after.is_hook
    )
    yield from _hook_notes(readings)
    yield from _large_number_notes(client, readings)

    changed = {diff.address for diff in readings.diffs if diff.op != "same"}
    revision_dependent = [
        address for address in readings.random_values.revision_dependent if address in changed
    ]
    if revision_dependent:
        yield (
            f"the chart uses .Release.Revision for {join_names(revision_dependent)}: the stack "
            "stays pending as long as each new revision changes an object"
        )

    if not readings.crds.manifests and all(manifest.is_test_hook for manifest in readings.rendered):
        consequence = "" if readings.base else ": no release is installed"
        yield f"the chart renders no object with these values{consequence}"


def _large_number_notes(client: HelmClient, readings: ReleaseReadings) -> Iterator[str]:
    render = readings.render_outcome.stdout
    keys = [
        key
        for key, setting in sorted(client.workplace.settings.items())
        if any(text.encode() in render for text in spell_with_exponent(setting.value))
    ]
    if keys:
        yield (
            f"helm renders the number in {join_names(keys)} with an exponent, as in 1.234567e+06. "
            "Make it a string, or convert it in the template with `int64`"
        )


def _hook_notes(readings: ReleaseReadings) -> Iterator[str]:
    """Explain the hooks that a deploy treats differently than the row suggests."""
    plain_objects = index_plain_objects(readings.rendered)
    deleted = [diff.address for diff in readings.diffs if diff.op == "delete"]
    deleted_addresses = set(deleted)
    for diff in readings.diffs:
        if diff.op != "forget" or not diff.manifest.is_hook:
            continue
        if diff.address in plain_objects:
            yield (
                f"the chart drops the hook {diff.address}, and keeps the plain object of that name"
            )
        elif diff.address not in deleted_addresses:
            yield (
                f"{diff.address} is no longer in the chart, but stays in the cluster if it "
                "exists, because helm does not delete a hook that a chart drops"
            )

    new_hooks = {hook.address for hook in readings.rendered if hook.is_hook}
    new_hooks -= {hook.address for hook in readings.stored if hook.is_hook}
    if converted := [address for address in deleted if address in new_hooks]:
        yield (
            "these objects become hooks, so the upgrade deletes the existing ones: "
            f"{', '.join(converted)}"
        )

    if only_stored := readings.only_stored_hooks:
        yield (
            f"these hooks do not run on {readings.event}, so this deploy only stores them with "
            f"the release ({', '.join(only_stored)})"
        )


def deploy_notes(
    client: HelmClient, readings: ReleaseReadings, forecast: Forecast
) -> Iterator[str]:
    """Yield the notes of a row that has something to deploy."""
    if readings.last is None:
        yield from _missing_namespace_notes(client, readings.live)
    elif not readings.starts_from_last_revision:
        yield _describe_release_state(client, readings.last, readings.base)
        yield from _leftover_notes(readings, readings.last)

    if readings.base is not None:
        yield from dropped_value_notes(client, readings.base, is_helm_3=readings.is_helm_3)
    yield from rollback_notes(client.target, find_rollback_blocker(client, readings, forecast))


def _missing_namespace_notes(client: HelmClient, live: ClusterState) -> Iterator[str]:
    """Warn of an install without a namespace. That is no failure: another stack may create it."""
    target = client.target
    if target.create_namespace or not live.knows(key_ref(target)) or has_namespace(target, live):
        return
    try:
        answer = read_live_objects(client, [namespace_ref(target)])
    except StepFailed:
        return

    if not has_namespace(target, answer):
        finding = "does not seem to exist" if answer.denied else "does not exist"
        yield (
            f"the namespace {target.namespace} {finding}: the deploy fails, unless an earlier "
            "stack creates it or this one has createNamespace: true"
        )


def _describe_release_state(client: HelmClient, last: Release, base: Release | None) -> str:
    state = f"the release {client.target.release} is {last.state} since revision {last.revision}"
    if base is None:
        return f"{state}: a deploy installs it again"
    if base is last:
        return (
            f"{state}: no revision is deployed, so the row compares with that revision, which may "
            "have been applied only in part. `sluiceway drift` checks the cluster"
        )
    return (
        f"{state}: revision {base.revision} is deployed, and the row compares with it, so it omits "
        "what the last revision left in the cluster. `sluiceway drift` checks the cluster"
    )


def _leftover_notes(readings: ReleaseReadings, last: Release) -> Iterator[str]:
    """Describe what a failed revision left that the next deploy neither completes nor removes."""
    compared = {diff.address for diff in readings.diffs}
    orphans = [
        manifest.address
        for manifest in last.manifests
        if not manifest.is_hook
        and manifest.address not in compared
        and readings.live.get(manifest.ref)
    ]
    if orphans:
        yield (
            f"revision {last.revision} left objects that are not in the chart, and no deploy "
            f"deletes them: {', '.join(orphans)}"
        )

    if fields := list(_find_leftover_fields(readings, last)):
        yield (
            f"revision {last.revision} set fields that are not in the chart. Helm may leave them, "
            f"so remove them by hand: {join_names(fields)}"
        )

    skipped_hooks = [
        manifest.address
        for manifest in readings.rendered
        if manifest.is_applied_on("install") and not manifest.is_applied_on(readings.event)
    ]
    if skipped_hooks and readings.history.find_newest(DEPLOYED, SUPERSEDED) is None:
        yield (
            "the install never finished, and this deploy is an upgrade, which does not run these "
            f"install hooks: {', '.join(skipped_hooks)}"
        )


def _find_leftover_fields(readings: ReleaseReadings, last: Release) -> Iterator[str]:
    """Yield the live fields that only the failed revision sets.

    A client-side upgrade removes only the fields of the revision that it starts from.
    """
    failed_manifests = index_plain_objects(last.manifests)
    for diff in readings.diffs:
        if diff.after is None or diff.after.is_hook or diff.address not in failed_manifests:
            continue
        failed = failed_manifests[diff.address]
        live_object = readings.live.get(failed.ref)
        if live_object is None or is_applied_by_helm(live_object):
            continue

        known_trees = [comparable_tree(diff.before), comparable_tree(diff.after)]
        paths = [
            path
            for path in leaf_paths(comparable_tree(failed))
            if _has_path(live_object.tree, path) and not _any_has_path(known_trees, path)
        ]
        fields = [write_path(path[:1] if live_object.is_secret else path) for path in paths]
        for field in dict.fromkeys(fields):
            yield f"{field} of {diff.address}"


def dropped_value_notes(client: HelmClient, base: Release, *, is_helm_3: bool) -> Iterator[str]:
    """Name the values of the release that no values file sets. Every deploy resets the values."""
    stored_paths = [
        path for path in leaf_paths(base.value_keys) if get_at_path(base.value_keys, path) != {}
    ]
    if not stored_paths:
        return
    documents = _read_values_documents(client, is_helm_3=is_helm_3)
    dropped_paths = [path for path in stored_paths if not _any_has_path(documents, path)]
    if not dropped_paths:
        return

    # A chart can turn a map of values into the keys of a Secret, which a row never shows.
    secret_keys: set[object] = set()
    for manifest in base.manifests:
        if manifest.object.is_secret:
            secret_keys.update(decode_secret(manifest.tree).get("data", ()))
    names = sorted_unique(write_path(_cut_before(path, secret_keys)) for path in dropped_paths)

    target = client.target
    yield (
        "this deploy drops values that the release has but the stack's values files lack: "
        f"{join_names(names)}. To keep them, copy them from `helm get values {target.release} "
        f"{target.namespace_flag()} --revision={base.revision}` into a file of options.valuesFiles"
    )


def _read_values_documents(client: HelmClient, *, is_helm_3: bool) -> list[Any]:
    """Return the documents that helm uses. Helm 3 reads only the first one of each file."""
    workplace = client.workplace
    private = client.private_values
    files = [file.documents for file in private.files]
    plain_names = [name for name in client.target.values_files if name not in private.decrypted]
    files += [read_documents(workplace.directory / name, workplace.root) for name in plain_names]

    documents = []
    for file_documents in files:
        non_empty = list(filter(None, file_documents))
        documents += non_empty[:1] if is_helm_3 else non_empty
    return documents


def _cut_before(path: Path, keys: set[object]) -> Path:
    """End a path before the first of ``keys``, but keep its first segment."""
    for index in range(1, len(path)):
        if path[index] in keys:
            return path[:index]
    return path


def _has_path(tree: Any, path: Path) -> bool:
    return get_at_path(tree, path) is not MISSING


def _any_has_path(trees: list[Any], path: Path) -> bool:
    return any(_has_path(tree, path) for tree in trees)
