"""Gives messages an order that no id or time has a say in."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Sequence
from itertools import groupby
from typing import Any

from recorder.rules.runs import Message, Run
from recorder.rules.values import Pieces, Value, joined
from sluiceway.adapters.recording import Numbered

_Id = tuple[str, str]

_DEPTH = 6
"""Through how many other ids two ids are told apart. Without a limit, a long chain would take quadratic time."""


def placed(
    message: Message, place: tuple[int, ...], whose: Pieces
) -> Iterator[tuple[tuple[int, ...], Pieces]]:
    """Yield all messages inside ``message`` with the place of their run, each behind what tells ``whose`` it is."""
    for index, run in enumerate(piece for piece in message if isinstance(piece, Run)):
        for inner in run.messages:
            own = [*whose, *(piece for piece in inner if not isinstance(piece, Run))]
            yield (*place, index), own
            yield from placed(inner, (*place, index), own if len(run.messages) > 1 else whose)


def in_order(message: Message, key: Callable[[Pieces], Any]) -> Pieces:
    """Return ``message`` with each of its runs sorted by ``key``, the innermost first."""
    pieces: Pieces = []
    for piece in message:
        if isinstance(piece, Run):
            inner = sorted((in_order(each, key) for each in piece.messages), key=key)
            for each, gap in zip(inner, piece.gaps, strict=True):
                pieces += each + in_order(gap, key)
        else:
            pieces.append(piece)
    return pieces


def sort_key(
    messages: Sequence[tuple[tuple[int, ...], Pieces]],
) -> Callable[[Pieces], tuple[str, list[int]]]:
    """Return what to sort messages by, given all messages of a take, each with the place of its run.

    Messages that differ only by an id are told apart by what the rest of the take says of that id.
    """
    ranks = _ranks(
        [(place, _masked(it)) for place, it in messages], [_ids(it) for _, it in messages]
    )
    return lambda pieces: (_masked(pieces), [ranks.get(each, 0) for each in _ids(pieces)])


def _masked(pieces: Pieces) -> str:
    return joined(pieces, lambda value: f"<{value.rule.name}>" if value.rule else value.text)


def _ids(pieces: Pieces) -> list[_Id]:
    return [
        (it.rule.name, it.text)
        for it in pieces
        if isinstance(it, Value) and isinstance(it.rule, Numbered)
    ]


def _ranks(contexts: list[Any], mentions: list[list[_Id]]) -> dict[_Id, int]:
    """Rank ids by their role. For each message, ``mentions`` has its ids and ``contexts`` all else about it.

    An id's role is the kinds of messages it stands in, and a message's kind includes the roles of its ids.
    """
    uses = defaultdict(list)
    for message, ids in enumerate(mentions):
        for position, each in enumerate(ids):
            uses[each].append((message, position))
    kinds = _ranked(dict(enumerate(contexts)))
    for _ in range(_DEPTH):
        roles = _ranked(
            {
                each: sorted((kinds[message], at) for message, at in its)
                for each, its in uses.items()
            }
        )
        kinds = _ranked(
            {
                message: (kind, [roles[it] for it in mentions[message]])
                for message, kind in kinds.items()
            }
        )
    # Ids of one role can change places, as long as those that stand beside them go along: these are ranked next.
    alike, unread = Counter(roles.values()), dict(enumerate(mentions))
    waiting = sorted(roles, key=lambda each: (alike[roles[each]], roles[each]), reverse=True)
    ranks: dict[_Id, int] = {}
    while waiting:
        if (each := waiting.pop()) not in ranks:
            ranks[each] = len(ranks)
            for message, _ in sorted(
                uses[each], key=lambda use: (kinds[use[0]], use[1]), reverse=True
            ):
                waiting += reversed(unread.pop(message, []))
    return ranks


def _ranked(values: dict[Any, Any]) -> dict[Any, int]:
    """Return the rank of each value in its place, the same for equal ones."""
    equals = groupby(sorted(values, key=values.__getitem__), values.__getitem__)
    return {key: rank for rank, (_, keys) in enumerate(equals) for key in keys}
