"""The report as JUnit XML, for CI systems that show tests: each stack is a test case.

It keeps to what the schemas of Jenkins, strict as they are, have in common: test cases have no properties there, nor a
file or line, so counts, hash and places stand in the text.
"""

from collections import Counter
from collections.abc import Sequence
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import visible
from sluiceway.reports.lines import as_text
from sluiceway.reports.text import problem_lines, row_lines
from sluiceway.reports.view import RowView, format_location


def rows_junit(
    rows: Sequence[Row],
    options: Sequence[str] | None = (),
    act: str = "preview",
    *,
    strict: bool = False,
) -> str:
    """Return ``rows`` as the test suite of the command ``act``; ``options`` are those that a deploy has to repeat.

    What could not be looked at is an error, a deploy that did not go through is a failure. A difference is neither,
    unless ``strict``: then it is a failure. An error that is excused is a skipped test.
    """
    views = [RowView(row) for row in rows]
    cases = [
        _case(act, it.row.stack, it.row.seconds, _trouble(it, strict=strict), _log(it, options))
        for it in views
    ]
    states = Counter(view.state for view in views)
    return _document(
        act,
        cases,
        sum(row.seconds for row in rows),
        {name: str(states[name]) for name in sorted(states)},
    )


def check_junit(problems: Sequence[Problem], stacks: Sequence[Stack]) -> str:
    """Return what ``check`` found: a failure for each problem, or that every stack is in order."""
    wrong = [
        _case(
            "check",
            format_location(problem),
            0.0,
            ("failure", "problem", problem.problem),
            as_text(problem_lines([problem])),
        )
        for problem in problems
    ]
    names = [stack.id for stack in stacks] or ["sluiceway.yaml"]
    return _document("check", wrong or [_case("check", name, 0.0) for name in names], 0.0)


def _trouble(view: RowView, *, strict: bool) -> tuple[str, str, str] | None:
    """Return what is wrong with a row, as element, type and message."""
    if view.state in {"moved", "refused", "failed"}:
        why = view.row.reason.text if view.row.reason else " ".join(view.row.notes)
        return "failure", view.state, why or f"The deploy ended as {view.state}."
    for _, reason in view.reasons if view.row.failed else ():
        return "error", reason.kind, reason.text
    if strict and view.state in {"pending", "drift"}:
        return "failure", view.state, ", ".join(count.words for count in view.counts)
    for _, reason in view.reasons:
        return "skipped", reason.kind, reason.text
    return None


def _log(view: RowView, options: Sequence[str] | None) -> str:
    command = view.command(options)
    return as_text(row_lines(view.row)) + (
        f"To deploy exactly this: {command}\n" if command else ""
    )


def _case(
    act: str, name: str, seconds: float, trouble: tuple[str, str, str] | None = None, log: str = ""
) -> Element:
    case = Element(
        "testcase",
        {"classname": f"sluiceway.{act}", "name": visible(name), "time": f"{seconds:.3f}"},
    )
    if trouble is not None:
        kind, word, message = trouble
        typed = {} if kind == "skipped" else {"type": word}
        SubElement(case, kind, {**typed, "message": visible(message)}).text = visible(message)
    if log:
        SubElement(case, "system-out").text = log
    return case


def _document(
    act: str, cases: Sequence[Element], seconds: float, facts: dict[str, str] | None = None
) -> str:
    totals = {
        "tests": str(len(cases)),
        "failures": str(sum(case.find("failure") is not None for case in cases)),
        "errors": str(sum(case.find("error") is not None for case in cases)),
        "time": f"{seconds:.3f}",
    }
    skipped = sum(case.find("skipped") is not None for case in cases)
    suite = Element("testsuite", {"name": f"sluiceway {act}", **totals, "skipped": str(skipped)})
    if facts:
        properties = SubElement(suite, "properties")
        for name, value in facts.items():
            SubElement(properties, "property", {"name": name, "value": value})
    suite.extend(cases)
    suites = Element("testsuites", {"name": "sluiceway", **totals})
    suites.append(suite)
    indent(suites)
    return '<?xml version="1.0" encoding="UTF-8"?>\n' + tostring(suites, encoding="unicode") + "\n"
