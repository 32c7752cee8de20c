from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, Pairing, pair_manifests
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubernetes.objects import LiveObject
from tests.adapters.kubectl.factories import live, manifest
from tests.strategies import for_each


def paired(
    manifests: list[Manifest], *found: LiveObject, new: tuple[LiveObject, ...] = (), home: str | None = None
) -> Pairing:
    return pair_manifests(tuple(manifests), ClusterReadings(tuple(DryRunDiff(None, item) for item in new), found), home)


@for_each(
    [
        (manifest(namespace="t"), live(), None, True),
        (manifest(namespace="t"), live(namespace="other"), None, False),
        (manifest(), live(), "t", True),
        (manifest(), live(), "other", False),
        (manifest(), live(), None, True),
        (manifest("ClusterRole", "r"), live("ClusterRole", "r", None), "t", True),
        (manifest("ClusterRole", "r", "written"), live("ClusterRole", "r", None), None, True),
        (manifest(namespace="t", version="e.com/v1"), live(version="e.com/v2"), None, True),
        (manifest(namespace="t"), live(version="e.com/v1"), None, False),
        (manifest(namespace="t"), live("Secret"), None, False),
        (manifest(namespace="t"), live(name="b"), None, False),
    ]
)
def test_manifest_is_paired_with_the_live_object_in_its_namespace(
    stated: Manifest, found: LiveObject, home: str | None, same: bool
) -> None:
    pairing = paired([stated], found, home=home)
    assert (pairing.pairs[0].live is found) is same
    assert pairing.live == ([found] if same else [])


def test_ambiguous_name_is_not_paired_without_a_known_namespace() -> None:
    pairing = paired([manifest()], live(namespace="t"), live(namespace="u"))
    assert pairing.pairs[0].live is None


def test_objects_with_the_same_name_are_paired_by_namespace() -> None:
    here, there = live(namespace="t"), live(namespace="u")
    pairing = paired([manifest(namespace="u"), manifest(namespace="t"), manifest()], here, there, home="u")
    assert [item.live for item in pairing.pairs] == [there, here, there]


def test_default_namespace_is_inferred_from_kubectl_output() -> None:
    here, there, other = live(namespace="t"), live(namespace="u"), live(name="b", namespace="t")
    stated = [manifest(namespace="u"), manifest(), manifest(name="b"), manifest(name="new")]
    assert [item.live for item in paired(stated, there, here, other).pairs] == [there, here, other, None]
    assert paired(stated, there, here, other).pairs[3].address == "ConfigMap/t/new"
    assert paired(stated, there, new=(here, other)).pairs[1].created is here
    # It stands there twice, once with its namespace written.
    assert paired([manifest(namespace="t"), manifest()], here, here).find_duplicate() is not None


def test_address_comes_from_the_cluster_or_else_the_manifest() -> None:
    manifests = [
        manifest("ClusterRole", "live", "written", version="rbac.authorization.k8s.io/v1"),
        manifest("ClusterRole", "new", "written", version="rbac.authorization.k8s.io/v1"),
        manifest(name="unknown"),
        manifest(name="unknown", namespace="t"),
    ]
    found = live("ClusterRole", "live", None, version="rbac.authorization.k8s.io/v1")
    new = live("ClusterRole", "new", None, version="rbac.authorization.k8s.io/v1")
    pairing = paired(manifests, found, new=(new,), home="home")
    assert [each.address for each in pairing.pairs] == [
        "ClusterRole.rbac.authorization.k8s.io/live",
        "ClusterRole.rbac.authorization.k8s.io/new",
        "ConfigMap/home/unknown",
        "ConfigMap/t/unknown",
    ]
    assert [each.live is None for each in pairing.pairs] == [False, True, True, True]


def test_duplicate_object_in_the_set_is_found() -> None:
    with_it, without = manifest(namespace="t"), manifest()
    assert paired([with_it, without], live(), home="t").find_duplicate() == (without, with_it)
    assert paired([with_it, without], new=(live(),), home="t").find_duplicate() == (without, with_it)
    assert paired([with_it, without], live(), home="other").find_duplicate() is None
    assert paired([with_it, manifest(name="b")], live(), home="t").find_duplicate() is None
    assert paired([without, with_it]).find_duplicate() is None
