"""Which differences between the state and an object are drift, in variations of a real plan (``update/``)."""

import json

import pytest

from sluiceway.runs.preview import preview_stack
from tests.adapters.opentofu.test_runs import NET, PRINTED, tofu  # noqa: F401 - a fixture

UNKNOWN = object()
POLICY = '{"a": 1, "b": 2}'


@pytest.mark.parametrize(
    ("argument", "stored", "live", "planned", "is_drift"),
    [
        ("input", "code", "by hand", "code", True),
        ("input", "old code", "by hand", "new code", True),
        ("input", "code", "by hand", UNKNOWN, True),
        ("output", "computed", "moved on", UNKNOWN, False),
        ("input", "placeholder", "ignored", "ignored", False),
        ("input", None, {}, {"new": "tag"}, False),
        ("input", None, False, True, False),
        ("input", None, False, None, True),
        ("input", POLICY, '{"b":2,"a":1}', '{"a":3}', False),
        ("input", POLICY, '{"b":2,"a":"*"}', '{"a":3}', True),
        ("input", '["get", "put"]', '["put","get"]', '["get"]', False),
        ("input", '["get", "put"]', '["put","get"]', '["get", "put"]', True),
    ],
)
def test_drift_is_what_the_plan_overwrites(tofu, argument, stored, live, planned, is_drift):  # noqa: F811, PLR0913, PLR0917
    (tofu.world.root / "net/main.tf").write_text('resource "terraform_data" "a" { input = local.value }')
    plan = json.loads(PRINTED["show"])
    (entry,) = plan["resource_changes"]
    drift = {"actions": ["update"], "before": {argument: stored}, "after": {argument: live}}
    plan["resource_drift"] = [entry | {"change": drift}]
    after = {"after": {}, "after_unknown": {argument: True}} if planned is UNKNOWN else {"after": {argument: planned}}
    entry["change"] = {"actions": ["update"], "before": {argument: live}, **after}
    tofu.printed["show"] = json.dumps(plan)

    row = preview_stack(tofu.job(), NET, drift=True)

    assert [change.changed_keys for change in row.drift] == [(argument,)] * is_drift
