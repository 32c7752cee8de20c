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

_Entry = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class IgnoreRules:
    """The validated entries of the option. Falsy if there are none."""

    entries: Sequence[_Entry] = ()

    def __bool__(self) -> bool:
        return bool(self.entries)

    def paths_for(self, live: LiveObject) -> IgnoredPaths:
        """Return the ignored fields of an object. Its namespace must be filled in already."""
        patterns = []
        for entry in self.entries:
            if _selects(entry, live):
                for path in entry["paths"]:
                    patterns.extend(expand_path(path))
        return IgnoredPaths(tuple(patterns), live)

    def may_select(self, kind: str, name: str) -> bool:
        """Check whether an entry may apply to an object whose namespace is not known yet."""
        return any(
            entry["kind"] == kind and name_matches(entry.get("name", "*"), name)
            for entry in self.entries
        )

    def unmatched_notes(self, objects: Iterable[LiveObject]) -> Iterator[str]:
        """Yield a note for each entry and each path that matches none of a stack's ``objects``."""
        if not self.entries:
            return
        objects = list(objects)
        for index, entry in enumerate(self.entries):
            entry_name = f"{IGNORE_OPTION}[{index}]"
            selected = [live for live in objects if _selects(entry, live)]
            if selected:
                yield from _unmatched_path_notes(entry_name, entry["paths"], selected)
            else:
                yield (
                    f"{entry_name} ({_describe_selector(entry)}) matches no object of the stack, "
                    "so it has no effect"
                )


NO_IGNORE_RULES = IgnoreRules()


def _selects(entry: _Entry, live: LiveObject) -> bool:
    return (
        entry["kind"] == live.kind
        and entry.get("group", live.group) == live.group
        and entry.get("namespace", live.namespace) == live.namespace
        and name_matches(entry.get("name", "*"), live.name)
    )


def _describe_selector(entry: _Entry) -> str:
    # Only `group` can be empty, which means the core group.
    return ", ".join(f"{key} {value or '(core)'}" for key, value in entry.items() if key != "paths")


def _unmatched_path_notes(
    entry_name: str, paths: Sequence[str], objects: Sequence[LiveObject]
) -> Iterator[str]:
    # Imported here to keep start-up fast: few stacks use the option.
    from sluiceway.adapters.kubernetes.ignore_differences import unmatched  # noqa: PLC0415

    example = objects[0]
    for index, path in enumerate(paths):
        if all(unmatched.explain_unmatched_path(path, live) for live in objects):
            explanation = unmatched.explain_unmatched_path(path, example)
            yield f"{entry_name}.paths[{index}] matches nothing in {example.address}: {explanation}"
