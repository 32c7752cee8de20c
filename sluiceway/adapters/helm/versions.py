"""Checks the versions of helm and of its diff plugin."""

from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import commands
from sluiceway.adapters.helm.errors import failed, how_to_install, no_plugin
from sluiceway.adapters.versions import (
    ToolVersion,
    VersionRequirement,
    format_version,
    parse_version,
)
from sluiceway.processes import Outcome, Runner

_API_VERSION_FIX = (4, 1, 1)
KEEPS_ON_NEW_API_VERSION = f"v{format_version(_API_VERSION_FIX)}"
"""Before this, Helm 4 took an object in another apiVersion for a new one, and deleted the old one after the update."""

_REQUIRED_HELM = VersionRequirement(
    tool="helm",
    minimum=commands.OLDEST_HELM,
    prefix="v",
    expected_output=f"one like v{format_version(commands.OLDEST_HELM)}",
    check_hint="Check that the helm on PATH is helm",
    upgrade_hint="Install a newer helm.",
    names={"tool": "helm"},
)


def require_helm(runner: Runner, root: Path) -> None:
    check_helm_version(runner.run(commands.helm_version(root)))


def check_helm_version(outcome: Outcome) -> None:
    """Raise `StepFailed` unless `helm version` printed a supported version."""
    if outcome.ended != "exited":
        raise StepFailed(failed(outcome, "helm version"))
    _REQUIRED_HELM.check(_version(outcome), outcome.exit_code)


def require_plugin(place: Workplace) -> None:
    """Raise `StepFailed` if the diff plugin is unusable. Stacks with one environment ask once."""
    command = commands.plugin_version(place.root)
    if command.argv in place.shared:
        return
    outcome = place.runner.run(command)
    is_unrecorded = outcome.replayed and succeeded(outcome) and not outcome.stdout
    version = _version(outcome)
    if is_unrecorded or (version and not version.is_older_than(commands.OLDEST_PLUGIN)):
        place.shared[command.argv] = True
        return

    # The command that installs the plugin depends on helm's major version.
    helm_version = _version(place.runner.run(commands.helm_version(place.root)))
    helm_major = helm_version.major if helm_version else None
    if outcome.ended != "exited":
        raise StepFailed(failed(outcome, "helm diff version"))
    if version is None and (reason := no_plugin(outcome, helm_major)):
        raise StepFailed(reason)
    _required_plugin(helm_major).check(version, outcome.exit_code)


def _required_plugin(helm_major: int | None) -> VersionRequirement:
    return VersionRequirement(
        tool=commands.PLUGIN_NAME,
        minimum=commands.OLDEST_PLUGIN,
        expected_output=f"one like {format_version(commands.OLDEST_PLUGIN)}",
        check_hint="Check that HELM_PLUGINS holds databus23/helm-diff",
        upgrade_hint=f"Run `helm plugin uninstall diff`, then {how_to_install(helm_major)}.",
        names={"tool": commands.PLUGIN_NAME},
    )


def is_helm_3(outcome: Outcome) -> bool:
    """Tell whether the helm that printed its version is Helm 3, which renders and applies otherwise than Helm 4."""
    version = _version(outcome)
    return version is not None and version.major == commands.OLDEST_HELM[0]


def deleting_on_new_api_version(outcome: Outcome) -> str | None:
    """Return the version that helm printed if that helm deletes an object whose apiVersion changes, else None."""
    version = _version(outcome)
    if (
        version is None
        or version.major != _API_VERSION_FIX[0]
        or not version.is_older_than(_API_VERSION_FIX)
    ):
        return None
    return f"v{format_version(version.numbers)}"


def warning(outcome: Outcome) -> str:
    """Return what is known to be wrong with the helm that printed its version; empty for nothing."""
    if faulty := deleting_on_new_api_version(outcome):
        return (
            f"warning: helm {faulty} deletes an object whose apiVersion changes, so such a row is refused. "
            f"Install {KEEPS_ON_NEW_API_VERSION} or newer."
        )
    version = _version(outcome)
    if version is None or not version.is_older_than(commands.SOUND_HELM):
        return ""
    fault = (
        "renders some charts wrongly: it takes the number 0 in values for true"
        if version.numbers == (3, 18, 0)
        else "has known security faults in reading charts"
    )
    return f"warning: helm v{format_version(version.numbers)} {fault}. Install v{format_version(commands.SOUND_HELM)} or newer."  # noqa: E501


def _version(outcome: Outcome) -> ToolVersion | None:
    if outcome.ended != "exited" or outcome.exit_code != 0:
        return None
    return parse_version(outcome.stdout.decode("utf-8", "replace").strip())
