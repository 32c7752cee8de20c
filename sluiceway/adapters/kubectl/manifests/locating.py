"""Finds the manifest that an error of kubectl is about, so that the reason names its file and line.

kubectl knows only the joined set, so its errors don't point into the repository.
"""

import re
from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.kubectl.errors import ERRORS, describe_cause, describe_exit
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.objects import as_mapping
from sluiceway.model.reasons import Reason

_MAX_SHOWN_NAME_LENGTH = 300
_API_VERSION = "(?:[A-Za-z0-9.-]+/)?[A-Za-z0-9.-]+"


def locate_error(reason: Reason, manifests: Sequence[Manifest], action: str) -> Reason:
    """Add a file and a line to the result of ``explain_failure``, if the manifest is clear."""
    if not reason.id:
        return reason
    if reason.id == "object-modified":
        return _explain_stale_resource_version(reason, manifests, action)

    manifest = _find_manifest(reason, manifests)
    if manifest is None:
        return reason

    names = {**reason.names, "file": manifest.file, "line": str(manifest.line)}
    shown_names = dict(reason.names)
    if _has_unusual_name(reason):
        names["object"] = manifest.name
        # repr() escapes invisible characters.
        shown_names["object"] = repr(manifest.name[:_MAX_SHOWN_NAME_LENGTH])
    cause = f"{manifest.location}: {describe_cause(reason.id, shown_names)}"
    return replace(reason, what=describe_exit(action, reason.exit_code, cause), names=names)


def _explain_stale_resource_version(
    reason: Reason, manifests: Sequence[Manifest], action: str
) -> Reason:
    """Recognise an exported manifest. Its error looks like a race, but retrying would not help."""
    for manifest in manifests:
        if manifest.name == reason.names["object"] and manifest.metadata.get("resourceVersion"):
            cause = (
                f"{manifest.location} sets a metadata.resourceVersion that {manifest.kind} "
                f"{manifest.name} no longer has"
            )
            return replace(
                reason,
                what=describe_exit(action, reason.exit_code, cause),
                next_step=ERRORS["managed-fields-stated"].format_next_step(),
                names={**reason.names, "file": manifest.file, "line": str(manifest.line)},
            )
    return reason


def _find_manifest(reason: Reason, manifests: Sequence[Manifest]) -> Manifest | None:
    """Return the one manifest that an error names, or else the first that has its defect."""
    names = reason.names
    if "object" in names and "kind" in names:
        matches = [
            manifest
            for manifest in manifests
            if manifest.kind == names["kind"] and manifest.name == names["object"]
        ]
        return matches[0] if len(matches) == 1 else None
    if "object" in names and "resource" in names:
        return _find_by_resource(reason, manifests)
    return next((manifest for manifest in manifests if _has_defect(manifest, reason)), None)


def _find_by_resource(reason: Reason, manifests: Sequence[Manifest]) -> Manifest | None:
    # The error of an admission policy names no group.
    plural, _, group = reason.names["resource"].partition(".")
    namesakes = [
        manifest
        for manifest in manifests
        if manifest.name == reason.names["object"] and group in ("", manifest.group)
    ]
    if reason.detail == "kind-unknown":
        return namesakes[0] if namesakes else None

    matches = [manifest for manifest in namesakes if _may_be_plural(plural, manifest.kind)]
    return matches[0] if len(matches) == 1 else None


def _may_be_plural(plural: str, kind: str) -> bool:
    # The last letter can change, as in `NetworkPolicy` and `networkpolicies`.
    stem = kind.lower()[:-1]
    return bool(re.fullmatch(re.escape(stem) + ".{1,3}", plural))


def _has_defect(manifest: Manifest, reason: Reason) -> bool:
    """Check whether a manifest could have caused an error that names no object."""
    names = reason.names
    if names.keys() == {"kind", "version"}:
        return manifest.kind == names["kind"] and manifest.api_version == names["version"]
    if names.keys() == {"found", "namespace"}:
        return manifest.namespace == names["found"]
    if names.keys() == {"field", "expected"}:
        _, _, metadata_key = names["field"].rpartition(".")
        values = as_mapping(manifest.metadata.get(metadata_key)).values()
        return not all(isinstance(value, str | None) for value in values)
    if _has_unusual_name(reason):
        return manifest.kind == names.get("kind") and not re.fullmatch(NAME, manifest.name)

    match reason.id:
        case "managed-fields-stated":
            return "managedFields" in manifest.metadata
        case "odd-kind":
            has_valid_kind = re.fullmatch(NAME, manifest.kind)
            return not (has_valid_kind and re.fullmatch(_API_VERSION, manifest.api_version))
        case "odd-name":
            return bool(re.search(r"[/%]|^\.\.?$", manifest.name))
        case "odd-namespace":
            return bool(manifest.namespace and not re.fullmatch(NAME, manifest.namespace))
    return False


def _has_unusual_name(reason: Reason) -> bool:
    """Check whether the error is about an object whose name was not safe to capture."""
    return "object" not in reason.names and ERRORS[reason.id].has_placeholder("object")
