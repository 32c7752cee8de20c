"""What ``init`` installs: each job has a new data directory, and the checkout stays as the user's own tool needs it."""

import hashlib
import re
import subprocess
import zipfile
from pathlib import Path

import pytest

from recorder import tools
from tests.live.opentofu.repo import PROVIDERS, TofuRepo, item, need

pytestmark = pytest.mark.live

LOCK_FILE = ".terraform.lock.hcl"
PARTIAL_BACKEND = 'terraform {\n  backend "local" {}\n}\n'


@pytest.fixture(scope="session")
def package(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The test provider as a registry serves it: zipped."""
    provider = tools.need("provider-shelf").path
    version, platform = provider.parts[-3:-1]
    (folder := tmp_path_factory.mktemp("packed") / "example.test/acme/shelf").mkdir(parents=True)
    with zipfile.ZipFile(file := folder / f"terraform-provider-shelf_{version}_{platform}.zip", "w") as archive:
        archive.write(provider, provider.name)
    return file


@pytest.fixture
def packed(repo: TofuRepo, package: Path) -> TofuRepo:
    config = repo.machine / "packed.tfrc"
    config.write_text(f'provider_installation {{\n  filesystem_mirror {{ path = "{package.parents[3]}" }}\n}}\n')
    repo.environment["TF_CLI_CONFIG_FILE"] = str(config)
    return repo


def own_tool(repo: TofuRepo, *arguments: str, directory: str = "app", **environment: str) -> None:
    """Run the tool as the user does in the same checkout. It must succeed."""
    process = subprocess.run(
        [need(repo.tool), *arguments],
        cwd=repo.root / directory,
        env={**repo.environment, "TMPDIR": str(repo.machine), **environment},
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    assert process.returncode == 0, process.stdout + process.stderr


def remote_module(repo: TofuRepo, name: str, word: str) -> str:
    with zipfile.ZipFile(repo.machine / f"{name}.zip", "w") as archive:
        archive.writestr(
            "main.tf", PROVIDERS + item("m", "tags = { path = path.module }") + 'module "in" { source = "./in" }'
        )
        archive.writestr("in/main.tf", f'resource "terraform_data" "a" {{ input = "${{path.module}} {word}" }}')
    return f'module "m" {{ source = "file://{repo.machine}/{name}.zip" }}\n'


def test_a_local_backend_keeps_its_workspaces_from_job_to_job(repo: TofuRepo) -> None:
    repo.write("app/main.tf", PARTIAL_BACKEND + 'resource "terraform_data" "a" {}\n')
    repo.configure(*(repo.stack("app", {"name": name}, workspace=name) for name in ("prod", "new")))
    repo.put_out(stack="app:prod")

    answer = repo.preview()

    assert {name: row["state"] for name, row in answer.rows.items()} == {"app:prod": "in-sync", "app:new": "pending"}
    assert "Error" not in answer.err


def test_the_last_object_of_a_provider_is_deleted_in_a_workspace(repo: TofuRepo) -> None:
    repo.only(workspace="prod")
    repo.module(item("old"), 'resource "terraform_data" "a" {}')
    repo.put_out()
    repo.write("app/main.tf", 'resource "terraform_data" "a" {}')

    assert (repo.put_out().changes, repo.items()) == ({"shelf_item.old": "delete"}, {})


def test_the_users_own_tool_works_between_runs_with_a_remote_module(packed: TofuRepo) -> None:
    packed.write("app/main.tf", remote_module(packed, "v1", "one"))
    packed.put_out()
    assert packed.preview().row["state"] == "in-sync"
    assert [path for path in packed.root.rglob("*") if path.is_symlink()] == []
    own_tool(packed, "init")
    own_tool(packed, "plan", "-detailed-exitcode")

    packed.write("app/main.tf", remote_module(packed, "v2", "two"))
    assert packed.put_out().changes == {"module.m.module.in.terraform_data.a": ["input", "output"]}
    own_tool(packed, "plan", "-detailed-exitcode")


def test_the_users_backend_and_workspace_stay_selected(repo: TofuRepo) -> None:
    repo.write("app/main.tf", PARTIAL_BACKEND + remote_module(repo, "v1", "one"))
    for name in ("dev", "prod"):
        repo.write(f"app/{name}.tfbackend", f'path = "{repo.machine}/{name}"\nworkspace_dir = "{repo.machine}/{name}s"')
    repo.only(backendConfigFiles=["prod.tfbackend"])
    own_tool(repo, "init", "-backend-config=dev.tfbackend")
    own_tool(repo, "workspace", "new", "mine")
    files = [repo.root / "app/.terraform" / name for name in ("terraform.tfstate", "environment")]
    before = [file.read_bytes() for file in files]

    repo.put_out()

    assert ([file.read_bytes() for file in files], (repo.machine / "prod").exists()) == (before, True)


def test_a_lock_file_from_another_platform_stays_as_it_is(packed: TofuRepo, package: Path) -> None:
    packed.module(item("db"))
    own_tool(packed, "init")  # the provider in .terraform will not match what the lock file says
    checksums = f'"h1:{"A" * 43}=", "zh:{hashlib.sha256(package.read_bytes()).hexdigest()}",'
    lock_file = packed.root / "app" / LOCK_FILE
    committed = re.sub('"h1:.*', checksums, lock_file.read_text()).replace("\n", "\r\n").encode()
    lock_file.write_bytes(committed)

    answer = packed.put_out()

    assert (lock_file.read_bytes(), list(packed.items())) == (committed, ["db"])
    assert "not pinned" not in answer.notes


@pytest.mark.parametrize("with_cache", [False, True])
def test_stacks_plan_concurrently_with_one_copy_of_a_provider(packed: TofuRepo, with_cache: bool) -> None:
    for name in "abcd":
        packed.write(f"{name}/main.tf", PROVIDERS + item(name))
    packed.configure(*map(packed.stack, "abcd"))
    (cache := packed.machine / "cache").mkdir()
    packed.environment |= {"TF_PLUGIN_CACHE_DIR": str(cache)} if with_cache else {}
    copies = packed.machine / "copies"
    find = f'find {packed.temporary} {cache} {packed.root} -type f -name "terraform-provider-*"'
    packed.hook(f'[ "$1" != init ] || {find} 2>/dev/null | wc -l >> {copies}')

    for _ in ("without lock files", "with them"):
        answer = packed.preview("--concurrency=4")
        assert [row["state"] for row in answer.document["stacks"]] == ["pending"] * 4
        assert max(map(int, copies.read_text().split())) == 1
