"""Renders a chart a second time, to find random values and what depends on the revision.

Whatever differs between two renders is random. But ``helm template`` always sets
``.Release.Revision`` to 1, so for a chart that uses the revision, the second render is a dry run
of the upgrade. A local chart's templates are searched first, to skip a render that isn't needed.
A remote chart can't be searched.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import old_recordings
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.manifests import (
    ChartManifest,
    UnreadableManifest,
    decode_output,
    drop_namespaces,
    parse_manifests,
)
from sluiceway.adapters.helm.render import inputs, revisions
from sluiceway.adapters.helm.render.random_values import RandomValues, find_random_values
from sluiceway.adapters.helm.render.revisions import RevisionRender
from sluiceway.adapters.helm.render.template import (
    DRY_RUN_PARSE_ERRORS,
    parse_dry_run,
    render_chart,
)
from sluiceway.processes import Outcome

_CLOCK_FUNCTIONS = frozenset({"now", "ago"})
_RANDOM_FUNCTION = re.compile(
    r"rand(?:Alpha|AlphaNum|Ascii|Numeric|Bytes|Int)"
    r"|gen(?:PrivateKey|(?:CA|SelfSignedCert|SignedCert)(?:WithKey)?)"
    r"|uuidv4|shuffle|bcrypt|htpasswd|encryptAES|now|ago"
)
_TIMESTAMP = re.compile(
    r"\d:\d\d:\d\d|(?<![0-9a-f])(?:20\d\d(?:\D?\d\d){5}|(?:1[7-9]|20)\d{8})(?![0-9a-f])"
)
"""A time of day, a date with seconds, or a Unix time."""


@dataclass(frozen=True, slots=True)
class SecondRender:
    """A second render that may be running."""

    client: HelmClient
    first: Sequence[ChartManifest] = field(repr=False)
    mode: RenderMode
    wait: Callable[[], Outcome] | None = None
    """None if no second render is needed."""
    uses_revision: bool = False
    """The chart uses the revision, so this is a dry run of the upgrade."""
    is_probe: bool = False
    """The chart may use the revision, so a dry run is tried. ``helm template`` is the fallback."""
    may_be_random: bool = True
    reads_clock: bool = False

    @classmethod
    def start(
        cls,
        client: HelmClient,
        first: Sequence[ChartManifest],
        mode: RenderMode,
        *,
        may_deploy: bool,
        suspects_revision: bool = False,
    ) -> "SecondRender":
        """Start the render if its result can differ from ``first``, and if that would matter."""
        not_needed = cls(client, first, mode)

        mentions_revision = inputs.mentions_revision(client) if mode.upgrade else False
        if mentions_revision is None:
            uses_revision = revisions.has_numbered_job_or_hook(first, client.target.release)
        else:
            uses_revision = mentions_revision
        if not uses_revision and not may_deploy:
            return not_needed

        words = inputs.find_template_words(client)
        may_be_random = words is None or any(map(_RANDOM_FUNCTION.fullmatch, words))
        if not uses_revision and not may_be_random:
            return not_needed

        reads_clock = _has_timestamp(first) if words is None else bool(words & _CLOCK_FUNCTIONS)
        if reads_clock:
            # Two renders within the same second would contain the same time.
            client.workplace.next_second()
        if mode.new_kinds:
            return cls(client, first, mode, wait=lambda: render_chart(client, mode))

        is_probe = suspects_revision and mentions_revision is None and not uses_revision
        if uses_revision or is_probe:
            command = replace(client.commands.dry_upgrade(), tried=is_probe)
        else:
            command = client.commands.second_render(mode)
        return cls(
            client,
            first,
            mode,
            wait=client.start(command).wait,
            uses_revision=uses_revision,
            is_probe=is_probe,
            may_be_random=may_be_random,
            reads_clock=reads_clock,
        )

    def finish(self) -> RandomValues:
        """Return the render as a deploy produces it, with placeholders for random values."""
        if self.wait is None:
            return RandomValues(self.first)

        outcome = self.wait()
        if self.is_probe and not (succeeded(outcome) and outcome.stdout):
            fallback = self.client.start(self.client.commands.second_render(self.mode))
            return replace(self, wait=fallback.wait, is_probe=False).finish()
        if old_recordings.is_unrecorded(outcome):
            return RandomValues(self.first)

        random_values = self._compare_with_first(self._parse(outcome))
        if not random_values.paths:
            return random_values
        return replace(random_values, inputs_digest=inputs.digest_inputs(self.client))

    @property
    def _is_dry_run(self) -> bool:
        return self.uses_revision or self.is_probe

    def _compare_with_first(self, second: RevisionRender) -> RandomValues:
        depends_on_revision = self._is_dry_run and revisions.revision_changes_objects(
            self.first, second, may_be_random=self.may_be_random
        )
        if depends_on_revision and (third := self._repeat_dry_run(second)):
            # The first render is wrong, so the objects come from the two dry runs.
            manifests = revisions.with_first_hooks(second.manifests, self.first)
            random_values = find_random_values(manifests, third.manifests, third.revision)
            first = random_values.mark_render(self.first)
            differing = revisions.find_differing_objects(first, random_values.manifests)
            return replace(random_values, revision_dependent=differing)

        return find_random_values(self.first, second.manifests, second.revision)

    def _repeat_dry_run(self, previous: RevisionRender) -> RevisionRender | None:
        """Return another dry run, or None if a recording lacks it."""
        if not self.may_be_random:
            return previous
        if self.reads_clock:
            self.client.workplace.next_second()
        outcome = self.client.run(self.client.commands.dry_upgrade())
        return None if old_recordings.is_unrecorded(outcome) else self._parse(outcome)

    def _parse(self, outcome: Outcome) -> RevisionRender:
        action = "helm upgrade --dry-run" if self._is_dry_run else "helm template"
        self.client.require_success(outcome, action)

        try:
            output, revision = outcome.stdout, 1
            if self._is_dry_run:
                output, revision = parse_dry_run(outcome.stdout)
            self.client.mask_secrets(output)
            manifests = parse_manifests(decode_output(output), self.client.target.namespace)
        except (UnreadableManifest, *DRY_RUN_PARSE_ERRORS):
            raise UnreadableOutput(action, "the objects of the chart") from None
        return RevisionRender(drop_namespaces(manifests, self.mode.cluster_kinds), revision)


def _has_timestamp(manifests: Sequence[ChartManifest]) -> bool:
    return any(
        _TIMESTAMP.search(str(manifest.tree))
        for manifest in manifests
        if manifest.object.kind != "CustomResourceDefinition"
    )
