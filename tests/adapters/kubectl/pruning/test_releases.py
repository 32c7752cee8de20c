"""Prune keeps what a Helm release has, or may have."""

import base64
import gzip
import json
from dataclasses import replace
from typing import Any

import pytest

from sluiceway.adapters.kubectl.pruning import releases
from sluiceway.adapters.kubectl.pruning.inventory import Inventory, format_listing
from sluiceway.adapters.kubectl.pruning.other_stacks import find_other_uses
from sluiceway.adapters.kubectl.pruning.releases import find_release_uses
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.stacks import Stack
from sluiceway.processes import Outcome
from tests.adapters.kubectl.factories import applied, entry, kubectl_for, live, manifest, owned_by, workplace
from tests.adapters.kubectl.pruning.test_deletion import DENIED, Answers, printed

MARKS = {"meta.helm.sh/release-name": "web", "meta.helm.sh/release-namespace": "t"}
MARK_FIELDS = {"f:metadata": {"f:annotations": {f"f:{key}": {} for key in MARKS}}}
OWNED, UNSURE = "the Helm release t/web", "the Helm release t/web, which can't be read, perhaps"


def marked(by: str = "helm", name: str = "a") -> LiveObject:
    return live(name=name, metadata=owned_by(applied(), entry(by, MARK_FIELDS), annotations=MARKS))


def revision(*trees: Any, packed: bytes | None = None) -> Outcome:
    manifest = "".join(f"---\n# Source: web/templates/a.yaml\n{json.dumps(tree)}\n" for tree in trees)
    packed = packed or gzip.compress(json.dumps({"manifest": manifest}).encode())
    return printed(live("Secret", "v1", data={"release": base64.b64encode(base64.b64encode(packed)).decode()}).tree)


@pytest.mark.parametrize(
    ("stored", "owners"),
    [
        (revision(live(namespace=None).tree), [OWNED]),
        (revision({"kind": "List", "items": [live().tree]}), [OWNED]),
        (revision(live(namespace="u").tree, live("Secret").tree), []),
        (printed(), []),
        (Outcome("exited", 1, b"", DENIED), [UNSURE]),
        (revision(packed=b"damaged"), [UNSURE]),
    ],
)
def test_the_stored_release_decides_if_helm_wrote_the_annotations(stored: Outcome, owners: list[str]) -> None:
    uses = find_release_uses(kubectl_for(workplace(Answers([stored]))), [marked(), marked(name="b"), live(name="c")])
    assert [use.user for use in uses if use.ref.name in ("a", "c")] == owners


def test_a_release_that_unpacks_past_the_limit_counts_as_unreadable(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(releases, "_MAX_RELEASE_BYTES", 20)
    (use,) = find_release_uses(kubectl_for(workplace(Answers([revision(live().tree)]))), [marked()])
    assert use.user == UNSURE


@pytest.mark.parametrize(("kind", "users"), [("ConfigMap", ["the inventory other"]), ("Secret", [])])
def test_only_a_config_map_is_another_inventory(kind: str, users: list[str]) -> None:
    other = live(kind, "other", data={"objects": format_listing([manifest()])})
    kubectl = kubectl_for(workplace(Answers([printed(other.tree)])))
    uses = find_other_uses(kubectl, Inventory("own"), [Candidate(manifest(), live())]).uses
    assert [use.user for use in uses] == users


def test_object_handed_to_a_release_is_kept_before_that_is_deployed() -> None:
    (use,) = find_release_uses(kubectl_for(workplace(Answers([]))), [marked(by="kubectl-annotate")])
    assert (use.user, "meta.helm.sh/release-name-`" in use.advice) == (OWNED, True)


def test_unrenderable_chart_keeps_objects_in_its_namespace() -> None:
    chart = Stack("chart", "chart", "helm", {"release": "web", "namespace": "t"})
    place = replace(workplace(Answers([printed()])), neighbours=(chart,), objects_of=lambda _stack: None)
    candidates = [Candidate(manifest(), live(namespace=namespace)) for namespace in "tu"]
    (use,) = find_other_uses(kubectl_for(place), Inventory("own"), candidates).uses
    assert (use.ref.namespace, use.user) == ("t", "the stack chart, which can't be rendered, perhaps")
