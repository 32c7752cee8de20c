"""Reads what the changed keys hold before a deploy, and which of them were changed by hand.

The events blank out secrets, and a ciphertext differs each time. So if a changed key holds a
secret, one more command decrypts the state. No JSON of Pulumi has a secret that a refresh has read.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import Any, NamedTuple

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import abnormal_end_reason, succeeded
from sluiceway.adapters.json_trees import Tree, as_list, as_string
from sluiceway.adapters.pulumi.changed_keys import ChangedKey
from sluiceway.adapters.pulumi.context import StackContext
from sluiceway.adapters.pulumi.output.decryption import reveal
from sluiceway.adapters.pulumi.output.events import Step
from sluiceway.adapters.pulumi.output.properties import has_secret
from sluiceway.adapters.pulumi.output.resource_options import ObjectKey, ResourceOptions
from sluiceway.adapters.pulumi.output.state import parse_resources
from sluiceway.adapters.pulumi.sides import read_setting
from sluiceway.model.changes import Change
from sluiceway.model.effects import Effect
from sluiceway.model.old_values import OldValue, is_same_old_value
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path
from sluiceway.model.reasons import Reason
from sluiceway.model.trees import get_at_path

_SECRETS_UNREADABLE = Reason(
    "tool-error",
    "The deploy replaces a secret that could not be read, so an approval can't cover it",
    "Try again, and check that `pulumi stack export --show-secrets` works here.",
)


class _Values(NamedTuple):
    """A key in one state of a resource. Providers compare with either of the two."""

    input: Any
    output: Any


class OldValueReader:
    """Reads the old side of the changes of one preview."""

    def __init__(
        self,
        workplace: Workplace,
        context: StackContext,
        steps: Sequence[Step],
        options: ResourceOptions,
    ) -> None:
        self._workplace = workplace
        self._context = context
        self._options = options
        refreshes = [step for step in steps if step.op == "refresh"]
        self._refreshes = {_identify(step.new): step for step in refreshes if step.new}
        self._missing_urns = {
            step.urn for step in refreshes if not step.new and not step.old.get("delete")
        }

    def read(self, change: Change, step: Step, keys: Sequence[ChangedKey]) -> tuple[OldValue, ...]:
        refresh = self._refreshes.get(_identify(step.old))
        stored_state = refresh.old if refresh else step.old
        old_values = []
        for key in dict.fromkeys(keys):
            path = key.known_path
            if not path:
                setting = read_setting(key.text, step.old, self._options.stored(step))
                old_values.append(OldValue(key.text, setting))
            elif key.text not in change.computed_keys:
                values = list(_get(step.old, path))
                if has_secret(values):
                    values += _get(self._decrypted.get(_identify(stored_state), {}), path)
                is_kept = _get(stored_state, path).input == _get(step.new, path).input
                is_reset = is_kept and not step.is_root and not has_secret(values)
                old_values += [OldValue(key.text, value, is_reset) for value in values]
        return tuple(old_values)

    def find_undone(self, change: Change, step: Step, keys: Sequence[ChangedKey]) -> list[Effect]:
        """Return the changes by hand that are undone. Only a preview that refreshes sees them."""
        if change.op == "create" and step.urn in self._missing_urns:
            return [Effect("recreate", change.address, change.type)]
        refresh = self._refreshes.get(_identify(step.old))
        if refresh is None or step.op not in ("update", "replace"):
            return []

        stated_keys = [key for key in keys if key.text not in change.computed_keys]
        paths = sorted_unique(key.text for key in stated_keys if _has_drifted(refresh, key))
        return [Effect("overwrite", change.address, change.type, paths=paths)] if paths else []

    @cached_property
    def _decrypted(self) -> dict[ObjectKey, Tree]:
        """Each resource of the state, with its secrets."""
        outcome = self._context.export_decrypted(self._workplace)
        if not succeeded(outcome):
            reason = abnormal_end_reason(outcome, "pulumi stack export", "pulumi")
            raise StepFailed(reason or _SECRETS_UNREADABLE)
        # A recording of an earlier release answers with nothing.
        resources = parse_resources(outcome.stdout) if outcome.stdout else []
        return {_identify(resource): reveal(resource, {}) for resource in resources}


def read_drifted_values(step: Step, keys: Iterable[ChangedKey]) -> Iterator[OldValue]:
    """Yield what a refresh has found at ``keys``."""
    for key in keys:
        for value in _get(step.new, key.known_path):
            yield OldValue(key.text, value, is_reset=True)


def _has_drifted(refresh: Step, key: ChangedKey) -> bool:
    if not key.known_path:
        return False
    stored, live = (list(_get(state, key.known_path)) for state in (refresh.old, refresh.new))
    if has_secret([stored, live]):
        return key.known_path[0] in as_list(refresh.metadata.get("diffs"))
    return not is_same_old_value(stored, live)


def _identify(state: Tree) -> ObjectKey:
    return ObjectKey(as_string(state.get("urn")), as_string(state.get("id")))


def _get(state: Tree, path: Path) -> _Values:
    return _Values(get_at_path(state, ("inputs", *path)), get_at_path(state, ("outputs", *path)))
