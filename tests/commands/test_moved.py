"""A deploy that ends as moved says what has moved, and upkeep that runs code needs an approval."""

import json
from dataclasses import replace

import pytest

from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Diff
from sluiceway.model.covered_files import CoveredFiles, PublicCode
from sluiceway.model.effects import Effect
from sluiceway.model.sealing import Seals
from tests.commands.conftest import Program
from tests.fakes import CREATE, DELETE, UPDATE

HOOK = Effect("run", type="hook", name="migrate", event="apply")


def make_preview(*changes, effects=(), value="one", uncommitted=(), varying=()) -> Preview:
    seals = replace(Seals.keyed("key", {UPDATE.address: value}), varying=varying)
    files = CoveredFiles("", lambda: PublicCode(""), uncommitted=uncommitted)
    return Preview(Diff("web", changes, effects=effects), seals=seals, files=files)


def deploy_report(program: Program, approved: Preview, fresh: Preview, edit=lambda _row: None) -> dict:
    program.adapter.previews["web"] = approved
    document = program("preview", "web", "--format=json").json
    edit(document["stacks"][0])
    report = program.root / "approved.json"
    report.write_text(json.dumps(document))

    program.adapter.previews["web"] = fresh
    (row,) = program("deploy", f"--approved={report}", "--format=json").json["stacks"]
    assert "deploy web" not in program.adapter.calls
    return row


def test_rows_that_differ_are_compared_and_nothing_is_guessed(program: Program) -> None:
    wider = replace(UPDATE, changed_keys=(*UPDATE.changed_keys, "data.more"))
    fresh = make_preview(wider, CREATE, effects=(HOOK,), uncommitted=("a.sh",))
    row = deploy_report(program, make_preview(UPDATE, DELETE), fresh)
    dropped, added, summary = row["notes"]
    assert dropped == f"approved, and no longer planned: delete {DELETE.address}."
    assert added.startswith("new since: ")
    for entry in (f"create {CREATE.address}", f"update {UPDATE.address} (data.more)", "runs hook migrate (apply)"):
        assert entry in added
    assert summary.endswith(f"now gives {row['hash']}.")


def test_rows_that_agree_name_uncommitted_files_and_varying_values(program: Program) -> None:
    fresh = make_preview(UPDATE, effects=(HOOK,), value="two", uncommitted=("a.sh",), varying=("var.t",))
    assert deploy_report(program, make_preview(UPDATE, effects=(HOOK,)), fresh)["notes"][:-1] == [
        "The row lists what was approved, so a value or a covered file has changed.",
        "Covered files differ from the commit: a.sh.",
        "The hash covers values that can differ from job to job: var.t.",
    ]


@pytest.mark.parametrize(
    ("edit", "start"),
    [
        (lambda row: row.pop("effects"), "The approval is from an earlier release"),
        (lambda row: row.pop("changes"), "If this is the row that was approved"),
        (lambda row: row.update(changes=[7]), "If this is the row that was approved"),
        (lambda row: row.update(effects=[{"kind": "new", "text": ""}]), "If this is the row that was approved"),
        (lambda row: row["changes"][0].update(address="x" * 100_000), "approved, and no longer planned: update xx"),
    ],
)
def test_an_old_or_edited_report_is_not_explained_wrongly(program: Program, edit, start: str) -> None:
    row = deploy_report(program, make_preview(UPDATE), make_preview(UPDATE, effects=(HOOK,)), edit)
    assert (row["outcome"], row["notes"][0][: len(start)]) == ("moved", start)
    assert len(row["notes"][0]) < 500


def test_upkeep_is_not_done_under_the_approval_of_changes(program: Program) -> None:
    upkeep = Preview(Diff("web", effects=(HOOK,)), upkeep=True)
    assert deploy_report(program, make_preview(UPDATE), upkeep)["outcome"] == "moved"


@pytest.mark.parametrize(("effect", "outcome"), [(HOOK, "refused"), (Effect("take-over", UPDATE.address), "deployed")])
def test_upkeep_needs_an_approval_unless_it_is_bookkeeping(program: Program, effect: Effect, outcome: str) -> None:
    program.adapter.previews["web"] = Preview(Diff("web", effects=(effect,)), upkeep=True)
    assert program("deploy", "web", "--format=json").json["stacks"][0]["outcome"] == outcome
