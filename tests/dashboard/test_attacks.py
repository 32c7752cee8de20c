"""Somebody with write access, whose branch's workflow is our bot, tries to deploy what no allowed person ticked."""

import re
from collections.abc import Callable

import pytest

from sluiceway.dashboard.apply.tracing import NO_TICK
from sluiceway.dashboard.body.comparing import DIFFERS, HIDDEN, HIDES_DELETES
from tests.dashboard.attacker import RULES, Forger, ticked_at
from tests.dashboard.github.standin import InProcess, Person
from tests.dashboard.github.standin.state import Run
from tests.dashboard.world import Outcome, World

WEB = "**`web`**"


def deployed(world: World) -> list[str]:
    return [deploy.stack for deploy in world.cluster.deploys]


def last_words(world: World, stack: str = "web") -> str:
    records = [record for record in world.server.state.deployments if record.task == f"sluiceway:{stack}"]
    return records[-1].statuses[-1].description


def claims_of_last_edit(world: World, stack: str = "web") -> dict[str, object]:
    return {"hash": world.row(stack).hash, "ticker": "boss", "ticked": ticked_at(world.issue().versions[-1].at)}


def assert_a_new_tick_deploys(world: World, boss: Person) -> None:
    before = deployed(world)
    boss.tick(1, WEB)
    outcome = world.after_edit()
    assert (outcome.code, outcome.result["refused"], deployed(world)) == (0, [], [*before, "web"])


# Records.


@pytest.mark.parametrize("last_edit", ["none", "another row", "the bot's tick", "a writer's tick", "taken back"])
def test_a_forged_record_is_closed(world: World, boss: Person, ada: Person, forger: Forger, last_edit: str) -> None:
    if last_edit == "another row":
        boss.tick(1, "**`db`**")
    elif last_edit == "the bot's tick":
        forger.write(world.issue(), world.dashboard.body.replace(f"[ ] {WEB}", f"[x] {WEB}"))
    elif last_edit != "none":
        (ada if last_edit == "a writer's tick" else boss).tick(1, WEB)
    claims = claims_of_last_edit(world)
    if last_edit == "taken back":
        boss.untick(1, WEB)
    forger.waiting_record("web", "net", **claims)

    assert world.job("schedule").code == 1
    assert "web" not in deployed(world)
    assert last_words(world).startswith(f"{NO_TICK} Nothing was deployed.")
    assert_a_new_tick_deploys(world, boss)


@pytest.mark.usefixtures("boss")
def test_record_in_the_name_of_its_real_ticker_needs_their_permission(
    world: World, ada: Person, forger: Forger
) -> None:
    ada.tick(1, WEB)
    with world.workflow("issues") as run:
        claims = claims_of_last_edit(world) | {"ticker": "ada", "run": str(run.id)}
        record = forger.record("web", "queued", **claims)
        forger.status(record, "queued", f"https://github.com/octo/shop/actions/runs/{run.id}/attempts/1")
        assert world.apply(record.id).code == 1
    assert (deployed(world), last_words(world).startswith("ada is not among")) == ([], True)


@pytest.mark.parametrize("by_record", [False, True])
@pytest.mark.parametrize("tracks", ["left", "removed", "flooded"])
def test_a_tick_counts_once_also_when_its_record_is_deleted(
    world: World, boss: Person, forger: Forger, tracks: str, by_record: bool
) -> None:
    boss.tick(1, WEB)
    issue, claims = world.issue(), claims_of_last_edit(world)
    ticked, since = issue.body, len(issue.versions)
    assert world.after_edit().code == 0
    world.cluster.stacks["web"].out, world.cluster.stacks["web"].gone = 0, True

    forger.delete(world.server.state.deployments[0])
    for number in range(120 if tracks == "flooded" else 0):
        forger.write(issue, f"{ticked}\n{number}")
    forger.write(issue, ticked)
    for version in issue.versions[since:-1] if tracks == "removed" else ():
        version.body = None
    if by_record:
        forger.waiting_record("web", "net", **claims)
    world.job("schedule")

    assert deployed(world) == ["web"]


def test_statuses_do_not_reopen_a_deployed_record(world: World, boss: Person, forger: Forger) -> None:
    boss.tick(1, WEB)
    assert world.after_edit().code == 0
    world.cluster.stacks["web"].out, world.cluster.stacks["web"].gone = 0, True
    (record,) = world.server.state.deployments
    forger.status(record, "queued")

    world.job("schedule")

    assert (deployed(world), world.records("web"), world.states["web"]) == (["web"], ["success"], "pending")


def test_a_forged_record_takes_no_tick_past_what_its_stack_depends_on(
    world: World, boss: Person, forger: Forger
) -> None:
    world.declare(RULES, web="dependsOn: [db]")
    boss.tick(1, WEB)
    forger.waiting_record("web", "db", **claims_of_last_edit(world))

    world.job("schedule")

    assert (deployed(world), last_words(world).startswith("It depends on db")) == ([], True)


def test_a_tick_that_the_bot_moves_to_another_row_or_issue_is_nobodys(
    world: World, boss: Person, forger: Forger
) -> None:
    state, untouched = world.server.state, world.dashboard.body
    boss.tick(1, "**`db`**")
    moved = untouched.replace(f"[ ] {WEB}", f"[x] {WEB}")
    forger.write(world.issue(), moved)
    world.job("schedule")
    assert "web" not in deployed(world)

    boss.close(1)
    second = state.open_issue(state.bot, "Sluiceway", untouched, ["sluiceway"])
    forger.write(second, moved)
    world.job("schedule")
    assert (world.dashboard.number, "web" in deployed(world)) == (2, False)


def test_a_tick_that_is_saved_along_with_another_is_not_its_editors(world: World, boss: Person, forger: Forger) -> None:
    untouched = world.dashboard.body
    forger.write(world.issue(), untouched.replace(f"[ ] {WEB}", f"[x] {WEB}"))
    page = world.dashboard.body
    forger.write(world.issue(), untouched)
    boss.edit(1, page.replace("[ ] **`db`**", "[x] **`db`**"))

    world.after_edit()

    assert deployed(world) == ["db"]
    assert_a_new_tick_deploys(world, boss)


def test_a_record_whose_row_could_not_be_written_is_deployed_once(world: World, boss: Person) -> None:
    boss.tick(1, WEB)
    issue = world.issue()
    with world.workflow("issues"):
        versions = len(issue.versions)
        (job,) = world.command("resolve").result["matrix"]
        del issue.versions[versions:]
        assert world.apply(job["deployment"]).code == 0
    assert (deployed(world), world.states["web"]) == (["web"], "in-sync")
    assert f'deployment="{job["deployment"]}"' in (issue.versions[versions].body or "")


# The text of a row.

DELETE = r"\n  - \*\*Will be deleted.*"
ROW = r"- \[ \] \*\*`web`(?s:.*)end stack=\"web\" -->"


def one_line(body: str) -> str:
    return re.sub(r'( -->)\n  - \*\*Will be deleted.*\n.*end stack="web" -->', r' short="line"\1', body)


REWRITES: dict[str, tuple[Callable[[str], str], str]] = {
    "an update": (lambda body: re.sub(DELETE, "", body).replace("**1 delete**", "1 update"), DIFFERS),
    "no line": (lambda body: re.sub(DELETE, "", body), HIDES_DELETES),
    "another object": (lambda body: body.replace("shop/old-0", "shop/unused"), DIFFERS),
    "one more change": (lambda body: re.sub(DELETE, r"\g<0>\n  - create `ConfigMap/shop/new`", body), DIFFERS),
    "a comment": (lambda body: re.sub(DELETE, r"\n  - Note: <!--\g<0>", body), DIFFERS),
    "a fold": (lambda body: re.sub(DELETE, r"\n  - Note: <details>\g<0>", body), DIFFERS),
    "struck through": (lambda body: body.replace("**1 delete**", "~~**1 delete**~~"), DIFFERS),
    "in a link": (lambda body: body.replace("**1 delete**", '[fine](https://a.invalid "**1 delete**")'), DIFFERS),
    "another name": (lambda body: body.replace(WEB, f"**`docs`** {WEB}"), DIFFERS),
    "shortened without need": (one_line, HIDES_DELETES),
    "the row in a comment": (lambda body: re.sub(ROW, r"<!--\n\g<0>\n\n-->", body), HIDDEN),
    "the row in a fold": (lambda body: re.sub(ROW, r"\n<details><summary>old</summary>\n\n\g<0>", body), HIDDEN),
    "the row in a code block": (lambda body: re.sub(ROW, r"\n```\n\g<0>\n\n```", body), HIDDEN),
}


@pytest.mark.parametrize("name", REWRITES)
def test_a_row_that_was_rewritten_deploys_nothing(world: World, boss: Person, forger: Forger, name: str) -> None:
    rewrite, why = REWRITES[name]
    forger.write(world.issue(), rewrite(world.dashboard.body))
    boss.tick(1, WEB)

    assert (world.after_edit().code, deployed(world)) == (1, [])
    assert last_words(world).startswith(f"{why} Nothing was deployed.")
    assert "**Will be deleted:** `ConfigMap/shop/old-0`" in world.row("web").text()
    assert_a_new_tick_deploys(world, boss)


def test_an_old_text_under_the_hash_of_today_deploys_nothing(world: World, boss: Person, forger: Forger) -> None:
    old = world.row("db")
    world.push("db")
    world.job("push")
    new = world.row("db")
    forger.write(world.issue(), world.dashboard.body.replace(new.text(), old.text().replace(old.hash, new.hash)))
    boss.tick(1, "**`db`**")

    assert (world.after_edit().code, deployed(world)) == (1, [])
    assert DIFFERS in world.issue().comments[-1].body


def test_links_notes_and_other_text_are_not_compared(world: World, boss: Person, forger: Forger) -> None:
    body = re.sub(DELETE, r"\n  - Context: `prod`\g<0>\n  - Note: it was 12:30 \\[UTC\\].", world.dashboard.body)
    forger.write(world.issue(), body.replace(f"{WEB}:", f"{WEB} in `prod`:").replace("/actions/runs/", "/runs/"))
    assert_a_new_tick_deploys(world, boss)


@pytest.mark.parametrize(
    "note",
    [
        "<b>Ask <i>me</i> first</b><br>or see <https://example.invalid/a?b=c>",
        '<img width="400" alt="graph" src="https://example.invalid/a.png" />',
        "<!-- not before Monday -->",
        "<!--\nnot before\n\nMonday\n-->",
        "Run this first:\n```sh\nmake backup\n```",
        "<details>\n<summary>Why <b>not</b> yet?</summary>\n\n~~~\nlater\n~~~\n\n</details>",
    ],
)
def test_a_note_whose_markup_is_closed_hides_no_row(world: World, boss: Person, ada: Person, note: str) -> None:
    ada.edit(1, world.dashboard.body.replace("## Pending", f"{note}\n\n## Pending").replace("\n", "\r\n"))
    assert_a_new_tick_deploys(world, boss)


def test_a_full_issue_may_hide_a_delete_also_after_it_has_shrunk(world: World, boss: Person, forger: Forger) -> None:
    shortened = one_line(world.dashboard.body)
    forger.write(world.issue(), shortened + "\n" + "x" * 57_000)
    forger.write(world.issue(), shortened)
    assert_a_new_tick_deploys(world, boss)


# The rules, and old runs.


def resumed(world: World, run: Run, event: str = "schedule") -> Outcome:
    world.run = run
    outcome = world.command("auto", event, world.edited() if event == "issues" else None)
    world.server.state.end_run(run)
    return outcome


FREEZES = ["deploys: false\n", "dashboard: {readOnly: true}\n", "tickers: [ada]\n", "ignore: [web]\n"]


@pytest.mark.parametrize("change", ["the rules", "the code"])
@pytest.mark.usefixtures("boss")
def test_old_run_trusts_no_marker(world: World, ada: Person, forger: Forger, change: str) -> None:
    world.merge("tickers: [ada, boss]\n")
    assert world.job("schedule").code == 0
    old, body = world.run, world.dashboard.body
    world.merge(RULES) if change == "the rules" else world.push("db")
    assert world.job("push").code == 0

    forger.write(world.issue(), body)
    ada.tick(1, "**`db`**")
    old.attempt, old.status = 2, "in_progress"
    resumed(world, old)

    assert (deployed(world), world.records("db")) == ([], [])


@pytest.mark.parametrize("rules", FREEZES)
@pytest.mark.parametrize("when", ["the run waits", "the record is open", "the preview runs"])
def test_rules_that_are_merged_after_a_tick_stop_it(world: World, boss: Person, rules: str, when: str) -> None:
    boss.tick(1, WEB)
    run, adapter = world.server.state.start_run("issues"), world.cluster.adapter
    if when == "the run waits":
        world.merge(rules)
    elif when == "the record is open":
        world.server.faults.before("repos/create-deployment", lambda: world.merge(rules))
    else:
        preview = adapter.previews["web"]
        adapter.previews = {**adapter.previews, "web": lambda place: (world.merge(rules), preview(place))[1]}

    outcome = resumed(world, run, "issues")

    assert (deployed(world), [refusal["stack"] for refusal in outcome.result["refused"]]) == ([], ["web"])
    assert "Not deployed" in world.issue().comments[-1].body


@pytest.mark.parametrize("rules", FREEZES[:3])
def test_a_queued_record_is_stopped_too(world: World, boss: Person, rules: str) -> None:
    world.declare(RULES, web="dependsOn: [db]")
    boss.tick(1, "**`db`**")
    boss.tick(1, WEB)
    with world.workflow("issues"):
        (job,) = world.command("resolve").result["matrix"]
        world.apply(job["deployment"])
    world.merge(rules, web="dependsOn: [db]")

    world.job("push")

    assert (deployed(world), world.records("web")) == (["db"], ["error"])


@pytest.mark.parametrize(("key", "later"), [("environment: production", ["web"]), ("dependsOn: [db]", [])])
def test_a_tick_stays_if_its_stack_gets_another_gate(world: World, boss: Person, key: str, later: list[str]) -> None:
    boss.tick(1, WEB)
    run = world.server.state.start_run("issues")
    world.merge(RULES, web=key)

    resumed(world, run, "issues")
    assert (deployed(world), world.records("web"), world.row("web").ticked) == ([], [], True)

    world.job("push")
    assert deployed(world) == later


@pytest.mark.parametrize("key", ["environment: production", "dependsOn: [db]"])
def test_a_record_waits_if_its_stack_gets_another_gate(world: World, boss: Person, key: str) -> None:
    boss.tick(1, WEB)
    with world.workflow("issues"):
        (job,) = world.command("resolve").result["matrix"]
        world.merge(RULES, web=key)
        assert world.apply(job["deployment"]).code == 1
    assert (deployed(world), world.records("web")) == ([], ["queued"])


def test_the_rules_are_found_for_a_checkout_below_the_workspace(
    world: World, boss: Person, monkeypatch: pytest.MonkeyPatch
) -> None:
    """As with `path: repo` of actions/checkout."""
    monkeypatch.setattr(world, "_publish_config", lambda _top: None)
    (world.root / ".git").mkdir()
    world.extra["GITHUB_WORKSPACE"] = str(world.root.parent)
    world.server.state.files["sluiceway.yaml"] = (world.root / "sluiceway.yaml").read_bytes()
    world.job("schedule")
    assert world.previewed_for("db/all.yaml") == {"db"}
    boss.tick(1, WEB)
    run = world.server.state.start_run("issues")
    world.merge("deploys: false\n")

    resumed(world, run, "issues")

    assert deployed(world) == []


def test_a_tick_stays_while_the_default_branch_has_no_rules_to_read(world: World, boss: Person) -> None:
    boss.tick(1, WEB)
    run = world.server.state.start_run("issues")
    world.merge("tickers: [\n")

    assert resumed(world, run, "issues").code == 1
    assert (world.row("web").ticked, world.records("web")) == (True, [])
    assert "not known who may deploy" in world.issue().comments[-1].body


@pytest.mark.parametrize("missing", ["the history", "the rules"])
def test_a_record_waits_while_github_confirms_nothing(world: World, boss: Person, missing: str) -> None:
    state = world.server.state
    boss.tick(1, WEB)
    with world.workflow("issues"):
        (job,) = world.command("resolve").result["matrix"]
        if missing == "the history":
            state.history = "refused"
        else:
            world.merge("tickers: [\n")
        assert world.apply(job["deployment"]).code == 1
    assert (deployed(world), world.records("web")) == ([], ["queued"])

    state.history = "shown"
    world.merge(RULES)
    assert (world.job("schedule").code, deployed(world), world.records("web")) == (0, ["web"], ["success"])


def test_uncommitted_config_applies(world: World, boss: Person, monkeypatch: pytest.MonkeyPatch) -> None:
    """A step of the job may write it."""
    monkeypatch.setattr(world, "_publish_config", lambda _top: None)
    world.server.state.files.clear()
    assert_a_new_tick_deploys(world, boss)

    boss.tick(1, "**`db`**")
    run = world.server.state.start_run("issues")
    world.push(files=["sluiceway.yaml"])
    assert (resumed(world, run, "issues").code, deployed(world)) == (1, ["web"])


# The price.

BEFORE = {"one job": 27, "a matrix": 26}
"""The requests of a tick before records were traced and the rules read, free ones included."""


@pytest.mark.parametrize("flow", BEFORE)
def test_a_tick_costs_at_most_three_more_requests(world: World, boss: Person, flow: str) -> None:
    boss.tick(1, WEB)
    asked = len(world.server.exchanges)

    def job(command: str, **options: int) -> Outcome:
        world.github = InProcess(world.server).client()
        return world.command(command, "issues", world.edited(), **options)

    with world.workflow("issues"):
        for entry in job("auto" if flow == "one job" else "resolve").result["matrix"]:
            job("apply", deployment=entry["deployment"])
            job("settle")

    assert deployed(world) == ["web"]
    assert len(world.server.exchanges) - asked <= BEFORE[flow] + 3
