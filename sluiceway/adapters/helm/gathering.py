"""One reading of a release for a preview: the plugin's diff, and side by side with it what we compare ourselves."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import NamedTuple

from sluiceway.adapters.helm import manifests, versions
from sluiceway.adapters.helm.chart import references
from sluiceway.adapters.helm.commands import Way
from sluiceway.adapters.helm.comparison import compare, stands_twice
from sluiceway.adapters.helm.hooks.hooks import skipped
from sluiceway.adapters.helm.kinds import custom_kinds
from sluiceway.adapters.helm.live import unmarked
from sluiceway.adapters.helm.live.lookup import Live
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.plugin import structured
from sluiceway.adapters.helm.plugin.structured import Entry
from sluiceway.adapters.helm.readings import Readings, read_live
from sluiceway.adapters.helm.render import rendering
from sluiceway.adapters.helm.render.second_render import SecondRender
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.stored import recovery, release
from sluiceway.adapters.helm.stored.history import History, history_of
from sluiceway.adapters.helm.stored.method import Method
from sluiceway.adapters.helm.stored.release import DEPLOYED, UNINSTALLED, Release
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome, Running

_DUPLICATE = "Found duplicate key"
"""What the plugin writes to stderr when it drops the second of two objects of one name."""


class _Revisions(NamedTuple):
    history: History
    last: Release | None
    start: Release | None


def take(session: Session) -> Readings | Failure:
    """Read the release, render the chart and let the plugin compare them, side by side."""
    runner, commands = session.place.runner, session.commands
    diff, version, stored = runner.start(commands.diff()), _which_helm(session), runner.start(commands.release())
    chart = references.ask_chart(session)
    revisions = _revisions(session, stored.wait())
    if isinstance(revisions, Reason):
        return Failure(revisions)
    last = revisions.last
    ours = _ours(session, version(), chart, revisions)
    if isinstance(ours, Reason):
        return Failure(ours)
    has_twice = any(_any_twice(side) for side in (ours.items, last.items if last else ()))
    # The plugin can't render for kinds that are not served yet.
    entries = () if ours.way.ahead else _entries(session, diff, has_twice=has_twice)
    if isinstance(entries, Reason):
        return Failure(unmarked.failed_upgrade(session, _unnamed(entries, ours.items), ours.compared, ours.live))
    readings = replace(ours, entries=entries)
    return readings if readings.same_start else as_upgrade(session, readings)


def _which_helm(session: Session) -> Callable[[], Outcome]:
    """Begin to ask for helm's version, unless another stack of the job knows it; return what waits for the answer."""
    shared, command = session.place.shared, session.commands.which_helm()
    running = None if command.argv in shared else session.place.runner.start(command)

    def wait() -> Outcome:
        outcome = running.wait() if running else Outcome("exited", 0, shared[command.argv].encode())
        if succeeded(outcome):
            shared[command.argv] = manifests.decoded(outcome.stdout)
        return outcome

    return wait


def _ours(session: Session, version: Outcome, chart: Running | None, revisions: _Revisions) -> Readings | Reason:
    """Read all but the plugin's diff, which runs meanwhile."""
    history, last, start = revisions
    rendered = rendering.as_deployed(session, version, upgrade=start is not None)
    if isinstance(rendered, Reason):
        return rendered
    outcome, way, brought = rendered
    render = _rendered(session, outcome)
    if isinstance(render, Reason):
        return unmarked.failed_install(session, custom_kinds.explained(session, render, way), way)
    items = references.other_version(session, chart) or _items(session, render)
    if isinstance(items, Reason):
        return items
    session.spare_names((*items, *(start.items if start else ())))
    compared = compare(start.items if start else (), items, session.target.left)
    found = custom_kinds.of_an_upgrade(session, compared, way) if start else brought
    if isinstance(found, Reason):
        return found
    readings = _placed(session, Readings((), compared, last, start, items, render, way, found, history=history))
    readings = replace(
        readings, method=Method.of(helm_3=way.validate, upgrade=start is not None), notes=tuple(skipped(outcome.stderr))
    )
    double = next(stands_twice(readings.items), None)  # two may be one now that they have no namespace
    return twice(*double) if double else _looked_closer(session, readings)


def _looked_closer(session: Session, readings: Readings) -> Readings | Reason:
    """Where a deploy has something to do: read the cluster, and side by side with that find what the chart draws."""
    pending = _is_pending(readings)
    # A drawn value in a field that is left to others is no change, but a repair renders it.
    second = SecondRender.start(session, readings.items, readings.way, pending=pending or bool(session.target.left))
    live = read_live(session, readings) if pending and not second.numbered else Live()
    drawn = second.finish()
    if isinstance(drawn, Reason):
        return drawn
    if drawn.paths:
        stored = [manifests.placed(it, readings.way.cluster_kinds) for it in readings.stored]
        readings = replace(
            readings, items=drawn.items, compared=compare(drawn.stored(stored), drawn.items, session.target.left)
        )
    if second.numbered and _is_pending(readings):  # only now are the names known
        live = read_live(session, readings)
    return live if isinstance(live, Reason) else replace(readings, live=live, drawn=drawn)


def _is_pending(readings: Readings) -> bool:
    return not readings.same_start or any(it.op != "same" for it in readings.compared) or bool(readings.crds.items)


def _placed(session: Session, readings: Readings) -> Readings:
    """Take the namespace from the objects whose kinds have none by the chart's ``crds``."""
    kinds = manifests.clusterwide(readings.crds.items)
    if not kinds:
        return readings
    stored, items = ([manifests.placed(it, kinds) for it in side] for side in (readings.stored, readings.items))
    return replace(
        readings,
        compared=compare(stored, items, session.target.left),
        items=items,
        way=replace(readings.way, cluster_kinds=kinds),
    )


def as_upgrade(session: Session, readings: Readings) -> Readings | Failure:
    """Compare once more with the chart rendered as a deploy renders it, where the first render was a plain one.

    So it is in older recordings, which hold this second render where the two readings differ.
    """
    if not readings.way.schemas:
        return readings
    outcome = session.place.runner.run(session.commands.version())
    unfit = versions.unfit(outcome)
    if unfit is not None:
        return Failure(unfit)
    upgrade, validate = readings.start is not None, versions.major_of(outcome) == rendering.OWN_CAPABILITIES
    if not upgrade and not validate:
        return readings
    render = _rendered(session, session.place.runner.run(session.commands.render(Way(upgrade, validate))))
    if isinstance(render, Reason):
        return Failure(render)
    items = _items(session, render)
    if isinstance(items, Reason):
        return Failure(items)
    return replace(readings, compared=compare(readings.stored, items, session.target.left))


def _revisions(session: Session, stored: Outcome) -> _Revisions | Reason:
    """Read the last revision, and the one that an upgrade starts from: the deployed one, which need not be the last."""
    last = release.answer(session, stored)
    if isinstance(last, Reason):
        return last
    history = history_of(session, last)
    if isinstance(history, Reason):
        return history
    if history.blocks:
        return recovery.blocked(session, history, last)
    if history.state == UNINSTALLED:
        return _Revisions(history, last, None)
    deployed = history.newest(DEPLOYED)
    start = last if deployed in (None, history.last) else release.ask(session, deployed)
    return start if isinstance(start, Reason) else _Revisions(history, last, start)


def _rendered(session: Session, outcome: Outcome) -> bytes | Reason:
    if not succeeded(outcome):
        return session.failed(outcome, "helm template")
    session.conceal_secrets(outcome.stdout)
    return outcome.stdout


def _items(session: Session, render: bytes) -> list[Item] | Reason:
    try:
        items = manifests.read(manifests.decoded(render), session.target.namespace)
    except manifests.UnreadableManifest as error:
        return unreadable(f"the render: {error.place}", error.expected)
    for first, second in stands_twice(items):
        return twice(first, second)
    return items


def _entries(session: Session, diff: Running, *, has_twice: bool) -> Sequence[Entry] | Reason:
    outcome = diff.wait()
    if not succeeded(outcome):
        return session.failed(outcome, "helm diff upgrade")
    if _DUPLICATE in outcome.stderr and not has_twice:
        return unreadable("helm diff upgrade", "each object once")
    return structured.read_structured(outcome.stdout, session.target.namespace)


def _unnamed(reason: Reason, items: Sequence[Item]) -> Reason:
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


def _any_twice(items: Sequence[Item]) -> bool:
    addresses = [item.address for item in items]
    return len(set(addresses)) < len(addresses)


def twice(first: Item, second: Item) -> Reason:
    """Return the reason for a chart that renders one object twice: helm's diff shows the first, a deploy makes both."""
    places = " and ".join(dict.fromkeys(item.source for item in (first, second) if item.source))
    return Reason(
        "preparation-failed",
        f"the chart renders {second.address} twice" + (f" ({places})" if places else ""),
        "Give one of them another name, or take it out: helm's diff shows only the first of them.",
        names={"object": second.address, **({"file": second.source} if second.source else {})},
    )
