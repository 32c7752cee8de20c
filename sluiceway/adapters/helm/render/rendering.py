"""The render of a chart: as a deploy makes it for a preview, and plainly before helm's own diff.

``helm template`` of Helm 3 holds a chart's ``kubeVersion`` against a version of its own, not the cluster's. A plain
render that fails so is made once more and told the cluster's, so that only what fails in earnest stands in the job log.
"""

from sluiceway.adapters.helm import versions
from sluiceway.adapters.helm.commands import OTHER_KUBERNETES, PLAIN, Way
from sluiceway.adapters.helm.kinds import crds
from sluiceway.adapters.helm.kinds.crds import Crds
from sluiceway.adapters.helm.render import unchecked
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome, Running

OWN_CAPABILITIES = 3
"""The major version of helm that renders a template without the cluster's ``.Capabilities``."""


def as_deployed(session: Session, version: Outcome, *, upgrade: bool) -> tuple[Outcome, Way, Crds] | Reason:
    """Render the chart as a deploy by the helm of that ``version`` does, and return how that is.

    A chart may ask ``.Release.IsUpgrade`` and ``.Capabilities``: the values of another render are not what goes out.
    For a first install its ``crds`` are read too: helm renders when it has made them.
    """
    if succeeded(version) and not version.stdout:  # an older recording, which holds the plain render
        return *finish(session, start(session)), Crds()
    if warning := versions.warning(version):
        session.place.warn(warning)
    way = Way(upgrade, versions.major_of(version) == OWN_CAPABILITIES, schemas=False)
    unfit = versions.unfit(version)
    if unfit is not None:
        return unfit
    asked = None if upgrade else crds.start(session)
    running = session.place.runner.start(session.commands.render(way))
    brought = crds.finish(session, asked, way)
    if isinstance(brought, Reason):
        return brought
    way = brought.ahead(way)
    return run(session, way) if way.ahead else running.wait(), way, brought


def run(session: Session, way: Way) -> Outcome:
    """Render the chart in that way."""
    if way.ahead:
        return unchecked.render(session, way, *way.ahead)
    return session.place.runner.run(session.commands.render(way))


def start(session: Session) -> Running:
    """Start to render the chart plainly."""
    return session.place.runner.start(session.commands.first_render())


def finish(session: Session, rendering: Running) -> tuple[Outcome, Way]:
    """Return the plain render, and whether it had to be told the cluster's version."""
    outcome = rendering.wait()
    if succeeded(outcome) or OTHER_KUBERNETES not in outcome.stderr:
        return outcome, PLAIN
    runner, commands = session.place.runner, session.commands
    way = Way(validate=versions.major_of(runner.run(commands.version())) == OWN_CAPABILITIES)
    return runner.run(commands.render(way)), way
