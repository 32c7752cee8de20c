"""Prepares a stack for ``plan`` or ``apply``: checks it, masks its variables, and runs ``init``.

``init`` runs once per job for each root module, workspace and set of options. It uses a private
data directory, because ``.terraform`` would keep the backend's credentials and can serve only one
backend at a time.
"""

import json
import os
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.opentofu.code.backends import get_workspace, resolve_backend
from sluiceway.adapters.opentofu.code.checks import check_variables
from sluiceway.adapters.opentofu.code.file_options import find_unusable_files
from sluiceway.adapters.opentofu.code.modules import read_text
from sluiceway.adapters.opentofu.code.shared_states import check_shared_state
from sluiceway.adapters.opentofu.code.variables import collect_known_values
from sluiceway.adapters.opentofu.commands import MISSING_WORKSPACE_ERROR, Commands, check_cli_args
from sluiceway.adapters.opentofu.errors import require_success
from sluiceway.adapters.opentofu.init.lock_file import LockFile, read_locked_providers
from sluiceway.adapters.opentofu.init.modules import keep_fetched_modules, reuse_fetched_modules
from sluiceway.adapters.opentofu.init.private_files import write_private_files
from sluiceway.adapters.opentofu.init.providers import SharedProviders
from sluiceway.adapters.opentofu.init.workspaces import has_remote_workspace, require_workspace
from sluiceway.adapters.opentofu.job_log.writer import LogWriter
from sluiceway.adapters.opentofu.tools import LOCK_FILE
from sluiceway.adapters.opentofu.wrapping import get_wrapping
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome

# Only one `init` runs at a time. Each one links the providers that earlier ones installed, and
# concurrent ones corrupt a plugin cache.
_INIT_LOCK = threading.Lock()

# What the tools print.
_LOCK_FILE_WRITTEN = (
    b"has created a lock file",
    b"has made some changes to the provider dependency selections",
)
_SYMLINK_ERROR = "because it is a symlink"

# The default paths of the local backend.
_STATE_FILE = "terraform.tfstate"
WORKSPACE_DIRECTORY = "terraform.tfstate.d"

_NO_LOCK_FILE = f"provider versions are not pinned: commit the lock file, {LOCK_FILE}"
_INCOMPLETE_LOCK_FILE = (
    "provider versions are not pinned: some are missing from the lock file. "
    "Run `{program} init`, and commit {lock_file}"
)
_NO_BACKEND = (
    "there is no backend, so the state is a file on this machine: "
    "a fresh checkout would create everything again. Add a backend, or set localState: true"
)
_WORKSPACE_FROM_ENVIRONMENT = (
    "the workspace comes from TF_WORKSPACE in the environment, not from the stack's options"
)


@dataclass(frozen=True, slots=True)
class InitialisedStack:
    """A stack that is ready for ``plan`` and ``apply``. ``notes`` are shown on its row."""

    workplace: Workplace
    commands: Commands
    log: LogWriter
    notes: tuple[str, ...] = ()

    @property
    def has_unintended_local_state(self) -> bool:
        """Whether the stack has no backend, and doesn't set ``localState`` to confirm that."""
        has_backend = self.commands.root_module.backend is not None
        return not has_backend and not self.workplace.stack.options.get("localState")


@contextmanager
def initialise(workplace: Workplace, *, may_create: bool = True) -> Iterator[InitialisedStack]:
    """Yield the initialised stack. On exit, restore its lock file if ``init`` edited it.

    Without ``may_create``, raise ``MissingWorkspace`` if ``init`` might create the workspace.
    """
    _check_stack(workplace)

    with write_private_files(workplace) as private_files:
        # The log needs the modules that `Commands` reads, so the filter is looked up later.
        commands = Commands(workplace, private_files, sieve=lambda: log.filter_stderr)
        _check_set_values(commands)
        secret_values, plain_values = collect_known_values(
            workplace.stack, commands.modules, workplace.environment
        )
        workplace.conceal(secret_values)
        log = LogWriter(workplace.relay, plain_values | secret_values, workplace.spare)

        stack = InitialisedStack(workplace, commands, log)
        lock_file = LockFile(workplace.directory, commands.module_job_directory)
        with lock_file.use():
            _init_once(commands, lock_file, may_create=may_create)
            yield replace(stack, notes=tuple(_collect_notes(stack)))


def _check_stack(workplace: Workplace) -> None:
    for _, file_reason in find_unusable_files(
        workplace.stack, workplace.root, workplace.environment
    ):
        raise StepFailed(file_reason)
    check_cli_args(workplace)
    if reason := check_shared_state(workplace):
        raise StepFailed(Failure(reason, refused=workplace.stack.destroy))


def _check_set_values(commands: Commands) -> None:
    secret_by_key = {key: value.is_secret for key, value in commands.workplace.settings.items()}
    for problem in check_variables(commands.root_module, secret_by_key):
        what = f"set.{problem.key} can't be used"
        next_step = f"{problem.problem[0].upper()}{problem.problem[1:]}."
        names = {"key": problem.key}
        raise StepFailed(Reason("preparation-failed", what, next_step, names=names))


def _collect_notes(stack: InitialisedStack) -> Iterator[str]:
    note_file = _get_note_file(stack.commands)
    if note_file.exists():
        yield read_text(note_file)
    if stack.has_unintended_local_state:
        yield _NO_BACKEND

    workplace = stack.workplace
    workspace = get_workspace(workplace.stack, workplace.environment)
    if "workspace" not in workplace.stack.options and workspace != "default":
        yield _WORKSPACE_FROM_ENVIRONMENT
    if wrapping := get_wrapping(workplace):
        yield from wrapping.notes


def _get_note_file(commands: Commands) -> Path:
    """Return the file for a note about the lock file, which concerns all stacks of the module."""
    return commands.module_job_directory / "note"


def _init_once(commands: Commands, lock_file: LockFile, *, may_create: bool) -> None:
    marker = commands.init_directory / "initialised"
    if marker.exists():
        return
    with _INIT_LOCK:
        # Another thread may have run it while this one waited.
        if marker.exists():
            return
        commands.init_directory.mkdir(parents=True, exist_ok=True)
        with lock_file.track_edits():
            _init(commands, may_create=may_create)
        marker.touch()


def _init(commands: Commands, *, may_create: bool) -> None:
    """Run ``init``, and save a note if the lock file didn't pin every provider."""
    providers = SharedProviders(commands)
    had_lock_file = (commands.workplace.directory / LOCK_FILE).exists()
    pinned_before = _read_pinned_versions(commands)

    _preconfigure_local_backend(commands)
    reuse_fetched_modules(commands)
    outcomes = _run_with_linked_providers(commands, providers, may_create=may_create)
    require_success(commands.init(), outcomes[-1])
    providers.share_installed()
    keep_fetched_modules(commands)

    if outcomes[-1].replayed:
        # A replay writes no lock file, so only the output shows what `init` did.
        output = b" ".join(word for outcome in outcomes for word in outcome.stdout.split())
        chose_versions = any(phrase in output for phrase in _LOCK_FILE_WRITTEN)
    else:
        chose_versions = not _read_pinned_versions(commands).issubset(pinned_before)

    if chose_versions:
        note = _NO_LOCK_FILE
        if had_lock_file:
            note = _INCOMPLETE_LOCK_FILE.format(program=commands.tool.program, lock_file=LOCK_FILE)
        _get_note_file(commands).write_text(note, "utf-8")


def _run_with_linked_providers(
    commands: Commands, providers: SharedProviders, *, may_create: bool
) -> list[Outcome]:
    """Run ``init`` with links to existing providers. Retry if it rejects one of the checkout's."""
    providers.link_from_job()
    linked_from_checkout = providers.link_from_checkout()
    if not may_create and has_remote_workspace(commands):
        require_workspace(commands, providers.choose_plugin_cache())
    outcomes = _run_in_workspace(commands, providers)

    unwrapped_stderr = " ".join(outcomes[-1].stderr.split())
    if linked_from_checkout and _SYMLINK_ERROR in unwrapped_stderr:
        commands.workplace.relay(
            "a provider in .terraform does not match the lock file: installing a copy for this run"
        )
        providers.link_from_job()
        return _run_in_workspace(commands, providers)
    return outcomes


def _run_in_workspace(commands: Commands, providers: SharedProviders) -> list[Outcome]:
    """Run ``init`` in the stack's workspace, or without it if the workspace doesn't exist yet.

    The workspace matters because its state may need providers that the code no longer names.
    """
    runner = commands.workplace.runner
    plugin_cache = providers.choose_plugin_cache()
    outcome = runner.run(commands.init(plugin_cache=plugin_cache))
    if outcome.ended != "exited" or MISSING_WORKSPACE_ERROR not in outcome.stderr:
        return [outcome]
    return [outcome, runner.run(commands.init(in_workspace=False, plugin_cache=plugin_cache))]


def _read_pinned_versions(commands: Commands) -> set[tuple[str, str]]:
    locked_providers = read_locked_providers(commands.workplace.directory)
    return {(address, locked.version) for address, locked in locked_providers.items()}


def _preconfigure_local_backend(commands: Commands) -> None:
    """Record a ``local`` backend in the new data directory, as an earlier ``init`` would have.

    Otherwise ``init`` mistakes the backend's workspaces for states from before it was configured,
    and asks to migrate them. If we get a setting wrong, it fails as for any changed backend.
    """
    workplace = commands.workplace
    backend_file = commands.data_directory / "terraform.tfstate"
    if commands.root_module.backend is None or backend_file.exists():
        return
    if not (workplace.directory / WORKSPACE_DIRECTORY).is_dir():
        return

    kind, settings = resolve_backend(workplace.stack, commands.root_module, workplace.environment)
    state_path = os.path.normpath(settings.get("path") or _STATE_FILE)
    workspace_path = os.path.normpath(settings.get("workspace_dir") or WORKSPACE_DIRECTORY)
    if kind != "local" or workspace_path != WORKSPACE_DIRECTORY:
        return
    # A state at the default path really needs a migration if the backend names another path.
    if state_path != _STATE_FILE and read_text(workplace.directory / _STATE_FILE).strip():
        return

    config = {name: settings.get(name) for name in ("path", "workspace_dir")}
    record = {"version": 3, "backend": {"type": "local", "config": config, "hash": 0}}
    backend_file.parent.mkdir(parents=True, exist_ok=True)
    backend_file.write_text(json.dumps(record), "utf-8")
