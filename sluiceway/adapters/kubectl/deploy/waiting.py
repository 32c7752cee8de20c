"""Waits until the workloads of a kubectl stack are running.

The polling loop and the rules for readiness are shared with Helm, in ``kubernetes/waiting``. This
module chooses the objects to wait for, and reads their status with as few commands as it can.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import chain

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import parse_objects
from sluiceway.adapters.kubectl.cluster.references import (
    format_names_file,
    format_resource,
    versioned_resource,
)
from sluiceway.adapters.kubectl.deploy.failures import with_unpruned_objects
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.private_files import NAMES_FILE
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.adapters.kubernetes.waiting.readiness import has_readiness
from sluiceway.adapters.kubernetes.waiting.wait import wait_until_running
from sluiceway.adapters.kubernetes.waiting.watch import (
    AwaitedObject,
    Watch,
    is_permanent_failure,
    suppress_permanent_failure,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed
from sluiceway.processes import Command

_MAX_OBJECTS_BY_NAME = 5
"""More objects are listed, although a list also returns those of all other stacks."""

_MAX_NAMESPACE_LISTS = 3
"""More namespaces are covered by one list of the whole cluster."""


def wait_for_workloads(kubectl: Kubectl, plan: KubectlPlan, deadline: Deadline) -> tuple[str, ...]:
    """Wait after the apply. Returns notes on the objects that were not waited for."""
    try:
        return _wait(kubectl, plan, deadline).notes
    except StepFailed as error:
        raise StepFailed(with_unpruned_objects(error.reason, plan)) from None


def wait_for_stage(stage: Kubectl, plan: KubectlPlan, deadline: Deadline) -> None:
    """Wait for the objects of an early stage, which later stages depend on."""
    identities = {manifest.identity for manifest in stage.manifests}
    pairs = tuple(pair for pair in plan.pairs if pair.manifest.identity in identities)
    _wait(stage, replace(plan, pairs=pairs), deadline)


def wait_without_deploy(workplace: Workplace, plan: KubectlPlan) -> Deployed:
    """Wait for a stack that is in sync."""
    kubectl = replace(plan.saved.kubectl, workplace=workplace)
    return _wait(kubectl, plan, Deadline.for_deploy(workplace))


def _wait(kubectl: Kubectl, plan: KubectlPlan, deadline: Deadline) -> Deployed:
    awaited_objects = _select_awaited_objects(kubectl, plan)
    if not awaited_objects:
        return Deployed()

    watch = Watch(
        awaited_objects,
        _StatusReader(kubectl, deadline),
        kubectl.workplace.holds_secret,
        has_changes=any(pair.address in plan.changed_keys for pair in plan.pairs),
    )
    return wait_until_running(kubectl.workplace, watch, deadline)


def _select_awaited_objects(kubectl: Kubectl, plan: KubectlPlan) -> list[AwaitedObject]:
    awaited_objects = []
    for pair in plan.pairs:
        manifest, previewed = pair.manifest, pair.live_or_created
        if previewed is None:
            continue
        # The manifest counts too, because this deploy may turn a Service into a load balancer.
        if not has_readiness(previewed) and not has_readiness(LiveObject(manifest.tree)):
            continue

        has_ignored_fields = kubectl.target.ignore_rules.may_select(previewed.kind, previewed.name)
        awaited = AwaitedObject(
            before=LiveObject({**previewed.tree, "apiVersion": manifest.api_version}),
            is_new=pair.live is None,
            was_changed=pair.address in plan.changed_keys,
            manifest={} if has_ignored_fields else manifest.tree,
        )
        awaited_objects.append(awaited)
    return awaited_objects


@dataclass
class _StatusReader:
    """A ``ClusterReader`` that uses ``kubectl get``."""

    kubectl: Kubectl
    deadline: Deadline
    poll_number: int = 0
    replayed: bool = False
    has_last_read_failed: bool = False
    permanent_errors: dict[tuple[str, ...], Reason] = field(default_factory=dict)
    """The command lines that are not run again, with their errors."""

    def read(self, wanted: Sequence[LiveObject]) -> list[LiveObject]:
        try:
            live_objects = self._list_or_get(wanted)
        except StepFailed:
            self.has_last_read_failed = True
            raise
        self.has_last_read_failed = False
        return live_objects

    def list_kind(
        self, api_version: str, kind: str, namespaces: Collection[str | None]
    ) -> list[LiveObject]:
        return self._list(dict.fromkeys(namespaces, (format_resource(api_version, kind),)))

    def _list_or_get(self, wanted: Sequence[LiveObject]) -> list[LiveObject]:
        if len(wanted) > _MAX_OBJECTS_BY_NAME:
            resources_by_namespace: dict[str | None, list[str]] = {}
            for live in wanted:
                resources = resources_by_namespace.setdefault(live.namespace, [])
                resources.append(versioned_resource(live))
            with suppress_permanent_failure():
                return self._list(resources_by_namespace)

        self.kubectl.files.write(NAMES_FILE, format_names_file(map(ObjectRef.of, wanted)))
        return self._get(self.kubectl.commands.get_status(NAMES_FILE))

    def _list(self, resources_by_namespace: Mapping[str | None, Iterable[str]]) -> list[LiveObject]:
        if len(resources_by_namespace.keys() - {None}) > _MAX_NAMESPACE_LISTS:
            all_resources = chain.from_iterable(resources_by_namespace.values())
            with suppress_permanent_failure():
                return self._list_namespace(all_resources, None)

        live_objects = []
        for namespace in sorted(resources_by_namespace, key=lambda name: name or ""):
            live_objects += self._list_namespace(resources_by_namespace[namespace], namespace)
        return live_objects

    def _list_namespace(self, resources: Iterable[str], namespace: str | None) -> list[LiveObject]:
        return self._get(self.kubectl.commands.list_status(dict.fromkeys(resources), namespace))

    def _get(self, command: Command) -> list[LiveObject]:
        if command.argv in self.permanent_errors:
            raise StepFailed(self.permanent_errors[command.argv])

        command = replace(
            command,
            look=self.poll_number,
            # Only the first of consecutive errors is logged, or each poll would repeat it.
            tried=self.has_last_read_failed,
            seconds=self.deadline.seconds_left,
        )
        outcome = self.kubectl.run(command)
        self.replayed = outcome.replayed
        if succeeded(outcome):
            return parse_objects(outcome.stdout, "the status")

        reason = explain_failure(outcome, "kubectl get")
        if is_permanent_failure(reason):
            self.permanent_errors[command.argv] = reason
        raise StepFailed(reason)
