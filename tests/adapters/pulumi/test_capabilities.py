"""The cases of ``set``, outputs, rules and ``destroy`` that the test provider and its backend can't show."""

import json
from dataclasses import replace

import pytest
import yaml

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.pulumi import adapter
from sluiceway.adapters.pulumi.output.events import SECRET_SIGNATURE
from sluiceway.adapters.pulumi.output.properties import SIGNATURE, UNKNOWN
from sluiceway.adapters.pulumi.project.project_file import read_project
from sluiceway.adapters.pulumi.settings import write_config_file
from sluiceway.model.settings import Output, Setting, SettingValue
from sluiceway.model.sides import Sensitive
from sluiceway.model.stacks import AutoDeployRule, Rules, Stack
from sluiceway.processes import Outcome
from tests.adapters.pulumi.stand_in import (
    MASKED_SECRET,
    ROOT,
    decrypted,
    export,
    failing,
    plaintexts,
    printed,
    state,
    step,
    update,
    urn,
)


def make_workplace(pulumi, **fields):
    root = pulumi.world.root
    (root / "scratch").mkdir()
    return Workplace(pulumi.stack, root, pulumi, root / "scratch", **fields)


def make_state(resource_type, inputs=None):
    return {**state(inputs=inputs), "urn": f"urn:pulumi:dev::app::{resource_type}::web"}


@pytest.mark.parametrize(
    ("keys", "invalid_keys"),
    [
        (["tag", "image.tag", "aws:region", "aws:config:profile"], []),
        (["a:b:c", ":a", "a:", "two words", "--flag:a"], ["a:b:c", ":a", "a:", "two words", "--flag:a"]),
        (["tag", "app:tag", "app:config:tag"], ["app:tag", "app:config:tag"]),
    ],
)
def test_check_rejects_invalid_and_repeated_keys(pulumi, keys, invalid_keys):
    stack = replace(pulumi.stack, settings=tuple(Setting(key, "1") for key in keys))
    assert [problem.key for problem in adapter.check_settings(stack, pulumi.world.root)] == invalid_keys


@pytest.mark.parametrize(
    ("content", "value", "expected"),
    [
        ("config: [a]", "1", "expects a mapping"),
        ("config: {a: 1, a: 2}", "1", "repeated"),
        ("config: {a: &a [*a]}", "a\nb", "circular"),
        ("config: {}", "\udcff", "not valid UTF-8"),
    ],
)
def test_set_fails_before_pulumi_gets_a_wrong_copy(pulumi, content, value, expected):
    (pulumi.world.root / "app/Pulumi.dev.yaml").write_text(f"encryptionsalt: x\n{content}")
    pulumi.answers["whoami"] = json.dumps({"url": "file://~"})
    failure = adapter.preview(make_workplace(pulumi, settings={"tag": SettingValue(value)}))
    assert expected in failure.reason.text
    assert "preview" not in pulumi.calls


@pytest.mark.parametrize(
    ("project", "key", "value", "expected"),
    [
        ("runtime: yaml", "tag", "1.10", '"1.10"'),
        ("runtime: yaml", "tag", "v1.10", "v1.10"),
        ("runtime: yaml", "tag", 3, "3"),
        ("runtime: yaml", "aws:maxRetries", "3", "3"),
        ("runtime: python", "tag", "1.10", "1.10"),
        ("runtime: yaml\nconfig: {tag: {type: string}}", "tag", "true", '"true"'),
        ("runtime: yaml\nconfig: {tag: '2'}", "tag", "1", '"1"'),
        ("runtime: yaml\nconfig: {tag: {type: integer}}", "tag", "1", "1"),
        ("runtime: yaml\nconfig: {app:tag: {default: 2}}", "tag", "1", "1"),
        ("runtime: yaml\nconfiguration: {tag: {type: Number}}", "tag", "1", "1"),
    ],
)
def test_set_quotes_only_strings_that_a_yaml_program_would_decode(pulumi, project, key, value, expected):
    directory = pulumi.world.root / "app"
    (directory / "Pulumi.yaml").write_text(f"name: app\n{project}")
    (directory / "Pulumi.dev.yaml").write_text("encryptionsalt: x")
    copy = write_config_file(make_workplace(pulumi, settings={key: SettingValue(value)}), read_project(directory))
    assert list(yaml.safe_load(copy.read_text())["config"].values()) == [expected]


def test_set_does_not_replace_a_config_that_pulumi_cloud_keeps(pulumi):
    (pulumi.world.root / "app/Pulumi.dev.yaml").write_text("")
    pulumi.answers["whoami"] = json.dumps({"url": "https://app.pulumi.test/acme"})
    pulumi.answers["config"] = failing(stderr="error: config set not supported for remote stack config")
    failure = adapter.preview(make_workplace(pulumi, settings={"tag": SettingValue("1")}))
    assert "Pulumi Cloud keeps the config" in failure.reason.text
    assert "preview" not in pulumi.calls


def test_outputs_come_with_the_key_of_their_state(pulumi):
    provider = {"urn": "urn:pulumi:dev::app::pulumi:providers:aws::default", "id": "random-id"}
    pulumi.answers["stack"] = json.dumps({"version": 3, "deployment": {"resources": [{"urn": ROOT}, provider]}})
    assert adapter.read_outputs(make_workplace(pulumi)).seal_key == "random-id"


def test_a_secret_output_that_really_is_null_can_be_read(pulumi):
    pulumi.answers["stack"] = export({"urn": ROOT, "outputs": {"key": MASKED_SECRET}})
    pulumi.answers["stack --show-secrets"] = export({"urn": ROOT, "outputs": {"key": decrypted(None)}})
    pulumi.answers["config <secrets>"] = plaintexts(None)
    assert adapter.read_outputs(make_workplace(pulumi)).values == {"key": Output(None, is_secret=True)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("resource_type", "runs_code", "has_unlisted_contents"),
    [
        ("command:local:Command", True, False),
        ("kubernetes:batch/v1:Job", False, False),
        ("kubernetes:helm.sh/v3:Release", True, True),
        ("kubernetes:core/v1:Namespace", False, True),
        ("kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition", False, True),
        ("kubernetes:batch/v1:CronJob", False, False),
    ],
)
def test_what_a_delete_does_by_type(pulumi, resource_type, runs_code, has_unlisted_contents):
    old = make_state(resource_type)
    pulumi.answers["preview"] = printed(step("delete", old))
    preview = adapter.preview(make_workplace(pulumi, wants_facts=True))
    facts = preview.facts.with_effects(preview.diff.effects)
    assert facts.code_types == ((resource_type,) if runs_code else ())
    assert any(effect.kind == "delete-contents" for effect in preview.diff.effects) == has_unlisted_contents
    assert facts.collateral == ({old["urn"]: None} if has_unlisted_contents else {})
    assert facts.is_first_deploy


def test_an_object_that_cannot_be_read_counts_as_overwritten(pulumi):
    rules = Rules(auto_deploy=(AutoDeployRule(("update",)),))
    pulumi.stack = replace(pulumi.stack, rules=rules)
    pulumi.answers |= {"preview": printed(update({"a": 1}, {"a": 2})), "refresh": Outcome("exited", 1)}
    facts = adapter.preview(make_workplace(pulumi, wants_facts=True)).facts
    assert facts.overwritten == (urn("db"),)


@pytest.mark.parametrize(
    ("resource_type", "key", "value"),
    [
        ("kubernetes:core/v1:Secret", "stringData", {"a": "b"}),
        ("pulumi:providers:kubernetes", "kubeconfig", "users: []"),
        ("pulumi:providers:aws", "assumeRole", json.dumps({"id": {SIGNATURE: SECRET_SIGNATURE, "value": "a"}})),
    ],
)
def test_values_that_are_secret_without_a_mark(pulumi, resource_type, key, value):
    pulumi.answers["preview"] = printed(step("create", None, make_state(resource_type, {key: value})))
    (change,) = adapter.preview(make_workplace(pulumi, wants_values=True)).diff.changes
    assert isinstance(change.sides[0].after[key], Sensitive)


def test_only_a_property_that_the_code_does_not_set_is_computed(pulumi):
    new = state(inputs={"set": UNKNOWN}, outputs={"set": UNKNOWN, "removed": UNKNOWN, "etag": UNKNOWN})
    paths = dict.fromkeys(("set", "removed", "etag"), "update")
    (change,) = pulumi.row(step("update", state(inputs={"set": "a", "removed": "b"}), new, paths)).changes
    assert (change.deferred_keys, change.computed_keys) == (("set",), ("etag",))


def test_a_destroy_stops_if_anything_in_the_state_has_changed(pulumi):
    pulumi.stack = replace(pulumi.stack, destroy=True)
    pulumi.answers["stack"] = [export(state(retainOnDelete=True)), export(state())]
    assert (pulumi.deploy().outcome, "destroy" in pulumi.calls) == ("moved", False)


@pytest.mark.parametrize(
    ("neighbour_export", "is_refused"),
    [(export(state()), False), (export(state(importID="db-1")), True), (failing(stderr="error: forbidden"), True)],
)
def test_a_destroy_reads_the_states_of_living_stacks(pulumi, neighbour_export, is_refused):
    pulumi.answers["stack"] = [export(state()), neighbour_export]
    workplace = make_workplace(pulumi, neighbours=(Stack("app:prod", "app", "pulumi", name="prod"),))
    assert hasattr(adapter.preview_destroy(workplace), "reason") == is_refused


@pytest.mark.parametrize(
    ("first_url", "second_url", "is_same"),
    [
        ("s3://state", "s3://state/?region=north", True),
        ("file://../state", "file://~/state", True),
        ("s3://staging", "s3://production", False),
    ],
)
def test_the_store_is_the_backend_in_any_spelling(pulumi, first_url, second_url, is_same):
    root = pulumi.world.root
    first, second = (
        adapter.store(pulumi.stack, root, {"PULUMI_BACKEND_URL": url, "HOME": str(root)})
        for url in (first_url, second_url)
    )
    assert (first == second) == is_same


@pytest.mark.parametrize(
    ("file", "content", "providers"),
    [
        ("package.json", '{"@pulumi/aws": "7", "@pulumi/kubernetes": "4"}', {"aws", "kubernetes"}),
        ("requirements.txt", "pulumi_azure_native\nawscli", {"azure-native"}),
        ("Main.yaml", "resources: {a: {type: gcp:storage:Bucket}}", {"gcp"}),
        ("go.mod", "require github.com/aws/aws-sdk-go v1", set()),
    ],
)
def test_protections_are_proposed_for_the_providers_in_use(pulumi, file, content, providers):
    (pulumi.world.root / "app" / file).write_text(content)
    protections = adapter.usual_protections(pulumi.world.root, ("app",))
    assert {protection.partition(":")[0] for protection in protections} == providers


def test_a_key_that_is_an_unmarked_copy_of_a_secret_is_cut_from_its_path(pulumi):
    old = state(inputs={"token": MASKED_SECRET, "labels": {}}, outputs={"token": "hunter22"})
    new = state(inputs={"token": MASKED_SECRET, "labels": {"hunter22": ["a"]}})
    (change,) = pulumi.row(step("update", old, new, {"labels.hunter22[0]": "add"})).changes
    assert change.changed_keys == ("labels",)
