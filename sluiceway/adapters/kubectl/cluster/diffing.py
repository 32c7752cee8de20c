"""Running ``kubectl diff`` on several objects at once, with the outcome that it has one by one (decision 0099).

kubectl makes two requests for an object, and works side by side only across files, so the set is dealt out to several.
That pays next door too, where kubectl and the server otherwise wait for each other: no clock has to be asked.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import TypeVar

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.commands import PARTS, Commands
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.model.results import Failure
from sluiceway.processes import Command, Outcome

FEW = 8
"""A set of fewer objects is asked about one by one."""

MOST = 16
"""Objects at once. With more, a diff of 60 is hardly faster: start-up and the connection take most of its time."""

_SEARCHED_IN_TURN = 64
"""Among so many objects the first refused one is found faster one by one than by one more kubectl for half of them."""

_DIFFERS = 1
"""The highest exit code of a diff that is no error."""

Ask = Callable[[Commands], Command]
"""Picks the diff to run."""

T = TypeVar("T")


def at_once(kubectl: Kubectl) -> int:
    """Return how many objects a diff asks about at once: as the options say, else by the size of the set."""
    count = len(kubectl.objects)
    return kubectl.target.concurrency or (
        min(count, MOST, kubectl.place.requests) if count >= FEW else 1
    )


def diff(kubectl: Kubectl, ask: Ask, *, any_conflict: bool = False) -> Outcome:
    """Run a diff of the set on a cluster that is known to answer."""
    return diff_beside(kubectl, ask, lambda: None, any_conflict=any_conflict)[0]


def diff_beside(
    kubectl: Kubectl, ask: Ask, read: Callable[[], T], *, any_conflict: bool = False
) -> tuple[Outcome, T]:
    """Run a diff of the set, and meanwhile ``read``; return what both gave.

    Of several errors kubectl prints the fastest, so a diff that fails is taken again one by one. With ``any_conflict``
    a conflict is returned as it is: the caller forces its way past all of them.
    """
    count, start = at_once(kubectl), kubectl.place.runner.start
    if count == 1:
        running, found = start(ask(kubectl.commands)), read()
        return running.wait(), found
    retaken = kubectl.place.requests > 1  # a recording holds the one diff that the options ask for
    with _in_parts(kubectl, ask, kubectl.content(), count) as asked:
        command = replace(asked, tried_above=_DIFFERS) if retaken else asked
        running, found = start(command), read()
        outcome = None if retaken and _is_unanswered(found) else running.wait()
    if outcome and (not command.is_given_up(outcome) or (any_conflict and _is_conflict(outcome))):
        return outcome, found
    refusal = _first_refusal(kubectl, ask, count) if outcome else None
    # It may pass now: a server can be too busy, and parts that find kubectl's list of kinds outdated race to renew it.
    return refusal or kubectl.run(ask(kubectl.commands.at_once(1))), found


def _is_unanswered(found: object) -> bool:
    """Tell whether the server or the login may have failed a read. Each part of the diff would try anew, in turn."""
    return isinstance(found, Failure) and found.reason.detail != "kind-unknown"


def _is_conflict(outcome: Outcome) -> bool:
    return failed(outcome, "kubectl diff").detail == "conflict"


def _first_refusal(kubectl: Kubectl, ask: Ask, count: int) -> Outcome | None:
    """Narrow a large set down by halves, and return how the diff of its first refused object ends, if there is one."""
    content, size = kubectl.content(), len(kubectl.objects)
    if size <= _SEARCHED_IN_TURN:
        return None
    while size > _SEARCHED_IN_TURN:
        first, *rest = documents.cut(content, 2)
        with _in_parts(kubectl, ask, first, count) as command:
            passed = kubectl.run(replace(command, tried=True, shown=False)).exit_code in (
                0,
                _DIFFERS,
            )
        content, size = "".join(rest) if passed and rest else first, size // 2
    with _in_parts(kubectl, ask, content, 1) as command:
        outcome = kubectl.run(replace(command, shown=False))
    return None if outcome.ended == "exited" and outcome.exit_code in (0, _DIFFERS) else outcome


@contextmanager
def _in_parts(kubectl: Kubectl, ask: Ask, content: str, count: int) -> Iterator[Command]:
    """Keep ``content`` in ``count`` files, and give the diff of them."""
    with kubectl.commands.holding(
        PARTS, [part.encode() for part in documents.deal(content, count)]
    ):
        yield ask(replace(kubectl.commands.at_once(count), file=PARTS))
