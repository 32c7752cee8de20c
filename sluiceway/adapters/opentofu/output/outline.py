"""What the messages of ``plan -json`` tell of a plan. With a large provider ``show`` costs nearly another plan."""

from collections import Counter

from sluiceway.adapters.json_trees import Tree, as_mapping, as_string, get_child

DESTRUCTIVE = ("delete", "replace")

_CHANGING = frozenset({"create", "update", "move", "import", "remove", "forget", *DESTRUCTIVE})
_PROGRESS = ("version", "refresh_", "apply_", "ephemeral_", "state_lock_")
"""How the types of messages start that say nothing about the result. In a plan, ``apply_`` reads a data source."""


class Outline:
    """Collects the messages of one plan."""

    def __init__(self) -> None:
        self.has_changes = False
        self.has_drift = False
        """Whether the refresh found any object other than the state had it."""
        self.destructive: Counter[tuple[str, str]] = Counter()
        """The action and address of each delete and replace. A deposed object has the address of its resource."""
        self._has_summary = False
        self._has_more = False

    @property
    def is_empty(self) -> bool:
        """Whether the messages prove that the plan has no change and no diagnostic. The exit code does not."""
        return self._has_summary and not self.has_changes and not self._has_more

    def take(self, message: Tree) -> None:
        """Take one message. One that is not understood leaves the question to ``show``."""
        kind = as_string(message.get("type"))
        if kind == "planned_change":
            change = message.get("change")
            self._take_action(
                as_string(get_child(change, "action")),
                as_string(get_child(get_child(change, "resource"), "addr")),
            )
        elif kind == "outputs":
            for output in as_mapping(message.get("outputs")).values():
                self._take_action(as_string(get_child(output, "action")))
        elif kind == "change_summary":
            counts = as_mapping(message.get("changes"))
            self._has_summary = counts.get("operation") == "plan"
            self._has_more |= any(
                count != "0" for name, count in counts.items() if name != "operation"
            )
        elif kind == "resource_drift":
            self.has_drift = True
        elif not kind.startswith(_PROGRESS):
            self._has_more = True

    def _take_action(self, action: str, address: str = "") -> None:
        if action in _CHANGING:
            self.has_changes = True
        elif action != "noop" or address:
            self._has_more = True
        if address and action in DESTRUCTIVE:
            self.destructive[action, address] += 1
