"""Tells which root modules read each other's state through ``terraform_remote_state``, for ``init``."""

import os
import posixpath
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.opentofu.code.backends import backend_kind
from sluiceway.adapters.opentofu.code.evaluator import Scope
from sluiceway.adapters.opentofu.code.hcl import Block, Expression
from sluiceway.adapters.opentofu.code.modules import Module

_SETTINGS: dict[str, dict[str, str | None]] = {
    "s3": {"bucket": None, "key": None},
    "gcs": {"bucket": None, "prefix": ""},
    "azurerm": {"storage_account_name": None, "container_name": None, "key": None},
    "local": {"path": "terraform.tfstate"},
    "http": {"address": None},
    "consul": {"address": None, "path": None},
    "kubernetes": {"namespace": None, "secret_suffix": None},
    "pg": {"conn_str": None, "schema_name": "terraform_remote_state"},
    "oss": {"bucket": None, "key": "terraform.tfstate", "prefix": "env:"},
    "cos": {"bucket": None, "key": "terraform.tfstate", "prefix": ""},
    "oci": {"namespace": None, "bucket": None, "key": "terraform.tfstate"},
    "remote": {"organization": None, "name": None},
}
"""The settings that locate a state, with their defaults. The last one names the state, and has to be known."""

_MAX_CANDIDATES = 8


class _State(NamedTuple):
    """Where a state is. A setting that the files don't give is None."""

    kind: str
    settings: tuple[str | None, ...]

    def may_be(self, other: "_State") -> bool:
        pairs = zip(self.settings, other.settings, strict=True)
        return all(None in pair or pair[0] == pair[1] for pair in pairs)


@dataclass(slots=True)
class Dependencies:
    """The paths of the root modules whose state one reads, and what a person should check about them."""

    paths: list[str] = field(default_factory=list)
    doubts: list[str] = field(default_factory=list)


def dependencies(
    roots: Mapping[str, Module], variables: Mapping[str, Mapping[str, Expression]]
) -> dict[str, Dependencies]:
    """Return the dependencies of each of ``roots``, without circles. Both arguments are by path."""
    scopes = {path: Scope.of(module, variables[path], ".") for path, module in roots.items()}
    writers = defaultdict[_State, list[str]](list)
    for path, module in roots.items():
        settings = dict(module.backend.all_attributes()) if module.backend else {}
        if state := _state(backend_kind(module), settings, scopes[path], module.directory):
            writers[state].append(path)
    by_name = defaultdict[tuple[str, str | None], list[_State]](list)
    for state in writers:
        by_name[state.kind, state.settings[-1]].append(state)

    result = {path: Dependencies() for path in roots}
    for path, module in roots.items():
        for state in dict.fromkeys(_states_read(module, scopes[path])):
            named = by_name[state.kind, state.settings[-1]]
            similar = [] if len(named) > _MAX_CANDIDATES else list(filter(state.may_be, named))
            matches = [state] if state in writers else similar
            candidates = [
                writer
                for match in matches
                for writer in writers[match][:_MAX_CANDIDATES]
                if writer != path
            ]
            is_certain = matches == [state] and None not in state.settings and len(candidates) == 1
            _add(result[path], _nearest(candidates, path), is_certain=is_certain)
    _break_circles(result)
    return result


def _nearest(candidates: list[str], path: str) -> list[str]:
    """Return the candidates that share the longest parent directory with ``path``."""
    shared = {candidate: len(posixpath.commonpath([candidate, path])) for candidate in candidates}
    return [candidate for candidate in candidates if shared[candidate] == max(shared.values())]


def _add(dependencies: Dependencies, candidates: list[str], *, is_certain: bool) -> None:
    if len(candidates) > 1:
        dependencies.doubts.append(
            f"it may read the state of {' or '.join(candidates)}: add the right one to dependsOn"
        )
    elif candidates and candidates[0] not in dependencies.paths:
        dependencies.paths.append(candidates[0])
        doubt = "check dependsOn: it is guessed from the names of the states, whose whole location is not in the code"
        if not is_certain and doubt not in dependencies.doubts:
            dependencies.doubts.append(doubt)


def _states_read(root: Module, root_scope: Scope) -> Iterator[_State]:
    for module in root.with_local_modules():
        blocks = [
            block
            for body in module.bodies("terraform_remote_state")
            for block in body.blocks_of_type("data")
        ]
        scope = root_scope if module is root or not blocks else Scope.of(module, {}, ".")
        for block in blocks:
            if block.labels[:1] == ("terraform_remote_state",) and (
                state := _state_read(block, scope, root.directory)
            ):
                yield state


def _state_read(block: Block, scope: Scope, directory: Path) -> _State | None:
    if scope.string(block.attributes.get("workspace", ())) not in (None, "default"):
        return None  # the proposed stacks are in the default workspace
    settings = scope.entries(block.attributes.get("config", ()))
    settings |= scope.entries(settings.get("workspaces", ()))
    return _state(
        scope.string(block.attributes.get("backend", ())) or "", settings, scope, directory
    )


def _state(
    kind: str, settings: Mapping[str, Expression], scope: Scope, directory: Path
) -> _State | None:
    kind = "remote" if kind == "cloud" else kind
    values = [
        (scope.string(settings[name]) or None) if name in settings else default
        for name, default in _SETTINGS.get(kind, {}).items()
    ]
    if not values or values[-1] is None or not values[-1].isprintable():
        return None
    name = os.path.realpath(directory / values[-1]) if kind == "local" else values[-1].strip("/")
    return _State(kind, (*values[:-1], name))


def _break_circles(result: Mapping[str, Dependencies]) -> None:
    """Turn each dependency that closes a circle into a doubt: ``check`` rejects circles."""
    done: set[str] = set()
    for first in result:
        trail = {} if first in done else {first: iter(list(result[first].paths))}
        while trail:
            path, remaining = next(reversed(trail.items()))
            dependency = next(remaining, None)
            if dependency is None:
                done.add(trail.popitem()[0])
            elif dependency in trail:
                result[path].paths.remove(dependency)
                result[path].doubts.append(
                    f"it reads the state of {dependency} too, but dependsOn allows no circle"
                )
            elif dependency not in done:
                trail[dependency] = iter(list(result[dependency].paths))
