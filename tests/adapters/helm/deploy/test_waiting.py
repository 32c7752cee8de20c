"""``--wait`` for a release, on a scripted cluster."""

from types import SimpleNamespace

import pytest

from sluiceway.adapters.helm.deploy import waiting
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import Manifest
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import Readings
from sluiceway.adapters.kubernetes.waiting.patience import Patience
from sluiceway.adapters.kubernetes.waiting.watch import UNTOLD_END
from sluiceway.model.results import Deployed
from tests.adapters.kubectl.made import live, workplace
from tests.adapters.kubernetes.waiting.test_wait import Cluster, cause, clock, gear  # noqa: F401 - a fixture

CLIENT = SimpleNamespace(place=workplace())
GEAR = live("Gear", version="example.com/v1")


@pytest.fixture
def waited(monkeypatch):
    def run(rendered, *looks, before=None):
        """``before`` is what the cluster holds before an upgrade, where there is one."""
        item = Manifest("a.yaml", False, rendered.tree)
        readings = Readings([item], live=ClusterState({item.ref: rendered if before else None}))
        monkeypatch.setattr(waiting, "_Reader", lambda *_: Cluster([before], look=1))
        seen = None if before is None else waiting.read_before(CLIENT, readings)
        monkeypatch.setattr(waiting, "_Reader", lambda *_: Cluster([[it] if it else [] for it in looks]))
        return waiting.wait_for(CLIENT, HelmPlan(readings), Patience(1), seen)

    return run


def job(end="", uid=""):
    status = {"conditions": [{"type": end, "status": "True"}]}
    return live("Job", version="batch/v1", metadata={"uid": uid}, spec={"ttlSecondsAfterFinished": 9}, status=status)


def test_a_job_that_removes_itself_counts_as_long_as_it_is_there(waited):
    assert cause(waited(job(), job("Failed"))) == "it failed"
    assert cause(waited(job(), job("Failed"), before=[job("Failed")])) == "it failed"
    assert cause(waited(job(), job(), None)) == UNTOLD_END
    assert waited(job(), None) == Deployed()


def test_a_job_that_the_upgrade_makes_anew_is_judged_by_this_run(waited):
    assert cause(waited(job(), None, before=[])) == UNTOLD_END
    assert cause(waited(job(), job(uid="2"), None, before=[job("Complete", "1")])) == UNTOLD_END
    assert waited(job(), job(uid="2"), job("Complete", "2"), before=[job("Failed", "1")]) == Deployed()


def test_a_ready_from_before_the_upgrade_is_not_believed_at_once(waited):
    assert cause(waited(GEAR, gear(2, "True"), gear(2, "False"), before=[gear(1, "True")])) == "Ready is False"
    assert waited(GEAR, gear(1, "True"), gear(1, "False"), before=[gear(1, "True")]) == Deployed()


@pytest.mark.parametrize("name", ["Failed", "Stalled"])
@pytest.mark.parametrize("date", [{"lastTransitionTime": "1"}, {}])
def test_a_failure_from_before_the_upgrade_does_not_fail_the_fix(waited, name, date):
    failed = live("Gear", version="example.com/v1", status={"conditions": [{"type": name, "status": "True", **date}]})
    assert waited(GEAR, failed, gear(2, "True"), before=[failed]) == Deployed()
    for before in (None, [], [gear(1, "True")]):
        assert waited(GEAR, failed, gear(2, "True"), before=before).reason.detail == "workload-failed"
