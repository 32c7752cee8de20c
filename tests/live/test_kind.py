"""Recording on kind, with stand-ins for kind and Docker in front of a real API server."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from recorder import store
from recorder.clusters import kind
from recorder.clusters.admin import Admin, wait_until
from recorder.clusters.base import ClusterError
from recorder.clusters.settle import settle
from recorder.record.job import RecordingJob
from recorder.record.pace import Pacer, Timeline
from recorder.record.resources import Resources
from recorder.record.takes import record
from recorder.scenarios.model import Scenario
from recorder.versions import BUILTIN_DIRECTORY, newest
from tests.live.kind import install

VERSION = newest(BUILTIN_DIRECTORY, "kubectl")
MINOR = VERSION.removeprefix("v").rpartition(".")[0]

pytestmark = pytest.mark.live


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Resources]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", install(tmp_path_factory.mktemp("kind")))
        with Resources() as made:
            yield made
        assert kind.list_clusters() == []


@pytest.fixture
def admin(stage: Resources) -> Admin:
    made = stage.get_cluster("kind", MINOR).admin
    made.reset(["shop"])
    return made


@pytest.mark.parametrize("name", ["update", "immutable-template"])
def test_a_recording_on_kind_is_the_one_that_is_kept(stage: Resources, name: str) -> None:
    made = record(
        RecordingJob(Scenario.load(BUILTIN_DIRECTORY / "kubectl" / f"{name}.yaml"), VERSION, stage, "kind")
    ).recording
    assert made.cluster == "kind"
    assert store.matches_saved(made)


def test_not_even_a_daemon_set_starts_a_pod_until_pods_are_allowed(admin: Admin) -> None:
    sets, labels = "/apis/apps/v1/namespaces/shop/daemonsets", {"app": "agent"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "agent", "image": "agent"}]}}
    spec = {"selector": {"matchLabels": labels}, "template": template}
    admin.allow_pods(allowed=False)
    admin.kube.send("POST", sets, {"metadata": {"name": "agent"}, "spec": spec})
    assert settle(admin)[f"{sets}/agent"]["status"]["desiredNumberScheduled"] == 0

    admin.allow_pods(allowed=True)
    wait_until("its pod is ready", lambda: admin.kube.get(f"{sets}/agent")["status"]["numberReady"] == 1)


def test_managers_that_wrote_in_one_step_are_in_order_of_name_however_late_one_was(admin: Admin) -> None:
    maps, pace = "/api/v1/namespaces/shop/configmaps", Pacer(admin, Timeline(0), wait_for_pods=False)

    def managers() -> list[str]:
        return [entry["manager"] for entry in admin.kube.get(f"{maps}/a")["metadata"]["managedFields"]]

    pace.before_step(1)
    admin.kube.send("POST", f"{maps}?fieldManager=starter", {"metadata": {"name": "a"}, "data": {"starter": ""}})
    pace.before_step(2)
    for manager in ("person", "controller"):
        admin.patch(f"{maps}/a?fieldManager={manager}", {"data": {manager: ""}})
        pace.timeline.wait_for_next_second()
    assert managers() == ["starter", "person", "controller"]
    pace.before_step(3)
    assert managers() == ["starter", "controller", "person"]


def test_a_cluster_whose_node_is_not_ready_is_refused_and_deleted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", install(tmp_path, ready=False))
    monkeypatch.setattr(kind, "READY_SECONDS", 1)
    with Resources() as stage, pytest.raises(ClusterError, match="but its node is not ready"):
        stage.get_cluster("kind", MINOR)
    assert kind.list_clusters() == []
