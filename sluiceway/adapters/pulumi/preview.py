"""Previews a stack. Its version, config and state are asked for beside the preview, and cost no time of their own."""

from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Self

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.private_files import create_plan_file, file_sha256
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.changes import Hidden, Planned, notes, planned, with_values
from sluiceway.adapters.pulumi.context import Context
from sluiceway.adapters.pulumi.errors import WITHHELD, conceal_state, failure, tell
from sluiceway.adapters.pulumi.output.events import (
    PROVIDER,
    Step,
    Stream,
    is_provider,
    type_and_name,
)
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues
from sluiceway.adapters.pulumi.output.printout import Printout
from sluiceway.adapters.pulumi.output.properties import Secrets
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.output.state import Config, State
from sluiceway.adapters.pulumi.project.project_file import Project, read_project
from sluiceway.adapters.pulumi.project.stack_file import encrypted_with_sops, private_copy
from sluiceway.adapters.pulumi.saved_plan import leave_file_assets_open, leave_open
from sluiceway.adapters.pulumi.seal.approval import Coverage, Sealer
from sluiceway.adapters.pulumi.seal.random_names import RandomNames
from sluiceway.model.changes import Change, Diff, sort_changes
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.model.sealing import Seals
from sluiceway.processes import Command, Outcome

NOT_EXACT = "exactPlan is false: a deploy may do more or less than this row shows"
OPTIONS_UNSEEN = (
    "Pulumi can't print resource options if a replacementTrigger is secret, so this row shows neither hooks nor "
    "changes of options such as deletedWith. A trigger that is no secret, such as a version number, avoids that"
)

_NO_KEY = (
    "the key for that is in the state once a provider was deployed. SLUICEWAY_SEAL_KEY can stand in"
)
_VERSION_FITS = "pulumi's version fits"


@dataclass(frozen=True, slots=True)
class PreviewPlan:
    """A preview that was read, and the plan that a deploy is held to. ``file`` is None without ``exactPlan``."""

    context: Context = field(repr=False)
    file: Path | None
    digest: str = field(repr=False)
    refreshed: bool
    planned: tuple[Planned, ...] = field(repr=False)
    changes: tuple[Change, ...]
    coverage: Coverage = field(repr=False)
    secrets: Secrets = field(repr=False)
    options_unseen: bool

    @property
    def stated(self) -> Mapping[str, str]:
        """What is sealed of each change, by its address."""
        return self.coverage.stated

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_ended: object) -> None:
        if self.file:
            self.file.unlink(missing_ok=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class StackPreview(Preview):
    """A preview with its reading, from which the drift check goes on."""

    reading: PreviewPlan = field(repr=False)


def preview(place: Workplace, *, keep: bool) -> Preview | Failure:
    """Return what a deploy would change; with ``keep`` the plan file stays for it."""
    reading = read_preview(place, place.private / "plan")
    if isinstance(reading, Failure):
        return reading
    return preview_of(place, reading, reading.changes, reading.stated, keep=keep)


def preview_of(
    place: Workplace,
    reading: PreviewPlan,
    changes: tuple[Change, ...],
    stated: Mapping[str, str],
    *,
    keep: bool,
) -> StackPreview:
    """Return the preview that shows ``changes``. The plan file of ``reading`` goes, unless it is to ``keep`` it."""
    if not keep:
        reading.__exit__()
    state, addresses = reading.context.state, {it.address for it in changes}
    key = place.seal_key or state.key
    return StackPreview(
        Diff(place.stack.id, changes),
        notes=(
            *state.notes(place.stack.name or ""),
            *notes(it for it in reading.planned if it.change.address in addresses),
            *([NOT_EXACT] if reading.file is None and reading.changes else []),
            *([OPTIONS_UNSEEN] if reading.options_unseen else []),
            *(reading.coverage.notes if key else ()),
        ),
        plan=reading if keep else None,
        shape=tuple(f"{it.op} {it.address}" for it in reading.changes),
        seals=Seals.keyed(key, stated) if key or not stated else Seals(None, _NO_KEY),
        footprint=state.footprint,
        reading=reading,
    )


@dataclass(frozen=True, slots=True)
class _Request:
    """Which preview to run. Without ``document`` it prints no resource options."""

    plan: Path
    refresh: bool
    document: bool = True

    def command(self, place: Workplace, config_file: Path | None) -> Command:
        return commands.preview(
            place, self.plan, config_file, refresh=self.refresh, document=self.document
        )

    def create_files(self, cleanup: ExitStack) -> None:
        for file in (self.plan, commands.event_log(self.plan)):
            cleanup.callback(create_plan_file(file.parent, file.name).unlink, missing_ok=True)


def read_preview(
    place: Workplace, plan: Path, context: Context | None = None, *, refresh: bool = False
) -> PreviewPlan | Failure:
    """Preview into the file ``plan``, and ask for the ``context`` if there is none yet. A failure leaves no file."""
    request = _Request(plan, refresh, document=not (context and context.state.has_secret_trigger))
    with ExitStack() as unless_kept:
        request.create_files(unless_kept)
        try:
            reading = _run_and_read(place, request, context)
        except UnreadableOutput as error:
            return Failure(error.reason)
        if isinstance(reading, PreviewPlan) and reading.file:
            commands.event_log(plan).unlink()
            unless_kept.pop_all()
        return reading


def _run_and_read(
    place: Workplace, request: _Request, context: Context | None
) -> PreviewPlan | Failure:
    if context:
        outcome = place.runner.run(request.command(place, context.config_file))
    elif isinstance(answer := _with_context(place, request), Failure):
        return answer
    else:
        context, outcome = answer
    if (
        outcome.ended == "exited"
        and outcome.exit_code
        and commands.SECRET_TRIGGER_PANIC in outcome.stderr
    ):
        request = replace(request, document=False)
        outcome = place.runner.run(request.command(place, context.config_file))
    return _read(place, request, context, outcome)


def _with_context(place: Workplace, request: _Request) -> tuple[Context, Outcome] | Failure:
    """Run a preview beside the commands that tell its context. It relays nothing before the secrets are known."""
    project = read_project(place.directory) or Project(place.directory / "Pulumi.yaml")
    if refusal := next(encrypted_with_sops(place.stack, place.root, project), None):
        return Failure(refusal)
    version = (
        None
        if _VERSION_FITS in place.shared
        else place.runner.start(commands.version_command(place.root))
    )
    config_file = private_copy(place, project)
    command = request.command(place, config_file)
    # The preview writes a key into a private copy, so it must not start while `config` reads that.
    running = None if config_file else place.runner.start(command)
    side_commands = (commands.config(place, config_file), commands.export(place))
    started = [place.runner.start(side_command) for side_command in side_commands]
    if version:
        commands.check_version_output(version.wait())
    place.shared[_VERSION_FITS] = ""
    outcomes = [process.wait() for process in started]
    config = Config.of(outcomes[0].stdout) if succeeded(outcomes[0]) else None
    place.conceal(config.secrets if config else ())
    outcome = (running or place.runner.start(command)).wait()
    failed = next(
        (pair for pair in zip(side_commands, outcomes, strict=True) if not succeeded(pair[1])), None
    )
    if config and not failed:
        state = State.of(outcomes[1].stdout)
        place.conceal([state.key])
        return Context(
            project, config, state, project.stack_file(place.stack.name or ""), config_file
        ), outcome
    stream = Stream.of(Printout.of(outcome.stdout).events, "")
    if stream.diagnostics:
        place.relay(WITHHELD)
    if failed and succeeded(outcome):
        return failure(place, *failed)
    return failure(place, command, outcome, stream.diagnostics)


def heard(
    place: Workplace,
    command: Command,
    outcome: Outcome,
    config: Config,
    earlier: Sequence[Step] = (),
) -> tuple[Stream, Secrets] | Failure:
    """Return the whole stream of a command that ended well, and relay its diagnostics. Raises :class:`UnreadableOutput`.

    What is marked in the ``earlier`` steps is secret here too.
    """  # noqa: E501
    stream = Stream.of(Printout.of(outcome.stdout).events, f"stdout of pulumi {command.argv[1]}")
    secrets = Secrets((*earlier, *stream.begun, *stream.closed), config.secrets)
    tell(place, stream, secrets)
    if not succeeded(outcome):
        return failure(place, command, outcome, stream.diagnostics)
    stream.check_whole()
    return stream, secrets


def _read(
    place: Workplace, request: _Request, context: Context, outcome: Outcome
) -> PreviewPlan | Failure:
    answer = heard(place, request.command(place, context.config_file), outcome, context.config)
    if isinstance(answer, Failure):
        return answer
    stream, secrets = answer
    printout, root = Printout.of(outcome.stdout), stream.root
    values = PlannedValues.read(
        place, printout.plan, root, context.config_file or context.stack_file
    )
    options = ResourceOptions(context.state.options, printout.document, stream.closed)
    hidden = Hidden(
        options,
        secret_outputs=values.changed_secret_outputs(place, root) if root else (),
        provider_settings=_changed_provider_settings(values, context),
        adds_secret_trigger=not (request.document or context.state.has_secret_trigger),
        has_local_plugins=bool(context.project.plugin_paths),
    )
    changes = planned(stream.closed, secrets, hidden)
    new_objects = (change.step for change in changes if change.change.op in ("create", "replace"))
    autonaming = context.config.values.get("pulumi:autonaming", "")
    names = RandomNames(
        new_objects, autonaming, lambda: _steps_of_another_preview(place, request, context)
    )
    file = request.plan if place.stack.options.get("exactPlan", True) else None
    if file and root:
        leave_open(file, root, values.of(root))
    if file and context.project.program_directory != context.project.file.parent:
        leave_file_assets_open(file, values.new_values)
    sealer = Sealer(place, context, values, options, names)
    return PreviewPlan(
        context,
        file,
        file_sha256(file) if file else "",
        request.refresh,
        tuple(changes),
        sort_changes(
            [with_values(change, secrets, place.shows, names.are_in) for change in changes]
        ),
        sealer.cover(changes, stream, is_open_ended=not (file and request.document)),
        secrets,
        options_unseen=not request.document,
    )


def _changed_provider_settings(values: PlannedValues, context: Context) -> dict[str, list[str]]:
    """Return each provider's changed inputs that the config files set. Others may come from the job's environment."""
    changed = {urn: keys for urn, keys in values.changed_keys.items() if keys and is_provider(urn)}
    in_files = context.keys_in_files if changed else set()
    return {
        urn: [
            key
            for key in keys
            if f"{type_and_name(urn)[0].removeprefix(PROVIDER)}:{key}" in in_files
        ]
        for urn, keys in changed.items()
    }


def _steps_of_another_preview(place: Workplace, request: _Request, context: Context) -> list[Step]:
    """Preview once more, to see which names are random. If that fails there are no steps, and every name counts."""
    request = replace(request, plan=place.private / "plan-names", document=False)
    with ExitStack() as cleanup:
        request.create_files(cleanup)
        outcome = place.runner.run(commands.quietly(request.command(place, context.config_file)))
    return Stream.of(Printout.of(outcome.stdout).events, "").closed if succeeded(outcome) else []


def tool_diff(place: Workplace) -> ToolDiff | Failure:
    """Show the preview as Pulumi writes it. It hides what is marked; we add what we know to be secret."""
    # The text has copies of a secret without their mark. Only the events and the state tell them.
    reading = read_preview(place, place.private / "plan")
    if isinstance(reading, Failure):
        return reading
    with reading:
        of_the_state = conceal_state(place, reading.secrets) if reading.changes else []
        if of_the_state is None:
            what = (
                "The diff is not shown: the state's secrets, which it may hold, could not be read"
            )
            return Failure(
                Reason(
                    "tool-error",
                    what,
                    "Check that `pulumi stack export --show-secrets` works here.",
                )
            )
    place.conceal(list(reading.secrets.as_in_a_diff(of_the_state)))
    command = commands.preview_for_a_person(place, reading.context.config_file)
    outcome = place.runner.run(command)
    return (
        ToolDiff(differs=bool(reading.changes))
        if succeeded(outcome)
        else failure(place, command, outcome)
    )
