"""Finds the keys that change in one resource, and the values that a row may show for them."""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from sluiceway.adapters.json_trees import Tree, as_list, as_mapping, as_string, get_child
from sluiceway.adapters.pulumi.output.events import Step, is_provider, resource_name
from sluiceway.adapters.pulumi.output.properties import find_secret_paths, surely_differ
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.output.secrets import SafePath, Secrets
from sluiceway.model.changes import Change, Edit, EditOp, ShownValue
from sluiceway.model.order import natural_key, sorted_unique
from sluiceway.model.paths import Path, write_path
from sluiceway.model.show_values import to_shown_value
from sluiceway.model.trees import MISSING, changed_paths, get_at_path

_EDIT_OP_BY_DIFF_KIND: dict[str, EditOp] = {"add": "add", "delete": "remove"}


class ChangedKey(NamedTuple):
    """A property, setting or output that changes."""

    text: str
    op: EditOp = "change"
    value_path: Path | None = None
    """Where the value is among the inputs, unless it is secret."""
    forces_replace: bool = False
    known_path: Path = ()
    """Where the value, or the nearest one above it, is. It is empty for a setting."""


def find_changed_properties(step: Step, secrets: Secrets) -> list[ChangedKey]:
    """Return the properties that the provider reports as different."""
    keys = []
    for provider_path, diff_kind in _read_diff_kinds(step).items():
        safe_path = secrets.make_safe_path(step.urn, provider_path)
        op = _EDIT_OP_BY_DIFF_KIND.get(diff_kind.partition("-")[0], "change")
        # If the path was cut at a secret, what is added or removed lies inside of that secret.
        if safe_path.value_path is None and safe_path.text != provider_path:
            op = "change"
        forces_replace = diff_kind.endswith("-replace")
        keys.append(_make_key(safe_path, op, forces_replace=forces_replace))

    if not any(key.forces_replace for key in keys):
        for replace_key in as_list(step.metadata.get("keys")):
            safe_path = secrets.make_safe_path(step.urn, as_string(replace_key))
            keys.append(_make_key(safe_path, "change", forces_replace=True))

    # Keys that start with two underscores are the provider's own, and only shown as a last resort.
    return [key for key in keys if not key.text.startswith("__")] or keys


def _make_key(path: SafePath, op: EditOp, *, forces_replace: bool) -> ChangedKey:
    return ChangedKey(path.text, op, path.value_path, forces_replace, path.known_path)


def _read_diff_kinds(step: Step) -> dict[str, str]:
    """Map each changed path to a kind such as ``add-replace``, from the best source there is."""
    if detailed_diff := as_mapping(step.metadata.get("detailedDiff")):
        return {
            path: as_string(get_child(diff, "diffKind")) for path, diff in detailed_diff.items()
        }
    if names := as_list(step.metadata.get("diffs")):
        return {as_string(name): "" for name in names}
    if step.metadata.get("keys"):
        return {}
    paths = changed_paths(as_mapping(step.old.get("inputs")), as_mapping(step.new.get("inputs")))
    return {write_path(path[:1]): "" for path in paths}


def find_changed_settings(step: Step, options: ResourceOptions) -> Iterator[ChangedKey]:
    """Yield the settings that a deploy writes to the state, even if the object stays as it is."""
    for name in ("protect", "retainOnDelete"):
        if bool(step.old.get(name)) != bool(step.new.get(name)):
            yield ChangedKey(name, "add" if step.new.get(name) else "remove")
    if _explicit_provider(step.old) != _explicit_provider(step.new):
        yield ChangedKey("provider")
    if as_string(step.old.get("parent")) != as_string(step.new.get("parent")):
        yield ChangedKey("parent")
    for option in options.find_changes(step):
        yield ChangedKey(option.name, option.op, forces_replace=option.forces_replace)


def _explicit_provider(state: Tree) -> str:
    """Return the provider's URN, unless it is a default one, whose URN changes with its version."""
    urn = as_string(state.get("provider")).rpartition("::")[0]
    return "" if is_engine_provider(urn) else urn


def is_engine_provider(urn: str) -> bool:
    """Check whether the engine made this provider. A program may name one ``default-region``."""
    name = resource_name(urn)
    return is_provider(urn) and (name == "default" or name.startswith("default_"))


def find_new_secrets(step: Step, secrets: Secrets, old_paths: set[Path]) -> Iterator[ChangedKey]:
    """Yield the values that become secret. The state has them in clear text until a deploy."""
    is_unchanged = all(step.old.get(part) == step.new.get(part) for part in ("inputs", "outputs"))
    if is_unchanged or step.is_component or not step.may_have_secrets:
        return
    old_paths = old_paths | secret_paths_in_state(step.old)
    for path in secret_paths_in_state(step.new) - old_paths:
        was_inside_secret = any(path[:end] in old_paths for end in range(len(path)))
        if not was_inside_secret and get_at_path(step.old, path) is not MISSING:
            safe_path = secrets.make_safe_path(step.urn, write_path(path[1:]))
            yield ChangedKey(safe_path.text, known_path=safe_path.known_path)


def secret_paths_in_state(state: Tree) -> set[Path]:
    """Return the paths of a resource's secrets, each starting with ``inputs`` or ``outputs``."""
    return find_secret_paths({"inputs": state.get("inputs"), "outputs": state.get("outputs")})


def find_changed_outputs(root: Step, secret_outputs: Collection[str]) -> Iterator[ChangedKey]:
    """Yield the stack's outputs that change. An unknown one follows from another change."""
    old_outputs = as_mapping(root.old.get("outputs"))
    new_outputs = as_mapping(root.new.get("outputs"))
    for name in old_outputs | new_outputs:
        old, new = old_outputs.get(name), new_outputs.get(name)
        is_added = old is None and new is not None
        if not (is_added or surely_differ(old, new) or name in secret_outputs):
            continue

        op: EditOp = "change"
        if old is None:
            op = "add"
        elif new is None:
            op = "remove"
        yield ChangedKey(write_path(("outputs", name)), op, known_path=(name,))


def add_changed_keys(change: Change, keys: Sequence[ChangedKey]) -> Change:
    edits: dict[str, Edit] = {}
    # The first of two equal keys wins.
    for key in reversed(keys):
        edits[key.text] = Edit(key.op, key.text, (key.text,))
    return replace(
        change,
        changed_keys=sorted_unique(edits),
        replace_keys=sorted_unique(key.text for key in keys if key.forces_replace),
        edits=tuple(sorted(edits.values(), key=lambda edit: natural_key(edit.path))),
    )


def add_shown_values(
    change: Change,
    step: Step,
    secrets: Secrets,
    shows: Callable[[str], bool],
    is_random: Callable[[object], bool],
) -> Change:
    """Add the inputs that ``dashboard.showValues`` lists, unless they are secret or random."""
    if step.op not in ("update", "replace") or step.is_root:
        return change
    if not any(map(shows, change.changed_keys)):
        return change

    values: dict[str, ShownValue] = {}
    for key in find_changed_properties(step, secrets):
        if key.value_path is None or not shows(key.text):
            continue
        old = get_at_path(step.old.get("inputs"), key.value_path)
        new = get_at_path(step.new.get("inputs"), key.value_path)
        if old == new or any(secrets.must_hide(side) or is_random(side) for side in (old, new)):
            continue
        if value := to_shown_value(key.text, old, new):
            values[key.text] = value

    edits = tuple(
        replace(edit, values=(values[edit.path],)) if edit.path in values else edit
        for edit in change.edits
    )
    return replace(change, values=tuple(values.values()), edits=edits)
