"""Makes a stack ready for its tool: checks what must not be, conceals what is known, and runs ``init`` once."""

import json
import os
import shutil
import threading
from dataclasses import dataclass, replace
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.opentofu.code import states
from sluiceway.adapters.opentofu.code.modules import text_of
from sluiceway.adapters.opentofu.code.variables import known_values
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.adapters.opentofu.errors import failure
from sluiceway.adapters.opentofu.log import Log
from sluiceway.adapters.opentofu.tools import LOCK_FILE, TOOLS
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome

_ONE_INIT = threading.Lock()
"""Two at a time break the plugin cache that they share."""

_WROTE_LOCK_FILE = (b"has created a lock file", b"has made some changes to the provider dependency selections")
_WORKSPACES = "terraform.tfstate.d"
_NOT_FIXED = f"provider versions are not fixed: commit the lock file, {LOCK_FILE}"
_NO_BACKEND = (
    "there is no backend, so the state is a file on this machine: in a fresh checkout everything is created again. "
    "Add a backend, or set localState: true"
)


@dataclass(frozen=True, slots=True)
class ReadyStack:
    """A stack whose tool can be asked. ``notes`` are for its row."""

    place: Workplace
    commands: Commands
    log: Log
    notes: tuple[str, ...] = ()

    @property
    def loses_state(self) -> bool:
        """Whether the state lies in the checkout, and nobody said that it is meant to."""
        return self.commands.modules[0].backend is None and not self.place.stack.options.get("localState")


def initialise(place: Workplace) -> ReadyStack | Failure:
    """Return the stack ready to be planned, or why it can't be."""
    commands = Commands(place, lambda: log.sieve)
    secret, plain = known_values(place.stack, commands.modules, place.environment)
    place.conceal(secret)
    log = Log(place.relay, plain | secret)
    if reason := commands.forbidden_flags() or states.clash(place):
        return Failure(reason)
    notes = _initialised(place, commands)
    if isinstance(notes, Failure):
        return notes
    ready = ReadyStack(place, commands, log)
    if ready.loses_state:
        notes += (_NO_BACKEND,)
    if "workspace" not in place.stack.options and states.workspace_of(place.stack, place.environment) != "default":
        notes += ("the workspace comes from TF_WORKSPACE in the environment, not from the stack's options",)
    return replace(ready, notes=notes)


def _initialised(place: Workplace, commands: Commands) -> tuple[str, ...] | Failure:
    """Run ``init`` unless this job has, and return its notes. Empty files in the job's directory keep account."""
    done, unfixed = commands.home / "initialised", commands.home.parent / "lock file written"
    if not done.exists():
        with _ONE_INIT:
            if not done.exists():
                commands.home.mkdir(parents=True, exist_ok=True)
                outcome = _init(place, commands)
                if not succeeded(outcome):
                    return failure(commands.init(), outcome)
                if any(words in b" ".join(outcome.stdout.split()) for words in _WROTE_LOCK_FILE):
                    unfixed.touch()
                done.touch()
    return (_NOT_FIXED,) if unfixed.exists() else ()


def _init(place: Workplace, commands: Commands) -> Outcome:
    is_fresh, command = not commands.providers.exists(), commands.init()
    _keep_local_workspaces(place, commands)
    outcome = place.runner.run(command)
    cache = place.environment.get("TF_PLUGIN_CACHE_DIR") or command.tuning.get("TF_PLUGIN_CACHE_DIR")
    if succeeded(outcome) and is_fresh and cache and any(other.tool in TOOLS for other in place.neighbours):
        _leave_cache(commands.providers, Path(cache).resolve(), commands.lasting / "providers")
    return outcome


def _keep_local_workspaces(place: Workplace, commands: Commands) -> None:
    """Tell a new data directory that its local backend is not new, as an earlier ``init`` would have left it.

    Else ``init`` takes the backend's own workspaces for states from before there was one, and wants to move them. If
    we get a setting wrong, it fails as it does for any backend that changed.
    """
    module, directory = commands.modules[0], place.directory
    file = directory / commands.data / "terraform.tfstate"
    if module.backend is None or file.exists() or not (directory / _WORKSPACES).is_dir():
        return
    kind, settings = states.backend_of(place.stack, module, place.environment)
    config = {name: settings.get(name) for name in ("path", "workspace_dir")}
    is_elsewhere = os.path.normpath(config["path"] or "terraform.tfstate") != "terraform.tfstate"
    has_moved = is_elsewhere and bool(text_of(directory / "terraform.tfstate").strip())
    if kind == "local" and os.path.normpath(config["workspace_dir"] or _WORKSPACES) == _WORKSPACES and not has_moved:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(json.dumps({"version": 3, "backend": {"type": "local", "config": config, "hash": 0}}), "utf-8")


def _leave_cache(providers: Path, cache: Path, copies: Path) -> None:
    """Link the providers to one copy each, which nobody writes to.

    Where a lock file lacks a provider's checksum, Terraform unpacks it over what the cache has, while the plan of
    another stack reads that.
    """
    for link in providers.glob("*/*/*/*/*"):
        if link.is_symlink() and (package := link.resolve()).is_relative_to(cache):
            copy = copies / package.relative_to(cache)
            if not copy.exists():
                shutil.copytree(package, copy, symlinks=True)
            link.unlink()
            link.symlink_to(copy)
