"""The JSON report, version 1. It is the row's data in full, where the other reports word and fold it.

Others build on it: :mod:`sluiceway.reports.schema` describes each key, and the tests hold every document to that.
A key without a value is left out, never null.
"""

import json
from collections.abc import Iterable, Mapping
from typing import Any

from sluiceway.model.changes import Change, Edit, Holder, Op, ShownValue
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row, count_changes
from sluiceway.model.stacks import Problem, Stack
from sluiceway.reports.view import RowView

Document = dict[str, Any]


def to_json(document: Mapping[str, Any]) -> str:
    """Return a document as it is printed: ASCII only, so that any terminal, encoding and log can carry it.

    A GitHub log reads ``##[`` as the start of a command wherever it stands, so it is written with an escape.
    """
    text = json.dumps(document, indent=2, ensure_ascii=True)
    return text.replace("##[", r"#\u0023[") + "\n"


def rows_document(rows: Iterable[Row]) -> Document:
    """Return what ``preview``, ``drift`` and ``deploy`` print."""
    return {"version": 1, "stacks": [row_document(row) for row in rows]}


def check_document(problems: Iterable[Problem], stacks: Iterable[Stack]) -> Document:
    """Return what ``check`` prints."""
    found = [
        _present(file=it.file, line=it.line, key=it.key, problem=it.problem) for it in problems
    ]
    return {"version": 1, "problems": found, "stacks": [stack.id for stack in stacks]}


def stacks_document(stacks: Iterable[Stack]) -> Document:
    """Return what ``stacks`` prints."""
    found = [
        _present(stack=it.id, path=it.path, tool=it.tool, options=dict(it.options)) for it in stacks
    ]
    return {"version": 1, "stacks": found}


def row_document(row: Row) -> Document:
    """Return one stack's part of :func:`rows_document`."""
    done = RowView(row).done if row.outcome else None
    return _present(
        stack=row.stack,
        tool=row.tool,
        **({row.destination.kind: row.destination.name} if row.destination else {}),
        state=row.state,
        hash=row.hash,
        seconds=round(row.seconds, 3),
        counts=count_changes(row.changes),
        changes=[_change(change) for change in row.changes],
        drift=None if row.drift is None else [_drift(change) for change in row.drift],
        driftChecked=row.drift_checked,
        driftReason=row.drift_reason and _reason(row.drift_reason),
        notes=list(row.notes),
        reason=row.reason and _reason(row.reason),
        excused=row.excused or None,
        running=row.running,
        outcome=row.outcome,
        done=done and {"applied": done["applied"], "deleted": done["deleted"]},
    )


def _present(**keys: object) -> Document:
    """Return the keys that are not None, in their order."""
    return {key: value for key, value in keys.items() if value is not None}


def _change(change: Change) -> Document:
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


def _drift(change: Change) -> Document:
    return _present(
        **_object(change, "delete" if change.op == "delete" else "update"),
        holders=[_holder(holder) for holder in change.holders],
        edits=_edits(change.edits),
    )


def _object(change: Change, op: Op) -> Document:
    keys = list(sorted_unique(change.changed_keys))
    return {
        "address": change.address,
        "type": change.type,
        "name": change.name,
        "op": op,
        "changedKeys": keys,
    }


def _edits(edits: Iterable[Edit]) -> list[Document] | None:
    return [
        _present(
            op=it.op,
            path=it.path,
            keys=list(it.keys),
            values=_values(it.values),
            parts=list(it.parts) or None,
        )
        for it in edits
    ] or None


def _values(values: Iterable[ShownValue]) -> list[Document] | None:
    return [_present(path=it.path, old=it.old, new=it.new) for it in values] or None


def _holder(holder: Holder) -> Document:
    return _present(
        manager=holder.manager,
        operation=holder.operation,
        keys=list(sorted_unique(holder.keys)),
        subresource=holder.subresource,
        time=holder.time,
        edits=_edits(holder.edits),
    )


def _reason(reason: Reason) -> Document:
    return _present(
        kind=reason.kind,
        names=dict(reason.names),
        text=reason.text,
        exitCode=reason.exit_code,
        detail=reason.detail,
    )
