"""A stand-in for AWS on loopback, and a machine whose tools know no other AWS."""

import json
import re
import subprocess
import time
import urllib.request
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from recorder import tools

NEEDED = [tools.AWS_PROVIDER, tools.MOTO]
"""What ``.ci/run`` installs."""

REGION = "eu-west-1"
BUCKET = "tfstate"
START_SECONDS = 60.0

_CLIENT = """
import boto3, functools, json, sys
client = functools.cache(boto3.client)
for line in sys.stdin:
    service, operation, parameters = json.loads(line)
    try:
        answer = getattr(client(service), operation)(**parameters)
    except Exception as error:
        answer = {"failed": str(error)}
    print(json.dumps(answer, default=lambda value: value.read().decode() if hasattr(value, "read") else str(value)))
"""
"""Runs in moto's environment, which has boto3, and makes one call for each line."""


def root_module(key: str = "app") -> str:
    """Return the start of a root module whose state and lock are in moto's S3."""
    return f"""
terraform {{
  required_providers {{
    aws = {{ source = "registry.terraform.io/hashicorp/aws" }}
  }}
  backend "s3" {{
    bucket         = "{BUCKET}"
    key            = "{key}.tfstate"
    use_lockfile   = true
    use_path_style = true
  }}
}}
provider "aws" {{
  s3_use_path_style = true
}}
"""


def provider() -> Path:
    """Return the provider's program."""
    return tools.need(tools.AWS_PROVIDER, tools.FLOORS[tools.AWS_PROVIDER]).path


def use_mirror(directory: Path, mirror: Path | None = None) -> dict[str, str]:
    """Write a CLI configuration with one mirror, by default conda-forge's, and return the variable that names it."""
    config = directory / "aws.tfrc"
    path = json.dumps(str(mirror or provider().parents[5]))
    config.write_text(f"provider_installation {{\n  filesystem_mirror {{\n    path = {path}\n  }}\n}}\n", "utf-8")
    return {"TF_CLI_CONFIG_FILE": str(config)}


def _environment(url: str) -> dict[str, str]:
    return {
        "AWS_ENDPOINT_URL": url,
        "AWS_REGION": REGION,
        "AWS_DEFAULT_REGION": REGION,
        "AWS_ACCESS_KEY_ID": "fake",
        "AWS_SECRET_ACCESS_KEY": "fakefakefake",
        "AWS_EC2_METADATA_DISABLED": "true",
        "AWS_MAX_ATTEMPTS": "2",
        "AWS_CONFIG_FILE": "/dev/null",
        "AWS_SHARED_CREDENTIALS_FILE": "/dev/null",
        # A call that ignores the endpoint, or puts a prefix before its host, stays on loopback too.
        "HTTP_PROXY": url,
        "HTTPS_PROXY": url,
        "NO_PROXY": "127.0.0.1",
    }


@dataclass(frozen=True)
class Moto:
    """A running server, and a client with which to look at it and change things by hand."""

    url: str
    client: "subprocess.Popen[str]"

    @property
    def environment(self) -> dict[str, str]:
        """The variables that send the tools here."""
        return _environment(self.url)

    def call(self, service: str, operation: str, **parameters: Any) -> Any:
        """Make a call of boto3, which must succeed."""
        assert self.client.stdin is not None
        assert self.client.stdout is not None
        print(json.dumps([service, operation, parameters]), file=self.client.stdin, flush=True)
        answer = json.loads(self.client.stdout.readline())
        assert "failed" not in answer, answer
        return answer

    def role(self, name: str, *actions: str) -> Mapping[str, str]:
        """Create a role that may do only ``actions``, and return the variables of a session of it."""
        trust = policy("sts:AssumeRole", Principal={"AWS": "*"})
        arn = self.call("iam", "create_role", RoleName=name, AssumeRolePolicyDocument=trust)["Role"]["Arn"]
        document = policy(*actions, Resource="*")
        self.call("iam", "put_role_policy", RoleName=name, PolicyName=name, PolicyDocument=document)
        session = self.call("sts", "assume_role", RoleArn=arn, RoleSessionName="job")["Credentials"]
        return {
            "AWS_ACCESS_KEY_ID": session["AccessKeyId"],
            "AWS_SECRET_ACCESS_KEY": session["SecretAccessKey"],
            "AWS_SESSION_TOKEN": session["SessionToken"],
        }

    @contextmanager
    def checking_permissions(self) -> Iterator[None]:
        """Have the server check credentials and policies, which it does not by default."""
        self._allow_unchecked_calls("0")
        try:
            yield
        finally:
            self._allow_unchecked_calls("inf")

    def _allow_unchecked_calls(self, count: str) -> None:
        url, headers = f"{self.url}/moto-api/reset-auth", {"Content-Type": "text/plain"}
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        opener.open(urllib.request.Request(url, count.encode(), headers), timeout=START_SECONDS).close()  # noqa: S310


def policy(*actions: str, **more: Any) -> str:
    """Return a policy that allows ``actions``."""
    return json.dumps({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": list(actions), **more}]})


@contextmanager
def running(directory: Path) -> Iterator[Moto]:
    """Start moto on a free port of loopback, with a bucket for states, and end it afterwards."""
    python, log = tools.need(tools.MOTO, tools.FLOORS[tools.MOTO]).path, directory / "moto.log"
    home = {"HOME": str(directory), "TMPDIR": str(directory)}
    argv = [python, "-I", "-m", "moto.server", "--host=127.0.0.1", "--port=0"]
    with log.open("wb") as output, subprocess.Popen(argv, env=home, stdout=output, stderr=output) as server:
        try:
            url = _address(server, log)
            with subprocess.Popen(
                [python, "-I", "-u", "-c", _CLIENT],
                env=home | _environment(url),
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                text=True,
            ) as client:
                moto = Moto(url, client)
                moto.call(
                    "s3", "create_bucket", Bucket=BUCKET, CreateBucketConfiguration={"LocationConstraint": REGION}
                )
                yield moto
        finally:
            server.kill()


def _address(server: "subprocess.Popen[bytes]", log: Path) -> str:
    deadline = time.monotonic() + START_SECONDS
    while not (listening := re.search(r"Running on (http://127\.0\.0\.1:\d+)\s", log.read_text("utf-8"))):
        assert server.poll() is None, log.read_text("utf-8")
        assert time.monotonic() < deadline, "moto did not start"
        time.sleep(0.1)
    return listening[1]
