"""Collects the values and inputs that an approval covers.

The names and values of the inputs are hashed. Changing any of them, even a name such as "the code",
invalidates existing approvals.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from sluiceway.adapters.json_trees import Tree, as_string, canonical_string
from sluiceway.adapters.opentofu.code.backends import backend_arguments, describe_state_location
from sluiceway.adapters.opentofu.code.configuration import Configuration, Node, ReachableCode
from sluiceway.adapters.opentofu.code.digests import (
    block_digest,
    digest,
    expression_digest,
)
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.adapters.opentofu.plan.unstated import configured_resources, get_node
from sluiceway.adapters.opentofu.seal.analysis import PlanAnalysis
from sluiceway.adapters.opentofu.wrapping import Wrapping, get_wrapping
from sluiceway.model.stacks import Stack


def collect_inputs(analysis: PlanAnalysis) -> dict[str, str]:
    """Return all that is covered besides the row's values, by a name that can be shown."""
    location = describe_state_location(analysis.workplace, analysis.root_module, {})
    inputs = {"the state's location": location}
    inputs |= analysis.outputs.unlisted_values
    inputs |= _collect_settings(analysis)
    inputs |= _collect_provider_choice(analysis)
    inputs |= _collect_provider_settings(analysis)

    if analysis.has_unstated_effects:
        inputs |= {"the code": analysis.code_digest, **_serialise(analysis.unstated_inputs)}
    if analysis.runs_command:
        # A command can read a var file itself. Its comments and layout don't count.
        names = analysis.values.variables.keys() - analysis.provider_only_variables
        names -= analysis.workplace.settings.keys()
        inputs["the var files"] = _digest_assignments(analysis, names)

    if wrapping := get_wrapping(analysis.workplace):
        inputs |= _collect_unit_inputs(analysis, wrapping)
        inputs = {name: wrapping.remove_local_paths(value) for name, value in inputs.items()}
    return inputs


def add_inputs(values: Mapping[str, str], inputs: Mapping[str, str]) -> dict[str, str]:
    """Return the string to seal for each address. The inputs are added to the first one."""
    first_address = min(values)
    return {**values, first_address: values[first_address] + digest(sorted(inputs.items()))}


def describe_target(
    stack: Stack, workspace: str, plan: Tree, changes: Sequence[PlannedChange]
) -> str:
    """Describe where the plan deploys to. It uses public names only, so it needs no seal key."""
    settings: list[Any] = [list(stack.options.get("varFiles", ())), backend_arguments(stack)]
    if aliases := _find_provider_aliases(plan, changes):
        settings.append(aliases)

    if workspace == "default" and not any(settings):
        return ""
    return ascii([workspace, *settings])


def _find_provider_aliases(plan: Tree, changes: Sequence[PlannedChange]) -> list[tuple[str, str]]:
    """Return the address and provider key of each changed resource that uses a provider alias."""
    addresses = {get_node(planned.entry).address for planned in changes if planned.is_object}
    aliases = []
    for address, resource in configured_resources(plan):
        # The key has the form `[MODULE:]NAME[.ALIAS]`.
        provider_key = as_string(resource.get("provider_config_key"))
        has_alias = "." in provider_key.rpartition(":")[2]
        if has_alias and address in addresses:
            aliases.append((address, provider_key))
    return sorted(aliases)


def _collect_provider_choice(analysis: PlanAnalysis) -> dict[str, str]:
    """Return what selects each object's provider configuration, which a change doesn't show."""
    roots = set()
    for planned in analysis.objects:
        node = get_node(planned.entry)
        roots.add(node._replace(attribute="provider"))
        for depth, call_name in enumerate(node.scope):
            roots.add(Node(node.scope[:depth], ("module", call_name), "providers"))

    code = analysis.configuration.find_reachable(roots)
    values = analysis.read_variables(code.root_variables()) | analysis.values.resolve(code.reads)
    code_digest = _digest_blocks(analysis.configuration, code)
    return {"the choice of providers": code_digest, **_serialise(values)}


def _collect_provider_settings(analysis: PlanAnalysis) -> dict[str, str]:
    """Return the providers' settings, except what only they take from the environment or read."""
    code = analysis.provider_code
    if not code.nodes:
        return {}

    # Of a variable that only providers use, only the assignment in a file is covered.
    provider_only = code.root_variables() & analysis.provider_only_variables
    assignments = _digest_assignments(analysis, provider_only)
    values = analysis.read_variables(code.root_variables() - provider_only)
    values |= analysis.values.resolve(code.reads - analysis.provider_only_reads)

    code_digest = _digest_blocks(analysis.configuration, code)
    settings_digest = digest((code_digest, assignments))
    return {"the providers' settings": settings_digest, **_serialise(values)}


def _collect_settings(analysis: PlanAnalysis) -> dict[str, str]:
    """Return the values of ``set`` that the deploy reads. A plan lacks the ephemeral ones."""
    settings = analysis.workplace.settings
    if not settings:
        return {}
    names = analysis.row_code.root_variables() | analysis.provider_code.root_variables()
    return _serialise({f"set.{key}": settings[key].value for key in names & settings.keys()})


def _digest_assignments(analysis: PlanAnalysis, names: Iterable[str]) -> str:
    assignments = analysis.assignments_in_files
    return digest(
        [
            (name, expression_digest(assignments[name]))
            for name in sorted(assignments.keys() & set(names))
            if not analysis.is_ephemeral(name)
        ]
    )


def _collect_unit_inputs(analysis: PlanAnalysis, wrapping: Wrapping) -> dict[str, str]:
    """Return all that a unit of Terragrunt is made from, as it is in any checkout."""
    variable_names = analysis.values.variables.keys() - analysis.provider_only_variables
    return {
        **wrapping.sealed,
        "the code": wrapping.digest_code(analysis.configuration),
        **_serialise(analysis.read_variables(variable_names)),
    }


def _digest_blocks(configuration: Configuration, code: ReachableCode) -> str:
    digests = []
    for node in code.nodes:
        block_digests = [block_digest(block) for block in configuration.blocks(node)]
        if block_digests:
            digests.append((node, block_digests))
    return digest(sorted(digests))


def _serialise(values: dict[str, Any]) -> dict[str, str]:
    return {name: canonical_string(value, keep_null=True) for name, value in values.items()}
