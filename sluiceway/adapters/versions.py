"""Parses the versions that tools print, and checks them against a supported minimum."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field

from sluiceway.adapters.errors import StepFailed
from sluiceway.model.reasons import Reason

VersionNumbers = tuple[int, int, int]

# Examples: 3.15.11, v1.35.2-eks-1234567, v4.0.0-rc.1+g012
_VERSION = re.compile(r"v?([0-9]{1,9})\.([0-9]{1,9})\.([0-9]{1,9})([-+][0-9A-Za-z.+-]{1,100})?")
_PRERELEASE_SUFFIXES = ("-alpha", "-beta", "-rc")


@dataclass(frozen=True, slots=True)
class ToolVersion:
    """A version as a tool printed it. A vendor's suffix like ``-eks-1`` is no pre-release."""

    text: str
    numbers: VersionNumbers
    is_prerelease: bool

    @property
    def major(self) -> int:
        return self.numbers[0]

    def is_older_than(self, release: VersionNumbers) -> bool:
        """Compare with a final release, which is newer than its own pre-releases."""
        return self.numbers < release or (self.numbers == release and self.is_prerelease)


def parse_version(text: object) -> ToolVersion | None:
    """Return the version in ``text``, or None if ``text`` is anything but a version string."""
    match = _VERSION.fullmatch(text) if isinstance(text, str) else None
    if match is None:
        return None
    major, minor, patch, suffix = match.groups(default="")
    numbers = (int(major), int(minor), int(patch))
    return ToolVersion(match[0], numbers, suffix.startswith(_PRERELEASE_SUFFIXES))


def format_version(numbers: tuple[int, ...]) -> str:
    return ".".join(str(number) for number in numbers)


@dataclass(frozen=True, slots=True, kw_only=True)
class VersionRequirement:
    """The oldest supported version of a tool, and what to tell a user whose tool doesn't fit."""

    tool: str
    minimum: VersionNumbers
    prefix: str = ""
    """What the tool prints before its version number: ``v`` or nothing."""
    allows_prerelease: bool = False
    """Whether a pre-release of ``minimum`` itself is new enough."""
    expected_output: str
    """Describes the output that contains the version."""
    check_hint: str
    """What to check if there is no version. The minimum version is appended to this sentence."""
    upgrade_hint: str
    names: Mapping[str, str] = field(default_factory=dict)
    """Added to the ``names`` of each reason."""

    def check(self, version: ToolVersion | None, exit_code: int | None = None) -> ToolVersion:
        """Return ``version``. Raise ``StepFailed`` if it is missing or too old."""
        needed = self.prefix + format_version(self.minimum)
        if version is None:
            reason = Reason(
                "unreadable-output",
                f"{self.tool} prints no version: expected {self.expected_output}",
                f"{self.check_hint}, {needed} or newer.",
                exit_code=exit_code,
                names={**self.names, "needed": needed},
            )
            raise StepFailed(reason)

        if self._is_too_old(version):
            reason = Reason(
                "tool-too-old",
                f"{self.tool} {version.text} is too old: {needed} or newer is needed",
                self.upgrade_hint,
                names={**self.names, "found": version.text, "needed": needed},
            )
            raise StepFailed(reason)
        return version

    def _is_too_old(self, version: ToolVersion) -> bool:
        if self.allows_prerelease:
            return version.numbers < self.minimum
        return version.is_older_than(self.minimum)
