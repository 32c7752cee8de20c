"""Replaces the managed fields of live objects. This changes who owns a field, but no value."""

import json
from collections.abc import Callable, Sequence

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_by_name
from sluiceway.adapters.kubectl.cluster.references import format_names_file
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.private_files import NAMES_FILE, PATCH_FILE
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, Tree
from sluiceway.processes import Outcome

MAX_PATCH_ATTEMPTS = 5
"""Controllers update the status right after an apply, and each update invalidates a patch."""

BuildEntries = Callable[[LiveObject], list[Tree] | None]
"""Returns the new managed fields of an object, or None to leave the object alone."""


def patch_managed_fields(
    kubectl: Kubectl, refs: Sequence[ObjectRef], build_entries: BuildEntries
) -> None:
    """Read each object and patch it. If a patch is refused, the object is read again."""
    for _ in range(MAX_PATCH_ATTEMPTS):
        refused_refs = []
        errors = []
        for live in read_by_name(kubectl, refs, quiet=True, newer=True):
            entries = build_entries(live)
            if entries is None:
                continue
            outcome = _run_patch(kubectl, live, entries)
            if not succeeded(outcome):
                refused_refs.append(ObjectRef.of(live))
                errors.append(outcome)

        if not errors:
            return
        refs = refused_refs
    raise StepFailed(explain_failure(errors[0], "kubectl patch"))


def _run_patch(kubectl: Kubectl, live: LiveObject, entries: list[Tree]) -> Outcome:
    patch = [
        {"op": "replace", "path": "/metadata/managedFields", "value": entries},
        # The server refuses the patch if the object was written after it was read.
        {"op": "replace", "path": "/metadata/resourceVersion", "value": live.resource_version},
    ]
    kubectl.files.write(NAMES_FILE, format_names_file([ObjectRef.of(live)]))
    kubectl.files.write(PATCH_FILE, json.dumps(patch).encode())
    return kubectl.run(kubectl.commands.patch())
