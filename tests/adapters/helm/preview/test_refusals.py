"""A chart is called too large only where it surely is, and a reference renders the version that is stated."""

import hashlib
from pathlib import Path

import pytest

from sluiceway.adapters.base import Preview
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.preview import release_size
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome
from tests.adapters.helm.builders import Tree, config, kube_object, manifest, release_output
from tests.adapters.helm.scenes import PreviewScene
from tests.adapters.helm.scripted_runner import exited, helm_stack, printed, returns_reason

NOISE = hashlib.shake_128().digest(9_000)
"""Too much for a hundredth of the room."""


@pytest.fixture
def _little_room(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(release_size, "_MAX_COMPRESSED_BYTES", release_size._MAX_COMPRESSED_BYTES // 100)
    monkeypatch.setattr(release_size, "_CERTAINLY_TOO_LARGE", release_size._CERTAINLY_TOO_LARGE // 100)


def size_refusal(root: Path, files: dict[str, bytes], listed: Outcome | None = None) -> str:
    workplace = helm_stack(root, {"helm list": listed or printed("[]")}).workplace
    for name, content in files.items():
        (workplace.directory / "web" / name).parent.mkdir(exist_ok=True)
        (workplace.directory / "web" / name).write_bytes(content)
    reason = returns_reason(release_size.check_release_size)(HelmClient.for_stack(workplace))
    return reason.what if reason else ""


@pytest.mark.slow
def test_oversized_chart_is_refused_naming_its_largest_file(tmp_path: Path) -> None:
    noise = hashlib.shake_128().digest(900_000)
    assert size_refusal(tmp_path, {"a/b.bin": noise, ".helmignore": b"# a!\n/b.bin\n"}).endswith(
        "the largest is a/b.bin"
    )


@pytest.mark.parametrize("rule", [b"*.bin", b"a/", b"/a", b" a/b.* \r", b"!c", b"[^c].bin"])
@pytest.mark.usefixtures("_little_room")
def test_helmignored_files_do_not_count_towards_the_size(tmp_path: Path, rule: bytes) -> None:
    assert size_refusal(tmp_path, {"a/b.bin": NOISE, ".helmignore": rule}) == ""


@pytest.mark.usefixtures("_little_room")
def test_subcharts_and_compressible_files_fit(tmp_path: Path) -> None:
    assert size_refusal(tmp_path, {"charts/a.tgz": NOISE, "a": b"a" * 20_000, "b": NOISE[:7_000]}) == ""


@pytest.mark.usefixtures("_little_room")
def test_sql_driver_has_no_size_limit(tmp_path: Path) -> None:
    assert size_refusal(tmp_path / "secrets", {"a": NOISE})
    assert size_refusal(tmp_path / "sql", {"a": NOISE}, exited()) == ""


OCI = "oci://charts.example.com/web"
CHART = "apiVersion: v2\nname: web\nversion: {}\n"
OLD = config("a", k="one")


@pytest.fixture
def scene(tmp_path: Path) -> PreviewScene:
    return PreviewScene(tmp_path, render=printed(manifest(OLD)), release=printed(release_output(OLD)))


def told(scene: PreviewScene, version: str, shown: Outcome) -> Preview | Failure:
    scene.shown = shown
    return scene.run(chart=OCI, version=version)


@pytest.mark.parametrize(
    ("stated", "found"),
    [("1.2.3", "1.2.3"), ("v1.2.3", "1.2.3"), ("1.2.3", "v1.2.3"), ("1.2.3+b.1", "1.2.3+b.1"), ("1.2.3", '"1.2.3"')],
)
def test_matching_chart_version_is_accepted(scene: PreviewScene, stated: str, found: str) -> None:
    assert isinstance(told(scene, stated, printed(CHART.format(found))), Preview)
    assert scene.runner.lines[2] == f"helm show chart {OCI} --version={stated}"


def test_different_chart_version_fails_the_preview(scene: PreviewScene) -> None:
    found = told(scene, "1.2.3+b", printed(CHART.format("1.2.3")))
    assert isinstance(found, Failure)
    assert found.reason.kind == "preparation-failed"
    assert found.reason.what == f"the version 1.2.3+b of {OCI} does not exist: helm would use 1.2.3 instead"


@pytest.mark.parametrize(
    "shown", [exited("Error: no network\n"), printed(""), printed("a: ["), printed("- a"), printed("version: [1]")]
)
def test_version_check_is_skipped_if_helm_shows_no_version(scene: PreviewScene, shown: Outcome) -> None:
    assert isinstance(told(scene, "1.2.3", shown), Preview)


def test_local_chart_has_no_version_check(scene: PreviewScene) -> None:
    scene.row()
    assert not any("show" in line for line in scene.runner.lines)


@pytest.mark.parametrize(
    ("version", "refused"),
    [
        ("v3.21.4", False),
        ("v4.0.0-rc.1", True),
        ("v4.0.5+conda-forge+g2e8a9f3", True),
        ("v4.1.0", True),
        ("v4.1.1", False),
    ],
)
def test_a_new_api_version_is_refused_if_this_helm_would_delete_the_object(
    tmp_path: Path, version: str, refused: bool
) -> None:
    old, new = (kube_object("Database", "main", f"old.example/{name}") for name in ("v1beta1", "v1"))

    def preview(after: Tree, name: str) -> Preview | Failure:
        render, release = printed(manifest(after)), printed(release_output(old))
        return PreviewScene(tmp_path / name, render=render, release=release, which=printed(version)).run()

    result = preview(new, "version")
    objects = result.reason.names["objects"] if isinstance(result, Failure) else None
    assert objects == ("Database.old.example/shop/main" if refused else None)
    assert isinstance(preview({**old, "spec": {"size": 2}}, "field"), Preview)
