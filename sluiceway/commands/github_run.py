"""The GitHub Actions workflow run that a command is part of, read from the runner's environment."""

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Self

from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.model.text import make_visible

PUBLIC = "https://github.com"
_RUN, _NUMBER = r"[0-9]{1,18}", r"[0-9]{1,9}"
_ATTEMPT = re.compile(rf"/actions/runs/({_RUN})/attempts/({_NUMBER})\Z")


@dataclass(frozen=True, slots=True)
class Attempt:
    """One attempt of a workflow run: re-running gives the same run another one."""

    run: int
    number: int

    @classmethod
    def from_url(cls, url: str) -> Self | None:
        """Return the attempt whose page this is, as :attr:`WorkflowRun.url` writes it."""
        found = _ATTEMPT.search(url)
        return cls(int(found[1]), int(found[2])) if found else None


@dataclass(frozen=True, slots=True)
class WorkflowRun:
    """A workflow run. ``attempt`` is None outside of one. ``payload`` is the event's, empty where there is none.

    ``default_branch`` is empty, and ``fork`` unknown, where the event doesn't tell, as on a schedule.
    """

    repository: str
    server: str = PUBLIC
    attempt: Attempt | None = None
    sha: str = ""
    event: str = ""
    ref: str = ""
    payload: Mapping[str, Any] = field(default_factory=dict, repr=False)
    fork: bool = False
    default_branch: str = ""

    @classmethod
    def from_arguments(cls, args: Arguments) -> Self:
        """Read the run from the environment. Raises :class:`UsageProblem` for what can't be read."""
        environ = args.environ
        run, number = environ.get("GITHUB_RUN_ID", ""), environ.get("GITHUB_RUN_ATTEMPT", "1")
        if run and not (re.fullmatch(_RUN, run) and re.fullmatch(_NUMBER, number)):
            raise UsageProblem("GITHUB_RUN_ID and GITHUB_RUN_ATTEMPT are numbers")
        payload = _payload(environ.get("GITHUB_EVENT_PATH", ""))
        match payload.get("repository"):
            case {"fork": bool(fork), "default_branch": str(branch)}:
                pass
            case _:
                fork, branch = False, ""
        return cls(
            repository=args.repository or environ.get("GITHUB_REPOSITORY", ""),
            server=environ.get("GITHUB_SERVER_URL", PUBLIC).rstrip("/"),
            attempt=Attempt(int(run), int(number)) if run else None,
            sha=environ.get("GITHUB_SHA", ""),
            event=environ.get("GITHUB_EVENT_NAME", ""),
            ref=environ.get("GITHUB_REF", ""),
            payload=payload,
            fork=fork,
            default_branch=branch,
        )

    @property
    def repository_url(self) -> str:
        """The repository's page."""
        return f"{self.server}/{self.repository}"

    @property
    def id(self) -> str:
        """The id of the run as text, empty outside of one."""
        return str(self.attempt.run) if self.attempt else ""

    @property
    def url(self) -> str:
        """The page of this attempt, empty outside of a run."""
        return (
            f"{self.repository_url}/actions/runs/{self.id}/attempts/{self.attempt.number}"
            if self.attempt
            else ""
        )

    def require_attempt(self) -> Attempt:
        """Return the attempt. Raises :class:`UsageProblem` outside of a workflow run: there a deploy has no owner."""
        if self.attempt is None:
            raise UsageProblem(
                "this command works in a GitHub Actions job only: GITHUB_RUN_ID is not set"
            )
        return self.attempt


def _payload(path: str) -> Mapping[str, Any]:
    if not path:
        return {}
    try:
        payload = json.loads(Path(path).read_text(encoding="utf-8"))
    except (OSError, ValueError, RecursionError):
        raise UsageProblem(f"GITHUB_EVENT_PATH: {make_visible(path)} can't be read") from None
    return payload if isinstance(payload, dict) else {}
