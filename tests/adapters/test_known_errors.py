from pathlib import Path

import pytest

from sluiceway.adapters.known_errors import ErrorTables
from sluiceway.model.reasons import Reason

SHARED = r"""
parts: {word: '\w+'}
phrases: {where: [" in {place}", ""]}
common:
  - {id: missing, pattern: ['<anything>no (?P<kind><word>)', '(?: in (?P<place><word>))?$'], detail: denied,
     what: "{kind} is missing{where}", next: "Run {tool}.", next_by_kind: {disk: Buy one., other: Ask.}}
"""
OWN = """
errors:
  - {id: only-apply, pattern: 'no disk', commands: [apply], names: {fixed: name}}
  - include: common
"""


@pytest.fixture
def errors(tmp_path: Path) -> ErrorTables:
    (tmp_path / "shared.yaml").write_text(SHARED)
    (tmp_path / "own.yaml").write_text(OWN)
    return ErrorTables(tmp_path / "shared.yaml", tmp_path / "own.yaml")


def test_match_becomes_reason_with_the_id_of_its_entry(errors: ErrorTables) -> None:
    match = errors.match("warning\nno disk in rack\nrest")
    assert match is not None
    assert match.rest == "\nrest"
    assert match.entry.to_reason(match.names, {"tool": "x"}) == Reason(
        "tool-error",
        "disk is missing in rack",
        "Run x. Buy one.",
        detail="denied",
        names={"kind": "disk", "place": "rack"},
        id="missing",
    )


def test_phrases_and_next_step_have_fallbacks(errors: ErrorTables) -> None:
    assert errors["missing"].to_reason({"kind": "fan"}, {"tool": "x"}).text == "fan is missing. Run x. Ask."


def test_entry_applies_only_to_its_commands(errors: ErrorTables) -> None:
    entry = errors["only-apply"]
    assert entry.match("no disk", "apply")
    assert not entry.match("no disk", "plan")
    assert entry.to_reason({}).names == {"fixed": "name"}


def test_files_are_not_read_before_the_first_error(tmp_path: Path) -> None:
    errors = ErrorTables(tmp_path / "errors.yaml")
    with pytest.raises(FileNotFoundError):
        errors.match("Error")
