"""Drift: what a refresh would find, and what its repair does besides putting that back."""

from collections.abc import Iterator, Sequence

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.builtin import expect_type
from sluiceway.adapters.errors import UnknownStep, UnreadableOutput
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.changes import lines_of, named, with_lines
from sluiceway.adapters.pulumi.output.events import Step, is_provider
from sluiceway.adapters.pulumi.output.properties import Secrets
from sluiceway.adapters.pulumi.preview import (
    PreviewPlan,
    StackPreview,
    heard,
    preview_of,
    read_preview,
)
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.results import CannotCheck, DriftFound, Failure

_ALWAYS = CannotCheck(
    "drift can't be told apart from the code's changes: with `options.refresh: always` in the project file, every "
    "preview shows both and every deploy repairs"
)
_ALL_GONE = (
    "every object of the stack is gone. That is nearly always another account or region: check the credentials before "
    "a repair makes them all anew"
)


def drift(place: Workplace, first: Preview) -> DriftFound | CannotCheck | Failure:
    """Return what changed outside the code. If there is any, the repair's preview takes the place of ``first``."""
    first = expect_type(first, StackPreview)
    context = first.reading.context
    if context.project.refreshes_always:
        return _ALWAYS
    command = commands.refresh(place, context.config_file)
    try:
        # A refresh does not run the program, which may mark what the state has in the clear.
        answer = heard(
            place,
            command,
            place.runner.run(command),
            context.config,
            first.reading.secrets.marked_steps,
        )
        if isinstance(answer, Failure):
            return answer
        stream, secrets = answer
        steps = list(
            {step.identity: step for step in stream.closed if not step.old.get("external")}.values()
        )
        found = tuple(drifted(steps, secrets))
    except UnreadableOutput as error:
        return Failure(error.reason)
    if not found:
        return DriftFound()
    # The check's own directory goes when it ends, and a plan that is kept has to last until the deploy.
    directory = first.reading.file.parent if first.reading.file else place.private
    repair = read_preview(place, directory / "plan-drift", context, refresh=True)
    if isinstance(repair, Failure):
        return repair
    stated = {
        it: repair.stated.get(it, "") + first.reading.stated.get(it, "")
        for it in {*repair.stated, *first.reading.stated}
    }
    changes = _with_repair(first.diff.changes, repair, found)
    preview = preview_of(place, repair, changes, stated, keep=first.plan is not None)
    return DriftFound(found, notes=(_ALL_GONE,) if _all_gone(steps) else (), preview=preview)


def drifted(steps: Sequence[Step], secrets: Secrets) -> Iterator[Change]:
    """Yield the objects that a refresh finds changed or gone. Raises :class:`UnreadableOutput`."""
    seen = set()
    for step in steps:
        if step.op == "refresh":
            raise UnreadableOutput(step.urn, "what the refresh found")
        if step.op not in ("same", "read", "update", "delete"):
            raise UnknownStep(step.urn, (step.op,))
        # An old object that waits to be deleted is on the row as that, whatever became of it.
        if step.op in ("same", "read") or step.old.get("delete") or step.urn in seen:
            continue
        seen.add(step.urn)
        if step.op == "delete":
            yield named(step.urn, "delete")
        else:
            yield with_lines(named(step.urn, "update"), lines_of(step, secrets))


def _with_repair(
    coded: Sequence[Change], repair: PreviewPlan, found: Sequence[Change]
) -> tuple[Change, ...]:
    """Return the code's changes, and those of the repair that do more than put drift back: each replacement, too."""
    puts_back = {(it.address, "create" if it.op == "delete" else "update") for it in found}
    changes = {it.address: it for it in coded}
    changes.update(
        {it.address: it for it in repair.changes if (it.address, it.op) not in puts_back}
    )
    return sort_changes(list(changes.values()))


def _all_gone(steps: Sequence[Step]) -> bool:
    ops = [step.op for step in steps if not step.is_component and not is_provider(step.urn)]
    return len(ops) > 1 and set(ops) == {"delete"}
