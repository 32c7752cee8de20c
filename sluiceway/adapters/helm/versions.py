"""Checks the versions of helm and its diff plugin, and knows which versions have bugs.

A parameter named ``outcome`` is that of a command that prints a version.
"""

from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import commands
from sluiceway.adapters.helm.errors import (
    explain_failure,
    explain_missing_plugin,
    plugin_install_command,
)
from sluiceway.adapters.versions import (
    ToolVersion,
    VersionRequirement,
    format_version,
    parse_version,
)
from sluiceway.processes import Outcome, Runner

_HELM_3 = 3
_HELM_4 = 4

_OLDEST_SAFE_HELM = (3, 18, 5)
"""Older versions work, but get a warning."""

API_VERSION_FIX = (4, 1, 1)
"""Before this, Helm 4 saw an object with a new apiVersion as another one, and deleted the old."""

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
    """Raise ``StepFailed`` unless helm printed a supported version."""
    if outcome.ended != "exited":
        raise StepFailed(explain_failure(outcome, "helm version"))
    _REQUIRED_HELM.check(_read_version(outcome), outcome.exit_code)


def require_plugin(workplace: Workplace) -> None:
    """Raise ``StepFailed`` if the diff plugin is unusable. A success is cached for other stacks."""
    command = commands.plugin_version(workplace.root)
    if command.argv in workplace.shared:
        return

    outcome = workplace.runner.run(command)
    is_unrecorded = outcome.replayed and succeeded(outcome) and not outcome.stdout
    version = _read_version(outcome)
    if is_unrecorded or (version and not version.is_older_than(commands.OLDEST_PLUGIN)):
        workplace.shared[command.argv] = True
        return

    # The command that installs the plugin depends on helm's major version.
    helm_version = _read_version(workplace.runner.run(commands.helm_version(workplace.root)))
    helm_major = helm_version.major if helm_version else None
    if outcome.ended != "exited":
        raise StepFailed(explain_failure(outcome, "helm diff version"))
    if version is None and (reason := explain_missing_plugin(outcome, helm_major)):
        raise StepFailed(reason)
    _plugin_requirement(helm_major).check(version, outcome.exit_code)


def _plugin_requirement(helm_major: int | None) -> VersionRequirement:
    install = plugin_install_command(helm_major)
    return VersionRequirement(
        tool=commands.PLUGIN_NAME,
        minimum=commands.OLDEST_PLUGIN,
        expected_output=f"one like {format_version(commands.OLDEST_PLUGIN)}",
        check_hint="Check that HELM_PLUGINS contains databus23/helm-diff",
        upgrade_hint=f"Run `helm plugin uninstall diff`, then {install}.",
        names={"tool": commands.PLUGIN_NAME},
    )


def is_helm_3(outcome: Outcome) -> bool:
    """Check for Helm 3, which renders and applies differently from Helm 4."""
    version = _read_version(outcome)
    return version is not None and version.major == _HELM_3


def version_with_api_version_bug(outcome: Outcome) -> str | None:
    """Return helm's version if that version deletes an object whose apiVersion changes."""
    version = _read_version(outcome)
    if version and version.major == _HELM_4 and version.is_older_than(API_VERSION_FIX):
        return f"v{format_version(version.numbers)}"
    return None


def known_bug_warning(outcome: Outcome) -> str:
    """Return a warning if this version of helm has a known bug, or else an empty string."""
    if buggy_version := version_with_api_version_bug(outcome):
        return (
            f"warning: helm {buggy_version} deletes an object whose apiVersion changes, so such a "
            f"row is refused. Install v{format_version(API_VERSION_FIX)} or newer."
        )

    version = _read_version(outcome)
    if version is None or not version.is_older_than(_OLDEST_SAFE_HELM):
        return ""
    if version.numbers == (3, 18, 0):
        bug = "renders some charts wrongly: it treats the number 0 in values as true"
    else:
        bug = "has known security flaws in how it reads charts"
    return (
        f"warning: helm v{format_version(version.numbers)} {bug}. Install "
        f"v{format_version(_OLDEST_SAFE_HELM)} or newer."
    )


def _read_version(outcome: Outcome) -> ToolVersion | None:
    if not succeeded(outcome):
        return None
    return parse_version(outcome.stdout.decode("utf-8", "replace").strip())
