"""Explains why a path of ``ignoreDifferences`` can't match an object.

A field that is merely absent is no mistake, since a controller may write it later. So only the object's shape counts.
"""

from collections.abc import Iterator, Sequence
from difflib import get_close_matches
from typing import Any

from sluiceway.adapters.kubernetes.ignore_differences.paths import (
    IgnoredPaths,
    expand_path,
    step_matches,
)
from sluiceway.adapters.kubernetes.objects import STRING_MAPS, LiveObject, is_built_in
from sluiceway.model.path_patterns import POD_SPECS, Item, Key, PathPattern, Step
from sluiceway.model.paths import Path, write_path
from sluiceway.model.trees import get_at_path, leaf_paths

_TOP_LEVEL = {
    "ConfigMap": {"metadata", "data", "binaryData", "immutable"},
    "Secret": {"metadata", "data", "stringData", "type", "immutable"},
}
_SLIP = 0.85
"""How alike two keys must be for one to be taken for a slip of the other."""


def explain_unmatched_path(written: str, live: LiveObject) -> str:
    """Return why a path matches nothing in ``live``; an empty string if it does, or may later."""
    patterns = expand_path(written)
    pod_spec = next(
        (path for path in POD_SPECS if isinstance(get_at_path(live.tree, path), dict)), ()
    )
    pattern = patterns[((), *POD_SPECS).index(pod_spec)] if len(patterns) > 1 else patterns[0]
    reasons = list(
        _Search(IgnoredPaths((pattern,), live), pattern).reasons(live.tree, (), pattern.steps)
    )
    return reasons[0] if reasons and all(reasons) else ""


class _Search:
    def __init__(self, fields: IgnoredPaths, pattern: PathPattern) -> None:
        self._fields, self._live, self._is_deep = fields, fields.live, bool(pattern.deep_steps)

    def reasons(self, node: Any, at: Path, steps: Sequence[Step]) -> Iterator[str]:
        """Yield, for each place to which ``steps`` lead, why they end there; an empty string if that is no mistake."""
        if not steps or node is None:
            yield ""
            return
        step, rest = steps[0], steps[1:]
        segments = (
            self._fields.named_indexes(node, at)
            if isinstance(node, list)
            else node
            if isinstance(node, dict)
            else ()
        )
        matching = [segment for segment in segments if step_matches(step, segment)]
        for segment in matching:
            yield from self.reasons(node[segment], (*at, segment), rest)
        if not matching:
            yield self._why_absent(node, at, step, is_last=not rest and not self._is_deep)

    def _why_absent(self, node: Any, at: Path, step: Step, *, is_last: bool) -> str:
        place = write_path(at[:1] if self._live.is_secret else at)
        if isinstance(node, list) and isinstance(step, Key):
            return f"{place} is a list: write `[*]` or an item's name in brackets behind it"
        if isinstance(node, list):
            is_missing = isinstance(step, Item) and step.is_name and not is_last
            return f"{place} has no item of that name now" if is_missing else ""
        if not isinstance(node, dict):
            return f"{place} has nothing below it"
        if isinstance(step, Item):
            return f"{place} is a map: write a key behind a dot, or in brackets and quotes"
        return (
            ""
            if "*" in step.glob or STRING_MAPS.intersection(at[-1:])
            else self._why_no_key(node, at, step.glob)
        )

    def _why_no_key(self, node: dict[str, Any], at: Path, key: str) -> str:
        known = _TOP_LEVEL.get(self._live.kind, set()) if is_built_in(self._live.group) else set()
        if not at and (key in known or key == "status"):
            return ""
        if slips := get_close_matches(key, [str(name) for name in node], n=1, cutoff=_SLIP):
            return f"did you mean {write_path((*at, slips[0]))}?"
        is_wrong_start = not at and bool(known or "spec" in node)
        if (
            is_wrong_start or (at == ("spec",) and is_built_in(self._live.group))
        ) and not self._live.is_secret:
            own = (
                path for path in leaf_paths(node, at) if key in path and "managedFields" not in path
            )
            if deeper := next(own, None):
                return f"{key} is at {write_path(deeper[: deeper.index(key) + 1])}"
        return f"paths start at the top of the object, which has no {key}" if is_wrong_start else ""
