"""The rendered set: what the preview diffs and the deploy applies, as one YAML stream."""

import hashlib
import os
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.adapters.kubectl.manifests.documents import Document, Manifest, RefusedManifest
from sluiceway.adapters.kubectl.manifests.paths import file_problem, manifest_files
from sluiceway.adapters.kubernetes import gojson
from sluiceway.adapters.kubernetes.secrets import values_of_secret

SIZE_LIMIT = 64 * 2**20
"""Bytes of manifests in one stack; more is refused before it is read into memory."""

_BREAK = documents.SEPARATOR + "\n"


@dataclass(frozen=True, slots=True)
class Rendered:
    """The manifests of a stack, before its inventory is added. ``content`` holds every value: it stays here.

    ``empty_files`` names the manifest files that hold no object, from the root of the repo.
    """

    content: bytes = field(repr=False)
    manifests: tuple[Manifest, ...]
    notes: tuple[str, ...] = ()
    empty_files: tuple[str, ...] = ()


def from_files(path: Path, root: Path, *, recursive: bool) -> Rendered:
    """Join the manifests of a plain directory or of one file, ``---`` on a line of its own between two.

    Each document stands so that kubectl reads the same from it wherever it stands (decision 0119).
    Raises :class:`RefusedManifest` for what kubectl would refuse or lose in silence.
    """
    collected = _Collected()
    room = SIZE_LIMIT
    for file in manifest_files(path, root, recursive=recursive):
        shown = file.relative_to(root).as_posix()
        data = _read(file, shown, root, room)
        room -= len(data)
        before = len(collected.manifests)
        collected.add(shown, data)
        if len(collected.manifests) == before:
            collected.empty_files.append(shown)
    return collected.rendered()


def from_kustomize(output: bytes, file: str) -> Rendered:
    """Take what ``kubectl kustomize .`` printed; ``file`` names the kustomization."""
    collected = _Collected()
    collected.add(f"{file} (rendered)", output)
    return collected.rendered()


def _read(path: Path, shown: str, root: Path, room: int) -> bytes:
    problem = file_problem(path, root)
    if problem:
        raise RefusedManifest(shown, 0, problem)
    try:
        with path.open("rb") as file:
            data = file.read(room + 1)
    except OSError as error:
        raise RefusedManifest(shown, 0, f"can't be read ({error.strerror})") from None
    if len(data) > room:
        raise _too_large(shown)
    return data


def _too_large(file: str) -> RefusedManifest:
    return RefusedManifest(file, 0, f"makes the stack larger than {SIZE_LIMIT >> 20} MiB of manifests: split it")


class _Collected:
    def __init__(self) -> None:
        self.manifests: list[Manifest] = []
        self.empty_files: list[str] = []
        self._notes: list[str] = []
        self._files: list[str] = []
        self._room = SIZE_LIMIT

    def add(self, file: str, data: bytes) -> None:
        self._files.append("".join(map(self._take, documents.split(file, documents.decode(file, data)))))

    def _take(self, document: Document) -> str:
        """Keep what a document holds, and return it as it stands in the set."""
        reading = documents.read(document)
        self.manifests.extend(reading.manifests)
        self._notes.extend(
            f"{document.file}:{line}: a key stands twice in one map; the last one counts, as for kubectl, which does "
            "not say so"
            for line in reading.repeated
        )
        texts = [self._written(document, tree) for tree in reading.anew]
        return document.separator + _BREAK.join(filter(None, [*texts, reading.kept]))

    def _written(self, document: Document, tree: object) -> str:
        try:
            text = gojson.written(tree, self._room)
        except RecursionError:
            raise RefusedManifest(document.file, document.line, "is nested too deep") from None
        except OverflowError:
            raise _too_large(document.file) from None
        self._room -= len(text)
        return text

    def rendered(self) -> Rendered:
        _refuse_repeats(self.manifests)
        content = _BREAK.join(self._files)
        if content.lstrip().startswith("{"):
            content = _BREAK + content  # else kubectl would begin to read the set as JSON
        return Rendered(content.encode("utf-8"), tuple(self.manifests), tuple(self._notes), tuple(self.empty_files))


def _refuse_repeats(manifests: list[Manifest]) -> None:
    seen: dict[tuple[str, str, str | None, str], Manifest] = {}
    for manifest in manifests:
        if not manifest.readable:
            continue
        first = seen.setdefault(manifest.identity, manifest)
        if first is not manifest:
            raise documents.stands_twice(manifest, first)


def secret_values(manifests: tuple[Manifest, ...]) -> Iterator[str]:
    """Yield every value of every Secret of the set, plain and as written, so that it can be concealed."""
    for manifest in manifests:
        if manifest.is_secret:
            yield from values_of_secret(manifest.tree)


def write_private(path: Path, content: bytes) -> str:
    """Write a file of mode 0600 and return the SHA-256 of its bytes, in hex."""
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600)
    with os.fdopen(descriptor, "wb") as file:
        file.write(content)
    return digest(content)


def digest(content: bytes) -> str:
    """Return the SHA-256 of ``content``, in hex. It never leaves the process."""
    return hashlib.sha256(content).hexdigest()


def still_holds(path: Path, expected: str) -> bool:
    """Tell whether the file at ``path`` still has the digest that was taken when it was written."""
    try:
        return digest(path.read_bytes()) == expected
    except OSError:
        return False
