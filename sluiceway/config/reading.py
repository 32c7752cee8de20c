"""Reads and validates ``sluiceway.yaml``.

Validation goes on after a problem, so that one run reports as many problems as possible. An entry
with an invalid key is still compared with the other entries, and its files are still checked.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path
from typing import Any, TypeVar

from pydantic import BaseModel, ValidationError

from sluiceway.adapters.capabilities import Destroys, GivesOutputs, TakesSettings
from sluiceway.adapters.registry import ALWAYS_SEARCHED_TOOLS, find_adapter, known_tools
from sluiceway.config.conflicts import Draft, check_dependencies, check_unique, make_drafts
from sluiceway.config.document import (
    WHOLE_FILE,
    Finding,
    Node,
    Position,
    find_position,
    parse,
    printable,
    suggest_name,
    to_problems,
)
from sluiceway.config.expansion import Expansion, expand
from sluiceway.config.file import decode, read_source
from sluiceway.config.keys import FileKeys, StackKeys
from sluiceway.config.model import Config, Entry, build_config, build_entry
from sluiceway.config.path_globs import DirectoryMatcher
from sluiceway.config.search import AdapterLookup, Search
from sluiceway.config.setting_keys import find_unusable_literals
from sluiceway.config.validation_errors import explain_validation_error, list_keys
from sluiceway.model.paths import Path as KeyPath
from sluiceway.model.stacks import Problem, Stack
from sluiceway.repo_files import CONFIG_NAMES

_MAX_LISTED_NAMES = 8
_Model = TypeVar("_Model", bound=BaseModel)


@dataclass(frozen=True)
class PartialEntry:
    """The valid keys of an invalid entry, which are enough to check its files."""

    index: int
    stack: Stack
    """Its options are as written in the file, minus invalid options and invalid list items."""
    paths_in_file: Mapping[KeyPath, KeyPath]
    """Dropping list items shifts the later ones. This maps their new paths to the original ones."""


@dataclass
class Reading:
    """The result of reading a config file, which may be invalid."""

    file: str
    config: Config
    """Contains only the valid entries."""
    search: Search
    findings: list[Finding] = field(default_factory=list)
    root: Node | None = None
    """The document with targets and path globs expanded. All key paths refer to it."""
    expansion: Expansion | None = None
    partial_entries: list[PartialEntry] = field(default_factory=list)

    @property
    def all_entries(self) -> list[Entry | PartialEntry]:
        return [*self.config.entries, *self.partial_entries]

    @property
    def has_stacks_key(self) -> bool:
        return self.root is not None and "stacks" in self.root.children

    @property
    def problems(self) -> tuple[Problem, ...]:
        expansion_findings = self.expansion.findings if self.expansion else []
        return to_problems([*expansion_findings, *self._as_written(self.findings)], self.file)

    @property
    def is_valid(self) -> bool:
        return not self.findings and not (self.expansion and self.expansion.findings)

    def add(self, path: KeyPath, problem: str, file: str | None = None, line: int = 0) -> None:
        """Add a finding for a key. Pass ``file`` and ``line`` if the problem is in another file."""
        self.findings.append(Finding(self.position(path), path, problem, file, line))

    def locate(self, messages: Iterable[tuple[KeyPath, str]]) -> tuple[Problem, ...]:
        """Return each message as a problem at the line of its key, without adding a finding."""
        findings = [Finding(self.position(path), path, text) for path, text in messages]
        return to_problems(self._as_written(findings), self.file)

    def position(self, path: KeyPath) -> Position:
        return find_position(self.root, path) if self.root else WHOLE_FILE

    def invalid_paths(self) -> set[KeyPath]:
        """Return the path of each finding so far, and all parents of those paths."""
        return {
            finding.path[:length]
            for finding in self.findings
            for length in range(len(finding.path) + 1)
        }

    def _as_written(self, findings: list[Finding]) -> list[Finding]:
        return self.expansion.map_to_written(findings) if self.expansion else findings


def read_config(root: Path, find: AdapterLookup = find_adapter) -> Reading:
    """Read the config file in ``root``. Bad content becomes findings, and never an exception.

    A repo without the file has an empty config. Other files are read only if an entry refers to a
    stack that has to be found.
    """
    search = Search(root, ALWAYS_SEARCHED_TOOLS, find)
    source = read_source(root)
    if source is None:
        return Reading(CONFIG_NAMES[0], Config(), search)
    name, text = source
    if isinstance(text, Finding):
        return Reading(name, Config(), search, findings=[text])

    document, findings = parse(text)
    reading = Reading(name, Config(file=name), search, findings=findings, root=document)
    if document is None:
        return reading
    if not isinstance(document.data, dict):
        reading.add((), f"expected a mapping. Known keys: {', '.join(list_keys(FileKeys))}")
        return reading

    reading.search = Search(root, _list_searched_tools(document), find)
    find = cache(find)
    expansion = expand(document, DirectoryMatcher(root, reading.search, find))
    reading.root = expansion.document
    reading.expansion = expansion
    reading.findings = expansion.map_to_expanded(findings)
    _validate(reading, expansion, find)
    return reading


def read_other_version(name: str, content: bytes, root: Path) -> Config | None:
    """Read the config file of another commit, or return None if it is invalid.

    That commit's files are not available. So path globs are matched in ``root``, where they may match
    nothing, and the options of the entries are not validated.
    """
    text = decode(content)
    document, findings = parse(text) if isinstance(text, str) else (None, [])
    if document is None or findings or not isinstance(document.data, dict):
        return None

    search = Search(root, _list_searched_tools(document), find_adapter)
    matcher = DirectoryMatcher(root, search, cache(find_adapter))
    expansion = expand(document, matcher, requires_matches=False)
    keys = _validate_quietly(FileKeys, expansion.document.data)
    if keys is None or expansion.findings:
        return None

    entries = [
        build_entry(index, entry, keys, expansion.provenances[index])
        for index, entry in enumerate(keys.stacks)
    ]
    return replace(build_config(name, keys), entries=tuple(entries))


def _list_searched_tools(document: Node) -> list[str]:
    entries = _as_list(document.data.get("stacks"))
    tools = [entry.get("tool") for entry in entries if isinstance(entry, dict)]
    return [*ALWAYS_SEARCHED_TOOLS, *(tool for tool in tools if isinstance(tool, str))]


def _validate(reading: Reading, expansion: Expansion, find: AdapterLookup) -> None:
    """Add the document's problems to ``reading``, and fill its config with the valid parts."""
    document = expansion.document
    # Validate each key by itself.
    file_keys = _validate_or_report(reading, document, FileKeys, document.data, ())
    raw_entries = _as_list(document.data.get("stacks"))
    options = [
        _validate_options(reading, document, ("stacks", index), raw_entry, find)
        for index, raw_entry in enumerate(raw_entries)
    ]
    for path, problem in find_unusable_literals(document):
        reading.add(path, problem)
    invalid_paths = reading.invalid_paths()
    top_level_keys = file_keys or _salvage_ignore(document, invalid_paths)
    reading.config = build_config(reading.file, top_level_keys)

    # Check the entries against the repo and against each other.
    drafts = make_drafts(raw_entries, invalid_paths)
    tools = {
        draft.index: _resolve_tool(reading, raw_entries[draft.index], draft) for draft in drafts
    }
    _check_conflicts(reading, expansion, drafts, tools)
    _check_capabilities(reading, raw_entries, drafts, tools, find)

    # Keep the valid keys of invalid entries, unless the entry as a whole was rejected.
    invalid_paths = reading.invalid_paths()
    rejected_paths = {finding.path for finding in reading.findings}
    for draft in drafts:
        if draft.key_path in invalid_paths and draft.key_path not in rejected_paths:
            raw_entry = raw_entries[draft.index]
            if partial := _salvage_entry(raw_entry, tools[draft.index], draft, invalid_paths):
                reading.partial_entries.append(partial)

    # Build the valid entries.
    entries = []
    for index, raw_entry in enumerate(raw_entries):
        if ("stacks", index) in invalid_paths:
            continue
        keys = file_keys.stacks[index] if file_keys else _validate_quietly(StackKeys, raw_entry)
        if keys is not None:
            keys = keys.model_copy(update={"tool": tools[index], "options": options[index]})
            entries.append(build_entry(index, keys, top_level_keys, expansion.provenances[index]))
    reading.config = replace(reading.config, entries=tuple(entries))


def _validate_options(
    reading: Reading, document: Node, entry_path: KeyPath, raw_entry: Any, find: AdapterLookup
) -> dict[str, Any]:
    """Validate an entry's options by its tool's model, and return those that are not defaults."""
    if not isinstance(raw_entry, dict):
        return {}
    options_path = (*entry_path, "options")
    if "options" in raw_entry and "tool" not in raw_entry:
        reading.add(options_path, "options belong to a tool: add `tool` to this entry")

    tool = raw_entry.get("tool")
    if not isinstance(tool, str):
        return {}
    adapter = find(tool)
    if adapter is None:
        reading.add((*entry_path, "tool"), _describe_unknown_tool(tool))
        return {}

    model: type[BaseModel] = adapter.options()
    if reading.findings:
        _explain_misplaced_options(reading, entry_path, raw_entry, list_keys(model))

    raw_options = raw_entry.get("options", {})
    if not isinstance(raw_options, dict):
        return {}
    options = _validate_or_report(reading, document, model, raw_options, options_path)
    return options.model_dump(by_alias=True, exclude_defaults=True) if options else {}


def _describe_unknown_tool(tool: str) -> str:
    tools = list(known_tools())
    suggestion = suggest_name(tool, tools)
    ending = f"; did you mean `{suggestion}`?" if suggestion else "."
    return f"no tool has the name `{printable(tool)}`{ending} Known tools: {', '.join(tools)}"


def _explain_misplaced_options(
    reading: Reading, entry_path: KeyPath, raw_entry: dict[str, Any], option_keys: list[str]
) -> None:
    """Replace "unknown key" for an option outside of ``options``, the most common mistake."""
    misplaced_paths = {
        (*entry_path, key)
        for key in raw_entry
        if key in option_keys and key not in list_keys(StackKeys)
    }
    if not misplaced_paths:
        return

    for index, finding in enumerate(reading.findings):
        if finding.path in misplaced_paths:
            example = f"options: {{{finding.path[-1]}: …}}"
            problem = f"is an option of the tool: write it under `options` as `{example}`"
            reading.findings[index] = finding._replace(problem=problem)


def _resolve_tool(reading: Reading, raw_entry: dict[str, Any], draft: Draft) -> str:
    """Return the entry's ``tool``, or else the tool of the stack that is found at its path.

    An empty string means that the entry is invalid.
    """
    if "tool" in raw_entry:
        return raw_entry["tool"] if isinstance(raw_entry["tool"], str) else ""
    if draft.location is None:
        return ""

    path, name = draft.location
    results = reading.search.search_directory(path)
    tools_by_name = {result.sighting.name: result.tool for result in results if result.is_stack}
    if name in tools_by_name:
        return tools_by_name[name]

    for result in results:
        sighting = result.sighting
        if not result.is_stack and sighting.name in ("", name):
            cause = f"{printable(sighting.file)} {sighting.problem}"
            reading.add(
                draft.key_path, f"has no `tool`, and no stack was found at its path: {cause}"
            )
            return ""

    if tools_by_name:
        reading.add((*draft.key_path, "name"), _describe_unknown_name(name, list(tools_by_name)))
    else:
        reading.add(
            (*draft.key_path, "tool"),
            "is required, because no stack was found at this path: name the tool that deploys it",
        )
    return ""


def _describe_unknown_name(name: str | None, found_names: list[str]) -> str:
    listed = ", ".join(found_names[:_MAX_LISTED_NAMES])
    if len(found_names) > _MAX_LISTED_NAMES:
        listed += ", …"
    problem = "is required" if name is None else "no stack of this name was found"
    return f"{problem}. The stacks at this path are: {listed}"


def _check_conflicts(
    reading: Reading, expansion: Expansion, drafts: list[Draft], tools: Mapping[int, str]
) -> None:
    declared = {(tools[draft.index], draft.location) for draft in drafts}

    def list_found_ids() -> list[str]:
        return [
            result.id
            for result in reading.search.all_results
            if result.is_stack
            and (result.tool, (result.path, result.sighting.name)) not in declared
        ]

    is_complete = not expansion.findings and len(drafts) == len(expansion.provenances)
    all_ids_known = is_complete and all(draft.id for draft in drafts)
    conflicts = list(
        check_unique(drafts, expansion.provenances, lambda path: reading.position(path).line)
    )
    conflicts += check_dependencies(
        drafts, reading.config.ignores, list_found_ids, all_ids_known=all_ids_known
    )
    for path, problem in conflicts:
        reading.add(path, problem)


def _check_capabilities(
    reading: Reading,
    raw_entries: list[Any],
    drafts: list[Draft],
    tools: Mapping[int, str],
    find: AdapterLookup,
) -> None:
    """Refuse ``set``, ``destroy`` and outputs for the tools whose adapters would ignore them."""

    @cache
    def lacks(tool: str, protocol: type) -> bool:
        adapter = find(tool) if tool else None
        return adapter is not None and not isinstance(adapter, protocol)

    tools_by_id = {draft.id: tools[draft.index] for draft in drafts}
    for draft in drafts:
        tool = tools[draft.index]
        for key, protocol in (("set", TakesSettings), ("destroy", Destroys)):
            if raw_entries[draft.index].get(key) and lacks(tool, protocol):
                problem = f"is not supported for {printable(tool)} stacks: remove it"
                reading.add((*draft.key_path, key), problem)

        for dependency in draft.depends_on:
            if not dependency.is_output:
                continue
            source_tool = tools_by_id.get(dependency.id) or reading.search.find_tool(dependency.id)
            if lacks(source_tool, GivesOutputs):
                problem = (
                    f"`{printable(dependency.id)}` is a {printable(source_tool)} stack, which has "
                    "no outputs: name a root module or a Pulumi stack"
                )
                reading.add((*draft.key_path, *dependency.key_path), problem)


def _salvage_ignore(document: Node, invalid_paths: set[KeyPath]) -> FileKeys:
    """Return the defaults plus the valid items of ``ignore``, which the later checks need."""
    items = _as_list(document.data.get("ignore"))
    valid_items = [
        item for index, item in enumerate(items) if ("ignore", index) not in invalid_paths
    ]
    # This can still fail, because the number of reported problems is limited.
    return _validate_quietly(FileKeys, {"ignore": valid_items}) or FileKeys()


def _salvage_entry(
    raw_entry: dict[str, Any], tool: str, draft: Draft, invalid_paths: set[KeyPath]
) -> PartialEntry | None:
    """Return the valid keys of an invalid entry, or None if they don't identify a stack."""

    def is_valid(*segments: str | int) -> bool:
        return (*draft.key_path, *segments) not in invalid_paths

    if draft.id is None or draft.location is None or not tool or not is_valid("tool"):
        return None

    raw_options = raw_entry["options"] if isinstance(raw_entry.get("options"), dict) else {}
    options: dict[str, Any] = {}
    paths_in_file: dict[KeyPath, KeyPath] = {}
    for key, value in raw_options.items():
        if is_valid("options", key):
            options[key] = value
            continue

        # A list is kept if the problem is in some of its items.
        items = _as_list(value)
        valid_indexes = [index for index in range(len(items)) if is_valid("options", key, index)]
        if len(valid_indexes) < len(items):
            options[key] = [items[index] for index in valid_indexes]
            for new_index, index in enumerate(valid_indexes):
                paths_in_file["options", key, new_index] = ("options", key, index)

    stack = Stack(
        id=draft.id,
        path=draft.location.path,
        tool=tool,
        options=options,
        name=draft.location.name,
        env_file=raw_entry.get("envFile") if is_valid("envFile") else None,
    )
    return PartialEntry(draft.index, stack, paths_in_file)


def _validate_or_report(
    reading: Reading, document: Node, model: type[_Model], data: Any, path: KeyPath
) -> _Model | None:
    try:
        return model.model_validate(data)
    except ValidationError as error:
        reading.findings += explain_validation_error(error, model, document, path)
        return None


def _validate_quietly(model: type[_Model], data: Any) -> _Model | None:
    try:
        return model.model_validate(data)
    except ValidationError:
        return None


def _as_list(value: Any) -> list[Any]:
    return value if isinstance(value, list) else []
