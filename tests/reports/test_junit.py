"""Checks the report with a JUnit XML parser, and against the strictest of Jenkins's schemas."""

import re
from xml.etree.ElementTree import fromstring

import pytest
from junitparser import Error, Failure, JUnitXml, TestCase

from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import make_visible
from sluiceway.reports.junit import check_junit, rows_junit
from tests.fakes import DELETE, DRIFT, UPDATE
from tests.strategies import HOSTILE, booleans, for_all, for_each, rows, tuples_of

HASH = "0123456789abcdef"
PENDING = Row("web", "kubectl", "pending", HASH, 1.25, (DELETE, UPDATE))
REASON = Reason("tool-error", "kubectl exited with an error (1)", "Its words are in the log.")
FAILED = Row("net", "kubectl", "preview-failed", reason=REASON, seconds=0.5)
# What the schemas junit-9 and junit-10 of Jenkins's xUnit plugin all take: element -> attributes, children in order.
SCHEMA = {
    "testsuites": ({"name", "tests", "failures", "errors", "time"}, "(testsuite )*"),
    "testsuite": ({"name", "tests", "failures", "errors", "skipped", "time"}, "(properties )?(testcase )*"),
    "properties": (set(), "(property )+"),
    "property": ({"name", "value"}, ""),
    "testcase": ({"classname", "name", "time"}, "(error )?(failure )?(system-out )?"),
    "error": ({"type", "message"}, ""),
    "failure": ({"type", "message"}, ""),
    "system-out": (set(), ""),
}


def parse(text: str) -> tuple[JUnitXml, dict[str, TestCase]]:
    report = JUnitXml.fromstring(text.encode())
    (suite,) = report
    return report, {case.name: case for case in suite}


def matches_schema(text: str) -> bool:
    for node in fromstring(text.encode()).iter():  # noqa: S314 - we wrote it
        attributes, children = SCHEMA[node.tag]
        if set(node.attrib) - attributes or not re.fullmatch(children, "".join(f"{child.tag} " for child in node)):
            return False
    return True


def test_difference_is_not_a_failure() -> None:
    report, cases = parse(rows_junit([PENDING, Row("db", "kubectl", "in-sync", HASH)]))
    assert (report.tests, report.failures, report.errors, report.time) == (2, 0, 0, 1.25)
    assert all(case.is_passed for case in cases.values())
    assert cases["web"].classname == "sluiceway.preview"
    assert cases["web"].time == 1.25
    assert cases["web"].system_out == (
        "PENDING   web  1 delete, 1 update  (1.2 s)\n"
        "  -   DELETE  ConfigMap shop/old\n"
        "  ~   update  ConfigMap shop/settings\n"
        "              data.greeting\n"
        f"  Hash: {HASH}\n"
        f"To deploy exactly this: sluiceway deploy web --hash {HASH}\n"
    )
    (suite,) = report
    assert {fact.name: fact.value for fact in suite.properties()} == {"in-sync": "1", "pending": "1"}


def test_difference_is_a_failure_if_strict() -> None:
    drifted = Row("db", "kubectl", "drift", HASH, drift=(DRIFT,), drift_checked=True)
    _, cases = parse(
        rows_junit([PENDING, drifted, Row("ok", "kubectl", "in-sync", HASH)], command="drift", strict=True)
    )
    results = {
        name: [(type(result), result.type, result.message) for result in case.result] for name, case in cases.items()
    }
    assert results == {
        "web": [(Failure, "pending", "1 delete, 1 update")],
        "db": [(Failure, "drift", "1 object changed outside the code")],
        "ok": [],
    }


def test_failed_preview_or_drift_check_is_an_error() -> None:
    unchecked = Row("web", "kubectl", "pending", changes=(UPDATE,), drift=(), drift_checked=False, drift_reason=REASON)
    report, cases = parse(rows_junit([FAILED, unchecked]))
    assert (report.errors, report.failures) == (2, 0)
    for case in cases.values():
        ((kind, word, text),) = [(type(result), result.type, result.text) for result in case.result]
        assert (kind, word, text) == (Error, "tool-error", REASON.text)


@pytest.mark.parametrize(
    ("outcome", "fails"), [("deployed", 0), ("in-sync", 0), ("moved", 1), ("refused", 1), ("failed", 1)]
)
def test_unsuccessful_deploy_is_a_failure(outcome: str, fails: int) -> None:
    row = Row("web", "kubectl", "pending", HASH, 1, (UPDATE,), outcome=outcome, notes=("It moved.",))  # type: ignore[arg-type]
    report, _ = parse(rows_junit([row], command="deploy"))
    assert (report.failures, report.errors) == (fails, 0)


def test_a_failed_deploy_says_why() -> None:
    row = Row("web", "kubectl", "pending", HASH, 1, (UPDATE,), outcome="failed", reason=REASON)
    _, cases = parse(rows_junit([row], command="deploy"))
    assert [(result.type, result.message) for result in cases["web"].result] == [("failed", REASON.text)]


def test_check_names_file_line_and_key() -> None:
    report, cases = parse(check_junit([Problem("sluiceway.yaml", 3, "stacks[0].path", "is odd")], []))
    assert (report.tests, report.failures) == (1, 1)
    (case,) = cases.values()
    assert case.name == "sluiceway.yaml:3:stacks[0].path"
    assert case.result[0].message == "is odd"
    assert case.system_out == "sluiceway.yaml:3: error: stacks[0].path: is odd\n"


def test_check_without_problems() -> None:
    assert set(parse(check_junit([], [Stack("web", "w", "kubectl")]))[1]) == {"web"}
    assert set(parse(check_junit([], []))[1]) == {"sluiceway.yaml"}


def test_no_rows() -> None:
    report, cases = parse(rows_junit([]))
    assert (report.tests, cases) == (0, {})


@for_all(tuples_of(rows, 3), booleans, examples=10)
def test_any_row_is_parseable_and_matches_the_schema(random_rows: list[Row], strict: bool) -> None:
    text = rows_junit(random_rows, strict=strict)
    report = JUnitXml.fromstring(text.encode())
    assert [case.name for suite in report for case in suite] == [make_visible(row.stack) for row in random_rows]
    assert matches_schema(text)
    assert text == rows_junit(random_rows, strict=strict)


@for_each([*HOSTILE, "]]>", "<![CDATA[", "<!DOCTYPE x>", "&x;", "\ufffe"])
def test_hostile_names_in_each_place(name: str) -> None:
    row = Row(name, name, "preview-failed", reason=Reason("timed-out", name, name), notes=(name,))
    for text in (rows_junit([row], [name]), check_junit([Problem(name, 1, name, name)], [])):
        assert matches_schema(text)
        assert "##[" not in text


def test_schema_check_rejects_invalid_xml() -> None:
    assert not matches_schema('<testsuites><testsuite name="a" file="b"/></testsuites>')
    assert not matches_schema("<testsuites><testcase/></testsuites>")
