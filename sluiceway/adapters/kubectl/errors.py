"""Why kubectl failed: our own words, with names cut from stderr by fixed patterns and checked."""

import re
from collections.abc import Mapping
from dataclasses import replace
from itertools import pairwise

from sluiceway.adapters.kubectl.misbuilt import MISBUILT
from sluiceway.adapters.kubernetes import replacing
from sluiceway.adapters.kubernetes.access import ACCESS, LOGIN_FAILED
from sluiceway.adapters.kubernetes.errors.conflicts import read
from sluiceway.adapters.kubernetes.errors.exits import missing, not_exited, unexplained
from sluiceway.adapters.kubernetes.errors.table import KEYS, NAME, ODD, Match, Pattern, Words, first_match
from sluiceway.adapters.kubernetes.invalid import with_fields
from sluiceway.adapters.kubernetes.refusals import REFUSALS, UNMAPPED_KIND
from sluiceway.adapters.kubernetes.wording import KIND_FIRST
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome

_HEAD = re.compile(
    r"^(?:Error from server|Error in configuration: |error: |Unable to connect |resource mapping not found |panic: |"
    r'The (?:\S+ "|request is invalid|connection to the server )|unable to (?:recognize|decode) "|Get "|'
    r'Apply failed with |Operation cannot be fulfilled |admission webhook "|invalid resource name ")',
    re.MULTILINE,
)
"""How the line begins that says why kubectl failed. Before it stand warnings and logs, behind it texts of others (a
webhook, a manifest) that may look like another such line: so every pattern is matched there, and nowhere else. Of
several errors none has ``error: `` before it."""

_TYPES = "string|numeric|boolean|list|map"
WRONG_TYPE = (
    "Put text in quotes where it looks like a number, `true` or `yes`, and leave them out for a number or boolean."
)

OTHER_NAMESPACE = "Leave options.namespace out where manifests write their own, or make them agree."

_PARTS = {
    "<refused>": r"<server>failed to (?:create typed patch|convert new) object \((?:<name>)?/(?P<object><name>); "
    r"[^,\n]{1,200}, Kind=(?P<kind><name>)\)",
    "<modified>": "<denies>Operation cannot be fulfilled on <name>",
    "<invalid>": r"<refuses>(?P<kind>[A-Za-z][A-Za-z0-9-]{0,62})(?:\.[a-z0-9.-]{1,253})? "
    rf'"(?:(?P<object><name>)|{ODD})" is invalid',
    "<refuses>": "(?:The |<server>)",
    "<denies>": r"(?:<server>|error: |The request is invalid: |<sentence>)?",
    # A webhook may give any words as the reason of its status.
    "<sentence>": r'Error from server \((?s:.){1,9000}?\): (?:error when [a-z]+ <path>: )?(?=admission webhook ")',
    "<unmapped>": r"(?:error: )?(?:unable to recognize <path>: |"
    r"resource mapping not found for name: <path> namespace: <path> from <path>: )",
    "<unusable>": "error: ",
    "<unanswered>": r"(?:Unable to connect to the server: |"
    r"(?:error: )?(?:unable to recognize <path>: |<validating>)?Get <path>: )",
    "<server>": r"Error from server(?: \([A-Za-z]{1,40}\))?: (?:error when [a-z ]{1,40} \"[^\"\n]{1,400}\": )?",
    "<validating>": "error validating <path>: error validating data: failed to download openapi: ",
    "<path>": r"\"[^\"\n]{0,400}\"",
    "<name>": NAME,
    "<end>": r"(?=$|\]$|, )",
}

CRASHED = Pattern(
    None,
    r"panic: runtime error: (?s:.){1,2000}?/cmd/diff\.",
    "it crashed, as it does where the cluster answers a new object with a conflict",
    "`kubectl apply --server-side --dry-run=server` of the manifests says which one, and why.",
)

SAME_NODE_PORT = Pattern(
    None,
    r"<server>duplicate nodePort: ",
    "two ports of one Service would have the same nodePort",
    "Give each its own. A port that the cluster has under another number counts too.",
)

_PATTERNS = (
    Pattern(
        "conflict",
        r'<denies>Apply failed with \d+ conflicts?: (?=conflicts? with ")',
        "another field manager ({managers}) holds {fields}that the manifests set",
        "Preview again: the row says who holds what now.",
    ),
    UNMAPPED_KIND,
    Pattern(
        # kubectl remembers for hours what the cluster served.
        "kind-unknown",
        r"<server>the server could not find the requested resource "
        r"\((?:get|patch) (?P<resource><name>) (?P<object><name>)\)",
        "the cluster no longer serves the version in which {object} ({resource}) is written",
        KIND_FIRST,
    ),
    Pattern(
        None,
        r'<modified> "(?P<inventory>sluiceway-[0-9a-f]{16})": the object has been modified',
        "the stack's inventory {inventory} was written in between: another deploy of the stack ran",
        "Preview again.",
    ),
    Pattern(
        None,
        r'<modified> "(?P<object><name>)": the object has been modified',
        "{object} was written by someone else in between",
        "Preview again.",
    ),
    *REFUSALS,
    *MISBUILT,
    # Not of a Secret, whose keys are not shown.
    Pattern(
        None,
        rf"<refused>(?<!Kind=Secret\)): (?:errors:\n  )?\.(?P<field>(?:[A-Za-z0-9_./-]|{KEYS}){{1,300}}): "
        rf"expected (?P<expected>{_TYPES})\b",
        "{field} of {kind} {object} is not of the type {expected}",
        WRONG_TYPE,
    ),
    Pattern(
        None,
        r"<refused> to proper version: [^\n]{0,300}: illegal base64 data ",
        "a value of {kind} {object} is not base64",
        "Encode what stands under data, or put it as text under stringData.",
    ),
    Pattern(
        None,
        r"<refused>(?:: [^\n]{1,400}(?:\n[^\n]{1,400})?: expected | to proper version: )",
        "a value of {kind} {object} is not of the type that its field has",
        "Which field and why stands in the job log.",
    ),
    Pattern(
        None,
        r"<denies>unable to decode <path>: json: cannot unmarshal [a-z]{1,20} into Go struct field "
        r"(?:[A-Za-z]{1,80}\.)?(?P<field>metadata\.[A-Za-z.]{1,80}) of type (?P<expected>[a-z]{1,20})\b",
        "a value in {field} is not of the type {expected}",
        WRONG_TYPE,
    ),
    Pattern(
        "denied",
        r"error: You must be logged in to the server|Error from server \(Unauthorized\)|"
        r"error: <validating>the server has asked for the client to provide credentials",
        "the cluster does not know the kubeconfig's user",
        "Log in again, or renew the credentials of the job.",
    ),
    Pattern(
        None,
        r'error: context "(?P<context>[\w.:/@-]{1,300})" does not exist',
        "the kubeconfig has no context {context}",
        "Name one of `kubectl config get-contexts` in options.context, or make the kubeconfig that has it.",
    ),
    Pattern(
        None,
        r'error: the namespace from the provided object "(?P<found><name>)" does not match the namespace '
        r'"(?P<namespace><name>)"',
        "an object names the namespace {found}, and the stack's option is {namespace}",
        OTHER_NAMESPACE,
    ),
    Pattern(
        None,
        r"error: open [^\n]{1,1000}/(?:LIVE|MERGED)-\d+/(?P<file>[A-Za-z0-9.:_-]{1,1000}): file name too long<end>",
        "kubectl diff writes each object to a file, and a name of the set is too long for one: {file}",
        "Shorten the object's name: together with its group, version, kind and namespace it may have 255 characters.",
    ),
    Pattern(
        None,
        r"<server>the server is currently unable to handle the request",
        "the server of a part of the cluster's API does not answer",
        "`kubectl get apiservices` tells which. Preview again when it is available.",
    ),
    Pattern(
        None,
        r"<server>failed to prune fields: failed to convert merged object to last applied version: ",
        "an object moves to another apiVersion and has a field that its old version lacks",
        "Deploy it in the new version without that field first, then add the field.",
    ),
    Pattern(
        None,
        r"<server>failed to create typed live object \((?:<name>)?/(?P<object><name>); [^,\n]{1,200}, "
        r"Kind=(?P<kind><name>)\)",
        "{kind} {object}, as the cluster has it, does not fit the schema of its kind any more",
        "Correct the field whose type changed with `kubectl edit`: no apply can.",
    ),
    SAME_NODE_PORT,
    CRASHED,
    *ACCESS,
    Pattern(
        None,
        r"<unanswered>|The connection to the server ",
        "the cluster can't be reached",
        "Check the kubeconfig, the context and the network of the job.",
    ),
)

_NO_DIFF_PROGRAM = re.compile(r'error: failed to run "diff": executable file not found')

_OBJECT = re.compile(
    rf"^W(?:\d{{4}})? [^\]\n]{{1,80}}\] "  # a recording leaves the date out
    rf"Object \([A-Za-z0-9./-]+, Kind=(?P<kind>{NAME}): (?P<object>{NAME})\) keeps changing",
    re.MULTILINE,
)

_INVENTORY = re.compile(r"ConfigMap sluiceway-[0-9a-f]{16}")


def failed(outcome: Outcome, doing: str, about: Mapping[str, str] | None = None) -> Reason:
    """Return why a command that did not end well failed; ``doing`` says what it was for (``kubectl diff``).

    ``about`` names the kind and the object that the error is about, where kubectl does not.
    """
    return not_exited(outcome, doing, "kubectl") or _exited(outcome, doing, about or {})


def each_error(outcome: Outcome) -> list[Outcome]:
    """Return the outcome of a command that went on behind its errors, once for each of them."""
    starts = [head.start() for head in _HEAD.finditer(outcome.stderr)] or [0]
    return [replace(outcome, stderr=outcome.stderr[start:end]) for start, end in pairwise([*starts, None])]


def _exited(outcome: Outcome, doing: str, about: Mapping[str, str]) -> Reason:
    heads = [head.start() for head in _HEAD.finditer(outcome.stderr)]
    if not heads:
        return unexplained(outcome, doing)
    said, last = outcome.stderr[heads[0] :], outcome.stderr[heads[-1] :]
    if _NO_DIFF_PROGRAM.match(said):
        return missing("diff")
    match = first_match(_PATTERNS, _PARTS, said)
    if match is None and re.search(LOGIN_FAILED, last[:4000]):
        match = first_match(ACCESS, _PARTS, last)
    if match is None:
        return unexplained(outcome, doing)
    match = replace(match, names={**with_fields(match), **about})
    return _of_inventory(_reason(match, outcome, doing, before=outcome.stderr[: heads[0]]))


def _reason(match: Match, outcome: Outcome, doing: str, *, before: str) -> Reason:
    pattern, names = match.pattern, match.names
    step = replacing.next_step(match).replace("<tool>", "kubectl")
    if pattern.detail == "conflict":
        objects = list(_OBJECT.finditer(before))
        names = _conflict_names(match.rest, objects[-1] if objects else None)
    return Reason(
        "tool-error",
        f"{doing} exited with code {outcome.exit_code}: {pattern.what.format_map(Words(names))}",
        step,
        exit_code=outcome.exit_code,
        detail=pattern.detail,
        names=names,
    )


def _of_inventory(reason: Reason) -> Reason:
    """Say that what is refused is the inventory, which stands in no manifest, and how to get it through."""
    names = reason.names
    kind = "ConfigMap" if names.get("resource") == "configmaps" else names.get("kind")
    if not _INVENTORY.fullmatch(f"{kind} {names.get('object')}"):
        return reason
    if "verb" in names:
        step = "Grant it: with prune a stack needs get, list, create and patch on ConfigMaps (docs: rights)."
    elif "quota" in names:
        step = "Make room for one more ConfigMap in the ResourceQuota."
    else:
        step = (
            f"{reason.next_step} Give it what is asked for with the options inventoryLabels and inventoryAnnotations."
        )
    what = f"{reason.what}; that is the stack's own inventory, the ConfigMap that prune needs"
    return replace(reason, what=what, next_step=step, names={**names, "inventory": names["object"]})


def _conflict_names(said: str, found: re.Match[str] | None) -> Mapping[str, str]:
    """Return the managers, the fields and, where kubectl names it, the object of a conflict.

    ``said`` is what follows the number of conflicts, ``found`` names the object before the error.
    """
    conflicts = read(said.split("\n"), secret=found is None or found["kind"] == "Secret")
    return {**conflicts.names(), **({"object": f"{found['kind']} {found['object']}"} if found else {})}
