"""Finds the adapter of a tool without importing the other adapters."""

from functools import cache
from importlib import import_module
from typing import TYPE_CHECKING, cast

from sluiceway.model.order import sorted_unique

if TYPE_CHECKING:
    from importlib.metadata import EntryPoint

    from sluiceway.adapters.base import Adapter

GROUP = "sluiceway.adapters"

# Reading the installed packages' entry points takes about 45 ms, so the built-in adapters are
# listed here too.
BUILT_IN = {
    "helm": "sluiceway.adapters.helm:adapter",
    "kubectl": "sluiceway.adapters.kubectl:adapter",
    "opentofu": "sluiceway.adapters.opentofu:opentofu",
    "pulumi": "sluiceway.adapters.pulumi:adapter",
    "terraform": "sluiceway.adapters.opentofu:terraform",
    "terragrunt": "sluiceway.adapters.opentofu.terragrunt:adapter",
}

ALWAYS_SEARCHED_TOOLS = ("pulumi",)
"""Every repo is searched for these tools' stacks. Other tools must be named by an entry first."""


def find_adapter(tool: str) -> "Adapter | None":
    """Return the adapter of ``tool``, or None if no installed package provides one.

    Another package can't replace a built-in adapter. Import errors propagate, because they mean a
    broken installation and not a mistake in ``sluiceway.yaml``.
    """
    if tool in BUILT_IN:
        module, _, name = BUILT_IN[tool].partition(":")
        return cast("Adapter", getattr(import_module(module), name))
    for entry_point in _entry_points():
        if entry_point.name == tool:
            return cast("Adapter", entry_point.load())
    return None


def known_tools() -> tuple[str, ...]:
    """Return the names of all tools that have an adapter, without importing any adapter."""
    return sorted_unique([*BUILT_IN, *(entry_point.name for entry_point in _entry_points())])


@cache
def _entry_points() -> "list[EntryPoint]":
    # This import is slow, and only adapters of other packages need it.
    from importlib.metadata import entry_points  # noqa: PLC0415

    return list(entry_points(group=GROUP))
