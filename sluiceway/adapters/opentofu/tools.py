"""Describes the two tools: their programs, their file suffixes and their minimum versions."""

import json
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import abnormal_end_reason
from sluiceway.adapters.versions import VersionRequirement, parse_version
from sluiceway.processes import Command, Outcome

AUTOMATION_ENV = {"TF_IN_AUTOMATION": "1", "CHECKPOINT_DISABLE": "1"}
"""Set for every command. It turns off hints about what to run next, and the update check."""

LOGGING_VARIABLES = ("TF_LOG*", "TF_TEMP_LOG_PATH")
"""Unset for every command. They make the tools write secrets to stderr or to a lasting file."""

LOCK_FILE = ".terraform.lock.hcl"

TERRAGRUNT = "terragrunt"
"""The name of the program that wraps the two tools, and its value of ``stacks[].tool``."""


@dataclass(frozen=True, slots=True)
class Tool:
    """OpenTofu or Terraform."""

    name: str
    program: str
    minimum_version: tuple[int, int, int]
    suffixes: tuple[str, ...]
    """The suffixes of the files that the tool reads as code."""

    def version_command(self, root: Path) -> Command:
        argv = (self.program, "version", "-json")
        return Command(argv, root, AUTOMATION_ENV, without=(*LOGGING_VARIABLES, "TF_CLI_ARGS*"))

    def check_version_output(self, outcome: Outcome) -> None:
        """Raise ``StepFailed`` unless ``version_command`` printed a supported version."""
        if reason := abnormal_end_reason(outcome, f"{self.program} version", self.program):
            raise StepFailed(reason)
        try:
            version = json.loads(extract_json(outcome))["terraform_version"]
        except (ValueError, LookupError, TypeError, RecursionError):
            version = None
        self.check_version(version)

    def check_version(self, terraform_version: object) -> None:
        """Check the value of ``terraform_version``, the key that both tools use in their JSON."""
        requirement = VersionRequirement(
            tool=self.name,
            minimum=self.minimum_version,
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
"""The tools by their value of ``stacks[].tool``."""


def extract_json(outcome: Outcome) -> bytes:
    """Return stdout without the warnings about its CLI settings that OpenTofu 1.12 prints first."""
    preamble, brace, rest = (b"\n" + outcome.stdout).partition(b"\n{")
    return brace + rest if b"Warning: " in preamble else outcome.stdout
