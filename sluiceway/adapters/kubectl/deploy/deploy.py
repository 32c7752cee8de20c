"""Deploys a plan: applies exactly the saved set, waits if asked to, and prunes.

Pruning comes last, so that a deploy that fails earlier has deleted nothing but the Jobs that it
replaces. Each failure says how far the deploy got.
"""

from collections.abc import Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, amend_failure, failure_notes
from sluiceway.adapters.kubectl.client_side.replacements import adopt_client_side_entries
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.deploy.apply import apply_set, check_apply_output
from sluiceway.adapters.kubectl.deploy.failures import file_changed_reason, report_nothing_deleted
from sluiceway.adapters.kubectl.deploy.prune import prune
from sluiceway.adapters.kubectl.deploy.read_back import read_back
from sluiceway.adapters.kubectl.deploy.waiting import wait_for_workloads
from sluiceway.adapters.kubectl.ownership.forced_apply import check_no_new_writes
from sluiceway.adapters.kubectl.ownership.former_deployers import complete_takeover
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.replaced_jobs import check_old_jobs, delete_old_jobs
from sluiceway.adapters.kubectl.target import should_wait
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.model.results import Deployed
from sluiceway.model.text import join_names


def deploy_plan(workplace: Workplace, plan: KubectlPlan) -> Deployed:
    """Deploy ``plan``, unless its files or the cluster have changed since the preview."""
    deadline = Deadline.for_deploy(workplace) if should_wait(workplace) else None
    if not plan.are_files_unchanged():
        stack_id = workplace.stack.id
        raise StepFailed(file_changed_reason(stack_id, "the rendered set", "nothing was deployed"))

    with failure_notes("nothing was deployed"):
        plan = _refresh_plan(workplace, plan)
        old_jobs = check_old_jobs(plan.saved.kubectl, plan.replaced_pairs)
        kubectl = _prepare_apply(plan)

    with _report_replaced_jobs(old_jobs):
        if old_jobs:
            delete_old_jobs(kubectl, old_jobs)
        plan = plan.without_old_jobs()
        output = apply_set(kubectl, plan, deadline)
    applied = (*(f"deleted {live.address}" for live in old_jobs), *output.describe_applied(plan))

    notes: list[str] = []
    with report_nothing_deleted(applied):
        check_apply_output(plan, output)
        if deadline:
            notes += wait_for_workloads(kubectl, plan, deadline)
    notes += read_back(kubectl, plan, applied)

    with amend_failure(lambda failure: replace(failure, notes=(*notes, *failure.notes))):
        pruned = prune(kubectl, plan, applied)
    notes += pruned.notes
    notes += complete_takeover(kubectl, plan.pairs)
    return Deployed(pruned.done, tuple(notes))


def _refresh_plan(workplace: Workplace, plan: KubectlPlan) -> KubectlPlan:
    """Switch from the preview's workplace to the deploy's, and update the ignored fields."""
    kubectl = replace(plan.saved.kubectl, workplace=workplace)
    saved = replace(plan.saved, kubectl=kubectl)
    # The set can contain live values of ignored fields, which others may have changed since.
    if kubectl.target.ignore_rules:
        saved = saved.write()
    return replace(plan, saved=saved)


def _report_replaced_jobs(old_jobs: Sequence[LiveObject]) -> AbstractContextManager[None]:
    if not old_jobs:
        return nullcontext()
    addresses = join_names([live.address for live in old_jobs])
    return failure_notes(
        f"a replace deletes the old Job before the apply, so {addresses} may be gone. The next "
        "preview then shows a create"
    )


def _prepare_apply(plan: KubectlPlan) -> Kubectl:
    """Return the ``Kubectl`` to apply with. If it forces conflicts, first check that it may."""
    if not plan.needs_force:
        return plan.saved.kubectl

    kubectl = plan.saved.kubectl.with_force()
    check_no_new_writes(kubectl, plan.pairs, plan.reset_keys)
    if plan.replacements:
        adopt_client_side_entries(kubectl, plan.replacements, plan.changed_keys)
    return kubectl
