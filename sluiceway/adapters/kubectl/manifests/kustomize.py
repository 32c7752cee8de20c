"""Checks the local files of a kustomization before ``kubectl kustomize`` reads them.

No base may be outside the repository, and no file may be one that kustomize reads only in part.
kustomize cuts a resource file into pieces at each ``---`` that follows an LF, and does not cut a
kustomization at all. It then reads only the first YAML document of each piece. Anything that it
skips is missing from the set, and would be pruned.
"""

import codecs
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway import yaml_errors
from sluiceway.adapters.kubectl.manifests.documents import (
    BYTE_ORDER_MARK,
    SEPARATOR,
    UNICODE_BREAKS,
    Document,
    explain_yaml_error,
    skip_comments,
    split_chunks,
    syntax_error,
)
from sluiceway.adapters.kubectl.manifests.manifest import MAX_SET_BYTES, RefusedManifest
from sluiceway.adapters.kubectl.manifests.paths import find_kustomization
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import Tree, as_list, as_mapping
from sluiceway.repo_files import is_inside, read_first_bytes

_PATH_FIELDS = ("resources", "bases", "components", "generators", "transformers", "validators")

_NON_LF_BREAKS = "\r" + UNICODE_BREAKS

_HIDDEN_SECOND_LINE = re.compile(f"[^\n{_NON_LF_BREAKS}]*+[{_NON_LF_BREAKS}]++[^\n]")
"""Text that follows another kind of line break, before the first LF."""

_POSSIBLE_DOCUMENT_ENDS = (*_NON_LF_BREAKS, "\n---", "\n...", "\n%")


@dataclass
class KustomizeInputs:
    """Collects what a kustomization and its bases read."""

    root: Path
    remote_bases: list[str] = field(default_factory=list)
    """The location of each entry that kustomize will fetch."""
    secret_literals: list[str] = field(default_factory=list, repr=False)
    """The literals of secret generators, which kustomize can quote in an error."""
    empty_files: list[str] = field(default_factory=list)
    _pieces: list[Document] = field(default_factory=list)
    _visited: set[Path] = field(default_factory=set)

    def scan(self, directory: Path) -> None:
        """Check a directory's kustomization and all that it reads. Raises ``RefusedManifest``."""
        resolved = directory.resolve()
        name = find_kustomization(directory)
        if name is None or resolved in self._visited:
            return
        self._visited.add(resolved)

        file = self._display_name(directory / name)
        if not is_inside(directory / name, self.root):
            raise RefusedManifest(file, 0, "is a link that leads out of the repo")

        pieces = self._read_pieces(directory / name, is_kustomization=True)
        kustomization = _parse_kustomization(pieces[0]) if pieces else {}
        self.secret_literals.extend(_find_secret_literals(kustomization))
        for key, entry in _list_path_entries(kustomization):
            path = directory / entry
            # Unlike Path.exists, this does not raise if the name is too long.
            if not os.path.exists(path):  # noqa: PTH110
                if looks_remote(entry):
                    self.remote_bases.append(f"{file} ({key})")
            elif not is_inside(path, self.root):
                raise RefusedManifest(file, 0, f"reads {key}, which leads out of the repo")
            elif path.is_dir():
                self.scan(path)
            elif path.is_file():
                self._scan_resource_file(path)

    def check_syntax(self) -> None:
        """Raise for the first file that is not valid YAML. kustomize's own error has no line."""
        for piece in self._pieces:
            cause = yaml_errors.find_fake_space(piece.text)
            try:
                goyaml.load(piece.text)
            except goyaml.UnreadableYAML as error:
                cause = error.cause
            if cause:
                raise syntax_error(piece, cause)

    def _scan_resource_file(self, path: Path) -> None:
        if path in self._visited:
            return
        self._visited.add(path)
        pieces = self._read_pieces(path, is_kustomization=False)
        if pieces and all(_find_content_start(piece.text) == len(piece.text) for piece in pieces):
            self.empty_files.append(self._display_name(path))

    def _read_pieces(self, path: Path, *, is_kustomization: bool) -> list[Document]:
        """Cut a file as kustomize does. An unreadable file is left for kustomize to report."""
        try:
            data = read_first_bytes(path, MAX_SET_BYTES)
        except OSError:
            return []

        file = self._display_name(path)
        is_utf16 = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
        text = data.decode("utf-16" if is_utf16 else "utf-8-sig", "replace").replace("\r\n", "\n")
        # kustomize looks for separators in the raw bytes, so it finds none in UTF-16.
        if is_utf16 or is_kustomization:
            pieces = [Document(file, 1, text)]
        else:
            pieces = list(_cut_at_separators(file, text))

        for piece in pieces:
            _check_nothing_is_dropped(piece, is_utf16=is_utf16)
        self._pieces += pieces
        return pieces

    def _display_name(self, path: Path) -> str:
        normalised = Path(os.path.normpath(path))
        if normalised.is_relative_to(self.root):
            return normalised.relative_to(self.root).as_posix()
        return path.name


def looks_remote(entry: str) -> bool:
    """Check whether an entry that names no local file names something to fetch."""
    host, slash, _ = entry.partition("/")
    starts_with_host = bool(slash) and "." in host.strip(".")
    return starts_with_host or "://" in entry or entry.startswith("git@") or "?ref=" in entry


def _parse_kustomization(document: Document) -> Tree:
    try:
        return _with_lowercase_keys(goyaml.load(document.text))
    except goyaml.UnreadableYAML as error:
        # If the cause is unknown, kustomize may read the file, and then bases that are unchecked.
        if error.cause is None:
            raise explain_yaml_error(document, error) from None
        return {}


def _with_lowercase_keys(node: object) -> Tree:
    """Ignore case, as kustomize does. Of two keys that differ only in case, the greater wins."""
    return {key.casefold(): value for key, value in sorted(as_mapping(node).items())}


def _list_path_entries(kustomization: Tree) -> Iterator[tuple[str, str]]:
    """Yield the key, such as ``resources[0]``, and the value of each entry that may be a path."""
    for name in _PATH_FIELDS:
        for index, entry in enumerate(as_list(kustomization.get(name))):
            if isinstance(entry, str) and entry and "\n" not in entry:
                yield f"{name}[{index}]", entry


def _find_secret_literals(kustomization: Tree) -> Iterator[str]:
    """Yield each literal with and without its key, even if it is listed among the files."""
    for generator in map(_with_lowercase_keys, as_list(kustomization.get("secretgenerator"))):
        for source in ("literals", "envs", "files"):
            for entry in map(str, as_list(generator.get(source))):
                _, _, value = entry.partition("=")
                # `key=path` is a valid entry of `files`.
                is_path = source == "files" and ("." in value or "/" in value)
                if source == "literals" or (value and not is_path):
                    yield entry
                    yield value


def _cut_at_separators(file: str, text: str) -> Iterator[Document]:
    line = 1
    for chunk in split_chunks(text):
        separator, _, body = chunk.partition("\n")
        if chunk.startswith(SEPARATOR) and body.startswith(BYTE_ORDER_MARK):
            yield Document(file, line, f"{separator}\n{body.removeprefix(BYTE_ORDER_MARK)}")
        else:
            yield Document(file, line, chunk)
        line += chunk.count("\n")


def _check_nothing_is_dropped(piece: Document, *, is_utf16: bool) -> None:
    if _is_certainly_one_document(piece.text):
        return

    # kustomize discards the whole line of a separator, up to the next LF.
    hides_text_in_separator = piece.line > 1 and _HIDDEN_SECOND_LINE.match(piece.text)
    line = 1 if hides_text_in_separator else goyaml.find_second_document(piece.text)
    if line:
        cause = _explain_dropped_text(piece.text, is_utf16=is_utf16)
        raise piece.error_at_line(line, f"kustomize would drop this text silently: {cause}")


def _explain_dropped_text(text: str, *, is_utf16: bool) -> str:
    if is_utf16:
        return "the file is UTF-16, save it as UTF-8"
    for line_break in _NON_LF_BREAKS:
        if line_break in text:
            name = "CR" if line_break == "\r" else f"U+{ord(line_break):04X}"
            return f"the file has the line end {name}, save it with LF"
    return (
        "it follows the end of a document; check the indentation, and that `---` appears only "
        "between objects"
    )


def _is_certainly_one_document(text: str) -> bool:
    """Recognise the usual case without parsing: an unindented map that nothing could end."""
    start = _find_content_start(text)
    starts_with_key = text[start : start + 1].isalpha()
    is_unindented = start == 0 or text[start - 1] == "\n"
    may_end = any(marker in text for marker in _POSSIBLE_DOCUMENT_ENDS)
    return starts_with_key and is_unindented and not may_end


def _find_content_start(text: str) -> int:
    return skip_comments(text, len(SEPARATOR) if text.startswith(SEPARATOR) else 0)
