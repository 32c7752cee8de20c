"""Checks of the local files that a kustomization reads, before ``kubectl kustomize`` runs.

No base may lie outside the repo. And no file may be one that kustomize reads only in part: it cuts a resource at
``---`` after an LF, a kustomization nowhere, and reads the first document of each piece. What it leaves out is not in
the set, and so would be pruned (decision 0119).
"""

import codecs
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway import yaml_errors
from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.adapters.kubectl.manifests.documents import SIZE_LIMIT, Document, RefusedManifest
from sluiceway.adapters.kubectl.manifests.paths import kustomization_in
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import Tree, as_list, as_mapping
from sluiceway.repo_files import is_inside, read_first_bytes

_LISTS = ("resources", "bases", "components", "generators", "transformers", "validators")
_PATH = re.compile("[./]")
"""What tells the path of ``files: [name=path]`` from a literal that someone put there."""

_ODD_BREAKS = "\r\x85\u2028\u2029"
_MORE_IN_LINE = re.compile(f"[^\n{_ODD_BREAKS}]*+[{_ODD_BREAKS}]++[^\n]")


@dataclass
class KustomizeFiles:
    """What following a kustomization through its bases has found.

    ``remote`` are the places that name a remote base. ``secrets`` are the literals of the secret generators, with and
    without their keys, also where one stands among the ``files``: kustomize quotes it in its error. ``empty_files``
    are the resources that hold nothing.
    """

    root: Path
    remote: list[str] = field(default_factory=list)
    secrets: list[str] = field(default_factory=list, repr=False)
    empty_files: list[str] = field(default_factory=list)
    _pieces: list[Document] = field(default_factory=list)
    _met: set[Path] = field(default_factory=set)

    def follow(self, directory: Path) -> None:
        """Follow the kustomization of ``directory``. Raises :class:`RefusedManifest`."""
        resolved = directory.resolve()
        name = kustomization_in(directory)
        if name is None or resolved in self._met:
            return
        self._met.add(resolved)
        file = self._relative(directory / name)
        if not is_inside(directory / name, self.root):
            raise RefusedManifest(file, 0, "is a link that leads out of the repo")
        tree = _parse(self._read(directory / name, whole=True))
        self.secrets.extend(_literals(tree))
        for key, entry in _entries(tree):
            self._entry(directory, file, key, entry)

    def refuse_syntax(self) -> None:
        """Raise :class:`RefusedManifest` for the first file that is not YAML: kustomize's own error has no line."""
        for piece in self._pieces:
            cause = yaml_errors.find_fake_space(piece.text)
            try:
                goyaml.load(piece.text)
            except goyaml.UnreadableYAML as error:
                cause = error.cause
            if cause:
                raise documents.not_yaml(piece, cause)

    def _entry(self, directory: Path, file: str, key: str, entry: str) -> None:
        path = directory / entry
        if not os.path.exists(path):  # noqa: PTH110 - unlike Path.exists, it takes a name that is too long
            if looks_remote(entry):
                self.remote.append(f"{file} ({key})")
        elif not is_inside(path, self.root):
            raise RefusedManifest(file, 0, f"reads {key}, which leads out of the repo")
        elif path.is_dir():
            self.follow(path)
        elif path.is_file() and path not in self._met:
            self._met.add(path)
            pieces = self._read(path)
            if pieces and all(_begin(piece.text) == len(piece.text) for piece in pieces):
                self.empty_files.append(self._relative(path))

    def _read(self, path: Path, *, whole: bool = False) -> list[Document]:
        """Return the pieces that kustomize parses; none of a file that can't be read, for kustomize says why."""
        try:
            data = read_first_bytes(path, SIZE_LIMIT)
        except OSError:
            return []
        file, wide = (
            self._relative(path),
            data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)),
        )
        text = data.decode("utf-16" if wide else "utf-8-sig", "replace").replace("\r\n", "\n")
        pieces = [Document(file, 1, text)] if wide or whole else list(_pieces(file, text))
        for piece in pieces:
            _refuse_loss(piece, wide=wide)
        self._pieces += pieces
        return pieces

    def _relative(self, path: Path) -> str:
        shown = Path(os.path.normpath(path))
        return (
            shown.relative_to(self.root).as_posix()
            if shown.is_relative_to(self.root)
            else path.name
        )


def _parse(kustomization: list[Document]) -> Tree:
    for piece in kustomization:
        try:
            return _fields(goyaml.load(piece.text))
        except goyaml.UnreadableYAML as error:
            # kustomize may well read it, and then bases that nobody has followed
            if error.cause is None:
                raise documents.unparsable(piece, error) from None
    return {}


def _fields(node: object) -> Tree:
    """Return a map by its keys in lower case: kustomize takes them in any, and of two the one that sorts last."""
    return {key.casefold(): value for key, value in sorted(as_mapping(node).items())}


def _entries(tree: Tree) -> Iterator[tuple[str, str]]:
    for name in _LISTS:
        for index, entry in enumerate(as_list(tree.get(name))):
            if isinstance(entry, str) and "\n" not in entry and entry:
                yield f"{name}[{index}]", entry


def _literals(tree: Tree) -> Iterator[str]:
    for generator in map(_fields, as_list(tree.get("secretgenerator"))):
        for key in ("literals", "envs", "files"):
            for entry in map(str, as_list(generator.get(key))):
                value = entry.partition("=")[2]
                if key == "literals" or (value and not (key == "files" and _PATH.search(value))):
                    yield entry
                    yield value


def looks_remote(entry: str) -> bool:
    """Tell whether an entry of a kustomization that names no file names something to fetch."""
    host, slash, _rest = entry.partition("/")
    return (
        "://" in entry
        or entry.startswith("git@")
        or "?ref=" in entry
        or bool(slash and "." in host.strip("."))
    )


def _pieces(file: str, text: str) -> Iterator[Document]:
    line = 1
    for chunk in documents.chunks(text):
        separator, _, body = chunk.partition("\n")
        marked = chunk.startswith(documents.SEPARATOR) and body.startswith("\ufeff")
        yield Document(file, line, f"{separator}\n{body[1:]}" if marked else chunk)
        line += chunk.count("\n")


def _refuse_loss(piece: Document, *, wide: bool) -> None:
    """Raise :class:`RefusedManifest` where kustomize would leave a part of the piece out."""
    if _is_one_map(piece.text):
        return
    in_separator = piece.line > 1 and _MORE_IN_LINE.match(piece.text)
    if not (line := 1 if in_separator else goyaml.find_second_document(piece.text)):
        return
    if wide:
        cause = "the file is UTF-16, save it as UTF-8"
    elif found := next((end for end in _ODD_BREAKS if end in piece.text), None):
        name = "CR" if found == "\r" else f"U+{ord(found):04X}"
        cause = f"the file has the line end {name}, save it with LF"
    else:
        cause = "a document has ended before it; check the indentation, and that `---` stands between objects only"
    raise RefusedManifest(
        piece.file,
        piece.line + line - 1,
        f"kustomize would drop what stands here in silence: {cause}",
    )


def _begin(text: str) -> int:
    return documents.comments_end(
        text, len(documents.SEPARATOR) if text.startswith(documents.SEPARATOR) else 0
    )


def _is_one_map(text: str) -> bool:
    """Tell without parsing that a text is one document: a map at the left edge, and nothing that could end it."""
    begin = _begin(text)
    at_the_edge = text[begin : begin + 1].isalpha() and (not begin or text[begin - 1] == "\n")
    return at_the_edge and not any(end in text for end in (*_ODD_BREAKS, "\n---", "\n...", "\n%"))
