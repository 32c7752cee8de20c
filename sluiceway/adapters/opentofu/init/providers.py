"""Lets all stacks of a job share one copy of each provider, through symlinks.

A plugin cache can't do this safely. If a lock file lacks a provider's checksum, Terraform unpacks
the provider over the cached copy, even while the plan of another stack is running it.
"""

import json
import shutil
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.opentofu.code.modules import read_text
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.adapters.opentofu.init.lock_file import LockedProvider, read_locked_providers
from sluiceway.repo_files import real_path


class _SharedPackage(NamedTuple):
    """An unpacked provider that a stack of this job uses."""

    address: str
    version: str
    path: str
    platform: str
    checksums: list[str]
    """The checksums of that stack's lock file. One of them is this package's."""

    def satisfies(self, locked: LockedProvider | None) -> bool:
        """Check whether ``init`` is certain to accept this package for an entry of a lock file."""
        if locked is None or locked.version != self.version:
            return False
        return locked.checksums.issuperset(self.checksums)


class _InstalledPackage(NamedTuple):
    """A provider's directory, in the layout ``HOST/NAMESPACE/TYPE/VERSION/PLATFORM``."""

    address: str
    version: str
    directory: Path


class SharedProviders:
    """Manages the providers of one ``init``. Only one instance may be in use at a time."""

    def __init__(self, commands: Commands) -> None:
        self._commands = commands
        self._module_directory = commands.workplace.directory
        self._providers_directory = commands.data_directory / "providers"
        self._index_file = commands.job_directory / "providers.json"
        index = json.loads(read_text(self._index_file) or "[]")
        self._shared = [_SharedPackage(*fields) for fields in index]

    def link_from_job(self) -> None:
        """Remove all providers from the data directory, and link those that other stacks use."""
        shutil.rmtree(self._providers_directory, ignore_errors=True)
        locked_providers = read_locked_providers(self._module_directory)
        for package in self._shared:
            if package.satisfies(locked_providers.get(package.address)):
                link = self._providers_directory / package.address / package.version
                _create_link(link / package.platform, Path(package.path))

    def link_from_checkout(self) -> bool:
        """Link missing providers from the user's ``.terraform``. Return whether there were any."""
        locked_providers = read_locked_providers(self._module_directory)
        paths_in_use = {package.path for package in self._shared}

        has_linked = False
        for package in _list_packages(self._module_directory / ".terraform" / "providers"):
            locked = locked_providers.get(package.address)
            if locked is None or locked.version != package.version:
                continue
            version_directory = self._providers_directory / package.address / package.version
            link = version_directory / package.directory.name
            target = real_path(package.directory)
            if not link.exists() and str(target) not in paths_in_use:
                _create_link(link, target)
                has_linked = True
        return has_linked

    def choose_plugin_cache(self) -> Path | None:
        """Return a private cache if ``init`` could overwrite a running provider in the user's."""
        locked_providers = read_locked_providers(self._module_directory)
        job_directory = real_path(self._commands.job_directory)
        for package in self._shared:
            is_private = Path(package.path).is_relative_to(job_directory)
            if not is_private and self._may_unpack_again(package, locked_providers):
                cache = self._commands.init_directory / "plugin cache"
                cache.mkdir(exist_ok=True)
                return cache
        return None

    def share_installed(self) -> None:
        """After ``init``, replace duplicate providers by links, and share the new ones."""
        locked_providers = read_locked_providers(self._module_directory)
        for installed in _list_packages(self._providers_directory):
            locked = locked_providers.get(installed.address)
            if locked is None or not locked.checksums:
                continue

            if shared := self._find_shared(installed, locked):
                self._replace_with_link(installed.directory, Path(shared.path))
            else:
                new_package = _SharedPackage(
                    address=installed.address,
                    version=installed.version,
                    path=str(real_path(installed.directory)),
                    platform=installed.directory.name,
                    checksums=sorted(locked.checksums),
                )
                self._shared.append(new_package)
        self._index_file.write_text(json.dumps(self._shared), "utf-8")

    def _may_unpack_again(
        self, package: _SharedPackage, locked_providers: Mapping[str, LockedProvider]
    ) -> bool:
        if locked := locked_providers.get(package.address):
            return locked.version == package.version and not package.satisfies(locked)
        # The provider isn't locked, so `init` installs it if the code needs it.
        provider_type = package.address.rpartition("/")[2]
        return not locked_providers or self._commands.code_contains(provider_type)

    def _find_shared(
        self, installed: _InstalledPackage, locked: LockedProvider
    ) -> _SharedPackage | None:
        for package in self._shared:
            is_same = package.address == installed.address and package.version == installed.version
            if is_same and not locked.checksums.isdisjoint(package.checksums):
                return package
        return None

    def _replace_with_link(self, directory: Path, target: Path) -> None:
        current_target = real_path(directory)
        if current_target == target:
            return
        # Delete only a private copy, never one in the user's cache or checkout.
        if current_target.is_relative_to(real_path(self._commands.init_directory)):
            shutil.rmtree(current_target)
        directory.unlink(missing_ok=True)
        _create_link(directory, target)


def _list_packages(providers_directory: Path) -> Iterator[_InstalledPackage]:
    directories = sorted(path for path in providers_directory.glob("*/*/*/*/*") if path.is_dir())
    for directory in directories:
        *address, version, _platform = directory.relative_to(providers_directory).parts
        yield _InstalledPackage("/".join(address), version, directory)


def _create_link(link: Path, target: Path) -> None:
    if not link.is_symlink():
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(target)
