"""Collects the values and inputs that an approval covers.

The names and values of the inputs are hashed. Changing any of them, even a name such as "the code",
invalidates existing approvals.
"""

from collections.abc import Callable, Iterable, Sequence
from copy import copy
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.json_trees import Tree, as_string, canonical_string
from sluiceway.adapters.opentofu.code.backends import backend_arguments, describe_state_location
from sluiceway.adapters.opentofu.code.configuration import Configuration, Node, ReachableCode
from sluiceway.adapters.opentofu.code.digests import (
    block_digest,
    digest,
    expression_digest,
    module_digest,
)
from sluiceway.adapters.opentofu.code.hcl import Block
from sluiceway.adapters.opentofu.code.modules import Module, parse_body
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.adapters.opentofu.plan.unstated import configured_resources, get_node
from sluiceway.adapters.opentofu.seal.analysis import PlanAnalysis
from sluiceway.adapters.opentofu.seal.caveats import describe_gaps, describe_varying_inputs
from sluiceway.adapters.opentofu.seal.files import InputFiles
from sluiceway.adapters.opentofu.seal.values import extract_strings
from sluiceway.adapters.opentofu.wrapping import Wrapping, get_wrapping
from sluiceway.model.stacks import Stack


@dataclass(frozen=True, slots=True)
class Coverage:
    """What an approval covers. ``values`` and ``inputs`` contain secrets."""

    values: dict[str, str] = field(repr=False)
    """The values of each change, by address."""
    inputs: dict[str, str] = field(repr=False)
    """Everything else that is covered, by a name that can be shown to the user."""
    gaps: tuple[str, ...] = ()
    """Describes what the deploy depends on, but no approval can cover."""
    varying: tuple[str, ...] = ()
    """Describes what is covered, although it may differ between jobs."""
    files_changed: Callable[[], bool] = lambda: False
    """Checks for a later edit of a covered file. The apply may follow a long prompt."""

    def by_address(self) -> dict[str, str]:
        """Return the string to seal for each change. The inputs are added to the first change."""
        first_address = min(self.values)
        inputs_digest = digest(sorted(self.inputs.items()))
        return {**self.values, first_address: self.values[first_address] + inputs_digest}


def compute_coverage(analysis: PlanAnalysis) -> Coverage:
    location = describe_state_location(analysis.workplace, analysis.root_module, {})
    inputs = {"the state's location": location}
    inputs |= analysis.outputs.unlisted_values
    for key, setting in analysis.workplace.settings.items():
        inputs[f"set.{key}"] = canonical_string(setting.value, keep_null=True)
    inputs |= _collect_provider_choice(analysis)
    inputs |= _collect_provider_settings(analysis)

    # During the apply, a provider may read a file whose path is in a planned value.
    files = InputFiles(analysis.workplace, analysis.possible_strings)
    for planned in analysis.objects:
        after = planned.entry["change"].get("after")
        files.add_named_by_values(extract_strings(after, with_keys=False))

    if analysis.has_unstated_effects:
        inputs |= _collect_all_inputs(analysis, files)

    if wrapping := get_wrapping(analysis.workplace):
        inputs |= _collect_unit_inputs(analysis, wrapping)
        inputs = {name: wrapping.remove_local_paths(value) for name, value in inputs.items()}

    covered_files, untracked_files = files.collect()
    files_digest = files.checkout.digest(covered_files)
    inputs["the files"] = files_digest

    untracked_names = sorted(files.checkout.display_name(file) for file in untracked_files)
    varying = list(describe_varying_inputs(analysis))
    varying += [f"the untracked file {name}" for name in untracked_names]
    return Coverage(
        values=analysis.sealed_values,
        inputs=inputs,
        gaps=tuple(describe_gaps(analysis, files)),
        varying=tuple(varying),
        files_changed=lambda: files.checkout.digest(covered_files) != files_digest,
    )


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
    values = _read_variables(analysis, code.root_variables()) | analysis.values.resolve(code.reads)
    code_digest = _digest_blocks(analysis.configuration, code)
    return {"the choice of providers": code_digest, **_serialise(values)}


def _collect_provider_settings(analysis: PlanAnalysis) -> dict[str, str]:
    """Return the providers' settings, except what only they take from the environment or read."""
    code = analysis.provider_code
    if not code.nodes:
        return {}

    # Of a variable that only providers use, only the assignment in a file is covered.
    provider_only = code.root_variables() & analysis.provider_only_variables
    assignments = [
        (name, expression_digest(analysis.assignments_in_files[name]))
        for name in sorted(provider_only)
        if name in analysis.assignments_in_files and not analysis.is_ephemeral(name)
    ]
    values = _read_variables(analysis, code.root_variables() - provider_only)
    values |= analysis.values.resolve(code.reads - analysis.provider_only_reads)

    code_digest = _digest_blocks(analysis.configuration, code)
    settings_digest = digest((code_digest, assignments, analysis.provider_files.tracked_digest))
    return {"the providers' settings": settings_digest, **_serialise(values)}


def _collect_all_inputs(analysis: PlanAnalysis, files: InputFiles) -> dict[str, str]:
    """Return the code and values that the plan was made from, and add its files to ``files``."""
    variable_names = analysis.values.variables.keys() - analysis.provider_only_variables
    variables = _read_variables(analysis, variable_names)

    data_reads = [read for read in analysis.deployed_code.reads if read.target.kind == "data"]
    data = analysis.values.resolve(data_reads)

    unstated_code = analysis.unstated_code
    object_reads = [read for read in unstated_code.reads if read.target.kind == "resource"]
    names_in_code = analysis.configuration.collect_names(unstated_code.nodes)
    objects = analysis.values.resolve(object_reads, names_in_code)

    files.add_modules()
    files.add_named_by_code(analysis.deployed_code.nodes)
    files.add_named_by_commands(extract_strings(list(variables.values())))
    files.add_named_by_values(extract_strings(list(data.values())))

    code_digest = _digest_modules(analysis.configuration)
    return {"the code": code_digest, **_serialise(variables | data | objects)}


def _collect_unit_inputs(analysis: PlanAnalysis, wrapping: Wrapping) -> dict[str, str]:
    """Return all that a unit of Terragrunt is made from, as it is in any checkout."""
    modules = dict(analysis.configuration.modules)
    modules[()] = _remove_job_details(analysis.root_module, wrapping)
    variable_names = analysis.values.variables.keys() - analysis.provider_only_variables
    return {
        **wrapping.sealed,
        "the code": _digest_modules(Configuration(modules)),
        **_serialise(_read_variables(analysis, variable_names)),
    }


def _remove_job_details(module: Module, wrapping: Wrapping) -> Module:
    """Drop local paths, and a generated backend, of which only the state's location counts."""
    portable = copy(module)
    portable.files = {
        name: wrapping.remove_local_paths(text)
        for name, text in module.files.items()
        if not _has_only_backend(parse_body(text, is_json=name.endswith(".json")))
    }
    return portable


def _has_only_backend(body: Block) -> bool:
    types = {block.type for block in body.blocks}
    settings = {inner.type for block in body.blocks for inner in block.blocks}
    return types == {"terraform"} and settings - {"encryption"} == {"backend"}


def _read_variables(analysis: PlanAnalysis, names: Iterable[str]) -> dict[str, Any]:
    """Return the values of variables by address. A plan has none for an ephemeral variable."""
    return {
        f"var.{name}": analysis.values.variables.get(name)
        for name in names
        if not analysis.is_ephemeral(name)
    }


def _digest_blocks(configuration: Configuration, code: ReachableCode) -> str:
    digests = []
    for node in code.nodes:
        block_digests = [block_digest(block) for block in configuration.blocks(node)]
        if block_digests:
            digests.append((node, block_digests))
    return digest(sorted(digests))


def _digest_modules(configuration: Configuration) -> str:
    # Several calls can share a module, which is digested only once.
    modules = {module for module in configuration.modules.values() if module is not None}
    digests = {module: module_digest(module) for module in modules}
    by_scope = [
        (scope, digests[module] if module else "")
        for scope, module in configuration.modules.items()
    ]
    return digest(sorted(by_scope))


def _serialise(values: dict[str, Any]) -> dict[str, str]:
    return {name: canonical_string(value, keep_null=True) for name, value in values.items()}
