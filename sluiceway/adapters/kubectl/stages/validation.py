"""Finds mistakes in deferred objects during the preview, so that no deploy fails halfway."""

from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_by_name
from sluiceway.adapters.kubectl.errors import ERRORS
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.stages.dependencies import Dependencies, is_namespace_address
from sluiceway.adapters.kubernetes import ciphertext, crd
from sluiceway.adapters.kubernetes.managed_fields import managed_entries
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.model.paths import Path, write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.model.trees import get_at_path


def find_schema_error(
    manifest: Manifest, live: LiveObject | None, definition: LiveObject
) -> Reason | None:
    """Check a manifest and its live object against the CRD that the set brings for them."""
    if error := _find_manifest_error(manifest, definition) or _find_null(
        manifest, live, definition
    ):
        return error
    if crd.has_conversion_webhook(definition):
        return _find_dropped_version(manifest, live, definition) if live else None

    # Without a conversion webhook, the object must fit the storage version as it is.
    storage_version = crd.storage_version(definition)
    unstored = crd.undeclared_fields(LiveObject(manifest.tree), definition, storage_version)
    if fields := _format_paths(unstored):
        problem = (
            f"would lose {fields}: it is stored as {storage_version}, whose schema lacks that field"
        )
        next_step = f"Declare it there too, or give {manifest.api_version} storage: true."
        return _manifest_error(manifest, problem, next_step, field=fields)

    mistyped = crd.mistyped_fields(live, definition, manifest.api_version) if live else []
    if fields := _format_paths(mistyped):
        problem = (
            f"has {fields} in the cluster with the old type, and can't be applied once its "
            "definition has the new one"
        )
        next_step = (
            "Deploy the object without that field first, or give the new field a different name."
        )
        return _manifest_error(manifest, problem, next_step, field=fields)
    return None


def check_namespaces(
    kubectl: Kubectl, manifests: Sequence[Manifest], dependencies: Dependencies
) -> None:
    """Check the namespaces of objects that kubectl can't handle at all, as their kind is new."""
    stack_namespace = kubectl.target.namespace
    first_by_external_namespace: dict[str, Manifest] = {}
    for manifest in manifests:
        namespace = dependencies.namespace_of(manifest)
        if not namespace:
            continue
        if stack_namespace and namespace != stack_namespace:
            problem = f"names the namespace {namespace}, but options.namespace is {stack_namespace}"
            next_step = ERRORS["other-namespace"].format_next_step()
            names = {"found": namespace, "namespace": stack_namespace}
            raise StepFailed(_manifest_error(manifest, problem, next_step, **names))
        if not any(map(is_namespace_address, dependencies.required_by(manifest))):
            first_by_external_namespace.setdefault(namespace, manifest)
    _check_namespaces_exist(kubectl, first_by_external_namespace)


def _check_namespaces_exist(kubectl: Kubectl, manifest_by_namespace: dict[str, Manifest]) -> None:
    refs = [ObjectRef("v1", "Namespace", None, name) for name in manifest_by_namespace]
    try:
        existing = {live.name for live in read_by_name(kubectl, refs, quiet=True)}
    except StepFailed:
        # The account does not have to be allowed to read namespaces.
        return

    if namespace := min(manifest_by_namespace.keys() - existing, default=None):
        reason = _manifest_error(
            manifest_by_namespace[namespace],
            f"goes to the namespace {namespace}, which does not exist",
            ERRORS["namespace-missing"].format_next_step(),
            namespace=namespace,
        )
        raise StepFailed(replace(reason, detail="namespace-missing"))


def _find_manifest_error(manifest: Manifest, definition: LiveObject) -> Reason | None:
    declared = LiveObject(manifest.tree)
    unknown_paths = crd.undeclared_fields(declared, definition)
    if error := ciphertext.undeclared_sops_reason(manifest.tree, unknown_paths, manifest.location):
        return error
    if fields := _format_paths(unknown_paths):
        problem = (
            f"has the field {fields}, which its CustomResourceDefinition in this stack does not "
            "declare"
        )
        next_step = "Remove the field, or correct its name."
        return _manifest_error(manifest, problem, next_step, field=fields)
    if fields := _format_paths(crd.mistyped_fields(declared, definition, manifest.api_version)):
        problem = (
            f"has a different type in {fields} than its CustomResourceDefinition in this stack "
            "declares"
        )
        next_step = ERRORS["wrong-type-of-field"].format_next_step()
        return _manifest_error(manifest, problem, next_step, field=fields)
    return None


def _find_null(
    manifest: Manifest, live: LiveObject | None, definition: LiveObject
) -> Reason | None:
    """Refuse a null that the server would. It is no removal, but a map can survive the merge."""
    paths = [
        path
        for path in crd.forbidden_nulls(LiveObject(manifest.tree), definition)
        if live is None or not isinstance(get_at_path(live.tree, path), dict)
    ]
    if not paths:
        return None
    fields = _format_paths(paths)
    problem = f"sets {fields} to null, which its CustomResourceDefinition in this stack forbids"
    return _manifest_error(manifest, problem, "To remove a field, leave it out.", field=fields)


def _find_dropped_version(
    manifest: Manifest, live: LiveObject, definition: LiveObject
) -> Reason | None:
    """Refuse to drop a version that the managed fields name, or every later apply would fail."""
    entry_versions = {entry.api_version for entry in managed_entries(live)}
    versions = join_names(sorted(entry_versions - crd.versions(definition).keys()))
    if not versions:
        return None
    problem = (
        f"was last written as {versions}, and can't be applied once its CustomResourceDefinition "
        "drops that version"
    )
    next_step = (
        "Keep the version listed, with served: false, until the object's managed fields no "
        "longer name it."
    )
    return _manifest_error(manifest, problem, next_step, version=versions)


def _format_paths(paths: list[Path]) -> str:
    return join_names([write_path(path) for path in paths])


def _manifest_error(manifest: Manifest, problem: str, next_step: str, **extra_names: str) -> Reason:
    what = f"{manifest.location}: {manifest.kind} {manifest.name} {problem}"
    names = {
        "kind": manifest.kind,
        "object": manifest.name,
        "file": manifest.file,
        "line": str(manifest.line),
        **extra_names,
    }
    return Reason("preparation-failed", what, next_step, names=names)
