"""Asks Pulumi for the values behind secrets, to compare and to seal them. No plaintext is written to disk."""

import json
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.json_trees import Tree, as_string, get_child, load_object
from sluiceway.adapters.private_files import create_plan_file
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.output.properties import is_marked, nodes
from sluiceway.adapters.pulumi.output.state import outputs_of_state
from sluiceway.adapters.pulumi.project.stack_file import encryption_settings


def decrypt(place: Workplace, stack_file: Path, trees: Mapping[str, Tree]) -> dict[str, Tree]:
    """Return ``trees`` from the saved plan with each secret replaced by its value. One that can't be read stays.

    A plan's secrets are encrypted like those of the config, so ``pulumi config`` decrypts them from a private file.
    """
    secrets = [node for tree in trees.values() for _, node in nodes(tree) if is_marked(node)]
    if not secrets:
        return dict(trees)
    keys = {id(secret): f"sluiceway:secret{number}" for number, secret in enumerate(secrets)}
    config = {
        keys[id(secret)]: {"secure": as_string(secret.get("ciphertext"))} for secret in secrets
    }
    file = create_plan_file(place.private, "secrets.json")
    try:
        file.write_text(json.dumps({**encryption_settings(stack_file), "config": config}), "ascii")
        outcome = place.runner.run(commands.decrypt(place, file))
    finally:
        file.unlink()
    try:
        entries = load_object(outcome.stdout, "") if succeeded(outcome) else {}
        plaintexts = {
            identity: as_string(get_child(entries.get(key), "value"))
            for identity, key in keys.items()
        }
        return {name: _revealed(tree, plaintexts) for name, tree in trees.items()}
    except UnreadableOutput:
        return dict(trees)


def stack_outputs(place: Workplace, stack: str) -> Tree | None:
    """Return the decrypted outputs that the state of ``stack`` has, or None if they can't be read."""
    outcome = place.runner.run(commands.export_for_outputs(place, stack))
    try:
        return _revealed(outputs_of_state(outcome.stdout), {}) if succeeded(outcome) else None
    except UnreadableOutput:
        return None


def _revealed(node: Any, plaintexts: Mapping[int, str] | None) -> Any:
    """Replace secrets by their values. ``plaintexts`` go by a secret's identity, and are None inside a secret."""
    if is_marked(node):
        # A secret inside another is not encrypted again, whatever its field is called.
        candidates: Iterable[Any] = (
            node.get("plaintext"),
            node.get("ciphertext") if plaintexts is None else plaintexts.get(id(node)),
        )
        plaintext = next(filter(None, map(as_string, candidates)), "")
        return _revealed(load_object(f'{{"":{plaintext}}}', "")[""], None) if plaintext else node
    if isinstance(node, dict):
        return {key: _revealed(value, plaintexts) for key, value in node.items()}
    return [_revealed(value, plaintexts) for value in node] if isinstance(node, list) else node
