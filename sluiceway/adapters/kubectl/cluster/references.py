"""Names objects and kinds for kubectl, in files and on the command line."""

import json
from collections.abc import Iterable

from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubernetes.digests import KEY_CONFIG_MAP
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    ObjectRef,
    Tree,
    api_group,
    is_cluster_scoped,
)


def format_names_file(refs: Iterable[ObjectRef]) -> bytes:
    """Return a file for ``kubectl get -f`` that names objects, without any of their content."""
    items = [_build_stub(ref) for ref in refs]
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": items}).encode()


def format_key_file(stack_namespace: str | None, manifests: Iterable[Manifest]) -> bytes:
    """Return a file that names the ConfigMap whose uid is the key of the seals.

    The ConfigMap is taken from the stack's namespace, or else from the first namespace that the
    manifests name. The context's namespace is the last resort, because the job that deploys may
    have another one than the job that previews.
    """
    # Without a namespace in the file, kubectl uses that of `--namespace` or of the context.
    namespace = None
    if not stack_namespace:
        declared_namespaces = [
            manifest.namespace
            for manifest in manifests
            if manifest.namespace and not is_cluster_scoped(manifest.group, manifest.kind)
        ]
        namespace = min(declared_namespaces, default=None)

    ref = ObjectRef("v1", "ConfigMap", namespace, KEY_CONFIG_MAP)
    return json.dumps(_build_stub(ref)).encode()


def versioned_resource(source: ObjectRef | LiveObject) -> str:
    return format_resource(source.api_version, source.kind)


def format_resource(api_version: str, kind: str) -> str:
    """Name a kind at one version for ``kubectl get``: ``Deployment.v1.apps`` or ``Pod.v1.``."""
    group = api_group(api_version)
    version = api_version.removeprefix(f"{group}/")
    return f"{kind}.{version}.{group}"


def _build_stub(ref: ObjectRef) -> Tree:
    metadata = {"name": ref.name}
    if ref.namespace:
        metadata["namespace"] = ref.namespace
    return {"apiVersion": ref.api_version, "kind": ref.kind, "metadata": metadata}
