"""What each event of GitHub's asks of ``sluiceway auto``. The event only wakes us: what stands is asked of GitHub."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Literal

from sluiceway.commands.github_run import Facts, Home, home
from sluiceway.dashboard.body import is_dashboard
from sluiceway.model.text import visible

Work = Literal["scan", "all", "ticks", "check"]


@dataclass(frozen=True, slots=True)
class Nothing:
    """The event asks for nothing; ``why`` is a sentence."""

    why: str


@dataclass(frozen=True, slots=True)
class NotHere:
    """Sluiceway must not run on this event, or here; ``why`` is a sentence. The job ends red."""

    why: str


def asked(facts: Facts) -> Work | Nothing | NotHere:
    """Return what the event asks for: ``scan`` alone, ``ticks`` alone, ``all`` of it, or ``check``."""
    if facts.event == "pull_request":
        return "check"
    if why := refused_event(facts):
        return why
    told = home(facts)
    if told is not None and told.fork:
        return _FORK
    if facts.event == "push" and facts.payload.get("deleted") is True:
        return Nothing("A branch was deleted.")
    if facts.event == "issues":
        return _edited(facts.payload)
    works: dict[str, Work] = {"push": "scan", "schedule": "all", "workflow_dispatch": "all"}
    if facts.event not in works:
        return Nothing(f"The event {visible(facts.event) or '(none)'} asks for nothing.")
    elsewhere = told and _elsewhere(facts, told)
    if elsewhere and facts.event != "workflow_dispatch":
        return Nothing(elsewhere.why)
    return elsewhere or works[facts.event]


_FORK = NotHere("This is a fork: its dashboard would deploy what is another repository's. Nothing was done.")


def refused_event(facts: Facts) -> NotHere | None:
    """Return why no command may run on this event, whatever it is called by."""
    if facts.event != "pull_request_target":
        return None
    return NotHere(
        "pull_request_target gives a stranger's branch this repository's token: Sluiceway doesn't run on it. "
        "Use pull_request."
    )


def refused_here(facts: Facts, home: Home) -> NotHere | None:
    """Return why no command that reads or writes the dashboard may run here: in a fork, or on another branch."""
    return refused_event(facts) or (_FORK if home.fork else _elsewhere(facts, home))


def _elsewhere(facts: Facts, home: Home) -> NotHere | None:
    """Return why a branch is none of ours: the dashboard shows the default branch."""
    if not facts.ref or facts.ref == f"refs/heads/{home.branch}":
        return None
    here = visible(facts.ref.removeprefix("refs/heads/"))
    return NotHere(f"The dashboard shows the branch {visible(home.branch)}, not {here}.")


def _edited(payload: Mapping[str, Any]) -> Work | Nothing:
    issue, sender = _mapping(payload.get("issue")), _mapping(payload.get("sender"))
    if payload.get("action") != "edited" or "body" not in _mapping(payload.get("changes")):
        return Nothing("The text of the issue wasn't edited.")
    if sender.get("type") == "Bot":
        return Nothing("A bot edited the issue: only a person's edit starts anything.")
    if _mapping(issue.get("user")).get("type") != "Bot" or not is_dashboard(str(issue.get("body") or "")):
        return Nothing("The issue that was edited is no dashboard.")
    return "ticks"


def _mapping(node: Any) -> Mapping[str, Any]:
    return node if isinstance(node, dict) else {}
