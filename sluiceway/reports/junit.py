"""Renders reports as JUnit XML, for CI systems that display tests. Each stack is a test case.

The output uses only what all of Jenkins's strict schemas accept. There, a test case has no
properties, file or line, so counts, hashes and locations appear only in its text.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Literal, NamedTuple
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from sluiceway.model.rows import Row
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import make_visible
from sluiceway.reports.lines import as_text
from sluiceway.reports.text import problem_lines, row_lines
from sluiceway.reports.view import RowView, format_location

_XML_DECLARATION = '<?xml version="1.0" encoding="UTF-8"?>'


class _Result(NamedTuple):
    """The result of a test case that did not pass."""

    tag: Literal["failure", "error", "skipped"]
    type: str
    message: str


def rows_junit(
    rows: Sequence[Row],
    options: Sequence[str] | None = (),
    command: str = "preview",
    *,
    strict: bool = False,
) -> str:
    """Render the rows of a command as a test suite.

    A failed preview or drift check is an error, or a skipped test if the row is excused. A deploy
    that did not succeed is a failure. With ``strict``, any difference is a failure too. ``options``
    are the command-line options that a deploy must repeat.
    """
    cases = []
    for row in rows:
        view = RowView(row)
        case = _build_case(
            command,
            row.stack,
            seconds=row.seconds,
            result=_get_result(view, strict=strict),
            output=_render_output(view, options),
        )
        cases.append(case)

    states = Counter(row.shown_state for row in rows)
    seconds = sum(row.seconds for row in rows)
    return _render_suite(command, cases, seconds=seconds, properties=states)


def check_junit(problems: Sequence[Problem], stacks: Sequence[Stack]) -> str:
    """Render the result of ``check``: a failure per problem, or else a passing test per stack."""
    if problems:
        cases = [_build_problem_case(problem) for problem in problems]
    else:
        names = [stack.id for stack in stacks] or ["sluiceway.yaml"]
        cases = [_build_case("check", name) for name in names]
    return _render_suite("check", cases, seconds=0.0, properties={})


def _get_result(view: RowView, *, strict: bool) -> _Result | None:
    """Return the result of a row's test case, or None if it passes."""
    row = view.row
    if view.state in {"moved", "refused", "failed"}:
        message = row.reason.text if row.reason else " ".join(view.notes)
        return _Result("failure", view.state, message or f"The deploy ended as {view.state}.")

    reason = row.reason or row.drift_reason
    if reason and not row.excused:
        return _Result("error", reason.kind, reason.text)
    if strict and view.state in {"pending", "drift"}:
        return _Result("failure", view.state, ", ".join(count.text for count in view.counts))
    if reason:
        return _Result("skipped", reason.kind, reason.text)
    if view.state == "waiting":
        return _Result("skipped", view.state, f"Waits: {' '.join(view.waits)}")
    return None


def _render_output(view: RowView, options: Sequence[str] | None) -> str:
    output = as_text(row_lines(view.row))
    if deploy_command := view.command(options):
        output += f"To deploy exactly this: {deploy_command}\n"
    return output


def _build_problem_case(problem: Problem) -> Element:
    return _build_case(
        "check",
        format_location(problem),
        result=_Result("failure", "problem", problem.problem),
        output=as_text(problem_lines([problem])),
    )


def _build_case(
    command: str,
    name: str,
    *,
    seconds: float = 0.0,
    result: _Result | None = None,
    output: str = "",
) -> Element:
    case = Element(
        "testcase", classname=f"sluiceway.{command}", name=make_visible(name), time=f"{seconds:.3f}"
    )
    if result is not None:
        child = SubElement(case, result.tag)
        if result.tag != "skipped":
            child.set("type", result.type)
        child.text = make_visible(result.message)
        child.set("message", child.text)
    if output:
        SubElement(case, "system-out").text = output
    return case


def _render_suite(
    command: str, cases: Sequence[Element], *, seconds: float, properties: Mapping[str, int]
) -> str:
    totals = {
        "tests": str(len(cases)),
        "failures": _count_cases_with("failure", cases),
        "errors": _count_cases_with("error", cases),
        "time": f"{seconds:.3f}",
    }
    root = Element("testsuites", {"name": "sluiceway", **totals})
    suite = SubElement(root, "testsuite", {"name": f"sluiceway {command}", **totals})
    suite.set("skipped", _count_cases_with("skipped", cases))

    if properties:
        parent = SubElement(suite, "properties")
        for name in sorted(properties):
            SubElement(parent, "property", name=name, value=str(properties[name]))
    suite.extend(cases)

    indent(root)
    return f"{_XML_DECLARATION}\n{tostring(root, encoding='unicode')}\n"


def _count_cases_with(tag: str, cases: Sequence[Element]) -> str:
    return str(sum(case.find(tag) is not None for case in cases))
