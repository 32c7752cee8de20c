"""What a kubectl stack waits for: its workloads, read with a few requests, and a webhook that is not up yet."""

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.json_output import read_objects
from sluiceway.adapters.kubectl.cluster.live_objects import names_file, resource_name, resource_of
from sluiceway.adapters.kubectl.commands import NAMED
from sluiceway.adapters.kubectl.errors import describe_cause, failed, is_webhook_down
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.adapters.kubernetes.waiting.readiness import has_readiness
from sluiceway.adapters.kubernetes.waiting.wait import wait_ended_reason, wait_until_running
from sluiceway.adapters.kubernetes.waiting.watch import (
    AwaitedObject,
    Watch,
    is_permanent_failure,
    suppress_permanent_failure,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.processes import Command

FEW = 5
"""Up to so many objects are asked for by name: a list would bring those of all other stacks too."""
FEW_NAMESPACES = 3
"""Up to so many are listed one by one. For more, one list is of the whole cluster."""
WEBHOOK_MINUTES = 1
"""How long the preview of a deploy waits for a webhook whose pods an earlier stack has just seen ready."""


def wait_in_sync(place: Workplace, plan: KubectlPlan) -> Deployed:
    """Wait until the objects of a set run that needs no apply."""
    return wait_for(replace(plan.saved.kubectl, place=place), plan, Deadline(place.minutes))


def wait_for(kubectl: Kubectl, plan: KubectlPlan, deadline: Deadline) -> Deployed:
    """Wait until the objects of the set run. Raises ``StepFailed`` if they don't."""
    awaited = []
    for each in plan.pairs:
        seen, ignored = each.live or each.created, kubectl.target.ignored.may_select
        # Whether a Service has a load balancer is for the manifest to say: this deploy may have given it one.
        if seen and (has_readiness(seen) or has_readiness(LiveObject(each.manifest.tree))):
            seen = LiveObject({**seen.tree, "apiVersion": each.manifest.api_version})
            stated = {} if ignored(seen.kind, seen.name) else each.manifest.tree
            awaited.append(
                AwaitedObject(seen, each.live is None, each.address in plan.shown, stated)
            )
    if not awaited:
        return Deployed()
    has_changes = any(each.address in plan.shown for each in plan.pairs)
    watch = Watch(
        awaited, _Reader(kubectl, deadline), kubectl.place.holds_secret, has_changes=has_changes
    )
    return wait_until_running(kubectl.place, watch, deadline)


def why_not_served(stage: Kubectl, plan: KubectlPlan, deadline: Deadline) -> Reason | None:
    """Wait for what an early stage has applied for later ones; return why that failed."""
    applied = {manifest.identity for manifest in stage.manifests}
    pairs = tuple(each for each in plan.pairs if each.manifest.identity in applied)
    try:
        wait_for(stage, replace(plan, pairs=pairs), deadline)
    except StepFailed as error:
        return error.reason
    return None


def once_webhooks_answer(
    place: Workplace, preview: Callable[[], Preview | Failure]
) -> Preview | Failure:
    """Take the preview of a deploy that waits again while a webhook is down, which its dry run asks too."""
    deadline = Deadline(WEBHOOK_MINUTES)
    while isinstance(result := preview(), Failure) and is_webhook_down(result.reason):
        place.tell([webhook_words(result.reason)])
        if not deadline.pause():
            break
    return result


def webhook_words(reason: Reason) -> str:
    """Return what a person reads while a webhook is waited for."""
    return f"waiting for the webhook {reason.names.get('webhook') or 'of ' + reason.names.get('kind', 'a kind')}"


def gave_up_on_webhook(reason: Reason, deadline: Deadline) -> Reason:
    """Return why the wait for a webhook ended; ``reason`` is why the last apply failed."""
    cause = describe_cause(reason.id, reason.names)
    return wait_ended_reason(deadline, cause, reason.next_step, {**reason.names, "cause": cause})


@dataclass
class _Reader:
    """Reads with ``kubectl get`` (a ``ClusterReader``). ``refused`` are the lists that are not asked for again."""

    kubectl: Kubectl
    deadline: Deadline
    poll_number: int = 0
    replayed: bool = False
    failing: bool = False
    refused: dict[tuple[str, ...], Reason] = field(default_factory=dict)

    def read(self, wanted: Sequence[LiveObject]) -> list[LiveObject]:
        try:
            objects = self._read(wanted)
        except StepFailed:
            self.failing = True
            raise
        self.failing = False
        return objects

    def _read(self, wanted: Sequence[LiveObject]) -> list[LiveObject]:
        if len(wanted) > FEW:
            with suppress_permanent_failure():
                return self._lists(wanted)
        self.kubectl.commands.write(NAMED, names_file(map(ObjectRef.of, wanted)))
        return self._run([self.kubectl.commands.get_status(NAMED)])

    def list_kind(
        self, api_version: str, kind: str, namespaces: Collection[str | None]
    ) -> list[LiveObject]:
        return self._list(
            {namespace: [resource_name(api_version, kind)] for namespace in namespaces}
        )

    def _lists(self, wanted: Iterable[LiveObject]) -> list[LiveObject]:
        kinds: dict[str | None, dict[str, None]] = {}
        for live in wanted:
            kinds.setdefault(live.namespace, {})[resource_of(live)] = None
        return self._list({namespace: list(found) for namespace, found in kinds.items()})

    def _list(self, kinds: dict[str | None, list[str]]) -> list[LiveObject]:
        """List kinds by namespace. Where that would take many processes, one lists them in all namespaces."""
        commands = self.kubectl.commands
        if len(kinds.keys() - {None}) > FEW_NAMESPACES:
            every = dict.fromkeys(kind for found in kinds.values() for kind in found)
            with suppress_permanent_failure():
                return self._run([commands.list_status(every, None)])
        return self._run(
            [commands.list_status(kinds[at], at) for at in sorted(kinds, key=lambda at: at or "")]
        )

    def _run(self, commands: Iterable[Command]) -> list[LiveObject]:
        objects: list[LiveObject] = []
        for command in commands:
            if command.argv in self.refused:
                raise StepFailed(self.refused[command.argv])
            # The same error would else stand in the job log after each pause.
            once = replace(
                command,
                look=self.poll_number,
                tried=self.failing,
                seconds=self.deadline.seconds_left,
            )
            outcome = self.kubectl.run(once)
            self.replayed = outcome.replayed
            found = (
                read_objects(outcome.stdout, "the status")
                if succeeded(outcome)
                else failed(outcome, "kubectl get")
            )
            if isinstance(found, Reason):
                if is_permanent_failure(found):
                    self.refused[command.argv] = found
                raise StepFailed(found)
            objects += found
        return objects
