"""The problems and warnings of a workflow that runs Sluiceway.

A problem is only what can't work on GitHub, so that no unusual but valid workflow is refused (decision 0115).
"""

import re
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path as FilePath
from typing import Literal, NamedTuple

from sluiceway.config.document import Finding, Node, find_position, parse, printable, to_problems
from sluiceway.config.file import decode
from sluiceway.model.paths import Path
from sluiceway.model.stacks import Problem
from sluiceway.workflows.pitfalls import (
    Stacks,
    Surroundings,
    is_worth_reading,
    of_any,
    of_dashboard,
)
from sluiceway.workflows.steps import (
    OUR_FILES,
    Step,
    Workflow,
    mapping,
    runs_dashboard,
    texts,
    workflow_files,
)

_FOR_TICKS = {"contents": "read", "issues": "write", "deployments": "write"}
_FOR_SCANS = {**_FOR_TICKS, "actions": "read"}
NEEDS = {
    "auto": _FOR_SCANS,
    "scan": _FOR_SCANS,
    "settle": _FOR_SCANS,
    "resolve": _FOR_TICKS,
    "apply": _FOR_TICKS,
    "pr-preview": {},
    "pr-comment": {"contents": "read", "pull-requests": "write"},
    "check-github": _FOR_SCANS,
}
"""The permissions that each command needs."""

_PLACEHOLDERS = ("your.org/", "your-org/")
"""The owner of the action in the workflow that `init` writes without ``--action``, and the one that it wrote once."""
_LEVELS = ("none", "read", "write")
_SIMPLE_FILTER = re.compile(r"[\w./-]*(?:\*{1,2}[\w./-]+){0,4}\*{0,2}")
"""The branch filters that are matched here: a few stars, and no other special character."""
_EMPTY = "is empty: put a workflow there, docs/dashboard.md shows one, or remove the file"

_Level = Literal["error", "warning"]
_Remark = tuple[_Level, Path, str]


class WorkflowReport(NamedTuple):
    """The problems and warnings of all workflows; files are relative to the checkout."""

    problems: tuple[Problem, ...] = ()
    warnings: tuple[Problem, ...] = ()


def check_workflows(
    top: FilePath, branch: Callable[[], str | None], stacks: Stacks | None = None
) -> WorkflowReport:
    """Check each workflow of the checkout at ``top`` that runs Sluiceway. Never raises for what the files hold.

    ``branch`` gives the default branch, None where that can't be told; it is asked only where it matters.
    """
    files = dict(workflow_files(top))
    ours = {
        file: _read(content)
        for file, content in files.items()
        if runs_dashboard(top, file, content)
    }
    around = Surroundings(
        stacks or Stacks(), [content for file, content in files.items() if file not in ours]
    )
    others = {
        file: _read(it) for file, it in files.items() if file not in ours and is_worth_reading(it)
    }
    read = {
        file: Workflow.of(it, top) for file, it in (ours | others).items() if isinstance(it, Node)
    }
    scans = any(
        "push" in it.events and it.may_run(("auto", "scan"), "push") for it in read.values()
    )
    scanned = (branch() or "main") if scans and any(map(is_worth_reading, files.values())) else None
    found = {file: [it] for file, it in ours.items() if not isinstance(it, Node)}
    for file, workflow in read.items():
        remarks = (
            list(_remarks(workflow, branch, surely_ours=file in OUR_FILES)) if file in ours else []
        )
        pitfalls = [
            *(of_dashboard(workflow, around) if file in ours else ()),
            *of_any(workflow, scanned),
        ]
        remarks += [("warning", path, words) for path, words in pitfalls]
        found[file] = [
            (level, Finding(find_position(workflow.root, at), at, words))
            for level, at, words in remarks
        ]
    return WorkflowReport(_of_level("error", found), _of_level("warning", found))


def _of_level(
    level: _Level, found: Mapping[str, list[tuple[_Level, Finding]]]
) -> tuple[Problem, ...]:
    findings = {
        file: [one for its, one in dict.fromkeys(found[file]) if its == level]
        for file in sorted(found)
    }
    return tuple(problem for file, some in findings.items() for problem in to_problems(some, file))


def _read(content: bytes) -> Node | tuple[_Level, Finding]:
    text = decode(content)
    if isinstance(text, Finding):
        return "warning", text
    root, findings = parse(text, empty=_EMPTY)
    if root is None:
        # A file that is too large for our parser may be valid for GitHub.
        return "warning" if findings[-1].exceeds_limit else "error", findings[-1]
    return root


def _remarks(
    workflow: Workflow, branch: Callable[[], str | None], *, surely_ours: bool
) -> Iterator[_Remark]:
    if not isinstance(workflow.root.data, dict):
        yield (
            "error",
            (),
            "expected a mapping with `on` and `jobs`: docs/dashboard.md shows a workflow",
        )
        return
    if "on" not in workflow.data and (workflow.steps or surely_ours):
        yield (
            "error",
            (),
            "has no `on`, without which nothing starts it: docs/dashboard.md shows which events it takes",
        )
    yield from _placeholder(workflow)
    working: dict[str, list[Step]] = {}
    for step in filter(workflow.is_at_work, workflow.steps):
        working.setdefault(step.job, []).append(step)
        yield from _variables(step)
    yield from _pull_request_target(workflow)
    for job, steps in working.items():
        yield from _permissions(workflow, job, steps)
        if any(step.command == "pr-preview" for step in steps):
            yield from _writes_nothing(workflow, job)
    yield from _event_filters(workflow, branch)


def _placeholder(workflow: Workflow) -> Iterator[_Remark]:
    """Report it once, however many steps have it: it is one thing to fill in."""
    if steps := [step for step in workflow.steps if step.uses.lower().startswith(_PLACEHOLDERS)]:
        also = "".join(
            f" and in line {find_position(workflow.root, (*step.path, 'uses')).line}"
            for step in steps[1:]
        )
        words = f"`{printable(steps[0].uses)}` stands for the repository that holds Sluiceway's action: write yours"
        yield "error", (*steps[0].path, "uses"), f"{words} there{also}, as OWNER/NAME@REF"


def _pull_request_target(workflow: Workflow) -> Iterator[_Remark]:
    event = "pull_request_target"
    runs = [
        (step.job, step.runs_on(event))
        for step in workflow.steps
        if step.command and event in workflow.events
    ]
    words = f"Sluiceway doesn't run on {event}, which gives a stranger's branch the repo's token: use pull_request"
    if any(surely for _job, surely in runs):
        yield "error", ("on", event), words
    elif perhaps := dict.fromkeys(f"`{printable(job)}`" for job, surely in runs if surely is None):
        yield "warning", ("on", event), f"{words}, if {' or '.join(perhaps)} runs on it"


def _variables(step: Step) -> Iterator[_Remark]:
    better = (
        "set it only for a step that needs it"
        if step.uses
        else "name it INPUT_TOKEN, which no tool gets"
    )
    for place, variables in step.env.items() if step.starts_tools else ():
        for name, value in variables.items():
            if name == "GITHUB_TOKEN" and value:
                yield (
                    "warning",
                    (*place, name),
                    f"reaches every tool that Sluiceway starts: {better}",
                )
            elif name.startswith("INPUT_") and (step.uses or name != "INPUT_TOKEN"):
                yield (
                    "warning",
                    (*place, name),
                    "reaches no tool, as it begins with INPUT_: give it another name",
                )


def _permissions(workflow: Workflow, job: str, steps: list[Step]) -> Iterator[_Remark]:
    with_token = (step for step in steps if step.job_token and "--shard" not in step.options)
    needed = {name: level for step in with_token for name, level in NEEDS[step.command].items()}
    if not needed:
        return
    name = f"the job `{printable(job)}`"
    what = " and ".join(
        f"`sluiceway {command}`" for command in dict.fromkeys(step.command for step in steps)
    )
    remedy = f"state those for {what}, {_listed(needed)}"
    own = "permissions" in workflow.jobs[job]
    holder = workflow.jobs[job] if own else workflow.data
    at: Path = ("jobs", job, "permissions") if own else ("permissions",)
    given = (
        dict.fromkeys(needed, "read")
        if holder.get("permissions") == "read-all"
        else holder.get("permissions")
    )
    if "permissions" not in holder and "workflow_call" not in workflow.events:
        words = f"{name} states no permissions and gets the repo's default, too few or too many: {remedy}"
        yield "warning", ("jobs", job), words
    elif given == "write-all":
        yield "warning", at, f"gives {name} every right there is: {remedy}"
    elif isinstance(given, dict):
        missing = {
            key: it
            for key, it in needed.items()
            if given.get(key, "none") in _LEVELS[: _LEVELS.index(it)]
        }
        words = f"can't work without {_listed(missing)}: add that"
        if "write" in missing.values():
            yield "error", at, f"{name} runs {what}, which {words}"
        elif missing:
            yield "warning", at, f"{name} runs {what}, which in a private repo {words}"


def _writes_nothing(workflow: Workflow, job: str) -> Iterator[_Remark]:
    """Warn where the job that runs a pull request's code may write. ``id-token`` only logs in to a cloud."""
    given = workflow.jobs[job].get("permissions", workflow.data.get("permissions"))
    writes = any(level == "write" for name, level in mapping(given).items() if name != "id-token")
    if writes or given == "write-all" or (given is None and "workflow_call" not in workflow.events):
        words = f"the job `{printable(job)}` runs what a pull request holds, with a token that may write"
        yield (
            "warning",
            ("jobs", job),
            f"{words}: give it `contents: read` alone, and `pr-comment` a job of its own",
        )


def _listed(permissions: Mapping[str, str]) -> str:
    return ", ".join(f"`{name}: {level}`" for name, level in permissions.items())


def _event_filters(workflow: Workflow, branch: Callable[[], str | None]) -> Iterator[_Remark]:
    types = texts(mapping(workflow.events.get("issues")).get("types"))
    if types and "edited" not in types and workflow.may_run(("auto", "resolve"), "issues"):
        yield (
            "warning",
            ("on", "issues", "types"),
            "leaves out `edited`, so that no tick starts anything: add it",
        )
    pull_types = texts(mapping(workflow.events.get("pull_request")).get("types"))
    previews = "pull_request" in workflow.events and workflow.may_run(
        ("pr-preview",), "pull_request"
    )
    if previews and "edited" not in pull_types:
        words = "starts no preview when a pull request is aimed at the default branch later"
        yield (
            "warning",
            ("on", "pull_request"),
            f"{words}: give it `types: [opened, synchronize, reopened, edited]`",
        )
    for key, wanted, remedy in (
        ("branches", True, "name it"),
        ("branches-ignore", False, "take it out"),
    ):
        patterns = texts(mapping(workflow.events.get("push")).get(key))
        simple = patterns and all(map(_SIMPLE_FILTER.fullmatch, patterns))
        name = branch() if simple and workflow.may_run(("auto", "scan"), "push") else None
        if name and any(_matches(pattern, name) for pattern in patterns) is not wanted:
            words = f"leaves out `{printable(name)}`, the default branch, which the dashboard shows: {remedy}"
            yield "warning", ("on", "push", key), words


def _matches(pattern: str, branch: str) -> bool:
    parts = re.split(r"(\*\*|\*)", pattern)
    glob = "".join({"**": ".*", "*": "[^/]*"}.get(part, re.escape(part)) for part in parts)
    return re.fullmatch(glob, branch) is not None
