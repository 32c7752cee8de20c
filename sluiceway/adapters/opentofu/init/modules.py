"""Keeps the modules that ``init`` fetches in the checkout, and loads their code.

``init`` puts modules into the data directory, and lists them in the manifest ``modules.json``. The
listed directory becomes ``path.module``, which can end up in values. Our data directory has a
random path, which would cause a change in every job, so the modules are moved to ``.terraform``.
"""

import json
import os
import shutil
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from sluiceway.adapters.input_files import digest_files, walk_files
from sluiceway.adapters.opentofu.code.configuration import Configuration, Node, Scope
from sluiceway.adapters.opentofu.code.modules import (
    MODULES_MANIFEST,
    Module,
    is_local_source,
    read_installed_modules,
)
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.adapters.private_files import write_atomically
from sluiceway.repo_files import real_path


def reuse_fetched_modules(commands: Commands) -> None:
    """Before ``init``, copy the checkout's manifest, so that it fetches only missing modules."""
    private_directory = commands.data_directory / "modules"
    checkout_directory = commands.workplace.directory / commands.fetched_modules_path

    shutil.rmtree(private_directory, ignore_errors=True)
    if records := read_installed_modules(checkout_directory):
        _write_manifest(private_directory, records)


def keep_fetched_modules(commands: Commands) -> None:
    """After ``init``, move the fetched modules into the checkout, and update both manifests."""
    private_directory = commands.data_directory / "modules"
    packages = sorted(path for path in private_directory.glob("*") if path.is_dir())
    if not packages:
        return

    relative_path = commands.fetched_modules_path
    records = read_installed_modules(private_directory)
    for record in records.values():
        for prefix in (private_directory, real_path(private_directory)):
            directory = Path(record["Dir"])
            if directory.is_relative_to(prefix):
                record["Dir"] = (relative_path / directory.relative_to(prefix)).as_posix()

    checkout_directory = commands.workplace.directory / relative_path
    checkout_directory.mkdir(parents=True, exist_ok=True)
    for package in packages:
        _move_package(package, checkout_directory / package.name)
    _write_manifest(checkout_directory, records)
    _write_manifest(private_directory, records)


def list_installed_modules(commands: Commands) -> list[Module]:
    """Return the local modules and the fetched ones, without parsing the latter."""
    modules = {real_path(module.directory): module for module in commands.modules}
    for record in read_installed_modules(commands.data_directory / "modules").values():
        directory = real_path(commands.root_module.directory / record["Dir"])
        modules.setdefault(directory, Module(directory, commands.tool.suffixes))
    return list(modules.values())


def load_configuration(commands: Commands, scopes: Iterable[Scope] | None) -> Configuration:
    """Load the modules at ``scopes``, in which callers come first, or else all that are called."""
    root = commands.root_module
    records = read_installed_modules(commands.data_directory / "modules")
    modules_by_directory = {real_path(module.directory): module for module in commands.modules}

    # The configuration is needed to read the sources, so `modules` is filled after creating it.
    modules: dict[Scope, Module | None] = {(): root}
    configuration = Configuration(modules)
    for scope in _walk_calls(configuration, ()) if scopes is None else scopes:
        if not scope:
            continue
        caller_scope, call_name = scope[:-1], scope[-1]
        caller = modules[caller_scope]
        source = configuration.setting(Node(caller_scope, ("module", call_name)), "source")

        if record := records.get(".".join(scope)):
            directory = real_path(root.directory / record["Dir"])
        elif caller is not None and is_local_source(source):
            # A replay has no manifest.
            directory = real_path(caller.directory / source)
        else:
            modules[scope] = None
            continue
        module = Module(directory, commands.tool.suffixes)
        modules[scope] = modules_by_directory.setdefault(directory, module)
    return configuration


def _walk_calls(configuration: Configuration, scope: Scope) -> Iterator[Scope]:
    """Yield the scopes below ``scope``. The caller loads each module before the walk goes on."""
    for node in configuration.nodes("module"):
        if node.scope == scope:
            yield (*scope, node.head[1])
            yield from _walk_calls(configuration, (*scope, node.head[1]))


def _move_package(package: Path, target: Path) -> None:
    # An identical target stays in place, because another run may be reading it.
    if _are_identical_directories(package, target):
        shutil.rmtree(package)
        return

    staged = target.with_name(f".{target.name}.{os.getpid()}")
    shutil.move(package, staged)
    if target.is_symlink():
        target.unlink()
    shutil.rmtree(target, ignore_errors=True)
    staged.rename(target)


def _are_identical_directories(package: Path, target: Path) -> bool:
    if not target.is_dir() or target.is_symlink() or package.is_symlink():
        return False
    return digest_files(walk_files(target), target) == digest_files(walk_files(package), package)


def _write_manifest(directory: Path, records: dict[str, dict[str, Any]]) -> None:
    manifest = {"Modules": list(records.values())}
    write_atomically(directory / MODULES_MANIFEST, json.dumps(manifest).encode())
