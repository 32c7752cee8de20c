"""A valid ``sluiceway.yaml`` as the commands use it, with all defaults filled in."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

from sluiceway.config.keys import DashboardKeys, FileKeys, ScanKeys, StackKeys
from sluiceway.model.globs import glob_matches
from sluiceway.model.stacks import Stack

Tickers = Literal["write", "maintain", "admin"] | tuple[str, ...]
"""The least right that a person needs to deploy from the dashboard, or the logins of those who may."""


@dataclass(frozen=True, slots=True)
class Entry:
    """One item of ``stacks``. ``index`` is its place in the list; ``tickers`` are the file's where it sets none."""

    index: int
    stack: Stack
    environment: str | None = None
    tickers: Tickers = "write"


@dataclass(frozen=True, slots=True)
class Config:
    """All of ``sluiceway.yaml``. ``file`` is its name, None when the repo has none; ``ignore`` holds globs of ids."""

    file: str | None = None
    entries: tuple[Entry, ...] = ()
    ignore: tuple[str, ...] = ()
    deploys: bool = True
    tickers: Tickers = "write"
    scan: ScanKeys = field(default_factory=ScanKeys)
    dashboard: DashboardKeys = field(default_factory=DashboardKeys)
    repository: str = ""
    former_repositories: tuple[str, ...] = ()
    drift: bool = False
    """Whether scans check the drift of a stack that says nothing itself."""

    def ignores(self, stack_id: str) -> bool:
        """Tell whether the stack of this id gets no row and no preview."""
        return any(glob_matches(glob, stack_id) for glob in self.ignore)

    def entry(self, stack_id: str) -> Entry | None:
        """Return the entry of the stack with this id, or None."""
        return next((entry for entry in self.entries if entry.stack.id == stack_id), None)


def stack_id(path: str, name: str | None, given: str | None = None) -> str:
    """Return a stack's id: the one that was given, else ``path`` or ``path:name``."""
    return given or (f"{path}:{name}" if name else path)


def build_config(file: str, keys: FileKeys) -> Config:
    """Return what the file's keys say, without its entries."""
    return Config(
        file=file,
        ignore=tuple(item if isinstance(item, str) else item.glob for item in keys.ignore),
        deploys=keys.deploys,
        tickers=_tickers(keys.tickers),
        scan=keys.scan,
        dashboard=keys.dashboard,
        repository=keys.repository or "",
        former_repositories=tuple(keys.former_repositories),
        drift=keys.drift.enabled,
    )


def build_entry(
    index: int, keys: StackKeys, tool: str, options: Mapping[str, Any], for_all: FileKeys
) -> Entry:
    """Return one entry, with what the file says ``for_all`` stacks where the entry says nothing itself."""
    own_drift = keys.drift.enabled if keys.drift else None
    stack = Stack(
        id=stack_id(keys.path, keys.name, keys.id),
        path=keys.path,
        tool=tool,
        options=options,
        name=keys.name,
        inputs=tuple(keys.inputs),
        preview_timeout=keys.preview_timeout,
        deploy_timeout=keys.deploy_timeout,
        depends_on=tuple(dict.fromkeys(keys.depends_on)),
        drift_enabled=for_all.drift.enabled if own_drift is None else own_drift,
        env_file=keys.env_file,
    )
    return Entry(index, stack, keys.environment, _tickers(keys.tickers or for_all.tickers))


def _tickers(given: Literal["write", "maintain", "admin"] | list[str]) -> Tickers:
    return tuple(given) if isinstance(given, list) else given
