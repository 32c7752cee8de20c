"""Finds the protected objects that a row would destroy, or move out of their protection."""

import json
from collections.abc import Iterator
from itertools import product
from typing import NamedTuple

from sluiceway.model.changes import Change
from sluiceway.model.facts import Facts
from sluiceway.model.globs import name_matches
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Rules, Stack
from sluiceway.model.text import join_names

_MAX_DESCRIBED_LOSSES = 5
_MAX_SUGGESTED_ADDRESSES = 20
_NO_FACTS = Facts(is_first_deploy=True)


class _Loss(NamedTuple):
    """A protected object that a deploy would destroy, or move out of its protection."""

    address: str
    """What ``unprotect`` has to list in order to allow it."""
    description: str


def explain_protected_losses(row: Row, stack: Stack) -> str:
    """Return a note that names what ``protect`` forbids and how to allow it, or an empty string."""
    rules = stack.rules
    if not rules.protect:
        return ""
    facts = row.facts or _NO_FACTS
    losses = [*_find_direct_losses(row, facts, rules), *_find_collateral_losses(facts, rules)]
    if not losses:
        return ""

    described = join_names([loss.description for loss in losses], _MAX_DESCRIBED_LOSSES)
    addresses = list(dict.fromkeys(loss.address for loss in losses))
    return f"Protected: a deploy would {described}. {_suggest_unprotect(addresses, stack)}"


def _suggest_unprotect(addresses: list[str], stack: Stack) -> str:
    value = json.dumps(addresses[:_MAX_SUGGESTED_ADDRESSES], ensure_ascii=False)
    if stack.target:
        value = f"{{{json.dumps(stack.target)}: {value}}}"
    entry = "a new entry for this stack alone" if stack.path_glob else "the stack's entry"

    advice = f"If that is intended, add `unprotect: {value}` to {entry}."
    if len(addresses) > _MAX_SUGGESTED_ADDRESSES:
        advice += f" The next preview lists more of the {len(addresses)} addresses."
    return advice


def explain_stale_unprotect(row: Row, rules: Rules) -> str:
    """Return a note for the items of ``unprotect`` that match nothing, or an empty string."""
    if not rules.unprotect:
        return ""

    known_addresses: set[str | None] = set(row.footprint.addresses)
    for change in row.changes_and_drift:
        known_addresses.update((change.address, change.previous_address))
    for address, objects in (row.facts or _NO_FACTS).collateral.items():
        known_addresses.add(address)
        known_addresses.update(obj.address for obj in objects or ())

    stale = [address for address in rules.unprotect if address not in known_addresses]
    if not stale:
        return ""
    return (
        f"`unprotect` matches nothing in this row: {join_names(stale)}. Remove what is no longer "
        "needed, or a later object at that address will have no protection."
    )


def is_protected(rules: Rules, *names: str | None) -> bool:
    """Check whether a glob of ``protect`` matches one of an object's types or addresses."""
    pairs = product(rules.protect, filter(None, names))
    return any(name_matches(glob, name) for glob, name in pairs)


def is_change_protected(change: Change, facts: Facts, rules: Rules) -> bool:
    """Check whether the change's object is protected before or after the deploy."""
    previous_type = facts.previous_types.get(change.address)
    return is_protected(rules, change.type, change.address, previous_type, change.previous_address)


def _find_direct_losses(row: Row, facts: Facts, rules: Rules) -> Iterator[_Loss]:
    allowed = set(rules.unprotect)
    for change in row.changes:
        is_destroyed = change.op in ("delete", "replace")
        if not is_destroyed and change.previous_address is None:
            continue
        if change.address in allowed or change.previous_address in allowed:
            continue
        if not is_change_protected(change, facts, rules):
            continue

        if is_destroyed:
            yield _Loss(change.address, f"{change.op} {change.address}")
        elif change.previous_address and not is_protected(rules, change.type, change.address):
            move = f"move {change.previous_address} out of its protection, to {change.address}"
            yield _Loss(change.previous_address, move)


def _find_collateral_losses(facts: Facts, rules: Rules) -> Iterator[_Loss]:
    allowed = set(rules.unprotect)
    for address, objects in facts.collateral.items():
        if objects is None and address not in allowed:
            yield _Loss(address, f"delete what goes along with {address} (which can't be read)")
        for obj in objects or ():
            if obj.address not in allowed and is_protected(rules, obj.type, obj.address):
                cause = "" if obj.address == address else f" along with {address}"
                yield _Loss(obj.address, f"delete {obj.address}{cause}")
