"""Looks up the strings of a program in the file system, to find the files that it names."""

import os
import re
from collections.abc import Collection, Iterable, Iterator
from pathlib import Path

from sluiceway.adapters.pulumi.seal.path_mentions import Mention
from sluiceway.model.globs import glob_matches
from sluiceway.repo_files import real_path

# A part of a string that is filled in at run time: {name}, ${name} or %s.
_GAP = re.compile(r"\$?\{[^{}]*\}|%[sdv]")
_EXTENSION = re.compile(r"\.\w+\Z")
_LETTER_OR_DIGIT = re.compile(r"[^\W_]")
_SCRIPT_SUFFIXES = (".ts", ".tsx", ".mts", ".cts", ".js", ".mjs", ".cjs", ".json")
_SKIPPED_DIRECTORIES = frozenset({".git", ".pulumi", ".terraform", "node_modules", "__pycache__"})


class PathSearch:
    """Resolves mentions to existing paths.

    A pattern such as ``*.json`` has no fixed name, and would match the reports and credentials that
    a job drops into the checkout. So it matches only files that are named after one of ``words``,
    the program's strings, unless ``open_patterns`` is set.
    """

    def __init__(self, checkout: Path, words: Collection[str], *, open_patterns: bool) -> None:
        self._checkout = checkout
        self._words = words
        self._open_patterns = open_patterns
        self._listings: dict[Path, frozenset[str]] = {}

    def resolve(self, mention: Mention, bases: Iterable[Path]) -> Iterator[Path]:
        """Yield the existing paths that a mention may mean, relative to any of ``bases``."""
        if mention.use == "word" or "\0" in mention.text:
            return
        if mention.text.startswith("/"):
            path = real_path(Path(mention.text))
            # Other absolute paths are mostly a container's, and the runner's files vary by job.
            is_relevant = mention.use == "file" or path.is_relative_to(self._checkout)
            if is_relevant and os.path.lexists(path):
                yield path

        patterns = list(_expand_to_patterns(mention))
        for base in bases:
            for segments in patterns:
                yield from self._match_pattern(base, segments)

    def _match_pattern(self, base: Path, segments: list[str]) -> list[Path]:
        stems = (_EXTENSION.sub("", segment) for segment in segments)
        has_fixed_name = any(_LETTER_OR_DIGIT.search(stem) for stem in stems)
        has_extension = bool(_EXTENSION.search(segments[-1]))
        match_any_name = has_fixed_name or (self._open_patterns and has_extension)

        paths = [base]
        for segment in segments:
            if segment == "**":
                # The directories so far count with all that is below them.
                return paths if has_fixed_name else []
            children = []
            for path in paths:
                children += self._match_segment(path, segment, match_any_name=match_any_name)
            paths = children
            if not paths:
                break
        return paths

    def _match_segment(self, directory: Path, segment: str, *, match_any_name: bool) -> list[Path]:
        if segment == ".":
            return [directory]
        names = self._list_directory(directory)
        if segment == "..":
            return [real_path(directory).parent] if names else []
        if segment in names:
            return [directory / segment]
        if "*" not in segment:
            return []

        matches = [name for name in names - _SKIPPED_DIRECTORIES if glob_matches(segment, name)]
        if not match_any_name:
            matches = [name for name in matches if self._is_named_after_word(name, segment)]
        return [directory / name for name in matches]

    def _is_named_after_word(self, name: str, segment: str) -> bool:
        return bool(_EXTENSION.search(segment)) and name.rpartition(".")[0] in self._words

    def _list_directory(self, directory: Path) -> frozenset[str]:
        if directory not in self._listings:
            try:
                names = os.listdir(directory)  # noqa: PTH208 - only the names are needed
            except OSError:
                names = []
            self._listings[directory] = frozenset(names)
        return self._listings[directory]


def _expand_to_patterns(mention: Mention) -> Iterator[list[str]]:
    """Yield each relative path that a mention may mean, as segments in which a gap is ``*``."""
    if mention.use == "module":
        yield [mention.text]
        yield [f"{mention.text}.py"]
        return

    for spelling in dict.fromkeys((mention.text, _GAP.sub("*", mention.text))):
        segments = [segment for segment in spelling.split("/") if segment]
        if not segments:
            continue
        yield segments

        # A leading gap may be the directory that the path starts from.
        if segments[0] == "*" and len(segments) > 1:
            yield segments[1:]
        # A bare extension may be joined to a computed name.
        if _EXTENSION.fullmatch(spelling):
            yield [f"*{spelling}"]
        # A JavaScript or TypeScript import omits the suffix, or has that of the compiled file.
        if segments[0] in (".", "..") and segments[-1] not in (".", ".."):
            stem = re.sub(r"\.[mc]?js\Z", "", segments[-1])
            for suffix in _SCRIPT_SUFFIXES:
                yield [*segments[:-1], stem + suffix]
