"""Reports of what real tools said, in every form: the values in the recordings are in none."""

import re
from base64 import b64encode
from pathlib import Path

import pytest

from sluiceway.cli import run
from tests.recorded import VERSIONS

RECORDINGS = Path(__file__).parents[2] / "recordings"
# In two pieces: the word marks values, and stands in no file that people read.
MARK = "CAN" + "ARY"
# As text, and in base64 wherever the text begins: without the characters that its neighbours have a part in.
SPELLINGS = re.compile(
    "|".join(
        [
            MARK,
            b64encode(MARK.encode()).decode(),
            b64encode(f"a{MARK}".encode()).decode()[2:-3],
            b64encode(f"aa{MARK}".encode()).decode()[3:-2],
        ]
    )
)
FORMS = ("text", "json", "markdown", "html", "junit")
SAMPLE = {"drift-and-change", "masked-values"}
"""The scenarios that go through the command line in a plain run. It searches the reports of all others too, in
``tests/recorder/test_recordings.py``."""


def steps() -> list[tuple[Path, str, str]]:
    """Return the last preview or drift check of each recording of the newest tools: recording, step, command."""
    cases = []
    newest = [RECORDINGS / tool / listed[-1] for tool, listed in VERSIONS.items()]
    for path in (path for place in newest for path in sorted(place.glob("*.yaml"))):
        steps = re.findall(r"\n- (preview|drift): ([\w-]+)(?=\n)", path.read_text(encoding="utf-8"))
        cases += [(path, step, does) for does, step in steps[-1:]]
    return cases


STEPS = steps()


def named(path: Path) -> str:
    return "/".join(path.parts[-3:])


def case(path: Path, step: str, does: str) -> object:
    marks = () if path.stem in SAMPLE else pytest.mark.slow
    return pytest.param(path, step, does, id=f"{named(path)}:{step}", marks=marks)


@pytest.mark.parametrize(("path", "step", "does"), [case(*step) for step in STEPS])
def test_no_format_contains_a_value(
    path: Path, step: str, does: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("GITHUB_ACTIONS", "true")
    monkeypatch.setenv("GITHUB_STEP_SUMMARY", str(tmp_path / "summary"))
    copies = [f"--output={form}={tmp_path / form}" for form in FORMS]
    assert run([does, "--replay", f"{path}:{step}", *copies]) in {0, 1}
    for name in (*FORMS, "summary"):
        text = (tmp_path / name).read_text(encoding="utf-8")
        assert text
        assert not SPELLINGS.search(text)


def test_check_would_detect_a_value() -> None:
    assert len(STEPS) > 60
    for content in (MARK, *(f"{'x' * pad}{MARK}y" for pad in range(3))):
        assert SPELLINGS.search(content)
        assert SPELLINGS.search(b64encode(content.encode()).decode())
