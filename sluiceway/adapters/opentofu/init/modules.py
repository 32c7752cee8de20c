"""Keeps fetched modules in the checkout's ``.terraform``, although the data directory is private.

``path.module`` is the directory that the manifest ``modules.json`` lists. A private one would be a change in every job.
"""

import json
import os
import shutil
from collections.abc import Iterable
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
    """Before ``init``: tell it which modules the checkout has, so that it fetches only what it would for the user."""
    shutil.rmtree(commands.data / "modules", ignore_errors=True)
    if records := read_installed_modules(commands.place.directory / commands.fetched_modules):
        _write(commands.data / "modules", records)


def keep_fetched_modules(commands: Commands) -> None:
    """After ``init``: move what it fetched into the checkout, and correct both manifests."""
    private, relative = commands.data / "modules", commands.fetched_modules
    kept, records = commands.place.directory / relative, read_installed_modules(private)
    fetched = sorted(path for path in private.glob("*") if path.is_dir())
    if not fetched:
        return
    for record in records.values():
        for prefix in (private, real_path(private)):
            if Path(record["Dir"]).is_relative_to(prefix):
                record["Dir"] = (relative / Path(record["Dir"]).relative_to(prefix)).as_posix()
    kept.mkdir(parents=True, exist_ok=True)
    for package in fetched:
        _move(package, kept / package.name)
    _write(kept, records)
    _write(private, records)


def _move(package: Path, target: Path) -> None:
    """Put a package in place. If the same files are there, they stay: another run may be reading them."""
    if (
        target.is_dir()
        and not target.is_symlink()
        and not package.is_symlink()
        and _content(target) == _content(package)
    ):
        shutil.rmtree(package)
        return
    staged = target.with_name(f".{target.name}.{os.getpid()}")
    shutil.move(package, staged)
    if target.is_symlink():
        target.unlink()
    shutil.rmtree(target, ignore_errors=True)
    staged.rename(target)


def _content(package: Path) -> str:
    return digest_files(walk_files(package), package)


def load_configuration(commands: Commands, scopes: Iterable[Scope]) -> Configuration:
    """Return the code of the modules that ``scopes`` lead to. Each caller has to come before what it calls."""
    records, root = read_installed_modules(commands.data / "modules"), commands.modules[0]
    by_directory = {real_path(module.directory): module for module in commands.modules}
    modules: dict[Scope, Module | None] = {(): root}
    configuration = Configuration(modules)
    for scope in filter(None, scopes):
        caller, source = (
            modules[scope[:-1]],
            configuration.setting(Node(scope[:-1], ("module", scope[-1])), "source"),
        )
        if record := records.get(".".join(scope)):
            directory = real_path(root.directory / record["Dir"])
        elif caller is not None and is_local_source(source):  # a replay has no manifest
            directory = real_path(caller.directory / source)
        else:
            modules[scope] = None
            continue
        modules[scope] = by_directory.setdefault(
            directory, Module(directory, commands.tool.suffixes)
        )
    return configuration


def _write(directory: Path, records: dict[str, dict[str, Any]]) -> None:
    write_atomically(
        directory / MODULES_MANIFEST, json.dumps({"Modules": list(records.values())}).encode()
    )
