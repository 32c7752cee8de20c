"""``set``: literals, variables, and outputs of other stacks, for which a row may have to wait."""

from dataclasses import replace
from pathlib import Path
from threading import Event

import pytest

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.model.changes import Diff
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.rows import AwaitedOutput
from sluiceway.model.sealing import Seals
from sluiceway.model.settings import Output, Outputs, Setting, SettingValue
from sluiceway.model.sides import FieldSides
from sluiceway.model.sources import SOURCE_UNREADABLE
from sluiceway.runs.deploy import Approved, DeployOptions, deploy_stack, deploy_stacks
from sluiceway.runs.diff import diff_stack
from sluiceway.runs.preview import preview_stack, preview_stacks
from tests.fakes import CONFLICT, UPDATE, CapableAdapter, FakeAdapter, World, stack

HOST = Setting("host", stack="infra", output="host")
INFRA = stack("infra")
APP = stack("app", "infra", settings=(HOST,))
DEPLOYED = Outputs({"host": Output("db-1")}, is_deployed=True)
CHANGING = Preview(Diff("infra", (UPDATE,)), changed_outputs=("host",))


@pytest.fixture
def world(tmp_path: Path) -> World:
    return World(tmp_path)


def seal_settings(workplace: Workplace) -> Preview:
    values = repr({key: setting.value for key, setting in workplace.settings.items()})
    return Preview(Diff(workplace.stack.id, (UPDATE,)), seals=Seals.keyed("key", {UPDATE.address: values}))


def test_every_step_gets_the_values_and_secrets_are_masked_first(world: World) -> None:
    settings = (
        Setting("count", 3),
        Setting("tag", env="TAG"),
        Setting("token", env="TOKEN", is_secret=True),
        Setting("login", stack="infra", output="login"),
    )
    login = {"user": "admin", "pins": [123456], "on": True}
    masked_at_preview = []

    def preview(_workplace: Workplace):
        masked_at_preview.extend(world.masked)
        return [UPDATE]

    app = stack("app", "infra", settings=settings)
    outputs = Outputs({"login": Output(login, is_secret=True)}, is_deployed=True)
    adapter = CapableAdapter(previews={"app": preview}, outputs={"infra": outputs})
    job = world.job(adapter, [app, INFRA], environment=lambda _stack: {"TAG": "1e10", "TOKEN": "hunter22"})
    deploy_stack(job, app, approve=lambda row: Approved(row.hash), repair_drift=True)
    diff_stack(job, app)

    expected = {
        "count": SettingValue(3, is_literal=True),
        "tag": SettingValue("1e10"),
        "token": SettingValue("hunter22", is_secret=True),
        "login": SettingValue(login, is_secret=True),
    }
    assert [place.settings for place in adapter.places] == [{}] + [expected] * 4
    assert set(masked_at_preview) == {"hunter22", "admin", "123456"}


@pytest.mark.parametrize("name", ["UNSET", "EMPTY", "INPUT_TOKEN", "SLUICEWAY_SEAL_KEY"])
def test_unusable_variable_fails_only_its_stack(world: World, name: str) -> None:
    stacks = [stack("app", settings=(Setting("tag", env=name),)), INFRA]
    environment = {"EMPTY": "", "INPUT_TOKEN": "x", "SLUICEWAY_SEAL_KEY": "x"}
    app, infra = preview_stacks(world.job(CapableAdapter(), stacks, environment=lambda _stack: environment), stacks)
    assert (app.reason.detail, app.reason.names["variable"], infra.state) == ("variable-missing", name, "in-sync")


def test_adapter_that_takes_no_settings_is_not_previewed_without_them(world: World) -> None:
    app = stack("app", settings=(Setting("count", 3),))
    assert preview_stack(world.job(FakeAdapter(), [app]), app).state == "preview-failed"


NEW = Outputs({}, is_deployed=False)
LACKING = Outputs({}, is_deployed=True, declared=frozenset({"host"}))


@pytest.mark.parametrize(
    ("outputs", "source_preview", "together", "alone"),
    [
        (DEPLOYED, [UPDATE], "in-sync", "in-sync"),
        (DEPLOYED, CHANGING, "changing", "in-sync"),
        (DEPLOYED, replace(CHANGING, changed_outputs=("port",)), "in-sync", "in-sync"),
        (DEPLOYED, CONFLICT, "in-sync", "in-sync"),
        (NEW, CHANGING, "missing", "missing"),
        (NEW, CONFLICT, "missing", "missing"),
        (LACKING, CHANGING, "missing", "missing"),
        (replace(LACKING, declared=None), CHANGING, "missing", "missing"),
        (LACKING, [], "preview-failed", "preview-failed"),
        (replace(LACKING, declared=None), [], "preview-failed", "preview-failed"),
        (replace(LACKING, declared=frozenset()), CONFLICT, "preview-failed", "preview-failed"),
        (Outputs({"host": Output(None)}, is_deployed=True), [], "preview-failed", "preview-failed"),
    ],
)
def test_state_of_a_reader(world: World, outputs: Outputs, source_preview, together: str, alone: str) -> None:
    adapter = CapableAdapter(previews={"infra": source_preview}, outputs={"infra": outputs})
    for chosen, expected in (([APP, INFRA], together), ([APP], alone)):
        row, *_ = preview_stacks(world.job(adapter, [APP, INFRA]), chosen)
        if expected in ("missing", "changing"):
            assert (row.state, row.hash, row.failed) == ("waiting", None, False)
            assert row.waits_for == (AwaitedOutput("infra", "host", expected),)
        else:
            assert row.state == expected
    assert world.bugs == []


def test_job_can_preview_sources_that_were_not_chosen(world: World) -> None:
    adapter = CapableAdapter(previews={"infra": CHANGING}, outputs={"infra": DEPLOYED})
    rows = preview_stacks(world.job(adapter, [APP, INFRA], previews_sources=True), [APP])
    assert [row.state for row in rows] == ["waiting"]


def test_waiting_passes_down_a_chain(world: World) -> None:
    edge = stack("a-edge", "app", settings=(replace(HOST, stack="app"),))
    adapter = CapableAdapter(previews={"infra": CHANGING}, outputs={"infra": DEPLOYED, "app": DEPLOYED})
    rows = preview_stacks(world.job(adapter, [edge, APP, INFRA]), [edge, APP, INFRA])
    assert [row.state for row in rows] == ["waiting", "waiting", "pending"]


@pytest.mark.parametrize("may_read", [True, False])
def test_unreadable_source_has_a_reason_of_its_own(world: World, may_read: bool) -> None:
    adapter = CapableAdapter(outputs={"infra": CONFLICT})
    row = preview_stack(world.job(adapter, [APP, INFRA], may_read_outputs=lambda _stack: may_read), APP)
    assert (row.reason.id, row.reason.names["stack"]) == (SOURCE_UNREADABLE, "infra")
    assert ("outputs infra" in adapter.calls) is may_read


def test_only_readers_wait_for_a_source_and_it_is_read_once(world: World) -> None:
    other_previewed = Event()
    previews = {
        "infra": lambda _place: [] if other_previewed.wait(10) else CONFLICT,
        "other": lambda _place: other_previewed.set() or [],
    }
    adapter = CapableAdapter(previews=previews, outputs={"infra": DEPLOYED})
    stacks = [APP, replace(APP, id="app2"), INFRA, stack("other")]
    rows = list(preview_stacks(world.job(adapter, stacks, concurrency=2), stacks))
    assert [(row.stack, row.state) for row in rows] == [(item.id, "in-sync") for item in stacks]
    assert adapter.calls.count("outputs infra") == 1


@pytest.mark.parametrize(("approves_fresh_row", "outcome"), [(True, "deployed"), (False, "moved")])
def test_outputs_are_read_again_after_the_source_is_deployed(world: World, approves_fresh_row, outcome) -> None:
    outputs = {"infra": DEPLOYED}

    def change_output(_workplace: Workplace) -> Deployed:
        outputs["infra"] = Outputs({"host": Output("db-2")}, is_deployed=True)
        return Deployed()

    adapter = CapableAdapter(
        previews={"infra": CHANGING, "app": seal_settings}, deploys={"infra": change_output}, outputs=outputs
    )
    job = world.job(adapter, [APP, INFRA])
    hashes = {} if approves_fresh_row else {"app": preview_stack(job, APP).hash}
    options = DeployOptions(lambda row: Approved(hashes.get(row.stack, row.hash)))
    assert [row.outcome for row in deploy_stacks(job, [APP, INFRA], options)] == ["deployed", outcome]
    assert adapter.places[-1].settings["host"].value == "db-2"


@pytest.mark.parametrize(("host", "outcome"), [("db-1", "deployed"), ("db-2", "moved")])
@pytest.mark.parametrize("has_key_at_deploy", [False, True])
def test_approval_without_a_key_covers_outputs(world: World, host: str, outcome: str, has_key_at_deploy: bool) -> None:
    def make_job(host: str, seal_key: str = "lineage", *, has_key: bool = False):
        outputs = Outputs({"host": Output(host)}, is_deployed=True, seal_key=seal_key)
        preview = seal_settings if has_key else Preview(Diff("app", (UPDATE,)), seals=Seals(None, "no state"))
        return world.job(CapableAdapter(previews={"app": preview}, outputs={"infra": outputs}), [APP, INFRA])

    approved = preview_stack(make_job("db-1"), APP).hash
    job = make_job(host, has_key=has_key_at_deploy)
    row = deploy_stack(job, APP, approve=lambda _row: Approved(approved))
    assert row.outcome == outcome
    assert any("host of infra" in note for note in row.notes) == (outcome == "moved")

    # The hash confirms no guess of someone who lacks the source's key.
    assert preview_stack(make_job("db-1", "other lineage"), APP).hash != approved
    assert preview_stack(make_job("db-1", ""), APP).hash == preview_stack(make_job("db-2", ""), APP).hash


def test_waiting_stack_is_neither_deployed_nor_diffed(world: World) -> None:
    adapter = CapableAdapter(outputs={"infra": NEW})
    job = world.job(adapter, [APP, INFRA])
    assert deploy_stack(job, APP, approve=lambda _row: Approved("0" * 16)).outcome == "refused"
    assert isinstance(diff_stack(job, APP), Failure)
    assert [step for step in adapter.calls if step in ("preview app", "deploy app", "diff app")] == []


@pytest.mark.parametrize("is_secret", [True, False])
def test_removed_string_is_hidden_if_a_setting_is_secret(world: World, is_secret: bool) -> None:
    app = stack("app", settings=(Setting("token", env="TOKEN", is_secret=is_secret),))
    change = replace(UPDATE, sides=(FieldSides(("data", "greeting"), before="moved-away"),))
    adapter = CapableAdapter(previews={"app": (change,)})
    job = world.job(adapter, [app], environment=lambda _stack: {"TOKEN": "hunter22"}, wants_values=True)
    (line,) = preview_stack(job, app).changes[0].value_lines
    assert (line.old == "moved-away") is not is_secret
