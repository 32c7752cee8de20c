"""Which state a stack has, as a destroy must know it, and what ``check`` and ``init`` say about its keys."""

from dataclasses import replace
from pathlib import Path

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.opentofu import opentofu
from sluiceway.adapters.opentofu.code.shared_states import check_shared_state
from sluiceway.model.settings import Setting
from sluiceway.model.show_values import ShowValues
from tests.adapters.opentofu.test_code import backend, stack
from tests.fakes import FakeRunner
from tests.messages.catalog import lay

SOPS = Path(__file__).parents[1] / "sops"
ENCRYPTED = (SOPS / "password.bin").read_text(encoding="utf-8")
BY_VARIABLE = 'variable "env" { default = "a" }\n' + backend("s3", 'bucket = "b"\nkey = lower(var.env)')


def with_env(name, **setting):
    return replace(stack(name, name), settings=(Setting("env", **setting),))


@pytest.mark.parametrize(
    ("code", "first", "second", "is_same"),
    [
        (BY_VARIABLE, stack("a", "a"), stack("b", "b"), True),
        (BY_VARIABLE, with_env("a", literal="x"), with_env("b", env="NAME"), True),
        (BY_VARIABLE, with_env("a", literal="x"), with_env("b", literal="y"), False),
        (BY_VARIABLE, stack("a", "a"), stack("b", "b", varFiles=["encrypted"]), None),
        (BY_VARIABLE, stack("a", "a"), stack("b", "b", backendConfigFiles=["encrypted"]), True),
        (BY_VARIABLE, stack("a", "a"), stack("b", "b", workspace="b"), False),
        (backend("s3", 'bucket = "b"\nkey = basename(path.cwd)'), stack("a", "a"), stack("b", "b"), False),
        (backend("s3", 'bucket = "b"'), stack("a", "a"), stack("b", "b", backendConfigFiles=["encrypted"]), None),
        ("", stack("a", "a"), stack("b", "b"), False),
        ("", stack("a", "a"), stack("b", "gone"), None),
    ],
)
def test_states_are_equal_in_doubt(tmp_path, code, first, second, is_same):
    lay({"a/main.tf": code, "b/main.tf": code, "b/encrypted": ENCRYPTED}, tmp_path)
    first_state, second_state = (opentofu.store(each, tmp_path, {"NAME": "x"}) for each in (first, second))
    assert (None if second_state is None else first_state == second_state) is is_same


@pytest.mark.parametrize("option", ["varFiles", "backendConfigFiles"])
def test_stacks_that_differ_only_in_encrypted_files_are_not_stopped(tmp_path, option):
    other_ciphertext = ENCRYPTED.replace("data:", "data:AAAA", 1)
    lay({"net/main.tf": BY_VARIABLE, "net/a": ENCRYPTED, "net/b": other_ciphertext}, tmp_path)
    first, second = (stack(name, **{option: [name]}) for name in "ab")
    assert check_shared_state(Workplace(first, tmp_path, FakeRunner(), tmp_path, neighbours=(second,))) is None


def test_set_needs_a_declared_variable_that_can_keep_a_secret(tmp_path):
    code = 'variable "plain" {}\nvariable "marked" { sensitive = true }\nvariable "brief" { ephemeral = true }\n'
    overridden = 'variable "unmarked" { sensitive = %s }\n'
    lay({"net/main.tf": code + overridden % "true", "net/override.tf": overridden % "false"}, tmp_path)
    keys = ["plain", "marked", "brief", "unmarked", "undeclared"]

    def rejected_keys(*, is_secret):
        settings = tuple(Setting(key, env="NAME", is_secret=is_secret) for key in keys)
        return [problem.key for problem in opentofu.check_settings(replace(stack("net"), settings=settings), tmp_path)]

    assert rejected_keys(is_secret=False) == ["undeclared"]
    assert rejected_keys(is_secret=True) == ["plain", "unmarked", "undeclared"]


@pytest.mark.parametrize(
    ("files", "protected_type"),
    [
        ({"net/main.tf": 'resource "aws_vpc" "main" {}'}, "aws_db_instance"),
        ({"net/main.tf": 'module "db" { source = "acme/sql/google//modules/pg" }'}, "google_storage_bucket"),
        ({"net/main.tf": 'module "m" { source = "../m" }', "m/a.tf": 'provider "hcloud" {}'}, "hcloud_volume"),
        ({"net/.terraform.lock.hcl": 'provider "example.test/acme/azurerm" {}'}, "azurerm_storage_account"),
        ({"net/main.tf": 'resource "terraform_data" "aws" {}'}, ""),
    ],
)
def test_protections_are_proposed_for_the_providers_in_use(tmp_path, files, protected_type):
    lay(files, tmp_path)
    globs = opentofu.usual_protections(tmp_path, ("net",))
    assert protected_type in (globs or [""])
    assert {glob.partition("_")[0] for glob in globs} <= {protected_type.partition("_")[0]}


def test_usual_values_are_sizes_classes_versions_ports_and_cidrs():
    is_shown = ShowValues(opentofu.usual_values())
    shown = ["max_size", "instance_class", "engine_version", "ingress[2].to_port", "egress[0].cidr_blocks[1]"]
    assert all(map(is_shown, shown))
    assert not any(map(is_shown, ["password", "user_data", "policy", "environment[0].variables.size"]))
