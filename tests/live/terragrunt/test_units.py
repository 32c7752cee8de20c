"""Terragrunt's units from nothing to deployed and destroyed, with the real tools."""

import json
import shutil

import pytest

from tests.live.opentofu.repo import PROVIDERS, item
from tests.live.terragrunt.repo import UnitsRepo

pytestmark = pytest.mark.live

NETWORK, DATABASE, APP = "live/network", "live/database", "live/app"
MODULE = "modules/part/main.tf"


def test_three_levels_go_from_nothing_to_deployed_and_back(repo: UnitsRepo) -> None:
    rows = repo.preview().rows
    assert {stack: (row["state"], bool(row.get("hash"))) for stack, row in rows.items()} == {
        NETWORK: ("pending", True),
        DATABASE: ("waiting", False),
        APP: ("waiting", False),
    }

    # Only Terragrunt can tell this dependency, and by their ids the units would go in the wrong order.
    repo.edit(f"{APP}/terragrunt.hcl", '"../database"', '"../${lower("DATABASE")}"')
    assert list(repo.deploy_all().items()) == [(NETWORK, "deployed"), (DATABASE, "deployed"), (APP, "deployed")]
    assert repo.deployed_input("app") == "shop: app in database-1"

    repo.configure(*({"path": path, "tool": "terragrunt", "destroy": True} for path in (APP, DATABASE, NETWORK)))
    assert list(repo.deploy_all()) == [APP, DATABASE, NETWORK]
    assert {row["state"] for row in repo.preview().rows.values()} == {"in-sync"}


@pytest.mark.parametrize("tool", ["terraform"])
def test_an_approval_covers_all_parts_of_a_unit_in_any_checkout(repo: UnitsRepo) -> None:
    generate = 'generate "extra" {\npath = "extra.tf"\nif_exists = "overwrite"\ncontents = file("extra.txt")\n}'
    repo.append(f"{NETWORK}/terragrunt.hcl", generate)
    repo.write(f"{NETWORK}/extra.txt", "locals { unused = 1 }")
    repo.append(MODULE, 'variable "directory" {}\nresource "terraform_data" "path" { input = path.module }')
    repo.edit("root.hcl", '{ team = "shop" }', '{ team = "shop", directory = get_terragrunt_dir() }')
    repo.deploy_all(NETWORK)
    repo.edit("root.hcl", '"shop"', '"sales"')
    hashes = [repo.preview(NETWORK).row["hash"]]

    repo.root = shutil.move(repo.root, repo.root.with_name("elsewhere"))
    repo.append("root.hcl", "# A comment")
    assert repo.preview(NETWORK).row["hash"] == hashes[0]

    for name, old, new in [
        ("root.hcl", '"sales"', '"support"'),
        (f"{NETWORK}/extra.txt", "1", "2"),
        (MODULE, 'variable "directory" {}', 'variable "directory" { type = string }'),
    ]:
        repo.edit(name, old, new)
        hashes.append(repo.preview(NETWORK).row["hash"])
    assert len(set(hashes)) == len(hashes)


def test_hooks_run_once_and_no_lock_file_is_left(repo: UnitsRepo) -> None:
    log = repo.machine / "hooks"
    repo.append(MODULE, PROVIDERS + item("db", "size = var.size") + 'variable "size" {}')
    repo.write("size.tfvars", "size = 7")
    repo.write("hook.sh", f'echo "$1" >> {log}; echo not JSON; [ ! -e {log}.fails ]')
    script = '"sh", "${get_parent_terragrunt_dir()}/hook.sh"'
    hooks = "".join(
        f'before_hook "{name}" {{\ncommands = ["{name}"]\nexecute = [{script}, "{name}"]\n}}\n'
        for name in ("init", "plan", "apply")
    )
    var_file = '["${get_parent_terragrunt_dir()}/size.tfvars"]'
    extra = f'extra_arguments "size" {{\ncommands = ["plan", "apply"]\nrequired_var_files = {var_file}\n}}\n'
    repo.edit("root.hcl", "terraform {\n", f"terraform {{\n{hooks}{extra}")

    assert repo.deploy_all(NETWORK) == {NETWORK: "deployed"}
    assert (repo.items()["db"]["size"], log.read_text().split()) == (7, ["init", "plan", "plan", "apply"])

    log.with_suffix(".fails").touch()
    assert repo.preview(NETWORK).row["reason"]["names"] == {"hook": "init"}


def test_deep_merge_keeps_real_values_that_are_empty(repo: UnitsRepo) -> None:
    repo.append(MODULE, 'output "settings" { value = { text = "", list = [], flag = false, number = 0 } }')
    mocks = '{ settings = { text = "mock-text", list = ["mock-item"], flag = true, number = 1 } }'
    unit = f"{DATABASE}/terragrunt.hcl"
    repo.edit(unit, '{ id = "mock-id" }', f'{mocks}\nmock_outputs_merge_strategy_with_state = "deep_map_only"')
    repo.edit(unit, "dependency.network.outputs.id", "jsonencode(dependency.network.outputs.settings)")

    repo.deploy_all(NETWORK, DATABASE)
    settings = json.loads(repo.deployed_input("database").partition(" in ")[2])
    assert settings == {"text": "", "list": [], "flag": False, "number": 0}
