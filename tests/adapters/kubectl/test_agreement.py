import pytest

from sluiceway.adapters.kubectl.cluster.diff_output import ObjectDiff
from sluiceway.adapters.kubectl.cluster.readings import Readings
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.preview.survey import disagreement
from sluiceway.adapters.kubernetes.objects import LiveObject
from tests.adapters.kubectl.made import kubectl_for, live, manifest, workplace


@pytest.mark.parametrize("new", [False, True], ids=["live", "created"])
@pytest.mark.parametrize(
    ("ours", "theirs", "said"),
    [
        ([manifest()], [live(), live(name="inventory")], None),
        ([manifest(), manifest(namespace="u")], [live(namespace="u"), live()], None),
        ([manifest("ClusterRole", namespace="u")], [live("ClusterRole", namespace=None)], None),
        ([manifest()], [live(), live(name="b")], "only kubectl finds ConfigMap/t/b"),
        ([manifest()], [live(), live(namespace="u")], "only kubectl finds ConfigMap/u/a"),
        ([manifest(namespace="u")], [live()], "only kubectl finds ConfigMap/t/a"),
        ([], [live()], "only kubectl finds ConfigMap/t/a"),
        ([manifest(), manifest(name="b")], [live()], "only Sluiceway finds ConfigMap b (web/a.yaml:1)"),
        ([manifest(), manifest(namespace="u")], [live()], "only Sluiceway finds ConfigMap a"),
    ],
)
def test_both_read_the_same_objects(
    ours: list[Manifest], theirs: list[LiveObject], said: str | None, new: bool
) -> None:
    readings = Readings(tuple(ObjectDiff(None, each) for each in theirs)) if new else Readings(live=tuple(theirs))

    reason = disagreement(kubectl_for(workplace(), *ours, inventory="inventory"), readings)

    assert reason is None if said is None else said in reason.what
