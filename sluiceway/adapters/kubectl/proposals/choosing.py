"""Chooses the stacks to propose: every environment, but only one way to deploy the same objects."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from pathlib import PurePosixPath

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.kubectl.proposals.object_sets import (
    WORKLOAD_KINDS,
    Layout,
    ObjectId,
    ObjectSet,
)
from sluiceway.adapters.kubectl.proposals.readme import DocumentedPaths
from sluiceway.adapters.kubernetes.objects import is_built_in
from sluiceway.adapters.layout import guess_environment

_OPTIONS = {"prune": True, "forceConflicts": True}


def choose_stacks(object_sets: list[ObjectSet], documented: DocumentedPaths) -> list[Proposal]:
    """Return a proposal for each set. Among sets with mostly the same objects, choose only one."""
    left_out = {}
    for candidate in object_sets:
        if candidate.left_out or not (candidate.objects or candidate.has_remote_base):
            left_out[candidate.path] = candidate.left_out or "no readable objects"

    candidates = [candidate for candidate in object_sets if candidate.path not in left_out]
    selection = _Selection()
    for candidate in sorted(candidates, key=lambda candidate: _rank(candidate, documented.paths)):
        published_default = _find_published_default(candidate, documented)
        preferred = published_default or selection.find_alternative(candidate)
        if preferred:
            left_out[candidate.path] = f"alternatives to {preferred}"
        else:
            selection.add(candidate)

    proposals = [_build_proposal(stack, selection) for stack in selection.stacks.values()]
    proposals += [Proposal(path, {}, left_out=reason) for path, reason in left_out.items()]
    return sorted(proposals, key=lambda proposal: proposal.path)


def _rank(candidate: ObjectSet, documented: tuple[str, ...]) -> tuple[int | str, ...]:
    """Return a sort key that puts the likelier of two alternatives first."""
    path = PurePosixPath(candidate.path)
    name = path.stem if candidate.layout is Layout.FILE else path.name
    is_documented = candidate.path in documented
    return (
        not candidate.workloads,
        documented.index(candidate.path) if is_documented else len(documented),
        not candidate.environment,
        name not in ("default", "install"),
        candidate.has_remote_base,
        len(candidate.requires),
        candidate.layout,
        len(path.parts),
        -len(candidate.workloads),
        name,
    )


def _find_published_default(candidate: ObjectSet, documented: DocumentedPaths) -> str:
    """Return the overlay ``default`` beside this one, if the docs tell others to install that.

    The repository is then a product, and its overlays are variants instead of environments.
    """
    path = PurePosixPath(candidate.path)
    if path.parent.name != "overlays" or path.name == "default" or guess_environment(path.name):
        return ""
    default = str(path.parent / "default")
    return default if default in documented.published else ""


class _Selection:
    """The sets that were chosen so far."""

    def __init__(self) -> None:
        self.stacks: dict[str, ObjectSet] = {}
        self._first_path_by_object: dict[ObjectId, str] = {}
        self._providers: dict[str, list[ObjectSet]] = defaultdict(list)

    def add(self, stack: ObjectSet) -> None:
        self.stacks[stack.path] = stack
        for obj in stack.objects:
            self._first_path_by_object.setdefault(_with_default_namespace(obj), stack.path)
        for requirement in stack.provides:
            self._providers[requirement].append(stack)

    def find_alternative(self, candidate: ObjectSet) -> str:
        """Return the path of the chosen stack that deploys mostly the same as ``candidate``.

        The path is empty unless the chosen stacks have half of its workloads or of its objects.
        """
        other_objects = [obj for obj in candidate.objects if obj.kind != "Namespace"]
        for objects in (candidate.workloads, other_objects):
            # A stack of another environment is not an alternative.
            overlaps = Counter(
                path
                for path in self._find_paths(objects)
                if candidate.environment in ("", self.stacks[path].environment)
            )
            # One of two objects is not enough, because it may have a common name such as redis.
            threshold = max(len(objects) / 2, min(len(objects), 2))
            if overlaps and overlaps.total() >= threshold:
                closest_path, _ = overlaps.most_common(1)[0]
                return closest_path
        return ""

    def find_overlap(self, stack: ObjectSet) -> str:
        """Return the path of an earlier stack that has one of the same objects, if there is one."""
        return next((path for path in self._find_paths(stack.objects) if path != stack.path), "")

    def find_providers(self, stack: ObjectSet) -> dict[str, str]:
        """Return the path of the first stack that provides each requirement, if one does."""
        providers: dict[str, str] = {}
        for requirement in stack.requires:
            for provider in self._providers[requirement]:
                # A provider must not depend on a stack itself, so that there can be no cycle.
                is_dependent = any(self._providers[needed] for needed in provider.requires)
                if provider.environment in ("", stack.environment) and not is_dependent:
                    providers.setdefault(requirement, provider.path)
        return providers

    def _find_paths(self, objects: Iterable[ObjectId]) -> list[str]:
        paths = (self._first_path_by_object.get(_with_default_namespace(obj)) for obj in objects)
        return [path for path in paths if path]


def _with_default_namespace(obj: ObjectId) -> ObjectId:
    return obj._replace(namespace=obj.namespace or "default")


def _build_proposal(stack: ObjectSet, selection: _Selection) -> Proposal:
    providers = selection.find_providers(stack)
    doubts = list(stack.doubts)
    if overlap := selection.find_overlap(stack):
        doubts.append(
            f"shares objects with {overlap}: if both go to the same cluster, keep only one"
        )
    if unmet := stack.requires - providers.keys():
        doubts.append(f"needs {', '.join(sorted(unmet))} in the cluster")

    application_kinds = {*WORKLOAD_KINDS, "ServiceAccount"}
    return Proposal(
        stack.path,
        options={"recursive": True, **_OPTIONS} if stack.layout is Layout.TREE else _OPTIONS,
        unsure="\n".join(doubts),
        depends_on=tuple(sorted(set(providers.values()))),
        explained=_explain_options(stack),
        applications=frozenset(obj.name for obj in stack.objects if obj.kind in application_kinds),
    )


def _explain_options(stack: ObjectSet) -> tuple[str, ...]:
    comments = [
        (
            "prune: if you remove an object from the manifests, the preview shows a delete and "
            "the deploy deletes it."
        ),
        (
            "forceConflicts: a deploy overwrites manual changes, as `kubectl apply` does. The "
            "preview shows who made them."
        ),
    ]
    if stack.layout is Layout.TREE:
        comments.append("recursive: the subdirectories belong to the stack too.")
    if stack.environment:
        comments.append(
            "context: add this option if a kubectl stack does not deploy to your current cluster."
        )
    built_in_objects = [obj for obj in stack.objects if is_built_in(obj.group)]
    if any(obj.may_be_namespaced and not obj.namespace for obj in built_in_objects):
        comments.append(
            "namespace: add this option if you use `kubectl apply -n`. Otherwise, objects without "
            "a namespace go to your context's namespace."
        )
    return tuple(comments)
