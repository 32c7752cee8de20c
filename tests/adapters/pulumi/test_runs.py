"""Drift checks, deploys and what the job log gets of them."""

import json
from dataclasses import replace

import pytest

from sluiceway.adapters.pulumi.errors import MESSAGES_WITHHELD
from sluiceway.adapters.pulumi.output.properties import EXPORTED_RESOURCE_KEY, SIGNATURE, UNKNOWN
from sluiceway.processes import Outcome
from sluiceway.processes.environment import command_environment
from sluiceway.runs.preview import preview_stack
from tests.adapters.pulumi.stand_in import (
    MASKED_SECRET,
    ROOT,
    create,
    decrypted,
    diagnostic,
    export,
    failing,
    lines,
    outputs,
    plan_of,
    printed,
    replacement,
    state,
    step,
    update,
    urn,
)

DB = update({"text": "1"}, {"text": "2"})
APP = update({"text": "1"}, {"text": "2"}, name="app")


def begins(it):
    return {"resourcePreEvent": {"metadata": it}}


def deployed(pulumi, planned, answer):
    pulumi.answers |= {"preview": printed(*planned), "up": answer}
    return pulumi.deploy()


def test_no_command_takes_a_flag_from_the_environment_and_no_plan_stays(pulumi, tmp_path):
    assert deployed(pulumi, [DB], printed(DB)).done == (f"applied {urn('db')}",)

    job = {"PULUMI_OPTION_TARGET": "x", "PULUMI_ENABLE_STREAMING_JSON_PREVIEW": "0", "PULUMI_RUN_PROGRAM": "true"}
    for name, command in pulumi.calls.items():
        given = command_environment(job, command)
        assert [given.get(key) for key in job] == [None, "false" if name == "preview" else "true", "true"]
    assert (list(pulumi.calls), list(tmp_path.rglob("plan*"))) == (["version", "preview", "config", "stack", "up"], [])


def test_the_version_is_asked_once_in_a_job(pulumi):
    pulumi.answers |= {"version": ["v3.229.0\n"], "preview": printed(DB)}
    job = pulumi.job(identify_environment=lambda _stack: "same")

    assert [preview_stack(job, pulumi.stack).state for _ in range(2)] == ["pending"] * 2


@pytest.mark.parametrize(
    ("answer", "kind"),
    [("v3.228.9\n", "tool-too-old"), ("CANARY", "unreadable-output"), (Outcome("not-started"), "tool-missing")],
)
def test_unsupported_pulumi_fails_the_preview(pulumi, answer, kind):
    pulumi.answers["version"] = answer

    row = pulumi.row(DB)

    assert (row.state, row.reason.kind, "CANARY" in row.reason.text) == ("preview-failed", kind, False)


@pytest.mark.parametrize(("command", "answer"), [("config", "[]"), ("config", '{"a": 1}'), ("stack", "{}")])
def test_a_config_or_a_state_that_cant_be_read_fails_the_preview(pulumi, command, answer):
    pulumi.answers[command] = answer

    assert pulumi.row(DB).reason.kind == "unreadable-output"


@pytest.mark.slow
def test_repair_shows_changes_beyond_reverting_drift(pulumi):
    waiting, read = state("old", delete=True), state("read", external=True)
    pulumi.answers["refresh"] = printed(step("delete", state()), APP, step("delete", waiting), step("delete", read))
    pulumi.answers["preview --refresh"] = pulumi.answers["up --refresh"] = printed(create(), APP, *replacement("user"))

    row = pulumi.row(outputs({}, {}), drift=True)

    assert (row.state, lines(row.changes)) == ("drift", {"user": ("replace", "shelf")})
    assert lines(row.drift) == {"db": ("delete",), "app": ("update", "text")}
    assert pulumi.deploy(row.hash, repair=True).outcome == "deployed"
    assert pulumi.calls["up --refresh"].argv[-1].endswith("/plan-drift")

    pulumi.answers["preview --refresh"] = printed(create(text="another"), APP, *replacement("user"))
    assert pulumi.deploy(row.hash, repair=True).outcome == "moved"


def test_drift_path_ends_at_a_secret_that_only_the_program_marks(pulumi):
    old, new = ({"labels": {"CANARY": value}} for value in "12")
    pulumi.answers["refresh"] = printed(update(old, new, "labels.CANARY"))
    pulumi.answers["preview --refresh"] = printed(update(new, {"labels": MASKED_SECRET}, "labels.CANARY"))

    row = pulumi.row(step("same", state(inputs=old), state(inputs={"labels": MASKED_SECRET})), drift=True)

    assert (lines(row.drift), "CANARY" in repr(row)) == ({"db": ("update", "labels")}, False)


@pytest.mark.parametrize(("op", "kind"), [("refresh", "unreadable-output"), ("create", "unknown-step")])
def test_refresh_without_a_result_fails_the_drift_check(pulumi, op, kind):
    pulumi.answers["refresh"] = printed(step(op, state(), state()))

    assert pulumi.row(DB, drift=True).drift_reason.kind == kind


def test_object_recreated_after_the_preview_is_not_deleted(pulumi):
    pulumi.answers["stack"] = [export(state()), export(state(id="db-2"))]

    row = deployed(pulumi, [step("delete", state())], "")

    assert (row.outcome, row.reason.detail, "up" in pulumi.calls) == ("moved", "set-changed", False)


def test_rename_that_would_violate_the_plan_is_refused_before_the_deploy(pulumi):
    steps = replacement("new", old=state("old"), delete_first=True)

    assert (deployed(pulumi, steps, printed(*steps)).outcome, "up" in pulumi.calls) == ("refused", False)

    pulumi.stack = replace(pulumi.stack, options={"exactPlan": False})
    row = pulumi.deploy()
    assert (row.done, pulumi.calls["up"].argv[-1]) == ((f"applied {urn('new')}",), "--stack=dev")
    assert "more or less" in str(row.notes)


def test_exported_resource_is_unknown_in_the_plan(pulumi):
    planned = {"whole": {"id": "x", EXPORTED_RESOURCE_KEY: True}, "number": 1.5}
    pulumi.plan = {"resourcePlans": {ROOT: {"goal": {"outputDiff": {"adds": planned}}}}}

    assert deployed(pulumi, [outputs({}, planned)], printed(outputs({}, planned))).outcome == "deployed"
    assert pulumi.plan["resourcePlans"][ROOT]["goal"]["outputDiff"] == {"adds": {"whole": UNKNOWN, "number": 1.5}}


@pytest.mark.parametrize("main", ["bin", "./"])
def test_asset_that_pulumi_cannot_find_is_unknown_in_the_plan(pulumi, tmp_path, main):
    (tmp_path / "app/bin").mkdir()
    (tmp_path / "app/Pulumi.yaml").write_text(f"name: app\nruntime: python\nmain: {main}")
    inputs = {"box": {SIGNATURE: "c44067f5952c0a294b673a41bacd8c17", "path": "a.txt"}, "text": "1"}
    pulumi.plan = plan_of(db=inputs)

    assert deployed(pulumi, [create(**inputs)], printed(create(**inputs))).outcome == "deployed"
    assert pulumi.plan == plan_of(db=inputs | ({"box": UNKNOWN} if main == "bin" else {}))


VIOLATED = diagnostic(f"resource {urn('app')} violates plan: properties changed: ~~text[{{CANARY, ~~CANARY[}}!={{b}}]")
PROTECTS = step("same", state(), state(protect=True))
STAYS = step("same", state(), state())
MISSED = diagnostic(f"expected resource operations for {urn('db')} but none were seen\n", about=urn("db"))
COMPONENT = step("create", None, state("desk", custom=False))
FIRST = replacement(delete_first=True)
END = outputs({}, {})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("planned", "events", "outcome", "done", "words"),
    [
        ([APP], [VIOLATED], "moved", [], f"stopped at {urn('app')}"),
        ([DB, APP], [DB, VIOLATED], "failed", ["applied db"], "exactPlan"),
        ([DB, APP], [begins(DB), VIOLATED], "failed", [], "started but not finished"),
        ([PROTECTS, APP], [PROTECTS, VIOLATED], "failed", [], "the change was written to the state"),
        ([COMPONENT, APP], [begins(COMPONENT), VIOLATED], "failed", ["applied desk"], "exactPlan"),
        (
            FIRST,
            [*FIRST[:2], begins(FIRST[2]), diagnostic("no", about=urn("db"))],
            "failed",
            ["deleted db"],
            "failed at",
        ),
        ([APP, *replacement()], [APP, STAYS, END, MISSED], "deployed", ["applied app"], "needed no replacement"),
        ([APP, *replacement()], [APP, STAYS, END, MISSED, diagnostic("no")], "failed", ["applied app"], "stopped at"),
        ([APP, create()], [APP, END, MISSED], "failed", ["applied app"], "stopped at"),
        ([APP, END], [begins(END), APP], "failed", ["applied app"], "outputs were not written"),
        ([APP, END], [begins(END), diagnostic("Error: no", "info#err")], "failed", [], "program in app failed"),
    ],
)
def test_a_deploy_that_pulumi_stops_says_what_was_done(pulumi, planned, events, outcome, done, words):  # noqa: PLR0913, PLR0917
    row = deployed(pulumi, planned, failing(*events))

    assert (row.outcome, [it.replace(urn(""), "") for it in row.done]) == (outcome, done)
    assert words in f"{row.reason and row.reason.text} {row.notes}"


def test_plan_violation_logs_only_names(pulumi):
    deployed(pulumi, [APP], failing(diagnostic("CANARY, as the program echoes it", "info#err"), VIOLATED))

    assert pulumi.log == [f"error: {urn('app')} violates the plan: properties changed: text"]


def test_a_deploy_that_was_killed_names_its_lock(pulumi):
    row = deployed(pulumi, [DB, APP], Outcome("timed-out", -9, printed(DB, begins(APP)).encode(), limit=1))

    assert (row.reason.kind, row.done) == ("timed-out", (f"applied {urn('db')}",))
    assert [urn("app") in row.notes[0], "pulumi cancel dev" in row.notes[1]] == [True, True]


SECRET_DB = step("refresh", state(inputs={"token": MASKED_SECRET}), state(inputs={"token": "CANARY-read-back"}))
QUOTES = diagnostic("CANARY-config CANARY-part CANARY-state CANARY-inner CANARY-read-back", "warning")


def test_diagnostics_are_relayed_without_any_secret_that_can_be_known(pulumi):
    entries = {"a:b": {"value": "CANARY-config"}, "a:c": {"value": "{…}", "objectValue": {"d": ["CANARY-part"]}}}
    pulumi.answers["config"] = json.dumps({key: {**it, "secret": True} for key, it in entries.items()})
    secret = decrypted({"a": "CANARY-state", "b": decrypted("CANARY-inner")})
    pulumi.answers["stack --show-secrets"] = export(state(outputs={"made": secret}))

    pulumi.row(SECRET_DB, QUOTES, diagnostic("CANARY", "debug"))

    assert pulumi.log == ["warning: *** *** *** *** ***"]


@pytest.mark.parametrize("command", ["config", "stack --show-secrets"])
def test_diagnostics_are_withheld_if_secrets_cannot_be_read(pulumi, command):
    pulumi.answers[command] = failing(stderr="error: no key")

    pulumi.row(SECRET_DB, QUOTES)

    assert (MESSAGES_WITHHELD in pulumi.log, "CANARY" in str(pulumi.log)) == (True, False)


def test_diff_is_withheld_if_secrets_cannot_be_read(pulumi):
    pulumi.answers |= {"preview": printed(SECRET_DB, DB), "stack --show-secrets": failing()}

    assert ("not shown" in pulumi.diff().reason.what, "preview --diff" in pulumi.calls) == (True, False)


def test_truncated_and_parsed_forms_of_secrets_are_masked_in_the_diff(pulumi):
    old = {
        "long": "x" + "é" * 99,
        "json": '{"key": ["CANARY-1"]}',
        "yaml": "key:\n- user: CANARY-2\n  tags: [CANARY-3]",
    }
    steps = update(old, dict.fromkeys(old, MASKED_SECRET)), update({}, {"text": '{"key": "open"}'}, name="app")
    pulumi.answers |= {"preview": printed(*steps), "stack --show-secrets": export(), "preview --diff": ""}

    pulumi.diff()

    assert {"x" + "é" * 74, "CANARY-1", "CANARY-2", "CANARY-3"} <= set(pulumi.world.masked)
    assert not {"key", "user", "tags", "open"} & set(pulumi.world.masked)
