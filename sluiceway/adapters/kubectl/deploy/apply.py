"""Runs ``kubectl apply`` for a plan, stage by stage, and keeps track of what was applied.

kubectl continues after an error, so a failed apply usually leaves the set partly applied. It prints
the kind and name of each applied object, but no namespace. One printed name can therefore belong
to several objects, and names are counted instead of just collected.
"""

import re
from collections import Counter
from dataclasses import dataclass, field, replace

from sluiceway.adapters.errors import StepFailed, amend_failure
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import parse_applied_names
from sluiceway.adapters.kubectl.deploy import webhooks
from sluiceway.adapters.kubectl.deploy.failures import with_unpruned_objects
from sluiceway.adapters.kubectl.deploy.waiting import wait_for_stage
from sluiceway.adapters.kubectl.ownership.forced_apply import check_no_new_writes
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.refusals import explain_apply_error
from sluiceway.adapters.kubectl.stages.checks import prepare_stage
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names
from sluiceway.processes import Outcome

_FAILED_MIGRATION_WARNING = re.compile(
    r"^Warning: (?:failed to|server rejected) [^\n]{1,200} "
    r"This is non-fatal and will be retried next time you apply\. "
    rf'Error: (?:(?P<kind>{NAME}) "(?P<object>{NAME})" is (?:invalid|forbidden))?',
    re.MULTILINE,
)
"""kubectl could not remove what a client-side apply left behind. It still exits with code 0."""


@dataclass(slots=True)
class ApplyOutput:
    """What kubectl has printed during the applies of one deploy."""

    names_by_stage: list[Counter[str]] = field(default_factory=list)
    stderr: str = ""

    @property
    def names(self) -> Counter[str]:
        """The names of the applied objects, such as ``deployment.apps/web``."""
        return sum(self.names_by_stage, Counter())

    def begin_stage(self) -> None:
        self.names_by_stage.append(Counter())

    def record(self, outcome: Outcome) -> None:
        # A retry can apply an object again, so the higher count is kept instead of the sum.
        self.names_by_stage[-1] |= Counter(parse_applied_names(outcome.stdout))
        self.stderr += outcome.stderr

    def describe_applied(self, plan: KubectlPlan) -> tuple[str, ...]:
        """Return a line for ``Deployed.done`` for each object that was certainly applied."""
        unapplied_names = _count_names(plan.saved.kubectl) - self.names
        return tuple(
            f"applied {pair.address}"
            for pair in plan.pairs
            if pair.manifest.kubectl_name not in unapplied_names
        )


def apply_set(kubectl: Kubectl, plan: KubectlPlan, deadline: Deadline | None) -> ApplyOutput:
    """Apply the set. ``deadline`` is None if the deploy does not wait."""
    output = ApplyOutput()
    with amend_failure(lambda failure: _describe_partial_apply(failure.reason, plan, output)):
        if plan.split is None:
            _apply_stage(kubectl, plan, deadline, output)
            return output

        *early_stages, last_stage = plan.split.stages
        for manifests in early_stages:
            stage = prepare_stage(kubectl, plan.split, manifests)
            _apply_stage(stage, plan, deadline, output)
            # The next stage can't be checked until the CRDs of this one are served.
            if deadline:
                wait_for_stage(stage, plan, deadline)
        _apply_stage(prepare_stage(kubectl, plan.split, last_stage), plan, deadline, output)
    return output


def check_apply_output(plan: KubectlPlan, output: ApplyOutput) -> None:
    """Raise if the output shows a problem, although kubectl succeeded."""
    _check_migrations(output.stderr)
    _check_deletes_were_not_applied(plan, output)


def _apply_stage(
    kubectl: Kubectl, plan: KubectlPlan, deadline: Deadline | None, output: ApplyOutput
) -> None:
    """Apply one file. A deploy that waits retries the objects whose webhook is still down."""
    output.begin_stage()
    outcome = kubectl.run(kubectl.commands.apply())
    output.record(outcome)
    if deadline:
        deadline.reset_backoff()

    while not succeeded(outcome):
        reason = explain_apply_error(kubectl, outcome)
        if deadline is None or not webhooks.are_only_webhooks_down(outcome):
            raise StepFailed(reason)

        webhooks.report_waiting(kubectl.workplace, reason)
        if not deadline.pause():
            raise StepFailed(webhooks.wait_ended(reason, deadline))

        kubectl = _prepare_retry(kubectl, plan, applied_names=output.names_by_stage[-1])
        outcome = kubectl.run(replace(kubectl.commands.apply(), chatter=webhooks.ERROR_MARKERS))
        output.record(outcome)
        if outcome.ended in ("timed-out", "interrupted"):
            raise StepFailed(webhooks.wait_ended(reason, deadline))


def _prepare_retry(kubectl: Kubectl, plan: KubectlPlan, applied_names: Counter[str]) -> Kubectl:
    """Return a ``Kubectl`` for the objects that are not applied yet.

    The whole set can't be applied again. Its inventory has the resourceVersion that the preview
    read, so the server accepts it only once.
    """
    unapplied_names = _count_names(kubectl) - applied_names
    if plan.needs_force:
        pairs = [pair for pair in plan.pairs if pair.manifest.kubectl_name in unapplied_names]
        check_no_new_writes(kubectl, pairs, plan.changed_keys)
    return kubectl.write_subset(
        manifest for manifest in kubectl.objects if manifest.kubectl_name in unapplied_names
    )


def _count_names(kubectl: Kubectl) -> Counter[str]:
    return Counter(manifest.kubectl_name for manifest in kubectl.objects)


# Problems after a successful apply


def _check_migrations(stderr: str) -> None:
    objects = [
        f"{match['kind']} {match['object']}" if match["kind"] else "an object"
        for match in _FAILED_MIGRATION_WARNING.finditer(stderr)
    ]
    if not objects:
        return
    names = join_names(objects)
    reason = Reason(
        "tool-error",
        "The cluster refused to remove fields that the manifests no longer set, left by a "
        f"client-side apply of {names}",
        "The job log shows why. Preview again: the preview names the fields that can't be changed.",
        exit_code=0,
        names={"objects": names},
    )
    raise StepFailed(reason)


def _check_deletes_were_not_applied(plan: KubectlPlan, output: ApplyOutput) -> None:
    """Raise if kubectl applied an object that is to be deleted. Our parser then overlooked it."""
    unexpected_names = output.names - _count_names(plan.saved.kubectl)
    addresses = ", ".join(
        live.address
        for live in plan.saved.deletes
        if ObjectRef.of(live).kubectl_name in unexpected_names
    )
    if not addresses:
        return
    reason = Reason(
        "tool-error",
        f"kubectl has just applied {addresses}, which should be deleted: the manifests contain an "
        "object that the preview overlooked",
        "Please report this as a bug, and include that manifest.",
        names={"objects": addresses},
    )
    raise StepFailed(reason)


# Reporting a failed apply


def _describe_partial_apply(reason: Reason, plan: KubectlPlan, output: ApplyOutput) -> Failure:
    if reason.detail in ("not-ready", "workload-failed"):
        reason = with_unpruned_objects(reason, plan)

    applied_names = output.names
    if not applied_names & _count_names(plan.saved.kubectl):
        note = "nothing was applied according to kubectl, and nothing was deleted"
        return Failure(reason, notes=(note,))

    notes = (_summarise_progress(plan, applied_names), *_list_caveats(plan, applied_names))
    return Failure(reason, notes=notes, done=output.describe_applied(plan))


def _summarise_progress(plan: KubectlPlan, applied_names: Counter[str]) -> str:
    unapplied = [
        pair.address for pair in plan.pairs if not applied_names[pair.manifest.kubectl_name]
    ]
    inventory = plan.saved.kubectl.inventory
    if inventory and not applied_names[inventory.kubectl_name]:
        unapplied.append(f"the stack's inventory {inventory.name}")

    # The inventory appears on no row, so it is not counted.
    manifest_names = Counter(pair.manifest.kubectl_name for pair in plan.pairs)
    applied_count = (manifest_names & applied_names).total()
    return (
        f"the deploy is incomplete: {applied_count} of {len(plan.pairs)} objects were applied, "
        f"and nothing was deleted; not applied: {', '.join(unapplied) or 'none'}. The next deploy "
        "applies the whole set again"
    )


def _list_caveats(plan: KubectlPlan, applied_names: Counter[str]) -> list[str]:
    unapplied_names = _count_names(plan.saved.kubectl) - applied_names
    printed_pairs = [pair for pair in plan.pairs if applied_names[pair.manifest.kubectl_name]]
    notes = []

    ambiguous = ", ".join(
        pair.address for pair in printed_pairs if pair.manifest.kubectl_name in unapplied_names
    )
    if ambiguous:
        notes.append(
            f"only some of {ambiguous} were applied; it is unknown which, because kubectl prints "
            "no namespaces"
        )

    inventory = plan.saved.kubectl.inventory
    created = ", ".join(pair.address for pair in printed_pairs if not pair.live)
    if created and inventory and inventory.kubectl_name in unapplied_names:
        notes.append(
            f"the inventory was not written, so it does not list {created} yet: the next deploy "
            "of the same manifests updates the inventory"
        )
    return notes
