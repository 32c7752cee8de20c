"""Sorts messages into an order that does not depend on random ids or times.

Messages are compared with their values masked. That leaves ties between messages that differ only
in an id, and breaking them arbitrarily would number the ids differently in each take. So ids are
ranked by how the rest of the take uses them, with the colour refinement that is used to compare
graphs.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Sequence
from itertools import groupby
from typing import Any, NamedTuple

from recorder.rules.runs import Message, Run
from recorder.rules.values import Pieces, Value, join_pieces
from sluiceway.adapters.recording import Numbered

SortKey = Callable[[Pieces], Any]

_Id = tuple[str, str]
"""The name of a ``Numbered`` rule, and the value that it matched."""

_REFINEMENT_ROUNDS = 6
"""Through how many other ids two ids are distinguished. A long chain would take quadratic time."""


class LocatedMessage(NamedTuple):
    """A message without its inner runs, preceded by the command line and the messages around it."""

    run_path: tuple[int, ...]
    pieces: Pieces


class _Mention(NamedTuple):
    """A place where an id appears: a message, and the position among that message's ids."""

    message: int
    position: int


def list_messages(
    message: Message, run_path: tuple[int, ...], prefix: Pieces
) -> Iterator[LocatedMessage]:
    """Yield the messages inside ``message`` at any depth, each preceded by ``prefix``."""
    runs = [piece for piece in message if isinstance(piece, Run)]
    for index, run in enumerate(runs):
        inner_path = (*run_path, index)
        for inner in run.messages:
            pieces = prefix + [piece for piece in inner if not isinstance(piece, Run)]
            yield LocatedMessage(inner_path, pieces)
            # The path already identifies the only message of a run.
            inner_prefix = pieces if len(run.messages) > 1 else prefix
            yield from list_messages(inner, inner_path, inner_prefix)


def sort_runs(message: Message, key: SortKey) -> Pieces:
    """Return ``message`` flattened, with each run sorted by ``key``, innermost runs first."""
    pieces: Pieces = []
    for piece in message:
        if isinstance(piece, Run):
            sorted_messages = sorted((sort_runs(inner, key) for inner in piece.messages), key=key)
            for inner_pieces, gap in zip(sorted_messages, piece.gaps, strict=True):
                pieces += inner_pieces + sort_runs(gap, key)
        else:
            pieces.append(piece)
    return pieces


def build_sort_key(messages: Sequence[LocatedMessage]) -> SortKey:
    """Return the key to sort messages by, given all messages of a take."""
    ranks = _rank_ids(messages)

    def key(pieces: Pieces) -> tuple[str, list[int]]:
        return _mask_values(pieces), [ranks.get(id_, 0) for id_ in _list_ids(pieces)]

    return key


def _rank_ids(messages: Sequence[LocatedMessage]) -> dict[_Id, int]:
    """Give each id a distinct rank that follows from how it is used, not from its value."""
    ids_by_message = {index: _list_ids(message.pieces) for index, message in enumerate(messages)}
    mentions: dict[_Id, list[_Mention]] = defaultdict(list)
    for message_index, ids in ids_by_message.items():
        for position, id_ in enumerate(ids):
            mentions[id_].append(_Mention(message_index, position))

    message_classes, id_classes = _classify(messages, ids_by_message, mentions)

    # Ids of one class are interchangeable, provided that the ids next to them are exchanged too.
    # So after an id is ranked, the ids that share a message with it are ranked next.
    class_sizes = Counter(id_classes.values())
    stack = sorted(
        id_classes, key=lambda id_: (class_sizes[id_classes[id_]], id_classes[id_]), reverse=True
    )
    ranks: dict[_Id, int] = {}
    while stack:
        id_ = stack.pop()
        if id_ in ranks:
            continue
        ranks[id_] = len(ranks)
        for mention in sorted(
            mentions[id_],
            key=lambda mention: (message_classes[mention.message], mention.position),
            reverse=True,
        ):
            stack += reversed(ids_by_message.pop(mention.message, []))
    return ranks


def _classify(
    messages: Sequence[LocatedMessage],
    ids_by_message: dict[int, list[_Id]],
    mentions: dict[_Id, list[_Mention]],
) -> tuple[dict[int, int], dict[_Id, int]]:
    """Return a class number for each message and for each id.

    Two ids are in one class if they appear at the same positions in messages of the same classes.
    Two messages are in one class if they have the same run and text, and ids of the same classes.
    """
    message_classes = _number_by_value(
        {
            index: (message.run_path, _mask_values(message.pieces))
            for index, message in enumerate(messages)
        }
    )
    id_classes: dict[_Id, int] = {}
    for _ in range(_REFINEMENT_ROUNDS):
        id_signatures = {}
        for id_, places in mentions.items():
            id_signatures[id_] = sorted(
                (message_classes[place.message], place.position) for place in places
            )
        id_classes = _number_by_value(id_signatures)

        message_signatures = {}
        for index, ids in ids_by_message.items():
            message_signatures[index] = (message_classes[index], [id_classes[id_] for id_ in ids])
        message_classes = _number_by_value(message_signatures)
    return message_classes, id_classes


def _number_by_value(mapping: dict[Any, Any]) -> dict[Any, int]:
    """Replace each value by its rank among the distinct values."""
    sorted_keys = sorted(mapping, key=mapping.__getitem__)
    numbers = {}
    for rank, (_, keys) in enumerate(groupby(sorted_keys, mapping.__getitem__)):
        numbers.update(dict.fromkeys(keys, rank))
    return numbers


def _mask_values(pieces: Pieces) -> str:
    return join_pieces(pieces, lambda value: f"<{value.rule.name}>" if value.rule else value.text)


def _list_ids(pieces: Pieces) -> list[_Id]:
    return [
        (piece.rule.name, piece.text)
        for piece in pieces
        if isinstance(piece, Value) and isinstance(piece.rule, Numbered)
    ]
