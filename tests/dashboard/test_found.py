"""The dashboard of a repo with stacks that were found."""

import pytest

from sluiceway.dashboard.commits.freshness import MAX_SKIPPED_ROWS
from sluiceway.model.reasons import Reason
from tests.fakes import FindingAdapter, pulumi_project, write_files

MISSING = Reason("tool-missing", "pulumi can't be started", "Install it.")


@pytest.fixture
def pulumi(world, monkeypatch):
    write_files(world.root, pulumi_project(".", "dev", "prod"))
    return FindingAdapter().install(monkeypatch)


@pytest.mark.slow
def test_undeclared_stacks_change_nothing(world, pulumi):
    pulumi.version = MISSING
    outcome = world.job("schedule")
    assert (outcome.code, outcome.outputs["outcome"], outcome.outputs["preview-failed"]) == (0, "ok", "0")
    assert (world.states[".:dev"], "::error" in outcome.log) == ("skipped", False)
    assert "3 in sync, 2 skipped" in world.dashboard.body
    assert "Install it" in world.row(".:dev").text()
    assert world.previewed_for("web/all.yaml", "base/shared.yaml") == {"db", "net", "web"}


@pytest.mark.slow
def test_only_some_of_many_skipped_stacks_get_a_row(world, pulumi):
    pulumi.version = MISSING
    write_files(world.root, pulumi_project("samples", *map(str, range(MAX_SKIPPED_ROWS))))
    assert world.job("schedule").code == 0
    assert len(world.states) == 3 + MAX_SKIPPED_ROWS
    with world.workflow("workflow_dispatch"):
        assert world.command("resolve").outputs["rescan"] == ""


@pytest.mark.slow
def test_removed_row_of_a_discovered_stack_is_restored(world, pulumi, ada):
    pulumi.version = MISSING
    world.job("schedule")
    ada.edit(1, world.dashboard.body.replace(world.row(".:dev").text().split("\n")[0], ""))
    assert (world.after_edit().code, world.states[".:dev"]) == (0, "skipped")


@pytest.mark.usefixtures("pulumi")
def test_without_a_file_it_works_and_a_stack_can_go(world):
    (world.root / "sluiceway.yaml").unlink()
    assert (world.job("schedule").code, world.states) == (0, {".:dev": "in-sync", ".:prod": "in-sync"})
    assert "of the stacks in this repository: anyone with write access" in world.dashboard.body
    assert world.job("pull_request").code == 0
    (world.root / "Pulumi.dev.yaml").unlink()
    assert (world.job("schedule").code, world.states) == (0, {".:prod": "in-sync"})


@pytest.mark.usefixtures("pulumi")
def test_rows_do_not_vanish_with_a_lost_file(world):
    world.job("schedule")
    body = world.dashboard.body
    (world.root / "sluiceway.yaml").unlink()
    outcome = world.job("schedule")
    assert (outcome.code, world.dashboard.body) == (1, body)
    assert "shows db and 2 more, which would vanish" in outcome.log
    (world.root / "sluiceway.yaml").write_text("{}")
    assert (world.job("schedule").code, list(world.states)) == (0, [".:dev", ".:prod"])
