"""One reading of a release for a preview: the plugin's diff, and side by side with it what we compare ourselves."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from sluiceway.adapters.helm import manifests, release, rollback, versions
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import PLAIN, RenderMode
from sluiceway.adapters.helm.comparison import ObjectDiff, compare, stands_twice
from sluiceway.adapters.helm.crds import custom_objects
from sluiceway.adapters.helm.crds.directory import Crds
from sluiceway.adapters.helm.diff_plugin import structured
from sluiceway.adapters.helm.diff_plugin.structured import Entry
from sluiceway.adapters.helm.hooks import Hooks, skipped
from sluiceway.adapters.helm.live import lookup
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import Event, Manifest, ObjectRef
from sluiceway.adapters.helm.preview import refusals
from sluiceway.adapters.helm.release import DEPLOYED, UNINSTALLED, ApplyMethod, History, Release, history_of
from sluiceway.adapters.helm.render import template
from sluiceway.adapters.helm.render.random_values import DrawnValues
from sluiceway.adapters.helm.render.template import SecondRender
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome, Running


@dataclass(frozen=True, slots=True)
class Readings:
    """What was read of one release.

    ``entries`` are the plugin's, ``compared`` ours. ``release`` is None for one that is not there. ``start`` is the
    revision that an upgrade starts from, None for an install. ``render`` is the render that the saved plan is made of.
    """

    entries: Sequence[Entry]
    compared: Sequence[ObjectDiff]
    release: Release | None
    start: Release | None
    items: Sequence[Manifest] = field(repr=False)
    render: bytes = field(repr=False)
    mode: RenderMode = PLAIN
    crds: Crds = field(default_factory=Crds)
    """The chart's ``crds``; read only where a deploy has to do with them."""
    method: ApplyMethod = field(default_factory=ApplyMethod)
    live: ClusterState = field(default_factory=ClusterState, repr=False)
    """What the cluster holds of the release and of the render; read only where a deploy has something to do."""
    history: History = field(default_factory=History)
    drawn: DrawnValues = field(default_factory=DrawnValues)
    """What the chart draws; ``items`` have its marks."""
    notes: tuple[str, ...] = ()
    """What helm said as it rendered."""

    @property
    def stored(self) -> Sequence[Manifest]:
        """What the revision holds that an upgrade starts from."""
        return self.start.items if self.start else ()

    @property
    def hooks(self) -> Hooks:
        """The hooks of a deploy."""
        return Hooks(self.items, self.release, self.start, helm_3=self.mode.validate)

    @property
    def same_start(self) -> bool:
        """Whether the plugin's diff starts from what an upgrade starts from.

        The plugin takes the last revision for what is there, also one that failed, was cut off, or was uninstalled.
        """
        return self.release is None or self.release.state == DEPLOYED

    @property
    def event(self) -> Event:
        """What a deploy would be."""
        return "install" if self.start is None else "upgrade"


def with_live(client: HelmClient, readings: Readings) -> Readings | Reason:
    """Return the readings with the live objects, which the preview of a stack in sync does without."""
    live = readings.live if readings.live.objects else read_live(client, readings)
    return live if isinstance(live, Reason) else replace(readings, live=live)


def read_live(client: HelmClient, readings: Readings) -> ClusterState | Reason:
    """Read what the cluster holds of the release and of the render."""
    live = lookup.read(client, [*_wanted(client, readings), *readings.hooks.wanted(client)])
    return live if isinstance(live, Reason) else rollback.unread_revision(client.target, readings.history, live) or live


def _wanted(client: HelmClient, readings: Readings) -> Iterator[ObjectRef]:
    """Yield what has to be known of the cluster to tell what a deploy does."""
    stored = readings.stored
    sides = (side for it in readings.compared for side in (it.before, it.after) if side)
    yield from (ObjectRef.of(item.object) for item in (*readings.items, *stored, *sides) if not item.only_a_test)
    yield from custom_objects.wanted(readings.compared, readings.crds)
    yield from (*lookup.deleted_claims(stored, readings.items), *lookup.deleted_claims(readings.items, stored))
    yield lookup.key_ref(client.target)
    if readings.release is not None:
        yield from (ObjectRef.of(item.object) for item in readings.release.items if not item.hook)
        yield rollback.next_record(client.target, readings.history)


_DUPLICATE = "Found duplicate key"
"""What the plugin writes to stderr when it drops the second of two objects of one name."""


class _Revisions(NamedTuple):
    history: History
    last: Release | None
    start: Release | None


def read_all(client: HelmClient) -> Readings | Failure:
    """Read the release, render the chart and let the plugin compare them, side by side."""
    runner, commands = client.place.runner, client.commands
    diff, version, stored = runner.start(commands.diff()), _which_helm(client), runner.start(commands.release())
    chart = refusals.ask_chart(client)
    revisions = _revisions(client, stored.wait())
    if isinstance(revisions, Reason):
        return Failure(revisions)
    last = revisions.last
    ours = _ours(client, version(), chart, revisions)
    if isinstance(ours, Reason):
        return Failure(ours)
    has_twice = any(_any_twice(side) for side in (ours.items, last.items if last else ()))
    # The plugin can't render for kinds that are not served yet.
    entries = () if ours.mode.ahead else _entries(client, diff, has_twice=has_twice)
    if isinstance(entries, Reason):
        return Failure(refusals.failed_upgrade(client, _unnamed(entries, ours.items), ours.compared, ours.live))
    readings = replace(ours, entries=entries)
    return readings if readings.same_start else as_upgrade(client, readings)


def _which_helm(client: HelmClient) -> Callable[[], Outcome]:
    """Begin to ask for helm's version, unless another stack of the job knows it; return what waits for the answer."""
    shared, command = client.place.shared, client.commands.which_helm()
    running = None if command.argv in shared else client.place.runner.start(command)

    def wait() -> Outcome:
        outcome = running.wait() if running else Outcome("exited", 0, shared[command.argv].encode())
        if succeeded(outcome):
            shared[command.argv] = manifests.decoded(outcome.stdout)
        return outcome

    return wait


def _ours(client: HelmClient, version: Outcome, chart: Running | None, revisions: _Revisions) -> Readings | Reason:
    """Read all but the plugin's diff, which runs meanwhile."""
    history, last, start = revisions
    rendered = template.as_deployed(client, version, upgrade=start is not None)
    if isinstance(rendered, Reason):
        return rendered
    outcome, mode, brought = rendered
    render = _rendered(client, outcome)
    if isinstance(render, Reason):
        return refusals.failed_install(client, custom_objects.explained(client, render, mode), mode)
    items = refusals.other_version(client, chart) or _items(client, render)
    if isinstance(items, Reason):
        return items
    client.spare_names((*items, *(start.items if start else ())))
    compared = compare(start.items if start else (), items, client.target.left)
    found = custom_objects.of_an_upgrade(client, compared, mode) if start else brought
    if isinstance(found, Reason):
        return found
    readings = _placed(client, Readings((), compared, last, start, items, render, mode, found, history=history))
    readings = replace(
        readings,
        method=ApplyMethod.of(helm_3=mode.validate, upgrade=start is not None),
        notes=tuple(skipped(outcome.stderr)),
    )
    double = next(stands_twice(readings.items), None)  # two may be one now that they have no namespace
    return twice(*double) if double else _looked_closer(client, readings)


def _looked_closer(client: HelmClient, readings: Readings) -> Readings | Reason:
    """Where a deploy has something to do: read the cluster, and side by side with that find what the chart draws."""
    pending = _is_pending(readings)
    # A drawn value in a field that is left to others is no change, but a repair renders it.
    second = SecondRender.start(client, readings.items, readings.mode, pending=pending or bool(client.target.left))
    live = read_live(client, readings) if pending and not second.numbered else ClusterState()
    drawn = second.finish()
    if isinstance(drawn, Reason):
        return drawn
    if drawn.paths:
        stored = [manifests.placed(it, readings.mode.cluster_kinds) for it in readings.stored]
        readings = replace(
            readings, items=drawn.items, compared=compare(drawn.stored(stored), drawn.items, client.target.left)
        )
    if second.numbered and _is_pending(readings):  # only now are the names known
        live = read_live(client, readings)
    return live if isinstance(live, Reason) else replace(readings, live=live, drawn=drawn)


def _is_pending(readings: Readings) -> bool:
    return not readings.same_start or any(it.op != "same" for it in readings.compared) or bool(readings.crds.items)


def _placed(client: HelmClient, readings: Readings) -> Readings:
    """Take the namespace from the objects whose kinds have none by the chart's ``crds``."""
    kinds = manifests.clusterwide(readings.crds.items)
    if not kinds:
        return readings
    stored, items = ([manifests.placed(it, kinds) for it in side] for side in (readings.stored, readings.items))
    return replace(
        readings,
        compared=compare(stored, items, client.target.left),
        items=items,
        mode=replace(readings.mode, cluster_kinds=kinds),
    )


def as_upgrade(client: HelmClient, readings: Readings) -> Readings | Failure:
    """Compare once more with the chart rendered as a deploy renders it, where the first render was a plain one.

    So it is in older recordings, which hold this second render where the two readings differ.
    """
    if not readings.mode.schemas:
        return readings
    outcome = client.place.runner.run(client.commands.version())
    unfit = versions.unfit(outcome)
    if unfit is not None:
        return Failure(unfit)
    upgrade, validate = readings.start is not None, versions.major_of(outcome) == template.OWN_CAPABILITIES
    if not upgrade and not validate:
        return readings
    render = _rendered(client, client.place.runner.run(client.commands.render(RenderMode(upgrade, validate))))
    if isinstance(render, Reason):
        return Failure(render)
    items = _items(client, render)
    if isinstance(items, Reason):
        return Failure(items)
    return replace(readings, compared=compare(readings.stored, items, client.target.left))


def _revisions(client: HelmClient, stored: Outcome) -> _Revisions | Reason:
    """Read the last revision, and the one that an upgrade starts from: the deployed one, which need not be the last."""
    last = release.answer(client, stored)
    if isinstance(last, Reason):
        return last
    history = history_of(client, last)
    if isinstance(history, Reason):
        return history
    if history.blocks:
        return rollback.blocked(client, history, last)
    if history.state == UNINSTALLED:
        return _Revisions(history, last, None)
    deployed = history.newest(DEPLOYED)
    start = last if deployed in (None, history.last) else release.ask(client, deployed)
    return start if isinstance(start, Reason) else _Revisions(history, last, start)


def _rendered(client: HelmClient, outcome: Outcome) -> bytes | Reason:
    if not succeeded(outcome):
        return client.failed(outcome, "helm template")
    client.conceal_secrets(outcome.stdout)
    return outcome.stdout


def _items(client: HelmClient, render: bytes) -> list[Manifest] | Reason:
    try:
        items = manifests.read(manifests.decoded(render), client.target.namespace)
    except manifests.UnreadableManifest as error:
        return unreadable(f"the render: {error.place}", error.expected)
    for first, second in stands_twice(items):
        return twice(first, second)
    return items


def _entries(client: HelmClient, diff: Running, *, has_twice: bool) -> Sequence[Entry] | Reason:
    outcome = diff.wait()
    if not succeeded(outcome):
        return client.failed(outcome, "helm diff upgrade")
    if _DUPLICATE in outcome.stderr and not has_twice:
        return unreadable("helm diff upgrade", "each object once")
    return structured.read_structured(outcome.stdout, client.target.namespace)


def _unnamed(reason: Reason, items: Sequence[Manifest]) -> Reason:
    """Return the reason for a diff that can't be read; a better one where the chart leaves a name to the cluster."""
    item = next((item for item in items if "generateName" in item.object.metadata and not item.only_a_test), None)
    if item is None or reason.names.get("expected") != structured.A_NAME:
        return reason
    return Reason(
        "preparation-failed",
        f"the chart renders a {item.object.kind} with generateName" + (f" ({item.source})" if item.source else ""),
        "Give it a name: helm's diff plugin prints none for it, so that what a deploy changes can't be told.",
        names={"file": item.source} if item.source else {},
    )


def _any_twice(items: Sequence[Manifest]) -> bool:
    addresses = [item.address for item in items]
    return len(set(addresses)) < len(addresses)


def twice(first: Manifest, second: Manifest) -> Reason:
    """Return the reason for a chart that renders one object twice: helm's diff shows the first, a deploy makes both."""
    places = " and ".join(dict.fromkeys(item.source for item in (first, second) if item.source))
    return Reason(
        "preparation-failed",
        f"the chart renders {second.address} twice" + (f" ({places})" if places else ""),
        "Give one of them another name, or take it out: helm's diff shows only the first of them.",
        names={"object": second.address, **({"file": second.source} if second.source else {})},
    )
