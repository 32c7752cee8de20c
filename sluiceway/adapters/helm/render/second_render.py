"""Renders a chart a second time to find its random values."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import manifests, old_recordings
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.render import inputs, random_values, revisions
from sluiceway.adapters.helm.render.random_values import DrawnValues
from sluiceway.adapters.helm.render.revisions import Render
from sluiceway.adapters.helm.render.template import _NO_RELEASE, _of_release, run
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.processes import Outcome

_CLOCK = frozenset({"now", "ago"})
_DRAWING = re.compile(
    r"rand(?:Alpha|AlphaNum|Ascii|Numeric|Bytes|Int)|gen(?:PrivateKey|(?:CA|SelfSignedCert|SignedCert)(?:WithKey)?)"
    r"|uuidv4|shuffle|bcrypt|htpasswd|encryptAES|now|ago"
)
_A_TIME = re.compile(
    r"\d:\d\d:\d\d|(?<![0-9a-f])(?:20\d\d(?:\D?\d\d){5}|(?:1[7-9]|20)\d{8})(?![0-9a-f])"
)
"""A time of day, a date with its seconds, or the seconds since 1970."""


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
