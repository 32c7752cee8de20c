"""Expands each entry with ``targets`` or a path glob into one entry for each of its stacks.

This works on the parsed document, before any key is validated. So the result is validated like a
file written by hand, and each problem has the line of the entry that the user wrote.

A written entry first becomes one *template* for each of its targets. A template with a path glob
then becomes one entry for each matching directory. Variables are replaced last, except in ``path``.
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
from sluiceway.config.model import Provenance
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
    provenances: list[Provenance] = field(default_factory=list)
    """One for each entry of ``document``."""
    findings: list[Finding] = field(default_factory=list)
    """Why entries could not be expanded, and are missing. The paths are those of the file."""

    def map_to_expanded(self, findings: list[Finding]) -> list[Finding]:
        """Move each finding of a written entry to the first stack of that entry.

        If the entry has no stack, its finding is added to ``self.findings`` instead.
        """
        first_indexes: dict[int, int] = {}
        for index, provenance in enumerate(self.provenances):
            first_indexes.setdefault(provenance.index, index)

        mapped = []
        for finding in findings:
            written_index = _get_entry_index(finding.path)
            if written_index is None:
                mapped.append(finding)
            elif written_index in first_indexes:
                mapped.append(_with_entry_index(finding, first_indexes[written_index]))
            else:
                self.findings.append(finding)
        return mapped

    def map_to_written(self, findings: list[Finding]) -> list[Finding]:
        """Move findings to the entries that the user wrote, and merge those that repeat.

        If only some stacks of an entry have a problem, its message names them.
        """
        indexes_by_finding: dict[Finding, list[int]] = {}
        for finding in findings:
            index = _get_entry_index(finding.path)
            if index is None:
                indexes_by_finding.setdefault(finding, [])
            else:
                written = _with_entry_index(finding, self.provenances[index].index)
                indexes_by_finding.setdefault(written, []).append(index)

        stack_counts = Counter(provenance.index for provenance in self.provenances)
        merged = []
        for finding, indexes in indexes_by_finding.items():
            unique_indexes = list(dict.fromkeys(indexes))
            written_index = _get_entry_index(finding.path)
            problem = finding.problem
            if written_index is not None and len(unique_indexes) < stack_counts[written_index]:
                problem += f" (for {self._name_stacks(unique_indexes)})"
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
        expanded.child_positions[index] = stacks.child_positions[entry.provenance.index]
    return Expansion(
        document.with_children({"stacks": expanded}),
        [entry.provenance for entry in entries],
        list(expander.findings.values()),
    )


class _TooManyStacks(Exception):
    """The file has more than ``MAX_STACKS`` stacks."""


class _Entry(NamedTuple):
    """An entry at any stage of its expansion."""

    provenance: Provenance
    node: Node


class _ExplicitEntries:
    """The entries without a path glob. Each overrides a glob's match with its id or location."""

    def __init__(self, entries: list[_Entry]) -> None:
        self.entries = entries
        self.list_paths_matching = cache(self._list_paths_matching)
        self._indexes: dict[str | Location, int] = {}
        for index, entry in enumerate(entries):
            for identity in _list_identities(entry.node):
                self._indexes[identity] = index
        self._paths = sorted({key.path for key in self._indexes if isinstance(key, Location)})

    def find_override(self, match: Node) -> int | None:
        """Return the index of the entry that takes the place of a glob's match."""
        for identity in _list_identities(match):
            if identity in self._indexes:
                return self._indexes[identity]
        return None

    def inherit_target(self, index: int, target: str | None) -> None:
        """Give an entry the target of the match that it overrides, unless it has its own."""
        provenance, node = self.entries[index]
        if provenance.target is None:
            self.entries[index] = _Entry(replace(provenance, target=target), node)

    def _list_paths_matching(self, glob: str) -> list[str]:
        return [path for path in self._paths if glob_matches(glob, path)]


class _Expander:
    """Expands the entries of one document, and collects the problems in ``findings``."""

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
        templates: list[_Entry] = []
        for index, node in enumerate(stacks.children.values()):
            templates += self._split_by_target(index, node)
            if len(templates) > MAX_STACKS:
                raise _TooManyStacks

        entries, glob_templates = [], []
        for template in templates:
            if template.provenance.path_glob:
                glob_templates.append(template)
            elif substituted := self._substitute(template):
                entries.append(_Entry(template.provenance, substituted))
        if glob_templates:
            entries = self._add_matches(_ExplicitEntries(entries), glob_templates)

        entries.sort(key=lambda entry: entry.provenance.index)
        return [self._apply_target(entry) for entry in entries]

    def _split_by_target(self, index: int, node: Node) -> Iterator[_Entry]:
        """Yield a template for each of the entry's targets, or a single one if it has none."""
        if not isinstance(node.data, dict):
            yield _Entry(Provenance(index), node)
            return
        if "targets" not in node.children:
            yield from self._resolve_path(Provenance(index), node)
            return

        template = node.with_children({"targets": None})
        if "name" not in node.children:
            template = template.with_children({"name": _make_text("${target}", node.position)})
        for target in self._targets.read_entry(("stacks", index), node):
            provenance = Provenance(index, target, is_expanded=True)
            yield from self._resolve_path(provenance, narrow_to_target(template, target))

    def _resolve_path(self, provenance: Provenance, node: Node) -> Iterator[_Entry]:
        """Yield the entry with its final ``path``, unless that or its use as a glob is invalid."""
        entry_path = ("stacks", provenance.index)
        path = node.children.get("path")
        if path is None or not isinstance(path.data, str):
            yield _Entry(provenance, node)
            return

        if provenance.is_expanded or self._matcher.is_glob(path.data):
            path = self._replace_variables(path, provenance, directory=None, path=("path",))
            if path is None:
                return
            node = node.with_children({"path": path})
        if not isinstance(path.data, str) or not self._matcher.is_glob(path.data):
            yield _Entry(provenance, node)
            return

        for key in SINGLE_STACK_KEYS:
            if self._document.data["stacks"][provenance.index].get(key):
                problem = "is about one stack, but `path` is a glob: give that stack its own entry"
                self.report((*entry_path, key), problem)
        try:
            glob = repo_path(path.data)
        except ValueError as error:
            self.report((*entry_path, "path"), str(error))
            return
        yield _Entry(replace(provenance, path_glob=glob, is_expanded=True), node)

    def _add_matches(self, explicit: _ExplicitEntries, templates: list[_Entry]) -> list[_Entry]:
        """Return the explicit entries, followed by the matches that none of them overrides."""
        matches = []
        for template in templates:
            for match in self._expand_glob(template):
                index = explicit.find_override(match)
                if index is not None:
                    explicit.inherit_target(index, template.provenance.target)
                    continue
                matches.append(_Entry(template.provenance, match))
                if len(explicit.entries) + len(matches) > MAX_STACKS:
                    raise _TooManyStacks

            if template.provenance.target:
                self._pass_target_to_former_matches(explicit, template)
        return explicit.entries + matches

    def _pass_target_to_former_matches(self, explicit: _ExplicitEntries, template: _Entry) -> None:
        """Keep a stack in its target even if it has no files left, as when it is destroyed."""
        for path in explicit.list_paths_matching(template.provenance.path_glob):
            match = self._substitute_at(template, path)
            index = explicit.find_override(match) if match else None
            if match is None or index is None:
                continue
            if explicit.entries[index].node.data.get("tool") == match.data.get("tool"):
                explicit.inherit_target(index, template.provenance.target)

    def _expand_glob(self, template: _Entry) -> Iterator[Node]:
        provenance = template.provenance
        path_key = ("stacks", provenance.index, "path")
        try:
            directories = self._matcher.match(provenance.path_glob)
        except ValueError as error:
            self.report(path_key, str(error))
            return

        has_match = False
        for directory in directories:
            node = self._substitute_at(template, directory)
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
            glob = printable(provenance.path_glob)
            self.report(path_key, f"`{glob}` {problem}: fix the glob, or remove the entry")

    def _substitute_at(self, template: _Entry, directory: str) -> Node | None:
        """Return the entry that a glob makes for one directory."""
        provenance, node = template
        path = _make_text(directory, node.children["path"].position)
        return self._substitute(_Entry(provenance, node.with_children({"path": path})))

    def _substitute(self, template: _Entry) -> Node | None:
        """Return the entry with all its variables replaced, or None if that fails."""
        provenance, node = template
        if not provenance.is_expanded:
            return node

        path = node.children.get("path")
        directory = basename(path.source.rstrip("/")) if path else ""
        # The path is already final, and a directory's name in it may contain `${`.
        without_path = node.with_children({"path": None})
        result = self._replace_variables(without_path, provenance, directory, path=())
        if result is None or path is None:
            return result
        result.child_positions["path"] = node.child_positions["path"]
        return result.with_children({"path": path})

    def _replace_variables(
        self, node: Node, provenance: Provenance, directory: str | None, path: Path
    ) -> Node | None:
        """``directory`` is the value of ``${dir}``, and ``path`` the node's place in its entry."""
        built_in: dict[Segment, Node] = {}
        if provenance.target is not None:
            built_in["target"] = _make_text(provenance.target, node.position)
        if directory is not None and directory != ".":
            built_in["dir"] = _make_text(directory, node.position)

        variables: Mapping[Segment, Node] = ChainMap(
            built_in, self._targets.vars(provenance.target)
        )
        substitution = Substitution(variables, self._budget)
        result = substitution.apply(node, path)
        for key_path, problem in substitution.problems.items():
            self.report(("stacks", provenance.index, *key_path), problem)
        return None if substitution.problems else result

    def _apply_target(self, entry: _Entry) -> _Entry:
        """Check the keys that depend on the entry's target, and narrow them if it is inherited."""
        provenance, node = entry
        entry_path = ("stacks", provenance.index)
        if provenance.target is None:
            self._targets.reject_target_names(entry_path, node)
            return entry

        self._targets.check_guards(entry_path, node, provenance.target)
        if provenance.is_expanded:
            return entry
        self._targets.check_target_names(entry_path, node, {provenance.target})
        return _Entry(provenance, narrow_to_target(node, provenance.target))


def _list_identities(node: Node) -> list[str | Location]:
    """Return an entry's id and location. Either is missing if its keys are invalid."""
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


def _with_entry_index(finding: Finding, index: int) -> Finding:
    return finding._replace(path=("stacks", index, *finding.path[2:]))
