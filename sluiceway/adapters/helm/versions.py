"""Checks the versions of helm and of its diff plugin."""

from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import commands
from sluiceway.adapters.helm.errors import failed, how_to_install, no_plugin
from sluiceway.adapters.versions import Version, dotted, read
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome, Runner

_API_VERSION_FIX = (4, 1, 1)
KEEPS_ON_NEW_API_VERSION = f"v{dotted(_API_VERSION_FIX)}"
"""Before this, Helm 4 took an object in another apiVersion for a new one, and deleted the old one after the update."""


def check(runner: Runner, root: Path) -> Reason | None:
    """Return why helm can't be used, or None: it can't be started, prints no version, or is too old."""
    return unfit(runner.run(commands.helm_version(root)))


def check_plugin(place: Workplace) -> Reason | None:
    """Return why the diff plugin can't be used, or None. Stacks with the same environment ask once."""
    command = commands.plugin_version(place.root)
    if command.argv in place.shared:
        return None
    outcome = place.runner.run(command)
    is_unrecorded = outcome.replayed and succeeded(outcome) and not outcome.stdout
    if is_unrecorded or _unfit_plugin(outcome, None) is None:
        place.shared[command.argv] = True
        return None
    helm = place.runner.run(commands.helm_version(place.root))  # the install command depends on it
    return _unfit_plugin(outcome, _version(helm))


def unfit(outcome: Outcome) -> Reason | None:
    """Return why the helm that printed its version can't be used, or None."""
    if outcome.ended != "exited":
        return failed(outcome, "helm version")
    version = _version(outcome)
    needed = f"v{dotted(commands.OLDEST_HELM)}"
    if version is None:
        return _unreadable("helm", needed, "Check that the helm on PATH is helm", outcome)
    if version.older_than(commands.OLDEST_HELM):
        return _too_old("helm", version, needed, "Install a newer helm.")
    return None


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
        or not version.older_than(_API_VERSION_FIX)
    ):
        return None
    return f"v{dotted(version.numbers)}"


def warning(outcome: Outcome) -> str:
    """Return what is known to be wrong with the helm that printed its version; empty for nothing."""
    if faulty := deleting_on_new_api_version(outcome):
        return (
            f"warning: helm {faulty} deletes an object whose apiVersion changes, so such a row is refused. "
            f"Install {KEEPS_ON_NEW_API_VERSION} or newer."
        )
    version = _version(outcome)
    if version is None or not version.older_than(commands.SOUND_HELM):
        return ""
    fault = (
        "renders some charts wrongly: it takes the number 0 in values for true"
        if version.numbers == (3, 18, 0)
        else "has known security faults in reading charts"
    )
    return f"warning: helm v{dotted(version.numbers)} {fault}. Install v{dotted(commands.SOUND_HELM)} or newer."


def _unfit_plugin(outcome: Outcome, helm: Version | None) -> Reason | None:
    version, major = _version(outcome), helm.major if helm else None
    needed = dotted(commands.OLDEST_PLUGIN)
    if version is None:
        if outcome.ended != "exited":
            return failed(outcome, "helm diff version")
        if missing := no_plugin(outcome, major):
            return missing
        return _unreadable(
            commands.PLUGIN_NAME,
            needed,
            "Check that HELM_PLUGINS holds databus23/helm-diff",
            outcome,
        )
    if version.older_than(commands.OLDEST_PLUGIN):
        fix = f"Run `helm plugin uninstall diff`, then {how_to_install(major)}."
        return _too_old(commands.PLUGIN_NAME, version, needed, fix)
    return None


def _version(outcome: Outcome) -> Version | None:
    if outcome.ended != "exited" or outcome.exit_code != 0:
        return None
    return read(outcome.stdout.decode("utf-8", "replace").strip())


def _unreadable(tool: str, needed: str, check_that: str, outcome: Outcome) -> Reason:
    return Reason(
        "unreadable-output",
        f"{tool} prints no version: expected one like {needed}",
        f"{check_that}, {needed} or newer.",
        exit_code=outcome.exit_code,
        names={"tool": tool, "needed": needed},
    )


def _too_old(tool: str, version: Version, needed: str, fix: str) -> Reason:
    return Reason(
        "tool-too-old",
        f"{tool} {version.written} is too old: {needed} or newer is needed",
        fix,
        names={"tool": tool, "found": version.written, "needed": needed},
    )
