"""One object as the code declares it, and the error for a file that can't be deployed."""

from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubernetes.objects import ObjectRef, Tree, as_mapping, as_string
from sluiceway.model.reasons import Reason

MAX_SET_BYTES = 64 * 2**20
"""A stack with more manifests than this is refused before they are read into memory."""

RENDERED_SUFFIX = " (rendered)"
"""Follows the file name of a kustomization if line numbers refer to its output."""

Identity = tuple[str, str, str | None, str]
"""The group, kind, namespace and name of an object."""


@dataclass(frozen=True, slots=True)
class Manifest(ObjectRef):
    """One object of the set, and where it is in the repository."""

    file: str
    line: int
    tree: dict[str, Any] = field(repr=False)
    text: str = field(default="", repr=False)
    """The object's document in the set. It is empty until the set is rendered."""

    @property
    def metadata(self) -> Tree:
        return as_mapping(self.tree.get("metadata"))

    @property
    def location(self) -> str:
        return f"{self.file}:{self.line}"

    @property
    def has_identity(self) -> bool:
        """Whether it has an apiVersion, a kind and a name, all of which kubectl requires."""
        return bool(self.api_version and self.kind and self.name)

    @property
    def has_generated_name(self) -> bool:
        """Whether it has a ``generateName`` instead of a name."""
        return not self.name and bool(as_string(self.metadata.get("generateName")))

    @property
    def is_secret(self) -> bool:
        return self.kind == "Secret" and not self.group


class RefusedManifest(StepFailed):
    """kubectl would reject a file, or would silently drop a part of it.

    ``line`` counts from 1, and is 0 if it is unknown. ``problem`` never quotes the file.
    """

    def __init__(self, file: str, line: int, problem: str) -> None:
        location = file
        names = {"file": file}
        if line:
            location += f":{line}"
            names["line"] = str(line)
        next_step = "Fix the file. Nothing was sent to the cluster."
        what = f"{location}: {problem}"
        super().__init__(Reason("preparation-failed", what, next_step, names=names))
        self.file = file
        self.line = line
        self.problem = problem


def duplicate_object_error(duplicate: Manifest, first: Manifest) -> RefusedManifest:
    return RefusedManifest(
        duplicate.file,
        duplicate.line,
        f"{duplicate.kind} {duplicate.name} is declared twice, first at {first.location}: kubectl "
        "would show one of them and apply both",
    )
