"""Finds the workflow files and the steps that run Sluiceway: which command, with which token, on which events."""

import re
import stat
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path as FilePath
from typing import Any, Self

from sluiceway.config.document import Node
from sluiceway.config.file import MAX_FILE_BYTES
from sluiceway.model.paths import Path
from sluiceway.repo_files import is_inside, read_first_bytes, real_path
from sluiceway.workflows.conditions import holds

OUR_FILES = (".github/workflows/sluiceway.yml", ".github/workflows/sluiceway.yaml")
"""What `init` calls the workflow: such a file is checked whatever it holds."""

_COMMANDS = (
    "auto",
    "scan",
    "resolve",
    "apply",
    "settle",
    "pr-preview",
    "pr-comment",
    "check-github",
)
"""The commands for GitHub's jobs."""
_MENTIONED = re.compile(
    rf"/sluiceway@|\bsluiceway\s+(?:{'|'.join(_COMMANDS)})\b".encode(), re.IGNORECASE
)
_LOCAL_ACTION = re.compile(rb"""uses["']?\s*:\s*["']?(\./[^\s"'#,}]*)""")
_ACTION = re.compile(r"(?:[^@\s/]+/)+sluiceway@", re.IGNORECASE)
_TYPED = re.compile(
    r"(?:^|&&|[;|])[ \t]*(?:\w+=[^\s;&|]+[ \t]+)*(?:(?:exec|uv run|uvx|pipx run|python3?(?: -I)? -m)[ \t]+)*"
    rf"sluiceway[ \t]+({'|'.join(_COMMANDS)})\b([^\n;&|]*)",
    re.MULTILINE,
)
_JOB_TOKEN = re.compile(
    r"\s*\$\{\{\s*(?:github\.token|secrets\.GITHUB_TOKEN)\s*\}\}\s*", re.IGNORECASE
)
_TOKENS = ("INPUT_TOKEN", "GITHUB_TOKEN")
_TOKEN_EVENTS = ("push", "schedule", "workflow_dispatch", "issues")
"""The events on which `auto` does more than `check`."""
_RUNS_ANYWAY = re.compile(r"\b(?:always|cancelled|failure)\s*\(", re.IGNORECASE)
_MOST_NEEDS = 100
"""Of a job that waits for more jobs than this, it is not known when it runs."""


@dataclass(frozen=True, slots=True)
class Step:
    """A step that runs one of Sluiceway's commands for GitHub. ``command`` is empty where it is none, or not known.

    ``uses`` is the action, empty for a command line. ``job_token`` tells whether the token is surely that of the job.
    ``conditions`` are those of the step, of its job, and of the jobs that this needs. ``env`` holds the variables of
    the step, the job and the workflow, by their place.
    """

    job: str
    path: Path
    uses: str
    command: str
    options: str
    job_token: bool
    conditions: tuple[object, ...]
    env: Mapping[Path, Mapping[str, Any]]

    @property
    def starts_tools(self) -> bool:
        """Whether the command previews or deploys."""
        return (
            self.command in ("auto", "scan", "apply", "pr-preview")
            and "--merge" not in self.options
        )

    def runs_on(self, event: str) -> bool | None:
        """Return whether the step runs on ``event``, None where that can't be told."""
        truths = [holds(condition, event) for condition in self.conditions]
        return False if False in truths else None if None in truths else True


@dataclass(frozen=True, slots=True)
class Workflow:
    """A workflow file that was read: its ``events``, and the ``steps`` that run the dashboard's commands."""

    root: Node
    events: Mapping[str, Any]
    steps: tuple[Step, ...]

    @classmethod
    def of(cls, root: Node, top: FilePath) -> Self:
        """Return the workflow that a document is. ``top`` is the checkout."""
        on = mapping(root.data).get("on")
        return cls(
            root, mapping(on) or dict.fromkeys(texts(on)), tuple(_steps_of(mapping(root.data), top))
        )

    @property
    def data(self) -> Mapping[str, Any]:
        """All that the file holds."""
        return mapping(self.root.data)

    @property
    def jobs(self) -> Mapping[str, Any]:
        """The jobs by their ids."""
        return mapping(self.data.get("jobs"))

    def may_run(self, commands: tuple[str, ...], event: str) -> bool:
        """Tell whether one of ``commands`` may be run on an event."""
        return any(
            step.command in commands and step.runs_on(event) is not False for step in self.steps
        )

    def is_at_work(self, step: Step) -> bool:
        """Tell whether a step surely does more than `check`, which is all that `auto` does on a pull request."""
        if step.command != "auto":
            # A workflow that is called runs on the events of its caller.
            runs_at_all = (
                event == "workflow_call" or step.runs_on(event) is not False
                for event in self.events
            )
            return bool(step.command) and any(runs_at_all)
        runs = [step.runs_on(event) for event in _TOKEN_EVENTS if event in self.events]
        others = {"pull_request", "merge_group", "workflow_call"} & self.events.keys()
        no_other = all(
            event != "workflow_call" and step.runs_on(event) is False for event in others
        )
        return True in runs or (None in runs and no_other)


def mapping(value: object) -> Mapping[str, Any]:
    """Return ``value`` where it is a mapping, else an empty one."""
    return value if isinstance(value, dict) else {}


def texts(value: object) -> list[str]:
    """Return the texts of what may be written as one text or as a list."""
    return [
        item for item in (value if isinstance(value, list) else [value]) if isinstance(item, str)
    ]


def workflow_files(top: FilePath) -> Iterator[tuple[str, bytes]]:
    """Yield the name and content of each workflow of the checkout."""
    try:
        paths = sorted(
            path
            for path in (top / ".github/workflows").iterdir()
            if path.suffix in (".yml", ".yaml")
        )
    except OSError:
        return
    for path in paths:
        if (content := _content(path)) is not None:
            yield path.relative_to(top).as_posix(), content


def runs_dashboard(top: FilePath, name: str, content: bytes) -> bool:
    """Tell, without parsing it, whether a workflow seems to run one of the commands that talk to GitHub."""
    local = (found.decode("utf-8", "replace") for found in set(_LOCAL_ACTION.findall(content)))
    return (
        name in OUR_FILES
        or bool(_MENTIONED.search(content))
        or any(_is_our_action(top, used) for used in local)
    )


def _is_our_action(top: FilePath, used: str) -> bool:
    """Tell whether ``used``, an action of the repo itself as ``./PATH``, is a copy of Sluiceway's."""
    if not is_inside(top / used, top):
        return False
    directory = real_path(top / used)
    contents = (_content(directory / name) or b"" for name in ("action.yml", "action.yaml"))
    return any(re.search(rb"-m sluiceway(?![\w-])", content) for content in contents)


def _content(path: FilePath) -> bytes | None:
    try:
        if not stat.S_ISREG(path.lstat().st_mode):
            return None
        return read_first_bytes(path, MAX_FILE_BYTES + 1)
    except (OSError, ValueError):
        return None


def _steps_of(workflow: Mapping[str, Any], top: FilePath) -> Iterator[Step]:
    """Yield the steps of a workflow that run Sluiceway. ``top`` is the checkout."""
    for name, job in mapping(workflow.get("jobs")).items():
        steps = mapping(job).get("steps")
        for index, step in enumerate(steps if isinstance(steps, list) else ()):
            if isinstance(step, dict):
                yield from _commands_of(workflow, name, index, top)


def _commands_of(
    workflow: Mapping[str, Any], name: str, index: int, top: FilePath
) -> Iterator[Step]:
    job = workflow["jobs"][name]
    step = job["steps"][index]
    at: Path = ("jobs", name, "steps", index)
    conditions = (*job_conditions(workflow["jobs"], name), step.get("if", True))
    holders = {at: step, at[:2]: job, (): workflow}
    env: dict[Path, Mapping[str, Any]] = {
        (*path, "env"): mapping(it.get("env")) for path, it in holders.items()
    }
    uses, run = step.get("uses"), step.get("run")
    if isinstance(uses, str) and (
        _ACTION.match(uses) or (uses.startswith("./") and _is_our_action(top, uses))
    ):
        inputs = mapping(step.get("with"))
        given = inputs.get("command", "auto")
        command, _, options = (given if isinstance(given, str) else "").strip().partition(" ")
        job_token = "token" not in inputs or _is_job_token(inputs["token"])
        yield Step(
            name,
            at,
            uses,
            command if command in _COMMANDS else "",
            options,
            job_token,
            conditions,
            env,
        )
    elif isinstance(run, str):
        variables = {key: value for level in reversed(env.values()) for key, value in level.items()}
        token = next(filter(None, map(variables.get, _TOKENS)), None)
        # A token that the script itself sets may be anybody's.
        job_token = _is_job_token(token) and not any(f"{key}=" in run for key in _TOKENS)
        for command, options in _TYPED.findall(run):
            if "--help" not in options.split():
                yield Step(name, at, "", command, options, job_token, conditions, env)


def _is_job_token(value: object) -> bool:
    return isinstance(value, str) and bool(_JOB_TOKEN.fullmatch(value))


def job_conditions(jobs: Mapping[str, Any], name: str) -> list[object]:
    """Return the conditions of a job and of all that it needs, directly or not."""
    found: list[object] = []
    for one in (queue := [name]):
        job = mapping(jobs.get(one))
        found.append(job.get("if", True))
        if not _RUNS_ANYWAY.search(str(found[-1])):  # else it runs though what it needs was skipped
            queue += [
                other for other in dict.fromkeys(texts(job.get("needs"))) if other not in queue
            ]
        if len(queue) > _MOST_NEEDS:
            return [None]
    return found
