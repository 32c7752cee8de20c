"""``sluiceway stacks``: lists the declared and the found stacks, without starting a tool."""

from collections.abc import Sequence

from sluiceway.commands.arguments import Arguments, Exit, Format, UsageProblem
from sluiceway.commands.output import Output
from sluiceway.commands.project import open_project
from sluiceway.model.stacks import Stack
from sluiceway.reports.lines import make_line
from sluiceway.reports.text import stack_lines


def run(args: Arguments, output: Output) -> int:
    """Report each stack with its tool and options."""
    if Format.JUNIT in {args.format, *output.files.values()}:
        raise UsageProblem(
            "`sluiceway stacks` checks nothing, so it has no JUnit report; `sluiceway check` has "
            "one"
        )

    project = open_project(args)
    lines = list(stack_lines(project.stacks)) or [make_line(project.why_no_stacks())]
    output.report(args.format, lines, lambda report_format: _render(report_format, project.stacks))
    return Exit.DONE


def _render(report_format: Format, stacks: Sequence[Stack]) -> str:
    from sluiceway.reports import html, json, markdown  # noqa: PLC0415 - text needs none

    if report_format is Format.JSON:
        return json.to_json(json.stacks_document(stacks))
    if report_format is Format.HTML:
        return html.stacks_html(stacks)
    return markdown.stacks_markdown(stacks)
