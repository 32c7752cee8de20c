"""A replace that follows from a change by hand to another object, which the plan leaves as it is."""

import json

from sluiceway.runs.deploy import Approved, deploy_stack
from sluiceway.runs.preview import preview_stack
from tests.adapters.opentofu.test_runs import NET, PRINTED, tofu  # noqa: F401 - a fixture

CODE = """
resource "shelf_item" "pool" {
  lifecycle { ignore_changes = [size] }
}
resource "terraform_data" "a" { triggers_replace = shelf_item.pool.size }
"""


def test_replace_caused_by_a_drifted_input_needs_repair_drift(tofu, monkeypatch):  # noqa: F811
    (tofu.world.root / "net/main.tf").write_text(CODE)
    plan = json.loads(PRINTED["show"])
    plan["resource_changes"][0]["change"]["actions"] = ["delete", "create"]
    by_hand = {"actions": ["update"], "before": {"size": 1, "revision": 1}, "after": {"size": 9, "revision": 2}}
    pool = {"address": "shelf_item.pool", "mode": "managed", "type": "shelf_item", "name": "pool", "change": by_hand}
    tofu.printed["show"] = json.dumps(plan | {"resource_drift": [pool]})
    start = tofu.start

    def start_with_messages(command):
        action = "update" if "-refresh=false" in command.argv else "replace"
        tofu.printed["plan"] = PRINTED["plan"].replace('"action":"update"', f'"action":"{action}"')
        return start(command)

    monkeypatch.setattr(tofu, "start", start_with_messages)
    row = preview_stack(tofu.job(), NET, drift=True)

    def deploy(**options):
        return deploy_stack(tofu.job(), NET, approve=lambda _row: Approved(row.hash), approved=row.hash, **options)

    assert [(change.address, change.changed_keys) for change in row.drift] == [("shelf_item.pool", ("size",))]
    assert deploy().outcome == "failed"
    assert deploy(repair_drift=True).outcome == "deployed"


def test_drift_check_fails_if_the_plain_plan_is_unreadable(tofu, monkeypatch):  # noqa: F811
    plan = json.loads(PRINTED["show"])
    readable = json.dumps(plan | {"resource_drift": plan["resource_changes"]})
    start = tofu.start

    def start_with_broken_plain_plan(command):
        if command.argv[1] == "plan":
            is_plain = "-refresh=false" in command.argv
            tofu.printed["plan"] = PRINTED["plan"].splitlines()[0] if is_plain else PRINTED["plan"]
            tofu.printed["show"] = json.dumps(plan | {"format_version": "2.0"}) if is_plain else readable
        return start(command)

    monkeypatch.setattr(tofu, "start", start_with_broken_plain_plan)
    row = preview_stack(tofu.job(), NET, drift=True)

    assert not row.hash
    assert row.reason.kind == "unreadable-output"
