"""A cluster for each version, started once and shared, and for each test a repo with a namespace of its own."""

import os
import re
import secrets
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from recorder import tools
from recorder.clusters.base import ClusterError
from recorder.clusters.local import LocalCluster
from recorder.tools import MissingToolError
from tests.live import helm_repo
from tests.live.helm_repo import HelmRepo
from tests.live.repo import Repo
from tests.live.server import Server
from tests.recorded import CLIENTS, VERSIONS, minor_of

_TOOL_BY_FIXTURE = {"kubectl_version": "kubectl", "helm_version": "helm"}


@pytest.fixture(scope="session", params=VERSIONS["kubectl"])
def kubectl_version(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture(scope="session", params=VERSIONS["helm"], ids=lambda version: f"helm-{version[1:]}")
def helm_version(request: pytest.FixtureRequest) -> str:
    return request.param


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Run only tests marked ``every_version`` with the older kubectl and helm, unless ``LIVE_VERSIONS=all``."""
    if os.environ.get("LIVE_VERSIONS") == "all":
        return
    left_out = [item for item in items if _uses_older_version(item) and not item.get_closest_marker("every_version")]
    config.hook.pytest_deselected(items=left_out)
    left_out_ids = {item.nodeid for item in left_out}
    items[:] = [item for item in items if item.nodeid not in left_out_ids]


def _uses_older_version(item: pytest.Item) -> bool:
    params = item.callspec.params if hasattr(item, "callspec") else {}
    return any(params.get(fixture) in VERSIONS[tool][:-1] for fixture, tool in _TOOL_BY_FIXTURE.items())


@pytest.fixture(scope="session")
def shared(kubectl_version: str) -> Iterator[LocalCluster]:
    """A control plane that the tests of one kubectl share. A tool that is missing fails them: they were asked for."""
    try:
        with LocalCluster(minor_of("kubectl", kubectl_version)) as cluster:
            yield cluster
    except (ClusterError, MissingToolError) as error:
        pytest.fail(f"live tests were asked for, and can't run: {error}", pytrace=False)


@pytest.fixture(scope="session")
def client(kubectl_version: str) -> Path:
    """The kubectl of the cluster's minor."""
    try:
        return tools.need("kubectl", kubectl_version[1:]).path
    except MissingToolError as error:
        pytest.fail(f"live tests were asked for, and can't run: {error}", pytrace=False)


@pytest.fixture(scope="session")
def home(shared: LocalCluster, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A home directory, shared so that kubectl asks a cluster for its kinds once."""
    return tmp_path_factory.mktemp(f"home-{shared.minor}")


@pytest.fixture
def repo(shared: LocalCluster, client: Path, home: Path, tmp_path: Path, request: pytest.FixtureRequest) -> Repo:
    """A repo whose stacks go to a namespace that nobody else has."""
    name = re.sub(r"[^a-z0-9]+", "-", request.node.originalname.lower()).removeprefix("test-")[:40].strip("-")
    made = Repo(shared, Server(shared), client, tmp_path / "repo", f"{name}-{secrets.token_hex(3)}", home)
    made.server.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": made.namespace}})
    return made


@pytest.fixture
def widgets(repo: Repo) -> Iterator[dict[str, Any]]:
    """A CustomResourceDefinition that no other test has; it goes with the test, or every kubectl would look at it."""
    group = f"w{secrets.token_hex(3)}.example.com"
    schema = {
        "type": "object",
        "properties": {"spec": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}},
    }
    yield {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"widgets.{group}"},
        "spec": {
            "group": group,
            "scope": "Namespaced",
            "names": {"kind": "Widget", "plural": "widgets", "singular": "widget"},
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}],
        },
    }
    kind = ("apiextensions.k8s.io/v1", "CustomResourceDefinition", None, f"widgets.{group}")
    if repo.server.get(*kind) is not None:
        repo.server.delete(*kind)


@pytest.fixture(scope="session")
def helm_cluster(helm_version: str) -> Iterator[LocalCluster]:
    """A control plane with a node, that the tests of one helm share."""
    try:
        with LocalCluster(minor_of("helm", helm_version), nodes=1) as cluster:
            yield cluster
    except (ClusterError, MissingToolError) as error:
        pytest.fail(f"live tests were asked for, and can't run: {error}", pytrace=False)


@pytest.fixture(scope="session")
def helm_home(helm_cluster: LocalCluster, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A home directory, shared so that helm asks a cluster for its kinds once."""
    return tmp_path_factory.mktemp(f"helm-home-{helm_cluster.minor}")


@pytest.fixture
def shop(
    helm_cluster: LocalCluster, helm_version: str, helm_home: Path, tmp_path: Path, request: pytest.FixtureRequest
) -> HelmRepo:
    """A repo whose releases go to a namespace that nobody else has."""
    name = re.sub(r"[^a-z0-9]+", "-", request.node.originalname.lower()).removeprefix("test-")[:40].strip("-")
    made = HelmRepo(
        helm_cluster,
        Server(helm_cluster),
        tools.need("kubectl", CLIENTS[helm_cluster.minor]).path,
        tmp_path / "repo",
        f"{name}-{secrets.token_hex(3)}",
        helm_home,
        helm=tools.need("helm", helm_version[1:]).path,
        plugins=helm_repo.plugin_directory(),
    )
    made.server.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": made.namespace}})
    return made
