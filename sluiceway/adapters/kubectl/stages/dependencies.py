"""Which objects of a set need which others before the API server accepts them, and which of those the cluster lacks."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import read_stream
from sluiceway.adapters.kubectl.cluster.live_objects import key_file, read_named
from sluiceway.adapters.kubectl.commands import NAMED
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    as_mapping,
    as_string,
    format_address,
    is_cluster_scoped,
)
from sluiceway.model.results import Failure

_RBAC = "rbac.authorization.k8s.io"


class Needs:
    """The needs within one set. ``home`` is the namespace of objects that write none."""

    def __init__(self, manifests: Sequence[Manifest], home: str | None) -> None:
        self.manifests = manifests
        self._home = home
        self._definitions = crd.index_by_kind(
            LiveObject(manifest.tree) for manifest in self.manifests
        )
        self._by_address = {self.address(manifest): manifest for manifest in self.manifests}

    def definition(self, manifest: Manifest) -> LiveObject | None:
        """Return the set's own CustomResourceDefinition of an object's kind, if it serves the object's version."""
        found = self._definitions.get((manifest.group, manifest.kind))
        return found if found and manifest.api_version in crd.served_schemas(found) else None

    def namespace(self, manifest: Manifest) -> str | None:
        """Return the namespace that an object goes to; None for one of the cluster, whatever it writes."""
        own = self.definition(manifest)
        has_none = (
            crd.is_cluster_scoped(own) if own else is_cluster_scoped(manifest.group, manifest.kind)
        )
        return None if has_none else manifest.namespace or self._home

    def address(self, manifest: Manifest) -> str:
        """Return the address that an object will have."""
        return format_address(
            manifest.group, manifest.kind, self.namespace(manifest), manifest.name
        )

    def of(self, manifest: Manifest) -> dict[str, Manifest]:
        """Return what an object needs of the set, by address."""
        return {
            address: self._by_address[address]
            for address in self._named(manifest)
            if address in self._by_address
        }

    def needed(self) -> dict[str, Manifest]:
        """Return all that some object may need, by address. Any Namespace may be the one of the context."""
        found = {
            address: each
            for manifest in self.manifests
            for address, each in self.of(manifest).items()
        }
        return found | {
            address: each for address, each in self._by_address.items() if is_namespace(address)
        }

    def _named(self, manifest: Manifest) -> Iterator[str]:
        namespace = self.namespace(manifest)
        if namespace:
            yield namespace_address(namespace)
        if definition := self.definition(manifest):
            yield self.definition_address(definition)
        if (manifest.group, manifest.kind) == ("", "Pod"):
            spec = as_mapping(manifest.tree.get("spec"))
            account = (
                as_string(spec.get("serviceAccountName") or spec.get("serviceAccount")) or "default"
            )
            yield format_address("", "ServiceAccount", namespace, account)
            yield format_address(
                "scheduling.k8s.io", "PriorityClass", None, as_string(spec.get("priorityClassName"))
            )
            yield format_address(
                "node.k8s.io", "RuntimeClass", None, as_string(spec.get("runtimeClassName"))
            )
        if manifest.group == _RBAC and manifest.kind in ("RoleBinding", "ClusterRoleBinding"):
            role = as_mapping(manifest.tree.get("roleRef"))
            kind, where = (
                ("Role", namespace) if role.get("kind") == "Role" else ("ClusterRole", None)
            )
            yield format_address(_RBAC, kind, where, as_string(role.get("name")))

    @staticmethod
    def definition_address(definition: LiveObject) -> str:
        """Return the address of a definition, also where its manifest writes a namespace."""
        return format_address(definition.group, definition.kind, None, definition.name)


def namespace_address(name: str) -> str:
    """Return the address of a Namespace."""
    return format_address("", "Namespace", None, name)


def is_namespace(address: str) -> bool:
    """Tell whether an address is that of a Namespace."""
    return address.startswith(namespace_address(""))


def expecting(kubectl: Kubectl) -> Kubectl:
    """Return a kubectl whose complaints about what the set itself brings stay out of the job log."""
    words = []
    for manifest in Needs(kubectl.manifests, kubectl.target.namespace).needed().values():
        if manifest.kind == crd.KIND:
            _, kind = crd.defined_kind(LiveObject(manifest.tree))
            words += [
                f'no matches for kind "{kind}"',
                "ensure CRDs are installed first",
                f" {manifest.name} ",
            ]
            words += [f"Kind={kind}): ", "  .spec."]
        else:
            words += [f'"{manifest.name}" not found', f"with name {manifest.name} was found"]
    return replace(
        kubectl, commands=replace(kubectl.commands, expected=tuple(dict.fromkeys(words)))
    )


@dataclass(frozen=True)
class Missing:
    """``objects`` are not in the cluster, or are definitions with another schema there; ``live`` is what it has."""

    needs: Needs
    objects: dict[str, Manifest]
    live: dict[str, LiveObject]

    @classmethod
    def read(cls, kubectl: Kubectl) -> "Missing | None":
        """Ask the cluster; None where it lacks nothing, or does not tell."""
        home = (
            _home(kubectl) if Needs(kubectl.manifests, kubectl.target.namespace).needed() else None
        )
        if home is None:
            return None
        needs = Needs(kubectl.manifests, home)
        needed = needs.needed()
        found = read_named(kubectl, list(needed.values()), tried=True)
        if isinstance(found, Failure):
            return None
        live = {each.address: each for each in found}
        objects = {
            address: each for address, each in needed.items() if _differs(each, live.get(address))
        }
        return cls(needs, objects, live) if objects else None

    @cached_property
    def names(self) -> set[str]:
        """The names of what is missing."""
        return {each.name for each in self.objects.values()}

    @cached_property
    def kinds(self) -> set[str]:
        """The kinds whose definitions are missing."""
        return {
            kind
            for _, kind in crd.index_by_kind(
                LiveObject(each.tree) for each in self.objects.values()
            )
        }

    def of(self, manifest: Manifest) -> dict[str, Manifest]:
        """Return what an object needs and the cluster lacks, by address."""
        return {
            address: each
            for address, each in self.needs.of(manifest).items()
            if address in self.objects
        }

    def served_version(self, manifest: Manifest) -> str | None:
        """Return an apiVersion at which the cluster serves an object's kind now, its own if it can."""
        stated = self.needs.definition(manifest)
        if stated is None:
            return manifest.api_version
        live = self.live.get(Needs.definition_address(stated))
        served = crd.served_schemas(live) if live else {}
        return (
            manifest.api_version if manifest.api_version in served else next(reversed(served), None)
        )

    def readable(self, manifests: Iterable[Manifest]) -> list[Manifest]:
        """Return those that may be in the cluster, each at a version at which it can be read now."""
        placed = (each for each in manifests if not any(map(is_namespace, self.of(each))))
        return [
            replace(each, api_version=version)
            for each in placed
            if (version := self.served_version(each))
        ]


def _home(kubectl: Kubectl) -> str | None:
    """Ask kubectl where it puts an object that writes no namespace."""
    kubectl.commands.write(NAMED, key_file(None, ()))
    found = read_stream(kubectl.run(kubectl.commands.namespace_of_named()).stdout)
    return found[0].namespace if found else None


def _differs(manifest: Manifest, live: LiveObject | None) -> bool:
    if live is None:
        return True
    return manifest.kind == crd.KIND and bool(
        crd.schema_differences(LiveObject(manifest.tree), live)
    )
