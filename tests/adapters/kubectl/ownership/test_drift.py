"""Who may lose a field to a plain deploy: the code changes ``data.k`` of a ConfigMap that others hold."""

from dataclasses import replace
from typing import Any

from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, pair_manifests
from sluiceway.adapters.kubectl.ownership.drift import OwnershipReport, analyse_ownership
from sluiceway.adapters.kubectl.ownership.takeover import takeover_notes
from sluiceway.adapters.kubernetes import object_changes
from tests.adapters.kubectl.factories import applied, entry, kubectl_for, live, manifest, owned_by, sides, workplace
from tests.adapters.kubectl.ownership.test_leftovers import data
from tests.strategies import for_each

KEY, OTHER = data("k"), data("other")
MADE: dict[str, Any] = {"f:data": {".": {}, "f:k": {}}}
ANNOTATION: dict[str, Any] = {"f:metadata": {"f:annotations": {f"f:{object_changes.LAST_APPLIED}": {}}}}
EARLY, LATE = "2026-01-01T00:00:00Z", "2026-02-01T00:00:00Z"


def judged(entries: list[dict[str, Any]], **options: Any) -> OwnershipReport:
    now = live(metadata=owned_by(*entries), data={"k": "1", "other": "1"})
    diff = replace(sides(now, data={"k": "2", "other": "1"}), is_predicted=True)
    change = object_changes.update_change(now, diff.subject.tree, [("data", "k")], lambda _path: False)
    pairing = pair_manifests((manifest(data={"k": "2"}),), ClusterReadings((diff,), (now,)), "t")
    return analyse_ownership(
        kubectl_for(workplace(options=options)), [change], pairing, removals=Removals(), inventory_refs=None
    )


@for_each(
    [
        ([], "import"),
        ([entry("helm", MADE)], "import"),
        ([applied(KEY, "helm")], "import"),
        ([entry("ci", MADE | ANNOTATION)], "import"),
        ([entry("kubectl-create", data()), entry("kubectl-edit", KEY)], "import"),
        ([applied(KEY), entry("helm", MADE)], None),
        ([applied(KEY), entry("kubectl-patch", KEY)], None),
        ([applied(OTHER), entry("kubectl-create", MADE)], None),
        ([applied(OTHER, time=LATE), entry("helm", MADE, time=EARLY)], None),
    ]
)
def test_plain_deploy_takes_over_the_field(entries: list[dict[str, Any]], tracking: str | None) -> None:
    found = judged(entries)

    assert (found.blocker, found.drift.drift, found.needs_force) == (None, (), True)
    assert found.changes[0].tracking == tracking


@for_each(
    [
        [entry("kubectl-patch", KEY)],
        [entry("argocd-controller", MADE | ANNOTATION)],
        [entry("helm-controller", MADE)],
        [entry("kubectl-create", data()), entry("operator", KEY)],
        [applied(KEY), applied(KEY, "team-b")],
        [applied(data()), entry("kubectl-edit", KEY)],
        [applied(OTHER), entry("kubectl-patch", KEY, apiVersion="v2")],
        [applied(OTHER, time=EARLY), entry("helm", MADE, time=LATE)],
    ]
)
def test_conflict_needs_a_repair_or_force_conflicts(entries: list[dict[str, Any]]) -> None:
    found, forced = judged(entries), judged(entries, forceConflicts=True)

    assert found.blocker is not None
    assert found.blocker.names == {"manager": entries[-1]["manager"], "field": "data.k", "object": "ConfigMap a"}
    assert [change.changed_keys for change in found.drift.drift] == [("data.k",)]
    assert (forced.blocker, forced.changes) == (None, found.changes)


def test_a_later_client_side_apply_is_drift_that_any_deploy_undoes() -> None:
    found = judged([applied(OTHER), entry("kubectl-client-side-apply", KEY | ANNOTATION)])

    assert found.blocker is None
    assert [change.changed_keys for change in found.drift.drift] == [("data.k",)]


def test_a_release_of_many_objects_has_two_short_notes() -> None:
    marks = {"meta.helm.sh/release-name": "web", "meta.helm.sh/release-namespace": "t"}
    objects = [live(name=f"c{n}", metadata=owned_by(entry("helm", MADE), annotations=marks)) for n in range(120)]

    taken, release = takeover_notes(
        workplace(), [], live_objects=objects, unchanged_takeovers=objects, deploy_phrase="the deploy"
    )

    assert taken.startswith("the deploy takes over 120 unchanged objects from helm: ConfigMap/t/c0, ")
    assert taken.endswith(" and 115 more")
    assert release.startswith("the Helm release t/web still lists")
