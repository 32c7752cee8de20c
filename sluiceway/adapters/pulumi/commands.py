"""Every command line of a stack, the environment that it runs in, and the oldest Pulumi that is served."""

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import abnormal_end_reason
from sluiceway.adapters.private_files import private_tmpdir_env
from sluiceway.adapters.versions import (
    VersionRequirement,
    parse_version,
)
from sluiceway.processes import Command, Outcome

_ALWAYS = {"PULUMI_ENABLE_STREAMING_JSON_PREVIEW": "true", "PULUMI_SKIP_UPDATE_CHECK": "true"}
"""With the first, a preview prints its events like a deploy."""
_WITH_DOCUMENT = _ALWAYS | {
    "PULUMI_ENABLE_STREAMING_JSON_PREVIEW": "false",
    "PULUMI_DEBUG_COMMANDS": "true",
}
"""A preview prints one document, and takes ``--event-log`` as it does for Pulumi's Automation API."""
_KEY_FROM_STATE = {"PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER": "true"}
"""A stack file without a key gets that of the state, and not a new one that fits any passphrase."""

SECRET_TRIGGER_PANIC = "panic: attempt to encrypt value"  # noqa: S105 - a message
"""How Pulumi crashes when it puts a secret ``replacementTrigger`` into a preview's document."""
_PANIC_CODE = 2

_NEVER = (
    "PULUMI_OPTION_*",
    "PULUMI_ENABLE_LEGACY_DIFF",
    "PULUMI_ENABLE_LEGACY_REFRESH_DIFF",
    "PULUMI_EXPERIMENTAL",
    "PULUMI_CONTINUE_ON_ERROR",
    "PULUMI_DEBUG_GRPC",
)
"""The first sets any flag, ``--target`` too. The last writes secrets to a file that stays."""

_REQUIRED_VERSION = VersionRequirement(
    tool="Pulumi",
    minimum=(3, 229, 0),
    allows_prerelease=True,
    expected_output="one such as v3.274.1",
    check_hint="Check that the pulumi on PATH is Pulumi's CLI",
    upgrade_hint="Install a newer Pulumi.",
)


def version_command(root: Path) -> Command:
    """Return the command that prints the version."""
    return Command(("pulumi", "version"), root, _ALWAYS, without=_NEVER)


def check_version_output(outcome: Outcome) -> None:
    """Raise `StepFailed` unless `version_command` printed a supported version on a line."""
    if reason := abnormal_end_reason(outcome, "pulumi version", "pulumi"):
        raise StepFailed(reason)
    lines = outcome.stdout.decode("utf-8", "replace").splitlines()
    versions = (parse_version(line) for line in lines)
    _REQUIRED_VERSION.check(next((version for version in versions if version), None))


def preview(
    place: Workplace, plan: Path, config_file: Path | None, *, refresh: bool, document: bool
) -> Command:
    """Return the preview, which saves its ``plan``. With ``refresh`` it is that of a repair.

    With ``document`` it prints the resources' options, and writes its events to a file beside the plan.
    """
    command = _command(place, ("preview", "--json"), *_refresh_flag(refresh))
    command = replace(command, appended=(plan,))
    command = _with_config_file(_with_file(command, "--save-plan", plan), config_file)
    if not document:
        return command
    command = _with_file(command, "--event-log", event_log(plan))
    return replace(
        command,
        argv=(*command.argv, "--show-sames", "--show-replacement-steps"),
        env={**command.env, **_WITH_DOCUMENT},
        appended=(event_log(plan), plan),
        crash_code=_PANIC_CODE,
        cut_all=(SECRET_TRIGGER_PANIC,),
        chatter=(SECRET_TRIGGER_PANIC,),
    )


def event_log(plan: Path) -> Path:
    """Return the file for the events of the preview that saves ``plan``."""
    return plan.with_name(f"{plan.name}-events")


def preview_for_a_person(place: Workplace, config_file: Path | None) -> Command:
    """Return the preview whose text is shown. Stack outputs may hold secrets that nobody marked."""
    command = _command(place, ("preview", "--diff", "--suppress-outputs"))
    return replace(_with_config_file(command, config_file), shown=True)


def refresh(place: Workplace, config_file: Path | None) -> Command:
    """Return the command that reads every object. It writes nothing, and takes no lock."""
    return _with_config_file(_command(place, ("refresh", "--preview-only", "--json")), config_file)


def up(
    place: Workplace,
    plan: Path | None,
    config_file: Path | None,
    watch: Callable[[str], None],
    *,
    refresh: bool,
) -> Command:
    """Return the deploy, which is held to ``plan``."""
    command = _command(place, ("up", "--yes", "--skip-preview", "--json"), *_refresh_flag(refresh))
    command = _with_config_file(
        _with_file(command, "--plan", plan) if plan else command, config_file
    )
    return replace(command, watch=watch, writes=True, cut_all=("violates plan",))


def config(place: Workplace, config_file: Path | None) -> Command:
    """Return the command that prints the stack's config, decrypted."""
    return quietly(
        _with_config_file(_command(place, ("config", "--json", "--show-secrets")), config_file)
    )


def decrypt(place: Workplace, secrets_file: Path) -> Command:
    """Return the command that decrypts the ciphertexts of a private stack file."""
    return _with_file(config(place, None), "--config-file", secrets_file)


def export(place: Workplace, *, decrypted: bool = False) -> Command:
    """Return the command that prints the state."""
    return quietly(
        _command(place, ("stack", "export", *(("--show-secrets",) if decrypted else ())))
    )


def export_for_outputs(place: Workplace, stack: str) -> Command:
    """Return the command that prints the decrypted state of ``stack``, which may be another one."""
    command = export(place, decrypted=True)
    return replace(command, argv=(*command.argv[:-1], f"--stack={stack}"))


def whoami(place: Workplace) -> Command:
    """Return the command that names the project's backend."""
    return quietly(
        Command(
            ("pulumi", "whoami", "--json", "--non-interactive"), place.directory, _ALWAYS, _NEVER
        )
    )


def quietly(command: Command) -> Command:
    """Keep a command's stderr out of the job log: it may fail, or another one reports the same."""
    return replace(command, tried=True)


def _refresh_flag(refresh: bool) -> tuple[str, ...]:
    return ("--refresh",) if refresh else ()


def _with_file(command: Command, flag: str, file: Path) -> Command:
    placeholders = {**command.placeholders, f"<{file.name}>": str(file)}
    return replace(command, argv=(*command.argv, f"{flag}={file}"), placeholders=placeholders)


def _with_config_file(command: Command, config_file: Path | None) -> Command:
    if config_file is None:
        return command
    return replace(
        _with_file(command, "--config-file", config_file), env={**command.env, **_KEY_FROM_STATE}
    )


def _command(place: Workplace, words: tuple[str, ...], *last: str) -> Command:
    tuning = private_tmpdir_env(place.private)
    return Command(
        (
            "pulumi",
            *words,
            "--non-interactive",
            "--color=never",
            f"--stack={place.stack.name}",
            *last,
        ),
        place.directory,
        _ALWAYS,
        without=(*_NEVER, *tuning),
        tuning=tuning,
    )
