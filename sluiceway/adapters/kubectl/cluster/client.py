"""One stack at work: its target, its commands, and the rendering of its manifests."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.base import Workplace, working_directory
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.errors import ERRORS, failed
from sluiceway.adapters.kubectl.manifests import rendering
from sluiceway.adapters.kubectl.manifests.documents import Manifest, RefusedManifest, stands_twice
from sluiceway.adapters.kubectl.manifests.kustomize import Bases
from sluiceway.adapters.kubectl.manifests.paths import kustomization_in
from sluiceway.adapters.kubectl.manifests.rendering import Rendered
from sluiceway.adapters.kubectl.target import Target
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, mapping
from sluiceway.adapters.kubernetes.secrets import values_of_secret
from sluiceway.adapters.kubernetes.wording import UNUSUAL
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure


@dataclass(frozen=True, slots=True)
class Session:
    """What every step of one stack needs."""

    place: Workplace
    target: Target
    commands: Commands

    @classmethod
    def at(cls, place: Workplace) -> "Session":
        """Open a session for the stack of ``place``."""
        target = Target.of(place.stack)
        return cls(place, target, Commands(target, working_directory(place.stack, place.root), place.private))

    def forcing(self) -> "Session":
        """Return the session whose commands have ``--force-conflicts``; ``target`` stays what the options say."""
        return replace(self, commands=replace(self.commands, target=replace(self.target, force_conflicts=True)))

    def render(self) -> Rendered | Failure:
        """Render the stack and conceal what its Secrets hold; what the directory holds now decides how."""
        try:
            result = self._render()
        except RefusedManifest as error:
            return refused(error)
        except OSError as error:
            return Failure(unreadable_directory(self.place.stack.path, error))
        if isinstance(result, Failure):
            return result
        self.place.conceal(rendering.secret_values(result.manifests))
        return self._checked(result)

    def conceal_live(self, objects: Iterable[LiveObject]) -> None:
        """Conceal what live Secrets hold: an old value can stand in an annotation that kubectl does not mask."""
        self.place.conceal(value for live in objects if live.is_secret for value in values_of_secret(live.tree))

    def _render(self) -> Rendered | Failure:
        kustomization = kustomization_in(self.place.directory)
        if kustomization is None:
            return rendering.from_files(self.place.directory, self.place.root, recursive=self.target.recursive)
        bases = Bases()
        bases.follow(self.place.directory, self.place.root)
        self.place.conceal(bases.secrets)
        outcome = self.place.runner.run(self.commands.kustomize())
        if not succeeded(outcome):
            if outcome.ended == "exited":
                bases.refuse_syntax()
            return Failure(failed(outcome, "kubectl kustomize"))
        result = rendering.from_kustomize(outcome.stdout, f"{self.place.stack.path}/{kustomization}")
        notes = tuple(f"{where} reads a remote base: what it holds is not in this repo" for where in bases.remote)
        return replace(result, notes=(*result.notes, *notes), empty_files=tuple(bases.empty_files))

    def _checked(self, result: Rendered) -> Rendered | Failure:
        if not result.manifests:
            from sluiceway.adapters.kubectl.empty import empty_set  # noqa: PLC0415 - rare

            return empty_set(self.place, self.target, result)
        twice = _same_object_twice(result.manifests, self.target.namespace)
        if twice is not None:
            return refused(twice)
        nameless = next((manifest for manifest in result.manifests if not manifest.readable), None)
        return result if nameless is None else refused(_without_a_name(nameless))


def _same_object_twice(manifests: tuple[Manifest, ...], namespace: str | None) -> RefusedManifest | None:
    """Find an object that stands once with the stack's namespace written and once without it."""
    if namespace is None:
        return None
    seen: dict[tuple[str, str, str, str], Manifest] = {}
    for manifest in manifests:
        if manifest.readable:
            place = (manifest.group, manifest.kind, manifest.namespace or namespace, manifest.name)
            first = seen.setdefault(place, manifest)
            if first is not manifest:
                return stands_twice(manifest, first)
    return None


def _without_a_name(manifest: Manifest) -> RefusedManifest:
    """Refuse an object that kubectl refuses too, in words that name no place."""
    lacks = "has a generateName and no name, which no apply takes" if manifest.generated_name else "lacks one of them"
    return RefusedManifest(manifest.file, manifest.line, f"an object needs its apiVersion, kind and name: this {lacks}")


def refused(error: RefusedManifest) -> Failure:
    """Return the failure for a manifest that is not put into a set. Its words name places, never what stands there."""
    names = {"file": error.file, **({"line": str(error.line)} if error.line else {})}
    return Failure(Reason("preparation-failed", str(error), "Mend the file; nothing was sent anywhere.", names=names))


def unreadable_directory(path: str, error: OSError) -> Reason:
    """Return the reason for a directory that can't be read when the preview runs."""
    return Reason(
        "preparation-failed",
        f"{path} can't be read ({error.strerror})",
        "Check that it is there.",
        names={"path": path},
    )


def with_set(reason: Reason, manifests: tuple[Manifest, ...]) -> Reason:
    """Sharpen a reason with the set, which knows where an object stands."""
    names = reason.names
    if reason.detail is None and names.keys() == {"object"}:
        return _exported(reason, manifests)
    return placed(reason, manifests)


def _exported(reason: Reason, manifests: tuple[Manifest, ...]) -> Reason:
    """Tell an object that was written in between from a manifest that states a version: another preview ends alike."""
    named = (manifest for manifest in manifests if manifest.name == reason.names["object"])
    stated = next((m for m in named if mapping(m.tree.get("metadata")).get("resourceVersion")), None)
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
        return [one for one in manifests if (one.kind, one.name) == (names["kind"], names["object"])]
    if {"resource", "object"} <= names.keys():
        plural, _, group = names["resource"].partition(".")  # kubectl names no group with a policy
        found = [one for one in manifests if one.name == names["object"] and group in ("", one.group)]
        if reason.detail != "kind-unknown":
            return [one for one in found if re.fullmatch(f"{re.escape(one.kind.lower()[:-1])}.{{1,3}}", plural)]
    elif names.keys() == {"kind", "version"}:
        found = [one for one in manifests if (one.kind, one.api_version) == (names["kind"], names["version"])]
    elif names.keys() == {"found", "namespace"}:
        found = [one for one in manifests if one.namespace == names["found"]]
    elif names.keys() == {"field", "expected"}:
        key = names["field"].rpartition(".")[2]
        found = [
            one
            for one in manifests
            if not all(isinstance(value, str | None) for value in mapping(_metadata(one).get(key)).values())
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


def placed(reason: Reason, manifests: Sequence[Manifest]) -> Reason:
    """Say where the object stands that a reason is about, where there is only one."""
    meant = _meant(reason, manifests)
    if len(meant) != 1:
        return reason
    ended, colon, what = reason.what.partition(": ")
    names = {**reason.names, "file": meant[0].file, "line": str(meant[0].line)}
    if UNUSUAL in what:
        names["object"] = meant[0].name
        what = what.replace(UNUSUAL, repr(meant[0].name[:300]))  # with escapes for what can't be seen
    return replace(reason, what=f"{ended}{colon}{meant[0].place}: {what}", names=names)
