"""Explains why a path of ``ignoreDifferences`` can't match an object, to help find typos.

An absent field is not a mistake, because a controller may write it later. A path is reported only
if it contradicts the shape of the object, or closely resembles a field that exists.
"""

from collections.abc import Iterable, Iterator, Sequence
from difflib import get_close_matches
from typing import Any

from sluiceway.adapters.kubernetes.ignore_differences.paths import (
    IgnoredPaths,
    expand_path,
    step_matches,
)
from sluiceway.adapters.kubernetes.objects import STRING_MAPS, LiveObject, is_built_in
from sluiceway.model.path_patterns import POD_SPECS, Item, Key, PathPattern, Step
from sluiceway.model.paths import Path, Segment, write_path
from sluiceway.model.trees import get_at_path, leaf_paths

_TOP_LEVEL_FIELDS = {
    "ConfigMap": {"metadata", "data", "binaryData", "immutable"},
    "Secret": {"metadata", "data", "stringData", "type", "immutable"},
}

_MIN_TYPO_SIMILARITY = 0.85


def explain_unmatched_path(path: str, live: LiveObject) -> str:
    """Return why a path matches nothing in ``live``; empty if it matches, or may match later."""
    pattern = _choose_pattern(path, live)
    explanations = list(_PathChecker(pattern, live).explain(live.tree, (), pattern.steps))
    # A wildcard leads to several places, and one plausible place is enough.
    return explanations[0] if explanations and all(explanations) else ""


def _choose_pattern(path: str, live: LiveObject) -> PathPattern:
    """Return the pattern for the pod spec that the object has, otherwise the path as written."""
    as_written, *in_pod_specs = expand_path(path)
    for pod_spec, pattern in zip(POD_SPECS, in_pod_specs, strict=False):
        if isinstance(get_at_path(live.tree, pod_spec), dict):
            return pattern
    return as_written


class _PathChecker:
    """Follows one pattern through one object. An empty explanation means that nothing is wrong."""

    def __init__(self, pattern: PathPattern, live: LiveObject) -> None:
        self._pattern = pattern
        self._live = live
        self._ignored = IgnoredPaths((pattern,), live)

    def explain(self, node: Any, path: Path, steps: Sequence[Step]) -> Iterator[str]:
        """Yield one explanation for each place where following ``steps`` from ``node`` ends."""
        if not steps or node is None:
            yield ""
            return

        step, *remaining_steps = steps
        segments = [
            segment for segment in self._segments(node, path) if step_matches(step, segment)
        ]
        for segment in segments:
            yield from self.explain(node[segment], (*path, segment), remaining_steps)
        if not segments:
            is_last_step = not remaining_steps and not self._pattern.deep_steps
            yield self._explain_dead_end(node, path, step, is_last_step=is_last_step)

    def _segments(self, node: Any, path: Path) -> Iterable[Segment]:
        if isinstance(node, list):
            return self._ignored.named_indexes(node, path)
        return node if isinstance(node, dict) else ()

    def _explain_dead_end(self, node: Any, path: Path, step: Step, *, is_last_step: bool) -> str:
        shown_path = write_path(path[:1] if self._live.is_secret else path)
        if isinstance(node, list):
            if isinstance(step, Key):
                return f"{shown_path} is a list: add `[*]`, or an item's name in brackets"
            # A path that ends with an item's name may be meant for an item that is injected later.
            if step.is_name and not is_last_step:
                return f"{shown_path} currently has no item of that name"
            return ""

        if not isinstance(node, dict):
            return f"{shown_path} has nothing below it"
        if isinstance(step, Item):
            return f"{shown_path} is a map: write the key after a dot, or in brackets and quotes"
        if "*" in step.glob or (path and path[-1] in STRING_MAPS):
            return ""
        return self._explain_missing_key(node, path, step.glob)

    def _explain_missing_key(self, node: dict[str, Any], path: Path, key: str) -> str:
        is_built_in_kind = is_built_in(self._live.group)
        known_fields = _TOP_LEVEL_FIELDS.get(self._live.kind, ()) if is_built_in_kind else ()
        if not path and (key in known_fields or key == "status"):
            return ""

        existing_keys = [str(existing_key) for existing_key in node]
        if similar := get_close_matches(key, existing_keys, n=1, cutoff=_MIN_TYPO_SIMILARITY):
            return f"did you mean {write_path((*path, similar[0]))}?"

        # A common mistake is to omit the start of a path, as in `replicas` for `spec.replicas`.
        has_wrong_start = not path and bool(known_fields or "spec" in node)
        may_be_deeper = has_wrong_start or (path == ("spec",) and is_built_in_kind)
        if may_be_deeper and not self._live.is_secret:
            deeper_path = _find_key(node, path, key)
            if deeper_path:
                return f"{key} is at {write_path(deeper_path)}"

        if has_wrong_start:
            return f"paths start at the top of the object, which has no {key}"
        return ""


def _find_key(node: Any, path: Path, key: str) -> Path | None:
    """Return the first path below ``node`` that ends with ``key``."""
    for leaf_path in leaf_paths(node, path):
        if key in leaf_path and "managedFields" not in leaf_path:
            return leaf_path[: leaf_path.index(key) + 1]
    return None
