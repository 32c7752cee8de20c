"""Checks how entries use the top-level ``targets``. The document is not validated yet."""

from collections.abc import Callable, Collection, Iterator
from contextlib import suppress

from sluiceway.config.document import Node, printable, suggest_name
from sluiceway.config.variables import Reference, parse_template
from sluiceway.model.paths import Path, Segment

_GUARDS = ("tickers", "environment", "hold")
"""An entry can't override these if its target has them."""
_MAX_LISTED_NAMES = 12
_MAX_SUGGESTIONS = 20
"""Each suggestion compares a typo with every name, so only the first unknown names get one."""


class Targets:
    """The targets of one document. Problems go to ``report``, with the paths of the file."""

    def __init__(self, document: Node, report: Callable[[Path, str], None]) -> None:
        self._nodes = _get_mapping(document, "targets")
        self._report = report
        self._unknown_count = 0

    def vars(self, target: str | None) -> dict[Segment, Node]:
        return {} if target is None else _get_mapping(self._nodes[target], "vars")

    def read_entry(self, entry_path: Path, entry: Node) -> list[str]:
        """Return the valid items of an entry's ``targets``, and check the keys that they affect."""
        path = (*entry_path, "targets")
        items = entry.children["targets"]
        if not isinstance(items.data, list) or not items.data:
            self._report(path, "expected a list of targets, such as `[staging, prod]`")
            return []

        names: dict[str, None] = {}
        for index, item in items.children.items():
            if not item.is_scalar:
                self._report((*path, index), "expected the name of a target")
            elif item.source not in self._nodes:
                self._report((*path, index), self._describe_unknown_target(item.source))
            elif item.source in names:
                self._report((*path, index), "is in the list twice: keep one")
            else:
                names[item.source] = None

        self._require_target_names(entry_path, entry)
        listed_names = {item.source for item in items.children.values()}
        self.check_target_names(entry_path, entry, listed_names)
        if not _name_uses_target(entry):
            problem = (
                "must use `${target}`, because the entry has `targets`: add it, or omit `name`"
            )
            self._report((*entry_path, "name"), problem)
            return []
        return list(names)

    def check_guards(self, entry_path: Path, entry: Node, target: str) -> None:
        target_node = self._nodes[target]
        for key in _GUARDS:
            if key in entry.children and key in target_node.children:
                line = target_node.child_positions[key].line
                self._report(
                    (*entry_path, key),
                    f"is also set on the target `{printable(target)}` (line {line}), and an entry "
                    "can't override that: keep one of the two",
                )

    def check_target_names(self, entry_path: Path, entry: Node, targets: Collection[str]) -> None:
        """Check that ``destroy`` and ``unprotect`` name only the entry's own ``targets``."""
        for path, name in _list_named_targets(entry):
            if name not in targets:
                problem = f"`{printable(name)}` is not one of the entry's `targets`: fix the name"
                self._report((*entry_path, *path), problem)
        for key, addresses in _get_mapping(entry, "unprotect").items():
            if not isinstance(addresses.data, list):
                self._report((*entry_path, "unprotect", key), "expected a list of addresses")

    def reject_target_names(self, entry_path: Path, entry: Node) -> None:
        """Check that ``destroy`` and ``unprotect`` name no targets in an entry that has none."""
        if isinstance(_get_data(entry, "destroy"), list):
            problem = "is a list of targets, but the entry has no `targets`: write `destroy: true`"
            self._report((*entry_path, "destroy"), problem)
        if isinstance(_get_data(entry, "unprotect"), dict):
            problem = "names targets, but the entry has no `targets`: write a list of addresses"
            self._report((*entry_path, "unprotect"), problem)

    def _require_target_names(self, entry_path: Path, entry: Node) -> None:
        """Check that ``destroy`` and ``unprotect`` name targets, or a new one would get them too."""
        forms = (("destroy", list, "[TARGET]"), ("unprotect", dict, "{TARGET: [ADDRESS]}"))
        for key, form, example in forms:
            value = _get_data(entry, key)
            if value and not isinstance(value, form):
                problem = f"must name its targets, because the entry has them: `{key}: {example}`"
                self._report((*entry_path, key), problem)

    def _describe_unknown_target(self, name: str) -> str:
        problem = f"no target has the name `{printable(name)}`"
        self._unknown_count += 1
        if not self._nodes or self._unknown_count > _MAX_SUGGESTIONS:
            return f"{problem}: add it to `targets` at the top of the file"

        known_names = [str(known_name) for known_name in self._nodes]
        suggestion = suggest_name(name, known_names)
        ending = f"; did you mean `{printable(suggestion)}`?" if suggestion else "."
        listed = ", ".join(map(printable, known_names[:_MAX_LISTED_NAMES]))
        more = ", …" if len(known_names) > _MAX_LISTED_NAMES else ""
        return f"{problem}{ending} Known targets: {listed}{more}"


def narrow_to_target(entry: Node, target: str) -> Node:
    """Replace the forms of ``destroy`` and ``unprotect`` that name targets by the plain ones."""
    changes: dict[Segment, Node | None] = {}
    if isinstance(_get_data(entry, "destroy"), list):
        destroy = entry.children["destroy"]
        is_named = any(item.source == target for item in destroy.children.values())
        changes["destroy"] = Node(is_named, destroy.position)
    if isinstance(_get_data(entry, "unprotect"), dict):
        changes["unprotect"] = entry.children["unprotect"].children.get(target)
    return entry.with_children(changes) if changes else entry


def _list_named_targets(entry: Node) -> Iterator[tuple[Path, str]]:
    if isinstance(_get_data(entry, "destroy"), list):
        for index, item in entry.children["destroy"].children.items():
            yield ("destroy", index), item.source
    for name in _get_mapping(entry, "unprotect"):
        yield ("unprotect", name), str(name)


def _name_uses_target(entry: Node) -> bool:
    if "name" not in entry.children:
        return True
    # The substitution reports a malformed name.
    with suppress(ValueError):
        return Reference("target") in parse_template(entry.children["name"].source)
    return True


def _get_data(node: Node, key: str) -> object:
    return node.children[key].data if key in node.children else None


def _get_mapping(node: Node, key: str) -> dict[Segment, Node]:
    return node.children[key].children if isinstance(_get_data(node, key), dict) else {}
