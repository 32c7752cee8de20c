"""Why helm failed: unwraps its error, and looks the cause up in ``errors.yaml``.

Helm wraps one error in the next. The wrappers are taken off one by one from the start, because behind the cause come
texts of others (a webhook, a chart's ``fail``) that may look like helm's own.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Literal, cast

from sluiceway.adapters.exits import abnormal_end_reason, exit_code_reason
from sluiceway.adapters.helm import commands
from sluiceway.adapters.known_errors import Match
from sluiceway.adapters.kubernetes.errors import conflicts
from sluiceway.adapters.kubernetes.errors.table import LOGIN_FAILED, NAME, ClusterErrorTables
from sluiceway.adapters.kubernetes.helm_ownership import adoption_advice
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.versions import format_version
from sluiceway.model.phrases import DRIFT_OFFERS_REPAIR
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.processes import Outcome

FILE = r"[A-Za-z0-9_.][A-Za-z0-9_./+-]{0,300}"
"""A file of a chart, as helm names it. One with another character in its name is not shown."""

ERRORS = ClusterErrorTables(
    Path(__file__).with_name("errors.yaml"),
    parts={"file": FILE},
    phrases={"drift_offers_repair": [DRIFT_OFFERS_REPAIR.terminal]},
)

State = Literal[
    "rolled-back", "uninstalled", "rollback-failed", "uninstall-failed", "nothing-to-go-back-to"
]
"""What became of a release whose deploy failed, where helm says it."""

_AFTERMATH: dict[State | None, tuple[str, str]] = {
    None: ("", ""),
    "rolled-back": ("; the release was rolled back", ""),
    "uninstalled": ("; the release was uninstalled", ""),
    "rollback-failed": (
        "; the rollback failed too",
        " Then preview again: it says how to go on.",
    ),
    "uninstall-failed": (
        "; the uninstall of what it had installed failed too",
        " Then preview again: it says how to go on from what is left.",
    ),
    "nothing-to-go-back-to": (
        "; no revision was ever deployed, so there was none to go back to",
        " Then deploy again.",
    ),
}
"""How a reason ends in each state, and the step that is left where helm could not undo the deploy."""

_HEAD = r"(?m)^Error: "
_PLUGIN_ENDED = r'(?m)^Error: plugin "diff" exited with error\s*\Z'
_PLUGIN_LOG = r"(?m)^\d{4}/\d\d/\d\d \d\d:\d\d:\d\d (?!Error: Found duplicate key )"
"""How the diff plugin logs what ended it. A whole manifest may follow."""

_INNER_HELM = rf"Failed to (?:render chart|get release {NAME} in namespace {NAME}): (?:exit status \d+|signal: [a-z ]+): "  # noqa: E501
"""What the diff plugin puts before the whole stderr of the helm that it ran."""

_ONE_LINE_LOG = (
    r"level=[A-Z]{1,10} |[IWEF](?:\d{4})? |coalesce\.go:\d+: warning: (?!.*\()|walk\.go:\d+: |"
    r"WARNING: Kubernetes configuration file |Flag --|\d{4}/\d\d/\d\d \d\d:\d\d:\d\d Error: Found duplicate key |\Z"
)
"""How a log begins that surely is one line. Helm 3 writes values of several lines into some of its warnings."""

_MOST_WRAPPERS = 16

_CONFLICT = (
    rf"conflict occurred while applying object (?:{NAME})?/(?:(?P<object>{NAME})|[^\s]{{1,300}}) [A-Za-z0-9./-]+, "
    rf"Kind=(?P<kind>{NAME}): Apply failed with \d+ conflicts?: "
)
_CONFLICT_LINE = r"(?P<text>[^\n]*?)(?P<end> && |: (?!\.)|\n|\Z)"


@dataclass(frozen=True, slots=True)
class HelmError:
    """An error without its wrappers. ``cause`` may hold values: only the patterns of a table may cut from it.

    ``names`` are the object, kind, file and line that the wrappers named; ``hook`` is the event (``pre-upgrade``) of a
    hook that failed.
    """

    cause: str = field(repr=False)
    state: State | None
    hook: str
    names: Mapping[str, str]


def failed(outcome: Outcome, doing: str, *, release: str = "", namespace: str = "") -> Reason:
    """Return why a command failed; ``doing`` says what it was for (``helm upgrade``).

    ``release`` and ``namespace`` are what the command was about: the next step names them.
    """
    own = {key: name for key, name in (("release", release), ("namespace", namespace)) if name}
    return (
        abnormal_end_reason(outcome, doing, "helm")
        or (no_plugin(outcome) if doing.startswith("helm diff") else None)
        or _explained(outcome, doing, own)
        or exit_code_reason(outcome, doing)
    )


def dependency_build_failed(outcome: Outcome, chart: str) -> Reason:
    """Return why ``helm dependency build`` failed for the chart at a path."""
    named = chart if chart.isprintable() else "a chart"
    reason = failed(outcome, f"helm dependency build in {named}")
    if outcome.ended != "exited":
        return reason
    names = {**reason.names, "chart": named}
    head = re.search(_HEAD, outcome.stderr)
    if head and (match := ERRORS.match(outcome.stderr[head.end() :], "dependency-build")):
        names |= match.names
        reason = replace(
            reason,
            what=f"{reason.what}: {match.entry.format_what(names)}",
            next_step=match.entry.format_next_step(),
            id=match.entry.id,
        )
    return replace(reason, kind="preparation-failed", names=names)


def how_to_install(major: int | None) -> str:
    """Return the command that installs the diff plugin with a helm of this major version; both where it isn't known."""
    old, new = f"`{commands.INSTALL}`", f"`{commands.INSTALL} {commands.UNSIGNED}`"
    return (
        f"{old}, with Helm 4 {new}"
        if major is None
        else old
        if major == commands.OLDEST_HELM[0]
        else new
    )


def no_plugin(outcome: Outcome, major: int | None = None) -> Reason | None:
    """Return the reason where a command failed because helm, of version ``major``, can't run the diff plugin."""
    if 'Error: unknown command "diff" for "helm"' in outcome.stderr.splitlines():
        cause = "helm knows no command diff"
    elif broken := re.match(r"(?m)Error: fork/exec [^\n]*: ([a-z ]{1,60})$", outcome.stderr):
        cause = broken[1]
    else:
        return None
    return Reason(
        "tool-missing",
        f"{commands.PLUGIN_NAME} can't be started: {cause}",
        f"Run {how_to_install(major)}; helm looks for it in HELM_PLUGINS.",
        names={"tool": commands.PLUGIN_NAME, "needed": format_version(commands.OLDEST_PLUGIN)},
    )


def state_of(stderr: str) -> State | None:
    """Return what became of the release, as far as helm said it."""
    error = read_error(stderr)
    return error.state if error else None


def read_error(stderr: str) -> HelmError | None:
    """Find helm's error in its stderr and unwrap it; None where a line of a value could be taken for it."""
    plugin = re.search(_PLUGIN_ENDED, stderr)
    text = stderr[: plugin.start()] if plugin else stderr
    _, head, last = text.rpartition("\nError: ")
    if head and re.match(
        rf'[A-Za-z: ]{{1,100}} cluster unreachable: Get "[^"\n]*": {LOGIN_FAILED}', last
    ):
        return _unwrapped(last)
    logged = re.search(_PLUGIN_LOG, text) if plugin else None
    cause = text[logged.end() :] if logged else _behind_head(text)
    return None if cause is None else _unwrapped(cause)


def _behind_head(text: str) -> str | None:
    """Return what follows the first ``Error: ``. Where there are several, only logs of one line may come before it."""
    heads = [found.end() for found in re.finditer(_HEAD, text)]
    if not heads:
        return None
    before = text[: heads[0]].splitlines()[:-1]
    sure = len(heads) == 1 or all(re.match(_ONE_LINE_LOG, line) for line in before)
    return text[heads[0] :] if sure else None


def _unwrapped(cause: str) -> HelmError:
    state, names = None, dict[str, str]()
    for _ in range(_MOST_WRAPPERS):
        if inner := re.match(_INNER_HELM, cause):
            cause = _behind_head(cause[inner.end() :]) or ""
        elif wrapper := ERRORS.match(cause, "wrappers"):
            cause, state = wrapper.rest, state or wrapper.entry.state
            names |= wrapper.names
        else:
            break
    return HelmError(cause, cast("State | None", state), names.pop("hook", ""), names)


def _explained(outcome: Outcome, doing: str, own: Mapping[str, str]) -> Reason | None:
    error = read_error(outcome.stderr) if (outcome.exit_code or 0) > 0 else None
    if error is None:
        return None
    match = ERRORS.match(error.cause)
    if match is not None:
        names, detail = _names(error, match, own), match.entry.detail
        cause, step = match.entry.format_what({**own, **names}), _next_step(match, names, own)
    elif error.state is not None:
        names, detail = _names(error, None, own), None
        at = f"at {names['kind']} {names['object']}" if {"kind", "object"} <= names.keys() else None
        cause, step = (
            f"it failed {at or 'for a reason that stands in the job log'}",
            "Mend what it was.",
        )
    else:
        return None
    ending, then = _AFTERMATH[error.state]
    if detail != "conflict":  # its repair deploys all of the release anyway
        step += then
    what = f"{doing} exited with code {outcome.exit_code}: {_where(error)}{cause}{ending}"
    return Reason(
        "tool-error",
        what,
        step,
        exit_code=outcome.exit_code,
        detail="rollback-failed" if then else detail,
        names=names,
        id=match.entry.id if match else "",
    )


def _names(error: HelmError, match: Match | None, own: Mapping[str, str]) -> dict[str, str]:
    """Join the names of the wrappers and of the cause; a wrapper's object goes where the cause is about another."""
    names, found, detail = (
        dict(error.names),
        match.names if match else {},
        match and match.entry.detail,
    )
    if ("object" in found and "policy" not in found) or found.get(
        "kind", names.get("kind")
    ) != names.get("kind"):
        names = {key: name for key, name in names.items() if key not in ("kind", "object")}
    names |= found
    if match and detail == "conflict":
        names |= _conflict_names(match.rest)
    if "below" in names:  # of a registry: its host and the chart's path
        names["chart"] += names.pop("below")
    if error.hook:
        names["hook"] = error.hook
    if detail == "release-pending":
        names |= own
    if "owner_namespace" in names and "release" in own:  # helm names only the mark that differs
        names.setdefault("owner", own["release"])
    return names


def _next_step(match: Match, names: Mapping[str, str], own: Mapping[str, str]) -> str:
    values = {**match.names, "tool": "helm", "release": "RELEASE", "namespace": "NAMESPACE", **own}
    if match.entry.id == "not-owned" and "owner" not in names:
        unmarked = LiveObject(
            {"kind": names["kind"], "metadata": {**names, "name": names["object"]}}
        )
        return adoption_advice([unmarked], values["release"], values["namespace"])
    return match.entry.format_next_step(values)


def _where(error: HelmError) -> str:
    names = error.names
    line = f" (line {names['line']})" if "line" in names else ""
    place = f"{names['file']}{line}" if "file" in names else ""
    if error.hook:
        return f"in its {error.hook} hooks{f' ({place})' if place else ''}, "
    return f"in {place}, " if place else ""


def _conflict_names(text: str) -> dict[str, str]:
    """Return the managers, the fields and the objects of the conflicts; what follows them is not read."""
    objects, found = [], []
    at = 0
    while conflict := re.compile(_CONFLICT).match(text, at):
        lines, at = _conflict_lines(text, conflict.end())
        found.append((conflict["kind"], lines))
        if conflict["object"]:
            objects.append(f"{conflict['kind']} {conflict['object']}")
    names = conflicts.parse_conflicts(found)
    return {**names, "object": join_names(list(dict.fromkeys(objects)))} if objects else names


def _conflict_lines(text: str, at: int) -> tuple[list[str], int]:
    """Return the lines of one object's conflicts, and where the next object's begin."""
    lines: list[str] = []
    while (line := re.compile(_CONFLICT_LINE).match(text, at)) and conflicts.match_conflict_line(
        line["text"]
    ):
        lines.append(line["text"])
        at = line.end()
        if line["end"] != "\n":
            break
    return lines, at
