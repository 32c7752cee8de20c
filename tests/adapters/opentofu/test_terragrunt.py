"""What Sluiceway knows about Terragrunt's units without starting a tool."""

import pytest

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.opentofu.terragrunt import adapter
from sluiceway.adapters.opentofu.terragrunt.files import Findings, UnitFiles
from sluiceway.adapters.opentofu.terragrunt.mocks import Usage, require_checkable_mocks
from sluiceway.adapters.opentofu.terragrunt.rendered import Rendered, needs_rendering
from sluiceway.adapters.opentofu.terragrunt.secret_inputs import list_secret_inputs
from sluiceway.config.discovery import Discovered, discover
from sluiceway.model.stacks import Stack
from sluiceway.processes import Outcome
from tests.adapters.opentofu.test_init import Initialised
from tests.messages.catalog import lay

CONFIG = "stacks: [{path: 'live/**', tool: terragrunt}]"
INCLUDE = 'include "root" { path = find_in_parent_folders("root.hcl") }\n'
APP = Stack("live/app", "live/app", "terragrunt")


def dependency(path, more=""):
    return f'dependency "net" {{\nconfig_path = {path}\n{more}\n}}\n'


def lay_units(root, app, shared="", **more):
    files = {".git/HEAD": "", "sluiceway.yaml": CONFIG, "root.hcl": shared, "live/net/terragrunt.hcl": ""}
    lay(files | {"live/app/terragrunt.hcl": INCLUDE + app} | more, root)


@pytest.mark.parametrize(
    ("app", "shared", "link"),
    [
        (dependency('"../net"'), "", "outputs"),
        ("", dependency('"${get_parent_terragrunt_dir()}/live/net/terragrunt.hcl"'), "outputs"),
        ('locals { name = "net" }\n' + dependency('"${get_repo_root()}/live/${local.name}"'), "", "outputs"),
        (dependency('"../${include.root.locals.name}"'), 'locals { name = "net" }', "outputs"),
        ('dependencies { paths = ["../net"] }', "", "order"),
        (dependency('"../net"', "skip_outputs = true"), "", "order"),
        (dependency('"../net"', "enabled = false"), "", "none"),
        (dependency('"../net"', 'enabled = get_env("A") == "b"'), "", "open"),
        (dependency('"../${get_env("NAME")}"'), "", "open"),
        ('dependencies { paths = [for name in ["net"] : "../${name}"] }', "", "open"),
    ],
)
def test_plain_dependencies_become_depends_on(tmp_path, app, shared, link):
    lay_units(tmp_path, app, shared)
    discovered = discover(tmp_path)
    assert isinstance(discovered, Discovered)
    stack = discovered.stacks[0]
    assert (stack.depends_on, stack.source_ids) == (
        ("live/net",) * (link in ("order", "outputs")),
        ("live/net",) * (link == "outputs"),
    )
    assert discovered.ids_with_unknown_dependencies == ("live/app",) * (link == "open")


def test_cycle_is_a_problem_of_the_config(tmp_path):
    lay_units(tmp_path, dependency('"../net"'), **{"live/net/terragrunt.hcl": 'dependencies { paths = ["../app"] }'})
    problems = discover(tmp_path)
    assert isinstance(problems, tuple)
    assert problems[0].problem.endswith("live/app → live/net → live/app")


@pytest.mark.parametrize(
    ("app", "words"),
    [
        (dependency('"../../../other"'), "outside the repo"),
        (dependency('"../nett"'), "live/nett, which has no terragrunt.hcl"),
        ('include "more" { path = "../more.hcl" }', "includes more.hcl, which does not exist"),
    ],
)
def test_check_names_a_missing_part(tmp_path, app, words):
    lay_units(tmp_path, app)
    (problem,) = adapter.warnings(APP, tmp_path, {})
    assert (words in problem.problem, problem.fails_preview) == (True, True)


def test_unit_reads_includes_modules_data_and_scripts(tmp_path):
    shared = """
        locals {
          env  = read_terragrunt_config(find_in_parent_folders("env.hcl"))
          vars = "${read_tfvars_file("${get_repo_root()}/vars/${get_env("STAGE")}.tfvars")}"
        }
        terraform {
          source = "${get_repo_root()}/modules//app"
          before_hook "lint" { execute = ["sh", "${get_repo_root()}/lint.sh"] }
        }"""
    files = {"live/env.hcl": "", "lint.sh": "", "modules/app/main.tf": 'module "a" { source = "../base" }'}
    lay_units(tmp_path, "", shared, **files, **{"modules/base/main.tf": ""})
    expected = ("lint.sh", "live/env.hcl", "modules/app/**", "modules/base/**", "root.hcl", "vars/**/*.tfvars")
    assert adapter.reads(APP, tmp_path) == expected


@pytest.mark.parametrize(
    ("expression", "paths"),
    [
        ('"${dependency.net.outputs.ports["web"]} # dependency"', {("ports", "web")}),
        ("include.root.dependency.net.outputs.id", {("id",)}),
        ("dependency.net.outputs[local.name]", {()}),
        ("dependency[local.name].outputs.id", {()}),
        ("merge(dependency.net)", {()}),
        ("dependency.other.outputs.id", set()),
    ],
)
def test_a_reference_that_can_not_be_followed_uses_all_outputs(tmp_path, expression, paths):
    lay_units(tmp_path, "", f"inputs = {{ value = {expression} }}")
    assert Usage(UnitFiles(tmp_path / APP.path)).get_paths("net") == paths


MOCKS = "mock_outputs = { id = 1 }\n"
COMMAND = 'locals { is_plan = get_terraform_command() == "plan" }\n'


@pytest.mark.parametrize(
    ("app", "reading", "words"),
    [
        (COMMAND + dependency('"../net"', f"{MOCKS}skip_outputs = local.is_plan"), "", "may depend on the command"),
        (COMMAND + dependency('"../${local.name}"', f"{MOCKS}skip_outputs = false"), "", ""),
        (COMMAND + dependency('"../net"', "enabled = local.is_plan"), "", ""),
        ('locals { a = read_terragrunt_config("../../net.hcl.json") }', "", "net.hcl.json can't be checked"),
        ('locals { a = read_terragrunt_config(get_env("A")) }', "net.conf", "net.conf is read but not merged"),
        ('inputs = { a = read_terragrunt_config(get_env("A")).dependency.net.outputs.id }', "", "known files"),
    ],
)
def test_mocks_that_render_would_not_show_are_refused(tmp_path, app, reading, words):
    as_json = '{"dependency": {"net": {"mock_outputs": {}}}}'
    lay_units(tmp_path, app, **{"net.hcl.json": as_json, "net.conf": dependency('"live/net"', MOCKS)})
    files = UnitFiles(tmp_path / APP.path, Findings(reading=[tmp_path / reading] if reading else []))
    if not words:
        require_checkable_mocks(files, Rendered(files.directory))
        return
    with pytest.raises(StepFailed) as raised:
        require_checkable_mocks(files, Rendered(files.directory))
    assert words in raised.value.reason.text


@pytest.mark.parametrize(
    ("shared", "expected"),
    [
        (dependency('"../net"', "mock_outputs = {}") + 'generate "a" { path = "a.tf" }\ninputs = {}', False),
        (dependency('"../net"', "mock_outputs_merge_with_state = true"), True),
        ('terraform {\nextra_arguments "a" {}\n}', True),
        ('terraform_binary = "terraform"', True),
        ("block_of_a_later_version {}", True),
    ],
)
def test_only_a_plain_unit_is_not_rendered(tmp_path, shared, expected):
    lay_units(tmp_path, "", shared)
    assert needs_rendering(UnitFiles(tmp_path / APP.path)) == expected


@pytest.mark.parametrize(
    ("inputs", "text", "secrets"),
    [
        ("{ a = upper(dependency.net.outputs.token) }", "X", {"X"}),
        ("{ a = dependency.net.outputs.id }", "X", set()),
        ('{ a = lookup(dependency.net.outputs, "id") }', "X", {"X"}),
        ('merge(local.plain, { a = "${local.password}!" })', "X", {"X"}),
        ("{ a = include.root.locals.file.password }", "X", {"X"}),
        ("{ a = local.plain }", "X", set()),
        ('{ a = [{ name = "N"\nvalue = local.password }] }', '[{"name": "N", "value": "X"}]', {"X"}),
        ("{ a = { (local.plain) = local.password } }", '{"k": "X"}', {"X", '{"k": "X"}'}),
        ("merge(include.root.locals.file, {})", "X", set()),
    ],
)
def test_input_that_is_made_from_a_secret_is_secret(tmp_path, inputs, text, secrets):
    shared = 'locals { file = yamldecode(sops_decrypt_file("secrets.yaml")) }'
    app = f'locals {{\npassword = include.root.locals.file.password\nplain = "a"\n}}\ninputs = {inputs}'
    lay_units(tmp_path, app, shared, **{"secrets.yaml": "password: ENC[]\nsops:\n  version: 3"})
    variables = {"TF_VAR_a": text, "TF_VAR_password": "merged", "TF_VAR_version": "plain"}
    assert set(list_secret_inputs(UnitFiles(tmp_path / APP.path), {"token"}, variables)) == {*secrets, "merged"}


@pytest.mark.parametrize(
    ("part", "secrets"),
    [
        ("true ? { a = local.password } : {}", {"X"}),
        ('{ for name in ["a"] : name => local.password }', {"X"}),
        ("merge(" * 30 + "{ a = local.password }" + ")" * 30, {"X"}),
        ('true ? { a = "plain" } : {}', set()),
    ],
    ids=["conditional", "for", "deep", "no secret"],
)
def test_input_that_cannot_be_traced_is_secret_if_it_may_be(tmp_path, part, secrets):
    app = f'locals {{ password = sops_decrypt_file("password") }}\ninputs = merge({{ b = "plain" }}, {part})'
    lay_units(tmp_path, app, "")
    variables = {"TF_VAR_a": "X", "TF_VAR_b": "plain"}
    assert set(list_secret_inputs(UnitFiles(tmp_path / APP.path), (), variables)) == secrets


def test_init_proposes_a_glob_and_neither_the_parent_file_nor_the_module(tmp_path):
    unit = 'include { path = find_in_parent_folders() }\nterraform { source = "../../../modules//db" }'
    files = {"env/terragrunt.hcl": "", "env/prod/db/terragrunt.hcl": unit, "env/prod/load-test/terragrunt.hcl": unit}
    repo = Initialised(tmp_path, files | {"modules/db/main.tf": 'resource "aws_db_instance" "a" {}'})
    assert {stack.id: stack.path_glob for stack in repo.stacks.values()} == {
        "env/prod/db": "env/**",
        "env/prod/load-test": "env/**",
    }
    assert "aws_db_instance" in repo.comments


@pytest.mark.parametrize(
    ("outcome", "kind"),
    [
        (Outcome("exited", 0, b"terragrunt version latest\n"), None),
        (Outcome("exited", 0, b"terragrunt version v1.0.6\n"), None),
        (Outcome("exited", 0, b"terragrunt version v0.99.1\n"), "tool-too-old"),
        (Outcome("exited", 0, b"something else\n"), "unreadable-output"),
        (Outcome("not-started"), "tool-missing"),
    ],
)
def test_version_check(tmp_path, outcome, kind):
    class Answering:
        def run(self, _command):
            return outcome

        start = run

    reason = adapter.check_version(Answering(), tmp_path)
    assert (reason and reason.kind) == kind
