"""Which files the approval of a root module covers: edit one, and compare hashes. The plan is that of ``update/``."""

import json

import pytest

from tests.adapters.opentofu.test_runs import PRINTED, tofu  # noqa: F401 - a fixture
from tests.adapters.opentofu.test_seal_inputs import write
from tests.runs.test_covered_files import commit, git

# ruff: noqa: F811

DEFINITIONS = """
variable "name" { default = "default" }
variable "typed" { type = object({ name = optional(string, "typed") }) }
locals { env = "prod" }
module "part" { source = "../part" }
module "fetched" { source = "git::file:///absent/tools.git//build" }
"""
MANIFEST = {"Modules": [{"Key": "fetched", "Dir": ".terraform/modules/fetched/build"}]}


def arrange(tofu, body, *, has_git=True, files=None):
    """Have a plan that creates an object with this body, and whose ``output`` is unknown."""
    plan = json.loads(PRINTED["show"])
    plan["resource_changes"][0]["change"] |= {"actions": ["create"], "before": None}
    plan["variables"] = {"name": {"value": "given"}, "typed": {"value": {}}}
    plan["configuration"]["root_module"]["module_calls"] = {"part": {}, "fetched": {}}
    tofu.printed["show"] = json.dumps(plan)

    code = f'{DEFINITIONS}resource "terraform_data" "a" {{\n{body}\n}}\n'
    part = 'output "script" { value = "${path.module}/run.sh" }'
    write(tofu, {"main.tf": code, "../part/main.tf": part, "../.gitignore": ".terraform\n", **(files or {})})
    write(tofu, {".terraform/modules/modules.json": json.dumps(MANIFEST)})
    write(tofu, {".terraform/modules/fetched/build/main.tf": 'output "script" { value = "${path.module}/run.sh" }'})
    if has_git:
        git(tofu.world.root, "init", "--template=")
        commit(tofu.world.root)


def moves(tofu, name, *, is_committed=False):
    hashes = []
    for text in ("approved", "edited"):
        write(tofu, {name: text})
        if is_committed:
            commit(tofu.world.root)
        hashes.append(tofu.preview().hash)
    assert all(hashes)
    return hashes[0] != hashes[1]


def provisioner(command, more=""):
    return f'provisioner "local-exec" {{\ncommand = "{command}"\n{more}\n}}'


@pytest.mark.parametrize(
    ("body", "name"),
    [
        (provisioner("sh run.sh"), "run.sh"),
        (provisioner("sh ${path.root}/${local.env}/${var.name}-${terraform.workspace}.sh"), "prod/given-prod.sh"),
        (provisioner("sh ${var.typed.name}.sh"), "typed.sh"),
        (provisioner("sh ${each.key}.sh") + '\nfor_each = toset(["key"])', "key.sh"),
        (provisioner('sh ${true ? "then" : "else"}.sh'), "else.sh"),
        (provisioner('sh ${format("%s-%d.sh", "a", 7)}'), "a-7.sh"),
        (provisioner('${join(" ", [for item in ["a"] : "${item}.sh"])}'), "a.sh"),
        (provisioner('sh scripts/${lower("A")}.sh'), "scripts/a.sh"),
        (provisioner("sh ${module.part.script}"), "../part/run.sh"),
        (provisioner("sh ${module.fetched.script}"), ".terraform/modules/fetched/lib/imported.sh"),
        (provisioner("sh ../up.sh", 'working_dir = "../part/deep"'), "../part/up.sh"),
        (provisioner("sh ${self.input}.sh") + "\n" + provisioner("true", 'environment = { A = "a.txt" }'), "a.txt"),
        ('output = "archive.zip"', "archive.zip"),
        ('output = file(format("%s/../cfg/%s.yaml", path.module, local.env))', "../cfg/prod.yaml"),
        ('output = file(format("../cfg/%[2]s.%[1]s", "yaml", local.env))', "../cfg/prod.yaml"),
        ('output = [for path in fileset("../cfg", "**/*.yaml") : filemd5("../cfg/${path}")]', "../cfg/a/b.yaml"),
        ('output = filemd5("${lower("CA")}.pem")', "ca.pem"),
        ('output = templatefile("page.tftpl", { env = local.env })', "../cfg/prod.yaml"),
    ],
)
def test_hash_covers_an_untracked_file_that_the_code_names(tofu, body, name):
    arrange(tofu, body, files={"page.tftpl": '${file("../cfg/${env}.yaml")}', "../part/deep/.keep": ""})

    assert moves(tofu, name)
    assert not moves(tofu, "left-by-the-job.txt")


@pytest.mark.parametrize(
    ("body", "reason"),
    [
        (provisioner("cd .. && python3 -m tools.migrate"), "a command runs"),
        ('output = file(join("/", ["..", "tools", "migrate.py"]))', "a file function runs during the deploy"),
        ('password_wo = file(lower("../TOOLS/MIGRATE.PY"))', "a file function runs during the deploy"),
        ('input = file(join("/", ["..", "tools", "migrate.py"]))', None),
        ("output = 1", None),
    ],
)
@pytest.mark.parametrize("has_key", [True, False])
def test_hash_covers_the_tracked_files_if_the_plan_does_not_state_all(tofu, body, reason, has_key):
    tofu.lineage = "the-lineage" if has_key else ""
    arrange(tofu, body)

    # Without a key, the planned value of a file function is not sealed either.
    counts = bool(reason) or ("file(" in body and not has_key)
    assert moves(tofu, "../tools/migrate.py", is_committed=True) == counts
    assert [effect.name for effect in tofu.preview().effects if effect.kind == "files"] == [reason] * bool(reason)


def test_comments_in_code_and_var_files_do_not_count_although_a_command_runs(tofu):
    arrange(tofu, provisioner("./deploy"), files={"prod.tfvars": 'name = "one"'})
    approved = tofu.preview().hash

    write(tofu, {"prod.tfvars": '# Why.\nname="one"', "../part/notes.tf": "# Why."})
    assert tofu.preview().hash == approved
    write(tofu, {"prod.tfvars": 'name = "two"'})
    assert tofu.preview().hash != approved


def test_a_file_in_a_providers_settings_counts_only_if_git_tracks_it(tofu):
    provider = 'provider "terraform" {\nregion = file("region.txt")\ncredentials = "key.json"\n}'
    arrange(tofu, "", files={"provider.tf": provider, "region.txt": "eu"})

    assert moves(tofu, "region.txt")
    assert not moves(tofu, "key.json")
    assert "inputs that only providers use (net/key.json)" in tofu.preview().notes[-1]


@pytest.mark.parametrize("has_git", [True, False])
def test_without_a_key_the_hash_covers_the_code(tofu, has_git):
    tofu.lineage = ""
    arrange(tofu, "input = 10", has_git=has_git)
    code = (tofu.world.root / "net/main.tf").read_text()
    approved = tofu.preview().hash

    write(tofu, {"main.tf": code.replace("10", "10 # Enough.")})
    assert tofu.preview().hash == approved
    write(tofu, {"main.tf": code.replace("10", "2000")})
    assert tofu.preview().hash != approved


def test_without_a_key_the_row_names_only_the_values_that_are_left_out(tofu):
    def list_notes():
        return [note for note in tofu.preview().notes if "does not cover" in note]

    tofu.lineage = ""
    arrange(tofu, 'input = [var.name, file("policy.json")]')

    assert moves(tofu, "prod.tfvars", is_committed=True)
    assert moves(tofu, "policy.json", is_committed=True)
    assert list_notes() == []

    tofu.environment |= {"TF_VAR_name": "secret", "TF_VAR_typed": "{}"}
    assert not moves(tofu, "job.auto.tfvars")
    assert "values from $TF_VAR_name, net/job.auto.tfvars: " in list_notes()[0]
