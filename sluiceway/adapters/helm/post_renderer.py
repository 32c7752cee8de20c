"""The program that helm runs as its post-renderer. It gives ignored fields their live values.

It runs in a process of its own, and gets its task as a pickle from ``ignore_differences.py``.
"""

import pickle
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import (
    ChartManifest,
    Document,
    decode_output,
    parse_manifests,
    split_documents,
)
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

_TEMPLATE_ANNOTATION = "postrenderer.helm.sh/postrender-filename"
"""Helm 4 passes the name of an object's template in this annotation, and expects it back."""


def main(task_file: str) -> None:
    """Read a render from stdin, and write the result to stdout."""
    task: PostRenderTask = pickle.loads(Path(task_file).read_bytes())  # noqa: S301 - our own private file
    render = decode_output(sys.stdin.buffer.read())
    sys.stdout.buffer.write(task.process(render).encode())


@dataclass(frozen=True, slots=True)
class IgnoredFields:
    """Everything that is needed to keep the ignored fields in one run of helm."""

    rules: IgnoreRules
    stored: Mapping[str, ChartManifest]
    """The objects of the stored release, by address."""
    live: ClusterState = field(repr=False)
    server_side: bool = False

    def apply_to(self, manifest: ChartManifest) -> dict[str, Any]:
        """Return the object that helm has to apply so that the ignored fields don't change."""
        # The render may give a namespace to an object of a cluster-scoped custom kind.
        ref = manifest.ref
        live_object = self.live.get(ref) or self.live.get(replace(ref, namespace=None))
        if manifest.is_hook or live_object is None:
            return manifest.tree

        ignored_paths = self.rules.paths_for(live_object)
        if self.server_side:
            at_risk = at_risk_in_apply(live_object, HELM_MANAGER)
        else:
            stored = self.stored.get(manifest.address) or self.stored.get(live_object.address)
            at_risk = at_risk_in_patch(stored.tree if stored else {}, manifest.tree, ignored_paths)
        return keep_ignored(manifest.tree, live_object.tree, ignored_paths, at_risk)

    def modifies(self, manifest: ChartManifest) -> bool:
        return not is_same_tree(self.apply_to(manifest), manifest.tree)


@dataclass(frozen=True, slots=True)
class PostRenderTask:
    """The input of the post-renderer."""

    ignored_fields: IgnoredFields
    namespace: str
    approved: Sequence[ChartManifest]
    """The render that the preview saw."""

    def process(self, render: str) -> str:
        # An object with a random name has no matching key, so it is found by template and kind.
        approved: dict[object, ChartManifest] = {}
        for manifest in self.approved:
            approved[manifest.key] = manifest
            approved[manifest.source, manifest.group_kind] = manifest

        documents = split_documents(render)
        return "".join(self._process_document(document, approved) for document in documents)

    def _process_document(
        self, document: Document, approved: Mapping[object, ChartManifest]
    ) -> str:
        manifests = parse_manifests(document.text, self.namespace)
        if not any(map(self._needs_rewriting, manifests)):
            return f"---\n{document.text}"

        # The result is JSON, which helm can reformat without changing a value.
        header = f"---\n# Source: {document.source}\n" if document.source else "---\n"
        trees = [self._rewrite_object(manifest, approved) for manifest in manifests]
        return "".join(header + gojson.dump(tree, sys.maxsize) for tree in trees)

    def _needs_rewriting(self, manifest: ChartManifest) -> bool:
        was_reformatted_by_helm_4 = bool(_read_template_name(manifest))
        return was_reformatted_by_helm_4 or self.ignored_fields.modifies(manifest)

    def _rewrite_object(
        self, manifest: ChartManifest, approved: Mapping[object, ChartManifest]
    ) -> dict[str, Any]:
        template = _read_template_name(manifest)
        if template:
            original = approved.get(manifest.key) or approved.get((template, manifest.group_kind))
            if original:
                manifest = replace(manifest, tree=_undo_reformatting(manifest.tree, original.tree))

        tree = self.ignored_fields.apply_to(manifest)
        metadata = {
            key: node
            for key, node in tree["metadata"].items()
            if not _was_added_by_parser(manifest, key)
        }
        if template:
            annotations = as_mapping(metadata.get("annotations"))
            metadata["annotations"] = {**annotations, _TEMPLATE_ANNOTATION: template}
        return {**tree, "metadata": metadata}


def _read_template_name(manifest: ChartManifest) -> str:
    return as_string(manifest.object.annotations.get(_TEMPLATE_ANNOTATION))


def _was_added_by_parser(manifest: ChartManifest, metadata_key: str) -> bool:
    """Check whether ``parse_manifests`` filled in a name or namespace that the chart left out."""
    if metadata_key not in ("name", "namespace"):
        return False
    document = manifest.document
    as_written = document if document and "items" not in document else manifest.tree
    return metadata_key not in as_mapping(as_written.get("metadata"))


def _undo_reformatting(node: Any, approved: Any) -> Any:
    """Restore the values that Helm 4 changes when it serialises the render for a post-renderer.

    A folded string gains line breaks, the last string of a file loses one, and a null inside
    braces becomes an empty string.
    """
    if isinstance(node, dict):
        return {
            key: _undo_reformatting(child, get_at_path(approved, (key,)))
            for key, child in node.items()
            if key != _TEMPLATE_ANNOTATION
        }
    if isinstance(node, list):
        return [
            _undo_reformatting(child, get_at_path(approved, (index,)))
            for index, child in enumerate(node)
        ]

    are_strings = isinstance(node, str) and isinstance(approved, str | None)
    if are_strings and node.split() == (approved or "").split():
        return approved
    return node
