"""``sluiceway stacks``: what ``sluiceway.yaml`` declares, and what is found without it. Starts no tool."""

from sluiceway.commands.arguments import Arguments, Exit, Format, UsageProblem
from sluiceway.commands.output import Output
from sluiceway.commands.project import open_project
from sluiceway.reports.lines import make_line
from sluiceway.reports.text import stack_lines


def run(args: Arguments, output: Output) -> int:
    """Report the stacks with their tools and options. Raises :class:`UsageProblem` for JUnit: nothing is tested."""
    if Format.JUNIT in {args.format, *output.files.values()}:
        raise UsageProblem(
            "stacks tests nothing, so it has no JUnit report; `sluiceway check` has one"
        )
    project = open_project(args)

    def render(form: Format) -> str:
        from sluiceway.reports import html, json, markdown  # noqa: PLC0415 - text needs none of them

        if form is Format.JSON:
            return json.to_json(json.stacks_document(project.stacks))
        return (html.stacks_html if form is Format.HTML else markdown.stacks_markdown)(
            project.stacks
        )

    output.report(
        args.format,
        list(stack_lines(project.stacks)) or [make_line(project.why_no_stacks())],
        render,
    )
    return Exit.DONE
