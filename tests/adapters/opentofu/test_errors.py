from itertools import permutations
from pathlib import Path

import pytest
import yaml

from sluiceway.adapters.opentofu.diagnostics import Diagnostic
from sluiceway.adapters.opentofu.errors import explain_failure
from sluiceway.adapters.opentofu.job_log.writer import LogWriter
from sluiceway.processes import Command, Outcome
from sluiceway.processes.streams import StderrFilter
from tests.adapters.opentofu.examples import PRINTED, explain_example, read_messages

EXPECTED = yaml.safe_load(Path(__file__).with_name("errors.yaml").read_text(encoding="utf-8"))
APPLY = Command(("tofu", "apply"), Path())


@pytest.mark.slow
@pytest.mark.parametrize("case", EXPECTED)
def test_known_error_is_explained_for_each_tool(case):
    kind, detail, words, *names = EXPECTED[case]
    failures = [explain_example(example) for example in PRINTED if example.startswith(f"{case}.")]
    assert failures
    for failure in failures:
        assert (failure.reason.kind, failure.reason.detail, failure.reason.exit_code) == (kind, detail, 1)
        assert words in failure.reason.text
        assert dict(*names).items() <= failure.reason.names.items()
        assert failure.moved == (case in ("stale", "variable-changed"))
        assert "CANARY" not in repr(failure)


def test_each_example_is_expected():
    assert {example.partition(".")[0] for example in PRINTED} == set(EXPECTED)


def test_job_log_omits_quoted_values_that_are_not_masked():
    relayed = []
    log = LogWriter(relayed.append, ())
    for example, path in PRINTED.items():
        log.write_diagnostics(read_messages(example, log).diagnostics)
        if ".init." in example:
            passed = map(
                StderrFilter(Command((), Path(), sieve=lambda: log.filter_stderr)), path.read_text().splitlines()
            )
            relayed += filter(None, passed)
    job_log = "\n".join(relayed)
    assert "Error: Resource precondition failed (main.tf:4)\n  Only in prod." in job_log
    assert "Expected the start of an expression" in job_log
    assert "waiting for the lock on the state" in job_log
    assert "  exit status 1 (the rest is left out" in job_log
    assert "CANARY" not in job_log


@pytest.mark.parametrize(("exit_code", "has_note"), [(-9, True), (11, True), (1, False), (None, False)])
def test_a_tool_that_was_killed_or_crashed_may_have_left_its_lock(exit_code, has_note):
    failure = explain_failure(APPLY, Outcome("timed-out", exit_code, limit=1))
    assert failure.reason.kind == "timed-out"
    assert any("force-unlock" in note for note in failure.notes) == has_note


def test_interrupted_apply_also_notes_an_unsaved_state():
    diagnostics = read_messages("state-not-saved.apply.opentofu-1.12.6", LogWriter(lambda _line: None, ())).diagnostics
    failure = explain_failure(APPLY, Outcome("interrupted", 1), diagnostics)
    assert "asked to end" in failure.reason.what
    assert ["errored.tfstate" in note for note in failure.notes] == [True]


def test_reason_does_not_depend_on_the_order_of_errors():
    places = [("a.tf", "9", "x.y[0]"), ("a.tf", "9", "x.y[1]"), ("a.tf", "10", "x.a"), ("b.tf", "1", "x.b")]
    errors = [Diagnostic("error", "No such item", "", address, file, line) for file, line, address in places]
    for printed in permutations(errors):
        assert explain_failure(APPLY, Outcome("exited", 1), printed).reason.names == {
            "object": "x.y[0]",
            "file": "a.tf",
            "line": "9",
        }
