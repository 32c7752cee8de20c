"""Finds which root modules read each other's state, so that ``init`` can propose ``dependsOn``.

A module reads another state through the data source ``terraform_remote_state``, which repeats the
backend settings of that state. These are matched against the backends of all root modules.
"""

import os
import posixpath
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.opentofu.code.backends import get_backend_type
from sluiceway.adapters.opentofu.code.evaluator import Evaluator
from sluiceway.adapters.opentofu.code.hcl import Block, Expression
from sluiceway.adapters.opentofu.code.modules import Module

# The settings that locate a state, with their defaults, by type of backend. The last setting is
# the name of the state, and has to be known for a match.
_STATE_SETTINGS: dict[str, dict[str, str | None]] = {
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

_MAX_CANDIDATES = 8

_GUESS_DOUBT = (
    "check dependsOn: it is guessed from the names of the states, because the code does not give "
    "their full location"
)


@dataclass(slots=True)
class Dependencies:
    """The root modules whose state a module reads, and what the user should check about them."""

    paths: list[str] = field(default_factory=list)
    doubts: list[str] = field(default_factory=list)

    def add(self, candidates: list[str], *, is_certain: bool) -> None:
        """Record the owner of a state that is read, or a doubt if there are several candidates."""
        if len(candidates) > 1:
            names = " or ".join(candidates)
            self.doubts.append(f"it may read the state of {names}: add the right one to dependsOn")
        elif candidates and candidates[0] not in self.paths:
            self.paths.append(candidates[0])
            if not is_certain and _GUESS_DOUBT not in self.doubts:
                self.doubts.append(_GUESS_DOUBT)


class _State(NamedTuple):
    """The location of a state."""

    backend_type: str
    container: tuple[str | None, ...]
    """The settings other than the name, such as the bucket. An unknown setting is None."""
    name: str

    def may_share_container(self, other: "_State") -> bool:
        pairs = zip(self.container, other.container, strict=True)
        return all(first is None or second is None or first == second for first, second in pairs)


class _StateOwners:
    """The paths of the root modules that write each state."""

    def __init__(self) -> None:
        self._owners: dict[_State, list[str]] = {}
        self._states_by_name = defaultdict[tuple[str, str], list[_State]](list)

    def add(self, state: _State, path: str) -> None:
        if state not in self._owners:
            self._owners[state] = []
            self._states_by_name[state.backend_type, state.name].append(state)
        self._owners[state].append(path)

    def find_candidates(self, state: _State) -> list[str]:
        """Return the owners of this state, or else those of the states that it could be."""
        if state in self._owners:
            return self._owners[state][:_MAX_CANDIDATES]

        same_name = self._states_by_name[state.backend_type, state.name]
        if len(same_name) > _MAX_CANDIDATES:
            return []
        candidates = []
        for other in filter(state.may_share_container, same_name):
            candidates += self._owners[other][:_MAX_CANDIDATES]
        return candidates

    def has_exact_match(self, state: _State) -> bool:
        return state in self._owners and None not in state.container


def find_dependencies(
    root_modules: Mapping[str, Module], variables: Mapping[str, Mapping[str, Expression]]
) -> dict[str, Dependencies]:
    """Return the dependencies of each root module, without cycles. All mappings are by path."""
    evaluators = {}
    owners = _StateOwners()
    for path, module in root_modules.items():
        evaluators[path] = Evaluator.for_module(module, variables[path], root_path=".")
        settings = dict(module.backend.all_attributes()) if module.backend else {}
        state = _locate_state(
            get_backend_type(module), settings, evaluators[path], module.directory
        )
        if state is not None:
            owners.add(state, path)

    dependencies = {path: Dependencies() for path in root_modules}
    for path, module in root_modules.items():
        for state in dict.fromkeys(_find_states_read(module, evaluators[path])):
            candidates = [owner for owner in owners.find_candidates(state) if owner != path]
            is_certain = owners.has_exact_match(state) and len(candidates) == 1
            dependencies[path].add(_select_nearest(candidates, path), is_certain=is_certain)

    _break_cycles(dependencies)
    return dependencies


def _find_states_read(root_module: Module, root_evaluator: Evaluator) -> Iterator[_State]:
    """Yield the states that a root module and its local modules read."""
    for module in root_module.with_local_modules():
        blocks = list(_find_remote_state_blocks(module))
        if not blocks:
            continue

        if module is root_module:
            evaluator = root_evaluator
        else:
            evaluator = Evaluator.for_module(module, {}, root_path=".")
        for block in blocks:
            state = _locate_remote_state(block, evaluator, root_module.directory)
            if state is not None:
                yield state


def _find_remote_state_blocks(module: Module) -> Iterator[Block]:
    for body in module.bodies("terraform_remote_state"):
        for block in body.blocks_of_type("data"):
            if block.labels and block.labels[0] == "terraform_remote_state":
                yield block


def _locate_remote_state(block: Block, evaluator: Evaluator, directory: Path) -> _State | None:
    # All proposed stacks are in the default workspace.
    workspace = evaluator.evaluate_exactly(block.attributes.get("workspace", ()))
    if workspace not in (None, "default"):
        return None

    settings = evaluator.read_object(block.attributes.get("config", ()))
    settings |= evaluator.read_object(settings.get("workspaces", ()))
    backend_type = evaluator.evaluate_exactly(block.attributes.get("backend", ())) or ""
    return _locate_state(backend_type, settings, evaluator, directory)


def _locate_state(
    backend_type: str, settings: Mapping[str, Expression], evaluator: Evaluator, directory: Path
) -> _State | None:
    """Return the state that backend settings describe, or None if its name is unknown."""
    # The state of a cloud block is read through the remote backend.
    if backend_type == "cloud":
        backend_type = "remote"
    if backend_type not in _STATE_SETTINGS:
        return None

    values = []
    for setting, default in _STATE_SETTINGS[backend_type].items():
        if setting in settings:
            values.append(evaluator.evaluate_exactly(settings[setting]) or None)
        else:
            values.append(default)

    *container, name = values
    if name is None or not name.isprintable():
        return None
    name = os.path.realpath(directory / name) if backend_type == "local" else name.strip("/")
    return _State(backend_type, tuple(container), name)


def _select_nearest(candidates: list[str], path: str) -> list[str]:
    """Return the candidates that share the longest parent directory with ``path``."""
    shared_length = {other: len(posixpath.commonpath([other, path])) for other in candidates}
    longest = max(shared_length.values(), default=0)
    return [other for other in candidates if shared_length[other] == longest]


def _break_cycles(dependencies: Mapping[str, Dependencies]) -> None:
    """Turn each dependency that closes a cycle into a doubt, because ``check`` rejects cycles."""
    finished: set[str] = set()
    for start in dependencies:
        if start in finished:
            continue

        # A depth-first search. Each module on the trail maps to its unvisited dependencies.
        trail = {start: iter(dependencies[start].paths.copy())}
        while trail:
            path = next(reversed(trail))
            dependency = next(trail[path], None)
            if dependency is None:
                trail.popitem()
                finished.add(path)
            elif dependency in trail:
                doubt = f"it reads the state of {dependency} too, but dependsOn allows no cycles"
                dependencies[path].paths.remove(dependency)
                dependencies[path].doubts.append(doubt)
            elif dependency not in finished:
                trail[dependency] = iter(dependencies[dependency].paths.copy())
