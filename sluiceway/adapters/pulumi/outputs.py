"""Reads a stack's outputs for other stacks, and finds those that a deploy would change."""

import json
from collections.abc import Collection
from typing import Any

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.json_trees import Tree, as_mapping
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.changed_keys import find_changed_outputs
from sluiceway.adapters.pulumi.errors import fetch_resources
from sluiceway.adapters.pulumi.output.decryption import decrypt_plan_values, fetch_stack_outputs
from sluiceway.adapters.pulumi.output.events import Step
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues
from sluiceway.adapters.pulumi.output.properties import find_secret_paths, has_unknown
from sluiceway.adapters.pulumi.output.state import find_seal_key, find_stack_outputs, is_deployed
from sluiceway.adapters.pulumi.project.project_file import Project, read_project, read_settings
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.settings import Output, Outputs
from sluiceway.model.trees import Float


def read_outputs(workplace: Workplace) -> Outputs:
    """Read the outputs. Unless one of them is secret, that needs no passphrase."""
    project = read_project(workplace.directory)
    resources = fetch_resources(workplace, commands.export(workplace))
    stored = find_stack_outputs(resources)
    secret_names = {name for name, value in stored.items() if find_secret_paths(value)}
    revealed = _decrypt(workplace, project, stored) if secret_names else stored

    values = {
        name: Output(_to_json_data(value), is_secret=name in secret_names)
        for name, value in revealed.items()
    }
    declared = _list_declared_outputs(project)
    return Outputs(values, is_deployed(resources), declared, find_seal_key(resources))


def list_changed_outputs(
    root: Step | None, values: PlannedValues, secret_outputs: Collection[str]
) -> tuple[str, ...]:
    """Return the outputs that a deploy adds, changes or removes, or that are not known yet."""
    if root is None:
        return ()
    names = [name for name, value in values.for_step(root).items() if has_unknown(value)]
    for key in find_changed_outputs(root, secret_outputs):
        names.extend(map(str, key.known_path))
    return sorted_unique(names)


def _decrypt(workplace: Workplace, project: Project | None, stored: Tree) -> Tree:
    stack_name = workplace.stack.name or ""
    outputs = fetch_stack_outputs(workplace, stack_name)
    if outputs is None and project:
        # An export whose secrets are all null is not trusted, but they may really be null.
        outputs = decrypt_plan_values(workplace, project.stack_file(stack_name), {"": stored})[""]
    if outputs is None or find_secret_paths(outputs):
        reason = Reason(
            "tool-error",
            f"The secret outputs of the stack {stack_name} can't be decrypted",
            "Set the right PULUMI_CONFIG_PASSPHRASE, for the job or in that stack's envFile, "
            "or give the job access to its key.",
            detail="passphrase",
        )
        raise StepFailed(reason)
    return outputs


def _to_json_data(node: Any) -> Any:
    if isinstance(node, dict):
        return {key: _to_json_data(value) for key, value in node.items()}
    if isinstance(node, list):
        return [_to_json_data(item) for item in node]
    return json.loads(node) if isinstance(node, Float) else node


def _list_declared_outputs(project: Project | None) -> frozenset[str] | None:
    """Return the outputs of a program in YAML. Any other program would have to run."""
    if project is None or project.runtime != "yaml":
        return None
    if project.setting("runtime", "options", "compiler"):
        return None

    names: set[str] = set()
    for file in project.yaml_programs:
        for key, section in read_settings(file).items():
            if key.lower() == "outputs":
                names.update(as_mapping(section))
    return None if "<<" in names else frozenset(names)
