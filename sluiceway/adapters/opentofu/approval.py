"""What an approval covers: the planned values, and the code behind what the plan leaves open."""

from collections.abc import Iterator, Sequence

from sluiceway.adapters.json_trees import Tree, canonical, child, holds_true, items, mapping, text
from sluiceway.adapters.opentofu.code.states import backend_arguments, location
from sluiceway.adapters.opentofu.code.unplanned import Code, Part, Scope
from sluiceway.adapters.opentofu.code.variables import given
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.adapters.opentofu.plan import notes
from sluiceway.adapters.opentofu.plan.changes import Planned
from sluiceway.model.stacks import Stack


def stated_by(plan: Tree, changes: Sequence[Planned], commands: Commands) -> dict[str, str]:
    """Return what is sealed of each change, by its address. What belongs to the whole row goes with the first."""
    running = notes.provisioners(plan)
    stated = {it.change.address: it.stated + canonical(notes.provisioners_of(it, running)) for it in changes}
    if stated:
        stated[min(stated)] += location(commands.place, commands.modules[0]) + _unplanned(plan, changes, commands)
    return stated


def target_of(stack: Stack, workspace: str) -> str:
    """Return what an approval covers before there is a key: the workspace, the files' names and ``backendConfig``."""
    files = [list(stack.options.get("varFiles", ())), backend_arguments(stack)]
    return ascii([workspace, *files]) if workspace != "default" or any(files) else ""


def _unplanned(plan: Tree, changes: Sequence[Planned], commands: Commands) -> str:
    place, root = commands.place, commands.modules[0]
    code = Code(root, commands.tool.suffixes, place.directory / commands.data)
    values = {name: canonical(child(it, "value")) for name, it in mapping(plan.get("variables")).items()}
    entries = map(mapping, items(plan.get("resource_changes")))
    read_late = {_part(it, "data", "*") for it in entries if it.get("mode") == "data"}
    # All outputs, since a refresh may decide which of them change.
    parts = [*code.named((), "output"), *(part for it in changes for part in _left_open(it))]
    for action in map(mapping, items(plan.get("action_invocations"))):
        if holds_true(action.get("config_unknown")):
            scope = _scope(text(action.get("address")))[:-1]
            parts.append((scope, ("action", text(action.get("type")), text(action.get("name"))), "*"))
    # Not what the environment gives a provider: the job that previews may well have other credentials.
    in_files = {name: ascii(value) for name, value in given(place.stack, root, {})}
    return code.digest(parts, values, read_late) + code.digest(code.named((), "provider"), in_files)


def _left_open(it: Planned) -> Iterator[Part]:
    """Yield the arguments of an object that are known only after the apply, and the commands that it may run."""
    unknown = mapping(child(it.entry.get("change"), "after_unknown"))
    names = [name for name in unknown if holds_true(unknown[name])]
    names += ["provisioner", "connection"] if it.change.op in ("create", "replace", "delete") else []
    if "type" in it.entry:
        yield from (_part(it.entry, "resource", name) for name in names)


def _part(entry: Tree, kind: str, name: str) -> Part:
    return _scope(text(entry.get("module_address"))), (kind, text(entry.get("type")), text(entry.get("name"))), name


def _scope(address: str) -> Scope:
    """Return every second name of an address: of ``module.a["x"].module.b`` the calls ``a`` and ``b``."""
    return tuple(notes.INSTANCE_KEY.sub("", address).split(".")[1::2])
