"""Reads a stack's source files: decrypts those that SOPS encrypted, and fills in ``set``."""

from collections.abc import Collection
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.adapters import decryption
from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.manifests.encrypted import is_decryptable
from sluiceway.adapters.kubectl.manifests.placeholders import Placeholders
from sluiceway.adapters.kubernetes import ciphertext
from sluiceway.model import sops

_CIPHERTEXT_MARKER = sops.MARKER.encode()


class NeedsOwnWorkplace(Exception):
    """Another stack can't be rendered from here, because it needs its own keys or settings."""


@dataclass(frozen=True, slots=True)
class SourceFile:
    """A file as the repo has it. Unless it ``is_yaml``, a generator includes it."""

    path: Path
    data: bytes = field(repr=False)
    is_yaml: bool


class SourceReader:
    """Turns the content of a file in the repo into what kubectl or kustomize gets."""

    def __init__(
        self, workplace: Workplace, *, is_neighbour: bool = False, plain_kinds: Collection[str] = ()
    ) -> None:
        """``plain_kinds`` are the custom kinds that are known to have no field ``sops``."""
        if is_neighbour and workplace.stack.settings:
            raise NeedsOwnWorkplace
        self._workplace = workplace
        self._is_neighbour = is_neighbour
        self._plain_kinds = plain_kinds
        self.placeholders = Placeholders(workplace.settings)
        self.has_decrypted = False
        self.files: list[SourceFile] = []

    def read_yaml(self, path: Path, data: bytes, *, is_kustomize_config: bool = False) -> bytes:
        """Prepare manifests, a patch or a kustomization."""
        self.files.append(SourceFile(path, data, is_yaml=True))
        data = self._decrypt_objects(path, data)
        if not self.placeholders:
            return data
        try:
            text = data.decode()
        except UnicodeDecodeError:
            # Whoever parses the file reports that.
            return data
        filled = self.placeholders.fill_yaml(text, is_kustomize_config=is_kustomize_config)
        return _encode(filled)

    def read_generator_input(self, path: Path, data: bytes, *, decrypts: bool) -> bytes:
        self.files.append(SourceFile(path, data, is_yaml=False))
        return self._decrypt(path, data) if decrypts else data

    def fill_bytes(self, data: bytes) -> bytes:
        """Fill a file that a generator includes as it is, and that may be binary."""
        if not self.placeholders:
            return data
        return _encode(self.placeholders.fill_text(data.decode("utf-8", "surrogateescape")))

    def _decrypt(self, path: Path, data: bytes) -> bytes:
        """Return the plain text of a file if SOPS encrypted it, and otherwise ``data``."""
        if not is_encrypted(data):
            return data
        if self._is_neighbour:
            raise NeedsOwnWorkplace
        self.has_decrypted = True
        return decryption.decrypt(self._workplace, path)

    def _decrypt_objects(self, path: Path, data: bytes) -> bytes:
        """Decrypt a file, except for the objects that something in the cluster decrypts."""
        if not is_encrypted(data):
            return data
        text = data.decode("utf-8-sig", "replace")
        documents = ciphertext.split_documents(text)
        for_operator = [ciphertext.is_meant_for_operator(document) for document in documents]
        # A custom kind may have a field `sops` of its own. Only the cluster knows.
        has_plain_kind = any(ciphertext.read_kind(part) in self._plain_kinds for part in documents)
        may_be_for_operator = not has_plain_kind and not ciphertext.is_refused_file(text)
        if all(for_operator) or may_be_for_operator:
            return data

        plain_text = self._decrypt(path, data)
        plain_documents = ciphertext.split_documents(plain_text.decode("utf-8", "surrogateescape"))
        if not any(for_operator) or len(plain_documents) != len(documents):
            return plain_text
        choices = zip(for_operator, documents, plain_documents, strict=True)
        chosen = [encrypted if stays else plain for stays, encrypted, plain in choices]
        return _encode("---\n".join(chosen))


def is_encrypted(data: bytes) -> bool:
    return _CIPHERTEXT_MARKER in data and is_decryptable(data.decode("utf-8-sig", "replace"))


def _encode(text: str) -> bytes:
    return text.encode("utf-8", "surrogateescape")
