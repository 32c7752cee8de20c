"""Checks the entries of ``stacks`` against each other: unique ids, and valid dependencies.

The checks work on drafts, which even an invalid entry has. That way, one run reports conflicts
together with the problems of single keys.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice
from types import NoneType
from typing import Any, NamedTuple

from sluiceway.config.document import printable, suggest_name
from sluiceway.config.key_types import repo_path
from sluiceway.config.model import Provenance, make_stack_id
from sluiceway.model.paths import Path

Conflict = tuple[Path, str]
"""A key path in the file, and the problem there."""

_MAX_CYCLES = 100
_MAX_IDS_IN_CYCLE = 8
_MAX_SUGGESTIONS = 20
"""Each suggestion compares a typo with every id, so only the first unknown ids get one."""


class Location(NamedTuple):
    """The ``path`` and ``name`` of a stack."""

    path: str
    name: str | None


class Dependency(NamedTuple):
    """An item of ``dependsOn``, or the ``stack`` of a key of ``set``."""

    key_path: Path
    """Relative to the entry."""
    id: str

    @property
    def is_output(self) -> bool:
        return self.key_path[0] == "set"


@dataclass(frozen=True, slots=True)
class Draft:
    """The identity and dependencies of an entry, as far as its keys are valid."""

    index: int
    location: Location | None
    """None if ``path`` or ``name`` is invalid."""
    id: str | None
    """None if it depends on an invalid key."""
    has_explicit_id: bool
    depends_on: tuple[Dependency, ...]

    @property
    def key_path(self) -> Path:
        return ("stacks", self.index)


def make_drafts(entries: list[Any], invalid_paths: set[Path]) -> list[Draft]:
    """Return a draft of each entry that is a mapping."""
    return [
        make_draft(index, entry, invalid_paths)
        for index, entry in enumerate(entries)
        if isinstance(entry, dict)
    ]


def check_unique(
    drafts: list[Draft], provenances: Sequence[Provenance], find_line: Callable[[Path], int]
) -> Iterator[Conflict]:
    """Yield a conflict for each entry that has the location or the id of an earlier entry."""

    def describe(draft: Draft) -> str:
        return f"`stacks[{provenances[draft.index].index}]` (line {find_line(draft.key_path)})"

    def explain_expanded_duplicate(draft: Draft, earlier: Draft) -> Conflict:
        if provenances[earlier.index].index == provenances[draft.index].index:
            problem = "gives several of its stacks one id: use `${target}` or `${dir}` in it"
            return (*draft.key_path, "id"), problem
        problem = (
            f"expands to the same id as {describe(earlier)}: remove one of them, or give it "
            "another `name`"
        )
        return draft.key_path, problem

    first_by_location: dict[Location, Draft] = {}
    first_by_id: dict[str, Draft] = {}
    for draft in drafts:
        twin = first_by_id.get(draft.id or "")
        if twin and (provenances[twin.index].is_expanded or provenances[draft.index].is_expanded):
            yield explain_expanded_duplicate(draft, twin)
            continue

        if draft.location in first_by_location:
            earlier = describe(first_by_location[draft.location])
            problem = f"has the same path and name as {earlier}: give one of them another `name`"
            yield draft.key_path, problem
            continue
        if draft.location:
            first_by_location[draft.location] = draft

        if draft.id in first_by_id:
            earlier = describe(first_by_id[draft.id])
            key_path = (*draft.key_path, "id") if draft.has_explicit_id else draft.key_path
            problem = (
                f"`{printable(draft.id)}` is the id of {earlier} too: give one of them another `id`"
            )
            yield key_path, problem
        elif draft.id:
            first_by_id[draft.id] = draft


def check_dependencies(
    drafts: list[Draft],
    is_ignored: Callable[[str], bool],
    list_found_ids: Callable[[], list[str]],
    *,
    all_ids_known: bool,
) -> Iterator[Conflict]:
    """Yield a conflict for each dependency that is unknown, ignored or part of a cycle.

    ``list_found_ids`` searches the repo, so it is called only if a dependency has no entry. Unknown
    ids are reported only if ``all_ids_known``, because they may belong to an invalid entry.
    """
    drafts_by_id: dict[str, Draft] = {}
    dependencies: set[str] = set()
    for draft in drafts:
        if draft.id:
            drafts_by_id.setdefault(draft.id, draft)
        dependencies.update(dependency.id for dependency in draft.depends_on)

    known_ids = dict.fromkeys(drafts_by_id)
    if not dependencies.issubset(known_ids):
        known_ids |= dict.fromkeys(list_found_ids())

    unknown_count = 0
    for draft in drafts:
        for relative_path, dependency in draft.depends_on:
            key_path = (*draft.key_path, *relative_path)
            if dependency == draft.id:
                yield key_path, "the stack depends on itself: remove this dependency"
            elif dependency in known_ids and is_ignored(dependency):
                yield key_path, _describe_ignored_dependency(dependency)
            elif dependency not in known_ids and all_ids_known:
                unknown_count += 1
                candidates = list(known_ids) if unknown_count <= _MAX_SUGGESTIONS else []
                yield key_path, _describe_unknown_dependency(dependency, candidates)

    yield from islice(_find_cycles(drafts_by_id), _MAX_CYCLES)


def make_draft(index: int, entry: dict[str, Any], invalid_paths: set[Path]) -> Draft:
    def is_valid(key: str) -> bool:
        return ("stacks", index, key) not in invalid_paths

    location = _read_location(entry) if is_valid("path") and is_valid("name") else None

    has_explicit_id = is_valid("id") and isinstance(entry.get("id"), str)
    stack_id = None
    if has_explicit_id:
        stack_id = entry["id"]
    elif location and is_valid("id"):
        stack_id = make_stack_id(location.path, location.name)

    return Draft(
        index=index,
        location=location,
        id=stack_id,
        has_explicit_id=has_explicit_id,
        depends_on=tuple(_read_dependencies(entry)),
    )


def _read_dependencies(entry: dict[str, Any]) -> Iterator[Dependency]:
    if isinstance(entry.get("dependsOn"), list):
        for index, item in enumerate(entry["dependsOn"]):
            if isinstance(item, str):
                yield Dependency(("dependsOn", index), item)

    if isinstance(entry.get("set"), dict):
        for key, setting in entry["set"].items():
            if isinstance(setting, dict) and isinstance(setting.get("stack"), str):
                yield Dependency(("set", key, "stack"), setting["stack"])


def _read_location(entry: dict[str, Any]) -> Location | None:
    path = entry.get("path")
    name = entry.get("name")
    if not isinstance(path, str) or not isinstance(name, (str, NoneType)):
        return None
    try:
        return Location(repo_path(path), name)
    except ValueError:
        return None


def _find_cycles(drafts_by_id: dict[str, Draft]) -> Iterator[Conflict]:
    """Search the dependencies depth first. There is no recursion, because chains can be long."""
    finished: set[str] = set()
    for start_id, start in drafts_by_id.items():
        if start_id in finished:
            continue

        # The stacks from the start to the current one, each with its unvisited dependencies.
        trail = {start_id: iter(start.depends_on)}
        while trail:
            current_id, unvisited = next(reversed(trail.items()))
            step = next(unvisited, None)
            if step is None:
                trail.popitem()
                finished.add(current_id)
                continue

            dependency = step.id
            if dependency == current_id:
                # A dependency on itself has its own message.
                continue
            if dependency in trail:
                key_path = (*drafts_by_id[current_id].key_path, *step.key_path)
                yield key_path, _describe_cycle(list(trail), step)
            elif dependency in drafts_by_id and dependency not in finished:
                trail[dependency] = iter(drafts_by_id[dependency].depends_on)


def _describe_ignored_dependency(dependency: str) -> str:
    return (
        f"`{printable(dependency)}` is excluded by `ignore`, so it would never be deployed: "
        "remove it here or from `ignore`"
    )


def _describe_unknown_dependency(dependency: str, candidates: list[str]) -> str:
    problem = f"no stack has the id `{printable(dependency)}`"
    if suggestion := suggest_name(dependency, candidates):
        return f"{problem}; did you mean `{printable(suggestion)}`?"
    return f"{problem}: fix the id, or remove it"


def _describe_cycle(trail: list[str], last_step: Dependency) -> str:
    repeated_id = last_step.id
    ids = [*trail[trail.index(repeated_id) :], repeated_id]
    if len(ids) > _MAX_IDS_IN_CYCLE:
        omitted = f"({len(ids) - _MAX_IDS_IN_CYCLE} more)"
        ids = [*ids[: _MAX_IDS_IN_CYCLE - 1], omitted, repeated_id]
    problem = "reads an output in a cycle" if last_step.is_output else "forms a cycle"
    return f"{problem}. Remove one of these dependencies: " + " → ".join(map(printable, ids))
