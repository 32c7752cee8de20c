"""Hands over the values of a plan for ``--values``, with markers in place of the plan's marks.

A value is secret on both sides if it is marked on either. So is a copy that has lost its mark, and
a map that has a secret as a key.
"""

from collections.abc import Collection, Iterable, Sequence
from typing import Any

from sluiceway.adapters.json_trees import Tree, as_mapping, contains_true, get_child
from sluiceway.adapters.opentofu.code.hcl import Block
from sluiceway.adapters.opentofu.plan.arguments import Arguments
from sluiceway.adapters.opentofu.plan.attributes import ChangedPath, Sides, group_by_list
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.adapters.opentofu.plan.lists import (
    EMPTY_VALUES,
    drop_empty_attributes,
    is_set_of_blocks,
)
from sluiceway.adapters.opentofu.plan.secrets import ObjectSecrets, PlanSecrets
from sluiceway.adapters.opentofu.plan.unstated import find_blocks_for, is_argument
from sluiceway.model.paths import Path, write_path
from sluiceway.model.sides import MISSING, UNKNOWN, FieldSides, Sensitive, Unordered

_WRITE_ONLY_SUFFIX = "_wo"


def read_sides(
    planned: PlannedChange, plan_secrets: PlanSecrets, arguments: Arguments
) -> tuple[FieldSides, ...]:
    """Return the values of a change, without the old values of attributes that are computed."""
    if planned.change.op in ("delete", "none"):
        return ()

    change = planned.invocation if planned.is_action else planned.entry["change"]
    blocks = arguments.get_blocks(planned.entry) if planned.is_object else []
    reader = SideReader(Sides.from_change(change), plan_secrets.for_object(change), blocks)
    if planned.is_output:
        return (FieldSides(("value",), *reader.read_both(()), key=planned.change.name),)
    if planned.change.op != "create":
        computed = set(planned.change.computed_keys)
        paths = [changed for changed in planned.paths if write_path(changed.path) not in computed]
        return reader.read_fields(paths)

    attributes = reader.read_new_attributes()
    for name, value in attributes.items():
        is_unknown_argument = is_argument(blocks, name) and _is_unknown(value)
        if is_unknown_argument and not arguments.may_be_unknown(planned.entry, name):
            attributes[name] = None
    return (FieldSides((), after=_keep_stated(attributes, blocks)),)


def read_inputs(plan: Tree, secret_variables: Collection[str]) -> tuple[Any, ...]:
    """Return the values of the root module's variables, as ``Preview.inputs``."""
    variables = {}
    for name, variable in as_mapping(plan.get("variables")).items():
        value = get_child(variable, "value")
        if value not in (None, ""):
            variables[name] = Sensitive(value) if name in secret_variables else value
    return (variables,)


class SideReader:
    """Reads the values of one object. ``blocks`` is its code, which may be missing."""

    def __init__(self, sides: Sides, secrets: ObjectSecrets, blocks: Sequence[Block]) -> None:
        self._sides = sides
        self._secrets = secrets
        # A marked set of blocks makes the names of their attributes look like secrets.
        self._names_in_code = {name for block in blocks for name, _ in block.all_attributes()}

    def read_fields(self, paths: Iterable[ChangedPath]) -> tuple[FieldSides, ...]:
        """Return the values at changed paths. A list is handed over whole, to pair its items."""
        return tuple(
            FieldSides(path, *self.read_both(path), key=self._find_variable_name(path))
            for path in group_by_list(paths)
        )

    def read_both(self, path: Path) -> tuple[Any, Any]:
        sides = self._sides.get_descendant(path)
        before, after = self._mark(sides, is_after=False), self._mark(sides, is_after=True)

        are_lists = isinstance(before, list) and isinstance(after, list)
        if are_lists and is_set_of_blocks(sides.before, sides.after):
            old_blocks, new_blocks = drop_empty_attributes(before), drop_empty_attributes(after)
            if old_blocks != new_blocks:
                return Unordered(old_blocks), Unordered(new_blocks)
        return MISSING if before is None else before, MISSING if after is None else after

    def read_new_attributes(self) -> dict[str, Any]:
        """Return the object's attributes. Their names come from the schema, and are not secret."""
        attributes = {}
        for name in self._sides.child_keys():
            sides = self._sides.get_child(name)
            if self._sides.is_sensitive:
                sides = sides._replace(after_sensitive=True)
            attributes[str(name)] = self._mark(sides, is_after=True)
        return attributes

    def _mark(self, sides: Sides, *, is_after: bool) -> Any:
        """Return one side of a value with its markers, or None if it is not set."""
        value = sides.after if is_after else sides.before
        unknown_marks = sides.after_unknown if is_after else None
        if value is None and unknown_marks is not True:
            return None

        secret_keys = set(filter(self._is_secret_key, sides.child_keys()))
        has_secret_entry = not all(_is_unset(sides.get_child(key)) for key in secret_keys)
        if sides.is_sensitive or has_secret_entry or self._secrets.is_secret_value(value):
            return Sensitive(UNKNOWN if contains_true(unknown_marks) else value)
        if unknown_marks is True:
            return UNKNOWN

        if isinstance(value, list):
            items = map(sides.get_child, range(len(value)))
            return [self._mark(item, is_after=is_after) for item in items]
        if isinstance(value, dict):
            keys = [key for key in value | as_mapping(unknown_marks) if key not in secret_keys]
            children = {key: self._mark(sides.get_child(key), is_after=is_after) for key in keys}
            return {key: child for key, child in children.items() if child is not None}
        return value

    def _is_secret_key(self, key: str | int) -> bool:
        return key not in self._names_in_code and self._secrets.is_secret_key(key)

    def _find_variable_name(self, path: Path) -> str:
        """Return the ``name`` beside a ``value``, from which the runtime may guess a secret."""
        if path[-1] != "value":
            return ""
        parent = self._sides.get_descendant(path[:-1])
        names = [get_child(side, key) for key in ("name", "key") for side in parent.values]
        return next((name for name in names if isinstance(name, str)), "")


def _is_unset(sides: Sides) -> bool:
    is_empty = sides.before in EMPTY_VALUES and sides.after in EMPTY_VALUES
    return is_empty and not contains_true(sides.after_unknown)


def _is_unknown(value: Any) -> bool:
    return (value.value if isinstance(value, Sensitive) else value) is UNKNOWN


def _keep_stated(attributes: dict[str, Any], blocks: Sequence[Block]) -> dict[str, Any]:
    """Keep the attributes that ``blocks`` set. Without code, keep all that are not null."""
    stated: dict[str, Any] = {}
    for name, value in attributes.items():
        if not blocks or is_argument(blocks, name):
            # A plan never has the value of a write-only argument.
            is_set = any(name in block.attributes for block in blocks)
            is_write_only = is_set and name.endswith(_WRITE_ONLY_SUFFIX)
            stated[name] = Sensitive() if is_write_only else value
        elif nested_blocks := find_blocks_for(blocks, name):
            stated[name] = _keep_stated_in_blocks(value, nested_blocks)
    return {name: value for name, value in stated.items() if value is not None}


def _keep_stated_in_blocks(value: Any, blocks: Sequence[Block]) -> Any:
    if any(block.labels for block in blocks):
        return value
    if isinstance(value, list):
        return [_keep_stated_in_blocks(item, blocks) for item in value] or None
    return _keep_stated(value, blocks) if isinstance(value, dict) else value
