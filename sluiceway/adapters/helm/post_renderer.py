"""The program that helm runs as its post-renderer: it puts the live values of ignored fields into the render."""

import pickle
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest, Document
from sluiceway.adapters.kubernetes import gojson
from sluiceway.adapters.kubernetes.helm_ownership import HELM_MANAGER
from sluiceway.adapters.kubernetes.ignore_differences.live_values import (
    at_risk_in_apply,
    at_risk_in_patch,
    keep_ignored,
)
from sluiceway.adapters.kubernetes.ignore_differences.rules import IgnoreRules
from sluiceway.adapters.kubernetes.objects import as_mapping, as_string
from sluiceway.model.trees import get_at_path, is_same_tree

_FILE = "postrenderer.helm.sh/postrender-filename"
"""The annotation in which Helm 4 tells a post-renderer the template of an object, and wants to be told it back."""


@dataclass(frozen=True, slots=True)
class IgnoredFields:
    """The ignored fields of one run of helm. ``before`` is what the release has, by address."""

    rules: IgnoreRules
    before: Mapping[str, ChartManifest]
    live: ClusterState = field(repr=False)
    server_side: bool = False

    def stated(self, item: ChartManifest) -> dict[str, Any]:
        """Return an object of the render as helm has to apply it."""
        named = item.ref
        live = self.live.get(named) or self.live.get(replace(named, namespace=None))
        if item.hook or live is None:
            return item.tree
        fields, before = (
            self.rules.paths_for(live),
            self.before.get(item.address) or self.before.get(live.address),
        )
        was = before.tree if before else {}
        at_risk = (
            at_risk_in_apply(live, HELM_MANAGER)
            if self.server_side
            else at_risk_in_patch(was, item.tree, fields)
        )
        return keep_ignored(item.tree, live.tree, fields, at_risk)

    def changes(self, item: ChartManifest) -> bool:
        """Tell whether that is not as the chart renders it."""
        return not is_same_tree(self.stated(item), item.tree)


@dataclass(frozen=True, slots=True)
class Task:
    """What the program is told. ``approved`` is the render of the preview."""

    ignored: IgnoredFields
    namespace: str
    approved: Sequence[ChartManifest]

    def done(self, render: str) -> str:
        """Return the render with the live values. What is written anew is JSON, which helm can't change by its form."""
        approved: dict[object, ChartManifest] = {
            (item.source, item.group_kind): item for item in self.approved
        }
        approved |= {item.key: item for item in self.approved}
        return "".join(self._document(document, approved) for document in manifests.split(render))

    def _document(self, document: Document, approved: dict[object, ChartManifest]) -> str:
        items = manifests.read(document.text, self.namespace)
        if not any(_file(item) or self.ignored.changes(item) for item in items):
            return f"---\n{document.text}"
        head = f"---\n# Source: {document.source}\n" if document.source else "---\n"
        return "".join(
            head + gojson.dump(self._object(item, approved), sys.maxsize) for item in items
        )

    def _object(self, item: ChartManifest, approved: dict[object, ChartManifest]) -> dict[str, Any]:
        file = _file(item)
        if file and (like := approved.get(item.key) or approved.get((file, item.group_kind))):
            item = replace(item, tree=_mended(item.tree, like.tree))
        tree = self.ignored.stated(item)
        metadata = {
            key: node for key, node in tree["metadata"].items() if not _filled_in(item, key)
        }
        if file:
            metadata["annotations"] = {**as_mapping(metadata.get("annotations")), _FILE: file}
        return {**tree, "metadata": metadata}


def main(task: str) -> None:
    """Do the task in that file, from stdin to stdout."""
    told: Task = pickle.loads(Path(task).read_bytes())  # noqa: S301 - our own file, in the private directory
    sys.stdout.buffer.write(told.done(manifests.decoded(sys.stdin.buffer.read())).encode())


def _file(item: ChartManifest) -> str:
    return as_string(get_at_path(item.tree, ("metadata", "annotations", _FILE)))


def _filled_in(item: ChartManifest, key: str) -> bool:
    """Tell whether a key of the metadata is one that our reading adds, and the chart did not write."""
    written = item.document if item.document and "items" not in item.document else item.tree
    return key in ("name", "namespace") and key not in as_mapping(written.get("metadata"))


def _mended(node: Any, approved: Any) -> Any:
    """Undo what Helm 4 does as it writes the render anew for a post-renderer.

    A folded text gains line ends, the last one of a file loses one, and a null in braces becomes an empty text.
    """
    if isinstance(node, dict):
        return {
            key: _mended(child, get_at_path(approved, (key,)))
            for key, child in node.items()
            if key != _FILE
        }
    if isinstance(node, list):
        return [_mended(child, get_at_path(approved, (index,))) for index, child in enumerate(node)]
    alike = (
        isinstance(node, str)
        and isinstance(approved, str | None)
        and node.split() == (approved or "").split()
    )
    return approved if alike else node
