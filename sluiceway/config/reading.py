"""Reads ``sluiceway.yaml`` and collects all that is wrong with it: a problem in one place hides none in another."""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path as FilePath
from typing import Any, TypeVar

from pydantic import BaseModel, ValidationError

from sluiceway.adapters.base import Adapter
from sluiceway.adapters.registry import find_adapter, known_tools
from sluiceway.config.document import (
    WHOLE_FILE,
    Finding,
    Node,
    Position,
    nearest,
    parse,
    position_of,
    printable,
    problems_of,
)
from sluiceway.config.entries import Draft, check_dependencies, check_unique, drafts_of
from sluiceway.config.file import NAMES, read_source
from sluiceway.config.keys import FileKeys, StackKeys
from sluiceway.config.model import Config, config_from, entry_from
from sluiceway.config.validation_errors import findings_of, keys_of
from sluiceway.model.paths import Path
from sluiceway.model.stacks import Problem, Stack

Find = Callable[[str], Adapter | None]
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
    findings: list[Finding] = field(default_factory=list)
    root: Node | None = None
    partial: list[PartialEntry] = field(default_factory=list)

    def add(self, path: Path, problem: str, file: str | None = None, line: int = 0) -> None:
        """Add what is wrong at ``path``; ``file`` and ``line`` name another place than the config file."""
        self.findings.append(Finding(self.position(path), path, problem, file, line))

    def position(self, path: Path) -> Position:
        """Return where the key or item at ``path`` stands in the file, or the nearest one above it."""
        return position_of(self.root, path) if self.root else WHOLE_FILE

    def wrong_paths(self) -> set[Path]:
        """Return the path of each finding so far, and of all that holds it."""
        return {finding.path[:length] for finding in self.findings for length in range(len(finding.path) + 1)}

    @property
    def problems(self) -> tuple[Problem, ...]:
        """All that is wrong, in the order of the file."""
        return problems_of(self.findings, self.file)


def read(root: FilePath, find: Find = find_adapter) -> Reading:
    """Read the config file in ``root``, and no other file; never raises for what it holds.

    A repo without the file has an empty config. ``find`` gives the adapter of a tool.
    """
    source = read_source(root)
    if source is None:
        return Reading(NAMES[0], Config())
    name, text = source
    if isinstance(text, Finding):
        return Reading(name, Config(), [text])
    node, findings = parse(text)
    reading = Reading(name, Config(file=name), findings, node)
    if node is not None and isinstance(node.data, dict):
        _validate(reading, node, cache(find))
    elif node is not None:
        reading.add((), f"expected a mapping. Known keys: {', '.join(keys_of(FileKeys))}")
    return reading


def _validate(reading: Reading, root: Node, find: Find) -> None:
    """Add all that is wrong with the document to ``reading``, and fill in its config with all that is right."""
    keys = _validated(reading, root, FileKeys, root.data, ())
    stacks = _items(root.data.get("stacks"))
    options = [_options(reading, root, ("stacks", index), entry, find) for index, entry in enumerate(stacks)]
    wrong = reading.wrong_paths()
    globs = [item for index, item in enumerate(_items(root.data.get("ignore"))) if ("ignore", index) not in wrong]
    # In a file with too many problems, wrong globs that were not reported are left among those.
    for_all = keys or _if_valid(FileKeys, {"ignore": globs}) or FileKeys()
    config = config_from(reading.file, for_all)

    drafts = drafts_of(stacks, wrong)
    all_known = len(drafts) == len(stacks) and all(draft.id for draft in drafts)
    for path, problem in (
        *check_unique(drafts, lambda path: reading.position(path).line),
        *check_dependencies(drafts, config.ignores, all_known=all_known),
    ):
        reading.add(path, problem)

    wrong = reading.wrong_paths()
    reported = {finding.path for finding in reading.findings}
    hurt = [draft for draft in drafts if draft.at in wrong and draft.at not in reported]
    reading.partial = [partial for draft in hurt if (partial := _partial(stacks[draft.index], draft, wrong))]
    models = keys.stacks if keys else [_if_valid(StackKeys, entry) for entry in stacks]
    right = [(index, model) for index, model in enumerate(models) if model and ("stacks", index) not in wrong]
    entries = tuple(entry_from(index, model, options[index], for_all) for index, model in right)
    reading.config = replace(config, entries=entries)


def _items(value: Any) -> list[Any]:
    return value if isinstance(value, list) else []


def _validated(reading: Reading, root: Node, model: type[Model], data: Any, at: Path) -> Model | None:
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
    options = _validated(reading, root, model, given, (*at, "options")) if isinstance(given, dict) else None
    return options.model_dump(by_alias=True, exclude_defaults=True) if options else {}


def _unknown_tool(tool: str) -> str:
    known = known_tools()
    near = nearest(tool, list(known))
    meant = f"; did you mean `{near}`?" if near else "."
    return f"no tool has the name `{printable(tool)}`{meant} Known tools: {', '.join(known)}"


def _point_to_options(reading: Reading, at: Path, entry: dict[str, Any], options: list[str]) -> None:
    """Say of an option that stands beside ``options`` where it belongs: the likeliest slip in this file."""
    slips = {(*at, key) for key in entry if key in options and key not in keys_of(StackKeys)}
    for place, finding in enumerate(reading.findings if slips else []):
        if finding.path in slips:
            problem = f"is an option of the tool: write it under `options` as `options: {{{finding.path[-1]}: …}}`"
            reading.findings[place] = finding._replace(problem=problem)


def _partial(entry: dict[str, Any], draft: Draft, wrong: set[Path]) -> PartialEntry | None:
    """Return the valid keys of an entry, or None where its problems hide which stack it is."""
    if draft.id is None or draft.place is None or (*draft.at, "tool") in wrong:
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
            moved.update({("options", key, place): ("options", key, index) for place, index in enumerate(kept)})
    env_file = None if (*draft.at, "envFile") in wrong else entry.get("envFile")
    return PartialEntry(draft.index, Stack(draft.id, draft.place[0], entry["tool"], options, env_file=env_file), moved)
