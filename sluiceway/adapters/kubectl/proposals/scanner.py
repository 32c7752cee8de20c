"""Scanning files without a tool: which objects each holds, and what would keep kubectl from applying it."""

import posixpath
import re
from codecs import BOM_UTF8
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.encrypted_files import DECRYPT_FIRST
from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.adapters.kubectl.manifests.documents import Document, Manifest, RefusedManifest
from sluiceway.adapters.kubectl.manifests.paths import file_problem, manifest_names
from sluiceway.adapters.kubectl.proposals.object_sets import (
    DEFINITION,
    WORKLOADS,
    Form,
    Identity,
    ObjectSet,
)
from sluiceway.adapters.kubernetes import ciphertext
from sluiceway.adapters.kubernetes.objects import as_mapping, is_built_in
from sluiceway.adapters.layout import is_uninstaller
from sluiceway.model import sops
from sluiceway.repo_files import read_file

NO_MANIFEST = "is no manifest"
RETIRED = "has an API version that Kubernetes no longer serves"
_TEMPLATE = "is a template"

_LARGEST = 32 << 20
_FOR_A_PROGRAM = re.compile(
    r"(?:skaffold|krew\.[a-z.]+|(?:kpt|tilt|ctlptl)\.dev|(?:backstage|eksctl|k3d|kind\.x-k8s|(?:kubeadm|kops|audit)\.k8s"
    r"|[a-z.]+\.config\.k8s)\.io)/|builtin$"
)
"""API versions of files that are written like manifests, and that no cluster serves."""
_RETIRED = re.compile(
    r"(?:extensions|apps|batch|policy|autoscaling|(?:apiextensions|apiregistration|rbac\.authorization)\.k8s\.io)"
    r"/v\d(?:alpha|beta)"
)
_IMAGE_PLACEHOLDER = re.compile(r"^ *+(?:- )?image: [^#\n]*?(?:\$[{A-Z]|\{\{)", re.MULTILINE)
_CONTENT = re.compile(rb"^(?!---)[ \t]*+[^#\s]", re.MULTILINE)
_MEANT = re.compile(rb"^kind:", re.MULTILINE)
_SPEC = re.compile(r"^spec:\n(?:(?:[ #].*+)?+\n)*+", re.MULTILINE)


class Scanner:
    """Reads the files below ``root``, each once. All paths are relative to it."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self._read: dict[str, ObjectSet] = {}

    def files(self, directory: str, *, recursive: bool = False) -> list[str]:
        """Return the files that kubectl would read of a directory."""
        try:
            names = manifest_names(self.root / directory, self.root, recursive=recursive)
        except OSError:
            return []
        return [posixpath.normpath(f"{directory}/{name}") for name in names]

    def read(self, file: str) -> ObjectSet:
        """Return what a file holds."""
        if file not in self._read:
            # Of a file that can't be opened the check of the stack tells.
            unread = file_problem(self.root / file, self.root)
            self._read[file] = (
                ObjectSet(file, Form.FILE) if unread else _scan(file, self.root / file)
            )
        return self._read[file]


def _scan(file: str, path: Path) -> ObjectSet:
    no_manifest = ObjectSet(file, Form.FILE, left_out=NO_MANIFEST)
    try:
        data = read_file(path, _LARGEST)
    except OSError:
        return no_manifest
    if sops.MARKER.encode() in data and _is_encrypted(data):
        return ObjectSet(file, Form.FILE, left_out=f"{sops.ENCRYPTED}: {DECRYPT_FIRST}")
    if b"apiVersion" not in data.replace(b"\0", b""):  # UTF-16 is a manifest that is saved wrongly
        return (
            no_manifest
            if _CONTENT.search(data.removeprefix(BOM_UTF8))
            else ObjectSet(file, Form.FILE)
        )
    try:
        found = list(_manifests(file, documents.decode(file, data)))
    except RefusedManifest as refused:
        flaw = _TEMPLATE if b"{{" in data else f"{refused.problem} (line {refused.line})"
        return (
            replace(no_manifest, left_out=flaw)
            if _MEANT.search(data.replace(b"\0", b""))
            else no_manifest
        )
    objects = tuple(_identity(manifest) for manifest, flaw in found if flaw != NO_MANIFEST)
    flaws = [flaw for _manifest, flaw in found if flaw]
    if is_uninstaller(Path(file).stem) and any(held.kind in {"Job", "Pod"} for held in objects):
        flaws.append("seems to uninstall something")
    return ObjectSet(file, Form.FILE, objects, next(iter(flaws), ""))


def _is_encrypted(data: bytes) -> bool:
    """Tell whether a file is an encrypted manifest. Encrypted values of a chart are none."""
    content = data.decode("utf-8-sig", "replace")
    return (
        "apiVersion" in content
        and sops.contains_ciphertext(content)
        and ciphertext.is_refused_file(content)
    )


def _manifests(file: str, content: str) -> Iterator[tuple[Manifest, str]]:
    for document in documents.split(file, content):
        for manifest in documents.read(_without_schema(document)).manifests:
            yield manifest, _flaw(manifest, document)


def _without_schema(document: Document) -> Document:
    """Cut the ``spec`` out of a definition: it says nothing that counts here, and is most of what a repo holds."""
    if f"\nkind: {DEFINITION}\n" not in document.text:
        return document
    return replace(document, text=_SPEC.sub("", document.text))


def _identity(manifest: Manifest) -> Identity:
    bare = Identity(manifest.group, manifest.kind, "", manifest.name)
    return bare._replace(namespace=manifest.namespace or "") if bare.namespaced else bare


def _flaw(manifest: Manifest, document: Document) -> str:
    if manifest.generated_name:
        return "uses generateName, which `kubectl apply` refuses"
    kubeconfig = (manifest.api_version, manifest.kind) == ("v1", "Config")
    settings = posixpath.basename(manifest.file).startswith(".") and not is_built_in(manifest.group)
    if (
        not manifest.readable
        or kubeconfig
        or settings
        or _FOR_A_PROGRAM.match(manifest.api_version)
    ):
        return NO_MANIFEST
    if _RETIRED.match(manifest.api_version):
        return RETIRED
    workload = manifest.group == "apps" and manifest.kind in WORKLOADS
    if re.search(r"\$|\{\{", f"{manifest.namespace}/{manifest.name}") or (
        workload and _IMAGE_PLACEHOLDER.search(document.text)
    ):
        return _TEMPLATE
    if workload and "selector" not in as_mapping(manifest.tree.get("spec")):
        return "is a patch"
    is_encrypted = "sops" in manifest.tree and is_built_in(manifest.group)
    return (
        sops.ENCRYPTED
        if is_encrypted or ciphertext.is_refused(manifest.tree, search_strings=False)
        else ""
    )
