"""Finds the objects of a set that must exist before the API server accepts others of the set.

An object depends on its Namespace and on the CRD of its kind. A Pod also depends on its
ServiceAccount, PriorityClass and RuntimeClass, and a role binding on its role.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import parse_object_stream
from sluiceway.adapters.kubectl.cluster.live_objects import read_by_name
from sluiceway.adapters.kubectl.cluster.references import format_key_file
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.private_files import NAMES_FILE
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    as_mapping,
    as_string,
    format_address,
    is_cluster_scoped,
)

_RBAC_GROUP = "rbac.authorization.k8s.io"


class Dependencies:
    """The dependencies within one set. Its methods return manifests by their address."""

    def __init__(self, manifests: Sequence[Manifest], default_namespace: str | None) -> None:
        self._manifests = manifests
        self._default_namespace = default_namespace
        self._definitions = crd.index_by_kind(LiveObject(manifest.tree) for manifest in manifests)
        self._by_address = {self.address_of(manifest): manifest for manifest in manifests}

    def required_by(self, manifest: Manifest) -> dict[str, Manifest]:
        return {
            address: self._by_address[address]
            for address in self._referenced_addresses(manifest)
            if address in self._by_address
        }

    def all_required(self) -> dict[str, Manifest]:
        """Return everything that some object of the set may depend on."""
        required: dict[str, Manifest] = {}
        for manifest in self._manifests:
            required |= self.required_by(manifest)
        # Any Namespace may turn out to be the context's default.
        namespaces = filter(is_namespace_address, self._by_address)
        return required | {address: self._by_address[address] for address in namespaces}

    def find_definition(self, manifest: Manifest) -> LiveObject | None:
        """Return the set's CRD for an object, if it serves the object's version."""
        definition = self._definitions.get((manifest.group, manifest.kind))
        if definition and manifest.api_version in crd.served_schemas(definition):
            return definition
        return None

    def namespace_of(self, manifest: Manifest) -> str | None:
        """Return the namespace that an object will have, or None if it is cluster-scoped."""
        if definition := self.find_definition(manifest):
            is_namespaced = not crd.is_cluster_scoped(definition)
        else:
            is_namespaced = not is_cluster_scoped(manifest.group, manifest.kind)
        return (manifest.namespace or self._default_namespace) if is_namespaced else None

    def address_of(self, manifest: Manifest) -> str:
        namespace = self.namespace_of(manifest)
        return format_address(manifest.group, manifest.kind, namespace, manifest.name)

    def _referenced_addresses(self, manifest: Manifest) -> Iterator[str]:
        namespace = self.namespace_of(manifest)
        if namespace:
            yield namespace_address(namespace)
        if definition := self.find_definition(manifest):
            yield definition_address(definition)

        if (manifest.group, manifest.kind) == ("", "Pod"):
            spec = as_mapping(manifest.tree.get("spec"))
            account = as_string(spec.get("serviceAccountName") or spec.get("serviceAccount"))
            priority_class = as_string(spec.get("priorityClassName"))
            runtime_class = as_string(spec.get("runtimeClassName"))
            yield format_address("", "ServiceAccount", namespace, account or "default")
            yield format_address("scheduling.k8s.io", "PriorityClass", None, priority_class)
            yield format_address("node.k8s.io", "RuntimeClass", None, runtime_class)

        if manifest.group == _RBAC_GROUP and manifest.kind in ("RoleBinding", "ClusterRoleBinding"):
            role = as_mapping(manifest.tree.get("roleRef"))
            role_name = as_string(role.get("name"))
            if role.get("kind") == "Role":
                yield format_address(_RBAC_GROUP, "Role", namespace, role_name)
            else:
                yield format_address(_RBAC_GROUP, "ClusterRole", None, role_name)


def namespace_address(name: str) -> str:
    return format_address("", "Namespace", None, name)


def is_namespace_address(address: str) -> bool:
    return address.startswith(namespace_address(""))


def definition_address(definition: LiveObject) -> str:
    """Return the address of a CRD, ignoring any namespace in its manifest."""
    return format_address(definition.group, definition.kind, None, definition.name)


def silence_dependency_errors(kubectl: Kubectl) -> Kubectl:
    """Return a ``Kubectl`` that doesn't log errors about objects that the set itself brings."""
    fragments = list(kubectl.commands.expected_errors)
    dependencies = Dependencies(kubectl.manifests, kubectl.target.namespace)
    for manifest in dependencies.all_required().values():
        if manifest.kind == crd.KIND:
            _, kind = crd.defined_kind(LiveObject(manifest.tree))
            fragments += [
                f'no matches for kind "{kind}"',
                "ensure CRDs are installed first",
                f" {manifest.name} ",
                f"Kind={kind}): ",
                "  .spec.",
            ]
        else:
            fragments += [f'"{manifest.name}" not found', f"with name {manifest.name} was found"]
    commands = replace(kubectl.commands, expected_errors=tuple(dict.fromkeys(fragments)))
    return replace(kubectl, commands=commands)


# Dependencies that the cluster lacks


@dataclass(frozen=True)
class MissingDependencies:
    """The dependencies that are not in the cluster, or are CRDs with another schema there."""

    dependencies: Dependencies
    manifests: dict[str, Manifest]
    """The missing dependencies, by address."""
    live: dict[str, LiveObject]
    """All dependencies that exist, by address."""

    @cached_property
    def names(self) -> set[str]:
        return {manifest.name for manifest in self.manifests.values()}

    @cached_property
    def kinds(self) -> set[str]:
        """The kinds whose CRDs are missing or outdated."""
        declared = (LiveObject(manifest.tree) for manifest in self.manifests.values())
        return {kind for _, kind in crd.index_by_kind(declared)}

    def required_by(self, manifest: Manifest) -> dict[str, Manifest]:
        required = self.dependencies.required_by(manifest)
        return {address: required[address] for address in required if address in self.manifests}

    def served_version(self, manifest: Manifest) -> str | None:
        """Return a version at which an object's kind is served now, preferably its own."""
        definition = self.dependencies.find_definition(manifest)
        if definition is None:
            return manifest.api_version

        live_definition = self.live.get(definition_address(definition))
        served = crd.served_schemas(live_definition) if live_definition else {}
        if manifest.api_version in served:
            return manifest.api_version
        return next(reversed(served), None)

    def select_readable(self, manifests: Iterable[Manifest]) -> list[Manifest]:
        """Return the objects that can exist already, each at a version that is served now."""
        readable = []
        for manifest in manifests:
            lacks_namespace = any(map(is_namespace_address, self.required_by(manifest)))
            if not lacks_namespace and (version := self.served_version(manifest)):
                readable.append(replace(manifest, api_version=version))
        return readable


def read_missing_dependencies(kubectl: Kubectl) -> MissingDependencies | None:
    """Return what the cluster lacks. Returns None if it lacks nothing, or can't be read."""
    if not Dependencies(kubectl.manifests, kubectl.target.namespace).all_required():
        return None
    default_namespace = _resolve_default_namespace(kubectl)
    if default_namespace is None:
        return None

    dependencies = Dependencies(kubectl.manifests, default_namespace)
    required = dependencies.all_required()
    try:
        live_objects = read_by_name(kubectl, list(required.values()), quiet=True)
    except StepFailed:
        return None

    live_by_address = {live.address: live for live in live_objects}
    missing = {
        address: manifest
        for address, manifest in required.items()
        if _is_missing_or_outdated(manifest, live_by_address.get(address))
    }
    return MissingDependencies(dependencies, missing, live_by_address) if missing else None


def _resolve_default_namespace(kubectl: Kubectl) -> str | None:
    """Ask kubectl where it would put an object that names no namespace. Any object will do."""
    kubectl.files.write(NAMES_FILE, format_key_file(None, ()))
    objects = parse_object_stream(kubectl.run(kubectl.commands.resolve_namespaces()).stdout)
    return objects[0].namespace if objects else None


def _is_missing_or_outdated(manifest: Manifest, live: LiveObject | None) -> bool:
    if live is None:
        return True
    return manifest.kind == crd.KIND and bool(
        crd.schema_differences(LiveObject(manifest.tree), live)
    )
