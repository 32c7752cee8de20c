"""A row is held against what the deploy then did: to the state, and to the objects themselves."""

import random
import re
from typing import Any

import pytest

from tests.live.opentofu.repo import TofuRepo, item
from tests.live.repo import CANARY, SECRET, Answer

pytestmark = pytest.mark.live

CHOICES = {
    "size": [None, 1, 2],
    "zone": ["north", "south"],
    "password": [None, f"{SECRET}-1", f"{SECRET}-2"],
    "tags": [None, {"a.b": f"{CANARY}-1"}, {"a.b": f"{CANARY}-2", "c": "3"}],
}
NAMES = [f"item{number}" for number in range(24)]


def changed(code: dict[str, Any], chance: random.Random) -> dict[str, Any]:
    """Return the attributes of each item after a random commit."""
    fresh = {name: {key: chance.choice(each) for key, each in CHOICES.items()} for name in NAMES}
    return {
        name: {key: code.get(name, new)[key] if chance.random() < 0.7 else new[key] for key in new}
        for name, new in fresh.items()
        if chance.random() < 0.8
    }


def happened(before: dict[str, Any], after: dict[str, Any]) -> dict[str, tuple[str, set[str]]]:
    """Return the op and the changed attributes of each item. A write counts the revision up, a new item has 1."""
    found = {name: ("delete", set()) for name in before.keys() - after.keys()}
    for name, now in after.items():
        if name not in before:
            found[name] = "create", set()
        elif now != before[name]:
            keys = {key for key in CHOICES if now.get(key) != before[name].get(key)}
            found[name] = ("replace" if now["revision"] == 1 else "update"), keys
    return found


def shown(row: Any) -> dict[str, tuple[str, set[str]]]:
    """Return the same of a row, without the attributes that the provider computes."""
    return {
        change["name"]: (change["op"], {re.split(r"[.\[]", key)[0] for key in change["changedKeys"]} & CHOICES.keys())
        for change in row["changes"]
    }


def test_a_deploy_does_what_its_row_shows_and_nothing_else(repo: TofuRepo) -> None:
    chance, code, ops = random.Random(18), {}, set()  # noqa: S311 - seeded on purpose
    for drifts in (False, False, True):
        if drifts:
            gone, moved, resized, *_ = sorted(code)
            repo.on_shelf("remove", gone)
            repo.on_shelf("set", moved, zone="west")
            repo.on_shelf("set", resized, size=99)
        code = changed(code, chance)
        repo.module(*(item(name, **attributes) for name, attributes in code.items()))
        before, state = repo.items(), repo.state()

        row = (repo.drift() if drifts else repo.preview()).row
        assert (repo.items(), repo.state()) == (before, state)
        done = repo.deploy(row["hash"], *(["--repair-drift"] if drifts else []))

        assert done.row["outcome"] == "deployed", done.row
        assert shown(row) == happened(before, repo.items())
        assert {name: {key: it.get(key) for key in CHOICES} for name, it in repo.items().items()} == code
        assert {it["name"]: {key: it[key] for key in CHOICES} for it in repo.state().values()} == code
        ops |= {op for op, _ in shown(row).values()}
    assert ops == {"create", "update", "replace", "delete"}
    assert repo.drift().row["state"] == "in-sync"


def plans(answer: Answer) -> list[str]:
    return ["plain" if "-refresh=false" in argv else "refreshing" for argv in answer.argv("plan")]


def test_a_replace_that_only_drift_calls_for_needs_the_drift_checks_approval(repo: TofuRepo) -> None:
    repo.module(item("db", zone="north", size=1))
    repo.put_out()
    repo.module(item("db", zone="north", size=2))
    before_drift = repo.preview().row["hash"]
    repo.on_shelf("set", "db", zone="south")

    previewed, checked = repo.preview().row, repo.drift().row
    assert shown(previewed) == shown(checked) == {"db": ("replace", {"size", "zone"})}
    assert previewed.get("hash") is None
    assert re.search("replace shelf_item.db.*sluiceway drift app.*--repair-drift", previewed["reason"]["text"])

    for arguments in ([before_drift], [checked["hash"]], [None], [before_drift, "--repair-drift"]):
        refused = repo.deploy(*arguments)
        assert (refused.code, refused.argv("apply")) == (1, [])
    repaired = repo.deploy(checked["hash"], "--repair-drift")
    assert (repaired.row["state"], plans(repaired), repo.items()["db"]["zone"]) == ("pending", ["refreshing"], "north")


def test_a_deploy_keeps_ignored_values_and_shows_what_it_puts_back(repo: TofuRepo) -> None:
    ignoring = "lifecycle { ignore_changes = [password] }"
    repo.module(item("key", ignoring, password=CANARY, size=1), item("app", size=1))
    repo.put_out()
    repo.on_shelf("set", "key", password=SECRET, revision=7)
    repo.on_shelf("set", "app", size=500)
    quiet = repo.preview()
    assert (quiet.row["state"], plans(quiet), quiet.argv("show")) == ("in-sync", ["plain"], [])
    repo.module(item("key", ignoring, password=CANARY, size=2), item("app", size=1))

    previewed = repo.preview()
    assert shown(previewed.row) == {"key": ("update", {"size"}), "app": ("update", {"size"})}
    assert "also overwrites changes made outside the code: shelf_item.app (size)" in previewed.notes
    assert repo.drift().drift == {"shelf_item.app": ["size"]}
    deployed = repo.deploy(previewed.row["hash"])

    assert (deployed.row["outcome"], plans(deployed)) == ("deployed", ["refreshing"])
    assert (repo.items()["key"]["password"], repo.items()["key"]["size"], repo.items()["app"]["size"]) == (SECRET, 2, 1)
    clean = repo.drift()
    assert (clean.row["state"], plans(clean), clean.argv("show")) == ("in-sync", ["refreshing"], [])

    repo.on_shelf("remove", "app")
    assert repo.deploy(previewed.row["hash"]).row["outcome"] == "in-sync"
    repaired = repo.put_out("--repair-drift")
    assert (repaired.row["state"], plans(repaired), repo.items()["app"]["size"]) == ("drift", ["refreshing"], 1)


def test_drift_is_named_if_the_code_changes_the_same_path_or_its_value_is_unknown(repo: TofuRepo) -> None:
    def module(size: int) -> None:
        late = item("late", "tags = { revision = shelf_item.coded.revision }")
        repo.module(item("coded", size=size), late)

    module(1)
    repo.put_out()
    repo.on_shelf("set", "coded", size=99)
    repo.on_shelf("set", "late", tags={"revision": "admin"})
    module(2)

    assert repo.drift().drift == {
        "shelf_item.coded": ["size"],
        "shelf_item.late": ["tags.revision"],
    }


def test_a_change_that_was_made_by_hand_already_only_updates_the_state(repo: TofuRepo) -> None:
    repo.module(item("db", size=1), item("old"))
    repo.put_out()
    repo.on_shelf("set", "db", size=2)
    repo.on_shelf("remove", "old")
    repo.module(item("db", size=2))
    before = repo.items()

    assert "only updates the state" in repo.preview().notes
    assert repo.deploy(None).row["outcome"] == "deployed"
    assert (repo.items(), list(repo.state()), repo.state()["shelf_item.db"]["size"]) == (before, ["shelf_item.db"], 2)


def test_a_change_of_the_provider_alone_is_pending(repo: TofuRepo) -> None:
    providers = [f'provider "shelf" {{\n alias = "{name}"\n dir = "{repo.machine / name}"\n}}' for name in "ab"]
    repo.module(*providers, item("db", "provider = shelf.a"))
    repo.put_out()
    repo.module(*providers, item("db", "provider = shelf.b"))

    assert repo.preview().changes == {"shelf_item.db": "create"}


def test_another_value_than_the_approved_one_is_not_deployed(repo: TofuRepo) -> None:
    repo.module('variable "password" { sensitive = true }', item("db", "password = var.password"))
    repo.put_out(TF_VAR_password=f"{SECRET}-0")
    before = repo.items()
    approved = repo.preview(TF_VAR_password=f"{SECRET}-1").row

    moved = repo.deploy(approved["hash"], TF_VAR_password=f"{SECRET}-2")

    assert (moved.code, moved.row["outcome"], moved.argv("apply"), repo.items()) == (1, "moved", [], before)
    assert repo.deploy(approved["hash"], TF_VAR_password=f"{SECRET}-1").code == 0
    assert repo.items()["db"]["password"] == f"{SECRET}-1"


def test_a_deploy_goes_to_its_own_workspace_whatever_the_job_has_set(repo: TofuRepo) -> None:
    repo.write("app/main.tf", 'resource "terraform_data" "where" { input = terraform.workspace }')
    repo.configure(*(repo.stack("app", {"name": name}, workspace=name) for name in ("prod", "staging")))

    repo.put_out(stack="app:prod", TF_WORKSPACE="staging")

    assert repo.state("prod")["terraform_data.where"]["input"]["value"] == "prod"
    assert (repo.state(), repo.state("staging")) == ({}, {})
    assert [row["state"] for row in repo.preview().rows.values()] == ["in-sync", "pending"]


def test_outputs_alone_are_pending_until_the_state_has_them(repo: TofuRepo) -> None:
    for value in (f"{CANARY}-1", f"{CANARY}-2"):
        repo.write("app/main.tf", f'output "url" {{ value = "{value}" }}')
        assert repo.put_out().row["outcome"] == "deployed"
        assert value in repo.state_file.read_text()
    repo.write("app/main.tf", f'output "url" {{\n value = "{value}"\n sensitive = true\n}}')
    assert repo.put_out().changes == {"output.url": "update"}
    repo.write("app/main.tf", "")
    assert repo.put_out().changes == {"output.url": "delete"}
    assert repo.preview().row["state"] == "in-sync"
