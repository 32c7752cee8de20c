"""Publishes a chart to a service, with the same digest every time."""

import gzip
import io
import os
import re
import shutil
import tarfile
import tempfile
from collections.abc import Callable
from pathlib import Path

from recorder.services.catalog import SERVICES


def publish(chart: str, to: str, directory: Path, helm: Callable[..., object]) -> None:
    """Package ``chart`` and publish it ``to`` a service in ``directory``. ``helm`` runs it as an ``outside`` step."""
    address = SERVICES[to].address
    with tempfile.TemporaryDirectory(dir=directory) as scratch:
        helm("package", chart, "--dependency-update", f"--destination={scratch}")
        (package,) = Path(scratch).iterdir()
        if to == "registry":
            helm("push", str(package), f"oci://{address}/charts")
        else:
            shutil.copy(package, directory / to)
            helm("repo", "index", str(directory / to))
            helm("repo", "add", "published", f"https://{address}", "--force-update")


def remove_times(printed: bytes, directory: Path) -> None:
    """Give each package that helm has just made in ``directory``, by what it ``printed``, a digest that lasts."""
    for path in re.findall(rb"(?m)^Successfully packaged chart and saved it to: (.+)", printed):
        _repack(directory / os.fsdecode(path))


def _repack(package: Path) -> None:
    """Pack it again without the times of its files, and without the lock files, which say when they were made."""
    packed = io.BytesIO()
    with tarfile.open(package) as old, tarfile.open(fileobj=packed, mode="w") as new:
        for member in sorted(old, key=lambda member: member.name):
            if not member.name.endswith("/Chart.lock"):
                plain = tarfile.TarInfo(member.name)
                plain.size = member.size
                new.addfile(plain, old.extractfile(member))
    # Not compressed: builds of zlib compress differently.
    with gzip.GzipFile(package, "wb", compresslevel=0, mtime=0) as file:
        file.write(packed.getvalue())
    os.utime(package, (0, 0))  # helm push writes this time into the manifest
