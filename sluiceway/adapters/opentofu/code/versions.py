"""Chooses the version of the tool that the workflow written by ``sluiceway init`` installs.

A root module can restrict the version with ``required_version`` in its code, or with the file of a
version manager, such as ``.terraform-version`` or ``.tool-versions``.
"""

import operator
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.layout import path_and_parents
from sluiceway.adapters.opentofu.code.modules import TOFU_SUFFIXES, Module, read_text
from sluiceway.adapters.opentofu.tools import TOOLS

Version = tuple[int, ...]

# The first version of each tool is the default.
_TESTED_VERSIONS = {"opentofu": ((1, 12, 6), (1, 11, 5)), "terraform": ((1, 15, 5), (1, 14, 9))}
_MAX_CANDIDATES = 32
_FULL_VERSION_LENGTH = 3

# One to three numbers, such as `1.14` or `v1.14.9`.
_VERSION = r"v?(?P<version>[0-9]{1,6}(?:\.[0-9]{1,6}){0,2})"
_CONSTRAINT = re.compile(rf"\s*+(?P<sign>~>|[<>!]?=|[<>])?\s*+{_VERSION}\s*+")
_COMPARISONS = {
    "=": operator.eq,
    "!=": operator.ne,
    ">": operator.gt,
    ">=": operator.ge,
    "<": operator.lt,
    "<=": operator.le,
}


@dataclass(frozen=True, slots=True)
class VersionChoice:
    """The chosen version of a tool."""

    version: Version
    origin: str
    """The file or setting that asks for this version. Empty for the default version."""
    incompatible_paths: tuple[str, ...]
    """The root modules that do not allow this version."""


@dataclass(frozen=True, slots=True)
class _Constraint:
    """One comparison, such as ``~> 1.14``, and the file or setting that it comes from."""

    sign: str
    numbers: Version
    origin: str

    @property
    def bound(self) -> Version:
        """The numbers, padded with zeros to a full version."""
        padding = (0,) * (_FULL_VERSION_LENGTH - len(self.numbers))
        return self.numbers + padding

    @property
    def suggested_version(self) -> Version:
        """The bound, or the next patch release if the bound itself is excluded."""
        major, minor, patch = self.bound
        if self.sign in (">", "!="):
            patch += 1
        return major, minor, patch

    def allows(self, version: Version) -> bool:
        if self.sign == "~>":
            # Only the last number that is written may grow.
            fixed = self.numbers[:-1]
            return version >= self.bound and version[: len(fixed)] == fixed
        return bool(_COMPARISONS[self.sign](version, self.bound))


_Constraints = tuple[_Constraint, ...]


def choose_version(tool: str, top: Path, paths: Sequence[str]) -> VersionChoice:
    """Return the version that most root modules allow, preferring one that Sluiceway has tested.

    ``paths`` are the directories of the root modules, relative to the checkout at ``top``.
    """
    constraints_by_path: dict[str, _Constraints] = {}
    for path in sorted(set(paths)):
        pinned = _read_version_file(tool, top, path)
        required = _read_code_constraints(tool, top / path)
        constraints_by_path[path] = (*pinned, *required)

    # Many modules have the same constraints, which need to be checked only once.
    module_counts = Counter(constraints_by_path.values())

    def count_compatible(version: Version) -> int:
        return sum(
            count
            for constraints, count in module_counts.items()
            if _satisfies(version, constraints)
        )

    # In a tie, max() returns the earlier candidate.
    candidates = [*_TESTED_VERSIONS[tool], *_suggest_versions(constraints_by_path.values())]
    version = max(candidates, key=count_compatible)

    origin = _find_origin(version, module_counts, default=_TESTED_VERSIONS[tool][0])
    incompatible_paths = tuple(
        path
        for path, constraints in constraints_by_path.items()
        if not _satisfies(version, constraints)
    )
    return VersionChoice(version, origin, incompatible_paths)


def _satisfies(version: Version, constraints: Iterable[_Constraint]) -> bool:
    return all(constraint.allows(version) for constraint in constraints)


def _suggest_versions(constraints_of_modules: Iterable[_Constraints]) -> list[Version]:
    """Return the versions that the constraints name most often, newest first."""
    counts = Counter[Version]()
    for constraints in constraints_of_modules:
        for constraint in constraints:
            if constraint.sign != "<":
                counts[constraint.suggested_version] += 1

    most_common = [version for version, _ in counts.most_common(_MAX_CANDIDATES)]
    return sorted(most_common, reverse=True)


def _find_origin(
    version: Version, constraints_of_modules: Iterable[_Constraints], default: Version
) -> str:
    """Return the origin of the first constraint that pins ``version`` or rules out the default."""
    for constraints in constraints_of_modules:
        if not _satisfies(version, constraints):
            continue
        for constraint in constraints:
            if constraint.sign == "=" or not constraint.allows(default):
                return constraint.origin
    return ""


def _read_version_file(tool: str, top: Path, path: str) -> list[_Constraint]:
    """Return the constraint from the nearest version file at or above ``path``, if any."""
    own_file = f".{tool}-version"
    for directory in path_and_parents(path):
        text = read_text(top / directory / own_file)
        if text.strip():
            # A word such as `latest` pins nothing, but still hides the files further up.
            match = re.search(rf"\A\s*+{_VERSION}\s*+$", text, re.MULTILINE)
            return [_pin(match["version"], own_file)] if match else []

        text = read_text(top / directory / ".tool-versions")
        match = re.search(rf"^{tool}[ \t]++{_VERSION}(?!\S)", text, re.MULTILINE)
        if match:
            return [_pin(match["version"], ".tool-versions")]
    return []


def _pin(version: str, origin: str) -> _Constraint:
    """Return the constraint for a pinned version. A partial one, like ``1.14``, is a prefix."""
    numbers = _parse_numbers(version)
    if len(numbers) == _FULL_VERSION_LENGTH:
        return _Constraint("=", numbers, origin)
    return _Constraint("~>", (*numbers, 0), origin)


def _read_code_constraints(tool: str, directory: Path) -> list[_Constraint]:
    module = Module(directory, TOOLS[tool].suffixes)
    required = _read_required_version(module)
    if tool != "opentofu":
        return required

    # Since 1.12, OpenTofu ignores required_version in *.tf files, because it is often about an old
    # Terraform. So ignore it too if no supported OpenTofu could satisfy it.
    suggested = [constraint.suggested_version for constraint in required]
    supported: list[Version] = list(_TESTED_VERSIONS[tool])
    supported += [version for version in suggested if version >= TOOLS[tool].minimum_version]
    if not any(_satisfies(version, required) for version in supported[:_MAX_CANDIDATES]):
        required = _read_required_version(Module(directory, TOFU_SUFFIXES))

    return _read_compatible_with(module) + required


def _read_required_version(module: Module) -> list[_Constraint]:
    constraints: list[_Constraint] = []
    for body in module.bodies("required_version"):
        for block in body.blocks_of_type("terraform"):
            constraints += _parse_constraints(block.text("required_version"), "required_version")
    return constraints


def _read_compatible_with(module: Module) -> list[_Constraint]:
    constraints: list[_Constraint] = []
    for language in module.blocks("language"):
        for block in language.blocks_of_type("compatible_with"):
            constraints += _parse_constraints(block.text("opentofu"), "compatible_with")
    return constraints


def _parse_constraints(text: str, origin: str) -> Iterator[_Constraint]:
    for part in text.split(","):
        match = _CONSTRAINT.fullmatch(part)
        if match:
            yield _Constraint(match["sign"] or "=", _parse_numbers(match["version"]), origin)


def _parse_numbers(version: str) -> Version:
    return tuple(map(int, version.split(".")))
