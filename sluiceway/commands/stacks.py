"""``sluiceway stacks``: what ``sluiceway.yaml`` declares. Starts no tool."""

from collections.abc import Sequence

from sluiceway.commands.arguments import Arguments, Exit, Format, UsageProblem
from sluiceway.commands.output import Output, copies, write_copies
from sluiceway.commands.project import open_project
from sluiceway.model.stacks import Stack
from sluiceway.reports.lines import as_text, line
from sluiceway.reports.text import stack_lines


def run(args: Arguments, output: Output) -> int:
    """Report the stacks with their tools and options. Raises :class:`UsageProblem` for JUnit: nothing is tested."""
    asked = copies(args)
    if Format.JUNIT in {args.format, *(copy.form for copy in asked)}:
        raise UsageProblem("stacks tests nothing, so it has no JUnit report; `sluiceway check` has one")
    project = open_project(args)
    lines = list(stack_lines(project.stacks)) or [line(project.nothing())]

    def made(form: Format) -> str:
        return as_text(lines) if form is Format.TEXT else stacks_as(form, project.stacks)

    if args.format is Format.TEXT:
        output.lines(lines)
    else:
        output.text(made(args.format))
    write_copies(output, asked, made)
    return Exit.DONE


def stacks_as(form: Format, stacks: Sequence[Stack]) -> str:
    """Return the stacks, in a form other than text and JUnit: there is nothing to test."""
    match form:
        case Format.MARKDOWN:
            from sluiceway.reports.markdown import stacks_markdown  # noqa: PLC0415 - only for this form

            return stacks_markdown(stacks)
        case Format.HTML:
            from sluiceway.reports.html import stacks_html  # noqa: PLC0415 - only for this form

            return stacks_html(stacks)
        case _:
            from sluiceway.reports.json import stacks_document, written  # noqa: PLC0415 - only for this form

            return written(stacks_document(stacks))
