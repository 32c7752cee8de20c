"""Turns the steps of a preview into the changes of a row.

Pulumi plans several steps for one resource: a replacement, for example, is a create, a replace and
a delete. A row has one change for each resource, and one for each old object that an earlier
replacement left behind.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from sluiceway.adapters.errors import UnknownStep, UnreadableOutput
from sluiceway.adapters.json_trees import as_mapping
from sluiceway.adapters.pulumi.changed_keys import (
    ChangedKey,
    add_changed_keys,
    find_changed_outputs,
    find_changed_properties,
    find_changed_settings,
    find_new_secrets,
    is_engine_provider,
    secret_paths_in_state,
)
from sluiceway.adapters.pulumi.output.events import Step, resource_name, resource_type
from sluiceway.adapters.pulumi.output.properties import has_unknown
from sluiceway.adapters.pulumi.output.resource_options import TRIGGER, ResourceOptions
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.model.changes import Change, Op, Tracking
from sluiceway.model.effects import Effect
from sluiceway.model.notes import REPEATS_EFFECT, Note
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path, write_path
from sluiceway.model.text import join_names

READ_ONLY_OPS = ("same", "read", "discard", "refresh")
NEW_OBJECT_OPS = ("create-replacement", "import-replacement", "read-replacement")
"""The steps of a replacement that bring the new object."""
DYNAMIC_PROVIDER_INPUT = "__provider"
"""The input that contains a dynamic provider's serialised code."""

_OLD_OBJECT_OPS = ("delete-replaced", "discard-replaced")
_MAX_NAMES_IN_NOTE = 3

# Remarks say how a change is carried out. They are part of the seal, so changing one of these
# strings would invalidate open approvals. To reword a note, add to _NOTE_BY_REMARK.
DELETED_FIRST = "deleted before it is made anew"
_LEFT_OVER = "an old object, left over from a replacement in an earlier deploy"
_NO_LONGER_MANAGED = "only read from now on, and no longer managed"
_RETAINED = "the old object is kept (retainOnDelete)"
_WAS_ONLY_READ = "the old object was only read, and is kept"
_TAINTED = "replaced because it is tainted"
_WAS_NOT_READY = "did not become ready in an earlier deploy"
_STATE_ONLY = "only the state changes"
_HAS_UNKNOWNS = "some values are known only when deployed"
_MAY_BE_UNCHANGED = f"{_HAS_UNKNOWNS}, and it may turn out unchanged"
_RUNS = "the deploy runs"
_RUNS_HOOKS = f"{_RUNS} its hooks ({{}})"
_RUNS_DYNAMIC_PROVIDER = f"{_RUNS} the code of its dynamic provider"

_NOTE_BY_REMARK = {DELETED_FIRST: "deleted before it is recreated"}

StepsByOp = dict[str, Step]


@dataclass(frozen=True, slots=True)
class PlannedChange:
    """A change of the row, and the step that has its old and new state."""

    change: Change
    step: Step = field(repr=False)
    remarks: tuple[str, ...] = ()
    keys: Sequence[ChangedKey] = ()
    runs: tuple[Effect, ...] = ()
    """The project's own hooks, dynamic providers and plugins that deploying it runs."""

    @property
    def runs_locally(self) -> bool:
        """Whether code or a command runs, which can read any file of the checkout."""
        is_written = self.step.op != "same" and self.change.op != "none"
        return bool(self.runs) or (is_written and self.change.type.startswith("command:"))


@dataclass(frozen=True, slots=True)
class HiddenChanges:
    """What a deploy writes or runs although no step shows it."""

    options: ResourceOptions
    secret_outputs: Collection[str] = ()
    """The stack's outputs whose secret value changes."""
    provider_settings: Mapping[str, Collection[str]] = field(default_factory=dict)
    """The settings that change in the config files, by the URN of their provider."""
    adds_secret_trigger: bool = False
    """Whether some resource gets the stack's first secret replacement trigger."""
    has_local_plugins: bool = False


class GroupedSteps(NamedTuple):
    """The steps of a command, by the change that they belong to."""

    by_urn: dict[str, StepsByOp]
    leftovers: dict[str, Step]
    """Deletes of old objects from earlier replacements, by their address on the row."""


def plan_changes(
    steps: Sequence[Step], secrets: Secrets, hidden: HiddenChanges
) -> list[PlannedChange]:
    """Return everything that a deploy of these finished steps does."""
    grouped = group_steps(step for step in steps if not is_engine_provider(step.urn))
    refreshed_secrets = _find_secret_paths_before_refresh(steps)

    changes = [_plan_leftover(address, step) for address, step in grouped.leftovers.items()]
    changes += _plan_default_providers(steps, hidden.provider_settings)
    root_steps = []
    for urn, steps_by_op in grouped.by_urn.items():
        if root := _find_root_step(steps_by_op):
            root_steps.append(root)
        elif change := _plan_resource(
            urn, steps_by_op, secrets, refreshed_secrets[urn], hidden.options
        ):
            changes.append(change)

    for root in root_steps:
        if change := _plan_root(root, hidden, has_other_changes=bool(changes)):
            changes.append(change)
    return [_add_code_remarks(change, hidden) for change in changes]


def group_steps(steps: Iterable[Step]) -> GroupedSteps:
    """Group steps by resource. Of two steps with the same op, the last one counts."""
    steps = list(steps)
    # If an alias renames a resource, its replace has the new URN and its delete the old one.
    replacing_urns = {
        (step.old_urn, step.old_id): step.urn for step in steps if step.op == "replace"
    }
    declared_urns = {step.urn for step in steps if step.new and step.op != "refresh"}

    by_urn: dict[str, StepsByOp] = defaultdict(dict)
    leftovers: dict[str, Step] = {}
    address_counts = Counter[str]()
    for step in steps:
        new_urn = None
        if step.op in _OLD_OBJECT_OPS:
            new_urn = replacing_urns.get((step.urn, step.old_id))

        if step.op != "delete-replaced" or (new_urn and step.op not in by_urn[new_urn]):
            by_urn[new_urn or step.urn][step.op] = step
        elif new_urn is None and not step.old.get("delete") and step.urn not in declared_urns:
            # The program dropped it, and it is deleted early because a dependency is replaced.
            by_urn[step.urn]["delete"] = step
        else:
            address = f"{step.urn}#{step.old_id}"
            address_counts[address] += 1
            if address_counts[address] > 1:
                address = f"{address}#{address_counts[address]}"
            leftovers[address] = step
    return GroupedSteps(by_urn, leftovers)


def make_change(urn: str, op: Op, tracking: Tracking | None = None) -> Change:
    return Change(urn, resource_type(urn), resource_name(urn), op, tracking=tracking)


def describe_remarks(changes: Iterable[PlannedChange]) -> Iterator[str]:
    """Yield one note for each remark, which names the changes that have it."""
    names_by_remark: dict[str, list[str]] = defaultdict(list)
    for planned in changes:
        for remark in planned.remarks:
            names_by_remark[remark].append(f"{planned.change.type} {planned.change.name}")

    for remark in sorted(names_by_remark):
        names = join_names(sorted_unique(names_by_remark[remark]), _MAX_NAMES_IN_NOTE)
        note = f"{names}: {_NOTE_BY_REMARK.get(remark, remark)}"
        yield Note(note, REPEATS_EFFECT) if remark.startswith(_RUNS) else note


def _find_secret_paths_before_refresh(steps: Sequence[Step]) -> dict[str, set[Path]]:
    """Return each resource's secret paths in the state, since a refresh may drop their marks."""
    paths_by_urn: dict[str, set[Path]] = defaultdict(set)
    for step in steps:
        if step.op == "refresh" and step.may_have_secrets:
            paths_by_urn[step.urn] |= secret_paths_in_state(step.old)
    return paths_by_urn


def _find_root_step(steps_by_op: StepsByOp) -> Step | None:
    for op, step in steps_by_op.items():
        if step.is_root and op != "refresh":
            return step
    return None


def _plan_root(
    root: Step, hidden: HiddenChanges, *, has_other_changes: bool
) -> PlannedChange | None:
    if root.op == "create":
        return None if has_other_changes else PlannedChange(make_change(root.urn, "create"), root)
    if root.op not in ("same", "update"):
        raise UnknownStep(root.urn, (root.op,))

    keys = list(find_changed_outputs(root, hidden.secret_outputs))
    if hidden.adds_secret_trigger:
        keys.append(ChangedKey(TRIGGER, "add"))
    if not keys:
        return None
    return PlannedChange(add_changed_keys(make_change(root.urn, "update"), keys), root, keys=keys)


def _plan_default_providers(
    steps: Sequence[Step], settings_by_urn: Mapping[str, Collection[str]]
) -> Iterator[PlannedChange]:
    """Yield an update for each default provider with new settings, which later refreshes use."""
    last_steps = {step.urn: step for step in steps if step.op in ("same", "update", "replace")}
    for urn, step in last_steps.items():
        if is_engine_provider(urn) and settings_by_urn.get(urn):
            paths = [(name,) for name in sorted(settings_by_urn[urn])]
            keys = [ChangedKey(write_path(path), known_path=path) for path in paths]
            yield PlannedChange(add_changed_keys(make_change(urn, "update"), keys), step, keys=keys)


def _plan_leftover(address: str, step: Step) -> PlannedChange:
    change = _delete_or_forget(step)
    id_suffix = address.removeprefix(step.urn)
    change = replace(change, address=address, name=change.name + id_suffix)
    return PlannedChange(change, step, (_LEFT_OVER,))


def _plan_resource(
    urn: str,
    steps_by_op: StepsByOp,
    secrets: Secrets,
    old_secret_paths: set[Path],
    options: ResourceOptions,
) -> PlannedChange | None:
    """Return the one change that a resource's steps make together, if any."""
    _check_ops(urn, steps_by_op)
    if step := steps_by_op.get("create"):
        return PlannedChange(make_change(urn, "create"), step, _remarks_on_unknowns(step))
    if step := steps_by_op.get("delete"):
        return PlannedChange(_delete_or_forget(step), step)

    for op in ("replace", "update", "import", "same"):
        if step := steps_by_op.get(op):
            return _plan_kept_resource(step, steps_by_op, secrets, old_secret_paths, options)

    step = steps_by_op.get("read")
    if step and step.gives_up_ownership:
        return PlannedChange(make_change(urn, "none", "forget"), step, (_NO_LONGER_MANAGED,))
    return None


def _check_ops(urn: str, steps_by_op: StepsByOp) -> None:
    """Fail on an unknown step, and on steps that don't add up to one change."""
    ops = set(steps_by_op).difference(READ_ONLY_OPS)
    if "replace" in ops:
        ops.difference_update(NEW_OBJECT_OPS, _OLD_OBJECT_OPS)
    if unknown_ops := ops - {"create", "update", "replace", "delete", "import"}:
        raise UnknownStep(urn, tuple(sorted(unknown_ops)))
    if len(ops) > 1 and ops not in ({"import", "update"}, {"import", "replace"}):
        raise UnreadableOutput(urn, "steps that make one change")


def _plan_kept_resource(
    step: Step,
    steps_by_op: StepsByOp,
    secrets: Secrets,
    old_secret_paths: set[Path],
    options: ResourceOptions,
) -> PlannedChange | None:
    """Return the change of a resource that exists both before and after the deploy."""
    is_imported = "import" in steps_by_op or "import-replacement" in steps_by_op
    keys = [] if is_imported else list(find_changed_settings(step, options))
    if step.op in ("update", "replace"):
        keys += find_changed_properties(step, secrets)
        # If a dependency forces the replacement, only the create step names the keys.
        if create_step := steps_by_op.get("create-replacement"):
            keys += find_changed_properties(create_step, secrets)
    elif not is_imported:
        keys += find_new_secrets(step, secrets, old_secret_paths)

    op: Op = "replace"
    if step.op != "replace":
        op = "update" if step.op == "update" or keys else "none"
        keys = [key._replace(forces_replace=False) for key in keys]

    if is_imported:
        change = make_change(step.urn, op, "import")
    elif step.old_urn not in ("", step.urn):
        change = replace(make_change(step.urn, op, "move"), previous_address=step.old_urn)
    elif op != "none":
        change = make_change(step.urn, op)
    else:
        return None

    remarks = (*_remarks_on_old_object(step, steps_by_op), *_remarks_on_unknowns(step))
    return PlannedChange(add_changed_keys(change, keys), step, remarks, keys=keys)


def _delete_or_forget(step: Step) -> Change:
    if step.old.get("retainOnDelete"):
        return make_change(step.urn, "none", "forget")
    return make_change(step.urn, "delete")


def _remarks_on_old_object(step: Step, steps_by_op: StepsByOp) -> Iterator[str]:
    delete_step = steps_by_op.get("delete-replaced")
    if step.op == "replace" and step.old.get("retainOnDelete"):
        yield _RETAINED
    elif step.op == "replace" and step.old.get("external"):
        yield _WAS_ONLY_READ
    elif delete_step and not delete_step.old.get("delete"):
        # Pulumi sets that flag on the old object only once the new one exists.
        yield DELETED_FIRST

    if step.op == "replace" and step.old.get("taint"):
        yield _TAINTED
    if step.op == "update" and step.old.get("initErrors"):
        yield _WAS_NOT_READY
    if step.op == "same" and step.old_urn == step.urn:
        yield _STATE_ONLY


def _remarks_on_unknowns(step: Step) -> tuple[str, ...]:
    if step.op == "same" or not has_unknown(step.new.get("inputs")):
        return ()
    return (_MAY_BE_UNCHANGED,) if step.old else (_HAS_UNKNOWNS,)


def _add_code_remarks(planned: PlannedChange, hidden: HiddenChanges) -> PlannedChange:
    """Record which of the project's own code runs when this change is deployed."""
    step, change = planned.step, planned.change
    run = Effect("run", change.address, change.type, event=change.op)
    remarks = []
    hooks = hidden.options.find_hooks(step, change.op)
    runs = [replace(run, name=f"hook {name}", event=kind) for kind, name in hooks]
    if hooks:
        remarks.append(_RUNS_HOOKS.format(", ".join(sorted({kind for kind, _ in hooks}))))

    calls_provider = step.op not in ("same", "read") and not step.is_component
    input_names = {*as_mapping(step.old.get("inputs")), *as_mapping(step.new.get("inputs"))}
    if calls_provider and DYNAMIC_PROVIDER_INPUT in input_names:
        remarks.append(_RUNS_DYNAMIC_PROVIDER)
        runs.append(replace(run, name="dynamic provider"))
    elif calls_provider and hidden.has_local_plugins:
        runs.append(replace(run, name="local plugin"))
    return replace(planned, remarks=(*planned.remarks, *remarks), runs=tuple(runs))
