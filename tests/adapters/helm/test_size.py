"""A chart is called too large only where it surely is."""

import hashlib
from pathlib import Path

import pytest

from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.preview import refusals
from sluiceway.processes import Outcome
from tests.adapters.helm.answering import exited, printed, world

NOISE = hashlib.shake_128().digest(900_000)


def told(root: Path, files: dict[str, bytes], listed: Outcome | None = None) -> str:
    place = world(root, {"helm list": listed or printed("[]")}).place
    for name, content in files.items():
        (place.directory / "web" / name).parent.mkdir(exist_ok=True)
        (place.directory / "web" / name).write_bytes(content)
    reason = refusals.too_large(HelmClient.at(place))
    return reason.what if reason else ""


def test_the_largest_file_is_named(tmp_path: Path) -> None:
    assert told(tmp_path, {"a/b.bin": NOISE, ".helmignore": b"# a!\n/b.bin\n"}).endswith("the largest is a/b.bin")


@pytest.mark.parametrize("rule", [b"*.bin", b"a/", b"/a", b" a/b.* \r", b"!c", b"[^c].bin"])
def test_what_helm_leaves_out_does_not_count(tmp_path: Path, rule: bytes) -> None:
    assert told(tmp_path, {"a/b.bin": NOISE, ".helmignore": rule}) == ""


def test_subcharts_and_what_packs_well_fit(tmp_path: Path) -> None:
    assert told(tmp_path, {"charts/a.tgz": NOISE, "a": b"a" * 2_000_000, "b": NOISE[:700_000]}) == ""


def test_a_database_has_room(tmp_path: Path) -> None:
    assert told(tmp_path, {"a": NOISE}, exited()) == ""
