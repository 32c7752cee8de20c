"""What a first install does before helm installs the release: it makes the kinds that the chart's ``crds`` bring."""

import json
from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.helm import own_chart
from sluiceway.adapters.helm.commands import CRDS_MADE
from sluiceway.adapters.helm.deploying.render_check import other_render
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.plan import HelmPlan
from sluiceway.adapters.helm.session import Session
from sluiceway.model.results import Failure


def make_kinds(session: Session, plan: HelmPlan) -> Failure | None:
    """Make those of the row; return why the release can't follow, or None. One that is there by now stays as it is.

    Helm makes a chart's ``crds``, and waits for them, before it renders. Our chart then fails: no release is stored.
    """
    if not plan.crds:
        return None
    chart = session.place.private / "kinds"
    files = {f"crds/{number}.json": json.dumps(item.tree) for number, item in enumerate(plan.crds)}
    own_chart.write(chart, {**files, "templates/end.yaml": '{{ fail "made" }}'})
    outcome = session.place.runner.run(session.commands.make_crds(chart, helm_3=plan.way.validate))
    if CRDS_MADE not in outcome.stderr.splitlines():
        stderr = outcome.stderr
        for file, item in zip(files, plan.crds, strict=True):
            stderr = stderr.replace(f" {file}: ", f" {item.source}: ")
        reason = session.failed(replace(outcome, stderr=stderr), "helm install of the chart's crds")
        return Failure(reason, notes=(_left("may have been", plan.crds),))
    stopped = other_render(session, replace(plan, way=replace(plan.way, ahead=None)))
    if stopped is None:
        return None
    again = replace(stopped.reason, next_step="Preview again: the cluster serves the chart's kinds now.", detail=None)
    return replace(stopped, reason=again if stopped.moved else stopped.reason, notes=(_left("were", plan.crds),))


def _left(were: str, items: Sequence[Item]) -> str:
    return f"the release was not installed; these {were} made, and stay: {', '.join(it.address for it in items)}"
