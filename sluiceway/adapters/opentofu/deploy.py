"""Applies a saved plan, and says exactly what was done."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Plan, Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.opentofu.errors import failure, left_behind
from sluiceway.adapters.opentofu.initialising import initialise
from sluiceway.adapters.opentofu.messages import Heard
from sluiceway.adapters.opentofu.preview import read_plan
from sluiceway.adapters.opentofu.reporting import report_diagnostics
from sluiceway.adapters.opentofu.saved_plan import SavedPlan
from sluiceway.adapters.private_files import PLAN_CHANGED, digest_of, new_file
from sluiceway.model.changes import Change
from sluiceway.model.order import by_code_unit
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.text import listed

_STATE_WOULD_BE_LOST = Reason(
    "preparation-failed",
    "Nothing was deployed: there is no backend and CI is set, so the state would be gone with this machine",
    "Add a backend. If this machine keeps the checkout, set localState: true in the stack's options.",
)
_CUT_SHORT = (
    "the apply was cut short: the state may lack what was done, and its lock may be left behind. The next preview "
    "names the lock's ID; free it with `{} force-unlock ID`"
)


def deploy(place: Workplace, plan: Plan) -> Deployed | Failure:
    """Apply exactly ``plan``, in the workspace and with the var files that it was made with."""
    saved, ready = _own(plan), initialise(place)
    if isinstance(ready, Failure):
        return ready
    if ready.loses_state and place.environment.get("CI", "").lower() not in ("", "0", "false"):
        return Failure(_STATE_WOULD_BE_LOST, refused=True)
    if digest_of(saved.file) != saved.digest:
        return Failure(PLAN_CHANGED, moved=True)
    heard = Heard(ready.log, "5 minutes")
    command = ready.commands.apply(saved.file, heard.take)
    try:
        outcome = place.runner.run(command)
    except BaseException:  # a second signal: no row is reported any more
        ready.log.say(_CUT_SHORT.format(ready.commands.tool.program))
        raise
    report_diagnostics(ready, heard.diagnostics, shown=True)
    done = tuple(_done(heard.finished, saved.changes))
    # A tool that was asked to end during its last step finishes it, and has then done all.
    if succeeded(outcome) or (outcome.exit_code == 0 and heard.complete):
        return Deployed(done, left_behind(command, heard.diagnostics))
    failed = failure(command, outcome, heard.diagnostics)
    return replace(
        failed,
        reason=_with_hint(failed.reason, saved),
        notes=(*failed.notes, *_unfinished(list(heard.begun))),
        done=done,
        moved=failed.moved and not (done or heard.begun),
    )


def _own(plan: Plan) -> SavedPlan:
    if not isinstance(plan, SavedPlan):
        raise TypeError("a plan of another adapter")
    return plan


def _done(finished: Sequence[tuple[str, str]], changes: Sequence[Change]) -> Iterator[str]:
    """Yield what the tool reported, by address. A planned update may have turned out to be none."""
    # The tool reports a deposed object, and each invocation of an action, without what tells it from the others.
    rows: dict[tuple[str, str], list[str]] = {}
    for change in reversed(changes):
        if change.type.startswith("action "):
            rows.setdefault(("invoke", change.address.rstrip("0123456789 ")), []).append(change.address)
        elif change.op in ("delete", "replace"):
            address = change.address if change.address.endswith("]") else change.address.rsplit(" deposed ", 1)[0]
            rows.setdefault(("delete", address), []).append(change.address)
    for action, address in by_code_unit(finished, key=lambda step: step[1]):
        named = rows[action, address].pop() if rows.get((action, address)) else address
        yield f"{'deleted' if action == 'delete' else 'applied'} {named}"


def _unfinished(addresses: list[str]) -> Iterator[str]:
    if addresses:
        yield f"begun and not finished: {listed(sorted(addresses))}. A new preview shows what is left"


def _with_hint(reason: Reason, saved: SavedPlan) -> Reason:
    """Point to the drift check where an update failed: a plan without a refresh updates an object that is gone."""
    updated = {change.address for change in saved.changes if change.op == "update"}
    if saved.refreshed or reason.detail or reason.names.get("object") not in updated:
        return reason
    hint = "The object may be gone, or changed by hand. Check drift, and deploy with --repair-drift."
    return replace(reason, next_step=f"{reason.next_step} {hint}")


def chance(place: Workplace, plan: Plan) -> Failure | None:
    """Plan once more, and return why no approval can hold if that states something else."""
    saved, ready = _own(plan), initialise(place)
    if isinstance(ready, Failure):
        return None
    if any("plantimestamp" in text for module in ready.commands.modules for text in module.files.values()):
        place.next_second()
    again = read_plan(ready, new_file(place.private, "plan-again"), refresh=saved.refreshed)
    if isinstance(again, Failure):
        return None
    with again.saved as second:
        unlike = [address for address, stated in saved.stated.items() if second.stated.get(address, stated) != stated]
    if not unlike:
        return None
    return Failure(
        Reason(
            "tool-error",
            f"Two plans in a row give {unlike[0]} other values, so no approval of it can hold",
            "Take plantimestamp(), or the data source that answers otherwise each time, out of its arguments, or name "
            "that argument in ignore_changes.",
            detail="random-render",
            names={"object": unlike[0]},
        )
    )
