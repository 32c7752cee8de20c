"""A row is held against the backend's state and the provider's files after the deploy."""

from typing import Any

import pytest

from tests.live.pulumi.repo import PulumiRepo, item, shown, urn
from tests.live.repo import CANARY, Answer

pytestmark = pytest.mark.live


def happened(repo: PulumiRepo, seen: Answer, *more: str) -> dict[str, str]:
    """Deploy a row. Return what became of each item, told from the state and the files alone."""
    before, files_before = ids(repo), repo.items()
    done = repo.deploy(seen.row["hash"], *more)
    assert (done.code, done.row["outcome"]) == (0, "deployed"), done.row
    after, files = ids(repo), repo.items()

    def fate(name: str) -> str:
        old, new = before.get(name), after.get(name)
        if old and new and old != new:
            return "replace" if old not in files else "left behind"
        if not new:
            return "delete" if old not in files else "moved away" if old in after.values() else "forget"
        if new not in files_before:
            return "create"
        if files[new] != files_before[new]:
            return "update"
        return "" if old else "move" if new in before.values() else "import"

    return {name: it for name in before | after if (it := fate(name)) not in ("", "moved away")}


def ids(repo: PulumiRepo) -> dict[str, str]:
    return {name: it["id"] for name, it in repo.state().items() if it["custom"]}


def ops(seen: Answer) -> dict[str, Any]:
    return {name: op for name, (op, *_) in shown(seen).items()}


def test_every_kind_of_change_does_what_its_row_says(repo: PulumiRepo) -> None:
    same = {"same": item(text=CANARY)}
    repo.project(
        **same,
        updated=item(text=f"{CANARY}-1", labels={"a.b/c": "1", "stays": "1"}, tags=["x"]),
        replaced=item(shelf="north"),
        deleted=item(),
        kept=item({"retainOnDelete": True}),
        old=item(text="renamed"),
    )
    first = repo.preview()
    assert ops(first) == happened(repo, first) == dict.fromkeys(ids(repo), "create")

    repo.on_shelf("set", "found-1", text=CANARY)
    repo.on_shelf("set", "adapted-1", text=CANARY)
    repo.project(
        **same,
        updated=item(text=f"{CANARY}-2", labels={"a.b/c": "2", "stays": "1"}, tags=["x", "y"]),
        replaced=item(shelf="south"),
        made=item(),
        new=item({"aliases": [urn("old")]}, text="renamed"),
        found=item({"import": "found-1"}, text=CANARY),
        adapted=item({"import": "adapted-1"}, text="another"),
    )
    seen = repo.preview()

    assert shown(seen) == {
        "updated": ("update", 'labels["a.b/c"]', "tags[1]", "text"),
        "replaced": ("replace", "shelf"),
        "deleted": ("delete",),
        "kept": ("forget",),
        "made": ("create",),
        "new": ("move",),
        "found": ("import",),
        "adapted": ("update", "text"),
    }
    assert happened(repo, seen) == ops(seen)
    assert repo.preview().row["state"] == "in-sync"


def test_protection_and_outputs_are_pending_until_the_state_has_them(repo: PulumiRepo) -> None:
    repo.project(db=item())
    repo.up()
    repo.project({"banner": CANARY}, db=item({"protect": True}))

    seen = repo.preview()

    assert shown(seen) == {"db": ("update", "protect"), "app-dev": ("update", "outputs.banner")}
    assert happened(repo, seen) == {}
    assert (repo.state()["db"]["protect"], repo.state()["app-dev"]["outputs"]) == (True, {"banner": CANARY})


def test_a_delete_that_waits_in_the_state_is_on_the_row(repo: PulumiRepo) -> None:
    repo.project(db=item(shelf="north"))
    repo.up()
    repo.project(db=item(shelf="south"))
    approved = repo.preview().row["hash"]
    failed = repo.deploy(approved, SHELF_KEEPS="true")
    assert (failed.row["outcome"], sorted(repo.items())) == ("failed", ["db-1", "db-2"])

    # Neither "in sync" nor the approval of the replacement deletes the old one.
    assert (repo.deploy(approved).row["outcome"], len(repo.items())) == ("moved", 2)
    done = repo.put_out()

    assert (done.changes, list(repo.items())) == ({f"{urn('db')}#db-1": "delete"}, ["db-2"])


def test_drift_is_read_without_a_write_and_put_back_only_by_a_repair(repo: PulumiRepo) -> None:
    repo.project(changed=item(text="ours"), gone=item(), moved=item(shelf="north"), same=item())
    repo.up()
    repo.on_shelf("set", "changed-1", text=CANARY)
    repo.on_shelf("set", "moved-1", shelf="south")
    repo.on_shelf("remove", "gone-1")
    state, files = repo.state_file.read_bytes(), repo.items()

    seen = repo.drift()

    assert shown(seen, "drift") == {"changed": ("update", "text"), "gone": ("delete",), "moved": ("update", "shelf")}
    assert shown(seen) == {"moved": ("replace", "shelf")}
    assert repo.deploy(seen.row["hash"]).row["outcome"] in ("moved", "in-sync")
    assert (repo.state_file.read_bytes(), repo.items()) == (state, files)

    assert happened(repo, seen, "--repair-drift") == {"changed": "update", "gone": "create", "moved": "replace"}
    assert (repo.items()["changed-1"]["text"], repo.items()["moved-2"]["shelf"]) == ("ours", "north")
    assert repo.drift().row["state"] == "in-sync"


def test_options_in_the_environment_change_neither_the_row_nor_the_deploy(repo: PulumiRepo) -> None:
    repo.project(db=item(), app=item(text="1"))
    repo.up()
    repo.project(db=item(), app=item(text="2"))
    job = {"PULUMI_OPTION_TARGET": urn("db"), "PULUMI_OPTION_REPLACE": urn("db")}

    assert shown(repo.put_out(**job)) == {"app": ("update", "text")}
    assert {name: it["revision"] for name, it in repo.items().items()} == {"app-1": 2, "db-1": 1}
