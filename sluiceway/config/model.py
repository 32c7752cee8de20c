"""A valid ``sluiceway.yaml`` as the commands use it, with all defaults filled in."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

from sluiceway.config.keys import DashboardKeys, FileKeys, ScanKeys, StackKeys
from sluiceway.model.globs import glob_matches
from sluiceway.model.stacks import Stack

Role = Literal["write", "maintain", "admin"]
Tickers = Role | tuple[str, ...]
"""Who may deploy from the dashboard: everyone with at least this role, or these logins."""


@dataclass(frozen=True, slots=True)
class Entry:
    """One item of ``stacks``."""

    index: int
    """The position in the list."""
    stack: Stack
    environment: str | None = None
    tickers: Tickers = "write"
    """The entry's own ``tickers``, or else the top-level ones."""


@dataclass(frozen=True, slots=True)
class Config:
    """The content of ``sluiceway.yaml``."""

    file: str | None = None
    """The file's name, or None if the repo has no such file."""
    entries: tuple[Entry, ...] = ()
    ignore: tuple[str, ...] = ()
    """Globs of stack ids."""
    deploys: bool = True
    tickers: Tickers = "write"
    scan: ScanKeys = field(default_factory=ScanKeys)
    dashboard: DashboardKeys = field(default_factory=DashboardKeys)
    repository: str = ""
    former_repositories: tuple[str, ...] = ()
    drift: bool = False
    """Whether scans check for drift in the stacks that have no setting of their own."""

    def ignores(self, stack_id: str) -> bool:
        return any(glob_matches(glob, stack_id) for glob in self.ignore)

    def entry(self, stack_id: str) -> Entry | None:
        return next((entry for entry in self.entries if entry.stack.id == stack_id), None)


def build_config(file: str, keys: FileKeys) -> Config:
    """Return the top-level settings as a ``Config`` without entries."""
    return Config(
        file=file,
        ignore=tuple(item if isinstance(item, str) else item.glob for item in keys.ignore),
        deploys=keys.deploys,
        tickers=_freeze_tickers(keys.tickers),
        scan=keys.scan,
        dashboard=keys.dashboard,
        repository=keys.repository or "",
        former_repositories=tuple(keys.former_repositories),
        drift=keys.drift.enabled,
    )


def build_entry(
    index: int, keys: StackKeys, tool: str, options: Mapping[str, Any], file_keys: FileKeys
) -> Entry:
    """Return one entry. Settings that it omits are taken from the top-level ``file_keys``."""
    drift_enabled = file_keys.drift.enabled
    if keys.drift and keys.drift.enabled is not None:
        drift_enabled = keys.drift.enabled

    stack = Stack(
        id=keys.id or make_stack_id(keys.path, keys.name),
        path=keys.path,
        tool=tool,
        options=options,
        name=keys.name,
        inputs=tuple(keys.inputs),
        preview_timeout=keys.preview_timeout,
        deploy_timeout=keys.deploy_timeout,
        depends_on=tuple(dict.fromkeys(keys.depends_on)),
        drift_enabled=drift_enabled,
        env_file=keys.env_file,
    )
    tickers = _freeze_tickers(keys.tickers or file_keys.tickers)
    return Entry(index=index, stack=stack, environment=keys.environment, tickers=tickers)


def make_stack_id(path: str, name: str | None) -> str:
    """Return the id of a stack whose entry doesn't set one."""
    return f"{path}:{name}" if name else path


def _freeze_tickers(tickers: Role | list[str]) -> Tickers:
    return tuple(tickers) if isinstance(tickers, list) else tickers
