"""Searches and digests the inputs of a render: the chart, its subcharts and the values files."""

import hashlib
import re
import zlib
from collections.abc import Iterable, Iterator, Sequence
from io import BytesIO
from pathlib import Path, PurePosixPath
from posixpath import normpath
from typing import NamedTuple

from sluiceway.adapters.helm.chart.charts import (
    CHART_FILE,
    LOCK_FILE,
    REQUIREMENTS_FILE,
    read_dependencies,
)
from sluiceway.adapters.helm.chart.values import VALUES_FILE, parse_documents
from sluiceway.adapters.helm.chart.yaml_files import MAX_FILE_BYTES, UnreadableFile
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.kubernetes.digests import canonical_json
from sluiceway.repo_files import is_inside, read_regular_file, relative_to_root

_PACKAGE_SUFFIX = ".tgz"
_GZIP_FORMAT = 16 + zlib.MAX_WBITS

_RENDERED_ENTRIES = (CHART_FILE, REQUIREMENTS_FILE, VALUES_FILE, "templates", "charts")
_PARSED_FILES = (CHART_FILE, REQUIREMENTS_FILE, VALUES_FILE)
_CODE_ENTRIES = (*_RENDERED_ENTRIES, "crds", ".helmignore")
_IRRELEVANT_ENTRIES = frozenset({".git", "README.md", "NOTES.txt"})

_TEMPLATE_ACTION = re.compile(
    rb"""
    \{\{
    (?: -?\s?/\* .*? (?:\*/|\Z)                       # a comment, which is not captured
      | ( (?> "(?>[^"\\\n]|\\.)*+"? | [^}] | \}(?!\}) )*+ )  # all up to a }} outside of a string
    )
    """,
    re.DOTALL | re.VERBOSE,
)
_WORD = re.compile(rb"[.$]?\w+")
_REVISION_FIELD = re.compile(rb'[."]Revision\b')


class _InputFile(NamedTuple):
    """A file in the repo, or inside a packaged chart. ``content`` is None if it is unreadable."""

    path: PurePosixPath
    content: bytes | None


def find_template_words(client: HelmClient) -> frozenset[str] | None:
    """Return all words between ``{{`` and ``}}``, which include every function that is called.

    Return None if a part of the chart is remote or unreadable.
    """
    if _has_remote_chart(client):
        return None
    files = _read_all_inputs(client)
    if not _are_all_readable(files):
        return None

    words: set[bytes] = set()
    for file in files:
        words.update(_WORD.findall(_join_template_actions(file.content or b"")))
    return frozenset(word.decode() for word in words)


def mentions_revision(client: HelmClient) -> bool | None:
    """Check whether a template uses the revision. Return None if that can't be ruled out."""
    files = _read_all_inputs(client)
    for path, content in files:
        if not content or b"Revision" not in content or path.name in _IRRELEVANT_ENTRIES:
            continue
        if _REVISION_FIELD.search(_join_template_actions(content)):
            return True

    if _are_all_readable(files) and not _has_remote_chart(client):
        return False
    return None


def digest_inputs(client: HelmClient) -> str:
    """Return a digest of all inputs. A remote chart is represented by its name and version.

    The inputs can contain secrets, so the digest must never be shown.
    """
    # A chart that uses `.Files` is digested whole, and may contain the encrypted values files.
    stack_path = client.workplace.stack.path
    encrypted = {normpath(f"{stack_path}/{name}") for name in client.private_values.decrypted}
    chart_digests = sorted(
        [str(path), _digest_file(content, is_values=path.name == VALUES_FILE)]
        for path, content in _read_chart_files(client)
        if str(path) not in encrypted
    )
    values_digests = [
        _digest_file(file.content, is_values=True) for file in _read_values_files(client)
    ]
    parts = [client.target.chart, client.target.version, chart_digests, values_digests]
    if client.target.repository:
        parts.append(client.target.repository)
    return hashlib.sha256(canonical_json(parts)).hexdigest()


def digest_code(client: HelmClient) -> str:
    """Return a digest of the local charts' code, which everyone who reads the repo has.

    Packages are left out, because one checkout may have built them and another not.
    """
    digests = [
        [str(path), _digest_file(content, is_values=path.name in _PARSED_FILES)]
        for chart in client.charts
        for name in _CODE_ENTRIES
        for path, content in _read_recursively(PurePosixPath(chart, name), client.workplace.root)
        if _PACKAGE_SUFFIX not in {part.suffix for part in (path, *path.parents)}
    ]
    return hashlib.sha256(canonical_json(sorted(digests))).hexdigest()


def list_sources(client: HelmClient) -> list[Path]:
    """Return the other inputs: values files, and what a chart may have besides its code."""
    workplace = client.workplace
    sources = [workplace.directory / name for name in client.target.values_files]
    for chart in client.charts:
        directory = workplace.root / chart
        sources += (directory / LOCK_FILE, *directory.glob(f"charts/**/*{_PACKAGE_SUFFIX}"))
        if _uses_files(_read_recursively(PurePosixPath(chart, "templates"), workplace.root)):
            skipped = {*_CODE_ENTRIES, *_IRRELEVANT_ENTRIES}
            sources += (entry for entry in directory.iterdir() if entry.name not in skipped)
    own_values = {workplace.root / chart / VALUES_FILE for chart in client.charts}
    return [source for source in sources if source not in own_values]


def _uses_files(files: Iterable[_InputFile]) -> bool:
    return any(file.content and b".Files" in file.content for file in files)


def _digest_file(content: bytes | None, *, is_values: bool) -> str:
    """Digest a file. In a values file that can be parsed, comments and formatting don't count."""
    data = (content or b"").replace(b"\r\n", b"\n")
    if is_values:
        documents = parse_documents(data.decode("utf-8-sig", "replace"))
        if not any(isinstance(document, UnreadableFile) for document in documents):
            data = canonical_json([document for document in documents if document is not None])
    return hashlib.sha256(data).hexdigest()


def _join_template_actions(content: bytes) -> bytes:
    return b" ".join(_TEMPLATE_ACTION.findall(content))


def _has_remote_chart(client: HelmClient) -> bool:
    """Check whether the chart or one of its dependencies comes from a repository."""
    if not client.charts:
        return True
    root = client.workplace.root
    return any(
        dependency.is_remote
        for path in client.charts
        for dependency in read_dependencies(root / path, root)
    )


def _are_all_readable(files: Sequence[_InputFile]) -> bool:
    # A package is still in the list if it is damaged, or nested in another package.
    return not any(file.content is None or file.path.suffix == _PACKAGE_SUFFIX for file in files)


def _read_all_inputs(client: HelmClient) -> list[_InputFile]:
    return [*_read_chart_files(client), *_read_values_files(client)]


def _read_values_files(client: HelmClient) -> Iterator[_InputFile]:
    workplace = client.workplace
    for name in client.target.values_files:
        # The plain text counts, so that encrypting a file again changes no digest.
        if decrypted := client.private_values.decrypted.get(name):
            yield _InputFile(PurePosixPath(name), decrypted.content)
        else:
            content = _read_file(workplace.directory / name, workplace.root)
            yield _InputFile(PurePosixPath(name), content)
    if settings := client.private_values.settings:
        yield _InputFile(PurePosixPath(settings.path.name), settings.content)


def _read_chart_files(client: HelmClient) -> Iterator[_InputFile]:
    """Yield the files that helm renders, or all files of a chart whose templates use ``.Files``."""
    root = client.workplace.root
    for chart in client.charts:
        files: list[_InputFile] = []
        for name in _RENDERED_ENTRIES:
            files += _read_recursively(PurePosixPath(chart, name), root)

        if _uses_files(files):
            yield from _read_recursively(PurePosixPath(chart), root)
        else:
            yield from files


def _read_recursively(
    path: PurePosixPath, root: Path, parents: tuple[str, ...] = ()
) -> Iterator[_InputFile]:
    """Read a file or directory. Follow links as helm does, but not in a loop or out of the repo."""
    full_path = root / path
    real_directory = relative_to_root(full_path, root) if full_path.is_dir() else None

    if real_directory is not None and real_directory not in parents:
        for entry in full_path.glob("*"):
            if entry.name not in _IRRELEVANT_ENTRIES:
                yield from _read_recursively(path / entry.name, root, (*parents, real_directory))
    elif full_path.exists():
        content = _read_file(full_path, root)
        if content is not None and path.suffix == _PACKAGE_SUFFIX:
            yield from _unpack(path, content)
        else:
            yield _InputFile(path, content)


def _read_file(path: Path, root: Path) -> bytes | None:
    return read_regular_file(path, MAX_FILE_BYTES) if is_inside(path, root) else None


def _unpack(path: PurePosixPath, package: bytes) -> list[_InputFile]:
    """Return the files in a package. Its own bytes differ each time that it is built."""
    import tarfile  # noqa: PLC0415 - few charts contain a package

    files = []
    try:
        tar = zlib.decompressobj(_GZIP_FORMAT).decompress(package, MAX_FILE_BYTES)
        with tarfile.open(fileobj=BytesIO(tar), mode="r:") as archive:
            for member in archive:
                if not member.isfile() or member.issparse():
                    continue
                if file := archive.extractfile(member):
                    files.append(_InputFile(path / member.name, file.read()))
    except (tarfile.TarError, zlib.error):
        return [_InputFile(path, package)]
    return files
