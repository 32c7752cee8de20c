"""Previews a stack. Its version, config and state are asked for beside the preview, and cost no time of their own."""

from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from typing import Self

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.private_files import digest_of, new_file
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.approval import RandomNames, Sealer
from sluiceway.adapters.pulumi.changes import Planned, notes, planned, with_values
from sluiceway.adapters.pulumi.errors import WITHHELD, conceal_state, failure, tell
from sluiceway.adapters.pulumi.events import Step, Stream
from sluiceway.adapters.pulumi.projects import Project, read_project
from sluiceway.adapters.pulumi.properties import Secrets
from sluiceway.adapters.pulumi.saved_plan import settle_outputs
from sluiceway.adapters.pulumi.state import Config, State
from sluiceway.adapters.unreadable import Unreadable
from sluiceway.model.changes import Change, Diff, sort_changes
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.model.sealing import Seals
from sluiceway.processes import Command, Outcome

NOT_EXACT = "exactPlan is false: a deploy may do more or less than this row shows"

_NO_KEY = "the key for that is in the state once a provider was deployed. SLUICEWAY_SEAL_KEY can stand in"
_VERSION_FITS = "pulumi's version fits"


@dataclass(frozen=True, slots=True)
class Context:
    """What is known of a stack besides its previews."""

    project: Project
    config: Config
    state: State


@dataclass(frozen=True, slots=True)
class Reading:
    """A preview that was read, and the plan that a deploy is held to. ``file`` is None without ``exactPlan``."""

    context: Context = field(repr=False)
    file: Path | None
    digest: str = field(repr=False)
    refreshed: bool
    planned: tuple[Planned, ...] = field(repr=False)
    changes: tuple[Change, ...]
    stated: Mapping[str, str] = field(repr=False)
    secrets: Secrets = field(repr=False)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_ended: object) -> None:
        if self.file:
            self.file.unlink(missing_ok=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class StackPreview(Preview):
    """A preview with its reading, from which the drift check goes on."""

    reading: Reading = field(repr=False)


def preview(place: Workplace, *, keep: bool) -> Preview | Failure:
    """Return what a deploy would change; with ``keep`` the plan file stays for it."""
    reading = read_preview(place, place.private / "plan")
    if isinstance(reading, Failure):
        return reading
    return preview_of(place, reading, reading.changes, reading.stated, keep=keep)


def preview_of(
    place: Workplace, reading: Reading, changes: tuple[Change, ...], stated: Mapping[str, str], *, keep: bool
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
        ),
        plan=reading if keep else None,
        shape=tuple(f"{it.op} {it.address}" for it in reading.changes),
        seals=Seals.keyed(key, stated) if key or not stated else Seals(None, _NO_KEY),
        footprint=state.footprint,
        reading=reading,
    )


def read_preview(
    place: Workplace, plan: Path, context: Context | None = None, *, refresh: bool = False
) -> Reading | Failure:
    """Preview into the file ``plan``, and ask for the ``context`` if there is none yet. A failure leaves no file."""
    file = new_file(plan.parent, plan.name) if place.stack.options.get("exactPlan", True) else None
    with ExitStack() as unless_read:
        unless_read.callback(plan.unlink, missing_ok=True)
        command = commands.preview(place, file, refresh=refresh)
        try:
            answer = (context, place.runner.run(command)) if context else _with_context(place, command)
            reading = answer if isinstance(answer, Failure) else _read(place, command, file, *answer)
        except Unreadable as error:
            return Failure(error.reason)
        if isinstance(reading, Reading):
            unless_read.pop_all()
        return reading


def _with_context(place: Workplace, command: Command) -> tuple[Context, Outcome] | Failure:
    """Run a preview beside the commands that tell its context. It relays nothing before the secrets are known."""
    version = None if _VERSION_FITS in place.shared else place.runner.start(commands.version_command(place.root))
    running = place.runner.start(command)
    aside = [(it, place.runner.start(it)) for it in (commands.config(place), commands.export(place))]
    if version and (reason := commands.version_problem(version.wait())):
        return Failure(reason)
    place.shared[_VERSION_FITS] = ""
    outcomes = [started.wait() for _, started in aside]
    config = Config.of(outcomes[0].stdout) if succeeded(outcomes[0]) else None
    place.conceal(config.secrets if config else ())
    outcome = running.wait()
    failed = next(((it, ended) for (it, _), ended in zip(aside, outcomes, strict=True) if not succeeded(ended)), None)
    if config and not failed:
        state = State.of(outcomes[1].stdout)
        place.conceal([state.key])
        project = read_project(place.directory) or Project(place.directory / "Pulumi.yaml")
        return Context(project, config, state), outcome
    stream = Stream.of(outcome.stdout, "")
    if stream.diagnostics:
        place.relay(WITHHELD)
    if failed and succeeded(outcome):
        return failure(place, *failed)
    return failure(place, command, outcome, stream.diagnostics)


def heard(
    place: Workplace, command: Command, outcome: Outcome, config: Config, earlier: Sequence[Step] = ()
) -> tuple[Stream, Secrets] | Failure:
    """Return the whole stream of a command that ended well, and relay its diagnostics. Raises :class:`Unreadable`.

    What is marked in the ``earlier`` steps is secret here too.
    """
    stream = Stream.of(outcome.stdout, f"stdout of pulumi {command.argv[1]}")
    secrets = Secrets((*earlier, *stream.begun, *stream.closed), config.secrets)
    tell(place, stream, secrets)
    if not succeeded(outcome):
        return failure(place, command, outcome, stream.diagnostics)
    stream.check_whole()
    return stream, secrets


def _read(
    place: Workplace, command: Command, file: Path | None, context: Context, outcome: Outcome
) -> Reading | Failure:
    found = heard(place, command, outcome, context.config)
    if isinstance(found, Failure):
        return found
    stream, secrets = found
    root = stream.root
    changes = planned(stream.closed, secrets, settle_outputs(file, root) if file and root else ())
    names = RandomNames(changes, context.config)
    return Reading(
        context,
        file,
        digest_of(file) if file else "",
        "--refresh" in command.argv,
        tuple(changes),
        sort_changes([with_values(it, secrets, place.shows, names.are_in) for it in changes]),
        Sealer(place, context.project, context.config, names).stated(changes, stream),
        secrets,
    )


def tool_diff(place: Workplace) -> ToolDiff | Failure:
    """Show the preview as Pulumi writes it. It hides what is marked; we add what we know to be secret."""
    # The text has copies of a secret without their mark. Only the events and the state tell them.
    reading = read_preview(place, place.private / "plan")
    if isinstance(reading, Failure):
        return reading
    with reading:
        of_the_state = conceal_state(place, reading.secrets) if reading.changes else []
        if of_the_state is None:
            what = "The diff is not shown: the state's secrets, which it may hold, could not be read"
            return Failure(Reason("tool-error", what, "Check that `pulumi stack export --show-secrets` works here."))
    place.conceal(list(reading.secrets.as_in_a_diff(of_the_state)))
    command = commands.preview_for_a_person(place)
    outcome = place.runner.run(command)
    return ToolDiff(differs=bool(reading.changes)) if succeeded(outcome) else failure(place, command, outcome)
