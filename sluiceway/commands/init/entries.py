"""Turns proposals into the entries of ``sluiceway.yaml``.

Stacks that differ only in their environment become one entry with ``targets``. Their ids and
options stay what they would be with an entry each.
"""

import posixpath
import re
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.layout import guess_environment
from sluiceway.commands.init.proposals import Proposals

_TARGET_NAME = re.compile(r"[A-Za-z0-9._-]+")
_PATH_THAT_IS_AN_ID = re.compile(r"[A-Za-z0-9._/@+-]+")
"""An entry with ``targets`` may repeat its path as ``id``, which allows only these characters."""
_TARGET = "${target}"

_ByTarget = dict[str, Any]
"""One part of an entry, as each target has it."""


@dataclass(frozen=True, slots=True)
class Entry:
    """An item of ``stacks``, and what the user should check about it."""

    keys: dict[str, Any]
    doubts: list[str]


@dataclass
class Entries:
    """The keys ``stacks`` and ``targets``."""

    stacks: list[Entry] = field(default_factory=list)
    variables: dict[str, dict[str, str]] = field(default_factory=dict)
    """The ``vars`` of each target."""


@dataclass
class _Group:
    """Proposals that may become one entry."""

    tool: str
    proposals: dict[str, Proposal] = field(default_factory=dict)
    """By target. A proposal without a target is alone in its group, under an empty string."""

    @property
    def has_targets(self) -> bool:
        """A single stack gets a target only if its adapter has named one."""
        target, proposal = next(iter(self.proposals.items()))
        return bool(target) and (len(self.proposals) > 1 or bool(proposal.environment))


class _StacksDiffer(Exception):
    """The stacks differ in more than their environment."""


def build_entries(stacks: Proposals) -> Entries:
    entries = Entries()
    for group in _group_proposals(stacks):
        if group.has_targets:
            with suppress(_StacksDiffer):
                entries.stacks.append(_combine(group, entries.variables))
                continue
        for proposal in group.proposals.values():
            keys = _list_keys(group.tool, proposal)
            entries.stacks.append(Entry(keys, doubts=proposal.unsure.splitlines()))
    return entries


def _group_proposals(stacks: Proposals) -> Iterable[_Group]:
    groups: dict[tuple[object, ...], _Group] = {}
    for index, (tool, proposal) in enumerate(stacks):
        target = "" if proposal.path_glob else _find_target(proposal)
        key: tuple[object, ...]
        if proposal.path_glob:
            # Any one of the matches has the keys for the glob's entry.
            key = (tool, "glob", proposal.path_glob)
        elif not target:
            key = (tool, "alone", index)
        elif proposal.name:
            key = (tool, "named", proposal.path, proposal.name.removesuffix(target))
        else:
            key = (tool, "siblings", posixpath.dirname(proposal.path))
        groups.setdefault(key, _Group(tool)).proposals[target] = proposal
    return groups.values()


def _find_target(proposal: Proposal) -> str:
    """Return the environment that a stack, or else its directory, is named after."""
    if not _PATH_THAT_IS_AN_ID.fullmatch(proposal.path):
        return ""
    if proposal.environment:
        name = proposal.environment
    elif proposal.name:
        is_environment = not proposal.is_declared and guess_environment(proposal.name)
        name = proposal.name if is_environment else ""
    else:
        directory = posixpath.basename(proposal.path)
        name = directory if guess_environment(proposal.path).endswith(directory) else ""
    return name if _TARGET_NAME.fullmatch(name) else ""


def _list_keys(tool: str, proposal: Proposal) -> dict[str, Any]:
    keys = {
        "path": proposal.path_glob or proposal.path,
        "name": proposal.name,
        "tool": tool,
        "dependsOn": list(proposal.depends_on),
        "options": dict(proposal.options),
        "set": dict(proposal.settings),
    }
    return {key: value for key, value in keys.items() if value}


def _combine(group: _Group, variables: dict[str, dict[str, str]]) -> Entry:
    """Return one entry for the proposals of all targets, and add the variables that it needs."""
    proposals = group.proposals
    first_target, first = next(iter(proposals.items()))
    keys = {target: _list_keys(group.tool, proposal) for target, proposal in proposals.items()}

    # The name and the context may differ freely, so they are set aside and added back below.
    contexts = {}
    for target, target_keys in keys.items():
        target_keys.pop("name", None)
        contexts[target] = target_keys.get("options", {}).pop("context", None)
    if None in contexts.values() and any(contexts.values()):
        raise _StacksDiffer

    shared_keys = _unify(keys)
    entry = {"path": shared_keys.pop("path"), "targets": list(proposals)}
    if not first.name:
        entry["id"] = entry["path"]
    elif first.name != first_target:
        entry["name"] = first.name.removesuffix(first_target) + _TARGET
    entry.update(shared_keys)

    for target in proposals:
        variables.setdefault(target, {})
    if any(contexts.values()):
        context = _add_context_variable(contexts, variables)
        entry["options"] = {"context": context, **entry["options"]}
    return Entry(entry, _merge_doubts(proposals))


def _merge_doubts(proposals: dict[str, Proposal]) -> list[str]:
    """List each doubt once, with its targets unless it concerns them all."""
    targets_by_doubt: dict[str, list[str]] = {}
    for target, proposal in proposals.items():
        for doubt in proposal.unsure.splitlines():
            targets_by_doubt.setdefault(doubt, []).append(target)
    return [
        doubt if len(targets) == len(proposals) else f"for {', '.join(targets)}: {doubt}"
        for doubt, targets in targets_by_doubt.items()
    ]


def _add_context_variable(contexts: _ByTarget, variables: dict[str, dict[str, str]]) -> str:
    """Store each target's context in a variable, and return the reference to it."""

    def has_other_value(name: str) -> bool:
        return any(
            variables[target].get(name, value) != value for target, value in contexts.items()
        )

    name, number = "context", 1
    while has_other_value(name):
        number += 1
        name = f"context{number}"

    for target, context in contexts.items():
        variables[target][name] = context
    return f"${{{name}}}"


def _unify(parts: _ByTarget) -> Any:
    """Return the one value that expands to each target's part."""
    first, *others = parts.values()
    if any(type(other) is not type(first) for other in others):
        raise _StacksDiffer

    if isinstance(first, str):
        return _unify_strings(parts)
    if isinstance(first, dict) and all(other.keys() == first.keys() for other in others):
        return {_escape(str(key)): _unify(_select(parts, key)) for key in first}
    if isinstance(first, list) and all(len(other) == len(first) for other in others):
        return [_unify(_select(parts, index)) for index in range(len(first))]
    if all(other == first for other in others):
        return first
    raise _StacksDiffer


def _unify_strings(texts: _ByTarget) -> str:
    first_target, first = next(iter(texts.items()))
    if all(text == first for text in texts.values()):
        return _escape(first)

    # The name may also be a part of another word, as `dev` is in `devices-dev`.
    for pieces in (first.split(first_target), first.rsplit(first_target, 1)):
        if "$" not in first and all(target.join(pieces) == text for target, text in texts.items()):
            return _TARGET.join(pieces)
    raise _StacksDiffer


def _select(parts: _ByTarget, key: Any) -> _ByTarget:
    return {target: part[key] for target, part in parts.items()}


def _escape(text: str) -> str:
    return text.replace("${", "$${")
