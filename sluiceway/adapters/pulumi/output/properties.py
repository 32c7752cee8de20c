"""The properties of resources: which are secret, which are not known yet, and the paths that providers write."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import cycle
from typing import Any, NamedTuple

import yaml

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.json_trees import MAX_DEPTH, child_keys, get_child, load_object
from sluiceway.adapters.pulumi.output.events import SECRET, Step
from sluiceway.job_log.masking import Masker
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, get_at_path

SIGNATURE = "4dabf18193072939515e22adb298388d"
"""The key of a map that stands for something else: a secret, an asset, a resource."""
UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
"""Stands for a value that is known only when deployed."""
EXPORTED = "@isPulumiResource"
"""A key that a whole resource among the stack's outputs has, in a preview only."""

_NESTED = (dict, list)
_STATES = 4
"""The trees of a step: inputs and outputs, old and new."""
_WIDEST = 150
"""The bytes of a line of a value that Pulumi's diff prints."""
_FILTERED = "[secret]"
"""What the engine puts in the place of a secret of the config, within any text."""
_SEGMENT = re.compile(
    r'\.?\["(?P<quoted>.*?)"\](?=\Z|[.\[])|\.?\[(?P<index>[0-9]{1,9})\]|\.?(?P<name>[^.\[]+)',
    re.DOTALL,
)


def is_marked(node: Any) -> bool:
    """Tell whether a node stands for a secret."""
    return bool(get_child(node, SIGNATURE) == SECRET)


def nodes(tree: Any, at: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield each scalar and each secret of a tree, after its path."""
    if is_marked(tree) or not isinstance(tree, dict | list):
        yield at, tree
    else:
        for key in child_keys(tree):
            yield from nodes(get_child(tree, key), (*at, key))


def marks(tree: Any) -> set[Path]:
    """Return the paths of a tree's secrets. Asked of every state of a large stack, so it visits no scalar."""
    found: set[Path] = set()
    todo: list[tuple[Path, Any]] = [((), tree)] if isinstance(tree, dict | list) else []
    while todo:
        path, node = todo.pop()
        if type(node) is dict and node.get(SIGNATURE) == SECRET:
            found.add(path)
        else:
            below = node.items() if type(node) is dict else enumerate(node)
            todo += [((*path, key), it) for key, it in below if type(it) in _NESTED]
    return found


def texts(tree: Any) -> Iterator[str]:
    """Yield the texts and numbers of a tree that are plain and known."""
    return (str(node) for _, node in nodes(tree) if isinstance(node, str) and not is_withheld(node))


def is_withheld(tree: Any) -> bool:
    """Tell whether some of a value is not printed: it is secret, or not known yet."""
    return any(
        is_marked(it) or (isinstance(it, str) and (UNKNOWN in it or _FILTERED in it))
        for _, it in nodes(tree)
    )


def is_hidden(tree: Any) -> bool:
    """Tell whether some of a value is not printed because it is secret."""
    return any(
        is_marked(node) or (isinstance(node, str) and _FILTERED in node) for _, node in nodes(tree)
    )


def holds_resource(tree: Any) -> bool:
    """Tell whether a stack output holds a resource that is exported as a whole."""
    return any(EXPORTED in path for path, _ in nodes(tree))


def has_unknown(tree: Any) -> bool:
    """Tell whether some of a value is not known yet."""
    return any(node == UNKNOWN for _, node in nodes(tree))


def surely_differ(old: Any, new: Any) -> bool:
    """Tell whether two values differ, whatever the unknown parts of the new one turn out to be."""
    if isinstance(old, dict) and isinstance(new, dict):
        return old.keys() != new.keys() - {EXPORTED} or any(
            surely_differ(old[key], new[key]) for key in old
        )
    if isinstance(old, list) and isinstance(new, list):
        return len(old) != len(new) or any(map(surely_differ, old, new))
    return new != UNKNOWN and (type(old) is not type(new) or old != new)


class Key(NamedTuple):
    """A provider's path as a row has it. ``path`` leads to its value; None where that is secret, or not found."""

    written: str
    path: Path | None


class Secrets:
    """What is secret in some steps. A provider may hand a secret back unmarked, so a mark in any state counts."""

    def __init__(self, steps: Sequence[Step], of_the_config: Iterable[str] = ()) -> None:
        self._trees: dict[str, list[Any]] = defaultdict(list)
        self._marks: dict[str, set[Path]] = defaultdict(set)
        self.marked_steps = [step for step in steps if step.has_marks]
        for step in steps:
            trees = self._trees[step.urn]
            for tree in (
                side.get(part) for side in (step.old, step.new) for part in ("inputs", "outputs")
            ):
                # most states are the same, in both events of a step
                if tree not in trees[-_STATES:]:
                    trees.append(tree)
                    self._marks[step.urn].update(marks(tree) if step.has_marks else ())
        self._above = {
            (urn, path[:end])
            for urn, own in self._marks.items()
            for path in own
            for end in range(len(path))
        }
        self.any_mark = bool(self._above)
        self.unmarked = {
            found
            for urn, marked in self._marks.items()
            for path in marked
            for tree in self._trees[urn]
            for found in texts(get_at_path(tree, path))
        }
        """The secrets that stand there in the clear."""
        self._known = Masker()
        self._known.add((*self.unmarked, *of_the_config))

    def as_in_a_diff(self, of_the_state: Iterable[str]) -> Iterator[str]:
        """Yield the pieces that Pulumi's diff prints of the texts that hold a secret without its mark.

        It cuts long lines short, and takes JSON and YAML apart, so the whole secret is not there to be masked.
        """
        known = Masker()
        known.add((*self.unmarked, *of_the_state))
        plain = {found for trees in self._trees.values() for tree in trees for found in texts(tree)}
        for holder in filter(known.contains_secret, plain):
            values = list(_values_in(holder))
            lines = (
                line.encode(errors="replace") for it in (holder, *values) for line in it.split("\n")
            )
            yield from values
            yield from (
                line[:_WIDEST].decode(errors="ignore") for line in lines if len(line) > _WIDEST
            )

    def in_value(self, node: Any) -> bool:
        """Tell whether a value may not be shown."""
        return is_withheld(node) or (isinstance(node, str) and self._known.contains_secret(node))

    def key(self, urn: str, written: str) -> Key:
        """Return a path of the resource ``urn`` without the dot that some providers put before ``[``.

        The keys of a secret map are secret, so it ends at a mark. It also ends where it can't be followed while there
        is a mark further down: not every provider quotes the dots in a key.
        """
        marked, here = self._marks.get(urn, set()), self._trees.get(urn, [])
        kept, path, lost = "", tuple[Segment, ...](), False
        for part, segment in _segments(written):
            below = [
                it for it in (get_at_path(node, (segment,)) for node in here) if it is not MISSING
            ]
            is_blind = not below and (urn, path) in self._above
            if path and (path in marked or is_blind or self._known.contains_secret(str(segment))):
                return Key(kept, None)
            kept, path, here, lost = kept + part, (*path, segment), below, lost or not below
        return Key(kept, None if lost or path in marked else path)


def _values_in(document: str) -> Iterator[str]:
    """Yield the values of a map or list in JSON or YAML, as far as the text is one."""
    with suppress(UnreadableOutput):
        yield from texts(load_object(f'{{"":{document}}}', ""))
        return
    is_value: list[Iterator[bool]] = []
    with suppress(yaml.YAMLError, UnicodeError):
        for event in yaml.parse(document, yaml.CBaseLoader):
            if isinstance(event, yaml.CollectionEndEvent):
                is_value.pop()
            elif isinstance(event, yaml.NodeEvent) and is_value and next(is_value[-1]):
                yield from [event.value] if isinstance(event, yaml.ScalarEvent) else []
            if isinstance(event, yaml.CollectionStartEvent):
                is_value.append(cycle((isinstance(event, yaml.SequenceStartEvent), True)))
            if len(is_value) > MAX_DEPTH:  # the parser's time grows with the square of the depth
                return


def _segments(written: str) -> Sequence[tuple[str, Segment]]:
    """Return each part of a path, with the key or index that it stands for."""
    found: list[tuple[str, Segment]] = []
    at = 0
    while match := _SEGMENT.match(written, at):
        at = match.end()
        if match["name"] is not None:
            found.append((match[0], match["name"]))
        else:
            segment = int(match["index"]) if match["index"] else match["quoted"].replace('\\"', '"')
            found.append((match[0].removeprefix("."), segment))
    return [*found, (written[at:], written[at:])] if written[at:] else found
