"""Summarises a plan from the messages of ``plan -json``.

Only ``show -json`` has the whole plan, but with a large provider it takes nearly as long as
``plan``. The outline often makes it unnecessary. Any message that we don't understand means that
the plan may not be empty.
"""

from collections import Counter

from sluiceway.adapters.json_trees import Tree, as_mapping, as_string, get_child

DESTRUCTIVE_ACTIONS = ("delete", "replace")

_CHANGING_ACTIONS = frozenset(
    {"create", "update", "move", "import", "remove", "forget", *DESTRUCTIVE_ACTIONS}
)

# These message types say nothing about the result. During a plan, `apply_` reads a data source.
_PROGRESS_PREFIXES = ("version", "refresh_", "apply_", "ephemeral_", "state_lock_")


class PlanOutline:
    """What the messages of one plan reveal about it."""

    def __init__(self) -> None:
        self.has_changes = False
        self.has_drift = False
        """Whether the refresh found an object that differs from the state."""
        self.destructive_steps: Counter[tuple[str, str]] = Counter()
        """Counts deletes and replaces by action and address.

        A pair can repeat, because a deposed object has the address of its resource.
        """
        self._has_summary = False
        self._needs_show = False

    @property
    def is_empty(self) -> bool:
        """Whether the plan certainly has no change and no diagnostic.

        The exit code can't prove that: it misses an output that becomes sensitive.
        """
        return self._has_summary and not self.has_changes and not self._needs_show

    def add_message(self, message: Tree) -> None:
        message_type = as_string(message.get("type"))
        if message_type == "planned_change":
            change = as_mapping(message.get("change"))
            address = as_string(get_child(change.get("resource"), "addr"))
            self._add_action(as_string(change.get("action")), address)
        elif message_type == "outputs":
            for output in as_mapping(message.get("outputs")).values():
                self._add_action(as_string(get_child(output, "action")))
        elif message_type == "change_summary":
            self._add_summary(as_mapping(message.get("changes")))
        elif message_type == "resource_drift":
            self.has_drift = True
        elif not message_type.startswith(_PROGRESS_PREFIXES):
            self._needs_show = True

    def _add_action(self, action: str, address: str = "") -> None:
        """Record the action of an object or, without an ``address``, of an output."""
        if action in _CHANGING_ACTIONS:
            self.has_changes = True
        elif action != "noop" or address:
            self._needs_show = True

        if address and action in DESTRUCTIVE_ACTIONS:
            self.destructive_steps[action, address] += 1

    def _add_summary(self, summary: Tree) -> None:
        self._has_summary = summary.get("operation") == "plan"
        counts = [count for name, count in summary.items() if name != "operation"]
        if any(count != "0" for count in counts):
            self._needs_show = True
