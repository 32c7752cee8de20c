"""What helm stored for a release: a revision with its objects, the history, and how helm applies it."""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import NOT_INSTALLED
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import Tree, as_mapping
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.processes import Outcome

DEPLOYED, FAILED, SUPERSEDED, UNINSTALLED = "deployed", "failed", "superseded", "uninstalled"
RELEASE = "Release"
"""The type of the release itself on a row: it is there only while helm's own state of it has to change."""

_HEAD = re.compile(r"([a-z]{1,20}(?:-[a-z]{1,20}){0,2}) ([0-9]{1,9})(?: (\{.*\}))?\n")

_PENDING = ("pending-install", "pending-upgrade", "pending-rollback")
_STATES = (DEPLOYED, FAILED, SUPERSEDED, UNINSTALLED, "uninstalling", *_PENDING)


@dataclass(frozen=True, slots=True)
class Release:
    """One revision of a release. ``state`` is helm's own word (``deployed``, ``failed``, ``pending-upgrade``)."""

    state: str
    revision: int
    items: Sequence[ChartManifest] = field(repr=False)
    given: Tree = field(default_factory=dict, repr=False)
    """The keys of the values that it was given, without the values."""


def read_revision(client: HelmClient, revision: int | None = None) -> Release | Reason | None:
    """Read the last revision of the release, or the one named; None when there is none."""
    return revision_from(client, client.run(client.commands.release(revision)))


def revision_from(client: HelmClient, outcome: Outcome) -> Release | Reason | None:
    """Return the revision that ``helm get all`` printed, and conceal what its Secrets hold."""
    if is_missing(outcome):
        return None
    if not succeeded(outcome):
        return client.failed(outcome, "helm get all")
    client.conceal_secrets(outcome.stdout)
    found = read_release(outcome, client.target.namespace)
    if isinstance(found, Release):
        return found
    name, flag = client.target.release, client.target.namespace_flag()
    return replace(
        found,
        next_step=f"See `helm get all {name} {flag}`. If a stored revision is damaged, `kubectl delete secret "
        f"sh.helm.release.v1.{name}.v<revision> {flag}` makes helm forget it, and leaves every object as it is. If "
        "not, report it.",
    )


def read_release(outcome: Outcome, namespace: str) -> Release | Reason:
    """Parse what helm prints for ``commands.RELEASE_TEMPLATE``."""
    printed = manifests.decoded(outcome.stdout)
    head = _HEAD.match(printed)
    if head is None:
        return unreadable("helm get all", "a status and a revision")
    items = manifests.parse(printed[head.end() :], namespace, "the release's manifest")
    if isinstance(items, Reason):
        return items
    try:
        return Release(
            head[1], int(head[2]), items, as_mapping(goyaml.load(head[3])) if head[3] else {}
        )
    except goyaml.UnreadableYAML:
        return unreadable("helm get all", "the keys of the values")


def is_missing(outcome: Outcome) -> bool:
    """Tell whether helm answered that there is no such release."""
    return (
        outcome.ended == "exited"
        and outcome.exit_code == 1
        and NOT_INSTALLED in outcome.stderr.splitlines()
    )


@dataclass(frozen=True, slots=True)
class History:
    """The status of each revision; empty for a release that is not installed. ``told`` is False in older recordings."""

    states: Mapping[int, str] = field(default_factory=dict)
    told: bool = True

    @property
    def last(self) -> int:
        """The last revision; 0 for none."""
        return max(self.states, default=0)

    @property
    def state(self) -> str:
        """The state of the last revision, and so of the release."""
        return self.states.get(self.last, "not installed")

    @property
    def pending(self) -> bool:
        """Whether helm holds that someone is at work on the release."""
        return self.state in _PENDING

    @property
    def blocks(self) -> bool:
        """Whether ``helm upgrade --install`` refuses the release, whatever the chart."""
        # helm looks at the revision whose name sorts last: v9 behind v10
        if self.state == UNINSTALLED:
            return self.states[max(self.states, key=str)] != UNINSTALLED
        has_start = not self.states or self.state in (FAILED, SUPERSEDED) or self.newest(DEPLOYED)
        return self.pending or not has_start

    def newest(self, *states: str) -> int | None:
        """Return the last revision that is in one of these states."""
        return max(
            (revision for revision, state in self.states.items() if state in states), default=None
        )


def history_of(client: HelmClient, last: Release | None) -> History | Reason:
    """Return as much of the history as decides what a deploy does: of a release that is deployed, the last revision."""
    if last is None:
        return History()
    found = History() if last.state == DEPLOYED else read_history(client)
    if isinstance(found, Reason):
        return found
    earlier = {
        revision: state for revision, state in found.states.items() if revision < last.revision
    }
    return History({**earlier, last.revision: last.state})


def read_history(client: HelmClient) -> History | Reason:
    """Ask helm for the history."""
    outcome = client.run(client.commands.history())
    if is_missing(outcome):
        return History()
    if not succeeded(outcome):
        return client.failed(outcome, "helm history")
    return parse_history(outcome.stdout) if outcome.stdout else History(told=False)


def parse_history(printed: bytes) -> History | Reason:
    """Read what ``helm history`` printed."""
    entries = _json(printed)
    if not isinstance(entries, list):
        return unreadable("helm history", "a list of revisions")
    states = {}
    for entry in map(as_mapping, entries):
        revision = entry.get("revision")
        if type(revision) is not int or revision < 1:
            return unreadable("helm history", "a revision")
        states[revision] = entry["status"] if entry.get("status") in _STATES else "unknown"
    return History(states)


@dataclass(slots=True)
class ApplyMethod:
    """Whether helm applies the release server-side: Helm 4 does, unless Helm 3 installed it.

    ``answer`` is None until it matters, since asking costs a command.
    """

    answer: bool | Reason | None = None

    @classmethod
    def of(cls, *, helm_3: bool, upgrade: bool) -> "ApplyMethod":
        """Return what is known without asking."""
        return cls(False if helm_3 else None if upgrade else True)

    def ask(self, client: HelmClient) -> bool | Reason:
        """Return the answer; helm is asked once."""
        if self.answer is None:
            self.answer = _applies_server_side(client)
        return self.answer


def _applies_server_side(client: HelmClient) -> bool | Reason:
    outcome = client.run(client.commands.metadata())
    if not succeeded(outcome):
        return client.failed(outcome, "helm get metadata")
    metadata = as_mapping(_json(outcome.stdout))
    if metadata.get("name") != client.target.release:
        return unreadable("helm get metadata", "the metadata of the release")
    method = metadata.get("applyMethod", "csa")
    return (
        method == "ssa"
        if method in ("csa", "ssa")
        else unreadable("helm get metadata", "applyMethod csa or ssa")
    )


def _json(printed: bytes) -> Any:
    try:
        return json.loads(printed)
    except (ValueError, RecursionError):
        return None
