"""The fields that a stack leaves to others: its option ``ignoreDifferences``, ready to be asked."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from sluiceway.adapters.kubernetes.fold import LAST_APPLIED
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.path_globs import PathGlob, name_matches
from sluiceway.model.paths import Path

OPTION = "ignoreDifferences"

_OF_THE_TOOLS = (LAST_APPLIED, "helm.sh/", "meta.helm.sh/", "postrenderer.helm.sh/", "sluiceway.dev/")
"""How the annotations begin that steer a deploy. They stay the code's where all annotations are left."""


@dataclass(frozen=True, slots=True)
class Fields:
    """The fields that are left of one object; false where there are none."""

    globs: tuple[PathGlob, ...]
    secret: bool = False

    def __bool__(self) -> bool:
        return bool(self.globs)

    def cover(self, path: Path) -> bool:
        """Tell whether ``path`` is such a field, or lies below one."""
        if path[:-1] == ("metadata", "annotations") and str(path[-1]).startswith(_OF_THE_TOOLS):
            return False
        return any(glob.covers(spelled) for spelled in self._spellings(path) for glob in self.globs)

    def touch(self, path: Path) -> bool:
        """Tell whether ``path`` is covered, or leads to what is."""
        return any(glob.touches(spelled) for spelled in self._spellings(path) for glob in self.globs)

    def _spellings(self, path: Path) -> Sequence[Path]:
        if self.secret and path[:1] in (("data",), ("stringData",)):
            return ("data", *path[1:]), ("stringData", *path[1:])
        return (path,)


@dataclass(frozen=True, slots=True)
class LeftFields:
    """The entries of the option, which the configuration checked; false where there are none."""

    entries: Sequence[Mapping[str, Any]] = ()

    def __bool__(self) -> bool:
        return bool(self.entries)

    def of(self, live: LiveObject) -> Fields:
        """Return the fields that are left of an object, which has the namespace that it is in."""
        paths = (path for entry in self.entries if _matches(entry, live) for path in entry["paths"])
        return Fields(tuple(map(PathGlob.read, paths)), live.is_secret)

    def may_name(self, kind: str, name: str) -> bool:
        """Tell whether any entry may be about an object whose namespace is not known yet."""
        return any(entry["kind"] == kind and name_matches(entry.get("name", "*"), name) for entry in self.entries)

    def unmatched(self, objects: Iterable[LiveObject]) -> Iterator[str]:
        """Yield a note for each entry that is about none of a stack's ``objects``: it protects nothing."""
        objects = list(objects) if self else []
        for number, entry in enumerate(self.entries):
            if not any(_matches(entry, live) for live in objects):
                said = ", ".join(f"{key} {entry[key] or '(core)'}" for key in entry if key != "paths")
                yield f"{OPTION}[{number}] ({said}) matches no object of the stack, and leaves nothing to others"


NONE_LEFT = LeftFields()


def _matches(entry: Mapping[str, Any], live: LiveObject) -> bool:
    return (
        entry["kind"] == live.kind
        and entry.get("group", live.group) == live.group
        and entry.get("namespace", live.namespace) == live.namespace
        and name_matches(entry.get("name", "*"), live.name)
    )
