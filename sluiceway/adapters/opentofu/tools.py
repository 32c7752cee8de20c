"""The two tools: their programs, their files, and the oldest versions that are served."""

import json
import re
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.exits import not_exited
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome

ALWAYS = {"TF_IN_AUTOMATION": "1", "CHECKPOINT_DISABLE": "1"}
"""Set for every command: no advice to run commands by hand, and no call home."""

LOGGING = ("TF_LOG*", "TF_TEMP_LOG_PATH")
"""Removed for every command: with these the tools write marked values to stderr, or to a file that stays."""

LOCK_FILE = ".terraform.lock.hcl"

_VERSION = re.compile(r"v?([0-9]{1,9})\.([0-9]{1,9})\.([0-9]{1,9})(?:[-+][0-9A-Za-z.+-]{1,60})?")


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

    def version_problem(self, outcome: Outcome) -> Reason | None:
        """Return why the tool that answered :meth:`version_command` so can't be used, or None."""
        if reason := not_exited(outcome, f"{self.program} version", self.program):
            return reason
        try:
            written = json.loads(json_of(outcome))["terraform_version"]
        except (ValueError, LookupError, TypeError, RecursionError):
            written = None
        return self.unfit(written)

    def unfit(self, written: object) -> Reason | None:
        """Return why a ``terraform_version``, the key of both tools, is no version that is served; else None."""
        found, floor = release(written), ".".join(map(str, self.floor))
        if found is None:
            return Reason(
                "unreadable-output",
                f"{self.program} prints no version: expected terraform_version",
                f"Check that the {self.program} on PATH is {self.name}, {floor} or newer.",
                names={"needed": floor},
            )
        if found < self.floor:
            return Reason(
                "tool-too-old",
                f"{self.name} {written} is too old: {floor} or newer is needed",
                f"Install a newer {self.name}. A version manager may pick another one in the stack's directory.",
                names={"found": str(written), "needed": floor},
            )
        return None


TOOLS = {
    "opentofu": Tool("OpenTofu", "tofu", (1, 11, 0), (".tf", ".tf.json", ".tofu", ".tofu.json")),
    "terraform": Tool("Terraform", "terraform", (1, 14, 0), (".tf", ".tf.json")),
}
"""By the value of ``stacks[].tool``."""


def json_of(outcome: Outcome) -> bytes:
    """Return the JSON on stdout. OpenTofu 1.12 prints warnings about its CLI configuration there first."""
    before, brace, rest = (b"\n" + outcome.stdout).partition(b"\n{")
    return brace + rest if b"Warning: " in before else outcome.stdout


def release(written: object) -> tuple[int, ...] | None:
    """Return the three numbers of a version; None for anything else."""
    found = _VERSION.fullmatch(written) if isinstance(written, str) else None
    return tuple(map(int, found.groups())) if found else None
