"""A stack's options as the adapter uses them, and the kubectl flags that follow from them.

``options.py`` declares and validates the same options. It needs pydantic, which is slow to import.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubernetes.ignore_differences.rules import (
    IGNORE_OPTION,
    NO_IGNORE_RULES,
    IgnoreRules,
)
from sluiceway.model.stacks import Stack

DEFAULT_MANAGER = "kubectl"
"""The field manager of a server-side apply without ``--field-manager``."""

_INVENTORY_OPTIONS = {"labels": "inventoryLabels", "annotations": "inventoryAnnotations"}


@dataclass(frozen=True, slots=True)
class KubectlTarget:
    """The options of one stack, with their defaults filled in."""

    context: str | None = None
    namespace: str | None = None
    recursive: bool = False
    prune: bool = False
    force_conflicts: bool = False
    allow_empty: bool = False
    field_manager: str | None = None
    concurrency: int | None = None
    inventory_metadata: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    """The user's ``labels`` and ``annotations`` for the inventory."""
    ignore_rules: IgnoreRules = NO_IGNORE_RULES
    wait: bool = False
    replaces_jobs: bool = False

    @classmethod
    def from_stack(cls, stack: Stack) -> "KubectlTarget":
        """Read a stack's options, which were validated when ``sluiceway.yaml`` was loaded."""
        options = stack.options
        inventory_metadata = {
            section: options[option]
            for section, option in _INVENTORY_OPTIONS.items()
            if option in options
        }
        return cls(
            context=options.get("context"),
            namespace=options.get("namespace"),
            recursive=options.get("recursive", False),
            prune=options.get("prune", False),
            force_conflicts=options.get("forceConflicts", False),
            allow_empty=options.get("allowEmpty", False),
            field_manager=options.get("fieldManager"),
            concurrency=options.get("concurrency"),
            inventory_metadata=inventory_metadata,
            ignore_rules=IgnoreRules(options.get(IGNORE_OPTION, ())),
            wait=options.get("wait", False),
            replaces_jobs="Job" in options.get("replace", ()),
        )

    @property
    def manager(self) -> str:
        """The name under which the stack owns its fields."""
        return self.field_manager or DEFAULT_MANAGER

    def context_flags(self) -> tuple[str, ...]:
        return _optional_flag("context", self.context)

    def cluster_flags(self, namespace: str | None = None) -> tuple[str, ...]:
        """Return the flags for the context and for ``namespace``, by default the stack's."""
        return self.context_flags() + _optional_flag("namespace", namespace or self.namespace)

    def apply_flags(self) -> tuple[str, ...]:
        """Return the flags that ``diff`` and ``apply`` share. Recordings depend on their order."""
        force = ("--force-conflicts",) if self.force_conflicts else ()
        return self.cluster_flags() + force + _optional_flag("field-manager", self.field_manager)

    def diff_flags(self) -> tuple[str, ...]:
        return self.apply_flags() + _optional_flag("concurrency", self.concurrency)


def should_wait(workplace: Workplace) -> bool:
    """Check whether a deploy waits. ``--wait`` and ``--no-wait`` override the stack's option.

    Whatever decides the content of a row must use ``KubectlTarget.wait`` instead, so that the
    flags don't change a hash.
    """
    if workplace.wait is not None:
        return workplace.wait
    return KubectlTarget.from_stack(workplace.stack).wait


def _optional_flag(name: str, value: str | int | None) -> tuple[str, ...]:
    return (f"--{name}={value}",) if value else ()
