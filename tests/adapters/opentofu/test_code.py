"""What is read from the files, without the tool: problems, inputs, secrets, shared states, and proposals."""

from dataclasses import replace

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.opentofu import opentofu, terraform
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.code.shared_states import check_shared_state
from sluiceway.adapters.opentofu.code.variables import collect_known_values
from sluiceway.model.stacks import Stack
from tests.fakes import FakeRunner
from tests.messages.catalog import lay


def stack(name, path="net", **options):
    return Stack(name, path, "opentofu", options)


def fake_environment(stack):
    """Treat the name of a stack's env file as the only variable that it sets."""
    return {stack.env_file: "x"} if stack.env_file else {}


def backend(kind, settings=""):
    return f'terraform {{\n  backend "{kind}" {{\n{settings}\n  }}\n}}\n'


def test_a_var_file_behind_a_link_out_of_the_repo_is_a_problem(tmp_path):
    lay({"far.tfvars": "", "repo/net/a.tf": "", "repo/net/v": {"link": "../../far.tfvars"}, "repo/w": ""}, tmp_path)
    net = stack("net", varFiles=["../w", "v", "none"])
    (problem,) = opentofu.check_files(net, tmp_path / "repo")
    assert (problem.key, "outside" in problem.problem) == ("options.varFiles[1]", True)

    # A missing file fails `check` and the stack's own preview, but stops no other stack.
    (problem,) = opentofu.warnings(net, tmp_path / "repo", {})
    assert (problem.key, problem.fails_preview) == ("options.varFiles[2]", True)


def test_stack_reads_modules_var_files_links_and_files_outside_its_directory(tmp_path):
    files = {
        "net/main.tf": 'module "a" { source = "../modules/a" }\n# module "no" { source = "../no" }\n'
        'module "far" { source = "example.test/acme/far/aws" }\n'
        'locals {\n  p = file("${path.module}/../policies/${var.name}.json")\n}\n',
        "net/linked.tf": {"link": "../common/providers.tf"},
        "common/providers.tf": "",
        "policies/a.json": "",
        "modules/a/main.tf.json": '{"module": {"b": {"source": "../b"}, "gone": {"source": "../gone"}}}',
        "modules/b/main.tf": 'module "circle" { source = "../a" }',
        "prod.tfvars": "",
    }
    lay(files, tmp_path)
    assert opentofu.reads(stack("net", varFiles=["../prod.tfvars"]), tmp_path) == (
        "common/providers.tf",
        "modules/a/**",
        "modules/b/**",
        "modules/gone",
        "modules/gone/**",
        "policies/**",
        "prod.tfvars",
    )


ALL_MODULES = ("modules/db/**", "modules/net/**", "other/**", "shared/**")
BELOW_MODULES = ("modules/**", "modules/db/**", "modules/net/**", "shared/**")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ('"../modules/${var.kind}"', BELOW_MODULES),
        ('"${path.module}/../modules/${local.kind}"', BELOW_MODULES),
        ('format("../modules/%s", var.unset)', BELOW_MODULES),
        ('"../modules/${local.fixed}"', ("modules/db/**", "shared/**")),
        ('var.kind == "net" ? "../modules/net" : ("../other")', ("modules/net/**", "other/**")),
        ("var.unset", ALL_MODULES),
        ("var.path", ALL_MODULES),
        ("lower(local.circle)", ALL_MODULES),
        ('"${var.registry}/net/aws"', ()),
        ('"git::https://git.example/${var.unset}"', ()),
    ],
)
def test_source_with_a_variable_claims_every_possible_module(tmp_path, source, expected):
    files = {
        "net/main.tf": f'module "m" {{ source = {source} }}\nvariable "kind" {{ default = "net" }}\n'
        'locals {\n kind = var.kind\n fixed = "db"\n circle = local.circle\n}',
        "net/terraform.tfvars": 'path = "../other"\nregistry = "example.test/acme"',
        "modules/net/main.tf": "",
        "modules/db/main.tf": 'module "m" { source = "../../shared" }',
        "shared/main.tf": "",
        "other/main.tf": "",
        "docs/index.md": "",
    }
    lay(files, tmp_path)
    assert opentofu.reads(stack("net"), tmp_path) == expected


def test_secrets_are_known_before_the_tool_runs(tmp_path):
    marked = "".join(f'variable "{name}" {{ sensitive = true }}\n' for name in "abcd")
    files = {
        "main.tf": marked + 'variable "e" { default = "plain" }\nresource "x" "y" {\n password = "written"\n}\n',
        "x.auto.tfvars.json": '{"a": {"json-key": 1234}}',
        "v.tfvars": 'b = { hcl_key = "in-file" }',
    }
    lay(files, tmp_path)
    environment = {"TF_VAR_c": '["listed"]', "TF_CLI_ARGS_plan": "-var d=flagged"}
    secret, plain = collect_known_values(stack("s", varFiles=["v.tfvars"]), [Module(tmp_path, [".tf"])], environment)
    assert secret >= {"json-key", "1234", "hcl_key", "in-file", "listed", "flagged", "written"}
    assert plain == {"plain"}


STACK_A, STACK_B = stack("a"), stack("b")
WITH_FILES = stack("a", varFiles=["a"]), stack("b", varFiles=["b"])
WITH_BACKENDS = stack("a", backendConfigFiles=["a"]), stack("b", backendConfigFiles=["b"])
APART = STACK_A, stack("b", "db")
BUCKET = 'bucket = "b"\n'
AS_JSON = '{"terraform":{"backend":{"s3":{"key":"k","bucket":"b"}}}}'
GCS = {"net/a.tf": backend("gcs")}
TAGGED = 'terraform {{\n cloud {{\n organization = "o"\n workspaces {{ tags = ["{}"] }}\n }}\n}}'
BY_VARIABLE = backend("s3", BUCKET + 'key = "${local.env}/state"') + "locals {\n env = var.env\n}\n"
BY_FUNCTION = backend("s3", BUCKET + "key = lower(var.env)")
SETTINGS = {"net/a": 'env = "a"\nkey = "a"\nsize = 1', "net/b": 'env = "b"\nkey = "b"'}
SAME_SETTINGS = {"net/a": SETTINGS["net/a"], "net/b": 'env = "a"\nkey = "a"\nregion = "x"'}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stacks", "files", "shared"),
    [
        (WITH_FILES, {"net/a.tf": "", **SETTINGS}, True),
        ((STACK_A, stack("b", workspace="default")), {"net/a.tf": ""}, True),
        ((STACK_A, stack("b", workspace="b")), {"net/a.tf": ""}, False),
        ((STACK_A, replace(STACK_B, env_file="TF_WORKSPACE")), {"net/a.tf": ""}, False),
        ((STACK_A, replace(STACK_B, env_file="TF_HTTP_ADDRESS")), {"net/a.tf": backend("http")}, False),
        (
            (STACK_A, replace(STACK_B, env_file="TF_HTTP_PASSWORD")),
            {"net/a.tf": backend("http", 'address = "a"')},
            True,
        ),
        (APART, dict.fromkeys(("net/a.tf", "db/a.tf"), backend("s3")), False),
        (APART, dict.fromkeys(("net/a.tf", "db/a.tf"), backend("s3", BUCKET)), False),
        (APART, {"net/a.tf": TAGGED.format("net"), "db/a.tf": TAGGED.format("db")}, False),
        (APART, dict.fromkeys(("net/a.tf", "db/a.tf"), TAGGED.format("net")), True),
        ((stack("a", backendConfig={"bucket": "b"}), stack("b", backendConfig={"bucket": "b"})), GCS, True),
        ((stack("a", backendConfig={"bucket": "a"}), stack("b", backendConfig={"bucket": "b"})), GCS, False),
        (WITH_BACKENDS, {"net/a.tf": backend("s3", BUCKET), **SETTINGS}, False),
        (WITH_BACKENDS, {"net/a.tf": backend("s3", BUCKET), **SAME_SETTINGS}, True),
        (WITH_FILES, {"net/a.tf": BY_VARIABLE, **SETTINGS}, False),
        (WITH_FILES, {"net/a.tf": BY_VARIABLE, **SAME_SETTINGS}, True),
        (WITH_FILES, {"net/a.tf": BY_FUNCTION, **SETTINGS}, False),
        (WITH_FILES, {"net/a.tf": BY_FUNCTION, **SAME_SETTINGS}, True),
        (APART, {"net/a.tf": "", "db/a.tf": ""}, False),
        (APART, {"net/a.tf": "", "db/a.tf": backend("local", 'path = "../net/terraform.tfstate"')}, True),
        (APART, dict.fromkeys(("net/a.tf", "db/a.tf"), backend("s3", BUCKET + 'key = "copied"')), True),
        (APART, dict.fromkeys(("net/a.tf", "db/a.tf"), backend("s3", BUCKET + "key = basename(path.cwd)")), False),
        (
            APART,
            {"net/a.tf": backend("s3", BUCKET + 'key = "k"'), "db/a.tf.json": AS_JSON},
            True,
        ),
    ],
)
def test_stacks_that_share_a_state_name_each_other(tmp_path, stacks, files, shared):
    lay(files, tmp_path)
    for current, other in (stacks, stacks[::-1]):
        workplace = Workplace(current, tmp_path, FakeRunner(), tmp_path, neighbours=(other,))
        reason = check_shared_state(replace(workplace, environment_of=fake_environment))
        assert (reason and reason.names["stack"]) == (other.id if shared else None)


def test_init_proposes_root_modules_for_the_tool_that_was_used(tmp_path):
    files = {
        "net/main.tf": backend("s3") + 'module "m" { source = "../shared/m" }',
        "net/prod.tfvars": "",
        "net/prod.tfbackend": "",
        "net/.terraform/modules/x/main.tf": backend("s3"),
        "shared/m/main.tf": backend("s3"),
        "cloud/main.tf": "terraform {\n cloud {}\n}",
        "locked/main.tf": "",
        "locked/.terraform.lock.hcl": 'provider "mirror.opentofu.org/a/b" {}',
        "own/main.tofu": backend("s3"),
        "loose/main.tf": '# backend "s3" {}',
    }
    lay(files, tmp_path)
    proposals = {proposal.path: proposal for proposal in terraform.propose(tmp_path)}
    assert {path: bool(proposal.left_out) for path, proposal in proposals.items()} == {
        "cloud": False,
        "loose": True,
        "net": False,
    }
    assert "backendConfigFiles: prod.tfbackend" in proposals["net"].unsure
    assert "varFiles lists them: prod.tfvars" in proposals["net"].unsure
    assert [(proposal.path, "no backend" in proposal.unsure) for proposal in opentofu.propose(tmp_path)] == [
        ("locked", True),
        ("own", False),
    ]
