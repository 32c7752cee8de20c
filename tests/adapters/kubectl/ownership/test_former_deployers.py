import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.kubectl.cluster.patching import MAX_PATCH_ATTEMPTS
from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.ownership.former_deployers import (
    complete_takeover,
    may_share_after_apply,
    without_shared_fields,
)
from sluiceway.processes import Command, Outcome
from tests.adapters.kubectl.factories import (
    OWN_MANAGER,
    FinishedCommand,
    applied,
    entry,
    kubectl_for,
    live,
    manifest,
    owned_by,
    workplace,
)
from tests.adapters.kubectl.ownership.test_leftovers import data
from tests.strategies import for_each

VALUES = {"k": "1", "old": "1"}
SHARED = live(metadata=owned_by(applied(data("k")), entry("helm", data("k", "old"))), data=VALUES)


def test_former_deployer_keeps_only_fields_that_the_stack_does_not_own() -> None:
    after = [applied(data("k")), entry("helm", data("old"))]
    assert without_shared_fields(SHARED, OWN_MANAGER) == after
    done = live(metadata=owned_by(*after), data=VALUES)
    assert not may_share_after_apply({"data": {"k": "1"}}, done, OWN_MANAGER)
    assert may_share_after_apply({"data": VALUES}, done, OWN_MANAGER)


@for_each(["kubectl", "team-a", "helm-controller", "argocd-controller"])
def test_controllers_and_other_stacks_keep_their_fields(manager: str) -> None:
    there = live(metadata=owned_by(applied(data("k"), "mine"), applied(data("k"), manager)), data=VALUES)
    assert without_shared_fields(there, "mine") is None


@pytest.mark.parametrize(("ours", "theirs"), [("f:data", "f:stringData"), ("f:stringData", "f:data")])
def test_string_data_is_treated_as_data(ours: str, theirs: str) -> None:
    key: dict[str, Any] = {"f:k": {}}
    there = live("Secret", metadata=owned_by(applied({ours: key}), applied({theirs: key}, "helm")), data=VALUES)
    assert without_shared_fields(there, OWN_MANAGER) == [applied({ours: key})]


@dataclass
class Busy:
    """A cluster that refuses some patches first."""

    refusals: int

    def run(self, command: Command) -> Outcome:
        if "get" in command.argv:
            return Outcome("exited", 0, json.dumps(SHARED.tree).encode())
        self.refusals -= 1
        return Outcome("exited", int(self.refusals >= 0))

    def start(self, command: Command) -> FinishedCommand:
        return FinishedCommand(self.run(command))


@pytest.mark.parametrize(("refusals", "notes"), [(MAX_PATCH_ATTEMPTS - 1, 0), (MAX_PATCH_ATTEMPTS, 1)])
def test_refused_patch_is_retried_and_then_noted(tmp_path: Path, refusals: int, notes: int) -> None:
    kubectl = kubectl_for(workplace(Busy(refusals), tmp_path))
    said = complete_takeover(kubectl, [Pair(manifest(data=VALUES), SHARED)])
    assert [it.partition(" (")[0] for it in said] == ["the takeover is not complete"] * notes
