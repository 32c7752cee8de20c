"""Finds the reasons, visible in one plan, why another job will get another hash."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from sluiceway.adapters.opentofu.code.configuration import Node, Reference
from sluiceway.adapters.opentofu.seal.analysis import PROGRAM_DATA_SOURCE, PlanAnalysis
from sluiceway.adapters.opentofu.seal.values import extract_strings
from sluiceway.repo_files import real_path

GENERAL_WAY_OUT = (
    "If it is in a module that you can't edit, set the module's input that replaces it, or approve "
    "at the prompt of `sluiceway deploy`, which plans only once."
)

# The inputs with which public modules stop reading such a value, by the type of its data source.
_MODULE_INPUTS = {
    "aws_iam_session_context": (
        "kms_key_administrators",
        "Set kms_key_administrators in {}, and leave enable_cluster_creator_admin_permissions off.",
    ),
    PROGRAM_DATA_SOURCE: (
        "recreate_missing_package",
        "Set recreate_missing_package = false in {}.",
    ),
}
# A shorter value could be part of any other.
_MIN_IDENTITY_LENGTH = 6


class UnstableInput(NamedTuple):
    """Something that the seal covers, and that another job will find changed."""

    name: str
    consequence: str
    way_out: str = GENERAL_WAY_OUT

    def describe(self) -> str:
        return f"this hash {self.consequence}, because the row reads {self.name}. {self.way_out}"


def find_unstable_inputs(analysis: PlanAnalysis, sealed: Sequence[str]) -> list[UnstableInput]:
    """``sealed`` is all that the seal covers. A reference alone may lie in a branch not taken."""
    text = "\n".join(sealed)
    unstable = [*_find_timestamps(analysis, text), *_find_identities(analysis, text)]

    configuration = analysis.configuration
    nodes = analysis.row_code.nodes
    names = configuration.collect_names(nodes) if _may_call(analysis, nodes) else frozenset()
    if "plantimestamp" in names and _states_plan_time(analysis):
        unstable.append(UnstableInput("plantimestamp()", "won't last"))
    has_local_path = str(real_path(analysis.workplace.root)) in text
    if has_local_path and not names.isdisjoint(("cwd", "abspath")):
        name = "the checkout's path (path.cwd or abspath)"
        unstable.append(UnstableInput(name, "holds only in a checkout at the same path"))
    return list(dict.fromkeys(unstable))


def _may_call(analysis: PlanAnalysis, nodes: set[Node]) -> bool:
    """Search the text first, which is far cheaper than the tokens."""
    modules = {analysis.configuration.modules.get(node.scope) for node in nodes}
    texts = [text for module in modules if module for text in module.files.values()]
    return any(word in text for text in texts for word in ("plantimestamp", "cwd", "abspath"))


def _states_plan_time(analysis: PlanAnalysis) -> bool:
    """Check that the time reaches a planned value. In a command, for example, it is not sealed."""
    code = analysis.configuration.find_reachable(
        analysis.written_nodes - analysis.unstated_code.nodes
    )
    return "plantimestamp" in analysis.configuration.collect_names(code.nodes)


def _find_timestamps(analysis: PlanAnalysis, sealed: str) -> Iterator[UnstableInput]:
    """Recognise the build time that packaging modules get from a program."""
    for read in sorted(analysis.row_code.reads, key=ascii):
        is_program = read.target.head[:2] == ("data", PROGRAM_DATA_SOURCE)
        if not is_program or read.steps[-1:] != ("timestamp",):
            continue
        times = extract_strings(analysis.values.resolve([read]), with_keys=False)
        if any(time[:1].isdigit() and time in sealed for time in times):
            name = f"the timestamp of {read.target.address}"
            yield UnstableInput(name, "won't last", _find_way_out(analysis, read))


def _find_identities(analysis: PlanAnalysis, sealed: str) -> Iterator[UnstableInput]:
    for read in sorted(analysis.row_code.reads, key=ascii):
        for name, value in analysis.values.list_identities(read):
            strings = extract_strings(value, with_keys=False)
            if any(len(text) >= _MIN_IDENTITY_LENGTH and text in sealed for text in strings):
                consequence = "holds only for the identity that previewed"
                yield UnstableInput(name, consequence, _find_way_out(analysis, read))


def _find_way_out(analysis: PlanAnalysis, read: Reference) -> str:
    scope = read.target.scope
    variable, way_out = _MODULE_INPUTS.get(read.target.head[1], ("", ""))
    if not scope or not analysis.configuration.blocks(Node(scope, ("variable", variable))):
        return GENERAL_WAY_OUT
    return way_out.format(Node(scope[:-1], ("module", scope[-1])).address)
