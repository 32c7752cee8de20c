"""``pr-preview`` on real checkouts: which stacks are previewed, and what is put down to the pull request."""

import json
import re
import shutil
from dataclasses import replace

import pytest

from sluiceway.adapters.base import Preview
from sluiceway.dashboard.pull_requests.attribution import BASE_FAILS_TOO, BASE_UNKNOWN, SidePreview, attribute
from sluiceway.dashboard.pull_requests.handover import Forecast
from sluiceway.dashboard.scan.shard_file import ShardFile, load_as
from sluiceway.model.changes import Change, Diff, ShownValue
from sluiceway.model.effects import Effect
from sluiceway.model.facts import Facts
from sluiceway.model.rows import Row
from sluiceway.model.sealing import Seals
from tests.dashboard.pull_requests.checkouts import git, merge_of, pushed
from tests.dashboard.pull_requests.forecasts import text_of
from tests.dashboard.test_summary_values import VALUE, preview_with_value
from tests.fakes import CONFLICT, CREATE, DELETE, UPDATE


def from_files(place):
    """Preview a stack whose files are its objects: each holds a value to be set, or `delete`, or `fail`."""
    held = {file.name: file.read_text() for file in sorted(place.directory.iterdir()) if file.name[0] != "."}
    if "fail" in held.values():
        return CONFLICT

    def change(name, value):
        values = (ShownValue("data.k", "old", value),) if place.shows("data.k") else ()
        made = Change(name, "ConfigMap", name, "delete")
        return made if value == "delete" else replace(made, op="update", changed_keys=("data.k",), values=values)

    changes = tuple(change(*pair) for pair in held.items())
    return Preview(Diff(place.stack.id, changes), seals=Seals(held if place.seal_key else None))


@pytest.fixture
def repo(world):
    world.cluster.adapter.previews = dict.fromkeys(["db", "net", "web", "new"], from_files)
    for stack in world.cluster.stacks:
        (world.root / stack / ".keep").touch()
    return world


def write(repo, **files):
    for name, text in files.items():
        (repo.root / name.replace("__", "/")).write_text(text)


def previewed(repo, event, **more):
    file = repo.root.parent / "rows.json"
    outcome = repo.command("pr-preview", "pull_request", event, rows=file, **{"tools": ["fake"], **more})
    assert repo.server.exchanges == []
    return outcome, load_as(Forecast, file.read_text()) if file.exists() else None


def forecast_of(repo, change, **more):
    return previewed(repo, pushed(repo.server, merge_of(repo.root, change)), **more)


def addresses(rows):
    return {row.stack: [change.address for change in row.changes] for row in rows}


@pytest.mark.slow
def test_only_changes_of_the_pull_request_are_attributed_to_it(repo):
    write(repo, web__theirs="delete", web__both="two", db__waits="one")

    outcome, found = forecast_of(repo, lambda: write(repo, web__both="three", web__ours="delete", net__a="fail"))

    assert (addresses(found.rows), addresses(found.anyway)) == (
        {"net": [], "web": ["both", "ours"]},
        {"web": ["theirs"]},
    )
    assert repo.previewed() == {"net", "web"}
    assert (outcome.code, found.rows[0].reason) == (1, CONFLICT.reason)
    assert "A deploy would delete or replace objects: web (1 delete)" in outcome.log
    assert {row.hash for row in (*found.rows, *found.anyway)} == {None}
    assert "ash" not in outcome.out
    assert load_as(ShardFile, (repo.root.parent / "rows.json").read_text()) is None  # no scan takes it for a shard's
    assert git(repo.root, "status", "--porcelain") == ""


def test_default_branch_is_not_previewed_with_what_was_cached_for_the_pull_request(repo):
    def cached_from_files(place):
        return place.shared.setdefault(place.stack.id, from_files(place))

    repo.cluster.adapter.previews["web"] = cached_from_files
    _, forecast = forecast_of(repo, lambda: write(repo, web__ours="delete"))

    assert addresses(forecast.rows) == {"web": ["ours"]}


def test_added_and_removed_stacks_show_values_as_the_default_branch_allows(repo):
    def change():
        del repo.cluster.stacks["db"]
        (repo.root / "db" / ".keep").unlink()
        repo.cluster.stacks["new"] = None
        repo.declare("dashboard: {showValues: [data.k]}")
        write(repo, new__a="one")

    outcome, found = forecast_of(repo, change, skip=["n*t"])

    assert (outcome.code, found.added, found.removed, found.unseen) == (0, ("new",), ("db",), ())
    assert [(row.stack, row.changes[0].values) for row in found.rows] == [("new", ())]


@pytest.mark.slow
def test_stacks_that_are_not_previewed_are_named_and_no_tool_is_started(repo):
    _, found = forecast_of(repo, lambda: write(repo, Makefile=""), tools=[])

    assert ([it.stack for it in found.unseen], found.shared) == (["db", "net", "web"], "Makefile")
    assert repo.cluster.adapter.calls == []


def test_a_project_below_the_top_with_an_env_file_that_the_job_made(repo):
    top = repo.root.parent
    (top / ".gitignore").write_text("*.env\n*.json\noutput\n")
    repo.declare("dashboard: {showValues: [data.k]}", web="envFile: web.env")
    write(repo, web__theirs="one", **{"web.env": "A=bcdef"})

    outcome, found = previewed(repo, pushed(repo.server, merge_of(top, lambda: write(repo, web__ours="two"))))

    assert (addresses(found.rows), addresses(found.anyway)) == ({"web": ["ours"]}, {"web": ["theirs"]}), outcome.log
    assert found.rows[0].changes[0].values == (ShownValue("data.k", "old", "two"),)


def test_a_default_branch_with_problems_takes_no_change_off_the_pull_request(repo):
    repo.declare("dashboard: {showValues: [data.k]}\ntypo: 1")
    write(repo, web__theirs="one")

    _, found = forecast_of(repo, lambda: repo.declare("dashboard: {showValues: [data.k]}"))

    assert [(row.stack, row.notes, row.changes[0].values) for row in found.rows] == [("web", (BASE_UNKNOWN,), ())]


def test_a_submodule_is_the_default_branchs_too_and_a_branch_that_is_up_to_date_needs_no_merge(repo):
    write(repo, web__theirs="one", db__theirs="one")
    git(repo.root / "web", "init", "--quiet", "--template=", f"--separate-git-dir={repo.root.parent / 'module'}")
    git(repo.root / "web", "commit", "--quiet", "--allow-empty", "--message=module")
    event = pushed(repo.server, merge_of(repo.root, lambda: write(repo, db__ours="one", Makefile="")))
    event["pull_request"]["base"]["sha"] = git(repo.root, "rev-parse", "HEAD^1")
    git(repo.root, "update-ref", "HEAD", "HEAD^2")

    _, found = previewed(repo, event)

    assert (addresses(found.rows), addresses(found.anyway)) == ({"db": ["ours"]}, {"db": ["theirs"], "web": ["theirs"]})


def test_a_checkout_without_the_base_says_what_to_do(repo):
    event = pushed(repo.server, merge_of(repo.root, lambda: write(repo, web__a="one")))
    (repo.root / ".git" / "shallow").write_text(git(repo.root, "rev-parse", "HEAD") + "\n")

    outcome, found = previewed(repo, event)

    assert (outcome.code, found, repo.previewed()) == (1, None, set())
    assert "`fetch-depth: 2`" in outcome.log


@pytest.mark.parametrize("command", ["pr-preview", "pr-comment"])
def test_forks_and_dependabot_have_check_alone_and_other_events_are_refused(repo, command):
    pull = pushed(repo.server, "a" * 40)["pull_request"]
    fork = repo.server.events.pull_request(1, repo.server.person("eve", "read"), fork=True)
    for payload, actor in (
        (fork, "eve"),
        ({}, "eve"),
        ({"pull_request": {**pull, "head": {"sha": "a" * 40, "repo": None}}}, "eve"),
        ({"pull_request": {**pull, "user": {"login": "dependabot[bot]"}}}, "ada"),
        ({"pull_request": pull}, "dependabot[bot]"),
    ):
        outcome = repo.command(command, "pull_request", payload, tools=["fake"], GITHUB_ACTOR=actor)
        assert (outcome.code, "::notice" in outcome.log) == (0, True), json.dumps(payload)
    for event in ("pull_request_target", "merge_group", "push"):
        assert repo.command(command, event, {"pull_request": pull}, tools=["fake"]).code == 1
    assert (repo.cluster.adapter.calls, repo.server.exchanges) == ([], [])


def test_pull_request_into_another_branch_deploys_nothing_and_misspelt_tool_is_reported(repo):
    event = pushed(repo.server, "a" * 40)
    event["pull_request"]["base"]["ref"] = "release"

    assert previewed(repo, event, tools=["kubctl"])[0].code == 2
    outcome, found = previewed(repo, event)

    assert (outcome.code, found.rows, repo.previewed()) == (0, (), set())


@pytest.mark.slow
@pytest.mark.parametrize("visibility", ["private", "public"])
def test_values_go_only_into_the_summary_of_a_private_repository(repo, tmp_path, visibility):
    repo.server.state.visibility = visibility
    repo.cluster.adapter.previews["web"] = lambda place: (
        preview_with_value(place) if from_files(place).diff.changes else ()
    )
    summary = tmp_path / "summary.md"
    summary.touch()

    outcome, _ = forecast_of(repo, lambda: write(repo, web__a="one"), values=True, GITHUB_STEP_SUMMARY=str(summary))

    assert (outcome.code, VALUE in summary.read_text()) == ((0, True) if visibility == "private" else (2, False))
    assert VALUE not in repr([outcome, [file.read_text() for file in tmp_path.glob("*.json")]])


@pytest.mark.slow
@pytest.mark.parametrize("skip", [[], ["db"]])
def test_a_reader_whose_source_is_out_of_reach_is_not_previewed(repo, skip):
    repo.declare(web="set: {host: {stack: db, output: host}}")
    repo.cluster.adapter.outputs["db"] = CONFLICT

    outcome, forecast = forecast_of(repo, lambda: write(repo, web__a="one"), skip=skip)

    assert (outcome.code, forecast.rows) == (0, ())
    assert "### Not previewed" in text_of(forecast)
    assert "**`web`**: this job can't read the outputs of `db`" in text_of(forecast)
    assert ("outputs db" in repo.cluster.adapter.calls) is not bool(skip)


def test_comment_lists_waiting_blocked_and_automatically_deployed_stacks(repo):
    def with_facts(place):
        return replace(from_files(place), facts=Facts(is_first_deploy=False))

    repo.cluster.stacks["new"] = None
    repo.cluster.adapter.previews = dict.fromkeys(repo.cluster.stacks, with_facts)
    repo.declare()
    write(repo, net__waits="one", **{"new__.keep": ""})

    def change():
        rule = "autoDeploy: [{op: update}]"
        repo.declare(
            db="hold: a freeze", net=rule, new=f"{rule}, dependsOn: [db]", web="set: {a: {stack: db, output: a}}"
        )
        write(repo, db__a="one", new__a="one")

    outcome, forecast = forecast_of(repo, change)
    text = text_of(forecast)

    assert (outcome.code, forecast.anyway) == (0, ()), outcome.log
    assert re.findall(r"`(\w+)`\*\* \(deployed on merge\)", text) == ["net"]
    for part in (
        "Merging deploys 1 stack by rule",
        "includes 1 change of",
        "deployed:** On hold: a freeze",
        "depends on db",
    ):
        assert part in text
    assert "**`web`**" in text.partition("### Waiting for outputs")[2]


def seen(*changes, notes=(), digest=None, target=""):
    row = Row("web", "fake", "pending" if changes else "in-sync", "0" * 16, changes=changes, notes=notes)
    return SidePreview(row, Seals({UPDATE.address: digest} if digest else {}, target=target))


FAILED = SidePreview(Row("web", "fake", "preview-failed", reason=CONFLICT.reason))
TAKEN_BACK = "reverts 1 change that the default branch has not deployed yet: delete ConfigMap/shop/old"
BOTH = "the default branch has a change to ConfigMap/shop/settings waiting too: this row shows both as one"


@pytest.mark.parametrize(
    ("merged", "base", "own", "anyway"),
    [
        (seen(), seen(), None, None),
        (seen(notes=("old",)), seen(notes=("old",)), None, None),
        (seen(notes=("old", "kept")), seen(notes=("old",)), ((), ("kept",)), None),
        (seen(), seen(DELETE), ((), (TAKEN_BACK,)), None),
        (seen(UPDATE, digest="a"), seen(UPDATE, digest="a"), None, (UPDATE,)),
        (seen(UPDATE, digest="a"), seen(UPDATE, digest="a", target="another cluster"), ((UPDATE,), (BOTH,)), None),
        (seen(DELETE, UPDATE), seen(DELETE, UPDATE), ((UPDATE,), (BOTH,)), (DELETE,)),
        (seen(CREATE, notes=("old",)), seen(notes=("old",)), ((CREATE,), ("old",)), None),
        (seen(CREATE), FAILED, ((CREATE,), (BASE_UNKNOWN,)), None),
        (seen(), FAILED, None, None),
        (FAILED, FAILED, ((), (BASE_FAILS_TOO,)), None),
        (seen(), None, ((), ()), None),
    ],
)
def test_changes_are_attributed_to_the_right_side(merged, base, own, anyway):
    ours, theirs = attribute(merged, base)

    assert (ours and (ours.changes, ours.notes), theirs and theirs.changes) == (own, anyway)


HOOK, KEEP = Effect("run", type="hook", name="migrate"), Effect("keep-on-destroy", "shelf_item.db")


@pytest.mark.parametrize(
    ("merged", "base", "own", "anyway"),
    [
        (((), (KEEP,)), ((), ()), (KEEP,), None),
        (((), (KEEP,)), ((), (KEEP,)), None, (KEEP,)),
        (((DELETE,), (HOOK,)), ((DELETE,), (HOOK,)), None, (HOOK,)),
        (((DELETE,), (HOOK,)), ((DELETE,), ()), (HOOK,), ()),
        (((CREATE,), (HOOK, KEEP)), ((), (HOOK, KEEP)), (HOOK,), (KEEP,)),
    ],
)
def test_effects_are_attributed_to_the_right_side(merged, base, own, anyway):
    sides = [Row("web", "fake", "pending", changes=changes, effects=effects) for changes, effects in (merged, base)]
    ours, theirs = attribute(*map(SidePreview, sides))

    assert (ours and ours.effects, theirs and theirs.effects) == (own, anyway)


@pytest.mark.parametrize("tools", [["fake"], ["fake", "pulumi"]])
def test_undeclared_stack_neither_fails_nor_causes_a_comment(repo, tools):
    (repo.root / "infra").mkdir()
    project = {"infra__Pulumi.yaml": "name: infra\nruntime: yaml\n", "infra__Pulumi.dev.yaml": ""}
    no_pulumi = repo.root.parent / "bin"
    no_pulumi.mkdir()
    (no_pulumi / "git").symlink_to(shutil.which("git"))

    outcome, found = forecast_of(repo, lambda: write(repo, **project), tools=tools, PATH=str(no_pulumi))

    assert (outcome.code, found.rows, found.unseen) == (0, (), ())
    assert ("infra:dev" in outcome.log) == ("pulumi" in tools)


def test_a_new_base_is_previewed_unless_github_still_has_the_merge_into_the_old_one(repo):
    event = pushed(repo.server, merge_of(repo.root, lambda: write(repo, web__ours="delete")))

    def retargeted(former):
        return previewed(repo, {**event, "action": "edited", "changes": {"base": {"sha": {"from": former}}}})

    stale, forecast = retargeted(git(repo.root, "rev-parse", "HEAD^"))
    assert (stale.code, forecast, "previous base branch" in stale.log) == (1, None, True)
    assert addresses(retargeted("1" * 40)[1].rows) == {"web": ["ours"]}
