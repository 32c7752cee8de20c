"""Which files and values an approval covers, and what the row says of the others. The plan is that of ``update/``."""

import json

import pytest

from sluiceway.runs.deploy import Approved
from tests.adapters.opentofu.test_runs import PRINTED, Tofu, tofu  # noqa: F401 - a fixture
from tests.fakes import World

# ruff: noqa: F811


def write(tofu, files):
    for name, text in files.items():
        file = tofu.world.root / "net" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)


def unknown_argument(expression):
    return f'resource "terraform_data" "a" {{\noutput = {expression}\n}}\nlocals {{ env = "prod" }}\n'


def gaps(row):
    return " ".join(note for note in row.notes if "can't cover" in note)


@pytest.mark.slow
@pytest.mark.parametrize(
    "expression",
    [
        'file(format("%s/../cfg/%s.yaml", path.module, local.env))',
        'file(format("../cfg/%[2]s.%[1]s", "yaml", local.env))',
        '[for path in fileset("${path.module}/../cfg", "*.yaml") : file("${path.module}/../cfg/${path}")]',
        'templatefile("plain.tftpl", {})',
    ],
)
def test_hash_covers_a_file_outside_the_module_if_its_path_is_known(tofu, expression):
    def row(role):
        template = '${file("../cfg/prod.yaml")}'
        write(tofu, {"main.tf": unknown_argument(expression), "../cfg/prod.yaml": role, "plain.tftpl": template})
        return tofu.preview()

    assert row("reader").hash != row("admin").hash
    assert not gaps(row("reader"))


@pytest.mark.slow
@pytest.mark.parametrize(
    "expression",
    [
        'file(join("/", ["..", "cfg", "prod.yaml"]))',
        'file("${dirname(abspath(path.root))}/cfg/prod.yaml")',
        'file("./${lower("X")}/../../cfg/prod.yaml")',
        'file("../../${lower("X")}")',
        'templatefile("computed.tftpl", { env = local.env })',
    ],
)
def test_the_row_names_code_that_may_read_a_file_anywhere(tofu, expression):
    write(tofu, {"main.tf": unknown_argument(expression), "computed.tftpl": '${file("../cfg/${env}.yaml")}'})

    assert "files that are read by a computed path (terraform_data.a)" in gaps(tofu.preview())


def test_computed_path_needs_no_note_if_the_plan_has_the_result(tofu):
    write(tofu, {"main.tf": 'resource "terraform_data" "a" { input = file(join("/", ["..", "x"])) }'})

    assert not gaps(tofu.preview())


def test_hash_covers_the_variable_that_selects_a_provider_in_json(tofu):
    def hash_with(region):
        resource = {"terraform_data": {"a": {"provider": "terraform.by[var.region]"}}}
        write(tofu, {"main.tf": 'variable "region" {}', "a.tf.json": json.dumps({"resource": resource})})
        tofu.printed["show"] = json.dumps({**json.loads(PRINTED["show"]), "variables": {"region": {"value": region}}})
        return tofu.preview().hash

    assert hash_with("eu") != hash_with("us")


def test_reading_a_whole_object_covers_the_attributes_named_in_the_code(tofu):
    def hash_with(**values):
        plan = json.loads(PRINTED["show"])
        instance = {"address": "shelf_item.all[0]", "mode": "managed", "index": 0, "values": values}
        plan["prior_state"]["values"]["root_module"]["resources"].append(instance)
        tofu.printed["show"] = json.dumps(plan)
        return tofu.preview().hash

    code = unknown_argument("[for item in shelf_item.all : item.size]") + 'resource "shelf_item" "all" { count = 1 }'
    write(tofu, {"main.tf": code})

    assert hash_with(size=1, last_backup=1) == hash_with(size=1, last_backup=2) != hash_with(size=9, last_backup=1)


def test_hash_ignores_a_directory_named_like_an_attribute(tofu):
    def hash_with(text):
        write(tofu, {"input/notes.md": text})
        return tofu.preview().hash

    assert hash_with("a") == hash_with("b")


def test_an_untracked_file_of_a_provider_is_named_as_not_covered(tofu, monkeypatch):
    monkeypatch.setattr("sluiceway.adapters.opentofu.seal.files.list_tracked_files", lambda *_: set())
    code = 'resource "terraform_data" "a" {}\nprovider "terraform" { account = file("account.txt") }'
    write(tofu, {"main.tf": code, "account.txt": "1"})

    assert "only providers use (account.txt)" in gaps(tofu.preview())


def test_moved_deploy_names_a_provider_secret_in_a_var_file(tofu):
    code = 'resource "terraform_data" "a" {}\nvariable "t" { sensitive = true }\nprovider "terraform" { token = var.t }'
    write(tofu, {"main.tf": code, "job.auto.tfvars": 't = "the first token"'})
    approved = tofu.preview().hash
    write(tofu, {"job.auto.tfvars": 't = "the second token"'})

    assert "from job to job: var.t if a var file sets it." in tofu.deploy(lambda _row: Approved(approved)).notes[-2]


@pytest.mark.slow
@pytest.mark.parametrize("has_git", [True, False])
def test_unknown_path_covers_only_tracked_files(tofu, monkeypatch, has_git):
    def hash_with(files):
        write(tofu, files)
        return tofu.preview().hash

    tracked = {tofu.world.root.resolve() / "net/policy.json"} if has_git else None
    monkeypatch.setattr("sluiceway.adapters.opentofu.seal.files.list_tracked_files", lambda *_: tracked)
    first = hash_with({"main.tf": unknown_argument('file(lower("POLICY.JSON"))'), "policy.json": "reader"})

    assert (hash_with({"kubeconfig": "of this job"}) == first) == has_git
    assert hash_with({"policy.json": "admin"}) != first


def test_hash_covers_a_file_outside_the_repo_from_any_checkout(tofu, tmp_path_factory):
    key = tmp_path_factory.mktemp("home") / "id.pub"
    root = tmp_path_factory.mktemp("another") / "deeper/checkout"
    root.mkdir(parents=True)
    elsewhere = Tofu(World(root))
    for job in (tofu, elsewhere):
        write(job, {"main.tf": unknown_argument(f'file("{key}")'), "prod.tfvars": ""})
    key.write_text("a key")
    approved = tofu.preview().hash

    assert elsewhere.preview().hash == approved
    key.write_text("another key")
    assert "the untracked file id.pub." in elsewhere.deploy(lambda _row: Approved(approved)).notes[-2]


def test_moved_deploy_names_an_untracked_file_outside_the_stack_directory(tofu, monkeypatch):
    monkeypatch.setattr("sluiceway.adapters.opentofu.seal.files.list_tracked_files", lambda *_: set())
    write(tofu, {"main.tf": unknown_argument('filemd5("../build/app.zip")'), "../build/app.zip": "built"})

    assert "the untracked file ../build/app.zip." in tofu.deploy(lambda _row: Approved("0" * 16)).notes[-2]


@pytest.mark.parametrize(
    ("code", "argument"),
    [("", '"ROOT/net/run.sh"'), ('terraform {\nbackend "consul" { path = "run.sh" }\n}\n', '"run.sh"')],
    ids=["absolute path", "named like a remote state"],
)
def test_hash_covers_a_script_in_the_checkout(tofu, code, argument):
    def hash_with(script):
        path = argument.replace("ROOT", str(tofu.world.root))
        write(tofu, {"main.tf": code + unknown_argument(path), "run.sh": script})
        return tofu.preview().hash

    assert hash_with("reader") != hash_with("admin")


@pytest.mark.parametrize(
    ("resource", "after_unknown"),
    [("", {}), ('resource "terraform_data" "a" {}', True)],
    ids=["code not found", "whole object unknown"],
)
def test_hash_covers_all_code_if_the_arguments_of_an_object_cannot_be_judged(tofu, resource, after_unknown):
    plan = json.loads(PRINTED["show"])
    plan["resource_changes"][0]["change"]["after_unknown"] = after_unknown
    tofu.printed["show"] = json.dumps(plan)

    def hash_with(role):
        write(tofu, {"main.tf": f'locals {{ role = "{role}" }}\n{resource}'})
        return tofu.preview().hash

    assert hash_with("reader") != hash_with("admin")
