"""The failure of a deploy whose tool succeeded, although an object that it applied is gone."""

from collections.abc import Sequence

from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.reasons import Reason


def missing_after_deploy(addresses: Sequence[str], next_step: str = "Then deploy again.") -> Reason:
    """Return the reason for objects that are gone, or being deleted, right after they were applied."""
    return Reason(
        "tool-error",
        f"Applied, but gone from the cluster or being deleted right afterwards: {listed(addresses)}",
        f"Find what deletes it: a controller, a hook, or an ownerReference to an object that is gone. {next_step}",
        exit_code=0,
        names={"objects": ", ".join(addresses)},
    )
