"""Explains how to recover a release that helm refuses to deploy.

A release gets stuck when helm is killed before it can record the end of an operation. There are
two ways out: a rollback, or deleting the Secret of the stuck revision so that helm forgets it.
The advice is always one that deletes no object. It is never ``helm uninstall``, because even a
release in the state ``pending-install`` may be in service.
"""

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.ignore_differences import find_objects_with_ignored_fields
from sluiceway.adapters.helm.live.claims import find_deleted_claims
from sluiceway.adapters.helm.live.lookup import ClusterState, read_live_objects, revision_ref
from sluiceway.adapters.helm.release import (
    DEPLOYED,
    SUPERSEDED,
    UNINSTALLED,
    UNINSTALLING,
    History,
    Release,
    try_read_revision,
)
from sluiceway.adapters.helm.rollback import describe_existing, find_deleted_by_rollback
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names


def explain_stuck_release(client: HelmClient, history: History, last: Release | None) -> Reason:
    """Explain why helm refuses to upgrade the release. ``last`` is None if it can't be read."""
    target = client.target
    if last is None:
        advice = _advise_forgetting(target, history.last_revision)
    else:
        advice = _choose_advice(client, history, last)
    return Reason(
        "tool-error",
        f"the release {target.release} is {history.state} since revision {history.last_revision}: "
        f"{_describe_cause(history)}",
        f"If no other helm is working on it: {advice}",
        detail="release-pending",
        names={"release": target.release, "namespace": target.namespace},
    )


def check_next_revision_is_free(target: HelmTarget, history: History, live: ClusterState) -> None:
    """Fail if the next revision exists. Helm's history silently skips one that it can't read."""
    revision = history.last_revision + 1
    if live.get(revision_ref(target, revision)) is None:
        return
    reason = Reason(
        "tool-error",
        f"helm can't read revision {revision} of the release {target.release}, or another deploy "
        "has just started it",
        f"If `helm history {target.release} {target.namespace_flag()}` lists it, preview again. "
        f"If not, {_advise_forgetting(target, revision)}",
        names={"release": target.release, "namespace": target.namespace},
    )
    raise StepFailed(reason)


def _describe_cause(history: History) -> str:
    if history.is_pending:
        return "a deploy is still running or could not record its end, so helm refuses the next one"
    if history.state == UNINSTALLED:
        return (
            "helm sorts revision 9 after 10, so it considers the release installed and refuses to "
            "deploy it"
        )
    if history.state == UNINSTALLING:
        return "an uninstall is still running or was interrupted, so helm refuses to deploy it"
    return "no revision is deployed, and helm refuses to deploy it"


def _choose_advice(client: HelmClient, history: History, last: Release) -> str:
    """Advise a rollback to the last good revision, unless that could destroy something."""
    target = client.target
    forget = _advise_forgetting(target, last.revision)
    if history.is_pending and find_objects_with_ignored_fields(target.ignored, last.manifests):
        return f"{forget} A rollback could reset the fields in options.ignoreDifferences."

    good_revision = history.find_newest(DEPLOYED) or history.find_newest(SUPERSEDED)
    good = None
    if good_revision and last.state in ("pending-upgrade", "pending-rollback"):
        good = try_read_revision(client, good_revision)
    if good is None:
        return _advise_completing(client, last)

    endangered = _find_endangered_objects(client, current=last, target=good)
    if not endangered:
        return _advise_rollback(target, good.revision)

    # If the stuck revision became the deployed one, its outstanding deletes would never happen.
    has_outstanding_deletes = _find_endangered_objects(client, current=good, target=last)
    advice = forget if has_outstanding_deletes else _advise_completing(client, last)
    return f"{advice} A rollback to revision {good.revision} could delete {join_names(endangered)}."


def _advise_completing(client: HelmClient, last: Release) -> str:
    """Advise a rollback to the stuck revision itself, which completes it, if that is safe."""
    target = client.target
    forget = _advise_forgetting(target, last.revision)
    hooks = [manifest for manifest in last.manifests if manifest.is_hook]

    # A rollback would skip the upgrade's hooks, such as a database migration.
    if last.state == "pending-upgrade" and any(hook.is_applied_on("upgrade") for hook in hooks):
        return forget
    if _find_endangered_objects(client, current=last, target=last):
        return forget

    rollback = _advise_rollback(target, last.revision)
    if last.state == "pending-install" and any(hook.is_applied_on("install") for hook in hooks):
        return (
            f"{rollback} A rollback does not run the install hooks. If they still have to run, "
            f"{forget}"
        )
    if last.state == UNINSTALLED:
        selector = f"--selector=owner=helm,name={target.release}"
        erase = f"`kubectl delete secret {selector} {target.namespace_flag()}`"
        return (
            f"{rollback} Or, if you don't need the history, {erase} lets the next deploy install "
            "the release again."
        )
    return rollback


def _find_endangered_objects(client: HelmClient, *, current: Release, target: Release) -> list[str]:
    """Return the addresses of the live objects that a rollback to ``target`` could delete."""
    deleted = find_deleted_by_rollback(current.manifests, target.manifests)
    refs = [manifest.ref for manifest in deleted]
    refs += find_deleted_claims(current.manifests, target.manifests)
    try:
        live = read_live_objects(client, refs)
    except StepFailed:
        return [ref.address for ref in refs]
    return describe_existing(refs, live)


def _advise_rollback(target: HelmTarget, revision: int) -> str:
    # The revision must be named. By default helm goes back by one, even to a failed revision.
    return (
        f"`helm rollback {target.release} {revision} {target.namespace_flag()}` applies revision "
        f"{revision} again, and deletes nothing. Then preview again, even if the rollback reports "
        "an error."
    )


def _advise_forgetting(target: HelmTarget, revision: int) -> str:
    secret = revision_ref(target, revision).name
    return (
        f"`kubectl delete secret {secret} {target.namespace_flag()}` makes helm forget revision "
        f"{revision}, and leaves every object as it is. Then `sluiceway drift` shows what is left "
        "to do."
    )
