"""The summary of a command's environment, which ``showEnvironment`` adds to a snapshot."""

import sys
from pathlib import Path

from recorder.internals import Internals
from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Diff
from sluiceway.model.rows import Footprint
from sluiceway.processes import Command


def summarise(directory: Path, *, value: str = "a", script: str = "exit", mode: int = 0o700) -> list[str]:
    copy = directory / "copy"
    copy.mkdir(parents=True, exist_ok=True)
    (copy / "tool").write_text(f"{sys.executable} '{copy}' {directory} {script}")
    (copy / "tool").chmod(mode)

    internals = Internals(lambda text: text.replace(str(directory), "<root>"))
    tuning = {"NAME": value, "TOOL": f"{copy}/tool", "TMPDIR": directory.name}
    internals.add_command(Command((f"{directory}/tool",), directory, tuning=tuning, originals={str(copy): "<copy>"}))
    return internals.to_data()["commands"]


def test_variables_and_private_files_count_but_not_where_they_are(tmp_path: Path) -> None:
    summary = summarise(tmp_path / "first")
    assert summarise(tmp_path / "second") == summary
    assert summarise(tmp_path / "first", value="b") != summary
    assert summarise(tmp_path / "first", script="true") != summary
    assert summarise(tmp_path / "first", mode=0o600) != summary


def test_destination_is_summarised_only_with_the_environment() -> None:
    def summarise_preview(internals: Internals, where: str) -> str | None:
        internals.add_preview(Preview(Diff("web"), footprint=Footprint(where)))
        return internals.to_data().get("destinations")

    assert summarise_preview(Internals(str), "here") != summarise_preview(Internals(str), "there")
    assert summarise_preview(Internals(), "here") is None
