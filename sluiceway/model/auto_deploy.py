"""Decides whether ``autoDeploy`` allows deploying a row without an approval.

Each ``_check`` function yields the reasons why it does not. A reason completes the sentence "This
row needs an approval: …".
"""

import json
from collections.abc import Iterator, Sequence
from functools import lru_cache

from sluiceway.model.changes import Change
from sluiceway.model.facts import Collateral, Facts
from sluiceway.model.globs import make_glob, name_matches
from sluiceway.model.protection import is_change_protected, is_protected
from sluiceway.model.rows import Row
from sluiceway.model.show_values import ShowValues
from sluiceway.model.stacks import AutoDeployRule, Rules, Stack
from sluiceway.model.text import join_names

_MAX_SUGGESTED_PATHS = 5
_TRACKING_VERBS = {"import": "takes over", "forget": "forgets", "move": "moves"}


def find_need_for_approval(row: Row, stack: Stack, deploys_disabled_by: str = "") -> str | None:
    """Return the first reason why a person has to approve the row, or None if it qualifies."""
    if deploys_disabled_by:
        return f"`autoDeploy` does not apply under `{deploys_disabled_by}`"
    if stack.origin != "entry":
        return "`autoDeploy` does not apply to a stack without an entry in sluiceway.yaml"
    if row.destroys:
        return "`autoDeploy` never destroys a stack"
    if row.facts is None:
        return f"the adapter for {row.tool} does not report what `autoDeploy` needs to know"
    return next(_check_all(row, row.facts.with_effects(row.effects), stack.rules), None)


def _check_all(row: Row, facts: Facts, rules: Rules) -> Iterator[str]:
    # No item of `autoDeploy` can allow what the first two checks find.
    yield from _check_row(row, facts)
    for change in row.changes:
        yield from _check_change(change, facts, rules)

    items = rules.auto_deploy or ()
    for change in row.changes:
        if not any(_matches(item, change) for item in items):
            yield _explain_unmatched(change, items)

    for code_type in facts.code_types:
        if not any(_names_type(item, code_type) for item in items):
            yield (
                f"it runs code ({code_type}), and no item of `autoDeploy` names that type. "
                f"To allow it, add `{_write_item('create', code_type)}`"
            )
    yield from _check_collateral(facts, rules)


def _check_row(row: Row, facts: Facts) -> Iterator[str]:
    if facts.is_first_deploy:
        yield "`autoDeploy` never does a stack's first deploy"
    for effect in row.effects:
        if effect.is_work:
            yield f"it {effect.describe()}"
    if row.drift or row.refreshed or not row.changes:
        yield "`autoDeploy` never repairs drift"
    if facts.overwritten:
        yield f"it overwrites a change by hand to {join_names(facts.overwritten)}"
    if facts.taken_over:
        yield f"it takes over {join_names(facts.taken_over)}"
    if not row.covers_values:
        yield "its hash does not cover values"


def _check_change(change: Change, facts: Facts, rules: Rules) -> Iterator[str]:
    if is_change_protected(change, facts, rules):
        yield f"{change.address} is protected"
    if change.unchecked:
        yield f"{change.address} could not be checked yet"
    if change.tracking:
        yield f"it {_TRACKING_VERBS[change.tracking]} {change.address}"
    if change.holders:
        yield f"it takes over fields of {change.address} from {change.holders[0].manager}"
    if change.op == "update" and not _has_stated_keys(change):
        yield f"the update of {change.address} names no field that the code sets"


def _check_collateral(facts: Facts, rules: Rules) -> Iterator[str]:
    for address, objects in facts.collateral.items():
        if objects is None:
            yield f"what is deleted along with {address} can't be read"
        for obj in objects or ():
            if not _may_delete_collateral(obj, facts, rules):
                yield f"it deletes {obj.address} along with {address}"


def _may_delete_collateral(obj: Collateral, facts: Facts, rules: Rules) -> bool:
    """Check an object that is deleted as a side effect as if the row listed that delete."""
    if is_protected(rules, obj.type, obj.address):
        return False
    # A hook or a Job replaces its own earlier run, and an item already has to name its type.
    if obj.type in facts.code_types:
        return True
    delete = Change(obj.address, obj.type, obj.address, "delete")
    return any(_matches(item, delete) for item in rules.auto_deploy or ())


def _matches(item: AutoDeployRule, change: Change) -> bool:
    if not _matches_op_and_type(item, change):
        return False
    if change.op not in ("update", "replace") or item.paths is None:
        return True
    return _has_stated_keys(change) and not _list_unmatched_keys(change, item.paths)


def _has_stated_keys(change: Change) -> bool:
    """Check that the code sets at least one of the changed keys."""
    return not set(change.changed_keys).issubset(change.computed_keys)


def _matches_op_and_type(item: AutoDeployRule, change: Change) -> bool:
    if change.op not in item.ops:
        return False
    return change.op == "update" if item.type is None else name_matches(item.type, change.type)


def _names_type(item: AutoDeployRule, code_type: str) -> bool:
    """Check that the item's ``type`` matches, and consists of more than wildcards."""
    glob = item.type or ""
    return bool(glob.strip("*?/")) and name_matches(glob, code_type)


def _list_unmatched_keys(change: Change, patterns: tuple[str, ...]) -> list[str]:
    """Return the keys that the code sets, and that no pattern matches by index or by name."""
    is_listed = _compile_patterns(patterns)
    # The path of an edit has the names of list items, whereas a key has their indexes.
    matched_by_name: set[str] = set()
    unmatched_by_name: set[str] = set()
    for edit in change.edits:
        if is_listed(edit.path):
            matched_by_name.update(edit.keys)
        else:
            unmatched_by_name.update(edit.keys)

    # If the items of a list have shifted, one key can belong to several edits.
    exempt = (matched_by_name - unmatched_by_name).union(change.computed_keys)
    return [key for key in change.changed_keys if key not in exempt and not is_listed(key)]


@lru_cache(maxsize=256)
def _compile_patterns(patterns: tuple[str, ...]) -> ShowValues:
    return ShowValues(patterns)


def _explain_unmatched(change: Change, items: Sequence[AutoDeployRule]) -> str:
    subject = f"no item of `autoDeploy` matches the {change.op} of {change.address}"
    keys = _list_unmatched_keys(change, patterns=()) if change.op == "update" else []

    # Name only the keys that the closest item lacks.
    missing_keys = keys
    for item in items:
        if keys and item.paths is not None and _matches_op_and_type(item, change):
            missing_keys = min(missing_keys, _list_unmatched_keys(change, item.paths), key=len)
    if missing_keys:
        subject += f" ({join_names(missing_keys)})"

    paths = keys if len(keys) <= _MAX_SUGGESTED_PATHS else []
    return f"{subject}. To allow it, add `{_write_item(change.op, change.type, paths)}`"


def _write_item(op: str, object_type: str, paths: Sequence[str] = ()) -> str:
    """Write an item of ``autoDeploy`` as YAML."""
    glob = make_glob(object_type)
    fields = [f"op: {op}", f"type: {glob if glob.isidentifier() else json.dumps(glob)}"]
    if paths:
        fields.append(f"paths: {json.dumps(list(paths), ensure_ascii=False)}")
    return f"{{{', '.join(fields)}}}"
