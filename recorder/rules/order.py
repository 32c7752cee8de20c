"""Finds the messages that come in any order, and gives them an order that no id or time has a say in."""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Sequence
from itertools import groupby
from operator import itemgetter
from typing import Any

from recorder.rules.values import Pieces, Value, joined, spans
from sluiceway.adapters.recording import AnyOrder, Numbered

_Id = tuple[str, str]

_DEPTH = 6
"""Through how many other ids two ids are told apart. Without a limit, a long chain would take quadratic time."""


def runs(text: str, rules: Sequence[AnyOrder]) -> Iterator[list[str]]:
    """Cut ``text``, which ends with a line break, into runs of messages. The messages of a run may change places."""
    if not rules:
        yield [text]
        return
    rule, *others = rules
    for matched, parts in groupby(_parts(text, rule.lines), itemgetter(0)):
        texts = [part for _, part in parts]
        yield from [_grouped(texts, rule.group)] if matched else runs(texts[0], others)


def _parts(text: str, lines: str) -> Iterator[tuple[bool, str]]:
    """Yield the messages (True) and what stands between them (False)."""
    pattern, end = re.compile(lines, re.MULTILINE), 0
    while (found := pattern.search(text, end)) and found.start() < len(text):
        start = text.rfind("\n", 0, found.start()) + 1
        if start > end:
            yield False, text[end:start]
        end = text.index("\n", max(found.start(), found.end() - 1)) + 1
        yield True, text[start:end]
    if end < len(text):
        yield False, text[end:]


def _grouped(messages: list[str], group: str | None) -> list[str]:
    groups: dict[str | int, list[str]] = defaultdict(list)
    for index, message in enumerate(messages):
        span = next(spans(group, message), None) if group else None
        groups[message[slice(*span)] if span else index].append(message)
    return ["".join(each) for each in groups.values()]


def sort_key(messages: Sequence[tuple[tuple[int, ...], Pieces]]) -> Callable[[Pieces], tuple[str, list[int]]]:
    """Return what to sort messages by, given all messages of a take, each with the place of its run.

    Messages that differ only by an id are told apart by what the rest of the take says of that id.
    """
    ranks = _ranks([(place, _masked(it)) for place, it in messages], [_ids(it) for _, it in messages])
    return lambda pieces: (_masked(pieces), [ranks[each] for each in _ids(pieces)])


def _masked(pieces: Pieces) -> str:
    return joined(pieces, lambda value: f"<{value.rule.name}>" if value.rule else value.text)


def _ids(pieces: Pieces) -> list[_Id]:
    return [(it.rule.name, it.text) for it in pieces if isinstance(it, Value) and isinstance(it.rule, Numbered)]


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
        roles = _ranked({each: sorted((kinds[message], at) for message, at in its) for each, its in uses.items()})
        kinds = _ranked({message: (kind, [roles[it] for it in mentions[message]]) for message, kind in kinds.items()})
    # Ids of one role can change places, as long as those that stand beside them go along: these are ranked next.
    alike, unread = Counter(roles.values()), dict(enumerate(mentions))
    waiting = sorted(roles, key=lambda each: (alike[roles[each]], roles[each]), reverse=True)
    ranks: dict[_Id, int] = {}
    while waiting:
        if (each := waiting.pop()) not in ranks:
            ranks[each] = len(ranks)
            for message, _ in sorted(uses[each], key=lambda use: (kinds[use[0]], use[1]), reverse=True):
                waiting += reversed(unread.pop(message, []))
    return ranks


def _ranked(values: dict[Any, Any]) -> dict[Any, int]:
    """Return the rank of each value in its place, the same for equal ones."""
    equals = groupby(sorted(values, key=values.__getitem__), values.__getitem__)
    return {key: rank for rank, (_, keys) in enumerate(equals) for key in keys}
