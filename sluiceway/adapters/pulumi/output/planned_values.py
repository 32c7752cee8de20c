"""The values in a saved plan. Unlike the events, it has secrets and the text of assets, and says which change."""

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
from sluiceway.adapters.pulumi.output.decryption import decrypt, stack_outputs
from sluiceway.adapters.pulumi.output.events import Step, is_provider
from sluiceway.adapters.pulumi.output.properties import (
    has_unknown,
    holds_resource,
    is_hidden,
    marks,
    surely_differ,
)

_PLAN = "the saved plan"


@dataclass(frozen=True, slots=True)
class PlannedValues:
    """By URN, the inputs that differ from the state's; of the root resource, the outputs. Empty without a plan."""

    changed_keys: Mapping[str, frozenset[str]] = field(default_factory=dict, repr=False)
    new_values: Mapping[str, Tree] = field(default_factory=dict, repr=False)
    """Decrypted. Those of providers are left out: their secrets are credentials, which differ from job to job."""

    @classmethod
    def read(
        cls, place: Workplace, plan: bytes | None, root: Step | None, stack_file: Path
    ) -> "PlannedValues":
        """Read and decrypt a plan. Raises :class:`UnreadableOutput`."""
        if plan is None:
            return cls()
        resource_plans = load_object(plan, _PLAN).get("resourcePlans", {})
        if not isinstance(resource_plans, dict):
            raise UnreadableOutput(_PLAN, "resourcePlans")
        changed_keys, new_values = {}, {}
        for urn, resource_plan in resource_plans.items():
            if goal := as_mapping(get_child(resource_plan, "goal")):
                diff = as_mapping(
                    goal.get("outputDiff" if root and urn == root.urn else "inputDiff")
                )
                values = as_mapping(diff.get("adds")) | as_mapping(diff.get("updates"))
                changed_keys[urn] = frozenset(
                    {*values, *map(as_string, as_list(diff.get("deletes")))}
                )
                if values and not is_provider(urn):
                    new_values[urn] = values
        return cls(changed_keys, decrypt(place, stack_file, new_values))

    def of(self, step: Step) -> Tree:
        """Return a step's new inputs, or the stack's new outputs, with all that the plan adds to the events."""
        return printed_values(step) | self.new_values.get(step.urn, {})

    def is_unchanged(self, step: Step, key: str) -> bool:
        """Tell whether a value is known to equal the state's. A plan leaves out keys that begin with an underscore."""
        return (
            step.urn in self.changed_keys
            and key not in self.changed_keys[step.urn]
            and not key.startswith("_")
        )

    def changed_secret_outputs(self, place: Workplace, root: Step) -> set[str]:
        """Return the stack's outputs that hold a secret and change. Both sides read the same in the events."""
        planned, printed = self.new_values.get(root.urn, {}), printed_values(root)
        names = {
            name
            for name in planned
            if name in as_mapping(root.old.get("outputs")) and is_hidden(printed.get(name))
        }
        # The plan lists these whether or not they change: an exported resource has one more key in a preview.
        doubtful = {
            name for name in names if holds_resource(planned[name]) or has_unknown(planned[name])
        }
        stored = stack_outputs(place, place.stack.name or "") if doubtful else None
        if stored is None:
            return names
        return names - {
            name
            for name in doubtful
            if not (marks(planned[name]) or surely_differ(stored.get(name), planned[name]))
        }


def printed_values(step: Step) -> Tree:
    """Return a step's new inputs, or the stack's new outputs, as the events have them."""
    return as_mapping(step.new.get("outputs" if step.is_root else "inputs"))
