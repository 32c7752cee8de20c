"""Finds the candidates that now belong to a Helm release, whether or not that is a stack.

Helm's annotations are no proof, because they stay on an object that a kubectl stack took over from
a release. So the release's stored manifest decides, unless a user set the annotations in order to
hand the object to the release.
"""

import base64
import json
import re
import zlib
from collections.abc import Iterable

from sluiceway.adapters.errors import StepFailed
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

_SEPARATOR_LINE = re.compile(r"^---[^\n]*\n?", re.MULTILINE)
_GZIP_WINDOW_BITS = 31
_MAX_RELEASE_BYTES = 256 * 2**20


def find_release_uses(kubectl: Kubectl, live_objects: Iterable[LiveObject]) -> list[OtherUse]:
    """Return the objects that a release owns or may own. Each release is read once."""
    objects_by_release: dict[tuple[str, str], list[ObjectRef] | None] = {}
    uses = []
    for live in live_objects:
        release = helm_ownership.owning_release(live)
        if not all(re.fullmatch(NAME, part) for part in release):
            continue

        name, namespace = release
        ref = ObjectRef.of(live)
        user = f"the Helm release {namespace}/{name}"
        if _was_handed_to_release(live, kubectl.target.manager):
            uses.append(OtherUse(ref, user, advice=_format_advice(live)))
            continue

        if release not in objects_by_release:
            objects_by_release[release] = _read_release_objects(kubectl, name, namespace)
        release_objects = objects_by_release[release]
        if release_objects is None:
            possible_user = f"{user}, which can't be read, perhaps"
            uses.append(
                OtherUse(ref, possible_user, advice=_format_advice(live), is_uncertain=True)
            )
        elif any(stored.matches(live, namespace) for stored in release_objects):
            uses.append(OtherUse(ref, user))
    return uses


def _was_handed_to_release(live: LiveObject, manager: str) -> bool:
    """Check whether someone other than helm and the stack wrote the release's annotation."""
    return any(
        not entry.is_applied_by(manager) and not helm_ownership.is_helm_entry(entry)
        for entry in helm_ownership.release_annotation_owners(live)
    )


def _format_advice(live: LiveObject) -> str:
    annotation = helm_ownership.RELEASE_NAME_PATH[-1]
    command = helm_ownership.kubectl_commands("annotate", [live], f"{annotation}-")
    return f"; if the release doesn't need it, {command} lets this stack prune it"


def _read_release_objects(kubectl: Kubectl, name: str, namespace: str) -> list[ObjectRef] | None:
    """Return the objects of the release's current revisions, or None if they can't be read."""
    command = kubectl.commands.list_release_revisions(name, namespace)
    try:
        revisions = kubectl.get(command, "the Helm release")
    except StepFailed:
        return None

    trees = []
    try:
        for revision in revisions:
            for document in _SEPARATOR_LINE.split(_unpack_manifest(revision)):
                tree = as_mapping(goyaml.load(document))
                trees += [tree, *as_list(tree.get("items"))]
    except (ValueError, TypeError, KeyError, RecursionError, zlib.error, goyaml.UnreadableYAML):
        return None
    return [ObjectRef.of(LiveObject(as_mapping(tree))) for tree in trees]


def _unpack_manifest(revision: LiveObject) -> str:
    """Helm stores a revision as gzipped JSON in base64, and the Secret adds base64 again."""
    compressed = base64.b64decode(base64.b64decode(revision.tree["data"]["release"]))
    release_json = zlib.decompressobj(_GZIP_WINDOW_BITS).decompress(compressed, _MAX_RELEASE_BYTES)
    return as_string(as_mapping(json.loads(release_json)).get("manifest"))
