"""What the first release (4632e97) stored opens whole. Its code wrote the files beside this one: never edit them."""

import json
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

from sluiceway.cli import run
from sluiceway.dashboard.body import BodySettings, build_body, parse_body
from sluiceway.dashboard.deployments.records import Approval

HERE = Path(__file__).parent


def row(capsys, recording):
    assert run(["preview", "app", f"--replay={HERE / recording}", "--format=json"]) == 0
    return json.loads(capsys.readouterr().out)["stacks"][0]


def test_an_inventory_names_what_is_pruned(capsys):
    assert '"sluiceway.dev/stack": "app"' in (HERE / "prune/preview/2-get.stdout").read_text()

    changes = row(capsys, "prune:preview")["changes"]

    assert [(change["op"], change["address"]) for change in changes] == [("delete", "Service/shop/web")]


def test_an_inventory_that_lists_the_set_is_in_sync(capsys):
    assert row(capsys, "prune:after")["state"] == "in-sync"


def test_a_dashboard_keeps_its_rows_its_tick_and_its_history():
    board = parse_body((HERE / "dashboard.md").read_text(encoding="utf-8"))

    for read in (board, parse_body(build_body(board, BodySettings("https://github.com/octo-org/shop")))):
        assert {name: (row.state, row.hash, row.ticked) for name, row in read.rows.items()} == {
            "network": ("deploying", None, None),
            "ingress": ("queued", None, None),
            "shop": ("pending", "7fc40b15f26b0ed7", False),
            "stock": ("pending", "3fd8d8553203d80b", True),
            "mail": ("drift", "d9bed549803e190b", False),
            "search": ("preview-failed", None, None),
            "accounts": ("in-sync", None, None),
            "billing": ("in-sync", None, None),
        }
        assert (read.damaged, read.rows["shop"].deletes, read.root.scan_run) == ((), 1, "1846")
        assert [(each.stack, each.at, each.ticker) for each in read.recent] == [
            ("billing", datetime(2026, 11, 30, 11, 5, tzinfo=UTC), "mona")
        ]


def test_a_deployment_payload_is_read_and_written_as_it_was():
    payload = json.loads((HERE / "payload.json").read_text())

    read = Approval.from_deployment(SimpleNamespace(task="sluiceway:ingress", payload=payload))

    assert (read.stack, read.hash, read.drift, read.behind) == ("ingress", "0123456789abcdef", True, {"network": 311})
    assert read.payload == payload
