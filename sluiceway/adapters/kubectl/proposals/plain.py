"""Groups plain manifests into possible stacks: a directory tree, one directory, or single files."""

from collections import Counter, defaultdict
from dataclasses import replace
from pathlib import PurePosixPath

from sluiceway.adapters.kubectl.proposals.object_sets import Layout, ObjectSet
from sluiceway.adapters.kubectl.proposals.scanner import NOT_A_MANIFEST, Scanner
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.objects import is_built_in
from sluiceway.adapters.layout import (
    UNINSTALLER_REASON,
    guess_environment,
    is_uninstaller,
    path_and_parents,
    split_words,
)

_DUPLICATE_REASON = "it declares the same object twice"
_SHARED_FILE_DOUBT = (
    "several environments seem to share this file: declare one stack for each, with its own `name`"
)

_EXAMPLE_SUFFIXES = frozenset({"example", "sample", "template", "tmpl", "dist"})
_TOPIC_DIRECTORIES = ("rbac", "crd", "crds", "setup", "config", "storage", "volumes", "networking")

_MAX_FILE_STACKS = 5
"""Up to this many files of one directory become stacks. More need a directory of their own."""


def group_plain_manifests(directories: list[str], scanner: Scanner) -> list[ObjectSet]:
    """Return the sets in directories that no kustomization uses."""
    files_by_directory = {path: scanner.scan_directory(path) for path in directories}
    ungrouped = {
        path: _combine(path, Layout.DIRECTORY, files)
        for path, files in files_by_directory.items()
        if _is_meant_for_cluster(path, files)
    }

    directories_below: dict[str, list[ObjectSet]] = defaultdict(list)
    for path, directory in ungrouped.items():
        # The last parent is the root of the repository, which can't be read recursively.
        for parent in path_and_parents(path)[:-1]:
            directories_below[parent].append(directory)

    # Sorting puts a directory before its subdirectories, so the largest tree wins.
    object_sets = []
    for path, parts in sorted(directories_below.items()):
        if any(part.path not in ungrouped for part in parts):
            continue
        if tree := _combine_into_tree(path, parts, scanner):
            object_sets.append(tree)
            for part in parts:
                del ungrouped[part.path]

    for path, directory in ungrouped.items():
        object_sets += _split_if_necessary(directory, files_by_directory[path])
    return object_sets


def _is_meant_for_cluster(path: str, files: list[ObjectSet]) -> bool:
    if path != ".":
        return any(map(_is_manifest, files))
    # In the root, an unknown kind without a namespace is usually the configuration of some tool.
    return any(is_built_in(obj.group) or obj.namespace for file in files for obj in file.objects)


def _is_manifest(file: ObjectSet) -> bool:
    """Check whether a file is meant as a manifest, even if it has a problem."""
    return bool(file.objects) or file.left_out not in ("", NOT_A_MANIFEST)


def _is_patch_directory(path: str) -> bool:
    return PurePosixPath(path).name in ("patches", "patch")


def _combine(path: str, layout: Layout, files: list[ObjectSet]) -> ObjectSet:
    objects = tuple(obj for file in files for obj in file.objects)
    directory = str(PurePosixPath(path).parent) if layout is Layout.FILE else path
    broken_file = next((file for file in files if file.left_out), None)

    left_out = ""
    if len(set(objects)) < len(objects):
        left_out = _DUPLICATE_REASON
    elif is_uninstaller(directory):
        left_out = UNINSTALLER_REASON
    elif _is_patch_directory(path):
        left_out = "patches"
    elif broken_file:
        left_out = f"{PurePosixPath(broken_file.path).name} {broken_file.left_out}"

    doubts = [
        f"this deploys {file.path}: if that is only an example, add .example to the end of its name"
        for file in files
        if file.objects and _looks_like_example(file.path)
    ]
    return ObjectSet(path, layout, objects, left_out=left_out, doubts=tuple(doubts))


def _looks_like_example(file: str) -> bool:
    words = split_words(PurePosixPath(file).stem)
    return bool(words) and words[-1] in _EXAMPLE_SUFFIXES


# Several directories as one stack


def _combine_into_tree(path: str, parts: list[ObjectSet], scanner: Scanner) -> ObjectSet | None:
    """Return the directories below ``path`` as one set, if they are one application."""
    branches = {PurePosixPath(part.path).relative_to(path).parts[:1] for part in parts}
    environments = {part.environment for part in parts}
    if len(branches) == 1 or len(environments) > 1 or any(part.left_out for part in parts):
        return None

    subdirectories = [part for part in parts if part.path != path]
    if not _share_one_namespace(parts) and not all(map(_is_named_by_topic, subdirectories)):
        return None

    # `kubectl apply -R` must not find anything else there, such as examples.
    tree = _combine(path, Layout.TREE, scanner.scan_directory(path, recursive=True))
    if tree.left_out or len(tree.objects) != sum(len(part.objects) for part in parts):
        return None
    return tree


def _share_one_namespace(parts: list[ObjectSet]) -> bool:
    """Check whether the parts create one Namespace, and each with namespaced objects uses it."""
    created = {obj.name for part in parts for obj in part.objects if obj.kind == "Namespace"}
    if len(created) != 1:
        return False
    for part in parts:
        used = {obj.namespace for obj in part.objects if obj.may_be_namespaced}
        if used and not created <= used:
            return False
    return True


def _is_named_by_topic(directory: ObjectSet) -> bool:
    """Check for a name like ``rbac`` or ``10-deployments``, which is not that of an application."""
    name = "".join(split_words(PurePosixPath(directory.path).name)).lstrip("0123456789")
    if name in _TOPIC_DIRECTORIES:
        return True
    # Without the `y`, NetworkPolicy also matches `networkpolicies`.
    return all(name.startswith(obj.kind.lower().removesuffix("y")) for obj in directory.objects)


# One directory as several stacks


def _split_if_necessary(directory: ObjectSet, files: list[ObjectSet]) -> list[ObjectSet]:
    manifests = [_combine(file.path, Layout.FILE, [file]) for file in files if _is_manifest(file)]
    if by_environment := _split_by_environment(directory, manifests):
        return by_environment
    return _split_into_files(directory, manifests) if directory.left_out else [directory]


def _split_by_environment(directory: ObjectSet, manifests: list[ObjectSet]) -> list[ObjectSet]:
    """Return a set for each file, if files for several environments declare the same objects."""
    environment_files, shared_files = [], []
    file_counts: Counter[tuple[str, str]] = Counter()
    for file in manifests:
        if guess_environment(PurePosixPath(file.path).stem):
            environment_files.append(file)
            file_counts.update({(obj.kind, obj.name) for obj in file.objects})
        else:
            shared_files.append(file)

    if all(count == 1 for count in file_counts.values()) or _is_patch_directory(directory.path):
        return []
    if shared_files and not directory.left_out:
        return []
    if len(shared_files) > _MAX_FILE_STACKS:
        reason = "files of several environments: give each environment a kustomization"
        return [replace(directory, left_out=reason)]
    shared_files = [
        replace(file, doubts=(*file.doubts, _SHARED_FILE_DOUBT)) for file in shared_files
    ]
    return environment_files + shared_files


def _split_into_files(directory: ObjectSet, manifests: list[ObjectSet]) -> list[ObjectSet]:
    """Split a directory that can't be applied as a whole, if some of its files can be stacks."""
    are_few = len(manifests) <= _MAX_FILE_STACKS
    if are_few and not _combine(directory.path, Layout.DIRECTORY, manifests).left_out:
        return manifests

    usable_files = [file for file in manifests if not file.left_out]
    if not any(map(_is_installer, usable_files)):
        return [directory]
    if not all(map(_is_installer, usable_files)) and directory.left_out != _DUPLICATE_REASON:
        return [directory]

    file_counts = Counter(obj for file in manifests for obj in file.objects)
    object_sets = []
    for file in manifests:
        # For example, the permissions beside two variants of a workload.
        suits_every_variant = are_few and all(file_counts[obj] == 1 for obj in file.objects)
        if file.left_out or _is_installer(file) or suits_every_variant:
            object_sets.append(file)
        else:
            reason = "individual files in a directory that can't be applied as a whole"
            object_sets.append(replace(file, left_out=reason))
    return object_sets


def _is_installer(file: ObjectSet) -> bool:
    """Check whether a file installs something by itself, as an ``install.yaml`` does."""
    has_definition = any(obj.kind == crd.KIND for obj in file.objects)
    return len(file.objects) > 1 and (bool(file.workloads) or has_definition)
