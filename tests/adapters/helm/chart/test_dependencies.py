import io
import json
import random
import tarfile
from pathlib import Path

import pytest

from sluiceway.adapters.helm.chart import dependencies
from sluiceway.adapters.helm.chart.dependencies import Subchart, read_subcharts
from sluiceway.model.reasons import Reason
from tests.adapters.helm.scripted_runner import returns_reason

FAR = "https://example.com"


def hold(chart: Path, *files: str) -> None:
    """Put subcharts, each called ``name-version`` or ``name-version.tgz``, into ``chart``."""
    (chart / "charts").mkdir(parents=True, exist_ok=True)
    for file in files:
        name, version = file.removesuffix(".tgz").split("-")
        says = f"name: {name}\nversion: {version}\n".encode()
        if file.endswith(".tgz"):
            member = tarfile.TarInfo(f"{name}/Chart.yaml")
            member.size = len(says)
            with tarfile.open(chart / "charts" / file, "w:gz") as archive:
                archive.addfile(member, io.BytesIO(says))
        else:
            (chart / "charts" / file).mkdir()
            (chart / "charts" / file / "Chart.yaml").write_bytes(says)


def needs(root: Path, listed: str, lock: str, held: str) -> tuple[str, str] | Reason:
    """Return the versions of ``db`` that are missing, and the stale files. An entry is ``version repository``."""
    hold(root / "web", *held.split())
    (root / "db").mkdir()
    for file, entries in (("Chart.yaml", listed), ("Chart.lock", lock)):
        parts = [entry.partition(" ") for entry in entries.split(", ") if entry]
        says = [{"name": "db", "version": version, "repository": source} for version, _, source in parts]
        (root / "web" / file).write_text(json.dumps({"dependencies": says}))
    found = returns_reason(dependencies.plan_build)("web", root)
    if isinstance(found, Reason):
        return found
    return " ".join(it.version for it in found.missing), " ".join(sorted(found.stale))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("listed", "lock", "held"),
    [
        ("", "", "db-1.0.0.tgz"),
        ("1.0.0", "", "db-1.0.0.tgz other-1.0.0.tgz"),
        (" ", "", "db-1.0.0"),
        ("1.0.0", f"1.0.0 {FAR}", "db-1.0.0.tgz"),
        (f"2.x.x {FAR}", f"2.3.0 {FAR}/", "db-2.3.0"),
        (f"2.x.x {FAR}", f"2.3.0 {FAR}", "db-2.4.0"),
        ("2.x.x @far", f"2.3.0 {FAR}", "db-2.3.0.tgz"),
        (f"2.0.0 {FAR}", f"1.0.0 {FAR}", "db-2.0.0"),
        (f"1.x {FAR}, * {FAR}", f"1.0.0 {FAR}, 2.0.0 {FAR}", "db-1.0.0.tgz db-2.0.0.tgz"),
        ("1.0.0 file://../gone", "", "db-1.0.0"),
    ],
)
def test_chart_with_all_subcharts_needs_no_build(tmp_path: Path, listed: str, lock: str, held: str) -> None:
    assert needs(tmp_path, listed, lock, held) == ("", "")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("listed", "lock", "stale", "missing"),
    [
        ("1.0.0 file://../db", "", "db-1.0.0.tgz", "1.0.0"),
        ("1.0.0 file://../db", "", "db-1.0.0", "1.0.0"),
        ("1.0.0 file://../gone", "", "db-1.0.0.tgz", "1.0.0"),
        ("2.0.0 file://../db", "1.0.0 file://../moved", "db-1.0.0.tgz", "2.0.0"),
        ("* file://../db", "1.0.0 file://../db", "db-1.0.0.tgz", "*"),
        (f"2.0.0 {FAR}", "", "db-1.0.0.tgz", "2.0.0"),
        (f"1.x {FAR}", f"1.1.0 {FAR}", "db-1.0.0.tgz db-1.2.0.tgz db-2.0.0", "1.1.0"),
    ],
)
def test_stale_subchart_is_replaced(tmp_path: Path, listed: str, lock: str, stale: str, missing: str) -> None:
    assert needs(tmp_path, listed, lock, f"{stale} other-1.0.0.tgz") == (missing, stale)


def test_lower_of_two_matching_versions_is_stale(tmp_path: Path) -> None:
    assert needs(tmp_path, "1.x", "", "db-1.9.0.tgz db-1.10.0.tgz") == ("", "db-1.9.0.tgz")


@pytest.mark.parametrize(
    ("listed", "lock", "reason"),
    [
        ("2.0.0", "", dependencies._no_repository_reason("web", "db")),
        (f"2.0.0 {FAR}", f"1.0.0 {FAR}", dependencies._outdated_lock_reason("web", "db")),
        ("", "1.0.0 file://../db", dependencies._orphaned_package_reason("web", "db-1.0.0.tgz")),
        (f"1.0.0 {FAR}/fork", f"1.0.0 {FAR}", dependencies._orphaned_package_reason("web", "db-1.0.0.tgz")),
    ],
)
def test_inconsistent_dependencies_are_refused(tmp_path: Path, listed: str, lock: str, reason: Reason) -> None:
    assert needs(tmp_path, listed, lock, "db-1.0.0.tgz") == reason


def test_package_is_identified_by_content_and_skipped_if_damaged(tmp_path: Path) -> None:
    hold(tmp_path, "db-1.0.0.tgz", "_off-1.0.0.tgz")
    package = (tmp_path / "charts/db-1.0.0.tgz").rename(tmp_path / "charts/a.tgz")
    assert read_subcharts(tmp_path) == [Subchart("a.tgz", "db", "1.0.0")]
    whole, chance = package.read_bytes(), random.Random(1)  # noqa: S311 - seeded
    for length in range(len(whole)):
        package.write_bytes(whole[:length] + chance.randbytes(chance.randrange(9)))
        assert [it.file for it in read_subcharts(tmp_path)] in ([], ["a.tgz"])
