"""What ``sluiceway init`` writes for Pulumi's projects."""

import os
import subprocess

import pytest
import yaml

from sluiceway.adapters.pulumi.job_steps import build_job_steps
from sluiceway.config.discovery import discover
from tests.adapters.kubectl.test_proposals import app
from tests.adapters.opentofu.test_init import Initialised
from tests.commands.test_init import begun
from tests.fakes import pulumi_project, write_files


def test_stacks_get_an_entry_samples_are_ignored_and_nothing_is_said_of_kubernetes(tmp_path):
    for path in ("infra", "examples", "examples/[a]", "tests/one"):
        write_files(tmp_path, pulumi_project(path, "dev", "1.10"))
    write_files(tmp_path, pulumi_project("bare"))
    assert begun(tmp_path) == {"infra": "pulumi"}
    assert [(it.id, it.origin) for it in discover(tmp_path).stacks] == [("infra:1.10", "entry"), ("infra:dev", "entry")]
    text = (tmp_path / "sluiceway.yaml").read_text()
    assert [it["glob"] for it in yaml.safe_load(text)["ignore"]] == ["examples/**", "examples:*", "tests/**"]
    assert ("showValues" in text, "prune" in text, "# - bare: pulumi files" in text) == (False, False, True)
    steps = yaml.safe_load((tmp_path / ".github/workflows/sluiceway.yml").read_text())["jobs"]["dashboard"]["steps"]
    assert [it for it in steps if "working-directory" in it] == [
        {"run": "pulumi install", "working-directory": "infra"}
    ]
    assert "KUBECONFIG" not in str(steps)


def test_manifests_inside_a_project_get_a_warning(tmp_path):
    write_files(tmp_path, pulumi_project("infra", "dev") | {"infra/k8s/b.yaml": app("b")})
    assert begun(tmp_path) == {"infra": "pulumi", "infra/k8s": "kubectl"}
    assert "# Is inside infra, and pulumi may deploy it from there" in (tmp_path / "sluiceway.yaml").read_text()


def test_projects_without_stack_files_get_pulumis_login_and_no_kubeconfig(tmp_path):
    manifests = {f"{path}/all.yaml": app(path[0]) for path in ("web/k8s", "crds", "examples/a")}
    repo = Initialised(tmp_path, pulumi_project("web") | pulumi_project("crds/go") | manifests)
    assert repo.stacks == {}
    assert all("PULUMI_ACCESS_TOKEN" in text and "KUBECONFIG" not in text for text in (repo.printed, repo.workflow))
    assert ("Pulumi.NAME.yaml" in repo.printed, "kubectl" in repo.comments) == (True, False)


def test_manifests_outside_a_project_without_stack_files_are_a_stack(tmp_path):
    write_files(tmp_path, pulumi_project("infra") | {"k8s/b.yaml": app("b")})
    assert begun(tmp_path) == {"k8s": "kubectl"}


@pytest.mark.parametrize(
    ("runtime", "beside", "expected"),
    [
        ("yaml", "", []),
        ("nodejs", "", ["actions/setup-node"]),
        ("nodejs", "pnpm-lock.yaml", ["actions/setup-node", "npm install --global pnpm"]),
        ("{name: python, options: {toolchain: uv}}", "poetry.lock", ["actions/setup-python", "pipx install uv"]),
        ("go", "", ["actions/setup-go"]),
        ("dotnet", "", ["actions/setup-dotnet"]),
        ("java", "", ["actions/setup-java"]),
        ('"x\\n- run: y"', "", []),
    ],
)
def test_a_language_is_set_up_once_and_each_project_installed(tmp_path, runtime, beside, expected):
    paths = ["a", "${{ b }}"]
    write_files(
        tmp_path, {f"{path}/Pulumi.yaml": f"name: a\nruntime: {runtime}" for path in paths} | {beside or "x": ""}
    )
    steps = yaml.safe_load(build_job_steps(tmp_path, [*paths, "a"]).install)
    names = [it.get("run") or it["uses"].partition("@")[0] for it in steps]
    assert names == ["pulumi/actions", *expected, "pulumi install", "pulumi install"]
    assert [it["working-directory"] for it in steps[-2:]] == ["${{ '${{' }} b }}", "a"]


def test_only_the_secrets_that_are_set_reach_pulumi(tmp_path):
    (step,) = yaml.safe_load(build_job_steps(tmp_path, []).credentials)
    given = dict.fromkeys(step["env"], "") | {"PULUMI_CONFIG_PASSPHRASE": "a %s $b", "GITHUB_ENV": f"{tmp_path}/env"}
    subprocess.run(["bash", "-e", "-c", step["run"]], env=os.environ | given, check=True)  # noqa: S607 - any bash
    assert (tmp_path / "env").read_text() == "PULUMI_CONFIG_PASSPHRASE<<END_OF_VALUE\na %s $b\nEND_OF_VALUE\n"
