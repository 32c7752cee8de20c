"""Helm's own diff, for a person: the plugin's diff as text, with the person's own settings of it."""

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.commands import Way
from sluiceway.adapters.helm.kinds import crds
from sluiceway.adapters.helm.render import rendering
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.stored import release
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.processes import Outcome


def tool_diff(place: Workplace) -> ToolDiff | Failure:
    """Show the diff of the release, after learning what its Secrets hold, old and new: none of that is relayed."""
    session = Session.at(place)
    way = _conceal_both_sides(session)
    if isinstance(way, Reason):
        return Failure(way)
    outcome = place.runner.run(session.commands.diff_for_a_person(way.ahead[1] if way.ahead else None))
    if not succeeded(outcome):
        return Failure(session.failed(outcome, "helm diff upgrade"))
    return ToolDiff(differs=bool(outcome.stdout.strip()))


def _conceal_both_sides(session: Session) -> Way | Reason:
    plain, stored = rendering.start(session), session.place.runner.run(session.commands.release())
    first = release.is_missing(stored) or stored.stdout.startswith(f"{release.UNINSTALLED} ".encode())
    render, way = (_first_install(session) if first else None) or rendering.finish(session, plain)
    outcomes = {"helm template": render, "helm get all": stored}
    for doing, outcome in outcomes.items():
        if doing == "helm get all" and release.is_missing(outcome):
            continue  # a release that is not installed yet holds no Secret
        if not succeeded(outcome):
            return session.failed(outcome, doing)
        session.conceal_secrets(outcome.stdout)
        session.spare_names(_items(outcome.stdout, session.target.namespace))
    return way


def _first_install(session: Session) -> tuple[Outcome, Way] | None:
    """Render a chart that may bring kinds as its first install does: the plugin has to be told of them."""
    version = session.place.runner.run(session.commands.which_helm()) if crds.possible(session) else None
    rendered = rendering.as_deployed(session, version, upgrade=False) if version and version.stdout else None
    return rendered[:2] if isinstance(rendered, tuple) else None


def _items(printed: bytes, namespace: str) -> list[manifests.Item]:
    """Read the objects behind the first separator: before it stands a release's status, or nothing."""
    try:
        return manifests.read(manifests.decoded(printed).partition("---\n")[2], namespace)
    except manifests.UnreadableManifest:
        return []
