"""Refuses a chart that is too large for helm to store."""

import base64
import os
import zlib
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from pathlib import Path

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.errors import ERRORS
from sluiceway.model.reasons import Reason

_ROOM = 1024 * 1024 * 3 // 4
"""What fits when it is packed: helm stores that as base64."""
_SURELY = _ROOM * 11 // 10
"""Helm's packer is another one than ours."""
_NOT_AS_FILES = ("/charts", "/Chart.*", "/values.yaml", "/requirements.*", "templates/.?*")


def too_large(client: HelmClient) -> Reason | None:
    """Return the reason where a chart's files surely exceed the 1 MiB of the Secret in which helm stores them."""
    if not client.target.is_local:
        return None
    chart = client.chart_directory
    try:
        files = dict(_stored_files(chart, "", _ignore_rules(chart)))
        if sum(files.values()) < _ROOM or not _too_much([chart / name for name in files]):
            return None
    except (OSError, UnicodeError):
        return None
    outcome = client.run(client.commands.unless_sql())
    if not succeeded(outcome) or not outcome.stdout:
        return None
    known, largest = ERRORS["release-too-large"], max(files, key=files.__getitem__)
    what = known.format_what()
    if largest.isprintable():
        what += f"; the largest is {largest}"
    return Reason("preparation-failed", what, known.format_next_step(), id=known.id)


def _ignore_rules(chart: Path) -> list[str]:
    """Return patterns that match at least what helm leaves out: everything, where a rule is not a plain one."""
    file = chart / ".helmignore"
    lines = map(
        str.strip, file.read_text(encoding="utf-8-sig").split("\n") if file.is_file() else ()
    )
    rules = [line.removesuffix("/") for line in lines if line and not line.startswith("#")]
    return (
        ["*"]
        if any(sign in rule for rule in rules for sign in "!^\\")
        else [*rules, *_NOT_AS_FILES]
    )


def _stored_files(chart: Path, below: str, rules: Sequence[str]) -> Iterator[tuple[str, int]]:
    """Yield name and size of the files, in helm's order. No link is followed."""
    for entry in sorted(os.scandir(chart / below), key=lambda entry: entry.name):
        name = below + entry.name
        if any(
            fnmatchcase(name if "/" in rule else entry.name, rule.removeprefix("/"))
            for rule in rules
        ):
            continue
        if entry.is_dir(follow_symlinks=False):
            yield from _stored_files(chart, f"{name}/", rules)
        elif entry.is_file(follow_symlinks=False):
            yield name, entry.stat().st_size


def _too_much(files: Sequence[Path]) -> bool:
    """Pack them as helm does; first in the quick way, which is enough to see that most fit."""
    return all(
        _packed(files, level) > _SURELY for level in (zlib.Z_BEST_SPEED, zlib.Z_BEST_COMPRESSION)
    )


def _packed(files: Sequence[Path], level: int) -> int:
    packer = zlib.compressobj(level)
    return sum(len(packer.compress(base64.b64encode(file.read_bytes()))) for file in files) + len(
        packer.flush()
    )
