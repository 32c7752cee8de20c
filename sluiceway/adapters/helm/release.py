"""Reads what helm has stored about a release: its revisions, their history and its apply method.

Every install, upgrade and rollback adds a numbered revision with the manifests that it applied.
A revision's state is ``pending-…`` while helm works, and then ``deployed`` or ``failed``. It
becomes ``superseded`` when a later revision is deployed.
"""

import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RELEASE_NOT_FOUND
from sluiceway.adapters.helm.manifests import ChartManifest, decode_output, parse_manifests
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import Tree, as_mapping
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome

DEPLOYED = "deployed"
FAILED = "failed"
SUPERSEDED = "superseded"
UNINSTALLED = "uninstalled"
UNINSTALLING = "uninstalling"

_PENDING_STATES = ("pending-install", "pending-upgrade", "pending-rollback")
_KNOWN_STATES = (DEPLOYED, FAILED, SUPERSEDED, UNINSTALLED, UNINSTALLING, *_PENDING_STATES)

RELEASE_TYPE = "Release"
"""The type under which a row lists the release itself, if a deploy has to change its state."""

_RELEASE_HEADER = re.compile(
    r"(?P<state>[a-z]{1,20}(?:-[a-z]{1,20}){0,2}) (?P<revision>[0-9]{1,9})(?: (?P<keys>\{.*\}))?\n"
)


def release_address(target: HelmTarget) -> str:
    return f"{RELEASE_TYPE}/{target.namespace}/{target.release}"


@dataclass(frozen=True, slots=True)
class Release:
    """One revision of a release."""

    state: str
    revision: int
    manifests: Sequence[ChartManifest] = field(repr=False)
    value_keys: Tree = field(default_factory=dict, repr=False)
    """The values that the user gave to this revision, with every leaf set to None."""


def read_revision(client: HelmClient, revision: int | None = None) -> Release | None:
    """Read a revision, by default the last one. Return None if it doesn't exist."""
    return read_release_outcome(client, client.run(client.commands.get_release(revision)))


def try_read_revision(client: HelmClient, revision: int | None = None) -> Release | None:
    """Like ``read_revision``, but also return None if the revision can't be read."""
    try:
        return read_revision(client, revision)
    except StepFailed:
        return None


def read_release_outcome(client: HelmClient, outcome: Outcome) -> Release | None:
    """Return the revision that ``helm get all`` printed, and mask its Secrets."""
    if is_release_missing(outcome):
        return None
    client.require_success(outcome, "helm get all")
    client.mask_secrets(outcome.stdout)

    try:
        return parse_release(outcome.stdout, client.target.namespace)
    except UnreadableOutput as error:
        name = client.target.release
        flag = client.target.namespace_flag()
        next_step = (
            f"See `helm get all {name} {flag}`. If a stored revision is damaged, `kubectl delete "
            f"secret sh.helm.release.v1.{name}.v<revision> {flag}` makes helm forget it, and "
            "leaves every object as it is. Otherwise, report the problem."
        )
        raise StepFailed(replace(error.reason, next_step=next_step)) from None


def parse_release(stdout: bytes, namespace: str) -> Release:
    """Parse what helm prints for ``commands.RELEASE_TEMPLATE``."""
    text = decode_output(stdout)
    header = _RELEASE_HEADER.match(text)
    if header is None:
        raise UnreadableOutput("helm get all", "a status and a revision")
    manifests = parse_manifests(text[header.end() :], namespace, "the release's manifest")

    try:
        value_keys = as_mapping(goyaml.load(header["keys"])) if header["keys"] else {}
    except goyaml.UnreadableYAML:
        raise UnreadableOutput("helm get all", "the keys of the values") from None
    return Release(header["state"], int(header["revision"]), manifests, value_keys)


def is_release_missing(outcome: Outcome) -> bool:
    """Check whether helm answered that there is no such release."""
    return (
        outcome.ended == "exited"
        and outcome.exit_code == 1
        and RELEASE_NOT_FOUND in outcome.stderr.splitlines()
    )


@dataclass(frozen=True, slots=True)
class History:
    """The state of each revision of a release. It is empty if the release is not installed."""

    states: Mapping[int, str] = field(default_factory=dict)
    is_known: bool = True
    """False when replaying a recording that lacks ``helm history``."""

    @property
    def last_revision(self) -> int:
        """The number of the last revision, or 0 if there is none."""
        return max(self.states, default=0)

    @property
    def state(self) -> str:
        """The state of the release, which is that of its last revision."""
        return self.states.get(self.last_revision, "not installed")

    @property
    def is_pending(self) -> bool:
        return self.state in _PENDING_STATES

    @property
    def blocks_upgrade(self) -> bool:
        """Whether ``helm upgrade --install`` refuses the release, regardless of the chart."""
        if self.state == UNINSTALLED:
            # Helm checks the revision that sorts last as a string, where 9 comes after 10.
            return self.states[max(self.states, key=str)] != UNINSTALLED
        if self.is_pending:
            return True
        if not self.states or self.state in (FAILED, SUPERSEDED):
            return False
        return self.find_newest(DEPLOYED) is None

    def find_newest(self, *states: str) -> int | None:
        """Return the number of the newest revision that is in one of ``states``."""
        revisions = [revision for revision, state in self.states.items() if state in states]
        return max(revisions, default=None)


def read_relevant_history(client: HelmClient, last: Release | None) -> History:
    """Return as much of the history, up to ``last``, as affects a deploy.

    If the last revision is deployed, the earlier ones don't matter, which saves a command.
    """
    if last is None:
        return History()

    earlier = {}
    if last.state != DEPLOYED:
        states = read_history(client).states
        earlier = {number: state for number, state in states.items() if number < last.revision}
    return History({**earlier, last.revision: last.state})


def read_history(client: HelmClient) -> History:
    outcome = client.run(client.commands.history())
    if is_release_missing(outcome):
        return History()
    client.require_success(outcome, "helm history")
    if not outcome.stdout:
        return History(is_known=False)
    return parse_history(outcome.stdout)


def parse_history(stdout: bytes) -> History:
    entries = _try_parse_json(stdout)
    if not isinstance(entries, list):
        raise UnreadableOutput("helm history", "a list of revisions")

    states = {}
    for entry in map(as_mapping, entries):
        revision = entry.get("revision")
        if type(revision) is not int or revision < 1:
            raise UnreadableOutput("helm history", "a revision")
        states[revision] = entry["status"] if entry.get("status") in _KNOWN_STATES else "unknown"
    return History(states)


@dataclass(slots=True)
class ApplyMethod:
    """Whether helm applies the release server-side. Helm 4 does, unless Helm 3 installed it.

    Finding out costs a command, so helm is asked only when the answer matters, and only once.
    """

    server_side: bool | None = None
    """None until helm has been asked."""
    failure: Reason | None = None
    """Why helm could not answer."""

    @classmethod
    def for_deploy(cls, *, is_helm_3: bool, upgrade: bool) -> "ApplyMethod":
        """Fill in the answer if it is clear without asking."""
        if is_helm_3:
            return cls(server_side=False)
        if not upgrade:
            return cls(server_side=True)
        return cls()

    def is_server_side(self, client: HelmClient) -> bool:
        server_side = self.is_known_server_side(client)
        self.raise_if_failed()
        return server_side

    def is_known_server_side(self, client: HelmClient) -> bool:
        """Return False if helm can't answer, and keep the failure for ``raise_if_failed``."""
        if self.server_side is None:
            try:
                self.server_side = _read_is_server_side(client)
            except StepFailed as error:
                self.server_side = False
                self.failure = error.reason
        return self.server_side

    def raise_if_failed(self) -> None:
        if self.failure:
            raise StepFailed(self.failure)


def _read_is_server_side(client: HelmClient) -> bool:
    outcome = client.run(client.commands.get_metadata())
    client.require_success(outcome, "helm get metadata")

    metadata = as_mapping(_try_parse_json(outcome.stdout))
    if metadata.get("name") != client.target.release:
        raise UnreadableOutput("helm get metadata", "the metadata of the release")
    method = metadata.get("applyMethod", "csa")
    if method not in ("csa", "ssa"):
        raise UnreadableOutput("helm get metadata", "applyMethod csa or ssa")
    return bool(method == "ssa")


def _try_parse_json(stdout: bytes) -> Any:
    try:
        return json.loads(stdout)
    except (ValueError, RecursionError):
        return None
