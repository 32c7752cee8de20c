"""An approval covers what no plan states, and a copy of a secret stays hidden without its mark."""

import pytest

from tests.live.opentofu.repo import TofuRepo, item
from tests.live.repo import SECRET

pytestmark = pytest.mark.live

ROOT = """
variable "word" { default = "one" }
resource "terraform_data" "first" {}
module "inner" {
  source   = "./inner"
  for_each = toset(["a.b"])
  word     = var.word
  id       = terraform_data.first.id
}
"""
INNER = """
variable "word" {}
variable "id" {}
resource "terraform_data" "late" {
  input = "${var.id}-early"
  provisioner "local-exec" { command = "echo good ${var.word}" }
}
"""


def test_a_command_or_a_late_value_that_changed_does_not_go_out(repo: TofuRepo) -> None:
    repo.environment["SLUICEWAY_SEAL_KEY"] = "a key of our own, long enough to be one"
    repo.write("app/main.tf", ROOT)
    repo.write("app/inner/main.tf", INNER)
    approved = repo.preview().row["hash"]

    assert repo.deploy(approved, TF_VAR_word="two").row["outcome"] == "moved"
    for old, new in (("good", "evil"), ("early", "other")):
        repo.write("app/inner/main.tf", INNER.replace(old, new))
        assert (repo.deploy(approved).row["outcome"], repo.state()) == ("moved", {})

    repo.write("app/inner/main.tf", INNER.replace(" = ", "   = /* why */ "))
    assert repo.deploy(approved).row["outcome"] == "deployed"


def test_an_approval_ends_with_the_values_that_it_would_replace(repo: TofuRepo) -> None:
    def write(size: int) -> None:
        repo.module(item("db", size=size))

    write(10)
    first_deploy = repo.preview().row["hash"]
    write(2000)
    assert (repo.deploy(first_deploy).row["outcome"], repo.items()) == ("moved", {})

    write(7)
    repo.put_out()
    write(30)
    approved = repo.preview().row["hash"]
    write(3650)
    repo.put_out()
    write(30)
    assert (repo.deploy(approved).row["outcome"], repo.items()["db"]["size"]) == ("moved", 3650)


SIGNED_IN = """
variable "token" { ephemeral = true }
variable "session" {}
provider "shelf" { dir = "${var.session}/../shelf" }
resource "terraform_data" "first" {
  provisioner "local-exec" { command = "true ${var.token}" }
}
resource "shelf_item" "late" { name = terraform_data.first.id }
"""


def test_job_specific_values_are_excluded_and_named_on_the_row(repo: TofuRepo) -> None:
    repo.environment["SLUICEWAY_SEAL_KEY"] = "a key of our own, long enough to be one"
    repo.module(SIGNED_IN.replace('"true ', '"true ${var.build} '), 'variable "build" { default = 1 }')

    previewed = repo.preview(TF_VAR_token="one", TF_VAR_session=str(repo.machine / "bin"))  # noqa: S106
    assert "can't cover ephemeral values (var.token)" in previewed.notes
    assert "inputs that only providers use (var.session)" in previewed.notes

    other_job = {"TF_VAR_token": "two", "TF_VAR_session": str(repo.temporary)}
    moved = repo.deploy(previewed.row["hash"], TF_VAR_build="2", **other_job)
    assert "can differ from job to job: var.build from the environment." in moved.notes
    assert "--repair-drift" not in moved.notes
    assert repo.deploy(previewed.row["hash"], **other_job).row["outcome"] == "deployed"


def test_diff_hides_the_copy_of_a_former_secret(repo: TofuRepo) -> None:
    repo.write("app/main.tf", 'variable "pw" { sensitive = true }\nresource "terraform_data" "a" { input = var.pw }')
    repo.write("app/copy.tf", 'resource "terraform_data" "b" { input = terraform_data.a.output }')
    repo.put_out(TF_VAR_pw=SECRET)

    shown = repo.run("diff", "app", TF_VAR_pw="the-new-password")

    assert "terraform_data.b will be updated" in shown.out
    assert SECRET not in shown.out


def test_a_failed_function_does_not_quote_the_copy_of_a_secret(repo: TofuRepo) -> None:
    repo.write("app/main.tf", f'resource "terraform_data" "a" {{ input = sensitive(strrev("{SECRET[::-1]}")) }}')
    repo.put_out()
    repo.write("app/copy.tf", 'resource "terraform_data" "b" { input = tonumber(terraform_data.a.output) }')

    assert '"v" parameter, in tonumber() (the rest is left out' in repo.preview().err
