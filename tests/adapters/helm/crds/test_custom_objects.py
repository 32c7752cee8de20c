"""What a preview says of custom objects and the definitions of their kinds."""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import pytest

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import Capabilities, RenderMode
from sluiceway.adapters.helm.comparison import compare
from sluiceway.adapters.helm.crds.custom_objects import CustomKinds
from sluiceway.adapters.helm.crds.directory import ChartCrds
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.release import ApplyMethod
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from tests.adapters.helm.builders import Tree, hook, manifest, with_keep_policy
from tests.adapters.helm.kinds import custom, definition
from tests.adapters.helm.scripted_runner import helm_stack, returns_reason

OLD, NEW = definition("size"), definition("size", "colour")
UNSERVED = ClusterState(unserved=frozenset({ObjectRef("example.com/v1", "Widget", "shop", "gear")}))


def deploy(root: Path, stored: Sequence[Tree], rendered: Sequence[Tree], crds: Sequence[Tree] = ()) -> CustomKinds:
    """Return a deploy by Helm 4 to a cluster that has ``OLD``."""
    before, after, brought = (manifests.parse_manifests(manifest(*side), "shop") for side in (stored, rendered, crds))
    live = ClusterState({ObjectRef.of(LiveObject(OLD)): LiveObject(OLD)})
    client = HelmClient.for_stack(helm_stack(root, {}).workplace)
    return CustomKinds(
        client,
        RenderMode(),
        "upgrade" if stored else "install",
        compare(before, after),
        ChartCrds(brought),
        live,
        ApplyMethod(not stored),
    )


def told(kinds: CustomKinds) -> str:
    reason = returns_reason(kinds.check)()
    return f"refused: {reason.text}" if reason else "\n".join(kinds.notes())


def test_only_an_install_creates_crds_and_only_missing_ones(tmp_path: Path) -> None:
    kinds = deploy(tmp_path, [], [definition(kind="Own")], [NEW, definition(kind="Gadget"), definition(kind="Own")])
    assert [item.object.name for item in kinds.crds_to_create] == ["gadgets.example.com"]
    assert "does not change that: widgets.example.com (spec.colour)" in told(kinds)
    assert replace(kinds, event="upgrade").crds_to_create == []


def test_unreadable_crd_is_not_created_if_its_kind_is_served(tmp_path: Path) -> None:
    kinds = replace(deploy(tmp_path, [], [], [NEW]), live=ClusterState())
    served = replace(kinds.chart_crds, cluster=Capabilities("v1.37.0", ("example.com/v2/Widget",)))
    assert (len(kinds.crds_to_create), replace(kinds, chart_crds=served).crds_to_create) == (1, [])


def test_unknown_field_fails_only_a_server_side_apply(tmp_path: Path) -> None:
    kinds = deploy(tmp_path, [], [custom("color")])
    assert told(kinds).startswith("refused: the cluster would refuse spec.color of Widget")
    assert told(replace(kinds, apply_method=ApplyMethod(False))).startswith("the cluster drops spec.color of Widget")


def test_note_warns_that_a_templated_crd_may_be_updated_too_late(tmp_path: Path) -> None:
    assert told(deploy(tmp_path, [OLD], [NEW, custom("colour")])).endswith("deploy the definition first")


def test_note_warns_that_a_dropped_crd_deletes_its_objects(tmp_path: Path) -> None:
    assert "is deleted with every object of its kind" in told(deploy(tmp_path, [OLD, custom()], []))


@pytest.mark.parametrize("rendered", [[], [custom()]])
def test_dropping_the_crd_of_a_kept_object_is_refused(tmp_path: Path, rendered: list[Tree]) -> None:
    assert told(deploy(tmp_path, [OLD, with_keep_policy(custom())], rendered)).startswith(
        "refused: the chart's templates drop"
    )


def test_keep_policy_is_read_from_the_live_crd(tmp_path: Path) -> None:
    kinds = deploy(tmp_path, [with_keep_policy(OLD), custom()], [custom()])
    assert told(kinds).startswith("refused: the chart's templates drop")
    assert (
        told(replace(kinds, live=ClusterState({ObjectRef.of(LiveObject(OLD)): LiveObject(with_keep_policy(OLD))})))
        == ""
    )


def test_unserved_kind_without_a_crd_is_refused(tmp_path: Path) -> None:
    kinds = replace(deploy(tmp_path, [], [custom()], [definition(kind="Gadget")]), live=UNSERVED)
    assert told(kinds).startswith("refused: the cluster serves no kind Widget in example.com/v1. Correct")


def test_upgrade_hook_of_unserved_kind_advises_applying_the_crds(tmp_path: Path) -> None:
    kinds = replace(deploy(tmp_path, [], [hook(custom())], [NEW]), live=UNSERVED, event="upgrade")
    assert "Apply them first: `(d=$(mktemp -d) && " in told(kinds)
