"""What helm stored for a release: its state, its revision, and the objects of its last revision."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.commands import NOT_INSTALLED
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.objects import Tree, mapping
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.processes import Outcome

DEPLOYED, FAILED, SUPERSEDED, UNINSTALLED = "deployed", "failed", "superseded", "uninstalled"
RELEASE = "Release"
"""The type of the release itself on a row: it is there only while helm's own state of it has to change."""

_HEAD = re.compile(r"([a-z]{1,20}(?:-[a-z]{1,20}){0,2}) ([0-9]{1,9})(?: (\{.*\}))?\n")


@dataclass(frozen=True, slots=True)
class Release:
    """One revision of a release. ``state`` is helm's own word (``deployed``, ``failed``, ``pending-upgrade``)."""

    state: str
    revision: int
    items: Sequence[Item] = field(repr=False)
    given: Tree = field(default_factory=dict, repr=False)
    """The keys of the values that it was given, without the values."""


def is_missing(outcome: Outcome) -> bool:
    """Tell whether helm answered that there is no such release."""
    return outcome.ended == "exited" and outcome.exit_code == 1 and NOT_INSTALLED in outcome.stderr.splitlines()


def read_release(outcome: Outcome, namespace: str) -> Release | Reason:
    """Read what :meth:`~sluiceway.adapters.helm.commands.Commands.release` printed."""
    printed = manifests.decoded(outcome.stdout)
    head = _HEAD.match(printed)
    if head is None:
        return unreadable("helm get all", "a status and a revision")
    try:
        items = manifests.read(printed[head.end() :], namespace)
        given = goyaml.load(head[3]) if head[3] else {}
    except goyaml.UnreadableYAML:
        return unreadable("helm get all", "the keys of the values")
    except manifests.UnreadableManifest as error:
        return unreadable(f"the release's manifest: {error.place}", error.expected)
    return Release(head[1], int(head[2]), items, mapping(given))


def ask(session: Session, revision: int | None = None) -> Release | Reason | None:
    """Read the last revision of the release, or the one named; None when there is none."""
    return answer(session, session.place.runner.run(session.commands.release(revision)))


def answer(session: Session, outcome: Outcome) -> Release | Reason | None:
    """Read helm's answer to that question."""
    if is_missing(outcome):
        return None
    if not succeeded(outcome):
        return session.failed(outcome, "helm get all")
    session.conceal_secrets(outcome.stdout)
    found = read_release(outcome, session.target.namespace)
    if isinstance(found, Release):
        return found
    name, flag = session.target.release, session.target.namespace_flag()
    return replace(
        found,
        next_step=f"See `helm get all {name} {flag}`. If a stored revision is damaged, `kubectl delete secret "
        f"sh.helm.release.v1.{name}.v<revision> {flag}` makes helm forget it, and leaves every object as it is. If "
        "not, report it.",
    )
