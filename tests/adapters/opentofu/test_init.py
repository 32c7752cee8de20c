"""What ``sluiceway init`` and ``check`` say in repos of root modules."""

import io
import os
import time

import pytest
import yaml

from sluiceway.adapters.opentofu import opentofu, terraform
from sluiceway.commands import check
from sluiceway.commands.arguments import Arguments
from sluiceway.commands.init.command import WORKFLOW, run
from sluiceway.commands.output import Output
from sluiceway.config.discovery import Discovered, discover
from tests.adapters.kubectl.test_proposals import app
from tests.adapters.opentofu.test_code import backend
from tests.messages.catalog import lay

LOCK = ".terraform.lock.hcl"


def s3(key, bucket="state"):
    return backend("s3", f'bucket = "{bucket}"\nkey = "{key}"')


class Initialised:
    """A repo of ``files`` after ``init``, whose result has no problem."""

    def __init__(self, root, files):
        lay(files, root)
        printed = io.StringIO()
        assert run(Arguments(root=root), Output(printed), force=False, action="acme/sluiceway@v1") == 0
        discovered = discover(root)
        assert isinstance(discovered, Discovered), discovered
        self.stacks = {stack.id: stack for stack in discovered.stacks}
        self.printed = printed.getvalue()
        self.comments = " ".join((root / "sluiceway.yaml").read_text("utf-8").replace("#", "").split())
        self.workflow = (root / WORKFLOW).read_text("utf-8")
        self.dependencies = {path: list(stack.depends_on) for path, stack in self.stacks.items() if stack.depends_on}


@pytest.mark.parametrize("unit", ["terragrunt.hcl", "terragrunt.hcl.json", "terragrunt.stack.hcl"])
def test_terragrunt_is_named_and_no_kubeconfig_is_asked_for(tmp_path, unit):
    repo = Initialised(tmp_path, {f"prod/db/{unit}": "", "examples/web/all.yaml": app("web")})
    is_supported = unit != "terragrunt.stack.hcl"
    assert {path: stack.tool for path, stack in repo.stacks.items()} == (
        {"prod/db": "terragrunt"} if is_supported else {}
    )
    assert ("terragrunt.stack.hcl is not supported" in repo.printed) != is_supported
    assert "Install Terragrunt" in repo.workflow
    assert not any(word in (repo.printed + repo.comments + repo.workflow).lower() for word in ("kube", "prune"))


@pytest.mark.parametrize(
    "source",
    [
        '"../../aws/db"',
        '"../../aws//db"',
        '"${get_repo_root()}/aws/db"',
        '"${get_parent_terragrunt_dir()}/../aws///db/"',
        '"${get_repo_root()}/aws/${basename(get_terragrunt_dir())}"',
        'find_in_parent_folders("aws/db")',
        '"git::https://git.example/acme/infra//aws/db?ref=v1"',
        '"git@git.example:acme/infra.git//aws/db"',
        '"${get_env("E") == "prod" ? "git::https://git.example/a/b//c?ref=${get_env("V")}" : "../../aws//db"}"',
        "local.own",
        '"${include.common.locals.base}//db"',
    ],
)
def test_a_module_that_terragrunt_calls_is_no_stack_even_with_a_backend(tmp_path, source):
    files = {
        "prod/db/terragrunt.hcl": f'locals {{\n own = "../../aws/db"\n}}\nterraform {{\n source = {source}\n}}',
        "common.hcl": 'locals {\n base = "${get_repo_root()}/aws"\n}',
        "aws/db/main.tf": s3("db"),
        "bootstrap/main.tf": s3("bootstrap"),
    }
    assert list(Initialised(tmp_path, files).stacks) == ["bootstrap", "prod/db"]


def test_root_module_in_a_terragrunt_repo_needs_its_own_backend_settings(tmp_path):
    files = {"locked/main.tf": "", f"locked/{LOCK}": "", "empty/main.tf": backend("s3"), "own/main.tf": s3("own")}
    unit = 'terraform {\n source = get_env("SOURCE")\n}'
    repo = Initialised(tmp_path / "live", {**files, "prod/terragrunt.hcl": unit})
    assert (list(repo.stacks), "if Terragrunt calls this" in repo.comments) == (["own", "prod"], True)
    sample = Initialised(tmp_path / "sample", {**files, "examples/terragrunt.hcl": unit})
    assert (list(sample.stacks), "Terragrunt" in sample.printed) == (["empty", "locked", "own"], False)


@pytest.mark.parametrize(
    "expression",
    [
        'file("${path.module}/k8s/web/all.yaml")',
        'file("k8s/web/all.yaml")',
        'templatefile("${local.manifests}/web/${each.value}", {})',
        'fileset(path.module, "k8s/**/*.{yaml,yml}")',
        'fileset(local.manifests, "*/*")',
        'file(format("%s/web/%s.yaml", local.manifests, var.name))',
        '"${path.module}/k8s/web"',
        '"kubectl apply -f ${path.module}/k8s/web/"',
    ],
)
def test_manifests_that_a_module_reads_are_no_kubectl_stack(tmp_path, expression):
    files = {
        "net/main.tf": s3("net") + 'module "m" { source = "./m" }',
        "net/m/main.tf": f'locals {{\n manifests = "${{path.module}}/k8s"\n used = {expression}\n}}',
        "net/m/k8s/web/all.yaml": app("web"),
    }
    repo = Initialised(tmp_path, files)
    assert (list(repo.stacks), "KUBECONFIG" in repo.printed) == (["net"], False)
    assert "read by the terraform code in net/m" in repo.comments


def test_a_chart_and_manifests_that_a_module_reads_elsewhere_are_left_out(tmp_path):
    files = {
        "net/main.tf": s3("net") + 'resource "x" "y" {\n chart = "../charts/web"\n body = file("../k8s/all.yaml")\n}',
        "net/beside.yaml": app("beside"),
        "charts/web/Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n",
        "k8s/all.yaml": app("web"),
    }
    assert {path: stack.tool for path, stack in Initialised(tmp_path, files).stacks.items()} == {"net": "terraform"}


def test_manifests_that_no_module_reads_stay_a_stack(tmp_path):
    code = """locals {
      name        = "k8s"
      description = "see k8s/all.yaml"
      key         = file("${path.module}/${var.key}")
      settings    = fileset("${path.module}/settings", "**/*.yaml")
    }"""
    files = {"main.tf": s3("top") + code, "k8s/all.yaml": app("a"), "net/a.tf": s3("n"), "net/k/all.yaml": app("b")}
    repo = Initialised(tmp_path, files)
    assert list(repo.stacks) == [".", "k8s", "net", "net/k"]
    assert "Is inside net, and terraform may deploy it" in repo.comments


def test_a_cloud_block_is_called_untested_and_tags_need_a_workspace(tmp_path):
    cloud = 'terraform {{\n cloud {{\n organization = "acme"\n workspaces {{ {} }}\n }}\n}}'
    repo = Initialised(tmp_path, {"a/a.tf": cloud.format('name = "a"'), "b/b.tf": cloud.format('tags = ["b"]')})
    assert (repo.printed.count("is untested"), repo.comments.count("is untested")) == (1, 1)
    assert repo.comments.count("options.workspace") == 1


def test_shared_files_are_hinted_at_if_they_set_what_is_missing(tmp_path):
    files = {
        "apps/web/main.tf": backend("s3", 'key = "web"') + 'variable "size" {}',
        "apps/db/main.tf": s3("db") + 'variable "size" { default = 1 }',
        "apps/db/prod.tfbackend": 'bucket = "b"\nkey = "db"',
        "apps/tfvars/prod.tfvars": "size = 2",
        "apps/tfvars/unrelated.tfvars": "colour = 2",
        "apps/backends/prod.hcl": 'bucket = "b"',
        "far/prod.tfvars": "size = 3",
        "vars/prod/db.tfvars": "size = 4",
    }
    lay(files, tmp_path)
    assert {proposal.path: proposal.unsure.splitlines() for proposal in terraform.propose(tmp_path)} == {
        "apps/db": [
            "one of these may be meant for options.backendConfigFiles: prod.tfbackend",
            "these files are ignored unless options.varFiles lists them: ../../vars/prod/db.tfvars",
        ],
        "apps/web": [
            "the s3 backend lacks bucket: complete it with options.backendConfig or options.backendConfigFiles",
            "one of these may be meant for options.backendConfigFiles: ../backends/prod.hcl",
            "these files are ignored unless options.varFiles lists them: ../tfvars/prod.tfvars",
        ],
    }


@pytest.mark.parametrize(
    ("code", "keys", "environment", "lacks"),
    [
        (backend("s3"), "", {}, "the s3 backend lacks bucket and key"),
        (backend("s3", 'bucket = ""\nkey = null'), "", {}, "the s3 backend lacks bucket and key"),
        (backend("s3", "bucket = var.b\nkey = local.k"), "", {}, None),
        (backend("azurerm"), "", {}, "the azurerm backend lacks storage_account_name, container_name and key"),
        (backend("s3"), "options: {backendConfigFiles: [b.hcl]}", {}, "the s3 backend lacks key"),
        (backend("s3"), "options: {backendConfigFiles: [b.hcl], backendConfig: {key: k}}", {}, None),
        (backend("gcs"), "", {"TF_CLI_ARGS_init": "-backend-config bucket=b"}, None),
        (backend("gcs"), "", {"TF_CLI_ARGS_init": "-backend-config=written-by-the-job.hcl"}, None),
        (backend("http"), "", {}, "the http backend lacks address"),
        (backend("http"), "envFile: http.env", {}, None),
        (backend("gcs"), "envFile: http.env", {}, "the gcs backend lacks bucket"),
        (backend("gcs"), "envFile: written-by-the-job.env", {}, None),
        (backend("pg"), "", {}, None),
        ("terraform {\n cloud {}\n}", "", {}, "the cloud block lacks organization"),
        ("terraform {\n cloud {}\n}", "", {"TF_CLOUD_ORGANIZATION": "acme"}, None),
    ],
)
def test_check_warns_of_a_partial_backend_and_does_not_fail(tmp_path, code, keys, environment, lacks):
    config = f"stacks:\n- {{path: net, tool: terraform, {keys}}}"
    files = {"net/a.tf": code, "net/b.hcl": 'bucket = "b"', "http.env": "TF_HTTP_ADDRESS=x", "sluiceway.yaml": config}
    lay(files, tmp_path)
    printed = io.StringIO()
    assert check.run(Arguments(root=tmp_path, environ=environment), Output(printed)) == 0
    warnings = [line.partition(", so ")[0] for line in printed.getvalue().splitlines() if "warning" in line]
    assert warnings == ([f"sluiceway.yaml:2: warning: stacks[0].options: {lacks}"] if lacks else [])


def required(constraint):
    return f'terraform {{\n required_version = "{constraint}"\n}}\n'


@pytest.mark.parametrize(
    ("adapter", "files", "version", "to_do"),
    [
        (terraform, {}, "1.15.5", ""),
        (terraform, {".terraform-version": "1.14.0\n", ".opentofu-version": "1.11.1"}, "1.14.0", ""),
        (opentofu, {".terraform-version": "1.14.0\n", ".opentofu-version": "v1.11.1\r\n"}, "1.11.1", ""),
        (terraform, {".terraform-version": "1.14.0", "a/.terraform-version": "1.14.2"}, "1.14.2", ""),
        (terraform, {".terraform-version": "1.14.0", "a/.terraform-version": "latest"}, "1.15.5", ""),
        (terraform, {".terraform-version": "1.14.0, evil: ${{ secrets.X }}"}, "1.15.5", ""),
        (terraform, {".tool-versions": "terraform-docs 0.1.0\nterraform 1.14.3 # ours\n"}, "1.14.3", ""),
        (opentofu, {".tool-versions": "terraform 1.14.3\nopentofu 1.11\n"}, "1.11.5", ""),
        (terraform, {"a/b/v.tf": required("1.14.1")}, "1.14.1", ""),
        (terraform, {"a/b/v.tf": required(">= 1.2.5")}, "1.15.5", ""),
        (terraform, {"a/b/v.tf": required("~> 1.14")}, "1.15.5", ""),
        (terraform, {"a/b/v.tf": required("~> 1.14.0")}, "1.14.9", ""),
        (terraform, {"a/b/v.tf": required(">= 1.3, < 1.15")}, "1.14.9", ""),
        (terraform, {"a/b/v.tf": required("~> 1.16")}, "1.16.0", ""),
        (terraform, {"a/b/v.tf": required("~>1.10.0")}, "1.10.0", "needs 1.14.0 or newer"),
        (terraform, {"a/b/v.tf": required("1.14.1"), "a/c/v.tf": required("~> 1.15")}, "1.15.5", "does not fit a/b"),
        (opentofu, {"a/b/v.tf": required("= 1.5.7")}, "1.12.6", ""),
        (opentofu, {"a/b/v.tf": required("= 1.11.2")}, "1.11.2", ""),
        (opentofu, {"a/b/v.tofu": required("= 1.9.0")}, "1.9.0", "needs 1.11.0 or newer"),
        (opentofu, {"a/b/v.tf": 'language {\n compatible_with {\n opentofu = "1.12.1"\n }\n}'}, "1.12.1", ""),
    ],
)
def test_the_workflow_installs_the_version_that_the_repo_asks_for(tmp_path, adapter, files, version, to_do):
    lay(files, tmp_path)
    steps = adapter.job_steps(tmp_path, ["a/b", "a/c"])
    (step,) = yaml.safe_load(steps.install)
    assert list(step["with"].values()) == [version, False]
    warning = steps.to_do.partition("providers.")[2]
    assert to_do in warning if to_do else not warning


def remote_state(kind, config, more=""):
    return f'data "terraform_remote_state" "x" {{\n backend = "{kind}"\n config = {config}\n {more}\n}}\n'


AZURE = 'storage_account_name = "a"\ncontainer_name = "c"\nkey = "net"'
CLOUD = 'terraform {\n cloud {\n organization = "acme"\n workspaces { name = "net" }\n }\n}'
NAMES = 'variable "b" { default = "state" }\nlocals {\n c = { bucket = var.b, key = "${local.n}" }\n n = "net"\n}\n'
AS_JSON = '{"data": {"terraform_remote_state": {"x": {"backend": "s3", "config": {"bucket": "state", "key": "net"}}}}}'


@pytest.mark.parametrize(
    ("writer", "reader", "depends"),
    [
        (s3("net"), remote_state("s3", '{\n bucket = "state"\n key = "net"\n region = var.r\n}'), True),
        (s3("net"), remote_state("s3", '{ "bucket" : "state", on = a == b ? 1 : 2, "key" : "net" }'), True),
        (s3("net"), NAMES + remote_state("s3", "local.c"), True),
        (s3("net"), AS_JSON, True),
        (s3("net"), remote_state("s3", '{ bucket = "other", key = "net" }'), False),
        (s3("net"), remote_state("s3", '{ bucket = "state", key = var.key }'), False),
        (s3("net"), remote_state("s3", '{ bucket = "state", key = "net" }', 'workspace = "prod"'), False),
        (s3("net"), remote_state("gcs", '{ bucket = "state", prefix = "net" }'), False),
        (
            backend("gcs", 'bucket = "b"\nprefix = "net/"'),
            remote_state("gcs", '{ bucket = "b", prefix = "net" }'),
            True,
        ),
        (backend("azurerm", AZURE), remote_state("azurerm", f"{{\n{AZURE}\n}}"), True),
        (backend("local"), remote_state("local", '{ path = "${path.module}/../net/terraform.tfstate" }'), True),
        (backend("local"), remote_state("local", '{ path = "terraform.tfstate" }'), False),
        (CLOUD, remote_state("remote", '{\n organization = "acme"\n workspaces = {\n name = "net"\n }\n}'), True),
    ],
)
def test_a_stack_depends_on_the_one_whose_state_it_reads(tmp_path, writer, reader, depends):
    name = "web/data.tf.json" if reader == AS_JSON else "web/data.tf"
    repo = Initialised(tmp_path, {"net/a.tf": writer, "web/a.tofu": s3("web"), name: reader})
    assert repo.dependencies == ({"web": ["net"]} if depends else {})
    assert "guessed" not in repo.comments


def test_remote_state_with_unknown_bucket_is_matched_to_the_nearest_stack(tmp_path):
    reader = remote_state("s3", '{ bucket = var.bucket, key = "net" }')
    files = {f"{place}/net/a.tf": backend("s3", 'key = "net"') for place in ("eu", "us")}
    files |= {"eu/web/a.tf": s3("a") + 'module "m" { source = "./m" }', "eu/web/m/a.tf": reader}
    repo = Initialised(tmp_path, files | {"dns/a.tf": s3("b") + reader})
    assert (repo.dependencies, repo.comments.count("guessed")) == ({"eu/web": ["eu/net"]}, 1)
    assert "may read the state of eu/net or us/net" in repo.comments


def test_dependencies_form_no_cycle_and_odd_names_are_quoted(tmp_path):
    def reading(own, *others):
        return s3(own) + "".join(remote_state("s3", f'{{ bucket = "state", key = "{key}" }}') for key in others)

    files = {"a.tf": reading("top", "top", "b"), "1.10/a.tf": reading("b", "c"), "c: #d/a.tf": reading("c", "top")}
    repo = Initialised(tmp_path, files | {"1.10/x\nstacks: 1.tfvars": "", os.fsdecode(b"1.10/\xff.tfvars"): ""})
    assert repo.dependencies == {".": ["1.10"], "1.10": ["c: #d"]}
    assert "allows no cycles" in repo.comments


def test_invalid_file_path_is_skipped(tmp_path):
    code = backend("local", r'path = "\ud800"') + r'locals { a = file("./\ud800/a.yaml") }'
    assert list(Initialised(tmp_path, {"net/a.tf": code, "k8s/all.yaml": app("a")}).stacks) == ["k8s", "net"]


def test_a_module_that_is_called_through_a_variable_is_no_root(tmp_path):
    caller = 'variable "kind" { default = "db" }\nmodule "m" { source = "../parts/${var.kind}" }'
    files = {"net/a.tf": s3("net") + caller, "parts/db/a.tf": "", f"parts/db/{LOCK}": ""}
    assert list(Initialised(tmp_path, files).stacks) == ["net"]


@pytest.mark.slow
def test_time_grows_linearly_with_the_repo(tmp_path):
    def seconds(count):
        files = {}
        for index in range(count):
            reader = remote_state("s3", f'{{ bucket = "state", key = "{index + 1}" }}')
            code = 'variable "size" {}\nlocals {\n all = fileset("../../k8s", "*/*.yaml")\n}\n'
            files[f"roots/{index}/a.tf"] = s3(index) + reader + code + required(f">= 1.14.{index}")
            files[f"vars/env-{index}.tfvars"] = "size = 1"
            files[f"k8s/{index}/values.yaml"] = ""
            files[f"live/{index}/terragrunt.hcl"] = f'terraform {{\n source = "${{get_repo_root()}}/m/{index}"\n}}'
        root = tmp_path / str(count)
        lay(files, root)
        start = time.process_time()
        terraform.embedded_files(root)
        terraform.job_steps(root, [proposal.path for proposal in terraform.propose(root)])
        return time.process_time() - start

    assert seconds(800) < 16 * seconds(100)
