"""Why kubectl failed: finds its error in stderr, and looks it up in ``errors.yaml``."""

import re
from collections.abc import Mapping
from dataclasses import replace
from itertools import pairwise
from pathlib import Path

from sluiceway.adapters.exits import abnormal_end_reason, exit_code_reason, tool_missing_reason
from sluiceway.adapters.kubernetes.errors import conflicts
from sluiceway.adapters.kubernetes.errors.table import LOGIN_FAILED, NAME, ClusterErrorTables
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome

ERRORS = ClusterErrorTables(Path(__file__).with_name("errors.yaml"))

_HEAD = re.compile(
    r"^(?:Error from server|Error in configuration: |error: |Unable to connect |resource mapping not found |panic: |"
    r'The (?:\S+ "|request is invalid|connection to the server )|unable to (?:recognize|decode) "|Get "|'
    r'Apply failed with |Operation cannot be fulfilled |admission webhook "|invalid resource name ")',
    re.MULTILINE,
)
"""How the line begins that says why kubectl failed. Warnings and logs come before it, and after it the texts of others
(a webhook, a manifest) that may look like another such line: so patterns are matched there and nowhere else. Where
there are several errors, none begins with ``error: ``."""

_NO_DIFF_PROGRAM = 'error: failed to run "diff": executable file not found'

_CONFLICTING_OBJECT = (
    rf"(?m)^W(?:\d{{4}})? [^\]\n]{{1,80}}\] "  # a recording leaves the date out
    rf"Object \([A-Za-z0-9./-]+, Kind=({NAME}): ({NAME})\) keeps changing"
)
"""The warning before a conflict in ``kubectl diff``: the only place that names the object."""


def failed(outcome: Outcome, doing: str, about: Mapping[str, str] | None = None) -> Reason:
    """Return why a command failed; ``doing`` says what it was for (``kubectl diff``).

    ``about`` names the kind and the object that the error is about, where kubectl does not.
    """
    return (
        abnormal_end_reason(outcome, doing, "kubectl")
        or _explained(outcome, doing, about or {})
        or exit_code_reason(outcome, doing)
    )


def is_webhook_down(reason: Reason) -> bool:
    """Check whether the API server could not reach an admission or conversion webhook."""
    return reason.id in ("webhook-down", "conversion-webhook-down")


def describe_exit(doing: str, exit_code: int | None, cause: str) -> str:
    return f"{doing} exited with code {exit_code}: {cause}"


def describe_cause(error_id: str, names: Mapping[str, str]) -> str:
    """Describe a known error without the command that failed."""
    cause = ERRORS[error_id].format_what(names)
    if _is_about_inventory(names):
        return f"{cause}; that is the stack's own inventory, the ConfigMap that prune needs"
    return cause


def each_error(outcome: Outcome) -> list[Outcome]:
    """Split the outcome of a command that went on after an error into one for each error."""
    starts = [head.start() for head in _HEAD.finditer(outcome.stderr)] or [0]
    return [
        replace(outcome, stderr=outcome.stderr[start:end])
        for start, end in pairwise([*starts, None])
    ]


def _explained(outcome: Outcome, doing: str, about: Mapping[str, str]) -> Reason | None:
    heads = [head.start() for head in _HEAD.finditer(outcome.stderr)]
    if not heads:
        return None
    before, first, last = (
        outcome.stderr[: heads[0]],
        outcome.stderr[heads[0] :],
        outcome.stderr[heads[-1] :],
    )
    if first.startswith(_NO_DIFF_PROGRAM):
        return tool_missing_reason("diff")
    match = ERRORS.match(first)
    if match is None and re.search(LOGIN_FAILED, last[:4000]):
        match = ERRORS.match(last, "access")
    if match is None:
        return None
    entry = match.entry
    names = (
        _conflict_names(before, match.rest) if entry.id == "conflict" else {**match.names, **about}
    )
    what = describe_exit(doing, outcome.exit_code, describe_cause(entry.id, names))
    step = entry.format_next_step({**names, "tool": "kubectl"})
    if _is_about_inventory(names):
        step = _next_step_for_inventory(step, names)
        names = {**names, "inventory": names["object"]}
    return Reason("tool-error", what, step, outcome.exit_code, entry.detail, names, id=entry.id)


def _conflict_names(before: str, rest: str) -> Mapping[str, str]:
    """Return the managers, the fields and, where kubectl names it, the object. An unnamed one may be a Secret."""
    kind, name = (re.findall(_CONFLICTING_OBJECT, before) or [("Secret", "")])[-1]
    names = conflicts.parse_conflicts([(kind, rest.split("\n"))])
    return {**names, "object": f"{kind} {name}"} if name else names


def _is_about_inventory(names: Mapping[str, str]) -> bool:
    """Check whether the refused object is the inventory, which is in no manifest."""
    kind = "ConfigMap" if names.get("resource") == "configmaps" else names.get("kind")
    name = names.get("object", "")
    return kind == "ConfigMap" and re.fullmatch("sluiceway-[0-9a-f]{16}", name) is not None


def _next_step_for_inventory(usual_step: str, names: Mapping[str, str]) -> str:
    if "verb" in names:
        return "Grant it: with prune a stack needs get, list, create and patch on ConfigMaps (docs: rights)."
    if "quota" in names:
        return "Make room for one more ConfigMap in the ResourceQuota."
    return f"{usual_step} Give it what is asked for with the options inventoryLabels and inventoryAnnotations."
