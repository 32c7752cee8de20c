"""Lists the commands that Terragrunt runs for a unit: its hooks, and its calls of ``run_cmd``."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from sluiceway.adapters.json_trees import as_list, as_string
from sluiceway.adapters.opentofu.terragrunt.files import (
    HOOK_TYPES,
    Term,
    UnitFiles,
    is_known,
    list_words,
)
from sluiceway.adapters.opentofu.terragrunt.origins import trace
from sluiceway.adapters.opentofu.terragrunt.rendered import Rendered, list_commands

READ_CONFIG = "terragrunt-read-config"
# A destroy is a plan and an apply too.
_EVENTS = (READ_CONFIG, "init-from-module", "init", "plan", "apply")


@dataclass(frozen=True, slots=True)
class Hook:
    """A hook that a preview or a deploy may run."""

    block_type: str
    name: str
    events: tuple[str, ...]
    block: Mapping[str, Any] = field(repr=False)
    """As ``render`` prints it."""
    open_terms: Mapping[str, list[Term]] = field(repr=False)
    """The attributes that depend on the command, so that ``block`` may have other values."""

    def list_words(self, environment: Mapping[str, str], files: UnitFiles) -> Iterator[str]:
        yield from map(as_string, as_list(self.block.get("execute")))
        yield from self._list_alternatives("execute", environment, files)

    def list_directories(
        self, copy: Path, environment: Mapping[str, str], files: UnitFiles
    ) -> set[Path]:
        """Return where it may run. ``copy`` is the working directory in Terragrunt's copy."""
        names = [as_string(self.block.get("working_dir"))]
        names += self._list_alternatives("working_dir", environment, files)
        directories = {files.directory / name if name else copy for name in names}
        # These may run before there is a copy.
        if not names[0] and {READ_CONFIG, "init-from-module"}.intersection(self.events):
            directories.add(files.directory)
        return set(filter(is_known, directories))

    def _list_alternatives(
        self, attribute: str, environment: Mapping[str, str], files: UnitFiles
    ) -> Iterator[str]:
        origins = trace(files, self.open_terms.get(attribute, ()))
        yield from origins.select_variables(environment).values()
        yield from (word for _, word in list_words(origins.terms))


def find_hooks(files: UnitFiles, rendered: Rendered) -> Iterator[Hook]:
    for block_type in HOOK_TYPES:
        for block in rendered.list_blocks(block_type):
            name = as_string(block.get("name"))
            open_terms = _find_open_terms(files, block_type, name)
            commands = _EVENTS if "commands" in open_terms else list_commands(block)
            events = tuple(event for event in _EVENTS if event in commands)
            if events and (block.get("if") is not False or "if" in open_terms):
                yield Hook(block_type, name, events, block, open_terms)


def may_call_run_cmd(files: UnitFiles) -> bool:
    unparsed = [file for file in files.all_files if not file.body.is_complete]
    return any(files.list_run_cmd_arguments()) or any("run_cmd" in file.text for file in unparsed)


def _find_open_terms(files: UnitFiles, block_type: str, name: str) -> dict[str, list[Term]]:
    if not files.depends_on_command:
        return {}

    terms: list[tuple[str, Term]] = []
    for file, block in files.blocks(block_type):
        if block.labels == (name,):
            terms += [(attribute, (file, value)) for attribute, value in block.attributes.items()]
    # The outline of a JSON file has no hooks, so any of its values may be any part of one.
    for file in files.merged:
        if not file.body.is_complete:
            for attribute in ("commands", "if", "execute", "working_dir"):
                terms += [(attribute, (file, value)) for _, value in file.body.all_attributes()]

    open_terms: dict[str, list[Term]] = {}
    for attribute, term in terms:
        if trace(files, [term]).depends_on_command:
            open_terms.setdefault(attribute, []).append(term)
    return open_terms
