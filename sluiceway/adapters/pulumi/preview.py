"""Previews a stack: runs ``pulumi preview``, saves its plan, and builds the row.

Pulumi is slow to start, so the version, the config and the state are read concurrently with the
first preview. Later previews of the same stack, such as that of a repair, reuse them.
"""

from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Self

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.private_files import create_plan_file, file_sha256
from sluiceway.adapters.pulumi import commands, saved_plan
from sluiceway.adapters.pulumi.changed_keys import add_shown_values
from sluiceway.adapters.pulumi.changes import (
    HiddenChanges,
    PlannedChange,
    describe_remarks,
    plan_changes,
)
from sluiceway.adapters.pulumi.context import StackContext
from sluiceway.adapters.pulumi.edits import classify_unknown_keys, pair_list_items
from sluiceway.adapters.pulumi.effects import list_effects
from sluiceway.adapters.pulumi.errors import MESSAGES_WITHHELD, explain_failure, relay_diagnostics
from sluiceway.adapters.pulumi.old_values import OldValueReader
from sluiceway.adapters.pulumi.output.events import (
    PROVIDER_TYPE_PREFIX,
    EventStream,
    Step,
    is_provider,
    resource_type,
)
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues
from sluiceway.adapters.pulumi.output.printout import Printout
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.adapters.pulumi.output.state import Config, State
from sluiceway.adapters.pulumi.outputs import list_changed_outputs
from sluiceway.adapters.pulumi.project.project_file import Project, read_project
from sluiceway.adapters.pulumi.project.stack_file import copy_if_keyless, find_sops_files
from sluiceway.adapters.pulumi.seal.approval import Coverage, Sealer
from sluiceway.adapters.pulumi.seal.random_names import find_random_names
from sluiceway.adapters.pulumi.settings import write_config_file
from sluiceway.adapters.pulumi.sides import SideBuilder, collect_inputs
from sluiceway.model.changes import Change, Diff, sort_changes
from sluiceway.model.effects import Effect
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.sealing import Seals
from sluiceway.processes import Command, Outcome

NOT_EXACT_NOTE = "exactPlan is false: a deploy may do more or less than this row shows"
OPTIONS_MISSING_NOTE = (
    "Pulumi can't print resource options if a replacementTrigger is secret, so this row shows "
    "neither hooks nor changes of options such as deletedWith. To avoid that, use a trigger "
    "that is not secret, such as a version number"
)
_NO_SEAL_KEY = (
    "the state has no key until a provider is deployed. Set SLUICEWAY_SEAL_KEY to cover them"
)
_VERSION_CHECKED = "pulumi's version was checked"


@dataclass(frozen=True, slots=True)
class PreviewPlan:
    """The result of one ``pulumi preview``, and the plan file that a deploy is held to."""

    context: StackContext = field(repr=False)
    file: Path | None
    """None if the stack has ``exactPlan: false``, and for a destroy."""
    file_digest: str = field(repr=False)
    refreshed: bool
    planned_changes: tuple[PlannedChange, ...] = field(repr=False)
    changes: tuple[Change, ...]
    effects: tuple[Effect, ...]
    coverage: Coverage = field(repr=False)
    secrets: Secrets = field(repr=False)
    has_options: bool
    changed_outputs: tuple[str, ...]
    inputs: tuple[Any, ...] = field(default=(), repr=False)
    destroyed_state_digest: str = field(default="", repr=False)
    """Set for a destroy, which has no plan file and is held to the state instead."""

    @property
    def is_destroy(self) -> bool:
        return bool(self.destroyed_state_digest)

    def remove_file(self) -> None:
        if self.file:
            self.file.unlink(missing_ok=True)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_exception: object) -> None:
        self.remove_file()


@dataclass(frozen=True, slots=True, kw_only=True)
class StackPreview(Preview):
    """A preview that keeps its details for the drift check."""

    details: PreviewPlan = field(repr=False)


@dataclass(frozen=True, slots=True)
class _PreviewRequest:
    """The variant of ``pulumi preview`` to run."""

    plan_file: Path
    refresh: bool
    with_options: bool

    def command(self, workplace: Workplace, config_file: Path | None) -> Command:
        return commands.preview(
            workplace, self.plan_file, config_file, refresh=self.refresh, document=self.with_options
        )

    def create_files(self, cleanup: ExitStack) -> None:
        for path in (self.plan_file, commands.event_log_path(self.plan_file)):
            create_plan_file(path.parent, path.name)
            cleanup.callback(path.unlink, missing_ok=True)


def preview(workplace: Workplace, *, keep: bool) -> StackPreview:
    """Return what a deploy would change. With ``keep``, the plan file stays for that deploy."""
    plan = make_plan(workplace, workplace.private / "plan")
    return build_preview(workplace, plan, plan.changes, plan.coverage.sealed_values, keep=keep)


def make_plan(
    workplace: Workplace,
    plan_file: Path,
    context: StackContext | None = None,
    *,
    refresh: bool = False,
) -> PreviewPlan:
    """Run a preview that saves its plan in ``plan_file``. A failure leaves no file behind."""
    has_secret_trigger = context is not None and context.state.has_secret_trigger
    request = _PreviewRequest(plan_file, refresh, with_options=not has_secret_trigger)
    with ExitStack() as cleanup:
        request.create_files(cleanup)
        if context is None:
            context, outcome = _run_first_preview(workplace, request)
        else:
            outcome = workplace.runner.run(request.command(workplace, context.config_file))

        if _crashed_on_secret_trigger(outcome):
            request = replace(request, with_options=False)
            outcome = workplace.runner.run(request.command(workplace, context.config_file))

        plan = _read_plan(workplace, request, context, outcome)
        if plan.file:
            commands.event_log_path(plan_file).unlink()
            cleanup.pop_all()
        return plan


def build_preview(
    workplace: Workplace,
    plan: PreviewPlan,
    changes: tuple[Change, ...],
    sealed_values: Mapping[str, str],
    *,
    keep: bool,
) -> StackPreview:
    """Return the preview that shows ``changes``. Without ``keep``, the plan file is removed."""
    if not keep:
        plan.remove_file()
    state = plan.context.state
    seal_key = workplace.seal_key or state.seal_key

    addresses = {change.address for change in changes}
    shown = [planned for planned in plan.planned_changes if planned.change.address in addresses]
    notes = [*state.describe_pending_steps(workplace.stack.name or ""), *describe_remarks(shown)]
    if plan.file is None and plan.changes and not plan.is_destroy:
        notes.append(NOT_EXACT_NOTE)
    if not plan.has_options:
        notes.append(OPTIONS_MISSING_NOTE)
    if seal_key:
        notes += plan.coverage.notes

    seals = Seals.keyed(seal_key, sealed_values)
    if sealed_values and not seal_key:
        seals = Seals(None, _NO_SEAL_KEY, uncovered=plan.coverage.uncovered)
    return StackPreview(
        Diff(workplace.stack.id, changes, effects=plan.effects),
        notes=tuple(notes),
        plan=plan if keep else None,
        shape=tuple(f"{change.op} {change.address}" for change in plan.changes),
        seals=seals,
        files=plan.coverage.files,
        footprint=state.footprint,
        inputs=plan.inputs,
        changed_outputs=plan.changed_outputs,
        details=plan,
    )


def check_repeatable(workplace: Workplace, plan: PreviewPlan) -> None:
    """Preview again, and raise ``StepFailed`` if the same program gives different values."""
    plan_file = workplace.private / "plan-again"
    try:
        second_plan = make_plan(workplace, plan_file, plan.context, refresh=plan.refreshed)
    except StepFailed:
        # That proves nothing about random values, so the stack is reported as moved.
        return
    second_plan.remove_file()

    first_values = plan.coverage.sealed_values
    second_values = second_plan.coverage.sealed_values
    for address in sorted_unique({*first_values, *second_values}):
        if first_values.get(address) != second_values.get(address):
            reason = Reason(
                "tool-error",
                f"Two previews in a row give {address} different values, so it can't be approved",
                "Take the random value or the time out of the program: a resource of the `random` "
                "provider keeps its value. If the provider generates the name, set one yourself.",
                detail="random-render",
                names={"object": address},
            )
            raise StepFailed(reason)


def read_events(
    workplace: Workplace,
    command: Command,
    outcome: Outcome,
    context: StackContext,
    earlier_steps: Sequence[Step] = (),
) -> tuple[EventStream, Secrets]:
    """Parse a command's events and log its messages. Raise ``StepFailed`` if it failed.

    Whatever is secret in ``earlier_steps`` counts as secret here too.
    """
    events = Printout.split(outcome.stdout).events
    stream = EventStream.parse(events, f"stdout of pulumi {command.argv[1]}")
    secrets = Secrets((*earlier_steps, *stream.begun, *stream.finished), context.config.secrets)
    relay_diagnostics(workplace, stream, secrets, context)
    if not succeeded(outcome):
        raise StepFailed(explain_failure(workplace, command, outcome, stream.diagnostics))
    stream.check_complete()
    return stream, secrets


def read_usable_project(workplace: Workplace) -> Project:
    """Read the project. Raise ``StepFailed`` if Pulumi would take ciphertext for a value."""
    project = read_project(workplace.directory) or Project(workplace.directory / "Pulumi.yaml")
    if reason := next(find_sops_files(workplace.stack, workplace.root, project), None):
        raise StepFailed(reason)
    return project


def make_config_file(workplace: Workplace, project: Project) -> Path | None:
    """Return a private copy of the stack file, if Pulumi must not use the original."""
    if workplace.settings:
        return write_config_file(workplace, project)
    return copy_if_keyless(workplace, project)


def _run_first_preview(
    workplace: Workplace, request: _PreviewRequest
) -> tuple[StackContext, Outcome]:
    """Run a preview concurrently with the commands that read the stack's context."""
    runner = workplace.runner
    project = read_usable_project(workplace)

    version_process = None
    if _VERSION_CHECKED not in workplace.shared:
        version_process = runner.start(commands.version(workplace.root))
    config_file = make_config_file(workplace, project)
    preview_command = request.command(workplace, config_file)
    config_command = commands.config(workplace, config_file)
    export_command = commands.export(workplace)
    # The preview may write a key into a private copy, so it waits until `config` has read that.
    preview_process = None if config_file else runner.start(preview_command)
    config_process = runner.start(config_command)
    export_process = runner.start(export_command)

    if version_process:
        commands.check_version_output(version_process.wait())
    workplace.shared[_VERSION_CHECKED] = True

    # Waiting for the preview logs its stderr, so the config's secrets are masked first.
    config_outcome = config_process.wait()
    export_outcome = export_process.wait()
    config = Config.parse(config_outcome.stdout) if succeeded(config_outcome) else None
    workplace.conceal(config.secrets if config else ())
    preview_outcome = (preview_process or runner.start(preview_command)).wait()

    if config and succeeded(export_outcome):
        state = State.parse(export_outcome.stdout)
        workplace.conceal([state.seal_key])
        stack_file = project.stack_file(workplace.stack.name or "")
        return StackContext(project, config, state, stack_file, config_file), preview_outcome

    diagnostics = _parse_events(preview_outcome).diagnostics
    if diagnostics:
        workplace.relay(MESSAGES_WITHHELD)
    if not succeeded(preview_outcome):
        raise StepFailed(explain_failure(workplace, preview_command, preview_outcome, diagnostics))
    if config is None:
        raise StepFailed(explain_failure(workplace, config_command, config_outcome))
    raise StepFailed(explain_failure(workplace, export_command, export_outcome))


def _crashed_on_secret_trigger(outcome: Outcome) -> bool:
    has_failed = outcome.ended == "exited" and bool(outcome.exit_code)
    return has_failed and commands.SECRET_TRIGGER_PANIC in outcome.stderr


def _read_plan(
    workplace: Workplace, request: _PreviewRequest, context: StackContext, outcome: Outcome
) -> PreviewPlan:
    """Turn the output of a preview into changes, and work out what an approval of them covers."""
    command = request.command(workplace, context.config_file)
    stream, secrets = read_events(workplace, command, outcome, context)
    printout = Printout.split(outcome.stdout)
    root = stream.root
    stack_file = context.config_file or context.stack_file
    values = PlannedValues.read(workplace, printout.plan, root, stack_file)
    options = ResourceOptions(context.state.options, printout.document, stream.finished)

    hidden_changes = HiddenChanges(
        options,
        secret_outputs=values.find_changed_secret_outputs(workplace, root) if root else (),
        provider_settings=_find_changed_provider_settings(values, context),
        adds_secret_trigger=not request.with_options and not context.state.has_secret_trigger,
        has_local_plugins=bool(context.project.plugin_paths),
    )
    planned_changes = plan_changes(stream.finished, secrets, hidden_changes)
    random_names = find_random_names(
        [planned.step for planned in planned_changes if planned.change.op in ("create", "replace")],
        autonaming=context.config.values.get("pulumi:autonaming", ""),
        preview_again=lambda: _preview_for_names(workplace, request, context),
    )

    plan_file = request.plan_file if workplace.stack.options.get("exactPlan", True) else None
    if plan_file and printout.plan:
        saved_plan.relax_plan(plan_file, printout.plan, root, values, context.project)
    file_digest = file_sha256(plan_file) if plan_file else ""

    side_builder = SideBuilder(secrets, options, random_names)
    old_values = OldValueReader(workplace, context, stream.finished, options)
    changes = []
    effects = []
    for planned in planned_changes:
        change, step, keys = planned.change, planned.step, planned.keys
        change = add_shown_values(change, step, secrets, workplace.shows, random_names.occur_in)
        change = pair_list_items(classify_unknown_keys(change, step, keys), step, keys, secrets)
        if workplace.wants_values:
            change = replace(change, sides=side_builder.for_change(planned))
        changes.append(replace(change, old_values=old_values.read(change, step, keys)))
        effects += old_values.find_undone(change, step, keys)

    # If no object changes, an output that the preview doesn't know stays as it is.
    secret_outputs = hidden_changes.secret_outputs
    changed_outputs = list_changed_outputs(root, values, secret_outputs) if changes else ()
    inputs = (
        collect_inputs(context.config, planned_changes, values) if workplace.wants_values else ()
    )
    coverage = Coverage()
    if changes or request.refresh:
        effects += list_effects(
            planned_changes,
            context.state,
            has_plan=plan_file is not None,
            has_options=request.with_options,
        )
        sealer = Sealer(workplace, context, values, options, random_names)
        is_held_to_plan = plan_file is not None and request.with_options
        coverage = sealer.cover(planned_changes, stream, is_held_to_plan=is_held_to_plan)
    return PreviewPlan(
        context=context,
        file=plan_file,
        file_digest=file_digest,
        refreshed=request.refresh,
        planned_changes=tuple(planned_changes),
        changes=sort_changes(changes),
        effects=tuple(effects),
        coverage=coverage,
        secrets=secrets,
        has_options=request.with_options,
        changed_outputs=changed_outputs,
        inputs=inputs,
    )


def _find_changed_provider_settings(
    values: PlannedValues, context: StackContext
) -> dict[str, list[str]]:
    """Return each provider's changed inputs that come from the config files, not from the job."""
    provider_urns = [urn for urn, keys in values.changed_keys.items() if keys and is_provider(urn)]
    if not provider_urns:
        return {}

    keys_in_files = context.find_config_keys_in_files()
    settings = {}
    for urn in provider_urns:
        package = resource_type(urn).removeprefix(PROVIDER_TYPE_PREFIX)
        changed_keys = values.changed_keys[urn]
        settings[urn] = [key for key in changed_keys if f"{package}:{key}" in keys_in_files]
    return settings


def _preview_for_names(
    workplace: Workplace, request: _PreviewRequest, context: StackContext
) -> list[Step]:
    """Preview again to see which names are random. If that fails, every name counts as fixed."""
    request = replace(request, plan_file=workplace.private / "plan-names", with_options=False)
    with ExitStack() as cleanup:
        request.create_files(cleanup)
        command = commands.silence(request.command(workplace, context.config_file))
        outcome = workplace.runner.run(command)
    return _parse_events(outcome).finished if succeeded(outcome) else []


def _parse_events(outcome: Outcome) -> EventStream:
    return EventStream.parse(Printout.split(outcome.stdout).events, "")
