"""Runs ``helm template`` as a deploy renders, and a second time where the chart may draw random values.

Helm 3's ``helm template`` checks a chart's ``kubeVersion`` against a built-in version, not the cluster's. A plain
render that fails on that is repeated with the cluster's, so that only a real failure reaches the job log.
"""

import json
import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import manifests, old_recordings, versions
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import OTHER_KUBERNETES, PLAIN, RenderMode
from sluiceway.adapters.helm.crds import unserved
from sluiceway.adapters.helm.crds.directory import Crds, ask_crds, read_crds
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.render import inputs, random_values, revisions
from sluiceway.adapters.helm.render.random_values import DrawnValues
from sluiceway.adapters.helm.render.revisions import Render
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.processes import Outcome, Running

_CLOCK = frozenset({"now", "ago"})
_DRAWING = re.compile(
    r"rand(?:Alpha|AlphaNum|Ascii|Numeric|Bytes|Int)|gen(?:PrivateKey|(?:CA|SelfSignedCert|SignedCert)(?:WithKey)?)"
    r"|uuidv4|shuffle|bcrypt|htpasswd|encryptAES|now|ago"
)
_A_TIME = re.compile(
    r"\d:\d\d:\d\d|(?<![0-9a-f])(?:20\d\d(?:\D?\d\d){5}|(?:1[7-9]|20)\d{8})(?![0-9a-f])"
)
"""A time of day, a date with its seconds, or the seconds since 1970."""
_NO_RELEASE = (ValueError, TypeError, KeyError, IndexError, RecursionError)


def as_deployed(
    client: HelmClient, version: Outcome, *, upgrade: bool
) -> tuple[Outcome, RenderMode, Crds] | Reason:
    """Render the chart as a deploy by the helm of that ``version`` does, and return how that is.

    A chart may ask ``.Release.IsUpgrade`` and ``.Capabilities``: the values of another render are not what goes out.
    For a first install its ``crds`` are read too: helm renders when it has made them.
    """
    if old_recordings.is_unrecorded(version):
        return *plainly(client, client.start(client.commands.first_render())), Crds()
    if warning := versions.warning(version):
        client.place.warn(warning)
    try:
        versions.check_helm_version(version)
    except StepFailed as error:
        return error.reason
    mode = RenderMode(upgrade, versions.is_helm_3(version), schemas=False)
    asked = None if upgrade else ask_crds(client)
    running = client.start(client.commands.checked_render(mode))
    brought = read_crds(client, asked, mode)
    if isinstance(brought, Reason):
        return brought
    mode = brought.first_install(mode)
    return run(client, mode) if mode.new_kinds else running.wait(), mode, brought


def run(client: HelmClient, mode: RenderMode) -> Outcome:
    """Render the chart in that way."""
    if mode.new_kinds:
        return unserved.render(client, mode, *mode.new_kinds)
    if not mode.knows_revision:
        return client.run(client.commands.render(mode))
    outcome = client.run(client.commands.dry_upgrade())
    try:
        return (
            replace(outcome, stdout=_of_release(outcome.stdout)[0])
            if succeeded(outcome)
            else outcome
        )
    except _NO_RELEASE:
        # no objects, so it differs from the render that was previewed
        return replace(outcome, stdout=b"")


def plainly(client: HelmClient, running: Running) -> tuple[Outcome, RenderMode]:
    """Wait for the plain render; return it, and whether it had to be told the cluster's version."""
    outcome = running.wait()
    if succeeded(outcome) or OTHER_KUBERNETES not in outcome.stderr:
        return outcome, PLAIN
    mode = RenderMode(validate=versions.is_helm_3(client.run(client.commands.version())))
    return run(client, mode), mode


@dataclass(frozen=True, slots=True)
class SecondRender:
    """A second render, whose differences from the first are what the chart draws. ``wait`` is None if it draws nothing.

    ``helm template`` takes every revision for 1. If the chart is ``numbered`` by it, this is a dry run of the upgrade.
    A ``probe`` is such a dry run of a chart that can't be read here: if it fails, ``helm template`` stands in.
    """

    client: HelmClient
    first: Sequence[ChartManifest] = field(repr=False)
    mode: RenderMode
    wait: Callable[[], Outcome] | None = None
    numbered: bool = False
    probe: bool = False
    may_draw: bool = True
    reads_clock: bool = False

    @classmethod
    def start(
        cls,
        client: HelmClient,
        first: Sequence[ChartManifest],
        mode: RenderMode,
        *,
        pending: bool,
        suspect: bool = False,
    ) -> "SecondRender":
        """Begin to render, if the chart may give something else than ``first``.

        ``suspect`` says that the row has signs of a chart that depends on the revision.
        """
        names_revision = inputs.names_revision(client) if mode.upgrade else False
        numbered = (
            revisions.has_numbered_run(first, client.target.release)
            if names_revision is None
            else names_revision
        )
        if not numbered and not pending:
            return cls(client, first, mode)
        words = inputs.words(client)
        may_draw = words is None or any(map(_DRAWING.fullmatch, words))
        if not numbered and not may_draw:
            return cls(client, first, mode)
        reads_clock = _holds_a_time(first) if words is None else bool(words & _CLOCK)
        if reads_clock:
            client.place.next_second()  # two renders within one second would tell the same time
        if mode.new_kinds:
            return cls(client, first, mode, lambda: run(client, mode))
        probe = not numbered and names_revision is None and suspect
        command = (
            client.commands.dry_upgrade()
            if numbered or probe
            else client.commands.second_render(mode)
        )
        running = client.start(replace(command, tried=probe))
        return cls(client, first, mode, running.wait, numbered, probe, may_draw, reads_clock)

    def finish(self) -> DrawnValues | Reason:
        """Return the render as a deploy makes it, with marks for what the chart draws."""
        outcome = self.wait() if self.wait else None
        if self.probe and outcome is not None and not (succeeded(outcome) and outcome.stdout):
            stand_in = self.client.start(self.client.commands.second_render(self.mode))
            return replace(self, wait=stand_in.wait, probe=False).finish()
        if outcome is None or old_recordings.is_unrecorded(outcome):
            return DrawnValues(self.first)
        second = self._read(outcome)
        if isinstance(second, Reason):
            return second
        drawn = random_values.between(self.first, second.items, second.revision)
        if (self.numbered or self.probe) and revisions.changes_objects(
            self.first, second, may_draw=self.may_draw
        ):
            drawn = self._for_revision(second) or drawn
        if isinstance(drawn, DrawnValues) and drawn.paths:
            return replace(drawn, inputs=inputs.digest(self.client))
        return drawn

    def _for_revision(self, upgrade: Render) -> DrawnValues | Reason | None:
        """Take the objects from the dry run. What the chart draws then shows only in one more."""
        again: Render | Reason = upgrade
        if self.may_draw:
            if self.reads_clock:
                self.client.place.next_second()
            outcome = self.client.run(self.client.commands.dry_upgrade())
            if old_recordings.is_unrecorded(outcome):
                return None
            again = self._read(outcome)
        if isinstance(again, Reason):
            return again
        drawn = random_values.between(
            revisions.with_first_hooks(upgrade.items, self.first), again.items, again.revision
        )
        if isinstance(drawn, Reason):
            return drawn
        return replace(
            drawn, by_revision=revisions.differing_objects(drawn.marked(self.first), drawn.items)
        )

    def _read(self, outcome: Outcome) -> Render | Reason:
        is_dry_run = self.numbered or self.probe
        doing = "helm upgrade --dry-run" if is_dry_run else "helm template"
        if not succeeded(outcome):
            return self.client.failed(outcome, doing)
        try:
            render, revision = _of_release(outcome.stdout) if is_dry_run else (outcome.stdout, 1)
            self.client.conceal_secrets(render)
            items = manifests.read(manifests.decoded(render), self.client.target.namespace)
        except (manifests.UnreadableManifest, *_NO_RELEASE):
            return unreadable(doing, "the objects of the chart")
        return Render(manifests.placed(items, self.mode.cluster_kinds), revision)


def _holds_a_time(items: Sequence[ChartManifest]) -> bool:
    return any(
        _A_TIME.search(str(item.tree))
        for item in items
        if item.object.kind != "CustomResourceDefinition"
    )


def _of_release(printed: bytes) -> tuple[bytes, int]:
    """Return the objects and hooks of a release in JSON as a render, and its revision."""
    release = {"manifest": "", "hooks": [], **json.loads(printed.splitlines()[-1])}
    texts = [release["manifest"], *(hook["manifest"] for hook in release["hooks"])]
    return "\n---\n".join(texts).encode(), int(release["version"])
