"""Folds the steps of a preview into changes: one for each resource, and one for each old object that waits to go."""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from sluiceway.adapters.errors import UnknownStep, UnreadableOutput
from sluiceway.adapters.json_trees import Tree, as_list, as_mapping, as_string, get_child
from sluiceway.adapters.pulumi.output.events import Step, is_provider, type_and_name
from sluiceway.adapters.pulumi.output.properties import Secrets, has_unknown, marks, surely_differ
from sluiceway.adapters.pulumi.output.resource_options import TRIGGER, ResourceOptions
from sluiceway.model.changes import Change, Edit, EditOp, Op, ShownValue, Tracking
from sluiceway.model.order import natural_key, sorted_unique
from sluiceway.model.paths import Path, write_path
from sluiceway.model.show_values import to_shown_value
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, changed_paths, get_at_path

NOTHING_WRITTEN = ("same", "read", "discard", "refresh")
"""The steps that touch no object."""
OF_A_REPLACE = ("create-replacement", "import-replacement", "read-replacement")
"""The steps that bring the new object of a replacement."""
DELETED_FIRST = "deleted before it is made anew"
DYNAMIC_CODE = "__provider"
"""The input that holds a dynamic provider's serialized code."""

_OLD_GOES = ("delete-replaced", "discard-replaced")
_KINDS: dict[str, EditOp] = {"add": "add", "delete": "remove"}
_MOST = 3


@dataclass(frozen=True, slots=True)
class Planned:
    """A change, the step that has its states, and what a note says of it."""

    change: Change
    step: Step = field(repr=False)
    remarks: tuple[str, ...] = ()
    runs_code: bool = False
    """Whether deploying it runs code of the project: a hook, a dynamic provider or a local plugin."""


class Line(NamedTuple):
    """A key that changes. ``path`` leads to a value that is no secret; ``forces``: it calls for a new object."""

    key: str
    op: EditOp = "change"
    path: Path | None = None
    forces: bool = False


def named(urn: str, op: Op, tracking: Tracking | None = None) -> Change:
    """Return a change of the resource ``urn``."""
    return Change(urn, *type_and_name(urn), op, tracking=tracking)


@dataclass(frozen=True, slots=True)
class Hidden:
    """What a deploy writes or runs although no step tells."""

    options: ResourceOptions
    secret_outputs: Collection[str] = ()
    """The stack's outputs that change behind their mark."""
    provider_settings: Mapping[str, Collection[str]] = field(default_factory=dict)
    """By the URN of a default provider, the settings that change in the config files."""
    adds_secret_trigger: bool = False
    """Whether some resource gets the stack's first secret replacement trigger."""
    has_local_plugins: bool = False


def planned(closed: Sequence[Step], secrets: Secrets, hidden: Hidden) -> list[Planned]:
    """Return all that a deploy does. Raises :class:`UnreadableOutput`."""
    steps, left_over = folded(step for step in closed if not _is_made_by_the_engine(step.urn))
    was_marked: dict[str, set[Path]] = defaultdict(set)
    for step in closed:  # a refresh may have dropped a mark that the state has
        if step.op == "refresh" and step.has_marks:
            was_marked[step.urn] |= _marks_in(step.old)
    changes = [_left_over(address, step) for address, step in left_over.items()]
    changes += _default_providers(closed, hidden.provider_settings)
    roots = []
    for urn, own in steps.items():
        if root := next(
            (step for op, step in own.items() if step.is_root and op != "refresh"), None
        ):
            roots.append(root)
        elif change := _resource(urn, own, secrets, was_marked[urn], hidden.options):
            changes.append(change)
    for root in roots:
        lines = [
            *_outputs(root, hidden.secret_outputs),
            *([Line(TRIGGER, "add")] if hidden.adds_secret_trigger else []),
        ]
        if root.op == "create" and not changes:
            changes.append(Planned(named(root.urn, "create"), root))
        elif root.op in ("same", "update") and lines:
            changes.append(Planned(with_lines(named(root.urn, "update"), lines), root))
        elif root.op not in ("create", "same", "update"):
            raise UnknownStep(root.urn, (root.op,))
    return [_with_code(change, hidden) for change in changes]


def _default_providers(
    steps: Sequence[Step], settings: Mapping[str, Collection[str]]
) -> Iterator[Planned]:
    """Yield an update of each default provider whose settings change: a refresh uses those in the state."""
    for step in {
        step.urn: step for step in steps if step.op in ("same", "update", "replace")
    }.values():
        if _is_made_by_the_engine(step.urn) and (keys := settings.get(step.urn)):
            yield Planned(
                with_lines(named(step.urn, "update"), (Line(write_path((key,))) for key in keys)),
                step,
            )


def _with_code(planned: Planned, hidden: Hidden) -> Planned:
    """Return a change with a remark on each kind of the project's own code that runs when it is deployed."""
    step, remarks = planned.step, []
    if hooks := hidden.options.hooks_run_by(step, planned.change.op):
        remarks.append(f"the deploy runs its hooks ({', '.join(hooks)})")
    calls_provider = step.op not in ("same", "read") and not step.is_component
    if calls_provider and any(
        DYNAMIC_CODE in as_mapping(state.get("inputs")) for state in (step.old, step.new)
    ):
        remarks.append("the deploy runs the code of its dynamic provider")
    runs_code = bool(remarks) or (calls_provider and hidden.has_local_plugins)
    return replace(planned, remarks=(*planned.remarks, *remarks), runs_code=runs_code)


def folded(steps: Iterable[Step]) -> tuple[dict[str, dict[str, Step]], dict[str, Step]]:
    """Return the last step of each op by URN, and by address the deletes of old objects that nothing replaces now."""
    steps = list(steps)
    # A replacement under an alias has the new URN, and the delete of its old object the old one.
    replaced = {
        (as_string(it.old.get("urn")), as_string(it.old.get("id"))): it.urn
        for it in steps
        if it.op == "replace"
    }
    declared = {it.urn for it in steps if it.new and it.op != "refresh"}
    own: dict[str, dict[str, Step]] = defaultdict(dict)
    left_over: dict[str, Step] = {}
    times = Counter[str]()
    for step in steps:
        old_id = as_string(step.old.get("id"))
        urn = replaced.get((step.urn, old_id)) if step.op in _OLD_GOES else None
        if (
            step.op == "delete-replaced"
            and urn is None
            and not step.old.get("delete")
            and step.urn not in declared
        ):
            # The program no longer has it, and it goes early because what it depends on is replaced.
            own[step.urn]["delete"] = step
        elif step.op == "delete-replaced" and (urn is None or step.op in own[urn]):
            address = f"{step.urn}#{old_id}"
            times[address] += 1
            left_over[address if times[address] == 1 else f"{address}#{times[address]}"] = step
        else:
            own[urn or step.urn][step.op] = step
    return own, left_over


def _left_over(address: str, step: Step) -> Planned:
    change = _delete(step)
    change = replace(change, address=address, name=change.name + address.removeprefix(step.urn))
    return Planned(
        change, step, ("an old object, left over from a replacement in an earlier deploy",)
    )


def _delete(step: Step) -> Change:
    return (
        named(step.urn, "none", "forget")
        if step.old.get("retainOnDelete")
        else named(step.urn, "delete")
    )


def _resource(
    urn: str,
    own: dict[str, Step],
    secrets: Secrets,
    was_marked: set[Path],
    options: ResourceOptions,
) -> Planned | None:
    """Return the one change that the steps of a URN make together, if any."""
    ops = {op for op in own if op not in NOTHING_WRITTEN}
    if "replace" in ops:
        ops.difference_update(OF_A_REPLACE, _OLD_GOES)
    if unknown := ops - {"create", "update", "replace", "delete", "import"}:
        raise UnknownStep(urn, tuple(sorted(unknown)))
    if len(ops - {"import"}) > 1 or (ops & {"create", "delete"} and "import" in ops):
        raise UnreadableOutput(urn, "steps that make one change")
    if "create" in ops:
        return Planned(named(urn, "create"), own["create"], _of_unknowns(own["create"]))
    if "delete" in ops:
        return Planned(_delete(own["delete"]), own["delete"])
    step = own.get("replace") or own.get("update") or own.get("import") or own.get("same")
    if step is None:
        return _let_go(own.get("read"))
    change = _kept(step, own, secrets, was_marked, options)
    return Planned(change, step, (*_remarks(step, own), *_of_unknowns(step))) if change else None


def _let_go(read: Step | None) -> Planned | None:
    """Return the change of an object that the stack owns, and that the program now only reads."""
    if read is None or not read.lets_go:
        return None
    return Planned(
        named(read.urn, "none", "forget"), read, ("only read from now on, and no longer managed",)
    )


def _kept(
    step: Step,
    own: dict[str, Step],
    secrets: Secrets,
    was_marked: set[Path],
    options: ResourceOptions,
) -> Change | None:
    """Return the change of a resource that is there before and after."""
    is_imported = "import" in own or "import-replacement" in own
    lines = [] if is_imported else list(_settings(step, options))
    if step.op in ("update", "replace"):
        lines += lines_of(step, secrets)
        # Where it is replaced along with what it depends on, only the create says for which keys.
        lines += lines_of(own["create-replacement"], secrets) if "create-replacement" in own else ()
    elif not is_imported:
        lines += _now_secret(step, secrets, was_marked)
    before = as_string(step.old.get("urn"))
    tracking: Tracking | None = (
        "import" if is_imported else "move" if before not in ("", step.urn) else None
    )
    op: Op = (
        "replace" if step.op == "replace" else "update" if step.op == "update" or lines else "none"
    )
    if op == "none" and tracking is None:
        return None
    change = replace(
        named(step.urn, op, tracking), previous_address=before if tracking == "move" else None
    )
    return with_lines(
        change, lines if op == "replace" else [it._replace(forces=False) for it in lines]
    )


def lines_of(step: Step, secrets: Secrets) -> list[Line]:
    """Return the keys that the provider says differ. One that names none is taken at the inputs."""
    kinds = {
        key: as_string(get_child(it, "diffKind"))
        for key, it in as_mapping(step.metadata.get("detailedDiff")).items()
    }
    kinds = kinds or dict.fromkeys(map(as_string, as_list(step.metadata.get("diffs"))), "")
    if not kinds and not step.metadata.get("keys"):
        differing = changed_paths(
            as_mapping(step.old.get("inputs")), as_mapping(step.new.get("inputs"))
        )
        kinds = {write_path(path[:1]): "" for path in differing}
    lines = []
    for written, kind in kinds.items():
        key = secrets.key(step.urn, written)
        is_cut = key.path is None and key.written != written
        op = "change" if is_cut else _KINDS.get(kind.partition("-")[0], "change")
        lines.append(Line(key.written, op, key.path, kind.endswith("-replace")))
    if not any(it.forces for it in lines):
        forcing = (
            secrets.key(step.urn, as_string(key)) for key in as_list(step.metadata.get("keys"))
        )
        lines += [Line(key.written, path=key.path, forces=True) for key in forcing]
    # those are the provider's own
    return [it for it in lines if not it.key.startswith("__")] or lines


def _settings(step: Step, options: ResourceOptions) -> Iterator[Line]:
    """Yield the settings that a deploy writes to the state, also where it leaves the object alone."""
    for name in ("protect", "retainOnDelete"):
        if bool(step.old.get(name)) != bool(step.new.get(name)):
            yield Line(name, "add" if step.new.get(name) else "remove")
    if _provider(step.old.get("provider")) != _provider(step.new.get("provider")):
        yield Line("provider")
    if as_string(step.old.get("parent")) != as_string(step.new.get("parent")):
        yield Line("parent")
    for option in options.changes(step):
        yield Line(option.name, option.op, forces=option.forces_replace)


def _provider(reference: object) -> str:
    """Return the URN of a provider that the program names. A default one changes with its version, and is no change."""
    urn = as_string(reference).rpartition("::")[0]
    return "" if _is_made_by_the_engine(urn) else urn


def _is_made_by_the_engine(urn: str) -> bool:
    """Tell a default provider from one that the program names, such as ``default-region``."""
    name = type_and_name(urn)[1]
    return is_provider(urn) and (name == "default" or name.startswith("default_"))


def _marks_in(state: Tree) -> set[Path]:
    return {(part, *path) for part in ("inputs", "outputs") for path in marks(state.get(part))}


def _now_secret(step: Step, secrets: Secrets, was_marked: set[Path]) -> Iterator[Line]:
    """Yield what the state holds in the clear until a deploy encrypts it."""
    is_same = all(step.old.get(part) == step.new.get(part) for part in ("inputs", "outputs"))
    if is_same or step.is_component or not step.has_marks:
        return
    was_marked = was_marked | _marks_in(step.old)
    for path in _marks_in(step.new) - was_marked:
        is_new = not any(path[:end] in was_marked for end in range(len(path)))
        if is_new and get_at_path(step.old, path) is not MISSING:
            yield Line(secrets.key(step.urn, write_path(path[1:])).written)


def _outputs(root: Step, secret_outputs: Collection[str]) -> Iterator[Line]:
    """Yield the stack's outputs that change. One that is not known yet follows from a change on the row."""
    old, new = as_mapping(root.old.get("outputs")), as_mapping(root.new.get("outputs"))
    for name in {**old, **new}:
        op: EditOp = (
            "add" if old.get(name) is None else "remove" if new.get(name) is None else "change"
        )
        is_added = op == "add" and new.get(name) is not None
        if is_added or surely_differ(old.get(name), new.get(name)) or name in secret_outputs:
            yield Line(write_path(("outputs", name)), op)


def with_lines(change: Change, lines: Iterable[Line]) -> Change:
    """Return ``change`` with these keys."""
    lines = list(lines)
    edits = {it.key: Edit(it.op, it.key, (it.key,)) for it in reversed(lines)}
    return replace(
        change,
        changed_keys=sorted_unique(edits),
        replace_keys=sorted_unique(it.key for it in lines if it.forces),
        edits=tuple(sorted(edits.values(), key=lambda it: natural_key(it.path))),
    )


def with_values(
    it: Planned, secrets: Secrets, shows: Callable[[str], bool], hides: Callable[[object], bool]
) -> Change:
    """Return a change with those of its inputs that ``dashboard.showValues`` names, unless ``hides`` objects."""
    if (
        it.step.op not in ("update", "replace")
        or it.step.is_root
        or not any(map(shows, it.change.changed_keys))
    ):
        return it.change
    values: dict[str, ShownValue] = {}
    for line in lines_of(it.step, secrets):
        if line.path is not None and shows(line.key):
            sides = [
                get_at_path(state.get("inputs"), line.path) for state in (it.step.old, it.step.new)
            ]
            is_open = not any(secrets.in_value(side) or hides(side) for side in sides)
            if is_open and sides[0] != sides[1] and (value := to_shown_value(line.key, *sides)):
                values[line.key] = value
    edits = (
        replace(edit, values=(values[edit.path],)) if edit.path in values else edit
        for edit in it.change.edits
    )
    return replace(it.change, values=tuple(values.values()), edits=tuple(edits))


def _remarks(step: Step, own: dict[str, Step]) -> Iterator[str]:
    if step.op == "replace" and step.old.get("retainOnDelete"):
        yield "the old object is kept (retainOnDelete)"
    elif step.op == "replace" and step.old.get("external"):
        yield "the old object was only read, and is kept"
    # The old object is flagged once the new one is there.
    elif "delete-replaced" in own and not own["delete-replaced"].old.get("delete"):
        yield DELETED_FIRST
    if step.op == "replace" and step.old.get("taint"):
        yield "replaced because it is tainted"
    if step.op == "update" and step.old.get("initErrors"):
        yield "did not become ready in an earlier deploy"
    if step.op == "same" and as_string(step.old.get("urn")) == step.urn:
        yield "only the state changes"


def _of_unknowns(step: Step) -> tuple[str, ...]:
    if step.op == "same" or not has_unknown(step.new.get("inputs")):
        return ()
    may_stay = ", and it may turn out unchanged" if step.old else ""
    return (f"some values are known only when deployed{may_stay}",)


def notes(changes: Iterable[Planned]) -> Iterator[str]:
    """Yield one note for all the changes that a remark is true of."""
    names: dict[str, list[str]] = defaultdict(list)
    for it in changes:
        for remark in it.remarks:
            names[remark].append(f"{it.change.type} {it.change.name}")
    return (
        f"{join_names(sorted_unique(names[remark]), _MOST)}: {remark}" for remark in sorted(names)
    )
