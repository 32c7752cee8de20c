"""Publishes a Helm chart to a service, with the same digest in every take.

``helm package`` stores timestamps in the archive, so its digest differs each time. That digest
appears in helm's output and in lock files, which is why packages are repacked without timestamps.
"""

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

_PACKAGE_PATH = re.compile(rb"^Successfully packaged chart and saved it to: (.+)", re.MULTILINE)


def publish(chart: str, service: str, directory: Path, helm: Callable[..., object]) -> None:
    """Package ``chart`` and publish it to the service ``registry`` or ``charts``.

    ``directory`` contains the services' files. ``helm`` runs helm as an ``outside`` step does,
    which includes calling ``remove_times`` on its output.
    """
    address = SERVICES[service].address
    with tempfile.TemporaryDirectory(dir=directory) as scratch:
        helm("package", chart, "--dependency-update", f"--destination={scratch}")
        (package,) = Path(scratch).iterdir()

        if service == "registry":
            helm("push", str(package), f"oci://{address}/charts")
        else:
            shutil.copy(package, directory / service)
            helm("repo", "index", str(directory / service))
            helm("repo", "add", "published", f"https://{address}", "--force-update")


def remove_times(helm_output: bytes, directory: Path) -> None:
    """Remove the timestamps from each package that helm, run in ``directory``, says it created."""
    for path in _PACKAGE_PATH.findall(helm_output):
        _repack(directory / os.fsdecode(path))


def _repack(package: Path) -> None:
    archive = io.BytesIO()
    with tarfile.open(package) as original, tarfile.open(fileobj=archive, mode="w") as repacked:
        for member in sorted(original, key=lambda member: member.name):
            # A lock file contains the time when it was generated.
            if member.name.endswith("/Chart.lock"):
                continue
            header = tarfile.TarInfo(member.name)
            header.size = member.size
            repacked.addfile(header, original.extractfile(member))

    # Compression is off, because builds of zlib compress differently.
    with gzip.GzipFile(package, "wb", compresslevel=0, mtime=0) as file:
        file.write(archive.getvalue())

    # `helm push` writes the file's modification time into the OCI manifest.
    os.utime(package, (0, 0))
