"""Explains why helm failed: unwraps its error, and looks up the cause in ``errors.yaml``.

Helm wraps errors in other errors, as in ``UPGRADE FAILED: pre-upgrade hooks failed: CAUSE``. The
wrappers are removed one by one from the start. Searching would not be safe, because the cause can
quote a webhook or a chart, whose text may look like one of helm's errors and contain a secret.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Literal, NamedTuple, cast

from sluiceway.adapters.exits import abnormal_end_reason, exit_code_reason
from sluiceway.adapters.helm import commands
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.known_errors import Match
from sluiceway.adapters.kubernetes.errors import conflicts
from sluiceway.adapters.kubernetes.errors.table import LOGIN_FAILED, NAME, ClusterErrorTables
from sluiceway.adapters.kubernetes.helm_ownership import adoption_advice
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.versions import format_version
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.processes import Outcome

CHART_FILE_PATTERN = r"[A-Za-z0-9_.][A-Za-z0-9_./+-]{0,300}"
"""The path of a file in a chart. A path with any other character is not shown."""

ERRORS = ClusterErrorTables(
    Path(__file__).with_name("errors.yaml"), parts={"file": CHART_FILE_PATTERN}
)

UndoState = Literal[
    "rolled-back", "uninstalled", "rollback-failed", "uninstall-failed", "nothing-to-go-back-to"
]
"""What helm reports about its attempt to undo a failed deploy."""


class _UndoText(NamedTuple):
    """The text that an ``UndoState`` adds to a reason."""

    description: str
    next_step: str = ""
    """Set if helm could not undo the deploy."""


_UNDO_TEXTS: dict[UndoState | None, _UndoText] = {
    None: _UndoText(""),
    "rolled-back": _UndoText("; the release was rolled back"),
    "uninstalled": _UndoText("; the release was uninstalled"),
    "rollback-failed": _UndoText(
        "; the rollback failed too",
        "Then preview again to see how to continue.",
    ),
    "uninstall-failed": _UndoText(
        "; uninstalling the release failed too",
        "Then preview again to see what is left and how to continue.",
    ),
    "nothing-to-go-back-to": _UndoText(
        "; no revision was ever deployed, so there was none to roll back to",
        "Then deploy again.",
    ),
}

_MAX_WRAPPERS = 16

# These patterns stay strings, so that they are compiled only if there is an error.
_ERROR_PREFIX = r"(?m)^Error: "
_LOGIN_ERROR = rf'[A-Za-z: ]{{1,100}} cluster unreachable: Get "[^"\n]*": {LOGIN_FAILED}'
_PLUGIN_EXITED = r'(?m)^Error: plugin "diff" exited with error\s*\Z'
_PLUGIN_NOT_EXECUTABLE = r"(?m)Error: fork/exec [^\n]*: (?P<cause>[a-z ]{1,60})$"

_PLUGIN_FATAL_LOG = r"(?m)^\d{4}/\d\d/\d\d \d\d:\d\d:\d\d (?!Error: Found duplicate key )"
"""The start of the diff plugin's fatal error. A whole manifest may follow."""

_PLUGIN_HELM_FAILED = (
    rf"Failed to (?:render chart|get release {NAME} in namespace {NAME}): "
    r"(?:exit status \d+|signal: [a-z ]+): "
)
"""The diff plugin puts this before the whole stderr of the helm that it ran."""

_ONE_LINE_LOG = (
    r"level=[A-Z]{1,10} |[IWEF](?:\d{4})? |coalesce\.go:\d+: warning: (?!.*\()|walk\.go:\d+: |"
    r"WARNING: Kubernetes configuration file |Flag --|"
    r"\d{4}/\d\d/\d\d \d\d:\d\d:\d\d Error: Found duplicate key |\Z"
)
"""The start of a log entry that has only one line. Other entries can quote multi-line values."""

_CONFLICT_HEADER = (
    rf"conflict occurred while applying object (?:{NAME})?/(?:(?P<object>{NAME})|[^\s]{{1,300}}) "
    rf"[A-Za-z0-9./-]+, Kind=(?P<kind>{NAME}): Apply failed with \d+ conflicts?: "
)
_CONFLICT_LINE = r"(?P<text>[^\n]*?)(?P<end> && |: (?!\.)|\n|\Z)"


@dataclass(frozen=True, slots=True)
class HelmError:
    """An error of helm, without its wrappers."""

    cause: str = field(repr=False)
    """This may contain values. Only what a pattern of ``errors.yaml`` captures may be shown."""
    undo_state: UndoState | None
    hook: str
    """The event of the hook that failed, such as ``pre-upgrade``."""
    names: Mapping[str, str]
    """The object, kind, file and line that the wrappers named."""


def explain_failure(
    outcome: Outcome, action: str, *, release: str = "", namespace: str = ""
) -> Reason:
    """Return why a command failed. ``action`` names it for the user, as in ``helm upgrade``."""
    if reason := abnormal_end_reason(outcome, action, "helm"):
        return reason
    if action.startswith("helm diff") and (reason := explain_missing_plugin(outcome)):
        return reason

    stack_names = {}
    if release:
        stack_names["release"] = release
    if namespace:
        stack_names["namespace"] = namespace
    return _explain_error(outcome, action, stack_names) or exit_code_reason(outcome, action)


def explain_dependency_build_failure(outcome: Outcome, chart_path: str) -> Reason:
    chart = chart_path if chart_path.isprintable() else "a chart"
    reason = explain_failure(outcome, f"helm dependency build in {chart}")
    if outcome.ended != "exited":
        return reason

    names = {**reason.names, "chart": chart}
    prefix = re.search(_ERROR_PREFIX, outcome.stderr)
    match = ERRORS.match(outcome.stderr[prefix.end() :], "dependency-build") if prefix else None
    if match:
        names |= match.names
        reason = replace(
            reason,
            what=f"{reason.what}: {match.entry.format_what(names)}",
            next_step=match.entry.format_next_step(),
            id=match.entry.id,
        )
    return replace(reason, kind="preparation-failed", names=names)


def explain_pull_failure(outcome: Outcome, target: HelmTarget) -> Reason:
    reason = explain_failure(outcome, f"helm pull of {target.chart}")
    prefix = re.search(_ERROR_PREFIX, outcome.stderr)
    match = ERRORS.match(outcome.stderr[prefix.end() :], "pull") if prefix else None
    if match is None or outcome.ended != "exited":
        return reason

    names = {**match.names, "chart": target.chart, "version": target.version or ""}
    return Reason(
        "preparation-failed",
        match.entry.format_what(names),
        match.entry.format_next_step(),
        outcome.exit_code,
        names=names,
        id=match.entry.id,
    )


def explain_missing_plugin(outcome: Outcome, helm_major: int | None = None) -> Reason | None:
    """Return a reason if a command failed because helm can't start the diff plugin."""
    if 'Error: unknown command "diff" for "helm"' in outcome.stderr.splitlines():
        cause = "helm has no command diff"
    elif match := re.match(_PLUGIN_NOT_EXECUTABLE, outcome.stderr):
        cause = match["cause"]
    else:
        return None
    return Reason(
        "tool-missing",
        f"{commands.PLUGIN_NAME} can't be started: {cause}",
        f"Run {plugin_install_command(helm_major)}; helm looks for it in HELM_PLUGINS.",
        names={"tool": commands.PLUGIN_NAME, "needed": format_version(commands.OLDEST_PLUGIN)},
    )


def plugin_install_command(helm_major: int | None) -> str:
    """Format the command that installs the diff plugin, or both if helm's version is unknown."""
    for_helm_3 = f"`{commands.INSTALL_PLUGIN}`"
    for_helm_4 = f"`{commands.INSTALL_PLUGIN} {commands.NO_VERIFY_FLAG}`"
    if helm_major is None:
        return f"{for_helm_3}, or with Helm 4 {for_helm_4}"
    return for_helm_3 if helm_major == commands.OLDEST_HELM[0] else for_helm_4


# Finding the error in stderr


def parse_undo_state(stderr: str) -> UndoState | None:
    error = parse_error(stderr)
    return error.undo_state if error else None


def parse_error(stderr: str) -> HelmError | None:
    """Find and unwrap helm's error. Return None if a line of a value could be mistaken for it."""
    plugin_exit = re.search(_PLUGIN_EXITED, stderr)
    text = stderr[: plugin_exit.start()] if plugin_exit else stderr

    # A login program writes to the same stderr, so in that case helm's error is the last one.
    _, separator, last_error = text.rpartition("\nError: ")
    if separator and re.match(_LOGIN_ERROR, last_error):
        return _unwrap(last_error)

    if plugin_exit and (fatal_log := re.search(_PLUGIN_FATAL_LOG, text)):
        return _unwrap(text[fatal_log.end() :])

    message = _find_first_error(text)
    return None if message is None else _unwrap(message)


def _find_first_error(stderr: str) -> str | None:
    """Return what follows the first ``Error: ``, unless that may be part of a logged value."""
    starts = [prefix.end() for prefix in re.finditer(_ERROR_PREFIX, stderr)]
    if not starts:
        return None

    earlier_lines = stderr[: starts[0]].splitlines()[:-1]
    if len(starts) > 1 and not all(re.match(_ONE_LINE_LOG, line) for line in earlier_lines):
        return None
    return stderr[starts[0] :]


def _unwrap(message: str) -> HelmError:
    undo_state = None
    names: dict[str, str] = {}
    for _ in range(_MAX_WRAPPERS):
        if plugin_wrapper := re.match(_PLUGIN_HELM_FAILED, message):
            message = _find_first_error(message[plugin_wrapper.end() :]) or ""
        elif wrapper := ERRORS.match(message, "wrappers"):
            message = wrapper.rest
            undo_state = undo_state or wrapper.entry.state
            names |= wrapper.names
        else:
            break

    hook = names.pop("hook", "")
    return HelmError(message, cast("UndoState | None", undo_state), hook, names)


# Wording the reason


def _explain_error(outcome: Outcome, action: str, stack_names: Mapping[str, str]) -> Reason | None:
    """Return a reason if the cause is known, or if helm reports what became of the release."""
    # The stderr of a helm that was killed by a signal is not trusted.
    error = parse_error(outcome.stderr) if (outcome.exit_code or 0) > 0 else None
    if error is None:
        return None
    match = ERRORS.match(error.cause)
    if match is None and error.undo_state is None:
        return None

    names = _collect_names(error, match, stack_names)
    if match:
        cause = match.entry.format_what({**stack_names, **names})
        next_step = _format_next_step(match, names, stack_names)
    else:
        cause = _describe_unknown_cause(names)
        next_step = "Fix the error that the job log shows."

    detail = match.entry.detail if match else None
    undo_text = _UNDO_TEXTS[error.undo_state]
    if undo_text.next_step:
        # The next step for a conflict is a repair, which deploys the whole release anyway.
        if detail != "conflict":
            next_step += f" {undo_text.next_step}"
        detail = "rollback-failed"

    description = f"{_describe_location(error)}{cause}{undo_text.description}"
    return Reason(
        "tool-error",
        f"{action} exited with code {outcome.exit_code}: {description}",
        next_step,
        exit_code=outcome.exit_code,
        detail=detail,
        names=names,
        id=match.entry.id if match else "",
    )


def _collect_names(
    error: HelmError, match: Match | None, stack_names: Mapping[str, str]
) -> dict[str, str]:
    """Merge the names that the wrappers and the cause mention."""
    names = dict(error.names)
    cause_names = match.names if match else {}

    # The cause may be about another object than the wrapper.
    names_an_object = "object" in cause_names and "policy" not in cause_names
    names_another_kind = "kind" in cause_names and cause_names["kind"] != names.get("kind")
    if names_an_object or names_another_kind:
        names.pop("kind", None)
        names.pop("object", None)
    names |= cause_names

    if match and match.entry.detail == "conflict":
        names |= _parse_conflict_names(match.rest)
    # A registry's URL has the host and the chart's path in separate groups.
    if "below" in names:
        names["chart"] += names.pop("below")
    if error.hook:
        names["hook"] = error.hook
    if match and match.entry.detail == "release-pending":
        names |= stack_names
    # Helm names only the annotation that differs, so the other release has the same name.
    if "owner_namespace" in names and "release" in stack_names:
        names.setdefault("owner", stack_names["release"])
    return names


def _format_next_step(
    match: Match, names: Mapping[str, str], stack_names: Mapping[str, str]
) -> str:
    release = stack_names.get("release", "RELEASE")
    namespace = stack_names.get("namespace", "NAMESPACE")
    if match.entry.id == "not-owned" and "owner" not in names:
        metadata = {"name": names["object"], "namespace": names.get("namespace")}
        unowned = LiveObject({"kind": names["kind"], "metadata": metadata})
        return adoption_advice([unowned], release, namespace)

    values = {**match.names, "tool": "helm", "release": release, "namespace": namespace}
    return match.entry.format_next_step(values)


def _describe_unknown_cause(names: Mapping[str, str]) -> str:
    if "kind" in names and "object" in names:
        return f"it failed at {names['kind']} {names['object']}"
    return "it failed with an error that Sluiceway does not know"


def _describe_location(error: HelmError) -> str:
    """Return a prefix that names the hook or the template in which the error occurred."""
    file = error.names.get("file", "")
    if file and "line" in error.names:
        file += f" (line {error.names['line']})"

    if error.hook and file:
        return f"in its {error.hook} hooks ({file}), "
    if error.hook:
        return f"in its {error.hook} hooks, "
    return f"in {file}, " if file else ""


def _parse_conflict_names(text: str) -> dict[str, str]:
    """Return the managers, fields and objects of the conflicts at the start of ``text``."""
    header_pattern = re.compile(_CONFLICT_HEADER)
    objects = []
    lines_by_kind = []
    position = 0
    while header := header_pattern.match(text, position):
        lines, position = _read_conflict_lines(text, header.end())
        lines_by_kind.append((header["kind"], lines))
        if header["object"]:
            objects.append(f"{header['kind']} {header['object']}")

    names = conflicts.parse_conflicts(lines_by_kind)
    if not objects:
        return names
    return {**names, "object": join_names(list(dict.fromkeys(objects)))}


def _read_conflict_lines(text: str, position: int) -> tuple[list[str], int]:
    """Return the lines of one object's conflicts, and the position after them."""
    line_pattern = re.compile(_CONFLICT_LINE)
    lines = []
    while line := line_pattern.match(text, position):
        if not conflicts.match_conflict_line(line["text"]):
            break
        lines.append(line["text"])
        position = line.end()
        if line["end"] != "\n":
            break
    return lines, position
