"""Models a workflow and its steps that run Sluiceway: which command, with which token, and when.

A step runs Sluiceway either through the action (``uses``) or as a command line (``run``). The YAML
is not validated, so every value is checked for its type before it is used.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple, Self

from sluiceway.config.document import Node
from sluiceway.model.paths import Path as KeyPath
from sluiceway.workflows.conditions import evaluate_condition
from sluiceway.workflows.files import DASHBOARD_COMMANDS, is_copy_of_action

# An action of any owner that is named `sluiceway`.
_ACTION = re.compile(r"(?:[^@\s/]+/)+sluiceway@", re.IGNORECASE)
_COMMAND_LINE = re.compile(
    rf"""(?:^|&&|[;|])[ \t]*
         (?:\w+=[^\s;&|]+[ \t]+)*                                           # NAME=value
         (?:(?:exec|uv[ ]run|uvx|pipx[ ]run|python3?(?:[ ]-I)?[ ]-m)[ \t]+)*  # a launcher
         sluiceway[ \t]+(?P<command>{"|".join(DASHBOARD_COMMANDS)})\b
         (?P<options>[^\n;&|]*)""",
    re.MULTILINE | re.VERBOSE,
)
_TOOL_OPTION = re.compile(r"""--tool[=\s]+["']?([\w-]+)""")

# `${{ github.token }}` or `${{ secrets.GITHUB_TOKEN }}`.
_JOB_TOKEN = re.compile(
    r"\s*\$\{\{\s*(?:github\.token|secrets\.GITHUB_TOKEN)\s*\}\}\s*", re.IGNORECASE
)
# A command line takes its token from the first of these that is set.
_TOKEN_VARIABLES = ("INPUT_TOKEN", "GITHUB_TOKEN")

# On the first group of events, `auto` scans or deploys. On the second, it only runs `check`.
_DASHBOARD_EVENTS = ("push", "schedule", "workflow_dispatch", "issues")
_CHECK_EVENTS = ("pull_request", "merge_group")

# With one of these in its condition, a job can run even if a job that it needs was skipped.
_STATUS_FUNCTION = re.compile(r"\b(?:always|cancelled|failure)\s*\(", re.IGNORECASE)
_MAX_NEEDED_JOBS = 100


@dataclass(frozen=True, slots=True)
class Step:
    """A step that runs Sluiceway. A script with several commands gives one ``Step`` for each."""

    job: str
    index: int
    uses: str
    """The action, or ``""`` for a command line."""
    command: str
    """One of the dashboard's commands, or ``""`` if the command is another one or is unknown."""
    options: str
    uses_job_token: bool
    """Whether the command certainly gets the job's own token."""
    conditions: tuple[object, ...]
    """The ``if`` of the step, of its job, and of the jobs that its job needs."""
    env: Mapping[KeyPath, Mapping[str, Any]]
    """The ``env`` of the step, of its job and of the workflow, in that order, by path."""

    @property
    def path(self) -> KeyPath:
        """The step's place in the workflow."""
        return ("jobs", self.job, "steps", self.index)

    @property
    def starts_tools(self) -> bool:
        """Whether the command previews or deploys."""
        # `scan --merge` only combines the results of shards.
        if "--merge" in self.options:
            return False
        return self.command in ("auto", "scan", "apply", "pr-preview")

    def may_start_tool(self, tool: str) -> bool:
        """Like ``starts_tools``, but ``pr-preview`` starts only those that ``--tool`` names."""
        if self.command == "pr-preview":
            return tool in _TOOL_OPTION.findall(self.options)
        return self.starts_tools

    def runs_on(self, event: str) -> bool | None:
        """Return whether the step's conditions are true on ``event``, or None if it is unknown."""
        results = [evaluate_condition(condition, event) for condition in self.conditions]
        if False in results:
            return False
        return None if None in results else True

    def may_run_on(self, event: str) -> bool:
        """Return False only if the step's conditions are certainly false on ``event``."""
        return self.runs_on(event) is not False


@dataclass(frozen=True, slots=True)
class Workflow:
    """A parsed workflow file. ``steps`` has only the steps that run Sluiceway."""

    root: Node
    events: Mapping[str, Any]
    steps: tuple[Step, ...]

    @classmethod
    def from_document(cls, root: Node, checkout: Path) -> Self:
        """Build a workflow from its YAML. The checkout is needed to look at local actions."""
        data = as_mapping(root.data)
        # `on` is a mapping, a list of events, or a single event.
        events = as_mapping(data.get("on")) or dict.fromkeys(as_strings(data.get("on")))
        return cls(root, events, tuple(_find_steps(data, checkout)))

    @property
    def data(self) -> Mapping[str, Any]:
        """The whole content of the file."""
        return as_mapping(self.root.data)

    @property
    def jobs(self) -> Mapping[str, Any]:
        """The jobs by id."""
        return as_mapping(self.data.get("jobs"))

    @property
    def is_reusable(self) -> bool:
        """Whether other workflows can call this one. It then runs on the caller's events."""
        return "workflow_call" in self.events

    @property
    def may_scan_on_push(self) -> bool:
        """Whether a push may start a scan."""
        return "push" in self.events and self.may_run(("auto", "scan"), "push")

    @property
    def active_steps(self) -> list[Step]:
        """The steps that do more than ``sluiceway check`` on some event."""
        return [step for step in self.steps if self._is_active(step)]

    def may_run(self, commands: tuple[str, ...], event: str) -> bool:
        """Return whether the conditions may let one of ``commands`` run on ``event``."""
        return any(step.command in commands and step.may_run_on(event) for step in self.steps)

    def _is_active(self, step: Step) -> bool:
        if not step.command:
            return False
        if step.command != "auto":
            return self.is_reusable or any(map(step.may_run_on, self.events))

        results = [step.runs_on(event) for event in _DASHBOARD_EVENTS if event in self.events]
        if True in results:
            return True

        # With an unknown condition, the step counts only if it can't be there just for `check`.
        check_events = [event for event in _CHECK_EVENTS if event in self.events]
        may_only_check = self.is_reusable or any(map(step.may_run_on, check_events))
        return None in results and not may_only_check


class _Invocation(NamedTuple):
    """One run of Sluiceway in a step. The fields are those of ``Step``."""

    uses: str
    command: str
    options: str
    uses_job_token: bool


def _find_steps(workflow: Mapping[str, Any], checkout: Path) -> Iterator[Step]:
    jobs = as_mapping(workflow.get("jobs"))
    for job_id, job in jobs.items():
        for index, step in enumerate(get_job_steps(job)):
            env: dict[KeyPath, Mapping[str, Any]] = {
                ("jobs", job_id, "steps", index, "env"): as_mapping(step.get("env")),
                ("jobs", job_id, "env"): as_mapping(job.get("env")),
                ("env",): as_mapping(workflow.get("env")),
            }
            for invocation in _find_invocations(step, env, checkout):
                yield Step(
                    job=job_id,
                    index=index,
                    uses=invocation.uses,
                    command=invocation.command,
                    options=invocation.options,
                    uses_job_token=invocation.uses_job_token,
                    conditions=(*collect_job_conditions(jobs, job_id), step.get("if", True)),
                    env=env,
                )


def _find_invocations(
    step: Mapping[str, Any], env: Mapping[KeyPath, Mapping[str, Any]], checkout: Path
) -> Iterator[_Invocation]:
    uses = step.get("uses")
    script = step.get("run")
    if isinstance(uses, str) and _is_sluiceway_action(uses, checkout):
        yield _read_action_inputs(uses, as_mapping(step.get("with")))
    elif isinstance(script, str):
        yield from _read_script(script, env)


def _is_sluiceway_action(uses: str, checkout: Path) -> bool:
    if _ACTION.match(uses):
        return True
    return uses.startswith("./") and is_copy_of_action(checkout, uses)


def _read_action_inputs(uses: str, inputs: Mapping[str, Any]) -> _Invocation:
    command_line = inputs.get("command", "auto")
    if not isinstance(command_line, str):
        command_line = ""

    command, _, options = command_line.strip().partition(" ")
    return _Invocation(
        uses=uses,
        command=command if command in DASHBOARD_COMMANDS else "",
        options=options,
        uses_job_token="token" not in inputs or _is_job_token(inputs["token"]),
    )


def _read_script(script: str, env: Mapping[KeyPath, Mapping[str, Any]]) -> Iterator[_Invocation]:
    # The step's variables override the job's, which override the workflow's.
    variables: dict[str, Any] = {}
    for level in reversed(list(env.values())):
        variables |= level
    tokens = [variables[name] for name in _TOKEN_VARIABLES if variables.get(name)]

    # A token that the script sets itself may be anybody's.
    sets_token = any(f"{name}=" in script for name in _TOKEN_VARIABLES)
    uses_job_token = bool(tokens) and _is_job_token(tokens[0]) and not sets_token

    for command, options in _COMMAND_LINE.findall(script):
        if "--help" not in options.split():
            yield _Invocation("", command, options, uses_job_token)


def _is_job_token(value: object) -> bool:
    return isinstance(value, str) and bool(_JOB_TOKEN.fullmatch(value))


def collect_job_conditions(jobs: Mapping[str, Any], job_id: str) -> list[object]:
    """Return the ``if`` of a job and of all jobs that it needs, directly or indirectly.

    If it needs too many jobs, the result is a single unknown condition.
    """
    conditions: list[object] = []
    # The list grows while the loop runs.
    job_ids = [job_id]
    for current_id in job_ids:
        job = as_mapping(jobs.get(current_id))
        condition = job.get("if", True)
        conditions.append(condition)

        if not _STATUS_FUNCTION.search(str(condition)):
            needs = dict.fromkeys(as_strings(job.get("needs")))
            job_ids += [needed for needed in needs if needed not in job_ids]
        if len(job_ids) > _MAX_NEEDED_JOBS:
            return [None]
    return conditions


def get_job_steps(job: object) -> list[Mapping[str, Any]]:
    """Return all steps of a job. An invalid step is empty, so that the indexes stay right."""
    steps = as_mapping(job).get("steps")
    return [as_mapping(step) for step in steps] if isinstance(steps, list) else []


def as_mapping(value: object) -> Mapping[str, Any]:
    """Return ``value`` if it is a mapping, and an empty mapping otherwise."""
    return value if isinstance(value, dict) else {}


def as_strings(value: object) -> list[str]:
    """Return the strings of a value that may be a single string or a list."""
    items = value if isinstance(value, list) else [value]
    return [item for item in items if isinstance(item, str)]
