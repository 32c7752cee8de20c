"""One stack's life with HashiCorp's AWS provider, its state and its lock in S3. Each row is held against moto.

A start of this provider takes seconds, so this is one story with one tool, and each command serves several ends.
"""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tests.live.opentofu import moto
from tests.live.opentofu.moto import BUCKET, Moto
from tests.live.opentofu.repo import NoCluster, TofuRepo
from tests.live.repo import SECRET

pytestmark = pytest.mark.live

ACCOUNT = "123456789012"
STATE, LOCK = "app.tfstate", "app.tfstate.tflock"
READING = [
    "sts:GetCallerIdentity",
    *(f"{service}:{verb}*" for service in ("s3", "ssm", "iam", "logs") for verb in ("Get", "Head", "List", "Describe")),
]

CODE = """
resource "aws_ssm_parameter" "key" {
  name        = "/pay/key"
  description = "DESCRIPTION"
  type        = "SecureString"
  value       = "set-me-by-hand"
  lifecycle { ignore_changes = [value] }
}
resource "aws_cloudwatch_log_group" "pay" {
  name              = "/pay/log"
  retention_in_days = 30
}
data "aws_iam_policy_document" "write" {
  statement {
    actions   = ["logs:PutLogEvents"]
    resources = [aws_cloudwatch_log_group.pay.arn]
  }
}
resource "aws_iam_policy" "write" {
  name   = "write"
  policy = data.aws_iam_policy_document.write.json
}
resource "aws_iam_policy" "read" {
  name = "read"
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "ACTION", Resource = "*" }]
  })
}
"""
PARAMETER, LOG_GROUP = "aws_ssm_parameter.key", "aws_cloudwatch_log_group.pay"
POLICIES = ("aws_iam_policy.read", "aws_iam_policy.write")


@pytest.fixture
def aws(tmp_path: Path) -> Iterator[Moto]:
    with moto.running(tmp_path) as server:
        yield server


@pytest.fixture
def repo(aws: Moto, tmp_path: Path) -> TofuRepo:
    (tmp_path / "home").mkdir()
    repo = TofuRepo(NoCluster(), None, Path(), tmp_path / "repo", "", tmp_path / "home")
    repo.environment |= aws.environment | moto.use_mirror(repo.machine)
    repo.configure({"path": "app", "tool": repo.tool})
    return repo


def write_code(repo: TofuRepo, description: str, action: str = "s3:GetObject") -> None:
    repo.write("app/main.tf", moto.root_module() + CODE.replace("DESCRIPTION", description).replace("ACTION", action))


def policy_arn(name: str) -> str:
    return f"arn:aws:iam::{ACCOUNT}:policy/{name}"


def allowed_by(aws: Moto, name: str) -> Any:
    version = aws.call("iam", "get_policy", PolicyArn=policy_arn(name))["Policy"]["DefaultVersionId"]
    answer = aws.call("iam", "get_policy_version", PolicyArn=policy_arn(name), VersionId=version)
    return answer["PolicyVersion"]["Document"]["Statement"][0]["Action"]


def objects(aws: Moto) -> dict[str, Any]:
    """Return what matters of each object, by its address."""
    value = aws.call("ssm", "get_parameter", Name="/pay/key", WithDecryption=True)["Parameter"]["Value"]
    (parameter,) = aws.call("ssm", "describe_parameters")["Parameters"]
    (log_group,) = aws.call("logs", "describe_log_groups")["logGroups"]
    return {
        PARAMETER: (parameter["Description"], value),
        LOG_GROUP: log_group["retentionInDays"],
        **{address: allowed_by(aws, address.partition(".")[2]) for address in POLICIES},
    }


def bucket(aws: Moto) -> dict[str, str]:
    """Return a digest of each object in the state's bucket, by its key."""
    return {
        entry["Key"]: entry["ETag"] for entry in aws.call("s3", "list_objects_v2", Bucket=BUCKET).get("Contents", [])
    }


def install(repo: TofuRepo, aws: Moto) -> None:
    write_code(repo, "v1")
    pending = repo.preview()
    assert pending.changes == dict.fromkeys((PARAMETER, LOG_GROUP, *POLICIES), "create")
    assert (bucket(aws), aws.call("ssm", "describe_parameters")["Parameters"]) == ({}, [])

    assert repo.deploy(pending.row["hash"]).row["outcome"] == "deployed"
    assert objects(aws) == {
        PARAMETER: ("v1", "set-me-by-hand"),
        LOG_GROUP: 30,
        "aws_iam_policy.read": "s3:GetObject",
        "aws_iam_policy.write": "logs:PutLogEvents",
    }
    assert list(bucket(aws)) == [STATE]


def preview_as_a_reader(repo: TofuRepo, aws: Moto) -> str:
    """Preview a change without any permission to write, while another run holds the lock. Return its hash."""
    aws.call(
        "ssm", "put_parameter", Name="/pay/key", Value=SECRET, Type="SecureString", Description="v1", Overwrite=True
    )
    write_code(repo, "v2")
    reader = aws.role("reader", *READING)
    aws.call("s3", "put_object", Bucket=BUCKET, Key=LOCK, Body=json.dumps({"ID": "another-run"}))
    before = objects(aws), bucket(aws)
    with aws.checking_permissions():
        pending = repo.preview(**reader)
    assert pending.row["state"] == "pending", pending.err
    assert list(pending.changes) == [PARAMETER]
    assert ("description" in pending.changes[PARAMETER], "value" in pending.changes[PARAMETER]) == (True, False)
    assert (objects(aws), bucket(aws)) == before

    aws.call("s3", "delete_object", Bucket=BUCKET, Key=LOCK)
    with aws.checking_permissions():
        refused = repo.deploy(pending.row["hash"], **reader)
    assert (refused.row["outcome"], refused.row["reason"]["detail"]) == ("failed", "denied")
    assert "not allowed to lock the state" in refused.row["reason"]["text"]
    assert "S3: PutObject" in refused.err
    assert (objects(aws), bucket(aws)) == (before[0], {STATE: before[1][STATE]})
    return str(pending.row["hash"])


def deploy_the_change(repo: TofuRepo, aws: Moto, approved: str) -> None:
    """The provider's update sends the whole parameter, and must send the value that was set by hand."""
    before = objects(aws)
    assert repo.deploy(approved).row["outcome"] == "deployed"
    assert objects(aws) == before | {PARAMETER: ("v2", SECRET)}


def repair_drift(repo: TofuRepo, aws: Moto) -> None:
    """The code changes one policy too, and the repair of the other is not known before the log group's."""
    before = objects(aws)
    aws.call("logs", "put_retention_policy", logGroupName="/pay/log", retentionInDays=7)
    for name in ("read", "write"):
        admin = moto.policy("*", Resource="*")
        aws.call("iam", "create_policy_version", PolicyArn=policy_arn(name), PolicyDocument=admin, SetAsDefault=True)
    write_code(repo, "v2", action="s3:ListBucket")
    tampered = objects(aws), bucket(aws)

    drifted = repo.drift()
    assert drifted.drift == {LOG_GROUP: ["retention_in_days"], **{address: ["policy"] for address in POLICIES}}
    assert set(drifted.changes) == {address for address, now in tampered[0].items() if now != before[address]}
    assert (objects(aws), bucket(aws)) == tampered

    assert repo.deploy(drifted.row["hash"], "--repair-drift").row["outcome"] == "deployed"
    assert objects(aws) == before | {"aws_iam_policy.read": "s3:ListBucket"}
    assert list(bucket(aws)) == [STATE]


def test_a_stack_is_installed_changed_and_repaired(repo: TofuRepo, aws: Moto) -> None:
    install(repo, aws)
    deploy_the_change(repo, aws, preview_as_a_reader(repo, aws))
    repair_drift(repo, aws)
