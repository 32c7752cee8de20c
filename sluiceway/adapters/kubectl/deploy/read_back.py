"""Checks that the objects which a deploy has created or updated still exist afterwards.

An apply can succeed although a controller, or the garbage collector, deletes the object at once.
"""

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_by_name
from sluiceway.adapters.kubectl.cluster.readings import Pair, pair_with_live
from sluiceway.adapters.kubectl.cluster.references import format_names_file
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.private_files import NAMES_FILE
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.wording import missing_after_deploy
from sluiceway.model.results import Failure


def read_back(kubectl: Kubectl, plan: KubectlPlan, applied: tuple[str, ...]) -> list[str]:
    """Raise if an object on the row is gone or being deleted. Returns a note if the read fails."""
    changed_pairs = [
        pair
        for pair in plan.pairs
        if pair.address in plan.changed_keys and _is_expected_to_exist(pair)
    ]
    manifests = [pair.manifest for pair in changed_pairs]
    if not manifests or _are_all_present(kubectl, manifests):
        return []

    try:
        live_objects = read_by_name(kubectl, manifests)
    except StepFailed as error:
        return [f"the applied objects could not be read back: {error.reason.what}"]

    current_pairs = pair_with_live(manifests, live_objects, kubectl.target.namespace)
    missing_addresses = [
        previewed.address
        for previewed, current in zip(changed_pairs, current_pairs, strict=True)
        if current.live is None or current.live.deletion_time
    ]
    if missing_addresses:
        raise StepFailed(_describe_missing_objects(missing_addresses, plan, applied))
    return []


def _is_expected_to_exist(pair: Pair) -> bool:
    """Exempt a Job with a time to live, and an object that the row showed as being deleted."""
    if pair.live and pair.live.deletion_time:
        return False
    return not LiveObject(pair.manifest.tree).deletes_itself


def _are_all_present(kubectl: Kubectl, manifests: list[Manifest]) -> bool:
    """Check the usual case with a command that prints nothing, instead of whole objects."""
    kubectl.files.write(NAMES_FILE, format_names_file(manifests))
    outcome = kubectl.run(kubectl.commands.get_deletion_times())
    return succeeded(outcome) and not outcome.stdout.strip()


def _describe_missing_objects(
    addresses: list[str], plan: KubectlPlan, applied: tuple[str, ...]
) -> Failure:
    undone = {f"applied {address}" for address in addresses}
    return Failure(
        missing_after_deploy(addresses),
        notes=("the set was applied, and nothing was pruned",) if plan.saved.deletes else (),
        done=tuple(line for line in applied if line not in undone),
    )
