"""Makes a stack ready for its tool: checks what must not be, masks what is known, and runs ``init`` once."""

import json
import os
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.opentofu.code.backends import get_workspace, resolve_backend
from sluiceway.adapters.opentofu.code.modules import read_text
from sluiceway.adapters.opentofu.code.shared_states import check_shared_state
from sluiceway.adapters.opentofu.code.variables import collect_known_values, find_encrypted_settings
from sluiceway.adapters.opentofu.commands import NO_SUCH_WORKSPACE, Commands
from sluiceway.adapters.opentofu.errors import failure
from sluiceway.adapters.opentofu.init.lock_file import LockFile, selections_in
from sluiceway.adapters.opentofu.init.modules import (
    keep_fetched_modules,
    reuse_fetched_modules,
)
from sluiceway.adapters.opentofu.init.providers import SharedProviders
from sluiceway.adapters.opentofu.job_log.writer import Log
from sluiceway.adapters.opentofu.tools import LOCK_FILE
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome

_ONE_INIT = threading.Lock()
"""Each ``init`` links the providers that the earlier ones installed, and two at a time break a plugin cache."""

_WROTE_LOCK_FILE = (
    b"has created a lock file",
    b"has made some changes to the provider dependency selections",
)
_LINK_IN_THE_WAY = "because it is a symlink"
_WORKSPACES = "terraform.tfstate.d"
_NOT_FIXED = f"provider versions are not fixed: commit the lock file, {LOCK_FILE}"
_NOT_ALL_FIXED = (
    "provider versions are not fixed: the lock file lacks some. Run `{} init`, and commit {}"
)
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
        return self.commands.modules[0].backend is None and not self.place.stack.options.get(
            "localState"
        )


@contextmanager
def initialised(place: Workplace) -> Iterator[ReadyStack]:
    """Give the stack ready to be planned or applied. Raises :class:`StepFailed` if it can't be."""
    commands = Commands(place, lambda: log.sieve)
    secret, plain = collect_known_values(place.stack, commands.modules, place.environment)
    place.conceal(secret)
    log = Log(place.relay, plain | secret, place.spare)
    encrypted = next(find_encrypted_settings(place.stack, place.root, place.environment), None)
    if reason := encrypted or commands.forbidden_flags() or check_shared_state(place):
        raise StepFailed(Failure(reason))
    ready, lock_file = (
        ReadyStack(place, commands, log),
        LockFile(place.directory, commands.home.parent),
    )
    with lock_file.in_use():
        notes = _init_once(commands, lock_file)
        if ready.loses_state:
            notes += (_NO_BACKEND,)
        workspace = get_workspace(place.stack, place.environment)
        if "workspace" not in place.stack.options and workspace != "default":
            notes += (
                "the workspace comes from TF_WORKSPACE in the environment, not from the stack's options",
            )
        yield replace(ready, notes=notes)


def _init_once(commands: Commands, lock_file: LockFile) -> tuple[str, ...]:
    """Run ``init`` unless this job has, and return its notes. Files in the job's directory keep account."""
    done, note = commands.home / "initialised", commands.home.parent / "note"
    if not done.exists():
        with _ONE_INIT:
            if not done.exists():
                commands.home.mkdir(parents=True, exist_ok=True)
                with lock_file.watching_init():
                    if unfixed := _init(commands):
                        note.write_text(unfixed, "utf-8")
                done.touch()
    return (read_text(note),) if note.exists() else ()


def _init(commands: Commands) -> str:
    """Run ``init``, and return a note if it had to choose the version of a provider."""
    place, providers = commands.place, SharedProviders(commands)
    had_lock_file, fixed = (place.directory / LOCK_FILE).exists(), _versions(commands)
    _keep_local_workspaces(place, commands)
    reuse_fetched_modules(commands)
    has_linked = providers.link_known(from_checkout=True)
    outcomes = _run_init(commands, providers)
    if has_linked and _LINK_IN_THE_WAY in " ".join(outcomes[-1].stderr.split()):
        place.relay(
            "a provider in .terraform does not match the lock file: installing a copy for this run"
        )
        providers.link_known(from_checkout=False)
        outcomes = _run_init(commands, providers)
    if not succeeded(outcomes[-1]):
        raise StepFailed(failure(commands.init(), outcomes[-1]))
    providers.share_installed()
    keep_fetched_modules(commands)
    if outcomes[-1].replayed:  # no file was written
        printed = b" ".join(word for outcome in outcomes for word in outcome.stdout.split())
        has_chosen = any(words in printed for words in _WROTE_LOCK_FILE)
    else:
        has_chosen = not _versions(commands) <= fixed
    if not has_chosen:
        return ""
    return _NOT_ALL_FIXED.format(commands.tool.program, LOCK_FILE) if had_lock_file else _NOT_FIXED


def _run_init(commands: Commands, providers: SharedProviders) -> list[Outcome]:
    """Run ``init`` in the stack's workspace, whose state may need providers; without it if it does not exist yet."""
    runner, cache = commands.place.runner, providers.plugin_cache()
    outcome = runner.run(commands.init(plugin_cache=cache))
    if outcome.ended != "exited" or NO_SUCH_WORKSPACE not in outcome.stderr:
        return [outcome]
    return [outcome, runner.run(commands.init(in_workspace=False, plugin_cache=cache))]


def _versions(commands: Commands) -> set[tuple[str, str]]:
    return {
        (address, selection.version)
        for address, selection in selections_in(commands.place.directory).items()
    }


def _keep_local_workspaces(place: Workplace, commands: Commands) -> None:
    """Tell a new data directory that its local backend is not new, as an earlier ``init`` would have left it.

    Else ``init`` takes the backend's own workspaces for states from before there was one, and wants to move them. If
    we get a setting wrong, it fails as it does for any backend that changed.
    """
    module, directory = commands.modules[0], place.directory
    file = commands.data / "terraform.tfstate"
    if module.backend is None or file.exists() or not (directory / _WORKSPACES).is_dir():
        return
    kind, settings = resolve_backend(place.stack, module, place.environment)
    config = {name: settings.get(name) for name in ("path", "workspace_dir")}
    is_elsewhere = os.path.normpath(config["path"] or "terraform.tfstate") != "terraform.tfstate"
    has_moved = is_elsewhere and bool(read_text(directory / "terraform.tfstate").strip())
    if (
        kind == "local"
        and os.path.normpath(config["workspace_dir"] or _WORKSPACES) == _WORKSPACES
        and not has_moved
    ):
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(
            json.dumps({"version": 3, "backend": {"type": "local", "config": config, "hash": 0}}),
            "utf-8",
        )
