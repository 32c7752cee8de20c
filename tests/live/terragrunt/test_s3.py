"""Units whose states are in an S3 backend, for which moto stands in."""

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
