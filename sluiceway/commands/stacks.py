"""``sluiceway stacks``: lists the declared and the found stacks, without starting a tool."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from sluiceway.commands.arguments import Arguments, Exit, Format, UsageProblem
from sluiceway.commands.output import Output
from sluiceway.commands.project import open_project
from sluiceway.model.stacks import Stack
from sluiceway.model.value_lines import SECRET
from sluiceway.reports.lines import make_line
from sluiceway.reports.text import stack_lines
from sluiceway.values.guesses import guess_gaps, includes_secret
from sluiceway.values.names import can_be_secret, describes_secret, is_secret_name


def run(args: Arguments, output: Output) -> int:
    """Report each stack with its tool, its options and what it inherits."""
    if Format.JUNIT in {args.format, *output.files.values()}:
        raise UsageProblem(
            "`sluiceway stacks` checks nothing, so it has no JUnit report; `sluiceway check` has "
            "one"
        )

    project = open_project(args)
    stacks = [_hide_secrets(stack) for stack in project.stacks]
    lines = list(stack_lines(stacks)) or [make_line(project.why_no_stacks())]
    output.report(args.format, lines, lambda report_format: _render(report_format, stacks))
    return Exit.DONE


def _hide_secrets(stack: Stack) -> Stack:
    """Hide the literals that look like secrets. Variables and outputs are never read here."""
    settings = tuple(
        replace(setting, literal=_hide(setting.literal, setting.key)) for setting in stack.settings
    )
    options = {key: _hide(value, "") for key, value in stack.options.items()}
    return replace(stack, options=options, settings=settings)


def _hide(value: Any, name: str, *, is_secret: bool = False) -> Any:
    """Hide the secret strings in a tree. ``is_secret`` is whether the parent's name suggests one."""
    is_secret = is_secret_name(name) or (is_secret and not describes_secret(name))
    if isinstance(value, dict):
        return {key: _hide(item, key, is_secret=is_secret) for key, item in value.items()}
    if isinstance(value, list):
        return [_hide(item, name, is_secret=is_secret) for item in value]
    if not isinstance(value, str):
        return value

    contains_secret = includes_secret(guess_gaps(value))
    return SECRET if contains_secret or (is_secret and can_be_secret(value)) else value


def _render(report_format: Format, stacks: Sequence[Stack]) -> str:
    from sluiceway.reports import html, json, markdown  # noqa: PLC0415 - text needs none

    if report_format is Format.JSON:
        return json.to_json(json.stacks_document(stacks))
    if report_format is Format.HTML:
        return html.stacks_html(stacks)
    return markdown.stacks_markdown(stacks)
