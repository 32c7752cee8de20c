"""What ``set``, outputs and ``destroy`` really do to the objects, the state and the checkout."""

import pytest

from tests.live.opentofu.repo import TofuRepo, item
from tests.live.repo import SECRET

pytestmark = pytest.mark.live

TEXT = '${not} %{a} "template"\n{{ x }} \\ $${y}'


@pytest.mark.parametrize("seal_key", ["a-key-of-at-least-thirty-two-characters", ""], ids=["key", "no-key"])
def test_set_arrives_as_it_is_and_an_output_that_changed_moves_the_hash(repo: TofuRepo, seal_key: str) -> None:
    settings = {"text": {"env": "TEXT"}, "token": {"stack": "net", "output": "token"}}
    repo.configure(repo.stack("net", workspace="prod"), repo.stack(entry={"set": settings}))
    output = 'output "token" {{\nvalue = "{}"\nsensitive = true\n}}'
    repo.write("net/main.tf", output.format(f"{SECRET}-1"))
    variables = 'variable "text" {}\nvariable "token" { ephemeral = true }'
    repo.module(variables, item("db", "tags = { text = var.text }\nsecret_wo = var.token"))
    job = {"TEXT": TEXT, "SLUICEWAY_SEAL_KEY": seal_key}

    assert repo.preview("app", **job).row["state"] == "waiting"
    assert [file.name for file in (repo.root / "net").iterdir()] == ["main.tf"]

    repo.put_out(stack="net")
    approved = repo.preview("app", **job).row["hash"]
    repo.write("net/main.tf", output.format(f"{SECRET}-2"))
    repo.put_out(stack="net")
    assert repo.deploy(approved, **job).row["outcome"] == "moved"

    deployed = repo.put_out(**job)
    assert repo.items()["db"]["tags"] == {"text": TEXT}
    assert (repo.machine / "shelf/db.json.wo").read_text() == f"{SECRET}-2"
    assert SECRET not in str(deployed.commands)


def test_a_destroy_deletes_what_its_row_names_and_shows_what_is_left(repo: TofuRepo) -> None:
    # The provisioner interrupts the tool after `app` is deleted, and before `db` is.
    interrupt = 'provisioner "local-exec" {\nwhen = destroy\ncommand = "[ -e go ] || { kill -INT $PPID; sleep 5; }"\n}'
    repo.module(
        item("db"),
        item("queue", f"depends_on = [shelf_item.db]\n{interrupt}"),
        item("app", "depends_on = [shelf_item.queue]"),
    )
    repo.put_out()
    repo.configure(repo.stack(entry={"destroy": True}))

    preview = repo.preview()
    assert preview.changes == {f"shelf_item.{name}": "delete" for name in repo.items()}
    interrupted = repo.deploy(preview.row["hash"])
    assert (interrupted.row["outcome"], interrupted.row["done"]["deleted"]) == ("failed", ["shelf_item.app"])
    assert repo.preview().changes == {f"shelf_item.{name}": "delete" for name in repo.items()} != {}

    repo.write("app/go", "")
    repo.put_out()
    assert (repo.items(), repo.state(), repo.preview().row["state"]) == ({}, {}, "in-sync")
