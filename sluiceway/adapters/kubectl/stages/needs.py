"""Which objects of a set need which others of it before the API server accepts them."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.objects import LiveObject, address_of, is_of_the_cluster, mapping, text

_RBAC = "rbac.authorization.k8s.io"


class Needs:
    """The needs within one set. ``home`` is the namespace of objects that write none."""

    def __init__(self, manifests: Iterable[Manifest], home: str | None) -> None:
        self.manifests = tuple(manifests)
        self._home = home
        self._definitions = crd.by_kind(LiveObject(manifest.tree) for manifest in self.manifests)
        self._by_address = {self.address(manifest): manifest for manifest in self.manifests}

    def definition(self, manifest: Manifest) -> LiveObject | None:
        """Return the set's own CustomResourceDefinition of an object's kind, if it serves the object's version."""
        found = self._definitions.get((manifest.group, manifest.kind))
        return found if found and manifest.api_version in crd.schemas(found) else None

    def namespace(self, manifest: Manifest) -> str | None:
        """Return the namespace that an object goes to; None for one of the cluster, whatever it writes."""
        own = self.definition(manifest)
        has_none = crd.is_of_the_cluster(own) if own else is_of_the_cluster(manifest.group, manifest.kind)
        return None if has_none else manifest.namespace or self._home

    def address(self, manifest: Manifest) -> str:
        """Return the address that an object will have."""
        return address_of(manifest.group, manifest.kind, self.namespace(manifest), manifest.name)

    def of(self, manifest: Manifest) -> dict[str, Manifest]:
        """Return what an object needs of the set, by address."""
        return {address: self._by_address[address] for address in self._named(manifest) if address in self._by_address}

    def needed(self) -> dict[str, Manifest]:
        """Return all that some object may need, by address. Any Namespace may be the one of the context."""
        found = {address: each for manifest in self.manifests for address, each in self.of(manifest).items()}
        return found | {address: each for address, each in self._by_address.items() if is_namespace(address)}

    def _named(self, manifest: Manifest) -> Iterator[str]:
        namespace = self.namespace(manifest)
        if namespace:
            yield namespace_address(namespace)
        if definition := self.definition(manifest):
            yield self.definition_address(definition)
        if (manifest.group, manifest.kind) == ("", "Pod"):
            spec = mapping(manifest.tree.get("spec"))
            account = text(spec.get("serviceAccountName") or spec.get("serviceAccount")) or "default"
            yield address_of("", "ServiceAccount", namespace, account)
            yield address_of("scheduling.k8s.io", "PriorityClass", None, text(spec.get("priorityClassName")))
            yield address_of("node.k8s.io", "RuntimeClass", None, text(spec.get("runtimeClassName")))
        if manifest.group == _RBAC and manifest.kind in ("RoleBinding", "ClusterRoleBinding"):
            role = mapping(manifest.tree.get("roleRef"))
            kind, where = ("Role", namespace) if role.get("kind") == "Role" else ("ClusterRole", None)
            yield address_of(_RBAC, kind, where, text(role.get("name")))

    @staticmethod
    def definition_address(definition: LiveObject) -> str:
        """Return the address of a definition, also where its manifest writes a namespace."""
        return address_of(definition.group, definition.kind, None, definition.name)


def namespace_address(name: str) -> str:
    """Return the address of a Namespace."""
    return address_of("", "Namespace", None, name)


def is_namespace(address: str) -> bool:
    """Tell whether an address is that of a Namespace."""
    return address.startswith(namespace_address(""))


def expecting(session: Session, manifests: Iterable[Manifest]) -> Session:
    """Return a session that does not relay kubectl's complaints about what the set itself brings."""
    words = []
    for manifest in Needs(manifests, session.target.namespace).needed().values():
        if manifest.kind == crd.KIND:
            _, kind = crd.defined(LiveObject(manifest.tree))
            words += [f'no matches for kind "{kind}"', "ensure CRDs are installed first", f" {manifest.name} "]
            words += [f"Kind={kind}): ", "  .spec."]
        else:
            words += [f'"{manifest.name}" not found', f"with name {manifest.name} was found"]
    return replace(session, commands=replace(session.commands, expected=tuple(dict.fromkeys(words))))
