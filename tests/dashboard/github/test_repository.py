"""The repository, its people, commits and runs through the client, on the stand-in."""

import pytest

from sluiceway.dashboard.github import AccountKind, Actor, GitHub, Role
from sluiceway.dashboard.github.models import Comparison, Repository
from tests.dashboard.github.standin import GitHubServer, InProcess, StandInClock


@pytest.mark.parametrize("fork", [True, False])
def test_repository_is_read(server: GitHubServer, github: GitHub, fork: bool) -> None:
    server.state.fork = fork
    assert github.get_repository() == Repository(fork=fork, default_branch="main", visibility="public")


def test_viewer_is_the_owner_of_the_token(server: GitHubServer, clock: StandInClock, github: GitHub) -> None:
    server.state.token("ghp_ada", server.person("ada").account)

    assert github.get_viewer() == Actor("github-actions[bot]", AccountKind.BOT)
    person = InProcess(server, "ghp_ada").client(clock)
    assert person.get_viewer() == Actor("ada", AccountKind.PERSON)


@pytest.mark.parametrize("role", list(Role))
def test_role_is_derived_from_permission_flags(server: GitHubServer, github: GitHub, role: Role) -> None:
    server.person("ada", role.name.lower())
    server.person("eve", role.name.lower(), custom="deployer")

    plain, custom = github.get_permission("ada"), github.get_permission("eve")

    assert (plain.role, plain.user) == (role, Actor("ada", AccountKind.PERSON))
    assert custom.role == role


def test_account_that_is_not_a_user_has_no_permission(server: GitHubServer, github: GitHub) -> None:
    stranger = server.state.account("stranger")
    server.person("gone", "admin")
    server.delete_account("gone")

    found = github.get_permission(stranger.login)
    assert found.role is Role.NONE
    assert github.get_permission("gone") is None
    assert github.get_permission("../../x") is None
    assert github.get_permission("github-actions[bot]") is None


def test_a_role_is_asked_live(server: GitHubServer, github: GitHub) -> None:
    server.person("ada", "admin")
    before = github.get_permission("ada")
    server.person("ada", "read")
    after = github.get_permission("ada")

    assert (before.role, after.role) == (Role.ADMIN, Role.READ)


def test_comparison_lists_changed_files(server: GitHubServer, github: GitHub) -> None:
    base = server.state.branches["main"]
    server.state.push(["apps/web/a.yaml"], renamed={"apps/new.yaml": "apps/old.yaml"})
    server.state.push(["apps/db/b.yaml"])

    files = {"apps/web/a.yaml", "apps/new.yaml", "apps/old.yaml", "apps/db/b.yaml"}
    assert github.compare(base, "main") == Comparison(frozenset(files), ahead=True)
    assert github.compare(base, base) == Comparison(frozenset(), ahead=True)


@pytest.mark.parametrize(("number", "known"), [(299, True), (300, False), (301, False)])
def test_of_many_files_it_is_not_known_whether_they_are_all(
    server: GitHubServer, github: GitHub, number: int, known: bool
) -> None:
    base = server.state.branches["main"]
    server.state.push([f"file-{one}" for one in range(number)])

    found = github.compare(base, "main")

    assert (found.files is not None, found.ahead) == (known, True)


def test_after_a_forced_push_any_file_may_have_changed(server: GitHubServer, github: GitHub) -> None:
    onto = server.state.branches["main"]
    old = server.state.push(["a"])
    new = server.state.force_push(onto, ["b"])

    assert github.compare(old, new) == Comparison(None, ahead=False)
    assert github.compare(old, onto) == Comparison(None, ahead=False)
    assert github.compare("0" * 40, new) is None


def test_ref_resolves_to_a_commit(server: GitHubServer, github: GitHub) -> None:
    sha = server.state.push(["a"], branch="release/1.0")

    assert github.resolve_ref("release/1.0") == sha
    assert github.resolve_ref(sha) == sha
    assert github.resolve_ref("none") is None


def test_run_reports_when_it_ended(server: GitHubServer, github: GitHub) -> None:
    run = server.state.start_run("schedule")
    assert github.get_run(run.id, 1).ended is None
    server.state.end_run(run, "cancelled")
    assert github.get_run(run.id, 1).ended == run.ended.replace(microsecond=0)


def test_an_earlier_attempt_has_ended_while_the_next_one_runs(server: GitHubServer, github: GitHub) -> None:
    run = server.state.start_run()
    run.attempt = 2

    assert (bool(github.get_run(run.id, 1).ended), github.get_run(run.id, 2).ended) == (True, None)
    assert github.get_run(run.id, 3) is github.get_run(5, 1) is None
