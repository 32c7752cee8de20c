"""``pr-comment`` on the stand-in: one comment, of the last push, whatever runs beside it and whatever it is handed."""

import json
from dataclasses import dataclass, replace

import pytest

from sluiceway.dashboard.scan.shard_file import dump
from sluiceway.model.changes import Edit, ShownValue
from tests.dashboard.github.standin import TOKEN, Fault, InProcess
from tests.dashboard.github.standin.state import Comment
from tests.dashboard.pull_requests.checkouts import pushed
from tests.dashboard.pull_requests.forecasts import forecast, pending
from tests.dashboard.world import World
from tests.fakes import UPDATE


@dataclass
class Push:
    """One push to the pull request, and its run."""

    world: World
    event: dict
    run: object
    handed: str | None

    def comment(self, transport=None):
        world, file = self.world, self.world.root.parent / f"rows-{self.run.id}.json"
        if self.handed is not None:
            file.write_text(self.handed)
        world.run, world.github = self.run, (transport or InProcess(world.server)).client()
        return world.command("pr-comment", "pull_request", self.event, rows=file, GITHUB_WORKSPACE=str(world.root))


@pytest.fixture
def push(world):
    """Push a commit whose preview has these rows; a text stands for a stack with an update."""
    state = world.server.state
    state.token(TOKEN, state.bot, {"contents": "read", "pull-requests": "write"})

    def made(*rows, head=None):
        event, run = pushed(world.server, head or f"{state.next_id():040}"), state.start_run("pull_request")
        rows = [pending(row) if isinstance(row, str) else row for row in rows]
        return Push(world, event, run, dump(replace(forecast(*rows), sha=run.sha)))

    return made


def said(world):
    """Return the first stack that each comment names."""
    return [one.body.partition("- **`")[2].partition("`")[0] for one in world.issue().comments]


def writes(world):
    return [it.operation for it in world.server.exchanges if it.operation.endswith("-comment")]


def test_single_comment_is_updated_and_removed_when_there_is_nothing_to_report(world, push):
    assert (push().comment().code, said(world)) == (0, [])
    first = push("one")
    outcome = first.comment()
    (comment,) = world.issue().comments
    assert outcome.outputs["comment-url"] == outcome.result["commentUrl"]
    assert outcome.result["commentUrl"].endswith(f"#issuecomment-{comment.id}")

    first.comment()
    push("two").comment()
    assert (said(world), world.issue().comments) == (["two"], [comment])

    assert (push().comment().code, said(world)) == (0, [])
    assert writes(world) == ["issues/create-comment", "issues/update-comment", "issues/delete-comment"]


def test_comments_that_imitate_ours_are_left_alone(world, push):
    push("one").comment()
    state, comments = world.server.state, world.issue().comments
    copy = comments.pop().body.replace('run="', 'run="9')
    world.server.person("eve").comment(1, copy)
    for author, body in ((state.account("other-app", "Bot"), copy), (state.bot, f"> {copy}")):
        comments.append(Comment(state.next_id(), author, world.now(), body))
    comments += [Comment(state.next_id(), state.bot, world.now(), "Another workflow's.") for _ in range(98)]
    before = [one.body for one in comments]

    push("two").comment()
    assert said(world)[101:] == ["two"]
    push().comment()

    assert [one.body for one in comments] == before


def test_a_force_push_also_back_to_an_earlier_commit(world, push):
    first = push("first", head="a" * 40)
    second = push("second", head="b" * 40)
    second.comment()
    assert (first.comment().code, said(world)) == (0, ["second"])

    push("third", head="a" * 40).comment()
    first.run.attempt = second.run.attempt = 2
    first.comment()
    second.comment()

    assert said(world) == ["third"]


@pytest.mark.parametrize(("had_one", "newer"), [(False, ["new"]), (True, ["new"]), (False, []), (True, [])])
def test_a_later_push_wins_wherever_it_overtakes_an_older_run(world, push, had_one, newer):
    for request in range(6, 10):  # from the look before the write to the one after it
        push(*["earlier"] * had_one).comment()
        old, transport = push("old"), InProcess(world.server)
        transport.before[request] = lambda: push(*newer).comment()

        assert old.comment(transport).code == 0
        assert (said(world), transport.before) == (newer, {}), request


def test_a_delete_that_a_later_push_overtakes_does_not_pass_for_nothing_to_deploy(world, push):
    push("earlier").comment()
    old, transport, later = push(), InProcess(world.server), []
    transport.before[7] = lambda: (later.append(push("new")), later[0].comment())

    old.comment(transport)
    assert ["Two runs overlapped" in one.body for one in world.issue().comments] == [True]

    later[0].comment()
    assert said(world) == ["new"]


def test_two_comments_become_one(world, push):
    old = push("old", head="a" * 40)
    new, transport = push("new", head="a" * 40), InProcess(world.server)
    transport.before[7] = old.comment

    new.comment(transport)

    assert (writes(world).count("issues/create-comment"), said(world)) == (2, ["new"])


@pytest.mark.parametrize("fault", [Fault.LOST, Fault.SERVER_ERROR], ids=str)
def test_writes_whose_answers_fail_are_made_once(world, push, fault):
    for verb in ("create", "update", "delete"):
        world.server.faults.plan(fault, f"issues/{verb}-comment")

    for rows in (["one"], ["two"], []):
        assert (push(*rows).comment().code, said(world)) == (0, rows)


@pytest.mark.parametrize(
    "damage",
    [
        lambda _text: None,
        lambda text: text[:-9],
        lambda text: json.dumps({**json.loads(text), "sha": "f" * 40}),
        lambda text: json.dumps({**json.loads(text), "number": 2}),
        lambda text: text.replace('"update"', '"<img>"'),
    ],
    ids=["missing", "cut", "of another commit", "with more keys", "with another word"],
)
def test_missing_result_replaces_the_older_comment(world, push, damage):
    push("one").comment()
    broken = push("two")
    broken.handed = damage(broken.handed)

    outcome = broken.comment()

    (comment,) = world.issue().comments
    assert ("**Not known.**" in comment.body, said(world)) == (True, [""])
    assert (outcome.code, "::warning" in outcome.log) == (0, True)


@pytest.mark.parametrize(
    ("default_branch", "shown"),
    [
        (None, {"shop/settings"}),
        (b"dashboard: {showValues: ['spec.items[*].image']}", {"shop/settings", "nginx"}),
        (b"dashboard: {showValues: ['spec.items[web].image']}", {"shop/settings", "nginx"}),
        (b"dashboard: {showValues: ['data.*'], redact: true}", set()),
        (b"dashboard: {showValues: ['data.*'], redakt: true}", set()),
    ],
)
def test_show_values_is_read_from_the_default_branch(world, push, default_branch, shown):
    world.declare("dashboard: {showValues: ['data.*']}")
    world.server.state.files = {"sluiceway.yml": default_branch} if default_branch else {}
    image, hidden = ShownValue("spec.items[0].image", None, "nginx"), ShownValue("data.k", None, "hunter2")
    edits = (
        Edit("add", "spec.items[web].image", (image.path,), (replace(image, path="spec.items[web].image"),)),
        Edit("add", "data.k", ("data.k",), (hidden,)),
    )

    push(pending("web", replace(UPDATE, values=(image, hidden), edits=edits))).comment()

    (comment,) = world.issue().comments
    assert {word for word in ("shop/settings", "nginx", "hunter2") if word in comment.body} == shown


def test_the_comment_goes_when_the_pull_request_is_aimed_at_another_branch(world, push):
    push("one").comment()
    world.server.state.branches["release"], world.issue().base = world.tip, "release"

    assert (push("two").comment().code, said(world)) == (0, [])


def test_a_token_that_may_not_comment_ends_the_job_red(world, push):
    world.server.state.token(TOKEN, world.server.state.bot, {"contents": "read", "pull-requests": "read"})

    outcome = push("one").comment()

    assert (outcome.code, "`permissions`" in outcome.log) == (1, True)
