"""Finds the objects in a file, and anything that would keep kubectl from applying it."""

import posixpath
import re
from codecs import BOM_UTF8
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.kubectl.manifests.documents import Document, decode_file, split_documents
from sluiceway.adapters.kubectl.manifests.manifest import Manifest, RefusedManifest
from sluiceway.adapters.kubectl.manifests.parsing import parse_document
from sluiceway.adapters.kubectl.manifests.paths import find_file_problem, list_manifest_names
from sluiceway.adapters.kubectl.proposals.object_sets import (
    WORKLOAD_KINDS,
    Layout,
    ObjectId,
    ObjectSet,
)
from sluiceway.adapters.kubernetes import ciphertext, crd
from sluiceway.adapters.kubernetes.objects import as_mapping, is_built_in, is_cluster_scoped
from sluiceway.adapters.layout import is_uninstaller
from sluiceway.model import sops
from sluiceway.repo_files import read_file

# These reasons for leaving a file out follow its name in a sentence.
NOT_A_MANIFEST = "is not a manifest"
REMOVED_API = "has an API version that Kubernetes no longer serves"
_TEMPLATE = "is a template"

_MAX_FILE_BYTES = 32 * 2**20

_TOOL_API_VERSION = re.compile(
    r"""
    (?: skaffold
      | krew\.[a-z.]+
      | (?:kpt|tilt|ctlptl)\.dev
      | (?:backstage|eksctl|k3d|kind\.x-k8s|(?:kubeadm|kops|audit)\.k8s|[a-z.]+\.config\.k8s)\.io
    )/
    | builtin$
    """,
    re.VERBOSE,
)
"""The configuration files of these tools look like manifests, but no cluster serves them."""

_REMOVED_API_VERSION = re.compile(
    r"(?:extensions|apps|batch|policy|autoscaling"
    r"|(?:apiextensions|apiregistration|rbac\.authorization)\.k8s\.io)"
    r"/v\d(?:alpha|beta)"
)

_IMAGE_WITH_PLACEHOLDER = re.compile(r"^ *+(?:- )?image: [^#\n]*?(?:\$[{A-Z]|\{\{)", re.MULTILINE)
_CONTENT_LINE = re.compile(rb"^(?!---)[ \t]*+[^#\s]", re.MULTILINE)
_KIND_LINE = re.compile(rb"^kind:", re.MULTILINE)
_SPEC_BLOCK = re.compile(r"^spec:\n(?>(?>[ #].*+)?+\n)*+", re.MULTILINE)


class Scanner:
    """Scans the files below ``root``, each only once. All paths are relative to ``root``."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self._cache: dict[str, ObjectSet] = {}

    def scan(self, file: str) -> ObjectSet:
        if file not in self._cache:
            self._cache[file] = _scan_file(file, self.root)
        return self._cache[file]

    def scan_directory(self, directory: str, *, recursive: bool = False) -> list[ObjectSet]:
        """Scan the files that kubectl would read in a directory."""
        return [self.scan(file) for file in self._list_files(directory, recursive=recursive)]

    def has_objects(self, directory: str) -> bool:
        return any(self.scan(file).objects for file in self._list_files(directory, recursive=False))

    def _list_files(self, directory: str, *, recursive: bool) -> list[str]:
        try:
            names = list_manifest_names(self.root / directory, self.root, recursive=recursive)
        except OSError:
            return []
        return [posixpath.normpath(f"{directory}/{name}") for name in names]


def _scan_file(file: str, root: Path) -> ObjectSet:
    empty = ObjectSet(file, Layout.FILE)
    # The check of the stack's files will report this problem.
    if find_file_problem(root / file, root):
        return empty
    try:
        data = read_file(root / file, _MAX_FILE_BYTES)
    except OSError:
        return replace(empty, left_out=NOT_A_MANIFEST)

    if _is_encrypted_manifest(data):
        if not sops.is_encrypted_file(data.decode("utf-8-sig", "replace")):
            return replace(empty, left_out="has SOPS ciphertext without its metadata")
        # Even the kind and the name may be encrypted, so the file stands for its objects.
        return replace(empty, objects=(ObjectId("", "Secret", "", file),))

    # Without its NUL bytes, a manifest that was saved as UTF-16 is recognised too.
    searchable = data.replace(b"\0", b"")
    if b"apiVersion" not in searchable:
        has_content = _CONTENT_LINE.search(data.removeprefix(BOM_UTF8))
        return replace(empty, left_out=NOT_A_MANIFEST) if has_content else empty

    try:
        return _scan_manifests(file, decode_file(file, data))
    except RefusedManifest as error:
        if not _KIND_LINE.search(searchable):
            return replace(empty, left_out=NOT_A_MANIFEST)
        problem = _TEMPLATE if b"{{" in data else f"{error.problem} (line {error.line})"
        return replace(empty, left_out=problem)


def _is_encrypted_manifest(data: bytes) -> bool:
    """Check for a manifest that SOPS encrypted, as opposed to the encrypted values of a chart."""
    if sops.MARKER.encode() not in data:
        return False
    text = data.decode("utf-8-sig", "replace")
    return (
        "apiVersion" in text and sops.contains_ciphertext(text) and ciphertext.is_refused_file(text)
    )


def _scan_manifests(file: str, text: str) -> ObjectSet:
    objects, problems = [], []
    for document in split_documents(file, text):
        for manifest in parse_document(_without_crd_schema(document)).manifests:
            problem = _find_problem(manifest, document)
            if problem:
                problems.append(problem)
            if problem != NOT_A_MANIFEST:
                objects.append(_to_object_id(manifest))

    if is_uninstaller(Path(file).stem) and any(obj.kind in ("Job", "Pod") for obj in objects):
        problems.append("seems to uninstall something")
    return ObjectSet(file, Layout.FILE, tuple(objects), left_out=problems[0] if problems else "")


def _without_crd_schema(document: Document) -> Document:
    """Skip the ``spec`` of a CRD. It doesn't matter here, and is often most of a repository."""
    if f"\nkind: {crd.KIND}\n" not in document.text:
        return document
    return replace(document, text=_SPEC_BLOCK.sub("", document.text))


def _to_object_id(manifest: Manifest) -> ObjectId:
    namespace = None if is_cluster_scoped(manifest.group, manifest.kind) else manifest.namespace
    return ObjectId(manifest.group, manifest.kind, namespace or "", manifest.name)


def _find_problem(manifest: Manifest, document: Document) -> str:
    if manifest.has_generated_name:
        return "uses generateName, which `kubectl apply` refuses"
    if not manifest.has_identity or _is_tool_configuration(manifest):
        return NOT_A_MANIFEST
    if _REMOVED_API_VERSION.match(manifest.api_version):
        return REMOVED_API

    is_workload = manifest.group == "apps" and manifest.kind in WORKLOAD_KINDS
    has_placeholder_in_name = re.search(r"\$|\{\{", f"{manifest.namespace}/{manifest.name}")
    if has_placeholder_in_name or (is_workload and _IMAGE_WITH_PLACEHOLDER.search(document.text)):
        return _TEMPLATE
    if is_workload and "selector" not in as_mapping(manifest.tree.get("spec")):
        return "is a patch"

    has_sops_metadata = "sops" in manifest.tree and is_built_in(manifest.group)
    if has_sops_metadata or ciphertext.is_refused(manifest.tree, search_strings=False):
        return sops.ENCRYPTED
    return ""


def _is_tool_configuration(manifest: Manifest) -> bool:
    is_kubeconfig = (manifest.api_version, manifest.kind) == ("v1", "Config")
    is_hidden_file = posixpath.basename(manifest.file).startswith(".")
    if is_kubeconfig or (is_hidden_file and not is_built_in(manifest.group)):
        return True
    return bool(_TOOL_API_VERSION.match(manifest.api_version))
