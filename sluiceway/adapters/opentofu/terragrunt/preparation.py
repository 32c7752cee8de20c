"""Prepares a unit: reads its dependencies' outputs, and lets Terragrunt make the working copy."""

import graphlib
import itertools
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from threading import Lock
from typing import Any, TypeVar, cast

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, UnreadableOutput, amend_failure
from sluiceway.adapters.json_trees import as_list, as_mapping, as_string, get_child
from sluiceway.adapters.opentofu.options import is_credential
from sluiceway.adapters.opentofu.outputs import read_state
from sluiceway.adapters.opentofu.terragrunt import mocks
from sluiceway.adapters.opentofu.terragrunt.approval import ROLE_VARIABLES, describe_wrapping
from sluiceway.adapters.opentofu.terragrunt.checks import find_missing_parts, to_repo_path
from sluiceway.adapters.opentofu.terragrunt.commands import (
    Answer,
    Program,
    Terragrunt,
    find_units,
    identify_program,
)
from sluiceway.adapters.opentofu.terragrunt.dependencies import Source, Sources
from sluiceway.adapters.opentofu.terragrunt.files import UnitFiles, find_config
from sluiceway.adapters.opentofu.terragrunt.hooks import find_hooks
from sluiceway.adapters.opentofu.terragrunt.rendered import Rendered, needs_rendering
from sluiceway.adapters.opentofu.terragrunt.root_module import as_root_module
from sluiceway.adapters.opentofu.terragrunt.secret_inputs import list_secret_inputs
from sluiceway.adapters.opentofu.terragrunt.states import (
    list_objects,
    register_state,
    require_lasting_state,
)
from sluiceway.adapters.opentofu.terragrunt.unit import Unit
from sluiceway.adapters.opentofu.terragrunt.working_copy import inspect_copy
from sluiceway.adapters.opentofu.tools import TERRAGRUNT
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.settings import Outputs
from sluiceway.model.sources import explain_unreadable_source, find_counterparts, list_scalars
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import real_path

_Value = TypeVar("_Value")

_SUBCOMMANDS = ("init", "plan", "apply")
# For a unit with hooks on `init`, the first of these that has none prepares the directory.
_IDLE_SUBCOMMANDS = ("get", "validate", "providers", "graph")
_NULL_INPUTS_FILE = ".sluiceway-null-inputs.auto.tfvars.json"
_CREDENTIAL_SETTINGS = ("TG_AUTH_PROVIDER_CMD", "TERRAGRUNT_AUTH_PROVIDER_CMD", *ROLE_VARIABLES)
# What we, the shell or Python set on the way to `capture`.
_INCIDENTAL_VARIABLES = ("TG_", "PWD", "OLDPWD", "SHLVL", "_", "LC_CTYPE", "PATH", "GOGC")

_scratch_numbers = itertools.count(1)


def prepare(workplace: Workplace) -> Unit:
    """Prepare a unit for a plan. Raise ``StepFailed`` if it waits, or would use a mock value."""
    sources = _read_sources(workplace)
    files = sources.files
    sources.require_ready(Rendered(files.directory))

    answers = sources.list_answers()
    terragrunt = _set_up_terragrunt(workplace, files, answers)
    try:
        rendered = _render(workplace, files, terragrunt, quiet=False)
    except StepFailed:
        sources.require_deployed()
        raise

    rendered.require_supported(destroys=workplace.stack.destroy)
    mocks.require_checkable_mocks(files, rendered)
    sources.require_ready(rendered, (*_SUBCOMMANDS, _choose_subcommand(rendered)))

    def name_absent_output(failure: Failure) -> Failure:
        is_unexplained = failure.reason.exit_code == 1 and not failure.reason.id
        return (
            Failure(sources.absent_output) if is_unexplained and sources.absent_output else failure
        )

    with amend_failure(name_absent_output):
        unit = _capture(workplace, sources, rendered, terragrunt, answers, quiet=False)
    workplace.job_cache["unit", workplace.stack.id] = unit
    return unit


def read_source(workplace: Workplace) -> Source:
    """Read the outputs in a unit's state, even if the unit itself can't be planned yet."""
    unit = workplace.job_cache.get(("unit", workplace.stack.id)) or _prepare_for_state(workplace)
    source = Source(workplace.stack, Outputs({}, is_deployed=False))
    if unit is not None:
        outputs, state = read_state(as_root_module(unit, workplace))
        has_plain_backend = _has_plain_backend(unit.files)
        answer = Answer(
            unit.relative_directory, as_mapping(state.get("outputs")), has_plain_backend
        )
        indirect_answers = unit.answers if unit.asks_early or not has_plain_backend else ()
        source = Source(workplace.stack, outputs, answer, indirect_answers)
        source = replace(source, objects=list_objects(state), asks_early=unit.asks_early)

    workplace.job_cache["source", workplace.stack.id] = source
    return source


def _prepare_for_state(workplace: Workplace) -> Unit | None:
    """Prepare a copy that is never planned. Return None if that takes outputs that are missing."""
    sources = _read_sources(workplace)
    files = sources.files
    attempts = [sources.list_answers()]
    try:
        sources.require_ready(Rendered(files.directory))
        sources.require_deployed()
        is_ready = sources.absent_output is None
    except StepFailed:
        is_ready = False

    if _backend_uses_outputs(files):
        # Only real outputs may decide where the state is.
        return prepare(workplace) if is_ready else None
    if not is_ready:
        attempts = [sources.list_made_up_answers(), sources.list_plain_answers()]

    for answers in attempts:
        terragrunt = _set_up_terragrunt(workplace, files, answers)
        try:
            rendered = _render(workplace, files, terragrunt, quiet=not is_ready)
            return _capture(workplace, sources, rendered, terragrunt, answers, quiet=not is_ready)
        except StepFailed as error:
            if is_ready or error.reason.exit_code != 1:
                raise
    return None


# Dependencies


def _read_sources(workplace: Workplace) -> Sources:
    root = real_path(workplace.root)
    files = _load_files(workplace, root / workplace.stack.path)
    for reason in find_missing_parts(files, root):
        raise StepFailed(reason)
    _require_no_cycle(workplace, files)

    directories = [item.directory for item in files.dependencies if item.may_give_outputs]
    by_directory = {
        directory: _read_dependency(workplace, to_repo_path(directory, root))
        for directory in dict.fromkeys(directories)
    }
    return Sources(workplace, files, by_directory)


def _load_files(workplace: Workplace, directory: Path) -> UnitFiles:
    """Read a unit's files, and ask Terragrunt for what they leave open."""
    files = UnitFiles(directory)
    if files.is_complete or find_config(directory) is None:
        return files

    path = to_repo_path(directory, real_path(workplace.root))
    key = ("files", path, workplace.stack.env_files)
    units = _remember(workplace, key, lambda: find_units([path], workplace.root, workplace.runner))
    return units.get(path, files)


def _require_no_cycle(workplace: Workplace, files: UnitFiles) -> None:
    """Refuse a cycle, even one through units that are no stacks. Reading it would never end."""
    root = real_path(workplace.root)
    cleared: set[Path] = workplace.job_cache.setdefault(
        ("acyclic", workplace.stack.env_files), set()
    )
    graph: dict[Path, list[Path]] = {}
    pending = [files]
    while pending:
        current = pending.pop()
        graph[current.directory] = [item.directory for item in current.dependencies]
        for directory in graph[current.directory]:
            if directory not in graph and directory not in cleared:
                graph[directory] = []
                pending.append(_load_files(workplace, directory))

    try:
        graphlib.TopologicalSorter(graph).prepare()
    except graphlib.CycleError as error:
        cycle = " → ".join(to_repo_path(path, root) for path in reversed(error.args[1]))
        what = f"The dependencies of these units form a cycle: {cycle}"
        raise StepFailed(Reason("preparation-failed", what, "Remove one of them.")) from None
    cleared.update(graph)


def _read_dependency(workplace: Workplace, path: str) -> Source:
    units = [item for item in workplace.neighbours if item.path == path and item.tool == TERRAGRUNT]
    stacks = find_counterparts(workplace.stack, units)
    if len(stacks) != 1:
        key = ("undeclared", path, workplace.stack.env_files)
        return _remember(workplace, key, lambda: _read_undeclared(workplace, path))

    outputs = workplace.outputs_of(stacks[0])
    if isinstance(outputs, Failure):
        raise StepFailed(explain_unreadable_source(stacks[0].id, outputs.reason))
    return cast("Source", workplace.job_cache["source", stacks[0].id])


def _read_undeclared(reader: Workplace, path: str) -> Source:
    """Read a unit that is no stack, in the environment of the stack that depends on it."""
    number = next(_scratch_numbers)
    stack = Stack(f"{path} {number}", path, TERRAGRUNT, target=reader.stack.target)
    stack = replace(stack, env_file=reader.stack.env_file, origin="unasked")
    stack = replace(stack, target_env_file=reader.stack.target_env_file)
    private = reader.private / f"unit-{number}"
    private.mkdir(mode=0o700)

    with amend_failure(lambda failure: Failure(explain_unreadable_source(path, failure.reason))):
        source = read_source(replace(reader, stack=stack, private=private, settings={}))
    secrets = [output.value for output in source.outputs.values.values() if output.is_secret]
    reader.conceal(list_scalars(secrets))
    return replace(source, stack=replace(stack, id=path), is_declared=False)


def _has_plain_backend(files: UnitFiles) -> bool:
    blocks = [block for _, block in files.blocks("remote_state")]
    is_optimised = all(block.text("disable_dependency_optimization") != "true" for block in blocks)
    has_attribute = any("remote_state" in file.body.attributes for file in files.merged)
    return (bool(blocks) or has_attribute) and is_optimised and not _backend_uses_outputs(files)


def _backend_uses_outputs(files: UnitFiles) -> bool:
    for _, block in files.blocks("remote_state", "generate"):
        text = " ".join(token for _, value in block.all_attributes() for token in value)
        if "dependency" in text and (block.type == "remote_state" or "backend" in text):
            return True
    return False


# Terragrunt


def _set_up_terragrunt(
    workplace: Workplace, files: UnitFiles, answers: Sequence[Answer]
) -> Terragrunt:
    if workplace.built is None:
        raise TypeError("the stack was not prepared")
    # The directory lasts for the job, because other units link to the providers in it.
    scratch = real_path(workplace.built) / f"unit-{next(_scratch_numbers)}"
    terragrunt = Terragrunt(files.directory, scratch, workplace.environment.get("PATH", ""))
    terragrunt.provide(answers)
    return terragrunt


def _render(
    workplace: Workplace, files: UnitFiles, terragrunt: Terragrunt, *, quiet: bool
) -> Rendered:
    if not needs_rendering(files):
        return Rendered(files.directory)
    return Rendered(files.directory, terragrunt.render(workplace.runner, quiet=quiet))


def _capture(  # noqa: PLR0913 - the results of the earlier steps
    workplace: Workplace,
    sources: Sources,
    rendered: Rendered,
    terragrunt: Terragrunt,
    answers: Sequence[Answer],
    *,
    quiet: bool,
) -> Unit:
    files = sources.files
    rendered.require_harmless_init()
    program = _find_program(workplace, rendered)
    gets_credentials = bool(rendered.tree.get("iam_role")) or any(
        map(workplace.environment.get, _CREDENTIAL_SETTINGS)
    )
    subcommand = _choose_subcommand(rendered)
    prefix = "" if gets_credentials else "TF_VAR_"
    start = terragrunt.capture(workplace.runner, program, subcommand, prefix=prefix, quiet=quiet)

    backend_flags = [as_string(flag) for flag in as_list(start.get("backend"))]
    relative_directory = _complete_directory(terragrunt, start)
    copy = inspect_copy(files, rendered, terragrunt.download_directory, relative_directory)
    hooks = tuple(find_hooks(files, rendered))
    wrapped = _choose_wrapped(files, rendered, gets_credentials=gets_credentials)
    wrapping = describe_wrapping(
        sources, rendered, hooks, terragrunt.scratch, rereads="apply" in wrapped
    )
    unit = Unit(
        files=files,
        rendered=rendered,
        terragrunt=terragrunt,
        program=program,
        relative_directory=relative_directory,
        variables=_read_added_variables(start, workplace.environment),
        backend_flags=tuple(backend_flags or rendered.list_backend_flags()),
        answers=tuple(answers),
        asks_early=sources.asks_early,
        wrapped_subcommands=wrapped,
        wrapping=wrapping,
        hooks=hooks,
        copy=copy,
    )
    _conceal_credentials(workplace, unit)
    workplace.conceal(list_secret_inputs(files, sources.list_secret_outputs(), unit.variables))
    location = require_lasting_state(workplace, unit)
    register_state(workplace, unit)
    wrapping = replace(
        wrapping,
        sealed={**wrapping.sealed, "the state's location": location},
        environment=unit.describe_environment({}),
        generated=copy.generated,
    )
    return replace(unit, wrapping=wrapping)


def _find_program(workplace: Workplace, rendered: Rendered) -> Program:
    """Choose between OpenTofu and Terraform by Terragrunt's rules."""
    environment = workplace.environment
    named = environment.get("TG_TF_PATH") or environment.get("TERRAGRUNT_TFPATH")
    named = named or as_string(rendered.tree.get("terraform_binary"))
    if "/" in named:
        named = str(rendered.directory / named)

    candidates = (named,) if named else ("tofu", "terraform")
    key = ("program", candidates, environment.get("PATH"))
    return _remember(
        workplace, key, lambda: identify_program(candidates, rendered.directory, workplace.runner)
    )


def _choose_subcommand(rendered: Rendered) -> str:
    """Choose a subcommand that triggers no hook. ``init`` also reveals the backend's settings."""
    for subcommand in ("init", *_IDLE_SUBCOMMANDS):
        has_arguments = rendered.get_extra_arguments(subcommand).block_count > 0
        if not has_arguments and not rendered.has_hooks(subcommand):
            return subcommand
    return _IDLE_SUBCOMMANDS[0]


def _choose_wrapped(
    files: UnitFiles, rendered: Rendered, *, gets_credentials: bool
) -> frozenset[str]:
    if files.depends_on_command:
        return frozenset(_SUBCOMMANDS)

    wrapped = set()
    for subcommand in _SUBCOMMANDS:
        extra = rendered.get_extra_arguments(subcommand)
        if rendered.has_hooks(subcommand) or extra.depends_on_order:
            wrapped.add(subcommand)
    if _choose_subcommand(rendered) != "init":
        wrapped.add("init")
    # Credentials may expire while a prompt is open.
    if gets_credentials:
        wrapped.add("apply")
    return frozenset(wrapped)


def _complete_directory(terragrunt: Terragrunt, start: Mapping[str, Any]) -> Path:
    """Write the files that Terragrunt doesn't leave behind, and return the directory."""
    relative_directory = Path(as_string(start.get("directory")))
    parts = relative_directory.parts
    if len(parts) < 2 or ".." in parts or relative_directory.is_absolute():  # noqa: PLR2004 - two hashes
        raise UnreadableOutput("Terragrunt's working directory", "one in its download directory")

    files = dict(as_mapping(start.get("code"))) if start["is_replayed"] else {}
    if null_inputs := get_child(start, "null_inputs"):
        files[_NULL_INPUTS_FILE] = null_inputs

    directory = terragrunt.download_directory / relative_directory
    directory.mkdir(parents=True, exist_ok=True)
    for name, text in files.items():
        (directory / Path(name).name).write_text(as_string(text), "utf-8")
    return relative_directory


def _read_added_variables(start: Mapping[str, Any], inherited: Mapping[str, str]) -> dict[str, str]:
    return {
        name: as_string(value)
        for name, value in as_mapping(start.get("environment")).items()
        if inherited.get(name) != value and not name.startswith(_INCIDENTAL_VARIABLES)
    }


def _conceal_credentials(workplace: Workplace, unit: Unit) -> None:
    settings = [flag.partition("=")[2].partition("=")[::2] for flag in unit.backend_flags]
    settings += unit.variables.items()
    for subcommand in _SUBCOMMANDS:
        settings += unit.rendered.get_extra_arguments(subcommand).environment.items()
    workplace.conceal(
        value
        for name, value in settings
        if not name.startswith("TF_VAR_") and is_credential(name.lower(), value)
    )


def _remember(workplace: Workplace, key: object, compute: Callable[[], _Value]) -> _Value:
    """Compute a value once for the job. A failure is not remembered."""
    cache = workplace.job_cache
    with cache.setdefault(("lock", key), Lock()):
        if key not in cache:
            cache[key] = compute()
        return cast("_Value", cache[key])
