"""Finds SOPS ciphertext that a stack would deploy, because it is not in a decryptable file.

The rendered set gives the exact answer. The input files are searched too: ``sluiceway check`` runs
no tool, and the output of kustomize does not say which file a value came from.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from sluiceway.adapters.encrypted_files import display_path, read_if_encrypted
from sluiceway.adapters.kubectl.manifests.documents import decode_file, split_documents
from sluiceway.adapters.kubectl.manifests.inputs import load_kustomization
from sluiceway.adapters.kubectl.manifests.manifest import RENDERED_SUFFIX, Manifest, RefusedManifest
from sluiceway.adapters.kubectl.manifests.parsing import parse_document
from sluiceway.adapters.kubectl.manifests.paths import find_kustomization, list_manifest_files
from sluiceway.adapters.kubernetes import ciphertext
from sluiceway.adapters.kubernetes.objects import Tree, as_list, as_mapping, as_string
from sluiceway.model import sops
from sluiceway.model.reasons import Reason
from sluiceway.repo_files import is_inside

_RESOURCE_FIELDS = ("resources", "bases", "components")
_PATCH_FIELDS = ("patches", "patchesStrategicMerge", "patchesJson6902")
_GENERATED_KINDS = {"secretGenerator": "Secret", "configMapGenerator": "ConfigMap"}


def is_decryptable(content: str) -> bool:
    """Check whether a file is as sops writes it. sops refuses metadata without ``lastmodified``."""
    return "lastmodified" in content and sops.is_encrypted_file(content)


def find_encrypted_manifests(manifests: Sequence[Manifest], text: str) -> Iterator[Reason]:
    """Yield a refusal for each manifest with ciphertext. ``text`` is the source of them all."""
    search_strings = ciphertext.may_contain_ciphertext(text)
    for manifest in manifests:
        if ciphertext.is_refused(manifest.tree, search_strings=search_strings):
            file = "" if manifest.file.endswith(RENDERED_SUFFIX) else manifest.file
            yield ciphertext.refusal_reason(manifest.tree, manifest.location, file)


def find_encrypted_inputs(path: Path, root: Path, *, recursive: bool = False) -> Iterator[Reason]:
    """Yield a refusal for each file of the stack at ``path`` whose ciphertext would stay."""
    # The check of the stack's files reports a directory that can't be read.
    with suppress(OSError):
        if path.is_dir() and find_kustomization(path):
            yield from _search_kustomization(path, root, visited=set())
        else:
            for file in list_manifest_files(path, root, recursive=recursive):
                yield from _search_manifest_file(file, root)


def _read_if_undecryptable(path: Path, root: Path) -> str:
    """Return the content of a file with ciphertext that can't be decrypted, else nothing."""
    content = read_if_encrypted(path, root)
    return "" if is_decryptable(content) else content


def _search_manifest_file(path: Path, root: Path) -> Iterator[Reason]:
    text = _read_if_undecryptable(path, root)
    if not text:
        return

    name = display_path(path, root)
    manifests = []
    try:
        for document in split_documents(name, decode_file(name, text.encode())):
            manifests += parse_document(document).manifests
    except RefusedManifest:
        if sops.is_encrypted_file(text):
            yield ciphertext.incomplete_file_reason(name)
    else:
        yield from find_encrypted_manifests(manifests, text)


def _search_kustomization(directory: Path, root: Path, visited: set[Path]) -> Iterator[Reason]:
    name = find_kustomization(directory)
    if name is None or not is_inside(directory / name, root) or directory.resolve() in visited:
        return
    visited.add(directory.resolve())

    kustomization = load_kustomization(directory)
    has_metadata = sops.is_metadata(kustomization.get("sops"))
    if has_metadata and _read_if_undecryptable(directory / name, root):
        yield ciphertext.incomplete_file_reason(display_path(directory / name, root))
        return

    for entry in map(as_string, _list_entries(kustomization, _RESOURCE_FIELDS)):
        # An entry can also be a URL or inline YAML, which may be impossible as a path.
        with suppress(OSError, ValueError):
            if entry and (directory / entry).is_dir():
                yield from _search_kustomization(directory / entry, root, visited)
            else:
                yield from _search_manifest_file(directory / entry, root)

    for patch in _list_entries(kustomization, _PATCH_FIELDS):
        path = directory / (as_string(patch) or as_string(as_mapping(patch).get("path")))
        text = _read_if_undecryptable(path, root)
        if sops.is_encrypted_file(text) and ciphertext.is_refused_file(text):
            yield ciphertext.incomplete_file_reason(display_path(path, root))

    for field, kind in _GENERATED_KINDS.items():
        for generator in map(as_mapping, as_list(kustomization.get(field))):
            if not generator_allows_ciphertext(kustomization, generator):
                yield from _search_generator(generator, kind, directory / name, root)


def _list_entries(kustomization: Tree, fields: Sequence[str]) -> Iterator[Any]:
    for field in fields:
        yield from as_list(kustomization.get(field))


def generator_allows_ciphertext(kustomization: Tree, generator: Tree) -> bool:
    """Check whether the generated object gets the annotation that permits ciphertext."""
    annotations = {
        **as_mapping(kustomization.get("commonAnnotations")),
        **as_mapping(as_mapping(kustomization.get("generatorOptions")).get("annotations")),
        **as_mapping(as_mapping(generator.get("options")).get("annotations")),
    }
    return annotations.get(ciphertext.ALLOW_ANNOTATION) == "true"


def _search_generator(
    generator: Tree, kind: str, kustomization_file: Path, root: Path
) -> list[Reason]:
    entries = [
        *as_list(generator.get("envs")),
        generator.get("env"),
        *as_list(generator.get("files")),
    ]
    encrypted_files = []
    for entry in entries:
        _, _, name = as_string(entry).rpartition("=")
        path = kustomization_file.parent / name
        if sops.is_encrypted_file(_read_if_undecryptable(path, root)):
            encrypted_files.append(display_path(path, root))
    if encrypted_files:
        return [ciphertext.incomplete_file_reason(file) for file in dict.fromkeys(encrypted_files)]

    literals = map(as_string, as_list(generator.get("literals")))
    if any(map(sops.contains_ciphertext, literals)):
        generated = {"kind": kind, "metadata": {"name": generator.get("name")}}
        return [ciphertext.refusal_reason(generated, display_path(kustomization_file, root))]
    return []
