"""Reads what the changed keys hold before a deploy, and which of them were changed by hand.

The events blank out secrets, and a ciphertext differs each time. So if a changed key holds a
secret, one more command prints it. The values stay in memory.
"""

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import Any, NamedTuple

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import abnormal_end_reason, succeeded
from sluiceway.adapters.json_trees import Tree, as_string
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.changed_keys import ChangedKey
from sluiceway.adapters.pulumi.context import StackContext
from sluiceway.adapters.pulumi.output.decryption import reveal
from sluiceway.adapters.pulumi.output.events import EventStream, Step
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


class _History(NamedTuple):
    """A resource in the state, and after a refresh. Without a refresh both are the same."""

    stored: Tree
    live: Tree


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
        self._refreshed = _index_refreshes(steps)
        self._missing_urns = {
            step.urn
            for step in steps
            if step.op == "refresh" and not (step.new or step.old.get("delete"))
        }

    def read(self, change: Change, step: Step, keys: Sequence[ChangedKey]) -> tuple[OldValue, ...]:
        old_values = []
        for key in dict.fromkeys(keys):
            if not key.known_path:
                setting = read_setting(key.text, step.old, self._options.stored(step))
                old_values.append(OldValue(key.text, setting))
            elif key.text not in change.computed_keys:
                stored, live = self._read_values(step, key.known_path)
                is_reset = not step.is_root and stored.input == _get(step.new, key.known_path).input
                old_values += [OldValue(key.text, value, is_reset) for value in live]
        return tuple(old_values)

    def find_undone(self, change: Change, step: Step, keys: Sequence[ChangedKey]) -> list[Effect]:
        """Return the changes by hand that are undone. Only a preview that refreshes sees them."""
        if change.op == "create" and step.urn in self._missing_urns:
            return [Effect("recreate", change.address, change.type)]
        if step.op not in ("update", "replace") or not self._refreshed:
            return []

        paths = []
        for key in keys:
            if key.known_path and key.text not in change.computed_keys:
                stored, live = self._read_values(step, key.known_path)
                if not has_secret([*stored, *live]) and not _are_same(stored, live):
                    paths.append(key.text)
        effect = Effect("overwrite", change.address, change.type, paths=sorted_unique(paths))
        return [effect] if paths else []

    def _read_values(self, step: Step, path: Path) -> tuple[_Values, _Values]:
        """Return a key's stored values and its live ones."""
        object_key = ObjectKey(step.old_urn, step.old_id)
        history = self._refreshed.get(object_key, _History(step.old, step.old))
        if any(has_secret(list(_get(state, path))) for state in history):
            history = self._revealed.get(object_key, history)
        return _get(history.stored, path), _get(history.live, path)

    @cached_property
    def _revealed(self) -> dict[ObjectKey, _History]:
        """Each resource with its secrets. The state lacks those that were changed by hand."""
        workplace = self._workplace
        if self._refreshed:
            command = commands.preview_with_secrets(workplace, self._context.config_file)
            outcome = workplace.runner.run(command)
        else:
            outcome = self._context.export_decrypted(workplace)
        if not succeeded(outcome):
            reason = abnormal_end_reason(outcome, "reading the secrets", "pulumi")
            raise StepFailed(reason or _SECRETS_UNREADABLE)

        if self._refreshed:
            histories = _index_refreshes(EventStream.parse(outcome.stdout, "").finished)
        else:
            # A recording of an earlier release answers with nothing.
            resources = parse_resources(outcome.stdout) if outcome.stdout else []
            histories = {_identify(state): _History(state, state) for state in resources}
        return {key: _History(*reveal(list(history), {})) for key, history in histories.items()}


def read_drifted_values(step: Step, keys: Iterable[ChangedKey]) -> Iterator[OldValue]:
    """Yield what a refresh has found at ``keys``."""
    for key in keys:
        for value in _get(step.new, key.known_path):
            yield OldValue(key.text, value, is_reset=True)


def _index_refreshes(steps: Iterable[Step]) -> dict[ObjectKey, _History]:
    refreshes = (step for step in steps if step.op == "refresh")
    return {_identify(step.new): _History(step.old, step.new) for step in refreshes}


def _are_same(first: _Values, second: _Values) -> bool:
    return is_same_old_value(list(first), list(second))


def _identify(state: Tree) -> ObjectKey:
    return ObjectKey(as_string(state.get("urn")), as_string(state.get("id")))


def _get(state: Tree, path: Path) -> _Values:
    return _Values(get_at_path(state, ("inputs", *path)), get_at_path(state, ("outputs", *path)))
