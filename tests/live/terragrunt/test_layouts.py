"""Other ways to lay out units, and units beside root modules."""

import json
import subprocess

import pytest

from tests.live.opentofu.repo import PROVIDERS, item
from tests.live.repo import SECRET
from tests.live.terragrunt.repo import UnitsRepo

pytestmark = pytest.mark.live

NETWORK, DATABASE, APP = "live/network", "live/database", "live/app"
MODULE = "modules/part/main.tf"

_GENERATED_BACKEND = """
terraform { source = "%s" }
generate "backend" {
  path      = "backend.tf"
  if_exists = "overwrite"
  contents  = <<-END
    terraform {
      backend "local" { path = "${get_terragrunt_dir()}/terraform.tfstate" }
    }
  END
}
inputs = { team = "shop" }
"""


def test_module_from_git_with_a_generated_backend_and_a_state_in_the_unit(repo: UnitsRepo) -> None:
    modules = (repo.root / "modules").rename(repo.machine / "modules")
    git = "git init -q && git add . && git -c user.name=a -c user.email=a@example.test commit -qm first"
    subprocess.run(["/bin/sh", "-c", git], cwd=modules, env=repo.environment, check=True)
    repo.write("root.hcl", _GENERATED_BACKEND % f"git::file://{modules}//part")

    repo.deploy_all()
    repo.edit(f"{APP}/terragrunt.hcl", '"app"', '"web"')
    repo.put_out(stack=APP)
    assert "web in database-1" in (repo.root / APP / "terraform.tfstate").read_text()


def test_drift_set_and_secret_outputs_work_as_for_a_root_module(repo: UnitsRepo) -> None:
    secret = f'output "password" {{\nvalue = "{SECRET}"\nsensitive = true\n}}'
    repo.append(MODULE, f'{PROVIDERS}variable "size" {{}}\n{item("db", "size = var.size")}{secret}')
    repo.write("reader/main.tf", 'variable "password" { sensitive = true }\noutput "size" { value = 1 }')
    unit = {"path": NETWORK, "tool": "terragrunt", "set": {"size": 3}}
    reader = repo.stack("reader", {"set": {"password": {"stack": NETWORK, "output": "password"}}})
    repo.configure(unit, reader)

    repo.put_out(stack=NETWORK)
    assert repo.preview("reader").row["state"] == "pending"
    repo.on_shelf("set", "db", size=5)
    repo.put_out("--repair-drift", stack=NETWORK)
    assert repo.items()["db"]["size"] == 3

    # The root module has taken over the unit's state.
    state = repo.root / "states" / "network.tfstate"
    repo.write("reader/main.tf", f'terraform {{\nbackend "local" {{ path = "{state}" }}\n}}')
    repo.configure(unit | {"destroy": True}, repo.stack("reader"))
    assert repo.preview(NETWORK).row["reason"]["detail"] == "state-shared"


def test_dependency_that_is_no_stack_and_credentials_from_terragrunt(repo: UnitsRepo) -> None:
    repo.deploy_all(NETWORK)
    repo.configure({"path": DATABASE, "tool": "terragrunt"})
    repo.append(MODULE, PROVIDERS + item("db"))
    # The provider can't work without this variable, which now only Terragrunt supplies.
    variables = json.dumps({"envs": {"SHELF_DIR": repo.environment.pop("SHELF_DIR")}})
    repo.environment["TG_AUTH_PROVIDER_CMD"] = str(repo.program("login", f"echo '{variables}'"))

    repo.put_out(stack=DATABASE)
    assert (repo.deployed_input("database"), list(repo.items())) == ("shop: database in network-1", ["db"])


def test_renamed_unit_is_not_destroyed(repo: UnitsRepo) -> None:
    repo.deploy_all(NETWORK)
    repo.write("live/renamed/terragrunt.hcl", (repo.root / NETWORK / "terragrunt.hcl").read_bytes())
    repo.write("states/renamed.tfstate", (repo.root / "states/network.tfstate").read_bytes())
    repo.configure(
        {"path": NETWORK, "tool": "terragrunt", "destroy": True}, {"path": "live/renamed", "tool": "terragrunt"}
    )

    row = repo.preview(NETWORK).row
    assert (row.get("hash"), row["reason"]["names"]) == (None, {"stack": "live/renamed"})
