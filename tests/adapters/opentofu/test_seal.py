"""What the hash of a root module takes in and leaves out, in variations of a real plan (``update/``).

``benchmarks/seal_opentofu.py`` holds the same against real deploys. Here is what the test provider can't show.
"""

import json
import random

import pytest

from sluiceway.runs.deploy import Approved
from tests.adapters.opentofu.test_hcl import PIECES
from tests.adapters.opentofu.test_runs import PRINTED, tofu  # noqa: F401 - a fixture

# ruff: noqa: F811

CALLER = 'data "aws_caller_identity" "me" {}\n'


def arrange(tofu, code, *, role="preview", account="1", output=None):
    """Have this code, and a plan in which the caller was read. The object's ``output`` is unknown."""
    (tofu.world.root / "net/main.tf").write_text(CALLER + code)
    plan = json.loads(PRINTED["show"])
    values = {"account_id": account, "arn": role, "user_id": role}
    caller = {"address": "data.aws_caller_identity.me", "mode": "data", "values": values}
    plan["prior_state"]["values"]["root_module"]["resources"].append(caller)
    if output is not None:
        plan["output_changes"] = {"caller": {"actions": ["update" if role != "deploy" else "no-op"], "after": role}}
    if output == "alone":
        plan["resource_changes"] = []
    tofu.printed["show"] = json.dumps(plan)


@pytest.mark.parametrize(
    ("use", "is_named"),
    [("data.aws_caller_identity.me.account_id", False), ("jsonencode(data.aws_caller_identity.me)", True)],
)
def test_hash_covers_the_account_but_not_the_role(tofu, use, is_named):
    def row(**caller):
        arrange(tofu, f'resource "terraform_data" "a" {{ output = {use} }}', **caller)
        return tofu.preview()

    assert row().hash == row(role="deploy").hash != row(account="2").hash
    assert any("can't cover the caller's identity" in note for note in row().notes) == is_named


OUTPUT = 'resource "terraform_data" "a" {}\noutput "caller" { value = data.aws_caller_identity.me.arn }'


def test_caller_identity_in_an_output_does_not_block_deploying_an_object(tofu):
    arrange(tofu, OUTPUT, output="beside")
    approved = tofu.preview().hash
    arrange(tofu, OUTPUT, role="deploy", output="beside")

    assert tofu.deploy(lambda _row: Approved(approved)).outcome == "deployed"


def test_hash_covers_the_code_of_an_output_whose_value_it_leaves_out(tofu):
    def hash_with(attribute):
        arrange(tofu, OUTPUT.replace(".arn", attribute), output="beside")
        return tofu.preview().hash

    assert hash_with(".arn") != hash_with(".user_id")


def test_caller_identity_in_the_only_change_moves_the_deploy_and_is_named(tofu):
    arrange(tofu, OUTPUT, output="alone")
    previewed = tofu.preview()
    arrange(tofu, OUTPUT, role="another session", output="alone")

    moved = tofu.deploy(lambda _row: Approved(previewed.hash))

    assert moved.outcome == "moved"
    assert "data.aws_caller_identity.me.arn" in previewed.notes[-1]
    assert "can differ from job to job: data.aws_caller_identity.me.arn." in moved.notes[-2]


@pytest.mark.parametrize(
    ("body", "is_stated"),
    [
        ("input = local.other", True),
        ("input = 1\ntriggers_replace = null", True),
        ("input = 1\nsecret = local.other", False),
        ("input = { password_wo = 1 }", False),
        ("output = 1", False),
        ('dynamic "output" {\ncontent {}\n}', False),
        ('input = 1\nlifecycle {\nignore_changes = [x]\n}\nprovisioner "x" {}', True),
    ],
)
def test_unrelated_code_is_hashed_only_if_the_plan_has_unknown_values(tofu, body, is_stated):
    def hash_with(other):
        arrange(tofu, f'resource "terraform_data" "a" {{\n{body}\n}}\nlocals {{ unrelated = {other} }}')
        return tofu.preview().hash

    assert (hash_with(1) == hash_with(2)) == is_stated


def test_hash_covers_a_file_named_by_a_planned_value(tofu):
    def hash_with(content):
        (tofu.world.root / "net/CANARY-2").write_text(content)
        return tofu.preview().hash

    assert hash_with("an archive") != hash_with("another archive")


def test_a_file_that_is_edited_during_the_prompt_is_not_deployed(tofu):
    file = tofu.world.root / "net/CANARY-2"
    file.write_text("approved")

    def approve(row):
        file.write_text("edited")
        return Approved(row.hash)

    assert (tofu.deploy(approve).outcome, "apply" in tofu.does) == ("moved", False)


def test_an_ephemeral_setting_of_a_provider_is_named_on_the_row(tofu):
    arrange(tofu, 'variable "role" { ephemeral = true }\nprovider "aws" { role = var.role }')
    assert "inputs that only providers use (var.role)" in tofu.preview().notes[-1]


FRAGMENTS = [
    *PIECES,
    *("file(", "fileset(", "format(", "templatefile(", "for x in ", " : ", ",", ".", "[", ")", "*", "?", "../", "%s"),
    *("var.v", "local.l", "module.m", "data.aws_caller_identity.me", "each.key", "path.module", "x", "\\u0000", "\0"),
]


@pytest.mark.parametrize("rounds", [60, pytest.param(600, marks=pytest.mark.slow)])
def test_any_code_is_sealed_without_a_crash(tofu, rounds):
    chance = random.Random(rounds)  # noqa: S311 - seeded
    for _ in range(rounds):
        first, second = ("".join(chance.choices(FRAGMENTS, k=chance.randrange(1, 14))) for _ in range(2))
        blocks = [f'resource "terraform_data" "a" {{\noutput = [local.l, {first}]\n}}', f"locals {{\nl = {second}\n}}"]
        arrange(tofu, "\n".join([*blocks, chance.choice(["", "provider {}", "output {}", "module {}", "data {}"])]))
        row = tofu.preview()
        assert row.hash, (blocks, row.reason)
