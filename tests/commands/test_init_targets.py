"""What ``init`` writes for environments, helmfiles and encrypted files."""

import io
from pathlib import Path

import pytest
import yaml

from sluiceway.commands.arguments import Arguments
from sluiceway.commands.init.command import WORKFLOW, run
from sluiceway.commands.output import Output
from sluiceway.config.discovery import Discovered, discover

CHART = "apiVersion: v2\nname: web\nversion: 1.0.0\n"
MANIFEST = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"
ENCRYPTED = "password: ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]\nsops:\n  mac: x\n"
BACKEND = 'terraform {\n  backend "local" {}\n}\n'


class Initialised:
    """A repo after ``init``. Its ``sluiceway.yaml`` is valid."""

    def __init__(self, root: Path, files: dict[str, str]) -> None:
        for name, content in files.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(content)
        printed = io.StringIO()
        assert run(Arguments(root=root), Output(printed), force=False, action=None) == 0

        discovered = discover(root)
        assert isinstance(discovered, Discovered), discovered
        self.stacks = {stack.id: stack for stack in discovered.stacks}
        self.printed = printed.getvalue()
        text = (root / "sluiceway.yaml").read_text()
        self.config = yaml.safe_load(text)
        self.comments = " ".join(text.replace("#", "").split())
        self.workflow = (root / WORKFLOW).read_text()


@pytest.mark.parametrize(
    ("files", "ids"),
    [
        ({"web/Chart.yaml": CHART, "web/values-dev.yaml": "a: 1", "web/values-prod.yaml": "a: 2"}, "web:{}"),
        ({"infra/main.tf": BACKEND, "infra/dev.tfvars": "", "infra/prod.tfvars": ""}, "infra:{}"),
        ({"infra/Pulumi.yaml": "name: a", "infra/Pulumi.dev.yaml": "", "infra/Pulumi.prod.yaml": ""}, "infra:{}"),
        (
            {
                "base/a.yaml": MANIFEST,
                "base/kustomization.yaml": "resources: [a.yaml]",
                "overlays/dev/kustomization.yaml": "resources: [../../base]\nnamespace: dev",
                "overlays/prod/kustomization.yaml": "resources: [../../base]\nnamespace: prod",
            },
            "overlays/{}",
        ),
    ],
)
def test_environments_become_targets(tmp_path, files, ids):
    repo = Initialised(tmp_path, files)
    assert len(repo.config["stacks"]) == 1
    assert {stack.target: stack.id for stack in repo.stacks.values()} == {
        target: ids.format(target) for target in ("dev", "prod")
    }
    assert "sops" not in repo.workflow


def test_var_files_are_not_paired_with_workspaces_if_backend_files_exist(tmp_path):
    files = {"main.tf": BACKEND, "dev.tfvars": "", "prod.tfvars": "", "prod.tfbackend": 'path = "prod"'}
    assert [stack.options for stack in Initialised(tmp_path, files).stacks.values()] == [{}]


def test_encrypted_values_go_to_their_environment_and_the_workflow_gets_sops(tmp_path):
    files = {"web/Chart.yaml": CHART, "web/values-dev.yaml": "a: 1", "web/values-prod.yaml": "a: 2"}
    repo = Initialised(tmp_path, files | {"web/secrets.yaml": ENCRYPTED, "web/secrets-prod.yaml": ENCRYPTED})
    assert [stack.options["valuesFiles"] for stack in repo.stacks.values()] == [
        ["values-dev.yaml", "secrets.yaml"],
        ["values-prod.yaml", "secrets.yaml", "secrets-prod.yaml"],
    ]
    assert repo.workflow.count("name: Install sops") == 1
    assert "SOPS_AGE_KEY" in repo.printed
    pull_request_jobs = repo.workflow.partition("# The two jobs below")[2]
    assert ("SOPS_AGE_KEY" in pull_request_jobs, "--skip" in pull_request_jobs) == (False, True)


def test_encrypted_manifest_is_part_of_its_stack(tmp_path):
    secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  " + ENCRYPTED
    repo = Initialised(tmp_path, {"app/a.yaml": MANIFEST, "app/secret.yaml": secret})
    assert list(repo.stacks) == ["app"]
    assert "name: Install sops" in repo.workflow


HELMFILE = """\
environments:
  dev: {kubeContext: kind, values: [{cache: {enabled: false}}]}
  prod: {kubeContext: eks, values: [{cache: {enabled: true}}]}
---
repositories:
  - {name: stable, url: "https://user:hunter2@charts.example.com"}
  - {name: registry, url: registry.example.com/charts, oci: true}
helmDefaults: {timeout: 601, historyMax: 3}
commonLabels: {team: a}
releases:
  - {name: db, namespace: data, chart: stable/postgres, version: 1.2.3, createNamespace: false, wait: false}
  - {name: cache, namespace: data, chart: registry/redis, version: 2.0.0, condition: cache.enabled}
  - name: web
    namespace: shop
    chart: ../web
    needs: [data/db]
    values:
      - {image: {tag: early, name: web}, script: "echo ${HOME}"}
      - values.yaml
      - {ratio: 0.5, n: yes, hosts: [a], labels: {example.com/team: a}}
    secrets: [secrets.yaml]
    set:
      - {name: replicas, value: "2"}
      - {name: tag, value: 1.10}
      - {name: unset, value: null}
      - {name: build, value: 1234567}
      - {name: 'notes.a\\.b', values: [x, true]}
    setString: [{name: port, value: 80}]
"""


def test_helmfile_is_taken_over(tmp_path):
    files = {"deploy/helmfile.yaml": HELMFILE, "deploy/values.yaml": "image: {tag: late}", "web/Chart.yaml": CHART}
    repo = Initialised(tmp_path, files | {"deploy/secrets.yaml": ENCRYPTED})
    names = ["cache-prod", "db-dev", "db-prod", "web-dev", "web-prod"]
    assert list(repo.stacks) == [f"deploy:{name}" for name in names]
    assert len(repo.config["stacks"]) == 3
    assert repo.stacks["deploy:cache-prod"].options["chart"] == "oci://registry.example.com/charts/redis"
    assert repo.stacks["deploy:db-dev"].options == {
        "release": "db",
        "namespace": "data",
        "context": "kind",
        "chart": "postgres",
        "repository": "https://charts.example.com",
        "version": "1.2.3",
        "wait": False,
        "timeout": 11,
    }

    web = repo.stacks["deploy:web-prod"]
    assert (web.depends_on, web.options["context"]) == (("deploy:db-prod",), "eks")
    assert web.options["valuesFiles"] == ["values.yaml", "secrets.yaml"]
    assert {setting.key: setting.literal for setting in web.settings} == {
        "image.name": "web",
        "script": "echo ${HOME}",
        "ratio": 0.5,
        "n": "yes",
        "tag": "1.10",
        "hosts": ["a"],
        'labels["example.com/team"]': "a",
        "replicas": 2,
        "build": "1234567",
        'notes["a.b"]': ["x", True],
        "port": "80",
    }
    assert all(word in repo.comments for word in ("historyMax", "commonLabels", "login"))
    assert "hunter2" not in repo.comments


@pytest.mark.parametrize(
    ("keys", "reason"),
    [
        ('values: ["{{ .Environment.Name }}.yaml"]', "a helmfile that uses templates"),
        ("values: [values.yaml.gotmpl]", "has values in the template values.yaml.gotmpl"),
        ("values: [missing.yaml]", "has a values file that is not in the repo"),
        ("values: [{a: 'ref+vault://a'}]", "has `ref+` references"),
        ("set: [{name: 'a[0]', value: b}]", "sets `a[0]` from a file or inside a list"),
        ("jsonPatches: [{}]", "uses `jsonPatches`"),
        ("installed: false", "has `installed: false`"),
        ("condition: a.enabled", "has a `condition`"),
    ],
)
def test_chart_is_never_proposed_without_its_values(tmp_path, keys, reason):
    helmfile = f"releases: [{{name: web, chart: ./web, {keys}}}]"
    repo = Initialised(tmp_path, {"helmfile.yaml": helmfile, "values.yaml.gotmpl": "", "web/Chart.yaml": CHART})
    assert repo.stacks == {}
    assert reason in repo.comments
    assert "helmfile.yaml" in repo.printed
