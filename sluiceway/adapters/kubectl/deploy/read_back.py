"""Checks that what a deploy created or updated is in the cluster afterwards: something may delete it at once."""

from dataclasses import replace

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import names_file, read_named
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, Pair, pair
from sluiceway.adapters.kubectl.commands import NAMED
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.wording import missing_after_deploy
from sluiceway.model.results import Deployed, Failure


def read_back(kubectl: Kubectl, plan: KubectlPlan, done: tuple[str, ...]) -> Deployed | Failure:
    """Fail if an object of the row is gone or being deleted. ``done`` is what kubectl said that it applied."""
    changed = [
        planned for planned in plan.pairs if planned.address in plan.shown and _should_stay(planned)
    ]
    if not changed:
        return Deployed(done)
    manifests = [planned.manifest for planned in changed]
    kubectl.commands.write(NAMED, names_file(manifests))
    outcome = kubectl.run(kubectl.commands.deletion_times())
    if succeeded(outcome) and not outcome.stdout.strip():
        return Deployed(done)
    objects = read_named(kubectl, manifests)
    if isinstance(objects, Failure):
        return Deployed(
            done, (f"the applied objects could not be read back: {objects.reason.what}",)
        )
    current = pair(manifests, ClusterReadings(live=tuple(objects)), kubectl.target.namespace).pairs
    missing = [
        planned.address
        for planned, now in zip(changed, current, strict=True)
        if not now.live or now.live.deletion_time
    ]
    if not missing:
        return Deployed(done)
    lost = {f"applied {address}" for address in missing}
    failure = Failure(
        missing_after_deploy(missing), done=tuple(line for line in done if line not in lost)
    )
    return (
        replace(failure, notes=("the set was applied, and nothing was pruned",))
        if plan.saved.deletes
        else failure
    )


def _should_stay(planned: Pair) -> bool:
    """Exempt a Job with a time to live, and an object of which the row said that it is being deleted."""
    return not LiveObject(planned.manifest.tree).deletes_itself and not (
        planned.live and planned.live.deletion_time
    )
