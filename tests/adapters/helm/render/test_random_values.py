"""What two renders tell of what a chart draws, and what is covered all the same."""

import json
import tarfile
from dataclasses import replace
from io import BytesIO
from pathlib import Path

import pytest

from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.deploy.preflight import check_render
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import RANDOM_VALUE
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.render import inputs
from sluiceway.adapters.helm.render.random_values import RandomValues, find_random_values
from sluiceway.adapters.helm.render.second_render import SecondRender
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.reasons import Reason
from tests.adapters.helm.builders import Tree, config, hook, kube_object, manifest, release_output
from tests.adapters.helm.scenes import OLD, RENDER, PreviewScene
from tests.adapters.helm.scripted_runner import helm_stack, printed, returns_reason
from tests.adapters.helm.test_hooks import read
from tests.strategies import for_all, for_each, text_of

DRAWS = "{{ randAlphaNum 8 }}"
TEMPLATE = "web/templates/a.yaml"


def login(password: str, user: str = "app") -> Tree:
    return kube_object("Secret", "login", stringData={"user": user, "key-name": password})


def job(name: str) -> Tree:
    return hook(kube_object("Job", name, "batch/v1"))


def drawn(first: list[Tree], second: list[Tree], revision: int = 1) -> RandomValues:
    found = returns_reason(find_random_values)(read(*first), read(*second), revision)
    assert isinstance(found, RandomValues), found
    return found


def stack(root: Path, files: dict[str, str], *renders: Tree) -> HelmClient:
    workplace = helm_stack(
        root, {RENDER: [printed(manifest(tree)) for tree in renders]}, valuesFiles=["prod.yaml"]
    ).workplace
    for name, text in {"prod.yaml": "", **files}.items():
        (workplace.directory / name).parent.mkdir(parents=True, exist_ok=True)
        (workplace.directory / name).write_text(text)
    return HelmClient.for_stack(workplace)


def finished(client: HelmClient, first: Tree, *, may_deploy: bool = True) -> RandomValues:
    found = SecondRender.start(client, read(first), RenderMode(upgrade=True), may_deploy=may_deploy).finish()
    assert isinstance(found, RandomValues), found
    return found


@for_all(lambda rng: [first + text_of("abc123", 5)(rng) for first in rng.sample("abc123", 3)], examples=10)
def test_marked_render_is_the_same_for_any_random_values(draws: list[str]) -> None:
    first, second, third = ([OLD, login(it), job(f"run-{it}"), job(f"run-{it}x")] for it in draws)
    found = drawn(first, second)
    assert (
        found.manifests
        == found.mark_render(read(*third))
        == read(OLD, login(RANDOM_VALUE), job("run-*"), job("run-*2"))
    )


@for_each(
    [
        ("db2-migrate-xk3", "db2-migrate-xq9", "db2-migrate-*"),
        ("migrate-2026-12-25-10-00-01", "migrate-2026-12-25-10-00-02", "migrate-*"),
        ("ab", "ac", "*"),
        ("db1-migrate-1", "db1-migrate-7", "db1-migrate-7"),
    ]
)
def test_random_name_keeps_its_stable_prefix(first: str, second: str, name: str) -> None:
    assert drawn([job(first)], [job(second)], 7).manifests == read(job(name))


@for_each([[config(drawn_key="one")], [], [OLD, login("a")]])
def test_random_fields_and_objects_are_refused(second: list[Tree]) -> None:
    found = returns_reason(find_random_values)(read(OLD), read(*second))
    assert isinstance(found, Reason)
    assert (found.detail, "drawn_key" in found.text) == ("random-render", False)


def test_random_hook_name_and_install_only_value_are_not_changes() -> None:
    first, second, third = ([job(f"run-{it}"), hook(config(k=it), "pre-install"), login(it)] for it in "abc")
    found = drawn(first, second)
    assert found.mark_stored(read(*third)) == [*found.manifests[:2], *read(login("c"))]
    assert found.mark_stored(read(job("backup-c"))) == read(job("backup-c"))


def test_notes_distinguish_generated_from_regenerated_and_name_no_key() -> None:
    found = drawn([login("a")], [login("b")])
    (new,), (anew,) = (
        found.notes("install", (), ClusterState()),
        found.notes("upgrade", read(login("c")), ClusterState()),
    )
    assert (new.startswith("the chart generates"), anew.startswith("REGENERATED")) == (True, True)
    assert all("Secret/shop/login (data)" in note and "key-name" not in note for note in (new, anew))
    gone = ClusterState({ObjectRef("v1", "Secret", "shop", "login"): None})
    assert list(found.notes("upgrade", read(login("c")), gone)) == [anew]


def test_test_hook_with_random_name_is_not_a_change(tmp_path: Path) -> None:
    old, new = (hook(kube_object("Pod", f"test-{it}"), "test,test-success") for it in "ab")
    assert (
        PreviewScene(tmp_path, render=printed(manifest(OLD, new)), release=printed(release_output(OLD, old))).changes()
        == []
    )


@pytest.mark.parametrize(
    ("files", "again"),
    [
        ({TEMPLATE: DRAWS}, True),
        ({TEMPLATE: '{{ printf "}}%s" (\n  uuidv4) }}'}, True),
        ({"prod.yaml": f"for_tpl: '{DRAWS}'"}, True),
        ({"web/charts/db/templates/_a.tpl": DRAWS}, True),
        ({"web/charts/db.tgz": "no package"}, True),
        ({TEMPLATE: '{{ tpl (.Files.Get "conf/a") . }}', "web/conf/a": DRAWS}, True),
        ({"web/requirements.yaml": "dependencies: [{name: db, repository: 'oci://example.com/db'}]"}, True),
        ({TEMPLATE: "# for now\n{{- /* no uuidv4 */}}{{ .Values.now }}", "web/conf/a": DRAWS}, False),
        ({TEMPLATE: '{{ "\\' * 50_000 + "{{/*" * 50_000}, False),
    ],
)
def test_only_a_chart_that_may_be_random_is_rendered_twice(tmp_path: Path, files: dict[str, str], again: bool) -> None:
    client = stack(tmp_path, files, login("b"))
    assert not finished(client, login("a"), may_deploy=False).paths
    assert bool(finished(client, login("a")).paths) == again


@pytest.mark.parametrize(
    ("text", "waits"), [("20261225041500", 1), ("2026-12-25T04:15:00Z", 1), ("1798172100", 1), ("2026-12-25", 0)]
)
def test_remote_chart_waits_a_second_only_if_it_renders_a_timestamp(tmp_path: Path, text: str, waits: int) -> None:
    workplace, waited = (
        helm_stack(tmp_path, {RENDER: printed()}, chart="repo/web", version="1.0.0").workplace,
        list[None](),
    )
    finished(HelmClient.for_stack(replace(workplace, next_second=lambda: waited.append(None))), config(at=text))
    assert len(waited) == waits


def test_hook_named_after_the_revision_gets_the_next_revision(tmp_path: Path) -> None:
    release = {"version": 5, "hooks": [{"manifest": json.dumps(job("migrate-5"))}]}
    here = helm_stack(tmp_path, {"helm upgrade": printed(json.dumps(release))}, chart="repo/web", version="1.0.0")
    assert finished(HelmClient.for_stack(here.workplace), job("migrate-1")).manifests == read(job("migrate-5"))
    assert ["--dry-run=server" in line for line in here.runner.lines] == [True]


@pytest.mark.parametrize(
    ("third", "file", "text", "moved"),
    [
        (login("c"), "prod.yaml", "# a comment\nhost: 'a'", False),
        (login("c"), "web/notes.txt", "read by no template", False),
        (login("c"), "prod.yaml", "host: b", True),
        (login("c"), TEMPLATE, f"{DRAWS}@elsewhere", True),
        (login("c", "root"), "prod.yaml", "host: a", True),
    ],
)
def test_deploy_allows_only_random_values_to_differ(
    tmp_path: Path, third: Tree, file: str, text: str, moved: bool
) -> None:
    client = stack(tmp_path, {TEMPLATE: DRAWS, "prod.yaml": "host: a"}, login("b"), third)
    found = finished(client, login("a"))
    (client.workplace.directory / file).write_text(text)
    failure = returns_failure(check_render)(client, ReleaseReadings(found.manifests, random_values=found))
    assert (failure and failure.moved) == (moved or None)


def test_package_is_digested_by_its_files(tmp_path: Path) -> None:
    client = stack(tmp_path, {"web/charts/db.tgz": ""})

    def packed(text: str, at: int) -> str:
        member = tarfile.TarInfo("db/templates/a.yaml")
        member.size, member.mtime = len(text), at
        with tarfile.open(client.workplace.directory / "web/charts/db.tgz", "w:gz") as package:
            package.addfile(member, BytesIO(text.encode()))
        return inputs.digest_inputs(client)

    assert packed("a", 1) == packed("a", 2) != packed(DRAWS, 2)
    assert inputs.find_template_words(client) == {"randAlphaNum", "8"}
