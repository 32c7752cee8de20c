"""Generated objects where the account may not list pods."""

from types import SimpleNamespace

import pytest

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.cluster.readings import Pair, Pairing
from sluiceway.adapters.kubectl.pruning.generated import find_still_used, select_due, select_due_after_wait
from sluiceway.adapters.kubectl.pruning.in_use import warn_of_references
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.reasons import Reason
from tests.adapters.kubectl.factories import live, manifest

OLD, NEW = live(name="s-2456789bcd"), live(name="s-fghkmt2456")
GENERATED = [Candidate(ObjectRef.of(OLD), OLD)]
ON_DELETE = {"updateStrategy": {"type": "OnDelete"}}
LASTING = [
    ("StatefulSet", ON_DELETE),
    ("StatefulSet", {"updateStrategy": {"rollingUpdate": {"partition": 1}}}),
    ("DaemonSet", ON_DELETE),
    ("Deployment", {"paused": True}),
]


def workload(kind, spec, reads, new=2):
    counts = {"replicas": 2, "currentNumberScheduled": 2, "updatedReplicas": new, "updatedNumberScheduled": new}
    spec = {**spec, "template": {"spec": {"volumes": [{"configMap": {"name": reads.name}}]}}}
    return live(kind, "db", version="apps/v1", spec=spec, status={"observedGeneration": 1, **counts})


def pairing(there, spec):
    stated = manifest(there.kind, "db", version="apps/v1", spec=workload(there.kind, spec, NEW).tree["spec"])
    return Pairing((Pair(stated, there, address=there.address),), None, "t")


def kubectl(*workloads):
    def get(command, *_):
        if command == "pods":
            raise StepFailed(Reason("tool-error", "may not", detail="denied"))
        return list(workloads)

    commands = SimpleNamespace(list_active_pods=lambda _: "pods", get_status=lambda _: "status")
    return SimpleNamespace(
        manifests=[manifest()], commands=commands, get=get, files=SimpleNamespace(write=lambda *_: None)
    )


@pytest.mark.parametrize(("kind", "spec"), LASTING)
def test_generated_object_stays_while_a_workload_may_have_old_pods(kind, spec):
    first, later = workload(kind, spec, OLD), workload(kind, spec, NEW, new=1)
    for there in (first, later):
        due, (note,) = select_due_after_wait(kubectl(), GENERATED, pairing(there, spec), [])
        assert not due
        assert f"kept for now: pods can't be listed, and old ones of {there.address} may still read it" in note
        assert not select_due(kubectl(), GENERATED, pairing(there, spec), has_other_work=True)[0]
    assert select_due_after_wait(kubectl(), GENERATED, pairing(workload(kind, spec, NEW), spec), [])[0] == GENERATED


def test_generated_object_is_deleted_after_a_rollout_unless_paused():
    there = workload("Deployment", {}, OLD)
    assert select_due_after_wait(kubectl(), GENERATED, pairing(there, {}), [])[0] == GENERATED
    done, paused = workload("Deployment", {}, NEW), workload("Deployment", {"paused": True}, NEW, new=1)
    assert find_still_used(kubectl(done), GENERATED, deletes=[OLD], previewed_objects=[there], has_waited=True) == {}
    assert list(
        find_still_used(kubectl(paused), GENERATED, deletes=[OLD], previewed_objects=[there], has_waited=True)
    ) == [OLD.address]


@pytest.mark.parametrize(
    ("kind", "version", "status"),
    [("ReplicaSet", "apps/v1", {"replicas": 1}), ("CronJob", "batch/v1", {"active": [{}]})],
)
def test_generated_object_stays_for_pods_of_unknown_age(kind, version, status):
    for now, due in ((status, []), ({}, GENERATED)):
        there = live(kind, version=version, status=now)
        pairs = (Pair(manifest(kind, version=version), there, address=there.address),)
        assert select_due_after_wait(kubectl(), GENERATED, Pairing(pairs, None, "t"), [])[0] == due


@pytest.mark.parametrize("waits", [False, True])
def test_deleting_a_referenced_object_gives_a_warning(waits):
    used = [Candidate(ObjectRef.of(each), each) for each in (OLD, NEW)]
    *old, new = warn_of_references(used, pairing(workload("Deployment", {}, OLD), {}), waits=waits)
    assert new.startswith(f"{NEW.address} is deleted, but Deployment.apps/t/db in the manifests still refers to it")
    assert ["referred to it so far" in note for note in old] == ([] if waits else [True])


def test_pods_that_cannot_be_read_for_another_reason_stop_the_delete():
    def fail(*_):
        raise StepFailed(Reason("tool-error", "The cluster can't be reached"))

    unreachable = kubectl()
    unreachable.get = fail

    with pytest.raises(StepFailed):
        find_still_used(unreachable, GENERATED, deletes=[OLD], previewed_objects=[], has_waited=True)
