"""``autoDeploy`` on the dashboard: what a push deploys without a tick, and what it must not."""

import pytest

from sluiceway.dashboard.body import Deployment, build_body, draw_deploying_row, replace_rows
from sluiceway.dashboard.deployments.by_rule import FAILED_BEFORE, LATER_COMMIT, NOT_PUSHED
from sluiceway.model.facts import Facts
from sluiceway.model.sealing import Seals
from tests.dashboard.attacker import Forger
from tests.dashboard.body.boards import SETTINGS
from tests.dashboard.github.standin import TOKEN, Died, Person
from tests.dashboard.world import World

RULE = "autoDeploy: [{op: update, type: ConfigMap}]"


@pytest.fixture
def world(world: World) -> World:
    """``net`` and ``web`` have a rule, and ``web`` depends on ``net``. All are in sync."""
    world.cluster.seals = Seals({})
    world.declare(net=RULE, web=f"{RULE}, dependsOn: [net]")
    world.first_scan()
    return world


def deployed(world: World) -> list[str]:
    return [deploy.stack for deploy in world.cluster.deploys]


def run_job(world: World, command: str, **options: int) -> list[int]:
    """Run one job of a push with the permissions of the committed workflow, and return its matrix."""
    state = world.server.state
    grants = {"contents": "read", "issues": "write", "deployments": "write"}
    state.token(TOKEN, state.bot, grants | ({"actions": "read"} if command in ("scan", "settle") else {}))
    return [entry["deployment"] for entry in world.command(command, "push", **options).result["matrix"]]


def test_a_push_deploys_what_a_rule_allows_in_order_and_leaves_the_rest(world: World) -> None:
    world.push("db", "net", "web")
    outcome = world.job("push")

    assert (outcome.code, deployed(world)) == (0, ["net", "web"]), outcome.log
    assert (world.records("web"), world.row("db").deployable) == (["success"], True)
    assert [deploy.by_rule for deploy in world.board.recent] == [True, True]
    assert ", by rule, " in world.dashboard.body.partition("## Recently deployed")[2]
    assert all(record["byRule"] for record in outcome.result["deployments"])
    assert world.dashboard.comments == []


@pytest.mark.slow
def test_separate_jobs_deploy_two_levels(world: World) -> None:
    world.push("net", "web")
    with world.workflow("push"):
        run_job(world, "scan")
        for command in ("resolve", "settle"):
            (record,) = run_job(world, command)
            assert ", by rule, " in world.dashboard.body.partition("## Deploying")[2].partition("<!--")[0]
            run_job(world, "apply", deployment=record)
        assert run_job(world, "settle") == []
    assert deployed(world) == ["net", "web"]


@pytest.mark.slow
def test_other_rows_say_why_they_need_their_box(world: World, ada: Person) -> None:
    world.cluster.stacks["net"].gone = True
    world.push("net", "web")
    assert (world.job("push").code, deployed(world)) == (0, [])
    assert "needs an approval" in world.row("net").text()
    assert "It depends on net" in world.row("web").text()

    ada.tick(1, "**`net`**")
    ada.tick(1, "**`web`**")
    assert (world.after_edit().code, deployed(world)) == (0, ["net", "web"])


@pytest.mark.slow
def test_only_a_push_that_touches_the_stack_deploys_it(world: World) -> None:
    world.push("net")
    world.job("schedule")
    assert NOT_PUSHED in world.row("net").text()
    world.push("db")
    world.job("push")
    assert deployed(world) == []


@pytest.mark.slow
@pytest.mark.parametrize("case", ["scanned by another run", "its run was dropped", "a later push of another stack"])
def test_other_runs_do_not_lose_a_push(world: World, case: str) -> None:
    world.push("net")
    if case == "scanned by another run":
        world.job("schedule")
    if case == "its run was dropped":
        world.push("db")
    with world.workflow("push"):
        if case == "a later push of another stack":
            world.push("db")
        assert world.command("auto", "push").code == 0
    assert deployed(world) == ["net"]


@pytest.mark.slow
def test_a_push_deploys_although_a_later_commit_was_scanned_first(world: World) -> None:
    world.push("net")
    waiting_run = world.server.state.start_run("push")
    later = world.push("db")
    world.job("schedule")
    world.run = waiting_run
    assert world.command("auto", "push").code == 0
    assert (deployed(world), world.board.root.scan_sha, world.states["db"]) == (["net"], later, "pending")


@pytest.mark.slow
@pytest.mark.parametrize("moment", ["before the scan", "before the deploy"])
def test_a_later_commit_leaves_the_stack_to_its_own_run(world: World, moment: str) -> None:
    world.push("net")
    with world.workflow("push"):
        if moment == "before the scan":
            world.push(files=["net/README.md"])
        run_job(world, "scan")
        for record in run_job(world, "resolve"):
            world.push(files=["net/README.md"])
            assert world.command("apply", "push", deployment=record).code == 0
    assert (deployed(world), world.dashboard.comments) == ([], [])
    assert LATER_COMMIT in world.row("net").text()

    assert (world.job("push").code, deployed(world)) == (0, ["net"])


@pytest.mark.slow
def test_nothing_goes_out_if_github_cannot_compare(world: World) -> None:
    world.push("net")
    world.server.state.diffs_fail = 422
    world.job("push")
    assert (deployed(world), world.row("net").deployable) == ([], True)


def test_a_rerun_deploys_nothing(world: World) -> None:
    world.push("net")
    with world.workflow("push") as run:
        run_job(world, "scan")
        run.attempt = 2
        world.command("auto", "push")
    assert (deployed(world), world.records("net")) == ([], [])


@pytest.mark.slow
@pytest.mark.parametrize("ending", ["fails", "dies"])
def test_a_hash_whose_deploy_failed_needs_a_tick(world: World, ending: str) -> None:
    def die(_stack: str) -> None:
        raise Died

    world.push("net")
    if ending == "fails":
        world.cluster.stacks["net"].fails = True
        assert world.job("push").code == 1
    else:
        world.cluster.before_deploy = die
        with pytest.raises(Died):
            world.job("push")
    world.cluster.stacks["net"].fails, world.cluster.before_deploy = False, lambda _stack: None

    world.push(files=["net/README.md"])
    world.job("push")
    assert (len(world.records("net")), FAILED_BEFORE in world.row("net").text()) == (1, True)

    world.push("net")
    world.job("push")
    assert world.states["net"] == "in-sync"


@pytest.mark.slow
@pytest.mark.parametrize("keys", ["deploys: false", "dashboard: {readOnly: true}", "hold: a freeze"])
def test_a_freeze_stops_a_record_that_is_open(world: World, keys: str) -> None:
    world.push("net")
    with world.workflow("push"):
        run_job(world, "scan")
        (record,) = run_job(world, "resolve")
        world.merge(keys, net=RULE)
        run_job(world, "apply", deployment=record)
    world.job("push")
    assert (deployed(world), world.records("net"), world.row("net").deployable) == ([], ["error"], False)


def test_the_deploys_own_preview_decides(world: World) -> None:
    world.push("net")
    with world.workflow("push"):
        run_job(world, "scan")
        (record,) = run_job(world, "resolve")
        world.cluster.facts = Facts(is_first_deploy=False, overwritten=("ConfigMap/shop/settings-1",))
        assert world.command("apply", "push", deployment=record).code == 1
    assert (deployed(world), "by hand" in world.row("net").text()) == ([], True)


@pytest.mark.slow
@pytest.mark.parametrize("ref", ["refs/heads/topic", "refs/heads/main"])
def test_a_branch_cannot_give_itself_a_rule(world: World, ref: str) -> None:
    world.push("db")
    sha = world.push_branch("topic", db=RULE)
    with world.workflow("push") as run:
        run.sha = sha
        world.command("auto", "push", GITHUB_REF=ref)
    assert (deployed(world), world.records("db")) == ([], [])


@pytest.mark.slow
def test_a_rule_that_only_the_checkout_has_deploys_nothing(world: World) -> None:
    sha = world.push("db")
    world.configs[sha] = world.configs[world.push_branch("topic", db=RULE)]
    world.job("push")
    assert (deployed(world), "default branch" in world.row("db").text()) == ([], True)


@pytest.mark.slow
@pytest.mark.parametrize(("stack", "event"), [("db", "push"), ("net", "push"), ("net", "issues")])
@pytest.mark.parametrize("is_started", [False, True])
def test_a_forged_record_deploys_nothing(
    world: World, forger: Forger, stack: str, event: str, is_started: bool
) -> None:
    world.push("db", "net")
    world.job("schedule")
    world.push(files=["web/README.md"])
    with world.workflow(event) as run:
        record = forger.rule_record(stack, world.row(stack).hash, run, is_started=is_started)
        assert world.command("settle", event).result["matrix"] == []
        assert world.command("apply", event, deployment=record.id).code == 1
    assert (deployed(world), world.records(stack)) == ([], ["error"])


def test_settle_starts_no_record_by_rule_even_in_a_tickers_name(world: World, forger: Forger, ada: Person) -> None:
    forger.waiting_record("net", "db", rule=True, ticker=ada.login)
    with world.workflow("push"):
        assert run_job(world, "settle") == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("case", "refusal"),
    [
        ("not a push", "can't be traced to a push"),
        ("failed before", FAILED_BEFORE),
        ("only the checkout has the rule", "does not have this `autoDeploy`"),
    ],
)
def test_a_record_with_a_forged_history_deploys_nothing(world: World, forger: Forger, case: str, refusal: str) -> None:
    event = "issues" if case == "not a push" else "push"
    stack = "db" if case == "only the checkout has the rule" else "net"
    sha = world.push(stack)
    world.job("schedule")
    row = world.row(stack)
    if case == "failed before":
        forger.record(stack, "failure", hash=row.hash)
    if stack == "db":
        world.configs[sha] = world.configs[world.push_branch("topic", db=RULE)]

    with world.workflow(event) as run:
        forger.mark(world.dashboard, stack, run)
        record = forger.rule_record(stack, row.hash, run, is_started=True)
        deploying = draw_deploying_row(stack, Deployment(record.id, run.at, "", str(run.id), by_rule=True), SETTINGS)
        forger.write(world.dashboard, build_body(replace_rows(world.board, deploying), SETTINGS))
        outcome = world.command("apply", event, deployment=record.id)
    assert (outcome.code, deployed(world), refusal in outcome.log) == (1, [], True), outcome.log


@pytest.mark.slow
def test_a_forged_mark_deploys_nothing_that_the_rule_does_not_allow(world: World, forger: Forger) -> None:
    world.cluster.stacks["net"].gone = True
    world.push("db", "net")
    with world.workflow("push") as run:
        run_job(world, "scan")
        forger.mark(world.dashboard, "db", run)
        forger.mark(world.dashboard, "net", run)
        (record,) = run_job(world, "resolve")
        assert world.command("apply", "push", deployment=record).code == 1
    assert (deployed(world), world.records("db"), world.records("net")) == ([], [], ["error"])


@pytest.mark.slow
def test_rules_cost_a_scan_no_request(world: World) -> None:
    def count_requests(keys: str) -> int:
        world.declare(**({"db": keys, "net": RULE} if keys else {}))
        world.push("db")
        before = len(world.server.exchanges)
        world.job("push")
        return len(world.server.exchanges) - before

    assert count_requests("protect: [Namespace]") == count_requests("")
