"""Turns the files that the plan of a copy uses into those of its unit, and adds the unit's own."""

import os
import secrets
import shutil
from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import cache
from pathlib import Path

from sluiceway.adapters.file_use import FileUse, Mention, mention_words
from sluiceway.adapters.input_files import digest_files, walk_files
from sluiceway.adapters.opentofu.code.digests import digest
from sluiceway.adapters.opentofu.code.modules import list_file_names
from sluiceway.adapters.opentofu.terragrunt.approval import digest_unit, list_unrendered_files
from sluiceway.adapters.opentofu.terragrunt.files import is_known, list_words
from sluiceway.adapters.opentofu.terragrunt.hooks import READ_CONFIG, may_call_run_cmd
from sluiceway.adapters.opentofu.terragrunt.unit import Unit
from sluiceway.adapters.opentofu.terragrunt.working_copy import is_written_by_tool, walk_copy

# ruff: noqa: PTH112, PTH113, PTH208 - Path's own methods raise for strings that are no paths

_MAX_TEXT_BYTES = 1 << 20


def describe_file_use(unit: Unit, environment: Mapping[str, str], use: FileUse) -> FileUse:
    """``use`` is what the OpenTofu adapter says about the copy."""
    files, copy = unit.files, unit.copy
    rereads = "apply" in unit.wrapped_subcommands
    config_files = {file.path for file in files.all_files}
    data_files = set(files.list_data_files()) - config_files
    unrendered = set(list_unrendered_files(files, unit.hooks) if rereads else ()) - config_files

    unstated = use.unstated
    events = {event for hook in unit.hooks for event in hook.events}
    if rereads and (events & {"apply", READ_CONFIG} or may_call_run_cmd(files)):
        unstated = "a command runs"
    elif not all(map(is_known, unrendered)):
        unstated = unstated or "a file function runs during the deploy"

    covered = _Translator(unit, use)
    covered.add_mentions(use.mentions)
    covered.add_paths([*use.paths, *filter(is_known, unrendered)])
    covered.add_commands(environment)
    if unstated:
        covered.add_files_from_elsewhere(copy.top)

    # What `generate` and commands wrote comes from the code, the data files and the job.
    sources = _Translator(unit, use)
    sources.add_paths([*use.sources, *filter(is_known, data_files)])

    exempt = [original for path in use.exempt for original in copy.list_counterparts(path)]
    return replace(
        use,
        mentions=covered.mentions,
        paths=[*covered.paths, *covered.export_written()],
        unstated=unstated,
        code=lambda: digest((use.code() if callable(use.code) else use.code, digest_unit(files))),
        sources=[*sources.paths, *(Path(mention.text) for mention in sources.mentions)],
        has_unnamed_sources=use.has_unnamed_sources or not all(map(is_known, data_files)),
        exempt=[*use.exempt, *exempt, *config_files],
        fetched=[*covered.fetched, copy.top],
    )


class _Translator:
    """Collects what paths in the copy stand for. Other paths stay as they are."""

    def __init__(self, unit: Unit, use: FileUse) -> None:
        self._unit = unit
        self._copy = unit.copy
        self._exempt = set(use.exempt)
        self.fetched = [path for path in use.fetched if path.is_relative_to(unit.wrapping.scratch)]
        self.mentions: list[Mention] = []
        self.paths: set[Path] = set()
        self._written: set[Path] = set()
        """The files of the copy that are neither from the checkout nor from a download."""
        self._list_names = cache(self._read_names)

    def add_mentions(self, mentions: Iterable[Mention]) -> None:
        for mention in set(mentions):
            path = self._resolve(mention)
            if path is None:
                continue
            if not self._is_in_copy(path):
                self.mentions.append(mention)
            elif mention.needs_tracking and path not in self._copy.downloaded:
                original = self._copy.find_original(path) or path
                self.mentions.append(mention._replace(text=str(original)))
            elif not is_written_by_tool(path):
                self._add_from_copy(path, is_word=mention.is_word)

    def add_paths(self, paths: Iterable[Path]) -> None:
        for path in paths:
            normalised = Path(os.path.normpath(path))
            if self._is_in_copy(normalised):
                self._add_from_copy(normalised, is_word=False)
            else:
                self.paths.add(path)

    def add_commands(self, environment: Mapping[str, str]) -> None:
        """Add the words of hooks and ``run_cmd``."""
        files = self._unit.files
        for hook in self._unit.hooks:
            words = list(hook.list_words(environment, files))
            for base in hook.list_directories(self._copy.directory, environment, files):
                self._add_words(words, base, hook.events)
        for file, word in list_words(files.list_run_cmd_arguments()):
            self._add_words([word], file.unit_directory, (READ_CONFIG,))

    def add_files_from_elsewhere(self, directory: Path) -> None:
        """Add the files below a directory of the copy that the checkout doesn't have."""
        copy = self._copy
        for file in (copy.generated | copy.downloaded) - self._exempt:
            if file.is_relative_to(directory):
                self._add_file(file)
        checkout = self._unit.wrapping.checkout
        self.paths.update(
            module for module in copy.module_directories if not module.is_relative_to(checkout)
        )

    def export_written(self) -> list[Path]:
        """Copy the written files without local paths. Unlike a download, they may hold secrets."""
        if not self._written:
            return []
        wrapping = self._unit.wrapping
        directory = wrapping.scratch / f"written-{secrets.token_hex(8)}"
        directory.mkdir()
        for file in self._written:
            is_beside_code = file.is_relative_to(self._copy.directory)
            name = file.relative_to(
                self._copy.directory if is_beside_code else self._copy.top.parent
            )
            (directory / name).parent.mkdir(parents=True, exist_ok=True)
            if file.stat().st_size > _MAX_TEXT_BYTES:
                shutil.copyfile(file, directory / name)
                continue
            text = wrapping.remove_local_paths(os.fsdecode(file.read_bytes()))
            (directory / name).write_bytes(os.fsencode(text))
        return [directory]

    def _add_words(self, words: Iterable[str], base: Path, events: tuple[str, ...]) -> None:
        mentions = []
        for word in words:
            mentions += [Mention(word, base, is_word=True), *mention_words(word, base)]
        # A command that has run in this preview may name a file in order to write it.
        if events != ("apply",):
            takes_directories = "apply" in events
            mentions = [item for item in mentions if self._is_input(item, takes_directories)]
        self.add_mentions(mentions)

    def _is_input(self, mention: Mention, takes_directories: bool) -> bool:
        path = self._resolve(mention)
        if path is None or os.path.isdir(path):
            return takes_directories
        if path in self._copy.generated or path in self._copy.downloaded:
            return True
        original = self._copy.find_original(path) if self._is_in_copy(path) else path
        if original is None or not os.path.isfile(original):
            return False
        return original.stat().st_mtime <= self._unit.terragrunt.start_time

    def _add_from_copy(self, path: Path, *, is_word: bool) -> None:
        copy = self._copy
        if os.path.isdir(path) and not copy.directory.is_relative_to(path):
            for file in set(walk_copy(path)) - self._exempt:
                self._add_file(file)
        elif os.path.isdir(path):
            # Hooks and plans leave their results here, and jobs leave theirs in the unit.
            self.add_files_from_elsewhere(path)
            originals = filter(os.path.isdir, copy.list_counterparts(path))
            self.mentions += [Mention(str(original), path, is_word) for original in originals]
        else:
            self._add_file(path)

    def _add_file(self, file: Path) -> None:
        if file in self._copy.downloaded:
            self.paths.add(file)
        elif original := self._copy.find_original(file):
            self.paths.add(original)
        elif os.path.isfile(file):
            self._written.add(file)

    def _resolve(self, mention: Mention) -> Path | None:
        """Return the path of a mention, if it may exist. Few do, and a listing tells that fast."""
        first_segment = mention.text.partition("/")[0].casefold()
        if not mention.text or "\0" in mention.text:
            return None
        if first_segment not in self._list_names(mention.base):
            return None
        return Path(os.path.normpath(mention.base / mention.text))

    def _read_names(self, base: Path) -> set[str]:
        counterparts = self._copy.list_counterparts(base) if self._is_in_copy(base) else ()
        directories = filter(os.path.isdir, (base, *counterparts))
        names = {name.casefold() for directory in directories for name in os.listdir(directory)}
        return {"", ".", "..", *names}

    def _is_in_copy(self, path: Path) -> bool:
        is_fetched = any(path.is_relative_to(directory) for directory in self.fetched)
        return path.is_relative_to(self._copy.top) and not is_fetched


def digest_originals(unit: Unit) -> str:
    """Digest what an apply reads or copies again, as it does if it goes through Terragrunt."""
    files = unit.files
    if "apply" not in unit.wrapped_subcommands:
        return ""
    paths = [*(file.path for file in files.all_files), *filter(is_known, files.list_data_files())]
    paths += [files.directory / name for name in list_file_names(files.directory)]
    for module in unit.copy.module_directories:
        paths += walk_files(module, lambda path: path.name.startswith("."))
    return digest_files([path for path in paths if not is_written_by_tool(path)], files.directory)
