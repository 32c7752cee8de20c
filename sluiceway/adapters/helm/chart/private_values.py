"""Writes the values files that exist only in the private directory: decrypted ones, and ``set``."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from sluiceway.adapters import decryption
from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.chart import settings
from sluiceway.adapters.helm.chart.values import parse_documents, read_documents
from sluiceway.adapters.helm.chart.yaml_files import MAX_FILE_BYTES, MAX_FILE_MIB, UnreadableFile
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes import gojson
from sluiceway.adapters.kubernetes.secrets import go_number_spellings
from sluiceway.model.reasons import Reason
from sluiceway.model.sides import Sensitive
from sluiceway.model.trees import Float, get_at_path, is_same_tree

SMALLEST_WITH_EXPONENT = 1_000_000
"""Helm reads every number as a float, and Go prints one of this size like ``1e+06``."""


@dataclass(frozen=True, slots=True)
class PrivateFile:
    """A values file that helm reads from the private directory."""

    path: Path
    content: bytes = field(repr=False)
    marked: tuple[Any, ...] = field(repr=False)
    """Its documents, with each secret value marked as ``Sensitive``."""

    @property
    def documents(self) -> list[Any]:
        return parse_documents(self.content.decode("utf-8-sig", "replace"))


@dataclass(frozen=True, slots=True)
class PrivateValues:
    """The private values files of one stack."""

    decrypted: Mapping[str, PrivateFile] = field(default_factory=dict)
    """The plain text of each encrypted file, by its name in ``valuesFiles``."""
    settings: PrivateFile | None = None

    @classmethod
    def write(cls, workplace: Workplace, target: HelmTarget) -> "PrivateValues":
        """Decrypt and write the files, and mask what was encrypted."""
        decrypted = {
            name: _decrypt_file(workplace, name, f"values-{number}.yaml")
            for number, name in enumerate(target.values_files)
            if decryption.is_encrypted(workplace.directory / name, workplace.root)
        }
        return cls(decrypted, _write_settings(workplace) if workplace.settings else None)

    @property
    def files(self) -> list[PrivateFile]:
        return [*self.decrypted.values(), *([self.settings] if self.settings else [])]

    def list_arguments(self, target: HelmTarget) -> tuple[str, ...]:
        """Return the files that helm gets. ``set`` comes last, so that it overrides the others."""
        arguments = [
            str(self.decrypted[name].path) if name in self.decrypted else name
            for name in target.values_files
        ]
        if self.settings:
            arguments.append(str(self.settings.path))
        return tuple(arguments)


def spell_with_exponent(value: Any) -> list[str]:
    """Return how a template prints a large number. The list is empty for any other value."""
    is_number = isinstance(value, int | float | Float)
    spellings = go_number_spellings(value) if is_number else ()
    return [text for text in spellings if abs(float(text)) >= SMALLEST_WITH_EXPONENT]


def _decrypt_file(workplace: Workplace, name: str, private_name: str) -> PrivateFile:
    file = workplace.directory / name
    content = decryption.decrypt(workplace, file)
    documents = parse_documents(content.decode("utf-8-sig", "replace"))
    documents = [document for document in documents if document is not None]
    if not all(isinstance(document, dict) for document in documents):
        # Helm's own error would name the private file, and could quote it.
        reason = Reason(
            "preparation-failed",
            f"the values file {name} is not a YAML mapping after it is decrypted",
            "Fix it with `sops edit`.",
            names={"file": name},
        )
        raise StepFailed(reason)

    # A file that was encrypted as a whole has nothing in clear.
    stored = [
        document
        for document in read_documents(file, workplace.root)
        if document is not None and not isinstance(document, UnreadableFile)
    ]
    marked = tuple(
        _mark_encrypted(document, get_at_path(stored, (index,)))
        for index, document in enumerate(documents)
    )
    workplace.conceal(_list_secret_spellings(list(marked)))
    return PrivateFile(_write_file(workplace, private_name, content), content, marked)


def _mark_encrypted(node: Any, stored: Any) -> Any:
    """Mark the strings and numbers that the file on disk doesn't have in clear."""
    if isinstance(node, dict):
        return {
            key: _mark_encrypted(child, get_at_path(stored, (key,))) for key, child in node.items()
        }
    if isinstance(node, list):
        # SOPS stores a comment in a list as one more item.
        items = stored if isinstance(stored, list) and len(stored) == len(node) else []
        return [
            _mark_encrypted(child, get_at_path(items, (index,))) for index, child in enumerate(node)
        ]
    is_public = node is None or node == "" or isinstance(node, bool) or is_same_tree(node, stored)
    return node if is_public else Sensitive(node)


def _list_secret_spellings(node: Any) -> Iterator[str]:
    if isinstance(node, dict | list):
        for child in node.values() if isinstance(node, dict) else node:
            yield from _list_secret_spellings(child)
    elif isinstance(node, Sensitive) and not isinstance(node.value, dict | list | bool | None):
        yield str(node.value)
        yield from spell_with_exponent(node.value)


def _write_settings(workplace: Workplace) -> PrivateFile:
    if problems := settings.check_settings(workplace.stack, workplace.root):
        key, problem = problems[0].key, problems[0].problem
        what = f"the key {key} of `set` {problem}"
        raise StepFailed(Reason("preparation-failed", what, "Change it in sluiceway.yaml."))

    values = {key: setting.value for key, setting in sorted(workplace.settings.items())}
    try:
        content = gojson.dump(settings.build_tree(values), MAX_FILE_BYTES).encode()
    except (OverflowError, RecursionError, UnicodeEncodeError):
        reason = Reason(
            "preparation-failed",
            f"a value of `set` is not UTF-8 text, is nested too deeply, "
            f"or exceeds {MAX_FILE_MIB} MiB",
            "Check the variables and outputs that the stack reads.",
        )
        raise StepFailed(reason) from None

    secret_keys = [key for key, setting in workplace.settings.items() if setting.is_secret]
    marked = settings.build_tree(values | {key: Sensitive(values[key]) for key in secret_keys})
    workplace.conceal(_list_secret_spellings(marked))
    return PrivateFile(_write_file(workplace, "set.yaml", content), content, (marked,))


def _write_file(workplace: Workplace, name: str, content: bytes) -> Path:
    path = workplace.private / name
    path.touch(0o600)
    path.write_bytes(content)
    return path
