"""What a push touches beside the directories of the stacks."""

import pytest

from tests.dashboard.world import World


def test_symlink_target_belongs_to_the_stack(world: World) -> None:
    (world.root / "db" / "parts").mkdir()
    (world.root / "db" / "shared.yaml").write_text("a: 1\n")
    (world.root / "web" / "shared.yaml").symlink_to("../db/shared.yaml")
    (world.root / "web" / "deep").mkdir()
    (world.root / "web" / "deep" / "parts").symlink_to("../../db/parts")
    (world.root / "net" / "out.yaml").symlink_to("/etc/hostname")
    (world.root / "net" / "own.yaml").symlink_to("out.yaml")
    world.job("schedule")
    assert world.previewed_for("db/shared.yaml") == {"db", "web"}
    assert world.previewed_for("db/parts/a.yaml") == {"db", "web"}
    assert world.previewed_for("db/other.yaml") == {"db"}


def test_file_outside_the_project_belongs_to_the_stacks_that_read_it(world: World) -> None:
    """In a repo that holds more than the project, most pushes are of other things."""
    world.extra["GITHUB_WORKSPACE"] = str(world.root.parent)
    here = world.root.name
    world.declare(net="inputs: ['**/*.py']")
    (world.root / "web" / "link.yaml").symlink_to(world.root.parent / "common" / "all.yaml")
    world.job("schedule")
    assert world.previewed_for("services/api/main.py", "sluiceway.yaml") == set()
    assert world.previewed_for("services/api/main.py", f"{here}/db/all.yaml") == {"db"}
    assert world.previewed_for(f"{here}/other.yaml") == {"db", "net", "web"}
    assert world.previewed_for("common/all.yaml", "common/other.yaml") == {"web"}


@pytest.mark.slow
def test_a_stack_that_is_a_file_has_that_file_also_when_it_is_gone_or_a_link(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(world.cluster.adapter, "check_path", lambda *_: [], raising=False)
    paths = {"db": "db/all.yaml", "net": "db/gone.yaml", "web": "web/link.yaml"}
    (world.root / "db" / "all.yaml").touch()
    (world.root / "web" / "link.yaml").symlink_to("../db/all.yaml")
    entries = "".join(f"  - {{id: {name}, path: {path}, tool: fake}}\n" for name, path in paths.items())
    (world.root / "sluiceway.yaml").write_text(f"stacks:\n{entries}")
    world.job("schedule")
    assert world.previewed_for("db/all.yaml") == {"db", "web"}
    assert world.previewed_for("db/gone.yaml") == {"net"}
    assert world.previewed_for("web/link.yaml") == {"web"}
