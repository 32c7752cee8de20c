"""The workflow run that a command is part of, from what GitHub's runner sets."""

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.model.text import visible

PUBLIC = "https://github.com"
_RUN, _NUMBER = r"[0-9]{1,18}", r"[0-9]{1,9}"
_ATTEMPT = re.compile(rf"/actions/runs/({_RUN})/attempts/({_NUMBER})\Z")


@dataclass(frozen=True, slots=True)
class Attempt:
    """One attempt of a workflow run: re-running gives the same run another one."""

    run: int
    number: int


@dataclass(frozen=True, slots=True)
class Facts:
    """A workflow run. ``attempt`` is None outside of one. ``payload`` is the event's, empty where there is none."""

    repository: str
    server: str = PUBLIC
    attempt: Attempt | None = None
    sha: str = ""
    event: str = ""
    ref: str = ""
    payload: Mapping[str, Any] = field(default_factory=dict, repr=False)

    @property
    def page(self) -> str:
        """The repository's page."""
        return f"{self.server}/{self.repository}"

    @property
    def run(self) -> str:
        """The id of the run as text, empty outside of one."""
        return str(self.attempt.run) if self.attempt else ""

    @property
    def run_page(self) -> str:
        """The page of this attempt, empty outside of a run."""
        return f"{self.page}/actions/runs/{self.attempt.run}/attempts/{self.attempt.number}" if self.attempt else ""

    def needed(self) -> Attempt:
        """Return the attempt. Raises :class:`UsageProblem` outside of a workflow run: there a deploy has no owner."""
        if self.attempt is None:
            raise UsageProblem("this command works in a GitHub Actions job only: GITHUB_RUN_ID is not set")
        return self.attempt


@dataclass(frozen=True, slots=True)
class Home:
    """Whether the repository is a ``fork``, and its default ``branch``."""

    fork: bool
    branch: str


def home(facts: Facts) -> Home | None:
    """Return what the event says of the repository, or None where it doesn't, as on a schedule."""
    told = facts.payload.get("repository")
    fork, branch = (told.get("fork"), told.get("default_branch")) if isinstance(told, dict) else (None, None)
    return Home(fork, branch) if isinstance(fork, bool) and isinstance(branch, str) and branch else None


def attempt_of(page: str) -> Attempt | None:
    """Return which attempt a page is of, as :attr:`Facts.run_page` writes it."""
    found = _ATTEMPT.search(page)
    return Attempt(int(found[1]), int(found[2])) if found else None


def facts(settings: Arguments) -> Facts:
    """Return what the environment says of the run. Raises :class:`UsageProblem` for what can't be read."""
    environ = settings.environ
    run, number = environ.get("GITHUB_RUN_ID", ""), environ.get("GITHUB_RUN_ATTEMPT", "1")
    if run and not (re.fullmatch(_RUN, run) and re.fullmatch(_NUMBER, number)):
        raise UsageProblem("GITHUB_RUN_ID and GITHUB_RUN_ATTEMPT are numbers")
    return Facts(
        repository=settings.repository or environ.get("GITHUB_REPOSITORY", ""),
        server=environ.get("GITHUB_SERVER_URL", PUBLIC).rstrip("/"),
        attempt=Attempt(int(run), int(number)) if run else None,
        sha=environ.get("GITHUB_SHA", ""),
        event=environ.get("GITHUB_EVENT_NAME", ""),
        ref=environ.get("GITHUB_REF", ""),
        payload=_payload(environ.get("GITHUB_EVENT_PATH", "")),
    )


def _payload(path: str) -> Mapping[str, Any]:
    if not path:
        return {}
    try:
        payload = json.loads(Path(path).read_text(encoding="utf-8"))
    except (OSError, ValueError, RecursionError):
        raise UsageProblem(f"GITHUB_EVENT_PATH: {visible(path)} can't be read") from None
    return payload if isinstance(payload, dict) else {}
