"""Charts that are not of the repo: ``repo/name`` and ``oci://`` with an exact version, from loopback."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from recorder import tools
from recorder.clusters.local import LocalCluster
from tests.adapters.helm.kinds import custom, definition
from tests.live import registry
from tests.live.helm_repo import HelmRepo
from tests.live.registry import OPEN, PASSWORD, PRIVATE, USER, Charts
from tests.live.repo import CANARY, documents
from tests.live.test_helm_crds import apply_first

pytestmark = pytest.mark.live

NOBODY = "127.0.0.1:1"
"""Where no registry is."""


@pytest.fixture(scope="module")
def charts(helm_cluster: LocalCluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Charts]:
    """Charts on loopback, known by the certificate that the API server made for itself."""
    missing = registry.missing()
    if missing:
        pytest.skip(missing)
    # Helm 3.18.0 can't push a version with a +.
    publisher = tools.need("helm", "4").path
    with Charts(tmp_path_factory.mktemp("charts"), helm_cluster.api.ca_file, publisher) as made:
        for version in ("1.0.0", "2.0.0", "v3.0.0", "4.0.0+b.1"):
            made.publish(version)
        made.publish("1.0.0", place=PRIVATE)
        made.index(OPEN, into="gone", url=f"https://{NOBODY}")
        made.index(PRIVATE, into="half")
        made.index(PRIVATE)
        made.index(OPEN)
        yield made


@pytest.fixture
def person(shop: HelmRepo, charts: Charts) -> HelmRepo:
    """Someone who trusts the certificate, whose helm knows nothing yet but the repository ``acme``."""
    own = shop.machine / "helm"
    shop.environment |= {
        "SSL_CERT_FILE": str(shop.cluster.api.ca_file),
        "HELM_REPOSITORY_CONFIG": str(own / "repositories.yaml"),
        "HELM_REPOSITORY_CACHE": str(own / "repository"),
        "HELM_REGISTRY_CONFIG": str(own / "registry.json"),
        "HELM_CONTENT_CACHE": str(own / "content"),
    }
    shop.by_hand_helm("repo", "add", "acme", f"{charts.address}/{OPEN}")
    return shop


def configure(person: HelmRepo, stacks: dict[str, tuple[str, str]]) -> None:
    """Have a stack for each name, of a chart and a version."""
    for name in stacks:
        (person.root / name).mkdir(exist_ok=True)
    person.configure(*(person.stack(name, chart=chart, version=version) for name, (chart, version) in stacks.items()))


def released(person: HelmRepo, release: str = "app", chart: str = "app") -> Any:
    """Return the version of the chart that a release was made from, as its object has it."""
    return person.live("ConfigMap", f"{release}-{chart}")["data"]["version"].removeprefix(f"{CANARY}-")


@pytest.mark.parametrize("place", ["repository", "registry"])
def test_the_rounds_of_a_chart_from_elsewhere(person: HelmRepo, charts: Charts, place: str) -> None:
    chart = "acme/app" if place == "repository" else f"oci://{charts.host}/{OPEN}/app"
    address = f"ConfigMap/{person.namespace}/app-app"
    configure(person, {"app": (chart, "1.0.0")})

    first = person.preview()
    assert (first.row["state"], first.changes) == ("pending", {address: "create"})
    done = person.deploy(first.row["hash"])
    assert (done.code, done.row["outcome"], released(person)) == (0, "deployed", "1.0.0")
    (upgrade,) = done.argv("upgrade")
    assert upgrade[:5] == ("upgrade", "app", chart, f"--namespace={person.namespace}", "--version=1.0.0")

    configure(person, {"app": (chart, "2.0.0")})
    update = person.preview()
    assert update.changes == {address: ["data.version"]}
    assert person.deploy(update.row["hash"]).code == 0
    assert released(person) == "2.0.0"
    assert person.drift("app", "--exit-code").code == 0

    person.server.patch("v1", "ConfigMap", person.namespace, "app-app", {"data": {"version": "by hand"}})
    drifted = person.drift()
    assert (drifted.row["state"], drifted.changes, drifted.drift) == ("drift", {}, {address: ["data.version"]})
    person.put_out("--repair-drift")
    assert released(person) == "2.0.0"


def test_a_repository_needs_no_repo_add_unless_it_has_a_login(person: HelmRepo, charts: Charts) -> None:
    def stack(name: str, path: str, version: str) -> dict[str, Any]:
        (person.root / name).mkdir()
        return person.stack(name, chart="app", repository=f"{charts.address}/{path}", version=version)

    person.configure(stack("app", OPEN, "1.0.0"), stack("denied", PRIVATE, "1.0.0"), stack("new", OPEN, "9.0.0"))
    preview = person.preview()
    assert "requires a login" in preview.rows["denied"]["reason"]["text"]
    assert "has no app 9.0.0" in preview.rows["new"]["reason"]["text"]

    deploy = person.deploy(preview.rows["app"]["hash"])
    assert (deploy.row["outcome"], released(person), len(deploy.argv("pull"))) == ("deployed", "1.0.0", 1)
    person.assert_in_sync("app")


def test_every_reference_that_is_there_is_deployed(person: HelmRepo, charts: Charts) -> None:
    login = (f"--username={USER}", f"--password={PASSWORD}")
    person.by_hand_helm("repo", "add", "private", f"{charts.address}/{PRIVATE}", *login)
    person.by_hand_helm("registry", "login", charts.host, *login)
    oci = f"oci://{charts.host}"
    stacks = {
        "repo-v": ("acme/app", "v3.0.0"),
        "repo-metadata": ("acme/app", "4.0.0+b.1"),
        "repo-login": ("private/app", "1.0.0"),
        "oci-v": (f"{oci}/{OPEN}/app", "v3.0.0"),
        "oci-metadata": (f"{oci}/{OPEN}/app", "4.0.0+b.1"),
        "oci-login": (f"{oci}/{PRIVATE}/app", "1.0.0"),
        "oci-digest": (f"{oci}/{OPEN}/pinned@{charts.publish('1.0.0', name='pinned')}", "1.0.0"),
    }
    configure(person, stacks)
    assert person.run("check", "--format=json").document["problems"] == []
    hashes = [f"--hash={name}={row['hash']}" for name, row in person.preview().rows.items()]

    done = person.run("deploy", *stacks, *hashes, "--format=json", "--verbose")

    assert {row["outcome"] for row in done.rows.values()} == {"deployed"}
    for name, (chart, version) in stacks.items():
        assert released(person, name, "pinned" if "pinned" in chart else "app") == version
    assert {row["state"] for row in person.preview().rows.values()} == {"in-sync"}


@pytest.mark.parametrize("how", ["pulled", "needed"])
def test_the_crds_of_a_chart_from_a_registry(person: HelmRepo, charts: Charts, how: str) -> None:
    group, shelf = f"{how}.example.com", f"oci://{charts.host}/{OPEN}"

    def take(version: str, field: str) -> None:
        files = {"crds/a.yaml": definition(field, group=group), "templates/a.yaml": custom(field, group=group)}
        charts.publish(version, how, files={name: documents(tree) for name, tree in files.items()})
        person.chart(dependencies=[{"name": how, "version": version, "repository": shelf}])
        person.configure(person.stack(chart=f"{shelf}/{how}", version=version) if how == "pulled" else person.stack())

    take("1.0.0", "size")
    person.put_out()
    take("2.0.0", "colour")
    apply_first(person)
    person.put_out()
    assert person.live("Widget", "gear", f"{group}/v1")["spec"] == {"colour": 1}


def test_missing_reference_is_reported(person: HelmRepo, charts: Charts) -> None:
    for name, place in (("gone", "gone"), ("half", "half"), ("lost", OPEN)):
        person.by_hand_helm("repo", "add", name, f"{charts.address}/{place}")
    (Path(person.environment["HELM_REPOSITORY_CACHE"]) / "lost-index.yaml").unlink()
    app = f"{charts.host}/{OPEN}/app"
    no_digest = f"{app}@sha256:{'0' * 64}"
    stacks = {
        "repo-version": ("acme/app", "9.9.9"),
        "repo-chart": ("acme/nope", "1.0.0"),
        "repo-unknown": ("nobody/app", "1.0.0"),
        "repo-lost": ("lost/app", "1.0.0"),
        "repo-login": ("half/app", "1.0.0"),
        "repo-down": ("gone/app", "1.0.0"),
        "oci-version": (f"oci://{app}", "9.9.9"),
        "oci-chart": (f"oci://{charts.host}/{OPEN}/nope", "1.0.0"),
        "oci-metadata": (f"oci://{app}", "4.0.0+c.2"),
        "oci-digest": (f"oci://{no_digest}", "1.0.0"),
        "oci-neither": (f"oci://{no_digest}", "9.9.9"),
        "oci-login": (f"oci://{charts.host}/{PRIVATE}/app", "1.0.0"),
        "oci-down": (f"oci://{NOBODY}/{OPEN}/app", "1.0.0"),
    }
    expected: dict[str, tuple[str, dict[str, str]]] = {
        "repo-version": ("has no app 9.9.9", {"repository": "acme", "chart": "app", "version": "9.9.9"}),
        "repo-chart": ("has no nope 1.0.0", {"repository": "acme", "chart": "nope", "version": "1.0.0"}),
        "repo-unknown": ("helm knows no chart repository nobody", {"repository": "nobody"}),
        "repo-lost": ("helm has no index of the chart repository", {}),
        "repo-login": ("requires a login with access to the chart", {}),
        "repo-down": ("can't be reached", {}),
        "oci-version": (f"there is no {app} 9.9.9", {"chart": app, "version": "9.9.9"}),
        "oci-chart": ("there is no ", {"chart": f"{charts.host}/{OPEN}/nope", "version": "1.0.0"}),
        "oci-metadata": (f"there is no {app} 4.0.0", {"chart": app, "version": "4.0.0_c.2"}),
        "oci-digest": ("has another digest", {}),
        "oci-neither": (f"there is no {app} with that digest", {"chart": app}),
        "oci-login": (
            "requires a login",
            {"chart": f"{charts.host}/{PRIVATE}/app", "version": "1.0.0"},
        ),
        "oci-down": ("can't be reached", {"chart": f"{NOBODY}/{OPEN}/app", "version": "1.0.0"}),
    }
    configure(person, stacks)

    seen = person.preview()

    assert (seen.code, {row["state"] for row in seen.rows.values()}) == (1, {"preview-failed"})
    reasons = {name: row["reason"] for name, row in seen.rows.items()}
    assert {name: reason["names"] for name, reason in reasons.items()} == {
        name: names for name, (_, names) in expected.items()
    }
    for name, (said, _) in expected.items():
        assert said in reasons[name]["text"], name
    assert not any("hash" in row for row in seen.rows.values())
    failed = person.deploy("0123456789abcdef", stack="oci-version")
    assert (failed.code, failed.argv("upgrade")) == (1, [])


def test_a_new_version_needs_a_new_index(person: HelmRepo, charts: Charts) -> None:
    charts.publish("1.0.0", name=f"young-{person.major}")
    configure(person, {"app": (f"acme/young-{person.major}", "1.0.0")})
    said = person.preview().row["reason"]["text"]
    assert "helm's copy of its index" in said

    (command,) = re.findall(r"`helm (repo update)`", said)
    person.by_hand_helm(*command.split())

    assert list(person.preview().changes.values()) == ["create"]


def test_dependencies_from_elsewhere_are_built(person: HelmRepo, charts: Charts) -> None:
    charts.publish("2.0.0", name="base")  # helm takes two dependencies of one name for one
    person.only()
    dependencies = [
        {"name": "app", "version": "1.0.0", "repository": f"{charts.address}/{OPEN}"},
        {"name": "base", "version": "2.0.0", "repository": f"oci://{charts.host}/{OPEN}"},
    ]
    person.chart(dependencies=dependencies)

    person.put_out()

    assert (released(person, "app", "app"), released(person, "app", "base")) == ("1.0.0", "2.0.0")


def test_a_dependency_is_fetched_at_its_locked_version(person: HelmRepo, charts: Charts) -> None:
    person.configure(person.stack("top"))
    person.chart(path="top", dependencies=[{"name": "app", "version": "<3", "repository": f"{charts.address}/{OPEN}"}])
    person.by_hand_helm("dependency", "update", "top")
    person.by_hand_helm("repo", "remove", "acme")
    assert person.put_out_all().argv("dependency") == []

    person.edit("top/Chart.lock", "version: 2.0.0", "version: 1.0.0")

    assert person.preview().row["state"] == "pending"
    assert [file.name for file in (person.root / "top/charts").iterdir()] == ["app-2.0.0.tgz"]
