"""The option ``backendConfig``."""

import pytest
from pydantic import ValidationError

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.opentofu.code.backends import describe_state_location, explain_partial_backend
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.adapters.opentofu.options import RootModuleOptions
from sluiceway.adapters.opentofu.seal.approval import describe_target
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack
from tests.fakes import FakeRunner
from tests.messages.catalog import lay


def workplace(root, **options):
    lay({"net/main.tf": 'terraform {\n backend "s3" {}\n}', "net/prod.hcl": 'key = "file"'}, root)
    return Workplace(Stack("net", "net", "opentofu", options), root, FakeRunner(), root, built=root)


def test_settings_follow_the_files_on_the_command_line(tmp_path):
    place = workplace(tmp_path, backendConfig={"key": "a=b c", "bucket": "b"}, backendConfigFiles=["prod.hcl"])
    flags = [word for word in Commands(place).init().argv if word.startswith("-backend-config")]
    assert flags == ["-backend-config=prod.hcl", "-backend-config=bucket=b", "-backend-config=key=a=b c"]


def test_backend_setting_changes_the_state_init_and_approval(tmp_path):
    def identity(**settings):
        place = workplace(tmp_path, backendConfig=settings, backendConfigFiles=["prod.hcl"])
        return (
            describe_state_location(place, Module(place.directory, [".tf"]), {}),
            Commands(place).init_directory,
            describe_target(place.stack, "default", {}, []),
        )

    first = identity(key="a", bucket="b")
    assert first == identity(bucket="b", key="a")
    assert not set(first) & set(identity(key="other", bucket="b"))


@pytest.mark.parametrize(
    ("options", "detail", "added"),
    [
        ({}, None, ", and the s3 backend lacks bucket and key"),
        ({"backendConfig": {"key": "k"}}, None, ", and the s3 backend lacks bucket"),
        ({"backendConfig": {"key": "k", "bucket": "b"}}, None, ""),
        ({}, "state-unreadable", ""),
    ],
)
def test_a_failed_init_names_the_missing_settings(tmp_path, options, detail, added):
    failure = Failure(Reason("preparation-failed", "init failed", "Read the log.", detail=detail, exit_code=1))
    reason = explain_partial_backend(workplace(tmp_path, **options), failure).reason
    assert (reason.what, "backendConfig" in reason.next_step) == (f"init failed{added}", bool(added))


@pytest.mark.parametrize(
    ("key", "value"),
    [
        *((key, "CANARY") for key in ("secret_key", "access_key", "token", "sas_token", "client_secret", "password")),
        *((key, "CANARY") for key in ("credentials", "encryption_key", "sse_customer_key", "client_private_key_pem")),
        ("conn_str", "postgres://app:CANARY@db/state"),
        ("conn_str", "host=db password=CANARY"),
        ("address", "https://state.example/net?private_token=CANARY"),
    ],
)
def test_a_credential_is_rejected_and_not_quoted(key, value):
    with pytest.raises(ValidationError, match=f"has a credential in {key}") as error:
        RootModuleOptions.model_validate({"backendConfig": {key: value}})
    assert "CANARY" not in str(error.value)


def test_settings_that_only_sound_like_credentials_are_accepted():
    settings = {"key": "token/state", "secret_suffix": "net", "kms_encryption_key": "k", "conn_str": "postgres://u@db"}
    options = RootModuleOptions.model_validate({"backendConfig": {**settings, "use_lockfile": True}})
    assert options.backend_config == {**settings, "use_lockfile": "true"}
