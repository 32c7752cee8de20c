"""Issues through the client, on the stand-in."""

from datetime import timedelta

import pytest

from sluiceway.dashboard.errors import Denied, Invalid, NotFound, Outdated, Unreachable
from sluiceway.dashboard.github import AccountKind, Actor, GitHub
from tests.dashboard.github.standin import Fault, GitHubServer, InProcess, StandInClock

BOT = Actor("github-actions[bot]", AccountKind.BOT)
BODY = "<!-- root -->\n- [ ] one <!-- row -->\n- [ ] two <!-- row -->\n"


@pytest.fixture
def dashboard(github: GitHub) -> int:
    issue = github.create_issue(title="Deploys", body=BODY, labels=["sluiceway"])
    return issue.number


def test_an_issue_is_created_as_it_is_given(github: GitHub, dashboard: int) -> None:
    issue = github.get_issue(dashboard)

    assert (issue.number, issue.title, issue.body) == (1, "Deploys", BODY)
    assert (issue.locked, issue.labels, issue.closed_at) == (False, ("sluiceway",), None)


def test_dashboards_are_found_by_author_and_label(server: GitHubServer, github: GitHub, dashboard: int) -> None:
    ada = server.person("ada")
    server.state.open_issue(ada.account, "Another", BODY, ["sluiceway"])
    server.state.open_issue(server.state.bot, "No label", BODY)
    server.state.open_issue(server.state.bot, "A change", BODY, ["sluiceway"], is_pull_request=True)

    found = github.list_open_issues(BOT.login, "sluiceway")
    everything = github.list_open_issues(BOT.login)

    assert [issue.number for issue in found] == [dashboard]
    assert [issue.number for issue in everything] == [1, 3]


def test_the_open_ones_come_by_number_and_the_closed_ones_last_closed_first(
    server: GitHubServer, github: GitHub
) -> None:
    ada = server.person("ada")
    for number in (1, 2, 3, 4, 5):
        server.state.open_issue(server.state.bot, f"Issue {number}", "", ["sluiceway"])
    for number in (2, 4, 1):
        ada.close(number)
    ada.edit(2, "touched last, closed first")

    opened = github.list_open_issues(BOT.login)
    closed = github.list_closed_issues(BOT.login, "sluiceway")

    assert [issue.number for issue in opened] == [3, 5]
    assert [issue.number for issue in closed] == [1, 4, 2]


@pytest.fixture
def pages_of_ten(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sluiceway.dashboard.github.api.PAGE_SIZE", 10)


@pytest.mark.usefixtures("pages_of_ten")
def test_more_than_a_page_is_read_whole(server: GitHubServer, github: GitHub) -> None:
    for number in range(1, 26):
        server.state.open_issue(server.state.bot, f"Issue {number}", "", ["sluiceway"])

    found = github.list_open_issues(BOT.login)

    assert [issue.number for issue in found] == list(range(1, 26))
    assert [exchange.operation for exchange in server.exchanges] == ["issues/list-for-repo"] * 3


@pytest.mark.usefixtures("pages_of_ten")
def test_an_issue_that_moves_between_pages_is_given_once(server: GitHubServer, github: GitHub) -> None:
    for number in range(1, 16):
        server.state.open_issue(server.state.bot, f"Issue {number}", "", ["sluiceway"])
        server.person("ada").close(number)

    def on_the_second_page() -> None:
        server.faults.before("issues/list-for-repo", lambda: server.person("ada").comment(15, "and") or touch())

    def touch() -> None:
        for number in (1, 2, 3):  # they were on the second page, and push three of the first onto it
            server.state.issues[number - 1].updated = server.state.clock.advance(seconds=1)

    server.faults.before("issues/list-for-repo", on_the_second_page)
    found = github.list_closed_issues(BOT.login, "sluiceway")

    numbers = [issue.number for issue in found]
    assert len(numbers) == len(set(numbers)) == 12


def test_a_history_names_who_wrote_each_version_newest_first(
    server: GitHubServer, github: GitHub, dashboard: int
) -> None:
    assert edits_of(github, dashboard) == []
    server.person("ada").tick(dashboard, "one")
    server.person("eve", "read").edit(dashboard, "gone")
    ticked = BODY.replace("[ ] one", "[x] one")
    github.write_body(dashboard, BODY, base="gone")

    found = [(edit.editor.login, edit.body) for edit in edits_of(github, dashboard)]
    assert found == [(BOT.login, BODY), ("eve", "gone"), ("ada", ticked), (BOT.login, BODY)]


def edits_of(github: GitHub, number: int) -> list[object]:
    history = github.read_history(number)
    assert history.complete
    return list(history.edits)


def test_a_history_knows_deleted_accounts_bots_and_removed_versions(
    server: GitHubServer, github: GitHub, dashboard: int
) -> None:
    ada = server.person("ada")
    ada.tick(dashboard, "one")
    server.state.issue(dashboard).write(server.state.account("other-app", "Bot"), "by a bot", server.state.clock.at)
    server.state.issue(dashboard).write(server.state.account("octo"), "by an organization", server.state.clock.at)
    ada.remove_version(dashboard, 2)
    server.delete_account("ada")

    organization, bot, deleted, created = edits_of(github, dashboard)

    assert (organization.editor, bot.editor) == (
        Actor("octo", AccountKind.OTHER),
        Actor("other-app[bot]", AccountKind.BOT),
    )
    assert (deleted.editor, deleted.body) == (Actor("ghost", AccountKind.DELETED), None)
    assert created.body == BODY


def test_a_long_history_is_read_as_far_as_it_is_asked_for(server: GitHubServer, github: GitHub, dashboard: int) -> None:
    for number in range(60):
        server.person("ada").edit(dashboard, f"version {number}")

    some, whole = github.read_history(dashboard, limit=45), github.read_history(dashboard, limit=1000)

    assert [edit.body for edit in some.edits] == [f"version {number}" for number in range(59, 14, -1)]
    assert (len(whole.edits), some.complete, whole.complete) == (61, False, True)
    assert some.body == "version 59"


@pytest.mark.parametrize(("edits", "whole"), [(78, True), (99, False), (130, False)])
def test_a_history_of_which_github_keeps_a_part_ends_before_the_gap(
    server: GitHubServer, github: GitHub, dashboard: int, edits: int, whole: bool
) -> None:
    """The first version may be listed behind the newest ones, as if no other had been between them."""
    for number in range(edits):
        server.person("ada").edit(dashboard, f"version {number}")

    found = github.read_history(dashboard, limit=1000)

    assert (found.edits[-1].body == BODY, found.complete) == (whole, whole)


def test_a_gap_in_a_history_is_known_though_versions_went_while_it_was_read(
    server: GitHubServer, github: GitHub, dashboard: int
) -> None:
    for number in range(130):
        server.person("ada").edit(dashboard, f"version {number}")

    def edited_often() -> None:
        for number in range(5):
            server.person("ada").edit(dashboard, f"another {number}")

    server.faults.before("graphql History", lambda: server.faults.before("graphql History", edited_often))
    found = github.read_history(dashboard, limit=1000)

    assert (len(found.edits), found.edits[-1].body, found.complete) == (94, "version 36", False)


def test_a_body_is_written(server: GitHubServer, github: GitHub, dashboard: int) -> None:
    issue = github.write_body(dashboard, "new", base=BODY)

    assert issue.body == server.state.issue(dashboard).body == "new"


@pytest.mark.parametrize("fault", [Fault.DROPPED, Fault.SERVER_ERROR, Fault.SECONDARY, Fault.PRIMARY, Fault.TIMEOUT])
def test_a_body_that_was_edited_since_is_not_written_at_a_later_try(
    server: GitHubServer, github: GitHub, dashboard: int, fault: Fault
) -> None:
    server.faults.plan(fault, "issues/update")
    server.faults.before("issues/get", lambda: server.person("ada").tick(dashboard, "one"))

    with pytest.raises(Outdated):
        github.write_body(dashboard, "new", base=BODY)
    assert server.state.issue(dashboard).body == BODY.replace("[ ] one", "[x] one")


@pytest.mark.parametrize("fault", [Fault.LOST, Fault.LATE_ERROR, Fault.NONSENSE])
def test_a_body_that_was_written_and_edited_since_is_not_written_again(
    server: GitHubServer, github: GitHub, dashboard: int, fault: Fault
) -> None:
    server.faults.plan(fault, "issues/update")
    server.faults.before("issues/get", lambda: server.person("ada").edit(dashboard, "after ours"))

    with pytest.raises(Outdated):
        github.write_body(dashboard, "new", base=BODY)
    assert server.state.issue(dashboard).body == "after ours"
    assert [version.body for version in server.state.issue(dashboard).versions] == [BODY, "new", "after ours"]


def test_line_ends_that_the_form_changed_are_no_edit_for_a_later_try(
    server: GitHubServer, github: GitHub, dashboard: int
) -> None:
    server.faults.plan(Fault.DROPPED, "issues/update")
    server.faults.before("issues/get", lambda: server.person("ada").edit(dashboard, BODY, from_form=True))

    issue = github.write_body(dashboard, "new", base=BODY)

    assert issue.body == "new"


def test_too_long_body_is_refused_with_a_message(github: GitHub, dashboard: int) -> None:
    with pytest.raises(Invalid) as refused:
        github.write_body(dashboard, "x" * 65537, base=BODY)
    assert "body is too long (maximum is 65536 characters)" in str(refused.value)


def test_issue_is_closed_reopened_and_renamed(server: GitHubServer, github: GitHub, dashboard: int) -> None:
    closed = github.update_issue(dashboard, state="closed")
    assert closed.closed_at is not None
    assert abs(closed.closed_at - server.state.clock.at) < timedelta(seconds=2)
    opened = github.update_issue(dashboard, state="open")
    assert opened.closed_at is None
    renamed = github.update_issue(dashboard, title="Other")
    assert renamed.title == "Other"


def test_a_label_is_made_once_and_given(server: GitHubServer, github: GitHub, dashboard: int) -> None:
    for _ in range(2):
        assert github.ensure_label("deploys now", color="0e8a16", description="About") is None
    github.add_label(dashboard, "deploys now")
    assert github.get_issue(dashboard).labels == ("sluiceway", "deploys now")

    label = server.state.label("deploys now")
    assert (label.color, label.description) == ("0e8a16", "About")
    assert len(server.state.labels) == 2


def test_a_label_that_someone_else_makes_meanwhile_is_fine(server: GitHubServer, github: GitHub) -> None:
    server.faults.before("issues/create-label", lambda: server.state.make_label("mine"))

    assert github.ensure_label("mine", color="0e8a16", description="") is None
    assert len(server.state.labels) == 1


def test_an_issue_is_pinned_once(server: GitHubServer, github: GitHub, dashboard: int) -> None:
    issue = github.get_issue(dashboard)
    for _ in range(2):
        assert github.pin(issue) is None

    assert server.state.issue(dashboard).pinned
    assert [one.operation for one in server.exchanges].count("graphql Pin") == 1


def test_fourth_pin_is_refused_with_a_message(server: GitHubServer, github: GitHub, dashboard: int) -> None:
    for number in range(3):
        server.state.open_issue(server.state.bot, f"Pinned {number}", "").pinned = True

    with pytest.raises(Invalid, match="Maximum 3 pinned issues"):
        github.pin(github.get_issue(dashboard))


def test_the_same_comment_twice_is_two(server: GitHubServer, github: GitHub, dashboard: int) -> None:
    github.comment_on_issue(dashboard, "again")
    server.faults.plan(Fault.DROPPED, "issues/create-comment")
    github.comment_on_issue(dashboard, "again")

    assert [one.body for one in server.state.issue(dashboard).comments] == ["again", "again"]


def test_identical_comment_of_another_user_is_not_mistaken_for_the_bots(
    server: GitHubServer, github: GitHub, dashboard: int
) -> None:
    server.faults.plan(Fault.DROPPED, "issues/create-comment")
    server.faults.before("issues/create-comment", lambda: server.person("ada").comment(dashboard, "moved"))

    github.comment_on_issue(dashboard, "moved")

    assert [one.author.login for one in server.state.issue(dashboard).comments] == ["ada", "github-actions"]


@pytest.mark.parametrize("fault", [Fault.DROPPED, Fault.LOST])
def test_older_equal_issue_is_not_taken_for_the_new_one(
    server: GitHubServer, github: GitHub, dashboard: int, fault: Fault
) -> None:
    server.faults.plan(fault, "issues/create")

    issue = github.create_issue(title="Deploys", body=BODY, labels=["sluiceway"])

    assert (dashboard, issue.number, len(server.state.issues)) == (1, 2, 2)


def test_missing_resource_is_not_found(server: GitHubServer, github: GitHub) -> None:
    with pytest.raises(NotFound):
        github.get_issue(7)
    with pytest.raises(NotFound):
        github.read_history(7)
    with pytest.raises(NotFound):
        github.write_body(7, "new", base="")
    server.state.has_issues = False
    with pytest.raises(NotFound, match="Issues has been disabled"):
        github.list_open_issues(BOT.login)


def test_a_token_that_may_not_is_denied(server: GitHubServer, clock: StandInClock, dashboard: int) -> None:
    server.state.token("ghs_reader", server.state.bot, {"issues": "read"})
    reader = InProcess(server, "ghs_reader").client(clock)

    assert reader.read_history(dashboard)
    for call in (
        lambda: reader.write_body(dashboard, "new", base=BODY),
        lambda: reader.comment_on_issue(dashboard, "words"),
        lambda: reader.pin(reader.get_issue(dashboard)),
        lambda: reader.list_latest_statuses("e", 1),
    ):
        with pytest.raises(Denied, match=r"accessible by integration .* `permissions` lack"):
            call()
    with pytest.raises(Denied, match=r"Bad credentials \([^)]*\).$"):
        InProcess(server, "ghs_unknown").client(clock).get_issue(dashboard)
    assert clock.waits == []


def test_an_archived_repository_is_read_only(server: GitHubServer, github: GitHub, dashboard: int) -> None:
    server.state.archived = True

    assert github.get_issue(dashboard)
    with pytest.raises(Denied, match="archived"):
        github.write_body(dashboard, "new", base=BODY)


def test_a_lookup_that_fails_too_says_that_nothing_is_known(
    server: GitHubServer, github: GitHub, dashboard: int
) -> None:
    server.faults.plan(Fault.LOST, "issues/update")
    server.faults.plan(Fault.SERVER_ERROR, "issues/get", times=5)

    with pytest.raises(Unreachable) as unknown:
        github.write_body(dashboard, "new", base=BODY)
    assert str(unknown.value).endswith("It is not known whether the request took effect.")
