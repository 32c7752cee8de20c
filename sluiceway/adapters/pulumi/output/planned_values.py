"""Reads the values in a saved plan.

Unlike the events, the plan contains secrets and the text of assets, and says which of them change.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.json_trees import (
    Tree,
    as_list,
    as_mapping,
    as_string,
    get_child,
    load_object,
)
from sluiceway.adapters.pulumi.output.decryption import decrypt_plan_values, fetch_stack_outputs
from sluiceway.adapters.pulumi.output.events import Step, is_provider
from sluiceway.adapters.pulumi.output.properties import (
    find_secret_paths,
    has_exported_resource,
    has_secret,
    has_unknown,
    surely_differ,
)

_PLAN = "the saved plan"


@dataclass(frozen=True, slots=True)
class PlannedValues:
    """The inputs that differ from the state, by URN. For the root resource they are the outputs."""

    changed_keys: Mapping[str, frozenset[str]] = field(default_factory=dict, repr=False)
    new_values: Mapping[str, Tree] = field(default_factory=dict, repr=False)
    """Decrypted. Providers are left out, since their secrets are credentials that vary by job."""

    @classmethod
    def read(
        cls, workplace: Workplace, plan: bytes | None, root: Step | None, stack_file: Path
    ) -> "PlannedValues":
        """Parse and decrypt a plan. Without a plan the result is empty."""
        if plan is None:
            return cls()
        resource_plans = load_object(plan, _PLAN).get("resourcePlans", {})
        if not isinstance(resource_plans, dict):
            raise UnreadableOutput(_PLAN, "resourcePlans")

        changed_keys = {}
        new_values = {}
        for urn, resource_plan in resource_plans.items():
            goal = as_mapping(get_child(resource_plan, "goal"))
            if not goal:
                continue
            is_root = root is not None and urn == root.urn
            diff = as_mapping(goal.get("outputDiff" if is_root else "inputDiff"))
            values = as_mapping(diff.get("adds")) | as_mapping(diff.get("updates"))
            deleted_keys = map(as_string, as_list(diff.get("deletes")))
            changed_keys[urn] = frozenset({*values, *deleted_keys})
            if values and not is_provider(urn):
                new_values[urn] = values
        return cls(changed_keys, decrypt_plan_values(workplace, stack_file, new_values))

    def for_step(self, step: Step) -> Tree:
        """Return a step's ``printed_values``, completed with those from the plan."""
        return printed_values(step) | self.new_values.get(step.urn, {})

    def is_unchanged(self, step: Step, key: str) -> bool:
        """Check whether a value is known to equal the state's."""
        # A plan omits keys that begin with an underscore.
        if step.urn not in self.changed_keys or key.startswith("_"):
            return False
        return key not in self.changed_keys[step.urn]

    def find_changed_secret_outputs(self, workplace: Workplace, root: Step) -> set[str]:
        """Return the stack's changed outputs that contain a secret, which the events can't show."""
        planned = self.new_values.get(root.urn, {})
        printed = printed_values(root)
        old_outputs = as_mapping(root.old.get("outputs"))
        changed = {
            name for name in planned if name in old_outputs and has_secret(printed.get(name))
        }

        # The plan lists these even if they don't change, so they are compared with the state.
        doubtful = [
            name
            for name in changed
            if has_exported_resource(planned[name]) or has_unknown(planned[name])
        ]
        stored = fetch_stack_outputs(workplace, workplace.stack.name or "") if doubtful else None
        if stored is None:
            return changed

        for name in doubtful:
            is_still_encrypted = bool(find_secret_paths(planned[name]))
            if not is_still_encrypted and not surely_differ(stored.get(name), planned[name]):
                changed.remove(name)
        return changed


def printed_values(step: Step) -> Tree:
    """Return a step's new inputs, or the stack's new outputs, as the events have them."""
    return as_mapping(step.new.get("outputs" if step.is_root else "inputs"))
