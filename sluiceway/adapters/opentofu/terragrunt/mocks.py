"""Finds out which outputs a unit uses, and whether a mock value would stand in for one.

Terragrunt uses ``mock_outputs`` if a dependency has no outputs, if it is told not to read them, or
to fill gaps under a merge strategy. A plan shows no sign of that. The first case never arises,
because the stand-in gives no empty answer. This module refuses the other two.
"""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.json_trees import as_list, as_mapping
from sluiceway.adapters.opentofu.code import hcl
from sluiceway.adapters.opentofu.code.configuration import Steps, attribute_path, read_steps
from sluiceway.adapters.opentofu.terragrunt.files import COMMAND_FUNCTIONS, UnitFiles
from sluiceway.adapters.opentofu.terragrunt.rendered import Rendered
from sluiceway.model.reasons import Reason

OutputPath = tuple[str, ...]
"""The name of an output, and keys inside its value. An empty path means all outputs."""

_COMPUTING_WORDS = frozenset({"local", "locals", "feature", *COMMAND_FUNCTIONS})


class Usage:
    """The outputs that a unit's files refer to. What can't be followed counts as all of them."""

    def __init__(self, files: UnitFiles) -> None:
        self._paths_by_dependency: dict[str, set[OutputPath]] = {}
        self._may_use_all = any(not file.body.is_complete for file in files.all_files)
        for steps in _find_references(files):
            match attribute_path(steps, has_instances=False):
                case ():
                    self._may_use_all = True
                case (name, "outputs", *path):
                    self._paths_by_dependency.setdefault(name, set()).add(tuple(path))
                case (name,):
                    self._paths_by_dependency.setdefault(name, set()).add(())

    def get_paths(self, dependency: str) -> set[OutputPath]:
        paths = self._paths_by_dependency.get(dependency, set())
        return paths | {()} if self._may_use_all else paths

    def get_names(self, dependency: str) -> list[str]:
        """Return the names of the used outputs, with an empty one if any may be used."""
        return sorted({path[0] if path else "" for path in self.get_paths(dependency)})


def _find_references(files: UnitFiles) -> Iterator[Steps]:
    for file in files.all_files:
        for _, expression in file.body.all_attributes() if "dependency" in file.text else ():
            tokens = hcl.flatten(expression)
            closing = hcl.match_brackets(tokens)
            for index, token in enumerate(tokens):
                # The word may also follow `include.root.`, or be an index.
                if token.text == "dependency":
                    yield read_steps(tokens, index + 1, closing)


def require_checkable_mocks(files: UnitFiles, rendered: Rendered) -> None:
    """Refuse mocks that always apply, and those that ``render`` doesn't show."""
    for name, block in rendered.dependencies.items():
        if block.get("mock_outputs") and not reads_outputs(block):
            setting = "skip_outputs" if block.get("skip") else "enabled = false"
            what = f"The dependency {name} has {setting}, so its mock_outputs would be deployed"
            raise StepFailed(_reason(what, f"Remove {setting}, or remove mock_outputs.", name))

    _require_merged_mocks(files, rendered)
    _require_known_blocks(files, rendered)
    if files.depends_on_command:
        _require_same_mocks_in_all_commands(files, rendered)


def _require_merged_mocks(files: UnitFiles, rendered: Rendered) -> None:
    next_step = "Include that file, or move the block into the unit."
    for file in files.all_files:
        if file not in files.merged and not file.body.is_complete and "mock_outputs" in file.text:
            what = f"The mock_outputs in {file.path.name} can't be checked, because it is only read"
            raise StepFailed(Reason("preparation-failed", what, next_step))

        for block_in_file in file.body.blocks_of_type("dependency"):
            name = "".join(block_in_file.labels)
            is_unmerged = bool(rendered.tree) and name not in rendered.dependencies
            is_hidden = file not in files.merged or is_unmerged
            if is_hidden and "mock_outputs" in block_in_file.attributes:
                what = (
                    f"The mock_outputs of the dependency {name} can't be checked, because "
                    f"{file.path.name} is read but not merged into the unit"
                )
                raise StepFailed(_reason(what, next_step, name))


def _require_known_blocks(files: UnitFiles, rendered: Rendered) -> None:
    """Refuse outputs from a file that even ``terragrunt find`` doesn't list."""
    names = set(rendered.dependencies)
    for file in files.all_files:
        names.update("".join(block.labels) for block in file.body.blocks_of_type("dependency"))

    for steps in _find_references(files) if files.has_open_part else ():
        match attribute_path(steps, has_instances=False):
            case (name, "outputs", *_) if name not in names:
                what = f"The dependency {name} is in none of the unit's known files"
                next_step = "Correct its name, or move its block into the unit or an included file."
                raise StepFailed(_reason(what, next_step, name))


def _require_same_mocks_in_all_commands(files: UnitFiles, rendered: Rendered) -> None:
    """Refuse mocks that ``plan`` may use although ``render`` doesn't."""
    computed_names = set()
    for _, block in files.blocks("dependency"):
        for key, expression in block.attributes.items():
            words = {token.text for token in hcl.flatten(expression)}
            is_switch = key not in ("config_path", "mock_outputs")
            if not words.isdisjoint(_COMPUTING_WORDS if is_switch else COMMAND_FUNCTIONS):
                computed_names.add("".join(block.labels))
    if not all(file.body.is_complete for file in files.merged):
        computed_names.update(rendered.dependencies)

    for name in sorted(computed_names) if files.mentions("mock_outputs") else ():
        what = f"Whether the dependency {name} uses mock_outputs may depend on the command"
        next_step = "Give its settings literal values. Sluiceway never needs mock_outputs."
        raise StepFailed(_reason(what, next_step, name))


def reads_outputs(block: Mapping[str, Any]) -> bool:
    return block.get("enabled") is not False and block.get("skip") is not True


def find_mocked_outputs(
    block: Mapping[str, Any],
    outputs: Mapping[str, Any],
    used_paths: Collection[OutputPath],
    subcommands: Collection[str],
) -> list[str]:
    """Return the used outputs into which ``block`` merges a mock, in one of ``subcommands``."""
    default = "shallow" if block.get("mock_outputs_merge_with_state") else "no_merge"
    strategy = block.get("mock_outputs_merge_strategy_with_state") or default
    allowed = as_list(block.get("mock_outputs_allowed_terraform_commands"))
    if strategy == "no_merge" or (allowed and not any(name in allowed for name in subcommands)):
        return []

    mocks = as_mapping(block.get("mock_outputs"))
    gaps = _find_gaps(mocks, outputs, is_deep=strategy != "shallow")
    return sorted({gap[0] for gap in gaps if any(_overlap(gap, path) for path in used_paths)})


def explain_mocked_output(dependency: str, output: str, source_id: str) -> Reason:
    what = (
        f"A mock value would stand in for the output {output} of {source_id}, or for a part of it"
    )
    next_step = (
        f"Add what is missing to the outputs of {source_id}, or remove it from the mock_outputs "
        f"of the dependency {dependency}."
    )
    return _reason(what, next_step, dependency, stack=source_id, output=output)


def _find_gaps(
    mocks: Mapping[str, Any], outputs: Mapping[str, Any], *, is_deep: bool
) -> Iterator[OutputPath]:
    pending: list[tuple[OutputPath, Mapping[str, Any], Any]] = [((), mocks, outputs)]
    while pending:
        path, mock, real = pending.pop()
        for key, value in mock.items():
            if not isinstance(real, Mapping) or real.get(key) is None:
                yield (*path, key)
            elif is_deep and isinstance(value, Mapping):
                pending.append(((*path, key), value, real[key]))


def _overlap(first: OutputPath, second: OutputPath) -> bool:
    return first[: len(second)] == second[: len(first)]


def _reason(what: str, next_step: str, dependency: str, **names: str) -> Reason:
    return Reason("preparation-failed", what, next_step, names={"dependency": dependency, **names})
