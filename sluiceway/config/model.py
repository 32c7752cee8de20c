"""A valid ``sluiceway.yaml`` as the commands use it, with all defaults filled in."""

from dataclasses import dataclass, field
from typing import Literal

from sluiceway.config.keys import DashboardKeys, FileKeys, ScanKeys, StackKeys, TargetKeys
from sluiceway.config.rule_keys import AutoDeployKeys, build_rule
from sluiceway.config.setting_keys import build_setting
from sluiceway.model.globs import glob_matches
from sluiceway.model.stacks import Rules, Stack

Role = Literal["write", "maintain", "admin"]
Tickers = Role | tuple[str, ...]
"""Who may deploy from the dashboard: everyone with at least this role, or these logins."""

_NO_TARGET = TargetKeys.model_construct()


@dataclass(frozen=True, slots=True)
class Provenance:
    """Which written entry a stack was expanded from, and for which target and path glob."""

    index: int
    """The position in ``stacks`` as it is written."""
    target: str | None = None
    path_glob: str = ""
    is_expanded: bool = False
    """Whether the written entry has ``targets`` or a path glob."""


@dataclass(frozen=True, slots=True)
class Entry:
    """One item of ``stacks``, after targets and path globs are expanded."""

    index: int
    """The position in the expanded list."""
    stack: Stack
    environment: str | None = None
    tickers: Tickers = "write"
    """The entry's own ``tickers``, or else those of its target or of the top level."""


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
    targets: tuple[str, ...] = ()
    rules: Rules = field(default_factory=Rules)
    """The rules of the stacks that have no entry."""
    _entries_by_id: dict[str, Entry] = field(init=False, repr=False, compare=False)

    def __post_init__(self) -> None:
        entries_by_id = {entry.stack.id: entry for entry in reversed(self.entries)}
        object.__setattr__(self, "_entries_by_id", entries_by_id)

    def ignores(self, stack_id: str) -> bool:
        return any(glob_matches(glob, stack_id) for glob in self.ignore)

    def entry(self, stack_id: str) -> Entry | None:
        return self._entries_by_id.get(stack_id)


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
        targets=tuple(keys.targets),
        rules=Rules(protect=tuple(dict.fromkeys(keys.protect)), hold=keys.hold or ""),
    )


def build_entry(index: int, keys: StackKeys, file_keys: FileKeys, provenance: Provenance) -> Entry:
    """Return one entry. Settings that it omits come from its target, or else from the top level."""
    target = file_keys.targets.get(provenance.target or "", _NO_TARGET)

    preview_timeout = keys.preview_timeout
    if "preview_timeout" not in keys.model_fields_set:
        preview_timeout = target.preview_timeout or preview_timeout

    drift_enabled = file_keys.drift.enabled
    for drift in (target.drift, keys.drift):
        if drift and drift.enabled is not None:
            drift_enabled = drift.enabled

    settings = tuple(build_setting(key, value) for key, value in keys.set.items())
    output_sources = [setting.stack for setting in settings if setting.stack]
    stack = Stack(
        id=keys.id or make_stack_id(keys.path, keys.name),
        path=keys.path,
        tool=keys.tool or "",
        options=keys.options or {},
        name=keys.name,
        inputs=tuple(keys.inputs),
        preview_timeout=preview_timeout,
        deploy_timeout=keys.deploy_timeout or target.deploy_timeout,
        depends_on=tuple(dict.fromkeys([*keys.depends_on, *output_sources])),
        drift_enabled=drift_enabled,
        env_file=keys.env_file,
        target=provenance.target,
        target_env_file=target.env_file,
        settings=settings,
        rules=_merge_rules(keys, target, file_keys),
        destroy=keys.destroy is True,
        path_glob=provenance.path_glob,
    )
    tickers = _freeze_tickers(keys.tickers or target.tickers or file_keys.tickers)
    environment = keys.environment or target.environment
    return Entry(index=index, stack=stack, environment=environment, tickers=tickers)


def _merge_rules(keys: StackKeys, target: TargetKeys, file_keys: FileKeys) -> Rules:
    auto_deploy: list[AutoDeployKeys] | None = None
    # The nearest `autoDeploy` wins.
    for level in (keys, target, file_keys):
        auto_deploy = level.auto_deploy
        # A rule from further up would bypass the people that this level names.
        if auto_deploy is not None or level.tickers:
            break

    return Rules(
        protect=tuple(dict.fromkeys([*file_keys.protect, *target.protect, *keys.protect])),
        # The expansion has replaced a mapping with the list of the stack's target.
        unprotect=tuple(keys.unprotect),
        hold=keys.hold or target.hold or file_keys.hold or "",
        auto_deploy=tuple(map(build_rule, auto_deploy)) if auto_deploy else None,
    )


def make_stack_id(path: str, name: str | None) -> str:
    """Return the id of a stack whose entry doesn't set one."""
    return f"{path}:{name}" if name else path


def _freeze_tickers(tickers: Role | list[str]) -> Tickers:
    return tuple(tickers) if isinstance(tickers, list) else tickers
