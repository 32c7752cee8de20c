"""What a destroy or a delete would take from others."""

from dataclasses import replace

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.opentofu import shared_objects
from sluiceway.adapters.opentofu.facts import deletes_unlisted_objects
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.model.changes import Change
from sluiceway.model.stacks import Stack
from tests.fakes import FakeRunner

OLD = Stack("old", "old", "opentofu", destroy=True, target="staging")
LIVING = Stack("new", "new", "terraform")
POLICY = {"id": "web:read", "policy": "{}"}
ROLE = {"id": "web", "arn": "arn:aws:iam::1:role/web"}


def make_state(lineage: str, *objects: dict, object_type: str = "thing", mode: str = "managed") -> dict:
    instances = [{"attributes": attributes} for attributes in objects]
    return {"lineage": lineage, "resources": [{"mode": mode, "type": object_type, "name": "a", "instances": instances}]}


@pytest.mark.parametrize(
    ("old_state", "living_state", "living", "is_refused"),
    [
        pytest.param(make_state("a", POLICY), make_state("a", POLICY | {"policy": ""}), LIVING, True, id="copied"),
        pytest.param(make_state("a", POLICY), make_state("b", POLICY), LIVING, True, id="imported"),
        pytest.param(make_state("a", ROLE), make_state("b", ROLE | {"tags": {"a": "b"}}), LIVING, True, id="same ARN"),
        pytest.param(make_state("a", POLICY), None, LIVING, True, id="unreadable"),
        pytest.param(make_state("a"), None, LIVING, False, id="nothing left"),
        pytest.param(make_state("a", POLICY), None, replace(LIVING, target="prod"), False, id="other target"),
        pytest.param(make_state("a", POLICY), None, replace(LIVING, destroy=True), False, id="not living"),
        pytest.param(make_state("a", POLICY), make_state("a", {"id": "other"}), LIVING, False, id="split"),
        pytest.param(make_state("a", POLICY), make_state("b", POLICY, mode="data"), LIVING, False, id="only read"),
        pytest.param(
            make_state("a", POLICY), make_state("b", POLICY), replace(LIVING, env_file="b"), False, id="other env file"
        ),
        pytest.param(
            make_state("a", POLICY, ROLE),
            make_state("b", POLICY, ROLE | {"arn": "arn:aws:iam::2:role/web"}),
            LIVING,
            False,
            id="other account",
        ),
        pytest.param(
            make_state("a", POLICY, object_type="local_file"),
            make_state("b", POLICY, object_type="local_file"),
            LIVING,
            False,
            id="relative path",
        ),
    ],
)
def test_destroy_is_refused_if_a_living_state_has_an_object(  # noqa: PLR0913, PLR0917 - two are fixtures
    tmp_path, monkeypatch, old_state, living_state, living, is_refused
) -> None:
    states = {"old": old_state, "new": living_state}
    monkeypatch.setattr(shared_objects, "find_state", lambda workplace: states[workplace.stack.id])
    workplace = Workplace(OLD, tmp_path, FakeRunner(), tmp_path, neighbours=(living,))
    identities = living_state and tuple(shared_objects.index_objects(replace(workplace, stack=living)))
    workplace = replace(workplace, objects_of=lambda _stack: identities)

    if is_refused:
        with pytest.raises(StepFailed) as refusal:
            shared_objects.check_nothing_is_shared(workplace)
        assert refusal.value.reason.names["stack"] == "new"
    else:
        shared_objects.check_nothing_is_shared(workplace)


@pytest.mark.parametrize(
    ("object_type", "op", "before", "expected"),
    [
        ("helm_release", "replace", {}, True),
        ("helm_release", "update", {}, False),
        ("kubernetes_namespace_v1", "delete", {}, True),
        ("kubernetes_manifest", "delete", {"manifest": {"kind": "CustomResourceDefinition"}}, True),
        ("kubernetes_manifest", "delete", {"manifest": {"kind": "Service"}}, False),
        ("kubectl_manifest", "delete", {"kind": "Namespace"}, True),
        ("other", "delete", {"kind": "Namespace"}, False),
    ],
)
def test_contents_in_a_cluster_are_unknown(object_type, op, before, expected) -> None:
    planned = PlannedChange(Change("address", object_type, "a", op), "", {"change": {"before": before}})
    assert deletes_unlisted_objects(planned) is expected
