"""Describes the limits of an approval: what it can't cover, and what may invalidate it."""

from collections.abc import Iterable, Iterator

from sluiceway.adapters.opentofu.code.configuration import Configuration, Node, ReachableCode
from sluiceway.adapters.opentofu.plan.unstated import find_deferred_reads, get_node
from sluiceway.adapters.opentofu.seal.analysis import PlanAnalysis
from sluiceway.adapters.opentofu.seal.files import InputFiles
from sluiceway.model.text import join_names

_MAX_NAMES = 4
_MACHINE_DEPENDENT_DATA_SOURCES = ("external", "http")


def describe_gaps(analysis: PlanAnalysis, files: InputFiles) -> Iterator[str]:
    """Yield what the deploy depends on, but no approval can cover."""
    code = analysis.unstated_code
    yield from _describe_gap(
        "the caller's identity", analysis.values.find_identity_reads(code.reads)
    )

    variables = code.root_variables().difference(analysis.workplace.settings)
    ephemeral = {node.address for node in code.nodes if node.kind == "ephemeral"}
    ephemeral.update(f"var.{name}" for name in variables if analysis.is_ephemeral(name))
    yield from _describe_gap("ephemeral values", sorted(ephemeral))

    # A policy document is computed from its arguments alone, and those are covered.
    deferred_reads = {
        node.address
        for node in find_deferred_reads(analysis.plan)
        if not node.head[1].endswith("_policy_document")
    }
    yield from _describe_gap("data sources that are read during the deploy", sorted(deferred_reads))

    file_readers = {node.address for node in code.nodes if files.may_miss_reads(node)}
    yield from _describe_gap("files that are read by a computed path", sorted(file_readers))

    yield from _describe_gap(
        "outputs of values that the provider keeps updating", analysis.outputs.volatile
    )

    if any(analysis.provisioners.may_run_for(planned) for planned in analysis.objects):
        yield "what commands read from the environment, or from files that the code does not name"

    yield from _describe_gap(
        "inputs that only providers use",
        sorted(_find_uncovered_provider_inputs(analysis)),
    )


def _describe_gap(description: str, names: list[str]) -> Iterator[str]:
    if names:
        yield f"{description} ({join_names(names, _MAX_NAMES)})"


def _find_uncovered_provider_inputs(analysis: PlanAnalysis) -> set[str]:
    """Return the providers' uncovered inputs, except sensitive variables and the job's identity."""
    used_variables = analysis.provider_code.root_variables().difference(analysis.workplace.settings)
    variables = analysis.find_set_by_environment(used_variables & analysis.provider_only_variables)
    variables += filter(analysis.is_ephemeral, used_variables)

    names = {f"var.{name}" for name in variables if not analysis.is_sensitive(name)}
    for read in analysis.provider_only_reads:
        if not analysis.values.find_identity_reads([read]):
            names.add(read.target.address)
    names.update(analysis.provider_files.untracked_names)
    return names


def describe_varying_inputs(analysis: PlanAnalysis) -> Iterator[str]:
    """Yield the covered inputs that are known to differ between jobs."""
    row_code = _find_code_behind_row(analysis)
    yield from analysis.values.find_identity_reads(row_code.reads)

    if analysis.has_unstated_effects:
        covered_code = analysis.deployed_code
        covered_variables = analysis.values.variables.keys() - analysis.provider_only_variables
    else:
        covered_code = row_code
        covered_variables = row_code.root_variables()
    for name in analysis.find_set_by_environment(covered_variables):
        yield f"var.{name} from the environment"

    for setting in analysis.workplace.stack.settings:
        if setting.env:
            yield f"set.{setting.key} from {setting.env}"
        elif setting.stack:
            yield f"set.{setting.key} from the output {setting.output} of {setting.stack}"

    provider_variables = analysis.provider_code.root_variables() & analysis.provider_only_variables
    provider_variables.difference_update(analysis.workplace.settings)
    for name in sorted(provider_variables & analysis.assignments_in_files.keys()):
        if analysis.is_sensitive(name) and not analysis.is_ephemeral(name):
            yield f"var.{name} if a var file sets it"

    data_sources = {read.target for read in covered_code.reads if read.target.kind == "data"}
    yield from sorted(
        node.address for node in data_sources if node.head[1] in _MACHINE_DEPENDENT_DATA_SOURCES
    )

    if _uses_checkout_path(analysis.configuration, row_code.nodes):
        yield "the checkout's path (path.cwd or abspath)"


def _find_code_behind_row(analysis: PlanAnalysis) -> ReachableCode:
    """Return the code that determines the new values of the row's objects and outputs."""
    nodes = [
        get_node(planned.entry) for planned in analysis.objects if planned.change.op != "delete"
    ]
    nodes += [Node((), ("output", planned.change.name)) for planned in analysis.outputs.listed]
    return analysis.configuration.find_reachable(nodes)


def _uses_checkout_path(configuration: Configuration, nodes: Iterable[Node]) -> bool:
    for node in nodes:
        for _, expression in configuration.attributes(node):
            text = "".join(expression)
            if "path.cwd" in text or "abspath(" in text:
                return True
    return False
