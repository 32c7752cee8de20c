"""Compares the resource options that live in the state, such as hooks and ``deletedWith``.

A later deploy or refresh reads these options from the state and not from the program, so they take
effect only once a deploy has written them. Pulumi reports no change for them, but a row must.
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
from sluiceway.adapters.pulumi.output.properties import has_secret_or_unknown
from sluiceway.model.changes import EditOp

TRIGGER = "replacementTrigger"
DEPENDS_ON = "dependsOn"

_DOCUMENT = "the JSON document of pulumi preview"
# The options that are unordered lists, each with its field in the state.
_UNORDERED_OPTIONS = {
    "additionalSecretOutputs": "additionalSecretOutputs",
    "hideDiffs": "hideDiff",
    "ignoreChanges": "ignoreChanges",
    "replaceOnChanges": "replaceOnChanges",
    "replaceWith": "replaceWith",
}
_OPS_WITH_NEW_STATE = (
    "same",
    "create",
    "update",
    "replace",
    "import",
    "create-replacement",
    "import-replacement",
)
# Hooks are named like BeforeCreate. An op never runs those that end in one of its suffixes here.
_UNRELATED_HOOK_SUFFIXES = {
    "create": ("Update", "Delete"),
    "update": ("Create", "Delete"),
    "delete": ("Create", "Update"),
    "replace": ("Update",),
}


class ObjectKey(NamedTuple):
    """Identifies an object in the state."""

    urn: str
    id: str


class OptionChange(NamedTuple):
    """An option that differs between the state and the program."""

    name: str
    op: EditOp
    forces_replace: bool = False


class ResourceOptions:
    """Each resource's options in the state, and in the program if there is a ``document``."""

    def __init__(
        self, stored: Mapping[ObjectKey, Tree], document: bytes | None, steps: Sequence[Step]
    ) -> None:
        self._stored = stored
        self._declared = {} if document is None else _parse_declared_options(document, steps)
        self._new_urn_by_old = {
            step.old_urn: step.urn
            for step in steps
            if step.old and step.new and step.op != "refresh"
        }
        remaining_urns = {step.urn for step in steps if step.new} | self._new_urn_by_old.keys()
        self._deleted_urns = {key.urn for key in stored} - remaining_urns

    def declared(self, step: Step) -> Tree:
        """Return the options that the program sets for the step's resource."""
        return self._declared.get(step.urn, {}) if step.new else {}

    def stored(self, step: Step) -> Tree:
        """Return the options that the state has for the step's resource."""
        return self._stored.get(ObjectKey(step.old_urn, step.old_id), {})

    def find_changes(self, step: Step) -> Iterator[OptionChange]:
        """Yield the options that a deploy changes on a resource that it keeps."""
        if step.urn not in self._declared:
            return
        old = self._update_references(self.stored(step))
        new = self.declared(step)
        for name in sorted(old.keys() | new.keys()):
            # New inputs bring new dependencies, and the row already shows the inputs.
            if name == DEPENDS_ON and step.op != "same":
                continue
            if canonical_string(old.get(name)) == canonical_string(new.get(name)):
                continue

            if name not in old:
                yield OptionChange(name, "add")
            elif name not in new:
                yield OptionChange(name, "remove")
            else:
                yield OptionChange(name, "change", forces_replace=name == TRIGGER)

    def find_hooks(self, step: Step, op: str) -> list[tuple[str, str]]:
        """Return the kind and name of each hook that ``op`` may run, which an unknown kind does."""
        if step.op in ("same", "read"):
            return []
        hooks: set[tuple[str, str]] = set()
        for options in (self.stored(step), self.declared(step)):
            for kind, names in options.get("hooks", {}).items():
                if not kind.endswith(_UNRELATED_HOOK_SUFFIXES.get(op, ())):
                    event = kind[:1].lower() + kind[1:]
                    hooks.update((event, as_string(name)) for name in as_list(names) or [""])
        return sorted(hooks)

    def has_hidden_trigger(self, step: Step) -> bool:
        """Check whether the resource's replacement trigger is secret or not known yet."""
        return has_secret_or_unknown(self.declared(step).get(TRIGGER))

    def _update_references(self, options: Tree) -> Tree:
        """Follow renamed resources in stored options, and drop dependencies on deleted ones."""
        dependencies = {
            (property_name, self._new_urn(urn))
            for property_name, urn in options.get(DEPENDS_ON, ())
            if urn not in self._deleted_urns
        }
        replace_with = map(self._new_urn, options.get("replaceWith", ()))
        references = {
            DEPENDS_ON: sorted(dependencies),
            "deletedWith": self._new_urn(options.get("deletedWith")),
            "replaceWith": sorted(replace_with, key=canonical_string),
        }
        other_options = {name: value for name, value in options.items() if name not in references}
        return other_options | _drop_empty(references)

    def _new_urn(self, old_urn: Any) -> str:
        urn = as_string(old_urn)
        return self._new_urn_by_old.get(urn, urn)


def read_options(resource: Any) -> Tree:
    """Return the options that are set in a resource's state, under the names that programs use."""
    resource = as_mapping(resource)
    options: Tree = {
        name: sorted(as_list(resource.get(state_field)), key=canonical_string)
        for name, state_field in _UNORDERED_OPTIONS.items()
    }
    options[DEPENDS_ON] = _read_dependencies(resource)
    options["customTimeouts"] = resource.get("customTimeouts")
    options["deletedWith"] = resource.get("deletedWith")
    options["hooks"] = _drop_empty(as_mapping(resource.get("resourceHooks")))
    options = _drop_empty(options)

    # A trigger can be false or empty and still count.
    if resource.get(TRIGGER) is not None:
        options[TRIGGER] = resource[TRIGGER]
    return options


def _read_dependencies(resource: Tree) -> list[tuple[str, str]]:
    """Return pairs of property name and URN. The name is empty for the resource as a whole."""
    dependencies = {("", as_string(urn)) for urn in as_list(resource.get("dependencies"))}
    for property_name, urns in as_mapping(resource.get("propertyDependencies")).items():
        dependencies.update((property_name, as_string(urn)) for urn in as_list(urns))
    return sorted(dependencies)


def _drop_empty(mapping: Mapping[str, Any]) -> Tree:
    return {name: value for name, value in mapping.items() if value}


def _parse_declared_options(document: bytes, steps: Sequence[Step]) -> dict[str, Tree]:
    options_by_urn = {}
    for entry in as_list(load_object(document, _DOCUMENT).get("steps")):
        if get_child(entry, "op") in _OPS_WITH_NEW_STATE and get_child(entry, "newState"):
            options_by_urn[as_string(entry.get("urn"))] = read_options(entry["newState"])

    for step in steps:
        needs_entry = step.op in _OPS_WITH_NEW_STATE and step.new and not step.is_default_provider
        if needs_entry and step.urn not in options_by_urn:
            raise UnreadableOutput(_DOCUMENT, f"the new state of {step.urn}")
    return options_by_urn
