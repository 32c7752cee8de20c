"""Warns of a variable of ``set`` whose value depends on the run.

A tick starts another run than the push whose row it approves. If the variable differs between the
two, the hash has moved and nothing is deployed.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from typing import Any

from sluiceway.config.document import printable
from sluiceway.workflows.conditions import evaluate_condition
from sluiceway.workflows.remarks import Remark
from sluiceway.workflows.steps import Step, Workflow, get_job_steps

_EXPRESSION = re.compile(r"\$\{\{((?>(?!\}\}|\$\{\{).)*+)\}\}", re.DOTALL)
_RUN_CONTEXT = re.compile(
    r"""(?<![\w.-])(?:
        github\.(?:sha|workflow_sha|run_\w+|actor\w*|triggering_actor|event_name|head_ref)\b
      | github\.event\.(?!repository\b|organization\b)\w+
      | inputs\.[\w-]+
      | needs\.[\w-]+\.outputs
    )""",
    re.VERBOSE | re.IGNORECASE,
)
_RUN_IN_SHELL = re.compile(
    r"\bGITHUB_(?:SHA|RUN_\w+|ACTOR|EVENT_\w+)\b|\bgit rev-parse\b|(?<=\$\()date\b|\$RANDOM\b"
)
_STEP_OUTPUT = re.compile(r"\bsteps\.([\w-]+)\.outputs")
_OTHER_VARIABLE = re.compile(r"(?<![\w.-])env\.(\w+)")
_ASSIGNMENT = re.compile(r"\b(\w++)=")
_DASHBOARD_EVENTS = ("push", "issues", "schedule")


def check_set_variables(workflow: Workflow, names: Collection[str]) -> Iterator[Remark]:
    """Check each place where a job that scans or deploys defines one of ``names``."""
    if not names:
        return
    for step in workflow.active_steps:
        if step.starts_tools and step.command != "pr-preview":
            yield from _check_env(workflow, step, names)
            yield from _check_scripts(workflow, step, names)


def _check_env(workflow: Workflow, step: Step, names: Collection[str]) -> Iterator[Remark]:
    """Check the ``env`` from which the step gets each variable."""
    for name in names:
        env_path = next((path for path, variables in step.env.items() if name in variables), None)
        if env_path is None:
            continue
        if cause := _find_cause_in_env(str(step.env[env_path][name]), step, workflow):
            yield Remark("warning", (*env_path, name), _describe(name, cause))


def _check_scripts(workflow: Workflow, step: Step, names: Collection[str]) -> Iterator[Remark]:
    """Check the earlier steps that write variables to ``GITHUB_ENV``."""
    for index, earlier in enumerate(_list_earlier_steps(workflow, step)):
        script = str(earlier.get("run", ""))
        if "GITHUB_ENV" not in script:
            continue
        for line in script.splitlines():
            assigned = [name for name in _ASSIGNMENT.findall(line) if name in names]
            if assigned and (cause := _find_cause_in_script(line, earlier)):
                path = ("jobs", step.job, "steps", index, "run")
                yield Remark("warning", path, _describe(assigned[0], cause))


def _list_earlier_steps(workflow: Workflow, step: Step) -> list[Mapping[str, Any]]:
    return get_job_steps(workflow.jobs[step.job])[: step.index]


def _find_cause_in_env(value: str, step: Step, workflow: Workflow) -> str:
    """Return what makes a value of ``env`` depend on the run, or an empty string."""
    expressions = _join_expressions(value)
    for other_name in _OTHER_VARIABLE.findall(expressions):
        for variables in step.env.values():
            expressions += " " + _join_expressions(str(variables.get(other_name)))

    for context in _RUN_CONTEXT.findall(expressions):
        # The caller of a reusable workflow may pass a constant.
        if not (workflow.is_reusable and context.startswith("inputs.")):
            return f"`{printable(context)}`"

    step_ids = _STEP_OUTPUT.findall(expressions)
    for earlier in _list_earlier_steps(workflow, step):
        if earlier.get("id") in step_ids:
            script = str(earlier.get("run", ""))
            if cause := _find_cause_in_script(script, earlier):
                return cause
    return ""


def _find_cause_in_script(script: str, step: Mapping[str, Any]) -> str:
    if match := _RUN_CONTEXT.search(_join_expressions(script)) or _RUN_IN_SHELL.search(script):
        return f"`{printable(match.group())}`"

    results = {evaluate_condition(step.get("if", True), event) for event in _DASHBOARD_EVENTS}
    return "a step that only some events run" if False in results and len(results) > 1 else ""


def _join_expressions(text: str) -> str:
    return " ".join(_EXPRESSION.findall(text))


def _describe(name: str, cause: str) -> str:
    return (
        f"`set` reads {name}, which comes from {cause}. A tick is another run than the push, so "
        "its hash would move: use a value that is the same in all events, such as "
        f"`${{{{ vars.{name} }}}}`"
    )
