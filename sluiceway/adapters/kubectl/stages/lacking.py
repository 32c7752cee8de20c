"""What the cluster lacks of the objects that others of the set need."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from functools import cached_property

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.json_output import read_stream
from sluiceway.adapters.kubectl.cluster.live_objects import key_file, read_named
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.manifests.rendering import write_private
from sluiceway.adapters.kubectl.stages.needs import Needs, is_namespace
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.results import Failure


@dataclass(frozen=True)
class Lacking:
    """``objects`` are not in the cluster, or are definitions with another schema there; ``live`` is what it has."""

    needs: Needs
    objects: dict[str, Manifest]
    live: dict[str, LiveObject]

    @classmethod
    def read(cls, session: Session, manifests: tuple[Manifest, ...]) -> "Lacking | None":
        """Ask the cluster; None where it lacks nothing, or does not tell."""
        home = _home(session) if Needs(manifests, session.target.namespace).needed() else None
        if home is None:
            return None
        needs = Needs(manifests, home)
        needed = needs.needed()
        found = read_named(session, needed.values(), tried=True)
        if isinstance(found, Failure):
            return None
        live = {each.address: each for each in found}
        objects = {address: each for address, each in needed.items() if _differs(each, live.get(address))}
        return cls(needs, objects, live) if objects else None

    @cached_property
    def names(self) -> set[str]:
        """The names of what is lacking."""
        return {each.name for each in self.objects.values()}

    @cached_property
    def kinds(self) -> set[str]:
        """The kinds whose definitions are lacking."""
        return {kind for _, kind in crd.by_kind(LiveObject(each.tree) for each in self.objects.values())}

    def of(self, manifest: Manifest) -> dict[str, Manifest]:
        """Return what an object needs and the cluster lacks, by address."""
        return {address: each for address, each in self.needs.of(manifest).items() if address in self.objects}

    def served_version(self, manifest: Manifest) -> str | None:
        """Return an apiVersion at which the cluster serves an object's kind now, its own if it can."""
        stated = self.needs.definition(manifest)
        if stated is None:
            return manifest.api_version
        live = self.live.get(Needs.definition_address(stated))
        served = crd.schemas(live) if live else {}
        return manifest.api_version if manifest.api_version in served else next(reversed(served), None)

    def readable(self, manifests: Iterable[Manifest]) -> list[Manifest]:
        """Return those that may be in the cluster, each at a version at which it can be read now."""
        placed = (each for each in manifests if not any(map(is_namespace, self.of(each))))
        return [replace(each, api_version=version) for each in placed if (version := self.served_version(each))]


def _home(session: Session) -> str | None:
    """Ask kubectl where it puts an object that writes no namespace."""
    write_private(session.commands.alone, key_file(None, ()))
    found = read_stream(session.place.runner.run(session.commands.place_alone()).stdout)
    return found[0].namespace if found else None


def _differs(manifest: Manifest, live: LiveObject | None) -> bool:
    if live is None:
        return True
    return manifest.kind == crd.KIND and bool(crd.differences(LiveObject(manifest.tree), live))
