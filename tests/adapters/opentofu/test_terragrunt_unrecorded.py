"""The parts of Terragrunt's adapter that no replay runs: its script, and what tools do to files."""

import json
import runpy
import sys
from types import SimpleNamespace

import pytest

from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.opentofu.terragrunt import capture, steps
from sluiceway.adapters.opentofu.terragrunt.commands import Terragrunt
from sluiceway.adapters.opentofu.terragrunt.files import UnitFiles
from sluiceway.adapters.opentofu.terragrunt.preparation import _complete_directory
from sluiceway.adapters.opentofu.terragrunt.stderr import StderrFilter
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome
from tests.messages.catalog import lay

UNIT = """
terraform {
  source = "../module"
}
inputs = { text = file("../data.txt") }
"""
DEPLOY_FAILED = Failure(Reason("tool-error", "It failed", "Try again."), notes=("an earlier note",))


@pytest.mark.filterwarnings("ignore:.*found in sys.modules")
@pytest.mark.parametrize("null_inputs", ["", '{"a": null}'])
def test_capture_prints_how_it_was_started(tmp_path, monkeypatch, capsys, null_inputs):
    code = {"d.tofu.json": "d", "c.tofu": "c", "b.tf.json": "b", "a.tf": "a"}
    other_files = {"a.tfvars": "secret", "directory.tf/e.tf": "e"}
    if null_inputs:
        other_files[".terragrunt-null-vars.auto.tfvars.json"] = null_inputs
    lay(code | other_files, tmp_path / "unit" / "source")
    monkeypatch.chdir(tmp_path / "unit" / "source")
    for name in ("WANTED_B", "WANTED_A", "NOT_WANTED_"):
        monkeypatch.setenv(name, name.lower())
    flags = ["init", "-backend-config=b=2", "-backend-config=a=1"]
    monkeypatch.setattr(sys, "argv", ["capture.py", str(tmp_path.resolve()), "WANTED_", *flags])

    runpy.run_module(capture.__name__, run_name="__main__")

    expected = {
        "directory": "unit/source",
        "backend": ["-backend-config=a=1", "-backend-config=b=2"],
        "environment": {"WANTED_A": "wanted_a", "WANTED_B": "wanted_b"},
        "null_inputs": null_inputs,
        "code": dict(sorted(code.items())),
    }
    assert capsys.readouterr().out == json.dumps(expected) + "\n"


@pytest.mark.parametrize("directory", ["unit", "unit/../..", "/unit/source"])
def test_a_working_directory_outside_the_cache_is_refused(tmp_path, directory):
    with pytest.raises(UnreadableOutput):
        _complete_directory(Terragrunt(tmp_path, tmp_path, ""), {"directory": directory})


@pytest.mark.parametrize("original", [None, "committed"])
def test_the_checkout_keeps_its_own_lock_file(tmp_path, original):
    lock_file = tmp_path / ".terraform.lock.hcl"
    if original:
        lock_file.write_text(original)
    with Terragrunt(tmp_path, tmp_path, "").keep_lock_file():
        lock_file.write_text("copied back")
    assert (lock_file.read_text() if lock_file.exists() else None) == original


def test_a_shortcut_for_tofu_comes_first_on_the_path(tmp_path):
    commands = []
    runner = SimpleNamespace(run=lambda command: commands.append(command) or Outcome("exited", 0, b"{}"))
    Terragrunt(tmp_path, tmp_path, "/programs").render(runner, quiet=False)
    assert commands[0].tuning["PATH"] == f"{tmp_path}/bin:/programs"
    assert {"PATH", "TG_ALL"} <= set(commands[0].without)
    assert (tmp_path / "bin" / "tofu").is_file()


def test_values_that_are_logged_on_whole_lines_are_dropped():
    sieve = StderrFilter()
    lines = ["a set to b", 'with local.a as "secret",', '     local.b set to "secret".', "Unsuitable value."]
    assert [line for line in lines if sieve(line) is not None] == ["a set to b", "Unsuitable value."]


@pytest.fixture
def approved(tmp_path):
    """A workplace whose preview has kept a unit whose apply goes through Terragrunt."""
    names = ["unit/main.tf", "module/main.tf", "data.txt", "copy/main.tf"]
    lay({"unit/terragrunt.hcl": UNIT, **dict.fromkeys(names, "")}, tmp_path)
    unit = SimpleNamespace(
        files=UnitFiles(tmp_path / "unit"),
        directory=tmp_path / "copy",
        wrapped_subcommands={"apply"},
        copy=SimpleNamespace(module_directories=[tmp_path / "module"]),
    )
    relayed = []
    stack = SimpleNamespace(path="unit")
    workplace = SimpleNamespace(job_cache={}, private=tmp_path, stack=stack, relay=relayed.append, relayed=relayed)
    steps._keep_for_deploy(workplace, unit)
    return workplace


def deploy(workplace, monkeypatch, error):
    """Deploy with a tool that ends with ``error``, and return what the step raises."""

    def fail(*_):
        raise error

    monkeypatch.setattr(steps, "_run", fail)
    with pytest.raises((StepFailed, KeyboardInterrupt)) as raised:
        steps.deploy(workplace, None)
    return raised.value


@pytest.mark.parametrize(
    ("name", "counts"),
    [
        *((name, True) for name in ("unit/terragrunt.hcl", "unit/new.tf", "module/a/b", "data.txt")),
        *((name, False) for name in ("unit/own.tfstate", "module/.terraform/a", "other.txt")),
    ],
)
def test_an_apply_through_terragrunt_refuses_files_that_changed(approved, tmp_path, monkeypatch, name, counts):
    lay({name: "changed"}, tmp_path)
    assert deploy(approved, monkeypatch, StepFailed(DEPLOY_FAILED)).failure.moved == counts


@pytest.mark.parametrize(
    ("older", "name"), [(None, "errored.tfstate"), ("older", "newer.errored.tfstate"), ("unsaved", None)]
)
def test_a_state_that_was_not_saved_is_moved_to_the_unit(approved, tmp_path, monkeypatch, older, name):
    lay({"copy/errored.tfstate": "unsaved"} | ({"unit/errored.tfstate": older} if older else {}), tmp_path)
    earlier_note, *notes = deploy(approved, monkeypatch, StepFailed(DEPLOY_FAILED)).failure.notes
    assert earlier_note == "an earlier note"
    assert [note.rpartition(" ")[2] for note in notes] == ([f"unit/{name}"] if name else [])
    if name:
        rescued = tmp_path / "unit" / name
        assert (rescued.read_text(), rescued.stat().st_mode & 0o777) == ("unsaved", 0o600)


def test_an_interrupted_deploy_says_where_the_unsaved_state_is(approved, tmp_path, monkeypatch):
    lay({"copy/errored.tfstate": "unsaved"}, tmp_path)
    deploy(approved, monkeypatch, KeyboardInterrupt())
    assert approved.relayed[0].endswith("unit/errored.tfstate")
