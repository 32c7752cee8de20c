"""Errors in objects that the cluster can't check yet, found before the first stage is applied."""

from collections.abc import Sequence

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_named
from sluiceway.adapters.kubectl.errors import ERRORS
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.stages.dependencies import Needs, is_namespace
from sluiceway.adapters.kubernetes import ciphertext, crd
from sluiceway.adapters.kubernetes.managed_fields import managed_entries
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.model.paths import Path, write_path
from sluiceway.model.reasons import Detail, Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names


def schema_error(
    manifest: Manifest, live: LiveObject | None, definition: LiveObject
) -> Reason | None:
    """Check a manifest and its live object against the set's own definition of their kind."""
    stated, version, stored = (
        LiveObject(manifest.tree),
        manifest.api_version,
        crd.storage_version(definition),
    )
    undeclared = crd.undeclared_fields(stated, definition)
    if encrypted := ciphertext.undeclared_sops_reason(manifest.tree, undeclared, manifest.place):
        return encrypted
    if field := _fields(undeclared):
        what = f"has the field {field}, which its CustomResourceDefinition in this stack does not declare"
        return _wrong(manifest, what, "Take the field out, or correct its name.", field=field)
    if field := _fields(crd.mistyped_fields(stated, definition, version)):
        what = (
            f"has another type in {field} than its CustomResourceDefinition in this stack declares"
        )
        return _wrong(manifest, what, ERRORS["wrong-type-of-field"].format_next_step(), field=field)
    if crd.has_conversion_webhook(definition):
        return _stranded(manifest, live, definition) if live else None
    if field := _fields(crd.undeclared_fields(stated, definition, stored)):
        what = f"would lose {field}: it is stored as {stored}, which does not declare that"
        return _wrong(
            manifest, what, f"Declare it there too, or give {version} storage: true.", field=field
        )
    if live and (field := _fields(crd.mistyped_fields(live, definition, version))):
        what = f"has {field} in the cluster with the old type, and can't be applied once its definition has the new one"
        return _wrong(
            manifest,
            what,
            "Deploy the object without that field first, or give the new one another name.",
            field=field,
        )
    return None


def _fields(paths: list[Path]) -> str:
    return join_names([write_path(path) for path in paths])


def _stranded(manifest: Manifest, live: LiveObject, definition: LiveObject) -> Reason | None:
    """Refuse to drop a version that an object's managed fields name: the server would fail each apply from then on."""
    version = join_names(
        sorted(
            {entry.api_version for entry in managed_entries(live)} - crd.versions(definition).keys()
        )
    )
    what = f"was last written as {version}, and can't be applied once its CustomResourceDefinition drops that version"
    step = "Keep the version listed, with served: false, until the object's managed fields no longer name it."
    return _wrong(manifest, what, step, version=version) if version else None


def namespace_error(kubectl: Kubectl, manifests: Sequence[Manifest], needs: Needs) -> Reason | None:
    """Check the namespaces of objects that kubectl can't be asked about at all."""
    option = kubectl.target.namespace
    elsewhere: dict[str, Manifest] = {}
    for manifest in manifests:
        namespace = needs.namespace(manifest)
        if namespace and option and namespace != option:
            what = f"names the namespace {namespace}, and the stack's option is {option}"
            return _wrong(
                manifest,
                what,
                ERRORS["other-namespace"].format_next_step(),
                found=namespace,
                namespace=option,
            )
        if namespace and not any(map(is_namespace, needs.of(manifest))):
            elsewhere.setdefault(namespace, manifest)
    named = [ObjectRef("v1", "Namespace", None, name) for name in elsewhere]
    found = read_named(kubectl, named, tried=True)
    if isinstance(found, Failure):
        return None  # the account need not be one that may read namespaces
    for namespace in sorted(elsewhere.keys() - {each.name for each in found}):
        what = f"goes to the namespace {namespace}, which is not there"
        return _wrong(
            elsewhere[namespace],
            what,
            ERRORS["namespace-missing"].format_next_step(),
            "namespace-missing",
            namespace=namespace,
        )
    return None


def _wrong(
    manifest: Manifest, what: str, step: str, detail: Detail | None = None, /, **names: str
) -> Reason:
    return Reason(
        "preparation-failed",
        f"{manifest.place}: {manifest.kind} {manifest.name} {what}",
        step,
        detail=detail,
        names={
            "kind": manifest.kind,
            "object": manifest.name,
            "file": manifest.file,
            "line": str(manifest.line),
        }
        | names,
    )
