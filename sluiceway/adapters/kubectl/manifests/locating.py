"""Finding the manifest that an error of kubectl is about, so that the reason names its file and line."""

import re
from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.kubectl.errors import ERRORS, describe_cause, describe_exit
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.objects import Tree, as_mapping
from sluiceway.model.reasons import Reason


def locate(reason: Reason, manifests: Sequence[Manifest], doing: str) -> Reason:
    """Add the manifest's file and line to a reason, if it can be about only one manifest.

    ``reason`` is what ``errors.failed`` returned for the command ``doing``.
    """
    if not reason.id:
        return reason
    if reason.id == "object-modified":
        return _exported(reason, manifests, doing)
    meant = _meant(reason, manifests)
    if len(meant) != 1:
        return reason

    manifest = meant[0]
    names = {**reason.names, "file": manifest.file, "line": str(manifest.line)}
    shown_names = dict(reason.names)
    if _has_unusual_name(reason):
        names["object"] = manifest.name
        # repr() escapes invisible characters.
        shown_names["object"] = repr(manifest.name[:300])
    cause = f"{manifest.place}: {describe_cause(reason.id, shown_names)}"
    return replace(reason, what=describe_exit(doing, reason.exit_code, cause), names=names)


def _has_unusual_name(reason: Reason) -> bool:
    """Check whether the error is about an object whose name was not safe to capture."""
    return "object" not in reason.names and ERRORS[reason.id].has_placeholder("object")


def _exported(reason: Reason, manifests: Sequence[Manifest], doing: str) -> Reason:
    """Tell an object that was written in between from a manifest that states a version: another preview ends alike."""
    named = (manifest for manifest in manifests if manifest.name == reason.names["object"])
    stated = next(
        (m for m in named if as_mapping(m.tree.get("metadata")).get("resourceVersion")), None
    )
    if stated is None:
        return reason
    cause = f"{stated.place} states a metadata.resourceVersion that {stated.kind} {stated.name} no longer has"
    names = {**reason.names, "file": stated.file, "line": str(stated.line)}
    return replace(
        reason,
        what=describe_exit(doing, reason.exit_code, cause),
        next_step=ERRORS["managed-fields-stated"].format_next_step(),
        names=names,
    )


def _meant(reason: Reason, manifests: Sequence[Manifest]) -> list[Manifest]:
    """Return the manifests that an error is about; where kubectl names no object, the first that it may be about."""
    names = reason.names
    if {"kind", "object"} <= names.keys():
        return [
            one for one in manifests if (one.kind, one.name) == (names["kind"], names["object"])
        ]
    if {"resource", "object"} <= names.keys():
        plural, _, group = names["resource"].partition(".")  # kubectl names no group with a policy
        found = [
            one for one in manifests if one.name == names["object"] and group in ("", one.group)
        ]
        if reason.detail != "kind-unknown":
            return [
                one
                for one in found
                if re.fullmatch(f"{re.escape(one.kind.lower()[:-1])}.{{1,3}}", plural)
            ]
    elif names.keys() == {"kind", "version"}:
        found = [
            one
            for one in manifests
            if (one.kind, one.api_version) == (names["kind"], names["version"])
        ]
    elif names.keys() == {"found", "namespace"}:
        found = [one for one in manifests if one.namespace == names["found"]]
    elif names.keys() == {"field", "expected"}:
        key = names["field"].rpartition(".")[2]
        found = [
            one
            for one in manifests
            if not all(
                isinstance(value, str | None)
                for value in as_mapping(_metadata(one).get(key)).values()
            )
        ]
    else:
        found = [one for one in manifests if _has_the_flaw(one, reason)]
    return found[:1]


def _has_the_flaw(manifest: Manifest, reason: Reason) -> bool:
    """Tell whether a manifest is as the object is that a reason tells of without a name."""
    if _has_unusual_name(reason):
        return manifest.kind == reason.names.get("kind") and not re.fullmatch(NAME, manifest.name)
    return {
        "managed-fields-stated": "managedFields" in _metadata(manifest),
        "odd-kind": not re.fullmatch(
            f"{NAME} (?:[A-Za-z0-9.-]+/)?[A-Za-z0-9.-]+", f"{manifest.kind} {manifest.api_version}"
        ),
        "odd-name": bool(re.search(r"[/%]|^\.\.?$", manifest.name)),
        "odd-namespace": not re.fullmatch(f"(?:{NAME})?", manifest.namespace or ""),
    }.get(reason.id, False)


def _metadata(manifest: Manifest) -> Tree:
    return as_mapping(manifest.tree.get("metadata"))
