"""Has all stacks of a job share one copy of each provider, which no ``init`` writes to.

A plugin cache can't do that. If a lock file lacks a provider's checksum, Terraform unpacks it over the cached copy
while the plan of another stack runs that.
"""

import json
import shutil
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.opentofu.code.modules import read_text
from sluiceway.adapters.opentofu.commands import Commands
from sluiceway.adapters.opentofu.init.lock_file import Selection, selections_in
from sluiceway.repo_files import real_path


class _Package(NamedTuple):
    """An unpacked provider that a stack of this job uses. Its own checksum is one of ``checksums``."""

    address: str
    version: str
    path: str
    platform: str
    checksums: list[str]

    def fits(self, selection: Selection | None) -> bool:
        """Tell whether ``init`` is sure to accept it as installed."""
        return (
            selection is not None
            and selection.version == self.version
            and selection.checksums >= {*self.checksums}
        )


class SharedProviders:
    """The providers of one ``init``. Only one ``init`` may run at a time."""

    def __init__(self, commands: Commands) -> None:
        self._commands, self._directory = commands, commands.place.directory
        self._installed = commands.data / "providers"
        self._list = commands.lasting / "providers.json"
        self._in_use = [_Package(*fields) for fields in json.loads(read_text(self._list) or "[]")]

    def link_known(self, *, from_checkout: bool) -> bool:
        """Link the providers that need no download. Return whether one of them is from the user's ``.terraform``."""
        shutil.rmtree(self._installed, ignore_errors=True)
        selections = selections_in(self._directory)
        for package in self._in_use:
            if package.fits(selections.get(package.address)):
                _link(
                    self._installed / package.address / package.version / package.platform,
                    Path(package.path),
                )
        if not from_checkout:
            return False
        in_use, has_linked = {package.path for package in self._in_use}, False
        for address, version, package_path in _packages_in(
            self._directory / ".terraform" / "providers"
        ):
            link = self._installed / address / version / package_path.name
            selection, target = selections.get(address), real_path(package_path)
            if (
                selection
                and selection.version == version
                and not link.exists()
                and str(target) not in in_use
            ):
                _link(link, target)
                has_linked = True
        return has_linked

    def plugin_cache(self) -> Path | None:
        """Return a cache to use instead of the user's, if ``init`` could write over a provider that is in use."""
        selections = selections_in(self._directory)
        texts = [text for module in self._commands.modules for text in module.files.values()]
        for package in self._in_use:
            if Path(package.path).is_relative_to(real_path(self._commands.lasting)):
                continue
            if selection := selections.get(package.address):
                may_be_unpacked = selection.version == package.version and not package.fits(
                    selection
                )
            else:
                may_be_unpacked = not selections or any(
                    package.address.rpartition("/")[2] in text for text in texts
                )
            if may_be_unpacked:
                cache = self._commands.home / "plugin cache"
                cache.mkdir(exist_ok=True)
                return cache
        return None

    def share_installed(self) -> None:
        """After ``init``: replace each provider that the job had already by a link, and offer the others."""
        selections = selections_in(self._directory)
        for address, version, installed in _packages_in(self._installed):
            checksums = selections[address].checksums if address in selections else frozenset()
            twins = (
                package
                for package in self._in_use
                if (package.address, package.version) == (address, version)
                and checksums & {*package.checksums}
            )
            twin, target = next(twins, None), real_path(installed)
            if twin is None and checksums:
                self._in_use.append(
                    _Package(address, version, str(target), installed.name, sorted(checksums))
                )
            elif twin is not None and str(target) != twin.path:
                if target.is_relative_to(real_path(self._commands.home)):
                    shutil.rmtree(target)
                installed.unlink(missing_ok=True)
                _link(installed, Path(twin.path))
        self._list.write_text(json.dumps(self._in_use), "utf-8")


def _packages_in(providers: Path) -> list[tuple[str, str, Path]]:
    """Return the address, version and directory of each provider in the layout of ``init``."""
    directories = sorted(path for path in providers.glob("*/*/*/*/*") if path.is_dir())
    return [("/".join(path.parts[-5:-2]), path.parts[-2], path) for path in directories]


def _link(link: Path, target: Path) -> None:
    if not link.is_symlink():
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(target)
