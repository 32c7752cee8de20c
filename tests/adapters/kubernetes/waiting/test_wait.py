"""The wait, on a scripted cluster and with a fake clock that advances only during sleep."""

from dataclasses import dataclass, field
from typing import Any

import pytest

from sluiceway.adapters.errors import StepFailed, returns_failure
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.waiting import deadline, watch
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.adapters.kubernetes.waiting.wait import wait_until_running
from sluiceway.adapters.kubernetes.waiting.watch import END_UNKNOWN, GRACE_SECONDS, AwaitedObject, Watch
from sluiceway.model.reasons import Reason, timed_out
from sluiceway.model.results import Deployed, Failure
from tests.adapters.kubectl.factories import live, workplace

DENIED = Reason("tool-error", "may not", detail="denied")
UNREACHABLE = Reason("tool-error", "the server is away", "Look at it.")
UP = {"observedGeneration": 1, "replicas": 1, "updatedReplicas": 1, "availableReplicas": 1}
DOWN = {**UP, "availableReplicas": 0}


@dataclass
class Clock:
    now: float = 0.0

    def monotonic(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now += max(seconds, 1e-6)


@pytest.fixture(autouse=True)
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    fake_clock = Clock()
    monkeypatch.setattr(deadline, "time", fake_clock)
    monkeypatch.setattr(deadline, "_SIGNAL_CHECK_SECONDS", 60)
    monkeypatch.setattr(watch, "time", fake_clock)
    return fake_clock


@dataclass
class Cluster:
    """Answers each poll with the next of ``polls``, and then keeps repeating the last."""

    polls: list[Any]
    lists: dict[str, Any] = field(default_factory=dict)
    poll_number: int = 0
    replayed: bool = False

    def read(self, _wanted: Any) -> Any:
        return return_or_raise(self.polls[min(self.poll_number, len(self.polls)) - 1])

    def list_kind(self, _version: str, kind: str, _namespaces: Any) -> Any:
        return return_or_raise(self.lists.get(kind, DENIED))


def return_or_raise(answer: Any) -> Any:
    if isinstance(answer, Reason):
        raise StepFailed(answer)
    return answer


@returns_failure
def waited(
    awaited: AwaitedObject, *polls: Any, minutes: float | None = None, has_changes: bool = True, **lists: Any
) -> Any:
    cluster = Cluster([[answer] if isinstance(answer, LiveObject) else answer for answer in polls], lists)
    return wait_until_running(
        workplace(), Watch([awaited], cluster, lambda _word: False, has_changes=has_changes), Deadline(minutes)
    )


def cause(result: Failure) -> str:
    return result.reason.names["cause"]


def web(status: Any = None, uid: str = "1", **spec: Any) -> LiveObject:
    metadata = {"uid": uid, "generation": 1}
    return live("Deployment", "web", version="apps/v1", metadata=metadata, spec=spec, status=status or DOWN)


@pytest.mark.parametrize(("minutes", "seconds"), [(None, 600), (25, 1500), (0.5, 30)])
def test_wait_ends_at_the_time_limit_or_after_ten_minutes(clock: Clock, minutes: float | None, seconds: int) -> None:
    reason = waited(AwaitedObject(web()), web(), minutes=minutes).reason
    assert clock.now == pytest.approx(seconds)
    assert (reason.kind, reason.detail, reason.names["object"]) == ("timed-out", "not-ready", "Deployment.apps/t/web")


def test_progress_names_the_namespace_only_if_there_are_several() -> None:
    other = AwaitedObject(live("Pod", namespace="u"))

    def short_name(*awaited: AwaitedObject) -> str:
        return Watch(awaited, Cluster([]), bool, has_changes=True).short_name(web())

    assert short_name(AwaitedObject(web())) == "Deployment web"
    assert short_name(AwaitedObject(web()), other) == "Deployment t/web"


def test_unreachable_server_is_retried_but_a_denial_is_not() -> None:
    assert waited(AwaitedObject(web()), UNREACHABLE, web(), UNREACHABLE, web(UP)) == Deployed()
    assert waited(AwaitedObject(web()), DENIED, web(UP)).reason.detail == "denied"


def test_reason_describes_the_last_successful_poll() -> None:
    expected = "Not ready after 1 minute: Deployment.apps/t/web: 0 of 1 pod ready"
    assert waited(AwaitedObject(web()), web(), timed_out(1, "get"), minutes=1).reason.what == expected
    away = waited(AwaitedObject(web()), web(), UNREACHABLE, minutes=1).reason.what
    assert away == f"{expected}; the cluster can't be read (the server is away)"


def test_object_that_someone_replaces_or_rolls_back_fails() -> None:
    assert cause(waited(AwaitedObject(web()), web(UP, uid="2"))) == "someone deleted and recreated it"
    assert waited(AwaitedObject(web(uid="dry run"), is_new=True), web(UP)) == Deployed()
    awaited = AwaitedObject(web(), manifest={"spec": {"template": {"image": "new"}}})
    first = web(template={"image": "new"})
    assert (
        cause(waited(awaited, first, web(UP, template={"image": "old"})))
        == "someone changed its pod template during the wait"
    )
    assert waited(awaited, first, web(UP, template={"image": "new", "restartedAt": "now"})) == Deployed()


def test_earlier_progress_failure_is_final_only_without_changes() -> None:
    def late(at: str) -> LiveObject:
        condition = {"type": "Progressing", "reason": "ProgressDeadlineExceeded", "lastUpdateTime": at}
        return web({**DOWN, "conditions": [condition]})

    assert waited(AwaitedObject(late("1")), late("1"), web(UP)) == Deployed()
    assert waited(AwaitedObject(late("1")), late("1"), web(UP), has_changes=False).reason.detail == "workload-failed"
    assert waited(AwaitedObject(late("1")), late("2"), web(UP)).reason.detail == "workload-failed"


def test_a_claim_is_waited_for_once_a_pod_uses_it() -> None:
    claim = live("PersistentVolumeClaim")
    pod = live("Pod", spec={"volumes": [{"persistentVolumeClaim": {"claimName": "a"}}]}, status={"phase": "Pending"})
    unused = Deployed(notes=("not waited for: PersistentVolumeClaim/t/a (no pod uses it yet)",))
    assert waited(AwaitedObject(claim), claim, Pod=[]) == unused
    assert cause(waited(AwaitedObject(claim), claim, Pod=[pod], minutes=0.1)) == "not bound to a volume"
    assert isinstance(waited(AwaitedObject(claim), claim, Pod=UNREACHABLE, minutes=0.1), Failure)


def test_deleted_job_is_judged_only_by_events_of_this_run() -> None:
    def job(**more: Any) -> LiveObject:
        metadata = {"uid": "new", "creationTimestamp": "5"}
        return live("Job", version="batch/v1", metadata=metadata, spec={"ttlSecondsAfterFinished": 0}, **more)

    def event(reason: str, uid: str, at: str) -> LiveObject:
        about = {"kind": "Job", "name": "a", "uid": uid}
        return live("Event", metadata={"creationTimestamp": at}, reason=reason, involvedObject=about)

    new, earlier = AwaitedObject(job(), is_new=True), event("Completed", "old", "4")
    assert cause(waited(new, [], Event=[earlier])) == END_UNKNOWN.description
    assert cause(waited(new, [])) == END_UNKNOWN.description
    failed = [event("DeadlineExceeded", "new", "6"), earlier]
    assert cause(waited(new, job(), [], Event=failed)) == "it failed (DeadlineExceeded)"
    assert waited(new, [], Event=[event("Completed", "new", "6")]) == Deployed()
    assert waited(AwaitedObject(job(status={"conditions": [{"type": "Complete", "status": "True"}]})), []) == Deployed()


def gear(generation: int = 1, ready: str = "") -> LiveObject:
    status = {"conditions": [{"type": "Ready", "status": ready}]} if ready else {}
    return live("Gear", version="example.com/v1", metadata={"generation": generation}, status=status)


def definition(**version: Any) -> list[LiveObject]:
    spec = {"group": "example.com", "names": {"kind": "Gear"}, "versions": [{"name": "v1", **version}]}
    return [live("CustomResourceDefinition", spec=spec)]


def test_crd_decides_how_long_to_wait_for_a_first_condition(clock: Clock) -> None:
    new = AwaitedObject(gear(), is_new=True, was_changed=True)
    assert (waited(new, gear(), CustomResourceDefinition=definition()), clock.now) == (Deployed(), 0)
    (note,) = waited(new, gear(), CustomResourceDefinition=definition(subresources={"status": {}})).notes
    assert note == "not waited for: Gear.example.com/t/a (no condition says that it is ready)"
    assert GRACE_SECONDS <= clock.now <= GRACE_SECONDS + 5
    shown = definition(additionalPrinterColumns=[{"jsonPath": ".status.conditions[?(@.type=='Ready')].status"}])
    assert waited(new, gear(), CustomResourceDefinition=shown, minutes=1).reason.detail == "not-ready"


def test_possibly_stale_ready_condition_gets_a_grace_period(clock: Clock) -> None:
    assert (waited(AwaitedObject(gear(1, "True")), gear(1, "True")), clock.now) == (Deployed(), 0)
    changed = AwaitedObject(gear(1, "True"), was_changed=True)
    assert cause(waited(changed, gear(2, "True"), gear(2, "False"), minutes=1)) == "Ready is False"
    assert waited(changed, gear(2, "True")) == Deployed()


def test_a_custom_resource_that_loses_its_ready_condition_is_waited_for() -> None:
    result = waited(AwaitedObject(gear(1, "True"), was_changed=True), gear(2), minutes=1)
    assert cause(result) == "no condition says that it is ready"


def test_only_the_columns_of_the_objects_own_version_count(clock: Clock) -> None:
    (two_versions,) = definition()
    column = {"jsonPath": ".status.conditions[?(@.type=='Ready')].status"}
    two_versions.tree["spec"]["versions"].append({"name": "v1beta1", "additionalPrinterColumns": [column]})
    result = waited(
        AwaitedObject(gear(), is_new=True, was_changed=True), gear(), CustomResourceDefinition=[two_versions]
    )
    assert (result, clock.now) == (Deployed(), 0)


def test_an_outdated_condition_of_another_kind_does_not_cut_the_grace_short(clock: Clock) -> None:
    before, after = gear(1, "True"), gear(2, "True")
    for version in (before, after):
        version.tree["status"]["conditions"].append({"type": "Scanned", "status": "True", "observedGeneration": 1})
    assert waited(AwaitedObject(before, was_changed=True), after) == Deployed()
    assert clock.now >= GRACE_SECONDS


def pod_of(kind: str, name: str, revision: str, created: str, problem: str = "") -> LiveObject:
    owner = {"apiVersion": "apps/v1", "kind": kind, "name": "web"}
    labels = {"controller-revision-hash": revision}
    status = (
        {"phase": "Pending", "reason": problem} if problem else {"conditions": [{"type": "Ready", "status": "True"}]}
    )
    metadata = {"ownerReferences": [owner], "labels": labels, "creationTimestamp": created}
    return live("Pod", name, metadata=metadata, status=status)


def test_a_stateful_set_that_waits_for_an_old_pod_says_which_to_delete() -> None:
    def reason(revision: str, **spec: Any) -> Reason:
        status = {"observedGeneration": 1, "replicas": 1, "updateRevision": "fixed"}
        workload = live("StatefulSet", "web", version="apps/v1", metadata={"generation": 1}, spec=spec, status=status)
        pod = pod_of("StatefulSet", "web-0", revision, "1", "Unschedulable")
        return waited(AwaitedObject(workload), workload, Pod=[pod], minutes=1).reason

    stuck = reason("broken")
    assert stuck.names["cause"] == "0 of 1 pod ready, 1 old, its pod web-0 is of an older revision (Unschedulable)"
    assert "`kubectl delete pod web-0 --namespace=t`" in stuck.next_step
    assert "deployTimeout" not in stuck.next_step
    for other in (reason("fixed"), reason("broken", updateStrategy={"rollingUpdate": {"partition": 1}})):
        assert other.names["cause"].endswith("newest: Unschedulable")
        assert "delete" not in other.next_step


def test_problem_of_an_old_pod_is_not_reported_as_the_newest() -> None:
    pods = [pod_of("Deployment", "a", "old", "1", "Evicted"), pod_of("Deployment", "b", "new", "2")]
    assert cause(waited(AwaitedObject(web()), web(), Pod=pods, minutes=1)) == "0 of 1 pod ready"
