"""Deleting what a preview chose to prune, with a check right before and right after (decision 0098).

``kubectl delete`` takes no precondition. So everything is read again before it, and afterwards the inventories tell
whether somebody took an object over in that very moment.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.commands import PRUNE
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.pruning.candidates import (
    delete_file,
    read_one_by_one,
    read_unserved,
)
from sluiceway.adapters.kubectl.pruning.inventory import objects_text
from sluiceway.adapters.kubectl.pruning.other_stacks import listed_uses, read_inventories
from sluiceway.adapters.kubectl.pruning.planning import Pruning
from sluiceway.adapters.kubectl.pruning.releases import release_uses
from sluiceway.adapters.kubectl.pruning.rules import Rules, by_object, changed_since
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure

_ByAddress = dict[str, LiveObject]


def recheck(kubectl: Kubectl, pruning: Pruning) -> _ByAddress | Reason:
    """Return the deletes as they are now, or why none of them may go: something is not as the preview saw it.

    The inventories are read last: a deploy that comes in between has written its own.
    """
    there = _read(kubectl, pruning)
    if isinstance(there, Reason):
        return there
    in_releases = list(release_uses(kubectl, there.values()))
    inventories = read_inventories(kubectl, pruning.inventory)
    if isinstance(inventories, Reason):
        return inventories
    own, others = inventories
    if (objects_text(own.listed), own.mark) != (pruning.objects, pruning.mark):
        address = own.live.address if own.live else f"ConfigMap/{own.name}"
        return Reason(
            "tool-error",
            f"The inventory {address} is not the one that was just applied: another deploy of the stack ran",
            "Preview again; what should go is still listed.",
            names={"inventory": address},
        )
    rules = Rules(kubectl.manifests, kubectl.target.manager, own, [*others, *in_releases])
    for planned in (candidate.live for candidate in pruning.deletes):
        live = there.get(planned.address)
        if live and (why := changed_since(planned, live, rules.manager) or _kept_now(live, rules)):
            return Reason(
                "tool-error",
                f"{live.address} is not what the preview judged any more: {why}",
                "Preview again; what should go is still listed.",
                names={"object": live.address},
            )
    return there


def _kept_now(live: LiveObject, rules: Rules) -> str | None:
    if rules.still_in_set(live):
        return "the set that was just applied holds it"
    return None if live.deletion_time else rules.kept_because(live)


def delete(
    kubectl: Kubectl, pruning: Pruning, before: _ByAddress, done: tuple[str, ...]
) -> Deployed | Failure:
    """Delete, and tell what is gone. ``before`` is what :func:`recheck` returned, ``done`` what was applied."""
    planned = {candidate.live.address: candidate.live for candidate in pruning.deletes}
    if any(live.api_version != planned[address].api_version for address, live in before.items()):
        # The set just applied took the version away at which the preview found it.
        kubectl.commands.write(PRUNE, delete_file(before.values()))
    outcome = kubectl.run(kubectl.commands.delete(namespaced=_namespaced(pruning)))
    error = None if succeeded(outcome) else failed(outcome, "kubectl delete")
    after = _read(kubectl, pruning)
    if isinstance(after, Reason):
        asked = ", ".join(planned)
        note = f"the set was applied; which of {asked} are gone can't be told. The next preview shows what is left"
        return Failure(error or after, notes=(note, *_waits(before.values())), done=done)
    left = {address: live for address, live in after.items() if live.uid == planned[address].uid}
    done += tuple(f"deleted {address}" for address in planned if address not in left)
    lost, said = taken_over(kubectl, pruning, _gone(pruning, after))
    also = (*((lost.text,) if lost else ()), *said)
    if error:
        names = ", ".join(left) or "none"
        note = f"the set was applied; not deleted, and still listed: {names}. The next deploy tries again"
        terminating = (live for live in left.values() if live.deletion_time)
        return Failure(error, notes=(note, *_waits(terminating), *also), done=done)
    notes = [_made_anew(address) for address in after if address not in left]
    notes += (
        f"{address} is being deleted and waits for its finalizers ({', '.join(live.finalizers)})"
        for address, live in left.items()
        if live.deletion_time
    )
    if stuck := ", ".join(address for address, live in left.items() if not live.deletion_time):
        return Failure(_stuck(stuck), notes=(*notes, *also), done=done)
    return (
        Failure(lost, notes=(*notes, *said), done=done) if lost else Deployed(done, (*notes, *said))
    )


def _stuck(objects: str) -> Reason:
    return Reason(
        "tool-error",
        f"kubectl delete exited with code 0, and the cluster still holds {objects}",
        "They stay listed; the next deploy tries again.",
        exit_code=0,
        names={"objects": objects},
    )


def _waits(objects: Iterable[LiveObject]) -> Iterator[str]:
    return (
        f"{it.address} waits for its finalizers ({', '.join(it.finalizers)})"
        for it in objects
        if it.finalizers
    )


def _made_anew(address: str) -> str:
    return f"{address} was deleted, and someone made it anew since"


def taken_over(
    kubectl: Kubectl, pruning: Pruning, gone: list[LiveObject]
) -> tuple[Reason | None, list[str]]:
    """Return why the deploy failed after all, and notes: an inventory lists now what is ``gone``. Undoes nothing."""
    if not gone:
        return None, []
    inventories = read_inventories(kubectl, pruning.inventory)
    if isinstance(inventories, Reason):
        names = ", ".join(live.address for live in gone)
        return None, [
            f"whether someone took over {names} meanwhile could not be looked at again: {inventories.what}"
        ]
    own, others = inventories
    # with the same mark it lists them because its deploy deletes them too
    if own.mark != pruning.mark:
        others += listed_uses(own, "another deploy of this stack")
    uses = by_object(others)
    if not any(map(uses.of, gone)):
        return None, []
    # who came after the delete has made them anew, and lost nothing
    again = _read(kubectl, pruning)
    still = gone if isinstance(again, Reason) else _gone(pruning, again)
    lost = {live.address for live in still}
    notes = [_made_anew(live.address) for live in gone if live.address not in lost]
    taken = {live.address: other.by for live in still if (other := uses.of(live))}
    reason = Reason(
        "tool-error",
        "; ".join(
            f"{address} was deleted, and {by} took it over in that moment"
            for address, by in taken.items()
        ),
        "Preview that stack, which shows a create, and deploy it again.",
        names={"objects": ", ".join(taken), "holders": ", ".join(dict.fromkeys(taken.values()))},
    )
    return reason if taken else None, notes


def _gone(pruning: Pruning, there: _ByAddress) -> list[LiveObject]:
    """Return the deletes that are gone or wait only for their finalizers, and that nobody made anew."""
    alive = {address for address, live in there.items() if not live.deletion_time}
    return [candidate.live for candidate in pruning.deletes if candidate.live.address not in alive]


def _namespaced(pruning: Pruning) -> bool:
    """Tell whether kubectl is called without ``--namespace=``. The prune file has every object's, so one is enough."""
    return any(candidate.listed.namespace is not None for candidate in pruning.deletes)


def _read(kubectl: Kubectl, pruning: Pruning) -> _ByAddress | Reason:
    """Read the objects of the prune file that are there, in the order of the deletes."""
    command = kubectl.commands.get_pruned(namespaced=_namespaced(pruning))
    objects = kubectl.get(command, "the live objects of the prune file")
    if not isinstance(objects, Reason):
        there = {live.address: live for live in objects}
        missing = (each for each in pruning.deletes if each.live.address not in there)
        found = read_unserved(
            kubectl, (replace(each.listed, api_version=each.live.api_version) for each in missing)
        )
    # a definition among them took its kind along, and kubectl read none
    elif objects.detail == "kind-unknown":
        there, found = {}, read_one_by_one(kubectl, (each.listed for each in pruning.deletes))
    else:
        return objects
    if isinstance(found, Reason):
        return found
    there |= {each.live.address: each.live for each in found.live}
    return {
        address: there[address]
        for each in pruning.deletes
        if (address := each.live.address) in there
    }
