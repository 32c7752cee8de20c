"""The files that a render is made of: those of the chart and of its subcharts, and the values files."""

import hashlib
import re
import zlib
from collections.abc import Iterable, Iterator
from io import BytesIO
from pathlib import Path, PurePosixPath

from sluiceway.adapters.helm.chart import charts, values
from sluiceway.adapters.helm.chart.yaml_files import LARGEST_MIB, Unread
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.kubernetes.digests import canonical_json
from sluiceway.repo_files import is_inside, read_regular_file, relative_to_root

_LARGEST = LARGEST_MIB * 1024 * 1024
_PACKAGE, _GZIP = ".tgz", 31
_RENDERED = (charts.FILE, charts.OLDER_FILE, values.FILE, "templates", "charts")
_NEVER_READ = frozenset({".git", "README.md", "NOTES.txt"})
_ACTION = re.compile(
    rb'\{\{(?:-?\s?/\*.*?(?:\*/|\Z)|((?:"(?:[^"\\\n]|\\.)*+"?|[^}]|\}(?!\}))*+))', re.DOTALL
)
_WORD = re.compile(rb"[.$]?\w+")
_REVISION = re.compile(rb'[."]Revision\b')

File = tuple[PurePosixPath, bytes | None]
"""A file by its path in the repo, or below a package there; None for one that can't be read."""


def words(client: HelmClient) -> frozenset[str] | None:
    """Return the words between ``{{`` and ``}}`` of all inputs: the functions that a render can call are among them.

    None where some of the chart can't be read here.
    """
    if _is_remote(client):
        return None
    files = [*_of_the_chart(client), *_of_the_stack(client)]
    if not _are_readable(files):
        return None
    actions = b" ".join(action for _, data in files if data for action in _ACTION.findall(data))
    return frozenset(word.decode() for word in set(_WORD.findall(actions)))


def names_revision(client: HelmClient) -> bool | None:
    """Tell whether the inputs name the revision. None if those that can be read don't, and others can't be read."""
    files = [*_of_the_chart(client), *_of_the_stack(client)]
    texts = (
        data
        for path, data in files
        if data and b"Revision" in data and path.name not in _NEVER_READ
    )
    if any(_REVISION.search(action) for data in texts for action in _ACTION.findall(data)):
        return True
    return False if _are_readable(files) and not _is_remote(client) else None


def _is_remote(client: HelmClient) -> bool:
    """Tell whether the chart, or one that it depends on, comes from a repository."""
    tree, root = client.charts, client.place.root
    return not tree or any(
        listed.is_remote for chart in tree for listed in charts.listed(root / chart, root)
    )


def _are_readable(files: Iterable[File]) -> bool:
    return not any(data is None or path.suffix == _PACKAGE for path, data in files)


def digest(client: HelmClient) -> str:
    """Return a digest of all inputs; of a chart from elsewhere, its name and version. It never leaves the process."""
    chart = sorted(
        [str(path), _digested(data, parsed=path.name == values.FILE)]
        for path, data in _of_the_chart(client)
    )
    given = [_digested(data, parsed=True) for _, data in _of_the_stack(client)]
    return hashlib.sha256(
        canonical_json([client.target.chart, client.target.version, chart, given])
    ).hexdigest()


def _digested(data: bytes | None, *, parsed: bool) -> str:
    held = (data or b"").replace(b"\r\n", b"\n")
    said = (
        [it for it in values.documents(held.decode("utf-8-sig", "replace")) if it is not None]
        if parsed
        else []
    )
    readable = parsed and not any(isinstance(it, Unread) for it in said)
    return hashlib.sha256(canonical_json(said) if readable else held).hexdigest()


def _of_the_stack(client: HelmClient) -> Iterator[File]:
    for name in client.target.values_files:
        yield PurePosixPath(name), _read(client.place.directory / name, client.place.root)


def _of_the_chart(client: HelmClient) -> Iterator[File]:
    """Yield what helm renders, and the other files of a chart whose templates read some."""
    root = client.place.root
    for chart in client.charts:
        files = [file for name in _RENDERED for file in _below(PurePosixPath(chart, name), root)]
        reads_others = any(data and b".Files" in data for _, data in files)
        yield from _below(PurePosixPath(chart), root) if reads_others else files


def _below(path: PurePosixPath, root: Path, above: tuple[str | None, ...] = ()) -> Iterator[File]:
    """Yield a file, or those of a directory. Links are followed, as by helm, but neither out of the repo nor round."""
    if (root / path).is_dir() and (real := relative_to_root(root / path, root)) not in (
        None,
        *above,
    ):
        for entry in (root / path).glob("*"):
            if entry.name not in _NEVER_READ:
                yield from _below(path / entry.name, root, (*above, real))
    elif (root / path).exists():
        yield from _unpacked(path, _read(root / path, root))


def _read(path: Path, root: Path) -> bytes | None:
    return read_regular_file(path, _LARGEST) if is_inside(path, root) else None


def _unpacked(path: PurePosixPath, data: bytes | None) -> list[File]:
    """Return the files of a package, whose bytes differ each time that it is packed; any other file as it is."""
    if data is None or path.suffix != _PACKAGE:
        return [(path, data)]
    import tarfile  # noqa: PLC0415 - few charts hold a package

    try:
        with tarfile.open(
            fileobj=BytesIO(zlib.decompressobj(_GZIP).decompress(data, _LARGEST)), mode="r:"
        ) as package:
            files = (
                (it.name, package.extractfile(it))
                for it in package
                if it.isfile() and not it.issparse()
            )
            return [(path / name, file.read()) for name, file in files if file]
    except (tarfile.TarError, zlib.error):
        return [(path, data)]
