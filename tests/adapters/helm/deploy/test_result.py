"""What a deploy makes of the release and the cluster: its flags from a reading before, its result from one after."""

from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.helm import manifests, rollback
from sluiceway.adapters.helm.deploy.result import Leftovers, dropped_field_notes
from sluiceway.adapters.helm.deploy.upgrade import deploy
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import History, Release
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.changes import Change
from sluiceway.model.reasons import unreadable
from sluiceway.model.results import Deployed, Failure
from sluiceway.processes import Outcome
from tests.adapters.helm.builders import Tree, config, history, hook, kube_object, manifest, release_output
from tests.adapters.helm.scenes import cluster
from tests.adapters.helm.scripted_runner import LOOKUP, exited, helm_stack, printed

HELM_3 = r"""I1225 03:54:19.912210    1365 warnings.go:110] "Warning: unknown field \"datta\""
I1225 03:54:19.933096    1365 warnings.go:110] "Warning: unknown field \"spec.zz\""
"""


def test_each_dropped_field_is_named_once() -> None:
    assert [note.rpartition(": ")[2] for note in dropped_field_notes(HELM_3 * 2)] == ["datta, spec.zz"]
    assert list(dropped_field_notes("")) == []


A, B = config("a"), config("b")
UNDO = "--rollback-on-failure"
DELETE = (Change("ConfigMap/shop/b", "ConfigMap", "shop/b", "delete"),)


def items(*trees: Tree) -> list[manifests.ChartManifest]:
    return manifests.parse_manifests(manifest(*trees), "shop")


def marked(tree: Tree, **metadata: Any) -> Tree:
    return {**tree, "metadata": {**tree["metadata"], **metadata}}


def revisions(states: str) -> Outcome:
    return printed(history(*enumerate(states.split(), 1)))


@dataclass
class Upgrade:
    """A deploy of ``chart`` over ``release``, whose preview saw no live object."""

    chart: tuple[Tree, ...] = (A,)
    release: tuple[Tree, ...] = ()
    states: str = ""
    before: tuple[Tree, ...] = ()
    after: tuple[Tree, ...] = ()
    states_before: Outcome | None = None
    states_after: Outcome = field(default_factory=lambda: revisions("deployed"))
    ended: Outcome = field(default_factory=printed)
    changes: tuple[Change, ...] = ()
    flags: str | None = None

    def run(self, root: Path, **options: Any) -> Deployed | Failure:
        answers: dict[str, Outcome | list[Outcome]] = {
            "helm template": printed(manifest(*self.chart)),
            "helm version": printed("v4.3.0"),
            "helm history": [self.states_before or revisions(self.states), self.states_after],
            "helm get all": printed(release_output(*self.chart, state="pending-install")),
            "helm upgrade": self.ended,
            LOOKUP: [cluster(*self.before), cluster(*self.after)],
        }
        here, known = helm_stack(root, answers, **options), History(dict(enumerate(self.states.split(), 1)))
        start = Release("deployed", 1, items(*self.release)) if self.release else None
        plan = HelmPlan(ReleaseReadings(items(*self.chart), base=start, history=known), self.changes)
        result = returns_failure(deploy)(here.workplace, plan, repair_drift=False)
        self.flags = next((" ".join(it.argv[7:-2]) for it in here.runner.calls if it.writes), None)
        return result


@pytest.mark.slow
@pytest.mark.parametrize(
    ("upgrade", "why_not"),
    [
        (Upgrade(), ""),
        (Upgrade(before=(A,)), "uninstall could delete objects that existed before: ConfigMap/shop/a"),
        (Upgrade((kube_object("Namespace"),), before=(kube_object("Namespace"),)), "existed before: Namespace/a"),
        (Upgrade((hook(A, "post-delete"),), before=(A,)), "existed before: ConfigMap/shop/a"),
        (Upgrade((hook(A, "pre-rollback"),), before=(A,)), ""),
        (Upgrade((A, B), (A,), "deployed", (A,)), ""),
        (
            Upgrade((A, B), (A,), "deployed failed", (A, B)),
            "rollback could delete objects that existed before: ConfigMap",
        ),
        (Upgrade((A,), (hook(A),), "deployed", (A,)), "existed before: ConfigMap/shop/a"),
        (Upgrade((A,), (A, hook(B, "pre-rollback")), "deployed", (A, B)), "existed before: ConfigMap/shop/b"),
        (Upgrade((A,), (A, hook(B, "pre-rollback")), "deployed", (A,)), ""),
        (Upgrade(states="uninstalled"), "erase the release's kept history"),
        (Upgrade((A,), (A,), "superseded failed"), "no revision is deployed"),
        (Upgrade((A,), (A,), "deployed superseded failed"), "back to revision 2"),
    ],
)
def test_rollback_is_enabled_only_if_it_loses_nothing(tmp_path: Path, upgrade: Upgrade, why_not: str) -> None:
    notes = "".join(upgrade.run(tmp_path).notes)
    assert (upgrade.flags, "not rolled back" in notes) == (("--wait", True) if why_not else (UNDO, False))
    assert why_not in notes


def test_unreadable_object_blocks_rollback_and_is_not_reported_deleted() -> None:
    named = ObjectRef("v1", "ConfigMap", "shop", "a")
    live = ClusterState(denied={named: unreadable("", "")})
    assert str(rollback.find_undo_risk(History(), (), items(A), live)).endswith(
        "ConfigMap/shop/a (no permission to read it)"
    )
    found = Leftovers.between(ClusterState({named: items(A)[0].object}), live, [named])
    assert found == Leftovers(unreadable={"ConfigMap/shop/a"})


def test_a_hook_that_the_deploy_replaces_anyway_does_not_stop_a_rollback() -> None:
    both = items(hook(A, "pre-upgrade,pre-rollback"))
    live = ClusterState({both[0].ref: both[0].object})
    assert rollback.find_undo_risk(History({1: "deployed"}), both, both, live) is None


@pytest.mark.parametrize(
    ("options", "there", "flags"),
    [
        ({"rollback": False}, (), "--wait"),
        ({"wait": False, "rollback": True}, (), ""),
        ({"createNamespace": True}, (), f"{UNDO} --create-namespace"),
        ({"createNamespace": True}, (kube_object("Namespace", "shop"),), UNDO),
        ({"createNamespace": True}, (config("kube-root-ca.crt"),), UNDO),
    ],
)
def test_options_decide_the_upgrade_flags(tmp_path: Path, options: Any, there: tuple[Tree, ...], flags: str) -> None:
    upgrade = Upgrade(before=there)
    upgrade.run(tmp_path, **options)
    assert upgrade.flags == flags


@pytest.mark.parametrize("now", ["", "uninstalled", "superseded deployed"])
def test_release_changed_since_the_preview_is_reported_as_moved(tmp_path: Path, now: str) -> None:
    upgrade = Upgrade(states="deployed", states_before=revisions(now))
    result = upgrade.run(tmp_path)
    assert isinstance(result, Failure)
    assert (result.moved, upgrade.flags) == (True, None)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "note", "verbs"),
    [
        ((), (A,), "created by this deploy, and not removed: ", ["applied"]),
        ((A,), (config("a", k="v"),), "changed, and not restored: ", ["applied"]),
        ((A,), (), "deleted, and not restored: ", ["deleted"]),
        ((A,), (marked(A, uid="2"),), "deleted and recreated: ", ["applied", "deleted"]),
        ((), (marked(A, deletionTimestamp="now"),), "being deleted: ", []),
        ((A,), (marked(A, annotations={"deployment.kubernetes.io/revision": "3"}),), "no object ", []),
    ],
)
def test_failed_upgrade_reports_what_it_left(
    tmp_path: Path, before: Any, after: Any, note: str, verbs: list[str]
) -> None:
    upgrade = Upgrade((A,), (A,), "deployed", before, after, states_after=revisions("deployed failed"), ended=exited())
    result = upgrade.run(tmp_path)
    assert result.notes[0].startswith(note)
    assert result.notes[1:] == ("the release web is failed now (revision 2)",)
    assert list(result.done) == [f"{verb} ConfigMap/shop/a" for verb in verbs]


def test_failed_upgrade_reports_claims_of_a_stateful_set(tmp_path: Path) -> None:
    spec = {"replicas": 2, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
    chart, claim = (
        kube_object("StatefulSet", "db", "apps/v1", spec=spec),
        kube_object("PersistentVolumeClaim", "data-db-1"),
    )
    result = Upgrade((chart,), after=(claim,), ended=exited()).run(tmp_path)
    assert result.done == ("applied PersistentVolumeClaim/shop/data-db-1",)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("upgrade", "note"),
    [
        (Upgrade(after=(B,)), "ConfigMap/shop/b should have been deleted, but still exists"),
        (Upgrade(after=(marked(B, deletionTimestamp="now"),)), "is still being deleted"),
        (Upgrade(states_after=exited()), "could not be checked, nor that ConfigMap/shop/b is gone"),
        (Upgrade(after=(marked(B, uid="2"),)), ""),
        (Upgrade(), ""),
    ],
)
def test_object_is_reported_deleted_only_if_it_is_gone(tmp_path: Path, upgrade: Upgrade, note: str) -> None:
    upgrade.release, upgrade.before, upgrade.changes = (B,), (B,), DELETE
    result = upgrade.run(tmp_path)
    assert isinstance(result, Deployed)
    assert ("deleted ConfigMap/shop/b" in result.done) == (not note)
    assert note in "".join(result.notes)


@pytest.mark.parametrize("ended", [printed(), exited()])
def test_release_left_pending_fails_with_recovery_advice(tmp_path: Path, ended: Outcome) -> None:
    result = Upgrade(states_after=revisions("pending-install"), ended=ended).run(tmp_path)
    assert isinstance(result, Failure)
    assert "`helm rollback web 1 --namespace=shop`" in result.reason.text + "".join(result.notes)


def test_pending_revision_of_a_later_deploy_is_not_a_failure(tmp_path: Path) -> None:
    assert isinstance(Upgrade(states_after=revisions("deployed pending-upgrade")).run(tmp_path), Deployed)
