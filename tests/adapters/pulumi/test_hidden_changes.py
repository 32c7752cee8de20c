"""What a deploy writes although Pulumi reports no change: options in the state, secret outputs, provider settings."""

import json

import pytest

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.pulumi.commands import SECRET_TRIGGER_PANIC
from sluiceway.adapters.pulumi.output.events import EventStream
from sluiceway.adapters.pulumi.output.printout import Printout
from sluiceway.adapters.pulumi.output.properties import EXPORTED_RESOURCE_KEY, UNKNOWN
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.preview import OPTIONS_MISSING_NOTE
from sluiceway.processes.protocol import APPENDED_FILE_MARKER
from tests.adapters.pulumi.stand_in import (
    MASKED_SECRET,
    PROVIDER,
    ROOT,
    create,
    decrypted,
    export,
    failing,
    lines,
    outputs,
    plaintexts,
    plan_of,
    printed,
    replacement,
    state,
    step,
    urn,
)
from tests.strategies import for_all, random_generator

OPTIONS = {
    "additionalSecretOutputs": {"additionalSecretOutputs": ["text"]},
    "customTimeouts": {"customTimeouts": {"delete": 300}},
    "deletedWith": {"deletedWith": urn("other")},
    "dependsOn": {"propertyDependencies": {"text": [urn("other")]}},
    "hideDiffs": {"hideDiff": [["labels", 0]]},
    "hooks": {"resourceHooks": {"BeforeDelete": ["backup"]}},
    "ignoreChanges": {"ignoreChanges": ["text"]},
    "replaceOnChanges": {"replaceOnChanges": ["text"]},
    "replaceWith": {"replaceWith": [urn("other")]},
    "replacementTrigger": {"replacementTrigger": 0},
}


def row_of(pulumi, stored, declared, *others):
    pulumi.answers["stack"] = export(state(**stored), state("other"))
    return pulumi.row(step("same", state(), state(**declared)), *others or [step("same", *[state("other")] * 2)])


@pytest.mark.slow
@pytest.mark.parametrize("name", OPTIONS)
def test_an_option_is_pending_until_the_state_has_it(pulumi, name):
    added, removed = row_of(pulumi, {}, OPTIONS[name]), row_of(pulumi, OPTIONS[name], {})

    assert lines(added.changes) == lines(removed.changes) == {"db": ("update", name)}
    assert [row.changes[0].edits[0].op for row in (added, removed)] == ["add", "remove"]
    assert row_of(pulumi, OPTIONS[name], OPTIONS[name]).state == "in-sync"


def test_order_and_empty_options_are_no_change(pulumi):
    empty = {"propertyDependencies": {"text": []}, "resourceHooks": {"OnError": []}, "customTimeouts": {}}

    assert row_of(pulumi, {"ignoreChanges": ["a", "b"]}, {"ignoreChanges": ["b", "a"], **empty}).state == "in-sync"


def test_a_renamed_or_deleted_dependency_does_not_change_its_dependants(pulumi):
    def pointing_to(name):
        return {"dependencies": [urn(name)], "deletedWith": urn(name), "replaceWith": [urn(name)]}

    renamed = row_of(pulumi, pointing_to("other"), pointing_to("new"), step("same", state("other"), state("new")))
    deleted = row_of(pulumi, {"dependencies": [urn("other")]}, {}, step("delete", state("other")))

    assert (list(lines(renamed.changes)), list(lines(deleted.changes))) == (["new"], ["other"])


def test_a_new_trigger_is_named_as_the_cause_of_a_replacement(pulumi):
    pulumi.answers["stack"] = export(state(replacementTrigger="v1"))
    steps = [{**part, "detailedDiff": None} for part in replacement()]
    steps[0]["new"]["replacementTrigger"] = "v2"

    assert pulumi.row(*steps).changes[0].replace_keys == ("replacementTrigger",)


def test_a_delete_names_the_hooks_that_the_state_has(pulumi):
    pulumi.answers["stack"] = export(state(resourceHooks={"BeforeDelete": ["backup"], "AfterCreate": ["fill"]}))

    assert pulumi.row(step("delete", state())).notes[0].endswith("db: the deploy runs its hooks (beforeDelete)")


@pytest.mark.parametrize(
    ("stored", "changes"), [(None, {"app-dev": ("update", "replacementTrigger")}), (MASKED_SECRET, {})]
)
def test_a_secret_trigger_that_crashes_pulumi_is_previewed_without_options(pulumi, stored, changes):
    pulumi.answers["stack"] = export(state(replacementTrigger=stored))
    crash = failing(exit_code=2, stderr=f"{SECRET_TRIGGER_PANIC}\n\ngoroutine 41")
    pulumi.answers["preview"] = [crash, printed(step("same", state(), state()), outputs({}, {}))]

    row = pulumi.row()

    assert (lines(row.changes), OPTIONS_MISSING_NOTE in row.notes) == (changes, True)


def test_a_default_provider_changes_only_by_what_the_config_files_set(pulumi, tmp_path):
    (tmp_path / "app/Pulumi.dev.yaml").write_text("encryptionsalt: x\nconfig: {shelf:role: admin}")
    pulumi.answers["config"] = json.dumps({key: {"value": "admin"} for key in ("shelf:role", "shelf:session")})
    provider = {"urn": PROVIDER, "custom": True}
    pulumi.answers["preview"] = printed(step("update", provider, provider), resourceChanges={})

    def changes(*keys):
        pulumi.plan = {"resourcePlans": {PROVIDER: {"goal": {"inputDiff": {"updates": dict.fromkeys(keys, "admin")}}}}}
        return lines(pulumi.row().changes)

    assert (changes("role", "session"), changes("session", "version")) == ({"default": ("update", "role")}, {})


WHOLE = {"token": MASKED_SECRET, EXPORTED_RESOURCE_KEY: True}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("new", "plaintext", "stored", "changes"),
    [
        (MASKED_SECRET, "new", decrypted("old"), True),
        (WHOLE, "new", {"token": decrypted("old")}, True),
        (WHOLE, "old", {"token": decrypted("old")}, False),
        (WHOLE, {"a": {**MASKED_SECRET, "ciphertext": '"old"'}}, {"token": decrypted({"a": decrypted("old")})}, False),
        (MASKED_SECRET, {"id": "a", EXPORTED_RESOURCE_KEY: True}, decrypted({"id": "a"}), False),
        (MASKED_SECRET, UNKNOWN, decrypted("old"), False),
        (WHOLE, None, {"token": decrypted("old")}, True),
    ],
)
def test_a_secret_output_is_compared_by_its_value_and_changes_if_that_fails(pulumi, new, plaintext, stored, changes):
    pulumi.plan = plan_of(root={"db": new})
    pulumi.answers["config <secrets>"] = plaintexts(plaintext) if plaintext else failing()
    pulumi.answers["stack --show-secrets"] = export({"urn": ROOT, "outputs": {"db": stored}})
    old = {key: value for key, value in new.items() if key != EXPORTED_RESOURCE_KEY}

    row = pulumi.row(outputs({"db": old, "same": MASKED_SECRET}, {"db": new, "same": MASKED_SECRET}))

    assert lines(row.changes) == ({"app-dev": ("update", "outputs.db")} if changes else {})


@pytest.mark.parametrize("document", [b"", b"[]", b'{"steps": []}', b'{"steps": [{"op": "create"}]}'])
def test_a_document_that_lacks_a_resource_fails_the_preview(document):
    with pytest.raises(UnreadableOutput):
        ResourceOptions({}, document, EventStream.parse(printed(create()).encode(), "").finished)


@for_all(random_generator, examples=100)
def test_no_part_of_a_document_is_taken_for_an_event_or_a_message(rng):
    document = json.dumps({"steps": [{"inputs": {"text": "CANARY"}}]}, indent=rng.choice([4, 4, 2, None])).encode()
    printed_part = rng.choice([b"", b"Installing {plugin}\n", b"no line break"]) + document
    stdout = APPENDED_FILE_MARKER.join([printed_part[: rng.randrange(2 * len(printed_part))], b"events", b"plan"])

    printout = Printout.split(stdout)

    assert (b"CANARY" in printout.events, printout.events.endswith(b"events"), printout.plan) == (False, True, b"plan")
