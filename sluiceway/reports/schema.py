"""Describes the JSON report: each TypedDict below is one definition of its JSON Schema.

``sluiceway schema output`` prints the schema, and ``schema/output.schema.json`` is a copy. Users
read the docstrings and descriptions, which also become ``docs/json.md``.
"""

from typing import Annotated, Any, Literal, NotRequired

# Pydantic supports the TypedDict of `typing` only from Python 3.12.
from typing_extensions import TypedDict

from sluiceway.model.changes import EditOp, Op, Tracking, ValueRemark
from sluiceway.model.effects import EffectKind
from sluiceway.model.reasons import Detail, Kind
from sluiceway.model.rows import Blocker, Outcome, State
from sluiceway.reports.json_schema import Doc, generate_schema

_TITLE = "What sluiceway prints with --format json, version 1"

# Rules about a row that a TypedDict can't express.
_PREVIEW_FAILED: dict[str, Any] = {"properties": {"state": {"const": "preview-failed"}}}
_ROW_RULES: list[dict[str, Any]] = [
    # A failed preview has a reason and no hash.
    {"if": _PREVIEW_FAILED, "then": {"required": ["reason"], "properties": {"hash": False}}},
    # These outcomes need a successful preview.
    {
        "if": {
            "properties": {"outcome": {"enum": ["deployed", "in-sync", "moved"]}},
            "required": ["outcome"],
        },
        "then": {"required": ["hash"], "not": _PREVIEW_FAILED},
    },
    # A failed drift check leaves nothing to approve.
    {
        "if": {"required": ["driftReason"]},
        "then": {"properties": {"driftChecked": {"const": False}, "hash": False}},
    },
]
_DEPENDENT_KEYS = {
    "drift": ["driftChecked"],
    "driftChecked": ["drift"],
    "driftReason": ["drift"],
    "outcome": ["done"],
    "done": ["outcome"],
}


def output_schema() -> dict[str, Any]:
    schema = generate_schema(RowsDocument | CheckDocument | StacksDocument, _TITLE)
    schema["$defs"]["Row"].update(allOf=_ROW_RULES, dependentRequired=_DEPENDENT_KEYS)
    return schema


Version = Annotated[
    Literal[1], Doc("The format's version. It increases when a field is removed or renamed.")
]
StackId = Annotated[str, Doc("A stack's id. It is opaque: never split it.")]
Address = Annotated[str, Doc("An object's address: opaque, and unique within one list.")]
Paths = Annotated[list[str], Doc("Field paths, sorted.")]
Count = Annotated[int, Doc("How many changes.", minimum=0)]
Tool = Annotated[str, Doc("The tool that deploys the stack, as sluiceway.yaml names it.")]
Target = Annotated[str, Doc("The stack's target, if its entry has targets.")]
ObjectType = Annotated[str, Doc("The object's kind.")]
ObjectName = Annotated[str, Doc("The object's name, or namespace/name.")]
DisplayedValue = Annotated[str, Doc("The value as displayed, shortened if long.")]


class CountsDocument(TypedDict):
    """The number of changes by op. A change with tracking also counts under tracking."""

    create: Count
    update: Count
    replace: Count
    delete: Count
    tracking: Count


class ValueDocument(TypedDict):
    """One value that dashboard.showValues allows. A side without a value is omitted."""

    path: Annotated[str, Doc("The field path.")]
    old: NotRequired[DisplayedValue]
    new: NotRequired[DisplayedValue]


class EditDocument(TypedDict):
    """One line of a row: an added, changed or removed field, or a reordered list."""

    op: Annotated[EditOp, Doc("What the deploy does; in drift, what was done outside the code.")]
    path: Annotated[str, Doc("The full path. List items appear by name if they have one.")]
    keys: Annotated[list[str], Doc("The changedKeys that this line covers, sorted.")]
    values: NotRequired[
        Annotated[
            list[ValueDocument],
            Doc("The values at or below path that dashboard.showValues allows."),
        ]
    ]
    parts: NotRequired[
        Annotated[list[str], Doc("The keys of a map that is added or removed as a whole.")]
    ]


Edits = Annotated[
    list[EditDocument], Doc("The same fields as lines of a row, if the adapter provides them.")
]


class ValueLineDocument(TypedDict):
    """One difference as --values shows it. Values are written for reading, and hold no secret."""

    op: Annotated[EditOp, Doc("What the deploy does; in drift, what a repair does.")]
    path: Annotated[str, Doc("It may lead into a JSON or YAML text. Empty for the whole object.")]
    old: NotRequired[Annotated[str, Doc("The value now, or a placeholder such as (secret).")]]
    new: NotRequired[Annotated[str, Doc("The value afterwards.")]]
    block: NotRequired[
        Annotated[
            list[str],
            Doc(
                "A diff or a tree. Each line starts with +, -, a space, or an ellipsis for a fold."
            ),
        ]
    ]
    remark: NotRequired[
        Annotated[
            ValueRemark,
            Doc("Whether a value that is not shown changes, or that layout or comments do."),
        ]
    ]
    context: NotRequired[Annotated[str, Doc("For an item of a set, its unchanged fields.")]]


ValueLines = Annotated[list[ValueLineDocument], Doc("Only with --values.")]


class HolderDocument(TypedDict):
    """Another field manager that owns fields."""

    manager: Annotated[str, Doc("The field manager's name.")]
    operation: Annotated[str, Doc("How it wrote: Apply or Update.")]
    subresource: NotRequired[
        Annotated[str, Doc("The subresource that it wrote to, such as scale.")]
    ]
    time: NotRequired[Annotated[str, Doc("When the manager last wrote, RFC 3339.")]]
    keys: Paths
    edits: NotRequired[Edits]


class ChangeDocument(TypedDict):
    """What a deploy would do to one object. Creates and deletes list no keys."""

    address: Address
    type: ObjectType
    name: ObjectName
    op: Annotated[Op, Doc("What happens to the object; none if only its tracking changes.")]
    changedKeys: Annotated[list[str], Doc("The paths of the fields that change, sorted.")]
    replaceKeys: Annotated[list[str], Doc("The paths that force the replacement, sorted.")]
    tracking: NotRequired[
        Annotated[
            Tracking,
            Doc("Whether the tool starts or stops managing the object, or gives it a new address."),
        ]
    ]
    previousAddress: NotRequired[Annotated[str, Doc("The address before a move.")]]
    values: NotRequired[
        Annotated[list[ValueDocument], Doc("The values that dashboard.showValues allows.")]
    ]
    edits: NotRequired[Edits]
    holders: NotRequired[
        Annotated[
            list[HolderDocument],
            Doc("Other owners of the changed fields, or the previous owner in a takeover."),
        ]
    ]
    unchecked: NotRequired[
        Annotated[bool, Doc("True if the cluster could not check the object yet.")]
    ]
    computedKeys: NotRequired[
        Annotated[list[str], Doc("The changedKeys that the code doesn't set, and become unknown.")]
    ]
    deferredKeys: NotRequired[
        Annotated[list[str], Doc("The changedKeys that the code sets to a value not known yet.")]
    ]
    valueLines: NotRequired[ValueLines]


class DriftDocument(TypedDict):
    """One object that was changed or deleted outside the code."""

    address: Address
    type: ObjectType
    name: ObjectName
    op: Annotated[
        Literal["update", "delete"],
        Doc("delete: the object is gone; update: fields of it changed."),
    ]
    changedKeys: Annotated[list[str], Doc("The paths of the fields that someone changed, sorted.")]
    holders: Annotated[
        list[HolderDocument], Doc("The owners of those fields, if the tool reports them.")
    ]
    edits: NotRequired[Edits]
    valueLines: NotRequired[ValueLines]


class EffectDocument(TypedDict):
    """One thing that a deploy does apart from its changes. The hash covers it."""

    kind: Annotated[EffectKind, Doc("What happens. Later versions may add kinds.")]
    address: NotRequired[Annotated[str, Doc("The object that it concerns.")]]
    type: NotRequired[
        Annotated[str, Doc("The object's kind. For run, the type that autoDeploy has to name.")]
    ]
    name: NotRequired[
        Annotated[str, Doc("The name of the code or the account. For files, the cause.")]
    ]
    event: NotRequired[Annotated[str, Doc("When the code runs, in the tool's word.")]]
    paths: NotRequired[Paths]
    objects: NotRequired[
        Annotated[list[Address], Doc("Further objects that it concerns, such as volume claims.")]
    ]
    text: Annotated[str, Doc("What the other formats say about it. The wording may change.")]


class AwaitedOutputDocument(TypedDict):
    """An output of another stack that a row waits for."""

    stack: StackId
    output: NotRequired[Annotated[str, Doc("The output's name, unless it is any of them.")]]
    cause: Annotated[
        Literal["missing", "changing"], Doc("It is not there yet, or a pending deploy changes it.")
    ]


class ReasonDocument(TypedDict):
    """Why something failed, in Sluiceway's own words."""

    kind: Annotated[Kind, Doc("What kind of failure it is.")]
    exitCode: NotRequired[
        Annotated[
            int, Doc("The tool's exit code, or the negative number of the signal that ended it.")
        ]
    ]
    detail: NotRequired[Annotated[Detail, Doc("The specific cause, if it was recognised.")]]
    names: Annotated[
        dict[str, str], Doc("The names that the reason is about. Never a field's value.")
    ]
    text: Annotated[str, Doc("The message and the next step.")]


class DoneDocument(TypedDict):
    """What a deploy did, even if it failed later."""

    applied: Annotated[list[Address], Doc("The objects that were applied, changed or not.")]
    deleted: Annotated[list[Address], Doc("The objects that were deleted.")]


class RowDocument(TypedDict):
    """One stack as preview, drift and deploy show it."""

    stack: StackId
    tool: Tool
    target: NotRequired[Target]
    context: NotRequired[
        Annotated[str, Doc("The kubeconfig context that was used, if it is known. Not hashed.")]
    ]
    workspace: NotRequired[
        Annotated[str, Doc("The workspace of a root module, unless it is default.")]
    ]
    state: Annotated[State, Doc("Whether there is something to deploy.")]
    hash: NotRequired[
        Annotated[
            str,
            Doc(
                "The hash to approve. Present only if the preview is complete and can be deployed.",
                pattern="^[0-9a-f]{16}$",
            ),
        ]
    ]
    seconds: Annotated[float, Doc("Wall time.", minimum=0)]
    counts: Annotated[CountsDocument, Doc("How many changes of each kind.")]
    changes: Annotated[
        list[ChangeDocument], Doc("What a deploy would change, in the order of the addresses.")
    ]
    drift: NotRequired[
        Annotated[
            list[DriftDocument],
            Doc("What changed outside the code, if a drift check was requested."),
        ]
    ]
    driftChecked: NotRequired[
        Annotated[bool, Doc("Whether the requested drift check was possible and succeeded.")]
    ]
    driftReason: NotRequired[
        Annotated[ReasonDocument, Doc("Why the drift check failed, if the preview did not.")]
    ]
    effects: NotRequired[
        Annotated[
            list[EffectDocument], Doc("What else a deploy would do. Only earlier releases omit it.")
        ]
    ]
    notes: Annotated[list[str], Doc("Remarks for the reader. They are not hashed.")]
    reason: NotRequired[Annotated[ReasonDocument, Doc("Why the preview or the deploy failed.")]]
    excused: NotRequired[
        Annotated[
            bool,
            Doc("True if nobody asked for this discovered stack, so it can't fail the run."),
        ]
    ]
    running: NotRequired[
        Annotated[bool, Doc("Whether the workloads were running. Only for a stack that waits.")]
    ]
    waitsFor: NotRequired[Annotated[list[AwaitedOutputDocument], Doc("Why the state is waiting.")]]
    destroys: NotRequired[Annotated[bool, Doc("True if the row retires its stack.")]]
    blockedBy: NotRequired[
        Annotated[Blocker, Doc("The key that keeps the row from being deployed. A note says why.")]
    ]
    autoDeploy: NotRequired[
        Annotated[bool, Doc("Whether the row needs no approval. Only for a stack with such rules.")]
    ]
    refreshed: NotRequired[
        Annotated[
            bool, Doc("True if the hash is that of a repair, even though drift may be empty.")
        ]
    ]
    outcome: NotRequired[Annotated[Outcome, Doc("How the deploy ended.")]]
    done: NotRequired[Annotated[DoneDocument, Doc("What the deploy did.")]]


class RowsDocument(TypedDict):
    """What preview, drift and deploy print."""

    version: Version
    repository: NotRequired[
        Annotated[str, Doc("The repository that the rows are of, if it is known.")]
    ]
    stacks: Annotated[list[RowDocument], Doc("One row for each stack, in the order of their ids.")]


class ProblemDocument(TypedDict):
    """One problem of sluiceway.yaml or of the files that a stack names."""

    file: Annotated[str, Doc("Relative to the root, with forward slashes.")]
    line: Annotated[int, Doc("1-based, or 0 if the line is unknown.", minimum=0)]
    key: Annotated[str, Doc("The key path; empty for the file itself.")]
    problem: Annotated[str, Doc("What is wrong, and what to do.")]


class CheckDocument(TypedDict):
    """What check prints. If there is a problem, stacks is empty."""

    version: Version
    problems: Annotated[list[ProblemDocument], Doc("Every problem, in the order of the file.")]
    stacks: Annotated[list[StackId], Doc("The ids of the stacks, in order.")]


class StackDocument(TypedDict):
    """One stack, as sluiceway.yaml declares it or as it was found."""

    stack: StackId
    path: Annotated[str, Doc("Relative to the root, with forward slashes.")]
    tool: Tool
    target: NotRequired[Target]
    options: Annotated[
        dict[str, Any], Doc("The tool's options that are set, spelled as in sluiceway.yaml.")
    ]
    dependsOn: NotRequired[Annotated[list[str], Doc("Also the stacks whose outputs it reads.")]]
    envFiles: NotRequired[Annotated[list[str], Doc("The target's env file, then its own.")]]
    set: NotRequired[Annotated[dict[str, Any], Doc("As written, with variables replaced.")]]
    protect: NotRequired[Annotated[list[str], Doc("With the inherited globs.")]]
    unprotect: NotRequired[Annotated[list[str], Doc("The addresses that are exempt.")]]
    hold: NotRequired[Annotated[str, Doc("Why it must not be deployed.")]]
    autoDeploy: NotRequired[Annotated[list[dict[str, Any]], Doc("The rules that apply to it.")]]
    destroy: NotRequired[Annotated[bool, Doc("True if it is to be destroyed.")]]


class StacksDocument(TypedDict):
    """What stacks prints."""

    version: Version
    stacks: Annotated[list[StackDocument], Doc("The stacks, in the order of their ids.")]
