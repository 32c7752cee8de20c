"""What can't work in a workflow that runs Sluiceway, and what had better be otherwise (decision 0115)."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field

from sluiceway.config.document import Finding, position_of, printable
from sluiceway.model.paths import Path
from sluiceway.workflows.steps import STARTS, Step, Workflow, mapping

PLACEHOLDER = "your-org/"
"""How begins what `init` writes where it isn't told the repository that holds the action."""

ALL = {"contents": "read", "issues": "write", "deployments": "write", "actions": "read"}
TICKS = {"contents": "read", "issues": "write", "deployments": "write"}
NEEDS: Mapping[str, Mapping[str, str]] = {
    "auto": ALL,
    "scan": ALL,
    "settle": ALL,
    "resolve": TICKS,
    "apply": TICKS,
}
"""The rights that each command needs, as docs/dashboard.md lists them."""

_STARTS_TOOLS = ("auto", "scan", "apply")
_LEVELS = ("none", "read", "write")
_PLAIN_PATTERN = re.compile(r"[\w./-]*(?:\*{1,2}[\w./-]+){0,4}\*{0,2}")
"""What is matched here: few stars, and nothing else that means more than itself."""


@dataclass
class Told:
    """What is wrong, and what is advice."""

    problems: list[Finding] = field(default_factory=list)
    advice: list[Finding] = field(default_factory=list)


class _Teller:
    """Collects what is told of one workflow, each thing once."""

    def __init__(self, workflow: Workflow) -> None:
        self.told = Told()
        self._root = workflow.root

    def problem(self, path: Path, words: str) -> None:
        self._add(self.told.problems, path, words)

    def advise(self, path: Path, words: str) -> None:
        self._add(self.told.advice, path, words)

    def _add(self, findings: list[Finding], path: Path, words: str) -> None:
        finding = Finding(position_of(self._root, path), path, words)
        if finding not in findings:
            findings.append(finding)


def tell(workflow: Workflow, branch: Callable[[], str | None]) -> Told:
    """Return all that is told of a workflow; ``branch`` gives the default branch."""
    teller = _Teller(workflow)
    if "on" not in workflow.data:
        teller.problem(
            (), "has no `on`, without which nothing starts it: docs/dashboard.md shows which events it takes"
        )
    _tell_placeholder(teller, workflow)
    for step in workflow.steps:
        _tell_environment(teller, workflow, step)
    _tell_strangers(teller, workflow)
    for job in dict.fromkeys(step.job for step in workflow.steps):
        _tell_permissions(teller, workflow, job)
    _tell_ticks(teller, workflow)
    _tell_pushes(teller, workflow, branch)
    return teller.told


def _tell_placeholder(teller: _Teller, workflow: Workflow) -> None:
    """Tell of it once, however many steps have it: it is one thing to fill in."""
    steps = [step for step in workflow.steps if step.uses.lower().startswith(PLACEHOLDER)]
    if not steps:
        return
    first, *others = steps
    also = "".join(f" and in line {position_of(workflow.root, (*step.path, 'uses')).line}" for step in others)
    words = f"`{printable(first.uses)}` stands for the repository that holds Sluiceway's action: write yours"
    teller.problem((*first.path, "uses"), f"{words} there{also}, as OWNER/NAME@REF")


def _tell_strangers(teller: _Teller, workflow: Workflow) -> None:
    event = "pull_request_target"
    steps = [step for step in workflow.steps if step.command and event in workflow.events]
    runs = [(step.job, step.runs_on(event)) for step in steps]
    why = f"Sluiceway doesn't run on {event}, which gives a stranger's branch the repo's token"
    if any(told for _job, told in runs):
        teller.problem(("on", event), f"{why}: use pull_request")
    elif perhaps := dict.fromkeys(f"`{printable(job)}`" for job, told in runs if told is None):
        teller.advise(("on", event), f"{why}: use pull_request, if {' or '.join(perhaps)} runs on it")


def _is_at_work(workflow: Workflow, step: Step) -> bool:
    """Tell whether a step surely does more than `check`: `auto` is that on a pull request."""
    if step.command != "auto":
        # A workflow that is called runs on the events of its caller.
        runs_at_all = (event == "workflow_call" or step.runs_on(event) is not False for event in workflow.events)
        return bool(step.command) and any(runs_at_all)
    runs = [step.runs_on(event) for event in STARTS if event in workflow.events]
    known = {"pull_request", "workflow_call"} & workflow.events.keys()
    elsewhere = not known or (known == {"pull_request"} and step.runs_on("pull_request") is False)
    return True in runs or (None in runs and elsewhere)


def _tell_environment(teller: _Teller, workflow: Workflow, step: Step) -> None:
    starts_tools = step.command in _STARTS_TOOLS and "--merge" not in step.options
    if not starts_tools or not _is_at_work(workflow, step):
        return
    for place in step.environments:
        for name, value in _at(workflow, place).items():
            own = name == "INPUT_TOKEN" and not step.uses
            if name == "GITHUB_TOKEN" and value:
                better = (
                    "set it only for a step that needs it" if step.uses else "name it INPUT_TOKEN, which no tool gets"
                )
                teller.advise((*place, name), f"reaches every tool that Sluiceway starts: {better}")
            elif name.startswith("INPUT_") and not own:
                teller.advise((*place, name), "reaches no tool, as it begins with INPUT_: give it another name")


def _at(workflow: Workflow, path: Path) -> Mapping[str, object]:
    found: object = workflow.data
    for segment in path:
        found = (
            found[segment] if isinstance(found, list) and isinstance(segment, int) else mapping(found).get(str(segment))
        )
    return mapping(found)


def _needs(step: Step) -> Mapping[str, str]:
    """Return the rights that a step surely needs of its job."""
    if not step.jobs_token or "--shard" in step.options:
        return {}
    return NEEDS[step.command]


def _tell_permissions(teller: _Teller, workflow: Workflow, job: str) -> None:
    steps = [step for step in workflow.steps if step.job == job and _is_at_work(workflow, step)]
    needed = {name: level for step in steps for name, level in _needs(step).items()}
    if not needed:
        return
    what = " and ".join(f"`sluiceway {command}`" for command in dict.fromkeys(step.command for step in steps))
    own: Path = ("jobs", job)
    holder = mapping(mapping(workflow.data.get("jobs")).get(job))
    at = (*own, "permissions") if "permissions" in holder else ("permissions",)
    given = (holder if "permissions" in holder else workflow.data).get("permissions")
    name = f"the job `{printable(job)}`"
    if "permissions" not in holder and "permissions" not in workflow.data:
        if "workflow_call" not in workflow.events:
            why = f"{name} states no permissions and gets the repo's default, too few or too many: state those for"
            teller.advise(own, f"{why} {what}, {_listed(needed)}")
    elif given == "write-all":
        teller.advise(at, f"gives {name} every right there is: state those for {what}, {_listed(needed)}")
    elif isinstance(given, dict) or given == "read-all":
        _tell_missing(teller, at, f"{name} runs {what}", _missing(given, needed))


def _tell_missing(teller: _Teller, at: Path, who: str, missing: Mapping[str, str]) -> None:
    if "write" in missing.values():
        teller.problem(at, f"{who}, which can't work without {_listed(missing)}: add that")
    elif missing:
        teller.advise(at, f"{who}, which in a private repo can't work without {_listed(missing)}: add that")


def _missing(given: object, needed: Mapping[str, str]) -> Mapping[str, str]:
    """Return what is needed and surely not given."""

    def level(name: str) -> object:
        return "read" if given == "read-all" else mapping(given).get(name, "none")

    return {
        name: least
        for name, least in needed.items()
        if (has := level(name)) in _LEVELS and _LEVELS.index(str(has)) < _LEVELS.index(least)
    }


def _listed(rights: Mapping[str, str]) -> str:
    return ", ".join(f"`{name}: {level}`" for name, level in rights.items())


def _tell_ticks(teller: _Teller, workflow: Workflow) -> None:
    types = mapping(workflow.events.get("issues")).get("types")
    known = list(_texts(types))
    read = any(step.command in ("auto", "resolve") and step.runs_on("issues") is not False for step in workflow.steps)
    if read and known and "edited" not in known:
        teller.advise(("on", "issues", "types"), "leaves out `edited`, so that no tick starts anything: add it")


def _tell_pushes(teller: _Teller, workflow: Workflow, branch: Callable[[], str | None]) -> None:
    push = mapping(workflow.events.get("push"))
    scans = any(step.command in ("auto", "scan") and step.runs_on("push") is not False for step in workflow.steps)
    for key, meant in (("branches", True), ("branches-ignore", False)):
        patterns = list(_texts(push.get(key)))
        if not scans or not patterns or not all(map(_PLAIN_PATTERN.fullmatch, patterns)):
            continue
        name = branch()
        if name and any(_matches(pattern, name) for pattern in patterns) is not meant:
            words = f"leaves out `{printable(name)}`, the default branch, which the dashboard shows"
            teller.advise(("on", "push", key), f"{words}: name it" if meant else f"{words}: take it out")


def _texts(value: object) -> Iterator[str]:
    items: Iterable[object] = [value] if isinstance(value, str) else value if isinstance(value, list) else ()
    yield from (item for item in items if isinstance(item, str))


def _matches(pattern: str, branch: str) -> bool:
    parts = re.split(r"(\*\*|\*)", pattern)
    glob = "".join({"**": ".*", "*": "[^/]*"}.get(part, re.escape(part)) for part in parts)
    return re.fullmatch(glob, branch) is not None
