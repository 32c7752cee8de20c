"""Builds every Pulumi command line, with the environment that it runs in."""

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import abnormal_end_reason
from sluiceway.adapters.private_files import private_tmpdir_env
from sluiceway.adapters.versions import VersionRequirement, parse_version
from sluiceway.processes import Command, Outcome

SECRET_TRIGGER_PANIC = "panic: attempt to encrypt value"  # noqa: S105 - an error message
"""Pulumi crashes with this if it has to print a secret ``replacementTrigger`` in a document."""
_PANIC_EXIT_CODE = 2

_BASE_ENV = {
    # A preview then prints a stream of events, like a deploy.
    "PULUMI_ENABLE_STREAMING_JSON_PREVIEW": "true",
    "PULUMI_SKIP_UPDATE_CHECK": "true",
}
# A preview then prints one document, and accepts --event-log as it does for the Automation API.
_DOCUMENT_ENV = {"PULUMI_ENABLE_STREAMING_JSON_PREVIEW": "false", "PULUMI_DEBUG_COMMANDS": "true"}
# A stack file without a key then gets the state's key, and not a new one that fits any passphrase.
_KEY_FROM_STATE_ENV = {"PULUMI_FALLBACK_TO_STATE_SECRETS_MANAGER": "true"}

_REMOVED_VARIABLES = (
    # These can set any flag, including --target.
    "PULUMI_OPTION_*",
    "PULUMI_ENABLE_LEGACY_DIFF",
    "PULUMI_ENABLE_LEGACY_REFRESH_DIFF",
    "PULUMI_EXPERIMENTAL",
    "PULUMI_CONTINUE_ON_ERROR",
    # This writes secrets to a file that stays behind.
    "PULUMI_DEBUG_GRPC",
)

_REQUIRED_VERSION = VersionRequirement(
    tool="Pulumi",
    minimum=(3, 229, 0),
    allows_prerelease=True,
    expected_output="one such as v3.274.1",
    check_hint="Check that the pulumi on PATH is Pulumi's CLI",
    upgrade_hint="Install a newer Pulumi.",
)


def version(root: Path) -> Command:
    return Command(("pulumi", "version"), root, _BASE_ENV, without=_REMOVED_VARIABLES)


def check_version_output(outcome: Outcome) -> None:
    """Raise ``StepFailed`` unless ``pulumi version`` printed a supported version on some line."""
    if reason := abnormal_end_reason(outcome, "pulumi version", "pulumi"):
        raise StepFailed(reason)
    lines = outcome.stdout.decode("utf-8", "replace").splitlines()
    first_version = next(filter(None, map(parse_version, lines)), None)
    _REQUIRED_VERSION.check(first_version)


def preview(
    workplace: Workplace, plan: Path, config_file: Path | None, *, refresh: bool, document: bool
) -> Command:
    """Return a preview that saves ``plan``. With ``refresh`` it previews a repair.

    With ``document`` it prints the resources' options, and writes its events to a file instead.
    """
    command = _stack_command(workplace, "preview", "--json", refresh=refresh)
    command = _add_file_flag(command, "--save-plan", plan)
    command = _add_config_file(command, config_file)
    if not document:
        return replace(command, appended=(plan,))

    command = _add_file_flag(command, "--event-log", event_log_path(plan))
    return replace(
        command,
        argv=(*command.argv, "--show-sames", "--show-replacement-steps"),
        env={**command.env, **_DOCUMENT_ENV},
        appended=(event_log_path(plan), plan),
        crash_code=_PANIC_EXIT_CODE,
        cut_all=(SECRET_TRIGGER_PANIC,),
        chatter=(SECRET_TRIGGER_PANIC,),
    )


def event_log_path(plan: Path) -> Path:
    return plan.with_name(f"{plan.name}-events")


def diff(workplace: Workplace, config_file: Path | None) -> Command:
    """Return the preview for the user. It omits outputs, which may be unmarked secrets."""
    command = _stack_command(workplace, "preview", "--diff", "--suppress-outputs")
    return replace(_add_config_file(command, config_file), shown=True)


def refresh(workplace: Workplace, config_file: Path | None) -> Command:
    """Return the command that reads every object. It writes nothing and takes no lock."""
    command = _stack_command(workplace, "refresh", "--preview-only", "--json")
    return _add_config_file(command, config_file)


def up(
    workplace: Workplace,
    plan: Path | None,
    config_file: Path | None,
    on_line: Callable[[str], None],
    *,
    refresh: bool,
) -> Command:
    """Return the deploy. With a ``plan``, Pulumi stops at the first step that departs from it."""
    command = _stack_command(workplace, "up", "--yes", "--skip-preview", "--json", refresh=refresh)
    if plan:
        command = _add_file_flag(command, "--plan", plan)
    command = _add_config_file(command, config_file)
    # The error for a violated plan goes on to quote both values.
    return replace(command, watch=on_line, writes=True, cut_all=("violates plan",))


def destroy(
    workplace: Workplace,
    config_file: Path | None,
    on_line: Callable[[str], None],
    *,
    run_program: bool,
) -> Command:
    """Return the command that deletes all that the state lists. Delete hooks need the program."""
    flags = ["--run-program"] if run_program else []
    command = _stack_command(workplace, "destroy", "--yes", "--skip-preview", "--json", *flags)
    return replace(_add_config_file(command, config_file), watch=on_line, writes=True)


def set_secret(workplace: Workplace, config_file: Path, key: str, secret: str) -> Command:
    """Return the command that encrypts a value into a private stack file."""
    command = _stack_command(workplace, "config", "set", "--secret", key)
    # Pulumi removes one line break from the end.
    return replace(_add_config_file(command, config_file), stdin=f"{secret}\n".encode())


def config(workplace: Workplace, config_file: Path | None) -> Command:
    """Return the command that prints the stack's decrypted config."""
    command = _stack_command(workplace, "config", "--json", "--show-secrets")
    return silence(_add_config_file(command, config_file))


def decrypt(workplace: Workplace, secrets_file: Path) -> Command:
    """Return the command that decrypts the ciphertexts in a private stack file."""
    return _add_file_flag(config(workplace, None), "--config-file", secrets_file)


def export(workplace: Workplace, *, decrypted: bool = False) -> Command:
    """Return the command that prints the state."""
    flags = ["--show-secrets"] if decrypted else []
    return silence(_stack_command(workplace, "stack", "export", *flags))


def export_for_outputs(workplace: Workplace, stack_name: str) -> Command:
    """Return the command that prints the decrypted state of any stack."""
    command = export(workplace, decrypted=True)
    *arguments, _own_stack_flag = command.argv
    return replace(command, argv=(*arguments, f"--stack={stack_name}"))


def whoami(workplace: Workplace) -> Command:
    """Return the command that prints the project's backend."""
    argv = ("pulumi", "whoami", "--json", "--non-interactive")
    return silence(Command(argv, workplace.directory, _BASE_ENV, without=_REMOVED_VARIABLES))


def silence(command: Command) -> Command:
    """Keep stderr out of the job log, if the command may fail or repeats another's error."""
    return replace(command, tried=True)


def _stack_command(workplace: Workplace, *arguments: str, refresh: bool = False) -> Command:
    argv = ["pulumi", *arguments, "--non-interactive", "--color=never"]
    argv.append(f"--stack={workplace.stack.name}")
    if refresh:
        argv.append("--refresh")
    tmpdir_env = private_tmpdir_env(workplace.private)
    return Command(
        tuple(argv),
        workplace.directory,
        _BASE_ENV,
        without=(*_REMOVED_VARIABLES, *tmpdir_env),
        tuning=tmpdir_env,
    )


def _add_file_flag(command: Command, flag: str, file: Path) -> Command:
    """Add a flag that names a private file, which recordings replace with a placeholder."""
    placeholders = {**command.placeholders, f"<{file.name}>": str(file)}
    return replace(command, argv=(*command.argv, f"{flag}={file}"), placeholders=placeholders)


def _add_config_file(command: Command, config_file: Path | None) -> Command:
    if config_file is None:
        return command
    command = _add_file_flag(command, "--config-file", config_file)
    return replace(command, env={**command.env, **_KEY_FROM_STATE_ENV})
