"""Asks Pulumi for the values of secrets, to compare and seal them. They never touch the disk."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.json_trees import Tree, as_string, get_child, load_object
from sluiceway.adapters.private_files import create_plan_file
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.output.properties import (
    find_secret_paths,
    is_secret,
    load_value,
    walk_leaves,
)
from sluiceway.adapters.pulumi.output.state import find_stack_outputs, parse_resources
from sluiceway.adapters.pulumi.project.stack_file import read_encryption_settings
from sluiceway.processes import Outcome


def decrypt_plan_values(
    workplace: Workplace, stack_file: Path, values_by_urn: Mapping[str, Tree]
) -> dict[str, Tree]:
    """Replace the secrets in values from a saved plan. A secret that can't be read stays as it is.

    A plan's secrets are encrypted like those of the config. So they are written to a private stack
    file as config entries, which ``pulumi config`` decrypts.
    """
    secrets = []
    for values in values_by_urn.values():
        secrets += [node for _, node in walk_leaves(values) if is_secret(node)]
    if not secrets:
        return dict(values_by_urn)

    secrets_by_key = {f"sluiceway:secret{index}": node for index, node in enumerate(secrets)}
    outcome = _run_config(workplace, stack_file, secrets_by_key)
    try:
        entries = load_object(outcome.stdout, "") if succeeded(outcome) else {}
        plaintexts = {
            id(secret): as_string(get_child(entries.get(key), "value"))
            for key, secret in secrets_by_key.items()
        }
        return {urn: reveal(values, plaintexts) for urn, values in values_by_urn.items()}
    except UnreadableOutput:
        return dict(values_by_urn)


def fetch_stack_outputs(workplace: Workplace, stack_name: str) -> Tree | None:
    """Return the decrypted outputs of any stack, or None if they can't be read."""
    outcome = workplace.runner.run(commands.export_for_outputs(workplace, stack_name))
    if not succeeded(outcome):
        return None
    try:
        resources = parse_resources(outcome.stdout)
        stored = find_stack_outputs(resources)
        outputs: Tree = reveal(stored, {})
    except UnreadableOutput:
        return None
    # With a wrong passphrase, Pulumi 3.229 succeeds and prints null for every secret.
    is_undecrypted = find_secret_paths(stored) and _are_all_secrets_null(resources)
    return None if is_undecrypted else outputs


def _are_all_secrets_null(resources: list[Tree]) -> bool:
    secrets = (node for _, node in walk_leaves(resources) if is_secret(node))
    return all(secret.get("plaintext") == "null" for secret in secrets)


def _run_config(workplace: Workplace, stack_file: Path, secrets: Mapping[str, Tree]) -> Outcome:
    config = {key: {"secure": as_string(node.get("ciphertext"))} for key, node in secrets.items()}
    file = create_plan_file(workplace.private, "secrets.json")
    try:
        content = {**read_encryption_settings(stack_file), "config": config}
        file.write_text(json.dumps(content), "ascii")
        return workplace.runner.run(commands.decrypt(workplace, file))
    finally:
        file.unlink()


def reveal(node: Any, plaintexts: Mapping[int, str] | None) -> Any:
    """Replace each secret with its value.

    ``plaintexts`` maps the ``id()`` of a secret's node to its JSON. It is None inside a secret,
    because a nested secret is not encrypted again, even if its field is called ``ciphertext``.
    """
    if is_secret(node):
        decrypted = node.get("ciphertext") if plaintexts is None else plaintexts.get(id(node))
        plaintext = as_string(node.get("plaintext")) or as_string(decrypted)
        return reveal(load_value(plaintext), None) if plaintext else node
    if isinstance(node, dict):
        return {key: reveal(value, plaintexts) for key, value in node.items()}
    if isinstance(node, list):
        return [reveal(value, plaintexts) for value in node]
    return node
