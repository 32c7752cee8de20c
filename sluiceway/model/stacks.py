"""Stacks, which are the smallest units that are previewed and deployed on their own."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

from sluiceway.model.settings import Setting

__all__ = ["AutoDeployRule", "Destination", "Origin", "Problem", "Rules", "Stack"]

Origin = Literal["entry", "found", "unasked"]
"""How a stack became known.

- ``entry``: an entry of ``sluiceway.yaml`` or the user named it.
- ``found``: discovery found it.
- ``unasked``: discovery found it, but ``sluiceway.yaml`` lists only stacks of other tools.
"""


@dataclass(frozen=True, slots=True)
class AutoDeployRule:
    """One item of ``autoDeploy``: changes that need no approval."""

    ops: tuple[str, ...]
    type: str | None = None
    """A glob. Only a rule for updates may omit it."""
    paths: tuple[str, ...] | None = None
    """Patterns as in ``showValues``. None allows every field."""


@dataclass(frozen=True, slots=True)
class Rules:
    """What may be deployed, and what needs an approval. Inherited keys are already merged in."""

    protect: tuple[str, ...] = ()
    unprotect: tuple[str, ...] = ()
    hold: str = ""
    """Why the stack must not be deployed, or an empty string."""
    auto_deploy: tuple[AutoDeployRule, ...] | None = None
    """None if no ``autoDeploy`` applies to the stack."""


@dataclass(frozen=True, slots=True)
class Stack:
    """A valid entry of ``sluiceway.yaml``, or a stack that discovery found."""

    id: str
    """Opaque: never split it into a path and a name."""
    path: str
    """Relative to the root, with forward slashes. The root itself is ``.``."""
    tool: str
    options: Mapping[str, Any] = field(default_factory=dict)
    """The tool's options, spelled as in ``sluiceway.yaml``. Defaults are omitted."""
    name: str | None = None
    inputs: tuple[str, ...] = ()
    preview_timeout: int = 10
    """In minutes."""
    deploy_timeout: int | None = None
    """In minutes."""
    depends_on: tuple[str, ...] = ()
    drift_enabled: bool = False
    env_file: str | None = None
    origin: Origin = "entry"
    target: str | None = None
    target_env_file: str | None = None
    settings: tuple[Setting, ...] = ()
    """The keys of ``set``. Each stack whose outputs they read is also in ``depends_on``."""
    rules: Rules = Rules()
    destroy: bool = False
    path_glob: str = ""
    """The ``path`` of its entry, if that is a glob. Such an entry can't have ``unprotect``."""
    implied_source_ids: tuple[str, ...] = ()
    """The stacks whose outputs its own files read. They are also in ``depends_on``."""

    @property
    def source_ids(self) -> tuple[str, ...]:
        """The stacks whose outputs it reads, with ``set`` or in its own files."""
        named_ids = [setting.stack for setting in self.settings if setting.stack]
        return tuple(dict.fromkeys([*named_ids, *self.implied_source_ids]))

    @property
    def env_files(self) -> tuple[str, ...]:
        """The target's env file and the stack's own, in the order in which they apply."""
        return tuple(file for file in (self.target_env_file, self.env_file) if file)


@dataclass(frozen=True, slots=True)
class Destination:
    """The kubeconfig context or the workspace that a stack is deployed to.

    The name is not hashed, because another job may know the same destination by another name.
    """

    kind: Literal["context", "workspace"]
    name: str
    is_explicit: bool = False
    """True if the stack or its env file may select the context, so it may not be the user's."""


@dataclass(frozen=True, slots=True)
class Problem:
    """A problem in ``sluiceway.yaml`` or in the files that a stack names."""

    file: str
    """Relative to the root."""
    line: int
    """1-based, or 0 if the line is unknown."""
    key: str
    """A key path such as ``stacks[1].options.fieldManager``, or empty for the whole file."""
    problem: str
