"""A failed plan prints no secret, wherever that comes from and whoever quotes it, and other errors stay readable."""

import re
import subprocess
import tarfile

import pytest

from tests.live.opentofu.repo import TofuRepo, item, need

pytestmark = pytest.mark.live

CANARY = "CANARY-variable"
LEAK = re.compile("canary|yranac", re.IGNORECASE)

BASE = """
variable "secret" { sensitive = true }
variable "env" {}
resource "shelf_item" "prod_db" { name = "db" }
resource "terraform_data" "copy" { input = var.secret }
data "shelf_item" "late" { name = shelf_item.prod_db.name }
ephemeral "shelf_token" "login" {}
module "source" {
  source = "./source"
}
"""

SOURCES = [
    "var.secret",
    "shelf_item.prod_db.access.token",
    "terraform_data.copy.output",
    "module.source.secret",
    'sensitive(file("secret.txt"))',
]

SINKS = [
    'resource "terraform_data" "NAME" { input = cidrhost(VALUE, 1) }',
    'resource "terraform_data" "NAME" { input = { for key in [VALUE, VALUE] : key => 1 } }',
    'resource "terraform_data" "NAME" {\nfor_each = { a = VALUE }\ninput = filesha256(each.value)\n}',
    'resource "shelf_item" "NAME" {\nname = "a"\ntags = { (nonsensitive(sensitive(VALUE))) = [1] }\n}',
    'data "shelf_item" "NAME" { name = VALUE }',
    'module "NAME" {\nsource = "./sink"\nvalue = VALUE\n}',
    (
        'check "NAME" {\ndata "shelf_item" "NAME" { name = VALUE }\nassert {\ncondition = var.env == ""\n'
        'error_message = "Not ${nonsensitive(sensitive(VALUE))}."\n}\n}'
    ),
]

SINK_MODULE = """
variable "value" {
  validation {
    condition     = var.value == "a"
    error_message = "Not ${nonsensitive(sensitive(var.value))}."
  }
}
"""

ORDINARY = {
    'resource "terraform_data" "literal" { input = cidrhost("10.0.0/${data.shelf_item.late.revision}", 1) }': (
        "invalid CIDR address: 10.0.0/1"
    ),
    'data "shelf_item" "missing" { name = "${shelf_item.prod_db.name}-typo" }': "db-typo",
    'resource "terraform_data" "rule" {\nlifecycle {\nprecondition {\n'
    'condition = shelf_item.prod_db.access.token == ""\nerror_message = "Choose another token."\n}\n}\n}': (
        "Choose another token."
    ),
}


def late(expression: str) -> str:
    """Return an expression that validation can't evaluate, so that all cases fail in the same phase."""
    return f'(data.shelf_item.late.name == "" ? "" : {expression})'


def test_no_secret_is_in_the_log_of_a_failed_plan_or_of_a_warning(repo: TofuRepo) -> None:
    repo.write("app/secret.txt", "CANARY-file")
    repo.write("app/source/main.tf", 'output "secret" {\nvalue = file("secret.txt")\nsensitive = true\n}')
    repo.write("app/sink/main.tf", SINK_MODULE)
    repo.write("app/.env", "TF_VAR_env=prod\nTF_VAR_secret=CANARY-variable\n")
    repo.configure(repo.stack(entry={"envFile": "app/.env"}))
    repo.module(BASE)
    assert "shelf_item.prod_db: created" in repo.put_out().err

    values = [late(form.format(source)) for source in SOURCES for form in ("{}", "strrev({})")]
    cases = [sink.replace("VALUE", value) for sink in SINKS for value in values]
    cases.append(f"locals {{ ephemeral = cidrhost({late('ephemeral.shelf_token.login.value')}, 1) }}")
    cases = [case.replace("NAME", f"case{number}") for number, case in enumerate(cases)]
    repo.module(BASE, *cases, *ORDINARY)
    failed = repo.preview()

    assert failed.row["state"] == "preview-failed"
    assert not LEAK.search(failed.out + failed.err)
    assert len(re.findall(r"\| (?:Error|Warning): ", failed.err)) >= len(cases) - len(values)
    assert 'Call to function "cidrhost" failed' in failed.err
    assert [words for words in ORDINARY.values() if words not in failed.err] == []

    # Only the checks are left, whose failures are warnings of a plan that succeeds.
    repo.module(BASE, *(case for case in cases if case.startswith("check")), item("new"))
    diff = repo.run("diff", "app")
    assert ("Warning: No such item" in diff.err, "shelf_item.new will be created" in diff.out) == (True, True)
    assert not LEAK.search(diff.out + diff.err)


def test_a_secret_is_followed_into_a_fetched_module(repo: TofuRepo) -> None:
    code = 'variable "a" {}\nvariable "b" {}\nlocals {\na = cidrhost(strrev(var.a), 1)\nb = cidrhost(var.b, 1)\n}'
    (repo.machine / "main.tf").write_text(code)
    with tarfile.open(repo.machine / "module.tar.gz", "w:gz") as archive:
        archive.add(repo.machine / "main.tf", "main.tf")
    call = f'module "m" {{\nsource = "file::{repo.machine}/module.tar.gz"\na = var.secret\nb = "no-network"\n}}'
    repo.write("app/main.tf", f'variable "secret" {{ sensitive = true }}\n{call}')
    failed = repo.preview(TF_VAR_secret=CANARY)
    assert failed.err.count('Call to function "cidrhost" failed') == 2
    assert ("no-network" in failed.err, LEAK.search(failed.err)) == (True, None)


def test_the_tool_itself_prints_such_a_secret(repo: TofuRepo) -> None:
    repo.write("app/main.tf", 'variable "secret" { sensitive = true }\nlocals { a = cidrhost(strrev(var.secret), 1) }')
    argv = [need(repo.tool), "plan", "-var=secret=CANARY"]
    bare = subprocess.run(argv, cwd=repo.root / "app", env=repo.environment, capture_output=True, check=False)
    assert b"YRANAC" in bare.stderr


def test_a_secret_that_the_failed_apply_made_is_masked_and_its_error_stays(repo: TofuRepo) -> None:
    repo.module(
        item("db"),
        item("refused-copy", "password = shelf_item.db.access.token"),
        item("refused-reversed", "password = strrev(shelf_item.db.access.token)"),
    )
    failed = repo.deploy(repo.preview().row["hash"])
    assert 'the shelf refuses "refused-copy" with password "***"' in failed.err
    assert "shelf_item.refused-reversed, main.tf" in failed.err
    assert not LEAK.search(failed.out + failed.err)
