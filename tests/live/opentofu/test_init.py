"""Each job has a new data directory, and several stacks share its plugin cache."""

import zipfile

import pytest

from recorder import tools
from tests.live.opentofu.repo import PROVIDERS, TofuRepo, item

pytestmark = pytest.mark.live


def test_a_local_backend_keeps_its_workspaces_from_job_to_job(repo: TofuRepo) -> None:
    repo.write("app/main.tf", 'terraform {\n  backend "local" {}\n}\nresource "terraform_data" "a" {}\n')
    repo.only(workspace="prod")
    repo.put_out()

    assert repo.preview().row["state"] == "in-sync"


def test_the_path_of_a_fetched_module_is_no_change(repo: TofuRepo) -> None:
    with zipfile.ZipFile(repo.machine / "module.zip", "w") as archive:
        archive.writestr("main.tf", 'resource "terraform_data" "a" { input = path.module }\n')
    repo.write("app/main.tf", f'module "m" {{ source = "file://{repo.machine}/module.zip" }}\n')
    repo.put_out()

    assert repo.preview().row["state"] == "in-sync"


def test_stacks_without_lock_files_plan_side_by_side_with_a_packed_provider(repo: TofuRepo) -> None:
    provider, mirror = tools.need("provider-shelf").path, repo.machine / "packed"
    version, platform = provider.parts[-3:-1]
    (folder := mirror / "example.test/acme/shelf").mkdir(parents=True)
    with zipfile.ZipFile(folder / f"terraform-provider-shelf_{version}_{platform}.zip", "w") as archive:
        archive.write(provider, provider.name)
    config = repo.machine / "packed.tfrc"
    config.write_text(f'provider_installation {{\n  filesystem_mirror {{ path = "{mirror}" }}\n}}\n')
    for name in "abcd":
        repo.write(f"{name}/main.tf", PROVIDERS + item(name))
    repo.configure(*map(repo.stack, "abcd"))

    answer = repo.preview("--concurrency=4", TF_CLI_CONFIG_FILE=str(config))

    assert [row["state"] for row in answer.document["stacks"]] == ["pending"] * 4
