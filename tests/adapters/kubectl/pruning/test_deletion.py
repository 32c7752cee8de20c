"""What someone took over while a deploy deleted it, from what the inventories list afterwards."""

import json
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

import pytest

from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.kubectl.pruning.deletion import delete_objects, find_late_takeover, recheck_deletes
from sluiceway.adapters.kubectl.pruning.inventory import (
    LEAVING_ANNOTATION,
    STACK_ANNOTATION,
    Inventory,
    compute_leaving_mark,
    format_listing,
    read_inventory,
    stack_inventory_name,
)
from sluiceway.adapters.kubectl.pruning.planning import Pruning
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome, Running
from tests.adapters.kubectl.factories import applied, kubectl_for, live, manifest, owned_by, workplace

A, B = (ObjectRef("v1", "ConfigMap", None, name) for name in "ab")
GONE = tuple(Candidate(listed, live(name=listed.name)) for listed in (A, B))
GOING = compute_leaving_mark((A, B))
DENIED = 'Error from server (Forbidden): configmaps is forbidden: User "robot" cannot list resource "configmaps" in API group "" in the namespace "t"'  # noqa: E501 - as kubectl writes it


@dataclass
class Answers:
    """Answers the list of inventories, then the read of the own one, then that of what was deleted."""

    outcomes: list[Outcome]
    calls: list[str] = field(default_factory=list)

    def run(self, command: Command) -> Outcome:
        self.calls.append(command.argv[2])
        return self.outcomes.pop(0)

    def start(self, command: Command) -> Running:
        raise AssertionError(command)


def inventory(name: str, stack: str, listed: Iterable[ObjectRef], mark: str = "") -> dict[str, Any]:
    annotations = {STACK_ANNOTATION: stack, **({LEAVING_ANNOTATION: mark} if mark else {})}
    return dict(live(name=name, metadata={"annotations": annotations}, data={"objects": format_listing(listed)}).tree)


def printed(*trees: Any) -> Outcome:
    return Outcome("exited", 0, json.dumps({"kind": "List", "items": trees}).encode())


def looked(*outcomes: Outcome, gone: tuple[Candidate, ...] = GONE) -> tuple[Reason | None, list[str]]:
    answers = Answers(list(outcomes))
    pruning = Pruning(Inventory(OWN), leaving_mark=GOING, deletes=GONE)
    result = find_late_takeover(kubectl_for(workplace(answers)), pruning, [each.live for each in gone])
    assert answers.outcomes == []
    return result


OWN = stack_inventory_name(workplace())
NOTHING_LOST = (None, [])
MINE = inventory(OWN, "web", (A, B), GOING)


def test_takeover_check_is_skipped_if_nothing_was_deleted() -> None:
    assert looked(gone=()) == NOTHING_LOST


def test_own_inventory_is_not_a_takeover() -> None:
    assert looked(printed(MINE)) == NOTHING_LOST
    # Another deploy of the stack that deletes the same has the same mark.
    assert looked(printed(inventory(OWN, "web", (A, B, ObjectRef("v1", "Secret", None, "new")), GOING))) == NOTHING_LOST


def test_takeover_by_another_stack_fails_the_deploy() -> None:
    reason, _ = looked(printed(MINE, inventory("sluiceway-other", "lodger", (A,))), printed())

    assert reason is not None
    by = "the inventory sluiceway-other (stack lodger)"
    assert reason.what == f"ConfigMap/t/a was deleted, and {by} took it over in that moment"
    assert reason.names == {"objects": "ConfigMap/t/a", "holders": by}
    assert "deploy it again" in reason.next_step


def test_concurrent_deploy_that_declares_the_objects_again_is_detected() -> None:
    for mark in ("", compute_leaving_mark((A,))):
        reason, _ = looked(printed(inventory(OWN, "web", (A, B), mark)), printed())
        assert reason is not None
        assert reason.names == {
            "objects": "ConfigMap/t/a, ConfigMap/t/b",
            "holders": "another deploy of this stack",
        }
    # One that came after the delete lists what is there, and lost nothing.
    assert looked(printed(inventory(OWN, "web", ()))) == NOTHING_LOST


def test_object_recreated_after_the_delete_is_only_a_note() -> None:
    reason, notes = looked(printed(MINE, inventory("sluiceway-other", "lodger", (A, B))), printed(GONE[0].live.tree))

    assert reason is not None
    assert reason.names["objects"] == "ConfigMap/t/b"
    assert notes == ["ConfigMap/t/a was deleted, and someone has recreated it since"]


def test_failed_takeover_check_is_a_note() -> None:
    reason, notes = looked(Outcome("exited", 1, b"", "Unable to connect to the server: EOF"))

    assert reason is None
    (note,) = notes
    assert note.startswith("whether someone took over ConfigMap/t/a, ConfigMap/t/b meanwhile could not be checked")
    assert "the cluster can't be reached" in note


def test_denied_list_falls_back_to_the_own_inventory() -> None:
    own = Outcome("exited", 0, json.dumps(inventory(OWN, "web", (A, B))).encode())
    reason, _ = looked(Outcome("exited", 1, b"", DENIED), own, printed())

    assert reason is not None
    assert reason.names["holders"] == "another deploy of this stack"


def test_object_that_survives_a_successful_delete_fails_the_deploy() -> None:
    survivor = GONE[0].live.tree
    terminating = live(
        name="b", metadata={"deletionTimestamp": "2026-01-01T00:00:00Z", "finalizers": ["a.example/hold"]}
    )
    answers = Answers([Outcome("exited", 0), printed(survivor, terminating.tree), printed(MINE)])
    pruning = Pruning(Inventory(OWN), leaving_mark=GOING, deletes=GONE)

    with pytest.raises(StepFailed) as caught:
        delete_objects(kubectl_for(workplace(answers)), pruning, {}, applied=())

    failure = caught.value.failure
    assert failure.reason.names == {"objects": "ConfigMap/t/a"}
    assert failure.notes == ("ConfigMap/t/b is being deleted and waits for its finalizers (a.example/hold)",)
    assert failure.done == ()


def test_object_that_turns_out_to_be_in_the_set_is_not_deleted() -> None:
    current = live(metadata=owned_by(applied()))
    answers = Answers([printed(current.tree), printed(MINE)])
    pruning = Pruning(Inventory(OWN), format_listing((A, B)), GOING, deletes=(Candidate(A, current),))

    with pytest.raises(StepFailed) as caught:
        recheck_deletes(kubectl_for(workplace(answers), manifest(namespace="t")), pruning)

    assert caught.value.reason.names == {"object": "ConfigMap/t/a"}


@pytest.mark.parametrize("answer", [[inventory("sluiceway-other", "lodger", (A,))], [MINE, MINE]])
def test_only_the_requested_inventory_is_accepted(answer: list[Any]) -> None:
    with pytest.raises(UnreadableOutput):
        read_inventory(kubectl_for(workplace(Answers([printed(*answer)]))), OWN)
