from itertools import permutations
from pathlib import Path

import pytest
import yaml

from sluiceway.adapters.opentofu.errors import failure
from sluiceway.adapters.opentofu.job_log.writer import Log
from sluiceway.adapters.opentofu.output.diagnostics import Diagnostic
from sluiceway.processes import Command, Outcome
from sluiceway.processes.streams import StderrFilter
from tests.adapters.opentofu.examples import PRINTED, failure_of, heard_in

EXPECTED = yaml.safe_load(Path(__file__).with_name("errors.yaml").read_text(encoding="utf-8"))
APPLY = Command(("tofu", "apply"), Path())


@pytest.mark.parametrize("case", EXPECTED)
def test_a_known_error_has_its_own_reason_with_each_tool(case):
    kind, detail, words, *names = EXPECTED[case]
    failures = [failure_of(example) for example in PRINTED if example.startswith(f"{case}.")]
    assert failures
    for found in failures:
        assert (found.reason.kind, found.reason.detail, found.reason.exit_code) == (kind, detail, 1)
        assert words in found.reason.text
        assert dict(*names).items() <= found.reason.names.items()
        assert found.moved == (case in ("stale", "variable-changed"))
        assert "CANARY" not in repr(found)


def test_each_example_is_expected():
    assert {example.partition(".")[0] for example in PRINTED} == set(EXPECTED)


def test_the_job_log_gets_the_errors_without_values_that_nobody_knew():
    relayed = []
    log = Log(relayed.append, ())
    for example, path in PRINTED.items():
        log.tell(heard_in(example, log).diagnostics)
        if ".init." in example:
            passed = map(StderrFilter(Command((), Path(), sieve=lambda: log.sieve)), path.read_text().splitlines())
            relayed += filter(None, passed)
    said = "\n".join(relayed)
    assert "Error: Resource precondition failed (main.tf:4)\n  Only in prod." in said
    assert "Expected the start of an expression" in said
    assert "waiting for the lock on the state" in said
    assert "  exit status 1 (the rest is left out" in said
    assert "CANARY" not in said


@pytest.mark.parametrize(("exit_code", "is_told"), [(-9, True), (11, True), (1, False), (None, False)])
def test_a_tool_that_was_killed_or_crashed_may_have_left_its_lock(exit_code, is_told):
    found = failure(APPLY, Outcome("timed-out", exit_code, limit=1))
    assert found.reason.kind == "timed-out"
    assert any("force-unlock" in note for note in found.notes) == is_told


def test_a_state_that_was_not_saved_is_told_of_an_interrupted_apply_too():
    said = heard_in("state-not-saved.apply.opentofu-1.12.6", Log(lambda _line: None, ())).diagnostics
    found = failure(APPLY, Outcome("interrupted", 1), said)
    assert "asked to end" in found.reason.what
    assert ["errored.tfstate" in note for note in found.notes] == [True]


def test_the_reason_names_the_first_error_in_the_code_in_whatever_order_they_are_printed():
    places = [("a.tf", "9", "x.y[0]"), ("a.tf", "9", "x.y[1]"), ("a.tf", "10", "x.a"), ("b.tf", "1", "x.b")]
    errors = [Diagnostic("error", "No such item", "", address, file, line) for file, line, address in places]
    for printed in permutations(errors):
        assert failure(APPLY, Outcome("exited", 1), printed).reason.names == {
            "object": "x.y[0]",
            "file": "a.tf",
            "line": "9",
        }
