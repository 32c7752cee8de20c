"""Which inputs an approval covers besides the values on its row. The plan is that of ``update/``."""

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


def test_hash_covers_the_variable_that_selects_a_provider_in_json(tofu):
    def hash_with(region):
        resource = {"terraform_data": {"a": {"provider": "terraform.by[var.region]"}}}
        write(tofu, {"main.tf": 'variable "region" {}', "a.tf.json": json.dumps({"resource": resource})})
        tofu.printed["show"] = json.dumps({**json.loads(PRINTED["show"]), "variables": {"region": {"value": region}}})
        return tofu.preview().hash

    assert hash_with("eu") != hash_with("us")


@pytest.mark.parametrize(("expression", "counts"), [("each.value", True), ("each.key", False)])
def test_an_unknown_argument_covers_what_its_for_each_reads(tofu, expression, counts):
    def hash_with(role):
        code = unknown_argument(f"{expression}\nfor_each = {{ a = [timestamp(), var.role] }}")
        write(tofu, {"main.tf": code + 'variable "role" {}'})
        tofu.printed["show"] = json.dumps({**json.loads(PRINTED["show"]), "variables": {"role": {"value": role}}})
        return tofu.preview().hash

    assert (hash_with("reader") != hash_with("admin")) == counts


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


def test_moved_deploy_names_a_provider_secret_in_a_var_file(tofu):
    code = 'resource "terraform_data" "a" {}\nvariable "t" { sensitive = true }\nprovider "terraform" { token = var.t }'
    write(tofu, {"main.tf": code, "job.auto.tfvars": 't = "the first token"'})
    approved = tofu.preview().hash
    write(tofu, {"job.auto.tfvars": 't = "the second token"'})

    assert "from job to job: var.t if a var file sets it." in tofu.deploy(lambda _row: Approved(approved)).notes[-2]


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
    assert elsewhere.preview().hash != approved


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


def with_program(tofu, timestamp, *, code, actions=("update",)):
    plan = json.loads(PRINTED["show"])
    program = {"address": "data.external.now", "mode": "data", "values": {"result": {"timestamp": timestamp}}}
    plan["prior_state"]["values"]["root_module"]["resources"].append(program)
    plan["resource_changes"][0]["change"]["actions"] = actions
    plan["variables"] = {"run": {"value": timestamp}}
    tofu.printed["show"] = json.dumps(plan)
    write(tofu, {"main.tf": f'variable "run" {{}}\ndata "external" "now" {{}}\n{code}'})
    return tofu.preview()


@pytest.mark.parametrize("value", ["data.external.now.result.timestamp", "var.run"])
@pytest.mark.parametrize(
    "case",
    [
        ("other", "", ["create"], False),
        ("a", "", ["update"], False),
        ("a", "when = destroy", ["create"], False),
        ("a", "", ["delete"], False),
        ("a", "", ["create"], True),
        ("a", "", ["delete", "create"], True),
        ("a", "when = destroy", ["delete"], True),
    ],
)
def test_an_input_of_a_provisioner_counts_only_if_that_runs(tofu, value, case):
    owner, when, actions, counts = case
    provisioner = f'provisioner "local-exec" {{\n{when}\ncommand = "echo ${{{value}}}"\n}}'
    code = unknown_argument("1") + f'resource "terraform_data" "{owner}" {{\n{provisioner}\n}}'
    first, second = (with_program(tofu, time, code=code, actions=actions) for time in ("1700000001", "1700000002"))

    assert (first.hash != second.hash) == counts
    assert any(effect.kind == "run" for effect in first.effects) == counts
    assert any("won't last" in note for note in first.notes) == (counts and value.startswith("data"))
    assert "1700000001" not in repr((first.effects, first.notes))


def test_hash_covers_what_a_provisioner_reads_of_the_object_that_is_deleted(tofu):
    def hash_with(value):
        plan = json.loads(PRINTED["show"].replace("CANARY-1", value))
        plan["resource_changes"][0]["change"] |= {"actions": ["delete"], "after": None}
        tofu.printed["show"] = json.dumps(plan)
        return tofu.preview().hash

    assert hash_with("logs") == hash_with("data")
    provisioner = {"local-exec": {"when": "destroy", "command": "rm -r ${self.input}"}}
    write(
        tofu,
        {"main.tf": "", "a.tf.json": json.dumps({"resource": {"terraform_data": {"a": {"provisioner": provisioner}}}})},
    )
    assert hash_with("logs") != hash_with("data")


@pytest.mark.parametrize(("argument", "is_said"), [("input", True), ("triggers_replace", False)])
def test_preview_says_that_a_hash_with_the_time_of_the_plan_will_not_last(tofu, argument, is_said):
    write(tofu, {"main.tf": f'resource "terraform_data" "a" {{ {argument} = plantimestamp() }}'})

    assert any("won't last, because the row reads plantimestamp()" in note for note in tofu.preview().notes) == is_said
