"""Grouping plain manifests into stacks: a tree of directories, one directory, or single files."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import replace
from pathlib import PurePosixPath

from sluiceway.adapters.kubectl.proposals.object_sets import DEFINITION, WORKLOADS, Form, ObjectSet
from sluiceway.adapters.kubectl.proposals.scanner import NO_MANIFEST, Scanner
from sluiceway.adapters.kubernetes.objects import is_built_in
from sluiceway.adapters.layout import (
    UNINSTALLER_REASON,
    guess_environment,
    is_uninstaller,
    path_and_parents,
    split_words,
)

_TWICE = "one object stands twice in it"
_EXAMPLE = frozenset({"example", "sample", "template", "tmpl", "dist"})
_FOR_ALL = (
    "the environments beside it seem to share this file: declare it once for each, with a `name`"
)
_FEW = 5
"""So many manifests among other files are each a stack; more are better moved into a directory."""


def plain_sets(directories: list[str], scanner: Scanner) -> Iterator[ObjectSet]:
    """Yield the sets of directories that no kustomization uses."""
    files = {path: [scanner.read(file) for file in scanner.files(path)] for path in directories}
    found = {
        path: _joined(path, Form.DIRECTORY, held)
        for path, held in files.items()
        if _are_meant(path, held)
    }
    below = defaultdict[str, list[ObjectSet]](list)
    for path, directory in found.items():
        for above in path_and_parents(path)[:-1]:
            below[above].append(directory)
    for path, parts in sorted(below.items()):
        if all(part.path in found for part in parts) and (tree := _tree(path, parts, scanner)):
            yield tree
            for part in parts:
                del found[part.path]
    for path, directory in found.items():
        if apart := _by_environment(directory, files[path]):
            yield from apart
        else:
            yield from _instead_of(directory, files[path]) if directory.left_out else [directory]


def _are_meant(path: str, files: list[ObjectSet]) -> bool:
    """Tell whether files are meant for a cluster. In the root, unknown kinds alone are the settings of some program."""
    if path == ".":
        return any(
            is_built_in(one.group) or one.namespace for file in files for one in file.objects
        )
    return any(map(_is_manifest, files))


def _is_manifest(file: ObjectSet) -> bool:
    """Tell whether a file is meant as a manifest, be it a flawed one."""
    return bool(file.objects) or file.left_out not in {"", NO_MANIFEST}


def _holds_patches(path: str) -> bool:
    return PurePosixPath(path).name in {"patches", "patch"}


def _joined(path: str, form: Form, files: list[ObjectSet]) -> ObjectSet:
    objects = tuple(one for file in files for one in file.objects)
    flaw = next(
        (f"{PurePosixPath(file.path).name} {file.left_out}" for file in files if file.left_out), ""
    )
    if _holds_patches(path):
        flaw = "patches"
    if is_uninstaller(str(PurePosixPath(path).parent) if form is Form.FILE else path):
        flaw = UNINSTALLER_REASON
    doubts = tuple(
        f"this deploys {file.path}: if that is only an example, let its name end in .example"
        for file in files
        if file.objects and _EXAMPLE.intersection(split_words(PurePosixPath(file.path).stem)[-1:])
    )
    return ObjectSet(
        path, form, objects, _TWICE if len(set(objects)) < len(objects) else flaw, doubts=doubts
    )


def _tree(path: str, parts: list[ObjectSet], scanner: Scanner) -> ObjectSet | None:
    """Return the directories below ``path`` as one set, where they are one application and ``-R`` reads no more."""
    branches = {PurePosixPath(part.path).relative_to(path).parts[:1] for part in parts}
    if (
        len(branches) == 1
        or len({part.environment for part in parts}) > 1
        or any(part.left_out for part in parts)
    ):
        return None
    if not (
        _share_a_namespace(parts)
        or all(_is_named_by_kind(part) for part in parts if part.path != path)
    ):
        return None
    tree = _joined(
        path, Form.TREE, [scanner.read(file) for file in scanner.files(path, recursive=True)]
    )
    return (
        tree
        if not tree.left_out and len(tree.objects) == sum(len(part.objects) for part in parts)
        else None
    )


def _share_a_namespace(parts: list[ObjectSet]) -> bool:
    """Tell whether they bring one Namespace, and each that has a place in any lives in that one."""
    brought = {one.name for part in parts for one in part.objects if one.kind == "Namespace"}
    used = [{one.namespace for one in part.objects if one.namespaced} for part in parts]
    return len(brought) == 1 and all(brought <= namespaces for namespaces in used if namespaces)


def _is_named_by_kind(part: ObjectSet) -> bool:
    """Tell whether a directory is one such as ``deployments`` or ``rbac``, which no application is called."""
    name = "".join(split_words(PurePosixPath(part.path).name)).lstrip("0123456789")
    usual = name in {"rbac", "crd", "crds", "setup", "config", "storage", "volumes", "networking"}
    return usual or all(name.startswith(one.kind.lower().removesuffix("y")) for one in part.objects)


def _by_environment(directory: ObjectSet, files: list[ObjectSet]) -> list[ObjectSet]:
    """Return each file as a set, where some state the same objects for several environments; else nothing."""
    manifests = [_joined(file.path, Form.FILE, [file]) for file in files if _is_manifest(file)]
    own = [file for file in manifests if guess_environment(PurePosixPath(file.path).stem)]
    shared = [file for file in manifests if not guess_environment(PurePosixPath(file.path).stem)]
    stated = [one for file in own for one in {(held.kind, held.name) for held in file.objects}]
    if (
        len(set(stated)) == len(stated)
        or _holds_patches(directory.path)
        or (shared and not directory.left_out)
    ):
        return []
    if len(shared) > _FEW:
        return [
            replace(
                directory,
                left_out="files of several environments: give each environment a kustomization",
            )
        ]
    return [*own, *(replace(file, doubts=(*file.doubts, _FOR_ALL)) for file in shared)]


def _instead_of(directory: ObjectSet, files: list[ObjectSet]) -> list[ObjectSet]:
    """Return the files that are stacks by themselves, of a directory that can't be applied as a whole."""
    manifests = [_joined(file.path, Form.FILE, [file]) for file in files if _is_manifest(file)]
    if len(manifests) <= _FEW and not _joined(directory.path, Form.DIRECTORY, manifests).left_out:
        return manifests
    whole = [_is_whole(file) for file in manifests if not file.left_out]
    if not any(whole) or not (all(whole) or directory.left_out == _TWICE):
        return [directory]
    part = "single parts in a directory that can't be applied as a whole"
    times = Counter(one for file in manifests for one in file.objects)

    # such as the rights beside two variants of a workload
    def goes_with_each(file: ObjectSet) -> bool:
        return len(manifests) <= _FEW and all(times[one] == 1 for one in file.objects)

    return [
        it if it.left_out or _is_whole(it) or goes_with_each(it) else replace(it, left_out=part)
        for it in manifests
    ]


def _is_whole(file: ObjectSet) -> bool:
    """Tell whether a file installs something alone, as an ``install.yaml`` does."""
    return len(file.objects) > 1 and any(
        one.kind in WORKLOADS or one.kind == DEFINITION for one in file.objects
    )
