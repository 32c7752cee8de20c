import pytest

from tests.dashboard.github.standin import Person
from tests.dashboard.world import World

ROOT = '<!-- sluiceway:dashboard v="1"'


@pytest.fixture(autouse=True)
def pending(world: World) -> None:
    world.first_scan("web")


def rooted(world: World, version: str) -> str:
    """Return the body with another version in its first line."""
    body = world.dashboard.body
    assert body.startswith(ROOT)
    return body.replace(ROOT, f"<!-- sluiceway:dashboard{version}", 1)


@pytest.mark.slow
@pytest.mark.parametrize(
    "version", ["", ' v=""', ' v="1 "', ' v="x"', ' v="0"', ' v="01"', ' v="-2"', ' v="²"', ' v="2"', ' v="10"']
)
def test_version_written_by_a_user_counts_as_damage(world: World, ada: Person, version: str) -> None:
    ada.tick(1, "**`web`**")
    ada.edit(1, rooted(world, version))
    outcome = world.job("issues", world.edited())
    assert (outcome.code, world.cluster.deploys, len(world.server.state.issues)) == (0, [], 1)
    assert world.dashboard.body.startswith(ROOT)
    assert (world.row("web").ticked, "Review it, then tick it again" in world.row("web").text()) == (False, True)


@pytest.mark.slow
def test_tick_deploys_after_damaged_first_line_is_redrawn(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    ada.edit(1, rooted(world, ' v="2"'))
    world.job("schedule")
    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["web"]


@pytest.mark.parametrize("closed", [True, False])
@pytest.mark.parametrize("version", ["2", "10"])
@pytest.mark.parametrize("how", ["created", "written", "written, then edited"])
def test_a_body_of_a_later_version_is_left_alone(
    world: World, ada: Person, how: str, version: str, *, closed: bool
) -> None:
    body = rooted(world, f' v="{version}"')
    state = world.server.state
    if how == "created":
        ada.close(1)
        state.open_issue(state.bot, "Sluiceway", body, ["sluiceway"])
    else:
        world.issue().write(state.bot, body, state.clock.advance(seconds=1))
    if how == "written, then edited":
        body = f"{body}\nHello\n"
        ada.edit(1, body)
    issue = world.dashboard
    if closed:
        ada.close(issue.number)
    outcome = world.job("schedule")
    assert (outcome.code, world.issue(issue.number).body) == (1, body)
    assert "written by a later version" in outcome.log


def test_a_tick_on_the_row_of_another_project_deploys_nothing(world: World, ada: Person) -> None:
    """Two directories of a repo may call their stacks alike, and both wake up when somebody ticks."""
    world.extra["GITHUB_WORKSPACE"] = str(world.root.parent)
    first, second = world.root, world.root.parent / "other"
    assert world.job("schedule").code == 0
    ada.tick(1, "**`web`**")
    body, world.root = world.dashboard.body, second
    second.mkdir()
    world.declare()
    for outcome in (world.after_edit(), world.job("schedule")):
        assert (outcome.code, world.cluster.deploys, world.dashboard.body) == (1, [], body)
        assert f"shows {first.name}/sluiceway.yaml, not this project" in outcome.log

    # Where that one is gone, the project was moved.
    (first / "sluiceway.yaml").unlink()
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["web"]
