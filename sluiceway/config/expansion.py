"""Expands each entry with ``targets`` or a path glob into one entry for each of its stacks.

This works on the parsed document, before any key is validated. So what comes out is checked like
anything typed, and each problem has the line of the entry that the user wrote.
"""

from collections import ChainMap, Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import cache
from posixpath import basename
from typing import NamedTuple

from sluiceway.config.conflicts import Location, make_draft
from sluiceway.config.document import Finding, Node, Position, find_position, printable
from sluiceway.config.key_types import repo_path
from sluiceway.config.model import Source
from sluiceway.config.path_globs import DirectoryMatcher
from sluiceway.config.rule_keys import SINGLE_STACK_KEYS
from sluiceway.config.targets import Targets, narrow_to_target
from sluiceway.config.variables import MAX_EXPANDED_SIZE, Budget, Substitution, TooLarge
from sluiceway.model.globs import glob_matches
from sluiceway.model.paths import Path, Segment

MAX_STACKS = 10_000

_MAX_NAMED_STACKS = 3


@dataclass(frozen=True)
class Expansion:
    """A document in which each entry is one stack."""

    document: Node
    sources: list[Source] = field(default_factory=list)
    """One for each entry of ``document``."""
    findings: list[Finding] = field(default_factory=list)
    """Why entries could not be expanded, and are missing. The paths are those of the file."""

    def adopt(self, findings: list[Finding]) -> list[Finding]:
        """Move findings of the file as it is written to the expanded document."""
        first_indexes: dict[Segment, int] = {}
        for index, source in enumerate(self.sources):
            first_indexes.setdefault(source.index, index)

        adopted = []
        for finding in findings:
            written_index = _get_entry_index(finding.path)
            if written_index is None:
                adopted.append(finding)
            elif written_index in first_indexes:
                adopted.append(_move(finding, first_indexes[written_index]))
            else:
                self.findings.append(finding)
        return adopted

    def as_written(self, findings: list[Finding]) -> list[Finding]:
        """Move findings to the entries that the user wrote, and merge those that repeat.

        A problem that only some stacks of an entry have names them.
        """
        affected: dict[Finding, dict[int, None]] = {}
        for finding in findings:
            index = _get_entry_index(finding.path)
            if index is None:
                affected.setdefault(finding, {})
            else:
                written = _move(finding, self.sources[index].index)
                affected.setdefault(written, {})[index] = None

        stack_counts = Counter(source.index for source in self.sources)
        merged = []
        for finding, indexes in affected.items():
            index = _get_entry_index(finding.path)
            problem = finding.problem
            if index is not None and len(indexes) < stack_counts[index]:
                problem += f" (for {self._name_stacks(list(indexes))})"
            merged.append(finding._replace(problem=problem))
        return merged

    def _name_stacks(self, indexes: list[int]) -> str:
        names = []
        for index in indexes[:_MAX_NAMED_STACKS]:
            entry = self.document.data["stacks"][index]
            stack_id = make_draft(index, entry, set()).id
            names.append(f"`{printable(stack_id or str(entry.get('path')))}`")
        if len(indexes) > _MAX_NAMED_STACKS:
            return f"{', '.join(names)} and {len(indexes) - _MAX_NAMED_STACKS:,} more"
        return ", ".join(names)


def expand(
    document: Node, matcher: DirectoryMatcher, *, requires_matches: bool = True
) -> Expansion:
    """Expand the entries of ``document``, which is a mapping."""
    stacks = document.children.get("stacks")
    if stacks is None or not isinstance(stacks.data, list):
        return Expansion(document)

    expander = _Expander(document, matcher, requires_matches=requires_matches)
    entries = []
    try:
        entries = expander.expand_entries(stacks)
    except _TooManyStacks:
        problem = f"has more than {MAX_STACKS:,} stacks: split the repo into several roots"
        expander.report(("stacks",), problem)
    except TooLarge:
        problem = f"has more than {MAX_EXPANDED_SIZE:,} values when it is expanded: use fewer"
        expander.report(("stacks",), problem)

    expanded = Node([entry.node.data for entry in entries], stacks.position)
    for index, entry in enumerate(entries):
        expanded.children[index] = entry.node
        expanded.child_positions[index] = stacks.child_positions[entry.source.index]
    return Expansion(
        document.with_children({"stacks": expanded}),
        [entry.source for entry in entries],
        list(expander.findings.values()),
    )


class _TooManyStacks(Exception):
    """The file has more than ``MAX_STACKS`` stacks."""


class _Entry(NamedTuple):
    source: Source
    node: Node


class _Expander:
    def __init__(
        self, document: Node, matcher: DirectoryMatcher, *, requires_matches: bool
    ) -> None:
        self._document = document
        self._matcher = matcher
        self._requires_matches = requires_matches
        self._targets = Targets(document, self.report)
        self._budget = Budget()
        self.findings: dict[Path, Finding] = {}
        """Only the first problem of each key, which may repeat for thousands of stacks."""

    def report(self, path: Path, problem: str) -> None:
        self.findings.setdefault(path, Finding(find_position(self._document, path), path, problem))

    def expand_entries(self, stacks: Node) -> list[_Entry]:
        selections: list[_Entry] = []
        for index, node in enumerate(stacks.children.values()):
            selections += self._split_by_target(index, node)
            if len(selections) > MAX_STACKS:
                raise _TooManyStacks

        entries = []
        for selection in selections:
            substituted = None if selection.source.path_glob else self._substitute(selection)
            if substituted:
                entries.append(_Entry(selection.source, substituted))

        if globs := [selection for selection in selections if selection.source.path_glob]:
            self._add_matches(entries, globs)

        entries.sort(key=lambda entry: entry.source.index)
        return [self._apply_target(entry) for entry in entries]

    def _split_by_target(self, index: int, node: Node) -> Iterator[_Entry]:
        """Yield the entry once for each target. Of its strings, only ``path`` is replaced yet."""
        if not isinstance(node.data, dict):
            yield _Entry(Source(index), node)
        elif "targets" not in node.children:
            yield from self._select(Source(index), node)
        else:
            template = node.with_children({"targets": None})
            if "name" not in node.children:
                template = template.with_children({"name": _make_text("${target}", node.position)})
            for target in self._targets.read_entry(("stacks", index), node):
                source = Source(index, target, is_expanded=True)
                yield from self._select(source, narrow_to_target(template, target))

    def _select(self, source: Source, node: Node) -> Iterator[_Entry]:
        """Yield the entry with its final ``path``, unless that or its use as a glob is invalid."""
        entry_path = ("stacks", source.index)
        path = node.children.get("path")
        if path is None or not isinstance(path.data, str):
            yield _Entry(source, node)
            return

        if source.is_expanded or self._matcher.is_glob(path.data):
            path = self._replace_variables(path, source, None, ("path",))
            if path is None:
                return
            node = node.with_children({"path": path})
        if not isinstance(path.data, str) or not self._matcher.is_glob(path.data):
            yield _Entry(source, node)
            return

        for key in SINGLE_STACK_KEYS:
            if self._document.data["stacks"][source.index].get(key):
                problem = "is about one stack, but `path` is a glob: give that stack its own entry"
                self.report((*entry_path, key), problem)
        try:
            glob = repo_path(path.data)
        except ValueError as error:
            self.report((*entry_path, "path"), str(error))
            return
        yield _Entry(replace(source, path_glob=glob, is_expanded=True), node)

    def _add_matches(self, entries: list[_Entry], globs: list[_Entry]) -> None:
        """Add the stacks of ``globs``, except those whose place one of ``entries`` takes."""
        explicit_indexes: dict[str | Location, int] = {}
        for index, entry in enumerate(entries):
            explicit_indexes.update(dict.fromkeys(_list_identities(entry.node), index))
        paths = sorted({key.path for key in explicit_indexes if isinstance(key, Location)})
        select_paths = cache(lambda glob: [path for path in paths if glob_matches(glob, path)])

        def find_explicit(node: Node) -> int | None:
            indexes = map(explicit_indexes.get, _list_identities(node))
            return next((index for index in indexes if index is not None), None)

        for selection in globs:
            target = selection.source.target
            for node in self._expand_glob(selection):
                if (replaced := find_explicit(node)) is not None:
                    entries[replaced] = _keep_in_target(entries[replaced], target)
                    continue
                entries.append(_Entry(selection.source, node))
                if len(entries) > MAX_STACKS:
                    raise _TooManyStacks

            # A stack that is being retired may have no files left for the glob to match.
            for path in select_paths(selection.source.path_glob) if target else ():
                former_match = self._substitute_at(selection, path)
                if former_match is None or (replaced := find_explicit(former_match)) is None:
                    continue
                if entries[replaced].node.data.get("tool") == former_match.data.get("tool"):
                    entries[replaced] = _keep_in_target(entries[replaced], target)

    def _expand_glob(self, selection: _Entry) -> Iterator[Node]:
        source = selection.source
        path_key = ("stacks", source.index, "path")
        try:
            directories = self._matcher.match(source.path_glob)
        except ValueError as error:
            self.report(path_key, str(error))
            return

        has_match = False
        for directory in directories:
            node = self._substitute_at(selection, directory)
            if node is None:
                return
            tool = node.data.get("tool")
            if self._matcher.is_stack_directory(directory, tool, node.data.get("options")):
                has_match = True
                yield node

        if not has_match and self._requires_matches:
            problem = "matches no directory"
            if directories:
                problem += " that has something for the entry's `tool`"
            glob = printable(source.path_glob)
            self.report(path_key, f"`{glob}` {problem}: fix the glob, or remove the entry")

    def _substitute_at(self, selection: _Entry, directory: str) -> Node | None:
        """Return the entry that a glob makes for one directory."""
        source, template = selection
        path = _make_text(directory, template.children["path"].position)
        return self._substitute(_Entry(source, template.with_children({"path": path})))

    def _substitute(self, selection: _Entry) -> Node | None:
        """Return the entry with all its variables replaced, or None if that fails."""
        source, node = selection
        if not source.is_expanded:
            return node

        path = node.children.get("path")
        directory = basename(path.source.rstrip("/")) if path else ""
        # The path is final. A directory's name may contain `${`.
        result = self._replace_variables(node.with_children({"path": None}), source, directory, ())
        if result is None or path is None:
            return result
        result.child_positions["path"] = node.child_positions["path"]
        return result.with_children({"path": path})

    def _replace_variables(
        self, node: Node, source: Source, directory: str | None, path: Path
    ) -> Node | None:
        built_in: dict[Segment, Node] = {}
        if source.target is not None:
            built_in["target"] = _make_text(source.target, node.position)
        if directory is not None and directory != ".":
            built_in["dir"] = _make_text(directory, node.position)

        variables: Mapping[Segment, Node] = ChainMap(built_in, self._targets.vars(source.target))
        substitution = Substitution(variables, self._budget)
        result = substitution.apply(node, path)
        for key_path, problem in substitution.problems.items():
            self.report(("stacks", source.index, *key_path), problem)
        return None if substitution.problems else result

    def _apply_target(self, entry: _Entry) -> _Entry:
        source, node = entry
        entry_path = ("stacks", source.index)
        if source.target is None:
            self._targets.reject_target_names(entry_path, node)
            return entry

        self._targets.check_guards(entry_path, node, source.target)
        if source.is_expanded:
            return entry
        self._targets.check_target_names(entry_path, node, {source.target})
        return _Entry(source, narrow_to_target(node, source.target))


def _keep_in_target(entry: _Entry, target: str | None) -> _Entry:
    """Give an entry the target of the match that it replaces, with its credentials and guards."""
    if entry.source.target is not None:
        return entry
    return _Entry(replace(entry.source, target=target), entry.node)


def _list_identities(node: Node) -> list[str | Location]:
    """Return an entry's id and location, as far as they can be told."""
    if not isinstance(node.data, dict):
        return []
    draft = make_draft(0, node.data, set())
    return [identity for identity in (draft.id, draft.location) if identity]


def _make_text(text: str, position: Position) -> Node:
    return Node(text, position, source=text)


def _get_entry_index(path: Path) -> int | None:
    if len(path) > 1 and path[0] == "stacks" and isinstance(path[1], int):
        return path[1]
    return None


def _move(finding: Finding, index: int) -> Finding:
    return finding._replace(path=("stacks", index, *finding.path[2:]))
