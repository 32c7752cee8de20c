"""Finds the objects to which a deploy adds ``lifecycle { destroy = false }``, or the reverse.

OpenTofu copies the flag into the state, where it decides between deleting and forgetting an object
whose code is gone. ``show -json`` has no trace of it, so the code is compared with the state.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.json_trees import Tree, as_list, as_mapping, as_string, get_child
from sluiceway.adapters.opentofu.code.configuration import (
    INSTANCE_KEY,
    Configuration,
    Node,
    parse_scope,
)
from sluiceway.adapters.opentofu.errors import require_success
from sluiceway.adapters.opentofu.init.modules import list_installed_modules
from sluiceway.adapters.opentofu.plan.changes import managed_entries
from sluiceway.adapters.opentofu.plan.saved_plan import read_embedded_state
from sluiceway.adapters.opentofu.plan.unstated import get_node
from sluiceway.adapters.opentofu.planner import PlanRun
from sluiceway.adapters.opentofu.tools import extract_json
from sluiceway.model.effects import Effect, EffectKind

_FLAG_IN_CODE = re.compile(r'(?<!\w)destroy"?\s*[=:][\s("]*false')
_FLAG_IN_STATE = "skip_destroy"


def find_flag_effects(run: PlanRun) -> list[Effect]:
    commands = run.stack.commands
    if run.stack.workplace.stack.destroy or not commands.can_forget(run.messages.tool_version):
        return []

    modules = list_installed_modules(commands)
    texts = [text for module in modules for text in module.files.values() if "destroy" in text]
    is_in_code = any(map(_FLAG_IN_CODE.search, texts)) and _has_flag_anywhere(run.configuration)
    if not is_in_code and not _may_be_in_state(run):
        return []

    effects = []
    for address, node, was_set in _list_remaining_objects(run, _pull_flags(run)):
        is_set = is_in_code and _has_flag(run.configuration, node)
        if is_set != was_set:
            kind: EffectKind = "keep-on-destroy" if is_set else "delete-on-destroy"
            effects.append(Effect(kind, address, node.head[1]))
    return effects


def _has_flag_anywhere(configuration: Configuration) -> bool:
    return any(_has_flag(configuration, node) for node in configuration.nodes("resource"))


def _has_flag(configuration: Configuration, node: Node) -> bool:
    """Read the flag, which has to be a constant. The last override wins."""
    value: tuple[str, ...] = ()
    for block in configuration.blocks(node):
        for lifecycle in block.blocks_of_type("lifecycle"):
            value = lifecycle.attributes.get("destroy", value)
    return "false" in value


def _may_be_in_state(run: PlanRun) -> bool:
    """Look into the plan's copy of the state, which saves most stacks a command."""
    state = read_embedded_state(run.file, "tfstate-prev")
    if state is None:
        return run.is_replayed or bool(run.content.changes)
    return _FLAG_IN_STATE.encode() in state and any(_parse_flags(run, state).values())


def _pull_flags(run: PlanRun) -> dict[str, bool]:
    command = run.stack.commands.state_pull()
    # The option changes nothing, but a recording can tell this pull from those for outputs.
    command = replace(command, argv=(*command.argv[:3], "-no-color", *command.argv[3:]))
    outcome = run.stack.workplace.runner.run(command)
    require_success(command, outcome)
    run.pulled_state = extract_json(outcome)
    return _parse_flags(run, run.pulled_state)


def _parse_flags(run: PlanRun, state: bytes) -> dict[str, bool]:
    """Return whether each object of a state has the flag, by address."""
    try:
        tree = json.loads(state.strip() or b"{}")
    except (ValueError, RecursionError):
        program = run.stack.commands.tool.program
        raise UnreadableOutput(f"stdout of {program} state pull", "one JSON object") from None

    flags = {}
    for resource in map(as_mapping, as_list(get_child(tree, "resources"))):
        for instance in map(as_mapping, as_list(resource.get("instances"))):
            if resource.get("mode") == "managed" and not instance.get("deposed"):
                address = _write_address(resource, instance.get("index_key"))
                flags[address] = instance.get(_FLAG_IN_STATE) is True
    return flags


def _write_address(resource: Tree, key: Any) -> str:
    parts = [as_string(resource.get(name)) for name in ("module", "type", "name")]
    address = ".".join(filter(None, parts))
    if key is None:
        return address
    quoted = json.dumps(key, ensure_ascii=False).replace("${", "$${").replace("%{", "%%{")
    return f"{address}[{quoted}]"


def _list_remaining_objects(
    run: PlanRun, flags: dict[str, bool]
) -> Iterator[tuple[str, Node, bool]]:
    """Yield the address and code of each object after the deploy, and its flag before it."""
    if not run.content.changes:
        for address, was_set in flags.items():
            yield address, _parse_node(address), was_set
        return

    for entry in managed_entries(run.content.tree, "resource_changes"):
        if entry["change"]["actions"] not in (["delete"], ["forget"]):
            stored_address = entry.get("previous_address") or entry["address"]
            yield entry["address"], get_node(entry), flags.get(stored_address, False)


def _parse_node(address: str) -> Node:
    *calls, resource_type, name = INSTANCE_KEY.sub("", address).split(".")
    return Node(parse_scope(".".join(calls)), ("resource", resource_type, name))
