"""A signal while a command is at work. The tool sends it to its parent, so it comes at the moment that is meant."""

import signal
from types import SimpleNamespace

import pytest

from sluiceway.commands import approvers
from sluiceway.model.changes import Diff
from sluiceway.model.hashing import diff_hash
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.processes import Command
from tests.fakes import CANARY, UPDATE


def interrupting(number):
    """Return a step of an adapter whose tool has us sent a signal, and goes on until it is asked to end."""
    tool = f"trap 'echo asked to end >&2; exit 9' INT; kill -{number.value} $PPID; while :; do sleep 0.05; done"

    def at_work(place):
        (place.private / "manifests.yaml").write_text(CANARY)
        outcome = place.runner.run(Command(("sh", "-c", tool), place.directory))
        return Failure(Reason("tool-error", f"The tool was {outcome.ended}", exit_code=outcome.exit_code))

    return at_work


def private_files(program):
    return [path for path in (program.root.parent / "tmp").rglob("*") if path.is_file()]


@pytest.mark.slow
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
def test_interrupted_preview_stops_the_tool_and_cleans_up(program, number):
    program.adapter.previews = {"web": interrupting(number)}
    ended = program("preview", "web")
    assert ended.code == 128 + number
    assert "web | asked to end\n" in ended.err
    assert "The tool was interrupted" in ended.out
    assert ended.err.endswith(f"sluiceway: ended by {number.name}\n")
    assert private_files(program) == []


def test_interrupted_deploy_reports_what_was_deployed(program):
    program.adapter.previews = {"web": (UPDATE,), "db": (UPDATE,)}
    program.adapter.deploys = {"db": interrupting(signal.SIGTERM)}
    hashes = [f"--hash={name}={diff_hash(Diff(name, (UPDATE,)))}" for name in ("db", "web")]
    ended = program("deploy", "db", "web", *hashes, "--format=json", "--output=markdown=report.md")
    assert ended.code == 128 + signal.SIGTERM
    db, web = ended.json["stacks"]
    assert (db["outcome"], db["reason"]["text"]) == ("failed", "The tool was interrupted.")
    assert web["outcome"] == "refused"
    assert "was interrupted before this stack's deploy began" in web["notes"][0]
    copied = (program.root / "report.md").read_text()
    assert ("### `db`: failed" in copied, "### `web`: refused" in copied) == (True, True)
    assert "deploy web" not in program.adapter.calls
    assert private_files(program) == []


def test_interrupted_prompt_deploys_nothing(program, terminal, monkeypatch):
    def interrupted(*_arguments):
        signal.raise_signal(signal.SIGINT)
        return [], [], []

    program.adapter.previews = {"web": (UPDATE,)}
    terminal.types("")
    monkeypatch.setattr(approvers, "select", SimpleNamespace(select=interrupted))
    ended = program("deploy", "web")
    assert ended.code == 128 + signal.SIGINT
    assert "REFUSED   web" in ended.out.partition("[y/N]")[2]
    assert "deploy web" not in program.adapter.calls
