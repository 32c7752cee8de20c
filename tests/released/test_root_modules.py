"""Recordings of OpenTofu as 71df0e6 made them, with other commands than are run today. Never edit them."""

import json
from pathlib import Path

from sluiceway.cli import run

RECORDINGS = Path(__file__).with_name("root_modules")


def rows(capsys, *arguments, step):
    code = run([*arguments, f"--replay={RECORDINGS / step}", "--format=json"])
    printed = capsys.readouterr()
    assert code == 0, printed.err
    return json.loads(printed.out)["stacks"]


def operations(changes):
    return {change["address"]: change["op"] for change in changes}


def test_a_preview_has_the_row_of_the_plain_plan_that_was_recorded(capsys):
    (row,) = rows(capsys, "preview", step="drift-replaces.yaml:preview")
    assert operations(row["changes"]) == {"shelf_item.db": "update"}


def test_a_drift_check_and_its_repair_have_the_refreshing_plan(capsys):
    (row,) = rows(capsys, "drift", step="drift-replaces.yaml:drift")
    assert (operations(row["changes"])["shelf_item.db"], operations(row["drift"])) == (
        "replace",
        {"shelf_item.db": "update"},
    )
    (deployed,) = rows(capsys, "deploy", "shop", f"--hash={row['hash']}", "--repair-drift", step="drift-replaces.yaml")
    assert deployed["outcome"] == "deployed"


def test_one_recorded_init_serves_two_workspaces(capsys):
    assert [row["state"] for row in rows(capsys, "preview", step="workspaces.yaml:preview")] == ["in-sync", "pending"]


def test_a_deploy_replays_with_its_hash(capsys):
    (row,) = rows(capsys, "preview", step="deploy.yaml:deploy")
    (deployed,) = rows(capsys, "deploy", "shop", f"--hash={row['hash']}", step="deploy.yaml:deploy")
    assert deployed["outcome"] == "deployed"
    assert deployed["done"]


def test_the_tools_diff_is_the_recorded_text(capsys):
    run(["diff", "shop", f"--replay={RECORDINGS / 'tool-diff.yaml'}"])
    assert "will be updated in-place" in capsys.readouterr().out
