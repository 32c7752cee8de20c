"""Client-side-applied objects whose manifests now replace something, such as a probe's type or a port's number.

A server-side apply keeps the old beside the new, which is invalid, until the stack holds the old. So the row comes from
a client-side dry run, and the deploy first gives the stack the client-side entry (decision 0131).
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.json_output import read_stream
from sluiceway.adapters.kubectl.cluster.live_objects import patch_managed_fields
from sluiceway.adapters.kubectl.cluster.readings import Pair, run_diff
from sluiceway.adapters.kubectl.commands import DEFAULT_MANAGER, Commands
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes.field_managers import is_client_side, is_deploy_command
from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields, managed_entries
from sluiceway.adapters.kubernetes.object_changes import DERIVED_ANNOTATIONS, LAST_APPLIED
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list
from sluiceway.model.paths import write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names

_KEEPS_THE_ANNOTATION: Tree = {
    "manager": "kubectl-last-applied",
    "fieldsV1": {"f:metadata": {"f:annotations": {f"f:{LAST_APPLIED}": {}}}},
}
"""The entry that kubectl adds when it moves a client-side one to its own name."""


def find_replacements(
    kubectl: Kubectl, refused: Iterable[Pair]
) -> Iterator[tuple[Manifest, DryRunDiff]]:
    """Yield those of the refused objects that only their client-side entry makes invalid, each with its diff."""
    manager = kubectl.target.manager
    asked = [
        (it.manifest, it.live)
        for it in refused
        if it.live and not it.live.is_secret and _moved(it.live, manager)
    ]
    if not asked:
        return
    command = kubectl.only(manifest for manifest, _ in asked).commands.apply_dry_client_side()
    answers = {it.address: it for it in read_stream(kubectl.run(command).stdout)}
    for manifest, live in asked:
        with suppress(UnreadableFields):
            if (after := answers.get(live.address)) and not _others_keep_more(live, after):
                yield manifest, DryRunDiff(live, after, forced=True)


def move_entries(
    kubectl: Kubectl, manifests: Sequence[Manifest], shown: Mapping[str, frozenset[str]]
) -> Reason | None:
    """Give the stack the client-side entries, and compare the diff that is possible then with the fields ``shown``."""
    if reason := patch_managed_fields(
        kubectl, manifests, lambda live: _moved(live, kubectl.target.manager)
    ):
        return reason
    kubectl = kubectl.only(manifests)
    diffs = run_diff(kubectl, Commands.diff_with_holders)
    if isinstance(diffs, Failure):
        return diffs.reason
    for diff in diffs:
        address, real = diff.either.address, set(map(write_path, diff.changed_paths()))
        if fields := join_names(
            sorted(
                real.symmetric_difference(shown.get(address, ()))
                - set(map(write_path, DERIVED_ANNOTATIONS))
            )
        ):
            return Reason(
                "preparation-failed",
                f"Now that the stack holds {address}, its diff is not what the row showed: {fields}",
                "Preview again: the row is exact now.",
                names={"object": address, "field": fields},
            )
    return None


def _others_keep_more(live: LiveObject, after: LiveObject) -> bool:
    """Tell whether another manager holds something that goes: only a client-side apply would take that out."""
    others = (entry for entry in managed_entries(live) if not is_client_side(entry))
    return any(
        compare_ownership(after.tree, entry.fields, live.tree, built_in=False).undeclared
        for entry in others
    )


def _moved(live: LiveObject, manager: str) -> list[Tree] | None:
    """Return the managed fields with the client-side entry as the stack's; None unless that is a plain renaming."""
    entries, nodes = managed_entries(live), list(as_list(live.metadata.get("managedFields")))
    found = [entry for entry in entries if is_client_side(entry) and is_deploy_command(entry)]
    if (
        len(found) != 1
        or found[0].api_version != live.api_version
        or any(it.is_applied_by(manager) for it in entries)
    ):
        return None
    own = {**nodes.pop(entries.index(found[0])), "manager": manager, "operation": "Apply"}
    return [
        *nodes,
        own,
        *([{**own, **_KEEPS_THE_ANNOTATION}] if manager == DEFAULT_MANAGER else []),
    ]
