"""Units whose states are in an S3 backend, for which moto stands in."""

import json
import sys

import pytest

from tests.live.opentofu import moto
from tests.live.terragrunt.repo import UnitsRepo

pytestmark = pytest.mark.live

_ROOT = """
terraform { source = "${get_parent_terragrunt_dir()}/modules//part" }
remote_state {
  backend = "s3"
  config = {
    bucket                 = get_env("BUCKET")
    key                    = "${path_relative_to_include()}.tfstate"
    region                 = get_env("AWS_REGION")
    use_path_style         = true
    skip_bucket_versioning = true
  }
}
inputs = { team = "shop" }
"""


def test_units_read_each_other_in_s3_and_no_preview_creates_a_bucket(repo: UnitsRepo) -> None:
    repo.write("root.hcl", _ROOT)
    repo.append("modules/part/main.tf", 'terraform {\n  backend "s3" {}\n}')

    with moto.running(repo.machine) as aws:
        repo.environment |= aws.environment | {"BUCKET": moto.BUCKET, "TG_BACKEND_BOOTSTRAP": "true"}
        assert repo.preview("live/network", BUCKET="absent").row["state"] == "preview-failed"
        assert [bucket["Name"] for bucket in aws.call("s3", "list_buckets")["Buckets"]] == [moto.BUCKET]

        repo.deploy_all("live/network", "live/database")
        state = aws.call("s3", "get_object", Bucket=moto.BUCKET, Key="live/database.tfstate")["Body"]
        assert "shop: database in network-1" in state


def test_state_that_the_backend_does_not_take_is_kept(repo: UnitsRepo) -> None:
    repo.write("root.hcl", _ROOT)
    with moto.running(repo.machine) as aws:
        repo.environment |= aws.environment | {"BUCKET": moto.BUCKET}
        delete_bucket = f"import urllib.request as r; r.urlopen(r.Request('{aws.url}/{moto.BUCKET}', method='DELETE'))"
        arguments = f'interpreter = {json.dumps([sys.executable, "-c"])}\ncommand = "{delete_bucket}"'
        resource = f'resource "terraform_data" "last" {{\nprovisioner "local-exec" {{\n{arguments}\n}}\n}}'
        repo.append("modules/part/main.tf", f'terraform {{\n  backend "s3" {{}}\n}}\n{resource}')

        answer = repo.deploy(repo.preview("live/network").row["hash"], stack="live/network")
    assert (answer.row["outcome"], "live/network/errored.tfstate" in answer.notes) == ("failed", True)
    assert "shop: network" in (repo.root / "live/network/errored.tfstate").read_text()
