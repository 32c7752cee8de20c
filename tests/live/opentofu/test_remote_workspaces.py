"""Workspaces in an S3 backend, for which moto stands in."""

import pytest

from tests.live.opentofu import moto
from tests.live.opentofu.repo import TofuRepo, item

pytestmark = pytest.mark.live


def test_reading_outputs_creates_no_workspace_in_a_remote_backend(repo: TofuRepo) -> None:
    settings = {"size": {"stack": "net", "output": "size"}}
    repo.configure(repo.stack("net", workspace="prod"), repo.stack(entry={"set": settings}))
    backend = f'backend "s3" {{\nbucket = "{moto.BUCKET}"\nkey = "net"\nuse_path_style = true\n}}'
    repo.write("net/main.tf", f'terraform {{\n{backend}\n}}\noutput "size" {{ value = 5 }}')
    repo.module('variable "size" {}', item("db", "size = var.size"))

    with moto.running(repo.machine) as aws:
        repo.environment |= aws.environment
        assert repo.preview("app").row["state"] == "waiting"
        assert aws.call("s3", "list_objects_v2", Bucket=moto.BUCKET)["KeyCount"] == 0

        repo.put_out(stack="net")
        assert repo.preview("app").changes == {"shelf_item.db": "create"}
