"""The two tools: their programs, their files, and the oldest versions that are served."""

import json
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import abnormal_end_reason
from sluiceway.adapters.versions import (
    VersionRequirement,
    parse_version,
)
from sluiceway.processes import Command, Outcome

ALWAYS = {"TF_IN_AUTOMATION": "1", "CHECKPOINT_DISABLE": "1"}
"""Set for every command: no advice to run commands by hand, and no call home."""

LOGGING = ("TF_LOG*", "TF_TEMP_LOG_PATH")
"""Removed for every command: with these the tools write marked values to stderr, or to a file that stays."""

LOCK_FILE = ".terraform.lock.hcl"


@dataclass(frozen=True, slots=True)
class Tool:
    """One of the two. ``suffixes`` are those of the files that it reads as code."""

    name: str
    program: str
    floor: tuple[int, int, int]
    suffixes: tuple[str, ...]

    def version_command(self, root: Path) -> Command:
        """Return the command that prints the version."""
        return Command(
            (self.program, "version", "-json"), root, ALWAYS, without=(*LOGGING, "TF_CLI_ARGS*")
        )

    def check_version_output(self, outcome: Outcome) -> None:
        """Raise `StepFailed` unless `version_command` printed a supported version."""
        if reason := abnormal_end_reason(outcome, f"{self.program} version", self.program):
            raise StepFailed(reason)
        try:
            version = json.loads(json_of(outcome))["terraform_version"]
        except (ValueError, LookupError, TypeError, RecursionError):
            version = None
        self.check_version(version)

    def check_version(self, terraform_version: object) -> None:
        """Check the value of `terraform_version`, the key that both tools use in their JSON."""
        requirement = VersionRequirement(
            tool=self.name,
            minimum=self.floor,
            allows_prerelease=True,
            expected_output="terraform_version",
            check_hint=f"Check that the {self.program} on PATH is {self.name}",
            upgrade_hint=f"Install a newer {self.name}. "
            "A version manager may pick another one in the stack's directory.",
        )
        requirement.check(parse_version(terraform_version))


TOOLS = {
    "opentofu": Tool("OpenTofu", "tofu", (1, 11, 0), (".tf", ".tf.json", ".tofu", ".tofu.json")),
    "terraform": Tool("Terraform", "terraform", (1, 14, 0), (".tf", ".tf.json")),
}
"""By the value of ``stacks[].tool``."""


def json_of(outcome: Outcome) -> bytes:
    """Return the JSON on stdout. OpenTofu 1.12 prints warnings about its CLI configuration there first."""
    before, brace, rest = (b"\n" + outcome.stdout).partition(b"\n{")
    return brace + rest if b"Warning: " in before else outcome.stdout
