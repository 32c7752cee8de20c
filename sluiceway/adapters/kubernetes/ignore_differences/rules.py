"""Selects the entries of ``ignoreDifferences`` that apply to an object."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from sluiceway.adapters.kubernetes.ignore_differences.paths import (
    IgnoredPaths,
    expand_path,
    name_matches,
)
from sluiceway.adapters.kubernetes.objects import LiveObject

IGNORE_OPTION = "ignoreDifferences"


@dataclass(frozen=True, slots=True)
class IgnoreRules:
    """The entries of the option, which the configuration checked; false where there are none."""

    entries: Sequence[Mapping[str, Any]] = ()

    def __bool__(self) -> bool:
        return bool(self.entries)

    def paths_for(self, live: LiveObject) -> IgnoredPaths:
        """Return the ignored fields of an object, whose namespace must be filled in."""
        paths = (path for entry in self.entries if _matches(entry, live) for path in entry["paths"])
        return IgnoredPaths(tuple(pattern for path in paths for pattern in expand_path(path)), live)

    def may_select(self, kind: str, name: str) -> bool:
        """Tell whether any entry may be about an object whose namespace is not known yet."""
        return any(
            entry["kind"] == kind and name_matches(entry.get("name", "*"), name)
            for entry in self.entries
        )

    def unmatched_notes(self, objects: Iterable[LiveObject]) -> Iterator[str]:
        """Yield a note for each entry that is about none of a stack's ``objects``, and each path that fits none."""
        objects = list(objects) if self else []
        for number, entry in enumerate(self.entries):
            if selected := [live for live in objects if _matches(entry, live)]:
                yield from _futile_paths(number, entry["paths"], selected)
            else:
                keys = ", ".join(
                    f"{key} {entry[key] or '(core)'}" for key in entry if key != "paths"
                )
                yield f"{IGNORE_OPTION}[{number}] ({keys}) matches no object of the stack, and leaves nothing to others"


NO_IGNORE_RULES = IgnoreRules()


def _futile_paths(
    number: int, paths: Sequence[str], objects: Sequence[LiveObject]
) -> Iterator[str]:
    from sluiceway.adapters.kubernetes.ignore_differences.unmatched import explain_unmatched_path  # noqa: PLC0415 - few stacks have the option

    for index, path in enumerate(paths):
        if all(explain_unmatched_path(path, live) for live in objects):
            why = explain_unmatched_path(path, objects[0])
            yield f"{IGNORE_OPTION}[{number}].paths[{index}] matches nothing in {objects[0].address}: {why}"


def _matches(entry: Mapping[str, Any], live: LiveObject) -> bool:
    return (
        entry["kind"] == live.kind
        and entry.get("group", live.group) == live.group
        and entry.get("namespace", live.namespace) == live.namespace
        and name_matches(entry.get("name", "*"), live.name)
    )
