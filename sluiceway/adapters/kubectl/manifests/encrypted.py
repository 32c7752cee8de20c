"""Finds SOPS ciphertext in a stack: exactly in what it renders, and without a tool in the files that it reads."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path

from sluiceway.adapters.encrypted_files import display_path, read_if_encrypted
from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.adapters.kubectl.manifests.documents import Manifest, RefusedManifest
from sluiceway.adapters.kubectl.manifests.inputs import kustomization_of
from sluiceway.adapters.kubectl.manifests.paths import kustomization_in, manifest_files
from sluiceway.adapters.kubernetes import ciphertext
from sluiceway.adapters.kubernetes.objects import Tree, as_list, as_mapping, as_string
from sluiceway.model import sops
from sluiceway.model.reasons import Reason
from sluiceway.repo_files import is_inside

_MANIFEST_LISTS = ("resources", "bases", "components")
_PATCH_LISTS = ("patches", "patchesStrategicMerge", "patchesJson6902")
_GENERATORS = {"secretGenerator": "Secret", "configMapGenerator": "ConfigMap"}


def in_manifests(manifests: Sequence[Manifest], content: str) -> Iterator[Reason]:
    """Yield the refusal of each manifest that holds ciphertext; ``content`` is the text of them all."""
    search_strings = ciphertext.may_contain_ciphertext(content)
    for manifest in manifests:
        if ciphertext.is_refused(manifest.tree, search_strings=search_strings):
            file = "" if manifest.file.endswith(documents.RENDERED) else manifest.file
            yield ciphertext.refusal_reason(manifest.tree, manifest.place, file)


def in_files(path: Path, root: Path, *, recursive: bool = False) -> Iterator[Reason]:
    """Yield a refusal for each file with ciphertext that the stack at ``path`` reads."""
    with suppress(OSError):  # the stack's own check reports an unreadable directory
        if path.is_dir() and kustomization_in(path):
            yield from _in_kustomization(path, root, set())
            return
        for file in manifest_files(path, root, recursive=recursive):
            yield from _in_manifest_file(file, root)


def _in_manifest_file(file: Path, root: Path) -> Iterator[Reason]:
    if not (content := read_if_encrypted(file, root)):
        return
    name = display_path(file, root)
    try:
        parts = documents.split(name, documents.decode(name, content.encode()))
        yield from in_manifests(
            [manifest for part in parts for manifest in documents.read(part).manifests], content
        )
    except RefusedManifest:
        if sops.is_encrypted_file(content):
            yield sops.encrypted_file_reason(name)


def _in_kustomization(directory: Path, root: Path, seen: set[Path]) -> Iterator[Reason]:
    name = kustomization_in(directory)
    if name is None or not is_inside(directory / name, root) or directory.resolve() in seen:
        return
    seen.add(directory.resolve())
    tree = kustomization_of(directory)
    if sops.is_metadata(tree.get("sops")):
        yield sops.encrypted_file_reason(display_path(directory / name, root))
        return
    for entry in (as_string(entry) for key in _MANIFEST_LISTS for entry in as_list(tree.get(key))):
        with suppress(OSError, ValueError):  # a URL or inline text that can't be a file's name
            if entry and (directory / entry).is_dir():
                yield from _in_kustomization(directory / entry, root, seen)
            else:
                yield from _in_manifest_file(directory / entry, root)
    for patch in (patch for key in _PATCH_LISTS for patch in as_list(tree.get(key))):
        file = directory / (as_string(patch) or as_string(as_mapping(patch).get("path")))
        content = read_if_encrypted(file, root)
        if sops.is_encrypted_file(content) and ciphertext.is_refused_file(content):
            yield sops.encrypted_file_reason(display_path(file, root))
    yield from _in_generators(tree, directory / name, root)


def _in_generators(tree: Tree, kustomization: Path, root: Path) -> Iterator[Reason]:
    shared = {
        **as_mapping(tree.get("commonAnnotations")),
        **as_mapping(as_mapping(tree.get("generatorOptions")).get("annotations")),
    }
    for key, kind in _GENERATORS.items():
        for generator in map(as_mapping, as_list(tree.get(key))):
            annotations = {
                **shared,
                **as_mapping(as_mapping(generator.get("options")).get("annotations")),
            }
            if annotations.get(ciphertext.ALLOW_ANNOTATION) == "true":
                continue
            entries = (
                *as_list(generator.get("envs")),
                generator.get("env"),
                *as_list(generator.get("files")),
            )
            files = [
                kustomization.parent / as_string(entry).rpartition("=")[2] for entry in entries
            ]
            contents = {display_path(file, root): read_if_encrypted(file, root) for file in files}
            encrypted = [
                file for file, content in contents.items() if sops.is_encrypted_file(content)
            ]
            yield from map(sops.encrypted_file_reason, encrypted)
            literals = map(as_string, as_list(generator.get("literals")))
            if not encrypted and any(map(sops.contains_ciphertext, literals)):
                generated = {"kind": kind, "metadata": {"name": generator.get("name")}}
                yield ciphertext.refusal_reason(generated, display_path(kustomization, root))
