"""Describes the limits of an approval: what it can't cover, and what may invalidate it."""

from collections.abc import Iterator

from sluiceway.adapters.opentofu.code.configuration import Node
from sluiceway.adapters.opentofu.plan.unstated import find_deferred_reads
from sluiceway.adapters.opentofu.seal.analysis import PlanAnalysis
from sluiceway.adapters.opentofu.seal.file_use import NamedFiles
from sluiceway.adapters.opentofu.wrapping import get_wrapping
from sluiceway.model.text import join_names

_MAX_NAMES = 4
_MACHINE_DEPENDENT_DATA_SOURCES = ("external", "http")
_WHAT_COMMANDS_READ = (
    "what commands read from the environment, or from untracked files that the code does not name"
)


def describe_gaps(
    analysis: PlanAnalysis, files: NamedFiles, untracked_settings: tuple[str, ...]
) -> Iterator[str]:
    """Yield what the deploy depends on, but no approval can cover."""
    code = analysis.unstated_code
    yield from _describe_gap(
        "the caller's identity", analysis.values.find_identity_reads(code.reads)
    )

    variables = code.root_variables().difference(analysis.workplace.settings)
    ephemeral = {node.address for node in code.nodes if node.kind == "ephemeral"}
    ephemeral.update(f"var.{name}" for name in variables if analysis.is_ephemeral(name))
    yield from _describe_gap("ephemeral values", sorted(ephemeral))

    deferred_reads = {
        node.address for node in find_deferred_reads(analysis.plan) if not _is_computed(node)
    }
    yield from _describe_gap("data sources that are read during the deploy", sorted(deferred_reads))

    file_readers = {node.address for node in code.nodes if files.may_read_anywhere(node)}
    yield from _describe_gap("files that are read by a computed path", sorted(file_readers))

    yield from _describe_gap(
        "outputs of values that the provider keeps updating", analysis.outputs.volatile
    )

    if any(analysis.provisioners.list_for(planned) for planned in analysis.objects):
        yield _WHAT_COMMANDS_READ

    yield from _describe_gap(
        "inputs that only providers use",
        sorted({*_find_uncovered_provider_inputs(analysis), *untracked_settings}),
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
    return names


def list_unsealed_sources(analysis: PlanAnalysis) -> Iterator[str]:
    """Yield what the row reads from outside the repo, which only a key can cover."""
    code, workplace = analysis.row_code, analysis.workplace
    variables = code.root_variables().difference(
        setting.key for setting in workplace.stack.settings
    )
    if wrapping := get_wrapping(workplace):
        variables -= {name.removeprefix("TF_VAR_") for name in wrapping.environment}
        yield from wrapping.uncovered
    for name in analysis.find_set_by_environment(variables):
        yield f"$TF_VAR_{name}" if f"TF_VAR_{name}" in workplace.environment else f"var.{name}"
    for node in sorted(code.nodes):
        if (
            node.kind == "data"
            and not _is_computed(node)
            and analysis.values.list_attributes([node])
        ):
            yield node.address


def _is_computed(data_source: Node) -> bool:
    """Check for a policy document, which is computed from its arguments alone."""
    return data_source.head[1].endswith("_policy_document")


def describe_varying_inputs(analysis: PlanAnalysis) -> Iterator[str]:
    """Yield the covered inputs that are known to differ between jobs."""
    row_code = analysis.row_code
    for name in analysis.find_set_by_environment(row_code.root_variables()):
        yield f"var.{name} from the environment"

    provider_variables = analysis.provider_code.root_variables()
    read_variables = row_code.root_variables() | provider_variables
    for setting in analysis.workplace.stack.settings:
        if setting.env and setting.key in read_variables:
            yield f"set.{setting.key} from {setting.env}"
        elif setting.stack:
            yield f"set.{setting.key} from the output {setting.output} of {setting.stack}"

    provider_variables &= analysis.provider_only_variables
    provider_variables.difference_update(analysis.workplace.settings)
    for name in sorted(provider_variables & analysis.assignments_in_files.keys()):
        if analysis.is_sensitive(name) and not analysis.is_ephemeral(name):
            yield f"var.{name} if a var file sets it"

    data_sources = {read.target for read in row_code.reads if read.target.kind == "data"}
    yield from sorted(
        node.address for node in data_sources if node.head[1] in _MACHINE_DEPENDENT_DATA_SOURCES
    )
