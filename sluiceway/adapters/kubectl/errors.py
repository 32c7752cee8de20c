"""Explains why kubectl failed, by finding its error in stderr and looking it up in ``errors.yaml``.

Warnings and log lines come before the error. After it can come text that a webhook or a manifest
supplied, which may imitate another error. So patterns are matched only where the error starts.
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from itertools import pairwise
from pathlib import Path

from sluiceway.adapters.exits import abnormal_end_reason, exit_code_reason, tool_missing_reason
from sluiceway.adapters.kubernetes.errors.conflicts import parse_conflicts
from sluiceway.adapters.kubernetes.errors.table import LOGIN_FAILED, NAME, ClusterErrorTables
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome

ERRORS = ClusterErrorTables(Path(__file__).with_name("errors.yaml"))

# If there are several errors, kubectl omits the prefix `error: ` from all of them.
_ERROR_PREFIXES = (
    "Error from server",
    "Error in configuration: ",
    "error: ",
    "Unable to connect ",
    "resource mapping not found ",
    "panic: ",
    r'The (?:\S+ "|request is invalid|connection to the server )',
    'unable to (?:recognize|decode) "',
    "unable to recognize no matches ",
    'Get "',
    "Apply failed with ",
    "Operation cannot be fulfilled ",
    'admission webhook "',
    'invalid resource name "',
)
_ERROR_START = re.compile(f"^(?:{'|'.join(_ERROR_PREFIXES)})", re.MULTILINE)

_DIFF_PROGRAM_MISSING = 'error: failed to run "diff": executable file not found'

_MAX_LOGIN_ERROR_LENGTH = 4000

_CONFLICT_WARNING = (
    # The header of a log line. A recording omits its date.
    rf"(?m)^W(?:\d{{4}})? [^\]\n]{{1,80}}\] "
    rf"Object \([A-Za-z0-9./-]+, Kind=({NAME}): ({NAME})\) keeps changing"
)
"""The warning before a conflict in ``kubectl diff``. Nothing else names the object."""

_INVENTORY_NAME = "sluiceway-[0-9a-f]{16}"


def explain_failure(
    outcome: Outcome, action: str, object_names: Mapping[str, str] | None = None
) -> Reason:
    """Return why a command failed. ``action`` names the command, for example ``kubectl diff``.

    ``object_names`` supplies the ``kind`` and the ``object`` for an error that names neither.
    """
    return (
        abnormal_end_reason(outcome, action, "kubectl")
        or _explain_known_error(outcome, action, object_names or {})
        or exit_code_reason(outcome, action)
    )


def split_errors(outcome: Outcome) -> list[Outcome]:
    """Return one outcome for each error of a command that continued after its first."""
    starts = _find_error_starts(outcome.stderr) or [0]
    return [
        replace(outcome, stderr=outcome.stderr[start:end])
        for start, end in pairwise([*starts, None])
    ]


def is_webhook_down(reason: Reason) -> bool:
    """Check whether the API server could not reach an admission or conversion webhook."""
    return reason.id in ("webhook-down", "conversion-webhook-down")


def describe_exit(action: str, exit_code: int | None, cause: str) -> str:
    return f"{action} exited with code {exit_code}: {cause}"


def describe_cause(error_id: str, names: Mapping[str, str]) -> str:
    """Describe a known error without the command that failed."""
    cause = ERRORS[error_id].format_what(names)
    if _is_about_inventory(names):
        return f"{cause}; this ConfigMap is the stack's inventory, which prune needs"
    return cause


def _explain_known_error(
    outcome: Outcome, action: str, object_names: Mapping[str, str]
) -> Reason | None:
    starts = _find_error_starts(outcome.stderr)
    if not starts:
        return None
    first_error = outcome.stderr[starts[0] :]
    last_error = outcome.stderr[starts[-1] :]
    if first_error.startswith(_DIFF_PROGRAM_MISSING):
        return tool_missing_reason("diff")

    match = ERRORS.match(first_error)
    # A failed login program prints first, so kubectl's own error is then the last one.
    if match is None and re.search(LOGIN_FAILED, last_error[:_MAX_LOGIN_ERROR_LENGTH]):
        match = ERRORS.match(last_error, "access")
    if match is None:
        return None

    entry = match.entry
    if entry.id == "conflict":
        names = _parse_conflict(warnings=outcome.stderr[: starts[0]], conflicts=match.rest)
    else:
        names = {**match.names, **object_names}

    what = describe_exit(action, outcome.exit_code, describe_cause(entry.id, names))
    next_step = entry.format_next_step({**names, "tool": "kubectl"})
    if _is_about_inventory(names):
        next_step = _next_step_for_inventory(next_step, names)
        names["inventory"] = names["object"]
    return Reason(
        "tool-error",
        what,
        next_step,
        exit_code=outcome.exit_code,
        detail=entry.detail,
        names=names,
        id=entry.id,
    )


def _find_error_starts(stderr: str) -> list[int]:
    return [match.start() for match in _ERROR_START.finditer(stderr)]


def _parse_conflict(warnings: str, conflicts: str) -> dict[str, str]:
    """Return the names of the managers, the fields and, if a warning names it, the object."""
    lines = conflicts.split("\n")
    objects = re.findall(_CONFLICT_WARNING, warnings)
    if not objects:
        # An unknown object may be a Secret, whose keys must not be shown.
        return parse_conflicts([("Secret", lines)])

    kind, name = objects[-1]
    return {**parse_conflicts([(kind, lines)]), "object": f"{kind} {name}"}


def _is_about_inventory(names: Mapping[str, str]) -> bool:
    """Check whether the refused object is the inventory, which is in no manifest."""
    is_config_map = names.get("resource") == "configmaps" or names.get("kind") == "ConfigMap"
    return is_config_map and re.fullmatch(_INVENTORY_NAME, names.get("object", "")) is not None


def _next_step_for_inventory(usual_step: str, names: Mapping[str, str]) -> str:
    if names.get("verb") == "delete":
        return "Grant the permission: a destroy deletes the stack's inventory too."
    if "verb" in names:
        return (
            "Grant the permission: a stack with prune needs get, list, create and patch on "
            "ConfigMaps (see Permissions in the docs)."
        )
    if "quota" in names:
        return "Make room for one more ConfigMap in the ResourceQuota."
    return (
        f"{usual_step} Add the required metadata with the options inventoryLabels and "
        "inventoryAnnotations."
    )
