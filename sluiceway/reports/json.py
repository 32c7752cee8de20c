"""The JSON report, version 1: the types of its documents, and how rows, problems and stacks become them.

Others build on them: a change here is a change of ``schema/output.schema.json``, which is generated from these types.
An optional that is absent is left out, never null.
"""

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Annotated, Any, Literal, NotRequired

from typing_extensions import TypedDict  # pydantic reads typing's own only from Python 3.12 on

from sluiceway.model.changes import Change, Edit, EditOp, Holder, Op, ShownValue, Tracking
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Detail, Kind, Reason
from sluiceway.model.rows import Outcome, Row, State, counts
from sluiceway.model.stacks import Problem, Stack
from sluiceway.reports.view import RowView


@dataclass(frozen=True, slots=True)
class Says:
    """What the JSON Schema says of a field beside its type; nothing is checked at run time."""

    description: str
    pattern: str | None = None
    minimum: int | None = None

    def __get_pydantic_json_schema__(self, schema: Any, handler: Any) -> dict[str, Any]:
        """Return the field's schema with these words in it; pydantic calls this, and only when one is generated."""
        own = {"description": self.description, "pattern": self.pattern, "minimum": self.minimum}
        return {**handler(schema), **{key: given for key, given in own.items() if given is not None}}


Version = Annotated[Literal[1], Says("The version of this form. It is raised when something is taken out or renamed.")]
Id = Annotated[str, Says("A stack's id. It is opaque: never split it.")]
Address = Annotated[str, Says("An object's address: opaque, and unique within one list.")]
Paths = Annotated[list[str], Says("Property paths, sorted.")]
Count = Annotated[int, Says("How many changes.", minimum=0)]
Tool = Annotated[str, Says("The tool that deploys the stack, as sluiceway.yaml names it.")]
KindOfObject = Annotated[str, Says("What kind of object it is, for people.")]
Name = Annotated[str, Says("The object's name, with its namespace in front where it has one, for people.")]
Text = Annotated[str, Says("The value as a person sees it, cut where it is long.")]


class CountsDocument(TypedDict):
    """How many changes of each kind; tracking counts those with tracking, whatever their op."""

    create: Count
    update: Count
    replace: Count
    delete: Count
    tracking: Count


class ValueDocument(TypedDict):
    """One value that dashboard.showValues lets out; a side that has no such value is left out."""

    path: Annotated[str, Says("The property path.")]
    old: NotRequired[Text]
    new: NotRequired[Text]


class EditDocument(TypedDict):
    """One line of a row: a field that is added, changed or removed, or a list whose items change places."""

    op: Annotated[EditOp, Says("What the deploy does; in drift, what was done outside the code.")]
    path: Annotated[str, Says("The whole path, with list items by their names where they have some.")]
    keys: Annotated[list[str], Says("The changedKeys that this line stands for, sorted.")]
    values: NotRequired[Annotated[list[ValueDocument], Says("What dashboard.showValues lets out at or below path.")]]
    parts: NotRequired[Annotated[list[str], Says("The keys of a map that is added or removed as a whole.")]]


Edits = Annotated[list[EditDocument], Says("The same fields as people read them, where the tool can tell.")]


class HolderDocument(TypedDict):
    """Who holds fields: another field manager."""

    manager: Annotated[str, Says("The field manager's name.")]
    operation: Annotated[str, Says("How it wrote: Apply or Update.")]
    subresource: NotRequired[Annotated[str, Says("Through which subresource it wrote, scale for one.")]]
    time: NotRequired[Annotated[str, Says("When the manager last wrote, RFC 3339.")]]
    keys: Paths
    edits: NotRequired[Edits]


class ChangeDocument(TypedDict):
    """What a deploy would do to one object. Creates and deletes list no keys."""

    address: Address
    type: KindOfObject
    name: Name
    op: Annotated[Op, Says("What happens to the object in the cluster; none where only what the tool tracks changes.")]
    changedKeys: Annotated[list[str], Says("The paths of the fields that change, sorted.")]
    replaceKeys: Annotated[list[str], Says("The paths that can't be changed in place, so that it is replaced; sorted.")]
    tracking: NotRequired[Annotated[Tracking, Says("What changes in the tool's own account of the object.")]]
    previousAddress: NotRequired[Annotated[str, Says("The address before a move.")]]
    values: NotRequired[Annotated[list[ValueDocument], Says("What dashboard.showValues lets out.")]]
    edits: NotRequired[Edits]
    holders: NotRequired[
        Annotated[
            list[HolderDocument],
            Says("Who holds fields that change; with tracking import, from whom it is taken over."),
        ]
    ]
    unchecked: NotRequired[Annotated[bool, Says("True where the cluster could not check the object yet.")]]


class DriftDocument(TypedDict):
    """What changed outside the code in one object: changed fields and their holders, or that it is gone."""

    address: Address
    type: KindOfObject
    name: Name
    op: Annotated[Literal["update", "delete"], Says("delete: the object is gone; update: fields of it changed.")]
    changedKeys: Annotated[list[str], Says("The paths of the fields that someone changed, sorted.")]
    holders: Annotated[list[HolderDocument], Says("Who holds those fields; empty where the tool can't tell.")]
    edits: NotRequired[Edits]


class ReasonDocument(TypedDict):
    """Why something failed, from a fixed list, in Sluiceway's own words."""

    kind: Annotated[Kind, Says("What kind of failure it is.")]
    exitCode: NotRequired[Annotated[int, Says("How the tool exited; a tool ended by a signal has minus its number.")]]
    detail: NotRequired[Annotated[Detail, Says("What was recognised in the tool's words.")]]
    names: Annotated[dict[str, str], Says("The names that the reason is about. Never a property value.")]
    text: Annotated[str, Says("The reason and the next step as a person reads them.")]


class DoneDocument(TypedDict):
    """What a deploy did, also where it failed later on."""

    applied: Annotated[list[Address], Says("The objects that were put out, changed or not.")]
    deleted: Annotated[list[Address], Says("The objects that were deleted.")]


class RowDocument(TypedDict):
    """One stack as preview, drift and deploy show it."""

    stack: Id
    tool: Tool
    state: Annotated[State, Says("Whether there is something to deploy.")]
    hash: NotRequired[
        Annotated[str, Says("What to approve: stands only where the diff is fresh and whole.", "^[0-9a-f]{16}$")]
    ]
    seconds: Annotated[float, Says("Wall time.", minimum=0)]
    counts: Annotated[CountsDocument, Says("How many changes of each kind.")]
    changes: Annotated[list[ChangeDocument], Says("What a deploy would change, in the order of the addresses.")]
    drift: NotRequired[Annotated[list[DriftDocument], Says("What changed outside the code, where that was asked.")]]
    driftChecked: NotRequired[Annotated[bool, Says("Whether drift was checked; false where it can't be, or failed.")]]
    driftReason: NotRequired[Annotated[ReasonDocument, Says("Why the drift check alone failed.")]]
    notes: Annotated[list[str], Says("What else a person should know; not part of the hash.")]
    reason: NotRequired[Annotated[ReasonDocument, Says("Why the preview or the deploy failed.")]]
    outcome: NotRequired[Annotated[Outcome, Says("How the deploy ended.")]]
    done: NotRequired[Annotated[DoneDocument, Says("What the deploy did.")]]


class RowsDocument(TypedDict):
    """What preview, drift and deploy print."""

    version: Version
    stacks: Annotated[list[RowDocument], Says("One row for each stack, in the order of their ids.")]


class ProblemDocument(TypedDict):
    """One problem of sluiceway.yaml or of the files that a stack names."""

    file: Annotated[str, Says("Relative to the root, with forward slashes.")]
    line: Annotated[int, Says("1-based; 0 where no line can be named.", minimum=0)]
    key: Annotated[str, Says("The key path; empty for the file itself.")]
    problem: Annotated[str, Says("What is wrong, and what to do.")]


class CheckDocument(TypedDict):
    """What check prints. Where there is a problem, stacks is empty."""

    version: Version
    problems: Annotated[list[ProblemDocument], Says("Every problem, in the order of the file.")]
    stacks: Annotated[list[Id], Says("The ids of the stacks, in order.")]


class StackDocument(TypedDict):
    """One stack as sluiceway.yaml declares it."""

    stack: Id
    path: Annotated[str, Says("Relative to the root, with forward slashes.")]
    tool: Tool
    options: Annotated[dict[str, Any], Says("The tool's options that are set, spelled as in sluiceway.yaml.")]


class StacksDocument(TypedDict):
    """What stacks prints."""

    version: Version
    stacks: Annotated[list[StackDocument], Says("The stacks, in the order of their ids.")]


def written(document: Mapping[str, Any]) -> str:
    """Return a document as it is printed: ASCII only, so that any terminal, encoding and log can carry it.

    A GitHub log reads ``##[`` as the start of a command wherever it stands, so it is written with an escape.
    """
    text = json.dumps(document, indent=2, ensure_ascii=True)
    return text.replace("##[", r"#\u0023[") + "\n"


def rows_document(rows: Iterable[Row]) -> RowsDocument:
    """Return what ``preview``, ``drift`` and ``deploy`` print."""
    return {"version": 1, "stacks": [row_document(row) for row in rows]}


def check_document(problems: Iterable[Problem], stacks: Iterable[Stack]) -> CheckDocument:
    """Return what ``check`` prints."""
    found = [ProblemDocument(file=it.file, line=it.line, key=it.key, problem=it.problem) for it in problems]
    return {"version": 1, "problems": found, "stacks": [stack.id for stack in stacks]}


def stacks_document(stacks: Iterable[Stack]) -> StacksDocument:
    """Return what ``stacks`` prints."""
    found = [StackDocument(stack=it.id, path=it.path, tool=it.tool, options=dict(it.options)) for it in stacks]
    return {"version": 1, "stacks": found}


def row_document(row: Row) -> RowDocument:
    """Return one stack's part of :func:`rows_document`."""
    done = RowView(row).done if row.outcome else None
    document: RowDocument = _present(
        stack=row.stack,
        tool=row.tool,
        state=row.state,
        hash=row.hash,
        seconds=round(row.seconds, 3),
        counts=counts(row.changes),
        changes=[_change(change) for change in row.changes],
        drift=None if row.drift is None else [_drift(change) for change in row.drift],
        driftChecked=row.drift_checked,
        driftReason=_reason(row.drift_reason),
        notes=list(row.notes),
        reason=_reason(row.reason),
        outcome=row.outcome,
        done=done and {"applied": done["applied"], "deleted": done["deleted"]},
    )
    return document


def _present(**keys: object) -> Any:
    """Return the keys that are not None, in their order. The tests hold each document to its strict schema."""
    return {key: value for key, value in keys.items() if value is not None}


def _change(change: Change) -> Any:
    return _present(
        **_object(change, change.op),
        replaceKeys=list(sorted_unique(change.replace_keys)),
        tracking=change.tracking,
        previousAddress=change.previous_address,
        values=_values(change.values),
        edits=_edits(change.edits),
        holders=[_holder(holder) for holder in change.holders] or None,
        unchecked=change.unchecked or None,
    )


def _drift(change: Change) -> Any:
    return _present(
        **_object(change, "delete" if change.op == "delete" else "update"),
        holders=[_holder(holder) for holder in change.holders],
        edits=_edits(change.edits),
    )


def _object(change: Change, op: Op) -> dict[str, object]:
    keys = list(sorted_unique(change.changed_keys))
    return {"address": change.address, "type": change.type, "name": change.name, "op": op, "changedKeys": keys}


def _edits(edits: Iterable[Edit]) -> list[EditDocument] | None:
    return [
        _present(op=it.op, path=it.path, keys=list(it.keys), values=_values(it.values), parts=list(it.parts) or None)
        for it in edits
    ] or None


def _values(values: Iterable[ShownValue]) -> list[ValueDocument] | None:
    return [_present(path=it.path, old=it.old, new=it.new) for it in values] or None


def _holder(holder: Holder) -> Any:
    return _present(
        manager=holder.manager,
        operation=holder.operation,
        keys=list(sorted_unique(holder.keys)),
        subresource=holder.subresource,
        time=holder.time,
        edits=_edits(holder.edits),
    )


def _reason(reason: Reason | None) -> Any:
    return reason and _present(
        kind=reason.kind, names=dict(reason.names), text=reason.text, exitCode=reason.exit_code, detail=reason.detail
    )
