"""Finds the values that differ in each render: passwords, certificates, times and their checksums.

Nobody can approve such a value, because helm renders the chart again when it deploys. So it is
replaced with a placeholder, which is called *marking* it here, and the approval covers the chart's
files and values instead.
"""

import re
from collections import Counter, defaultdict, deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import zip_longest
from typing import Any

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import (
    RANDOM_SUFFIX,
    RANDOM_VALUE,
    ChartManifest,
    Event,
    ManifestKey,
    index_plain_objects,
)
from sluiceway.adapters.kubernetes.ignore_differences.rules import NO_IGNORE_RULES, IgnoreRules
from sluiceway.adapters.kubernetes.objects import SECRET_DATA_FIELDS
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path, write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, changed_paths, get_at_path

_NAME_PATH: Path = ("metadata", "name")
_LOOKS_LIKE_TIME = re.compile(r"\A[0-9]|[0-9]{4}")
_NUMBER = re.compile(r"([0-9]+)")


@dataclass(frozen=True, slots=True)
class RandomValues:
    """A render with placeholders for its random values."""

    manifests: Sequence[ChartManifest] = field(default=(), repr=False)
    paths: Mapping[ManifestKey, tuple[Path, ...]] = field(default_factory=dict, repr=False)
    """The paths of the placeholders in each object that has any."""
    inputs_digest: str = field(default="", repr=False)
    """A digest of the chart and its values.

    It is needed because a placeholder also hides the fixed parts of ``user:RANDOM@host``.
    """
    revision_dependent: tuple[str, ...] = ()
    """The objects that ``helm template`` gets wrong because it doesn't know the revision."""

    def mark_render(self, render: Sequence[ChartManifest]) -> list[ChartManifest]:
        """Put the same placeholders into another render of the chart."""
        result = []
        for marked, manifest in self._find_counterparts(render):
            if marked is None:
                result.append(manifest)
            else:
                result.append(_copy_placeholders(marked, manifest, self.paths[marked.key]))
        return result

    def mark_stored(self, stored: Sequence[ChartManifest]) -> list[ChartManifest]:
        """Put placeholders into a stored release, wherever a new value is no reason to deploy.

        That applies to the metadata of a hook, and to all of a hook that only an install runs.
        """
        result = []
        for marked, manifest in self._find_counterparts(stored):
            if marked is None or not marked.is_hook:
                result.append(manifest)
                continue
            paths = self.paths[marked.key]
            if not marked.is_install_only_hook:
                paths = tuple(path for path in paths if "metadata" in path)
            result.append(_copy_placeholders(marked, manifest, paths))
        return result

    def notes(
        self,
        event: Event,
        stored: Sequence[ChartManifest],
        live: ClusterState,
        ignored: IgnoreRules = NO_IGNORE_RULES,
    ) -> Iterator[str]:
        """Name the values that a deploy generates, and warn of those that replace one in use."""
        stored_objects = index_plain_objects(stored)
        generated: list[str] = []
        regenerated: list[str] = []
        for manifest in self.manifests:
            if manifest.key not in self.paths or not manifest.is_applied_on(event):
                continue

            # A stored Secret counts even if it is gone: a database still expects its password.
            stored_object = None if manifest.is_hook else stored_objects.get(manifest.address)
            existing = live.get(manifest.ref) or stored_object

            paths = set(self.paths[manifest.key])
            if not manifest.has_random_name:
                paths.discard(_NAME_PATH)
            if existing and not manifest.is_hook:
                ignored_paths = ignored.paths_for(manifest.object)
                paths = {path for path in paths if not ignored_paths.covers(path)}

            in_use = set()
            if existing:
                in_use = {path for path in paths if _has_value(manifest, existing.tree, path)}
            if paths - in_use:
                generated.append(_describe_paths(manifest, paths - in_use))
            if in_use:
                regenerated.append(_describe_paths(manifest, in_use))

        if generated:
            yield (
                "the chart generates these values during the deploy, so no approval covers them: "
                f"{', '.join(generated)}"
            )
        if regenerated:
            yield (
                "REGENERATED by this deploy, replacing the current value: "
                f"{', '.join(regenerated)}. If that is a password or a certificate, the one in "
                "use is lost. To keep it, set it in the values, or name an existing Secret there. "
                "The stack stays pending as long as its chart regenerates a value"
            )

    def _find_counterparts(
        self, manifests: Sequence[ChartManifest]
    ) -> Iterator[tuple[ChartManifest | None, ChartManifest]]:
        """Yield ``(marked, manifest)``, where ``marked`` is the same object with placeholders."""
        for marked, manifest in _pair_up(self.manifests, manifests):
            if marked is None or marked.key not in self.paths:
                yield None, manifest
                continue
            is_same_object = marked.key == manifest.key or (
                _NAME_PATH in self.paths[marked.key]
                and _name_matches(marked.object.name, manifest.object.name)
            )
            yield (marked if is_same_object else None), manifest


def find_random_values(
    first: Sequence[ChartManifest], second: Sequence[ChartManifest], revision: int = 1
) -> RandomValues:
    """Mark what differs between two renders of a chart. ``second`` was made for ``revision``.

    Only scalar values may differ. Raise ``StepFailed`` if the objects or their fields do.
    """
    unstable = [manifest for match, manifest in _pair_up(first, second) if match is None]
    manifests = []
    random_paths: dict[ManifestKey, tuple[Path, ...]] = {}
    name_counts = Counter[ManifestKey]()

    for match, manifest in _pair_up(second, first):
        paths = tuple(changed_paths(manifest.tree, match.tree)) if match else ()
        if match is None or not _are_scalars_in_both(manifest, match, paths):
            unstable.append(manifest)
            manifests.append(manifest)
            continue

        placeholders = dict.fromkeys(paths, RANDOM_VALUE)
        if _NAME_PATH in placeholders:
            name = _find_stable_name(manifest.object.name, match.object.name, revision)
            # Several objects can end up with the same name, so later ones get a number.
            key = _set_values(manifest, {_NAME_PATH: name}).key
            name_counts[key] += 1
            placeholders[_NAME_PATH] = f"{name}{name_counts[key]}" if name_counts[key] > 1 else name

        marked = _set_values(manifest, placeholders)
        manifests.append(marked)
        if paths:
            random_paths[marked.key] = paths

    unstable = [manifest for manifest in unstable if not manifest.is_test_hook]
    if unstable:
        raise StepFailed(_unstable_render_reason(unstable))
    return RandomValues(manifests, random_paths)


def is_renumbered(first: str, second: str, revision: int) -> bool:
    """Check whether two strings differ only in that the second has ``revision`` instead of 1."""
    parts = zip_longest(_NUMBER.split(first), _NUMBER.split(second))
    return all(old == new or (old, new) == ("1", str(revision)) for old, new in parts)


def is_scalar_at(tree: Any, path: Path) -> bool:
    node = get_at_path(tree, path)
    return node is not MISSING and not isinstance(node, dict | list)


def _are_scalars_in_both(
    first: ChartManifest, second: ChartManifest, paths: Iterable[Path]
) -> bool:
    return all(is_scalar_at(first.tree, path) and is_scalar_at(second.tree, path) for path in paths)


def _pair_up(
    candidates: Sequence[ChartManifest], manifests: Sequence[ChartManifest]
) -> Iterator[tuple[ChartManifest | None, ChartManifest]]:
    """Yield ``(candidate, manifest)`` for each manifest. Test hooks get no candidate.

    Objects are paired by key. The rest may have random names, and are paired in order among those
    with the same kind and hook events.
    """
    by_key = {candidate.key: candidate for candidate in candidates if not candidate.is_test_hook}
    manifest_keys = {manifest.key for manifest in manifests}
    unmatched: dict[object, deque[ChartManifest]] = defaultdict(deque)
    for key, candidate in by_key.items():
        if key not in manifest_keys:
            unmatched[candidate.group_kind, candidate.events].append(candidate)

    for manifest in manifests:
        similar = unmatched[manifest.group_kind, manifest.events]
        if manifest.is_test_hook:
            yield None, manifest
        elif manifest.key in by_key:
            yield by_key[manifest.key], manifest
        else:
            yield (similar.popleft() if similar else None), manifest


def _find_stable_name(first: str, second: str, revision: int) -> str:
    """Return the name that stands for an object whose name differs between two renders.

    If only the revision differs, that is the second name. Otherwise it is the leading words that
    both names share, followed by ``RANDOM_SUFFIX``.
    """
    if is_renumbered(first, second, revision):
        return second

    stable_words = []
    for word, other_word in zip(first.split("-")[:-1], second.split("-"), strict=False):
        if word != other_word or _LOOKS_LIKE_TIME.search(word):
            break
        stable_words.append(word)
    return "-".join([*stable_words, RANDOM_SUFFIX])


def _name_matches(stable_name: str, name: str) -> bool:
    """Check whether another render or revision of the same object can have ``name``."""
    prefix, has_random_suffix, _ = stable_name.partition(RANDOM_SUFFIX)
    if has_random_suffix:
        return name.startswith(prefix)
    return _NUMBER.sub("", stable_name) == _NUMBER.sub("", name)


def _copy_placeholders(
    marked: ChartManifest, manifest: ChartManifest, paths: Iterable[Path]
) -> ChartManifest:
    placeholders = {
        path: get_at_path(marked.tree, path) for path in paths if is_scalar_at(manifest.tree, path)
    }
    return _set_values(manifest, placeholders)


def _set_values(manifest: ChartManifest, values: Mapping[Path, str]) -> ChartManifest:
    def rebuild(node: Any, path: Path) -> Any:
        if isinstance(node, dict):
            return {key: rebuild(child, (*path, key)) for key, child in node.items()}
        if isinstance(node, list):
            return [rebuild(child, (*path, index)) for index, child in enumerate(node)]
        return values.get(path, node)

    return replace(manifest, tree=rebuild(manifest.tree, ())) if values else manifest


def _is_secret_data(manifest: ChartManifest, path: Path) -> bool:
    return manifest.object.is_secret and path[0] in SECRET_DATA_FIELDS


def _has_value(manifest: ChartManifest, existing: Mapping[str, Any], path: Path) -> bool:
    """Check whether the existing object has a value that the random one would replace."""
    if _is_secret_data(manifest, path):
        return any(is_scalar_at(existing, (name, *path[1:])) for name in SECRET_DATA_FIELDS)
    return path != _NAME_PATH and is_scalar_at(existing, path)


def _describe_paths(manifest: ChartManifest, paths: Iterable[Path]) -> str:
    """Name an object with some of its paths, but without the keys of a Secret."""
    names = ["data" if _is_secret_data(manifest, path) else write_path(path) for path in paths]
    return f"{manifest.address} ({', '.join(sorted_unique(names))})"


def _unstable_render_reason(manifests: Iterable[ChartManifest]) -> Reason:
    sources = sorted_unique(manifest.source or manifest.object.kind for manifest in manifests)
    return Reason(
        "preparation-failed",
        f"the chart renders different objects or fields each time: {join_names(sources)}",
        "Values and names may be random, but the objects and their fields must be the same in "
        "every render. If the stack was changed during the preview, preview again.",
        detail="random-render",
        names={"file": sources[0]},
    )
