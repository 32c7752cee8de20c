"""Reads ``sluiceway.yaml`` and collects all that is wrong with it: a problem in one place hides none in another."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path as FilePath
from typing import Any, TypeVar

from pydantic import BaseModel, ValidationError

from sluiceway.adapters.base import Adapter
from sluiceway.adapters.registry import ALWAYS_SEARCHED_TOOLS, find_adapter, known_tools
from sluiceway.config.document import (
    WHOLE_FILE,
    Finding,
    Node,
    Position,
    find_position,
    nearest,
    parse,
    printable,
    to_problems,
)
from sluiceway.config.entries import Draft, check_dependencies, check_unique, drafts_of
from sluiceway.config.file import CONFIG_NAMES, read_source
from sluiceway.config.keys import FileKeys, StackKeys
from sluiceway.config.model import Config, build_config, build_entry
from sluiceway.config.search import Search
from sluiceway.config.validation_errors import findings_of, keys_of
from sluiceway.model.paths import Path
from sluiceway.model.stacks import Problem, Stack

Find = Callable[[str], Adapter | None]
_MOST_NAMED = 8
Model = TypeVar("Model", bound=BaseModel)


@dataclass(frozen=True)
class PartialEntry:
    """The valid keys of an entry that has a problem, so that its files can be checked all the same.

    The options are as they are written, without wrong items of lists. ``moved`` maps the path of each item behind such
    a one to its path in the file.
    """

    index: int
    stack: Stack
    moved: Mapping[Path, Path]


@dataclass
class Reading:
    """A config file as far as it could be read. ``config`` holds the entries that nothing is wrong with."""

    file: str
    config: Config
    search: Search
    findings: list[Finding] = field(default_factory=list)
    root: Node | None = None
    partial: list[PartialEntry] = field(default_factory=list)

    def add(self, path: Path, problem: str, file: str | None = None, line: int = 0) -> None:
        """Add what is wrong at ``path``; ``file`` and ``line`` name another place than the config file."""
        self.findings.append(Finding(self.position(path), path, problem, file, line))

    def position(self, path: Path) -> Position:
        """Return where the key or item at ``path`` stands in the file, or the nearest one above it."""
        return find_position(self.root, path) if self.root else WHOLE_FILE

    def wrong_paths(self) -> set[Path]:
        """Return the path of each finding so far, and of all that holds it."""
        return {
            finding.path[:length]
            for finding in self.findings
            for length in range(len(finding.path) + 1)
        }

    @property
    def lists_stacks(self) -> bool:
        """Whether the file has the key ``stacks``."""
        return self.root is not None and "stacks" in self.root.children

    @property
    def problems(self) -> tuple[Problem, ...]:
        """All that is wrong, in the order of the file."""
        return to_problems(self.findings, self.file)


def read_config(root: FilePath, find: Find = find_adapter) -> Reading:
    """Read the config file in ``root``; never raises for what it holds.

    Other files are read only for what it says of stacks that are found. A repo without the file has an empty config.
    ``find`` gives the adapter of a tool.
    """
    source, search = read_source(root), Search(root, ALWAYS_SEARCHED_TOOLS, find)
    if source is None:
        return Reading(CONFIG_NAMES[0], Config(), search)
    name, text = source
    if isinstance(text, Finding):
        return Reading(name, Config(), search, [text])
    node, findings = parse(text)
    reading = Reading(name, Config(file=name), search, findings, node)
    if node is not None and isinstance(node.data, dict):
        named = (
            entry.get("tool")
            for entry in _items(node.data.get("stacks"))
            if isinstance(entry, dict)
        )
        reading.search = Search(
            root, (*ALWAYS_SEARCHED_TOOLS, *(tool for tool in named if isinstance(tool, str))), find
        )
        _validate(reading, node, cache(find))
    elif node is not None:
        reading.add((), f"expected a mapping. Known keys: {', '.join(keys_of(FileKeys))}")
    return reading


def _validate(reading: Reading, root: Node, find: Find) -> None:
    """Add all that is wrong with the document to ``reading``, and fill in its config with all that is right."""
    keys = _validated(reading, root, FileKeys, root.data, ())
    stacks = _items(root.data.get("stacks"))
    options = [
        _options(reading, root, ("stacks", index), entry, find)
        for index, entry in enumerate(stacks)
    ]
    wrong = reading.wrong_paths()
    globs = [
        item
        for index, item in enumerate(_items(root.data.get("ignore")))
        if ("ignore", index) not in wrong
    ]
    # In a file with too many problems, wrong globs that were not reported are left among those.
    for_all = keys or _if_valid(FileKeys, {"ignore": globs}) or FileKeys()
    config = build_config(reading.file, for_all)

    drafts = drafts_of(stacks, wrong)
    all_known = len(drafts) == len(stacks) and all(draft.id for draft in drafts)
    tools = {draft.index: _tool(reading, stacks[draft.index], draft) for draft in drafts}
    named = {(tools[draft.index], draft.place) for draft in drafts}

    def found() -> list[str]:
        everything = reading.search.everywhere
        return [
            it.id
            for it in everything
            if it.is_stack and (it.tool, (it.path, it.seen.name)) not in named
        ]

    for path, problem in (
        *check_unique(drafts, lambda path: reading.position(path).line),
        *check_dependencies(drafts, config.ignores, found, all_known=all_known),
    ):
        reading.add(path, problem)

    wrong = reading.wrong_paths()
    reported = {finding.path for finding in reading.findings}
    hurt = [draft for draft in drafts if draft.at in wrong and draft.at not in reported]
    reading.partial = [
        it
        for draft in hurt
        if (it := _partial(stacks[draft.index], tools[draft.index], draft, wrong))
    ]
    models = keys.stacks if keys else [_if_valid(StackKeys, entry) for entry in stacks]
    right = [
        (index, model)
        for index, model in enumerate(models)
        if model and ("stacks", index) not in wrong
    ]
    entries = tuple(
        build_entry(index, model, tools[index], options[index], for_all) for index, model in right
    )
    reading.config = replace(config, entries=entries)


def _tool(reading: Reading, entry: dict[str, Any], draft: Draft) -> str:
    """Return the tool that an entry names, else that of the stack found there. Without one, the entry has a problem."""
    if "tool" in entry:
        return entry["tool"] if isinstance(entry["tool"], str) else ""
    if draft.place is None:
        return ""
    path, name = draft.place
    seen = reading.search.at(path)
    tools = {it.seen.name: it.tool for it in seen if it.is_stack}
    if name is not None and name in tools:
        return tools[name]
    if why := next(
        (it.seen for it in seen if not it.is_stack and it.seen.name in ("", name)), None
    ):
        reading.add(draft.at, f"names no stack that was found: {printable(why.file)} {why.problem}")
    elif tools:
        there = ", ".join([*tools][:_MOST_NAMED]) + (", …" if len(tools) > _MOST_NAMED else "")
        wrong = "is required" if name is None else "no stack of this name was found"
        reading.add((*draft.at, "name"), f"{wrong}. Name one of those that are there: {there}")
    else:
        reading.add(
            (*draft.at, "tool"),
            "is required: the tool that deploys the stack, since none was found there",
        )
    return ""


def _items(value: Any) -> list[Any]:
    return value if isinstance(value, list) else []


def _validated(
    reading: Reading, root: Node, model: type[Model], data: Any, at: Path
) -> Model | None:
    try:
        return model.model_validate(data)
    except ValidationError as error:
        reading.findings += findings_of(error, model, root, at)
        return None


def _if_valid(model: type[Model], data: Any) -> Model | None:
    with suppress(ValidationError):
        return model.model_validate(data)
    return None


def _options(reading: Reading, root: Node, at: Path, entry: Any, find: Find) -> dict[str, Any]:
    """Return the options of an entry as its tool's model reads them, without those that have their default."""
    if not isinstance(entry, dict):
        return {}
    tool, given = entry.get("tool"), entry.get("options", {})
    if "options" in entry and "tool" not in entry:
        reading.add((*at, "options"), "options are a tool's: they need `tool` beside them")
    if not isinstance(tool, str):
        return {}
    adapter = find(tool)
    if adapter is None:
        reading.add((*at, "tool"), _unknown_tool(tool))
        return {}
    model: type[BaseModel] = adapter.options()
    if reading.findings:
        _point_to_options(reading, at, entry, keys_of(model))
    options = (
        _validated(reading, root, model, given, (*at, "options"))
        if isinstance(given, dict)
        else None
    )
    return options.model_dump(by_alias=True, exclude_defaults=True) if options else {}


def _unknown_tool(tool: str) -> str:
    known = known_tools()
    near = nearest(tool, list(known))
    meant = f"; did you mean `{near}`?" if near else "."
    return f"no tool has the name `{printable(tool)}`{meant} Known tools: {', '.join(known)}"


def _point_to_options(
    reading: Reading, at: Path, entry: dict[str, Any], options: list[str]
) -> None:
    """Say of an option that stands beside ``options`` where it belongs: the likeliest slip in this file."""
    slips = {(*at, key) for key in entry if key in options and key not in keys_of(StackKeys)}
    for place, finding in enumerate(reading.findings if slips else []):
        if finding.path in slips:
            problem = f"is an option of the tool: write it under `options` as `options: {{{finding.path[-1]}: …}}`"
            reading.findings[place] = finding._replace(problem=problem)


def _partial(
    entry: dict[str, Any], tool: str, draft: Draft, wrong: set[Path]
) -> PartialEntry | None:
    """Return the valid keys of an entry, or None where its problems hide which stack it is."""
    if draft.id is None or draft.place is None or not tool or (*draft.at, "tool") in wrong:
        return None
    at, given = (*draft.at, "options"), entry.get("options")
    options: dict[str, Any] = {}
    moved: dict[Path, Path] = {}
    for key, value in given.items() if isinstance(given, dict) else ():
        kept = [index for index in range(len(_items(value))) if (*at, key, index) not in wrong]
        if (*at, key) not in wrong:
            options[key] = value
        elif len(kept) < len(_items(value)):
            options[key] = [value[index] for index in kept]
            moved.update(
                {
                    ("options", key, place): ("options", key, index)
                    for place, index in enumerate(kept)
                }
            )
    env_file = None if (*draft.at, "envFile") in wrong else entry.get("envFile")
    path, name = draft.place
    return PartialEntry(
        draft.index, Stack(draft.id, path, tool, options, name, env_file=env_file), moved
    )
