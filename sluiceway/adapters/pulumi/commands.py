"""Every command line of a stack, the environment that it runs in, and the oldest Pulumi that is served."""

import re
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import not_exited
from sluiceway.adapters.private_files import temporary_files_in
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome

FLOOR = (3, 229, 0)

_ALWAYS = {"PULUMI_ENABLE_STREAMING_JSON_PREVIEW": "true", "PULUMI_SKIP_UPDATE_CHECK": "true"}
"""Without the first, a preview is one document that lacks waiting deletes and new outputs."""

_NEVER = (
    "PULUMI_OPTION_*",
    "PULUMI_ENABLE_LEGACY_DIFF",
    "PULUMI_ENABLE_LEGACY_REFRESH_DIFF",
    "PULUMI_EXPERIMENTAL",
    "PULUMI_CONTINUE_ON_ERROR",
    "PULUMI_DEBUG_GRPC",
)
"""The first sets any flag, ``--target`` too. The last writes secrets to a file that stays."""

_VERSION = re.compile(rb"^v?(([0-9]{1,9})\.([0-9]{1,9})\.([0-9]{1,9})(?:[-+][0-9A-Za-z.+-]{1,60})?)\r?$", re.MULTILINE)


def version_command(root: Path) -> Command:
    """Return the command that prints the version."""
    return Command(("pulumi", "version"), root, _ALWAYS, without=_NEVER)


def version_problem(outcome: Outcome) -> Reason | None:
    """Return why the Pulumi that answered :func:`version_command` so can't be used, or None."""
    if reason := not_exited(outcome, "pulumi version", "pulumi"):
        return reason
    found, floor = _VERSION.search(outcome.stdout), ".".join(map(str, FLOOR))
    if found is None:
        return Reason(
            "unreadable-output",
            "pulumi prints no version: expected one such as v3.274.1",
            f"Check that the pulumi on PATH is Pulumi's CLI, {floor} or newer.",
            names={"needed": floor},
        )
    if tuple(map(int, found.groups()[1:])) < FLOOR:
        return Reason(
            "tool-too-old",
            f"Pulumi {found[1].decode()} is too old: {floor} or newer is needed",
            "Install a newer Pulumi.",
            names={"found": found[1].decode(), "needed": floor},
        )
    return None


def preview(place: Workplace, plan: Path | None, *, refresh: bool) -> Command:
    """Return the preview, which saves its ``plan``. With ``refresh`` it is that of a repair."""
    return _command(place, ("preview", "--json"), refresh=refresh, plan=plan, flag="--save-plan")


def preview_for_a_person(place: Workplace) -> Command:
    """Return the preview whose text is shown. Stack outputs may hold secrets that nobody marked."""
    return replace(_command(place, ("preview", "--diff", "--suppress-outputs")), shown=True)


def refresh(place: Workplace) -> Command:
    """Return the command that reads every object. It writes nothing, and takes no lock."""
    return _command(place, ("refresh", "--preview-only", "--json"))


def up(place: Workplace, plan: Path | None, watch: Callable[[str], None], *, refresh: bool) -> Command:
    """Return the deploy, which is held to ``plan``."""
    command = _command(place, ("up", "--yes", "--skip-preview", "--json"), refresh=refresh, plan=plan, flag="--plan")
    return replace(command, watch=watch, writes=True, cut_all=("violates plan",))


def config(place: Workplace) -> Command:
    """Return the command that prints the stack's config, decrypted."""
    return _aside(_command(place, ("config", "--json", "--show-secrets")))


def export(place: Workplace, *, decrypted: bool = False) -> Command:
    """Return the command that prints the state."""
    return _aside(_command(place, ("stack", "export", *(("--show-secrets",) if decrypted else ()))))


def _aside(command: Command) -> Command:
    """Keep a command's stderr out of the job log: the command that it runs beside says the same."""
    return replace(command, tried=True)


def _command(
    place: Workplace, words: tuple[str, ...], *, refresh: bool = False, plan: Path | None = None, flag: str = ""
) -> Command:
    last = (*(("--refresh",) if refresh else ()), *((f"{flag}={plan}",) if plan else ()))
    tuning = temporary_files_in(place.private)
    return Command(
        ("pulumi", *words, "--non-interactive", "--color=never", f"--stack={place.stack.name}", *last),
        place.directory,
        _ALWAYS,
        without=(*_NEVER, *tuning),
        placeholders={f"<{plan.name}>": str(plan)} if plan else {},
        tuning=tuning,
    )
