"""The wait for a release, on a scripted cluster."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.helm.deploy import waiting
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.adapters.kubernetes.waiting.watch import END_UNKNOWN
from sluiceway.model.results import Deployed
from tests.adapters.kubectl.factories import live, workplace
from tests.adapters.kubernetes.waiting.test_wait import DENIED, Cluster, cause, clock, gear  # noqa: F401 - a fixture

GEAR = live("Gear", version="example.com/v1")


class Reader(Cluster):
    is_unrecorded = False


@pytest.fixture
def waited(monkeypatch):
    @returns_failure
    def run(rendered, *looks, before=None, flag=True, **options):
        """``before`` is what the cluster holds before an upgrade, where there is one. ``flag`` is ``--wait``."""
        client = SimpleNamespace(
            workplace=replace(workplace(), wait=flag), target=HelmTarget("web", "t", "./", **options)
        )
        item = ChartManifest("a.yaml", False, rendered.tree)
        readings = ReleaseReadings([item], live=ClusterState({item.ref: rendered if before else None}))
        monkeypatch.setattr(waiting, "_StatusReader", lambda *_: Reader([before], poll_number=1))
        seen = None if before is None else waiting.read_statuses_before_upgrade(client, readings)
        answers = [look if look is DENIED else [look] if look else [] for look in looks]
        monkeypatch.setattr(waiting, "_StatusReader", lambda *_: Reader(answers))
        return waiting.wait_for_release(client, HelmPlan(readings), Deadline(1), seen)

    return run


def job(end="", uid=""):
    status = {"conditions": [{"type": end, "status": "True"}]}
    return live("Job", version="batch/v1", metadata={"uid": uid}, spec={"ttlSecondsAfterFinished": 9}, status=status)


def test_self_deleting_job_is_judged_while_it_exists(waited):
    assert cause(waited(job(), job("Failed"))) == "it failed"
    assert cause(waited(job(), job("Failed"), before=[job("Failed")])) == "it failed"
    assert cause(waited(job(), job(), None)) == END_UNKNOWN.description
    assert waited(job(), None) == Deployed()


def test_recreated_job_is_judged_by_its_new_run(waited):
    assert cause(waited(job(), None, before=[])) == END_UNKNOWN.description
    assert cause(waited(job(), job(uid="2"), None, before=[job("Complete", "1")])) == END_UNKNOWN.description
    assert waited(job(), job(uid="2"), job("Complete", "2"), before=[job("Failed", "1")]) == Deployed()


def test_ready_status_from_before_the_upgrade_is_not_trusted_at_once(waited):
    assert cause(waited(GEAR, gear(2, "True"), gear(2, "False"), before=[gear(1, "True")])) == "Ready is False"
    assert waited(GEAR, gear(1, "True"), gear(1, "False"), before=[gear(1, "True")]) == Deployed()


@pytest.mark.parametrize("name", ["Failed", "Stalled"])
@pytest.mark.parametrize("date", [{"lastTransitionTime": "1"}, {}])
def test_failed_status_from_before_the_upgrade_does_not_fail_the_wait(waited, name, date):
    failed = live("Gear", version="example.com/v1", status={"conditions": [{"type": name, "status": "True", **date}]})
    assert waited(GEAR, failed, gear(2, "True"), before=[failed]) == Deployed()
    for before in (None, [], [gear(1, "True")]):
        assert waited(GEAR, failed, gear(2, "True"), before=before).reason.detail == "workload-failed"


@pytest.mark.parametrize("before", [None, []])
def test_default_wait_fails_only_on_a_failed_job(waited, before):
    assert cause(waited(job(), job("Failed"), before=before, flag=None)) == "it failed"
    (note,) = waited(job(), job(), job("Failed"), before=before, flag=None).notes
    assert "it is still running" in note
    assert isinstance(waited(job(), None, before=before, flag=None), Deployed)
    assert waited(job(), job("Failed"), before=before, flag=None, wait=False) == Deployed()


@pytest.mark.parametrize("before", [None, []])
def test_wait_for_jobs_waits_until_the_job_ends(waited, before):
    options = {"before": before, "flag": None, "wait_for_jobs": True}
    assert cause(waited(job(), job(), job("Failed"), **options)) == "it failed"
    assert waited(job(), job(), job("Complete"), **options) == Deployed()
    assert waited(job(), job(), **options).reason.detail == "not-ready"


def test_default_wait_checks_conditions_of_a_custom_resource(waited):
    assert cause(waited(GEAR, gear(), gear(1, "False"), before=[], flag=None)) == "Ready is False"
    assert cause(waited(GEAR, gear(1, "False"), flag=None)) == "Ready is False"
    assert waited(GEAR, gear(), flag=None) == Deployed()
    assert "no condition says" in waited(GEAR, gear(), before=[], flag=None).notes[0]
    assert "not in the cluster" in waited(GEAR, None, flag=None).notes[0]


def test_missing_permission_fails_only_a_requested_wait(waited):
    assert "were not checked" in waited(job(), DENIED, before=[], flag=None).notes[0]
    assert waited(job(), DENIED, before=[]).reason.detail == "denied"
    assert waited(job(), DENIED, before=[], flag=None, wait_for_jobs=True).reason.detail == "denied"
