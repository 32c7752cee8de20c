"""Chooses the version of the tool for a workflow, from a repo's version files and ``required_version``."""

import operator
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import chain
from pathlib import Path

from sluiceway.adapters.layout import path_and_parents
from sluiceway.adapters.opentofu.code.modules import Module, read_text
from sluiceway.adapters.opentofu.tools import TOOLS

Version = tuple[int, ...]

_TESTED = {"opentofu": ((1, 12, 6), (1, 11, 5)), "terraform": ((1, 15, 5), (1, 14, 9))}
"""The first is the default."""
_MAX_CANDIDATES = 32
_NUMBERS = r"v?([0-9]{1,6}(?:\.[0-9]{1,6}){0,2})"
_CONSTRAINT = re.compile(rf"\s*+(~>|[<>!]?=|[<>])?\s*+{_NUMBERS}\s*+")
_COMPARISONS = {
    "=": operator.eq,
    "!=": operator.ne,
    ">": operator.gt,
    ">=": operator.ge,
    "<": operator.lt,
    "<=": operator.le,
}


@dataclass(frozen=True, slots=True)
class _Constraint:
    """One comparison, such as ``~> 1.14``. ``numbers`` are those that are written, and ``origin`` is where."""

    sign: str
    numbers: Version
    origin: str

    @property
    def bound(self) -> Version:
        return (*self.numbers, 0, 0)[:3]

    @property
    def lowest(self) -> Version:
        """The version that this constraint suggests."""
        return (*self.bound[:2], self.bound[2] + 1) if self.sign in (">", "!=") else self.bound

    def allows(self, version: Version) -> bool:
        if self.sign == "~>":
            fixed = self.numbers[:-1]
            return version >= self.bound and version[: len(fixed)] == fixed
        return bool(_COMPARISONS[self.sign](version, self.bound))


@dataclass(frozen=True, slots=True)
class VersionChoice:
    """A version, the file or setting that asks for it (empty for the default), and the stacks that it does not fit."""

    version: Version
    origin: str
    incompatible_paths: tuple[str, ...]


def choose_version(tool: str, top: Path, paths: Sequence[str]) -> VersionChoice:
    """Return the version that fits most of the root modules at ``paths``, and of those a tested one if possible."""
    wanted = {
        path: (*_pinned(tool, top, path), *_required(tool, top / path))
        for path in sorted(set(paths))
    }
    counts = Counter(wanted.values())
    suggested = Counter(
        constraint.lowest for constraint in chain(*wanted.values()) if constraint.sign != "<"
    )
    candidates = [
        *_TESTED[tool],
        *sorted(dict(suggested.most_common(_MAX_CANDIDATES)), reverse=True),
    ]

    def fitting(version: Version) -> int:
        return sum(count for constraints, count in counts.items() if _allow(constraints, version))

    version = max(candidates, key=fitting)
    origins = (
        constraint.origin
        for constraints in counts
        if _allow(constraints, version)
        for constraint in constraints
        if constraint.sign == "=" or not constraint.allows(_TESTED[tool][0])
    )
    incompatible_paths = tuple(
        path for path, constraints in wanted.items() if not _allow(constraints, version)
    )
    return VersionChoice(version, next(origins, ""), incompatible_paths)


def _allow(constraints: Sequence[_Constraint], version: Version) -> bool:
    return all(constraint.allows(version) for constraint in constraints)


def _pinned(tool: str, top: Path, path: str) -> list[_Constraint]:
    """Return what the nearest version file says. Words such as ``latest`` pin nothing."""
    files = {
        f".{tool}-version": rf"\A\s*+{_NUMBERS}\s*+$",
        ".tool-versions": rf"^{tool}[ \t]++{_NUMBERS}(?!\S)",
    }
    for directory in path_and_parents(path):
        for name, pattern in files.items():
            text = read_text(top / directory / name)
            if match := re.search(pattern, text, re.MULTILINE):
                numbers = _numbers(match[1])
                return [
                    _Constraint("=", numbers, name)
                    if numbers[2:]
                    else _Constraint("~>", (*numbers, 0), name)
                ]
            if text.strip() and name != ".tool-versions":
                return []
    return []


def _required(tool: str, directory: Path) -> Iterator[_Constraint]:
    module = Module(directory, TOOLS[tool].suffixes)
    constraints = _required_versions(module)
    if tool == "opentofu":
        # Since 1.12 it ignores required_version in *.tf, which is often about an old Terraform.
        supported = [
            *_TESTED[tool],
            *(
                constraint.lowest
                for constraint in constraints
                if constraint.lowest >= TOOLS[tool].floor
            ),
        ]
        if not any(_allow(constraints, version) for version in supported[:_MAX_CANDIDATES]):
            constraints = _required_versions(Module(directory, (".tofu", ".tofu.json")))
        for block in (
            inner
            for outer in module.blocks("language")
            for inner in outer.blocks_of_type("compatible_with")
        ):
            yield from _parsed(block.text("opentofu"), "compatible_with")
    yield from constraints


def _required_versions(module: Module) -> list[_Constraint]:
    blocks = (
        block
        for body in module.bodies("required_version")
        for block in body.blocks_of_type("terraform")
    )
    return [
        constraint
        for block in blocks
        for constraint in _parsed(block.text("required_version"), "required_version")
    ]


def _parsed(text: str, origin: str) -> Iterator[_Constraint]:
    for match in filter(None, map(_CONSTRAINT.fullmatch, text.split(","))):
        yield _Constraint(match[1] or "=", _numbers(match[2]), origin)


def _numbers(text: str) -> Version:
    return tuple(map(int, text.split(".")))
