"""The guide to ``examples/system`` is followed on two clusters, which are inspected after each section.

REWRITE_PAGES=1 writes the current output into the page; review the diff.
"""

import base64
import json
import re
import shlex
import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from recorder import tools
from recorder.clusters.local import LocalCluster
from tests.live.opentofu.repo import LIVE
from tests.live.reader import Reader, wants_rewriting
from tests.live.server import Server
from tests.live.test_pages import MINOR, clusters, merge_kubeconfigs  # noqa: F401 - `clusters` is a fixture
from tests.pages import ROOT, SYSTEM
from tests.recorded import CLIENTS, HELMS

pytestmark = pytest.mark.live

EXAMPLE = ROOT / "examples" / "system"
PROGRAMS = {
    "tofu": ("opentofu", LIVE["opentofu"]),
    "helm": ("helm", HELMS[MINOR]),
    "kubectl": ("kubectl", CLIENTS[MINOR]),
    "sops": ("sops", tools.FLOORS["sops"]),
    "age-keygen": ("age-keygen",),
}


@dataclass(frozen=True)
class Target:
    """One target's cluster, and the secrets that its state and its SOPS files contain."""

    name: str
    server: Server
    reader: Reader

    def read_workloads(self) -> dict[str, tuple[str, str, int]]:
        """Return the image, the database's address and the number of ready pods of each Deployment."""
        workloads = {}
        for name in self.server.names("apps/v1", "Deployment", "shop"):
            deployment = self._get("apps/v1", "Deployment", name)
            [container] = deployment["spec"]["template"]["spec"]["containers"]
            [host] = container["env"]
            workloads[name] = (container["image"], host["value"], deployment["status"]["readyReplicas"])
        return workloads

    def read_deployed_secrets(self) -> dict[str, dict[str, str]]:
        secrets = {}
        for name in ("web", "worker"):
            data = self._get("v1", "Secret", name)["data"]
            secrets[name] = {key: base64.b64decode(value).decode() for key, value in data.items()}
        return secrets

    def read_source_secrets(self) -> dict[str, dict[str, str]]:
        state = self.reader.directory / "infra" / "terraform.tfstate.d" / self.name / "terraform.tfstate"
        password = json.loads(state.read_bytes())["outputs"]["db_password"]["value"]
        token = self._decrypt(f"charts/web/secrets-{self.name}.yaml")["apiToken"]
        return {
            "web": {"DB_PASSWORD": password, "API_TOKEN": token},
            "worker": {"DB_PASSWORD": password, **self._decrypt("worker/secrets.env")},
        }

    def _decrypt(self, name: str) -> dict[str, str]:
        return json.loads(self.reader.run(f"sops decrypt --output-type json {name}"))

    def _get(self, api_version: str, kind: str, name: str) -> dict[str, Any]:
        live_object = self.server.get(api_version, kind, "shop", name)
        assert live_object is not None, f"{self.name} has no {kind} {name}"
        return live_object


@pytest.fixture
def reader(clusters: list[LocalCluster], tmp_path: Path) -> Reader:  # noqa: F811 - the imported fixture
    """A reader in a copy of the example, whose tools write their command lines to ``calls``."""
    programs = {}
    for name, requirement in PROGRAMS.items():
        program = shlex.quote(str(tools.need(*requirement).path))
        programs[name] = tmp_path / name
        programs[name].write_text(f'#!/bin/sh\necho {name} "$@" >> {tmp_path / "calls"}\nexec {program} "$@"\n')
        programs[name].chmod(0o755)

    kubeconfig = tmp_path / "kubeconfig"
    kubeconfig.write_text(json.dumps(merge_kubeconfigs(clusters)))
    environment = {"HOME": str(tmp_path / "home"), "TMPDIR": str(tmp_path), "KUBECONFIG": str(kubeconfig)}
    reader = Reader(tmp_path / "repo", programs, environment, rewrites=wants_rewriting())
    shutil.copytree(EXAMPLE, reader.directory, dirs_exist_ok=True)
    return reader


def test_system_is_brought_up_and_changed(reader: Reader, clusters: list[LocalCluster], tmp_path: Path) -> None:  # noqa: F811
    staging = Target("staging", Server(clusters[0]), reader)
    prod = Target("prod", Server(clusters[1]), reader)
    sections = re.split(r"^## ", SYSTEM.read_text(encoding="utf-8"), flags=re.MULTILINE)
    sections_by_heading = {section.partition("\n")[0]: section for section in sections}

    def follow(heading: str) -> None:
        reader.check(SYSTEM, sections_by_heading.pop(heading))

    follow("The file")
    assert (reader.directory / "sluiceway.yaml").read_text() == (EXAMPLE / "sluiceway.yaml").read_text()

    follow("From nothing to running")
    prod_workloads = workloads("nginx:1.29", "pg17.prod.internal", web_replicas=3)
    assert staging.read_workloads() == workloads("nginx:1.29", "pg17.staging.internal")
    assert prod.read_workloads() == prod_workloads
    secrets = [target.read_source_secrets() for target in (staging, prod)]
    assert [target.read_deployed_secrets() for target in (staging, prod)] == secrets

    follow("A new tag")
    assert staging.read_workloads() == workloads("nginx:1.30", "pg17.staging.internal")

    follow("A changed output")
    assert staging.read_workloads() == workloads("nginx:1.30", "pg18.staging.internal")
    assert prod.read_workloads() == prod_workloads

    follow("Drift")
    assert prod.read_workloads() == prod_workloads
    assert [target.read_deployed_secrets() for target in (staging, prod)] == secrets

    assert [heading for heading, section in sections_by_heading.items() if "```" in section] == []
    values = {value for by_name in secrets for data in by_name.values() for value in data.values()}
    assert len(values) == 5, "each target has its own password and token"
    assert_nowhere({*values, reader.environment["SOPS_AGE_KEY"].split()[-1]}, reader.transcript, tmp_path)


def workloads(image: str, host: str, web_replicas: int = 1) -> dict[str, tuple[str, str, int]]:
    return {"web": (image, host, web_replicas), "worker": (image, host, 1)}


def assert_nowhere(secrets: set[str], transcript: str, machine: Path) -> None:
    """Search the output, and all files but the states: reports, command lines, the checkout, home and TMPDIR."""
    files = [path for path in machine.rglob("*") if path.is_file() and ".tfstate" not in path.name]
    contents = {str(path.relative_to(machine)): path.read_bytes() for path in files}
    assert {"calls", "repo/preview.json", "repo/drift.json"} <= contents.keys()
    contents["the output"] = transcript.encode()

    forms = [form for secret in secrets for form in (secret.encode(), base64.b64encode(secret.encode()))]
    assert [name for name, content in contents.items() if any(form in content for form in forms)] == []
