"""The guards of a destroy against races and time limits, which no recording can reach."""

import json
from pathlib import Path

import pytest

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.destroy import uninstall
from sluiceway.adapters.helm.destroy.plan import DestroyPlan
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed
from tests.adapters.helm.scripted_runner import HelmStack, helm_stack, printed

METADATA = {"name": "data", "namespace": "shop", "uid": "1", "deletionTimestamp": "2026-01-01T00:00:00Z"}
BLOCKED = LiveObject({"apiVersion": "v1", "kind": "ConfigMap", "metadata": METADATA})


def destroy(stack: HelmStack, monkeypatch: pytest.MonkeyPatch, *polls: list[LiveObject] | Reason) -> Deployed:
    """Destroy an uninstalled release. Each poll finds objects or fails, and the time is up after the last."""
    pending = list(polls)

    def read_remaining(*_arguments: object) -> list[LiveObject]:
        poll = pending.pop(0)
        if isinstance(poll, Reason):
            raise StepFailed(poll)
        return poll

    plan = DestroyPlan(deleted=[BLOCKED])
    monkeypatch.setattr(uninstall, "plan_destroy", lambda _client: plan)
    monkeypatch.setattr(uninstall, "_read_remaining", read_remaining)
    monkeypatch.setattr(Deadline, "pause", lambda _deadline: bool(pending))
    return uninstall.destroy(stack.workplace, plan)


def release_in_state(root: Path, state: str) -> HelmStack:
    history = printed(json.dumps([{"revision": 1, "status": state}]))
    return helm_stack(root, {"helm history": history, "helm uninstall": printed()})


def has_removed_history(stack: HelmStack) -> bool:
    return any(line.startswith("helm uninstall") for line in stack.runner.lines)


UNREACHABLE = Reason("tool-error", "the cluster can't be reached", "Try again.")
DENIED = Reason("tool-error", "the read is denied", "Ask for it.", detail="denied")


def test_failed_poll_is_repeated(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    stack = release_in_state(tmp_path, "uninstalled")
    destroy(stack, monkeypatch, UNREACHABLE, [BLOCKED], [])
    assert has_removed_history(stack)


@pytest.mark.parametrize(
    ("state", "polls", "expected"),
    [
        ("deployed", [[]], "is deployed after it was uninstalled"),
        ("uninstalled", [[BLOCKED]], "still being deleted: ConfigMap/shop/data"),
        ("uninstalled", [[BLOCKED], UNREACHABLE], "still being deleted: ConfigMap/shop/data"),
        ("uninstalled", [UNREACHABLE], UNREACHABLE.what),
        ("uninstalled", [[BLOCKED], DENIED, []], DENIED.what),
    ],
)
def test_history_stays_unless_everything_is_known_to_be_gone(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, state: str, polls: list[list[LiveObject] | Reason], expected: str
) -> None:
    stack = release_in_state(tmp_path, state)
    with pytest.raises(StepFailed) as caught:
        destroy(stack, monkeypatch, *polls)

    assert expected in caught.value.reason.what
    assert not has_removed_history(stack)
