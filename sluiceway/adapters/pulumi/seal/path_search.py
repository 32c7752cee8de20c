"""Looks up the strings of a program in the file system, to find the files and directories that it names."""

import os
import re
from collections.abc import Collection, Iterable, Iterator
from pathlib import Path

from sluiceway.adapters.pulumi.seal.path_mentions import Mention
from sluiceway.model.globs import glob_matches
from sluiceway.repo_files import real_path

_GAP = re.compile(r"\$?\{[^{}]*\}|%[sdv]")
"""A part of a string that is filled in at run time."""
_EXTENSION = re.compile(r"\.\w+\Z")
_SCRIPT_SUFFIXES = (".ts", ".tsx", ".mts", ".cts", ".js", ".mjs", ".cjs", ".json")
_NOT_SEARCHED = frozenset({".git", ".pulumi", ".terraform", "node_modules", "__pycache__"})


class PathSearch:
    """Resolves mentions. ``top`` is the top of the checkout; ``words`` are what may fill a gap in a computed name.

    A pattern such as ``*.json`` has no fixed name, and would match the reports and credentials that a job drops. It
    matches only files that are named after one of the words, unless ``open_patterns`` is set.
    """

    def __init__(self, top: Path, words: Collection[str], *, open_patterns: bool) -> None:
        self._top, self._words, self._open_patterns = top, words, open_patterns
        self._listings: dict[Path, frozenset[str]] = {}

    def resolve(self, mention: Mention, bases: Iterable[Path]) -> Iterator[Path]:
        """Yield what exists of a mention, relative to any of ``bases``."""
        if mention.use == "word" or "\0" in mention.text:
            return
        if mention.text.startswith("/"):
            absolute = real_path(Path(mention.text))
            # Other absolute paths are mostly those of a container, and the runner's own files differ from job to job.
            if (mention.use == "file" or absolute.is_relative_to(self._top)) and os.path.lexists(
                absolute
            ):
                yield absolute
        spellings = list(_spellings(mention))
        for base in bases:
            for segments in spellings:
                yield from self._follow(base, segments)

    def _follow(self, base: Path, segments: list[str]) -> list[Path]:
        has_fixed_name = any(
            re.search(r"[^\W_]", _EXTENSION.sub("", segment)) for segment in segments
        )
        takes_any = has_fixed_name or (
            self._open_patterns and bool(_EXTENSION.search(segments[-1]))
        )
        paths = [base]
        for segment in segments:
            if segment == "**":  # the directory so far, with all below it
                return paths if has_fixed_name else []
            paths = [
                child
                for path in paths
                for child in self._children(path, segment, takes_any=takes_any)
            ]
            if not paths:
                break
        return paths

    def _children(self, directory: Path, segment: str, *, takes_any: bool) -> list[Path]:
        if segment == ".":
            return [directory]
        if segment == "..":
            return [real_path(directory).parent] if self._listing(directory) else []
        names = self._listing(directory)
        if segment in names:
            return [directory / segment]
        if "*" not in segment:
            return []
        matches = (name for name in names - _NOT_SEARCHED if glob_matches(segment, name))
        return [
            directory / name
            for name in matches
            if takes_any or self._is_named_after_a_word(name, segment)
        ]

    def _is_named_after_a_word(self, name: str, segment: str) -> bool:
        return bool(_EXTENSION.search(segment)) and name.rpartition(".")[0] in self._words

    def _listing(self, directory: Path) -> frozenset[str]:
        if directory not in self._listings:
            try:
                self._listings[directory] = frozenset(os.listdir(directory))  # noqa: PTH208 - only names are needed
            except OSError:
                self._listings[directory] = frozenset()
        return self._listings[directory]


def _spellings(mention: Mention) -> Iterator[list[str]]:
    """Yield the relative paths that a mention may stand for, in segments. A gap becomes ``*``."""
    if mention.use == "module":
        yield from ([mention.text], [f"{mention.text}.py"])
        return
    for spelling in dict.fromkeys((mention.text, _GAP.sub("*", mention.text))):
        segments = [segment for segment in spelling.split("/") if segment]
        if not segments:
            continue
        yield segments
        # the gap is the directory that the path starts from
        if segments[0] == "*" and segments[1:]:
            yield segments[1:]
        if _EXTENSION.fullmatch(spelling):  # an extension, which is joined to a computed name
            yield [f"*{spelling}"]
        # an import of JavaScript or TypeScript
        if segments[0] in (".", "..") and segments[-1] not in (".", ".."):
            stem = re.sub(r"\.[mc]?js\Z", "", segments[-1])
            yield from ([*segments[:-1], stem + suffix] for suffix in _SCRIPT_SUFFIXES)
