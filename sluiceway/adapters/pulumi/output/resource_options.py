"""Resource options that live in the state, such as hooks and ``deletedWith``.

A later deploy or refresh reads them from the state and not from the program, so they are not in force until a deploy
has written them. Pulumi reports no change for them.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.json_trees import (
    Tree,
    as_list,
    as_mapping,
    as_string,
    canonical_string,
    get_child,
    load_object,
)
from sluiceway.adapters.pulumi.output.events import Step
from sluiceway.adapters.pulumi.output.properties import is_withheld
from sluiceway.model.changes import EditOp

TRIGGER = "replacementTrigger"

_DOCUMENT = "the JSON document of pulumi preview"
_DEPENDS_ON = "dependsOn"
_SETS = {
    "additionalSecretOutputs": "additionalSecretOutputs",
    "hideDiffs": "hideDiff",
    "ignoreChanges": "ignoreChanges",
    "replaceOnChanges": "replaceOnChanges",
    "replaceWith": "replaceWith",
}
"""The state's field for each option that is an unordered list."""
_WITH_NEW_STATE = (
    "same",
    "create",
    "update",
    "replace",
    "import",
    "create-replacement",
    "import-replacement",
)
_HOOK_EVENTS = {
    "create": ("Create",),
    "update": ("Update",),
    "delete": ("Delete",),
    "replace": ("Create", "Delete"),
}
_ALL_HOOK_EVENTS = ("Create", "Update", "Delete")


class OptionChange(NamedTuple):
    """An option that differs between the state and the program."""

    name: str
    op: EditOp
    forces_replace: bool = False


def options_of(resource: Any) -> Tree:
    """Return the options that are set in a resource's state, under the names that programs use."""
    resource = as_mapping(resource)
    by_property = as_mapping(resource.get("propertyDependencies"))
    dependencies = {("", as_string(urn)) for urn in as_list(resource.get("dependencies"))}
    dependencies |= {
        (name, as_string(urn)) for name, urns in by_property.items() for urn in as_list(urns)
    }
    options = {
        **{
            name: sorted(as_list(resource.get(stored)), key=canonical_string)
            for name, stored in _SETS.items()
        },
        _DEPENDS_ON: sorted(dependencies),
        "customTimeouts": resource.get("customTimeouts"),
        "deletedWith": resource.get("deletedWith"),
        "hooks": {
            event: names
            for event, names in as_mapping(resource.get("resourceHooks")).items()
            if names
        },
    }
    trigger = {} if resource.get(TRIGGER) is None else {TRIGGER: resource[TRIGGER]}
    return {name: value for name, value in options.items() if value} | trigger


class ResourceOptions:
    """The options of each resource in the state, and in the program if the preview's ``document`` is there."""

    def __init__(
        self, stored: Mapping[tuple[str, str], Tree], document: bytes | None, steps: Sequence[Step]
    ) -> None:
        """Read the document. Raises :class:`UnreadableOutput`."""
        self._stored = stored
        self._declared = {} if document is None else _declared_options(document, steps)
        kept = [step for step in steps if step.old and step.new and step.op != "refresh"]
        self._new_urns = {as_string(step.old.get("urn")): step.urn for step in kept}
        self._leaving = (
            {urn for urn, _ in stored}
            - {step.urn for step in steps if step.new}
            - self._new_urns.keys()
        )

    def declared(self, step: Step) -> Tree:
        """Return the options that the program gives the step's resource."""
        return self._declared.get(step.urn, {}) if step.new else {}

    def stored(self, step: Step) -> Tree:
        """Return the options that the state has for the step's resource."""
        return self._stored.get((as_string(step.old.get("urn")), as_string(step.old.get("id"))), {})

    def changes(self, step: Step) -> Iterator[OptionChange]:
        """Yield the options that a deploy writes for a resource that exists before and after it."""
        if step.urn not in self._declared:
            return
        old, new = self._after_moves(self.stored(step)), self.declared(step)
        for name in sorted(old.keys() | new.keys()):
            # New inputs bring new dependencies, and the row shows the inputs.
            is_implied = name == _DEPENDS_ON and step.op != "same"
            if not is_implied and canonical_string(old.get(name)) != canonical_string(
                new.get(name)
            ):
                op: EditOp = "add" if name not in old else "remove" if name not in new else "change"
                yield OptionChange(name, op, forces_replace=name == TRIGGER and op == "change")

    def hooks_run_by(self, step: Step, op: str) -> list[str]:
        """Return the kinds of hook that may run when the resource undergoes ``op``. An unknown kind may always run."""
        if step.op in ("same", "read"):
            return []
        other_events = tuple(
            set(_ALL_HOOK_EVENTS).difference(_HOOK_EVENTS.get(op, _ALL_HOOK_EVENTS))
        )
        kinds = {*self.stored(step).get("hooks", ()), *self.declared(step).get("hooks", ())}
        return sorted(
            kind[:1].lower() + kind[1:] for kind in kinds if not kind.endswith(other_events)
        )

    def has_unstated_trigger(self, step: Step) -> bool:
        """Tell whether the resource's replacement trigger is secret or not known yet."""
        return is_withheld(self.declared(step).get(TRIGGER))

    def _after_moves(self, options: Tree) -> Tree:
        """Return stored options with the new URNs of renamed resources, and without dependencies that get deleted."""

        def renamed(urn: Any) -> str:
            return self._new_urns.get(as_string(urn), as_string(urn))

        references = {
            _DEPENDS_ON: sorted(
                {
                    (name, renamed(urn))
                    for name, urn in options.get(_DEPENDS_ON, ())
                    if urn not in self._leaving
                }
            ),
            "deletedWith": renamed(options.get("deletedWith")),
            "replaceWith": sorted(
                map(renamed, options.get("replaceWith", ())), key=canonical_string
            ),
        }
        others = {name: value for name, value in options.items() if name not in references}
        return others | {name: value for name, value in references.items() if value}


def _declared_options(document: bytes, steps: Sequence[Step]) -> dict[str, Tree]:
    declared = {
        as_string(get_child(entry, "urn")): options_of(entry["newState"])
        for entry in as_list(load_object(document, _DOCUMENT).get("steps"))
        if get_child(entry, "op") in _WITH_NEW_STATE and get_child(entry, "newState")
    }
    for step in steps:
        if (
            step.op in _WITH_NEW_STATE
            and step.new
            and step.urn not in declared
            and not step.is_default_provider
        ):
            raise UnreadableOutput(_DOCUMENT, f"the new state of {step.urn}")
    return declared
