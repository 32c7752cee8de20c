"""Builds the row of a stack with ``destroy: true``."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.file_use import FileUse
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import HAS_SUBCHARTS
from sluiceway.adapters.helm.destination import destination_notes
from sluiceway.adapters.helm.destroy import refusals
from sluiceway.adapters.helm.destroy.plan import DestroyPlan, plan_destroy
from sluiceway.adapters.helm.live.listings import HelmClusterReader
from sluiceway.adapters.helm.live.lookup import FALLBACK_KEY, key_ref, revision_ref
from sluiceway.adapters.helm.manifests import decode_output, parse_manifests
from sluiceway.adapters.helm.release import (
    DEPLOYED,
    RELEASE_TYPE,
    UNINSTALLED,
    Release,
    release_address,
)
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.collateral import (
    describe_lost_contents,
    find_collateral,
)
from sluiceway.adapters.kubernetes.digests import SealInput, equivalent_seals, seal_objects
from sluiceway.adapters.kubernetes.effects import list_object_effects
from sluiceway.adapters.kubernetes.object_changes import delete_change
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.sides import created_sides
from sluiceway.model.changes import Change, Diff, sort_changes
from sluiceway.model.effects import Effect, sort_effects
from sluiceway.model.facts import Facts
from sluiceway.model.order import sorted_unique
from sluiceway.model.sealing import Seals


def preview_destroy(workplace: Workplace, *, keep: bool = False) -> Preview:
    client = HelmClient.for_stack(workplace)
    plan = plan_destroy(client)
    general_notes = tuple(destination_notes(workplace.stack, workplace.environment))
    if plan.release is None:
        return Preview(
            Diff(workplace.stack.id),
            notes=general_notes,
            plan=plan if keep else None,
            seals=Seals({}),
            facts=Facts(is_first_deploy=False) if workplace.wants_facts else None,
        )

    changes = list_changes(client.target, plan)
    destroyed = _find_destroyed(plan, changes)
    refusals.check_living_stacks(workplace, list(destroyed.values()))

    key_uids = [plan.live.uid(key_ref(client.target)), plan.live.uid(FALLBACK_KEY)]
    workplace.conceal([workplace.seal_key, *key_uids])
    seal_inputs = list_seal_inputs(client.target, plan)
    seals = seal_objects(key_uids[0] or key_uids[1], seal_inputs, workplace.seal_key)
    if workplace.wants_values:
        changes = _with_hook_sides(changes, plan.release)
    return Preview(
        Diff(workplace.stack.id, changes, effects=list_effects(plan)),
        notes=(*general_notes, *_describe_destroy(client, plan, plan.release)),
        plan=plan if keep else None,
        seals=replace(seals, uncovered=("the stored release",)),
        files=workplace.cover_files(FileUse(code=f"revision {plan.release.revision}")),
        other_seals=partial(_list_equivalent_seals, key_uids, seal_inputs),
        facts=_collect_facts(client, destroyed) if workplace.wants_facts else None,
        is_free_of_drift=True,
        expired=tuple(map(delete_change, plan.expired)),
    )


def list_changes(target: HelmTarget, plan: DestroyPlan) -> tuple[Change, ...]:
    """Return the changes of the row. They include the release, whose history is deleted too."""
    name = f"{target.namespace}/{target.release}"
    forgets = [
        Change(obj.address, obj.kind, obj.namespaced_name, "none", tracking="forget")
        for obj in plan.kept
    ]
    # If a hook has the name of a plain object, the later change is the more destructive one.
    changes = [
        *forgets,
        *plan.hooks.changes,
        *map(delete_change, plan.lost),
        Change(release_address(target), RELEASE_TYPE, name, "delete"),
    ]
    return sort_changes(list({change.address: change for change in changes}.values()))


def list_effects(plan: DestroyPlan) -> tuple[Effect, ...]:
    effects = list(plan.hooks.effects)
    for obj in plan.deleted:
        effects += list_object_effects(obj.address, "delete", obj, None)
    return sort_effects(effects)


def list_seal_inputs(target: HelmTarget, plan: DestroyPlan) -> list[SealInput]:
    """Tie an approval to these very objects, and to the revision that has the hooks."""
    if plan.release is None:
        return []
    revision = plan.release.revision
    hooks = [hook for hook in plan.release.manifests if hook.is_hook]
    release_seal = SealInput(
        release_address(target),
        tree=[
            revision,
            plan.live.uid(revision_ref(target, revision)),
            [hook.tree for hook in hooks],
        ],
        is_secret=any(hook.object.is_secret for hook in hooks),
    )
    lasting = [obj for obj in plan.lost if not obj.deletes_itself]
    return [release_seal, *(SealInput(obj.address, obj.uid) for obj in lasting)]


def _list_equivalent_seals(
    key_uids: Sequence[str],
    seal_inputs: Sequence[SealInput],
    workplace: Workplace,
    _changes: Sequence[Change],
) -> Iterator[Seals]:
    return equivalent_seals(workplace.seal_key, key_uids, seal_inputs)


def _find_destroyed(plan: DestroyPlan, changes: Sequence[Change]) -> dict[str, LiveObject]:
    """Return the objects that are deleted, including those that a hook replaces."""
    addresses = {change.address for change in changes if change.op in ("delete", "replace")}
    objects = {ref.address: obj for ref, obj in plan.live.objects.items() if obj}
    destroyed = {address: obj for address, obj in objects.items() if address in addresses}
    return destroyed | {obj.address: obj for obj in plan.lost}


def _with_hook_sides(changes: Sequence[Change], release: Release) -> tuple[Change, ...]:
    hooks = {manifest.address: manifest for manifest in release.manifests if manifest.is_hook}
    return tuple(
        replace(change, sides=created_sides(hooks[change.address].object))
        if change.op == "create"
        else replace(change, sides=())
        for change in changes
    )


def _collect_facts(client: HelmClient, destroyed: dict[str, LiveObject]) -> Facts:
    collateral = find_collateral(HelmClusterReader(client), destroyed)
    return Facts(is_first_deploy=False, collateral=collateral)


def _describe_destroy(client: HelmClient, plan: DestroyPlan, release: Release) -> Iterator[str]:
    target = client.target
    if release.state == UNINSTALLED:
        yield (
            f"helm has uninstalled the release {target.release} already, so this deploy only waits "
            "for what is being deleted, and then removes the release's history"
        )
    elif release.state != DEPLOYED:
        yield (
            f"the release {target.release} is {release.state} since revision {release.revision}. "
            "Make sure that no other helm is working on it"
        )

    yield from plan.hooks.notes
    for obj in plan.deleted:
        yield from describe_lost_contents(obj)

    on_row = {change.address for change in plan.hooks.changes} | {obj.address for obj in plan.lost}
    deleted_namespaces = {obj.name for obj in plan.deleted if obj.is_namespace}
    hook_refs = [manifest.ref for manifest in release.manifests if manifest.is_hook]
    left_by_hooks = [
        obj
        for obj in filter(None, map(plan.live.get, hook_refs))
        if obj.address not in on_row and obj.namespace not in deleted_namespaces
    ]
    # A hook deletes or replaces even a kept object that has its name.
    untouched = [obj for obj in plan.kept if obj.address not in on_row]
    groups = {
        "DATA IS LOST: the cluster deletes these along with their owner, namespace or kind": (
            plan.taken_along
        ),
        "deletion had begun before this deploy": [obj for obj in plan.deleted if obj.deletion_time],
        "helm leaves these objects of the release in the cluster": untouched,
        "the volume claims of StatefulSets stay, with their data": plan.kept_claims,
        "the objects that earlier hooks created stay": left_by_hooks,
    }
    for label, objects in groups.items():
        if objects:
            yield f"{label}: {', '.join(sorted_unique(obj.address for obj in objects))}"

    yield from _crd_notes(client)
    if target.create_namespace and target.namespace not in deleted_namespaces:
        yield f"the namespace {target.namespace} stays"


def _crd_notes(client: HelmClient) -> Iterator[str]:
    outcome = client.run(client.commands.get_stored_crds())
    text = decode_output(outcome.stdout) if succeeded(outcome) else ""
    with suppress(StepFailed):
        if crds := parse_manifests(text, client.target.namespace):
            addresses = ", ".join(sorted_unique(manifest.address for manifest in crds))
            yield f"what the chart's crds directory installed stays: {addresses}"
    if text.startswith(HAS_SUBCHARTS):
        yield "if subcharts have a crds directory, what it installed stays"
