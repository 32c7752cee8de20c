"""A recording of format 1, as the first release made it: it opens, and becomes one file with nothing lost."""

import json
import shutil
from pathlib import Path

import pytest
import yaml
from typer.testing import CliRunner

from recorder.cli import app
from sluiceway.cli import run
from sluiceway.recordings.reading import read_files

RELEASED = Path(__file__).parents[1] / "released/update"


@pytest.fixture
def old(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return shutil.copytree(RELEASED, tmp_path / "recordings/kubectl/v1.37.1/update")


def convert():
    return CliRunner().invoke(app, ["convert"], catch_exceptions=False)


def test_every_text_is_in_the_file_and_the_directory_goes(old):
    assert convert().stdout == "Converted 1 recording.\n"
    [file] = old.parent.iterdir()
    [step] = yaml.safe_load(file.read_bytes())["steps"]
    assert {name: text.encode() for name, text in step["files"].items()} == read_files(RELEASED / "files/preview")
    printed = [command["stdout"].encode() for command in step["commands"] if "stdout" in command]
    assert printed == list(read_files(RELEASED / "preview").values())
    again = convert()
    assert (again.exit_code, again.stdout) == (0, "No recording of format 1 is there.\n")


@pytest.mark.slow
def test_the_same_replay_gives_the_same_row_before_and_after(old, capsys):
    def row():
        assert run(["preview", "app", f"--replay={old}:preview", "--format=json"]) == 0
        return json.loads(capsys.readouterr().out)["stacks"][0] | {"seconds": 0}

    before = row()
    convert()
    assert (before["state"], row()) == ("pending", before)


@pytest.mark.parametrize(
    ("harm", "said"),
    [
        (lambda old: (old / "preview/1-version.stdout").unlink(), "1-version.stdout: No such file"),
        (lambda old: shutil.rmtree(old / "files"), "files/preview: No such file"),
        (lambda old: (old / "notes.txt").write_text("mine"), "notes.txt is no part of the recording"),
        (lambda old: old.with_suffix(".yaml").write_text("other"), "update.yaml is there already"),
    ],
)
def test_doubtful_recording_stays_and_the_others_are_converted(old, harm, said):
    shutil.copytree(old, old.with_name("whole"))
    harm(old)
    before = read_files(old)
    result = convert()
    assert (result.exit_code, result.stdout, read_files(old)) == (1, "Converted 1 recording.\n", before)
    assert said in result.stderr
    assert result.stderr.count("\n") == 1
