"""Estimates what each kustomization of a repository builds, and which are only parts of others."""

import os
import posixpath
from collections.abc import Iterator
from dataclasses import replace

from sluiceway.adapters.encrypted_files import explain_left_out
from sluiceway.adapters.kubectl.manifests.encrypted import find_encrypted_inputs
from sluiceway.adapters.kubectl.manifests.inputs import find_referenced_paths, load_kustomization
from sluiceway.adapters.kubectl.manifests.kustomize import looks_remote
from sluiceway.adapters.kubectl.manifests.paths import find_kustomization
from sluiceway.adapters.kubectl.proposals.object_sets import Layout, ObjectId, ObjectSet
from sluiceway.adapters.kubectl.proposals.scanner import REMOVED_API, Scanner
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.objects import Tree, as_list, as_mapping, as_string
from sluiceway.adapters.layout import (
    UNINSTALLER_REASON,
    guess_environment,
    is_base,
    is_uninstaller,
    path_and_parents,
    split_words,
)
from sluiceway.repo_files import is_inside

_PART_REASON = "parts of kustomizations (bases, components, patches)"
_MISSING_FILE_REASON = "it reads a file that is not in the repo"
_GENERATED_KINDS = {"configMapGenerator": "ConfigMap", "secretGenerator": "Secret"}


class Kustomizations:
    """The kustomizations in some directories, followed through their bases."""

    def __init__(
        self, directories: list[str], scanner: Scanner, documented_paths: tuple[str, ...]
    ) -> None:
        self._scanner = scanner
        self._root = scanner.root
        self._documented_paths = documented_paths
        self._built: dict[str, ObjectSet] = {}
        self._parts: set[str] = set()
        self._input_directories: set[str] = set()
        self._candidates = [
            self._build(path) for path in directories if find_kustomization(self._root / path)
        ]

    def object_sets(self) -> list[ObjectSet]:
        """Return a set for each kustomization, and for each other directory that they read."""
        object_sets = [
            replace(candidate, left_out=self._find_reason_to_leave_out(candidate))
            for candidate in self._candidates
        ]
        object_sets += [
            ObjectSet(path, Layout.DIRECTORY, left_out=_PART_REASON)
            for path in self._input_directories
            if self._built.keys().isdisjoint(path_and_parents(path))
        ]
        return object_sets

    def uses_directory(self, path: str) -> bool:
        """Check whether a directory contains a kustomization, or a file that one reads."""
        return path in self._built or path in self._input_directories

    def _find_reason_to_leave_out(self, candidate: ObjectSet) -> str:
        path = candidate.path
        parent_names = path.split("/")[:-1]
        is_inside_base = any(name.strip("_") in ("base", "bases") for name in parent_names)
        if path in self._parts or (is_inside_base and path not in self._documented_paths):
            return _PART_REASON
        if is_uninstaller(path):
            return UNINSTALLER_REASON
        encrypted_inputs = find_encrypted_inputs(self._root / path, self._root)
        return candidate.left_out or explain_left_out(encrypted_inputs)

    def _build(self, path: str) -> ObjectSet:
        if path in self._built:
            return self._built[path]
        # This placeholder ends a cycle of bases.
        self._built[path] = ObjectSet(path, Layout.KUSTOMIZATION)

        kustomization = load_kustomization(self._root / path)
        if kustomization.get("kind") == "Component":
            self._parts.add(path)
        for referenced in find_referenced_paths(kustomization, self._root / path, self._root):
            if referenced.is_file():
                self._input_directories.add(os.path.relpath(referenced.parent, self._root))

        sources = []
        for field in ("resources", "bases", "components"):
            entries = map(as_string, as_list(kustomization.get(field)))
            sources += [self._read_entry(path, entry) for entry in entries if entry]
        sources += self._read_generators(path, kustomization)

        objects = [_transform(obj, kustomization) for source in sources for obj in source.objects]
        left_out = next((source.left_out for source in sources if source.left_out), "")
        if kustomization.get("helmCharts"):
            left_out = "it uses `helmCharts`, which kubectl does not build by itself"
        self._built[path] = ObjectSet(
            path,
            Layout.KUSTOMIZATION,
            objects=tuple(dict.fromkeys(objects)),
            left_out=left_out,
            has_remote_base=any(source.has_remote_base for source in sources),
        )
        return self._built[path]

    def _read_entry(self, overlay: str, entry: str) -> ObjectSet:
        path = posixpath.normpath(posixpath.join(overlay, entry))
        if not self._is_in_repo(path):
            if looks_remote(entry):
                return ObjectSet(path, Layout.FILE, has_remote_base=True)
            return ObjectSet(path, Layout.FILE, left_out=_MISSING_FILE_REASON)

        if not (self._root / path).is_dir():
            file = self._scanner.scan(path)
            # An overlay may fix any other problem of the file.
            left_out = f"{path} {REMOVED_API}" if file.left_out == REMOVED_API else ""
            return replace(file, left_out=left_out)

        if not find_kustomization(self._root / path):
            left_out = f"it lists {path}, which has no kustomization"
            return ObjectSet(path, Layout.DIRECTORY, left_out=left_out)

        base = os.path.relpath((self._root / path).resolve(), self._root.resolve())
        is_base_deployed = (
            _are_sibling_environments(overlay, base)
            or self._is_variant(overlay, base)
            or is_uninstaller(overlay)
        )
        if not is_base_deployed:
            self._parts.add(base)
        return self._build(base)

    def _is_variant(self, overlay: str, base: str) -> bool:
        """Check whether an overlay only varies a kustomization that is deployed by itself too."""
        overlay_parent, overlay_name = posixpath.split(overlay)
        base_parent, base_name = posixpath.split(base)
        are_siblings = overlay_parent == base_parent

        is_environment = guess_environment(overlay_name if are_siblings else overlay)
        contains_base = overlay in path_and_parents(base)
        if is_environment or contains_base or is_base(base_name):
            return False
        return base in self._documented_paths or (are_siblings and base_name == "default")

    def _read_generators(self, path: str, kustomization: Tree) -> Iterator[ObjectSet]:
        for field, kind in _GENERATED_KINDS.items():
            for generator in map(as_mapping, as_list(kustomization.get(field))):
                entries = as_list(generator.get("files")) + as_list(generator.get("envs"))
                files = [as_string(entry).rpartition("=")[2] for entry in entries]
                has_all_files = all(self._is_in_repo(f"{path}/{file}") for file in files)

                namespace = as_string(generator.get("namespace"))
                generated = ObjectId("", kind, namespace, as_string(generator.get("name")))
                # A generator with a `behavior` modifies an object of a base.
                objects = () if generator.get("behavior") else (generated,)
                left_out = "" if has_all_files else _MISSING_FILE_REASON
                yield ObjectSet(path, Layout.FILE, objects, left_out=left_out)

    def _is_in_repo(self, path: str) -> bool:
        return os.path.lexists(self._root / path) and is_inside(self._root / path, self._root)


def _are_sibling_environments(overlay: str, base: str) -> bool:
    """Check whether one environment builds on another, as ``prod`` may on ``staging``."""
    overlay_parent, overlay_name = posixpath.split(overlay)
    base_parent, base_name = posixpath.split(base)
    if overlay_parent != base_parent or overlay_name.startswith(base_name):
        return False
    if any(map(is_base, split_words(base_name))):
        return False
    return bool(guess_environment(overlay_name) and guess_environment(base_name))


def _transform(obj: ObjectId, kustomization: Tree) -> ObjectId:
    """Apply the ``namespace``, ``namePrefix`` and ``nameSuffix`` of a kustomization."""
    namespace = as_string(kustomization.get("namespace"))
    if obj.kind == "Namespace":
        return obj._replace(name=namespace or obj.name)
    if obj.kind in (crd.KIND, "APIService"):
        return obj

    if namespace and obj.may_be_namespaced:
        obj = obj._replace(namespace=namespace)
    prefix = as_string(kustomization.get("namePrefix"))
    suffix = as_string(kustomization.get("nameSuffix"))
    return obj._replace(name=prefix + obj.name + suffix)
