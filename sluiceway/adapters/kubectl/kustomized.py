"""The files that kustomize reads for itself: what it would drop of one in silence, and why it can't read one.

It cuts a resource at ``---`` behind an LF, a kustomization nowhere, and reads the first document of each piece. What
it leaves out is not in the set, and so would be pruned (decision 0119).
"""

import codecs
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from sluiceway import yaml_errors
from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.adapters.kubectl.manifests.documents import Document, RefusedManifest
from sluiceway.adapters.kubectl.manifests.rendering import SIZE_LIMIT
from sluiceway.adapters.kubernetes import goyaml

_ODD_BREAKS = "\r\x85\u2028\u2029"
_MORE_IN_LINE = re.compile(f"[^\n{_ODD_BREAKS}]*+[{_ODD_BREAKS}]++[^\n]")


@dataclass(frozen=True, slots=True)
class Source:
    """A file in the pieces that kustomize parses. ``wide`` says that it is saved as UTF-16."""

    pieces: tuple[Document, ...]
    wide: bool

    @property
    def empty(self) -> bool:
        """Whether it was read, and holds nothing but comments."""
        return bool(self.pieces) and all(_begin(piece.text) == len(piece.text) for piece in self.pieces)

    def refuse_losses(self) -> None:
        """Raise :class:`RefusedManifest` where kustomize would leave a part of the file out."""
        for piece in self.pieces:
            if _is_one_map(piece.text):
                continue
            in_separator = piece.line > 1 and _MORE_IN_LINE.match(piece.text)
            if line := 1 if in_separator else goyaml.second_document(piece.text):
                problem = f"kustomize would drop what stands here in silence: {self._help(piece.text)}"
                raise RefusedManifest(piece.file, piece.line + line - 1, problem)

    def _help(self, text: str) -> str:
        if self.wide:
            return "the file is UTF-16, save it as UTF-8"
        if found := next((end for end in _ODD_BREAKS if end in text), None):
            name = "CR" if found == "\r" else f"U+{ord(found):04X}"
            return f"the file has the line end {name}, save it with LF"
        return "a document has ended before it; check the indentation, and that `---` stands between objects only"

    def refuse_syntax(self) -> None:
        """Raise :class:`RefusedManifest`, with line and cause, where the file is not YAML."""
        for piece in self.pieces:
            cause = yaml_errors.false_space(piece.text)
            try:
                goyaml.load(piece.text)
            except goyaml.UnreadableYAML as error:
                cause = error.cause
            if cause:
                raise documents.not_yaml(piece, cause)


def source(path: Path, file: str, *, whole: bool = False) -> Source:
    """Read a file; ``whole`` is for a kustomization. One that can't be read has no pieces: kustomize says why."""
    try:
        with path.open("rb") as opened:
            data = opened.read(SIZE_LIMIT)
    except OSError:
        return Source((), wide=False)
    wide = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    text = data.decode("utf-16" if wide else "utf-8-sig", "replace").replace("\r\n", "\n")
    return Source((Document(file, 1, text),) if wide or whole else tuple(_pieces(file, text)), wide)


def _pieces(file: str, text: str) -> Iterator[Document]:
    line = 1
    for chunk in documents.chunks(text):
        separator, _, body = chunk.partition("\n")
        marked = chunk.startswith(documents.SEPARATOR) and body.startswith("\ufeff")
        yield Document(file, line, f"{separator}\n{body[1:]}" if marked else chunk)
        line += chunk.count("\n")


def _begin(text: str) -> int:
    return documents.comments_end(text, len(documents.SEPARATOR) if text.startswith(documents.SEPARATOR) else 0)


def _is_one_map(text: str) -> bool:
    """Tell without parsing that a text is one document: a map at the left edge, and nothing that could end it."""
    begin = _begin(text)
    at_the_edge = text[begin : begin + 1].isalpha() and (not begin or text[begin - 1] == "\n")
    return at_the_edge and not any(end in text for end in (*_ODD_BREAKS, "\n---", "\n...", "\n%"))
