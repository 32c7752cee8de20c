"""The kustomizations of a repo: what each would build, and which of them are only parts of others."""

import os
import posixpath
from collections.abc import Iterator
from dataclasses import replace

from sluiceway.adapters.encrypted_files import explain_left_out
from sluiceway.adapters.kubectl.manifests import encrypted
from sluiceway.adapters.kubectl.manifests.inputs import kustomization_of, named_by
from sluiceway.adapters.kubectl.manifests.kustomize import looks_remote
from sluiceway.adapters.kubectl.manifests.paths import kustomization_in
from sluiceway.adapters.kubectl.proposals.object_sets import DEFINITION, Form, Identity, ObjectSet
from sluiceway.adapters.kubectl.proposals.scanner import RETIRED, Scanner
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

_PART = "parts of kustomizations (bases, components, patches)"
_MISSING = "it reads a file that is not in the repo"
_GENERATORS = {"configMapGenerator": "ConfigMap", "secretGenerator": "Secret"}


class Kustomizations:
    """The kustomizations among some directories, followed through their bases. The README names ``documented``."""

    def __init__(
        self, directories: list[str], scanner: Scanner, documented: tuple[str, ...]
    ) -> None:
        self._documented = documented
        self._scanner = scanner
        self._root = scanner.root
        self._built: dict[str, ObjectSet] = {}
        self._parts: set[str] = set()
        self._used: set[str] = set()
        self._found = [
            self._build(path) for path in directories if kustomization_in(self._root / path)
        ]

    def sets(self) -> list[ObjectSet]:
        """Return what each builds, and the directories elsewhere whose files they read."""
        elsewhere = [
            path for path in self._used if self._built.keys().isdisjoint(path_and_parents(path))
        ]
        return [
            *(replace(built, left_out=self._left_out(built)) for built in self._found),
            *(ObjectSet(path, Form.DIRECTORY, left_out=_PART) for path in elsewhere),
        ]

    def _left_out(self, built: ObjectSet) -> str:
        in_a_base = any(name.strip("_") in {"base", "bases"} for name in built.path.split("/")[:-1])
        if built.path in self._parts or (in_a_base and built.path not in self._documented):
            return _PART
        if is_uninstaller(built.path):
            return UNINSTALLER_REASON
        return built.left_out or explain_left_out(
            encrypted.in_files(self._root / built.path, self._root)
        )

    def use(self, directory: str) -> bool:
        """Tell whether a directory holds a kustomization, or a file that one reads."""
        return directory in self._built or directory in self._used

    def _build(self, path: str) -> ObjectSet:
        if path in self._built:
            return self._built[path]
        self._built[path] = ObjectSet(path, Form.KUSTOMIZATION)  # ends a circle
        tree = kustomization_of(self._root / path)
        if tree.get("kind") == "Component":
            self._parts.add(path)
        self._note_used(path, tree)
        listed = [
            as_string(entry)
            for key in ("resources", "bases", "components")
            for entry in as_list(tree.get(key))
        ]
        parts = [
            *(self._entry(path, entry) for entry in listed if entry),
            *self._generated(path, tree),
        ]
        objects = tuple(
            dict.fromkeys(_renamed(one, tree) for part in parts for one in part.objects)
        )
        flaw = next((part.left_out for part in parts if part.left_out), "")
        if tree.get("helmCharts"):
            flaw = "`helmCharts`, which kubectl does not build by itself"
        self._built[path] = ObjectSet(
            path, Form.KUSTOMIZATION, objects, flaw, any(part.remote for part in parts)
        )
        return self._built[path]

    def _note_used(self, path: str, tree: Tree) -> None:
        for named in named_by(tree, self._root / path, self._root):
            if named.is_file():
                self._used.add(os.path.relpath(named.parent, self._root))

    def _entry(self, path: str, entry: str) -> ObjectSet:
        place = posixpath.normpath(posixpath.join(path, entry))
        if not self._holds(place):
            remote = looks_remote(entry)
            return ObjectSet(place, Form.FILE, left_out="" if remote else _MISSING, remote=remote)
        if not (self._root / place).is_dir():
            file = self._scanner.read(place)
            # Whatever else is wrong with a file, an overlay may mend it.
            return replace(file, left_out=f"{place} {RETIRED}" if file.left_out == RETIRED else "")
        if not kustomization_in(self._root / place):
            return ObjectSet(
                place, Form.DIRECTORY, left_out=f"it lists {place}, which holds no kustomization"
            )
        place = os.path.relpath((self._root / place).resolve(), self._root.resolve())
        if not (_are_stages(path, place) or self._is_variant(path, place) or is_uninstaller(path)):
            self._parts.add(place)
        return self._build(place)

    def _is_variant(self, overlay: str, base: str) -> bool:
        """Tell whether an overlay only varies what is deployed by itself. What environments build on is not."""
        (here, name), (there, other) = posixpath.split(overlay), posixpath.split(base)
        beside = here == there
        meant = base in self._documented or (other == "default" and beside)
        gathers = overlay in path_and_parents(base)
        return meant and not (
            gathers or is_base(other) or guess_environment(name if beside else overlay)
        )

    def _generated(self, path: str, tree: Tree) -> Iterator[ObjectSet]:
        for key, kind in _GENERATORS.items():
            for generator in map(as_mapping, as_list(tree.get(key))):
                files = [
                    as_string(one).rpartition("=")[2]
                    for key in ("files", "envs")
                    for one in as_list(generator.get(key))
                ]
                made = Identity(
                    "",
                    kind,
                    as_string(generator.get("namespace")),
                    as_string(generator.get("name")),
                )
                whole = all(self._holds(f"{path}/{file}") for file in files)
                yield ObjectSet(
                    path,
                    Form.FILE,
                    () if generator.get("behavior") else (made,),
                    "" if whole else _MISSING,
                )

    def _holds(self, path: str) -> bool:
        return os.path.lexists(self._root / path) and is_inside(self._root / path, self._root)


def _are_stages(overlay: str, base: str) -> bool:
    """Tell whether one environment builds on another beside it, as ``prod`` on ``staging``: both are deployed."""
    (here, name), (there, other) = posixpath.split(overlay), posixpath.split(base)
    stages = all(map(guess_environment, (name, other))) and not any(
        map(is_base, split_words(other))
    )
    return here == there and stages and not name.startswith(other)


def _renamed(one: Identity, tree: Tree) -> Identity:
    """Return an object as the ``namespace``, ``namePrefix`` and ``nameSuffix`` of a kustomization leave it."""
    namespace = as_string(tree.get("namespace"))
    if one.kind == "Namespace":
        return one._replace(name=namespace or one.name)
    if one.kind in {DEFINITION, "APIService"}:
        return one
    name = f"{as_string(tree.get('namePrefix'))}{one.name}{as_string(tree.get('nameSuffix'))}"
    return one._replace(
        name=name, namespace=namespace if namespace and one.namespaced else one.namespace
    )
