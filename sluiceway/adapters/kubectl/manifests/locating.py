"""Finding the manifest that an error of kubectl is about, so that the reason names its file and line."""

import re
from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.kubectl.errors import ERRORS
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.objects import Tree, mapping
from sluiceway.adapters.kubernetes.wording import UNUSUAL
from sluiceway.model.reasons import Reason


def locate(reason: Reason, manifests: Sequence[Manifest]) -> Reason:
    """Return the reason with the place of its manifest, where there is only one that it can be about."""
    if reason.detail is None and reason.names.keys() == {"object"}:
        return _exported(reason, manifests)
    meant = _meant(reason, manifests)
    if len(meant) != 1:
        return reason
    ended, colon, what = reason.what.partition(": ")
    names = {**reason.names, "file": meant[0].file, "line": str(meant[0].line)}
    if UNUSUAL in what:
        names["object"] = meant[0].name
        # with escapes for what can't be seen
        what = what.replace(UNUSUAL, repr(meant[0].name[:300]))
    return replace(reason, what=f"{ended}{colon}{meant[0].place}: {what}", names=names)


def _exported(reason: Reason, manifests: Sequence[Manifest]) -> Reason:
    """Tell an object that was written in between from a manifest that states a version: another preview ends alike."""
    named = (manifest for manifest in manifests if manifest.name == reason.names["object"])
    stated = next(
        (m for m in named if mapping(m.tree.get("metadata")).get("resourceVersion")), None
    )
    if stated is None:
        return reason
    ended = reason.what.partition(": ")[0]
    what = f"{ended}: {stated.place} states a metadata.resourceVersion that {stated.kind} {stated.name} no longer has"
    names = {**reason.names, "file": stated.file, "line": str(stated.line)}
    return replace(reason, what=what, next_step=ERRORS["managed-fields-stated"].next, names=names)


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
                isinstance(value, str | None) for value in mapping(_metadata(one).get(key)).values()
            )
        ]
    else:
        found = [one for one in manifests if _has_the_flaw(one, reason)]
    return found[:1]


def _has_the_flaw(manifest: Manifest, reason: Reason) -> bool:
    """Tell whether a manifest is as the object is that a reason tells of without a name."""
    if UNUSUAL in reason.what:
        return manifest.kind == reason.names.get("kind") and not re.fullmatch(NAME, manifest.name)
    return {
        ERRORS["managed-fields-stated"].next: "managedFields" in _metadata(manifest),
        ERRORS["odd-kind"].next: not re.fullmatch(
            f"{NAME} (?:[A-Za-z0-9.-]+/)?[A-Za-z0-9.-]+", f"{manifest.kind} {manifest.api_version}"
        ),
        ERRORS["odd-name"].next: bool(re.search(r"[/%]|^\.\.?$", manifest.name)),
        ERRORS["odd-namespace"].next: not re.fullmatch(f"(?:{NAME})?", manifest.namespace or ""),
    }.get(reason.next_step, False)


def _metadata(manifest: Manifest) -> Tree:
    return mapping(manifest.tree.get("metadata"))
