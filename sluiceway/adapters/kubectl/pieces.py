"""The written set, cut into its objects, so that kubectl can be given some of them byte for byte."""

from collections.abc import Iterable
from dataclasses import replace

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.commands import PART
from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.manifests.rendering import write_private


class Pieces:
    """The documents of ``content``. ``manifests`` are those that were ``rendered``, and the inventory."""

    def __init__(self, content: bytes, rendered: Iterable[Manifest]) -> None:
        known = {manifest.identity: manifest for manifest in rendered}
        found = list(documents.of_set(content))
        self.manifests = tuple(known.get(manifest.identity, manifest) for manifest, _ in found)
        self._texts = {manifest.identity: text for manifest, text in found}

    def only(self, session: Session, manifests: Iterable[Manifest]) -> Session:
        """Write some of the objects, and return a session whose set they are until the next call."""
        commands = replace(session.commands, file=PART)
        write_private(commands.manifests, documents.as_set(self._texts[each.identity] for each in manifests))
        return replace(session, commands=commands)
