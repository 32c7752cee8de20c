"""The hash covers the live value of whatever an upgrade writes."""

from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.helm.live.lookup import key_ref
from sluiceway.adapters.helm.target import HelmTarget
from tests.adapters.helm.builders import RELEASE_ANNOTATIONS, Tree, kube_object, manifest, release_output
from tests.adapters.helm.scenes import PreviewScene, cluster
from tests.adapters.helm.scripted_runner import printed

KEY = kube_object("ConfigMap", key_ref(HelmTarget("web", "shop", "./")).name)
KEY["metadata"]["uid"] = "the-key"


def widget(**spec: Any) -> Tree:
    return kube_object("Widget", "a", "example.com/v1", spec=spec)


def preview_hash(root: Path, stored: Tree, rendered: Tree, live: Tree) -> str:
    """Preview a client-side release, in whose live object someone else owns the whole spec."""
    owned = {"f:spec": {f"f:{key}": {} for key in live["spec"]}}
    metadata = {
        "labels": {"app.kubernetes.io/managed-by": "Helm"},
        "annotations": RELEASE_ANNOTATIONS,
        "managedFields": [{"manager": "kubectl-edit", "operation": "Update", "fieldsV1": owned}],
    }
    scene = PreviewScene(
        root / str(len(list(root.iterdir()))),
        render=printed(manifest(rendered)),
        release=printed(release_output(stored)),
        live=cluster({**live, "metadata": live["metadata"] | metadata}, KEY),
    )
    return scene.row().hash_with()


@pytest.mark.parametrize(
    ("stored", "rendered", "edited", "moves"),
    [
        ({"days": 7}, {"days": 30}, {"days": 3650}, True),
        ({"days": 7}, {"days": 30}, {}, True),
        ({"days": 7, "a": 1}, {"a": 1}, {"days": 3650, "a": 1}, True),
        ({"a": 1}, {"a": 1, "days": 30}, {"a": 1, "days": 3650}, True),
        ({"a": 1}, {"a": 1, "theirs": None}, {"a": 1, "theirs": "x"}, True),
        ({"env": [{"name": "A", "value": "1"}]}, {"env": [{"name": "A", "value": "2"}]}, {"env": []}, True),
        ({"parts": ["a", "b"]}, {"parts": ["c", "b"]}, {"parts": ["a", "x"]}, True),
        ({"a": 1, "size": "s"}, {"a": 2, "size": "s"}, {"a": 1, "size": "not patched"}, False),
        ({"a": 1}, {"a": 2}, {"a": 1, "theirs": "x"}, False),
        ({"policy": '["a", "b"]'}, {"policy": '["c"]'}, {"policy": '["b", "a"]'}, False),
    ],
)
def test_an_edit_moves_the_hash_if_the_upgrade_undoes_it(
    tmp_path: Path, stored: Tree, rendered: Tree, edited: Tree, moves: bool
) -> None:
    hashes = {preview_hash(tmp_path, widget(**stored), widget(**rendered), widget(**live)) for live in (stored, edited)}
    assert len(hashes) == 1 + moves


def test_the_stored_value_is_covered(tmp_path: Path) -> None:
    hashes = {preview_hash(tmp_path, widget(days=days), widget(days=30), widget(days=days)) for days in (7, 3650)}
    assert len(hashes) == 2
