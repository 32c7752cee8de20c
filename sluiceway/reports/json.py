"""Renders reports as JSON, format version 1.

Unlike the other formats, this one contains a row's data in full. Users' scripts depend on it, so
keys are never removed or renamed. A key without a value is omitted rather than null.
:mod:`sluiceway.reports.schema` describes each key, and the tests validate documents against it.
"""

import json
from collections.abc import Iterable, Mapping
from typing import Any

from sluiceway.model.changes import Change, Edit, Holder, Op, ShownValue, ValueLine
from sluiceway.model.effects import Effect
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import AwaitedOutput, Row, count_changes
from sluiceway.model.stacks import Problem, Stack
from sluiceway.reports.stack_listing import describe_stack
from sluiceway.reports.view import RowView

Document = dict[str, Any]

_FORMAT_VERSION = 1


def to_json(document: Mapping[str, Any]) -> str:
    """Serialise a document as ASCII, which survives any terminal, encoding and log."""
    text = json.dumps(document, indent=2, ensure_ascii=True)
    # In a GitHub log, `##[` starts a workflow command wherever it appears.
    return text.replace("##[", r"#\u0023[") + "\n"


def rows_document(rows: Iterable[Row], repository: str = "") -> Document:
    """Return the output of ``preview``, ``drift`` and ``deploy``."""
    # `refreshed` is added only here, because snapshots use `row_document` and store it elsewhere.
    stacks = [row_document(row) | _omit_none(refreshed=row.refreshed or None) for row in rows]
    return _omit_none(version=_FORMAT_VERSION, repository=repository or None, stacks=stacks)


def check_document(problems: Iterable[Problem], stacks: Iterable[Stack]) -> Document:
    """Return the output of ``check``."""
    return {
        "version": _FORMAT_VERSION,
        "problems": [_problem_document(problem) for problem in problems],
        "stacks": [stack.id for stack in stacks],
    }


def stacks_document(stacks: Iterable[Stack]) -> Document:
    """Return the output of ``stacks``."""
    return {"version": _FORMAT_VERSION, "stacks": [_stack_document(stack) for stack in stacks]}


def row_document(row: Row) -> Document:
    destination = {row.destination.kind: row.destination.name} if row.destination else {}
    drift = None if row.drift is None else [_drift_document(change) for change in row.drift]
    return _omit_none(
        stack=row.stack,
        tool=row.tool,
        target=row.target_name,
        **destination,
        state=row.state,
        hash=row.hash,
        seconds=round(row.seconds, 3),
        counts=count_changes(row.changes),
        changes=[_change_document(change) for change in row.changes],
        drift=drift,
        driftChecked=row.drift_checked,
        driftReason=_reason_document(row.drift_reason),
        effects=[_effect_document(effect) for effect in row.effects],
        notes=list(row.notes),
        reason=_reason_document(row.reason),
        excused=row.excused or None,
        running=row.running,
        waitsFor=[_awaited_document(awaited) for awaited in row.waits_for] or None,
        destroys=row.destroys or None,
        blockedBy=row.blocked_by,
        autoDeploy=row.auto_deploy,
        outcome=row.outcome,
        done=_done_document(row),
    )


def _change_document(change: Change) -> Document:
    return _omit_none(
        **_common_object_keys(change, change.op),
        replaceKeys=list(sorted_unique(change.replace_keys)),
        tracking=change.tracking,
        previousAddress=change.previous_address,
        values=[_value_document(value) for value in change.values] or None,
        edits=[_edit_document(edit) for edit in change.edits] or None,
        holders=[_holder_document(holder) for holder in change.holders] or None,
        unchecked=change.unchecked or None,
        computedKeys=list(sorted_unique(change.computed_keys)) or None,
        deferredKeys=list(sorted_unique(change.deferred_keys)) or None,
        valueLines=[_value_line_document(line) for line in change.value_lines] or None,
    )


def _drift_document(change: Change) -> Document:
    op: Op = "delete" if change.op == "delete" else "update"
    return _omit_none(
        **_common_object_keys(change, op),
        holders=[_holder_document(holder) for holder in change.holders],
        edits=[_edit_document(edit) for edit in change.edits] or None,
        valueLines=[_value_line_document(line) for line in change.value_lines] or None,
    )


def _common_object_keys(change: Change, op: Op) -> Document:
    return {
        "address": change.address,
        "type": change.type,
        "name": change.name,
        "op": op,
        "changedKeys": list(sorted_unique(change.changed_keys)),
    }


def _effect_document(effect: Effect) -> Document:
    return _omit_none(
        kind=effect.kind,
        address=effect.address or None,
        type=effect.type or None,
        name=effect.name or None,
        event=effect.event or None,
        paths=list(sorted_unique(effect.paths)) or None,
        objects=list(sorted_unique(effect.objects)) or None,
        text=effect.describe(),
    )


def _edit_document(edit: Edit) -> Document:
    return _omit_none(
        op=edit.op,
        path=edit.path,
        keys=list(edit.keys),
        values=[_value_document(value) for value in edit.values] or None,
        parts=list(edit.parts) or None,
    )


def _value_document(value: ShownValue) -> Document:
    return _omit_none(path=value.path, old=value.old, new=value.new)


def _value_line_document(line: ValueLine) -> Document:
    return _omit_none(
        op=line.op,
        path=line.path,
        old=line.old,
        new=line.new,
        block=list(line.block) or None,
        remark=line.remark,
        context=line.context or None,
    )


def _awaited_document(awaited: AwaitedOutput) -> Document:
    return _omit_none(stack=awaited.stack, output=awaited.output or None, cause=awaited.cause)


def _holder_document(holder: Holder) -> Document:
    return _omit_none(
        manager=holder.manager,
        operation=holder.operation,
        keys=list(sorted_unique(holder.keys)),
        subresource=holder.subresource,
        time=holder.time,
        edits=[_edit_document(edit) for edit in holder.edits] or None,
    )


def _reason_document(reason: Reason | None) -> Document | None:
    if reason is None:
        return None
    return _omit_none(
        kind=reason.kind,
        names=dict(reason.names),
        text=reason.text,
        exitCode=reason.exit_code,
        detail=reason.detail,
    )


def _done_document(row: Row) -> Document | None:
    if row.outcome is None:
        return None
    done = RowView(row).done
    return {"applied": done["applied"], "deleted": done["deleted"]}


def _problem_document(problem: Problem) -> Document:
    return _omit_none(
        file=problem.file, line=problem.line, key=problem.key, problem=problem.problem
    )


def _stack_document(stack: Stack) -> Document:
    return _omit_none(
        stack=stack.id,
        path=stack.path,
        tool=stack.tool,
        target=stack.target,
        options=dict(stack.options),
        **describe_stack(stack),
    )


def _omit_none(**items: object) -> Document:
    return {key: value for key, value in items.items() if value is not None}
