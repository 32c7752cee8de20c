"""Which objects that left the manifests belong to a Helm release now, whether or not it is a declared stack.

Helm's annotations alone don't tell: they stay on an object that a kubectl stack took over from a release. So unless a
person set them, to hand the object to the release, the release's stored manifest decides.
"""

import base64
import json
import re
import zlib
from collections.abc import Iterable, Iterator

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.pruning.rules import OtherUse
from sluiceway.adapters.kubernetes import goyaml, helm_ownership
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    ObjectRef,
    as_list,
    as_mapping,
    as_string,
)
from sluiceway.model.reasons import Reason

_SEPARATOR = re.compile(r"^---[^\n]*\n?", re.MULTILINE)
_GZIP = 31
_LARGEST_RELEASE = 256 * 1024 * 1024


def release_uses(kubectl: Kubectl, candidates: Iterable[LiveObject]) -> Iterator[OtherUse]:
    """Yield the candidates that a release owns, or may own. Runs one command for each release that they name."""
    stored: dict[tuple[str, str], list[LiveObject] | None] = {}
    for live in candidates:
        release = name, namespace = helm_ownership.owning_release(live)
        if not all(re.fullmatch(NAME, part) for part in release):
            continue
        owner = f"the Helm release {namespace}/{name}"
        unmark = helm_ownership.kubectl_commands(
            "annotate", [live], f"{helm_ownership.RELEASE_NAME_PATH[-1]}-"
        )
        advice = f"; if the release doesn't need it, {unmark} lets this stack prune it"
        if _is_handed_over(live, kubectl.target.manager):
            yield OtherUse(ObjectRef.of(live), owner, advice=advice)
            continue
        if release not in stored:
            stored[release] = _stored_objects(kubectl, name, namespace)
        objects = stored[release]
        if objects is None:
            yield OtherUse(
                ObjectRef.of(live), f"{owner}, which can't be read, perhaps", advice=advice
            )
        elif any(ObjectRef.of(manifest).matches(live, namespace) for manifest in objects):
            yield OtherUse(ObjectRef.of(live), owner)


def _is_handed_over(live: LiveObject, manager: str) -> bool:
    """Tell whether someone other than helm and the stack wrote the annotation that names the release."""
    writers = helm_ownership.release_annotation_owners(live)
    return any(
        not entry.is_applied_by(manager) and not helm_ownership.is_helm_entry(entry)
        for entry in writers
    )


def _stored_objects(kubectl: Kubectl, name: str, namespace: str) -> list[LiveObject] | None:
    """Return the objects of the release's revisions that are not history, or None if they can't be read."""
    revisions = kubectl.get(kubectl.commands.get_release(name, namespace), "the Helm release")
    if isinstance(revisions, Reason):
        return None
    try:
        manifests = [_manifest_of(revision) for revision in revisions]
        trees = [
            goyaml.load(document)
            for manifest in manifests
            for document in _SEPARATOR.split(manifest)
        ]
    except (ValueError, TypeError, KeyError, RecursionError, zlib.error, goyaml.UnreadableYAML):
        return None
    return [
        LiveObject(as_mapping(tree))
        for top in trees
        for tree in (top, *as_list(as_mapping(top).get("items")))
    ]


def _manifest_of(revision: LiveObject) -> str:
    """Unpack a stored revision: gzipped JSON in base64, which a Secret wraps in base64 again."""
    packed = base64.b64decode(base64.b64decode(revision.tree["data"]["release"]))
    release = json.loads(zlib.decompressobj(_GZIP).decompress(packed, _LARGEST_RELEASE))
    return as_string(as_mapping(release).get("manifest"))
