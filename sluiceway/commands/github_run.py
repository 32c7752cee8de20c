"""The GitHub Actions workflow run that a command is part of, read from the job's environment."""

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Self

from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.model.text import make_visible

_DEFAULT_SERVER = "https://github.com"
_RUN_ID = r"[0-9]{1,18}"
_ATTEMPT_NUMBER = r"[0-9]{1,9}"
_ATTEMPT_URL = re.compile(rf"/actions/runs/({_RUN_ID})/attempts/({_ATTEMPT_NUMBER})\Z")


@dataclass(frozen=True, slots=True)
class Attempt:
    """One attempt of a workflow run. A re-run keeps the run's id and gets the next number."""

    run: int
    number: int

    @classmethod
    def from_url(cls, url: str) -> Self | None:
        """Parse a URL in the form of ``WorkflowRun.url``."""
        match = _ATTEMPT_URL.search(url)
        return cls(run=int(match[1]), number=int(match[2])) if match else None


@dataclass(frozen=True, slots=True)
class WorkflowRun:
    """A workflow run and the event that started it."""

    repository: str
    server: str = _DEFAULT_SERVER
    attempt: Attempt | None = None
    """None outside of GitHub Actions."""
    sha: str = ""
    event: str = ""
    ref: str = ""
    payload: Mapping[str, Any] = field(default_factory=dict, repr=False)
    """The event's JSON, or empty if there is none."""
    fork: bool = False
    """Also False if the event doesn't describe the repository, as on a schedule."""
    default_branch: str = ""
    """Empty if the event doesn't describe the repository."""
    visibility: str = ""
    """``public``, ``private`` or ``internal``. Empty if the event doesn't say."""

    @classmethod
    def from_arguments(cls, args: Arguments) -> Self:
        """Read the run from the environment. Raises ``UsageProblem`` for an invalid variable."""
        environ = args.environ
        attempt = _read_attempt(environ)
        payload = _read_payload(environ.get("GITHUB_EVENT_PATH", ""))
        match payload.get("repository"):
            case {"fork": bool(fork), "default_branch": str(default_branch)}:
                pass
            case _:
                fork, default_branch = False, ""

        return cls(
            repository=args.repository or environ.get("GITHUB_REPOSITORY", ""),
            server=environ.get("GITHUB_SERVER_URL", _DEFAULT_SERVER).rstrip("/"),
            attempt=attempt,
            sha=environ.get("GITHUB_SHA", ""),
            event=environ.get("GITHUB_EVENT_NAME", ""),
            ref=environ.get("GITHUB_REF", ""),
            payload=payload,
            fork=fork,
            default_branch=default_branch,
            visibility=_read_visibility(payload),
        )

    @property
    def repository_url(self) -> str:
        return f"{self.server}/{self.repository}"

    @property
    def id(self) -> str:
        """The run's id, or an empty string outside of a run."""
        return str(self.attempt.run) if self.attempt else ""

    @property
    def url(self) -> str:
        """The page of this attempt, or an empty string outside of a run."""
        if self.attempt is None:
            return ""
        return f"{self.repository_url}/actions/runs/{self.id}/attempts/{self.attempt.number}"

    def require_attempt(self) -> Attempt:
        """Return the attempt, or raise ``UsageProblem``: each deployment record needs one."""
        if self.attempt is None:
            raise UsageProblem(
                "this command works only in a GitHub Actions job: GITHUB_RUN_ID is not set"
            )
        return self.attempt

    def check_values_allowed(self, *, allow_internal: bool) -> str | None:
        """Return why this run must not show values, or None."""
        if self.visibility == "private" or (self.visibility == "internal" and allow_internal):
            return None
        if self.visibility == "internal":
            return (
                "this repository is internal, so the whole enterprise can read its runs. "
                "To show values to all of them, set `scan.values: internal` in sluiceway.yaml"
            )
        if self.visibility == "public":
            return "this repository is public, so anyone can read the log and summary of its runs"
        return "GitHub does not say that this repository is private, so anyone may read its runs"


def require_values_allowed(args: Arguments, *, allow_internal: bool) -> None:
    """Raise ``UsageProblem`` if ``--values`` is used in a job whose output is not private."""
    if not args.github:
        return
    run = WorkflowRun.from_arguments(args)
    if problem := run.check_values_allowed(allow_internal=allow_internal):
        raise UsageProblem(f"--values is refused in GitHub Actions: {problem}")


def _read_visibility(payload: Mapping[str, Any]) -> str:
    match payload.get("repository"):
        case {"private": False}:
            return "public"
        # `private` alone proves too little, because it is also true for an internal repository.
        case {"visibility": str(visibility)}:
            return visibility
    return ""


def _read_attempt(environ: Mapping[str, str]) -> Attempt | None:
    run_id = environ.get("GITHUB_RUN_ID", "")
    number = environ.get("GITHUB_RUN_ATTEMPT", "1")
    if not run_id:
        return None
    if not re.fullmatch(_RUN_ID, run_id) or not re.fullmatch(_ATTEMPT_NUMBER, number):
        raise UsageProblem("GITHUB_RUN_ID and GITHUB_RUN_ATTEMPT must be numbers")
    return Attempt(run=int(run_id), number=int(number))


def _read_payload(path: str) -> Mapping[str, Any]:
    if not path:
        return {}
    try:
        payload = json.loads(Path(path).read_text(encoding="utf-8"))
    except (OSError, ValueError, RecursionError):
        raise UsageProblem(f"GITHUB_EVENT_PATH: {make_visible(path)} can't be read") from None
    return payload if isinstance(payload, dict) else {}
