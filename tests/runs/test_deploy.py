from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.job_log.masking import Masker
from sluiceway.model.changes import Diff, ShownValue
from sluiceway.model.hashing import diff_hash
from sluiceway.model.results import CannotCheck, Deployed, DriftFound, Failure
from sluiceway.model.rows import Footprint, Row
from sluiceway.model.sealing import UNSEALED, Seals
from sluiceway.runs.deploy import (
    PREVIEW_FAILED,
    SHARED_OBJECT_HINT,
    UNKNOWN_PROGRESS,
    Approved,
    Decision,
    Declined,
    DeployOptions,
    deploy_stack,
    deploy_stacks,
)
from tests.fakes import CANARY, CONFLICT, CREATE, DRIFT, UPDATE, FakeAdapter, FakePlan, World, stack, stacks

WEB = stack("web")
HASH = diff_hash(Diff("web", (UPDATE,)))
DRIFT_HASH = diff_hash(Diff("web", (UPDATE,), (DRIFT,)))


def approve_hash(row_hash: str) -> Callable[[Row], Decision]:
    return lambda _row: Approved(row_hash)


def approve_as_shown(row: Row) -> Decision:
    assert row.hash is not None
    return Approved(row.hash)


def fail_if_asked(_row: Row) -> Decision:
    raise AssertionError


def deploy(world: World, adapter: FakeAdapter, approve: Callable[[Row], Decision], **options: Any) -> Row:
    row = deploy_stack(world.job(adapter, [WEB]), WEB, approve=approve, **options)
    assert all(plan.left for plan in adapter.plans)
    assert world.opened == world.closed
    return row


def test_approved_row_is_deployed(world: World) -> None:
    done = ("applied ConfigMap/shop/settings",)
    adapter = FakeAdapter(previews={"web": (UPDATE,)}, deploys={"web": Deployed(done, notes=("so be it",))})
    row = deploy(world, adapter, approve_hash(HASH))
    assert (row.outcome, row.done, row.notes, row.hash) == ("deployed", done, ("so be it",), HASH)
    assert adapter.calls[-1] == "deploy web"


def test_other_hash_ends_as_moved_and_deploys_nothing(world: World) -> None:
    adapter = FakeAdapter(previews={"web": (UPDATE, CREATE)})
    row = deploy(world, adapter, approve_hash(HASH))
    assert row.outcome == "moved"
    assert HASH in row.notes[-1]
    assert str(row.hash) in row.notes[-1]
    assert "deploy web" not in adapter.calls


def test_drift_hash_without_repair_drift_moves_and_suggests_the_flag(world: World) -> None:
    adapter = FakeAdapter(previews={"web": (UPDATE,)}, drifts={"web": DriftFound((DRIFT,))})
    row = deploy(world, adapter, approve_hash(DRIFT_HASH))
    assert row.outcome == "moved"
    assert "--repair-drift" in row.notes[-1]


def test_repair_drift_needs_the_drift_hash(world: World) -> None:
    adapter = FakeAdapter(previews={"web": (UPDATE,)}, drifts={"web": DriftFound((DRIFT,))})
    row = deploy(world, adapter, approve_hash(DRIFT_HASH), repair_drift=True)
    assert (row.outcome, row.hash, row.drift) == ("deployed", DRIFT_HASH, (DRIFT,))
    row = deploy(world, adapter, approve_hash(HASH), repair_drift=True)
    assert row.outcome == "moved"
    assert "--repair-drift" not in row.notes[-1]


def test_an_adapter_repairs_only_drift_that_the_fresh_check_found(world: World) -> None:
    adapter = FakeAdapter(previews={"web": (UPDATE,)}, drifts={"web": DriftFound((DRIFT,))})
    deploy(world, adapter, approve_as_shown, repair_drift=True)
    deploy(world, adapter, approve_as_shown)
    assert adapter.repairs == [True, False]
    adapter = FakeAdapter(previews={"web": (UPDATE,)})
    deploy(world, adapter, approve_as_shown, repair_drift=True)
    assert adapter.repairs == [False]


def test_adapter_can_report_a_move_just_before_it_applies(world: World) -> None:
    failure = replace(CONFLICT, moved=True)
    row = deploy(world, FakeAdapter(previews={"web": (UPDATE,)}, deploys={"web": failure}), approve_as_shown)
    assert (row.outcome, row.reason, row.changes) == ("moved", CONFLICT.reason, (UPDATE,))


def test_drift_alone_is_deployed_with_repair_drift(world: World) -> None:
    adapter = FakeAdapter(drifts={"web": DriftFound((DRIFT,))})
    row = deploy(world, adapter, approve_as_shown, repair_drift=True)
    assert (row.state, row.outcome) == ("drift", "deployed")


def test_uncheckable_drift_does_not_block_the_deploy(world: World) -> None:
    adapter = FakeAdapter(previews={"web": (UPDATE,)}, drifts={"web": CannotCheck("no way to tell")})
    assert deploy(world, adapter, approve_hash(HASH), repair_drift=True).outcome == "deployed"


def test_a_failed_drift_check_fails_the_deploy(world: World) -> None:
    adapter = FakeAdapter(previews={"web": (UPDATE,)}, drifts={"web": CONFLICT})
    row = deploy(world, adapter, fail_if_asked, repair_drift=True)
    assert (row.outcome, row.drift_reason) == ("failed", CONFLICT.reason)
    assert "deploy web" not in adapter.calls


def test_in_sync_stack_needs_no_approval_and_is_not_deployed(world: World) -> None:
    adapter = FakeAdapter()
    row = deploy(world, adapter, fail_if_asked)
    assert row.outcome == "in-sync"
    assert "deploy web" not in adapter.calls


def test_in_sync_with_upkeep_is_deployed(world: World) -> None:
    adapter = FakeAdapter(upkeep=frozenset({"web"}))
    row = deploy(world, adapter, approve_as_shown)
    assert (row.state, row.outcome) == ("in-sync", "deployed")


def test_in_sync_with_upkeep_and_another_hash_has_moved(world: World) -> None:
    adapter = FakeAdapter(upkeep=frozenset({"web"}))
    assert deploy(world, adapter, approve_hash(HASH)).outcome == "moved"
    assert "deploy web" not in adapter.calls


def test_declined_deploys_nothing(world: World) -> None:
    adapter = FakeAdapter(previews={"web": (UPDATE,)})
    row = deploy(world, adapter, lambda _row: Declined("Nobody wanted it."))
    assert (row.outcome, row.notes) == ("refused", ("Nobody wanted it.",))
    assert "deploy web" not in adapter.calls


def test_a_failed_preview_is_a_failed_deploy(world: World) -> None:
    row = deploy(world, FakeAdapter(previews={"web": CONFLICT}), fail_if_asked)
    assert (row.outcome, row.reason) == ("failed", CONFLICT.reason)
    assert row.notes == (PREVIEW_FAILED,)


def test_failed_deploy_reports_what_was_done(world: World) -> None:
    done = ("applied ConfigMap/shop/settings",)
    failure = Failure(CONFLICT.reason, notes=("half a deploy",), done=done)
    row = deploy(world, FakeAdapter(previews={"web": (UPDATE,)}, deploys={"web": failure}), approve_hash(HASH))
    assert (row.outcome, row.reason, row.done) == ("failed", CONFLICT.reason, done)
    assert row.notes == ("half a deploy",)
    assert row.changes == (UPDATE,)


def test_exception_in_deploy_is_an_internal_error_without_its_message(world: World) -> None:
    adapter = FakeAdapter(previews={"web": (UPDATE,)}, deploys={"web": RuntimeError(CANARY)})
    row = deploy(world, adapter, approve_hash(HASH))
    assert row.outcome == "failed"
    assert row.reason is not None
    assert row.reason.kind == "internal-error"
    assert row.notes[-1] == UNKNOWN_PROGRESS
    assert CANARY not in repr(row)


@pytest.mark.parametrize(("step", "note"), [("previews", PREVIEW_FAILED), ("approve", UNKNOWN_PROGRESS)])
def test_an_exception_before_the_deploy_is_an_internal_error_too(world: World, step: str, note: str) -> None:
    def broken(_row: Row) -> Decision:
        raise RuntimeError(CANARY)

    adapter = FakeAdapter(previews={"web": RuntimeError(CANARY) if step == "previews" else (UPDATE,)})
    row = deploy(world, adapter, broken)
    assert (row.outcome, row.state) == ("failed", "preview-failed")
    assert row.notes == (note,)
    assert CANARY not in repr(row)


def test_plan_is_closed_when_the_user_aborts(world: World) -> None:
    def abort(_row: Row) -> Decision:
        raise KeyboardInterrupt

    adapter = FakeAdapter(previews={"web": (UPDATE,)})
    with pytest.raises(KeyboardInterrupt):
        deploy_stack(world.job(adapter, [WEB]), WEB, approve=abort)
    assert [plan.left for plan in adapter.plans] == [True]
    assert world.opened == world.closed


def test_plan_of_an_unreadable_preview_is_closed(world: World) -> None:
    adapter = FakeAdapter(previews={"web": (UPDATE, UPDATE)})
    assert deploy(world, adapter, fail_if_asked).outcome == "failed"
    assert [plan.left for plan in adapter.plans] == [True]


@pytest.mark.parametrize(
    ("configured", "requested", "expected"), [(None, None, None), (5, None, 5), (5, 2.5, 2.5), (None, 2, 2)]
)
def test_time_limit_of_the_deploy(
    world: World, configured: int | None, requested: float | None, expected: float | None
) -> None:
    web = stack("web", deploy_timeout=configured, preview_timeout=3)
    adapter = FakeAdapter(previews={"web": (UPDATE,)})
    deploy_stack(world.job(adapter, [web]), web, approve=approve_hash(HASH), minutes=requested)
    assert world.runners[-2:] == [("web", 3), ("web", expected)]


def test_the_deploy_has_the_private_directory_of_its_preview(world: World) -> None:
    adapter = FakeAdapter(previews={"web": (UPDATE,)})
    deploy(world, adapter, approve_hash(HASH))
    preview, deployed = adapter.places
    assert preview.private == deployed.private


def test_an_interrupt_before_the_deploy_begins_refuses_it(world: World) -> None:
    def interrupted(_row: Row) -> Decision:
        world.interrupted = True
        return Approved(HASH)

    adapter = FakeAdapter(previews={"web": (UPDATE,)})
    row = deploy(world, adapter, interrupted)
    assert row.outcome == "refused"
    assert "interrupted" in row.notes[-1]
    assert "deploy web" not in adapter.calls


def deploy_all(
    world: World, adapter: FakeAdapter, *selected: Any, approve: Callable[[Row], Decision] = approve_as_shown
) -> list[str]:
    rows = list(deploy_stacks(world.job(adapter, selected), selected, DeployOptions(approve)))
    assert all(plan.left for plan in adapter.plans)
    return [f"{row.stack} {row.outcome}" for row in rows]


def test_stacks_are_deployed_in_dependency_order(world: World) -> None:
    changed = dict.fromkeys(("app", "db", "net"), (UPDATE,))
    adapter = FakeAdapter(previews=changed)
    selected = (stack("app", "db"), stack("db", "net"), stack("net"))
    assert deploy_all(world, adapter, *selected) == ["net deployed", "db deployed", "app deployed"]
    assert adapter.calls[:2] == ["version fake", "prepare net db app"]


def test_each_stack_is_previewed_after_the_previous_deploy(world: World) -> None:
    adapter = FakeAdapter(previews={"a": (UPDATE,), "b": (UPDATE,)})
    deploy_all(world, adapter, *stacks("a", "b"))
    assert adapter.calls[2:] == ["preview a", "deploy a", "preview b", "deploy b"]


def test_move_after_another_deploy_names_a_shared_object_as_a_cause(world: World) -> None:
    places = {"a": "one", "b": "one", "c": "another"}
    previews = {name: Preview(Diff(name, (UPDATE,)), footprint=Footprint(where)) for name, where in places.items()}
    adapter, selected = FakeAdapter(previews=previews), stacks(*places)

    def has_hint(*approved_stacks: str) -> list[bool]:
        options = DeployOptions(
            lambda row: approve_as_shown(row) if row.stack in approved_stacks else Approved("0" * 16)
        )
        return [
            SHARED_OBJECT_HINT in row.notes for row in deploy_stacks(world.job(adapter, selected), selected, options)
        ]

    assert has_hint("a") == [False, True, False]
    assert has_hint() == [False, False, False]


@pytest.mark.parametrize(
    ("decision", "result", "ended"),
    [
        (None, CONFLICT, "failed"),
        (None, RuntimeError(CANARY), "failed"),
        (Approved("0" * 16), Deployed(), "moved"),
        (Declined("No."), Deployed(), "refused"),
    ],
)
def test_undeployed_stack_blocks_its_dependents(
    world: World, decision: Decision | None, result: Any, ended: str
) -> None:
    def approve(row: Row) -> Decision:
        return decision if decision is not None and row.stack == "db" else approve_as_shown(row)

    names = ("app", "api", "db", "other")
    adapter = FakeAdapter(previews=dict.fromkeys(names, (UPDATE,)), deploys={"db": result})
    selected = (stack("app", "api"), stack("api", "db"), stack("db"), stack("other"))
    rows = list(deploy_stacks(world.job(adapter, selected), selected, DeployOptions(approve)))
    assert [(row.stack, row.outcome) for row in rows] == [
        ("db", ended),
        ("other", "deployed"),
        ("api", "refused"),
        ("app", "refused"),
    ]
    assert "depends on db" in rows[2].notes[-1]
    assert rows[2].state == "pending"
    assert "deploy api" not in adapter.calls


def test_in_sync_stack_blocks_nothing(world: World) -> None:
    adapter = FakeAdapter(previews={"app": (UPDATE,)})
    assert deploy_all(world, adapter, stack("app", "db"), stack("db")) == ["db in-sync", "app deployed"]


def test_remaining_stacks_are_refused_after_an_interrupt(world: World) -> None:
    def interrupted(_workplace: Workplace) -> Failure:
        world.interrupted = True
        return CONFLICT

    adapter = FakeAdapter(previews={"a": (UPDATE,), "b": (UPDATE,)}, deploys={"a": interrupted})
    assert deploy_all(world, adapter, *stacks("a", "b")) == ["a failed", "b refused"]
    assert adapter.calls[-1] == "deploy a"


# An approval covers values too.


def sealing_adapter(digest: str | None) -> FakeAdapter:
    seals = Seals(None, "no key") if digest is None else Seals({UPDATE.address: digest})
    return FakeAdapter(previews={"web": Preview(Diff("web", (UPDATE,)), seals=seals)})


def hash_for_digest(world: World, digest: str | None) -> str:
    return deploy(world, sealing_adapter(digest), approve_as_shown).hash or ""


def test_a_value_that_changed_since_the_approval_deploys_nothing(world: World) -> None:
    approved_hash = hash_for_digest(world, "two")
    adapter = sealing_adapter("three")
    row = deploy(world, adapter, approve_hash(approved_hash))
    assert row.outcome == "moved"
    assert "a value or a covered file has changed" in row.notes[0]
    assert "deploy web" not in adapter.calls
    assert deploy(world, sealing_adapter("two"), approve_hash(approved_hash)).outcome == "deployed"


def deploy_with_password(
    world: World, password: str, seals: Seals, approve: Callable[[Row], Decision], *, is_known: bool = True
) -> Row:
    """Deploy a row that shows a value with a password, which the job masks if it ``is_known``."""
    change = replace(UPDATE, values=(ShownValue("data.url", "a", f"db://{password}"),))
    preview = Preview(Diff("web", (change,)), seals=seals, other_seals=lambda *_: [Seals({UPDATE.address: "older"})])
    masker = Masker()
    masker.add([password] if is_known else [])
    job = world.job(FakeAdapter(previews={"web": preview}), [WEB], masker=masker)
    return deploy_stack(job, WEB, approve=approve)


@pytest.mark.parametrize("earlier", [Seals(None, "no key"), Seals({UPDATE.address: "older"})])
def test_approval_under_another_key_matches_when_a_shown_value_is_masked(world: World, earlier: Seals) -> None:
    row, now = deploy_with_password(world, "hunter2", earlier, approve_as_shown), Seals({UPDATE.address: "two"})
    assert row.changes[0].values[0].new == "db://***"
    assert deploy_with_password(world, "hunter2", now, approve_hash(row.hash or "")).outcome == "deployed"
    assert (
        deploy_with_password(world, "hunter2", now, approve_hash(row.hash or ""), is_known=False).outcome == "deployed"
    )


def test_keyless_hash_does_not_depend_on_a_masked_value(world: World) -> None:
    first, second = (
        deploy_with_password(world, password, Seals(None, "no key"), approve_as_shown)
        for password in ("first", "second")
    )
    assert first.hash == second.hash


def test_hash_of_the_row_alone_is_not_accepted(world: World) -> None:
    row = deploy(world, sealing_adapter("two"), approve_hash(HASH))
    assert row.outcome == "moved"
    assert "or an earlier release made the hash" in row.notes[0]


def test_keyless_approval_still_matches_once_a_key_exists(world: World) -> None:
    approved_hash = hash_for_digest(world, None)
    assert approved_hash == diff_hash(Diff("web", (UPDATE,), seal=UNSEALED))
    assert deploy(world, sealing_adapter("two"), approve_hash(approved_hash)).outcome == "deployed"


def test_keyed_approval_does_not_match_without_the_key(world: World) -> None:
    row = deploy(world, sealing_adapter(None), approve_hash(hash_for_digest(world, "two")))
    assert row.outcome == "moved"
    assert "does not cover values: no key" in " ".join(row.notes)
    assert "a key that this job can't read" in row.notes[-2]


def test_keyless_approval_does_not_match_an_adapter_without_seals(world: World) -> None:
    unsealed = diff_hash(Diff("web", (UPDATE,), seal=UNSEALED))
    assert deploy(world, FakeAdapter(previews={"web": (UPDATE,)}), approve_hash(unsealed)).outcome == "moved"


def test_random_render_is_reported_as_the_reason_of_a_move(world: World) -> None:
    class RandomAdapter(FakeAdapter):
        def chance(self, workplace: Workplace, _plan: object) -> Failure:
            self.calls.append(f"chance {workplace.stack.id}")
            return CONFLICT

    adapter = RandomAdapter(previews={"web": (UPDATE,)})
    row = deploy(world, adapter, approve_hash("0" * 16))
    assert (row.outcome, row.reason) == ("moved", CONFLICT.reason)
    assert deploy(world, adapter, approve_as_shown).outcome == "deployed"
    assert adapter.calls.count("chance web") == 1


@pytest.mark.parametrize(
    ("first", "drift", "state"), [((), (DRIFT,), "drift"), ((UPDATE,), (DRIFT,), "pending"), ((), (), "pending")]
)
def test_preview_from_the_drift_check_is_shown_and_deployed(world: World, first, drift, state: str) -> None:
    repair = FakePlan("web")
    drift_result = DriftFound(drift, preview=Preview(Diff("web", (CREATE,)), plan=repair))
    adapter = FakeAdapter(previews={"web": first}, drifts={"web": drift_result})
    row = deploy(world, adapter, approve_hash(diff_hash(Diff("web", (CREATE,), drift))), repair_drift=True)
    assert (row.outcome, row.state, row.changes, row.refreshed, repair.left) == (
        "deployed",
        state,
        (CREATE,),
        True,
        True,
    )


def test_an_adapter_may_refuse_a_deploy(world: World) -> None:
    adapter = FakeAdapter(previews={"web": (UPDATE,)}, deploys={"web": Failure(CONFLICT.reason, refused=True)})
    assert deploy(world, adapter, approve_as_shown).outcome == "refused"
