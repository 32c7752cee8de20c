"""Plans a stack, and makes a preview of the plan."""

from collections.abc import Mapping
from contextlib import ExitStack
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.json_trees import Tree, loaded, text
from sluiceway.adapters.opentofu.approval import stated_by, target_of
from sluiceway.adapters.opentofu.code.states import workspace_of
from sluiceway.adapters.opentofu.errors import failure
from sluiceway.adapters.opentofu.initialising import ReadyStack, initialise
from sluiceway.adapters.opentofu.messages import Heard
from sluiceway.adapters.opentofu.plan import notes
from sluiceway.adapters.opentofu.plan.changes import Planned, planned_changes
from sluiceway.adapters.opentofu.plan.secrets import Secrets
from sluiceway.adapters.opentofu.reporting import report_diagnostics
from sluiceway.adapters.opentofu.saved_plan import SavedPlan, lineage_in, lineage_of
from sluiceway.adapters.opentofu.tools import json_of
from sluiceway.adapters.private_files import digest_of, new_file
from sluiceway.adapters.unreadable import Unreadable
from sluiceway.model.changes import Diff
from sluiceway.model.reasons import unreadable
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.model.sealing import Seals

_NO_STATE = "the key for that is the state's lineage, and there is no state yet. SLUICEWAY_SEAL_KEY can stand in"


@dataclass(frozen=True, slots=True)
class Reading:
    """A plan that was made and read. ``replayed``: its file is empty, because a recording answered."""

    saved: SavedPlan
    tree: Tree = field(repr=False)
    secrets: Secrets = field(repr=False)
    changes: list[Planned]
    replayed: bool


def preview(place: Workplace, *, keep: bool) -> Preview | Failure:
    """Return what a deploy would change; with ``keep`` the plan file stays for it."""
    ready = initialise(place)
    if isinstance(ready, Failure):
        return ready
    reading = read_plan(ready, new_file(place.private, "plan"), refresh=False)
    return reading if isinstance(reading, Failure) else preview_of(ready, reading, keep=keep)


def read_plan(ready: ReadyStack, file: Path, *, refresh: bool) -> Reading | Failure:
    """Plan into ``file``, and read it. A failure leaves no file."""
    heard = Heard(ready.log, "60 seconds")
    with ExitStack() as unless_read:
        unless_read.callback(file.unlink, missing_ok=True)
        try:
            reading = _planned(ready, file, heard, refresh=refresh)
        except Unreadable as error:
            reading = Failure(error.reason)
        # Not before: only the plan tells all that is secret.
        report_diagnostics(ready, heard.diagnostics, shown=isinstance(reading, Reading))
        if isinstance(reading, Reading):
            unless_read.pop_all()
        return reading


def _planned(ready: ReadyStack, file: Path, heard: Heard, *, refresh: bool) -> Reading | Failure:
    place, commands = ready.place, ready.commands
    command = commands.plan(file, heard.take, refresh=refresh)
    outcome = place.runner.run(command)
    if heard.version is not None and (reason := commands.tool.unfit(heard.version)):
        return Failure(reason)
    if not succeeded(outcome):  # it may have written half a plan, which `show` would print without a word
        return failure(command, outcome, heard.diagnostics)
    digest = digest_of(file)
    command = commands.show(file, heard.version)
    outcome = place.runner.run(command)
    if not succeeded(outcome):
        return failure(command, outcome)
    tree = loaded(json_of(outcome), f"stdout of {commands.tool.program} show")
    secrets = Secrets(tree)
    place.conceal(secrets.texts)
    _check_whole(tree)
    if reason := commands.tool.unfit(tree.get("terraform_version")):
        return Failure(reason)
    changes = planned_changes(tree, secrets, place.shows)
    stated = stated_by(tree, changes, commands)
    saved = SavedPlan(file, digest, refresh, tuple(it.change for it in changes), stated)
    return Reading(saved, tree, secrets, changes, outcome.replayed)


def _check_whole(plan: Tree) -> None:
    """Raise :class:`Unreadable` unless this is a whole plan in a format that we know."""
    if not text(plan.get("format_version")).startswith("1."):
        raise Unreadable("format_version of the plan", "1.x")
    if plan.get("errored") is not False:
        raise Unreadable("errored of the plan", "false")
    if plan.get("complete", True) is not True:
        raise Unreadable("complete of the plan", "true")
    for key in ("deferred_changes", "deferred_action_invocations"):
        if plan.get(key):
            raise Unreadable(f"{key} of the plan", "none: a part of the plan is put off")


def preview_of(ready: ReadyStack, reading: Reading, *, keep: bool) -> Preview | Failure:
    """Return the preview of a plan. Its file goes, unless the preview is to ``keep`` it."""
    place, saved = ready.place, reading.saved
    with ExitStack() as unless_kept:
        unless_kept.enter_context(saved)
        key = (place.seal_key or _lineage(ready, reading)) if saved.changes else ""
        if isinstance(key, Failure):
            return key
        if keep:
            unless_kept.pop_all()
    workspace = workspace_of(place.stack, _without_secret(ready))
    told = notes.notes(reading.tree, reading.changes, workspace)
    return Preview(
        Diff(place.stack.id, saved.changes),
        notes=(*ready.notes, *told),
        plan=saved if keep else None,
        shape=tuple(f"{it.op} {it.address}" for it in saved.changes),
        seals=_seals(key, saved.stated, target_of(place.stack, workspace)),
    )


def _without_secret(ready: ReadyStack) -> Mapping[str, str]:
    """Return the environment as a note may name it: what an env file sets is never shown."""
    place = ready.place
    hidden = place.stack.env_file and place.environment.get("TF_WORKSPACE")
    return {"TF_WORKSPACE": "$TF_WORKSPACE"} if hidden else place.environment


def _seals(key: str, stated: Mapping[str, str], target: str) -> Seals:
    if stated and not key:
        return Seals(None, _NO_STATE, target)
    return Seals.keyed(key, stated, target)


def _lineage(ready: ReadyStack, reading: Reading) -> str | Failure:
    """Return the key of the seals: random, known to whoever can read the state, and to no reader of a row."""
    place, commands = ready.place, ready.commands
    lineage = lineage_in(reading.saved.file)
    # Asked of the code as well, so that a replay, which has no plan file, runs the commands that were recorded.
    if lineage is None or commands.modules[0].settings("encryption"):
        command = commands.state()
        outcome = place.runner.run(command)
        if not succeeded(outcome):
            return failure(command, outcome)
        lineage = lineage_of(json_of(outcome))
    elif reading.replayed:
        # A recording holds every value in the clear, so there is nothing to guess.
        return "" if notes.is_first(reading.tree) else "replayed"
    if lineage is None:
        return Failure(unreadable(f"stdout of {commands.tool.program} state pull", "a state with a lineage"))
    place.conceal([lineage])
    return lineage


def tool_diff(place: Workplace) -> ToolDiff | Failure:
    """Show the plan as the tool writes it. It hides what is marked; we add what we know to be secret."""
    ready = initialise(place)
    if isinstance(ready, Failure):
        return ready
    # The text has copies of a secret without their mark, the one that is being replaced too. Only the JSON tells them.
    reading = read_plan(ready, new_file(place.private, "plan"), refresh=False)
    if isinstance(reading, Failure):
        return reading
    reading.saved.file.unlink(missing_ok=True)
    command = replace(ready.commands.plan_for_a_person(), shown=True)
    outcome = place.runner.run(command)
    if not succeeded(outcome):
        return failure(command, outcome)
    return ToolDiff(differs=b"\nNo changes. " not in b"\n" + outcome.stdout)
